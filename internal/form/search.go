package form

import (
	"reflect"
	"sync"
)

// typeSearch finds out which types contain a type of some kind. It remembers its results, and is safe for concurrent use.
type typeSearch struct {
	matches func(reflect.Type) bool
	results sync.Map // bool by reflect.Type
}

// finds reports whether a value of typ can contain a matching type outside of an interface.
func (s *typeSearch) finds(typ reflect.Type) bool {
	found, ok := s.results.Load(typ)
	if !ok {
		found = s.reaches(typ, map[reflect.Type]bool{})
		s.results.Store(typ, found)
	}
	return found.(bool)
}

func (s *typeSearch) reaches(typ reflect.Type, seen map[reflect.Type]bool) bool {
	if seen[typ] {
		return false
	}
	seen[typ] = true
	if s.matches(typ) {
		return true
	}
	switch typ.Kind() {
	case reflect.Map:
		return s.reaches(typ.Key(), seen) || s.reaches(typ.Elem(), seen)
	case reflect.Pointer, reflect.Slice, reflect.Array:
		return s.reaches(typ.Elem(), seen)
	case reflect.Struct:
		for f := range typ.Fields() {
			if s.reaches(f.Type, seen) {
				return true
			}
		}
	}
	return false
}

// hasField returns a function that reports whether a type is a struct with a matching field.
func hasField(matches func(reflect.StructField) bool) func(reflect.Type) bool {
	return func(typ reflect.Type) bool {
		if typ.Kind() != reflect.Struct {
			return false
		}
		for f := range typ.Fields() {
			if matches(f) {
				return true
			}
		}
		return false
	}
}

// visits are the pointers that a search in a value has followed. A type that decodes itself can contain a cycle.
type visits map[visit]bool

type visit struct {
	typ     reflect.Type
	address uintptr
}

// enter reports whether a pointer leads to a value that the search has not seen, and records it.
func (seen visits) enter(pointer reflect.Value) bool {
	at := visit{pointer.Type(), pointer.Pointer()}
	if pointer.IsNil() || seen[at] {
		return false
	}
	seen[at] = true
	return true
}
