package livequery

import (
	"database/sql/driver"
	"fmt"
	"reflect"
	"strings"

	"github.com/lockstep-go/lockstep/internal/querydef"
	"github.com/lockstep-go/lockstep/internal/usererror"
)

// keyReader returns a function that finds the value of a column in parameters of this type.
func keyReader(parameters reflect.Type, column string) (func(any) (string, error), error) {
	if isKey(parameters) {
		return keyText, nil
	}
	if parameters.Kind() == reflect.Struct {
		for field := range parameters.Fields() {
			if strings.EqualFold(querydef.JSONName(field), column) && isKey(field.Type) {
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
			err = usererror.NewPanicked(p)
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
