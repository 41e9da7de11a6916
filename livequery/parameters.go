package livequery

import (
	"cmp"
	"encoding"
	"encoding/json"
	"fmt"
	"reflect"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
)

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
	}
	return ""
}

func encodesItself(typ reflect.Type) bool {
	return typ.Implements(reflect.TypeFor[json.Marshaler]()) || typ.Implements(reflect.TypeFor[encoding.TextMarshaler]())
}

// keyReader returns a function that finds the value of a column in parameters of this type.
func keyReader(parameters reflect.Type, column string) (func(any) (string, error), error) {
	if isKey(parameters) {
		return keyText, nil
	}
	if parameters.Kind() == reflect.Struct {
		for field := range parameters.Fields() {
			name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
			if strings.EqualFold(cmp.Or(name, field.Name), column) && isKey(field.Type) {
				return func(p any) (string, error) { return keyText(reflect.ValueOf(p).FieldByIndex(field.Index).Interface()) }, nil
			}
		}
	}
	return nil, fmt.Errorf("the parameters are a %v, must be an integer, a string or a UUID, or have one with the tag json:%q", parameters, column)
}

func isKey(typ reflect.Type) bool {
	zero := reflect.Zero(typ)
	return zero.CanInt() || zero.CanUint() || typ.Kind() == reflect.String || encodesItself(typ)
}

// keyText returns a key as the database prints it.
func keyText(key any) (string, error) {
	doc, err := actors.EncodeDocument("key", key, actors.MaxParameterBytes)
	var text string
	if err != nil || json.Unmarshal(doc, &text) != nil {
		return string(doc), err // a number
	}
	return text, nil
}
