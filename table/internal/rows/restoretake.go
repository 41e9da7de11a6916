package rows

// This file takes the rows of a restore out of deleted_rows.

import (
	"context"
	"database/sql"
	"slices"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table/internal/statement"
)

// takeDeleted removes the rows with the ids from deleted_rows. It skips one that is back already.
func (r *Rows) takeDeleted(ctx context.Context, tx *sql.Tx, ids []string) (taken []*pendingRow, err error) {
	q := r.restorable()
	q.sql.WhereIn("d.row_id", q.sql.BindIDs(0, ids...))
	visible, err := r.visibleOnes(ctx, tx, q)
	if err != nil {
		return nil, err
	}
	var entries []string
	for _, row := range visible {
		entries = append(entries, row.entry.ID)
	}
	isRemoved, err := removeEntries(ctx, tx, entries)
	if err != nil {
		return nil, err
	}
	isTaken := map[string]bool{}
	for _, row := range visible {
		if !isRemoved[row.entry.ID] { // another transaction has taken it
			continue
		}
		p := &pendingRow{keptRow: row.keptRow, rows: r}
		if err := r.addDeletedWith(ctx, tx, p, p.With, takeEntries); err != nil {
			return nil, err
		}
		taken, isTaken[row.entry.RowID] = append(taken, p), true
	}
	missing := slices.DeleteFunc(slices.Compact(slices.Sorted(slices.Values(ids))), func(id string) bool { return isTaken[id] })
	back, err := r.idsOf(ctx, tx, r.among(missing...))
	if err == nil && len(back) < len(missing) {
		err = actors.Reject("gone", r.locale.Say(textNotRestorable))
	}
	return taken, err
}

// removeEntries deletes entries of deleted_rows, and returns the ids of those that it has found. Two restores lock in the same order.
func removeEntries(ctx context.Context, tx *sql.Tx, ids []string) (map[string]bool, error) {
	isRemoved := map[string]bool{}
	for some := range slices.Chunk(slices.Sorted(slices.Values(ids)), idsPerRead) {
		var q statement.Query
		from := "FROM deleted_rows WHERE id IN " + q.BindIDs(0, some...)
		if err := statement.OnlyOnPostgres(ctx, tx, "SELECT "+from+" ORDER BY id FOR UPDATE", q.Args...); err != nil {
			return nil, err
		}
		removed, err := ReadAll[deletedEntry](ctx, tx, "DELETE "+from+" RETURNING id", q.Args...)
		if err != nil {
			return nil, err
		}
		for _, e := range removed {
			isRemoved[e.ID] = true
		}
	}
	return isRemoved, nil
}

// entriesQuery is a statement that returns entries of deleted_rows. The list of their ids stands between its parts.
type entriesQuery struct{ start, end string }

var (
	readEntries = entriesQuery{"SELECT id, table_name, content FROM deleted_rows WHERE id IN ", ""}
	takeEntries = entriesQuery{"DELETE FROM deleted_rows WHERE id IN ", " RETURNING id, table_name, content"}
)

// run returns the entries that exist, in the order of the ids.
func (query entriesQuery) run(ctx context.Context, tx *sql.Tx, ids []string) (all []deletedEntry, err error) {
	for some := range slices.Chunk(ids, idsPerRead) {
		var q statement.Query
		text := query.start + q.BindIDs(0, some...) + query.end
		found, err := ReadAll[deletedEntry](ctx, tx, text, q.Args...)
		if err != nil {
			return nil, err
		}
		slices.SortFunc(found, func(a, b deletedEntry) int { return slices.Index(some, a.ID) - slices.Index(some, b.ID) })
		all = append(all, found...)
	}
	return all, nil
}

// addDeletedWith gives a row those that its hook has deleted, by the ids of their entries. It skips one that is back already. A row whose
// table has no Def any more counts as a line.
func (r *Rows) addDeletedWith(ctx context.Context, tx *sql.Tx, p *pendingRow, ids []string, query entriesQuery) error {
	entries, err := query.run(ctx, tx, ids)
	if err != nil {
		return err
	}
	for _, e := range slices.Backward(entries) {
		kept, err := e.row()
		if err != nil {
			return err
		}
		owner := p
		if t := r.def.Registry.writerOf(e.Table, kept.Struct); t != nil {
			owner = &pendingRow{keptRow: kept, rows: t.In(kept.Columns.text(t.scopeColumn)), isHidden: r.restrictions.Narrows(t.def.Name)}
			owner.rows.user, owner.rows.restrictions = r.user, r.restrictions
			p.with = append(p.with, owner)
		} else {
			if p.Lines == nil {
				p.Lines = map[string][]keptRow{}
			}
			p.Lines[e.Table] = append(p.Lines[e.Table], kept)
		}
		if err := r.addDeletedWith(ctx, tx, owner, kept.With, query); err != nil {
			return err
		}
	}
	return nil
}
