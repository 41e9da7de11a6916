package model_test

import (
	"context"
	"flag"
	"fmt"
	"maps"
	"slices"
	"sync"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
)

// steps returns the operations of callers, workers and background tasks, which run in any order. A worker continues even if its
// lease has expired or its actor was destroyed.
func (w *world) steps() map[string]func(*rapid.T) {
	return map[string]func(*rapid.T){
		"": w.compare, "tell": w.tell, "scan": w.scan, "commit": w.commit, "commit again": w.commit, "fail": w.fail,
		"release": w.release, "renew": w.renew, "recover": w.recover, "time": w.time, "destroy": w.destroy,
		"pause": w.pause, "deliver": w.deliver, "fire reminders": w.fireReminders, "claim effects": w.claimEffects, "finish effect": w.finishEffect,
		"claim from the queue": w.claimQueue, "terminate": w.terminate, "retry run": w.retryRun,
	}
}

func (w *world) tell(t *rapid.T) {
	actor, key := draw(t, "actor", modelActors...), draw(t, "key", "", "", "k")
	args, by := draw(t, "arguments", `1`, `2`), draw(t, "claimer", append(modelOwners, "")...)
	e := &store.Enqueue{Message: store.Message{
		ID: w.id("m"), Type: "pad", ActorID: actor, Operation: "write", Arguments: []byte(args),
		Origin: store.FromClient, IdempotencyKey: key, MaxAttempts: modelLimit,
	}}
	if key != "" {
		e.Message.Fingerprint = args
	}
	a := w.actors[actor]
	if by != "" {
		e.Claim = &store.Claim{Owner: by, Token: w.id("t"), Lease: span(leaseSpan)}
	}
	cached := draw(t, "state in memory", "none", "current", "outdated")
	switch {
	case a == nil || by == "" || cached == "none":
		cached = "none"
	case cached == "current":
		e.Cached = &actors.Stamp{Instance: a.instance, Revision: a.revision, Message: a.writer}
	default:
		e.Cached = &actors.Stamp{Instance: a.instance, Revision: a.revision, Message: "lost"}
	}
	id := e.Message.ID
	w.flush(t, &store.Flush{Enqueues: []*store.Enqueue{e}})
	if a != nil && key != "" {
		if i := indexOf(a.box, func(m *modelMessage) bool { return m.key == key }); i >= 0 {
			want := store.Conflict
			if a.box[i].args == args {
				want = store.Duplicate
			}
			same(t, "a key that was used", e.Outcome, want)
			same(t, "the message that has the key", e.Message.ID, a.box[i].id)
			return
		}
	}
	same(t, "outcome", e.Outcome, store.Done)
	same(t, "id", e.Message.ID, id)
	w.put(t, &e.Message, modelLimit)
	a = w.actors[actor]
	claims := by != "" && a.head == len(a.box)-1 && !a.paused
	same(t, "it is claimed", e.Claimed != nil, claims)
	if claims {
		same(t, "the state in memory is used", e.Claimed.Cached, cached == "current")
		same(t, "the state is returned", e.Claimed.Snapshot.State != nil, a.revision > 0 && cached != "current")
		same(t, "history of what was claimed", e.Claimed.History, a.run.last())
		w.recordClaim(t, actor, &e.Claimed.Turn, by, false)
		a.lease.until = w.now + leaseSpan
	}
}

func (w *world) scan(t *rapid.T) {
	by := draw(t, "owner", modelOwners...)
	s := &store.Scan{Claim: store.Claim{Owner: by, Token: w.id("t"), Lease: span(leaseSpan)}, Types: []string{"pad"}, Limit: 10}
	w.flush(t, &store.Flush{Scans: []*store.Scan{s}})
	want := map[string]bool{}
	for _, id := range modelActors {
		a := w.actors[id]
		if a == nil || a.paused || a.claimed || a.head == len(a.box) || a.box[a.head].due > w.now {
			continue
		}
		if w.dropExhausted(a) {
			want[id] = true
		}
	}
	for _, got := range s.Claimed {
		if !want[got.ActorID] {
			t.Fatalf("%s was claimed, which the model does not allow", got.ActorID)
		}
		delete(want, got.ActorID)
		a := w.actors[got.ActorID]
		same(t, "revision of what was claimed", got.Snapshot.Revision, a.revision)
		same(t, "history of what was claimed", got.History, a.run.last())
		w.recordClaim(t, got.ActorID, &got.Turn, by, false)
		a.lease.until = w.now + leaseSpan
	}
	for id := range want {
		t.Fatalf("%s could have been claimed and was not", id)
	}
}

// turn draws one of the claims granted so far, the newest more often than others.
func (w *world) turn(t *rapid.T) modelTurn {
	if len(w.turns) == 0 {
		t.Skip("no turn was claimed")
	}
	return w.turns[len(w.turns)-1-rapid.IntRange(0, min(len(w.turns)-1, 5)).Draw(t, "turn, from the newest")]
}

