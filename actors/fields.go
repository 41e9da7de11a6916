package actors

import (
	"bytes"
	"cmp"
	"encoding"
	"encoding/json"
	"errors"
	"iter"
	"reflect"
	"slices"
	"strings"
)

// Two builds with different fields in a state struct may run turns of one actor in any order. So a state's document
// gets the fields that the build which wrote it did not have (Upgrade), and keeps those that this build does not have
// (Unknown). Both are about top-level keys only. As in encoding/json, keys that differ only in case are the same key.

// freshBytes is the largest document of a fresh state.
const freshBytes = 5 << 20

// Upgrade returns the document of a stored state as this build reads it: migrated to StateVersion, with the value of
// the fresh state for each top-level key that it lacks. It returns stored itself if nothing changes, or if that is nil.
// State of a newer version is refused with *StateTooNew.
func (d *Definition) Upgrade(version int, stored json.RawMessage) (doc json.RawMessage, err error) {
	defer catch(&err)
	if stored == nil {
		return nil, nil
	}
	if doc, err = d.migrate(version, stored); err != nil {
		return nil, err
	}
	keys := d.freshKeys()
	for m := range members(doc) {
		if len(keys) > 0 && bytes.Equal(m.key, keys[0]) {
			keys = keys[1:]
		}
	}
	if len(keys) == 0 { // the usual case: a build with the same fields wrote it
		return doc, nil
	}
	fresh, err := EncodeDocument("fresh state", d.fresh(), freshBytes)
	if err != nil {
		return nil, d.errorf("%w", err)
	}
	return AddMissing(doc, fresh), nil
}

// Unknown returns the members of a state's document that this build would lose, as a JSON object: those whose keys the
// state does not have after it was decoded and encoded again. It returns nil if there are none. Write them with the
// state by AddMissing.
func (d *Definition) Unknown(doc, encoded json.RawMessage) json.RawMessage {
	if d.ownFormat {
		return nil
	}
	unknown := missing(encoded, doc)
	if len(unknown) == 0 {
		return nil
	}
	return extend([]byte("{}"), unknown)
}

// AddMissing returns the JSON object doc with those members of the JSON object more at its end whose keys doc lacks. It
// returns doc itself if there are none, or if doc is another kind of value. It is for the runtime.
func AddMissing(doc, more json.RawMessage) json.RawMessage {
	if !isObject(doc) {
		return doc
	}
	if add := missing(doc, more); len(add) > 0 {
		return extend(doc, add)
	}
	return doc
}

// marshalsItself reports whether values of typ decide about their own JSON. What a key means is not known then: it may be
// one that they only read.
func marshalsItself(typ reflect.Type) bool {
	typ = reflect.PointerTo(typ)
	return typ.Implements(reflect.TypeFor[json.Marshaler]()) || typ.Implements(reflect.TypeFor[json.Unmarshaler]()) ||
		typ.Implements(reflect.TypeFor[encoding.TextMarshaler]()) || typ.Implements(reflect.TypeFor[encoding.TextUnmarshaler]())
}

// encodedKeys returns the top-level keys of a fresh state, or none if the state marshals itself.
func (d *Definition) encodedKeys() (keys [][]byte) {
	if d.ownFormat {
		return nil
	}
	fresh, err := EncodeDocument("fresh state", d.fresh(), freshBytes)
	if err != nil {
		return nil // Check returns it
	}
	for m := range members(fresh) {
		keys = append(keys, m.key)
	}
	return keys
}

// checkFields returns an error for each field of a fresh state that could not be told apart from a missing one.
func (d *Definition) checkFields() error {
	if d.stateType.Kind() != reflect.Struct {
		return nil // Check returns that
	}
	var problems []error
	keys := d.freshKeys()
	for i, key := range keys {
		if slices.ContainsFunc(keys[:i], func(other []byte) bool { return bytes.EqualFold(other, key) }) {
			problems = append(problems, d.errorf("two state fields are stored as %q, in another case: rename one", key))
		}
	}
	for _, field := range reflect.VisibleFields(d.stateType) {
		name, options, _ := strings.Cut(field.Tag.Get("json"), ",")
		name = cmp.Or(name, field.Name)
		omits := slices.ContainsFunc(strings.Split(options, ","), func(o string) bool { return o == "omitempty" || o == "omitzero" })
		if omits && d.storesAtTop(field) && slices.ContainsFunc(keys, func(key []byte) bool { return string(key) == name }) {
			problems = append(problems, d.errorf("state field %s has %s, but a fresh state has a value there, which would come back after the field was emptied: remove that option from its json tag, or start without a value", field.Name, options))
		}
	}
	return errors.Join(problems...)
}

