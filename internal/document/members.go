package document

import (
	"bytes"
	"encoding"
	"encoding/json"
	"iter"
	"reflect"
	"slices"
)

// AddMissing returns the JSON object doc with those members of the JSON object more at its end whose keys doc lacks. It
// returns doc itself if there are none, or if doc is another kind of value.
func AddMissing(doc, more json.RawMessage) json.RawMessage {
	if !isObject(doc) {
		return doc
	}
	if add := missing(doc, more); len(add) > 0 {
		return extend(doc, add)
	}
	return doc
}

// MarshalsItself reports whether values of typ decide about their own JSON. What a key means is not known then: it may be
// one that they only read.
func MarshalsItself(typ reflect.Type) bool {
	typ = reflect.PointerTo(typ)
	return typ.Implements(reflect.TypeFor[json.Marshaler]()) || typ.Implements(reflect.TypeFor[json.Unmarshaler]()) ||
		typ.Implements(reflect.TypeFor[encoding.TextMarshaler]()) || typ.Implements(reflect.TypeFor[encoding.TextUnmarshaler]())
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

// Lacking returns the members of the JSON object from whose keys doc lacks, as a JSON object. It returns nil if there are none.
func Lacking(doc, from json.RawMessage) json.RawMessage {
	texts := missing(doc, from)
	if len(texts) == 0 {
		return nil
	}
	return extend([]byte("{}"), texts)
}

// Keys iterates over the top-level keys of a JSON object. Another kind of value has none.
func Keys(doc []byte) iter.Seq[[]byte] {
	return func(yield func([]byte) bool) {
		for m := range members(doc) {
			if !yield(m.key) {
				return
			}
		}
	}
}
