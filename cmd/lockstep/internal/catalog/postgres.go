package catalog

import (
	"context"
	"database/sql"
	"errors"
	"strings"

	"github.com/jackc/pgx/v5/pgtype"
	"github.com/jackc/pgx/v5/stdlib"

	"github.com/lockstep-go/lockstep/internal/pgaddress"
)

const (
	postgresVisible = `WITH RECURSIVE visible AS (
		SELECT oid, relname, relnamespace, CASE
			WHEN relispartition THEN 'a partition of ' || pg_partition_root(oid)::text
			WHEN relkind = 'v' THEN 'a view'
			WHEN relkind = 'm' THEN 'a materialized view'
			WHEN relkind = 'f' THEN 'a foreign table'
			ELSE '' END AS other
		FROM pg_class
		WHERE relkind IN ('r', 'p', 'v', 'm', 'f') AND pg_table_is_visible(oid) AND relnamespace <> 'pg_catalog'::regnamespace)`
	postgresTables = postgresVisible + `
		SELECT relname, other, nspname <> current_schema() FROM visible JOIN pg_namespace n ON n.oid = relnamespace ORDER BY relname`

	// Of two tables with one name, that of the earlier schema comes last.
	postgresLaterTables = `
		SELECT tablename, schemaname FROM pg_tables WHERE array_position(current_schemas(false), schemaname) > 1
		ORDER BY array_position(current_schemas(false), schemaname) DESC`
	postgresFunctions = `
		SELECT proname FROM pg_proc JOIN pg_namespace n ON n.oid = pronamespace WHERE nspname = current_schema()
		UNION SELECT collname FROM pg_collation JOIN pg_namespace n ON n.oid = collnamespace WHERE nspname = current_schema()`

	// typed follows each domain to its base type.
	postgresColumns = postgresVisible + `, typed AS (
			SELECT a.attrelid, a.attnum, a.atttypid AS type, a.atttypmod AS size, a.attnotnull AS is_not_null,
				pg_get_expr(d.adbin, d.adrelid) COLLATE "C" AS fallback, '{}'::oid[] AS domains
			FROM pg_attribute a
			JOIN visible ON visible.oid = a.attrelid AND other = ''
			LEFT JOIN pg_attrdef d ON (d.adrelid, d.adnum) = (a.attrelid, a.attnum)
			WHERE a.attnum > 0 AND NOT a.attisdropped
		UNION ALL
			SELECT attrelid, attnum, t.typbasetype, t.typtypmod, is_not_null OR t.typnotnull, coalesce(fallback, t.typdefault), domains || t.oid
			FROM typed JOIN pg_type t ON t.oid = typed.type AND t.typtype = 'd')
		SELECT relname, a.attname, format_type(type, size), is_not_null, coalesce(fallback, ''), a.attgenerated <> '',
			a.attidentity <> '' OR coalesce(fallback LIKE 'nextval(%', false),
			EXISTS (SELECT FROM pg_constraint WHERE conrelid = attrelid AND contype = 'p' AND attnum = ANY (conkey)),
			EXISTS (SELECT FROM pg_index
				WHERE indrelid = attrelid AND indisunique AND indisvalid AND indnkeyatts = 1 AND indkey[0] = attnum AND indpred IS NULL),
			ARRAY(SELECT enumlabel::text FROM pg_enum WHERE enumtypid = type ORDER BY enumsortorder),
			ARRAY(SELECT conname::text FROM pg_constraint
					WHERE contype = 'c' AND (conrelid = attrelid AND conkey = ARRAY[attnum] OR contypid = ANY (domains))
				UNION SELECT i.relname::text FROM pg_index JOIN pg_class i ON i.oid = indexrelid
					WHERE indrelid = attrelid AND indisunique AND indnkeyatts = 1 AND (indkey[0] = attnum OR indkey[0] = 0 AND indpred IS NULL
						AND ARRAY[attnum::int] = ARRAY(SELECT DISTINCT refobjsubid FROM pg_depend WHERE objid = indexrelid AND refobjsubid > 0))
				ORDER BY 1)
		FROM typed JOIN pg_attribute a USING (attrelid, attnum) JOIN visible ON visible.oid = attrelid
		WHERE (SELECT typtype FROM pg_type WHERE oid = type) <> 'd'
		ORDER BY relname, attnum`

	postgresReferences = postgresVisible + `
		SELECT t.relname, a.attname, other_table.relname, other_column.attname
		FROM pg_constraint k
		JOIN visible t ON t.oid = k.conrelid
		JOIN visible other_table ON other_table.oid = k.confrelid
		JOIN pg_attribute a ON a.attrelid = k.conrelid AND ARRAY[a.attnum] = k.conkey
		JOIN pg_attribute other_column ON other_column.attrelid = k.confrelid AND ARRAY[other_column.attnum] = k.confkey
		WHERE k.contype = 'f' AND k.conparentid = 0 ORDER BY k.conname`
)

