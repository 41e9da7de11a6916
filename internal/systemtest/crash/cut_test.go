//go:build unix

package crash

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/document"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime"
)

// slip remembers what was written on it, in order.
type slip struct {
	Lines []string `json:"lines"`
}

var (
	slips  = actors.Define("slip", func() slip { return slip{} })
	write  = actors.Message[string, int](slips, "write")
	fumble = actors.Message[string, int](slips, "fumble") // fails at its first attempt
	pass   = actors.Message[string, int](slips, "pass")   // writes on the next slip too
	later  = actors.Message[string, int](slips, "later")  // writes once more by a reminder
)

func (s *slip) write(_ *actors.Turn[slip], line string) (int, error) {
	s.Lines = append(s.Lines, line)
	return len(s.Lines), nil
}

func (s *slip) fumble(t *actors.Turn[slip], line string) (int, error) {
	if t.Attempt() == 1 {
		return 0, errors.New("the first attempt fails")
	}
	return s.write(t, line)
}

func (s *slip) pass(t *actors.Turn[slip], line string) (int, error) {
	write.Send(t, slips.Ref(t.ID()+", next"), line)
	return s.write(t, line)
}

func (s *slip) later(t *actors.Turn[slip], line string) (int, error) {
	write.Schedule(t, actors.In(10*time.Millisecond), "reminded of "+line)
	return s.write(t, line)
}

func init() {
	write.Handle((*slip).write)
	fumble.Handle((*slip).fumble)
	pass.Handle((*slip).pass)
	later.Handle((*slip).later)
}

// cuttingStore is a store whose connection is cut during the COMMIT of one operation, while no other operation is running.
type cuttingStore struct {
	store.Store
	wire *proxy

	verbs sync.RWMutex
	next  atomic.Pointer[target]
}

// target selects the operation whose COMMIT is cut, and the kind of cut.
type target struct {
	how  cut
	want func(verb string, f *store.Flush) bool
}

// cutNext arranges a cut in the next operation for which want returns true.
func (s *cuttingStore) cutNext(how cut, want func(verb string, f *store.Flush) bool) {
	s.next.Store(&target{how, want})
}

// around runs an operation. If it is the target, the proxy cuts its COMMIT.
func (s *cuttingStore) around(verb string, f *store.Flush, do func() error) error {
	t := s.next.Load()
	if t == nil || !t.want(verb, f) {
		s.verbs.RLock()
		defer s.verbs.RUnlock()
		return do()
	}
	s.verbs.Lock()
	defer s.verbs.Unlock()
	s.wire.next.Store(int64(t.how))
	err := do()
	if s.wire.next.Swap(int64(never)) == int64(never) { // the operation reached a COMMIT
		s.next.CompareAndSwap(t, nil) // a caller may already have read the result and set the next target
	}
	return err
}

func (s *cuttingStore) Flush(ctx context.Context, f *store.Flush) error {
	return s.around("flush", f, func() error { return s.Store.Flush(ctx, f) })
}

func (s *cuttingStore) Deliver(ctx context.Context, limit, mailboxCap int, backoff time.Duration) (m []store.Message, err error) {
	err = s.around("deliver", nil, func() error { m, err = s.Store.Deliver(ctx, limit, mailboxCap, backoff); return err })
	return m, err
}

func (s *cuttingStore) FireReminders(ctx context.Context, limit, mailboxCap, attempts int, backoff time.Duration) (m []store.Message, err error) {
	err = s.around("fire", nil, func() error { m, err = s.Store.FireReminders(ctx, limit, mailboxCap, attempts, backoff); return err })
	return m, err
}

func (s *cuttingStore) Recover(ctx context.Context, self string, stale, retain time.Duration) (r store.Recovered, err error) {
	err = s.around("recover", nil, func() error { r, err = s.Store.Recover(ctx, self, stale, retain); return err })
	return r, err
}

func (s *cuttingStore) Beat(ctx context.Context, id, state string) (o store.Outcome, err error) {
	err = s.around("beat", nil, func() error { o, err = s.Store.Beat(ctx, id, state); return err })
	return o, err
}

