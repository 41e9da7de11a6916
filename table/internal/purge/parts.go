package purge

import (
	"context"
	"database/sql"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/table/internal/statement"
)

// A part ends after partRows rows or after partTime. On SQLite, all other writers wait for it.
const (
	partRows = 1000
	partTime = 50 * time.Millisecond
)

func (p *plan) deleteRoot(ctx context.Context, tx *sql.Tx) error {
	_, err := statement.Write(ctx, tx, "DELETE FROM "+statement.Quote(p.root.Table)+" WHERE id = $1", []any{p.root.ID})
	return err
}

// empty deletes the root's rows in some tables at once. It first clears the references to them, or deletes the rows that need them.
func (p *plan) empty(ctx context.Context, tx *sql.Tx, names []string) error {
	var tables []string
	var last []step // for a table that a circle of references leaves without a step
	for _, name := range names {
		table := p.tableNamed(name)
		tables, last = append(tables, table), append(last, step{table: table, rows: p.rowsOf(p.paths[table])})
	}
	for i := 0; i < len(tables); i++ {
		for _, k := range p.keys {
			if k.Parent == tables[i] && p.paths[k.Child] != nil && p.clearable(k) == "" && !slices.Contains(tables, k.Child) {
				tables = append(tables, k.Child)
			}
		}
	}
	for _, s := range append(p.steps(tables), last...) {
		if _, err := statement.Write(ctx, tx, s.sql()+" WHERE "+s.rows.Condition(), s.rows.Args); err != nil {
			return err
		}
	}
	return nil
}

// deleteParts deletes parts for about a duration, and at least one. It reports whether it is done, which it also is if a constraint
// or a trigger refuses a part. The caller then deletes the root, so the database decides about all rows that are left.
func (p *plan) deleteParts(ctx context.Context, db statement.Querier, host Host, duration time.Duration) (bool, error) {
	end := time.Now().Add(duration)
	for steps := p.steps(slices.Sorted(maps.Keys(p.paths))); len(steps) > 0; {
		s := steps[0]
		ids, err := statement.Values[any](ctx, db, s.rows, statement.Limit(partRows, 0)) // the search can be slow, so it holds no lock
		if err != nil {
			return false, fmt.Errorf("read %s: %w", s.table, err)
		}
		if len(ids) == 0 {
			steps = steps[1:]
			continue
		}
		start := time.Now()
		err = host.Transact(ctx, func(ctx context.Context, tx *sql.Tx) error { return s.writePart(ctx, tx, ids) })
		if statement.IsRefusal(err) {
			return true, nil
		}
		if err != nil {
			return false, fmt.Errorf("empty %s: %w", s.table, err)
		}
		time.Sleep(min(time.Since(start), 2*partTime)) // a writer that waits for SQLite only asks again now and then
		if time.Now().After(end) {
			return false, nil
		}
	}
	return true, nil
}

func (s step) sql() string {
	if s.column != "" {
		return "UPDATE " + s.table + " SET " + s.column + " = NULL"
	}
	return "DELETE FROM " + s.table
}

// writePart changes those of the first rows with the ids that the step still selects. A row can be slow to delete, for example if an index
// is missing. So the first statement has one row, and each further one twice as many.
func (s step) writePart(ctx context.Context, tx *sql.Tx, ids []any) error {
	var changed int64
	for start, size := time.Now(), 1; len(ids) > 0 && (changed == 0 || time.Since(start) < partTime); size = min(2*size, len(ids)) {
		some := s.rows
		some.WhereID(ids[:size])
		count, err := statement.Write(ctx, tx, s.sql()+" WHERE "+some.Condition(), some.Args)
		if err != nil {
			return err
		}
		changed, ids = changed+count, ids[size:]
	}
	if changed == 0 {
		return fmt.Errorf("%q has changed no row: a trigger or a policy may prevent that", s.sql())
	}
	return nil
}
