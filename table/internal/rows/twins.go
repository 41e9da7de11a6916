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
	indexes, err := r.indexesMissingTwins(ctx, tx, rows, columns)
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
	field string
}

// indexesMissingTwins returns the indexes in which a value that one of the rows has in one of the columns can have a twin.
func (r *Rows) indexesMissingTwins(ctx context.Context, tx *sql.Tx, rows []any, columns []Column) (found []fieldIndex, err error) {
	columns = Keep(columns, func(c Column) bool { return slices.ContainsFunc(rows, c.CanHaveTwin) })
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
				found = append(found, fieldIndex{index, columns[i].Name})
				break
			}
		}
	}
	return found, err
}

// checkTwins returns an error if a stored row with one of the ids has a twin in an index.
func (r *Rows) checkTwins(ctx context.Context, tx *sql.Tx, index fieldIndex, ids []string) error {
	q, id := statement.Query{Select: "TRUE"}, statement.Quote(r.id.DB)
	entries := index.Entries(id+" AS lockstep_id", statement.Quote(r.def.Name))
	q.From = "(" + entries + " AND " + id + " IN " + q.BindIDs(r.keyType(), ids...) + ") AS written"
	q.Where("EXISTS (SELECT 1 FROM " + index.Twins() + " AND " + id + " <> lockstep_id)")
	hasTwin, err := statement.Value[bool](ctx, tx, q)
	if hasTwin {
		return r.errTaken(index.field)
	}
	return err
}
