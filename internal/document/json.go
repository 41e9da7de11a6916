// Package document encodes, checks and reads the JSON that Lockstep stores: states, arguments and results.
package document

import (
	"bytes"
	"encoding"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
	"unicode/utf8"

	actorerrors "github.com/lockstep-go/lockstep/internal/actorerrors"
	"github.com/lockstep-go/lockstep/internal/usererror"
)

// MaxDepth bounds the nesting of every document: state, arguments, results.
const MaxDepth = 100

// panickedDocument returns the error of a MarshalJSON or UnmarshalJSON that panicked with value.
func panickedDocument(what, doing string, value any) error {
	p := usererror.NewPanicked(value)
	return &actorerrors.InvalidDocument{What: what, Reason: doing + " it panicked: " + p.Value, Panic: p}
}

// maxPooledBytes limits the buffers that are kept for later documents.
const maxPooledBytes = 64 << 10

var encodeBuffers = sync.Pool{New: func() any { return new(bytes.Buffer) }}

// Encode turns v into the JSON text that is stored, byte for byte. The error is an *InvalidDocument (which
// names the path of a NaN or infinity) or a *TooLarge; a panic of a MarshalJSON is an *InvalidDocument too.
func Encode(what string, v any, limit int) (doc json.RawMessage, err error) {
	defer func() {
		if p := recover(); p != nil {
			doc, err = nil, panickedDocument(what, "encoding", p)
		}
	}()
	buf := encodeBuffers.Get().(*bytes.Buffer)
	defer func() {
		if buf.Cap() <= maxPooledBytes {
			encodeBuffers.Put(buf)
		}
	}()
	buf.Reset()
	enc := json.NewEncoder(buf)
	enc.SetEscapeHTML(false)
	if err := usererror.Checked(enc.Encode(v)); err != nil {
		reason := err.Error()
		if unsupported, ok := errors.AsType[*json.UnsupportedValueError](err); ok {
			reason = unsupported.Str
			if unsupported.Value.CanFloat() {
				reason = "cannot hold " + reason
				search := nonFinite{left: 100_000}
				if search.find(reflect.ValueOf(v), "", 0) && search.path != "" {
					reason += " (at " + search.path + ")"
				}
			}
		}
		return nil, &actorerrors.InvalidDocument{What: what, Reason: reason}
	}
	out := bytes.TrimSuffix(buf.Bytes(), []byte("\n"))
	if len(out) > limit {
		return nil, &actorerrors.TooLarge{What: what, Bytes: len(out), Limit: limit}
	}
	// encoding/json replaces invalid UTF-8 with the escape of U+FFFD. Raw JSON may also hold that escape, and is valid.
	if holdsReplacement(out) && holdsInvalidUTF8(reflect.ValueOf(v), 0) {
		return nil, &actorerrors.InvalidDocument{What: what, Reason: "a string is not valid UTF-8"}
	}
	if err := Check(what, out, limit); err != nil {
		return nil, err
	}
	return bytes.Clone(out), nil
}

// holdsReplacement reports whether b holds the escape of U+FFFD.
func holdsReplacement(b []byte) bool {
	for from := 0; ; {
		i := bytes.Index(b[from:], []byte(`\ufffd`))
		if i < 0 {
			return false
		}
		if escapedAt(b, from+i) {
			return true
		}
		from += i + 1
	}
}

// escapedAt reports whether the backslash at i begins an escape rather than ending an escaped backslash.
func escapedAt(b []byte, i int) bool {
	n := 0
	for j := i - 1; j >= 0 && b[j] == '\\'; j-- {
		n++
	}
	return n%2 == 0
}

// holdsInvalidUTF8 reports whether encoding v writes a Go string or a result of MarshalText that is not valid UTF-8.
// A value that is too deep to search counts as invalid, because the fields of a json.Marshaler may form a cycle.
func holdsInvalidUTF8(v reflect.Value, depth int) bool {
	if depth > 10*MaxDepth { // pointers, interfaces and embedded structs add levels that the document does not have
		return true
	}
	if v.Kind() == reflect.Pointer || v.Kind() == reflect.Interface {
		return holdsInvalidUTF8(v.Elem(), depth+1)
	}
	switch m := receiverOf(v).(type) {
	case json.Marshaler:
		if doc, err := m.MarshalJSON(); err == nil && !holdsReplacement(doc) {
			return false
		}
		// The method may have passed its fields to encoding/json, so they are searched too.
	case encoding.TextMarshaler:
		return marshalsInvalidText(m)
	}
	switch v.Kind() {
	case reflect.String:
		return !utf8.ValidString(v.String())
	case reflect.Struct:
		for field, value := range v.Fields() {
			if _, stored := fieldPath(field, ""); stored && holdsInvalidUTF8(value, depth+1) {
				return true
			}
		}
	case reflect.Slice, reflect.Array:
		if v.Type().Elem() == reflect.TypeFor[byte]() {
			return false
		}
		for i := range v.Len() {
			if holdsInvalidUTF8(v.Index(i), depth+1) {
				return true
			}
		}
	case reflect.Map:
		for key, value := range v.Seq2() {
			if isInvalidKey(key) || holdsInvalidUTF8(value, depth+1) {
				return true
			}
		}
	}
	return false
}

