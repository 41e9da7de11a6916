package form

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/document"
	"github.com/lockstep-go/lockstep/internal/form/member"
)

// Limits of the search for the wrong fields of a document. A document that exceeds one is refused with the problems found so far.
const (
	maxSearchedBytes = 16 << 20
	maxJSONProblems  = 100
	attemptBytes     = 1 << 10 // what the start of a decoder counts as
)

// DecodeJSON stores a JSON document in the zero input that into points to, by the rules of [actors.DecodeStrict]. A field with a problem
// stays zero. Of the options, only Limit applies.
//
// The error is an *actors.TooLarge, or an *actors.InvalidDocument if the document is wrong as a whole or a type that decodes itself has
// panicked.
func (s *Schema) DecodeJSON(body []byte, o Options, into any) (Result, error) {
	result, err := s.DecodeStoredJSON(body, o, into)
	if err != nil {
		return Result{}, err
	}
	problems, err := s.ReadEntries(strings.Join(s.rootPath(), "."), reflect.ValueOf(into).Elem())
	if err != nil {
		return Result{}, err
	}
	d := decoder{Result: result, schema: s}
	d.Problems = append(d.Problems, problems...)
	d.sortProblems()
	return d.Result, nil
}

// DecodeStoredJSON is DecodeJSON without [Schema.ReadEntries], for a document that repeats stored values.
func (s *Schema) DecodeStoredJSON(body []byte, o Options, into any) (Result, error) {
	doc := bytes.TrimPrefix(body, []byte("\ufeff")) // what DecodeStrict reads
	if _, none := into.(*actors.None); none && len(doc) == 0 {
		return Result{}, nil
	}
	d := s.newDecoder(o, into)
	limit := cmp.Or(o.Limit, math.MaxInt)
	if refusal := actors.DecodeStrict("arguments", body, into, limit); refusal != nil {
		d.input.SetZero()
		search := jsonSearch{decoder: d, left: maxSearchedBytes}
		if document.Check("arguments", doc, limit) != nil || !search.run(doc) {
			d.input.SetZero()
			return Result{}, cmp.Or(search.panicked, refusal)
		}
	}
	clearClosed(d.input, visits{})
	if err := d.reportClosedKeys(doc); err != nil {
		return Result{}, err
	}
	d.removeFiles()
	d.sortProblems()
	return d.Result, nil
}

// jsonSearch finds the wrong fields of a document that is well-formed, but does not decode. It decodes each member alone, and descends
// into those that fail. So encoding/json alone decides what is valid.
type jsonSearch struct {
	*decoder
	left     int  // how many more bytes it may decode
	stopped  bool // by a limit or a panic
	panicked error
}

// run reports whether the problems explain why the document does not decode. There are none if its only fault was an empty file.
func (s *jsonSearch) run(doc []byte) bool {
	doc = bytes.TrimSpace(doc)
	switch {
	case s.schema.single != nil:
		s.descend(s.input, doc, "value", "")
	case doc[0] == '{':
		s.searchObject(allocate(s.input), doc, "")
	default:
		return false
	}
	return s.panicked == nil && (!s.stopped || len(s.Problems) > 0)
}

// fails decodes a document into v, and reports whether v has refused it. After the search has stopped, it does nothing.
func (s *jsonSearch) fails(v reflect.Value, doc []byte) bool {
	s.left -= len(doc) + attemptBytes
	if s.stopped = s.stopped || s.left < 0 || len(s.Problems) >= maxJSONProblems; s.stopped {
		return false
	}
	err := actors.DecodeStrict("arguments", doc, v.Addr().Interface(), math.MaxInt)
	if invalid, ok := errors.AsType[*actors.InvalidDocument](err); ok && invalid.Panic != nil {
		s.stopped, s.panicked = true, err
		return false
	}
	return err != nil
}

// descend finds out why v has refused a document. What is wrong stays zero in v.
func (s *jsonSearch) descend(v reflect.Value, doc []byte, name string, tag reflect.StructTag) {
	v.SetZero()
	typ := member.Indirect(v.Type())
	switch {
	case member.IsFile(typ) || typ.Kind() == reflect.Slice && member.IsFile(member.Indirect(typ.Elem())):
		if !isBlankJSON(doc) {
			s.reportAt(name, notUploaded)
		}
	case member.DecodesItself(typ):
		s.reportAt(name, s.selfFault(typ, doc))
	case doc[0] == '{' && (typ.Kind() == reflect.Struct || isStringMap(typ)):
		s.searchObject(allocate(v), doc, name+".")
	case doc[0] == '[' && typ.Kind() == reflect.Slice:
		s.searchList(allocate(v), doc, name)
	default:
		s.reportAt(name, typeFault(typ, doc, tag))
	}
}

