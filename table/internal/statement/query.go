// Package statement builds and runs the SQL that SQLite and PostgreSQL share, and tells their errors apart.
package statement

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"iter"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/lockstep-go/lockstep/internal/sqldialect"
)

// Query is a SELECT to which methods add conditions. Changing a copy does not change the original.
type Query struct {
	Select       string // the columns
	From         string // the table and its joins; the databases skip a LEFT JOIN by a key if nothing uses its columns, as in a count
	Order        string // the whole clause with a space before it, or ""
	ID           string // the SQL of a row's id
	Args         []any
	Faults       []error      // such as the results of CheckMarks; running the query returns them
	Restrictions Restrictions // may be nil

	conditions []string
}

// Where adds a condition. Each ? in it stands for the next of the values.
func (q *Query) Where(condition string, values ...any) {
	q.conditions = append(slices.Clip(q.conditions), "("+q.Bind(condition, values...)+"\n)") // a comment ends with its line
}

// WhereAny requires one of the conditions that a function adds to the query that it gets.
func (q *Query) WhereAny(add func(either *Query)) {
	either := Query{Args: q.Args}
	add(&either)
	q.Args = either.Args
	q.Where(cmp.Or(strings.Join(either.conditions, " OR "), "FALSE"))
}

// WhereIn keeps the rows in which a column is in a list of BindList, and finds them with that column's index. It gives the conditions so
// far a form for which the databases use no index, because SQLite would prefer that of the scope to a better one.
func (q *Query) WhereIn(column, list string) {
	q.conditions = []string{"(" + q.Condition() + ") IS TRUE"}
	q.Where(column + " IN " + list)
}

// WhereID keeps the rows that have one of the ids, which the database has returned.
func (q *Query) WhereID(ids []any) {
	q.WhereIn(q.ID, q.BindList(ids))
}

// Condition returns all conditions as one.
func (q *Query) Condition() string {
	return cmp.Or(strings.Join(q.conditions, " AND "), "TRUE")
}

// Bind adds values to the parameters, and returns SQL in which each ? has become the number of one.
func (q *Query) Bind(text string, values ...any) string {
	q.Args = slices.Clip(q.Args)
	if len(values) == 0 {
		return text
	}
	var bound strings.Builder
	done := 0
	for at := range parametersIn(text) {
		if text[at] == '?' && len(values) > 0 {
			q.Args, values = append(q.Args, values[0]), values[1:]
			bound.WriteString(text[done:at] + "$" + strconv.Itoa(len(q.Args)))
			done = at + 1
		}
	}
	return bound.String() + text[done:]
}

// CheckMarks returns an error unless an application's SQL has one ? for each of its values. SQLite would give a further ?, or a $1, the
// value of another parameter, such as the id of a row.
func CheckMarks(text string, values int) error {
	marks := 0
	for at := range parametersIn(text) {
		if text[at] == '$' {
			return fmt.Errorf("%q has a numbered parameter: write ? for each value", text)
		}
		marks++
	}
	switch {
	case marks < values:
		return fmt.Errorf("%q has %d ? for %d values", text, marks, values)
	case marks > values:
		return fmt.Errorf("%q has %d ? for %d values: %w", text, marks, values, errSurplusMark)
	}
	return nil
}

// CountMarks returns the number of parameters in SQL.
func CountMarks(text string) (marks int) {
	for range parametersIn(text) {
		marks++
	}
	return marks
}

var errSurplusMark = errors.New("a value is missing")

// FirstFault returns the first result of CheckMarks that matters to a database. PostgreSQL has operators such as ?, and refuses any other
// surplus mark itself.
func FirstFault(ctx context.Context, db Querier, faults ...error) error {
	for _, fault := range faults {
		if errors.Is(fault, errSurplusMark) {
			if dialect, _ := sqldialect.Of(ctx, db); dialect == sqldialect.Postgres { // without an answer, the fault is the better error
				continue
			}
		}
		if fault != nil {
			return fault
		}
	}
	return nil
}

// parametersIn yields the position of each ? and of each $ before a digit, outside of texts, quoted names and comments.
func parametersIn(text string) iter.Seq[int] {
	return func(yield func(int) bool) {
		for at := 0; at < len(text); at++ {
			var start, end string
			switch rest := text[at:]; {
			case rest[0] == '?', rest[0] == '$' && len(rest) > 1 && '0' <= rest[1] && rest[1] <= '9':
				if !yield(at) {
					return
				}
				continue
			case rest[0] == '\'' || rest[0] == '"':
				start, end = rest[:1], rest[:1]
			case strings.HasPrefix(rest, "--"):
				start, end = "--", "\n"
			case strings.HasPrefix(rest, "/*"):
				start, end = "/*", "*/"
			default:
				continue
			}
			skipped, _, _ := strings.Cut(text[at+len(start):], end)
			at += len(start) + len(skipped) + len(end) - 1
		}
	}
}

// BindList is Bind for a list in parentheses.
func (q *Query) BindList(values []any) string {
	if len(values) == 0 {
		return "(NULL)"
	}
	return q.Bind("(?"+strings.Repeat(", ?", len(values)-1)+")", values...)
}

// Quote lets a name be a keyword of SQL.
func Quote(name string) string {
	return `"` + strings.ReplaceAll(name, `"`, `""`) + `"`
}

// IsStorable reports whether PostgreSQL accepts a text.
func IsStorable(text string) bool {
	return utf8.ValidString(text) && !strings.ContainsRune(text, 0)
}