// isInvalidKey reports whether the text of a map key is not valid UTF-8.
func isInvalidKey(key reflect.Value) bool {
	if key.Kind() == reflect.String {
		return !utf8.ValidString(key.String())
	}
	m, ok := receiverOf(reflect.Indirect(key)).(encoding.TextMarshaler)
	return ok && marshalsInvalidText(m)
}

func marshalsInvalidText(m encoding.TextMarshaler) bool {
	text, err := m.MarshalText()
	return err != nil || !utf8.Valid(text)
}

// receiverOf returns the value on which encoding/json looks for the marshalers of v, or nil if there is none.
func receiverOf(v reflect.Value) any {
	switch {
	case !v.IsValid() || !v.CanInterface():
		return nil
	case v.CanAddr():
		return v.Addr().Interface()
	}
	return v.Interface()
}

// Decode reads a stored document into a zero value; numbers in fields of type any become json.Number, so
// that integers beyond 2^53 stay exact. Unknown fields are ignored: another build may have written them.
func Decode(what string, doc []byte, into any) error { return decode(what, doc, into, false) }

// DecodeAs decodes a document into a new value of type t, and returns that value.
func DecodeAs(t reflect.Type, what string, doc json.RawMessage) (any, error) {
	pointer := reflect.New(t)
	err := Decode(what, doc, pointer.Interface())
	return pointer.Elem().Interface(), err
}

// DecodeStrict is Decode for untrusted input: the text is checked as by Check first, and unknown fields are refused.
// A byte order mark at its start is skipped. The error names the line and column of a mistake in the text, and the key of an unknown field.
func DecodeStrict(what string, doc []byte, into any, limit int) error {
	doc = bytes.TrimPrefix(doc, []byte("\ufeff"))
	if len(doc) > limit {
		return &actorerrors.TooLarge{What: what, Bytes: len(doc), Limit: limit}
	}
	if !json.Valid(doc) {
		return &actorerrors.InvalidDocument{What: what, Reason: "not valid JSON: " + syntaxMistake(doc)}
	}
	if reason, offset := scan(doc); reason != "" {
		return &actorerrors.InvalidDocument{What: what, Reason: reason + position(doc, offset)}
	}
	return decode(what, doc, into, true)
}

// syntaxMistake says where a text stops being JSON. It quotes nothing, because errors are logged.
func syntaxMistake(doc []byte) string {
	// With a space at the end, only a document that ends early has an offset beyond its length.
	err := json.Unmarshal(append(slices.Clip(doc), ' '), new(json.RawMessage))
	if syntax, ok := errors.AsType[*json.SyntaxError](err); ok && int(syntax.Offset) <= len(doc) {
		return "unexpected character" + position(doc, int(syntax.Offset)-1)
	}
	return "unexpected end" + position(doc, len(doc))
}

// position returns " at line L, column C" for the byte of a document at an offset. Both count from 1, and columns count characters.
func position(doc []byte, offset int) string {
	before := doc[:min(max(offset, 0), len(doc))]
	line := 1 + bytes.Count(before, []byte("\n"))
	column := 1 + utf8.RuneCount(before[bytes.LastIndexByte(before, '\n')+1:])
	return fmt.Sprintf(" at line %d, column %d", line, column)
}

func decode(what string, doc []byte, into any, strict bool) (err error) {
	defer func() {
		if p := recover(); p != nil {
			err = panickedDocument(what, "decoding", p)
		}
	}()
	dec := decoders.Get().(*decoder)
	dec.input.Reset(doc)
	if strict {
		dec.DisallowUnknownFields()
	}
	start := dec.InputOffset()
	if err := usererror.Checked(dec.Decode(into)); err != nil {
		removeValues(err)
		reason := strings.TrimPrefix(err.Error(), "json: ")
		// The offset in the error of an application's UnmarshalJSON would count from the start of its own argument.
		if mismatch, ok := errors.AsType[*json.UnmarshalTypeError](err); ok && strict && !mayKeepInput(reflect.TypeOf(into)) {
			reason += position(doc, int(mismatch.Offset)-1)
		}
		return &actorerrors.InvalidDocument{What: what, Reason: reason}
	}
	readAll := dec.InputOffset()-start == int64(len(doc))
	if readAll && !strict && len(doc) <= maxPooledBytes && !mayKeepInput(reflect.TypeOf(into)) {
		decoders.Put(dec)
	}
	return nil
}

