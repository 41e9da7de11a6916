package rows

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"maps"
	"slices"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table/internal/statement"
)

// pendingRow is a deleted row, or one of its lines, on its way back.
type pendingRow struct {
	keptRow
	rows     *Rows
	with     []pendingRow // those that its hook has deleted, from the last
	isHidden bool         // a hook has deleted it, and the user may be unable to see it
}

// Restore stores deleted rows again, all or none, and returns their number. The rows that their hooks have deleted come back with them.
func (r *Rows) Restore(ctx context.Context, tx *sql.Tx, ids []string) (int64, error) {
	if err := cmp.Or(r.CheckHistory(), r.checkWritable()); err != nil {
		return 0, err
	}
	pending, err := r.takeDeleted(ctx, tx, ids)
	if err != nil {
		return 0, err
	}
	slices.SortStableFunc(pending, func(a, b pendingRow) int { return cmp.Compare(b.Deleted, a.Deleted) })
	to := newCatalog(tx)
	err = inPasses(ctx, tx, pending, func(p pendingRow) error {
		return inPasses(ctx, tx, p.flattened(), func(one pendingRow) error { return one.insert(ctx, to, one) }, nil)
	}, func(p pendingRow) error { return p.finish(ctx, to) })
	if refused, ok := errors.AsType[refusedRow](err); ok {
		err = refused.explain(ctx, tx)
	}
	if err != nil {
		return 0, err
	}
	return int64(len(pending)), nil
}

// CheckHistory returns an error unless the table has a history.
func (t *Table) CheckHistory() error {
	if !t.def.History {
		return errors.New("table " + t.def.Name + ": a history, an undo and a restore need History in the Def")
	}
	return nil
}

// takeDeleted removes the rows with the ids from deleted_rows. It skips one that is back already.
func (r *Rows) takeDeleted(ctx context.Context, tx *sql.Tx, ids []string) (taken []pendingRow, err error) {
	q := r.restorable()
	q.sql.WhereIn("d.row_id", q.sql.BindIDs(0, ids...))
	entries, err := r.visibleOnes(ctx, tx, q, -1)
	if err != nil {
		return nil, err
	}
	missing := slices.Compact(slices.Sorted(slices.Values(ids)))
	slices.SortFunc(entries, func(a, b deletedEntry) int { return cmp.Compare(a.ID, b.ID) }) // two restores lock in the same order
	for _, e := range entries {
		count, err := statement.Write(ctx, tx, `DELETE FROM deleted_rows WHERE id = $1`, []any{e.ID})
		if err != nil {
			return nil, err
		}
		if count == 0 { // another transaction has taken it
			continue
		}
		kept, err := e.row()
		if err != nil {
			return nil, err
		}
		taken, missing = append(taken, pendingRow{keptRow: kept, rows: r}), slices.DeleteFunc(missing, func(id string) bool { return id == e.RowID })
	}
	for i := range taken {
		if taken[i].with, err = r.deletedWith(ctx, tx, taken[i].keptRow, takeEntry); err != nil {
			return nil, err
		}
	}
	back, err := r.idsOf(ctx, tx, r.among(missing...))
	if err == nil && len(back) < len(missing) {
		err = actors.Reject("gone", r.locale.Say(textNotRestorable))
	}
	return taken, err
}

// These statements return an entry of deleted_rows.
const (
	readEntry = `SELECT id, table_name, content FROM deleted_rows WHERE id = $1`
	takeEntry = `DELETE FROM deleted_rows WHERE id = $1 RETURNING id, table_name, content`
)

// deletedWith returns the rows that the hook of a row has deleted. It skips one that is back already, and one whose table has no Def any more.
func (r *Rows) deletedWith(ctx context.Context, tx *sql.Tx, of keptRow, query string) (with []pendingRow, err error) {
	for _, id := range slices.Backward(of.With) {
		entries, err := ReadAll[deletedEntry](ctx, tx, query, id)
		if err != nil {
			return nil, err
		}
		if len(entries) == 0 {
			continue
		}
		kept, err := entries[0].row()
		if err != nil {
			return nil, err
		}
		t := r.def.Users.Tables.writerOf(entries[0].Table, kept.Struct)
		if t == nil {
			continue
		}
		p := pendingRow{keptRow: kept, rows: t.In(kept.Columns.text(t.scopeColumn)), isHidden: r.sight.Narrows(t.def.Name)}
		p.rows.user, p.rows.sight = r.user, r.sight
		if p.with, err = r.deletedWith(ctx, tx, kept, query); err != nil {
			return nil, err
		}
		with = append(with, p)
	}
	return with, nil
}

