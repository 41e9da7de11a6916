package rows

// The methods of this file read or write many rows with few statements.

import (
	"context"
	"crypto/rand"
	"database/sql"
	"errors"
	"log/slog"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/table/internal/statement"
)

// idsPerRead limits the parameters of a statement, for which the driver of SQLite needs quadratic time.
const idsPerRead = 125

// sharedIDLength is the number of characters with which the ids of InsertAll begin alike. Their entries then share a few pages of the primary
// key's index, and 110 random bits remain.
const sharedIDLength = 4

// HasAny reports whether the user sees any row.
func (r *Rows) HasAny(ctx context.Context, db statement.Querier) (bool, error) {
	q := r.selection()
	q.Select = "TRUE"
	return statement.Value[bool](ctx, db, q)
}

// VisibleAmong returns those of the ids whose rows the user sees.
func (r *Rows) VisibleAmong(ctx context.Context, db statement.Querier, ids []string) (map[string]bool, error) {
	isVisible := map[string]bool{}
	for some := range slices.Chunk(ids, idsPerRead) {
		visible, err := r.idsOf(ctx, db, r.among(some...))
		if err != nil {
			return nil, err
		}
		for _, id := range visible {
			isVisible[id] = true
		}
	}
	return isVisible, nil
}

// EachWritten calls visit for each row. It reads only the written columns, and the tags that the user sees.
func (r *Rows) EachWritten(ctx context.Context, db statement.Querier, visit func(id string, row any)) error {
	columns := append(slices.Clip(r.written), r.id)
	hiding := slices.DeleteFunc(slices.Clone(r.tags), func(f *tagsField) bool { return !r.restrictions.Narrows(f.source.Table) })
	for _, f := range hiding {
		columns = append(columns, f.labels)
	}
	selected := make([]string, len(columns))
	for i, c := range columns {
		selected[i] = c.SQL(r.def.Alias)
	}
	q := r.selection()
	q.Select, q.From = strings.Join(selected, ", "), r.aliased()
	return q.Each(ctx, db, "", func(result *sql.Rows) error {
		row := r.NewRow()
		err := scan(result, columns, row)
		for _, f := range hiding {
			f.setIDs(row, without(f.idsIn(row), f.hiddenIn(row)))
		}
		visit(r.IDOf(row), row)
		return err
	})
}

// EachAmong calls visit for each row that has one of the ids. It reads the labels, and not the lines.
func (r *Rows) EachAmong(ctx context.Context, db statement.Querier, ids []string, visit func(id string, row any)) error {
	for some := range slices.Chunk(ids, idsPerRead) {
		err := r.among(some...).Each(ctx, db, "", func(result *sql.Rows) error {
			row := r.NewRow()
			err := scan(result, r.columns, row)
			visit(r.IDOf(row), row)
			return err
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// ScanAmong calls read for each row that has one of the ids. The result has its key as a text, and then some SQL that needs no join.
func (r *Rows) ScanAmong(ctx context.Context, db statement.Querier, ids []string, selected string, read func(*sql.Rows) error) error {
	for some := range slices.Chunk(ids, idsPerRead) {
		q := r.among(some...)
		q.Select, q.From = "CAST("+q.ID+" AS text) AS lockstep_id, "+selected, r.aliased()
		if err := q.Each(ctx, db, "", read); err != nil {
			return err
		}
	}
	return nil
}

// CanInsertAll reports whether InsertAll is allowed. A hook, a history and the actors of reused keys each need the rows one by one.
func (r *Rows) CanInsertAll() bool {
	return !r.def.History && r.hooks.Load() == nil && !r.lacksScope() && (len(r.actorTypes) == 0 || !r.IsExisting())
}

// InsertAll stores rows without files and lines, and returns their ids. Its error does not say which row was refused.
func (r *Rows) InsertAll(ctx context.Context, tx *sql.Tx, rows []any) ([]string, error) {
	all := r.newWrite(Insert, "", nil, nil).all
	if err := errors.Join(all.checkWritable(), r.checkAllReferences(ctx, tx, rows, all.checked)); err != nil {
		return nil, err
	}
	if all.IsExisting() {
		return all.insertEach(ctx, tx, rows)
	}
	ids, err := all.insertTogether(ctx, tx, rows)
	if err != nil {
		return nil, err
	}
	return ids, all.followWritten(ctx, tx, ids)
}

// checkAllReferences is checkReferences with one statement for each column. It adds the references that it has found to a set.
func (r *Rows) checkAllReferences(ctx context.Context, tx *sql.Tx, rows []any, checked map[reference]bool) error {
	for _, c := range r.written {
		if r.def.References[c.Name] == nil {
			continue
		}
		var ids []string
		for _, row := range rows {
			if c.HasTagIDs() {
				ids = append(ids, c.tags.idsIn(row)...)
			} else {
				ids = append(ids, c.In(row).String())
			}
		}
		if err := r.checkUnchecked(ctx, tx, c, ids, checked); err != nil {
			return err
		}
		if err := r.noteNarrowingIDs(ctx, tx, c, ids, checked); err != nil {
			return err
		}
	}
	return nil
}

// insertEach is for an existing table, which returns the keys of several rows in no order.
func (r *Rows) insertEach(ctx context.Context, tx *sql.Tx, rows []any) (ids []string, err error) {
	for _, given := range rows {
		row := CopyOf(given)
		r.Detach(row)
		id, err := r.insert(ctx, tx, "", row)
		if err != nil {
			return nil, err
		}
		ids = append(ids, id)
	}
	return ids, nil
}

// insertTogether needs rows whose references are checked.
func (r *Rows) insertTogether(ctx context.Context, tx *sql.Tx, rows []any) (ids []string, err error) {
	var names []string
	values := make([][]any, len(rows))
	now, shared := time.Now().UnixMicro(), rand.Text()[:sharedIDLength]
	for i, given := range rows {
		row := CopyOf(given)
		r.Detach(row)
		cells, err := r.cellsOf(ctx, tx, row, r.written)
		if err != nil {
			return nil, err
		}
		ids = append(ids, shared+rand.Text()[sharedIDLength:])
		cells = append(cells, cell{"id", ids[i]}, cell{"created", now + int64(i)}) // the list has the order of the file
		if r.scopeColumn != "" {
			cells = append(cells, cell{r.scopeColumn, r.scope})
		}
		for _, c := range cells {
			if values[i] = append(values[i], c.value); i == 0 {
				names = append(names, statement.Quote(c.column))
			}
		}
	}
	start := "INSERT INTO " + statement.Quote(r.def.Name) + " (" + strings.Join(names, ", ") + ") VALUES "
	slog.DebugContext(ctx, "write rows", "sql", start+"...")
	err = r.refuseTwins(ctx, tx, rows, r.written, func() ([]string, error) { return ids, statement.WriteLists(ctx, tx, start, "", values) })
	if err != nil {
		return nil, err
	}
	for _, f := range r.tags {
		var links [][]any
		for i, given := range rows {
			links = append(links, r.linksTo(f, ids[i], f.idsIn(given))...)
		}
		if err := r.insertLinks(ctx, tx, f, links); err != nil {
			return nil, err
		}
	}
	return ids, nil
}