func (s *cuttingStore) TakeBroadcasts(ctx context.Context, owner string, age time.Duration, limit int) (b []store.Broadcast, err error) {
	err = s.around("take broadcasts", nil, func() error { b, err = s.Store.TakeBroadcasts(ctx, owner, age, limit); return err })
	return b, err
}

// proxied is a runtime that reaches its database through a proxy. Assertions read the database directly.
type proxied struct {
	*testing.T
	d       *database
	address string
	rt      *runtime.Runtime
	direct  store.Store
	actor   string
}

func (w *proxied) ref() actors.Ref[slip] { return slips.Ref(w.actor) }

// serve runs a runtime until the test ends.
func serve(t *testing.T, db store.Store, cfg runtime.Config) *runtime.Runtime {
	t.Helper()
	rt, err := runtime.Open(t.Context(), db, cfg)
	if err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- rt.Run(ctx) }()
	t.Cleanup(func() {
		stop()
		if err := errors.Join(<-ended, rt.Close()); err != nil {
			t.Errorf("stop the runtime: %v", err)
		}
	})
	for !rt.Ready() {
		time.Sleep(time.Millisecond)
	}
	return rt
}

// fastConfig returns a configuration for slips with short intervals.
func fastConfig() runtime.Config {
	return runtime.Config{
		Types: []actors.AnyType{slips}, Policy: actors.InsecureAllowAll(), AskTimeout: 20 * time.Second,
		Lease: 2 * time.Second, Renew: 500 * time.Millisecond, Poll: 20 * time.Millisecond, PollIdle: 100 * time.Millisecond,
		Backoff: func(int) time.Duration { return 10 * time.Millisecond },
	}
}

func openStore(t *testing.T, d *database, address string) store.Store {
	t.Helper()
	s, err := d.open(t.Context(), address)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.Close() })
	return s
}

// lines waits until an actor has committed len(want) lines, and compares them.
func (w *proxied) lines(actor string, want ...string) {
	w.Helper()
	var s slip
	for end := time.Now().Add(20 * time.Second); time.Now().Before(end); time.Sleep(10 * time.Millisecond) {
		snap, err := store.ReadSnapshot(w.Context(), w.direct, store.Key{Type: "slip", ID: actor})
		if err != nil {
			w.Fatal(err)
		}
		s = slip{}
		if snap.State != nil {
			if err := document.Decode("state", snap.State, &s); err != nil {
				w.Fatal(err)
			}
		}
		if len(s.Lines) >= len(want) {
			break
		}
	}
	if !slices.Equal(s.Lines, want) {
		w.Errorf("%s has the lines %q, want %q", actor, s.Lines, want)
	}
}

// messages waits until nothing is live and compares how many messages the actor and the next one have of each operation.
func (w *proxied) messages(want map[string]int) {
	w.Helper()
	var got map[string]int
	for end := time.Now().Add(20 * time.Second); time.Now().Before(end); time.Sleep(20 * time.Millisecond) {
		v, err := readView(w.Context(), w.d, w.address)
		if err != nil {
			w.Fatal(err)
		}
		if len(v.Dead) > 0 {
			w.Fatalf("%d dead letters", len(v.Dead))
		}
		mine := map[string]bool{}
		for _, i := range v.Instances {
			mine[i.ID] = strings.HasPrefix(i.Actor, w.actor)
		}
		got = map[string]int{}
		for _, m := range v.Messages {
			if mine[m.Instance] {
				got[m.Operation+" "+m.Status]++
			}
		}
		if len(v.waiting()) == 0 {
			break
		}
	}
	if fmt.Sprint(got) != fmt.Sprint(want) {
		w.Errorf("the database has the messages %v, want %v", got, want)
	}
}

