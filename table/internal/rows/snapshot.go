package rows

import (
	"context"
	"database/sql"
	"encoding/base64"
	"fmt"
	"log/slog"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/lockstep-go/lockstep/internal/sqldialect"
	"github.com/lockstep-go/lockstep/table/internal/statement"
	"github.com/lockstep-go/lockstep/table/internal/storedfile"
)

// StoredColumn is a column as the catalog has it. A table can have more of them than its struct.
type StoredColumn struct {
	Name        string `db:"name"`
	IsGenerated bool   `db:"is_generated"`
	Default     string `db:"default_value"` // SQL, or ""
}

// These statements return the columns of the table $1.
const (
	sqliteColumns   = `SELECT name, hidden <> 0 AS is_generated, dflt_value AS default_value FROM pragma_table_xinfo($1)`
	postgresColumns = `
		SELECT attname AS name, attgenerated <> '' AS is_generated, pg_get_expr(adbin, adrelid) AS default_value
		FROM pg_attribute LEFT JOIN pg_attrdef ON adrelid = attrelid AND adnum = attnum
		WHERE attrelid = to_regclass(quote_ident($1)) AND attnum > 0 AND NOT attisdropped ORDER BY attnum`
)

// ReadStoredColumns returns the columns of a table in their order.
func ReadStoredColumns(ctx context.Context, db statement.Querier, table string) ([]StoredColumn, error) {
	dialect, err := sqldialect.Of(ctx, db)
	if err != nil {
		return nil, err
	}
	return ReadAll[StoredColumn](ctx, db, dialect.Choose(sqliteColumns, postgresColumns), table)
}

// snapshot has each column of a row exactly as the database has it, by its name. It is stored with a deleted row.
type snapshot map[string]*rawValue // nil is NULL

// rawValue is a value as a text. PostgreSQL reads a value of any type from its text, and SQLite needs its type too.
type rawValue struct {
	Text string `json:"text"`
	Type string `json:"type,omitempty"` // integer, real, blob, or "" for a text
}

func rawValueOf(stored any) *rawValue {
	switch stored := stored.(type) {
	case nil:
		return nil
	case int64:
		return &rawValue{strconv.FormatInt(stored, 10), "integer"}
	case float64:
		return &rawValue{strconv.FormatFloat(stored, 'g', -1, 64), "real"}
	case []byte:
		return &rawValue{base64.StdEncoding.EncodeToString(stored), "blob"}
	}
	return &rawValue{Text: fmt.Sprint(stored)}
}

// argument returns what the database gets. A text that lacks the form of its type stays a text.
func (v *rawValue) argument() any {
	if v == nil {
		return nil
	}
	var value any
	var err error
	switch v.Type {
	case "integer":
		value, err = strconv.ParseInt(v.Text, 10, 64)
	case "real":
		value, err = strconv.ParseFloat(v.Text, 64)
	case "blob":
		value, err = base64.StdEncoding.DecodeString(v.Text)
	}
	if value == nil || err != nil {
		return v.Text
	}
	return value
}

// text returns a column's value, or "" for NULL.
func (s snapshot) text(column string) string {
	if value := s[column]; value != nil {
		return value.Text
	}
	for name, value := range s {
		if value != nil && strings.EqualFold(name, column) {
			return value.Text
		}
	}
	return ""
}

func (s snapshot) setNull(column string) {
	for name := range s {
		if strings.EqualFold(name, column) {
			s[name] = nil
		}
	}
}

// layout has the columns that a table has now.
type layout struct {
	table   string
	columns []StoredColumn
	dialect sqldialect.Dialect
}

func (l layout) has(column string) bool {
	return slices.ContainsFunc(l.columns, func(stored StoredColumn) bool { return stored.Name == column })
}

// catalog reads what one operation needs of the database's catalog, each part once.
type catalog struct {
	tx          *sql.Tx
	layouts     map[string]layout
	referrers   map[*Table][]referrer
	fileColumns map[string][]string // by table; nil until it is read
}

func newCatalog(tx *sql.Tx) *catalog {
	return &catalog{tx: tx, layouts: map[string]layout{}, referrers: map[*Table][]referrer{}}
}

func (c *catalog) layoutOf(ctx context.Context, table string) (layout, error) {
	if known, ok := c.layouts[table]; ok {
		return known, nil
	}
	dialect, err := sqldialect.Of(ctx, c.tx)
	if err != nil {
		return layout{}, err
	}
	columns, err := ReadStoredColumns(ctx, c.tx, table)
	if err != nil {
		return layout{}, err
	}
	c.layouts[table] = layout{table, columns, dialect}
	return c.layouts[table], nil
}

func (c *catalog) fileColumnsByTable(ctx context.Context) (_ map[string][]string, err error) {
	if c.fileColumns == nil {
		c.fileColumns, err = storedfile.ColumnsByTable(ctx, c.tx)
	}
	return c.fileColumns, err
}

// read returns the rows of a table in which a column has one of some ids, by their own ids.
func (c *catalog) read(ctx context.Context, table, column string, ids ...string) (map[string]snapshot, error) {
	all, err := c.readAll(ctx, table, column, ids...)
	found := map[string]snapshot{}
	for _, row := range all {
		found[row.text("id")] = row
	}
	return found, err
}

