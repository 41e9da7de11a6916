package form

import (
	"cmp"
	"reflect"
	"strings"
	"sync"
	"unicode"

	"github.com/lockstep-go/lockstep/internal/form/member"
)

const maxDepth = member.MaxDepth

// Schema maps the names of form fields to the fields of one type of input.
type Schema struct {
	input  reflect.Type
	root   reflect.Type  // the struct that the input is or points to, or nil
	single *member.Field // the form field "value", if the input is not a struct
	files  []string      // the result of Files
}

// Field describes a field that a form can set.
type Field struct {
	Label  string
	IsFile bool
	Many   bool // a slice: the form can send several values or files
	Tag    reflect.StructTag
}

// place is a field, a nested struct or a list of rows, in the input or in a row.
type place struct{ *member.Field }

// element returns the type of one value, one row, or the nested struct.
func (p place) element() reflect.Type {
	if p.IsMany {
		return p.Type.Elem()
	}
	return cmp.Or(p.Nested, p.Type)
}

func (p place) isFile() bool { return member.IsFile(member.Indirect(p.element())) }

// label returns what messages call the place. It is empty for an input that is not a struct.
func (p place) label() string {
	if len(p.Index) == 0 {
		return ""
	}
	if label := p.Tag.Get("label"); label != "" {
		return label
	}
	return readable(strings.ReplaceAll(strings.TrimSuffix(p.Name, p.Key), ".", " ") + p.Key)
}

var schemas sync.Map // *Schema by reflect.Type

// Of returns the schema of a type of input. Of and the schema are safe for concurrent use.
func Of(input reflect.Type) *Schema {
	if s, ok := schemas.Load(input); ok {
		return s.(*Schema)
	}
	s := &Schema{input: input}
	if root, ok := member.StructOf(input); ok {
		s.root = root
	} else {
		s.single = member.NewField("value", input)
	}
	s.files = s.listFiles()
	schemas.Store(input, s)
	return s
}

// IsOf reports whether this is the schema of a type of input.
func (s *Schema) IsOf(input reflect.Type) bool { return s.input == input }

// Field returns the field with a form name, such as "lines.7.qty". Nested structs and lists of rows are not fields.
func (s *Schema) Field(name string) (Field, bool) {
	p, _, ok := s.find(name)
	if !ok || p.Nested != nil || p.Row != nil {
		return Field{}, false
	}
	return Field{Label: p.label(), IsFile: p.isFile(), Many: p.IsMany, Tag: p.Tag}, true
}

// Label returns the label of a field, a nested struct, a list or a row. It is empty for an unknown name, and if the input is not a struct.
func (s *Schema) Label(name string) string {
	if p, _, ok := s.find(name); ok {
		return p.label()
	}
	return ""
}

// rootPath returns the parts of a name that precede those of the input's fields or rows.
func (s *Schema) rootPath() []string {
	if s.single != nil {
		return []string{"value"}
	}
	return nil
}

// find returns the place with a form name, and the rows that contain it, the outermost first. The place of a row, such as "lines.7", is
// its list. It reports false if a visitor can set no such place.
func (s *Schema) find(name string) (p place, steps []step, ok bool) {
	rest := name
	f, tail := s.cut(name)
	for f != nil && !f.IsClosed {
		if f.Name == rest {
			return place{f}, steps, true
		}
		number, inner, more := strings.Cut(tail, ".")
		index, ok := ParseIndex(number)
		if !ok || len(steps) == maxDepth {
			break
		}
		steps = append(steps, step{place{f}, name[:len(name)-len(tail)-1], index})
		if !more {
			return place{f}, steps, true
		}
		rest = inner
		f, tail = member.Cut(f.Row, inner)
	}
	return place{}, nil, false
}

// cut is member.Cut for the input.
func (s *Schema) cut(name string) (f *member.Field, rest string) {
	if s.single == nil {
		return member.Cut(s.root, name)
	}
	if start, rest, more := strings.Cut(name, "."); start == s.single.Name && (!more || s.single.Row != nil) {
		return s.single, rest
	}
	return nil, ""
}

// readable turns the JSON keys of a field into a label: unit_price and unitPrice become "Unit price".
func readable(keys string) string {
	var b strings.Builder
	name := []rune(keys)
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
