package table

import (
	"bytes"
	"database/sql/driver"
	"regexp"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
	"modernc.org/sqlite"
)

// Both databases get two SQL functions. They run in the query, so a search also finds the rows that other programs write.
//
//	fold(text)                        removes the differences of case and of Unicode's forms
//	has_words(text, words, sketches)  reports whether fold(text) contains each of the words, which are folded and separated by spaces

// Search requires each word of a text in one of the columns, which hold text or NULL. It reads rows until it has found enough, so a rare
// word reads all rows.
func (q *Query) Search(text string, columns ...string) {
	if words := strings.Join(strings.Fields(fold(text)), " "); words != "" {
		q.isSearch = true
		q.Where("has_words(concat_ws(' ', "+strings.Join(columns, ", ")+"), ?, ?)", words, sketches(words))
	}
}

// needsFold matches all but digits and ASCII letters. It also matches i and k, to which İ and the Kelvin sign fold.
var needsFold = regexp.MustCompile(`[^ 0-9a-hjl-z]+`)

// sketches returns an array of patterns for LIKE, such as {%gr%n%,%tee%} for "grün tee". With them PostgreSQL, whose normalize is slow,
// rejects most rows before it folds them. SQLite ignores them.
func sketches(words string) string {
	return "{%" + strings.ReplaceAll(needsFold.ReplaceAllString(words, "%"), " ", "%,%") + "%}"
}

// CreateFold creates all functions and the collation that this package needs on PostgreSQL.
const CreateFold = createFold + ";" + createSimplify + ";" + createCollation

// createFold creates the functions on PostgreSQL, unless the database has them. The CASE in has_words also hides LIKE from the planner,
// which would expect almost no matches, and therefore read all rows instead of following the index of the order.
//
// All parameters of has_words must have names. If only some have one, pg_dump writes a function that pg_restore cannot read.
const createFold = `
	DO $$ BEGIN
		IF NOT EXISTS (SELECT FROM pg_proc WHERE oid = to_regprocedure('has_words(text, text, text[])') AND '' <> ALL (proargnames)) THEN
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
	sqlite.MustRegisterFunction("has_words", &sqlite.FunctionImpl{NArgs: 3, Deterministic: true, VolatileArgs: true, Scalar: hasWords})
}

// fold also makes the two small sigmas of Greek equal.
func fold(text string) string {
	return strings.ReplaceAll(strings.ToLower(norm.NFC.String(text)), "ς", "σ")
}

// hasWords runs for thousands of rows in each search, so it avoids allocations. It must not keep its arguments, which are SQLite's memory.
func hasWords(_ *sqlite.FunctionContext, args []driver.Value) (driver.Value, error) {
	text, _ := args[0].(string)
	words, _ := args[1].(string)
	folded := foldInto(make([]byte, 256), text)
	for words != "" {
		var word string
		word, words, _ = strings.Cut(words, " ")
		if !bytes.Contains(folded, []byte(word)) {
			return false, nil
		}
	}
	return true, nil
}

// foldInto is fold with a buffer for the result, and a shortcut for ASCII.
func foldInto(buffer []byte, text string) []byte {
	buffer = append(buffer[:0], text...)
	for i, c := range buffer {
		if c >= utf8.RuneSelf {
			return append(buffer[:0], fold(text)...)
		}
		if 'A' <= c && c <= 'Z' {
			buffer[i] += 'a' - 'A'
		}
	}
	return buffer
}
