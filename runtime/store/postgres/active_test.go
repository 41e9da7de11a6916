package postgres_test

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/runtime/store"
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
