package site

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
	checkNewPassword(p, in.Password, in.Email)
}

// LinkOrder is the input of SendLink. It is stored, and operators can read it, so it must not contain a token.
type LinkOrder struct {
	UserID          string `json:"user_id"`
	PasswordVersion int    `json:"password_version"` // when the link was requested
}

var (
	Register       = views.DefineForm[LinkRequest]("register")
	ForgotPassword = views.DefineForm[LinkRequest]("forgot_password")
	ChoosePassword = views.DefineForm[NewPassword]("choose_password")

	SendLink = actors.Job[LinkOrder]("send_link")
)

var linkRules = []actors.Rule{
	Register.Public(),
	ForgotPassword.Public(),
	ChoosePassword.Public(), // its handler checks the link
}

func (a *App) linkRoutes(r chi.Router) {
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
// An address that may not register gets no account, and the same answer.
func (a *App) register(r *http.Request, tx *sql.Tx, in LinkRequest) error {
	const insert = `INSERT INTO users (id, email, created) VALUES ($1, $2, $3) ON CONFLICT (email) DO NOTHING`
	email := normalizeEmail(in.Email)
	isAllowed, err := a.mayRegister(r.Context(), tx, email)
	if err != nil {
		return fmt.Errorf("look for an invitation: %w", err)
	}
	if isAllowed {
		if _, err := tx.ExecContext(r.Context(), insert, rand.Text(), email, time.Now().Unix()); err != nil {
			return fmt.Errorf("create the account: %w", err)
		}
	}
	return a.requestLink(r, tx, "registrations", email)
}

func (a *App) forgotPassword(r *http.Request, tx *sql.Tx, in LinkRequest) error {
	return a.requestLink(r, tx, "resets", normalizeEmail(in.Email))
}

// requestLink enqueues the e-mail in the form's transaction. An unknown address gets a job too, so that its answer takes as long.
// Each purpose has its own limit, because resets for an unknown address send nothing, and must not keep its owner from registering.
func (a *App) requestLink(r *http.Request, tx *sql.Tx, purpose, email string) error {
	ctx := r.Context()
	limits := []limit{{name: purpose + " by account", key: email, attempts: 3}}
	if address := a.config.clientAddress(r); address != "" {
		ofAddress, err := a.linkLimit(ctx, tx, address, email)
		if err != nil {
			return fmt.Errorf("look for an invitation: %w", err)
		}
		limits = append(limits, ofAddress)
	}
	if err := a.countAttempt(r, tx, limits); err != nil {
		return err
	}
	acc, err := accountFrom(tx.QueryRowContext(ctx, selectAccount+`WHERE email = $1`, email))
	if err != nil && !errors.Is(err, sql.ErrNoRows) {
		return fmt.Errorf("find the account: %w", err)
	}
	return SendLink.Enqueue(ctx, a.rt, LinkOrder{UserID: acc.id, PasswordVersion: acc.passwordVersion})
}

// linkLimit returns the limit of a network address. Invited people have one of their own, because a whole office registers in one morning.
// It must not depend on whether they have an account, which their inviter could then find out.
func (a *App) linkLimit(ctx context.Context, tx *sql.Tx, address, email string) (limit, error) {
	if inviter, err := a.inviterOf(ctx, tx, email); inviter != noInviter || err != nil {
		return limit{name: "invited links by address", key: address, attempts: 1000, window: 24 * time.Hour}, err
	}
	return limit{name: "links by address", key: address, attempts: 30}, nil
}

func (a *App) showLinkSent(*http.Request) (templ.Component, error) {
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

// sendLink makes a token and mails it. Earlier links stay valid, so a stranger's request cannot cancel the one that the user has.
// If the password has changed while the job waited, it sends nothing.
func (a *App) sendLink(ctx context.Context, job actors.JobCall[LinkOrder]) error {
	const find = selectAccount + `WHERE id = $1 AND password_version = $2`
	acc, err := a.accountForLink(ctx, find, job.In.UserID, job.In.PasswordVersion)
	if errors.Is(err, sql.ErrNoRows) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("find the account: %w", err)
	}
	const insert = `INSERT INTO links (token_hash, user_id, password_version, expires) VALUES ($1, $2, $3, $4)`
	token := rand.Text()
	if err := a.db.exec(ctx, insert, digest(token), acc.id, acc.passwordVersion, time.Now().Add(linkLifetime).Unix()); err != nil {
		return fmt.Errorf("store the link: %w", err)
	}
	link := a.config.baseURL + "/link?token=" + token
	if acc.isNew() {
		return a.sendToTypedAddress(ctx, job.Attempt, message{to: acc.email, subject: "Welcome to " + appName, body: fmt.Sprintf(welcomeText, link)})
	}
	return a.config.mailer.send(ctx, message{to: acc.email, subject: "Your password for " + appName, body: fmt.Sprintf(resetText, link)})
}

// accountForLink returns the account that a statement selects. It returns sql.ErrNoRows also if that account may not use a link now,
// because it is disabled, or because it is new and its address may not register.
func (a *App) accountForLink(ctx context.Context, find string, args ...any) (account, error) {
	acc, err := accountFrom(a.db.QueryRowContext(ctx, find, args...))
	if err != nil {
		return account{}, err
	}
	isAllowed := true
	if acc.isNew() {
		err = a.db.transact(ctx, func(tx *sql.Tx) error {
			isAllowed, err = a.mayRegister(ctx, tx, acc.email)
			return err
		})
	}
	if err != nil {
		return account{}, fmt.Errorf("look for an invitation: %w", err)
	}
	if acc.isDisabled || !isAllowed {
		return account{}, sql.ErrNoRows
	}
	return acc, nil
}

// openLink moves the token from the address into a cookie, so that no page has it in its address and no Referer header repeats it.
// It does not use the link up, because mail scanners open links too.
func (a *App) openLink(w http.ResponseWriter, r *http.Request) {
	cookie, next := linkCookie, "/password"
	if r.URL.Query().Get("for") == "email" {
		cookie, next = emailLinkCookie, "/account/email/confirm"
	}
	a.setCookie(w, cookie, r.URL.Query().Get("token"), linkLifetime)
	w.Header().Set("Cache-Control", "no-store")
	http.Redirect(w, r, next, http.StatusSeeOther)
}

// accountOfLink returns the account of the link that the visitor has opened, or errLinkExpired.
func (a *App) accountOfLink(r *http.Request) (account, error) {
	const find = selectAccount + `WHERE (id, password_version) = (SELECT user_id, password_version FROM links WHERE token_hash = $1 AND expires > $2)`
	acc, err := a.accountForLink(r.Context(), find, digest(a.cookie(r, linkCookie)), time.Now().Unix())
	if errors.Is(err, sql.ErrNoRows) {
		return account{}, errLinkExpired
	}
	return acc, err
}

func (a *App) showPassword(r *http.Request) (templ.Component, error) {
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
func (a *App) choosePassword(w http.ResponseWriter, r *http.Request, in NewPassword) error {
	acc, err := a.accountOfLink(r)
	if err != nil {
		return err
	}
	if acc.email != in.Email {
		return actors.Reject("other_link", "You have opened the link of another account since. Open this one again.")
	}
	if acc.isNew() {
		if !IsText(in.Name, 50) {
			return actors.RejectField("name", "length", "Enter 1 to 50 characters.")
		}
		acc.name = strings.TrimSpace(in.Name)
	}
	changed, err := a.setPassword(r, acc, in.Password)
	if err != nil {
		return err
	}
	a.setCookie(w, linkCookie, "", -time.Second)
	if err := a.rememberBrowser(w, r, changed); err != nil {
		return err
	}
	if acc.isNew() {
		return a.startSession(r.Context(), changed)
	}
	return a.endSession(r.Context()) // another user may have signed in in this browser
}
