package form

import (
	"cmp"
	"reflect"
	"slices"
	"strings"
	"sync"
	"unicode"

	"github.com/lockstep-go/lockstep/internal/member"
)

const maxDepth = member.MaxDepth

// Schema maps the names of form fields to the fields of one type of input.
type Schema struct {
	input  reflect.Type
	root   *table
	single bool     // the input is not a struct, and is the form field "value"
	files  []string // the result of Files
}

// Field describes a field that a form can set.
type Field struct {
	Label  string
	IsFile bool
	Many   bool // a slice: the form can send several values or files
	Tag    reflect.StructTag
}

// table maps the dotted names in the input, or in one row, to their places.
type table struct {
	places  map[string]*place
	longest int // the length of the longest name
}

// place is a field, a nested struct or a list of rows.
type place struct {
	Field
	index  []int        // of the struct fields that lead to it from the input or the row
	typ    reflect.Type // of one value
	nested bool         // a struct, whose fields have their own places
	row    *table       // not nil for a list of rows
	marks  marks
}

var schemas sync.Map // *Schema by reflect.Type

// Of returns the schema of a type of input. Of and the schema are safe for concurrent use.
func Of(input reflect.Type) *Schema {
	if s, ok := schemas.Load(input); ok {
		return s.(*Schema)
	}
	s := &Schema{input: input}
	all := tables{}
	if typ, ok := member.StructOf(input); ok {
		s.root = all.of(typ)
	} else {
		s.root = &table{places: map[string]*place{"value": all.newPlace(input)}, longest: len("value")}
		s.single = true
	}
	if fileFields.finds(input) {
		s.files = slices.Sorted(slices.Values(s.root.appendFiles(nil, "", nil)))
	}
	schemas.Store(input, s)
	return s
}

// IsOf reports whether this is the schema of a type of input.
func (s *Schema) IsOf(input reflect.Type) bool { return s.input == input }

// Field returns the field with a form name, such as "lines.7.qty". Nested structs and lists of rows are not fields.
func (s *Schema) Field(name string) (Field, bool) {
	p, _ := s.find(name)
	if p == nil || p.nested || p.row != nil {
		return Field{}, false
	}
	return p.Field, true
}

// Label returns the label of a field, a nested struct, a list or a row. It is empty for an unknown name, and if the input is not a struct.
func (s *Schema) Label(name string) string {
	if p, _ := s.find(name); p != nil {
		return p.Label
	}
	return ""
}

// rootPath returns the parts of a name that precede those of the input's fields or rows.
func (s *Schema) rootPath() []string {
	if s.single {
		return []string{"value"}
	}
	return nil
}

// find returns the place with a form name, or nil, and the rows that contain it, the outermost first. The place of a row, such as
// "lines.7", is its list.
func (s *Schema) find(name string) (*place, []step) {
	var steps []step
	t, rest := s.root, name
	for {
		if p, ok := t.places[rest]; ok {
			return p, steps
		}
		list, tail := t.cutList(rest)
		number, inner, more := strings.Cut(tail, ".")
		index, ok := ParseIndex(number)
		if !ok || len(steps) == maxDepth {
			return nil, nil
		}
		steps = append(steps, step{list, name[:len(name)-len(tail)-1], index})
		if !more {
			return list, steps
		}
		t, rest = list.row, inner
	}
}

// cutList returns the list of rows with which a name begins, and the text after the list's name and its dot.
func (t *table) cutList(name string) (list *place, tail string) {
	for i := 0; i+1 < len(name) && i <= t.longest; i++ { // each lookup reads the whole prefix
		if name[i] != '.' || !isDigit(name[i+1]) {
			continue
		}
		if p := t.places[name[:i]]; p != nil && p.row != nil {
			return p, name[i+1:]
		}
	}
	return nil, ""
}

// tables has the table of each struct that is an input or a row. A row can contain rows of its own type.
type tables map[reflect.Type]*table

func (all tables) of(typ reflect.Type) *table {
	t, ok := all[typ]
	if !ok {
		t = &table{places: map[string]*place{}}
		all[typ] = t
		all.addFields(t, typ, nil, nil)
	}
	return t
}

func (all tables) addFields(t *table, typ reflect.Type, path []string, index []int) {
	if len(path) > maxDepth {
		return
	}
	for _, m := range member.Of(typ) {
		if m.Closed {
			continue
		}
		at := append(slices.Clip(path), m.Key)
		p := all.newPlace(m.Type)
		p.Label, p.Tag, p.marks = cmp.Or(m.Tag.Get("label"), readable(at)), m.Tag, marksOf(m.Tag)
		p.index = slices.Concat(index, m.Index)
		name := strings.Join(at, ".")
		if other := t.places[name]; other == nil || other.nested {
			t.places[name] = p
			t.longest = max(t.longest, len(name))
		}
		if p.nested {
			all.addFields(t, p.typ, at, p.index)
		}
	}
}

func (all tables) newPlace(typ reflect.Type) *place {
	p := &place{typ: typ}
	if member.IsMany(typ) {
		p.typ, p.Many = typ.Elem(), true
	}
	switch inner, ok := member.StructOf(p.typ); {
	case ok && p.Many:
		p.row = all.of(inner)
	case ok:
		p.typ, p.nested = inner, true
	default:
		p.IsFile = member.IsFile(member.Indirect(p.typ))
	}
	return p
}

// readable turns the JSON keys of a field into a label: unit_price and unitPrice become "Unit price".
func readable(path []string) string {
	var b strings.Builder
	name := []rune(strings.Join(path, " "))
	for i, r := range name {
		switch {
		case r == '_' || r == '-':
			r = ' '
		case i == 0:
			r = unicode.ToUpper(r)
		case unicode.IsUpper(r) && unicode.IsLower(name[i-1]):
			b.WriteByte(' ')
			if i+1 < len(name) && unicode.IsLower(name[i+1]) {
				r = unicode.ToLower(r)
			}
		}
		b.WriteRune(r)
	}
	return b.String()
}
