package rows

import (
	"context"
	"database/sql"
	"maps"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/table/internal/statement"
)

// restorable selects the deleted rows that have not expired, from the newest. A viewer who does not see all rows has only those that
// they have deleted themselves, so that visibleOnes has few to check.
func (r *Rows) restorable() *Query {
	q := r.deleted.In(r.scope).Select().Where("d.table_name = ? AND d.created > ?", []any{r.def.Name, time.Now().Add(-keepDeleted).UnixMicro()})
	if r.restrictions.Narrows(r.def.Name) {
		q = q.Where("d.user_id = ?", []any{r.user})
	}
	q.sql.Order = r.deleted.orderBy("")
	return q
}

// deletedRow is an entry of deleted_rows with its content.
type deletedRow struct {
	keptRow
	entry deletedEntry
}

// readDeleted returns the rows of a query of deleted_rows. The limit is a result of statement.Limit, or "".
func (r *Rows) readDeleted(ctx context.Context, tx *sql.Tx, q *Query, limit string) ([]deletedRow, error) {
	var entries []deletedEntry
	err := q.sql.Each(ctx, tx, limit, func(result *sql.Rows) error { return scanAppend(result, r.deleted.columns, &entries) })
	if err != nil {
		return nil, r.explainLog(r.deleted, err)
	}
	return decodeAll(entries)
}

func decodeAll(entries []deletedEntry) (rows []deletedRow, err error) {
	for _, e := range entries {
		kept, err := e.row()
		if err != nil {
			return nil, err
		}
		e.Content = ""
		rows = append(rows, deletedRow{kept, e})
	}
	return rows, nil
}

// visibleOnes returns those rows of a query that the viewer would see if they were restored.
func (r *Rows) visibleOnes(ctx context.Context, tx *sql.Tx, q *Query) ([]deletedRow, error) {
	all, err := r.readDeleted(ctx, tx, q, "")
	if err != nil {
		return nil, err
	}
	return r.keepVisible(ctx, newCatalog(tx), all)
}

// keepVisible asks the table's condition about each deleted row, as if it were back with all that was deleted with it. It asks about many
// rows at once if the condition reads no table of those.
func (r *Rows) keepVisible(ctx context.Context, from *catalog, rows []deletedRow) ([]deletedRow, error) {
	if !r.restrictions.Narrows(r.def.Name) {
		return rows, nil
	}
	_, condition := r.restrictions.Condition(new(statement.Query), r.def.Name)
	isVisible := map[string]bool{}
	var plain []keptRow
	for _, row := range rows {
		back, err := r.backWith(ctx, from.tx, row.keptRow)
		if err != nil {
			return nil, err
		}
		maps.DeleteFunc(back, func(table string, _ []keptRow) bool { return !statement.Mentions(condition, table) })
		if len(back) == 0 {
			plain = append(plain, row.keptRow)
		} else if err := r.markVisible(ctx, from, isVisible, back, row.keptRow); err != nil {
			return nil, err
		}
	}
	for some := range slices.Chunk(plain, rowsPerStep) {
		if err := r.markVisible(ctx, from, isVisible, nil, some...); err != nil {
			return nil, err
		}
	}
	return slices.DeleteFunc(rows, func(row deletedRow) bool { return !isVisible[row.id()] }), nil
}

// backWith returns a deleted row and all that its restore would store, by table.
func (r *Rows) backWith(ctx context.Context, tx *sql.Tx, kept keptRow) (map[string][]keptRow, error) {
	p := &pendingRow{keptRow: kept, rows: r}
	p.Lines = maps.Clone(p.Lines) // the next call can add to them
	if err := r.addDeletedWith(ctx, tx, p, p.With, readEntries); err != nil {
		return nil, err
	}
	byTable := map[string][]keptRow{}
	for _, back := range flattened(p) {
		byTable[back.rows.def.Name] = append(byTable[back.rows.def.Name], back.keptRow)
		for table, lines := range back.Lines {
			byTable[table] = append(byTable[table], lines...)
		}
	}
	return byTable, nil
}

// markVisible adds the ids of those deleted rows to a set that meet the table's condition while some rows are back in their tables.
func (r *Rows) markVisible(ctx context.Context, from *catalog, isVisible map[string]bool, back map[string][]keptRow, rows ...keptRow) error {
	var q statement.Query
	var replacements []statement.Replacement
	alias, condition := r.restrictions.Condition(&q, r.def.Name)
	for _, table := range slices.Sorted(maps.Keys(back)) {
		all, err := from.withDeleted(ctx, &q, table, "TRUE", back[table]...)
		if err != nil {
			return err
		}
		replacements = append(replacements, statement.Replacement{Table: table, Select: all})
	}
	asked, err := from.withDeleted(ctx, &q, r.def.Name, "FALSE", rows...)
	if err != nil {
		return err
	}
	find := "SELECT " + alias + ".id FROM (" + asked + ") AS " + alias + " WHERE " + condition
	return statement.Each(ctx, from.tx, statement.WithReplacements(find, replacements), q.Args, func(result *sql.Rows) error {
		var id string
		err := result.Scan(&id)
		isVisible[id] = true
		return err
	})
}
