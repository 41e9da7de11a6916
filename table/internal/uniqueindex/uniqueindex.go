// Package uniqueindex reads the unique indexes of a table, and finds the rows that one would hold to be equal if SQLite knew the case
// of all letters.
package uniqueindex

import (
	"context"
	"database/sql"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/lockstep-go/lockstep/internal/sqldialect"
	"github.com/lockstep-go/lockstep/table/internal/statement"
)

// These statements return each unique index of the table $1, with its parts in parentheses and then its condition.
const (
	sqliteIndexes = `
		SELECT i.name, coalesce(s.sql, (SELECT '(' || group_concat(format('"%w"', name)) || ')' FROM pragma_index_info(i.name))) AS definition
		FROM pragma_index_list($1) i LEFT JOIN sqlite_schema s ON s.name = i.name AND s.type = 'index'
		WHERE i."unique" ORDER BY 1`
	postgresIndexes = `
		SELECT indexrelid::regclass::text AS name,
			(SELECT '(' || string_agg(pg_get_indexdef(indexrelid, n, true), ',' ORDER BY n) || ')' FROM generate_series(1, indnkeyatts) n)
			|| coalesce(' WHERE ' || pg_get_expr(indpred, indrelid), '') AS definition
		FROM pg_index WHERE indrelid = to_regclass(quote_ident($1)) AND indisunique ORDER BY 1`
)

var (
	// indexTokens matches a comment, a text, a quoted name, a word, or any other character.
	indexTokens    = regexp.MustCompile("(?s)--[^\n]*|/\\*.*?\\*/|'(?:[^']|'')*'|\"(?:[^\"]|\"\")*\"|`[^`]*`|\\[[^\\]]*\\]|[\\pL\\pN_$]+|.")
	indexDirection = regexp.MustCompile(`(?i)\s+(?:asc|desc)\s*$`)
)

// Index is a unique index. Its parts and its condition are SQL that names the columns without their table.
type Index struct {
	Name      string
	Parts     []string
	Condition string

	table    string // in quotation marks
	onSQLite bool
}

// Read returns the unique indexes of a table, in the order of their names.
func Read(ctx context.Context, db statement.Querier, table string) (indexes []Index, err error) {
	dialect, err := sqldialect.Of(ctx, db)
	if err != nil {
		return nil, err
	}
	err = statement.Each(ctx, db, dialect.Choose(sqliteIndexes, postgresIndexes), []any{table}, func(result *sql.Rows) error {
		var name, definition string
		err := result.Scan(&name, &definition)
		index := parse(name, definition)
		index.table, index.onSQLite = statement.Quote(table), dialect != sqldialect.Postgres
		indexes = append(indexes, index)
		return err
	})
	return indexes, err
}

// parse reads what follows the first parenthesis of a definition.
func parse(name, definition string) Index {
	index := Index{Name: name, Condition: "TRUE"}
	tokens := indexTokens.FindAllString(definition, -1)
	tokens = slices.DeleteFunc(tokens, func(token string) bool { return strings.HasPrefix(token, "--") || strings.HasPrefix(token, "/*") })
	depth, start := 0, 0
	for i, token := range tokens {
		if depth == 1 && (token == "," || token == ")") {
			index.Parts = append(index.Parts, indexDirection.ReplaceAllString(strings.Join(tokens[start:i], ""), ""))
			start = i + 1
		}
		switch {
		case token == "(":
			if depth++; depth == 1 {
				start = i + 1
			}
		case token == ")":
			depth--
		case depth == 0 && strings.EqualFold(token, "WHERE"):
			index.Condition = strings.Join(tokens[i+1:], "")
			return index
		}
	}
	return index
}

// Words returns the tokens of the condition and then of the parts, without quotation marks. The names of the columns are among them.
func (i Index) Words() []string {
	words := indexTokens.FindAllString(i.Condition+" "+strings.Join(i.Parts, " "), -1)
	for n, word := range words {
		words[n] = strings.Trim(word, "\"`[]")
	}
	return words
}

// Entries returns a SELECT of the entries that some rows have in the index. It has a column of those rows, and then each part under its
// name in [Index.PartNames].
func (i Index) Entries(column, from string) string {
	for n, name := range i.PartNames() {
		column += ", " + i.Parts[n] + " AS " + name
	}
	return "SELECT " + column + " FROM " + from + " AS " + i.table + " WHERE (" + i.Condition + ")"
}

// PartNames returns the names of the parts in [Index.Entries].
func (i Index) PartNames() (names []string) {
	for n := range i.Parts {
		names = append(names, "lockstep_part_"+strconv.Itoa(n))
	}
	return names
}

// Holders returns what follows FROM in a subquery beside a row of [Index.Entries]. It finds the stored row that has the same entry.
func (i Index) Holders() string {
	holders := i.table + " WHERE (" + i.Condition + ")"
	for n, name := range i.PartNames() {
		holders += " AND (" + i.Parts[n] + ") = " + name
	}
	return holders
}
