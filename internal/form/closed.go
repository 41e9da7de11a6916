package form

import (
	"maps"
	"math"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/lockstep-go/lockstep/internal/document"
	"github.com/lockstep-go/lockstep/internal/form/member"
)

var closedFields = typeSearch{matches: hasField(member.IsClosed)}

// reportClosedKeys reports the keys of a valid JSON document that name a closed field, as if the input did not have that field. It
// ignores a key with the field's zero value, which a program sends if it encodes the same struct.
func (d *decoder) reportClosedKeys(doc []byte) error {
	if !closedFields.finds(d.input.Type()) {
		return nil
	}
	var tree any
	if err := document.Decode("arguments", doc, &tree); err != nil {
		return err
	}
	d.findClosedKeys(d.input.Type(), tree, d.schema.rootPath())
	return nil
}

// findClosedKeys searches the part of a document that is decoded into a value of typ.
func (d *decoder) findClosedKeys(typ reflect.Type, part any, path []string) {
	typ = member.Indirect(typ)
	if !closedFields.finds(typ) {
		return
	}
	object, _ := part.(map[string]any)
	switch typ.Kind() {
	case reflect.Slice, reflect.Array:
		array, _ := part.([]any)
		for i, element := range array {
			d.findClosedKeys(typ.Elem(), element, append(path, strconv.Itoa(i)))
		}
	case reflect.Map:
		for _, key := range slices.Sorted(maps.Keys(object)) {
			d.findClosedKeys(typ.Elem(), object[key], append(path, clip(key)))
		}
	case reflect.Struct:
		for _, key := range slices.Sorted(maps.Keys(object)) {
			switch m, ok := member.For(typ, key); {
			case !ok, len(d.Problems) >= maxJSONProblems:
			case m.Closed:
				if !isZeroJSON(m.Type, object[key]) {
					d.reportUnknown(strings.Join(append(path, key), "."), unknownField)
				}
			default:
				d.findClosedKeys(m.Type, object[key], append(path, m.Key))
			}
		}
	}
}

// isZeroJSON reports whether a part of a document is null, or what the zero value of typ is encoded as.
func isZeroJSON(typ reflect.Type, part any) bool {
	if part == nil {
		return true
	}
	var zero any
	doc, err := document.Encode("arguments", reflect.Zero(typ).Interface(), math.MaxInt)
	return err == nil && document.Decode("arguments", doc, &zero) == nil && reflect.DeepEqual(part, zero)
}

// clearClosed sets the closed fields in v to zero. It works on the decoded input and not on the request, so it does not matter how a key
// was spelled, or which UnmarshalJSON has set the field.
func clearClosed(v reflect.Value, seen visits) {
	if !closedFields.finds(v.Type()) {
		return
	}
	switch v.Kind() {
	case reflect.Struct:
		for f, field := range v.Fields() {
			if member.IsClosed(f) {
				setZero(field)
			} else {
				clearClosed(field, seen)
			}
		}
	case reflect.Pointer:
		if seen.enter(v) {
			clearClosed(v.Elem(), seen)
		}
	case reflect.Slice, reflect.Array:
		for i := range v.Len() {
			clearClosed(v.Index(i), seen)
		}
	case reflect.Map:
		if !v.CanInterface() { // it is in an unexported field
			return
		}
		element := reflect.New(v.Type().Elem()).Elem() // the values of a map cannot be changed in place
		for _, key := range v.MapKeys() {
			element.Set(v.MapIndex(key))
			clearClosed(element, seen)
			v.SetMapIndex(key, element)
		}
	}
}

// setZero sets a field to zero. Of an embedded struct whose type is not exported, it can only set the fields.
func setZero(v reflect.Value) {
	if v.CanSet() {
		v.SetZero()
	} else if v.Kind() == reflect.Struct {
		for _, field := range v.Fields() {
			setZero(field)
		}
	}
}
