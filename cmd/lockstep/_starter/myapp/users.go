package main

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"database/sql"
	"errors"
	"fmt"
	"log"
	"net/http"
	"regexp"
	"strings"
	"time"

	"golang.org/x/crypto/bcrypt"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/realtime"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

var (
	Register = views.DefineForm[Credentials]("register")
	SignIn   = views.DefineForm[Credentials]("sign_in")
	SignOut  = views.DefineForm[actors.None]("sign_out")

	validName = regexp.MustCompile(`^ *[a-zA-Z0-9._-]{2,30} *$`)
	hashCost  = 12 // of bcrypt; tests lower it
)

// Credentials is the input of Register and SignIn.
type Credentials struct {
	Name     string `json:"name"`
	Password string `json:"password"`
}

func (in Credentials) Validate(p *actors.Problems) {
	p.Check("name", validName.MatchString(in.Name), "name", "A name has 2 to 30 letters from a to z, digits, dots or dashes.")
	p.Check("password", len([]rune(in.Password)) >= 10 && len(in.Password) <= 72, "length", "A password has 10 to 72 characters. Some, like é, count as several.")
}

func (a *app) register(w http.ResponseWriter, r *http.Request, in Credentials) (name string, err error) {
	if err := a.countAttempt(r.Context(), "address "+realtime.ClientAddress(r), 100); err != nil {
		return "", err
	}
	hash, err := bcrypt.GenerateFromPassword([]byte(in.Password), hashCost) // slow, so outside of any transaction
	if err != nil {
		return "", err
	}
	const insert = `INSERT INTO users (name, password_hash) VALUES (lower(trim($1)), $2) ON CONFLICT DO NOTHING RETURNING name`
	if err = a.db.QueryRowContext(r.Context(), insert, in.Name, string(hash)).Scan(&name); errors.Is(err, sql.ErrNoRows) {
		return "", actors.RejectField("name", "taken", "This name is taken.")
	} else if err != nil {
		return "", err
	}
	return name, a.startSession(w, r, name)
}

func (a *app) signIn(w http.ResponseWriter, r *http.Request, in Credentials) (name string, err error) {
	ctx, name, hash := r.Context(), strings.ToLower(strings.TrimSpace(in.Name)), ""
	if err := a.countAttempt(ctx, "address "+realtime.ClientAddress(r), 100); err != nil {
		return "", err
	} else if err := a.countAttempt(ctx, "name "+name, 10); err != nil {
		return "", err
	}
	err = a.db.QueryRowContext(ctx, `SELECT password_hash FROM users WHERE name = $1`, name).Scan(&hash)
	if errors.Is(err, sql.ErrNoRows) || err == nil && bcrypt.CompareHashAndPassword([]byte(hash), []byte(in.Password)) != nil {
		return "", actors.RejectField("password", "wrong", "The name or the password is wrong.")
	} else if err != nil {
		return "", err
	}
	_, _ = a.db.ExecContext(ctx, `DELETE FROM attempts WHERE key = $1`, "name "+name) // if this fails, they expire
	return name, a.startSession(w, r, name)
}

// countAttempt limits guessing in all processes. It returns an error if a key has had more than limit attempts within ten minutes.
func (a *app) countAttempt(ctx context.Context, key string, limit int) error {
	const count = `INSERT INTO attempts VALUES ($1, 1, $2) ON CONFLICT (key) DO UPDATE SET n = attempts.n + 1 RETURNING n`
	n, now := 0, time.Now().Unix()
	_, err := a.db.ExecContext(ctx, `DELETE FROM attempts WHERE expires < $1`, now)
	if err = errors.Join(err, a.db.QueryRowContext(ctx, count, key, now+600).Scan(&n)); n > limit {
		return web.Fail(http.StatusTooManyRequests, "attempts", "Too many attempts. Try again in ten minutes.")
	}
	return err
}

// startSession replaces the visitor's session by one of 30 days. The cookie has a random token, and the database only its hash.
func (a *app) startSession(w http.ResponseWriter, r *http.Request, name string) error {
	if _, err := a.signOut(w, r, actors.None{}); err != nil {
		return err
	}
	token, expires, secure := rand.Text(), time.Now().AddDate(0, 0, 30), strings.HasPrefix(r.Header.Get("Origin"), "https:")
	http.SetCookie(w, &http.Cookie{Name: appName, Value: token, Path: "/", Expires: expires, HttpOnly: true, Secure: secure, SameSite: http.SameSiteLaxMode})
	_, err := a.db.ExecContext(r.Context(), `INSERT INTO sessions VALUES ($1, $2, $3)`, sessionID(token), name, expires.Unix())
	return err
}

// signOut deletes the visitor's session and all that have expired. Revoke ends the session's open pages in every process.
func (a *app) signOut(_ http.ResponseWriter, r *http.Request, none actors.None) (actors.None, error) {
	ctx, id := context.WithoutCancel(r.Context()), userOf(r.Context()).Session
	if _, err := a.db.ExecContext(ctx, `DELETE FROM sessions WHERE id = $1 OR expires < $2`, id, time.Now().Unix()); err != nil || id == "" {
		return none, err
	}
	return none, a.live.Revoke(ctx, actors.Revocation{Session: id})
}

func sessionID(token string) string { return fmt.Sprintf("%x", sha256.Sum256([]byte(token))) }

// loadUser puts the user of the session cookie into the context.
func (a *app) loadUser(next http.Handler) http.Handler {
	const find = `SELECT name, admin, id FROM sessions JOIN users ON name = user_name WHERE id = $1 AND expires > $2`
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var u User
		if c, err := r.Cookie(appName); err == nil {
			err = a.db.QueryRowContext(r.Context(), find, sessionID(c.Value), time.Now().Unix()).Scan(&u.Name, &u.Admin, &u.Session)
			if err != nil && !errors.Is(err, sql.ErrNoRows) {
				log.Print("load the session: ", err)
				http.Error(w, "Please try again in a moment.", http.StatusServiceUnavailable)
				return
			}
		}
		next.ServeHTTP(w, r.WithContext(withUser(r.Context(), u)))
	})
}

// setAdmin gives a user the dashboard or takes it away, also on open pages.
func (a *app) setAdmin(ctx context.Context, name string, admin bool) error {
	if err := a.db.QueryRowContext(ctx, `UPDATE users SET admin = $1 WHERE name = lower($2) RETURNING name`, admin, name).Scan(&name); err != nil {
		return fmt.Errorf("find the user %q, who must have registered: %w", name, err)
	}
	log.Printf("%s may open the dashboard at /ops: %t", name, admin)
	return a.live.Revoke(ctx, actors.Revocation{Principal: name})
}
