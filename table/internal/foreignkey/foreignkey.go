// Package foreignkey reads the foreign keys from a database's catalog, which also knows the tables that have no Def, and the columns of a
// newer build. On PostgreSQL, it finds a table by the search path, and the keys that lead to it in all schemas.
package foreignkey

import (
	"context"
	"database/sql"
	"fmt"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/internal/sqldialect"
	"github.com/lockstep-go/lockstep/table/internal/statement"
)

// Key is a foreign key. It has at least one column.
type Key struct {
	Child, Parent string // the table that has the key and the one to which it leads, as SQL needs them
	ChildName     string // without a schema and quotation marks
	Columns       []Column

	Whole, WholeName string // are Child and ChildName, or those of the table whose partition the child is

	RowID     string // the hidden column that identifies a row of Child, or ""
	MayDelete bool   // the application may read and delete the rows of Child

	onDelete string
}

// Column is a column of a key. Its names are spelled as in their tables, and are not quoted.
type Column struct {
	Name, Referred string // in Child and in Parent
	IsNotNull      bool   // it is declared so
	IsClearable    bool   // an UPDATE can set it to NULL
	IsReadable     bool   // by the application, in Whole
}

// These statements return a row for each column of a key. $1 is the name of a parent and $2 that of a child, and NULL stands for any.
// PostgreSQL copies a key to each partition. Such a copy counts only if the caller names its table. A privilege is NULL for a table
// that has just been dropped. CROSS JOIN keeps SQLite from reading the keys again for each table and column.
const (
	onSQLite = `
		SELECT t.name || ' ' || k.id, format('"%w"', t.name), t.name, format('"%w"', t.name), t.name, format('"%w"', parent.name),
			k.on_delete, iif(t.wr, '', '_rowid_'), TRUE,
			c.name, coalesce(referred.name, k."to", ''), c."notnull", NOT (c."notnull" OR c.pk OR c.hidden), TRUE
		FROM pragma_table_list t CROSS JOIN pragma_foreign_key_list(t.name) k
		CROSS JOIN sqlite_schema parent ON parent.type = 'table' AND parent.name = k."table" COLLATE NOCASE
		CROSS JOIN pragma_table_xinfo(t.name) c ON c.name = k."from" COLLATE NOCASE
		LEFT JOIN pragma_table_xinfo(k."table") referred ON coalesce(referred.name = k."to" COLLATE NOCASE, referred.pk = k.seq + 1)
		WHERE t.schema = 'main' AND t.type = 'table' AND k."table" COLLATE NOCASE = coalesce($1, k."table")
			AND t.name COLLATE NOCASE = coalesce($2, t.name)
		ORDER BY 1, k.seq`
	onPostgres = `
		SELECT k.oid::text, child.oid::regclass::text, child.relname, whole.oid::regclass::text, whole.relname, k.confrelid::regclass::text,
			CASE k.confdeltype WHEN 'c' THEN 'CASCADE' WHEN 'a' THEN 'NO ACTION' WHEN 'r' THEN 'RESTRICT' ELSE 'SET' END,
			'ctid', (has_table_privilege(child.oid, 'SELECT') AND has_table_privilege(child.oid, 'DELETE')) IS TRUE,
			c.attname, referred.attname, c.attnotnull, NOT c.attnotnull AND c.attgenerated = '',
			has_column_privilege(whole.oid, c.attname, 'SELECT') IS TRUE
		FROM pg_constraint k
		JOIN pg_class child ON child.oid = k.conrelid
		JOIN pg_class whole ON whole.oid = coalesce(pg_partition_root(k.conrelid), k.conrelid)
		CROSS JOIN unnest(k.conkey, k.confkey) AS pair (own, other)
		JOIN pg_attribute c ON (c.attrelid, c.attnum) = (k.conrelid, pair.own)
		JOIN pg_attribute referred ON (referred.attrelid, referred.attnum) = (k.confrelid, pair.other)
		WHERE k.contype = 'f' AND ($1::text IS NULL OR k.confrelid = to_regclass(quote_ident($1)))
			AND ($2::text IS NULL AND k.conparentid = 0 OR k.conrelid = to_regclass(quote_ident($2)))
		ORDER BY 1, c.attnum`
)

// All returns the keys of all tables.
func All(ctx context.Context, db statement.Querier) ([]*Key, error) { return read(ctx, db, nil, nil) }

// To returns the keys that lead to a table.
func To(ctx context.Context, db statement.Querier, parent string) ([]*Key, error) {
	return read(ctx, db, parent, nil)
}

// From returns the keys that a table has.
func From(ctx context.Context, db statement.Querier, child string) ([]*Key, error) {
	return read(ctx, db, nil, child)
}

func read(ctx context.Context, db statement.Querier, parent, child any) ([]*Key, error) {
	dialect, err := sqldialect.Of(ctx, db)
	if err != nil {
		return nil, err
	}
	var keys []*Key
	byID := map[string]*Key{}
	err = statement.Each(ctx, db, dialect.Choose(onSQLite, onPostgres), []any{parent, child}, func(rows *sql.Rows) error {
		var id string
		var k Key
		var c Column
		err := rows.Scan(&id, &k.Child, &k.ChildName, &k.Whole, &k.WholeName, &k.Parent, &k.onDelete, &k.RowID, &k.MayDelete,
			&c.Name, &c.Referred, &c.IsNotNull, &c.IsClearable, &c.IsReadable)
		if byID[id] == nil {
			byID[id], keys = &k, append(keys, &k)
		}
		byID[id].Columns = append(byID[id].Columns, c)
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("read the foreign keys: %w", err)
	}
	return keys, nil
}

// Cascades reports whether the deletion of a row deletes those that refer to it.
func (k *Key) Cascades() bool { return k.onDelete == "CASCADE" }

// Restricts reports whether the key keeps a row from being deleted while another refers to it.
func (k *Key) Restricts() bool { return k.onDelete == "NO ACTION" || k.onDelete == "RESTRICT" }

// LeadsToID reports whether the key has one column, which refers to the column id.
func (k *Key) LeadsToID() bool { return len(k.Columns) == 1 && k.Columns[0].Referred == "id" }

// IsReadable reports whether the application may read all columns of the key.
func (k *Key) IsReadable() bool {
	return !slices.ContainsFunc(k.Columns, func(c Column) bool { return !c.IsReadable })
}

// Has reports whether a column of Child is a part of the key.
func (k *Key) Has(column string) bool {
	return slices.ContainsFunc(k.Columns, func(c Column) bool { return c.Name == column })
}

// Join returns the condition that a row of the child refers to a row of the parent. It gets the names or aliases of both in the statement.
func (k *Key) Join(child, parent string) string {
	var pairs []string
	for _, c := range k.Columns {
		pairs = append(pairs, parent+"."+statement.Quote(c.Referred)+" = "+child+"."+statement.Quote(c.Name))
	}
	return strings.Join(pairs, " AND ")
}

// RefersTo returns the condition that a row of the child refers to one of the parent's rows with a condition. Both can be the same table.
func (k *Key) RefersTo(condition string) string {
	var own, referred []string
	for _, c := range k.Columns {
		own, referred = append(own, statement.Quote(c.Name)), append(referred, statement.Quote(c.Referred))
	}
	return "(" + strings.Join(own, ", ") + ") IN (SELECT " + strings.Join(referred, ", ") + " FROM " + k.Parent + " WHERE " + condition + ")"
}