// readAll is read for a table whose rows need no ids.
func (c *catalog) readAll(ctx context.Context, table, column string, ids ...string) (found []snapshot, _ error) {
	l, err := c.layoutOf(ctx, table)
	if err != nil {
		return nil, err
	}
	var selected []string
	values, targets := make([]any, len(l.columns)), make([]any, len(l.columns))
	for i, stored := range l.columns {
		targets[i] = &values[i]
		if l.dialect == sqldialect.Postgres {
			selected = append(selected, "CAST("+statement.Quote(stored.Name)+" AS text)")
		} else { // the driver converts the values of a column whose type is a time, and not those of an expression
			selected = append(selected, "+"+statement.Quote(stored.Name))
		}
	}
	q := statement.Query{Select: strings.Join(selected, ", "), From: statement.Quote(l.table)}
	q.Where(statement.Quote(column) + " IN " + q.BindIDs(0, ids...))
	err = q.Each(ctx, c.tx, "", func(result *sql.Rows) error {
		err, row := result.Scan(targets...), snapshot{}
		for i, stored := range l.columns {
			row[stored.Name] = rawValueOf(values[i])
		}
		found = append(found, row)
		return err
	})
	return found, err
}

// placed is a row with the name of its table.
type placed struct {
	table string
	row   snapshot
}

// insert stores rows again, with few statements. It begins with the table of the first one. A column that is newer than a snapshot gets
// its default.
func (c *catalog) insert(ctx context.Context, rows ...placed) error {
	var starts []string
	byStart := map[string][][]any{}
	for _, p := range rows {
		l, err := c.layoutOf(ctx, p.table)
		if err != nil {
			return err
		}
		start, values := l.insertOf(p.row)
		if byStart[start] == nil {
			starts = append(starts, start)
		}
		byStart[start] = append(byStart[start], values)
	}
	for _, start := range starts {
		slog.DebugContext(ctx, "write rows", "sql", start+"...")
		if err := statement.WriteLists(ctx, c.tx, start, "", byStart[start]); err != nil {
			return err
		}
	}
	return nil
}

// insertOf returns the INSERT for a row up to its list of values, and those values.
func (l layout) insertOf(row snapshot) (start string, values []any) {
	var names []string
	for _, stored := range l.columns {
		if value, ok := row[stored.Name]; ok && !stored.IsGenerated {
			names, values = append(names, statement.Quote(stored.Name)), append(values, value.argument())
		}
	}
	overriding := l.dialect.Choose("", " OVERRIDING SYSTEM VALUE") // of an identity column
	return "INSERT INTO " + statement.Quote(l.table) + " (" + strings.Join(names, ", ") + ")" + overriding + " VALUES ", values
}

// reset gives a stored row the values of its snapshot again.
func (c *catalog) reset(ctx context.Context, table string, row snapshot) error {
	id := row.text("id")
	found, err := c.read(ctx, table, "id", id)
	if err != nil {
		return err
	}
	var q statement.Query
	var assignments []string
	for _, stored := range c.layouts[table].columns {
		if value, ok := row[stored.Name]; ok && !stored.IsGenerated && !reflect.DeepEqual(value, found[id][stored.Name]) {
			assignments = append(assignments, statement.Quote(stored.Name)+" = "+q.Bind("?", value.argument()))
		}
	}
	if len(assignments) == 0 {
		return nil
	}
	q.Where("id = ?", id)
	_, err = statement.Write(ctx, c.tx, "UPDATE "+statement.Quote(table)+" SET "+strings.Join(assignments, ", ")+" WHERE "+q.Condition(), q.Args)
	return err
}

// rowsPerUnion is below the 500 terms that SQLite allows in one compound SELECT.
const rowsPerUnion = 100

// withDeleted returns a SELECT of the stored rows of a table that meet a condition, and of some deleted ones. It adds their values to q.
func (c *catalog) withDeleted(ctx context.Context, q *statement.Query, table, condition string, rows ...keptRow) (string, error) {
	l, err := c.layoutOf(ctx, table)
	if err != nil {
		return "", err
	}
	var names []string
	for _, stored := range l.columns {
		names = append(names, statement.Quote(stored.Name))
	}
	fromTable := "SELECT " + strings.Join(names, ", ") + " FROM " + statement.Quote(table) + " WHERE "
	parts := []string{fromTable + condition}
	for some := range slices.Chunk(rows, rowsPerUnion) {
		selects := []string{fromTable + "FALSE"} // it gives the names and the types of the table's columns to the others
		for _, row := range some {
			var values []any
			for _, stored := range l.columns {
				values = append(values, row.Columns[stored.Name].argument())
			}
			selects = append(selects, "SELECT "+strings.Trim(q.BindList(values), "()"))
		}
		parts = append(parts, "SELECT * FROM ("+strings.Join(selects, " UNION ALL ")+") AS deleted")
	}
	return strings.Join(parts, " UNION ALL "), nil
}
