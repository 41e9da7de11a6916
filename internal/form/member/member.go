// Package member finds the fields of Go types as forms and encoding/json see them.
package member

import (
	"cmp"
	"encoding"
	"encoding/json"
	"reflect"
	"slices"
	"strings"
	"sync"
)

// MaxDepth limits the nesting of structs, and that of rows.
const MaxDepth = 8

// Member is a field of a struct as encoding/json sees it. Its Index leads through embedded structs.
type Member struct {
	reflect.StructField
	Key    string
	tagged bool
	Closed bool // it has the tag form:"server", or is part of an embedded struct with that tag
}

var members sync.Map // the result of Of by reflect.Type

// Of returns the fields of a struct, with those of embedded structs. It resolves equal names as encoding/json does: the
// outermost field wins, then the one with a tag, and otherwise none. The caller must not change them.
func Of(typ reflect.Type) []Member {
	if known, ok := members.Load(typ); ok {
		return known.([]Member)
	}
	all := appendMembers(nil, nil, []reflect.Type{typ}, false)
	winners := slices.DeleteFunc(slices.Clone(all), func(m Member) bool {
		return slices.ContainsFunc(all, func(other Member) bool {
			wins := len(m.Index) < len(other.Index) || len(m.Index) == len(other.Index) && m.tagged && !other.tagged
			return other.Key == m.Key && !wins && !slices.Equal(m.Index, other.Index)
		})
	})
	members.Store(typ, winners)
	return winners
}

// appendMembers appends the fields of the last struct in chain. Each struct in chain embeds the next.
func appendMembers(all []Member, index []int, chain []reflect.Type, closed bool) []Member {
	for f := range chain[len(chain)-1].Fields() {
		name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		f.Index = slices.Concat(index, f.Index)
		switch inner, nested := StructOf(f.Type); {
		case name == "-":
		case f.Anonymous && name == "" && nested:
			if settable := f.IsExported() || f.Type.Kind() != reflect.Pointer; settable && !slices.Contains(chain, inner) {
				all = appendMembers(all, f.Index, append(slices.Clip(chain), inner), closed || IsClosed(f))
			}
		case f.IsExported():
			all = append(all, Member{f, cmp.Or(name, f.Name), name != "", closed || IsClosed(f)})
		}
	}
	return all
}

// StructOf returns the struct that typ is or points to, and reports whether a form sets its fields one by one.
func StructOf(typ reflect.Type) (reflect.Type, bool) {
	typ = Indirect(typ)
	return typ, typ.Kind() == reflect.Struct && !DecodesItself(typ) && !IsFile(typ)
}

// Indirect returns the type behind all pointers.
func Indirect(typ reflect.Type) reflect.Type {
	for typ.Kind() == reflect.Pointer {
		typ = typ.Elem()
	}
	return typ
}

// IsClosed reports whether only the server may set a field. Gin and Echo read a field's name from the same tag, so it does not close a
// field that is named server.
func IsClosed(f reflect.StructField) bool {
	if f.Tag.Get("form") != "server" {
		return false
	}
	name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
	if _, nested := StructOf(f.Type); f.Anonymous && name == "" && nested { // it has no name in forms
		return true
	}
	return !strings.EqualFold(cmp.Or(name, f.Name), "server")
}

// fileType has the fields of actors.File. That package imports this one.
var fileType = reflect.TypeFor[struct {
	Key, Name    string
	Size         int64
	Type, Digest string
}]()

// IsFile reports whether typ is actors.File or is defined as one.
func IsFile(typ reflect.Type) bool {
	return typ.Kind() == reflect.Struct && typ.ConvertibleTo(fileType)
}

var (
	jsonUnmarshaler = reflect.TypeFor[json.Unmarshaler]()
	textUnmarshaler = reflect.TypeFor[encoding.TextUnmarshaler]()
)

// DecodesItself reports whether typ has a method UnmarshalJSON or UnmarshalText.
func DecodesItself(typ reflect.Type) bool {
	p := reflect.PointerTo(Indirect(typ))
	return p.Implements(jsonUnmarshaler) || p.Implements(textUnmarshaler)
}

// IsMany reports whether a form sends the elements of typ one by one, as values or as rows.
func IsMany(typ reflect.Type) bool {
	return typ.Kind() == reflect.Slice && !DecodesItself(typ) && (typ.Elem().Kind() != reflect.Uint8 || DecodesItself(typ.Elem()))
}

// For returns the field of a struct for a key. As in encoding/json, case matters only if several fields match.
func For(typ reflect.Type, key string) (Member, bool) {
	all := Of(typ)
	i := slices.IndexFunc(all, func(m Member) bool { return m.Key == key })
	if i < 0 {
		i = slices.IndexFunc(all, func(m Member) bool { return strings.EqualFold(m.Key, key) })
	}
	if i < 0 {
		return Member{}, false
	}
	return all[i], true
}
