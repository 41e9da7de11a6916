package field

import (
	"slices"
	"strings"
	"testing"
)

// tables returns the sorted names of the store's tables.
func (b *base) tables(t *testing.T) []string {
	query := map[string]string{
		"sqlite":   `SELECT name FROM sqlite_schema WHERE type = 'table' AND name LIKE 'lockstep%' ORDER BY name`,
		"postgres": `SELECT tablename FROM pg_catalog.pg_tables WHERE schemaname = 'public' ORDER BY tablename`,
		"mysql":    `SELECT table_name FROM information_schema.tables WHERE table_schema = database() ORDER BY table_name`,
	}[b.name]
	return strings.Fields(b.text(t, query))
}

// catalogue returns the database's description of the store's tables, columns and indexes.
func catalogue(t *testing.T, b *base) string {
	t.Helper()
	switch b.name {
	case "sqlite":
		return b.text(t, `SELECT m.name || ' ' || c.name || ' ' || c.type || ' ' || c."notnull" || ' ' || coalesce(c.dflt_value, '') || ' ' || c.pk
				FROM sqlite_schema m, pragma_table_info(m.name) c WHERE m.name LIKE 'lockstep%' AND m.type = 'table' ORDER BY 1`) + "\n" +
			b.text(t, `SELECT m.tbl_name || ' ' || m.name || ' ' || coalesce(m.sql, '') FROM sqlite_schema m WHERE m.type = 'index' ORDER BY 1`)
	case "mysql":
		return b.text(t, `SELECT concat_ws(' ', table_name, column_name, column_type, is_nullable, coalesce(column_default, ''), coalesce(collation_name, ''))
				FROM information_schema.columns WHERE table_schema = database() ORDER BY 1`) + "\n" +
			b.text(t, `SELECT concat_ws(' ', table_name, index_name, seq_in_index, column_name, non_unique)
				FROM information_schema.statistics WHERE table_schema = database() ORDER BY 1`)
	}
	return b.text(t, `SELECT concat_ws(' ', table_name, column_name, data_type, is_nullable, coalesce(column_default, ''), coalesce(collation_name, ''), is_identity)
			FROM information_schema.columns WHERE table_schema = 'public' ORDER BY 1`) + "\n" +
		b.text(t, `SELECT indexdef FROM pg_catalog.pg_indexes WHERE schemaname = 'public' ORDER BY 1`)
}

// difference returns the lines that only one of two texts has.
func difference(a, b string) string {
	left, right := strings.Split(a, "\n"), strings.Split(b, "\n")
	var all []string
	for _, line := range left {
		if !slices.Contains(right, line) {
			all = append(all, "now only:    "+line)
		}
	}
	for _, line := range right {
		if !slices.Contains(left, line) {
			all = append(all, "before only: "+line)
		}
	}
	return strings.Join(all, "\n")
}
