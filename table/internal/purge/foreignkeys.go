package purge

import (
	"context"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/table/internal/rows"
	"github.com/lockstep-go/lockstep/table/internal/statement"
)

// foreignKey is a foreign key, with one entry for each of its columns. Each entry repeats what holds for the whole key.
type foreignKey []keyColumn

// keyColumn has its names as SQL needs them.
type keyColumn struct {
	Key        string `db:"key_id"`
	Child      string `db:"child"` // the table that has the key
	Parent     string `db:"parent"`
	OnDelete   string `db:"on_delete"`
	RowID      string `db:"row_id"` // the hidden column that identifies a row of Child, or ""
	Name       string `db:"column_name"`
	Referred   string `db:"referred"` // the column of Parent
	IsNullable bool   `db:"is_nullable"`
}

const (
	sqliteKeyColumns = `
		SELECT t.name || ' ' || k.id AS key_id, format('"%w"', t.name) AS child, format('"%w"', parent.name) AS parent, k.on_delete,
			iif(t.wr, '', '_rowid_') AS row_id, format('"%w"', c.name) AS column_name,
			format('"%w"', coalesce(k."to", referred.name)) AS referred, NOT (c."notnull" OR c.pk OR c.hidden) AS is_nullable
		FROM pragma_table_list t, pragma_foreign_key_list(t.name) k
		JOIN sqlite_schema parent ON parent.type = 'table' AND parent.name = k."table" COLLATE NOCASE
		JOIN pragma_table_xinfo(t.name) c ON c.name = k."from" COLLATE NOCASE
		LEFT JOIN pragma_table_info(k."table") referred ON referred.pk = k.seq + 1
		WHERE t.type = 'table' ORDER BY 1, k.seq`
	postgresKeyColumns = `
		SELECT k.oid::text AS key_id, k.conrelid::regclass::text AS child, k.confrelid::regclass::text AS parent,
			CASE k.confdeltype WHEN 'c' THEN 'CASCADE' WHEN 'a' THEN 'NO ACTION' WHEN 'r' THEN 'RESTRICT' ELSE 'SET' END AS on_delete,
			'ctid' AS row_id, quote_ident(c.attname) AS column_name, quote_ident(referred.attname) AS referred,
			NOT c.attnotnull AND c.attgenerated = '' AS is_nullable
		FROM pg_constraint k
		CROSS JOIN unnest(k.conkey, k.confkey) AS pair (own, other)
		JOIN pg_attribute c ON (c.attrelid, c.attnum) = (k.conrelid, pair.own)
		JOIN pg_attribute referred ON (referred.attrelid, referred.attnum) = (k.confrelid, pair.other)
		WHERE k.contype = 'f' AND k.conparentid = 0 AND has_table_privilege(k.conrelid, 'SELECT') AND has_table_privilege(k.conrelid, 'DELETE')
		ORDER BY 1, c.attnum`
)

// readForeignKeys returns the foreign keys of all tables from which the application may delete, also of those that have no Def.
func readForeignKeys(ctx context.Context, db statement.Querier) ([]foreignKey, error) {
	read, err := statement.ByDatabase(ctx, db, sqliteKeyColumns, postgresKeyColumns)
	if err != nil {
		return nil, err
	}
	columns, err := rows.ReadAll[keyColumn](ctx, db, read)
	var keys []foreignKey
	for i, c := range columns {
		if i == 0 || c.Key != columns[i-1].Key {
			keys = append(keys, nil)
		}
		keys[len(keys)-1] = append(keys[len(keys)-1], c)
	}
	return keys, err
}

func (k foreignKey) child() string  { return k[0].Child }
func (k foreignKey) parent() string { return k[0].Parent }
func (k foreignKey) cascades() bool { return k[0].OnDelete == "CASCADE" }

// restricts reports whether the key keeps a row from being deleted while another refers to it.
func (k foreignKey) restricts() bool {
	return k[0].OnDelete == "NO ACTION" || k[0].OnDelete == "RESTRICT"
}

func (k foreignKey) has(column string) bool {
	return slices.ContainsFunc(k, func(c keyColumn) bool { return c.Name == column })
}

// join returns the condition that a row of the child refers to a row of the parent.
func (k foreignKey) join() string {
	var pairs []string
	for _, c := range k {
		pairs = append(pairs, c.Parent+"."+c.Referred+" = "+c.Child+"."+c.Name)
	}
	return strings.Join(pairs, " AND ")
}

// refersTo returns the condition that a row of the child refers to one of the parent's rows with a condition. Both can be the same table.
func (k foreignKey) refersTo(condition string) string {
	var own, referred []string
	for _, c := range k {
		own, referred = append(own, c.Name), append(referred, c.Referred)
	}
	return "(" + strings.Join(own, ", ") + ") IN (SELECT " + strings.Join(referred, ", ") + " FROM " + k.parent() + " WHERE " + condition + ")"
}
