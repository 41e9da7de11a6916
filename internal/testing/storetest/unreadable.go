package storetest

import (
	"fmt"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
)

// UnreadableRow checks that a damaged broadcast delays no other one (R31). The store delivers it without names and values, so hubs render the
// whole actor again, and the actor's next commit succeeds. The store must implement Again, prefix is its table prefix, and exec
// runs a statement on the test's own connection.
func UnreadableRow(t *testing.T, s store.Store, prefix string, exec func(statement string) error) {
	w := &world{T: t, Store: s, again: s.(Again)}
	spoil := func(b *store.Broadcast) {
		t.Helper()
		err := exec("UPDATE " + prefix + "broadcasts SET names = '[\"items', shared = 'no' WHERE instance_id = '" + b.Instance + "'")
		if err != nil {
			t.Fatal(err)
		}
	}
	bad := w.commitBroadcast("bad", []string{"items"}, nil)
	spoil(bad)
	for i := range 100 {
		w.commitBroadcast(fmt.Sprint("good", i), []string{"items"}, nil)
	}
	w.advance(time.Hour)
	good := 0
	for _, g := range w.takeBroadcasts("q", time.Minute, 1000) {
		if g.ID == bad.ID {
			want(w, "what the bad one covers", g.Revision-g.Previous, 0)
			want(w, "its names", len(g.Names), 0)
			continue
		}
		good++
		want(w, "names", fmt.Sprint(g.Names), "[items]")
	}
	want(w, "good ones", good, 100)
	spoil(bad)
	next := w.commitBroadcast("bad", []string{"status"}, nil)
	want(w, "the next broadcast does not absorb it", next.Previous, bad.Revision)
	w.advance(time.Hour)
	for _, g := range w.takeBroadcasts("q", time.Minute, 1000) {
		if g.ID == next.ID {
			want(w, "its names", fmt.Sprint(g.Names), "[status]")
			return
		}
	}
	t.Error("the actor's next broadcast is not there")
}
