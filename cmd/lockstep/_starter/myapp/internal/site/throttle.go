package site

import (
	"cmp"
	"context"
	"database/sql"
	"fmt"
	"log/slog"
	"math"
	"net/http"
	"time"

	"github.com/lockstep-go/lockstep/web"
)

// attemptWindow is the time for which attempts count. The counts are in the database, so they hold for all processes together.
const attemptWindow = 15 * time.Minute

// limit allows a number of attempts with one key in each attemptWindow.
type limit struct {
	name     string // for the log
	key      string // such as an e-mail address; it is not logged
	attempts int
	window   time.Duration // attemptWindow if zero
}

func (l limit) hash() string {
	return digest(l.name + " " + l.key)
}

// countAttempt counts an attempt against each limit. If one is used up, it returns an error for the visitor. The caller then rolls the
// transaction back, so a refused attempt does not use up the other limits.
func (a *App) countAttempt(r *http.Request, tx *sql.Tx, limits []limit) error {
	const increase = `
		INSERT INTO attempts (key_hash, count, expires) VALUES ($1, 1, $3)
		ON CONFLICT (key_hash) DO UPDATE SET
			count   = CASE WHEN attempts.expires <= $2 THEN 1 ELSE attempts.count + 1 END,
			expires = CASE WHEN attempts.expires <= $2 THEN excluded.expires ELSE attempts.expires END
		RETURNING count`
	now := time.Now()
	for _, l := range limits {
		window := cmp.Or(l.window, attemptWindow)
		var count int
		err := tx.QueryRowContext(r.Context(), increase, l.hash(), now.Unix(), now.Add(window).Unix()).Scan(&count)
		if err != nil {
			return fmt.Errorf("count an attempt: %w", err)
		}
		if count > l.attempts {
			slog.Warn("too many attempts", "limit", l.name, "address", a.config.clientAddress(r))
			text := fmt.Sprintf("Too many attempts. Try again in %.0f minutes.", window.Minutes())
			if window >= 2*time.Hour {
				text = fmt.Sprintf("Too many attempts. Try again in %.0f hours.", math.Ceil(window.Hours()))
			}
			return web.Fail(http.StatusTooManyRequests, "attempts", text)
		}
	}
	return nil
}

// refundAttempt takes back an attempt that has succeeded. Attempts are counted in advance, so that concurrent ones cannot exceed a limit.
func refundAttempt(ctx context.Context, tx *sql.Tx, limits []limit) error {
	for _, l := range limits {
		_, err := tx.ExecContext(ctx, `UPDATE attempts SET count = count - 1 WHERE key_hash = $1 AND count > 0`, l.hash())
		if err != nil {
			return fmt.Errorf("refund an attempt: %w", err)
		}
	}
	return nil
}
