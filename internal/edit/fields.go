package edit

import (
	"iter"
	"reflect"
	"slices"
	"strings"
	"sync"

	"github.com/lockstep-go/lockstep/internal/member"
)

// Field is a part of a record or of a row that changes as a whole. The fields of a nested struct are separate, and a slice is one field.
type Field struct {
	Name     string // with dots for nested structs
	Type     reflect.Type
	Row      reflect.Type // the struct of one row if the field is a list of rows, otherwise nil
	IsClosed bool         // only the server may set it
	IsID     bool         // it identifies the record or the row

	index []int
}

// Fields are the fields of one type of record or row. They must not be changed.
type Fields struct {
	All []*Field // in the order of the struct

	omitted  []*Field // those with the tag json:"-", by their names in Go
	byName   map[string]*Field
	settable map[string]*Field // also has the omitted fields and the nested structs
	longest  int               // the length of the longest name
}

var knownFields sync.Map // *Fields by reflect.Type

// FieldsOf returns the fields of a struct. Other types have none. It is safe for concurrent use.
func FieldsOf(typ reflect.Type) *Fields {
	if known, ok := knownFields.Load(typ); ok {
		return known.(*Fields)
	}
	all := &Fields{byName: map[string]*Field{}, settable: map[string]*Field{}}
	if typ.Kind() == reflect.Struct {
		all.add(typ, Field{}, 0)
		all.addOmitted(typ)
	}
	knownFields.Store(typ, all)
	return all
}

// add adds the fields of the struct typ, which is the field outer.
func (all *Fields) add(typ reflect.Type, outer Field, depth int) {
	if depth > member.MaxDepth {
		return
	}
	for _, m := range member.Of(typ) {
		f := &Field{Name: m.Key, Type: m.Type, IsClosed: outer.IsClosed || m.Closed, index: slices.Concat(outer.index, m.Index)}
		if depth > 0 {
			f.Name = outer.Name + "." + m.Key
		}
		if all.byName[f.Name] != nil {
			continue
		}
		all.settable[f.Name] = f
		if inner, isNested := member.StructOf(m.Type); isNested {
			all.add(inner, *f, depth+1)
			continue
		}
		if member.IsMany(m.Type) {
			if row, isRow := member.StructOf(m.Type.Elem()); isRow {
				f.Row = row
			}
		}
		f.IsID = depth == 0 && (strings.EqualFold(m.Key, "id") || strings.EqualFold(m.Name, "id"))
		all.All, all.byName[f.Name], all.longest = append(all.All, f), f, max(all.longest, len(f.Name))
	}
}

func (all *Fields) addOmitted(typ reflect.Type) {
	for f := range typ.Fields() {
		if f.IsExported() && f.Tag.Get("json") == "-" && all.settable[f.Name] == nil {
			all.settable[f.Name] = &Field{Name: f.Name, Type: f.Type, IsClosed: true, index: f.Index}
			all.omitted = append(all.omitted, all.settable[f.Name])
		}
	}
}

// WithOmitted returns All, and then the fields that JSON leaves out.
func (all *Fields) WithOmitted() iter.Seq[*Field] {
	return slices.Values(slices.Concat(all.All, all.omitted))
}

// Named returns the field with a name, or nil.
func (all *Fields) Named(name string) *Field { return all.byName[name] }

// Has reports whether a name is that of a field, of one that JSON leaves out, or of a nested struct.
func (all *Fields) Has(name string) bool { return all.settable[name] != nil }

// ID returns the field that identifies the record or the row, or nil.
func (all *Fields) ID() *Field {
	if i := slices.IndexFunc(all.All, func(f *Field) bool { return f.IsID }); i >= 0 {
		return all.All[i]
	}
	return nil
}

// Cut returns the field to which a name in a form belongs, or nil. For a list of rows it also returns what follows its name and a dot.
func (all *Fields) Cut(name string) (f *Field, rest string) {
	if f := all.byName[name]; f != nil {
		return f, ""
	}
	for i := range min(len(name), all.longest+1) {
		if name[i] != '.' {
			continue
		}
		if f := all.byName[name[:i]]; f != nil && f.Row != nil {
			return f, name[i+1:]
		}
	}
	return nil, ""
}

// Get returns the value of the field in a record or a row. It is zero if a pointer on the way is nil.
func (f *Field) Get(record reflect.Value) reflect.Value {
	v := record
	for _, i := range f.index {
		for v.Kind() == reflect.Pointer {
			if v.IsNil() {
				return reflect.Zero(f.Type)
			}
			v = v.Elem()
		}
		v = v.Field(i)
	}
	return v
}

// nilAround returns the name of the outermost nested struct around the field that is a nil pointer in a record, or "".
func (f *Field) nilAround(record reflect.Value) string {
	fields := FieldsOf(member.Indirect(record.Type()))
	for i, c := range f.Name {
		if outer := fields.settable[f.Name[:i]]; c == '.' && outer != nil && outer.Type.Kind() == reflect.Pointer && outer.Get(record).IsNil() {
			return outer.Name
		}
	}
	return ""
}

// Set sets the field in a record or a row. It replaces each struct that a pointer on the way leads to with a copy, so that it does not change
// another record which shares that struct. A zero value leaves a nil pointer on the way nil.
func (f *Field) Set(record, value reflect.Value) {
	if value.IsZero() && f.Get(record).IsZero() {
		return
	}
	v := record
	for _, i := range f.index {
		for v.Kind() == reflect.Pointer {
			own := reflect.New(v.Type().Elem())
			if !v.IsNil() {
				own.Elem().Set(v.Elem())
			}
			v.Set(own)
			v = own.Elem()
		}
		v = v.Field(i)
	}
	v.Set(value)
}

// maxValueDepth ends the walk through a value that contains a cycle.
const maxValueDepth = 64

// clone returns a copy of v that shares no pointer, slice or map with it, except in unexported fields.
func clone(v reflect.Value, depth int) reflect.Value {
	copied := reflect.New(v.Type()).Elem()
	copied.Set(v)
	if depth > maxValueDepth || v.IsZero() {
		return copied
	}
	switch v.Kind() {
	case reflect.Pointer:
		copied.Set(clone(v.Elem(), depth+1).Addr())
	case reflect.Slice:
		copied.Set(reflect.MakeSlice(v.Type(), v.Len(), v.Len()))
		for i := range v.Len() {
			copied.Index(i).Set(clone(v.Index(i), depth+1))
		}
	case reflect.Map:
		copied.Set(reflect.MakeMap(v.Type()))
		for key, value := range v.Seq2() {
			copied.SetMapIndex(key, clone(value, depth+1))
		}
	case reflect.Struct:
		for _, field := range copied.Fields() {
			if field.CanSet() {
				field.Set(clone(field, depth+1))
			}
		}
	}
	return copied
}
