package postgres

import (
	"cmp"
	"context"
	"database/sql"
	"fmt"
	"sync/atomic"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgtype"
	"github.com/jackc/pgx/v5/stdlib"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/lend"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
	"github.com/lockstep-go/lockstep/runtime/store/internal/tables"
)

var (
	beginSnapshot    = declare("BeginSnapshot")
	countersRead     = declare("Counters")
	allCountersRead  = declare("AllCounters")
	counterAdd       = declare("CounterAdd")
	countersMerge    = declare("CountersMerge")
	keyCountersMerge = declare("KeyCountersMerge")
)

// CountersOf returns the names of the counters that follow a table, or its rows with one key value.
func (s *engine) CountersOf(t store.Table, key string) []string {
	return tables.SHA256.Counters(t, key)
}

// Fingerprint returns the text by which ChangedKeys reports a key.
func (s *engine) Fingerprint(t store.Table, key string) string {
	return tables.SHA256.Fingerprint(t, key)
}

// Counters reads counters and the clock.
func (s *engine) Counters(ctx context.Context, names []string) (counters store.Counters, err error) {
	err = s.read(ctx, "read change counters", func(p *pipe) { p.counters(names, &counters) })
	return counters, err
}

// counters queues a read of counters.
func (p *pipe) counters(names []string, into *store.Counters) {
	into.Sums = make(map[string]int64, len(names))
	read := countersRead
	if tables.HasKeyCounters(names) {
		read = allCountersRead
	}
	var name string // for all rows, of which a poll has a hundred
	var sum pgtype.Int8
	targets := []any{&name, &sum}
	p.query(read, func(rows pgx.Rows) error {
		if err := rows.Scan(targets...); err != nil || !sum.Valid {
			return err
		}
		if name == "" {
			into.Now = mailbox.Time(sum.Int64)
		} else {
			into.Sums[name] = sum.Int64
		}
		return nil
	}, names, p.store.offset.Load())
}

// RowReaders returns how many connections ReadRows opens at most. They have the settings of the pool and are not taken from it.
func (s *engine) RowReaders() int {
	return cmp.Or(s.cfg.QueryConnections, tables.ReadersBeside(int(s.pool.Stat().MaxConns())))
}

// ReadRows reads counters and calls r.Read with a pgx.Tx or a *sql.Tx, in one read-only snapshot.
func (s *engine) ReadRows(ctx context.Context, r store.RowsRead) (result store.RowsResult, err error) {
	c, err := s.rowReader(ctx)
	if err != nil {
		return result, translate("connect to read rows", err)
	}
	defer c.Close()
	defer s.watchLent(ctx, c.Conn(), new(atomic.Bool))()
	tx, err := newWriteTx(ctx, c.Conn(), nil)
	if err != nil {
		return result, translate("begin to read rows", err)
	}
	defer s.endSnapshot(ctx, c.Conn()) // if it fails, the pool closes the connection
	defer tx.close()
	p := &pipe{to: tx, ctx: ctx, store: s, inAppTx: true}
	p.add(beginSnapshot, nil)
	p.counters(r.Counters, &result.Counters)
	if err := p.sync(); err != nil {
		return store.RowsResult{}, translate("read change counters", err)
	}
	server := c.Conn().PgConn()
	stop := context.AfterFunc(ctx, func() { cancelAndDisconnect(server) }) // r.Read may give its statements another context
	defer stop()                                                           // if it is too late, endSnapshot fails
	var executed lend.Statements
	if r.SQL {
		err = lend.Read(ctx, c, &executed, func(tx *sql.Tx) error { return r.Read(ctx, tx) })
	} else {
		err = r.Read(ctx, readTx{tx, &executed})
	}
	if err != nil || r.FindTables == nil || !r.FindTables(executed.Texts()) {
		return result, err
	}
	err = s.findTables(ctx, tx, r.Counters, &result)
	return result, translate("find the tables that were read", err)
}

