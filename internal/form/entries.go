package form

import (
	"fmt"
	"reflect"
	"strconv"
	"strings"

	"github.com/lockstep-go/lockstep/internal/form/member"
)

// entryReader is a type that decodes itself, and has other rules for what a visitor enters than for its stored JSON.
type entryReader interface {
	UnmarshalForm(text, language string) error
}

// entryWriter is an entryReader whose fields show another value than its JSON.
type entryWriter interface {
	entryReader
	MarshalForm() any
}

var entryReaders = typeSearch{matches: readsEntries}

func readsEntries(typ reflect.Type) bool {
	return member.DecodesItself(typ) && reflect.PointerTo(typ).Implements(reflect.TypeFor[entryReader]())
}

// shownInstead returns the result of a value's MarshalForm, and reports whether it has that method.
func shownInstead(v reflect.Value) (reflect.Value, bool) {
	p := reflect.New(v.Type())
	w, ok := reflect.TypeAssert[entryWriter](p)
	if !ok {
		return reflect.Value{}, false
	}
	p.Elem().Set(v)
	shown := concrete(reflect.ValueOf(w.MarshalForm()))
	return shown, !shown.IsValid() || shown.Type() != v.Type()
}

// ReadEntries passes the values in a field that came from JSON through their UnmarshalForm, so that a program can send nothing that a
// form refuses. The name is "" for a whole struct. Zero values stay, because the document may lack them. The error is that of a panic.
func (s *Schema) ReadEntries(name string, v reflect.Value) ([]Problem, error) {
	w := entryWalk{decoder: decoder{schema: s}, seen: visits{}}
	w.read(name, v)
	return w.Problems, w.panicked
}

// entryWalk is one call of ReadEntries.
type entryWalk struct {
	decoder
	seen     visits
	panicked error
}

func (w *entryWalk) read(name string, v reflect.Value) {
	if w.panicked != nil || !v.IsValid() || !entryReaders.finds(v.Type()) || v.IsZero() {
		return
	}
	switch kind := v.Kind(); {
	case readsEntries(v.Type()):
		w.readValue(name, v)
	case kind == reflect.Pointer && w.seen.enter(v):
		w.read(name, v.Elem())
	case kind == reflect.Struct:
		for _, m := range member.Of(v.Type()) {
			if field, err := v.FieldByIndexErr(m.Index); err == nil { // an embedded pointer can be nil
				w.read(strings.TrimPrefix(name+"."+m.Key, "."), field)
			}
		}
	case kind == reflect.Slice, kind == reflect.Array:
		_, isRow := member.StructOf(v.Type().Elem())
		for i := range v.Len() {
			if isRow {
				w.read(name+"."+strconv.Itoa(i), v.Index(i))
			} else {
				w.read(name, v.Index(i))
			}
		}
	case kind == reflect.Map:
		w.readMap(name, v)
	}
}

// readMap builds the map again, because its keys and values cannot be changed in place.
func (w *entryWalk) readMap(name string, v reflect.Value) {
	read := reflect.MakeMapWithSize(v.Type(), v.Len())
	key, element := reflect.New(v.Type().Key()).Elem(), reflect.New(v.Type().Elem()).Elem()
	for sentKey, sent := range v.Seq2() {
		key.Set(sentKey)
		element.Set(sent)
		w.read(name, key)
		w.read(name+"."+clip(fmt.Sprint(sentKey)), element)
		read.SetMapIndex(key, element)
	}
	v.Set(read)
}

func (w *entryWalk) readValue(name string, v reflect.Value) {
	text, _ := marshal(v)
	var f *fault
	if f, w.panicked = unmarshal(v, text, ""); f == nil {
		return
	}
	v.SetZero()
	if len(w.Problems) < maxJSONProblems {
		w.reportAt(name, f)
	}
}
