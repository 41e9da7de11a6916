package storetest

import (
	"context"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
)

// forwarders are the deprecated methods of this module's drivers. Other stores need not have them.
type forwarders interface {
	Snapshot(ctx context.Context, k store.Key) (actors.Snapshot, error)
	Alarms(ctx context.Context, instance string) ([]actors.Reminder, error)
	FinishEffects(ctx context.Context, outcomes []*store.EffectOutcome) ([]store.Message, error)
	DeadLettersAfter(ctx context.Context, failed time.Time, id string, limit int) ([]store.DeadLetter, error)
}

// forwarders returns the store's deprecated methods, or skips the test.
func (w *world) forwarders() forwarders {
	f, ok := w.Store.(forwarders)
	if !ok {
		w.Skipf("%T has no deprecated methods", w.Store)
	}
	return f
}

var forwarderTests = []test{
	{"deprecated/Snapshot_and_Alarms_read_an_actor", func(w *world) {
		old := w.forwarders()
		a := w.remind("a", store.Reminder{Operation: "expire", When: actors.In(time.Hour)})
		snapshot, err := old.Snapshot(w.ctx(), store.Key{Type: typ, ID: "a"})
		w.must(err)
		want(w, "instance", snapshot.Instance, a.Fence.Instance)
		alarms, err := old.Alarms(w.ctx(), snapshot.Instance)
		w.must(err)
		if len(alarms) != 1 || alarms[0].Operation != "expire" {
			w.Errorf("alarms: got %+v, want one for expire", alarms)
		}
	}},
	{"deprecated/FinishEffects_ends_attempts_and_returns_their_messages", func(w *world) {
		old := w.forwarders()
		a, _ := w.emit("a", 3)
		var outcomes []*store.EffectOutcome
		for _, e := range w.claimEffects("p", 3) {
			outcomes = append(outcomes, &store.EffectOutcome{ID: e.ID, Owner: "p", Attempt: e.Attempt})
		}
		reported, silent, again := outcomes[0], outcomes[1], outcomes[2]
		reported.Success, reported.Message, silent.Success, again.Again = true, outcome("paid"), true, true
		if _, err := old.FinishEffects(w.ctx(), outcomes); err == nil || !strings.Contains(err.Error(), "Instance") {
			w.Fatalf("a message without an instance: got %v, want an error that names the field", err)
		}
		reported.Instance = a.Fence.Instance
		sent, err := old.FinishEffects(w.ctx(), outcomes)
		w.must(err)
		if len(sent) != 1 {
			w.Fatalf("got %d messages, want 1", len(sent))
		}
		want(w, "stored message", w.stored(sent[0].ID).Operation, "paid")
		if left := w.claimEffects("p", 3); len(left) != 1 || left[0].ID != again.ID {
			w.Errorf("pending effects: got %+v, want only %s", left, again.ID)
		}
	}},
	{"deprecated/DeadLettersAfter_pages_from_the_oldest", func(w *world) {
		old := w.forwarders()
		w.addLetter("a", "x")
		retried := w.addLetter("b", "y")
		w.addLetter("c", "x")
		_, _, err := w.Retry(w.ctx(), retried.ID, newID(), 0)
		w.must(err)
		var last store.DeadLetter
		for _, expected := range []string{"ab", "c", ""} {
			page, err := old.DeadLettersAfter(w.ctx(), last.FailedAt, last.ID, 2)
			w.must(err)
			var got strings.Builder
			for _, last = range page {
				got.WriteString(last.Message.ActorID)
			}
			want(w, "actors", got.String(), expected)
		}
	}},
}
