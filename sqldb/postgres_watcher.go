package sqldb

import (
	"context"
	"database/sql"
	"fmt"
	"log/slog"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/internal/migrating"
)

const (
	// findBlocker returns the oldest transaction for which a migration waits. It reads no text of a statement, which may have personal
	// data. The server hides the state and the times of another role's session, and gives a prepared transaction the pid 0.
	findBlocker = `SELECT blocker, coalesce(b.usename, ''), coalesce(b.application_name, ''), coalesce(b.state, ''), b.xact_start,
	coalesce((SELECT virtualtransaction FROM pg_catalog.pg_locks WHERE pid = blocker LIMIT 1), ''),
	coalesce((SELECT relation::regclass::text FROM pg_catalog.pg_locks WHERE pid = m.pid AND (NOT granted OR locktype = 'tuple')
		ORDER BY relation LIMIT 1), '')
FROM pg_catalog.pg_stat_activity m, unnest(pg_blocking_pids(m.pid)) blocker LEFT JOIN pg_catalog.pg_stat_activity b ON b.pid = blocker
WHERE m.datname = current_database() AND m.application_name = $1 AND m.wait_event_type = 'Lock'
ORDER BY b.xact_start NULLS FIRST LIMIT 1`

	isTransactionOpen = `SELECT EXISTS (SELECT FROM pg_catalog.pg_locks WHERE virtualtransaction = $1)`
)

// watcher logs for which session a migration waits, and publishes that for other processes. It ignores the errors of its queries,
// because a migration must not fail over them.
type watcher struct {
	migration *postgresMigration
	lock      *pgx.Conn // gets only comments, because a failed statement would release the lock
	pool      *sql.DB

	status      migrating.Status
	transaction string // the id of the transaction that status.Blocker describes
	nextLog     time.Time
}

// run watches until ctx ends. It returns an error if the lock is gone, because another process could then apply the same migration.
func (w *watcher) run(ctx context.Context) error {
	for pause(ctx, pollPause) == nil {
		w.updateStatus(ctx)
		if _, err := w.lock.Exec(ctx, w.status.Comment()); err != nil {
			return fmt.Errorf("keep the migration lock: %w", err)
		}
	}
	return nil
}

// updateStatus keeps a blocker until its transaction ends, so that the status also names it between two attempts.
func (w *watcher) updateStatus(ctx context.Context) {
	var b blocker
	row := w.pool.QueryRowContext(ctx, findBlocker, migrationSession)
	err := row.Scan(&b.pid, &b.user, &b.application, &b.state, &b.began, &b.transaction, &b.table)
	if file := w.migration.currentFile(); file != w.status.File {
		w.status = migrating.Status{File: file}
	}
	if err != nil {
		if w.status.Blocker != "" && !w.isBlockerOpen(ctx) {
			w.status.Blocker = ""
		}
		return
	}
	if b.transaction != w.transaction || time.Now().After(w.nextLog) {
		slog.WarnContext(ctx, "a migration waits for another session", "file", w.status.File, "blocker", b.String())
		w.nextLog = time.Now().Add(logPause)
	}
	w.status.Blocker, w.transaction = b.String(), b.transaction
}

func (w *watcher) isBlockerOpen(ctx context.Context) (open bool) {
	err := w.pool.QueryRowContext(ctx, isTransactionOpen, w.transaction).Scan(&open)
	return err == nil && open
}

// blocker is a row of findBlocker.
type blocker struct {
	pid                      int
	user, application, state string
	began                    sql.NullTime
	transaction, table       string
}

func (b blocker) String() string {
	text := "a lock"
	if b.table != "" {
		text += " on " + b.table
	}
	if b.pid == 0 {
		return text + " of a prepared transaction"
	}
	text += fmt.Sprintf(" of the session with pid %d", b.pid)
	if b.user != "" {
		text += ", user " + b.user
	}
	if b.application != "" {
		text += ", application " + b.application
	}
	if b.began.Valid {
		text += fmt.Sprintf(", %s, begun at %s UTC", b.state, b.began.Time.UTC().Format(time.DateTime))
	}
	return text
}
