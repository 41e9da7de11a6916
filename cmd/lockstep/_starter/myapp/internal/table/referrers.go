package table

import (
	"context"
	"database/sql"
	"fmt"
	"strings"

	"github.com/lockstep-go/lockstep/actors"

	"example.com/myapp/internal/ui"
)

// maxNamedRows limits the rows that a message names for one table.
const maxNamedRows = 3

// referrer is a table whose foreign keys keep rows from being deleted.
type referrer struct {
	Table   string `db:"table_name"`
	From    string `db:"table_sql"`
	Columns string `db:"columns_sql"` // with commas between them
}

// These statements find the referrers of the table $1 with the key $2 in the catalog, which also knows the tables that have no resource.
const (
	sqliteReferrers = `
		SELECT t.name AS table_name, format('"%w"', t.name) AS table_sql, group_concat(format('"%w"', k."from")) AS columns_sql
		FROM sqlite_schema t, pragma_foreign_key_list(t.name) k
		WHERE t.type = 'table' AND lower(k."table") = lower($1) AND lower(coalesce(k."to", $2)) = lower($2)
			AND k.on_delete IN ('NO ACTION', 'RESTRICT')
		GROUP BY 1 ORDER BY 1`
	postgresReferrers = `
		SELECT t.relname AS table_name, t.oid::regclass::text AS table_sql, string_agg(DISTINCT quote_ident(a.attname), ',') AS columns_sql
		FROM pg_constraint k
		JOIN pg_class t ON t.oid = coalesce(pg_partition_root(k.conrelid), k.conrelid)
		JOIN pg_attribute id ON id.attrelid = k.confrelid AND id.attname = $2
		JOIN pg_attribute a ON a.attrelid = k.conrelid AND a.attnum = k.conkey[array_position(k.confkey, id.attnum)]
		WHERE k.confrelid = to_regclass(quote_ident($1)) AND k.confdeltype IN ('a', 'r') AND k.conparentid = 0
			AND has_column_privilege(t.oid, a.attname, 'SELECT')
		GROUP BY 1, 2 ORDER BY 1`
)

// explainUse returns the message for a delete that a foreign key has refused. It names the tables that use the rows, but none of their
// rows, because the user may have no right to see those.
func (r Rows[T]) explainUse(ctx context.Context, tx *sql.Tx, ids []string, refusal error) error {
	referrers, err := r.referrers(ctx, tx)
	if err != nil {
		return err
	}
	var reasons []string
	for _, by := range referrers {
		used, err := r.usedBy(ctx, tx, ids, by)
		if err != nil {
			return err
		}
		if len(used) > 0 {
			reasons = append(reasons, r.describeUse(used, ui.LabelOf(by.Table)))
		}
	}
	if len(reasons) == 0 {
		return r.explain(refusal)
	}
	return actors.Reject("in_use", "Nothing was deleted, because "+strings.Join(reasons, ", and ")+".")
}

func (r Rows[T]) referrers(ctx context.Context, tx *sql.Tx) ([]referrer, error) {
	isPostgres, err := isPostgres(ctx, tx)
	switch {
	case err != nil:
		return nil, err
	case isPostgres:
		return ReadAll[referrer](ctx, tx, postgresReferrers, r.def.Name, r.id.db)
	}
	return ReadAll[referrer](ctx, tx, sqliteReferrers, r.def.Name, r.id.db)
}

// usedBy returns the rows with one of the ids to which a row refers that is not deleted with them.
func (r Rows[T]) usedBy(ctx context.Context, tx *sql.Tx, ids []string, by referrer) ([]T, error) {
	q := r.among(ids)
	refers := "(" + strings.ReplaceAll(by.Columns, ",", " = "+q.id+" OR ") + " = " + q.id + ")"
	if by.Table == r.def.Name {
		refers += " AND " + r.id.sql("referrer") + " NOT IN " + q.bindIDs(r.def.Key, ids)
	}
	q.Where("EXISTS (SELECT 1 FROM " + by.From + " AS referrer WHERE " + refers + ")")
	q.order = r.orderBy("")
	return readSome(ctx, tx, q, 0, len(ids), r.Scan)
}

func (l *layout[T]) describeUse(used []T, place string) string {
	var names []string
	for _, row := range used[:min(len(used), maxNamedRows)] {
		names = append(names, "“"+l.Title(row)+"”")
	}
	if len(used) > maxNamedRows {
		names = append(names, fmt.Sprintf("%d more", len(used)-maxNamedRows))
	}
	if len(names) == 1 {
		return fmt.Sprintf("%s is still used in %s", names[0], place)
	}
	last := len(names) - 1
	return fmt.Sprintf("%s and %s are still used in %s", strings.Join(names[:last], ", "), names[last], place)
}
