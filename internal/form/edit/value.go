package edit

import (
	"bytes"
	"encoding/json"
	"reflect"

	"github.com/lockstep-go/lockstep/internal/form/member"
)

// An edit has zero values where a form has shown or sent nothing. Some types cannot read the JSON of their zero value, such as an
// enumeration that begins with 1. So a stored edit has null for a zero value, and its rows lack the fields that are zero.

// storedValue returns what encoding/json writes for a value in a stored edit.
func storedValue(v reflect.Value, depth int) any {
	typ, isStruct := member.StructOf(v.Type())
	switch {
	case v.IsZero() && (!isStruct || v.Kind() == reflect.Pointer):
		return nil
	case depth > maxValueDepth: // encoding/json reports a cycle
	case isRows(v.Type()):
		rows := make([]any, v.Len())
		for i := range rows {
			rows[i] = storedValue(v.Index(i), depth+1)
		}
		return rows
	case isStruct && v.Kind() == reflect.Pointer:
		return storedValue(v.Elem(), depth+1)
	case isStruct:
		object := map[string]any{}
		for _, m := range member.Of(typ) {
			if field := fieldOf(m).Get(v); !field.IsZero() {
				object[m.Key] = storedValue(field, depth+1)
			}
		}
		return object
	}
	return addressOf(v)
}

// readValue is the reverse of storedValue. It ignores fields that a row does not have.
func readValue(typ reflect.Type, text json.RawMessage) (reflect.Value, error) {
	v := reflect.New(typ).Elem()
	_, isStruct := member.StructOf(typ)
	switch {
	case string(text) == "null":
		return v, nil
	case isRows(typ):
		return readRows(typ, text)
	case isStruct:
		return v, readStruct(allocate(v), text)
	}
	decoder := json.NewDecoder(bytes.NewReader(text))
	decoder.UseNumber()
	return v, decoder.Decode(v.Addr().Interface())
}

func readRows(typ reflect.Type, text json.RawMessage) (reflect.Value, error) {
	var texts []json.RawMessage
	if err := json.Unmarshal(text, &texts); err != nil {
		return reflect.Value{}, err
	}
	rows := reflect.MakeSlice(typ, len(texts), len(texts))
	for i := range texts {
		row, err := readValue(typ.Elem(), texts[i])
		if err != nil {
			return reflect.Value{}, err
		}
		rows.Index(i).Set(row)
	}
	return rows, nil
}

func readStruct(into reflect.Value, text json.RawMessage) error {
	var object map[string]json.RawMessage
	if err := json.Unmarshal(text, &object); err != nil {
		return err
	}
	for _, m := range member.Of(into.Type()) {
		if object[m.Key] == nil {
			continue
		}
		value, err := readValue(m.Type, object[m.Key])
		if err != nil {
			return err
		}
		fieldOf(m).Set(into, value)
	}
	return nil
}

func fieldOf(m member.Member) *Field { return &Field{Type: m.Type, Index: m.Index} }

func isRows(typ reflect.Type) bool {
	if !member.IsMany(typ) {
		return false
	}
	_, isRow := member.StructOf(typ.Elem())
	return isRow
}

// allocate returns the value behind the pointers of a zero value.
func allocate(v reflect.Value) reflect.Value {
	for v.Kind() == reflect.Pointer {
		v.Set(reflect.New(v.Type().Elem()))
		v = v.Elem()
	}
	return v
}

// addressOf returns a pointer to a copy of a value, so that encoding/json also calls methods that have pointer receivers.
func addressOf(v reflect.Value) any {
	p := reflect.New(v.Type())
	p.Elem().Set(v)
	return p.Interface()
}

// maxValueDepth ends the walk through a value that contains a cycle.
const maxValueDepth = 64

// clone returns a copy of v that shares no pointer, slice or map with it, except in unexported fields.
func clone(v reflect.Value, depth int) reflect.Value {
	copied := reflect.New(v.Type()).Elem()
	copied.Set(v)
	if depth > maxValueDepth || v.IsZero() {
		return copied
	}
	switch v.Kind() {
	case reflect.Pointer:
		copied.Set(clone(v.Elem(), depth+1).Addr())
	case reflect.Slice:
		copied.Set(reflect.MakeSlice(v.Type(), v.Len(), v.Len()))
		for i := range v.Len() {
			copied.Index(i).Set(clone(v.Index(i), depth+1))
		}
	case reflect.Map:
		copied.Set(reflect.MakeMap(v.Type()))
		for key, value := range v.Seq2() {
			copied.SetMapIndex(key, clone(value, depth+1))
		}
	case reflect.Struct:
		for _, field := range copied.Fields() {
			if field.CanSet() {
				field.Set(clone(field, depth+1))
			}
		}
	}
	return copied
}