func openPostgres(ctx context.Context, address string) (*sql.DB, error) {
	cfg, err := pgaddress.Parse(address)
	if err != nil {
		return nil, err
	}
	db := stdlib.OpenDB(*cfg.ConnConfig)
	if err := db.PingContext(ctx); err != nil {
		return nil, errors.Join(pgaddress.HidePassword(err, address, cfg), db.Close())
	}
	return db, nil
}

func (d *Database) readPostgres(ctx context.Context, db *sql.DB) error {
	var table, column, other, otherColumn string
	var isLater bool
	err := forEach(ctx, db, postgresTables, []any{&table, &other, &isLater}, func() {
		d.Tables = append(d.Tables, &Table{Name: table, Other: other, IsInLaterSchema: isLater})
	})
	if err != nil {
		return err
	}
	if err := d.readSchemas(ctx, db); err != nil {
		return err
	}
	var c Column
	var isInKey bool
	arrays := pgtype.NewMap()
	targets := []any{
		&table, &c.Name, &c.Declared, &c.IsNotNull, &c.Default, &c.IsComputed, &c.IsCounter, &isInKey, &c.IsUnique,
		arrays.SQLScanner(&c.Values), arrays.SQLScanner(&c.Constraints),
	}
	err = forEach(ctx, db, postgresColumns, targets, func() {
		t := d.Table(table)
		if t == nil { // it was created a moment ago
			return
		}
		added := t.add(c, postgresType)
		added.IsPadded = added.Type == Text && strings.HasPrefix(added.Declared, "character(")
		if len(added.Values) > 0 {
			added.Type = Enum
		}
		if isInKey {
			t.PrimaryKey = append(t.PrimaryKey, added)
		}
	})
	if err != nil {
		return err
	}
	return forEach(ctx, db, postgresReferences, []any{&table, &column, &other, &otherColumn}, func() {
		d.addReference(table, column, other, otherColumn)
	})
}

func (d *Database) readSchemas(ctx context.Context, db *sql.DB) error {
	var name, schema string
	d.LaterSchemas = map[string]string{}
	if err := forEach(ctx, db, postgresLaterTables, []any{&name, &schema}, func() { d.LaterSchemas[name] = schema }); err != nil {
		return err
	}
	return forEach(ctx, db, postgresFunctions, []any{&name}, func() { d.Functions = append(d.Functions, name) })
}

func postgresType(name string) (Type, int) {
	switch name {
	case "text", "character varying", "character", "citext":
		return Text, 0
	case "smallint":
		return Integer, 16
	case "integer":
		return Integer, 32
	case "bigint":
		return Integer, 64
	case "numeric":
		return Decimal, 0
	case "real":
		return Float, 32
	case "double precision":
		return Float, 64
	case "boolean":
		return Bool, 0
	case "date":
		return Date, 0
	case "timestamp without time zone":
		return DateTime, 0
	case "timestamp with time zone":
		return Instant, 0
	case "uuid":
		return UUID, 0
	case "bytea", "tsvector", "vector", "geometry", "geography":
		return Opaque, 0
	}
	return Other, 0
}
