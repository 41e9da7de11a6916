package postgres

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"
)

// standbyWait returns the start of the statement whose commit has waited longest for a synchronous standby, or no row. A role without
// pg_read_all_stats sees the waits of its own sessions, also those of other processes. They do not count if the store's commits skip the standby.
const standbyWait = `SELECT query_start FROM pg_catalog.pg_stat_activity WHERE wait_event = 'SyncRep'
	AND current_setting('synchronous_standby_names') <> '' AND current_setting('synchronous_commit') NOT IN ('off', 'local')
	ORDER BY query_start LIMIT 1`

// AwaitsStandby implements store.Standby. Waiting commits can hold all connections of the pool, so it opens another if none is free.
func (s *engine) AwaitsStandby(ctx context.Context) bool {
	if s.closed.Load() {
		return false
	}
	brief, stop := context.WithTimeout(ctx, poolWait)
	defer stop()
	if c, err := s.pool.Acquire(brief); err == nil {
		defer c.Release()
		return watchStandbyWait(ctx, c.Conn())
	}
	cfg, err := s.connConfig(ctx)
	if err != nil {
		return false
	}
	c := connectToAny(ctx, cfg)
	if c == nil {
		return false
	}
	defer func() { _ = c.Close(ctx) }()
	return watchStandbyWait(ctx, c)
}

// watchStandbyWait reports whether one commit waits for a whole second. Every commit waits briefly, and the server does not say since when.
func watchStandbyWait(ctx context.Context, c *pgx.Conn) bool {
	var first time.Time
	for began := time.Now(); ; sleep(ctx, 50*time.Millisecond) {
		var started time.Time
		if c.QueryRow(ctx, standbyWait, pgx.QueryExecModeExec).Scan(&started) != nil || !first.IsZero() && !started.Equal(first) {
			return false
		}
		if first = started; time.Since(began) > time.Second {
			return true
		}
	}
}
