package generate

import (
	"database/sql"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
)

// A delete looks up the rows that refer to the deleted one. Without statistics, SQLite may do that with any index that begins with one
// of the key's columns, and so read all rows of a team.
func TestEachForeignKeyAndEachTabHasItsIndex(t *testing.T) {
	f := newFolder(t)
	f.generate("--shared countries name:string")
	for flag, prefix := range map[string]string{"": "own_", "--admin": "all_", "--team": "our_"} {
		f.generate(fmt.Sprintf("%s --page %scustomers name:string", flag, prefix))
		f.generate(fmt.Sprintf("%s --page --under customer --under parent %sbills name:string:unique paid:bool scan:file %[3]s "+
			"customer:references:%[2]scustomers payer:references:%[2]scustomers parent:references:%[2]sbills? country:references "+
			"lines.payer:references:%[2]scustomers lines.country:references", flag, prefix, textIf(flag != "", "user:references")))
	}
	db, err := sql.Open("sqlite", ":memory:")
	must(t, err)
	defer func() { must(t, db.Close()) }()
	db.SetMaxOpenConns(1)
	files := f.files()
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if strings.HasPrefix(name, "migrations/") {
			_, err := db.Exec(files[name])
			must(t, err)
		}
	}
	const keys = `
		SELECT t.name || ' ' || group_concat(k."from", ' ' ORDER BY k.seq) FROM sqlite_schema t, pragma_foreign_key_list(t.name) k
		WHERE t.type = 'table' AND (t.name LIKE '%bill%' OR t.name LIKE '%customers') GROUP BY t.name, k.id`
	for _, key := range lastColumn(t, db, keys) {
		names := strings.Fields(key)
		wantPlan(t, db, "SELECT 1 FROM "+names[0]+" WHERE "+strings.Join(names[1:], " = 'x' AND ")+" = 'x'", names[len(names)-1])
	}
	for table, scope := range map[string]string{"own_bills": "owner = 'x'", "all_bills": "TRUE", "our_bills": "team_id = 'x'"} {
		wantPlan(t, db, "SELECT * FROM "+table+" WHERE "+scope+" ORDER BY created DESC, id DESC", "")
		for _, column := range []string{"customer_id", "parent_id"} { // as table.Query.Refers writes it
			wantPlan(t, db, "SELECT * FROM "+table+" WHERE ("+scope+") IS TRUE AND "+column+" IN ('x') ORDER BY created DESC, id DESC", column)
		}
	}
}

// wantPlan checks that an index serves a query's order, and its condition on a column unless that is "".
func wantPlan(t *testing.T, db *sql.DB, query, column string) {
	t.Helper()
	plan := strings.Join(lastColumn(t, db, "EXPLAIN QUERY PLAN "+query), "; ")
	if strings.Contains(plan, "B-TREE") || column != "" && !strings.Contains(plan, column+"=?") {
		t.Errorf("%s: %s", query, plan)
	}
}

func lastColumn(t *testing.T, db *sql.DB, query string) (texts []string) {
	rows, err := db.Query(query)
	must(t, err)
	defer func() { must(t, rows.Close()) }()
	columns, err := rows.Columns()
	must(t, err)
	for rows.Next() {
		var text string // each column overwrites it
		must(t, rows.Scan(slices.Repeat([]any{&text}, len(columns))...))
		texts = append(texts, text)
	}
	must(t, rows.Err())
	return texts
}
