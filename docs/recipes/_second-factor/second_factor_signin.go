package site

// After the right password, the browser gets a session that only names the account. A right code replaces that session.

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/url"
	"strings"
	"time"
	"unicode"

	"github.com/go-chi/chi/v5"
	"github.com/pquerna/otp/hotp"
	"golang.org/x/text/unicode/norm"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

// codeWait is how long a user has to enter a code after the password.
const codeWait = 10 * time.Minute

// maxCodeFailures in a row block a kind of codes. NIST SP 800-63B-4 allows no more, in section 3.2.2.
const maxCodeFailures = 100

var (
	errCodeExpired = actors.Reject("code_expired", "This sign-in has expired. Go back to sign-in, and start again.")
	errWrongCode   = actors.RejectField("code", "wrong", "This code is wrong, or was used already.")
)

// CodeEntry is the input of EnterCode.
type CodeEntry struct {
	Code string `json:"code"`
}

var EnterCode = views.DefineForm[CodeEntry]("enter_code")

func (a *App) codeRoutes(r chi.Router) {
	r.Get("/sign-in/code", a.live.Page(showCodeForm))
	r.Post("/sign-in/code", web.HandleCommand(a.live, EnterCode, a.enterCode, web.Answer{
		NextFor: func(r *http.Request, _ any) string { return returnAddress(r) },
		Again:   showCodeForm,
	}))
}

// awaitCode reports whether the account needs a code, and then makes the new session wait for one. A request that has this user
// already needs none, as after a change of the password or the address.
func (a *App) awaitCode(ctx context.Context, acc account) (bool, error) {
	if UserOf(ctx).ID == acc.id {
		return false, nil
	}
	isOn, err := a.hasSecondFactor(ctx, acc.id)
	if err != nil || !isOn {
		return false, err
	}
	a.sessions.Put(ctx, "awaited_user_id", acc.id)
	a.sessions.Put(ctx, "awaited_password_version", acc.passwordVersion)
	a.sessions.SetDeadline(ctx, time.Now().Add(codeWait))
	return true, nil
}

func (a *App) hasSecondFactor(ctx context.Context, userID string) (bool, error) {
	var isOn bool
	err := a.db.QueryRowContext(ctx, `SELECT count(*) > 0 FROM second_factors WHERE user_id = $1`, userID).Scan(&isOn)
	return isOn, err
}

// afterSignIn returns the page that follows startSession: the page next, or the form for a code, which leads there.
func (a *App) afterSignIn(r *http.Request, next string) string {
	if a.sessions.Exists(r.Context(), "awaited_user_id") {
		return codeURL(next)
	}
	return next
}

func codeURL(next string) string {
	return "/sign-in/code?next=" + url.QueryEscape(next)
}

func (a *App) enterCode(_ http.ResponseWriter, r *http.Request, in CodeEntry) error {
	const find = selectAccount + `WHERE id = $1 AND password_version = $2 AND NOT disabled AND id IN (SELECT user_id FROM second_factors)`
	ctx := r.Context()
	id, version := a.sessions.GetString(ctx, "awaited_user_id"), a.sessions.GetInt(ctx, "awaited_password_version")
	acc, err := accountFrom(a.db.QueryRowContext(ctx, find, id, version))
	if errors.Is(err, sql.ErrNoRows) {
		return errCodeExpired
	}
	if err != nil {
		return fmt.Errorf("find the account: %w", err)
	}
	if err := a.guessCode(r, acc, normalizeCode(in.Code)); err != nil {
		return err
	}
	return a.startSession(WithUser(ctx, User{ID: acc.id}), acc) // with the user, awaitCode does not ask again
}