// flattened returns the row, and all that were deleted with it.
func (p pendingRow) flattened() []pendingRow {
	all := []pendingRow{p}
	for _, other := range p.with {
		all = append(all, other.flattened()...)
	}
	return all
}

// inPasses calls insert for each row, and then finish, which may be nil. Rows can refer to each other, so it undoes an insert that returns
// a refusedRow, and tries it again while others succeed.
func inPasses(ctx context.Context, tx *sql.Tx, pending []pendingRow, insert, finish func(pendingRow) error) error {
	for len(pending) > 0 {
		var again []pendingRow
		var refusals []refusedRow
		for _, p := range pending {
			err := statement.Try(ctx, tx, func() error { return insert(p) })
			if refused, ok := errors.AsType[refusedRow](err); ok {
				again, refusals = append(again, p), append(refusals, refused)
				continue
			}
			if err == nil && finish != nil {
				err = finish(p)
			}
			if err != nil {
				return err
			}
		}
		if len(again) == len(pending) {
			// A row that waits for another one of these is not the cause.
			i := slices.IndexFunc(refusals, func(e refusedRow) bool { return !e.cause.refersToOneOf(again) })
			return refusals[max(i, 0)]
		}
		pending = again
	}
	return nil
}

// insert stores the row itself or one of its lines.
func (p pendingRow) insert(ctx context.Context, to *catalog, part pendingRow) error {
	if err := to.insert(ctx, part.rows.def.Name, part.Columns); statement.IsRefusal(err) {
		return refusedRow{err, p, part}
	} else if err != nil {
		return err
	}
	for _, field := range part.rows.lines {
		for _, line := range part.Lines[field.table.def.Name] {
			if err := p.insert(ctx, to, pendingRow{keptRow: line, rows: part.rows.ofLines(field)}); err != nil {
				return err
			}
		}
	}
	return p.insertOtherLines(ctx, to, part)
}

// insertOtherLines stores the links to tags, and the lines that the Def lacks, as in the previous build during a deploy. It skips those
// whose tag or table is gone.
func (p pendingRow) insertOtherLines(ctx context.Context, to *catalog, part pendingRow) error {
	for _, table := range slices.Sorted(maps.Keys(part.Lines)) {
		if slices.ContainsFunc(part.rows.lines, func(field linesField) bool { return field.table.def.Name == table }) {
			continue
		}
		l, err := to.layoutOf(ctx, table)
		lines := part.Lines[table]
		if f := part.rows.tagsIn(table); f != nil && err == nil {
			lines, err = f.withoutDeletedTags(ctx, to.tx, lines)
		}
		for _, line := range lines {
			if err == nil && len(l.columns) > 0 {
				err = to.insert(ctx, table, line.Columns)
			}
		}
		if statement.IsRefusal(err) {
			return refusedRow{err, p, part}
		} else if err != nil {
			return err
		}
	}
	return nil
}

// finish calls the hooks of the rows that are back with this one, and then its own. The row was captured before those were deleted, so
// what their hooks do to it, such as adding to a total, is taken back.
func (p pendingRow) finish(ctx context.Context, to *catalog) error {
	w := p.rows.newWrite(Restore, p.Columns.text("id"), nil, p.rows.NewRow())
	if len(p.with) > 0 {
		absent := *w
		absent.isAbsent = true
		for _, other := range p.with {
			if err := other.finish(withOuterWrite(ctx, &absent), to); err != nil {
				return err
			}
		}
		if err := to.reset(ctx, p.rows.def.Name, p.Columns); err != nil {
			return err
		}
	}
	return w.finishStored(ctx, to.tx)
}
