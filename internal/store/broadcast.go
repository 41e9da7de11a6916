package store

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
)

// AbsorbBroadcast merges an older, undelivered broadcast into b, so that b can replace it (G27).
func AbsorbBroadcast(b, older *Broadcast) {
	b.Previous = min(b.Previous, older.Previous)
	names := slices.Clone(b.Names)
	for _, name := range older.Names {
		if !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	b.Names = names
	values := maps.Clone(older.Values)
	if values == nil {
		values = map[string]json.RawMessage{}
	}
	maps.Copy(values, b.Values)
	b.Values = values
}

// EncodeBroadcast encodes the names and shared values of a broadcast for its row.
func EncodeBroadcast(b *Broadcast) (names, shared string, err error) {
	n, err := json.Marshal(b.Names)
	if err != nil {
		return "", "", fmt.Errorf("broadcast names: %w", err)
	}
	if len(b.Values) == 0 {
		return string(n), "{}", nil
	}
	// Values are kept byte for byte, as a string each: json.Marshal would compact and escape raw documents.
	texts := make(map[string]string, len(b.Values))
	for name, v := range b.Values {
		texts[name] = string(v)
	}
	v, err := json.Marshal(texts)
	if err != nil {
		return "", "", fmt.Errorf("broadcast values: %w", err)
	}
	return string(n), string(v), nil
}

// DecodeBroadcast decodes the results of EncodeBroadcast into b and reports whether they were valid. If the row is damaged
// (R31), b covers no range of revisions, so subscribers render the whole actor again. A newer broadcast must not absorb such a
// row.
func DecodeBroadcast(names, shared string, b *Broadcast) bool {
	var texts map[string]string
	if json.Unmarshal([]byte(names), &b.Names) != nil || json.Unmarshal([]byte(shared), &texts) != nil {
		b.Names, b.Values, b.Previous = nil, nil, b.Revision
		return false
	}
	if len(texts) > 0 {
		b.Values = make(map[string]json.RawMessage, len(texts))
		for name, v := range texts {
			b.Values[name] = json.RawMessage(v)
		}
	}
	return true
}
