package editform

import (
	"encoding/json"
	"fmt"
	"math"
	"reflect"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/document"
	"github.com/lockstep-go/lockstep/internal/form"
	"github.com/lockstep-go/lockstep/internal/form/edit"
	"github.com/lockstep-go/lockstep/internal/form/member"
	"github.com/lockstep-go/lockstep/internal/texts"
)

var textNotForPrograms = texts.New("“{label}” cannot be changed with JSON. The application has to list it in web.Answer.Editable.")

// CheckEditable returns an error if one of the names is neither an open field of the record nor a nested struct with one.
func (f Form) CheckEditable(names []string) error {
	for _, name := range names {
		if field := edit.FieldsOf(f.Record).WithNested(name); field == nil || !f.hasOpenField(field) {
			return fmt.Errorf("%s has no field %q that a visitor can set: fields have the names of its JSON", f.Record, name)
		}
	}
	return nil
}

func (f Form) hasOpenField(part *edit.Field) bool {
	for field := range edit.FieldsOf(f.Record).ToStore(part, reflect.Zero(f.Record)) {
		if !field.IsClosed {
			return true
		}
	}
	return false
}

// isListed reports whether sorted names have that of a field, or of a nested struct around it.
func isListed(f *edit.Field, names []string) bool {
	for name := f.Name; name != ""; name = name[:max(0, strings.LastIndexByte(name, '.'))] {
		if _, ok := slices.BinarySearch(names, name); ok {
			return true
		}
	}
	return false
}

// DecodeJSON reads the document {"from":{…},"to":{…}} of a program, which may change the editable fields. A field of to is changed unless
// from has the same value. A field that from lacks is based on the zero value. The edit has only the values of editable fields, and the id.
// The errors are those of form.Schema.DecodeJSON.
func (f Form) DecodeJSON(body []byte, o form.Options, editable []string) (edit.Edit, form.Result, error) {
	var doc struct{ From, To json.RawMessage }
	if err := document.Check("arguments", []byte(strings.TrimPrefix(string(body), "\ufeff")), o.Limit); err != nil {
		return edit.Edit{}, form.Result{}, err
	}
	if actors.DecodeStrict("arguments", body, &doc, math.MaxInt) != nil || !isObject(doc.From) || !isObject(doc.To) {
		reason := `an edit has the objects "from" and "to", as in {"from":{"name":"old"},"to":{"name":"new"}}`
		return edit.Edit{}, form.Result{}, &actors.InvalidDocument{What: "arguments", Reason: reason}
	}
	schema, from, to := form.Of(f.Record), reflect.New(f.Record), reflect.New(f.Record)
	result, err := schema.DecodeStoredJSON(doc.To, o, to.Interface())
	if err != nil {
		return edit.Edit{}, form.Result{}, err
	}
	before, err := schema.DecodeStoredJSON(doc.From, o, from.Interface())
	if err != nil {
		return edit.Edit{}, form.Result{}, err
	}
	result.Problems = append(result.Problems, before.Problems...)

	e, inFrom := edit.New(), namesIn(f.Record, doc.From, "", 0)
	editable = slices.Sorted(slices.Values(editable))
	for _, field := range f.openFields(namesIn(f.Record, doc.To, "", 0), from, to) {
		precision := edit.Precision{IsOpen: field.Row != nil}
		if sent := field.Get(to); !reflect.DeepEqual(field.Get(from).Interface(), sent.Interface()) {
			problems, err := schema.ReadEntries(field.Name, sent)
			if err != nil {
				return edit.Edit{}, form.Result{}, err
			}
			result.Problems = append(result.Problems, problems...)
		}
		e.Compare(field, from, to, precision)
		if _, isChanged := e.Changes[field.Name]; !isChanged && !isListed(field, inFrom) {
			e.Changes[field.Name] = edit.Change{Base: &edit.Base{Precision: precision}}
		}
		if isListed(field, editable) {
			continue
		}
		if _, isChanged := e.Changes[field.Name]; isChanged {
			problem := form.Problem{Field: field.Name, Label: schema.Label(field.Name), Code: "invalid", Text: textNotForPrograms}
			result.Problems = append(result.Problems, problem)
		}
		delete(e.Changes, field.Name)
		if field != edit.FieldsOf(f.Record).ID() {
			delete(e.Values, field.Name)
		}
	}
	return e, result, nil
}

// openFields returns the fields of some records that have one of the names or are inside of it, and that are not closed. They have the
// order of the struct.
func (f Form) openFields(names []string, records ...reflect.Value) (open []*edit.Field) {
	fields := edit.FieldsOf(f.Record)
	for _, name := range names {
		if part := fields.WithNested(name); part != nil {
			open = slices.AppendSeq(open, fields.ToStore(part, records...))
		}
	}
	open = slices.DeleteFunc(open, func(field *edit.Field) bool { return field.IsClosed })
	slices.SortFunc(open, func(a, b *edit.Field) int { return slices.Compare(a.Index, b.Index) })
	return slices.CompactFunc(open, func(a, b *edit.Field) bool { return a.Name == b.Name })
}

func isObject(doc json.RawMessage) bool { return len(doc) > 0 && doc[0] == '{' }

// namesIn returns the sorted names of the fields that the JSON of a struct has, and those of the nested structs that are null.
func namesIn(typ reflect.Type, doc json.RawMessage, prefix string, depth int) (names []string) {
	var object map[string]json.RawMessage
	if depth > member.MaxDepth || json.Unmarshal(doc, &object) != nil {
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