// endSnapshot rolls back the transaction of ReadRows, unless it has ended.
func (s *engine) endSnapshot(ctx context.Context, c *pgx.Conn) error {
	if c.PgConn().TxStatus() == 'I' {
		return nil
	}
	s.statements.Add(1)
	_, err := c.Exec(ctx, "ROLLBACK")
	return err
}

// findTables fills Tables and WithoutTenant of a result. It names the tables after it has rolled tx back, because the read function may
// have changed the search path or the role, and with them the meaning of a name.
func (s *engine) findTables(ctx context.Context, tx pgx.Tx, counters []string, result *store.RowsResult) (err error) {
	var ids string
	s.statements.Add(2)
	if err := s.queryRow(ctx, tx, lockedRelations, nil, &ids); err != nil {
		return err
	}
	if s.hasAcquireHook() {
		if result.WithoutTenant, err = s.findTablesWithoutTenant(ctx, tx); err != nil {
			return err
		}
	}
	if err := s.endSnapshot(ctx, tx.Conn()); err != nil {
		return err
	}
	return s.queryRow(ctx, tx.Conn(), nameTables, []any{counters, s.cfg.Schema, s.cfg.Prefix, ids, catalog{s}.counterTables()}, &result.Tables)
}

// rowReader returns a connection that serves both pgx and database/sql. Closing it returns it to its pool.
func (s *engine) rowReader(ctx context.Context) (*stdlib.Conn, error) {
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

// lockedRelations returns the ids of the relations that this transaction has read. Ids below 16384 belong to the system.
const lockedRelations = `SELECT ARRAY(
	SELECT DISTINCT relation FROM pg_catalog.pg_locks WHERE pid = pg_backend_pid() AND locktype = 'relation' AND relation >= 16384)::text`

// nameTables returns the names of the tables among the ids in $4. For each one it prefers a name that is among the counters in $1, which
// may be that of a partition's ancestor. Otherwise it takes the shortest name of the root.
//
// A table has its name without a schema if the search path finds it, or if a trigger on it adds to one of the counters of that name. A
// migration that runs in the schema of each tenant creates such triggers.
var nameTables = `SELECT ARRAY(
	SELECT DISTINCT best.name COLLATE "C" FROM unnest($4::text::oid[]) id, LATERAL (
		SELECT name, coalesce(name = ANY ($1::text[]), false) AS listed, n.nspname = $2::text AND starts_with(c.relname, $3::text) AS own
		FROM pg_catalog.pg_class c JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace,
			unnest(ARRAY[n.nspname || '.' || c.relname, CASE WHEN strpos(c.relname, '.') = 0 AND (pg_table_is_visible(c.oid) OR EXISTS (
				SELECT FROM pg_catalog.pg_trigger t JOIN pg_catalog.pg_proc p ON p.oid = t.tgfoid, unnest($1::text[]) counter, unnest($5::text[]) counters
				WHERE t.tgrelid = c.oid AND t.tgenabled IN ('O', 'A') AND starts_with(counter, c.relname || '/')
					AND strpos(p.prosrc, counters) > 0 AND strpos(p.prosrc, quote_literal(rtrim(counter, '0123456789'))) > 0
					AND ` + fmt.Sprintf(ownerMayCount, "$2::text", "counters") + `
			)) THEN c.relname::text END]) name
		WHERE c.oid = ANY (id || ARRAY(SELECT relid::oid FROM pg_partition_ancestors(id)))
			AND c.relkind IN ('r', 'p', 'm', 'f') AND name IS NOT NULL
		ORDER BY listed DESC, c.relispartition, length(name) LIMIT 1) best
	WHERE best.listed OR NOT best.own
	ORDER BY 1)`

// MarkChanged counts a change in an application's transaction. Whatever the error, the transaction can continue, unless its
// connection broke.
func (s *engine) MarkChanged(ctx context.Context, tx actors.Tx, name string) error {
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
func (s *engine) MergeCounters(ctx context.Context) error {
	return s.transact(ctx, "merge change counters", lockTimeout, func(w *work) error {
		w.exec(countersMerge)
		w.exec(keyCountersMerge)
		return nil
	})
}