// decoder reads one document after the other. A new json.Decoder for each would allocate 2 KB, which is more than most documents have.
// It can be used again only if it has not failed and has nothing left in its buffer.
type decoder struct {
	*json.Decoder
	input bytes.Reader
}

var decoders = sync.Pool{New: func() any {
	d := &decoder{}
	d.Decoder = json.NewDecoder(&d.input)
	d.UseNumber()
	return d
}}

var keepsInput sync.Map // the result of mayKeepInput by reflect.Type

// mayKeepInput reports whether decoding into a zero value of typ can pass the decoder's buffer to an application's UnmarshalJSON or
// UnmarshalText. If such a method does not copy its argument, the decoder's next document would overwrite what it has kept.
func mayKeepInput(typ reflect.Type) bool {
	keeps, ok := keepsInput.Load(typ)
	if !ok {
		keeps = containsUnmarshaler(typ, map[reflect.Type]bool{})
		keepsInput.Store(typ, keeps)
	}
	return keeps.(bool)
}

// containsUnmarshaler reports whether typ or a type in it has an unmarshaler that is not known to copy its argument.
func containsUnmarshaler(typ reflect.Type, seen map[reflect.Type]bool) bool {
	if seen[typ] || typ == reflect.TypeFor[time.Time]() || typ == reflect.TypeFor[json.RawMessage]() {
		return false
	}
	seen[typ] = true
	pointer := reflect.PointerTo(typ)
	if pointer.Implements(reflect.TypeFor[json.Unmarshaler]()) || pointer.Implements(reflect.TypeFor[encoding.TextUnmarshaler]()) {
		return true
	}
	switch typ.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Array:
		return containsUnmarshaler(typ.Elem(), seen)
	case reflect.Map:
		return containsUnmarshaler(typ.Key(), seen) || containsUnmarshaler(typ.Elem(), seen)
	case reflect.Struct:
		for field := range typ.Fields() {
			if _, stored := fieldPath(field, ""); stored && containsUnmarshaler(field.Type, seen) {
				return true
			}
		}
	}
	return false
}

// removeValues removes what the document holds from the errors of the standard library: errors are logged, and arguments
// and state must not be.
func removeValues(err error) {
	if mismatch, ok := errors.AsType[*json.UnmarshalTypeError](err); ok {
		mismatch.Value, _, _ = strings.Cut(mismatch.Value, " ") // "number 42"
	}
	if invalid, ok := errors.AsType[*time.ParseError](err); ok {
		invalid.Value, invalid.ValueElem = "…", "…"
	}
}

// Canonical is the form in which two documents are compared: keys sorted, no white space, numbers as written.
func Canonical(doc []byte) ([]byte, error) {
	if !json.Valid(doc) { // a decoder would take the first of several values
		return nil, &actorerrors.InvalidDocument{What: "document", Reason: "not valid JSON"}
	}
	var v any
	if err := decode("document", doc, &v, false); err != nil {
		return nil, err
	}
	var buf bytes.Buffer
	enc := json.NewEncoder(&buf)
	enc.SetEscapeHTML(false)
	if err := enc.Encode(v); err != nil {
		return nil, err
	}
	return bytes.TrimSpace(buf.Bytes()), nil
}

// nonFinite looks for the NaN or infinity that made an encoding fail. A value may be cyclic and branch at every
// level, so the search is bounded.
type nonFinite struct {
	left int    // values that may still be visited
	path string // where it was found
}

func (s *nonFinite) find(v reflect.Value, path string, depth int) bool {
	s.left--
	if !v.IsValid() || depth > MaxDepth || s.left < 0 {
		return false
	}
	switch v.Kind() {
	case reflect.Float32, reflect.Float64:
		f := v.Float()
		s.path = strings.TrimPrefix(path, ".")
		return math.IsNaN(f) || math.IsInf(f, 0)
	case reflect.Pointer, reflect.Interface:
		return s.find(v.Elem(), path, depth+1)
	case reflect.Struct:
		for i := range v.NumField() {
			if within, ok := fieldPath(v.Type().Field(i), path); ok && s.find(v.Field(i), within, depth+1) {
				return true
			}
		}
	case reflect.Slice, reflect.Array:
		for i := range v.Len() {
			if s.find(v.Index(i), path+"["+strconv.Itoa(i)+"]", depth+1) {
				return true
			}
		}
	case reflect.Map:
		for _, k := range v.MapKeys() {
			if s.find(v.MapIndex(k), path+"[…]", depth+1) { // a key may be an id, and errors are logged
				return true
			}
		}
	}
	return false
}

