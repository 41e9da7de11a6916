package edit

import (
	"iter"
	"maps"
	"reflect"
	"slices"
	"strings"
	"sync"

	"github.com/lockstep-go/lockstep/internal/member"
)

// Field is a part of a record or of a row that changes as a whole. The fields of a nested struct are separate, and a slice is one field.
type Field = member.Field

// Fields finds the fields of one type of record or row. Its methods start from names or from values, so their cost follows the form and
// the record, and not the number of structs that the type can reach.
type Fields struct {
	typ     reflect.Type
	id      *Field
	omitted []*Field // those with the tag json:"-", by their names in Go
	isSmall bool     // it has at most maxSmall fields, with those of all nested structs
}

const maxSmall = 1000

var knownFields sync.Map // *Fields by reflect.Type

// FieldsOf returns the fields of a struct. Other types have none. It is safe for concurrent use.
func FieldsOf(typ reflect.Type) *Fields {
	if known, ok := knownFields.Load(typ); ok {
		return known.(*Fields)
	}
	direct := member.Fields(typ)
	all := &Fields{typ: typ, isSmall: countDown(direct, maxSmall) >= 0}
	if i := slices.IndexFunc(direct, func(f *Field) bool { return f.IsID }); i >= 0 {
		all.id = direct[i]
	}
	if typ.Kind() == reflect.Struct {
		all.addOmitted()
	}
	knownFields.Store(typ, all)
	return all
}

// countDown subtracts the number of some fields and of all inside of them from left. It stops as soon as the result is negative.
func countDown(fields []*Field, left int) int {
	for _, f := range fields {
		if left < 0 {
			break
		}
		left = countDown(f.Inner(), left-1)
	}
	return left
}

func (all *Fields) addOmitted() {
	for f := range all.typ.Fields() {
		if f.IsExported() && f.Tag.Get("json") == "-" && all.settable(f.Name) == nil {
			all.omitted = append(all.omitted, &Field{Name: f.Name, Type: f.Type, IsClosed: true, Index: f.Index})
		}
	}
}

// ID returns the field that identifies the record or the row, or nil.
func (all *Fields) ID() *Field { return all.id }

// Cut returns the field to which a name in a form belongs, or nil. For a list of rows it also returns what follows its name and a dot.
func (all *Fields) Cut(name string) (f *Field, rest string) {
	if f, rest = member.Cut(all.typ, name); f == nil || f.Nested != nil {
		return nil, ""
	}
	return f, rest
}

// Named returns the field with a name, or nil.
func (all *Fields) Named(name string) *Field {
	if f, _ := all.Cut(name); f != nil && f.Name == name {
		return f
	}
	return nil
}

// WithNested returns the field or the nested struct with a name, or nil.
func (all *Fields) WithNested(name string) *Field {
	if f, _ := member.Cut(all.typ, name); f != nil && f.Name == name {
		return f
	}
	return nil
}

// settable is WithNested, and also finds the fields that JSON leaves out.
func (all *Fields) settable(name string) *Field {
	if i := slices.IndexFunc(all.omitted, func(f *Field) bool { return f.Name == name }); i >= 0 {
		return all.omitted[i]
	}
	return all.WithNested(name)
}

// Has reports whether a name is that of a field, of one that JSON leaves out, or of a nested struct.
func (all *Fields) Has(name string) bool { return all.settable(name) != nil }

// Among returns the fields that have one of the names, each once and in the order of the struct.
func (all *Fields) Among(names ...iter.Seq[string]) []*Field { return sorted(all.Named, names...) }

// setBy returns all that has a value in an edit, in the order of the struct. A nested struct precedes its fields.
func (all *Fields) setBy(e Edit) []*Field { return sorted(all.settable, maps.Keys(e.Values)) }

func sorted(find func(name string) *Field, lists ...iter.Seq[string]) (fields []*Field) {
	for _, names := range lists {
		for name := range names {
			if f := find(name); f != nil {
				fields = append(fields, f)
			}
		}
	}
	slices.SortFunc(fields, func(a, b *Field) int { return slices.Compare(a.Index, b.Index) })
	return slices.CompactFunc(fields, func(a, b *Field) bool { return a.Name == b.Name })
}

// In returns the fields of some records or rows, in the order of the struct. A nested struct whose pointer is nil in all of them counts as
// one field.
func (all *Fields) In(records ...reflect.Value) iter.Seq[*Field] {
	return func(yield func(*Field) bool) { all.walk(member.Fields(all.typ), records, false, yield) }
}

// ToStore returns the fields that an edit stores for a field or a nested struct of some records, or for nil those of the whole records.
//
// It differs from In for a small type, where it also returns the fields behind nil pointers. Release 0.4 reads only those, and workflows
// and keys compare an edit with the bytes that it has stored.
func (all *Fields) ToStore(part *Field, records ...reflect.Value) iter.Seq[*Field] {
	fields := []*Field{part}
	if part == nil {
		fields = member.Fields(all.typ)
	}
	return func(yield func(*Field) bool) { all.walk(fields, records, all.isSmall, yield) }
}

// walk yields some fields, and in place of a nested struct those inside of it. It reports whether yield wants more.
func (all *Fields) walk(fields []*Field, records []reflect.Value, entersNil bool, yield func(*Field) bool) bool {
	for _, f := range fields {
		isPresent := func(record reflect.Value) bool { return f.Type.Kind() != reflect.Pointer || !f.Get(record).IsNil() }
		switch {
		case f.Nested != nil && (entersNil || slices.ContainsFunc(records, isPresent)):
			if !all.walk(f.Inner(), records, entersNil, yield) {
				return false
			}
		case all.isShadowed(f):
		case !yield(f):
			return false
		}
	}
	return true
}

// isShadowed reports whether a JSON key with a dot gives an earlier field the same name.
func (all *Fields) isShadowed(f *Field) bool {
	return strings.Contains(f.Name, ".") && !slices.Equal(all.WithNested(f.Name).Index, f.Index)
}

// nilAround returns the name of the outermost nested struct around a field that is a nil pointer in a record, or "".
func nilAround(f *Field, record reflect.Value) string {
	fields := FieldsOf(member.Indirect(record.Type()))
	for i, c := range f.Name {
		if c != '.' {
			continue
		}
		if outer := fields.WithNested(f.Name[:i]); outer != nil && outer.Type.Kind() == reflect.Pointer && outer.Get(record).IsNil() {
			return outer.Name
		}
	}
	return ""
}
