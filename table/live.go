package table

import (
	"context"
	"database/sql"
	"maps"
	"reflect"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/querydef"
	"github.com/lockstep-go/lockstep/internal/rule"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/table/internal/csvimport"
)

// readAgainAfter is when a result is read again without a change. Triggers count all changes, so it only repairs what they have missed.
const readAgainAfter = 15 * time.Minute

// scoped are the parameters of a live query of this package.
type scoped interface {
	scopeID() string
	viewer() Viewer
}

// define returns a live query whose result is a T. Unlike livequery.New, it adds no methods that an application would compile for each table.
//
//go:noinline
func define[T any](name string, parameters reflect.Type, read querydef.ReadFunc) actors.Observed[T, T] {
	def := querydef.New(reflect.TypeFor[*sql.Tx](), parameters, nil, read)
	return actors.Observable(actors.DefineLiveQuery[T](name, def), "result", func(result T) T { return result })
}

// follow gives a live query its tables, those that say who sees their rows, those of the scope's rules, and its interval. Its parameters must suit scopeIDOf.
func follow(query actors.AnyType, tables reads, scope untypedScope) {
	all, def := maps.Clone(tables), query.Definition().LiveQuery
	all.add(scope.ruleReads)
	def.Tables, def.RuleTables, def.Every = slices.Sorted(maps.Keys(all)), slices.Sorted(maps.Keys(scope.ruleReads)), readAgainAfter
	for table, column := range all {
		if column != "" && scope.column != "" {
			def.Keys[table] = untyped.LiveQueryKey{Column: column, Value: scopeIDOf}
		}
	}
	rules := scope.rules()
	rules.Watch(func() { rules.EachRead(tables.tables(), func(table, column string) { alsoFollow(def, table, column) }) })
}

// alsoFollow adds a table to a live query as reads.add does.
func alsoFollow(def *untyped.LiveQuery, table, column string) {
	switch {
	case !slices.Contains(def.Tables, table):
		if def.Tables = querydef.SortedSet(append(def.Tables, table)); column != "" {
			def.Keys[table] = untyped.LiveQueryKey{Column: column, Value: scopeIDOf}
		}
	case def.Keys[table].Column != column:
		delete(def.Keys, table)
	}
}

// scopeIDOf returns the scope in parameters that are scoped, or in those of an import, whose package cannot give them that method.
func scopeIDOf(parameters any) (string, error) {
	if address, ok := parameters.(csvimport.Address); ok {
		return address.Scope, nil
	}
	return parameters.(scoped).scopeID(), nil
}

// scopeRule is the function of a rule without the type of its scope.
type scopeRule func(ctx context.Context, scope string) error

//go:noinline
func ruleWithoutType[S ~string](may func(context.Context, S) error) scopeRule {
	if may == nil {
		return nil
	}
	return func(ctx context.Context, scope string) error { return may(ctx, S(scope)) }
}

// readers returns the rule of a live query whose parameters are scoped.
func readers(query actors.AnyType, who *viewerFinder, may scopeRule) actors.Rule {
	var decide rule.Func
	if may != nil {
		decide = rule.ByInput(func(ctx context.Context, _ string, p scoped) error { return who.admit(ctx, p, may) })
	}
	return rule.NewFor(query.Definition(), rule.Read, "", decide)
}