func (w *world) commit(t *rapid.T) {
	x := w.turn(t)
	a := w.actors[x.actor]
	c := &store.Commit{
		Fence: x.fence, Message: x.message.id, Sequence: x.sequence, Status: store.Completed, Result: []byte("1"),
		ClaimNext: rapid.Bool().Draw(t, "next"), Run: drawRunChange(t, a, x.message.id),
	}
	writes := c.Run != nil || rapid.Bool().Draw(t, "writes state")
	var state []string
	if writes {
		if a != nil {
			state = append(slices.Clone(a.state), x.message.id)
		}
		c.State, c.Version = document(state), 1
	}
	ring, key := draw(t, "ring", "", "once", "latest", "all", "cancel"), draw(t, "key", "x", "y")
	if ring != "" {
		r := store.Reminder{Operation: "ring", Key: key, Arguments: document(key), When: actors.In(span(3)), Cancel: ring == "cancel"}
		if ring == "latest" || ring == "all" {
			r.Interval, r.CatchUp = span(reminderSpan), actors.CatchUpPolicy(ring)
		}
		c.Reminders = append(c.Reminders, r)
	}
	if to := draw(t, "send", append(modelActors, "")...); to != "" {
		c.Sends = append(c.Sends, store.Send{ID: w.id("s"), To: store.Key{Type: "pad", ID: to}, Message: store.Message{Operation: "write", Arguments: []byte("3"), MaxAttempts: modelLimit}})
	}
	if rapid.Bool().Draw(t, "emits") {
		c.Effects = append(c.Effects, store.Effect{ID: w.id("e"), Name: "charge", Arguments: []byte("1"), Done: "write", MaxAttempts: 1000})
	}
	for _, partition := range draw(t, "queues", "", "x", "xx", "xyz") {
		c.Effects = append(c.Effects, store.Effect{
			ID: w.id("e"), Name: "fetch", Queue: modelQueue, Partition: store.PartitionKey(string(partition)), Weight: 1, Done: "write", MaxAttempts: 1000,
		})
	}
	w.flush(t, &store.Flush{Commits: []*store.Commit{c}})
	if !w.isCurrent(x) {
		same(t, "a commit of "+x.message.id+" by "+x.fence.Token, c.Outcome, store.Fenced)
		return
	}
	same(t, "a commit of "+x.message.id+" by "+x.fence.Token, c.Outcome, store.Done)
	x.message.status = store.Completed
	if writes {
		a.state, a.revision, a.writer = state, x.sequence, x.message.id
	}
	if c.Run != nil {
		a.run.apply(c.Run, x.message.id)
	}
	for _, r := range c.Reminders {
		delete(a.reminders, r.Key)
		if !r.Cancel {
			a.reminders[r.Key] = modelReminder{next: w.now + 3, interval: int(r.Interval / halfHour), policy: r.CatchUp}
		}
	}
	for _, s := range c.Sends {
		w.sends = append(w.sends, modelSend{s.ID, s.To.ID, a})
	}
	for _, e := range c.Effects {
		w.effects = append(w.effects, &modelEffect{id: e.ID, partition: e.Partition, due: w.now, of: a})
	}
	w.advance(t, x, c.ClaimNext, c.NextTurn)
}

func (w *world) fail(t *rapid.T) {
	x := w.turn(t)
	f := &store.Failure{
		Fence: x.fence, Message: x.message.id, Sequence: x.sequence, Backoff: span(backoffSpan), ErrorKind: "model",
		Final: rapid.Bool().Draw(t, "final"), ClaimNext: rapid.Bool().Draw(t, "next"),
	}
	w.flush(t, &store.Flush{Failures: []*store.Failure{f}})
	if !w.isCurrent(x) {
		same(t, "a failure", f.Outcome, store.Fenced)
		return
	}
	same(t, "a failure", f.Outcome, store.Done)
	a := w.actors[x.actor]
	if f.Final {
		x.message.status = store.Dead
		w.advance(t, x, f.ClaimNext, f.NextTurn)
		return
	}
	x.message.due, a.claimed = w.now+backoffSpan, false
}

func (w *world) release(t *rapid.T) {
	x := w.turn(t)
	r := &store.Release{Fence: x.fence, Tried: draw(t, "tried", x.message.id, "", "another")}
	w.flush(t, &store.Flush{Releases: []*store.Release{r}})
	a := w.actors[x.actor]
	if !w.holds(x.fence, a) {
		same(t, "a release", r.Outcome, store.Fenced)
		return
	}
	same(t, "a release", r.Outcome, store.Done)
	if r.Tried != a.box[a.head].id {
		a.box[a.head].attempts--
	}
	a.claimed = false
}

