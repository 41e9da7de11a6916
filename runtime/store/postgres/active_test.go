package postgres_test

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
)

func TestG31_RecoveryStopsReadingRunsThatWait(t *testing.T) {
	o := openNew(t, asyncCommit)
	list := warmActors(t, o, 3)
	f := commits(list[:2]) // the turn of the third actor continues
	f.Commits[0].Run = &store.RunChange{ID: f.Commits[0].Message, Workflow: "checkout", Started: true, Entry: json.RawMessage(`{}`)}
	f.Renewals = []*store.Renewal{{Fence: list[2].fence, Lease: time.Hour}}
	flusher(t, o)(f)
	c := session(t)
	wantActive := func(want string) {
		t.Helper()
		var got string
		query := "SELECT string_agg(actor_id, ' ' ORDER BY actor_id) FROM " + o.cfg.Schema + ".lockstep_instances WHERE active"
		if err := c.QueryRow(t.Context(), query).Scan(&got); err != nil || got != want {
			t.Fatalf("active are %q, %v; want %q", got, err, want)
		}
	}
	wantActive("shopper-0 shopper-2")

	o.Offset(time.Minute)
	if _, err := o.Recover(t.Context(), "p", time.Hour, time.Hour); err != nil {
		t.Fatal(err)
	}
	wantActive("shopper-2")

	enqueues(t, list[:1], &store.Flush{}, flusher(t, o))
	wantActive("shopper-0 shopper-2")
}

// An update that changes the column active writes an entry into each index of the instances.
func TestBusyActorStaysActiveBetweenItsTurns(t *testing.T) {
	o := openNew(t, asyncCommit)
	flush := flusher(t, o)
	for name, ids := range map[string][]string{ // their first digits are the time at which they were made
		"busy": {"0fff0000-0000-7000-8000-000000000001", "0fff0000-0000-7000-8000-000000000002"},
		"calm": {"01890000-0000-7000-8000-000000000001", "0fff0000-0000-7000-8000-000000000003"},
	} {
		a := &warmActor{key: store.Key{Type: "cart", ID: name}}
		for _, id := range ids {
			e := a.enqueue()
			e.Message.ID = id
			flush(&store.Flush{Enqueues: []*store.Enqueue{e}})
			a.turn, a.fence = e.Claimed.Turn, e.Claimed.Fence
			flush(commits([]*warmActor{a}))
		}
	}
	c := session(t)
	wantActive := func(want string) {
		t.Helper()
		var got string
		query := "SELECT coalesce(string_agg(actor_id, ' '), '') FROM " + o.cfg.Schema + ".lockstep_instances WHERE active"
		if err := c.QueryRow(t.Context(), query).Scan(&got); err != nil || got != want {
			t.Fatalf("active are %q, %v; want %q", got, err, want)
		}
	}
	wantActive("busy")

	o.Offset(time.Minute)
	if _, err := o.Recover(t.Context(), "p", time.Hour, time.Hour); err != nil {
		t.Fatal(err)
	}
	wantActive("")
}
