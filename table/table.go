package table

import (
	"fmt"
	"net/http"
	"reflect"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table/internal/rows"
)

// Table is a table whose rows are of the struct type T, and belong to an S. It is safe for concurrent use.
type Table[T any, S ~string] struct {
	table *untypedTable
}

// untypedTable is a Table without its type parameters.
type untypedTable struct {
	*rows.Table
	scope               untypedScope
	listReads, rowReads reads
}

// untypedScope is a Scope without its type parameter.
type untypedScope struct {
	column    string
	of        func(*http.Request) string
	ruleReads map[string]string
	locale    *Locale
}

//go:noinline
func withoutType[S ~string](s Scope[S]) untypedScope {
	untyped := untypedScope{column: s.Column, ruleReads: s.RuleReads, locale: s.Locale}
	if of := s.Of; of != nil {
		untyped.of = func(r *http.Request) string { return string(of(r)) }
	}
	return untyped
}

// New defines a table. It panics about a mistake in the scope, the Def or a tag, so that the program does not start.
//
//go:noinline
func New[T any, S ~string](scope Scope[S], def Def) *Table[T, S] {
	return &Table[T, S]{newTable(reflect.TypeFor[T](), withoutType(scope), def)}
}

func newTable(row reflect.Type, scope untypedScope, def Def) *untypedTable {
	if scope.column != "" && scope.of == nil {
		panic(fmt.Sprintf("table %s: its Scope has the Column %q, so it needs the function Of", def.Name, scope.column))
	}
	t, err := rows.New(def.forRows(row), scope.column, scope.locale.mustFill())
	if err != nil {
		panic(fmt.Sprintf("table %s: %v", def.Name, err))
	}
	return &untypedTable{t, scope, def.listReads(row, scope.column), def.rowReads(row, scope.column)}
}

//go:noinline
func (t *untypedTable) scopeOf(r *http.Request) string {
	if t.scope.column == "" {
		return ""
	}
	return t.scope.of(r)
}

// For returns the rows that a request can reach. It asks no rule, because each form has its own.
func (t *Table[T, S]) For(r *http.Request) Rows[T] {
	return Rows[T]{t.table.In(t.table.scopeOf(r))}
}

// In returns all rows of a scope, for code that has no request, such as a job. If the scope has no Column, pass "".
func (t *Table[T, S]) In(scope S) Rows[T] {
	return Rows[T]{t.table.In(string(scope))}
}

// Title returns the name of a row. It is never blank, and has at most about 200 characters.
func (t *Table[T, S]) Title(row T) string {
	return t.table.Title(&row)
}

// FileLimit returns the tag max of the field with a name in JSON for people, such as "10 MB".
func (t *Table[T, S]) FileLimit(field string) string {
	return t.table.FileLimit(field)
}

// Clean is the fill function of a form that adds a row. With it, Validate sees the texts as Insert stores them. It returns nil.
func (t *Table[T, S]) Clean(_ *http.Request, row *T) error {
	t.table.Clean(row)
	return nil
}

// Apply sets and cleans the fields that a user has changed, and validates the row. Call it in the function of [Rows.Update]. If another
// user has changed one of those fields too, the error makes the form show both values.
//
// A stored row can break today's rules, because it is older than they are, or because another program has written it. So Apply accepts
// a problem that an unchanged column had before.
func (t *Table[T, S]) Apply(edit actors.Edit[T], row *T) error {
	return t.table.Apply(rows.Edit{Sent: new(edit.Value()), Changed: edit.Changed, Merge: func() error { return edit.Merge(row) }}, row)
}