// D27: the connection is cut during a COMMIT, before or after the server handles it. The cases are an enqueue (with and without an
// idempotency key), a turn, a failure record, a reminder and a delivery. Nothing is duplicated or lost. The caller of an enqueue
// gets the message, or an id with which to look it up.
func TestD27_CutDuringCommitLosesAndDuplicatesNothing(t *testing.T) {
	flush := func(what func(f *store.Flush) bool) func(string, *store.Flush) bool {
		return func(_ string, f *store.Flush) bool { return f != nil && what(f) }
	}
	verb := func(name string) func(string, *store.Flush) bool {
		return func(v string, _ *store.Flush) bool { return v == name }
	}
	cases := []struct {
		name  string
		match func(string, *store.Flush) bool
		run   func(w *proxied)
	}{
		{"enqueue", flush(func(f *store.Flush) bool { return len(f.Enqueues) > 0 }), func(w *proxied) { w.enqueue() }},
		{"enqueue with a key", flush(func(f *store.Flush) bool { return len(f.Enqueues) > 0 }), func(w *proxied) {
			w.enqueue(actors.IdempotencyKey("K"))
			if n, err := write.Ask(w.Context(), w.rt, w.ref(), "x", actors.IdempotencyKey("K")); n != 1 || err != nil {
				w.Errorf("asked again with the key: %d, %v", n, err)
			}
			w.lines(w.actor, "x")
		}},
		{"turn", flush(func(f *store.Flush) bool { return len(f.Commits) > 0 }), func(w *proxied) {
			if n, err := write.Ask(w.Context(), w.rt, w.ref(), "x"); n != 1 || err != nil {
				w.Errorf("answer %d, %v", n, err)
			}
			w.lines(w.actor, "x")
			w.messages(map[string]int{"write completed": 1})
		}},
		{"failure", flush(func(f *store.Flush) bool { return len(f.Failures) > 0 }), func(w *proxied) {
			if n, err := fumble.Ask(w.Context(), w.rt, w.ref(), "x"); n != 1 || err != nil {
				w.Errorf("answer %d, %v", n, err)
			}
			w.lines(w.actor, "x")
			w.messages(map[string]int{"fumble completed": 1})
		}},
		{"reminder", verb("fire"), func(w *proxied) {
			if n, err := later.Ask(w.Context(), w.rt, w.ref(), "x"); n != 1 || err != nil {
				w.Errorf("answer %d, %v", n, err)
			}
			w.lines(w.actor, "x", "reminded of x")
			w.messages(map[string]int{"later completed": 1, "write completed": 1})
		}},
		{"delivery", verb("deliver"), func(w *proxied) {
			if n, err := pass.Ask(w.Context(), w.rt, w.ref(), "x"); n != 1 || err != nil {
				w.Errorf("answer %d, %v", n, err)
			}
			w.lines(w.actor+", next", "x")
			w.messages(map[string]int{"pass completed": 1, "write completed": 1})
		}},
	}
	for _, name := range []string{"postgres", "mysql"} {
		t.Run(name, func(t *testing.T) {
			d := find(name)
			address := d.empty(t, "")
			wire, remote := startProxy(t, d, address)
			s := &cuttingStore{Store: openStore(t, d, remote), wire: wire}
			w := proxied{d: d, address: address, direct: openStore(t, d, address), rt: serve(t, s, fastConfig())}
			for _, c := range cases {
				for _, how := range []cut{unsent, unanswered} {
					t.Run(fmt.Sprintf("%s %v", c.name, how), func(t *testing.T) {
						w, before := w, wire.cuts.Load()
						w.T, w.actor = t, fmt.Sprintf("%s %v", c.name, how)
						s.cutNext(how, c.match)
						c.run(&w)
						if n := wire.cuts.Load() - before; n != 1 {
							t.Errorf("the connection was cut %d times, want once", n)
						}
					})
				}
			}
		})
	}
}

// enqueue calls Tell, which must succeed or return ErrOutcomeUnknown. In both cases exactly one message must be stored.
func (w *proxied) enqueue(options ...actors.CallOption) {
	w.Helper()
	m, err := write.Tell(w.Context(), w.rt, w.ref(), "x", options...)
	if err != nil && !errors.Is(err, actors.ErrOutcomeUnknown) {
		w.Fatalf("tell: %v", err)
	}
	if err != nil {
		w.Logf("the outcome is unknown: %v", err)
	} else if stored, _, o, err := w.direct.Message(w.Context(), m.ID); err != nil || o != store.Done || stored.Sequence != 1 {
		w.Errorf("the message that was answered: %s at %d, %v", o, stored.Sequence, err)
	}
	w.lines(w.actor, "x")
	w.messages(map[string]int{"write completed": 1})
}
