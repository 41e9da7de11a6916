package site

// This file lists a user's sessions on the account page, and ends them.

import (
	"cmp"
	"context"
	"database/sql"
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/a-h/templ"
	"github.com/alexedwards/scs/v2"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

// OwnSession is a browser in which the user is signed in.
type OwnSession struct {
	Hash     string // of its token
	Browser  string // "" if it is not known
	SignedIn time.Time
}

func (s OwnSession) label() string { return cmp.Or(s.Browser, "Unknown browser") }

// SessionsEnd is the input of EndOtherSessions.
type SessionsEnd struct {
	Current string `json:"current"` // the password, so that a stolen session cannot sign its owner out
}

func (in SessionsEnd) Validate(p *actors.Problems) {
	p.Check("current", in.Current != "", "blank", "Enter your password.")
}

var (
	OwnSessions = livequery.New("own_sessions", listOwnSessions, "sessions", "users").Key("sessions", "signed_in_as")

	EndOtherSessions = views.DefineForm[SessionsEnd]("end_other_sessions")
)

var ownSessionRules = []actors.Rule{
	OwnSessions.Readers(func(ctx context.Context, userID string) error {
		return actors.AllowIf(IsSignedIn(ctx) && userID == UserOf(ctx).ID)
	}),
	web.Senders(EndOtherSessions, AnyUser),
}

func (a *App) ownSessionRoutes(r chi.Router) {
	for path, flash := range map[string]string{
		"/account/sessions/{session}/end": "That browser is signed out.",
		"/account/sessions/end-others":    "All other browsers are signed out.",
	} {
		r.Get(path, a.live.Page(a.showSessionsEnd))
		r.Post(path, web.HandleCommand(a.live, EndOtherSessions, a.endOtherSessions, web.Answer{
			Next:  "/account",
			Flash: flash,
			Again: a.showSessionsEnd,
		}))
	}
}

func listOwnSessions(ctx context.Context, tx *sql.Tx, userID string) ([]OwnSession, error) {
	return readOwnSessions(ctx, tx, userID)
}

// readOwnSessions returns the user's valid sessions, from the newest to the oldest.
func readOwnSessions(ctx context.Context, db table.Querier, userID string) ([]OwnSession, error) {
	type row struct {
		Hash            string `db:"token_hash"`
		Data            []byte `db:"data"`
		Expires         int64  `db:"expires"`
		PasswordVersion int    `db:"password_version"`
	}
	// A session without signed_in_as can be anyone's, so its data decides until fillSessionUsers has run.
	const list = `
		SELECT s.token_hash, s.data, s.expires, u.password_version FROM sessions s JOIN users u ON u.id = $1
		WHERE (s.signed_in_as = $1 OR s.signed_in_as IS NULL) AND s.expires > $2
		ORDER BY s.expires DESC, s.token_hash`
	rows, err := table.ReadAll[row](ctx, db, list, userID, time.Now().Unix())
	if err != nil {
		return nil, fmt.Errorf("list the sessions: %w", err)
	}
	var own []OwnSession
	for _, row := range rows {
		values := valuesOfSession(row.Data)
		if values["user_id"] != userID || values["password_version"] != row.PasswordVersion {
			continue
		}
		browser, _ := values["browser"].(string)
		signedIn := time.Unix(row.Expires, 0).Add(-sessionLifetime)
		own = append(own, OwnSession{Hash: row.Hash, Browser: browser, SignedIn: signedIn})
	}
	return own, nil
}

// valuesOfSession decodes the column data. It returns nil for data that scs cannot read either, and that therefore signs no one in.
func valuesOfSession(data []byte) map[string]any {
	_, values, _ := scs.GobCodec{}.Decode(data)
	return values
}

// fillSessionUsers gives the sessions that an earlier build has stored their column signed_in_as, in short transactions.
func (a *App) fillSessionUsers(ctx context.Context) error {
	type row struct {
		Hash string `db:"token_hash"`
		Data []byte `db:"data"`
	}
	for {
		rows, err := table.ReadAll[row](ctx, a.db, `SELECT token_hash, data FROM sessions WHERE signed_in_as IS NULL LIMIT 200`)
		if err != nil || len(rows) == 0 {
			return err
		}
		err = a.TransactWithJobs(ctx, func(ctx context.Context, tx *sql.Tx) error {
			const update = `UPDATE sessions SET signed_in_as = $2 WHERE token_hash = $1 AND signed_in_as IS NULL`
			for _, row := range rows {
				userID, _ := valuesOfSession(row.Data)["user_id"].(string)
				if _, err := tx.ExecContext(ctx, update, row.Hash, userID); err != nil {
					return err
				}
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
}

// chosenSessions returns the user's session that the path names, or else all of them. It never returns that of the request.
func chosenSessions(r *http.Request, db table.Querier) ([]OwnSession, error) {
	user, chosen := UserOf(r.Context()), r.PathValue("session")
	own, err := readOwnSessions(r.Context(), db, user.ID)
	return slices.DeleteFunc(own, func(s OwnSession) bool { return s.Hash == user.Session || chosen != "" && s.Hash != chosen }), err
}

func (a *App) showSessionsEnd(r *http.Request) (templ.Component, error) {
	chosen, err := chosenSessions(r, a.db)
	return sessionsEndPage(r.URL.EscapedPath(), chosen), err
}

// endOtherSessions ends the chosen sessions with their open pages. It also succeeds if they have ended already, as from another tab.
func (a *App) endOtherSessions(_ http.ResponseWriter, r *http.Request, in SessionsEnd) error {
	acc, err := a.confirmPassword(r, "current", in.Current)
	if err != nil {
		return err
	}
	return a.TransactWithJobs(r.Context(), func(ctx context.Context, tx *sql.Tx) error {
		chosen, err := chosenSessions(r, tx)
		if err != nil {
			return err
		}
		for _, s := range chosen {
			const expire = `UPDATE sessions SET expires = 0, signed_in_as = $2 WHERE token_hash = $1` // OwnSessions follows signed_in_as
			if _, err := tx.ExecContext(ctx, expire, s.Hash, acc.id); err != nil {
				return fmt.Errorf("end a session: %w", err)
			}
			if err := EndPages.Enqueue(ctx, a.rt, OpenPages{Session: s.Hash}); err != nil {
				return err
			}
		}
		return nil
	})
}
