package main

// Registration and the password reset work alike: the visitor enters an e-mail address, gets a link, and chooses a password there.
// So each address is confirmed, and no answer reveals whether an address has an account.

import (
	"context"
	"crypto/rand"
	"database/sql"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

const (
	linkCookie   = "link"
	linkLifetime = time.Hour // the e-mails and linkSentPage name it
)

var errLinkExpired = web.Fail(http.StatusGone, "link_expired", "This link has expired or was used already. Sign in, or ask for a new one.")

// LinkRequest is the input of Register and ForgotPassword.
type LinkRequest struct {
	Email string `json:"email"`
}

func (in LinkRequest) Validate(p *actors.Problems) {
	checkEmail(p, in.Email)
}

// NewPassword is the input of ChoosePassword.
type NewPassword struct {
	Email    string `json:"email"` // of the account that the page has shown
	Name     string `json:"name"`  // only for a new account
	Password string `json:"password"`
}

func (in NewPassword) Validate(p *actors.Problems) {
	length := utf8.RuneCountInString(normalizePassword(in.Password))
	p.Check("password", length >= 15, "too_short", "Enter at least 15 characters. A few words make a good password.")
	p.Check("password", length <= 256, "too_long", "Enter at most 256 characters.")
	p.Check("password", !strings.EqualFold(in.Password, in.Email), "is_email", "The password must not be your e-mail address.")
}

// Recipient is the input of the jobs. It is stored, and operators can read it, so it must not contain a token.
type Recipient struct {
	UserID string `json:"user_id"`
}

var (
	Register       = views.DefineForm[LinkRequest]("register")
	ForgotPassword = views.DefineForm[LinkRequest]("forgot_password")
	ChoosePassword = views.DefineForm[NewPassword]("choose_password")

	SendLink        = actors.Job[Recipient]("send_link")
	SendResetNotice = actors.Job[Recipient]("send_reset_notice")
)

var linkRules = []actors.Rule{
	Register.Public(),
	ForgotPassword.Public(),
	ChoosePassword.Public(), // its handler checks the link
}

func (a *app) linkRoutes(r chi.Router) {
	r.Get("/register", a.live.Page(web.Show(registerPage)))
	r.Post("/register", web.WriteCommand(a.live, Register, a.register, web.Answer{
		Next:  "/link-sent",
		Again: web.Show(registerPage),
	}))
	r.Get("/forgot-password", a.live.Page(web.Show(forgotPasswordPage)))
	r.Post("/forgot-password", web.WriteCommand(a.live, ForgotPassword, a.forgotPassword, web.Answer{
		Next:  "/link-sent",
		Again: web.Show(forgotPasswordPage),
	}))
	r.Get("/link-sent", a.live.Page(a.showLinkSent))
	r.Get("/link", a.openLink)
	r.Get("/password", a.live.Page(a.showPassword))
	r.Post("/password", web.HandleCommand(a.live, ChoosePassword, a.choosePassword, web.Answer{
		Next:  "/",
		Flash: "Your password is saved.",
		Again: a.showPassword,
	}))
}

// register creates an account without a password, unless the address has one already. In both cases its owner gets a link.
func (a *app) register(r *http.Request, tx *sql.Tx, in LinkRequest) error {
	const insert = `INSERT INTO users (id, email, created) VALUES ($1, $2, $3) ON CONFLICT (email) DO NOTHING`
	email := normalizeEmail(in.Email)
	if _, err := tx.ExecContext(r.Context(), insert, rand.Text(), email, time.Now().Unix()); err != nil {
		return fmt.Errorf("create the account: %w", err)
	}
	return a.requestLink(r, tx, "registrations", email)
}

func (a *app) forgotPassword(r *http.Request, tx *sql.Tx, in LinkRequest) error {
	return a.requestLink(r, tx, "resets", normalizeEmail(in.Email))
}

// requestLink enqueues the e-mail in the form's transaction. An unknown address gets a job too, so that its answer takes as long.
// Each purpose has its own limit, because resets for an unknown address send nothing, and must not keep its owner from registering.
func (a *app) requestLink(r *http.Request, tx *sql.Tx, purpose, email string) error {
	ctx := r.Context()
	limits := []limit{{key: purpose + " for " + email, attempts: 3}}
	if address := a.config.clientAddress(r); address != "" {
		limits = append(limits, limit{key: "links from " + address, attempts: 30})
	}
	if err := countAttempt(ctx, tx, limits); err != nil {
		return err
	}
	acc, err := scanAccount(tx.QueryRowContext(ctx, selectAccount+`WHERE email = $1`, email))
	if err != nil && !errors.Is(err, sql.ErrNoRows) {
		return fmt.Errorf("find the account: %w", err)
	}
	return SendLink.Enqueue(ctx, a.rt, Recipient{UserID: acc.id})
}

func (a *app) showLinkSent(*http.Request) (templ.Component, error) {
	_, inTerminal := a.config.mailer.(terminalMailer)
	return linkSentPage(inTerminal), nil
}

const welcomeText = `Welcome! Open this link within an hour to choose your password:

%s

If you have not registered, you can ignore this e-mail.
`

const resetText = `You have an account with this address. Open this link within an hour to choose a new password:

%s

If you have not asked for it, you can ignore this e-mail. Your password stays as it is.
`

const noticeText = `The password of your account was changed, and all browsers were signed out.

If that was not you, secure your mailbox, and then choose a new password:

%s
`

// sendLink makes a token and mails it. Earlier links stay valid, so a stranger's request cannot cancel the one that the user has.
func (a *app) sendLink(ctx context.Context, job actors.JobCall[Recipient]) error {
	acc, err := scanAccount(a.db.QueryRowContext(ctx, selectAccount+`WHERE id = $1`, job.In.UserID))
	if errors.Is(err, sql.ErrNoRows) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("find the account: %w", err)
	}
	const insert = `INSERT INTO links (token_hash, user_id, expires) VALUES ($1, $2, $3)`
	token := rand.Text()
	if err := a.db.exec(ctx, insert, digest(token), acc.id, time.Now().Add(linkLifetime).Unix()); err != nil {
		return fmt.Errorf("store the link: %w", err)
	}
	link := a.config.baseURL + "/link?token=" + token
	if acc.isNew() {
		return a.config.mailer.send(ctx, message{to: acc.email, subject: "Welcome to " + appName, body: fmt.Sprintf(welcomeText, link)})
	}
	return a.config.mailer.send(ctx, message{to: acc.email, subject: "Your password for " + appName, body: fmt.Sprintf(resetText, link)})
}

