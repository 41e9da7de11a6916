package table

import (
	"database/sql/driver"
	"strings"

	"golang.org/x/text/unicode/norm"
	"modernc.org/sqlite"
)

// The SQL function fold(text) removes the differences of case and of Unicode's forms. A search calls it in its query, and so also finds
// the rows that other programs write. Greek has two small sigmas, and the Turkish İ would become two characters.

// CreateFold creates fold on PostgreSQL, unless the database has it.
const CreateFold = `
	DO $$ BEGIN
		IF to_regprocedure('fold(text)') IS NULL THEN
			CREATE FUNCTION fold(text) RETURNS text LANGUAGE sql IMMUTABLE PARALLEL SAFE
			RETURN lower(translate(normalize($1), 'Σςİ', 'σσi') COLLATE "und-x-icu");
		END IF;
	END $$`

// init gives fold to all connections of this program to SQLite.
func init() {
	sqlite.MustRegisterDeterministicScalarFunction("fold", 1, func(_ *sqlite.FunctionContext, args []driver.Value) (driver.Value, error) {
		if text, ok := args[0].(string); ok {
			return fold(text), nil
		}
		return args[0], nil
	})
}

func fold(text string) string {
	return strings.ReplaceAll(strings.ToLower(norm.NFC.String(text)), "ς", "σ")
}

// wildcards escapes the characters that LIKE does not take literally.
var wildcards = strings.NewReplacer(`\`, `\\`, `%`, `\%`, `_`, `\_`)

// Search requires each word of a text in one of the columns, which hold text or NULL. It reads rows until it has found enough, so a rare
// word reads all rows.
func (q *Query) Search(text string, columns ...string) {
	all := "coalesce(" + strings.Join(columns, ", '') || ' ' || coalesce(") + ", '')"
	for word := range strings.FieldsSeq(fold(text)) {
		q.Where(`fold(`+all+`) LIKE ? ESCAPE '\'`, "%"+wildcards.Replace(word)+"%")
	}
}
