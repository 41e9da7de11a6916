package mysql

import (
	"cmp"
	"context"
	"database/sql"
	"database/sql/driver"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/go-sql-driver/mysql"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/lend"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
	"github.com/lockstep-go/lockstep/runtime/store/internal/tables"
)

var (
	countersRead      = declare("Counters")
	allCountersRead   = declare("AllCounters")
	counterAdd        = declare("CounterAdd")
	keyCounterAdd     = declare("KeyCounterAdd")
	isolationSnapshot = declare("IsolationSnapshot")
	beginSnapshot     = declare("BeginSnapshot")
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
func (s *engine) Counters(ctx context.Context, names []string) (store.Counters, error) {
	return read(ctx, s, "read change counters", func(q *session) (store.Counters, error) { return s.readCounters(q, names) })
}

func (s *engine) readCounters(q *session, names []string) (store.Counters, error) {
	args := list(names)
	for len(args)&(len(args)-1) != 0 { // a power of two, so that there are few texts
		args = append(args, args[0])
	}
	counters := store.Counters{Sums: map[string]int64{}}
	text := s.texts.text(countersRead, len(args))
	if tables.HasKeyCounters(names) {
		text, args = s.texts.text(allCountersRead, len(args), len(args)), slices.Concat(args, args)
	}
	err := q.allText(text, func(r row) error {
		if name := r.text(0); name == "" {
			counters.Now = mailbox.Time(r.int(1) + s.offset.Load())
		} else {
			counters.Sums[name] = r.int(1)
		}
		return nil
	}, args)
	return counters, err
}

// RowReaders returns how many calls of ReadRows may run at once. After New they use the application's pool. After Open they have
// additional connections, on which the parameters of the DSN apply, such as parseTime.
func (s *engine) RowReaders() int {
	if s.own {
		return cmp.Or(s.cfg.QueryConnections, tables.ReadersBeside(s.cfg.Connections))
	}
	return cmp.Or(s.cfg.QueryConnections, tables.ReadersWithin(s.db.Stats().MaxOpenConnections))
}

// openForApplication returns a pool for ReadRows or WriteRows, which connects when it is first used.
func (s *engine) openForApplication(dsn string, size int) (*sql.DB, error) {
	c, err := mysql.ParseDSN(dsn)
	if err != nil {
		return nil, err
	}
	c.Logger = &mysql.NopLogger{}
	inner, err := mysql.NewConnector(c)
	if err != nil {
		return nil, err
	}
	db := sql.OpenDB(connector{Connector: inner, store: s})
	db.SetMaxOpenConns(size)
	db.SetMaxIdleConns(size)
	db.SetConnMaxIdleTime(time.Minute)
	db.SetConnMaxLifetime(time.Minute) // readers get no error from a primary that has become a replica
	return db, nil
}

// ReadRows reads counters and calls r.Read with a *sql.Tx, in one read-only snapshot.
func (s *engine) ReadRows(ctx context.Context, r store.RowsRead) (result store.RowsResult, err error) {
	if s.closed.Load() {
		return result, errClosed
	}
	c, err := s.readers.Conn(ctx)
	if err != nil {
		return result, translate("connect to read rows", err)
	}
	q := &session{store: s, q: c, ctx: ctx, id: connectionOf(c)}
	var lentTo serverSession
	defer func() {
		if _, err := q.exec(rollbackWork); err != nil {
			retire(c)
			s.kill(lentTo)
		}
		c.Close()
	}()
	if lentTo, err = q.identify(); err != nil {
		return result, translate("begin to read rows", err)
	}
	for _, st := range []statement{isolationSnapshot, beginSnapshot} {
		if _, err := q.exec(st); err != nil {
			return result, translate("begin to read rows", err)
		}
	}
	if result.Counters, err = s.readCounters(q, r.Counters); err != nil {
		return store.RowsResult{}, translate("read change counters", err)
	}
	err = c.Raw(func(raw any) error {
		var executed lend.Statements
		dc := cancellable(raw.(driver.Conn))
		err := lend.Read(ctx, dc, &executed, func(tx *sql.Tx) error { return r.Read(ctx, tx) })
		if err != nil || r.FindTables == nil || !r.FindTables(executed.Texts()) {
			return err
		}
		return lend.Read(ctx, dc, nil, func(tx *sql.Tx) (err error) {
			result.Tables, err = s.findTables(ctx, tx, executed.Queries(), r.Counters)
			return translate("find the tables that were read", err)
		})
	})
	return result, err
}

// MarkChanged counts a change in an application's transaction.
func (s *engine) MarkChanged(ctx context.Context, tx actors.Tx, name string) error {
	t, ok := tx.(transaction)
	if !ok || t.tx == nil {
		return actors.ErrForeignTransaction
	}
	if err := (store.Table{Name: name}).Validate(); err != nil {
		return err
	}
	w := newWork(&session{store: s, q: t.tx, ctx: ctx})
	settings, err := w.checkDatabase()
	if err != nil {
		return err
	}
	return translate("mark as changed", w.withTexts(settings, func() error {
		_, err := w.exec(counterAdd, name)
		return err
	}))
}

const markChangedProcedure = `CREATE PROCEDURE lockstep_mark_changed(IN name VARBINARY(255))
BEGIN
  DECLARE EXIT HANDLER FOR 1146 BEGIN END;
  %s;
END`

// createMarkChanged creates MarkChanged for programs in other languages, if the user may. The store and its triggers do not call it.
func createMarkChanged(q *session) error {
	prefix := q.store.cfg.Prefix
	_, err := q.execText(fmt.Sprintf(prefixed(markChangedProcedure, prefix), countChange(prefix, "name")), nil)
	if code(err) == 1304 || code(err) == 1044 { // exists already, access denied
		return nil
	}
	return err
}

// counterTable has the statements that merge the rows of one table of counters.
type counterTable struct{ after, remove, merge statement }

var (
	rowChanges = counterTable{declare("CountersAfter"), declare("CounterDelete"), declare("CounterMerge")}
	keyChanges = counterTable{declare("KeyCountersAfter"), declare("KeyCounterDelete"), declare("KeyCounterMerge")}
)

// mergeBatch is the largest number of rows that one transaction merges.
const mergeBatch = 100

// MergeCounters combines the rows of ended sessions. It must not delete others: a session that writes its row while InnoDB purges it
// gets a gap lock, and two such sessions deadlock.
func (s *engine) MergeCounters(ctx context.Context) error {
	if err := s.mergeTable(ctx, rowChanges); err != nil {
		return err
	}
	return s.mergeTable(ctx, keyChanges)
}

func (s *engine) mergeTable(ctx context.Context, table counterTable) error {
	for source, id := "", int64(0); ; {
		var batch, ended []row
		err := s.with(ctx, func(q *session) (err error) {
			if batch, err = q.rows(s.texts.text(table.after), source, source, id, mergeBatch); err == nil && len(batch) > 0 {
				ended, err = s.ofEndedSessions(q, batch)
			}
			return err
		})
		if err == nil && len(ended) > 0 {
			err = s.write(ctx, "move rows", func(w *work) error { return w.mergeCounters(table, ended) })
		}
		if err != nil || len(batch) < mergeBatch {
			return translate("merge change counters", err)
		}
		last := batch[len(batch)-1]
		source, id = last.text(0), last.int(1)
	}
}

// ofEndedSessions returns those counter rows whose sessions have ended. The server lists only the user's own sessions, unless the user
// has the PROCESS right. For other sessions, the error of EXPLAIN shows whether they exist.
func (s *engine) ofEndedSessions(q *session, counters []row) (ended []row, err error) {
	listed, err := q.rows("SELECT id FROM information_schema.processlist")
	if err != nil {
		return nil, err
	}
	exists := map[int64]bool{}
	for _, r := range listed {
		exists[r.int(0)] = true
	}
	explain := "EXPLAIN FOR CONNECTION %d"
	if s.mariaDB {
		explain = "SHOW EXPLAIN FOR %d"
	}
	for _, r := range counters {
		id := r.int(1)
		if _, known := exists[id]; !known {
			_, err := q.rows(fmt.Sprintf(explain, id))
			if retiring(err) {
				return nil, err
			}
			exists[id] = code(err) != 1094 // unknown thread id
		}
		if !exists[id] {
			ended = append(ended, r)
		}
	}
	return ended, nil
}

// mergeCounters moves counter rows to session 0, except those that another process has moved already.
func (w *work) mergeCounters(table counterTable, rows []row) error {
	sums := map[string]int64{}
	for _, r := range rows {
		deleted, err := w.exec(table.remove, r.text(0), r.int(1), r.int(2))
		if err != nil {
			return err
		}
		sums[r.text(0)] += deleted * r.int(2)
	}
	for _, name := range slices.Sorted(maps.Keys(sums)) {
		if _, err := w.exec(table.merge, name, sums[name], sums[name]); err != nil {
			return err
		}
	}
	return nil
}
