// Package edit is the engine of actors.Edit: it describes changes of a record, and merges them into the stored one.
//
// An edit does not contain the values on which it is based, because a form never sends them. It has a [Sum] of each.
package edit

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"strings"
)

// Edit is a set of changes. Each key of Changes is a key of Values, and each value has the type of its field. A nested struct has a value
// only if that is nil, see [Fields.ToStore]. Copies share the maps, so only the function that makes an Edit writes to them.
type Edit struct {
	Values  map[string]reflect.Value // of the fields that were sent or set
	Changes map[string]Change

	watch *watch // nil unless Watch was called
}

// New returns an edit without changes, whose maps can be written to.
func New() Edit { return Edit{Values: map[string]reflect.Value{}, Changes: map[string]Change{}} }

// Change says how the value of a field is applied.
type Change struct {
	Base *Base `json:"base,omitempty"` // nil if the value replaces any stored one
	List *List `json:"list,omitempty"` // nil if the value replaces the field as a whole
	Set  *Set  `json:"set,omitempty"`  // the same for a slice without rows

	// Nil names a nested struct around the field whose pointer becomes nil, unless one of its fields has a value afterwards.
	Nil string `json:"nil,omitempty"`
}

// Holder is what actors.Edit embeds, so that the library reaches its changes and applications do not.
type Holder[T any] struct{ edit Edit }

func (h *Holder[T]) held() (*Edit, reflect.Type) { return &h.edit, reflect.TypeFor[T]() }

// Holding is a pointer to a [Holder], or to a struct that embeds one.
type Holding interface{ held() (*Edit, reflect.Type) }

// In returns the edit in a holder.
func In(h Holding) *Edit {
	e, _ := h.held()
	return e
}

// RecordOf returns T for the type actors.Edit[T], and nil for any other.
func RecordOf(typ reflect.Type) reflect.Type {
	if typ.Kind() != reflect.Struct || typ.NumField() != 1 || !isHolder(typ.Field(0).Type) {
		return nil
	}
	h, ok := reflect.New(typ).Interface().(Holding)
	if !ok {
		return nil
	}
	_, record := h.held()
	return record
}

func isHolder(typ reflect.Type) bool {
	return typ.Kind() == reflect.Struct && typ.NumField() == 1 && typ.Field(0).Type == reflect.TypeFor[Edit]()
}

// IsInside reports whether a value of typ can contain an actors.Edit outside of an interface.
func IsInside(typ reflect.Type) bool { return reaches(typ, map[reflect.Type]bool{}) }

func reaches(typ reflect.Type, seen map[reflect.Type]bool) bool {
	if seen[typ] {
		return false
	}
	seen[typ] = true
	switch typ.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Array, reflect.Map:
		return reaches(typ.Elem(), seen)
	case reflect.Struct:
		for f := range typ.Fields() {
			if reaches(f.Type, seen) {
				return true
			}
		}
	}
	return isHolder(typ)
}

// Of returns the edit in an actors.Edit, and the type of its record. That is nil for any other value.
func Of(input any) (Edit, reflect.Type) {
	if input == nil || RecordOf(reflect.TypeOf(input)) == nil {
		return Edit{}, nil
	}
	p := reflect.New(reflect.TypeOf(input))
	p.Elem().Set(reflect.ValueOf(input))
	e, record := p.Interface().(Holding).held()
	return *e, record
}

// Changed reports whether the edit changes a field, one inside of the nested struct with that name, or a nested struct around it.
func (e Edit) Changed(name string) bool {
	if _, ok := e.Changes[name]; ok {
		return true
	}
	for changed := range e.Changes {
		if isInside(changed, name) || isInside(name, changed) {
			return true
		}
	}
	return false
}

// isInside reports whether a name is that of a part of a nested struct.
func isInside(name, nested string) bool {
	rest, ok := strings.CutPrefix(name, nested)
	return ok && strings.HasPrefix(rest, ".")
}

// Fill stores copies of the values in a zero record.
func (e Edit) Fill(record reflect.Value) {
	for _, f := range FieldsOf(record.Type()).setBy(e) {
		f.Set(record, clone(e.Values[f.Name], 0))
	}
}

