package search

import (
	"database/sql/driver"
	"strings"

	"golang.org/x/text/unicode/norm"
	"modernc.org/sqlite"
)

// Both databases get two SQL functions that Where does not use. Their results must not change, because the indexes and the code of
// applications of release 0.5 depend on them.
//
//	fold(text)                        removes the differences of case and of Unicode's forms
//	has_words(text, words, sketches)  reports whether fold(text) contains each of the words, which are folded and separated by spaces

// createFold creates the functions on PostgreSQL, unless the database has them. The CASE in has_words also hides LIKE from the planner,
// which would expect almost no matches, and therefore read all rows instead of following the index of the order.
//
// All parameters of has_words must have names. If only some have one, pg_dump writes a function that pg_restore cannot read.
//
// A function fold without has_words is another program's, and stays.
const createFold = `
	DO $$ BEGIN
		IF NOT EXISTS (SELECT FROM pg_proc WHERE oid = to_regprocedure('has_words(text, text, text[])') AND '' <> ALL (proargnames))
			AND (to_regprocedure(quote_ident(current_schema()) || '.fold(text)') IS NULL OR to_regprocedure('has_words(text, text, text[])') IS NOT NULL)
		THEN
			CREATE OR REPLACE FUNCTION fold(text) RETURNS text LANGUAGE sql IMMUTABLE PARALLEL SAFE
			RETURN CASE WHEN length($1) = octet_length($1) THEN lower($1 COLLATE "C")
				ELSE replace(lower(replace(normalize($1), 'İ', 'i') COLLATE "und-x-icu"), 'ς', 'σ') COLLATE "C" END;

			CREATE OR REPLACE FUNCTION has_words(haystack text, words text, sketches text[]) RETURNS boolean LANGUAGE sql IMMUTABLE PARALLEL SAFE
			RETURN CASE WHEN lower(haystack COLLATE "C") LIKE ALL (sketches)
				THEN fold(haystack) LIKE ALL (string_to_array('%' || replace(regexp_replace(words, '[\\%_]', '\\\&', 'g'), ' ', '% %') || '%', ' '))
				ELSE false END;
		END IF;
	END $$`

// init gives the functions to all connections of this program to SQLite.
func init() {
	sqlite.MustRegisterDeterministicScalarFunction("fold", 1, func(_ *sqlite.FunctionContext, args []driver.Value) (driver.Value, error) {
		if text, ok := args[0].(string); ok {
			return fold(text), nil
		}
		return args[0], nil
	})
	sqlite.MustRegisterDeterministicScalarFunction("has_words", 3, hasWords)
}

// fold also makes the two small sigmas of Greek equal.
func fold(text string) string {
	return strings.ReplaceAll(strings.ToLower(norm.NFC.String(text)), "ς", "σ")
}

func hasWords(_ *sqlite.FunctionContext, args []driver.Value) (driver.Value, error) {
	text, _ := args[0].(string)
	words, _ := args[1].(string)
	return containsAll(fold(text), strings.Split(words, " ")), nil
}
