package statement

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Restrictions let a query read other rows in place of those of some tables.
type Restrictions interface {
	// Replacements returns what replaces the tables in the SQL of a query, and adds their values to its parameters.
	Replacements(q *Query, sql string) []Replacement
}

// Replacement is a SELECT that takes the place of a table.
type Replacement struct {
	Table, Select string
}

// WithReplacements returns a SELECT in which the names of some tables mean their replacements. Those themselves read the real tables.
//
// That needs two levels of WITH, because in SQLite an entry can refer to itself and to later ones, and in PostgreSQL to earlier ones.
// Both databases merge such entries into the statement, so it uses the tables' indexes. Both keep the order of a lone subquery.
func WithReplacements(statement string, replacements []Replacement) string {
	if len(replacements) == 0 {
		return statement
	}
	var outer, inner []string
	for i, s := range replacements {
		outer = append(outer, fmt.Sprintf("replacement_%d AS NOT MATERIALIZED (%s)", i, s.Select))
		inner = append(inner, fmt.Sprintf("%s AS NOT MATERIALIZED (SELECT * FROM replacement_%d)", Quote(s.Table), i))
	}
	return "WITH " + strings.Join(outer, ", ") + " SELECT * FROM (WITH " + strings.Join(inner, ", ") + " " + statement + "\n) AS with_replacements"
}

// Mentions reports whether SQL has a name as a whole word, in any case. That can also be a column, or a part of a text.
func Mentions(sql, name string) bool {
	sql, name = strings.ToLower(sql), strings.ToLower(strings.ReplaceAll(name, `"`, `""`))
	for from := 0; ; {
		at := strings.Index(sql[from:], name)
		if at < 0 {
			return false
		}
		before, _ := utf8.DecodeLastRuneInString(sql[:from+at])
		after, _ := utf8.DecodeRuneInString(sql[from+at+len(name):])
		if !isInWord(before) && !isInWord(after) {
			return true
		}
		from += at + 1
	}
}

func isInWord(r rune) bool {
	return r == '_' || unicode.IsLetter(r) || unicode.IsDigit(r)
}
