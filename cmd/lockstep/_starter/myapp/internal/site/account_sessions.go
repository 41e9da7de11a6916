package site

// This file lists a user's sessions on the account page, and ends them.

import (
	"context"
	"database/sql"
	"fmt"
	"net/http"
	"time"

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

// OwnSessionKey is the input of EndOwnSession.
type OwnSessionKey struct {
	Session string `json:"session"`
}

var (
	OwnSessions = livequery.New("own_sessions", listOwnSessions, "sessions", "users").Key("sessions", "signed_in_as")

	EndOwnSession    = views.DefineForm[OwnSessionKey]("end_own_session")
	EndOtherSessions = views.DefineForm[actors.None]("end_other_sessions")
)

var ownSessionRules = []actors.Rule{
	OwnSessions.Readers(func(ctx context.Context, userID string) error {
		return actors.AllowIf(IsSignedIn(ctx) && userID == UserOf(ctx).ID)
	}),
	web.Senders(EndOwnSession, AnyUser),
	web.Senders(EndOtherSessions, AnyUser),
}

func (a *App) ownSessionRoutes(r chi.Router) {
	r.Post("/account/sessions/end", web.WriteCommand(a.live, EndOwnSession, a.endOwnSession, web.Answer{
		Stay:  true,
		Flash: "That browser is signed out.",
	}))
	r.Post("/account/sessions/end-others", web.WriteCommand(a.live, EndOtherSessions, a.endOtherSessions, web.Answer{
		Stay:  true,
		Flash: "All other browsers are signed out.",
	}))
}

// listOwnSessions returns the user's valid sessions, from the newest to the oldest.
func listOwnSessions(ctx context.Context, tx *sql.Tx, userID string) ([]OwnSession, error) {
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
	rows, err := table.ReadAll[row](ctx, tx, list, userID, time.Now().Unix())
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

// endOwnSession also succeeds if the session has ended already, as after a click in another tab.
func (a *App) endOwnSession(r *http.Request, tx *sql.Tx, in OwnSessionKey) error {
	return a.endOtherSessionsIf(r.Context(), tx, func(s OwnSession) bool { return s.Hash == in.Session })
}

func (a *App) endOtherSessions(r *http.Request, tx *sql.Tx, _ actors.None) error {
	return a.endOtherSessionsIf(r.Context(), tx, func(OwnSession) bool { return true })
}

// endOtherSessionsIf ends the chosen sessions of the signed-in user, with their open pages. It never ends that of the request.
func (a *App) endOtherSessionsIf(ctx context.Context, tx *sql.Tx, isChosen func(OwnSession) bool) error {
	own, err := listOwnSessions(ctx, tx, UserOf(ctx).ID)
	if err != nil {
		return err
	}
	for _, s := range own {
		if s.Hash == UserOf(ctx).Session || !isChosen(s) {
			continue
		}
		const expire = `UPDATE sessions SET expires = 0, signed_in_as = $2 WHERE token_hash = $1` // OwnSessions follows signed_in_as
		if _, err := tx.ExecContext(ctx, expire, s.Hash, UserOf(ctx).ID); err != nil {
			return fmt.Errorf("end a session: %w", err)
		}
		if err := EndPages.Enqueue(ctx, a.rt, OpenPages{Session: s.Hash}); err != nil {
			return err
		}
	}
	return nil
}