// Omitted returns the name of a field that is set and that Marshal leaves out, or "".
func (e Edit) Omitted(record reflect.Type) string {
	for _, f := range FieldsOf(record).omitted {
		if _, ok := e.Changes[f.Name]; ok {
			return f.Name
		}
	}
	return ""
}

// With returns an edit that also sets a field, or all fields of a nested struct, whatever is stored.
func (e Edit) With(record reflect.Type, name string, value any) (Edit, error) {
	fields := FieldsOf(record)
	target := fields.settable(name)
	if target == nil {
		return e, fmt.Errorf("%s has no such field: fields have the names of its JSON", record)
	}
	v, ok := convert(value, target.Type)
	if !ok {
		return e, fmt.Errorf("the field is a %s, and cannot hold this %T", target.Type, value)
	}
	whole := reflect.New(record).Elem()
	target.Set(whole, clone(v, 0))
	next := New()
	next.watch = e.watch
	maps.Copy(next.Values, e.Values)
	maps.Copy(next.Changes, e.Changes)
	for set := range e.Values {
		if isInside(set, name) {
			delete(next.Values, set)
			delete(next.Changes, set)
		}
	}
	for f := range fields.ToStore(target, whole) {
		next.Values[f.Name], next.Changes[f.Name] = f.Get(whole), Change{Nil: nilAround(f, whole)}
	}
	return next, nil
}

// convert returns a value as one of typ. It allows what Go allows for nil and for constants, and makes a pointer if typ is one.
func convert(value any, typ reflect.Type) (reflect.Value, bool) {
	v, result := reflect.ValueOf(value), reflect.New(typ).Elem()
	isNumber := func(v reflect.Value) bool { return v.CanInt() || v.CanUint() || v.CanFloat() }
	switch {
	case value == nil:
	case v.Type().AssignableTo(typ):
		result.Set(v)
	case typ.Kind() == reflect.Pointer:
		inner, ok := convert(value, typ.Elem())
		if !ok {
			return result, false
		}
		result.Set(inner.Addr())
	case v.Kind() == typ.Kind() && v.CanConvert(typ):
		result.Set(v.Convert(typ))
	case isNumber(v) && isNumber(result):
		result.Set(v.Convert(typ))
		losesSign := result.CanUint() && v.CanInt() && v.Int() < 0
		return result, result.Convert(v.Type()).Equal(v) && !losesSign
	default:
		return result, false
	}
	return result, true
}

// document is the stored form of an Edit.
type document struct {
	Values  map[string]json.RawMessage `json:"values"`
	Changes map[string]Change          `json:"changes"`
}

// Marshal returns the JSON of an edit, without the fields that the JSON of the record leaves out. Equal edits give equal bytes.
func (e Edit) Marshal(record reflect.Type) ([]byte, error) {
	doc := document{map[string]json.RawMessage{}, map[string]Change{}}
	for _, f := range sorted(FieldsOf(record).WithNested, maps.Keys(e.Values)) {
		text, err := json.Marshal(storedValue(e.Values[f.Name], 0))
		if err != nil {
			return nil, fmt.Errorf("field %s: %w", f.Name, err)
		}
		doc.Values[f.Name] = text
		if change, ok := e.Changes[f.Name]; ok {
			doc.Changes[f.Name] = change
		}
	}
	return json.Marshal(doc)
}

// Unmarshal reads what Marshal has written. It ignores fields that the record does not have, because another build may have written them.
func Unmarshal(record reflect.Type, text []byte) (Edit, error) {
	var doc document
	if err := json.Unmarshal(text, &doc); err != nil {
		return Edit{}, err
	}
	if doc.Changes == nil {
		return Edit{}, errors.New(`the JSON of an edit needs "values" and "changes": only the handlers of package web read "from" and "to"`)
	}
	e, fields := New(), FieldsOf(record)
	for _, f := range sorted(fields.WithNested, maps.Keys(doc.Values)) {
		raw := doc.Values[f.Name]
		if f.Nested != nil && string(raw) != "null" { // in that build, the field was no struct
			continue
		}
		value, err := readValue(f.Type, raw)
		if err != nil {
			return Edit{}, err
		}
		e.Values[f.Name] = value
		if change, ok := doc.Changes[f.Name]; ok {
			e.Changes[f.Name] = change
		}
	}
	return e, nil
}
