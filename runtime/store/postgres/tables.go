package postgres

import (
	"cmp"
	"context"
	"database/sql"
	"sync/atomic"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/stdlib"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
	"github.com/lockstep-go/lockstep/runtime/store/internal/tables"
	"github.com/lockstep-go/lockstep/runtime/store/lend"
)

var (
	countersRead  = declare("Counters")
	counterAdd    = declare("CounterAdd")
	countersMerge = declare("CountersMerge")
)

// CountersOf returns the names of the counters that follow a table, or its rows with one key value.
func (s *Store) CountersOf(t store.Table, key string) []string {
	return tables.Counters(t, key, tables.SHA256)
}

// Counters reads counters and the clock.
func (s *Store) Counters(ctx context.Context, names []string) (counters store.Counters, err error) {
	err = s.read(ctx, "read change counters", func(p *pipe) { p.counters(names, &counters) })
	return counters, err
}

// counters queues a read of counters.
func (p *pipe) counters(names []string, into *store.Counters) {
	into.Sums = map[string]int64{}
	p.query(countersRead, func(rows pgx.Rows) error {
		var name string
		var sum *int64
		if err := rows.Scan(&name, &sum); err != nil || sum == nil {
			return err
		}
		if name == "" {
			into.Now = mailbox.Time(*sum)
		} else {
			into.Sums[name] = *sum
		}
		return nil
	}, names, p.store.offset.Load())
}

// RowReaders returns how many connections ReadRows opens at most. They have the settings of the pool and are not taken from it.
func (s *Store) RowReaders() int {
	return cmp.Or(s.cfg.QueryConnections, tables.ReadersBeside(int(s.pool.Stat().MaxConns())))
}

// ReadRows reads counters and calls r.Read with a pgx.Tx or a *sql.Tx, in one read-only snapshot.
func (s *Store) ReadRows(ctx context.Context, r store.RowsRead) (result store.RowsResult, err error) {
	c, err := s.rowReader(ctx)
	if err != nil {
		return result, translate("connect to read rows", err)
	}
	defer c.Close()
	defer s.watchLent(ctx, c.Conn(), new(atomic.Bool))()
	s.statements.Add(2) // BEGIN and ROLLBACK
	tx, err := c.Conn().BeginTx(ctx, pgx.TxOptions{IsoLevel: pgx.RepeatableRead, AccessMode: pgx.ReadOnly})
	if err != nil {
		return result, translate("begin to read rows", err)
	}
	defer tx.Rollback(ctx) // if it fails, the pool closes the connection
	p := &pipe{to: tx, ctx: ctx, store: s, inAppTx: true}
	p.counters(r.Counters, &result.Counters)
	if err := p.sync(); err != nil {
		return store.RowsResult{}, translate("read change counters", err)
	}
	server := c.Conn().PgConn()
	stop := context.AfterFunc(ctx, func() { cancelAndDisconnect(server) }) // r.Read may give its statements another context
	defer stop()                                                           // if it is too late, Rollback fails
	if r.SQL {
		err = lend.Read(ctx, c, nil, func(tx *sql.Tx) error { return r.Read(ctx, tx) })
	} else {
		err = r.Read(ctx, snapshotTx{tx})
	}
	if err != nil || !r.FindTables {
		return result, err
	}
	s.statements.Add(1)
	err = s.queryRow(ctx, tx, lockedTables, []any{r.Counters, s.cfg.Schema, s.cfg.Prefix}, &result.Tables)
	if err == nil && s.hasAcquireHook() {
		result.WithoutTenant, err = s.findTablesWithoutTenant(ctx, tx)
	}
	return result, translate("find the tables that were read", err)
}

// rowReader returns a connection that serves both pgx and database/sql. Closing it returns it to its pool.
func (s *Store) rowReader(ctx context.Context) (*stdlib.Conn, error) {
	pool, err := s.readers.of(s.template, s.RowReaders())
	if err != nil {
		return nil, err
	}
	c, err := stdlib.GetPoolConnector(pool).Connect(ctx)
	if err != nil {
		return nil, err
	}
	return c.(*stdlib.Conn), nil
}

// snapshotTx is a transaction that the read function cannot end.
type snapshotTx struct{ pgx.Tx }

func (snapshotTx) Commit(context.Context) error   { return nil }
func (snapshotTx) Rollback(context.Context) error { return nil }

// lockedTables returns the tables that this transaction has read. For each one it prefers a name that is listed in $1, which may be
// that of a partition's ancestor. Otherwise it takes the shortest name of the root. Ids below 16384 belong to the system.
const lockedTables = `SELECT ARRAY(
	SELECT DISTINCT best.name COLLATE "C" FROM pg_catalog.pg_locks l, LATERAL (
		SELECT name, coalesce(name = ANY ($1::text[]), false) AS listed, n.nspname = $2::text AND starts_with(c.relname, $3::text) AS own
		FROM pg_catalog.pg_class c JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace,
			unnest(ARRAY[n.nspname || '.' || c.relname, CASE WHEN pg_table_is_visible(c.oid) THEN c.relname::text END]) name
		WHERE c.oid = ANY (l.relation || ARRAY(SELECT relid::oid FROM pg_partition_ancestors(l.relation)))
			AND c.relkind IN ('r', 'p', 'm', 'f') AND name IS NOT NULL
		ORDER BY listed DESC, c.relispartition, length(name) LIMIT 1) best
	WHERE l.pid = pg_backend_pid() AND l.locktype = 'relation' AND l.relation >= 16384 AND (best.listed OR NOT best.own)
	ORDER BY 1)`

// MarkChanged counts a change in an application's transaction. Whatever the error, the transaction can continue, unless its
// connection broke.
func (s *Store) MarkChanged(ctx context.Context, tx actors.Tx, name string) error {
	t, ok := tx.(transaction)
	if !ok || t.tx == nil {
		return actors.ErrForeignTransaction
	}
	if err := (store.Table{Name: name}).Validate(); err != nil {
		return err
	}
	err := s.joinTx(ctx, t.tx, func(w *work) error {
		database := ""
		w.query(databaseRead, func(rows pgx.Rows) error { return rows.Scan(&database) })
		w.exec(counterAdd, name)
		err := w.sync()
		if err == nil && database != s.database || code(err) == "42P01" { // undefined_table
			return actors.ErrForeignTransaction
		}
		return err
	})
	return translate("mark as changed", err)
}

// MergeCounters combines the rows of ended sessions.
func (s *Store) MergeCounters(ctx context.Context) error {
	return s.transact(ctx, "merge change counters", lockTimeout, func(w *work) error {
		w.exec(countersMerge)
		return nil
	})
}
