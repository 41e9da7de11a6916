package site

// A new address counts only after its user has opened a link that was sent there, because invitations and commands trust users.email.
// The link works only for the signed-in user who has asked for it, so the owner of a mistyped address cannot take the account.

import (
	"context"
	"crypto/rand"
	"database/sql"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"time"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

const emailLinkCookie = "email-link"

var (
	errEmailLinkExpired = web.Fail(http.StatusGone, "link_expired", "This link has expired or was used already. Ask for a new one.")
	errEmailTaken       = actors.Reject("taken", "Another account has this address. Change the address of that account first, or delete it.")
)

// EmailChange is the input of RequestEmailChange.
type EmailChange struct {
	Email    string `json:"email"` // the present address, as the page has shown it
	NewEmail string `json:"new_email"`
	Current  string `json:"current"` // the password
}

func (in EmailChange) Validate(p *actors.Problems) {
	p.Check("new_email", normalizeEmail(in.NewEmail) != "", "not_email", "Enter an e-mail address, like ada@example.com.")
	p.Check("current", in.Current != "", "blank", "Enter your password.")
}

// EmailConfirmation is the input of ConfirmEmailChange.
type EmailConfirmation struct {
	NewEmail string `json:"new_email"` // as the page has shown it
}

// EmailLinkOrder is the input of SendEmailChangeLink. Like a LinkOrder, it must not contain a token.
type EmailLinkOrder struct {
	UserID          string `json:"user_id"`
	PasswordVersion int    `json:"password_version"` // when the link was requested
	NewEmail        string `json:"new_email"`
}

// EmailChangeNotice is the input of SendEmailChangeNotice.
type EmailChangeNotice struct {
	OldEmail string `json:"old_email"`
	NewEmail string `json:"new_email"`
}

var (
	RequestEmailChange = views.DefineForm[EmailChange]("request_email_change")
	ConfirmEmailChange = views.DefineForm[EmailConfirmation]("confirm_email_change")

	SendEmailChangeLink   = actors.Job[EmailLinkOrder]("send_email_change_link")
	SendEmailChangeNotice = actors.Job[EmailChangeNotice]("send_email_change_notice")
)

var emailChangeRules = []actors.Rule{
	web.Senders(RequestEmailChange, AnyUser),
	web.Senders(ConfirmEmailChange, AnyUser), // its handler checks the link
}

func (a *App) emailChangeRoutes(r chi.Router) {
	r.Get("/account/email", a.live.Page(web.Show(emailChangePage)))
	r.Post("/account/email", web.HandleCommand(a.live, RequestEmailChange, a.requestEmailChange, web.Answer{
		Next:  "/account/email/sent",
		Again: web.Show(emailChangePage),
	}))
	r.Get("/account/email/sent", a.live.Page(a.showEmailLinkSent))
	r.Get("/account/email/confirm", a.live.Page(a.showEmailConfirmation))
	r.Post("/account/email/confirm", web.HandleCommand(a.live, ConfirmEmailChange, a.confirmEmailChange, web.Answer{
		Next:  "/account",
		Flash: "Your address is changed. All other browsers are signed out.",
		Again: a.showEmailConfirmation,
	}))
}

// requestEmailChange does not look whether another account has the address. Only the person who gets the link learns that.
func (a *App) requestEmailChange(_ http.ResponseWriter, r *http.Request, in EmailChange) error {
	user, email := UserOf(r.Context()), normalizeEmail(in.NewEmail)
	switch {
	case in.Email != user.Email:
		return errOtherAccount
	case email == user.Email:
		return actors.RejectField("new_email", "same", "This is your address already.")
	case !a.mayChangeEmailTo(email):
		return actors.RejectField("new_email", "domain", "Enter an address at "+a.config.registration.domainList()+".")
	}
	acc, err := a.confirmPassword(r, "current", in.Current)
	if err != nil {
		return err
	}
	limits := []limit{{name: "new addresses by account", key: acc.id, attempts: 3}}
	if address := a.config.clientAddress(r); address != "" {
		limits = append(limits, limit{name: "new addresses by address", key: address, attempts: 30})
	}
	return a.TransactWithJobs(r.Context(), func(ctx context.Context, tx *sql.Tx) error {
		if err := a.countAttempt(r, tx, limits); err != nil {
			return err
		}
		return SendEmailChangeLink.Enqueue(ctx, a.rt, EmailLinkOrder{UserID: acc.id, PasswordVersion: acc.passwordVersion, NewEmail: email})
	})
}

// mayChangeEmailTo reports whether an address is at a domain of REGISTRATION, if that setting names any.
func (a *App) mayChangeEmailTo(email string) bool {
	return len(a.config.registration.domains) == 0 || a.config.registration.hasDomainOf(email)
}

func (a *App) showEmailLinkSent(*http.Request) (templ.Component, error) {
	_, inTerminal := a.config.mailer.(terminalMailer)
	return emailLinkSentPage(inTerminal), nil
}

const emailChangeText = `Open this link within an hour to make this the address of your account:

%s

If the page asks you to sign in, use your old address. This one works only afterwards.

If you have not asked for it, you can ignore this e-mail.
`

// sendEmailChangeLink sends nothing if the password or the address has changed while the job waited.
func (a *App) sendEmailChangeLink(ctx context.Context, job actors.JobCall[EmailLinkOrder]) error {
	const find = selectAccount + `WHERE id = $1 AND password_version = $2 AND NOT disabled`
	acc, err := accountFrom(a.db.QueryRowContext(ctx, find, job.In.UserID, job.In.PasswordVersion))
	if errors.Is(err, sql.ErrNoRows) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("find the account: %w", err)
	}
	const insert = `INSERT INTO email_change_links (token_hash, user_id, password_version, email, expires) VALUES ($1, $2, $3, $4, $5)`
	token := rand.Text()
	if err := a.db.exec(ctx, insert, digest(token), acc.id, acc.passwordVersion, job.In.NewEmail, time.Now().Add(linkLifetime).Unix()); err != nil {
		return fmt.Errorf("store the link: %w", err)
	}
	return a.sendToTypedAddress(ctx, job.Attempt, message{
		to:      job.In.NewEmail,
		subject: "Confirm your new address for " + appName,
		body:    fmt.Sprintf(emailChangeText, a.config.baseURL+"/link?for=email&token="+token),
	})
}

