package journal

import (
	"bytes"
	"encoding/json"
	"maps"
	"slices"
	"strconv"

	"github.com/lockstep-go/lockstep/internal/document"
)

// Edit adds, removes or replaces one value of a document. Edits apply in their order: an index counts what earlier ones added and removed.
type Edit struct {
	Path    []string        `json:"path"`          // keys and indexes
	Old     json.RawMessage `json:"old,omitempty"` // nil if the value is added
	New     json.RawMessage `json:"-"`
	Removed bool            `json:"removed,omitzero"`
}

// Compare returns the edits that turn one document into another. It compares numbers as text, so they stay exact.
func Compare(before, after json.RawMessage) []Edit {
	var c comparison
	c.values(nil, before, after)
	return c.edits
}

type comparison struct{ edits []Edit }

// values compares two values, of which one may be missing.
func (c *comparison) values(path []string, before, after json.RawMessage) {
	if bytes.Equal(before, after) {
		return
	}
	if a, b, ok := decodeBoth[map[string]json.RawMessage]('{', before, after); ok {
		c.objects(path, a, b)
	} else if a, b, ok := decodeBoth[[]json.RawMessage]('[', before, after); ok {
		c.arrays(path, a, b)
	} else {
		c.edits = append(c.edits, Edit{Path: slices.Clone(path), Old: before, New: after, Removed: after == nil})
	}
}

// decodeBoth decodes two values if both begin with a character.
func decodeBoth[T any](first byte, before, after []byte) (a, b T, ok bool) {
	ok = len(before) > 0 && before[0] == first && len(after) > 0 && after[0] == first && json.Unmarshal(before, &a) == nil && json.Unmarshal(after, &b) == nil
	return a, b, ok
}

func (c *comparison) objects(path []string, before, after map[string]json.RawMessage) {
	keys := slices.AppendSeq(slices.Collect(maps.Keys(before)), maps.Keys(after))
	slices.Sort(keys)
	for _, key := range slices.Compact(keys) {
		c.values(append(path, key), before[key], after[key])
	}
}

// arrays looks one element ahead, so that a list of the latest events takes two edits, and not one for each element that has moved.
func (c *comparison) arrays(path []string, before, after []json.RawMessage) {
	same := func(i, j int) bool { return i < len(before) && j < len(after) && bytes.Equal(before[i], after[j]) }
	for len(before) > 0 && len(after) > 0 && same(len(before)-1, len(after)-1) {
		before, after = before[:len(before)-1], after[:len(after)-1]
	}
	for i, j := 0, 0; i < len(before) || j < len(after); {
		switch {
		case same(i, j):
			i, j = i+1, j+1
		case j == len(after) || same(i+1, j):
			c.values(append(path, strconv.Itoa(j)), before[i], nil)
			i++
		case i == len(before) || same(i, j+1):
			c.values(append(path, strconv.Itoa(j)), nil, after[j])
			j++
		default:
			c.values(append(path, strconv.Itoa(j)), before[i], after[j])
			i, j = i+1, j+1
		}
	}
}

// undo takes the entry's edits back in a decoded state. It reports false if the entry is a gap or does not fit the state.
func (e Entry) undo(state *any) (ok bool) {
	for _, edit := range slices.Backward(e.Edits) {
		if *state, ok = edit.undo(*state, edit.Path); !ok {
			return false
		}
	}
	return !e.Gap
}

// undo returns a value in which the edit at a path is taken back.
func (e Edit) undo(value any, path []string) (old any, ok bool) {
	if len(path) == 0 {
		err := document.Decode("journal entry", e.Old, &old)
		return old, err == nil
	}
	added, removed := len(path) == 1 && e.Old == nil, len(path) == 1 && e.Removed
	switch v := value.(type) {
	case map[string]any:
		if added {
			delete(v, path[0])
			return v, true
		}
		v[path[0]], ok = e.undo(v[path[0]], path[1:])
		return v, ok
	case []any:
		i, err := strconv.Atoi(path[0])
		switch {
		case err != nil || i < 0 || i > len(v) || i == len(v) && !removed:
			return nil, false
		case added:
			return slices.Delete(v, i, i+1), true
		case removed:
			v = slices.Insert(v, i, nil)
		}
		v[i], ok = e.undo(v[i], path[1:])
		return v, ok
	}
	return nil, false
}

// encode returns JSON in which <, > and & are not escaped, as in stored states.
func encode(v any) (json.RawMessage, error) {
	var out bytes.Buffer
	encoder := json.NewEncoder(&out)
	encoder.SetEscapeHTML(false)
	err := encoder.Encode(v)
	return bytes.TrimSpace(out.Bytes()), err
}