func (w *world) renew(t *rapid.T) {
	x := w.turn(t)
	r := &store.Renewal{Fence: x.fence, Lease: span(leaseSpan)}
	w.flush(t, &store.Flush{Renewals: []*store.Renewal{r}})
	a := w.actors[x.actor]
	if !w.holds(x.fence, a) {
		same(t, "a renewal", r.Outcome, store.Fenced)
		return
	}
	same(t, "a renewal", r.Outcome, store.Done)
	a.lease.until = w.now + leaseSpan
}

func (w *world) recover(t *rapid.T) {
	for _, a := range w.actors {
		if a.claimed && a.box[a.head].attempts > 2*modelLimit {
			t.Skip("a blocked run would wait for a random time that the model's clock can notice")
		}
	}
	got, err := w.db.Recover(context.Background(), draw(t, "owner", modelOwners...), 1000*time.Hour, 1000*time.Hour)
	if err != nil {
		t.Fatal(err)
	}
	same(t, "processes found dead", len(got.Processes), 0)
	for _, a := range w.actors {
		if a.claimed && a.lease.until <= w.now {
			a.claimed = false
			w.dropExhausted(a)
			if m := a.blocker(); m != nil {
				m.due = w.now + 1 // it waits for some minutes
			}
		}
	}
}

func (w *world) time(t *rapid.T) {
	w.now += draw(t, "half hours", 2, 10, 22)
	w.db.Offset(span(w.now))
}

func (w *world) destroy(t *rapid.T) {
	id := draw(t, "actor", modelActors...)
	got, err := w.db.Destroy(context.Background(), store.Key{Type: "pad", ID: id})
	if err != nil {
		t.Fatal(err)
	}
	a := w.actors[id]
	same(t, "it existed", got.Existed, a != nil)
	delete(w.actors, id)
	w.sends = slices.DeleteFunc(w.sends, func(s modelSend) bool { return s.of == a })
	w.effects = slices.DeleteFunc(w.effects, func(e *modelEffect) bool { return e.of == a })
}

func (w *world) pause(t *rapid.T) {
	id, on := draw(t, "actor", modelActors...), rapid.Bool().Draw(t, "on")
	got, err := w.db.Pause(context.Background(), store.Key{Type: "pad", ID: id}, on)
	if err != nil {
		t.Fatal(err)
	}
	want := store.Done
	if a := w.actors[id]; a == nil {
		want = store.Missing
	} else {
		a.paused = on
	}
	same(t, "pause", got, want)
}

func (w *world) deliver(t *rapid.T) {
	moved, err := w.db.Deliver(context.Background(), 1000, 0, time.Second)
	if err != nil {
		t.Fatal(err)
	}
	same(t, "delivered", len(moved), len(w.sends))
	for i := range moved {
		same(t, "id of the next delivered message", moved[i].ID, w.sends[i].id)
		w.put(t, &moved[i], modelLimit)
	}
	w.sends = nil
}

func (w *world) fireReminders(t *rapid.T) {
	fired, err := w.db.FireReminders(context.Background(), 1000, 0, modelLimit, time.Second)
	if err != nil {
		t.Fatal(err)
	}
	occurrences := map[string]int{}
	for i := range fired {
		w.put(t, &fired[i], modelLimit)
		occurrences[fired[i].ActorID+string(fired[i].Arguments)]++
	}
	for id, a := range w.actors {
		for key, reminder := range maps.Clone(a.reminders) {
			n, after, gone := reminder.fire(w.now)
			same(t, "occurrences of "+key+" of "+id, occurrences[id+string(document(key))], n)
			delete(occurrences, id+string(document(key)))
			if a.reminders[key] = after; gone {
				delete(a.reminders, key)
			}
		}
	}
	same(t, "reminders that fired without being scheduled", len(occurrences), 0)
}

func (w *world) claimEffects(t *rapid.T) {
	by := draw(t, "owner", modelOwners...)
	got, err := w.db.ClaimEffects(context.Background(), by, map[string]int{"charge": 1000}, span(effectSpan))
	if err != nil {
		t.Fatal(err)
	}
	due := 0
	for _, e := range w.effects {
		if e.due > w.now || e.partition != "" {
			continue
		}
		due++
		i := indexOf(got, func(x store.Effect) bool { return x.ID == e.id })
		if i < 0 {
			t.Fatalf("effect %s is due and was not claimed", e.id)
		}
		w.recordEffectClaim(t, e, got[i], by)
	}
	same(t, "claimed effects", len(got), due)
}

// recordEffectClaim checks and records the claim of an effect.
func (w *world) recordEffectClaim(t *rapid.T, e *modelEffect, got store.Effect, owner string) {
	e.attempt++
	same(t, "attempt at "+e.id, got.Attempt, e.attempt)
	e.owner, e.due = owner, w.now+effectSpan
	w.effectClaims, w.owners = append(w.effectClaims, got), append(w.owners, owner)
}