// searchObject decodes the members of an object into a struct or a map.
func (s *jsonSearch) searchObject(v reflect.Value, doc []byte, prefix string) {
	var object map[string]json.RawMessage
	_ = json.Unmarshal(doc, &object) // it is a well-formed object
	for _, key := range slices.Sorted(maps.Keys(object)) {
		if s.stopped {
			return
		}
		quoted, _ := json.Marshal(key)
		if !s.fails(v, fmt.Appendf(nil, "{%s:%s}", quoted, object[key])) {
			continue
		}
		if v.Kind() == reflect.Map {
			value := reflect.New(v.Type().Elem()).Elem()
			s.descend(value, object[key], prefix+clip(key), "")
			v.SetMapIndex(reflect.ValueOf(key).Convert(v.Type().Key()), value)
		} else if m, ok := member.For(v.Type(), key); ok && !m.Closed {
			s.descend(fieldAt(v, m.Index), object[key], prefix+m.Key, m.Tag)
		} else {
			s.reportUnknown(prefix+key, unknownField)
		}
	}
}

// searchList decodes the elements of an array into a slice. The problem of an element that is not a row belongs to the slice, as in a form.
func (s *jsonSearch) searchList(v reflect.Value, doc []byte, name string) {
	var elements []json.RawMessage
	_ = json.Unmarshal(doc, &elements) // it is a well-formed array
	v.Set(reflect.MakeSlice(v.Type(), len(elements), len(elements)))
	_, isRow := member.StructOf(v.Type().Elem())
	before := len(s.Problems)
	for i, element := range elements {
		switch {
		case !s.fails(v.Index(i), element):
		case isRow:
			s.descend(v.Index(i), element, name+"."+strconv.Itoa(i), "")
		default:
			if s.descend(v.Index(i), element, name, ""); len(s.Problems) > before {
				v.SetZero()
				return
			}
		}
	}
}

func isStringMap(typ reflect.Type) bool {
	return typ.Kind() == reflect.Map && typ.Key().Kind() == reflect.String && !member.DecodesItself(typ.Key())
}

// isBlankJSON reports whether a document is a blank string, or an array of those.
func isBlankJSON(doc []byte) bool {
	all := []string{""}
	if doc[0] == '[' {
		return json.Unmarshal(doc, &all) == nil && isBlank(all...)
	}
	return json.Unmarshal(doc, &all[0]) == nil && isBlank(all...)
}

// selfFault returns the fault for a document that a type has refused which decodes itself.
func (s *jsonSearch) selfFault(typ reflect.Type, doc []byte) (f *fault) {
	if typ == timeType {
		return notTime.with("2026-03-24T09:05:00Z")
	}
	defer func() {
		if p := recover(); p != nil {
			s.stopped, s.panicked = true, panicError("arguments", p)
			f = notValid
		}
	}()
	if refusal := json.Unmarshal(doc, reflect.New(typ).Interface()); refusal != nil {
		return faultOf(refusal)
	}
	return otherJSONType.with(`"text"`)
}

// typeFault returns the fault for a document that does not fit a type without methods.
func typeFault(typ reflect.Type, doc []byte, tag reflect.StructTag) *fault {
	v, example := reflect.New(typ).Elem(), "{}"
	var outOfRange *fault
	switch {
	case v.CanInt(), v.CanUint():
		example, outOfRange = "12", setWhole(v, string(doc), numberStyle{marks: pointMarks})
	case v.CanFloat(), typ == numberType:
		example, outOfRange = "12.5", setFloat(v, string(doc), numberStyle{marks: pointMarks})
	case v.Kind() == reflect.Bool:
		example = "true"
	case v.Kind() == reflect.String:
		example = `"text"`
	case v.Kind() == reflect.Slice, v.Kind() == reflect.Array:
		example = "[]"
	}
	if slices.Contains(strings.Split(tag.Get("json"), ",")[1:], "string") {
		return otherJSONType.with(strconv.Quote(example))
	}
	if outOfRange != nil && doc[0] != '"' {
		return outOfRange
	}
	return otherJSONType.with(example)
}
