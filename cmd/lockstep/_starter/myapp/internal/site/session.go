package site

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/alexedwards/scs/v2"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/realtime"
	"github.com/lockstep-go/lockstep/web"
)

const sessionLifetime = 14 * 24 * time.Hour

// User is the sender of a request. It is zero for a visitor who has not signed in. If you add a field, fill it in readUser.
type User struct {
	ID    string
	Email string
	Name  string
	Admin bool

	Session        string // the hash of the session's token, which is no secret
	SessionExpires time.Time
}

// readUser returns the user whose row meets a condition, or sql.ErrNoRows. Requests, open pages and jobs all get their user from it.
func readUser(ctx context.Context, db *database, condition string, args ...any) (User, error) {
	const read = `SELECT id, email, name, admin FROM users WHERE `
	var user User
	err := db.QueryRowContext(ctx, read+condition, args...).Scan(&user.ID, &user.Email, &user.Name, &user.Admin)
	return user, err
}

type userKey struct{}

func WithUser(ctx context.Context, user User) context.Context {
	return context.WithValue(ctx, userKey{}, user)
}

func UserOf(ctx context.Context) User {
	user, _ := ctx.Value(userKey{}).(User)
	return user
}

func IsSignedIn(ctx context.Context) bool {
	return UserOf(ctx).ID != ""
}

// identify lets Revoke find the open pages of a user or a session.
func identify(r *http.Request) web.Identity {
	user := UserOf(r.Context())
	return web.Identity{Principal: user.ID, Session: user.Session, Expires: user.SessionExpires}
}

// AnyUser is the rule of a form whose handler changes only the rows of the user who sends it.
func AnyUser[In any](r *http.Request, _ In) error {
	return actors.AllowIf(IsSignedIn(r.Context()))
}

// requireUser refuses all requests of visitors who have not signed in. It sends them to the sign-in page, and from there back.
func requireUser(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case IsSignedIn(r.Context()):
			next.ServeHTTP(w, r)
		case strings.HasPrefix(r.Header.Get("Content-Type"), "application/json"):
			// A program would follow a redirect, and take the status of the sign-in page for success.
			http.Error(w, "Please sign in.", http.StatusForbidden)
		default:
			http.Redirect(w, r, signInURL(pageOf(r)), http.StatusSeeOther)
		}
	})
}

// pageOf returns the page that a request asks for, or the page of this site that has sent its form or has its Export button, or else "/".
func pageOf(r *http.Request) string {
	// If the sign-in led to a file, the browser would save it and go on showing the sign-in page.
	isExport := strings.HasSuffix(r.URL.Path, ".csv") && r.Referer() != ""
	if !isExport && (r.Method == http.MethodGet || r.Method == http.MethodHead) {
		return r.URL.RequestURI()
	}
	page, err := url.Parse(r.Referer())
	if err != nil {
		return "/"
	}
	if page.Host == r.Host || r.Header.Get("Sec-Fetch-Site") == "same-origin" { // a proxy may have changed the host
		return page.RequestURI()
	}
	return "/"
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

// newSessions does not call scs.New, which starts a goroutine that never ends. A test in a synctest bubble would panic.
func newSessions(db *database, cfg config) *sessions {
	manager := &scs.SessionManager{
		Store:     sessionStore{db},
		Codec:     scs.GobCodec{},
		Lifetime:  sessionLifetime,
		ErrorFunc: failSession,
		Cookie: scs.SessionCookie{
			Name:     cfg.cookieName("session"),
			Path:     "/",
			Persist:  true,
			HttpOnly: true,
			Secure:   cfg.isHTTPS(),
			SameSite: http.SameSiteLaxMode,
		},
	}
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
		next.ServeHTTP(w, r.WithContext(WithUser(r.Context(), user)))
	})
}

// reloadUser gives the rules of an open page the user as stored now, when the page subscribes and then every 30 seconds. EndPages alone
// misses a connection that has passed loadUser and is not yet open.
func (s *sessions) reloadUser(next realtime.SubscribeFunc) realtime.SubscribeFunc {
	return func(ctx context.Context, r actors.Request) error {
		if !IsSignedIn(ctx) {
			return next(ctx, r) // the status page has no session to read
		}
		user, err := s.findUser(ctx)
		if err != nil {
			return fmt.Errorf("%w: %w", actors.ErrUndecided, err)
		}
		return next(WithUser(ctx, user), r)
	}
}

