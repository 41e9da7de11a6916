package model_test

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
)

// The model is a minimal specification of a store. Its clock counts half hours. Steps happen at even counts and deadlines are
// odd, so the real duration of a test does not affect the result.
const (
	halfHour     = 30 * time.Minute
	leaseSpan    = 21
	effectSpan   = 9
	backoffSpan  = 3
	reminderSpan = 4 // between two occurrences; the first comes after 3
	modelLimit   = 3 // attempts of a message
)

func span(n int) time.Duration { return time.Duration(n) * halfHour }

type modelMessage struct {
	id, key, args string
	status        store.Status
	attempts, due int
	limit         int
}

type modelLease struct { // of a claimed message
	owner, token string
	generation   int64
	until        int
}

type modelReminder struct {
	next, interval int
	policy         actors.CatchUpPolicy
}

type modelActor struct {
	instance  string
	box       []*modelMessage
	head      int // index in box
	claimed   bool
	lease     modelLease
	paused    bool
	state     []string // of the messages that wrote it
	revision  int64
	writer    string // the message of that revision
	reminders map[string]modelReminder
	run       modelRun
}

type modelEffect struct {
	id, owner    string
	partition    string // of modelQueue, or "" if it is in no queue
	attempt, due int
	of           *modelActor
}

type modelSend struct {
	id, to string
	of     *modelActor
}

// modelTurn is a claim that the store has granted. It may no longer be valid.
type modelTurn struct {
	fence    store.Fence
	actor    string
	message  *modelMessage
	sequence int64
}

// world is a store and the model that it is compared with.
type world struct {
	db           store.Store
	now          int
	serial       int
	actors       map[string]*modelActor
	turns        []modelTurn
	effects      []*modelEffect
	effectClaims []store.Effect // granted so far
	owners       []string       // of effectClaims
	sends        []modelSend
}

var (
	modelActors = []string{"a", "b", "c"}
	modelOwners = []string{"p", "q"}
)

// worlds returns a function that provides an empty database on each call. On SQLite it opens a new one, on a server it empties
// the same one.
func worlds(t *testing.T) func() (store.Store, error) {
	t.Helper()
	server := serverOf(t)
	var db store.Store
	return func() (store.Store, error) {
		if db != nil && server != nil {
			db.Offset(0)
			return db, server.Empty(1)
		}
		db = openStore(t)
		return db, nil
	}
}

// checks returns how many of n checks a test runs: a tenth on a server, unless LOCKSTEP_TEST_FULL is 1.
func checks(t *testing.T, n int) int {
	if serverOf(t) == nil || os.Getenv("LOCKSTEP_TEST_FULL") == "1" {
		return n
	}
	return n / 10
}

// newWorld returns an empty model with an empty database.
func newWorld(t *rapid.T, open func() (store.Store, error), wrap func(store.Store) store.Store) *world {
	db, err := open()
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range modelOwners {
		if err := db.Register(context.Background(), store.Process{ID: p, Kind: "model", State: "running"}); err != nil {
			t.Fatal(err)
		}
	}
	return &world{db: wrap(db), actors: map[string]*modelActor{}}
}

func (w *world) id(kind string) string {
	w.serial++
	return fmt.Sprintf("%s%d", kind, w.serial)
}

func (w *world) flush(t *rapid.T, f *store.Flush) {
	if err := w.db.Flush(context.Background(), f); err != nil {
		t.Fatalf("flush: %v", err)
	}
}

func draw[T any](t *rapid.T, what string, from ...T) T { return rapid.SampledFrom(from).Draw(t, what) }

func same[T comparable](t *rapid.T, what string, got, want T) {
	if got != want {
		t.Fatalf("%s: the store has %v, the model %v", what, got, want)
	}
}

// holds reports whether a fence is that of the actor's claimed message, and its lease has not expired.
func (w *world) holds(f store.Fence, a *modelActor) bool {
	return a != nil && a.claimed && f.Instance == a.instance && a.lease.owner == f.Owner && a.lease.token == f.Token &&
		a.lease.generation == f.Generation && a.lease.until > w.now
}

// isCurrent reports whether a turn still holds the claim on its actor's head message.
func (w *world) isCurrent(x modelTurn) bool {
	a := w.actors[x.actor]
	return w.holds(x.fence, a) && a.box[a.head] == x.message
}

