package model_test

import (
	"context"
	"slices"
	"strings"

	"pgregory.net/rapid"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
)

// modelRun is the latest run of an actor. It is zero if the actor had none.
type modelRun struct {
	id      string
	status  actors.RunStatus
	history []string // ids of the messages that have continued it
}

func (r *modelRun) unfinished() bool { return r.status == actors.RunUnfinished }

// last returns the id of the last message in the history of an unfinished run, or "".
func (r *modelRun) last() string {
	if !r.unfinished() {
		return ""
	}
	return r.history[len(r.history)-1]
}

// drawRunChange returns what a turn does with the run of its actor, or nil. a is nil if the actor was destroyed.
func drawRunChange(t *rapid.T, a *modelActor, message string) *store.RunChange {
	does := draw(t, "run", "", "", "goes on", "goes on", "ends")
	if does == "" || a == nil {
		return nil
	}
	c := &store.RunChange{ID: a.run.id, Workflow: "write", Entry: document(message)}
	if !a.run.unfinished() {
		c.ID, c.Started = message, true
	}
	if does == "ends" {
		c.Status = actors.RunCompleted
	}
	return c
}

// apply adds a committed turn to the run.
func (r *modelRun) apply(c *store.RunChange, message string) {
	if c.Started {
		*r = modelRun{id: c.ID, status: actors.RunUnfinished}
	}
	r.history = append(r.history, message)
	if c.Status != "" {
		r.status = c.Status
	}
}

// compareRun compares the latest run of an actor and its history (F1, F5, F7).
func (w *world) compareRun(t *rapid.T, id string, want modelRun) {
	run, _, err := w.db.LatestRun(context.Background(), store.Key{Type: "pad", ID: id})
	if err != nil {
		t.Fatal(err)
	}
	same(t, "run of "+id, run.ID, want.id)
	same(t, "status of the run of "+id, run.Status, want.status)
	if want.id == "" {
		return
	}
	turns, err := w.db.History(context.Background(), run.History)
	if err != nil {
		t.Fatal(err)
	}
	var history []string
	for _, turn := range turns {
		same(t, "entry of "+turn.MessageID, string(turn.Entry), string(document(turn.MessageID)))
		history = append(history, turn.MessageID)
	}
	same(t, "history of "+id, strings.Join(history, " "), strings.Join(want.history, " "))
}

// blocker returns the message that blocks the actor's run (F12), or nil.
func (a *modelActor) blocker() *modelMessage {
	if a == nil || !a.run.unfinished() || a.claimed || a.head == len(a.box) || a.box[a.head].attempts < a.box[a.head].limit {
		return nil
	}
	return a.box[a.head]
}

func (w *world) terminate(t *rapid.T) {
	id := draw(t, "actor", modelActors...)
	_, got, err := w.db.Terminate(context.Background(), store.Key{Type: "pad", ID: id})
	if err != nil {
		t.Fatal(err)
	}
	a := w.actors[id]
	if a == nil || !a.run.unfinished() {
		same(t, "terminate without a run", got, store.Missing)
		return
	}
	same(t, "terminate", got, store.Done)
	if a.claimed {
		a.box[a.head].attempts--
		a.claimed = false
	}
	if m := a.blocker(); m != nil {
		m.attempts, m.due = 0, w.now
	}
	a.lease.generation++
	a.run.status = actors.RunTerminated
}

func (w *world) retryRun(t *rapid.T) {
	id := draw(t, "actor", modelActors...)
	got, err := w.db.RetryRun(context.Background(), store.Key{Type: "pad", ID: id})
	if err != nil {
		t.Fatal(err)
	}
	want := store.Missing
	if m := w.actors[id].blocker(); m != nil {
		want, m.due = store.Done, w.now
	}
	same(t, "retry of a run", got, want)
}

// The model's queue has limits of concurrency. Rates depend on real time, and package queue has a random test for them.
const (
	modelQueue        = "api"
	modelConcurrency  = 2
	modelPerPartition = 1
)

// mayStart reports whether an effect of the queue is due, and the limits allow it (F26, F27).
func (w *world) mayStart(e *modelEffect) bool {
	total, inPartition := 0, 0
	for _, other := range w.effects {
		if other.partition != "" && other.owner != "" && other.due > w.now {
			total++
			if other.partition == e.partition {
				inPartition++
			}
		}
	}
	return e.partition != "" && e.due <= w.now && total < modelConcurrency && inPartition < modelPerPartition
}

func (w *world) claimQueue(t *rapid.T) {
	q := &store.QueueClaim{
		Queue: modelQueue, Total: untyped.Limit{Concurrency: modelConcurrency}, PerPartition: untyped.Limit{Concurrency: modelPerPartition},
		Owner: draw(t, "owner", modelOwners...), Slots: 1000, Lease: span(effectSpan),
	}
	if err := w.db.ClaimQueue(context.Background(), q); err != nil {
		t.Fatal(err)
	}
	for _, got := range q.Claimed {
		i := indexOf(w.effects, func(e *modelEffect) bool { return e.id == got.ID })
		if i < 0 || !w.mayStart(w.effects[i]) {
			t.Fatalf("effect %s was claimed, which the model does not allow", got.ID)
		}
		w.recordEffectClaim(t, w.effects[i], got, q.Owner)
	}
	if i := slices.IndexFunc(w.effects, w.mayStart); i >= 0 {
		t.Fatalf("effect %s could have been claimed and was not", w.effects[i].id)
	}
}

// limitlessStore ignores the limits of a queue.
type limitlessStore struct{ store.Store }

func (s limitlessStore) ClaimQueue(ctx context.Context, q *store.QueueClaim) error {
	q.Total, q.PerPartition = untyped.Limit{}, untyped.Limit{}
	return s.Store.ClaimQueue(ctx, q)
}

// forgetfulStore loses the first turn of a history that has several.
type forgetfulStore struct{ store.Store }

func (s forgetfulStore) History(ctx context.Context, last string) ([]untyped.HistoryTurn, error) {
	turns, err := s.Store.History(ctx, last)
	if len(turns) > 1 {
		turns = turns[1:]
	}
	return turns, err
}
