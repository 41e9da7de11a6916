package table

import (
	"database/sql/driver"
	"strings"

	"modernc.org/sqlite"
)

// simplifySQL is the name of the SQL function that returns the same as simplify.
const simplifySQL = "search_form"

const createSimplify = `
	DO $$ BEGIN
		IF to_regprocedure('search_form(text)') IS NULL THEN
			CREATE FUNCTION search_form(text) RETURNS text LANGUAGE sql IMMUTABLE PARALLEL SAFE RETURN fold($1);
		END IF;
	END $$`

func init() {
	sqlite.MustRegisterDeterministicScalarFunction(simplifySQL, 1, func(_ *sqlite.FunctionContext, args []driver.Value) (driver.Value, error) {
		if text, ok := args[0].(string); ok {
			return simplify(text), nil
		}
		return args[0], nil
	})
}

// simplify removes the differences that a search ignores.
func simplify(text string) string {
	return fold(text)
}

// matcher returns a function that reports whether Query.Search would find a text.
func matcher(search string) func(text string) bool {
	words := strings.Fields(simplify(search))
	return func(text string) bool {
		text = simplify(text)
		for _, word := range words {
			if !strings.Contains(text, word) {
				return false
			}
		}
		return true
	}
}