// findUser returns the zero User if the visitor has not signed in or has signed out, or if the password has changed since the sign-in.
func (s *sessions) findUser(ctx context.Context) (User, error) {
	id := s.GetString(ctx, "user_id")
	if id == "" {
		return User{}, nil
	}
	const hasSession = `users.id = $1 AND password_version = $2 AND EXISTS (SELECT 1 FROM sessions WHERE token_hash = $3 AND expires > 0)`
	session := digest(s.Token(ctx))
	user, err := readUser(ctx, s.db, hasSession, id, s.GetInt(ctx, "password_version"), session)
	if errors.Is(err, sql.ErrNoRows) {
		return User{}, nil
	}
	if err != nil {
		return User{}, err
	}
	user.Session, user.SessionExpires = session, s.Deadline(ctx)
	return user, nil
}

// startSession replaces the visitor's session by one with a new token.
func (a *App) startSession(ctx context.Context, acc account) error {
	if err := a.endSession(ctx); err != nil {
		return err
	}
	a.sessions.Put(ctx, "user_id", acc.id)
	a.sessions.Put(ctx, "password_version", acc.passwordVersion)
	return nil
}

// endSession ends the visitor's session and its open pages.
func (a *App) endSession(ctx context.Context) error {
	ctx = context.WithoutCancel(ctx) // also if the visitor does not wait for the answer
	if session := UserOf(ctx).Session; session != "" {
		err := a.TransactWithJobs(ctx, func(ctx context.Context, tx *sql.Tx) error {
			if _, err := tx.ExecContext(ctx, expireSession, session); err != nil {
				return err
			}
			return EndPages.Enqueue(ctx, a.rt, OpenPages{Session: session})
		})
		if err != nil {
			return fmt.Errorf("end the session: %w", err)
		}
	}
	return a.sessions.Destroy(ctx)
}

// OpenPages names the open pages of a user, or those of one session.
type OpenPages struct {
	UserID  string `json:"user_id"`
	Session string `json:"session"`
}

// EndPages makes open pages connect again, so that they lose the rights that their user has lost. Enqueue it in the transaction that
// takes a right away.
var EndPages = actors.Job[OpenPages]("end_pages")

func (a *App) endPages(ctx context.Context, job actors.JobCall[OpenPages]) error {
	return a.rt.Revoke(ctx, actors.Revocation{Principal: job.In.UserID, Session: job.In.Session})
}

// expireSession keeps the row until the next cleanup. Otherwise a slow request that changes the session would create it again.
const expireSession = `UPDATE sessions SET expires = 0 WHERE token_hash = $1`

// sessionStore keeps the sessions of scs in SQLite or PostgreSQL, under the hashes of their tokens.
type sessionStore struct {
	db *database
}

var _ scs.CtxStore = sessionStore{}

func (s sessionStore) FindCtx(ctx context.Context, token string) ([]byte, bool, error) {
	const find = `SELECT data FROM sessions WHERE token_hash = $1 AND expires > $2`
	var data []byte
	err := s.db.QueryRowContext(ctx, find, digest(token), time.Now().Unix()).Scan(&data)
	if errors.Is(err, sql.ErrNoRows) {
		return nil, false, nil
	}
	if err != nil {
		return nil, false, err
	}
	return data, true, nil
}

func (s sessionStore) CommitCtx(ctx context.Context, token string, data []byte, expires time.Time) error {
	const save = `
		INSERT INTO sessions (token_hash, data, expires) VALUES ($1, $2, $3)
		ON CONFLICT (token_hash) DO UPDATE SET data = excluded.data, expires = excluded.expires WHERE sessions.expires > 0`
	return s.db.exec(ctx, save, digest(token), data, expires.Unix())
}

func (s sessionStore) DeleteCtx(ctx context.Context, token string) error {
	return s.db.exec(ctx, expireSession, digest(token))
}

// scs requires these three methods too, but calls those with a context.

func (s sessionStore) Find(token string) ([]byte, bool, error) {
	return s.FindCtx(context.Background(), token)
}

func (s sessionStore) Commit(token string, data []byte, expires time.Time) error {
	return s.CommitCtx(context.Background(), token, data, expires)
}

func (s sessionStore) Delete(token string) error {
	return s.DeleteCtx(context.Background(), token)
}
