package rows

import (
	"context"
	"database/sql"
	"reflect"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/internal/sqldialect"
	"github.com/lockstep-go/lockstep/table/internal/statement"
	"github.com/lockstep-go/lockstep/table/internal/uniqueindex"
)

// refuseTwins runs a write that gives rows new values in some columns, and returns their ids. On SQLite, it undoes the write if a unique
// index has taken one of these values only because it misses the case of a letter. PostgreSQL's index refuses that itself.
func (r *Rows) refuseTwins(ctx context.Context, tx *sql.Tx, rows []any, columns []Column, write func() ([]string, error)) error {
	indexes, err := r.indexesMissingTwins(ctx, tx, Keep(columns, func(c Column) bool { return slices.ContainsFunc(rows, c.CanHaveTwin) }))
	if err != nil {
		return err
	}
	if len(indexes) == 0 {
		_, err := write()
		return err
	}
	return statement.Try(ctx, tx, func() error {
		ids, err := write()
		for _, index := range indexes {
			if err == nil {
				err = r.checkTwins(ctx, tx, index, ids)
			}
		}
		return err
	})
}

// CanHaveTwin reports whether a row has a text in the column whose case SQLite does not know.
func (c Column) CanHaveTwin(row any) bool {
	value := reflect.Indirect(c.In(row))
	return value.Kind() == reflect.String && uniqueindex.CanHaveTwin(value.String())
}

// fieldIndex is a unique index with the field at which its refusal stands.
type fieldIndex struct {
	uniqueindex.Index
	field Column
}

// indexesMissingTwins returns the indexes that take twins in one of the columns.
func (r *Rows) indexesMissingTwins(ctx context.Context, tx *sql.Tx, columns []Column) (found []fieldIndex, err error) {
	if len(columns) == 0 {
		return nil, nil
	}
	if dialect, err := sqldialect.Of(ctx, tx); err != nil || dialect == sqldialect.Postgres {
		return nil, err
	}
	indexes, err := uniqueindex.Read(ctx, tx, r.def.Name)
	for _, index := range slices.DeleteFunc(indexes, func(index uniqueindex.Index) bool { return !index.MissesTwins() }) {
		for _, word := range slices.Backward(index.Words()) {
			if i := slices.IndexFunc(columns, func(c Column) bool { return strings.EqualFold(c.DB, word) }); i >= 0 {
				found = append(found, fieldIndex{index, columns[i]})
				break
			}
		}
	}
	return found, err
}

// checkTwins returns an error if a stored row with one of the ids has a twin in an index.
func (r *Rows) checkTwins(ctx context.Context, tx *sql.Tx, index fieldIndex, ids []string) error {
	hasTwin, err := statement.Value[bool](ctx, tx, r.withTwins("TRUE", index, ids))
	if hasTwin {
		return r.errTaken(index.field.Name)
	}
	return err
}

// withTwins selects from those stored rows with the ids that have a twin in an index. Their key is lockstep_id. A row with one of the
// ignored ids does not count as a twin.
func (r *Rows) withTwins(selected string, index fieldIndex, ids []string, ignored ...string) statement.Query {
	q, id := statement.Query{Select: selected}, statement.Quote(r.id.DB)
	entries := index.Entries(id+" AS lockstep_id", statement.Quote(r.def.Name))
	q.From = "(" + entries + " AND " + id + " IN " + q.BindIDs(r.keyType(), ids...) + ") AS written"
	isOther := id + " <> lockstep_id"
	if len(ignored) > 0 {
		isOther += " AND " + id + " NOT IN " + q.BindIDs(r.keyType(), ignored...)
	}
	q.Where("EXISTS (SELECT 1 FROM " + index.Twins() + " AND " + isOther + ")")
	return q
}

// twinError is the cause of a refusedRow whose field has a twin.
type twinError struct{ field Column }

func (e twinError) Error() string { return "another row has the " + e.field.Name + " in another case" }

// refuseRestoredTwins returns a refusedRow if one of the rows that are back, or one of their lines, has a twin. Twins that were deleted
// together come back together.
func refuseRestoredTwins(ctx context.Context, tx *sql.Tx, back []*pendingRow) error {
	byTable := map[*Table][]refusedRow{}
	for _, p := range back {
		for _, part := range p.parts() {
			byTable[part.rows.Table] = append(byTable[part.rows.Table], refusedRow{row: p, cause: part})
		}
	}
	for _, parts := range byTable {
		if err := parts[0].cause.rows.refuseTwinAmong(ctx, tx, parts); err != nil {
			return err
		}
	}
	return nil
}

// refuseTwinAmong gets the possible refusals for the restored rows of this table, and returns one whose row has a twin.
func (r *Rows) refuseTwinAmong(ctx context.Context, tx *sql.Tx, parts []refusedRow) error {
	var ids []string
	for _, part := range parts {
		ids = append(ids, part.cause.id())
	}
	indexes, err := r.indexesMissingTwins(ctx, tx, Keep(r.written, func(c Column) bool {
		return slices.ContainsFunc(parts, func(part refusedRow) bool { return uniqueindex.CanHaveTwin(part.cause.Columns.text(c.DB)) })
	}))
	if err != nil {
		return err
	}
	for _, index := range indexes {
		id, err := statement.Value[string](ctx, tx, r.withTwins("lockstep_id", index, ids, ids...))
		if err != nil {
			return err
		}
		if i := slices.Index(ids, id); i >= 0 {
			return refusedRow{twinError{index.field}, parts[i].row, parts[i].cause}
		}
	}
	return nil
}
