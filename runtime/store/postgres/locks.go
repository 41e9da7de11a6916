package postgres

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/internal/lock"
)

// lockHolder returns the session at the head of the queue in which a session waits, or no row. A role without pg_read_all_stats sees neither
// the state nor the transaction of other roles. The number of a prepared transaction is 0.
const lockHolder = `WITH RECURSIVE blocker (pid) AS (
		SELECT unnest(pg_catalog.pg_blocking_pids($1::int))
		UNION SELECT unnest(pg_catalog.pg_blocking_pids(pid)) FROM blocker)
	SELECT b.pid, coalesce(a.application_name, ''), coalesce(a.usename::text, ''), coalesce(a.state, ''),
		coalesce(extract(epoch FROM clock_timestamp() - a.xact_start)::bigint, 0)
	FROM blocker b LEFT JOIN pg_catalog.pg_stat_activity a ON a.pid = b.pid WHERE b.pid <> $1::int
	ORDER BY cardinality(pg_catalog.pg_blocking_pids(b.pid)), a.xact_start LIMIT 1`

var sessionNumber = declare("SessionNumber")

// lentSession is the session whose transaction application code gets. It implements writes.LockFinder.
type lentSession struct {
	store *engine
	pid   int32
}

// identify returns the session of the open transaction, which is valid after the next sync. A pooler gives its clients numbers of its own.
func (p *pipe) identify() *lentSession {
	session := &lentSession{store: p.store, pid: int32(p.to.Conn().PgConn().PID())}
	if p.store.proxied {
		p.query(sessionNumber, func(rows pgx.Rows) error { return rows.Scan(&session.pid) })
	}
	return session
}

// FindLockWait opens a connection, because waiting transactions can hold all of the pool.
func (l *lentSession) FindLockWait(ctx context.Context) *lock.Wait {
	cfg, err := l.store.connConfig(ctx)
	if err != nil {
		return nil
	}
	c := connectToAny(ctx, cfg)
	if c == nil {
		return nil
	}
	defer func() { _ = c.Close(ctx) }()
	var h holder
	if c.QueryRow(ctx, lockHolder, pgx.QueryExecModeExec, l.pid).Scan(&h.pid, &h.application, &h.role, &h.state, &h.seconds) != nil {
		return nil
	}
	return &lock.Wait{Holder: h.String()}
}

// holder is a session that holds a lock. It has no statement, because that can contain values.
type holder struct {
	pid                      int32
	application, role, state string
	seconds                  int64 // since its transaction began
}

func (h holder) String() string {
	if h.pid == 0 {
		return "a prepared transaction (see pg_prepared_xacts)"
	}
	var facts []string
	if h.application != "" {
		facts = append(facts, fmt.Sprintf("application %q", h.application))
	}
	if h.role != "" {
		facts = append(facts, "role "+h.role)
	}
	if h.state != "" {
		facts = append(facts, h.state)
	}
	if h.seconds > 0 {
		facts = append(facts, fmt.Sprintf("open for %s", time.Duration(h.seconds)*time.Second))
	}
	if len(facts) == 0 {
		return fmt.Sprintf("session %d", h.pid)
	}
	return fmt.Sprintf("session %d (%s)", h.pid, strings.Join(facts, ", "))
}
