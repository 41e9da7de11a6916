// Package querydef defines a live query without its type parameters, for the packages livequery and table.
package querydef

import (
	"cmp"
	"context"
	"database/sql"
	"encoding"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/internal/usererror"
)

// ReadFunc is the function of a query without its type parameters. It returns a pointer to the result.
type ReadFunc func(ctx context.Context, tx, parameters any) (any, error)

// New returns a query without its type parameters.
func New(tx, parameters reflect.Type, tables []string, read ReadFunc) *untyped.LiveQuery {
	def := &untyped.LiveQuery{
		Tables: SortedSet(tables), Keys: map[string]untyped.LiveQueryKey{},
		Tx: tx, Parameters: parameters, SQL: reflect.TypeFor[*sql.Tx]().AssignableTo(tx),
		Function: func(ctx context.Context, tx, parameters any) (any, error) {
			result, err := read(ctx, tx, parameters)
			if err = usererror.Checked(err); errors.Is(err, sql.ErrNoRows) {
				return nil, actors.ErrNotFound
			}
			return result, err
		},
	}
	if read == nil {
		AddProblem(def, "its function is nil")
	}
	if field := lostField(parameters, map[reflect.Type]bool{}); field != "" {
		AddProblem(def, "JSON does not preserve the field %s of its parameters: it must be exported and have a JSON name of its own", field)
	}
	return def
}

// SortedSet returns the names in order, each once.
func SortedSet(names []string) []string { return slices.Compact(slices.Sorted(slices.Values(names))) }

// SetEvery sets the interval of a query.
//
//go:noinline
func SetEvery(def *untyped.LiveQuery, d time.Duration) {
	if d < time.Second {
		AddProblem(def, "Every is %v, must be at least 1s", d)
	}
	def.Every = d
}

// AddProblem notes a mistake, which the runtime reports when it opens.
func AddProblem(def *untyped.LiveQuery, format string, args ...any) {
	def.Problems = append(def.Problems, fmt.Errorf(format, args...))
}

// lostField returns the name of a field in typ that JSON leaves out, or "". The function of a query would always get its zero value.
func lostField(typ reflect.Type, seen map[reflect.Type]bool) string {
	if seen[typ] || encodesItself(typ) {
		return ""
	}
	seen[typ] = true
	switch typ.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Array, reflect.Map:
		return lostField(typ.Elem(), seen)
	case reflect.Struct:
		for field := range typ.Fields() {
			if !field.IsExported() && !field.Anonymous || field.Tag.Get("json") == "-" {
				return field.Name
			}
			if inner := lostField(field.Type, seen); inner != "" {
				return field.Name + "." + inner
			}
		}
		return repeatedName(typ, map[string]bool{})
	}
	return ""
}

func encodesItself(typ reflect.Type) bool {
	return typ.Implements(reflect.TypeFor[json.Marshaler]()) || typ.Implements(reflect.TypeFor[encoding.TextMarshaler]())
}

// repeatedName returns a JSON name that a struct has twice, with those of the structs that it embeds, or "".
func repeatedName(typ reflect.Type, seen map[string]bool) string {
	for field := range typ.Fields() {
		if field.Anonymous && field.Type.Kind() == reflect.Struct && field.Tag.Get("json") == "" {
			if name := repeatedName(field.Type, seen); name != "" {
				return name
			}
			continue
		}
		name := JSONName(field)
		if seen[name] {
			return name
		}
		seen[name] = true
	}
	return ""
}

// JSONName returns the name that a field has in JSON.
func JSONName(field reflect.StructField) string {
	name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
	return cmp.Or(name, field.Name)
}
