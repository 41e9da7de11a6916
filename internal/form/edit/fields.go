package edit

import (
	"iter"
	"maps"
	"reflect"
	"slices"
	"sync"

	"github.com/lockstep-go/lockstep/internal/form/member"
)

// Field is a part of a record or of a row that changes as a whole. The fields of a nested struct are separate, and a slice is one field.
type Field = member.Field

// Fields finds the fields of one type of record or row. Its methods start from names or from values, so their cost follows the form and
// the record, and not the number of structs that the type can reach.
type Fields struct {
	typ     reflect.Type
	id      *Field
	omitted []*Field // those with the tag json:"-", by their names in Go

	// inner has the fields of each nested struct, if the type is small: with those, it has at most maxSmall fields. Otherwise it is nil.
	inner map[*Field][]*Field
}

// maxSmall is more than a record has, unless its structs point to each other. It decides what an edit stores, see [Fields.ToStore].
const maxSmall = 1000

var knownFields sync.Map // *Fields by reflect.Type

// FieldsOf returns the fields of a struct. Other types have none. It is safe for concurrent use.
func FieldsOf(typ reflect.Type) *Fields {
	if known, ok := knownFields.Load(typ); ok {
		return known.(*Fields)
	}
	direct := member.Fields(typ)
	all := &Fields{typ: typ, inner: listInner(direct)}
	if i := slices.IndexFunc(direct, func(f *Field) bool { return f.IsID }); i >= 0 {
		all.id = direct[i]
	}
	if typ.Kind() == reflect.Struct {
		all.addOmitted()
	}
	knownFields.Store(typ, all)
	return all
}

// listInner returns Fields.inner for the direct fields of a type.
func listInner(direct []*Field) map[*Field][]*Field {
	inner, all := map[*Field][]*Field{}, slices.Clone(direct)
	for i := 0; i < len(all); i++ {
		if len(all) > maxSmall {
			return nil
		}
		if f := all[i]; f.Nested != nil {
			inner[f] = f.Inner()
			all = append(all, inner[f]...)
		}
	}
	return inner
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
	return func(yield func(*Field) bool) { all.walk(member.Fields(all.typ), records, 0, yield) }
}

// ToStore returns the fields that an edit stores for a field or a nested struct of some records, or for nil those of the whole records.
//
// Unlike In, it returns the fields behind nil pointers. Stored edits have only those, and workflows and keys compare an edit with the
// stored bytes. A type that is not small has too many, so a nil pointer behind another one counts as one field there.
func (all *Fields) ToStore(part *Field, records ...reflect.Value) iter.Seq[*Field] {
	fields, nils := []*Field{part}, member.MaxDepth+1
	if part == nil {
		fields = member.Fields(all.typ)
	}
	if all.inner == nil {
		nils = 1
	}
	return func(yield func(*Field) bool) { all.walk(fields, records, nils, yield) }
}

// walk yields some fields, and in place of a nested struct those inside of it. It passes up to a number of nil pointers on the way to a
// field. It reports whether yield wants more.
func (all *Fields) walk(fields []*Field, records []reflect.Value, nils int, yield func(*Field) bool) bool {
	for _, f := range fields {
		left := nils
		if f.Nested != nil && f.Type.Kind() == reflect.Pointer && !slices.ContainsFunc(records, func(r reflect.Value) bool { return !f.Get(r).IsNil() }) {
			left--
		}
		switch {
		case f.Nested != nil && left >= 0:
			inner, isListed := all.inner[f]
			if !isListed {
				inner = f.Inner()
			}
			if !all.walk(inner, records, left, yield) {
				return false
			}
		case f.MayClash && !slices.Equal(all.WithNested(f.Name).Index, f.Index): // an earlier field has its name
		case !yield(f):
			return false
		}
	}
	return true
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
