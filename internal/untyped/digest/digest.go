// Package digest hashes Go values by their content, so that the rows of a live query need no JSON form to be compared.
package digest

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"math"
	"reflect"
	"slices"
	"sync"
	"time"
)

// Of returns a hash of everything that can be reached from v, unexported fields included. Values of one type with equal hashes have equal
// content, also in different processes. It returns false if v is not plain data: if it reaches a function, a channel, a context, a struct with
// a lock, or more than maxReferences references.
func Of(v any) (sum string, ok bool) {
	e := encoder{visiting: map[reference]int{}, shared: map[reflect.Type]bool{}}
	buffer := buffers.Get().(*[]byte)
	defer buffers.Put(buffer)
	*buffer = e.append((*buffer)[:0], reflect.ValueOf(v))
	hash := sha256.Sum256(*buffer)
	return base64.RawURLEncoding.EncodeToString(hash[:16]), !e.opaque
}

var buffers = sync.Pool{New: func() any { return new([]byte) }}

// maxReferences limits the work for rows that refer to each other, where the number of paths grows exponentially.
const maxReferences = 200_000

type encoder struct {
	shared     map[reflect.Type]bool // answers of isShared
	references int                   // followed so far
	visiting   map[reference]int     // the depth of each reference between the root and the current value, to end cycles
	opaque     bool                  // something could not be read
}

// reference identifies a pointer, a map or a slice.
type reference struct {
	typ     reflect.Type
	address uintptr
	length  int
}

// The first byte of the encoding of a reference.
const (
	null byte = iota
	content
	cycle
)

func (e *encoder) append(to []byte, v reflect.Value) []byte {
	switch kind := v.Kind(); {
	case e.opaque:
		return to
	case kind == reflect.Invalid:
		return append(to, null)
	case kind == reflect.String:
		return appendText(to, v.String())
	case kind == reflect.Bool && v.Bool():
		return append(to, 1)
	case kind == reflect.Bool:
		return append(to, 0)
	case v.CanInt():
		return binary.AppendVarint(to, v.Int())
	case v.CanUint():
		return binary.AppendUvarint(to, v.Uint())
	case v.CanFloat():
		return appendFloat(to, v.Float())
	case v.CanComplex():
		return appendFloat(appendFloat(to, real(v.Complex())), imag(v.Complex()))
	case kind == reflect.Struct:
		for i := range v.NumField() { // Fields would allocate the description of each field
			to = e.append(to, v.Field(i))
		}
		return to
	case kind == reflect.Array:
		return e.appendElements(to, v)
	case v.IsNil():
		return append(to, null)
	case kind == reflect.Interface:
		return e.append(appendText(append(to, content), v.Elem().Type().String()), v.Elem())
	case v.Type() == reflect.TypeFor[*time.Location](): // its fields are large, and are filled at their first use
		location := (*time.Location)(v.UnsafePointer())
		_, offset := time.Unix(0, 0).In(location).Zone()
		return binary.AppendVarint(appendText(append(to, content), location.String()), int64(offset))
	case kind == reflect.Pointer, kind == reflect.Slice, kind == reflect.Map:
		return e.appendReferenced(to, v)
	}
	e.opaque = true
	return to
}

// appendReferenced appends the content of a pointer, a slice or a map that is not nil.
func (e *encoder) appendReferenced(to []byte, v reflect.Value) []byte {
	if e.references++; e.references > maxReferences || e.isShared(v.Type()) {
		e.opaque = true
		return to
	}
	ref := reference{typ: v.Type(), address: v.Pointer()}
	if v.Kind() != reflect.Pointer {
		ref.length = v.Len()
	}
	if depth, found := e.visiting[ref]; found {
		return binary.AppendUvarint(append(to, cycle), uint64(depth))
	}
	e.visiting[ref] = len(e.visiting)
	defer delete(e.visiting, ref)
	to = binary.AppendUvarint(append(to, content), uint64(ref.length))
	switch {
	case v.Kind() == reflect.Pointer:
		return e.append(to, v.Elem())
	case v.Kind() == reflect.Map:
		return e.appendEntries(to, v)
	case v.Type().Elem().Kind() == reflect.Uint8:
		return append(to, v.Bytes()...)
	}
	return e.appendElements(to, v)
}

// isShared reports whether other goroutines may change what a reference points to, such as a transaction that a row keeps.
func (e *encoder) isShared(ref reflect.Type) bool {
	shared, known := e.shared[ref]
	if !known {
		shared = ref.Implements(reflect.TypeFor[context.Context]()) || hasLock(ref.Elem())
		e.shared[ref] = shared
	}
	return shared
}

func hasLock(typ reflect.Type) bool {
	if typ.Kind() != reflect.Struct {
		return false
	}
	for field := range typ.Fields() {
		if hasLock(field.Type) {
			return true
		}
	}
	return typ.PkgPath() == "sync" || typ.PkgPath() == "sync/atomic"
}

func (e *encoder) appendElements(to []byte, list reflect.Value) []byte {
	for i := range list.Len() {
		to = e.append(to, list.Index(i))
	}
	return to
}

func (e *encoder) appendEntries(to []byte, m reflect.Value) []byte {
	var entries [][]byte
	for key, value := range m.Seq2() {
		entries = append(entries, e.append(e.append(nil, key), value))
	}
	slices.SortFunc(entries, bytes.Compare)
	return append(to, bytes.Join(entries, nil)...)
}

func appendText(to []byte, s string) []byte {
	return append(binary.AppendUvarint(to, uint64(len(s))), s...)
}

func appendFloat(to []byte, f float64) []byte {
	return binary.LittleEndian.AppendUint64(to, math.Float64bits(f))
}
