package storetest

import (
	"encoding/json"
	"fmt"
	"slices"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
)

var snapshotTests = []test{
	{"snapshots/are_in_the_order_of_the_addresses", func(w *world) {
		ids := []string{"a", "b", `"quoted" \back`, "<ünï&'code>", "[1]"}
		w.commitStates(ids)
		addresses := []store.Key{key(ids[4]), key("missing"), key(ids[1]), key(ids[3]), {Type: "other", ID: "a"}, key(ids[0]), key(ids[2]), key(ids[1])}
		snaps := w.snapshots(addresses)
		for i, a := range addresses {
			if a.ID == "missing" || a.Type == "other" {
				w.sameSnapshot("an actor that does not exist", snaps[i], actors.Snapshot{})
				continue
			}
			w.sameSnapshot(a.ID, snaps[i], w.snapshot(a.ID))
			want(w, a.ID+": state", string(snaps[i].State), stateOf(a.ID))
		}
		want(w, "snapshots of no address", len(w.snapshots(nil)), 0)
	}},
	{"snapshots/of_a_destroyed_actor_are_zero", func(w *world) {
		w.commitStates([]string{"a", "b", "c"})
		before := w.snapshot("c")
		for _, id := range []string{"b", "c"} {
			_, err := w.Destroy(w.ctx(), key(id))
			w.must(err)
		}
		w.tell("c")
		snaps := w.snapshots([]store.Key{key("a"), key("b"), key("c")})
		want(w, "the actor beside it", string(snaps[0].State), stateOf("a"))
		w.sameSnapshot("a destroyed actor", snaps[1], actors.Snapshot{})
		want(w, "state of an actor that exists again", snaps[2].State == nil, true)
		want(w, "and it is another instance", snaps[2].Instance != "" && snaps[2].Instance != before.Instance, true)
	}},
	{"snapshots/of_1000_actors_take_one_statement", func(w *world) {
		var ids []string
		for i := range 1000 {
			ids = append(ids, fmt.Sprint("actor-", i))
		}
		w.commitStates(ids)
		slices.Reverse(ids)
		addresses := make([]store.Key, len(ids))
		for i, id := range ids {
			addresses[i] = key(id)
		}
		before := w.Stats().Statements
		w.snapshots(addresses[:1])
		forOne := w.Stats().Statements - before
		snaps := w.snapshots(addresses)
		want(w, "statements", w.Stats().Statements-before, 2*forOne)
		for i, id := range ids {
			if string(snaps[i].State) != stateOf(id) {
				w.Fatalf("snapshot %d has the state %s, want that of %s", i, snaps[i].State, id)
			}
		}
	}},
}

func stateOf(id string) string {
	doc, _ := json.Marshal(map[string]string{"id": id})
	return string(doc)
}

// commitStates creates actors whose states contain their ids.
func (w *world) commitStates(ids []string) {
	w.Helper()
	enqueue, commit := &store.Flush{}, &store.Flush{}
	for _, id := range ids {
		e := message(id)
		e.Claim = claim("p")
		enqueue.Enqueues = append(enqueue.Enqueues, e)
	}
	w.flush(enqueue)
	for i, e := range enqueue.Enqueues {
		if e.Claimed == nil {
			w.Fatalf("ask %q: %s, not claimed", ids[i], e.Outcome)
		}
		c := finishing(&e.Claimed.Turn)
		c.State = json.RawMessage(stateOf(ids[i]))
		commit.Commits = append(commit.Commits, c)
	}
	w.flush(commit)
	for i, c := range commit.Commits {
		want(w, "commit of "+ids[i], c.Outcome, store.Done)
	}
}

func (w *world) snapshots(of []store.Key) []actors.Snapshot {
	w.Helper()
	snaps, err := w.Snapshots(w.ctx(), of)
	w.must(err)
	if len(snaps) != len(of) {
		w.Fatalf("%d snapshots of %d addresses", len(snaps), len(of))
	}
	return snaps
}
