package views

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/internal/form"
	"github.com/lockstep-go/lockstep/realtime/wire"
)

// itemKeys identifies the items of Rows from one request to the next. A key is a hash of one part of an item, or of all parts. The hash is
// keyed, because an item can have parts that the page does not show.
type itemKeys struct {
	slice  reflect.Value
	sealer *wire.Sealer // nil in a preview

	paths []string            // of the parts that any item has, in the order of their fields
	parts []map[string]string // for each item, the text of each part by its path; nil until it is read
}

const (
	wholeItem    = "*" // in place of a path: all parts
	maxPartDepth = 4   // of structs and pointers in an item
	keyLength    = 8
)

func (k *itemKeys) count() int { return k.slice.Len() }

// ifPresent returns a position if it has an item, and noItem otherwise.
func (k *itemKeys) ifPresent(position int) int {
	if position < 0 || position >= k.count() {
		return noItem
	}
	return position
}

// keyOf returns the key for the text of a part. It is "" for the id of an item that is not stored yet.
func (k *itemKeys) keyOf(text string) string {
	switch {
	case isZeroText(text):
		return ""
	case k.sealer == nil:
		return string(form.MarkOf("", text))
	}
	return k.sealer.Viewer("\x00row", text)[:keyLength] // the NUL separates it from the hashes of viewers
}

// isZeroText reports whether a text is that of a zero number, string, bool or UUID.
func isZeroText(text string) bool { return strings.Trim(text, "0-") == "" || text == "false" }

// nameOf returns the ShownList.By for a path. It changes with all that makes keys differ: the type of the items, and Config.Keys.
func (k *itemKeys) nameOf(path string) string { return k.keyOf(k.slice.Type().String() + " " + path) }

// keysBy returns the key of each item. It returns false if by is no result of nameOf.
func (k *itemKeys) keysBy(by string) (keys []string, ok bool) {
	k.read()
	paths := append([]string{wholeItem}, k.paths...)
	i := slices.IndexFunc(paths, func(path string) bool { return k.nameOf(path) == by })
	if i < 0 {
		return nil, false
	}
	for _, parts := range k.parts {
		text := parts[paths[i]]
		if paths[i] == wholeItem {
			text = fmt.Sprintf("%q", parts) // sorted by path
		}
		keys = append(keys, k.keyOf(text))
	}
	return keys, true
}

// chooseKey decides which part identifies the items: the field ID, or else the first one that the rows have in a hidden input, or else
// all. hidden has the hidden inputs of each row by the position of its item.
func (k *itemKeys) chooseKey(hidden map[int][]control) form.ShownList {
	k.read()
	if i := slices.IndexFunc(k.paths, func(path string) bool { return strings.EqualFold(path, ".id") }); i >= 0 && k.isUnique(k.paths[i]) {
		return form.ShownList{By: k.nameOf(k.paths[i]), Hidden: k.inputWith(k.paths[i], hidden), Strict: true}
	}
	for _, path := range k.paths {
		if name := k.inputWith(path, hidden); name != "" && k.isUnique(path) {
			return form.ShownList{By: k.nameOf(path), Hidden: name, Strict: true}
		}
	}
	// A hidden input can have an id that the template computes, which must never get into the row of another item.
	mayHaveID := false
	for _, inputs := range hidden {
		mayHaveID = mayHaveID || slices.ContainsFunc(inputs, func(c control) bool { return !isZeroText(c.value) })
	}
	return form.ShownList{By: k.nameOf(wholeItem), Strict: mayHaveID}
}

// isUnique reports whether some items have a part, and no two have the same.
func (k *itemKeys) isUnique(path string) bool {
	seen := map[string]bool{}
	for _, parts := range k.parts {
		if text := parts[path]; seen[text] {
			return false
		} else if !isZeroText(text) {
			seen[text] = true
		}
	}
	return len(seen) > 0
}

// inputWith returns the name of the hidden input in which each row has a part of its item, or "".
func (k *itemKeys) inputWith(path string, hidden map[int][]control) (name string) {
	for position, parts := range k.parts {
		inputs, hasRow := hidden[position]
		if !hasRow || isZeroText(parts[path]) {
			continue
		}
		i := slices.IndexFunc(inputs, func(c control) bool { return c.value == parts[path] && (name == "" || c.name == name) })
		if i < 0 {
			return ""
		}
		name = inputs[i].name
	}
	return name
}

// read divides the items into their parts, once.
func (k *itemKeys) read() {
	if k.parts != nil {
		return
	}
	k.parts = make([]map[string]string, k.count())
	isKnown := map[string]bool{}
	for position := range k.parts {
		k.parts[position] = map[string]string{}
		readParts(k.slice.Index(position), "", 0, func(path, text string) {
			k.parts[position][path] = text
			if !isKnown[path] {
				isKnown[path], k.paths = true, append(k.paths, path)
			}
		})
	}
}

// readParts calls add for the numbers, strings, bools, times and UUIDs in v, also for unexported ones. It leaves out slices and maps, and
// follows no unexported pointer, which can lead to what other goroutines change.
func readParts(v reflect.Value, path string, depth int, add func(path, text string)) {
	if !v.IsValid() || depth > maxPartDepth {
		return
	}
	switch kind := v.Kind(); {
	case kind == reflect.Pointer, kind == reflect.Interface:
		if v.CanInterface() {
			readParts(v.Elem(), path, depth+1, add)
		}
	case kind == reflect.String:
		add(path, v.String())
	case kind == reflect.Bool:
		add(path, fmt.Sprint(v.Bool()))
	case v.CanInt():
		add(path, fmt.Sprint(v.Int()))
	case v.CanUint():
		add(path, fmt.Sprint(v.Uint()))
	case v.CanFloat():
		add(path, fmt.Sprint(v.Float()))
	case kind == reflect.Array && v.Type().Elem().Kind() == reflect.Uint8:
		add(path, fmt.Sprint(v)) // with its method String, if it is exported
	case kind == reflect.Struct:
		readStruct(v, path, depth, add)
	}
}

func readStruct(v reflect.Value, path string, depth int, add func(path, text string)) {
	if path != "" && v.CanInterface() {
		if text, err := textOf(v.Interface()); err == nil {
			add(path, text)
			return
		}
	}
	if v.Type() == reflect.TypeFor[time.Time]() { // its fields differ between processes
		return
	}
	for field, value := range v.Fields() {
		if field.Anonymous {
			readParts(value, path, depth+1, add)
		} else {
			readParts(value, path+"."+field.Name, depth+1, add)
		}
	}
}