// fieldPath returns the JSON path of a field of the struct at path, or false if JSON omits the field.
func fieldPath(field reflect.StructField, path string) (string, bool) {
	tag := field.Tag.Get("json")
	name, _, _ := strings.Cut(tag, ",")
	switch {
	case tag == "-", !field.IsExported() && !field.Anonymous:
		return "", false
	case field.Anonymous && name == "":
		return path, true
	case name == "":
		name = field.Name
	}
	return path + "." + name, true
}

// Check returns an error unless doc is one JSON value that can be stored: well-formed, at most limit bytes and MaxDepth
// levels, without duplicate keys, U+0000, lone surrogates and invalid UTF-8. The error is an *InvalidDocument or a
// *TooLarge.
func Check(what string, doc []byte, limit int) error {
	if len(doc) > limit {
		return &actorerrors.TooLarge{What: what, Bytes: len(doc), Limit: limit}
	}
	if !json.Valid(doc) {
		return &actorerrors.InvalidDocument{What: what, Reason: "not valid JSON"}
	}
	if reason, _ := scan(doc); reason != "" {
		return &actorerrors.InvalidDocument{What: what, Reason: reason}
	}
	return nil
}

// scan checks well-formed JSON for defects that encoding/json accepts. It returns the reason, or "". The offset is that of the
// string or the bracket with the defect.
func scan(doc []byte) (reason string, offset int) {
	type level struct {
		object bool
		first  int                 // index into keys of this object's first key
		many   map[string]struct{} // the same keys, once there are too many to compare one by one
	}
	var stack []level
	var keys []string
	expectKey := false
	for i := 0; i < len(doc); {
		switch c := doc[i]; c {
		case '{', '[':
			if len(stack) == MaxDepth {
				return fmt.Sprintf("nested deeper than %d levels", MaxDepth), i
			}
			stack = append(stack, level{object: c == '{', first: len(keys)})
			expectKey = c == '{'
			i++
		case '}', ']':
			keys = keys[:stack[len(stack)-1].first]
			stack = stack[:len(stack)-1]
			expectKey = false
			i++
		case ',':
			expectKey = stack[len(stack)-1].object
			i++
		case '"':
			end, plain, reason := scanString(doc, i)
			if reason != "" {
				return reason, i
			}
			if expectKey {
				key := string(doc[i+1 : end])
				if !plain {
					if err := json.Unmarshal(doc[i:end+1], &key); err != nil {
						return err.Error(), i
					}
				}
				at := &stack[len(stack)-1]
				if at.many == nil && len(keys)-at.first == 32 {
					at.many = make(map[string]struct{}, 64)
					for _, seen := range keys[at.first:] {
						at.many[seen] = struct{}{}
					}
				}
				_, twice := at.many[key]
				if at.many == nil {
					twice = slices.Contains(keys[at.first:], key)
				}
				if twice {
					return "a key appears twice in one object", i
				}
				if at.many != nil {
					at.many[key] = struct{}{}
				} else {
					keys = append(keys, key)
				}
				expectKey = false
			}
			i = end + 1
		default:
			i++
		}
	}
	return "", 0
}

// scanString checks the string that begins at start and returns the index of its closing quote, and whether it is
// free of escapes.
func scanString(doc []byte, start int) (end int, plain bool, reason string) {
	plain = true
	for i := start + 1; ; {
		switch c := doc[i]; {
		case c == '"':
			return i, plain, ""
		case c == '\\':
			plain = false
			if doc[i+1] != 'u' {
				i += 2
				continue
			}
			r, size := escapedRune(doc[i:])
			switch {
			case size == 0:
				return 0, false, "a string holds a lone surrogate"
			case r == 0:
				return 0, false, "a string holds U+0000"
			}
			i += size
		case c < utf8.RuneSelf:
			i++
		default:
			r, size := utf8.DecodeRune(doc[i:])
			if r == utf8.RuneError && size == 1 {
				return 0, false, "a string is not valid UTF-8"
			}
			i += size
		}
	}
}

// escapedRune reads \uXXXX or a pair of them; size 0 is a lone surrogate.
func escapedRune(b []byte) (r rune, size int) {
	unit := func(b []byte) rune {
		n, err := strconv.ParseUint(string(b[2:6]), 16, 32)
		if err != nil {
			return utf8.RuneError
		}
		return rune(n)
	}
	r = unit(b)
	switch {
	case r < 0xd800 || r > 0xdfff:
		return r, 6
	case r >= 0xdc00 || len(b) < 12 || b[6] != '\\' || b[7] != 'u':
		return 0, 0
	}
	if low := unit(b[6:]); low >= 0xdc00 && low <= 0xdfff {
		return 0x10000 + (r-0xd800)<<10 + (low - 0xdc00), 12
	}
	return 0, 0
}
