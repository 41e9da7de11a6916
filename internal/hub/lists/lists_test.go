package lists

import (
	"crypto/md5"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/lockstep-go/lockstep/internal/wire"
)

// randomList returns some of 30 items in a random order, with random texts.
func randomList(rnd *rand.Rand, order []int) *wire.List {
	l := &wire.List{Frame: "<ul></ul>", Version: fmt.Sprint(rnd.Uint64())}
	for _, i := range order {
		html := fmt.Sprint(i, " ", rnd.IntN(2))
		l.Items = append(l.Items, wire.Item{Name: fmt.Sprint("i", i), HTML: html, Sum: md5.Sum([]byte(html))})
	}
	return l
}

// apply changes a list as docs/internals/protocol.md says.
func apply(t *testing.T, names []string, html map[string]string, gone []string, changes []wire.Change) []string {
	for _, name := range gone {
		i := slices.Index(names, name)
		if i < 0 {
			t.Fatalf("item %s is removed but not there", name)
		}
		names = slices.Delete(names, i, i+1)
	}
	for _, c := range changes {
		if c.HTML != nil {
			html[c.Item] = *c.HTML
		}
		if c.After == nil {
			if !slices.Contains(names, c.Item) {
				t.Fatalf("item %s is changed but not there", c.Item)
			}
			continue
		}
		names = slices.DeleteFunc(names, func(name string) bool { return name == c.Item })
		at := 0
		if *c.After != "" {
			if at = 1 + slices.Index(names, *c.After); at == 0 {
				t.Fatalf("item %s follows %s, which is not there", c.Item, *c.After)
			}
		}
		names = slices.Insert(names, at, c.Item)
	}
	return names
}

// Applying the difference of two random lists to the first gives the second. Only items that are different are sent.
func TestDiffTurnsOneListIntoAnother(t *testing.T) {
	for seed := range uint64(3000) {
		rnd := rand.New(rand.NewPCG(seed, 1))
		from := randomList(rnd, rnd.Perm(30)[:rnd.IntN(31)])
		to := randomList(rnd, rnd.Perm(30)[:rnd.IntN(31)])
		gone, changes := Diff(NewVersion(from), NewVersion(to), to)
		var names []string
		html := map[string]string{}
		for _, it := range from.Items {
			names = append(names, it.Name)
			html[it.Name] = it.HTML
		}
		for _, c := range changes {
			if c.HTML != nil && *c.HTML == html[c.Item] {
				t.Fatalf("seed %d: item %s is sent, although it is the same", seed, c.Item)
			}
		}
		names = apply(t, names, html, gone, changes)
		if len(names) != len(to.Items) {
			t.Fatalf("seed %d: the list has %d items, want %d", seed, len(names), len(to.Items))
		}
		for i, it := range to.Items {
			if names[i] != it.Name || html[it.Name] != it.HTML {
				t.Fatalf("seed %d: item %d is %s %q, want %s %q", seed, i, names[i], html[names[i]], it.Name, it.HTML)
			}
		}
	}
}

// An item that moves is the only one that moves, in either direction.
func TestDiffMovesAsFewItemsAsPossible(t *testing.T) {
	order := make([]int, 100)
	for i := range order {
		order[i] = i
	}
	from := randomList(rand.New(rand.NewPCG(1, 1)), order)
	for _, place := range [][2]int{{0, 99}, {99, 0}, {10, 50}, {50, 10}} {
		to := &wire.List{Frame: from.Frame, Items: slices.Clone(from.Items)}
		moved := to.Items[place[0]]
		to.Items = slices.Insert(slices.Delete(to.Items, place[0], place[0]+1), place[1], moved)
		gone, changes := Diff(NewVersion(from), NewVersion(to), to)
		if len(gone) != 0 || len(changes) != 1 || changes[0].Item != moved.Name || changes[0].HTML != nil {
			t.Errorf("from place %d to %d: gone %v, changes %+v, want one move", place[0], place[1], gone, changes)
		}
	}
}
