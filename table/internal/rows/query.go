package rows

import (
	"context"
	"database/sql"
	"fmt"
	"io"
	"reflect"
	"slices"
	"strings"
	"sync"

	"github.com/lockstep-go/lockstep/table/internal/csvfile"
	"github.com/lockstep-go/lockstep/table/internal/statement"
)

// Query selects rows of one scope. Its methods return changed copies. A parameter named into is a pointer to a slice of rows.
type Query struct {
	table    *Table
	sql      statement.Query
	isSearch bool
}

// Select returns a query for these rows, in no order.
//
//go:noinline
func (r *Rows) Select() *Query {
	return &Query{table: r.Table, sql: r.selection()}
}

// Where adds a condition.
//
//go:noinline
func (q *Query) Where(condition string, values []any) *Query {
	narrowed := *q
	narrowed.sql.Where(condition, values...)
	narrowed.sql.Faults = append(slices.Clip(q.sql.Faults), statement.CheckMarks(condition, len(values)))
	return &narrowed
}

// Refers keeps the rows in which the SQL of a column has an id, which a visitor may have sent.
func (q *Query) Refers(columnSQL, id string) *Query {
	narrowed := *q
	if keyType := q.table.keyTypeOf(columnSQL); keyType != 0 {
		narrowed.sql.Where(columnSQL + " IN " + narrowed.sql.BindIDs(keyType, id))
	} else {
		narrowed.sql.WhereIn(columnSQL, narrowed.sql.BindIDs(0, id))
	}
	return &narrowed
}

// keyTypeOf returns the type of the key to which a column refers. Its SQL may lack the alias and the quotes.
func (t *Table) keyTypeOf(columnSQL string) statement.KeyType {
	name := strings.Trim(strings.TrimPrefix(columnSQL, t.def.Alias+"."), `"`)
	for _, c := range t.columns {
		if c.KeyType != 0 && strings.EqualFold(c.DB, name) {
			return c.KeyType
		}
	}
	return 0
}

// First fills a row with the first one, if there is any.
func (q *Query) First(ctx context.Context, db statement.Querier, row any) error {
	return q.sql.Each(ctx, db, statement.Limit(1, 0), func(result *sql.Rows) error { return scan(result, q.table.columns, row) })
}

// All appends all rows.
func (q *Query) All(ctx context.Context, db statement.Querier, into any) error {
	return q.sql.Each(ctx, db, "", func(result *sql.Rows) error { return scanAppend(result, q.table.columns, into) })
}

// ExtraColumn is a column of an export that is no field.
type ExtraColumn interface {
	Head() string
	Cell(row any) string
}

// WriteCSV writes the columns that have the fieldtag export, and then a last one unless that is nil.
func (q *Query) WriteCSV(ctx context.Context, db statement.Querier, w io.Writer, last ExtraColumn) error {
	t := q.table
	exported := t.ColumnsWith("export")
	values := make([]any, len(exported))
	for i, c := range exported {
		values[i] = t.LabelOf(c)
	}
	if last != nil {
		values = append(values, last.Head())
	}
	buffer := t.dialect.AppendRow([]byte(csvfile.BOM), values...)
	if _, err := w.Write(buffer); err != nil {
		return err
	}
	return q.sql.Each(ctx, db, "", func(result *sql.Rows) error {
		row := t.NewRow()
		if err := scan(result, t.columns, row); err != nil {
			return err
		}
		for i, c := range exported {
			if values[i] = c.In(row).Interface(); c.tags != nil {
				values[i] = t.Display(c, row)
			}
		}
		if last != nil {
			values[len(exported)] = last.Cell(row)
		}
		buffer = t.dialect.AppendRow(buffer[:0], values...)
		_, err := w.Write(buffer)
		return err
	})
}

// ReadInto runs any statement, and appends its rows to a slice of any struct, by the tags db.
func ReadInto(ctx context.Context, db statement.Querier, into any, query string, args []any) error {
	result, err := db.QueryContext(ctx, query, args...)
	if err != nil {
		return err
	}
	defer func() { _ = result.Close() }() // result.Err reports the errors
	row := reflect.TypeOf(into).Elem().Elem()
	columns, err := columnsOfResult(result, row)
	if err != nil {
		return fmt.Errorf("read into %s: %w", row, err)
	}
	for result.Next() {
		if err := scanAppend(result, columns, into); err != nil {
			reflect.ValueOf(into).Elem().SetZero()
			return err
		}
	}
	return result.Err()
}

// ReadAll is ReadInto for the library's own structs.
func ReadAll[T any](ctx context.Context, db statement.Querier, query string, args ...any) (all []T, err error) {
	err = ReadInto(ctx, db, &all, query, args)
	return all, err
}

// structColumns has the []column of each reflect.Type that ReadInto has filled. Nothing changes them.
var structColumns sync.Map

// cachedColumnsOf is columnsOf for a struct that is read again and again, as by a rule in each request.
func cachedColumnsOf(row reflect.Type) ([]Column, error) {
	if known, ok := structColumns.Load(row); ok {
		return known.([]Column), nil
	}
	columns, err := columnsOf(row, nil)
	if err == nil {
		structColumns.Store(row, columns)
	}
	return columns, err
}

func columnsOfResult(result *sql.Rows, row reflect.Type) ([]Column, error) {
	fields, err := cachedColumnsOf(row)
	if err != nil {
		return nil, err
	}
	names, err := result.Columns()
	if err != nil {
		return nil, err
	}
	columns := make([]Column, 0, len(names))
	for _, name := range names {
		i := slices.IndexFunc(fields, func(c Column) bool { return c.DB == name })
		if i < 0 {
			return nil, fmt.Errorf("no field has the tag db:%q", name)
		}
		columns = append(columns, fields[i])
	}
	return columns, nil
}
