package site

import (
	"context"
	"crypto/rand"
	"database/sql"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

const (
	browserCookie   = "browser"
	browserLifetime = 365 * 24 * time.Hour
)

// errUserDisabled reveals that an account exists, so only a visitor who has proved that it is theirs gets it.
var errUserDisabled = web.Fail(http.StatusForbidden, "disabled", "This account is disabled. Contact the people who run this site.")

// Credentials is the input of SignIn.
type Credentials struct {
	Email    string `json:"email"`
	Password string `json:"password"`
}

func (in Credentials) Validate(p *actors.Problems) {
	checkEmail(p, in.Email)
	p.Check("password", in.Password != "", "blank", "Enter your password.")
}

var (
	SignIn  = views.DefineForm[Credentials]("sign_in")
	SignOut = views.DefineForm[actors.None]("sign_out")
)

var signInRules = []actors.Rule{
	SignIn.Public(),
	SignOut.Public(),
}

func (a *App) signInRoutes(r chi.Router) {
	r.Get("/sign-in", a.live.Page(showSignIn))
	r.Post("/sign-in", web.HandleCommand(a.live, SignIn, a.signIn, web.Answer{
		NextFrom: web.Result(func(r *http.Request, _ actors.None) string { return returnAddress(r) }),
		Again:    showSignIn,
	}))
	r.Post("/sign-out", web.HandleCommand(a.live, SignOut, a.signOut, web.Answer{
		Next:  "/sign-in",
		Flash: "You have signed out.",
	}))
}

func showSignIn(r *http.Request) (templ.Component, error) {
	return signInPage(signInURL(returnAddress(r))), nil
}

// returnAddress returns the page that the visitor wanted. Anyone can write it into a link, so it must be a path of this site.
func returnAddress(r *http.Request) string {
	next := r.URL.Query().Get("next")
	address, err := url.Parse(next)
	if err != nil || !strings.HasPrefix(next, "/") || strings.HasPrefix(next, "//") {
		return "/"
	}
	if strings.Contains(address.Path, "//") || strings.Contains(address.Path, `\`) { // browsers can read these as the start of a host
		return "/"
	}
	return next
}

func (a *App) signIn(w http.ResponseWriter, r *http.Request, in Credentials) error {
	ctx := r.Context()
	email := normalizeEmail(in.Email)
	limits, err := a.guessLimits(r, email)
	if err != nil {
		return err
	}
	acc, err := accountFrom(a.db.QueryRowContext(ctx, selectAccount+`WHERE email = $1`, email))
	if err != nil && !errors.Is(err, sql.ErrNoRows) {
		return fmt.Errorf("find the account: %w", err)
	}
	correct, err := a.guessPassword(r, acc, in.Password, limits)
	if err != nil {
		return err
	}
	if !correct {
		return actors.RejectField("password", "wrong", "The e-mail address or the password is wrong.")
	}

	slog.Info("signed in", "user", acc.id, "address", a.config.clientAddress(r))
	if err := a.rememberBrowser(w, r, acc); err != nil {
		return err
	}
	return a.startSession(ctx, acc)
}

func (a *App) signOut(w http.ResponseWriter, r *http.Request, _ actors.None) error {
	a.live.DeleteDrafts(w, r)
	return a.endSession(r.Context())
}

// guessPassword reports whether a password is the account's. A wrong one counts against the limits, and is logged. The log has the id of
// the account and not what was typed, because people type passwords into the wrong field. For the right password of a disabled account,
// it returns errUserDisabled.
func (a *App) guessPassword(r *http.Request, acc account, password string, limits []limit) (bool, error) {
	ctx := r.Context()
	isBlocked, err := a.countGuess(r, acc, limits)
	if err != nil {
		return false, err
	}
	correct, err := acc.hasPassword(ctx, password)
	if err != nil {
		return false, fmt.Errorf("check the password: %w", err)
	}
	if isBlocked { // another answer, or a faster one, would reveal that the address has an account
		slog.Warn("too many wrong passwords in a row", "user", acc.id, "address", a.config.clientAddress(r))
		return false, nil
	}
	if !correct {
		slog.Warn("wrong password", "user", acc.id, "address", a.config.clientAddress(r))
		return false, nil
	}
	err = a.db.transact(ctx, func(tx *sql.Tx) error {
		if err := refundAttempt(ctx, tx, limits); err != nil {
			return err
		}
		return forgetPasswordFailures(ctx, tx, acc)
	})
	if err != nil {
		return false, err
	}
	if acc.isDisabled {
		slog.Warn("refused a disabled user", "user", acc.id, "address", a.config.clientAddress(r))
		return false, errUserDisabled
	}
	return true, nil
}

// guessLimits returns the limits on wrong passwords. They cannot lock a user out: one stranger uses up only the limits of their own
// network address. Many addresses together can use up that of the account, but a browser in which the user has signed in or has chosen
// the password has a limit of its own. OWASP calls this a device cookie.
func (a *App) guessLimits(r *http.Request, email string) ([]limit, error) {
	browser := a.cookie(r, browserCookie)
	known, err := a.isKnownBrowser(r.Context(), browser, email)
	if err != nil {
		return nil, err
	}
	if known {
		return []limit{{name: "guesses by browser", key: browser, attempts: 10}}, nil
	}
	limits := []limit{{name: "guesses by account", key: email, attempts: 50}}
	if address := a.config.clientAddress(r); address != "" {
		limits = append(limits,
			limit{name: "guesses by address and account", key: address + " " + email, attempts: 10},
			limit{name: "guesses by address", key: address, attempts: 100},
		)
	}
	return limits, nil
}

func (a *App) isKnownBrowser(ctx context.Context, token, email string) (bool, error) {
	const find = `
		SELECT count(*) > 0 FROM browsers
		JOIN users ON users.id = browsers.user_id AND users.password_version = browsers.password_version
		WHERE token_hash = $1 AND email = $2 AND expires > $3`
	var known bool
	if err := a.db.QueryRowContext(ctx, find, digest(token), email, time.Now().Unix()).Scan(&known); err != nil {
		return false, fmt.Errorf("find the browser: %w", err)
	}
	return known, nil
}

// rememberBrowser gives the browser a new token for guessLimits. The token does not sign anyone in.
func (a *App) rememberBrowser(w http.ResponseWriter, r *http.Request, acc account) error {
	ctx := r.Context()
	if err := a.db.exec(ctx, `DELETE FROM browsers WHERE token_hash = $1`, digest(a.cookie(r, browserCookie))); err != nil {
		return fmt.Errorf("delete the browser's previous token: %w", err)
	}
	const insert = `INSERT INTO browsers (token_hash, user_id, password_version, expires) VALUES ($1, $2, $3, $4)`
	token := rand.Text()
	if err := a.db.exec(ctx, insert, digest(token), acc.id, acc.passwordVersion, time.Now().Add(browserLifetime).Unix()); err != nil {
		return fmt.Errorf("remember the browser: %w", err)
	}
	a.setCookie(w, browserCookie, token, browserLifetime)
	return nil
}
