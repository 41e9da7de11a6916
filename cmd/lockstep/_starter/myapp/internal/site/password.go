package site

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"strings"
	"unicode/utf8"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"

	"example.com/myapp/internal/weakpassword"
)

var errPasswordChanged = web.Fail(http.StatusGone, "password_changed", "The password was just changed in another window. Sign in with that one.")

// PasswordChange is the input of ChangePassword.
type PasswordChange struct {
	Email    string `json:"email"` // as the page has shown it
	Current  string `json:"current"`
	Password string `json:"password"`
}

func (in PasswordChange) Validate(p *actors.Problems) {
	p.Check("current", in.Current != "", "blank", "Enter your current password.")
	checkNewPassword(p, in.Password, in.Email)
}

func checkNewPassword(p *actors.Problems, password, email string) {
	length := utf8.RuneCountInString(normalizePassword(password))
	p.Check("password", length >= 15, "too_short", "Enter at least 15 characters. A few words make a good password.")
	p.Check("password", length <= 256, "too_long", "Enter at most 256 characters.")
	p.Check("password", !strings.EqualFold(strings.TrimSpace(password), email), "is_email", "The password must not be your e-mail address.")
	const advice = ", so it is easy to guess. Choose a few unrelated words."
	p.Check("password", !weakpassword.IsCommon(password), "common", "Many people use this password"+advice)
	p.Check("password", !weakpassword.IsRepetition(password), "repetition", "This password is a short text with repeats, spaces or a number"+advice)
}

// Recipient is the input of SendPasswordNotice.
type Recipient struct {
	UserID string `json:"user_id"`
}

var (
	ChangePassword = views.DefineForm[PasswordChange]("change_password")

	SendPasswordNotice = actors.Job[Recipient]("send_password_notice")
)

var passwordRules = []actors.Rule{
	web.Senders(ChangePassword, AnyUser[PasswordChange]),
}

func (a *App) passwordRoutes(r chi.Router) {
	r.Get("/change-password", a.live.Page(showChangePassword))
	r.Post("/change-password", web.HandleCommand(a.live, ChangePassword, a.changePassword, web.Answer{
		Next:  "/",
		Flash: "Your password is changed. All other browsers are signed out.",
		Again: showChangePassword,
	}))
}

func showChangePassword(r *http.Request) (templ.Component, error) {
	return changePasswordPage(UserOf(r.Context()).Email), nil
}

// confirmPassword returns the account of the signed-in user if typed is its password, and otherwise rejects that field of the form.
// Each grave step calls it, outside of a transaction. It limits the guesses of each session, so a stolen one can neither find the
// password nor keep its owner from changing it.
func (a *App) confirmPassword(r *http.Request, field, typed string) (account, error) {
	user := UserOf(r.Context())
	acc, err := accountFrom(a.db.QueryRowContext(r.Context(), selectAccount+`WHERE id = $1`, user.ID))
	if errors.Is(err, sql.ErrNoRows) {
		return account{}, errAccountChanged
	}
	if err != nil {
		return account{}, fmt.Errorf("find the account: %w", err)
	}
	limits := []limit{{name: "guesses by session", key: user.Session, attempts: 10}}
	correct, err := a.guessPassword(r, acc, typed, limits)
	if err != nil {
		return account{}, err
	}
	if !correct {
		return account{}, actors.RejectField(field, "wrong", "This password is wrong.")
	}
	return acc, nil
}

func (a *App) changePassword(w http.ResponseWriter, r *http.Request, in PasswordChange) error {
	ctx := r.Context()
	if in.Email != UserOf(ctx).Email {
		return errOtherAccount
	}
	acc, err := a.confirmPassword(r, "current", in.Current)
	if err != nil {
		return err
	}
	acc, err = a.setPassword(r, acc, in.Password)
	if err != nil {
		return err
	}
	if err := a.rememberBrowser(w, r, acc); err != nil {
		return err
	}
	return a.startSession(ctx, acc)
}

// setPassword stores a password and the account's name, and returns the changed account. Its new version makes all earlier sessions, links
// and known browsers invalid. The jobs commit with the password, so a crash cannot lose them.
func (a *App) setPassword(r *http.Request, acc account, password string) (account, error) {
	hash, err := hashPassword(r.Context(), password)
	if err != nil {
		return account{}, fmt.Errorf("hash the password: %w", err)
	}
	err = a.TransactWithJobs(r.Context(), func(ctx context.Context, tx *sql.Tx) error {
		if err := storePassword(ctx, tx, acc, hash); err != nil {
			return err
		}
		if acc.isNew() {
			return nil
		}
		if err := EndPages.Enqueue(ctx, a.rt, OpenPages{UserID: acc.id}); err != nil {
			return err
		}
		return SendPasswordNotice.Enqueue(ctx, a.rt, Recipient{UserID: acc.id})
	})
	if err != nil {
		return account{}, err
	}
	slog.Info("stored a password", "user", acc.id, "address", a.config.clientAddress(r))
	acc.passwordHash = hash
	acc.passwordVersion++
	return acc, nil
}

// storePassword returns errPasswordChanged if another request has stored one since the account was read.
func storePassword(ctx context.Context, tx *sql.Tx, acc account, hash string) error {
	const update = `
		UPDATE users SET name = $1, password_hash = $2, password_version = password_version + 1
		WHERE id = $3 AND password_version = $4`
	result, err := tx.ExecContext(ctx, update, acc.name, hash, acc.id, acc.passwordVersion)
	if err != nil {
		return fmt.Errorf("store the password: %w", err)
	}
	changed, err := result.RowsAffected()
	if err != nil {
		return fmt.Errorf("store the password: %w", err)
	}
	if changed == 0 {
		return errPasswordChanged
	}
	return nil
}

const noticeText = `The password of your account was changed, and all other browsers were signed out.

If that was not you, secure your mailbox, and then choose a new password:

%s
`

func (a *App) sendPasswordNotice(ctx context.Context, job actors.JobCall[Recipient]) error {
	acc, err := accountFrom(a.db.QueryRowContext(ctx, selectAccount+`WHERE id = $1`, job.In.UserID))
	if errors.Is(err, sql.ErrNoRows) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("find the account: %w", err)
	}
	return a.config.mailer.send(ctx, message{
		to:      acc.email,
		subject: "Your password for " + appName + " was changed",
		body:    fmt.Sprintf(noticeText, a.config.baseURL+"/forgot-password"),
	})
}