// storesAtTop reports whether a visible field of the state becomes a top-level key. Those of an embedded struct whose tag
// has a name do not.
func (d *Definition) storesAtTop(field reflect.StructField) bool {
	for i := 1; i < len(field.Index); i++ {
		name, _, _ := strings.Cut(d.stateType.FieldByIndex(field.Index[:i]).Tag.Get("json"), ",")
		if name != "" {
			return false
		}
	}
	return true
}

// missing returns the members of from whose keys doc lacks, each as the text of its key and value.
func missing(doc, from []byte) (texts [][]byte) {
	var keys [][]byte
	for m := range members(doc) {
		keys = append(keys, m.key)
	}
	for m := range members(from) {
		if !slices.ContainsFunc(keys, func(key []byte) bool { return bytes.EqualFold(key, m.key) }) {
			texts = append(texts, m.text)
		}
	}
	return texts
}

// extend returns an object with more members at its end.
func extend(object []byte, texts [][]byte) json.RawMessage {
	head := bytes.TrimRight(object[:bytes.LastIndexByte(object, '}')], space)
	size := len(head) + 1
	for _, text := range texts {
		size += len(text) + 1
	}
	doc := append(make([]byte, 0, size), head...)
	for _, text := range texts {
		if doc[len(doc)-1] != '{' {
			doc = append(doc, ',')
		}
		doc = append(doc, text...)
	}
	return append(doc, '}')
}

// space is what JSON allows between values.
const space = " \t\r\n"

func isObject(doc []byte) bool {
	doc = bytes.Trim(doc, space)
	return bytes.HasPrefix(doc, []byte("{")) && bytes.HasSuffix(doc, []byte("}"))
}

func isArray(doc []byte) bool { return bytes.HasPrefix(bytes.TrimLeft(doc, space), []byte("[")) }

// member is a top-level key of an object with its value.
type member struct {
	key  []byte // as encoding/json reads it
	text []byte // the key's string, a colon and the value, as they were written
}

// members iterates over the members of a JSON object. Another kind of value has none.
func members(doc []byte) iter.Seq[member] {
	return func(yield func(member) bool) {
		if !isObject(doc) {
			return
		}
		var key []byte
		start := -1 // where the current member starts, or -1 before its key
		for i, depth := 0, 0; i < len(doc); i++ {
			switch c := doc[i]; c {
			case '"':
				end := stringEnd(doc, i)
				if start < 0 {
					key, start = unquote(doc[i:end]), i
				}
				i = end - 1
			case '{', '[':
				depth++
			case ',', '}', ']':
				members := 1 // the depth at which this character ends a member
				if c != ',' {
					depth--
					members = 0
				}
				if depth == members && start >= 0 {
					if !yield(member{key, bytes.TrimRight(doc[start:i], space)}) {
						return
					}
					start = -1
				}
			}
		}
	}
}

// stringEnd returns the index after the string that starts at start.
func stringEnd(doc []byte, start int) int {
	for i := start + 1; ; i++ {
		n := bytes.IndexByte(doc[i:], '"')
		if n < 0 {
			return len(doc)
		}
		if i += n; escapedAt(doc, i) {
			return i + 1
		}
	}
}

// unquote returns what a JSON string stands for.
func unquote(quoted []byte) []byte {
	if bytes.IndexByte(quoted, '\\') < 0 {
		return bytes.Trim(quoted, `"`)
	}
	var s string
	if err := json.Unmarshal(quoted, &s); err != nil {
		return quoted
	}
	return []byte(s)
}
