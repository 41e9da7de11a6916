package site

import (
	"context"
	"fmt"
	"time"

	"github.com/lockstep-go/lockstep/actors"
)

// unconfirmedLifetime is how long an account is kept whose user has never chosen a password.
const unconfirmedLifetime = 7 * 24 * time.Hour

// DeleteExpired runs once an hour, in one of the processes.
var DeleteExpired = actors.Job[actors.None]("delete_expired")

func init() {
	DeleteExpired.Repeat(actors.Cron("17 * * * *", time.UTC), actors.None{})
}

// deleteExpired only frees space and time: each query that reads these tables checks the expiry itself.
func (a *App) deleteExpired(ctx context.Context, _ actors.JobCall[actors.None]) error {
	now := time.Now()
	for _, table := range []string{"sessions", "links", "email_change_links", "browsers", "attempts"} {
		if err := a.db.exec(ctx, `DELETE FROM `+table+` WHERE expires <= $1`, now.Unix()); err != nil {
			return fmt.Errorf("delete expired %s: %w", table, err)
		}
	}
	const unconfirmed = `
		DELETE FROM users
		WHERE password_hash = '' AND created < $1 AND NOT EXISTS (SELECT 1 FROM links WHERE user_id = users.id)
			AND invited_until <= $2 AND NOT disabled`
	if err := a.db.exec(ctx, unconfirmed, now.Add(-unconfirmedLifetime).Unix(), now.Unix()); err != nil {
		return fmt.Errorf("delete unconfirmed accounts: %w", err)
	}
	if err := a.fillSessionUsers(ctx); err != nil {
		return fmt.Errorf("note the users of sessions: %w", err)
	}
	return nil
}
