package table_test

import (
	"database/sql"
	"testing"
)

// SQLite would give a mark without a value that of another parameter, such as the row's id.
func TestMarksAndValuesMustAgree(t *testing.T) {
	withShop(t, func(t *testing.T, s shop) {
		s.addCategories()
		rows := s.categories.In("acme")
		set := func(assignments string, values ...any) error {
			return s.transact(func(tx *sql.Tx) error {
				_, err := rows.Set(t.Context(), tx, []string{"tea"}, assignments, values...)
				return err
			})
		}
		wantPart(t, "a missing value", set(`name = ?`), "has 1 ? for 0 values")
		must(t, set(`name = 'Why? $1 ' /* ? */ || ? -- isn't it?`, "So"))
		want(t, "marks in a text and in comments", s.text(`SELECT name FROM categories WHERE id = 'tea'`), "Why? $1 So")

		q := rows.Select()
		q.Where(`c.name = $1`, "Jam")
		q.Where(`c.name <> ?`, "Tea")
		_, err := q.All(t.Context(), s.DB)
		wantPart(t, "a numbered parameter", err, "write ? for each value")
	})
}