// put adds a stored message to its mailbox.
func (w *world) put(t *rapid.T, m *store.Message, limit int) *modelMessage {
	a := w.actors[m.ActorID]
	if a == nil {
		a = &modelActor{instance: m.Instance, reminders: map[string]modelReminder{}}
		w.actors[m.ActorID] = a
	}
	same(t, "instance of "+m.ActorID, m.Instance, a.instance)
	same(t, "sequence", m.Sequence, int64(len(a.box)+1))
	n := &modelMessage{id: m.ID, key: m.IdempotencyKey, args: string(m.Arguments), status: store.Live, due: w.now, limit: limit}
	a.box = append(a.box, n)
	return n
}

// recordClaim checks and records a claim. It must be for the head message, under the same lease if keeps is set, and otherwise
// under the next generation.
func (w *world) recordClaim(t *rapid.T, actor string, turn *store.Turn, owner string, keeps bool) {
	a := w.actors[actor]
	if a.claimed || a.paused || a.head >= len(a.box) {
		t.Fatalf("%s was claimed (claimed already: %v, paused: %v, head %d of %d)", actor, a.claimed, a.paused, a.head, len(a.box))
	}
	m := a.box[a.head]
	m.attempts++
	same(t, "claimed message", turn.ID, m.id)
	same(t, "claimed sequence", turn.Sequence, int64(a.head+1))
	same(t, "attempt", turn.Attempts, m.attempts)
	same(t, "owner", turn.Owner, owner)
	if keeps {
		same(t, "token of a lease that is kept", turn.Token, a.lease.token)
		same(t, "generation of a lease that is kept", turn.Generation, a.lease.generation)
	} else {
		same(t, "generation of a new lease", turn.Generation, a.lease.generation+1)
	}
	a.claimed = true
	a.lease.owner, a.lease.token, a.lease.generation = owner, turn.Token, turn.Generation
	w.turns = append(w.turns, modelTurn{turn.Fence, actor, m, turn.Sequence})
}

// dropExhausted marks head messages without attempts left as dead, unless the actor has a run. It reports whether the new head is due.
func (w *world) dropExhausted(a *modelActor) bool {
	for !a.run.unfinished() && a.head < len(a.box) && a.box[a.head].attempts >= a.box[a.head].limit {
		a.box[a.head].status = store.Dead
		a.head++
	}
	return a.head < len(a.box) && a.box[a.head].due <= w.now
}

// advance moves the head past a finished turn and checks whether the store has claimed the next message.
func (w *world) advance(t *rapid.T, x modelTurn, next bool, turn *store.Turn) {
	a := w.actors[x.actor]
	a.head++
	a.claimed = false
	want := next && !a.paused && a.head < len(a.box) && a.box[a.head].due <= w.now
	same(t, "the next message is claimed", turn != nil, want)
	if want {
		w.recordClaim(t, x.actor, turn, x.fence.Owner, true)
	}
}

// compare reads the database and compares it with the model.
func (w *world) compare(t *rapid.T) {
	ctx := context.Background()
	reminders := 0
	for _, id := range modelActors {
		snap, err := store.ReadSnapshot(ctx, w.db, store.Key{Type: "pad", ID: id})
		if err != nil {
			t.Fatal(err)
		}
		a := w.actors[id]
		if a == nil {
			same(t, "instance of "+id, snap.Instance, "")
			w.compareRun(t, id, modelRun{})
			continue
		}
		same(t, "instance of "+id, snap.Instance, a.instance)
		same(t, "revision of "+id, snap.Revision, a.revision)
		want := ""
		if a.revision > 0 {
			want = string(document(a.state))
		}
		same(t, "state of "+id, string(snap.State), want)
		w.compareMessages(t, a)
		w.compareRun(t, id, a.run)
		reminders += len(a.reminders)
		got, err := w.db.RemindersOf(ctx, a.instance)
		if err != nil {
			t.Fatal(err)
		}
		same(t, "reminders of "+id, len(got), len(a.reminders))
	}
	due, err := w.db.Due(ctx, []string{"pad"}, []string{"charge"})
	if err != nil {
		t.Fatal(err)
	}
	same(t, "there are sends", !due.Sends.IsZero(), len(w.sends) > 0)
	same(t, "there are effects", !due.Effects.IsZero(), slices.ContainsFunc(w.effects, func(e *modelEffect) bool { return e.partition == "" }))
	same(t, "there are reminders", !due.Reminders.IsZero(), reminders > 0)
}

// compareMessages compares the messages near the head, which a step can have changed.
func (w *world) compareMessages(t *rapid.T, a *modelActor) {
	for i := max(0, a.head-2); i < min(len(a.box), a.head+2); i++ {
		m, _, outcome, err := w.db.Message(context.Background(), a.box[i].id)
		if err != nil || outcome == store.Missing {
			t.Fatalf("message %s: %s, %v", a.box[i].id, outcome, err)
		}
		same(t, "status of "+a.box[i].id, m.Status, a.box[i].status)
		same(t, "attempts of "+a.box[i].id, m.Attempts, a.box[i].attempts)
	}
}