func (w *world) finishEffect(t *rapid.T) {
	if len(w.effectClaims) == 0 {
		t.Skip("no effect was claimed")
	}
	n := rapid.IntRange(0, len(w.effectClaims)-1).Draw(t, "effect claim")
	x := w.effectClaims[n]
	o := &store.EffectOutcome{ID: x.ID, Instance: x.Instance, Owner: w.owners[n], Attempt: x.Attempt}
	if rapid.Bool().Draw(t, "success") {
		o.Success, o.Result = true, []byte("1")
		o.Message = &store.Enqueue{Message: store.Message{ID: w.id("d"), Operation: "write", Arguments: []byte("4"), MaxAttempts: modelLimit}}
	} else {
		o.Again, o.Retry, o.ErrorKind = true, span(backoffSpan), "model"
	}
	if err := w.db.Flush(context.Background(), &store.Flush{Effects: []*store.EffectOutcome{o}}); err != nil {
		t.Fatal(err)
	}
	i := indexOf(w.effects, func(e *modelEffect) bool { return e.id == x.ID && e.owner == o.Owner && e.attempt == x.Attempt })
	if i < 0 {
		same(t, "the end of an effect whose claim is outdated", o.Outcome, store.Missing)
		return
	}
	same(t, "the end of an effect", o.Outcome, store.Done)
	if o.Again {
		w.effects[i].owner, w.effects[i].due = "", w.now+backoffSpan
		return
	}
	same(t, "its message", o.Message.Outcome, store.Done)
	w.put(t, &o.Message.Message, modelLimit)
	w.effects = slices.Delete(w.effects, i, i+1)
}

// agrees returns the property that a store behaves like the model for any sequence of steps.
func agrees(open func() (store.Store, error), wrap func(store.Store) store.Store) func(*rapid.T) {
	return func(t *rapid.T) {
		w := newWorld(t, open, wrap)
		t.Repeat(w.steps())
	}
}

// explicitFlags returns the flags that were set on the command line.
var explicitFlags = sync.OnceValue(func() map[string]bool {
	names := map[string]bool{}
	flag.Visit(func(f *flag.Flag) { names[f.Name] = true })
	return names
})

// setFlag sets one of rapid's flags for one test, unless it was set on the command line.
func setFlag(t *testing.T, name, value string) {
	t.Helper()
	before := flag.Lookup(name).Value.String()
	if explicitFlags()[name] {
		return
	}
	if err := flag.Set(name, value); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = flag.Set(name, before) })
}

// seedRapid lets rapid start from the test's seed.
func seedRapid(t *testing.T) {
	t.Helper()
	setFlag(t, "rapid.seed", fmt.Sprint(seedtest.Seed(t)))
}

// searchForDefect sets up rapid for a property that must fail. The search ends at the first failure, so its many checks cost nothing.
// With -short, rapid runs a fifth of them, with half the steps.
func searchForDefect(t *testing.T) {
	t.Helper()
	seedRapid(t)
	setFlag(t, "rapid.checks", "20000")
	setFlag(t, "rapid.steps", "50")
	setFlag(t, "rapid.nofailfile", "true")
	setFlag(t, "rapid.shrinktime", "500ms")
}

// A store agrees with the model in any interleaving of callers, workers that pause, lapsing leases, destroys, outboxes,
// reminders, runs and queues. A failure is shrunk to the shortest sequence that rapid finds.
func TestStoreAgreesWithTheModel(t *testing.T) {
	onEach(t, func(t *testing.T) {
		setFlag(t, "rapid.checks", fmt.Sprint(checks(t, 250)))
		setFlag(t, "rapid.steps", "50")
		seedRapid(t)
		rapid.Check(t, agrees(worlds(t), func(s store.Store) store.Store { return s }))
	})
}

// The model detects stores that break one rule.
func TestModelDetectsBrokenStores(t *testing.T) {
	searchForDefect(t)
	for name, wrap := range map[string]func(store.Store) store.Store{
		"a commit without its fence":   func(s store.Store) store.Store { return &unfencedStore{s, map[string]store.Fence{}} },
		"a send delivered twice":       func(s store.Store) store.Store { return doubleSendStore{s} },
		"an occurrence enqueued twice": func(s store.Store) store.Store { return doubleReminderStore{s} },
		"a queue without its limits":   func(s store.Store) store.Store { return limitlessStore{s} },
		"a history without its start":  func(s store.Store) store.Store { return forgetfulStore{s} },
	} {
		t.Run(name, func(t *testing.T) {
			failed, output := fails(t, agrees(worlds(t), wrap)) // on SQLite, because the defect is in the wrapper
			if !failed {
				t.Fatal("the model finds nothing wrong")
			}
			t.Logf("found:\n%s", output)
		})
	}
}