// emailOfLink returns the new address and the password version of the link that the user has opened, or errEmailLinkExpired.
func (a *App) emailOfLink(r *http.Request) (email string, passwordVersion int, err error) {
	const find = `
		SELECT l.email, l.password_version FROM email_change_links l
		JOIN users u ON u.id = l.user_id AND u.password_version = l.password_version
		WHERE l.token_hash = $1 AND l.user_id = $2 AND l.expires > $3`
	ctx := r.Context()
	err = a.db.QueryRowContext(ctx, find, digest(a.cookie(r, emailLinkCookie)), UserOf(ctx).ID, time.Now().Unix()).Scan(&email, &passwordVersion)
	if errors.Is(err, sql.ErrNoRows) || err == nil && !a.mayChangeEmailTo(email) {
		return "", 0, errEmailLinkExpired
	}
	return email, passwordVersion, err
}

func (a *App) showEmailConfirmation(r *http.Request) (templ.Component, error) {
	email, _, err := a.emailOfLink(r)
	if errors.Is(err, errEmailLinkExpired) {
		return emailLinkExpiredPage(), nil
	}
	if err != nil {
		return nil, err
	}
	return emailConfirmationPage(email), nil
}

func (a *App) confirmEmailChange(w http.ResponseWriter, r *http.Request, in EmailConfirmation) error {
	user := UserOf(r.Context())
	email, passwordVersion, err := a.emailOfLink(r)
	if err != nil {
		return err
	}
	if email != in.NewEmail {
		return actors.Reject("other_link", "You have opened the link for another address since. Open this one again.")
	}
	var acc account
	err = a.TransactWithJobs(r.Context(), func(ctx context.Context, tx *sql.Tx) error {
		if err := a.endAdmission(ctx, tx, user.Email); err != nil {
			return err
		}
		acc, err = storeNewEmail(ctx, tx, user.ID, passwordVersion, email)
		if err != nil {
			return err
		}
		if err := EndPages.Enqueue(ctx, a.rt, OpenPages{UserID: user.ID}); err != nil {
			return err
		}
		return SendEmailChangeNotice.Enqueue(ctx, a.rt, EmailChangeNotice{OldEmail: user.Email, NewEmail: email})
	})
	if err != nil {
		return err
	}
	slog.Info("changed an e-mail address", "user", acc.id, "address", a.config.clientAddress(r))
	a.setCookie(w, emailLinkCookie, "", -time.Second)
	if err := a.rememberBrowser(w, r, acc); err != nil {
		return err
	}
	return a.startSession(r.Context(), acc)
}

// storeNewEmail returns the changed account. Its new password version ends all sessions and links, such as those in the old mailbox.
func storeNewEmail(ctx context.Context, tx *sql.Tx, userID string, passwordVersion int, email string) (account, error) {
	// Anyone can enter an address under Register, so an unconfirmed account does not keep it from its owner.
	if _, err := tx.ExecContext(ctx, `DELETE FROM users WHERE email = $1 AND password_hash = '' AND NOT disabled`, email); err != nil {
		return account{}, fmt.Errorf("delete an unconfirmed account: %w", err)
	}
	var isTaken bool
	if err := tx.QueryRowContext(ctx, `SELECT count(*) > 0 FROM users WHERE email = $1 AND id <> $2`, email, userID).Scan(&isTaken); err != nil {
		return account{}, fmt.Errorf("look for the address: %w", err)
	}
	if isTaken {
		return account{}, errEmailTaken
	}
	const update = `UPDATE users SET email = $1, password_version = password_version + 1 WHERE id = $2 AND password_version = $3 RETURNING id`
	err := tx.QueryRowContext(ctx, update, email, userID, passwordVersion).Scan(&userID)
	if errors.Is(err, sql.ErrNoRows) {
		return account{}, errEmailLinkExpired
	}
	if err != nil {
		return account{}, fmt.Errorf("store the address: %w", err)
	}
	return accountFrom(tx.QueryRowContext(ctx, selectAccount+`WHERE id = $1`, userID))
}

const emailChangeNoticeText = `The address of your account was changed to %s. This address no longer signs you in.

If that was not you, someone else knows your password. Contact the people who run %s at once.
`

func (a *App) sendEmailChangeNotice(ctx context.Context, job actors.JobCall[EmailChangeNotice]) error {
	return a.config.mailer.send(ctx, message{
		to:      job.In.OldEmail,
		subject: "Your address for " + appName + " was changed",
		body:    fmt.Sprintf(emailChangeNoticeText, job.In.NewEmail, a.config.baseURL),
	})
}