func document(v any) json.RawMessage {
	doc, err := json.Marshal(v)
	if err != nil {
		panic(err)
	}
	return doc
}

// unfencedStore ignores fences: every commit uses the newest lease that was granted for its actor.
type unfencedStore struct {
	store.Store
	newest map[string]store.Fence
}

func (l *unfencedStore) Flush(ctx context.Context, f *store.Flush) error {
	for _, c := range f.Commits {
		if newest, ok := l.newest[c.Fence.Instance]; ok {
			c.Fence = newest
		}
	}
	err := l.Store.Flush(ctx, f)
	for _, e := range f.Enqueues {
		if e.Claimed != nil {
			l.newest[e.Claimed.Fence.Instance] = e.Claimed.Fence
		}
	}
	for _, s := range f.Scans {
		for _, a := range s.Claimed {
			l.newest[a.Fence.Instance] = a.Fence
		}
	}
	return err
}

// doubleSendStore delivers the first message of each pass twice, the second time under another id.
type doubleSendStore struct{ store.Store }

func (s doubleSendStore) Deliver(ctx context.Context, limit, mailboxCap int, backoff time.Duration) ([]store.Message, error) {
	moved, err := s.Store.Deliver(ctx, limit, mailboxCap, backoff)
	if err != nil || len(moved) == 0 {
		return moved, err
	}
	again := moved[0]
	again.ID += " again"
	return moved, s.Flush(ctx, &store.Flush{Enqueues: []*store.Enqueue{{Message: again}}})
}

// doubleReminderStore fires the first reminder of each pass twice, as if it were rescheduled too late.
type doubleReminderStore struct{ store.Store }

func (s doubleReminderStore) FireReminders(ctx context.Context, limit, mailboxCap, maxAttempts int, backoff time.Duration) ([]store.Message, error) {
	fired, err := s.Store.FireReminders(ctx, limit, mailboxCap, maxAttempts, backoff)
	if err != nil || len(fired) == 0 {
		return fired, err
	}
	again := fired[0]
	again.ID += " again"
	e := &store.Enqueue{Message: again}
	if err := s.Flush(ctx, &store.Flush{Enqueues: []*store.Enqueue{e}}); err != nil {
		return nil, err
	}
	return append(fired, e.Message), nil
}

// failing is a rapid.TB that keeps a failure instead of failing the test.
type failing struct {
	rapid.TB
	failed bool
	output strings.Builder
}

func (f *failing) Helper()                           {}
func (f *failing) Failed() bool                      { return f.failed }
func (f *failing) Fail()                             { f.failed = true }
func (f *failing) Logf(format string, args ...any)   { fmt.Fprintf(&f.output, format+"\n", args...) }
func (f *failing) Log(args ...any)                   { fmt.Fprintln(&f.output, args...) }
func (f *failing) Errorf(format string, args ...any) { f.Logf(format, args...); f.Fail() }
func (f *failing) Error(args ...any)                 { f.Log(args...); f.Fail() }
func (f *failing) Fatalf(format string, args ...any) { f.Logf(format, args...); f.FailNow() }
func (f *failing) Fatal(args ...any)                 { f.Log(args...); f.FailNow() }
func (f *failing) FailNow()                          { f.failed = true; panic(f) }

// fails reports whether rapid falsifies a property, and returns the output with the smallest counterexample.
func fails(tb rapid.TB, property func(*rapid.T)) (failed bool, output string) {
	f := &failing{TB: tb}
	func() {
		defer func() {
			if p := recover(); p != nil && p != f {
				panic(p)
			}
		}()
		rapid.Check(f, property)
	}()
	lines := strings.Split(f.output.String(), "\n")
	return f.failed, strings.Join(lines[:min(len(lines), 40)], "\n")
}

// fire returns how many occurrences of a reminder are due, its state after them, and whether it has ended.
func (a modelReminder) fire(now int) (n int, after modelReminder, gone bool) {
	for a.next <= now {
		n++
		if a.interval == 0 {
			return n, a, true
		}
		a.next += a.interval
		if a.policy == actors.Latest {
			for a.next <= now {
				a.next += a.interval
			}
		}
	}
	return n, a, false
}

func indexOf[T any](all []T, is func(T) bool) int { return slices.IndexFunc(all, is) }
