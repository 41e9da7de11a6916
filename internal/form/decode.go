package form

import (
	"cmp"
	"maps"
	"math"
	"net/url"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/form/member"
)

// Options describe the request whose values are decoded.
type Options struct {
	Location *time.Location           // of times without an offset; nil is UTC
	Language string                   // the visitor's, as a BCP 47 tag; empty if it is not known
	Browser  string                   // the first language of the browser, which can make a typed number ambiguous
	Ignored  []string                 // names that are no error if the input does not have them
	Files    map[string][]actors.File // the stored files of the request, by form name
	Limit    int                      // of the input in bytes; 0 is no limit
}

// Result is the outcome of decoding.
type Result struct {
	Problems []Problem // one for each field that could not be decoded, in the order of the input's fields
	Input    any       // what the handler gets, for templates; the caller sets it when the input is complete

	rows        map[string][]int // the ascending indexes of each list, by its form name
	longestList int              // the length of the longest of these names
}

// decoder decodes one request.
type decoder struct {
	Result
	Options
	schema *Schema
	input  reflect.Value

	shown   string        // the value of FieldShown
	marks   map[Mark]bool // its Fields; nil until they are needed
	offsets map[Mark]int  // of the times in it; nil until the first time is decoded
}

func (s *Schema) newDecoder(o Options, into any) *decoder {
	o.Location = cmp.Or(o.Location, time.UTC)
	return &decoder{Options: o, schema: s, input: reflect.ValueOf(into).Elem()}
}

// entry is a name that a form has sent, with its place in the input.
type entry struct {
	name  string
	place place
	steps []step
}

// Decode stores the values of a form in the zero input that into points to. A field with a problem stays zero.
// The error is an *actors.TooLarge, or an *actors.InvalidDocument if a type that decodes itself has panicked.
func (s *Schema) Decode(values map[string][]string, o Options, into any) (Result, error) {
	d := s.newDecoder(o, into)
	d.shown = url.Values(values).Get(FieldShown)
	entries, size := d.findEntries(values)
	if o.Limit > 0 && size > o.Limit {
		return Result{}, &actors.TooLarge{What: "form", Bytes: size, Limit: o.Limit}
	}
	if s.single == nil {
		allocate(d.input)
	}
	files := d.findFiles()
	for _, e := range entries {
		if err := d.setEntry(e, values[e.name]); err != nil {
			return Result{}, err
		}
	}
	clearClosed(d.input, visits{})
	d.removeFiles()
	d.setFiles(files)
	if s.single != nil && len(d.Problems) == 0 && len(files) == 0 && !hasValue(entries, values) {
		d.report("value", "", missing)
	}
	d.sortProblems()
	return d.Result, nil
}

// findEntries returns the names that the input has, and the size of their values. It records their rows, and reports unknown names.
func (d *decoder) findEntries(values map[string][]string) (entries []entry, size int) {
	entries = make([]entry, 0, len(values))
	for _, name := range slices.Sorted(maps.Keys(values)) { // sorted, so that the same form always gets the same result
		p, steps, isKnown := d.schema.find(name)
		switch {
		case len(values[name]) == 0:
		case !isKnown || p.Nested != nil || p.Row != nil && !isBlank(values[name]...):
			if !d.isIgnored(name) && !isFromBrowser(name, values) {
				d.reportUnknown(name, unknownField)
			}
		case d.addRows(steps):
			entries = append(entries, entry{name, p, steps})
			size += len(name)
			for _, text := range values[name] {
				size += len(text)
			}
		}
	}
	return entries, size
}

// hasValue reports whether a form has sent a value for an input that is not a struct.
func hasValue(entries []entry, values map[string][]string) bool {
	if len(entries) != 1 {
		return len(entries) > 1
	}
	p := entries[0].place
	optional := p.isFile() || p.Type.Kind() == reflect.Pointer
	return !optional || !isBlank(values[entries[0].name]...)
}

// setEntry decodes the values of one name. The rows in the name are created even if the values are empty or wrong.
func (d *decoder) setEntry(e entry, values []string) error {
	row, p := d.rowOf(e), e.place
	if p.Row != nil || p.isFile() {
		if !isBlank(values...) {
			d.report(e.name, p.label(), textForFile)
		}
		return nil
	}
	if member.Indirect(p.element()) == timeType {
		values = d.addOffsets(e.name, values)
	}
	v, f, err := d.parseField(p, values, d.isTyped(e.name))
	if f != nil {
		d.report(e.name, p.label(), f)
	} else if v.IsValid() {
		fieldAt(row, p.Index).Set(v)
	}
	return err
}

// rowOf returns the innermost row in the name of an entry, or the input. It creates each list with the rows that the form has sent.
func (d *decoder) rowOf(e entry) reflect.Value {
	v := d.input
	for _, s := range e.steps {
		list, indexes := fieldAt(v, s.list.Index), d.rows[s.name]
		if list.Len() != len(indexes) {
			list.Set(reflect.MakeSlice(list.Type(), len(indexes), len(indexes)))
		}
		position, _ := slices.BinarySearch(indexes, s.index)
		v = allocate(list.Index(position))
	}
	return v
}

// fieldAt is reflect.Value.FieldByIndex, but creates the structs on the way.
func fieldAt(v reflect.Value, index []int) reflect.Value {
	for _, i := range index {
		v = allocate(v).Field(i)
	}
	return v
}

// allocate returns the value behind all pointers of v, and creates it if a pointer is nil.
func allocate(v reflect.Value) reflect.Value {
	for v.Kind() == reflect.Pointer {
		if v.IsNil() {
			v.Set(reflect.New(v.Type().Elem()))
		}
		v = v.Elem()
	}
	return v
}

// sortProblems puts the problems in the order of the input's fields and rows. Unknown names come last. A field keeps its first problem.
func (d *decoder) sortProblems() {
	if len(d.Problems) < 2 {
		return
	}
	paths := make(map[string][]int, len(d.Problems))
	for _, problem := range d.Problems {
		var path []int
		p, steps, isKnown := d.schema.find(problem.Field)
		for _, s := range steps {
			path = append(append(path, s.list.Index...), s.index)
		}
		if isKnown {
			paths[problem.Field] = append(path, p.Index...)
		} else {
			paths[problem.Field] = []int{math.MaxInt}
		}
	}
	slices.SortStableFunc(d.Problems, func(a, b Problem) int {
		return cmp.Or(slices.Compare(paths[a.Field], paths[b.Field]), strings.Compare(a.Field, b.Field))
	})
	d.Problems = slices.CompactFunc(d.Problems, func(a, b Problem) bool { return a.Field == b.Field })
}
