package importer

// An import must know before it writes which rows a unique index would refuse. The database computes the index's own expressions for
// those rows, so the check also follows an index that you add or change.

import (
	"context"
	"database/sql"
	"fmt"
	"log/slog"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/table/internal/rows"
	"github.com/lockstep-go/lockstep/table/internal/statement"
	"github.com/lockstep-go/lockstep/table/internal/uniqueindex"
)

// rowsPerUniqueQuery limits the parameters of a statement, for which the driver of SQLite needs quadratic time.
const rowsPerUniqueQuery = 50

// UniqueValue is the entry that one row would have in a unique index.
type UniqueValue struct {
	Row     int    // the position among the given rows
	Field   string // at which a problem belongs
	Entry   string // is equal for two rows that the index would not take together
	IsTaken bool   // by a stored row
	Holder  string // the id of that row, which the user may not see
	IsKey   bool   // the index has no other field, so the field's value names a row
}

// importIndex is a unique index. Its parts and its condition are SQL that uses only the columns, and that of the scope.
type importIndex struct {
	uniqueindex.Index
	columns []rows.Column
	field   string
}

// UniqueValues returns what the rows would add to the table's unique indexes.
func (im *Importer) UniqueValues(ctx context.Context, db statement.Querier, imported []ImportedRow) ([]UniqueValue, error) {
	indexes, err := im.readIndexes(ctx, db)
	if err != nil {
		return nil, fmt.Errorf("read the indexes of %s: %w", im.shape.Def.Name, err)
	}
	var values []UniqueValue
	for _, index := range indexes {
		var positions []int
		for i, row := range imported {
			mayBeNull := func(c rows.Column) bool { return im.IsReference(c.Name) && c.Argument(row.row) == "" } // the write may store NULL for it
			if !slices.ContainsFunc(index.columns, row.lacksValue) && !slices.ContainsFunc(index.columns, mayBeNull) {
				positions = append(positions, i)
			}
		}
		for some := range slices.Chunk(positions, rowsPerUniqueQuery) {
			err := im.uniqueQuery(index, imported, some).Each(ctx, db, "", func(result *sql.Rows) error {
				v, err := index.scan(result, im.shape.ID.KeyType)
				if err == nil {
					values = append(values, v)
				}
				return err
			})
			if err != nil {
				// The index still refuses a row when it is stored.
				slog.WarnContext(ctx, "an import cannot check an index", "table", im.shape.Def.Name, "index", index.Name, "error", err)
				break
			}
		}
	}
	return values, nil
}

// KeyFields returns the fields whose value names at most one stored row.
func (im *Importer) KeyFields(ctx context.Context, db statement.Querier) (fields []string, err error) {
	indexes, err := im.readIndexes(ctx, db)
	for _, index := range indexes {
		if len(index.columns) == 1 && !slices.Contains(fields, index.field) {
			fields = append(fields, index.field)
		}
	}
	return fields, err
}

// lacksValue reports whether a field is wrong, or whether Insert leaves its column to the database.
func (r ImportedRow) lacksValue(c rows.Column) bool {
	return r.HasProblem(c.Name) || c.IsLeftToDatabase(r.row)
}

// readIndexes leaves out an index with a column that the database, Insert or the hook fills, such as the id.
func (im *Importer) readIndexes(ctx context.Context, db statement.Querier) ([]importIndex, error) {
	definitions, err := uniqueindex.Read(ctx, db, im.shape.Def.Name)
	if err != nil {
		return nil, err
	}
	stored, err := rows.ReadStoredColumns(ctx, db, im.shape.Def.Name)
	if err != nil {
		return nil, err
	}
	var indexes []importIndex
	for _, d := range definitions {
		if index, ok := im.withColumns(importIndex{Index: d}, stored); ok {
			indexes = append(indexes, index)
		}
	}
	return indexes, nil
}

// withColumns adds the columns that an index names, and reports whether a row has the values of all of them. The field is that of the last part.
func (im *Importer) withColumns(index importIndex, stored []rows.StoredColumn) (importIndex, bool) {
	written := rows.Keep(im.shape.Written, func(c rows.Column) bool { return !c.IsFile() && !c.HasTagIDs() && c.Field.Tag.Get("form") != "server" })
	for _, word := range index.Words() {
		isNamed := func(name string) bool { return strings.EqualFold(name, word) }
		if !slices.ContainsFunc(stored, func(c rows.StoredColumn) bool { return isNamed(c.Name) }) || isNamed(im.shape.ScopeColumn) {
			continue
		}
		i := slices.IndexFunc(written, func(c rows.Column) bool { return isNamed(c.DB) })
		if i < 0 {
			return index, false
		}
		index.field = written[i].Name
		if !slices.ContainsFunc(index.columns, func(c rows.Column) bool { return c.Name == index.field }) {
			index.columns = append(index.columns, written[i])
		}
	}
	return index, index.field != ""
}

// uniqueQuery computes the entries of the rows at some positions, and looks for each in the table. An entry with NULL equals no other.
func (im *Importer) uniqueQuery(index importIndex, imported []ImportedRow, positions []int) statement.Query {
	var q statement.Query
	var names []string
	var scope []any
	if im.shape.ScopeColumn != "" {
		names, scope = []string{statement.Quote(im.shape.ScopeColumn)}, []any{im.shape.Scope}
	}
	for _, c := range index.columns {
		names = append(names, statement.Quote(c.DB))
	}
	// The first SELECT has no rows. It gives the names and the types of the table's columns to the others.
	table := statement.Quote(im.shape.Def.Name)
	selects := []string{"SELECT 0 AS imported_row, " + strings.Join(names, ", ") + " FROM " + table + " WHERE FALSE"}
	canHaveTwin := false
	for _, position := range positions {
		values := slices.Clone(scope)
		for _, c := range index.columns {
			values = append(values, c.Argument(imported[position].row))
			canHaveTwin = canHaveTwin || c.CanHaveTwin(imported[position].row)
		}
		selects = append(selects, fmt.Sprintf("SELECT %d, %s", position, strings.Trim(q.BindList(values), "()")))
	}
	id := "coalesce(CAST(" + statement.Quote(im.shape.ID.DB) + " AS text), '')"
	holder := "(SELECT " + id + " FROM " + index.Holders() + " LIMIT 1)"
	if index.MissesTwins() && canHaveTwin {
		holder = "coalesce(" + holder + ", (SELECT " + id + " FROM " + index.Twins() + " LIMIT 1))"
	}
	q.Select = "imported_row, " + holder
	for _, name := range index.PartNames() {
		q.Select += ", CAST(" + name + " AS text)"
		q.Where(name + " IS NOT NULL")
	}
	q.From = "(" + index.Entries("imported_row", "("+strings.Join(selects, " UNION ALL ")+")") + ") AS imported_parts"
	return q
}

func (index importIndex) scan(result *sql.Rows, keyType statement.KeyType) (UniqueValue, error) {
	v := UniqueValue{Field: index.field, IsKey: len(index.columns) == 1}
	var holder sql.NullString
	parts := make([]string, len(index.Parts))
	targets := []any{&v.Row, &holder}
	for i := range parts {
		targets = append(targets, &parts[i])
	}
	err := result.Scan(targets...)
	v.IsTaken, v.Holder = holder.Valid, keyType.IDOf(holder.String)
	for i, part := range parts {
		parts[i] = index.Fold(i, part)
	}
	v.Entry = fmt.Sprintf("%s %q %q", index.Name, parts, v.Holder) // twins that are stored already each have their own row
	return v, err
}
