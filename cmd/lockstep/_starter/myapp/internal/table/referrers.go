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
	Table  string `db:"table_name"`
	From   string `db:"table_sql"`
	Refers string `db:"refers_sql"` // a condition for its row under the alias referrer
}

// These statements find the referrers of the table $1 with the alias $2 in the catalog, which also knows the tables that have no resource.
// If $3 is true, they include the foreign keys that would delete or change their rows.
const (
	sqliteReferrers = `
		SELECT name AS table_name, format('"%w"', name) AS table_sql, group_concat(refers, ' OR ') AS refers_sql FROM (
			SELECT t.name, group_concat(format('%s."%w" = referrer."%w"', $2, coalesce(k."to", c.name), k."from"), ' AND ') AS refers
			FROM sqlite_schema t, pragma_foreign_key_list(t.name) k LEFT JOIN pragma_table_info($1) c ON c.pk = k.seq + 1
			WHERE t.type = 'table' AND lower(k."table") = lower($1) AND ($3 OR k.on_delete IN ('NO ACTION', 'RESTRICT'))
			GROUP BY t.name, k.id)
		GROUP BY 1 ORDER BY 1`
	postgresReferrers = `
		SELECT t.relname AS table_name, t.oid::regclass::text AS table_sql, string_agg(DISTINCT refers, ' OR ') AS refers_sql
		FROM pg_constraint k
		JOIN pg_class t ON t.oid = coalesce(pg_partition_root(k.conrelid), k.conrelid)
		CROSS JOIN LATERAL (
			SELECT string_agg(format('%s.%I = referrer.%I', $2::text, referred.attname, a.attname), ' AND ') AS refers,
				bool_and(has_column_privilege(t.oid, a.attname, 'SELECT')) AS is_readable
			FROM unnest(k.conkey, k.confkey) AS pair (own, other)
			JOIN pg_attribute a ON (a.attrelid, a.attnum) = (k.conrelid, pair.own)
			JOIN pg_attribute referred ON (referred.attrelid, referred.attnum) = (k.confrelid, pair.other)) AS pairs
		WHERE k.confrelid = to_regclass(quote_ident($1)) AND k.conparentid = 0
			AND CASE WHEN k.confdeltype IN ('a', 'r') THEN is_readable ELSE $3 END
		GROUP BY 1, 2 ORDER BY 1`
)

// explainUse returns the message for a delete that a foreign key has refused.
func (r Rows[T]) explainUse(ctx context.Context, tx *sql.Tx, ids []string, refusal error) error {
	if err := r.checkUnused(ctx, tx, ids); err != nil {
		return err
	}
	return r.explain(refusal)
}

// checkUnused returns a message if a row with one of the ids is in use. It names the tables that use the rows, but none of their
// rows, because the user may have no right to see those.
func (r Rows[T]) checkUnused(ctx context.Context, tx *sql.Tx, ids []string) error {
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
		return nil
	}
	return actors.Reject("in_use", "Nothing was deleted, because "+strings.Join(reasons, ", and ")+".")
}

func (r Rows[T]) referrers(ctx context.Context, tx *sql.Tx) ([]referrer, error) {
	refusesCascade := r.isExisting() && !r.def.AllowsCascade
	isPostgres, err := isPostgres(ctx, tx)
	switch {
	case err != nil:
		return nil, err
	case isPostgres:
		return ReadAll[referrer](ctx, tx, postgresReferrers, r.def.Name, r.def.Alias, refusesCascade)
	}
	return ReadAll[referrer](ctx, tx, sqliteReferrers, r.def.Name, r.def.Alias, refusesCascade)
}

// usedBy returns the rows with one of the ids to which a row refers that is not deleted with them.
func (r Rows[T]) usedBy(ctx context.Context, tx *sql.Tx, ids []string, by referrer) ([]T, error) {
	q := r.among(ids)
	refers := "(" + by.Refers + ")"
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
