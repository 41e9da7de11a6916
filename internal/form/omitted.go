package form

import (
	"encoding"
	"encoding/json"
	"reflect"

	"github.com/lockstep-go/lockstep/internal/form/member"
)

var (
	jsonMarshaler = reflect.TypeFor[json.Marshaler]()
	textMarshaler = reflect.TypeFor[encoding.TextMarshaler]()

	omittedFields = typeSearch{matches: func(typ reflect.Type) bool { return !hasOwnJSON(typ) && hasField(isOmitted)(typ) }}
)

// Omitted returns the Go name of a field in an input that is not zero and that JSON leaves out, such as "Bid.Author". It returns "" if there
// is none. It does not search in types that encode or decode themselves.
func Omitted(input any) string {
	if input == nil {
		return ""
	}
	return findOmitted(reflect.ValueOf(input), visits{})
}

func findOmitted(v reflect.Value, seen visits) string {
	if !omittedFields.finds(v.Type()) || hasOwnJSON(v.Type()) {
		return ""
	}
	switch v.Kind() {
	case reflect.Struct:
		for f, field := range v.Fields() {
			if isOmitted(f) && !field.IsZero() {
				return v.Type().Name() + "." + f.Name
			}
			if name := findOmitted(field, seen); name != "" {
				return name
			}
		}
	case reflect.Pointer:
		if seen.enter(v) {
			return findOmitted(v.Elem(), seen)
		}
	case reflect.Slice, reflect.Array, reflect.Map:
		for _, element := range v.Seq2() {
			if name := findOmitted(element, seen); name != "" {
				return name
			}
		}
	}
	return ""
}

// isOmitted reports whether encoding/json leaves out a field.
func isOmitted(f reflect.StructField) bool {
	embedsStruct := f.Anonymous && member.Indirect(f.Type).Kind() == reflect.Struct
	return f.Tag.Get("json") == "-" || !f.IsExported() && !embedsStruct
}

// hasOwnJSON reports whether methods of typ decide what its JSON contains.
func hasOwnJSON(typ reflect.Type) bool {
	p := reflect.PointerTo(typ)
	return member.DecodesItself(typ) || p.Implements(jsonMarshaler) || p.Implements(textMarshaler)
}