// guessCode uses a code up, or returns errWrongCode. A new password renews only the limits of recovery codes, because a stranger with the
// user's mailbox could otherwise guess the app's six digits without end.
func (a *App) guessCode(r *http.Request, acc account, code string) error {
	ctx := r.Context()
	kind, use, blocked := "app", useAppCode, appBlockedText
	limits := []limit{
		{name: "daily codes by account", key: acc.id, attempts: 20, window: 24 * time.Hour},
		{name: "codes by account", key: acc.id, attempts: 5},
	}
	if len(code) != 6 {
		kind, use, blocked = fmt.Sprint("recovery-", acc.passwordVersion), a.useRecoveryCode, recoveryBlockedText
		limits = []limit{{name: "recovery codes by account", key: acc.id + " " + kind, attempts: 10}}
	}
	var correct bool
	err := a.TransactWithJobs(ctx, func(ctx context.Context, tx *sql.Tx) error {
		failures, err := countCodeFailure(ctx, tx, acc.id, kind, blocked)
		if err != nil {
			return err
		}
		if err := a.countAttempt(r, tx, limits); err != nil {
			return err
		}
		correct, err = use(ctx, tx, acc.id, code)
		if err == nil && !correct && failures == maxCodeFailures {
			return a.notifyOfFactor(ctx, acc.id, blocked)
		}
		if err != nil || !correct {
			return err // a wrong code commits, so that its attempt counts
		}
		if _, err := tx.ExecContext(ctx, `DELETE FROM code_failures WHERE user_id = $1`, acc.id); err != nil {
			return err
		}
		return refundAttempt(ctx, tx, limits)
	})
	if err != nil {
		return err
	}
	if !correct {
		slog.Warn("wrong code", "kind", kind, "user", acc.id, "address", a.config.clientAddress(r))
		return errWrongCode
	}
	slog.Info("accepted a code", "kind", kind, "user", acc.id, "address", a.config.clientAddress(r))
	return nil
}

// countCodeFailure counts a code as wrong before it is checked, and returns the count. If its kind is blocked, it refuses with that text.
func countCodeFailure(ctx context.Context, tx *sql.Tx, userID, kind, blocked string) (int, error) {
	isOn, err := changesRow(ctx, tx, lockFactor, userID)
	if err != nil || !isOn {
		return 0, cmp.Or(err, errCodeExpired)
	}
	const increase = `
		INSERT INTO code_failures (user_id, kind, count) VALUES ($1, $2, 1)
		ON CONFLICT (user_id, kind) DO UPDATE SET count = code_failures.count + 1 WHERE code_failures.count < $3
		RETURNING count`
	var count int
	err = tx.QueryRowContext(ctx, increase, userID, kind, maxCodeFailures).Scan(&count)
	if errors.Is(err, sql.ErrNoRows) {
		return 0, actors.RejectField("code", "blocked", blocked)
	}
	return count, err
}

// lockFactor makes the transactions of one user's second factor take turns.
const lockFactor = `UPDATE second_factors SET last_step = last_step WHERE user_id = $1`

// useAppCode reports whether a code is right, and newer than the last one that was used.
func useAppCode(ctx context.Context, tx *sql.Tx, userID, code string) (bool, error) {
	var secret string
	if err := tx.QueryRowContext(ctx, `SELECT secret FROM second_factors WHERE user_id = $1`, userID).Scan(&secret); err != nil {
		return false, fmt.Errorf("read the secret: %w", err)
	}
	step, correct := stepOfCode(secret, code)
	if !correct {
		return false, nil
	}
	return changesRow(ctx, tx, `UPDATE second_factors SET last_step = $1 WHERE user_id = $2 AND last_step < $1`, step, userID)
}

func (a *App) useRecoveryCode(ctx context.Context, tx *sql.Tx, userID, code string) (bool, error) {
	correct, err := changesRow(ctx, tx, `DELETE FROM recovery_codes WHERE user_id = $1 AND code_hash = $2`, userID, digest(userID+code))
	if err != nil || !correct {
		return false, err
	}
	return true, a.notifyOfFactor(ctx, userID, recoveryUsedText)
}

// stepOfCode returns the step of a right code. It accepts the next and the previous step too, because clocks differ and typing takes
// time. totp.Validate does not return the step, so it could not prevent a second use.
func stepOfCode(secret, code string) (step int64, correct bool) {
	now := time.Now().Unix() / 30
	for _, step := range []int64{now + 1, now, now - 1} {
		if hotp.Validate(code, uint64(step), secret) {
			return step, true
		}
	}
	return 0, false
}

// normalizeCode keeps the letters and digits of what a user has typed or pasted, in lower case.
func normalizeCode(typed string) string {
	isSeparator := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }
	return strings.ToLower(strings.Join(strings.FieldsFunc(norm.NFKC.String(typed), isSeparator), ""))
}

// changesRow runs a statement, and reports whether it has changed a row.
func changesRow(ctx context.Context, tx *sql.Tx, statement string, args ...any) (bool, error) {
	result, err := tx.ExecContext(ctx, statement, args...)
	if err != nil {
		return false, err
	}
	changed, err := result.RowsAffected()
	return changed > 0, err
}
