package livequery

import (
	"cmp"
	"database/sql/driver"
	"encoding"
	"encoding/json"
	"fmt"
	"reflect"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/usererror"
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
		return repeatedName(typ, map[string]bool{})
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
			if strings.EqualFold(jsonName(field), column) && isKey(field.Type) {
				return func(p any) (string, error) { return keyText(reflect.ValueOf(p).FieldByIndex(field.Index).Interface()) }, nil
			}
		}
	}
	return nil, fmt.Errorf("the parameters are a %v, must be an integer, a string or a UUID, or have one with the tag json:%q", parameters, column)
}

func isKey(typ reflect.Type) bool {
	zero := reflect.Zero(typ)
	return zero.CanInt() || zero.CanUint() || typ.Kind() == reflect.String || typ.Implements(reflect.TypeFor[driver.Valuer]())
}

// keyText returns a key as the database prints it, which can differ from its JSON. NULL is the empty text.
func keyText(key any) (text string, err error) {
	defer func() { // the method Value of a key is application code
		if p := recover(); p != nil {
			err = actors.NewPanicked(p)
		}
	}()
	value, err := driver.DefaultParameterConverter.ConvertValue(key)
	if err != nil {
		return "", usererror.Checked(err)
	}
	switch value.(type) {
	case nil:
		return "", nil
	case int64, string:
		return fmt.Sprint(value), nil
	}
	return "", fmt.Errorf("the key of a live query is a %T for the database, must be an integer, a string or a UUID", value)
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
		name := jsonName(field)
		if seen[name] {
			return name
		}
		seen[name] = true
	}
	return ""
}

func jsonName(field reflect.StructField) string {
	name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
	return cmp.Or(name, field.Name)
}
