package views

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/internal/form"
	"github.com/lockstep-go/lockstep/internal/wire"
)

// itemKeys identifies the items of Rows from one request to the next. A key is a hash of some parts of an item, or of all. The hash is
// keyed, because an item can have parts that the page does not show.
type itemKeys struct {
	slice  reflect.Value
	sealer *wire.Sealer // nil in a preview

	paths []string            // of the parts that any item has, sorted
	parts []map[string]string // for each item, the text of each part by its path; nil until it is read
}

const (
	maxPartDepth = 4  // of structs and pointers in an item
	maxKeyParts  = 64 // a visitor can write any record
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

// hash returns the key for a text.
func (k *itemKeys) hash(text string) string {
	if k.sealer == nil {
		return string(form.MarkOf("", text))
	}
	return k.sealer.Viewer("\x00row", text)[:keyLength] // the NUL separates it from the hashes of viewers
}

// keyOf returns the key for the texts of the parts at some paths. It is "" if all are zero, as for an item that is not stored yet.
func (k *itemKeys) keyOf(paths []string, textAt func(i int) string) string {
	var texts []string
	for i, path := range paths {
		if text := textAt(i); !isZeroText(text) {
			texts = append(texts, path+"="+text)
		}
	}
	if texts == nil {
		return ""
	}
	return k.hash(fmt.Sprintf("%q", slices.Compact(texts))) // a part can be in several inputs
}

// isZeroText reports whether a text is that of a zero number, string, bool or UUID.
func isZeroText(text string) bool { return strings.Trim(text, "0-") == "" || text == "false" }

func pathMark(path string) form.Mark { return form.MarkOf(path, "") }

// pathsOf returns the paths for a ShownList.By. It returns false if no item has one of these parts.
func (k *itemKeys) pathsOf(by form.Marks) (paths []string, ok bool) {
	k.read()
	known := map[form.Mark]string{}
	for _, path := range k.paths {
		known[pathMark(path)] = path
	}
	for mark := range by.All() {
		path, isKnown := known[mark]
		if !isKnown || len(paths) == maxKeyParts {
			return nil, false
		}
		paths = append(paths, path)
	}
	return paths, true
}

// keysBy returns the key of each item. Without paths, it is made from all parts.
func (k *itemKeys) keysBy(paths []string) []string {
	keys := make([]string, len(k.parts))
	for position, parts := range k.parts {
		if len(paths) == 0 {
			keys[position] = k.hash(fmt.Sprintf("%q", parts)) // sorted by path
		} else {
			keys[position] = k.keyOf(paths, func(i int) string { return parts[paths[i]] })
		}
	}
	return keys
}

// hiddenInput is a hidden input of the rows of a list: its values by the position of the row's item.
type hiddenInput map[int]string

// isRank reports whether an input counts the rows, from 0 or from 1.
func (h hiddenInput) isRank() bool {
	countsFrom := func(start int) bool {
		return h.all(func(position int, value string) bool { return value == strconv.Itoa(position+start) })
	}
	return countsFrom(0) || countsFrom(1)
}

// mayBeID reports whether an input can tell items apart.
func (h hiddenInput) mayBeID() bool {
	return !h.isRank() && (len(h) == 1 || len(slices.Compact(slices.Collect(maps.Values(h)))) > 1)
}

func (h hiddenInput) all(test func(position int, value string) bool) bool {
	for position, value := range h {
		if !test(position, value) {
			return false
		}
	}
	return true
}

// shownPart is a part of the items, and the name of a hidden input that has its value in each row.
type shownPart struct{ path, input string }

// isNamed reports whether the input has the name of the part, as order_id has that of OrderID or of Order.ID.
func (p shownPart) isNamed() bool {
	input := separators.Replace(p.input)
	return strings.EqualFold(input, separators.Replace(p.path)) || strings.EqualFold(input, p.path[strings.LastIndexByte(p.path, '.')+1:])
}

var separators = strings.NewReplacer(".", "", "_", "", "-", "")

// chooseKey decides which parts identify the items: the field ID, or else all that the rows have in hidden inputs, or else all. One of
// several hidden inputs is not enough, because it can be a version or the id of the parent. inputs has those that are not zero in all rows.
// It returns the paths of the parts, and a record with the fields that describe them.
func (k *itemKeys) chooseKey(inputs map[string]hiddenInput, isUpdatedAlone bool) ([]string, form.ShownList) {
	k.read()
	shown, mayHaveComputedID := k.shownParts(inputs)
	var paths, names []string
	if i := slices.IndexFunc(k.paths, func(path string) bool { return strings.EqualFold(path, ".id") }); i >= 0 && k.isUnique(k.paths[i:i+1]) {
		for _, p := range shown {
			// What may be a rank counts only if an update can outdate the record.
			if p.path == k.paths[i] && (p.isNamed() || isUpdatedAlone || !inputs[p.input].isRank()) {
				paths, names = append(paths, p.path), append(names, p.input)
			}
		}
		if paths == nil {
			paths = k.paths[i : i+1]
		}
	} else if !mayHaveComputedID || slices.ContainsFunc(shown, k.looksLikeID) {
		for _, p := range shown {
			paths, names = append(paths, p.path), append(names, p.input)
		}
	}
	if len(paths) == 0 || len(paths) > maxKeyParts || !k.isUnique(paths) {
		return nil, form.ShownList{Strict: len(inputs) > 0} // an id must never get into the row of another item
	}
	list := form.ShownList{Hidden: names, Strict: true}
	for _, path := range paths {
		list.By += form.Marks(pathMark(path))
	}
	return paths, list
}

// looksLikeID reports whether a part tells several items apart under its own name. A version can do that by chance, and with one item, so
// can the id of the parent.
func (k *itemKeys) looksLikeID(p shownPart) bool {
	name := strings.ToLower(p.path)
	isVersion := strings.Contains(name, "version") || strings.Contains(name, "revision")
	return p.isNamed() && !isVersion && k.count() > 1 && k.isUnique([]string{p.path})
}

// shownParts returns the parts that the rows have in hidden inputs, and reports whether another input may be an id. Values can be equal by
// chance, so a part and an input with the same name belong only to each other.
func (k *itemKeys) shownParts(inputs map[string]hiddenInput) (shown []shownPart, mayHaveComputedID bool) {
	names := slices.Sorted(maps.Keys(inputs))
	for _, path := range k.paths {
		for _, name := range names {
			if inputs[name].all(func(position int, value string) bool {
				text := k.parts[position][path]
				return value == text || isZeroText(value) && isZeroText(text)
			}) {
				shown = append(shown, shownPart{path, name})
			}
		}
	}
	mayHaveComputedID = slices.ContainsFunc(names, func(name string) bool {
		return !slices.ContainsFunc(shown, func(p shownPart) bool { return p.input == name }) && inputs[name].mayBeID()
	})
	named := slices.DeleteFunc(slices.Clone(shown), func(p shownPart) bool { return !p.isNamed() })
	return slices.DeleteFunc(shown, func(p shownPart) bool {
		return !p.isNamed() && slices.ContainsFunc(named, func(n shownPart) bool { return n.path == p.path || n.input == p.input })
	}), mayHaveComputedID
}

// isUnique reports whether some items have a key from these parts, and no two have the same.
func (k *itemKeys) isUnique(paths []string) bool {
	seen := map[string]bool{}
	for _, key := range k.keysBy(paths) {
		if seen[key] {
			return false
		} else if key != "" {
			seen[key] = true
		}
	}
	return len(seen) > 0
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
	slices.Sort(k.paths)
}

// readParts calls add for the numbers, strings, bools, times and UUIDs in v, also for unexported ones. It reads a slice or a map only if
// that is the item itself, and follows no unexported pointer, which can lead to what other goroutines change.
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
	case path != "" || !v.CanInterface():
	case kind == reflect.Map:
		for key, value := range v.Seq2() {
			readParts(value, "."+fmt.Sprint(key), depth+1, add)
		}
	case kind == reflect.Slice, kind == reflect.Array:
		for i := range v.Len() {
			readParts(v.Index(i), "."+strconv.Itoa(i), depth+1, add)
		}
	}
}

// readStruct calls add for the fields of a struct, and for its text if it has one.
func readStruct(v reflect.Value, path string, depth int, add func(path, text string)) {
	if v.Type() != reflect.TypeFor[time.Time]() { // its fields differ between processes
		for field, value := range v.Fields() {
			if field.Anonymous {
				readParts(value, path, depth+1, add)
			} else {
				readParts(value, path+"."+field.Name, depth+1, add)
			}
		}
	}
	if path != "" && v.CanInterface() {
		if text, err := textOf(v.Interface()); err == nil {
			add(path, text)
		}
	}
}
