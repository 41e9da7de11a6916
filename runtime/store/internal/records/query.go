package records

import (
	"fmt"
	"io/fs"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

// Statement is the name of a statement in the folder sql of the drivers.
type Statement string

var statements []Statement

func declare(name Statement) Statement {
	statements = append(statements, name)
	return name
}

// Statements returns the statements that this package runs.
func Statements() []Statement { return slices.Clone(statements) }

// Query is a statement with its arguments.
type Query struct {
	Statement Statement
	Args      Args
	// Local lets the transaction commit without waiting for a standby. It is for what operators need to see that such commits hang.
	Local bool
}

// Args are arguments by the names of their parameters. A []string is a list, or a column of rows. All of one query have the same length.
type Args map[string]any

func (s Statement) with(args Args) Query { return Query{Statement: s, Args: args} }

func (s Statement) locally(args Args) Query { return Query{Statement: s, Args: args, Local: true} }

// Values returns the argument for each parameter, with times and durations in microseconds. It takes those that the query lacks from clock.
func (q Query) Values(parameters []string, clock Args) ([]any, error) {
	values := make([]any, len(parameters))
	for i, name := range parameters {
		value, ok := q.Args[name]
		if !ok {
			if value, ok = clock[name]; !ok {
				return nil, fmt.Errorf("statement %s has no argument for @%s", q.Statement, name)
			}
		}
		switch v := value.(type) {
		case time.Time:
			value = mailbox.Micros(v)
		case time.Duration:
			value = v.Microseconds()
		}
		values[i] = value
	}
	return values, nil
}

// Parameters has the names of the parameters of each statement, as often and in the order that its text has them.
type Parameters map[Statement][]string

var commentOrParameter = regexp.MustCompile(`(?m)^-- .*|@\w+`)

// ReadParameters reads the files that sqlfile.Load has accepted. It panics if it cannot, because drivers embed them.
func ReadParameters(files fs.FS) Parameters {
	names, err := fs.Glob(files, "sql/*.sql")
	if err != nil {
		panic(err)
	}
	all := Parameters{}
	for _, file := range names {
		content, err := fs.ReadFile(files, file)
		if err != nil {
			panic(err)
		}
		var current Statement
		for _, found := range commentOrParameter.FindAllString(string(content), -1) {
			if name, ok := strings.CutPrefix(found, "-- name: "); ok {
				current = Statement(name)
				all[current] = nil
			} else if name, ok := strings.CutPrefix(found, "@"); ok {
				all[current] = append(all[current], name)
			}
		}
	}
	return all
}

// Each returns a name for each placeholder of a statement. It panics if the statement is missing or lists an order of its arguments.
func (p Parameters) Each(s Statement) []string {
	names, ok := p[s]
	if !ok {
		panic(fmt.Sprintf("there is no statement %s without an order of arguments", s)) // every test finds this mistake
	}
	return names
}

// Distinct is Each without repetitions, for databases whose placeholders have numbers.
func (p Parameters) Distinct(s Statement) (names []string) {
	for _, name := range p.Each(s) {
		if !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

// Spread returns a copy of values for each element of the lists among them, with that element in place of its list. Without lists, it
// returns values once.
func Spread(values []any) [][]any {
	count := 1
	for _, v := range values {
		if list, ok := v.([]string); ok {
			count = len(list)
		}
	}
	rows := make([][]any, count)
	for n := range rows {
		rows[n] = slices.Clone(values)
		for i, v := range values {
			if list, ok := v.([]string); ok {
				rows[n][i] = list[n]
			}
		}
	}
	return rows
}
