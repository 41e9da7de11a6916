package postgres

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/internal/standby"
)

// probe is embedded in Store.
type probe = standby.Probe

// standbyWait returns for how many seconds the oldest commit has waited for a synchronous standby, or no row. A role without
// pg_read_all_stats sees the waits of its own sessions, also those of other processes.
const standbyWait = `SELECT extract(epoch FROM clock_timestamp() - query_start)::float8 FROM pg_catalog.pg_stat_activity
	WHERE current_setting('synchronous_standby_names') <> '' AND wait_event = 'SyncRep' ORDER BY query_start LIMIT 1`

// awaitsStandby is the function of the store's probe. Waiting commits can hold all connections of the pool, so it opens another if none is free.
func (s *Store) awaitsStandby(ctx context.Context) bool {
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

// watchStandbyWait reports whether a commit waits for more than a second. Every commit waits briefly, and the store replaces one that has
// reached Config.Limit with a new one. So it watches a short wait until that ends or becomes long.
func watchStandbyWait(ctx context.Context, c *pgx.Conn) bool {
	began := time.Now()
	for {
		watched := time.Since(began)
		var seconds float64
		if c.QueryRow(ctx, standbyWait, pgx.QueryExecModeExec).Scan(&seconds) != nil || seconds < watched.Seconds() {
			return false
		}
		if seconds > 1 {
			return true
		}
		sleep(ctx, 50*time.Millisecond)
	}
}