func (a *app) sendResetNotice(ctx context.Context, job actors.JobCall[Recipient]) error {
	acc, err := scanAccount(a.db.QueryRowContext(ctx, selectAccount+`WHERE id = $1`, job.In.UserID))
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

// openLink moves the token from the address into a cookie, so that no page has it in its address and no Referer header repeats it.
// It does not use the link up, because mail scanners open links too.
func (a *app) openLink(w http.ResponseWriter, r *http.Request) {
	a.setCookie(w, linkCookie, r.URL.Query().Get("token"), linkLifetime)
	w.Header().Set("Cache-Control", "no-store")
	http.Redirect(w, r, "/password", http.StatusSeeOther)
}

// accountOfLink returns the account of the link that the visitor has opened, or errLinkExpired.
func (a *app) accountOfLink(r *http.Request) (account, error) {
	const find = selectAccount + `WHERE id = (SELECT user_id FROM links WHERE token_hash = $1 AND expires > $2)`
	acc, err := scanAccount(a.db.QueryRowContext(r.Context(), find, digest(a.cookie(r, linkCookie)), time.Now().Unix()))
	if errors.Is(err, sql.ErrNoRows) {
		return account{}, errLinkExpired
	}
	return acc, err
}

func (a *app) showPassword(r *http.Request) (templ.Component, error) {
	acc, err := a.accountOfLink(r)
	if errors.Is(err, errLinkExpired) {
		return linkExpiredPage(), nil
	}
	if err != nil {
		return nil, err
	}
	return passwordPage(acc.email, acc.isNew()), nil
}

// choosePassword signs a new user in. After a reset, the user signs in as usual.
func (a *app) choosePassword(w http.ResponseWriter, r *http.Request, in NewPassword) error {
	acc, err := a.accountOfLink(r)
	if err != nil {
		return err
	}
	if acc.email != in.Email {
		return actors.Reject("other_link", "You have opened the link of another account since. Open this one again.")
	}
	if acc.isNew() {
		if !isText(in.Name, 50) {
			return actors.RejectField("name", "length", "Enter 1 to 50 characters.")
		}
		acc.name = strings.TrimSpace(in.Name)
	}
	hash, err := hashPassword(r.Context(), in.Password)
	if err != nil {
		return fmt.Errorf("hash the password: %w", err)
	}

	ctx := context.WithoutCancel(r.Context()) // once the password is stored, the rest must follow
	err = a.db.transact(ctx, func(tx *sql.Tx) error {
		return storePassword(ctx, tx, acc, hash)
	})
	if err != nil {
		return err
	}
	acc.passwordVersion++
	a.setCookie(w, linkCookie, "", -time.Second)
	if acc.isNew() {
		err = a.startSession(ctx, acc)
	} else {
		err = a.finishReset(ctx, acc)
	}
	if err != nil {
		return err
	}
	return a.rememberBrowser(w, r, acc)
}

// storePassword ends all sessions, links and known browsers of the account. If two requests use a link at once, the version stops one.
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
		return errLinkExpired
	}
	if _, err := tx.ExecContext(ctx, `DELETE FROM links WHERE user_id = $1`, acc.id); err != nil {
		return fmt.Errorf("delete the links: %w", err)
	}
	if _, err := tx.ExecContext(ctx, `DELETE FROM browsers WHERE user_id = $1`, acc.id); err != nil {
		return fmt.Errorf("delete the known browsers: %w", err)
	}
	return nil
}

// finishReset ends the user's open pages in all processes, and notifies the user.
func (a *app) finishReset(ctx context.Context, acc account) error {
	if err := a.rt.Revoke(ctx, actors.Revocation{Principal: acc.id}); err != nil {
		return err
	}
	if err := SendResetNotice.Enqueue(ctx, a.rt, Recipient{UserID: acc.id}); err != nil {
		return err
	}
	return a.endSession(ctx) // another user may have signed in in this browser
}
