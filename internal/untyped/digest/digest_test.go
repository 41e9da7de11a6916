package digest

import (
	"database/sql"
	"math/big"
	"testing"
	"time"
)

type node struct {
	name string
	next *node
}

func ring(name string) *node {
	n := &node{name: name}
	n.next = n
	return n
}

// samples returns new values that all differ from each other.
func samples() []any {
	type row struct {
		at   time.Time
		blob []byte
		tags map[string]int
	}
	noon := time.Unix(1_800_000_000, 0)
	return []any{
		nil, true, false, 1, int64(1), uint(1), 1.5, 2i, "", "1", []string(nil), []string{}, []string{"ab", "c"}, []string{"a", "bc"},
		[2]int{1, 2}, [2]int{2, 1}, (*int)(nil), new(0), new(1), big.NewInt(7), big.NewInt(-7), ring("a"), ring("b"), &node{name: "a"},
		row{at: noon}, row{at: noon.Add(1)}, row{at: noon.In(time.FixedZone("", 3600))}, row{at: noon.In(time.FixedZone("", 7200))},
		row{blob: []byte{1}}, row{blob: []byte{2}}, row{tags: map[string]int{"a": 1, "b": 2, "c": 3}}, row{tags: map[string]int{"a": 2, "b": 1, "c": 3}},
	}
}

func TestHashesAreEqualExactlyIfContentIs(t *testing.T) {
	for i, a := range samples() {
		for j, b := range samples() {
			sumA, ok := Of(&a)
			sumB, _ := Of(&b)
			if !ok || (sumA == sumB) != (i == j) {
				t.Errorf("samples %d and %d have the hashes %s and %s, ok = %t", i, j, sumA, sumB, ok)
			}
		}
	}
}

func TestWhatIsNotPlainDataHasNoHash(t *testing.T) {
	type tag struct{ related []*tag }
	graph := make([]*tag, 30)
	for i := range graph {
		graph[i] = &tag{}
	}
	for _, tag := range graph {
		tag.related = append(tag.related, graph...)
	}
	for name, v := range map[string]any{"function": func() {}, "context": t.Context(), "transaction": &sql.Tx{}, "dense graph": graph} {
		if _, ok := Of([]any{v}); ok {
			t.Errorf("Of accepts a %s", name)
		}
	}
}
