package site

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

	"github.com/alexedwards/scs/v2"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/realtime"
	"github.com/lockstep-go/lockstep/web"
)

const sessionLifetime = 14 * 24 * time.Hour

// User is the sender of a request. It is zero for a visitor who has not signed in. If you add a field, fill it in readUsers.
type User struct {
	passwordVersion int // a session is valid for one

	ID    string
	Email string
	Name  string
	Admin bool

	Session        string // the hash of the session's token, which is no secret
	SessionExpires time.Time
}

// readUsers returns the users whose rows meet a condition. Requests, open pages and jobs all get their user from it.
// It never returns a disabled user.
func readUsers(ctx context.Context, db *database, condition string, args ...any) ([]User, error) {
	const read = `SELECT id, email, name, admin, password_version FROM users WHERE NOT disabled AND `
	var users []User
	err := db.eachRow(ctx, read+"("+condition+")", args, func(row *sql.Rows) error {
		var user User
		err := row.Scan(&user.ID, &user.Email, &user.Name, &user.Admin, &user.passwordVersion)
		users = append(users, user)
		return err
	})
	return users, err
}

// readUser is readUsers for one user. Without one, it returns sql.ErrNoRows.
func readUser(ctx context.Context, db *database, condition string, args ...any) (User, error) {
	users, err := readUsers(ctx, db, condition, args...)
	if err != nil || len(users) == 0 {
		return User{}, cmp.Or(err, sql.ErrNoRows)
	}
	return users[0], nil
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

// IsProgram reports whether a request sends JSON. Such a request can set only the fields that the page of web.Answer.Again shows, so a list
// opens its dialog for a new row.
func IsProgram(r *http.Request) bool {
	return strings.HasPrefix(r.Header.Get("Content-Type"), "application/json")
}

// requireUser refuses all requests of visitors who have not signed in. It sends them to the sign-in page, and from there back.
func requireUser(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case IsSignedIn(r.Context()):
			next.ServeHTTP(w, r)
		case IsProgram(r):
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
	db       *database
	users    *realtime.Lookup[string, User] // by id
	isActive *realtime.Lookup[string, bool] // by the hash of a session's token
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
	return &sessions{SessionManager: manager, db: db, users: realtime.NewLookup(db.findUsers), isActive: realtime.NewLookup(db.findSessions)}
}

func failSession(w http.ResponseWriter, r *http.Request, err error) {
	if r.Context().Err() == nil {
		slog.Error("load or save a session", "error", err)
	}
	http.Error(w, "Please try again in a moment.", http.StatusServiceUnavailable)
}

type sentTokenKey struct{}

// LoadAndSave is the middleware of scs. It also gives the store the token that the browser has sent.
func (s *sessions) LoadAndSave(next http.Handler) http.Handler {
	next = s.SessionManager.LoadAndSave(next)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if cookie, err := r.Cookie(s.Cookie.Name); err == nil {
			r = r.WithContext(context.WithValue(r.Context(), sentTokenKey{}, cookie.Value))
		}
		next.ServeHTTP(w, r)
	})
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

// startSession replaces the visitor's session by one with a new token.
func (a *App) startSession(ctx context.Context, acc account) error {
	if acc.isDisabled {
		return errUserDisabled
	}
	if err := a.endSession(ctx); err != nil {
		return err
	}
	a.sessions.Put(ctx, "user_id", acc.id)
	a.sessions.Put(ctx, "password_version", acc.passwordVersion)
	a.sessions.Put(ctx, "browser", browserNameOf(ctx))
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

// expireSession ends a session. The next cleanup deletes its row.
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

// CommitCtx inserts a row only for a new token. Otherwise a slow request could bring back a session that was deleted meanwhile.
func (s sessionStore) CommitCtx(ctx context.Context, token string, data []byte, expires time.Time) error {
	save := `
		INSERT INTO sessions (token_hash, data, expires, signed_in_as) VALUES ($1, $2, $3, $4)
		ON CONFLICT (token_hash) DO UPDATE SET data = excluded.data, expires = excluded.expires, signed_in_as = excluded.signed_in_as
		WHERE sessions.expires > 0`
	if ctx.Value(sentTokenKey{}) == token {
		save = `UPDATE sessions SET data = $2, expires = $3, signed_in_as = $4 WHERE token_hash = $1 AND expires > 0`
	}
	userID, _ := valuesOfSession(data)["user_id"].(string)
	return s.db.exec(ctx, save, digest(token), data, expires.Unix(), userID)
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
