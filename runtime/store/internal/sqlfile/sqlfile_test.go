package sqlfile_test

import (
	"fmt"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/lockstep-go/lockstep/runtime/store/internal/sqlfile"
)

func load(text string, p sqlfile.Placeholders) map[string]string {
	return sqlfile.Load(fstest.MapFS{"sql/cart.sql": {Data: []byte(text)}}, p)
}

func TestArgumentsFollowTheTextOrTheNamedOrder(t *testing.T) {
	const file = `-- name: Find
-- The cart of a customer.
SELECT id FROM carts WHERE owner = @owner AND (@kind = '' OR kind = @kind)

-- name: Rename(id, title)
-- Changes the title. The comment may mention
-- @anything.
UPDATE carts SET title = @title WHERE id = @id

-- name: Borrow
-- Keeps a setting aside.
SET @lockstep_mode = @@SESSION.sql_mode, sql_mode = @mode
`
	for _, c := range []struct {
		database                string
		placeholders            sqlfile.Placeholders
		find, rename, borrowing string
	}{
		{"postgres", sqlfile.Dollar, "owner = $1 AND ($2 = '' OR kind = $2)", "title = $2 WHERE id = $1", "sql_mode = $1"},
		{"sqlite", sqlfile.Numbered, "owner = ?1 AND (?2 = '' OR kind = ?2)", "title = ?2 WHERE id = ?1", "sql_mode = ?"},
		{"mysql", sqlfile.Plain, "owner = ? AND (? = '' OR kind = ?)", "title = ? WHERE id = ?", "sql_mode = ?"},
	} {
		texts := load(file, c.placeholders)
		for name, want := range map[string]string{
			"Find": "SELECT id FROM carts WHERE " + c.find, "Rename": "UPDATE carts SET " + c.rename,
			"Borrow": "SET @lockstep_mode = @@SESSION.sql_mode, " + c.borrowing,
		} {
			if texts[name] != want {
				t.Errorf("%s: %s is %q, want %q", c.database, name, texts[name], want)
			}
		}
	}
}

func TestMistakesInFilesPanic(t *testing.T) {
	for text, want := range map[string]string{
		"SELECT 1":                                   "does not begin with the name",
		"-- name: A\nSELECT 1":                       "has no comment",
		"-- name: A b\n-- One.\nSELECT 1":            "not well formed",
		"-- name: A(x)\n-- One.\nSELECT @y":          "@y is missing in the order",
		"-- name: A(x, y)\n-- One.\nSELECT @y":       "no parameter @x",
		"-- name: A\n-- 1\nB\n-- name: A\n-- 2\nB\n": "same name",
	} {
		func() {
			defer func() {
				if got := fmt.Sprint(recover()); !strings.Contains(got, want) {
					t.Errorf("%q: %s, want %s", text, got, want)
				}
			}()
			load(text, sqlfile.Dollar)
		}()
	}
}
