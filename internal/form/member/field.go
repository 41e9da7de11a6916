package member

import (
	"reflect"
	"slices"
	"strings"
	"sync"
)

// Field is a field of a struct, or of a struct that is nested in it. It must not be changed.
//
// Models that point to each other have millions of such fields, so nothing lists or caches them. Only the direct fields of each struct are
// cached. [Cut] and [Field.Inner] make the nested ones that a name or a value leads to.
type Field struct {
	Name   string // with dots for nested structs
	Key    string // the end of Name, in the innermost struct
	Type   reflect.Type
	Tag    reflect.StructTag
	Index  []int        // of the struct fields that lead to it
	Nested reflect.Type // the struct that the field is or points to, if a form sets its fields one by one; otherwise nil
	Row    reflect.Type // the struct of one row if the field is a list of rows, otherwise nil

	IsMany   bool // a form sends its elements one by one
	IsClosed bool // only the server may set it
	IsID     bool // it identifies the record or the row

	// MayClash is true if a JSON key of its struct or of one around it has a dot, so that another field can have the same name.
	MayClash bool

	depth int // the number of nested structs around it
}

// NewField returns a field with a name and a type that is in no struct.
func NewField(name string, typ reflect.Type) *Field {
	f := &Field{Name: name, Key: name, Type: typ, IsMany: IsMany(typ)}
	if inner, isNested := StructOf(typ); isNested {
		f.Nested = inner
	} else if f.IsMany {
		if row, isRow := StructOf(typ.Elem()); isRow {
			f.Row = row
		}
	}
	return f
}

// direct has the direct fields of one struct.
type direct struct {
	all     []*Field
	byStart map[string][]*Field // by their keys up to the first dot, which a JSON key can contain
}

var directFields sync.Map // *direct by reflect.Type

func directOf(typ reflect.Type) *direct {
	if known, ok := directFields.Load(typ); ok {
		return known.(*direct)
	}
	d := &direct{byStart: map[string][]*Field{}}
	if typ.Kind() == reflect.Struct {
		hasDots := slices.ContainsFunc(Of(typ), func(m Member) bool { return strings.Contains(m.Key, ".") })
		for _, m := range Of(typ) {
			f := NewField(m.Key, m.Type)
			f.Tag, f.Index, f.IsClosed, f.MayClash = m.Tag, m.Index, m.Closed, hasDots
			f.IsID = f.Nested == nil && (strings.EqualFold(m.Key, "id") || strings.EqualFold(m.Name, "id"))
			start, _, _ := strings.Cut(m.Key, ".")
			d.all, d.byStart[start] = append(d.all, f), append(d.byStart[start], f)
		}
	}
	known, _ := directFields.LoadOrStore(typ, d)
	return known.(*direct)
}

// Fields returns the direct fields of a struct, in their order. Other types have none. The caller must not change the result.
func Fields(typ reflect.Type) []*Field { return directOf(typ).all }

// Inner returns the fields of a nested struct. Other fields have none, and neither has a struct that is nested deeper than [MaxDepth].
func (f *Field) Inner() []*Field {
	if f.Nested == nil || f.depth == MaxDepth {
		return nil
	}
	inner := slices.Clone(Fields(f.Nested))
	for i, field := range inner {
		inner[i] = field.within(f, f.Name+"."+field.Key)
	}
	return inner
}

// within returns a direct field as a part of the nested struct outer, in which it has a name. outer may be nil.
func (f *Field) within(outer *Field, name string) *Field {
	if outer == nil {
		return f
	}
	inner := *f
	inner.Name, inner.Index, inner.depth = name, slices.Concat(outer.Index, f.Index), outer.depth+1
	inner.IsClosed, inner.IsID, inner.MayClash = outer.IsClosed || f.IsClosed, false, outer.MayClash || f.MayClash
	return &inner
}

// Cut returns the field or the nested struct that has a name in a struct, or nil. If the name only begins with that of a list of rows,
// Cut returns the list, and what follows its name and a dot.
func Cut(typ reflect.Type, name string) (f *Field, rest string) {
	if f = find(typ, nil, name, 0); f == nil {
		return nil, ""
	}
	return f, strings.TrimPrefix(name[len(f.Name):], ".")
}

// find is Cut for the part of a name from an index on, in typ, which is the struct of outer. If keys with dots give several fields the same
// name, the first one wins that is no nested struct.
func find(typ reflect.Type, outer *Field, name string, from int) (found *Field) {
	start, _, _ := strings.Cut(name[from:], ".")
	for _, f := range directOf(typ).byStart[start] {
		end := from + len(f.Key)
		if !strings.HasPrefix(name[from:], f.Key) || end < len(name) && name[end] != '.' {
			continue
		}
		if f = f.within(outer, name[:end]); end < len(name) && f.Row == nil {
			if f.Nested == nil || f.depth == MaxDepth {
				continue
			}
			f = find(f.Nested, f, name, end+1)
		}
		if f != nil && f.Nested == nil && len(f.Name) == len(name) {
			return f
		}
		if found == nil {
			found = f
		}
	}
	return found
}

// Get returns the value of the field in its outermost struct. It is zero if a pointer on the way is nil.
func (f *Field) Get(record reflect.Value) reflect.Value {
	v := record
	for _, i := range f.Index {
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

// Set sets the field in its outermost struct. It replaces each struct that a pointer on the way leads to with a copy, so that it does not
// change another record which shares that struct. A zero value leaves a nil pointer on the way nil.
func (f *Field) Set(record, value reflect.Value) {
	if value.IsZero() && f.Get(record).IsZero() {
		return
	}
	v := record
	for _, i := range f.Index {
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
