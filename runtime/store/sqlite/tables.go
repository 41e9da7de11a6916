package sqlite

import (
	"cmp"
	"context"
	"database/sql"
	"encoding/json"
	"slices"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/lend"
	"github.com/lockstep-go/lockstep/runtime/store/internal/tables"
)

var (
	countersRead    = declare("Counters")
	allCountersRead = declare("AllCounters")
	counterAdd      = declare("CounterAdd")
	beginSnapshot   = declare("BeginSnapshot")
)

// CountersOf returns the names of the counters that follow a table, or its rows with one key value.
func (s *engine) CountersOf(t store.Table, key string) []string {
	return hashes.Counters(t, key)
}

// Fingerprint returns the text by which ChangedKeys reports a key.
func (s *engine) Fingerprint(t store.Table, key string) string {
	return hashes.Fingerprint(t, key)
}

// Counters reads counters and the clock.
func (s *engine) Counters(ctx context.Context, names []string) (counters store.Counters, err error) {
	err = s.read(ctx, "read change counters", func(q session) (err error) {
		counters, err = s.readCounters(q, names)
		return err
	})
	return counters, err
}

func (s *engine) readCounters(q session, names []string) (store.Counters, error) {
	counters := store.Counters{Now: fromMicros(s.now()), Sums: map[string]int64{}}
	list, _ := json.Marshal(names) // strings always encode
	read := countersRead
	if tables.HasKeyCounters(names) {
		read = allCountersRead
	}
	err := q.all(read, func(r row) error {
		counters.Sums[r.text(0)] = r.int(1)
		return nil
	}, string(list))
	return counters, err
}

// RowReaders returns how many connections ReadRows has. In memory it uses the only one, and everything else waits meanwhile.
func (s *engine) RowReaders() int {
	if s.path == "" {
		return 1
	}
	return s.cfg.QueryConnections
}

// ReadRows reads counters and calls r.Read with a *sql.Tx, in one read-only snapshot.
func (s *engine) ReadRows(ctx context.Context, r store.RowsRead) (result store.RowsResult, err error) {
	var failed error // kept from readOn, which would replace the writer after a refused write
	err = s.readOn(ctx, s.rowReaders, "read rows", func(c *conn) (err error) {
		if s.path == "" {
			if err := c.run(context.Background(), "PRAGMA query_only = ON"); err != nil {
				return err
			}
			defer c.run(context.Background(), "PRAGMA query_only = OFF")
		}
		if _, err := c.exec(beginSnapshot); err != nil {
			return err
		}
		defer c.exec(rollbackWork)
		if result.Counters, err = s.readCounters(c, r.Counters); err != nil {
			return err
		}
		defer interruptAfter(ctx, c.dc)()
		var executed lend.Statements
		failed = lend.Read(ctx, c.forApplication(), &executed, func(tx *sql.Tx) error { return r.Read(ctx, tx) })
		if failed != nil || r.FindTables == nil || !r.FindTables(executed.Texts()) {
			return nil
		}
		return lend.Read(ctx, c.dc, nil, func(tx *sql.Tx) error {
			found, err := findTables(ctx, tx, executed.Queries())
			result.Tables = tables.Used(found, r.Counters, s.cfg.Prefix, true)
			return err
		})
	})
	return result, cmp.Or(failed, err)
}

const tablesOfPages = "SELECT tbl_name FROM sqlite_schema WHERE rootpage IN (SELECT value FROM json_each(?)) AND tbl_name NOT GLOB 'sqlite_*'"

// findTables returns the tables that the programs of the queries open.
func findTables(ctx context.Context, tx *sql.Tx, queries map[string][]any) ([]string, error) {
	var pages []json.Number
	for text, args := range queries {
		program, _ := lend.Texts(ctx, tx, "EXPLAIN "+text, args...) // a query that cannot be explained has read nothing
		for _, step := range program {                              // address, opcode, cursor, root page, database, ...
			if len(step) > 4 && (step[1] == "OpenRead" || step[1] == "ReopenIdx") && step[4] == "0" {
				pages = append(pages, json.Number(step[3]))
			}
		}
	}
	list, err := json.Marshal(pages)
	if err != nil {
		return nil, err
	}
	rows, err := lend.Texts(ctx, tx, tablesOfPages, string(list))
	return slices.Concat(rows...), err
}

// MarkChanged counts a change in an application's transaction, which must be able to write like that of EnqueueTx.
func (s *engine) MarkChanged(ctx context.Context, tx actors.Tx, name string) error {
	t, ok := tx.(transaction)
	if !ok || t.tx == nil {
		return actors.ErrForeignTransaction
	}
	if err := (store.Table{Name: name}).Validate(); err != nil {
		return err
	}
	w := newWork(&txSession{ctx: ctx, tx: t.tx, texts: s.texts, count: &s.statements}, s)
	if err := w.join(ctx, t.tx); err != nil {
		return err
	}
	_, err := w.exec(counterAdd, name)
	return translate("mark as changed", err)
}

// MergeCounters does nothing. SQLite has one writer at a time, so each counter is one row.
func (s *engine) MergeCounters(context.Context) error { return nil }
