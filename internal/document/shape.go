package document

import (
	"cmp"
	"encoding/json"
	"maps"
	"reflect"
	"slices"
	"strings"
	"sync"

	"github.com/lockstep-go/lockstep/internal/form/edit"
)

// Shape describes the JSON of a Go type, for tools that show documents to operators or make forms for them. The zero Shape is that of a
// type which this build does not know.
type Shape struct{ Type reflect.Type }

// Field is a field of a struct as it appears in JSON.
type Field struct {
	Shape
	Name   string // its key
	Hidden bool   // it has the tag lockstep:"hidden", or is part of an embedded struct with that tag
	Quoted bool   // its json tag has the option "string"

	depth int // of embedding
}

// MarshalsItself reports whether the type has methods that decide about its JSON.
func (s Shape) MarshalsItself() bool { return s.layout().marshalsItself }

// HasHidden reports whether a value of the type can contain a hidden field, at any depth.
func (s Shape) HasHidden() bool { return s.layout().hasHidden }

// Fields returns the fields of a struct in their order, with those of embedded structs. The caller must not change them.
func (s Shape) Fields() []Field { return s.layout().fields }

// Visible returns a document without the fields that have the tag lockstep:"hidden". Numbers and strings stay as they were written.
//
// It also leaves out what it cannot judge: keys that the type does not have, because the build that wrote them may hide them. A value
// becomes null if it does not fit its type, or if its type has both hidden fields and its own JSON methods, as an Edit of a record with
// hidden fields does. The zero Shape returns nil.
//
// Stored JSON does not name the types of values in fields of type any or json.RawMessage. To hide such a value, tag the field itself.
func (s Shape) Visible(doc json.RawMessage) json.RawMessage {
	if s.Type == nil || !json.Valid(doc) {
		return nil
	}
	return s.appendVisible(nil, doc)
}

func (s Shape) appendVisible(out, doc []byte) []byte {
	kind := s.Type.Kind()
	var object map[string]json.RawMessage
	var array []json.RawMessage
	switch {
	case kind == reflect.Pointer:
		return s.element().appendVisible(out, doc)
	case s.MarshalsItself() && s.HasHidden():
	case s.MarshalsItself(), kind == reflect.Interface:
		return append(out, doc...)
	case isObject(doc):
		if (kind == reflect.Struct || kind == reflect.Map) && json.Unmarshal(doc, &object) == nil {
			return s.appendObject(out, object)
		}
	case isArray(doc):
		if (kind == reflect.Slice || kind == reflect.Array) && json.Unmarshal(doc, &array) == nil {
			return s.appendArray(out, array)
		}
	case !s.HasHidden():
		return append(out, doc...)
	}
	return append(out, "null"...)
}

func (s Shape) element() Shape { return Shape{s.Type.Elem()} }

// appendObject appends the visible members of a struct in the order of its fields, or those of a map in the order of their keys.
func (s Shape) appendObject(out []byte, object map[string]json.RawMessage) []byte {
	fields := s.Fields()
	if s.Type.Kind() == reflect.Map {
		for _, key := range slices.Sorted(maps.Keys(object)) {
			fields = append(fields, Field{Shape: s.element(), Name: key})
		}
	}
	out = append(out, '{')
	start := len(out)
	for _, f := range fields {
		value, ok := object[f.Name]
		if !ok || f.Hidden {
			continue
		}
		if len(out) > start {
			out = append(out, ',')
		}
		key, _ := json.Marshal(f.Name) // a string can always be encoded
		out = f.appendVisible(append(append(out, key...), ':'), value)
	}
	return append(out, '}')
}

func (s Shape) appendArray(out []byte, array []json.RawMessage) []byte {
	out = append(out, '[')
	for i, value := range array {
		if i > 0 {
			out = append(out, ',')
		}
		out = s.element().appendVisible(out, value)
	}
	return append(out, ']')
}

// layout is what reflection finds out about a type.
type layout struct {
	fields         []Field
	hasHidden      bool
	marshalsItself bool
}

var layouts sync.Map // *layout by reflect.Type

func (s Shape) layout() *layout {
	if s.Type == nil {
		return &layout{}
	}
	if known, ok := layouts.Load(s.Type); ok {
		return known.(*layout)
	}
	l := &layout{hasHidden: containsHidden(s.Type, map[reflect.Type]bool{}), marshalsItself: MarshalsItself(s.Type)}
	if s.Type.Kind() == reflect.Struct {
		l.addFields(s.Type, nil, false)
	}
	layouts.Store(s.Type, l)
	return l
}

// addFields adds the fields of a struct that is embedded in the outer ones.
func (l *layout) addFields(typ reflect.Type, outer []reflect.Type, hidden bool) {
	if slices.Contains(outer, typ) {
		return
	}
	for f := range typ.Fields() {
		tag := f.Tag.Get("json")
		options := strings.Split(tag, ",")
		inner := f.Type
		if inner.Kind() == reflect.Pointer {
			inner = inner.Elem()
		}
		embedded := f.Anonymous && inner.Kind() == reflect.Struct
		switch {
		case tag == "-":
		case embedded && options[0] == "":
			l.addFields(inner, append(outer, typ), hidden || isHidden(f))
		case embedded || f.IsExported():
			l.addField(Field{Shape{f.Type}, cmp.Or(options[0], f.Name), hidden || isHidden(f), slices.Contains(options[1:], "string"), len(outer)})
		}
	}
}

// addField adds a field. Of two with the same key the outer one counts. At the same depth, the key is hidden if either has something to hide.
func (l *layout) addField(f Field) {
	switch i := slices.IndexFunc(l.fields, func(other Field) bool { return other.Name == f.Name }); {
	case i < 0:
		l.fields = append(l.fields, f)
	case f.depth < l.fields[i].depth:
		l.fields[i] = f
	case f.depth == l.fields[i].depth && (f.Hidden || containsHidden(f.Type, map[reflect.Type]bool{})):
		l.fields[i].Hidden = true
	}
}

func isHidden(f reflect.StructField) bool { return f.Tag.Get("lockstep") == "hidden" }

func containsHidden(typ reflect.Type, seen map[reflect.Type]bool) bool {
	if seen[typ] {
		return false
	}
	seen[typ] = true
	if record := edit.RecordOf(typ); record != nil { // an Edit keeps the record's values outside of typed fields
		return containsHidden(record, seen)
	}
	switch typ.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Array, reflect.Map:
		return containsHidden(typ.Elem(), seen)
	case reflect.Struct:
		for f := range typ.Fields() {
			if isHidden(f) || containsHidden(f.Type, seen) {
				return true
			}
		}
	}
	return false
}
