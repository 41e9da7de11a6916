package editform

import (
	"encoding/json"
	"fmt"
	"math"
	"reflect"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/edit"
	"github.com/lockstep-go/lockstep/internal/form"
	"github.com/lockstep-go/lockstep/internal/member"
	"github.com/lockstep-go/lockstep/internal/texts"
)

var textNotForPrograms = texts.New("“{label}” cannot be changed with JSON. The application has to list it in web.Answer.Editable.")

// CheckEditable returns an error if one of the names is neither an open field of the record nor a nested struct with one.
func (f Form) CheckEditable(names []string) error {
	for _, name := range names {
		isNamed := func(field *edit.Field) bool { return !field.IsClosed && isListed(field, []string{name}) }
		if !slices.ContainsFunc(edit.FieldsOf(f.Record).All, isNamed) {
			return fmt.Errorf("%s has no field %q that a visitor can set: fields have the names of its JSON", f.Record, name)
		}
	}
	return nil
}

func isListed(f *edit.Field, names []string) bool {
	return slices.ContainsFunc(names, func(name string) bool { return f.Name == name || strings.HasPrefix(f.Name, name+".") })
}

// DecodeJSON reads the document {"from":{…},"to":{…}} of a program, which may change the editable fields. A field of to is changed unless
// from has the same value. A field that from lacks is based on the zero value. The errors are those of form.Schema.DecodeJSON.
func (f Form) DecodeJSON(body []byte, o form.Options, editable []string) (edit.Edit, form.Result, error) {
	var doc struct{ From, To json.RawMessage }
	if err := actors.CheckDocument("arguments", []byte(strings.TrimPrefix(string(body), "\ufeff")), o.Limit); err != nil {
		return edit.Edit{}, form.Result{}, err
	}
	if actors.DecodeStrict("arguments", body, &doc, math.MaxInt) != nil || !isObject(doc.From) || !isObject(doc.To) {
		reason := `an edit has the objects "from" and "to", as in {"from":{"name":"old"},"to":{"name":"new"}}`
		return edit.Edit{}, form.Result{}, &actors.InvalidDocument{What: "arguments", Reason: reason}
	}
	schema, from, to := form.Of(f.Record), reflect.New(f.Record), reflect.New(f.Record)
	result, err := schema.DecodeJSON(doc.To, o, to.Interface())
	if err != nil {
		return edit.Edit{}, form.Result{}, err
	}
	before, err := schema.DecodeJSON(doc.From, o, from.Interface())
	if err != nil {
		return edit.Edit{}, form.Result{}, err
	}
	result.Problems = append(result.Problems, before.Problems...)

	e, inFrom, inTo := edit.New(), namesIn(f.Record, doc.From, "", 0), namesIn(f.Record, doc.To, "", 0)
	for _, field := range edit.FieldsOf(f.Record).All {
		if field.IsClosed || !isListed(field, inTo) {
			continue
		}
		precision := edit.Precision{IsOpen: field.Row != nil}
		e.Compare(field, from, to, precision)
		if _, isChanged := e.Changes[field.Name]; !isChanged && !isListed(field, inFrom) {
			e.Changes[field.Name] = edit.Change{Base: &edit.Base{Precision: precision}}
		}
		if _, isChanged := e.Changes[field.Name]; isChanged && !isListed(field, editable) {
			delete(e.Changes, field.Name)
			delete(e.Values, field.Name)
			problem := form.Problem{Field: field.Name, Label: schema.Label(field.Name), Code: "invalid", Text: textNotForPrograms}
			result.Problems = append(result.Problems, problem)
		}
	}
	return e, result, nil
}

func isObject(document json.RawMessage) bool { return len(document) > 0 && document[0] == '{' }

// namesIn returns the names of the fields that the JSON of a struct has, and those of the nested structs that are null.
func namesIn(typ reflect.Type, document json.RawMessage, prefix string, depth int) (names []string) {
	var object map[string]json.RawMessage
	if depth > member.MaxDepth || json.Unmarshal(document, &object) != nil {
		return nil
	}
	for key, value := range object {
		m, ok := member.For(typ, key)
		if !ok {
			continue
		}
		if inner, isNested := member.StructOf(m.Type); isNested && isObject(value) {
			names = append(names, namesIn(inner, value, prefix+m.Key+".", depth+1)...)
		} else {
			names = append(names, prefix+m.Key)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}
