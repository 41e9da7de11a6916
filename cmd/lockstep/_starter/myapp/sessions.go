package main

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/url"
	"time"

	"github.com/alexedwards/scs/v2"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/web"
)

const sessionLifetime = 14 * 24 * time.Hour

// User is the sender of a request. It is zero for a visitor who has not signed in.
type User struct {
	ID    string
	Name  string
	Admin bool

	Session        string // identifies this sign-in, and is no secret
	SessionExpires time.Time
}

type userKey struct{}

func withUser(ctx context.Context, user User) context.Context {
	return context.WithValue(ctx, userKey{}, user)
}

func userOf(ctx context.Context) User {
	user, _ := ctx.Value(userKey{}).(User)
	return user
}

func isSignedIn(ctx context.Context) bool {
	return userOf(ctx).ID != ""
}

// identify lets Revoke find the open pages of a user or a session.
func identify(r *http.Request) web.Identity {
	user := userOf(r.Context())
	return web.Identity{Principal: user.ID, Session: user.Session, Expires: user.SessionExpires}
}

// requireUser sends visitors to the sign-in page, and from there back. It is a convenience: the rules protect the data.
func requireUser(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if isSignedIn(r.Context()) || r.Method != http.MethodGet {
			next.ServeHTTP(w, r)
			return
		}
		http.Redirect(w, r, signInURL(r.URL.RequestURI()), http.StatusSeeOther)
	})
}

// signInURL returns the address of the sign-in page, which leads to the page next.
func signInURL(next string) string {
	if next == "/" {
		return "/sign-in"
	}
	return "/sign-in?next=" + url.QueryEscape(next)
}

// sessions remembers who has signed in. The methods of scs, such as Put and GetString, keep further values in a session.
type sessions struct {
	*scs.SessionManager
	db *database
}

func newSessions(db *database, cfg config) *sessions {
	manager := scs.New()
	manager.Store = sessionStore{db}
	manager.HashTokenInStore = true
	manager.Lifetime = sessionLifetime
	manager.Cookie.Name = cfg.cookieName("session")
	manager.Cookie.Secure = cfg.isHTTPS()
	manager.ErrorFunc = failSession
	return &sessions{SessionManager: manager, db: db}
}

func failSession(w http.ResponseWriter, r *http.Request, err error) {
	if r.Context().Err() == nil {
		slog.Error("load or save a session", "error", err)
	}
	http.Error(w, "Please try again in a moment.", http.StatusServiceUnavailable)
}

// loadUser puts the session's user into the context.
func (s *sessions) loadUser(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		user, err := s.findUser(r.Context())
		if err != nil {
			failSession(w, r, err)
			return
		}
		next.ServeHTTP(w, r.WithContext(withUser(r.Context(), user)))
	})
}

// findUser returns the zero User if the visitor has not signed in, or if the password has changed since then.
func (s *sessions) findUser(ctx context.Context) (User, error) {
	id := s.GetString(ctx, "user_id")
	if id == "" {
		return User{}, nil
	}
	const find = `SELECT name, admin FROM users WHERE id = $1 AND password_version = $2`
	user := User{ID: id, Session: digest(s.Token(ctx)), SessionExpires: s.Deadline(ctx)}
	err := s.db.QueryRowContext(ctx, find, id, s.GetInt(ctx, "password_version")).Scan(&user.Name, &user.Admin)
	if errors.Is(err, sql.ErrNoRows) {
		return User{}, nil
	}
	if err != nil {
		return User{}, err
	}
	return user, nil
}

// startSession replaces the visitor's session by one with a new token.
func (a *app) startSession(ctx context.Context, acc account) error {
	if err := a.endSession(ctx); err != nil {
		return err
	}
	a.sessions.Put(ctx, "user_id", acc.id)
	a.sessions.Put(ctx, "password_version", acc.passwordVersion)
	return nil
}

// endSession deletes the visitor's session, and ends its open pages in all processes.
func (a *app) endSession(ctx context.Context) error {
	ctx = context.WithoutCancel(ctx) // also if the visitor does not wait for the answer
	if err := a.sessions.Destroy(ctx); err != nil {
		return fmt.Errorf("delete the session: %w", err)
	}
	if !isSignedIn(ctx) {
		return nil
	}
	return a.rt.Revoke(ctx, actors.Revocation{Session: userOf(ctx).Session})
}

// sessionStore keeps the sessions of scs in SQLite or PostgreSQL. It gets the hashes of their tokens.
type sessionStore struct {
	db *database
}

var _ scs.CtxStore = sessionStore{}

func (s sessionStore) FindCtx(ctx context.Context, hash string) ([]byte, bool, error) {
	var data []byte
	err := s.db.QueryRowContext(ctx, `SELECT data FROM sessions WHERE token_hash = $1 AND expires > $2`, hash, time.Now().Unix()).Scan(&data)
	if errors.Is(err, sql.ErrNoRows) {
		return nil, false, nil
	}
	if err != nil {
		return nil, false, err
	}
	return data, true, nil
}

func (s sessionStore) CommitCtx(ctx context.Context, hash string, data []byte, expires time.Time) error {
	const save = `
		INSERT INTO sessions (token_hash, data, expires) VALUES ($1, $2, $3)
		ON CONFLICT (token_hash) DO UPDATE SET data = excluded.data, expires = excluded.expires`
	return s.db.exec(ctx, save, hash, data, expires.Unix())
}

func (s sessionStore) DeleteCtx(ctx context.Context, hash string) error {
	return s.db.exec(ctx, `DELETE FROM sessions WHERE token_hash = $1`, hash)
}

// scs requires these three methods too, but calls those with a context.

func (s sessionStore) Find(hash string) ([]byte, bool, error) {
	return s.FindCtx(context.Background(), hash)
}

func (s sessionStore) Commit(hash string, data []byte, expires time.Time) error {
	return s.CommitCtx(context.Background(), hash, data, expires)
}

func (s sessionStore) Delete(hash string) error {
	return s.DeleteCtx(context.Background(), hash)
}
