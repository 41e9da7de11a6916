package site

// Each request, and each check of an open page, finds the user of its session. The lookups let many pages share a statement.

import (
	"context"
	"database/sql"
	"fmt"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/realtime"
)

// reloadUser gives the rules of an open page the user as stored now: when the page subscribes, after each change of the user's or the
// session's row, and every 30 seconds.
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

// findUser returns the zero User if the visitor has not signed in, has signed out or is disabled, or if the password has changed since
// the sign-in.
func (s *sessions) findUser(ctx context.Context) (User, error) {
	id := s.GetString(ctx, "user_id")
	if id == "" {
		return User{}, nil
	}
	session := digest(s.Token(ctx))
	if isActive, err := s.isActive.Get(ctx, session); err != nil || !isActive {
		return User{}, err
	}
	user, err := s.users.Get(ctx, id)
	if err != nil || user.ID == "" || user.passwordVersion != s.GetInt(ctx, "password_version") {
		return User{}, err
	}
	user.Session, user.SessionExpires = session, s.Deadline(ctx)
	return user, nil
}

func (db *database) findUsers(ctx context.Context, ids []string) (map[string]User, error) {
	wanted, args := parametersFor(ids, func(id string) []any { return []any{id} })
	users, err := readUsers(ctx, db, `users.id IN (`+wanted+`)`, args...)
	found := make(map[string]User, len(users))
	for _, user := range users {
		found[user.ID] = user
	}
	return found, err
}

// findSessions leaves out the sessions that were ended.
func (db *database) findSessions(ctx context.Context, hashes []string) (map[string]bool, error) {
	wanted, args := parametersFor(hashes, func(hash string) []any { return []any{hash} })
	found := make(map[string]bool, len(hashes))
	// With IN or a join, PostgreSQL would read all sessions while there are only some thousand.
	find := `SELECT column1 FROM (VALUES ` + wanted + `) AS wanted
		WHERE (SELECT expires FROM sessions WHERE token_hash = column1) > 0`
	err := db.eachRow(ctx, find, args, func(row *sql.Rows) error {
		var hash string
		err := row.Scan(&hash)
		found[hash] = true
		return err
	})
	return found, err
}
