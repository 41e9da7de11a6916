package queries

import (
	"reflect"

	"github.com/lockstep-go/lockstep/actors"
)

// Parameters returns the parameters in the id of a result. Each read needs them, and so does each check of each page. A result therefore
// keeps its own if no caller can change them. Otherwise each caller gets a new copy.
func (e *Engine) Parameters(q *Query, id string) (any, error) {
	e.mu.Lock()
	r := e.results[actors.Address{Type: q.Name, ID: id}]
	e.mu.Unlock()
	if r != nil && r.parameters != nil {
		return r.parameters, nil
	}
	return q.LiveQuery.Decode(id)
}

// isImmutable reports whether copies of a value share no memory that can change.
func isImmutable(t reflect.Type) bool {
	switch t.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Map, reflect.Interface, reflect.Chan, reflect.Func, reflect.UnsafePointer:
		return false
	case reflect.Array:
		return isImmutable(t.Elem())
	case reflect.Struct:
		for field := range t.Fields() {
			if !isImmutable(field.Type) {
				return false
			}
		}
	}
	return true
}
