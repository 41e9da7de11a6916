package storetest

import (
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
)

// together calls f n times concurrently, assigning the stores round-robin.
func (w *world) together(n int, stores []store.Store, f func(i int, s store.Store) error) {
	w.Helper()
	var wg sync.WaitGroup
	start := make(chan struct{})
	errs := make([]error, n)
	for i := range n {
		wg.Go(func() {
			<-start
			errs[i] = retrying(func() error { return f(i, stores[i%len(stores)]) })
		})
	}
	close(start)
	wg.Wait()
	for _, err := range errs {
		w.must(err)
	}
}

// enqueueUntilNotBusy retries an enqueue while another session has locked its rows, as a runtime does.
func (w *world) enqueueUntilNotBusy(s store.Store, e *store.Enqueue) error {
	for {
		err := s.Flush(w.ctx(), &store.Flush{Enqueues: []*store.Enqueue{e}})
		if err != nil || e.Outcome != store.Busy {
			return err
		}
	}
}

var raceTests = []test{
	{"G2/concurrent_first_callers_make_one_instance", func(w *world) {
		stores := []store.Store{w.Store, w.second()}
		for round := range w.sized("rounds", 10, 200) {
			actor := fmt.Sprint("a", round)
			const n = 64
			es := make([]*store.Enqueue, n)
			w.together(n, stores, func(i int, s store.Store) error {
				es[i] = message(actor)
				return w.enqueueUntilNotBusy(s, es[i])
			})
			seen := make([]bool, n+1)
			for _, e := range es {
				want(w, "outcome", e.Outcome, store.Done)
				want(w, "instance", e.Message.Instance, es[0].Message.Instance)
				if s := e.Message.Sequence; s < 1 || s > n || seen[s] {
					w.Fatalf("sequence %d", s)
				} else {
					seen[s] = true
				}
			}
		}
	}},
	{"D06/parallel_sends_with_one_key_are_one_message", func(w *world) {
		stores := []store.Store{w.Store, w.second()}
		const n = 50
		es := make([]*store.Enqueue, n)
		w.together(n, stores, func(i int, s store.Store) error {
			es[i] = keyed("a", "k", "add", "f")
			return w.enqueueUntilNotBusy(s, es[i])
		})
		done := 0
		for _, e := range es {
			if e.Outcome == store.Done {
				done++
			} else {
				want(w, "outcome", e.Outcome, store.Duplicate)
			}
			want(w, "message", e.Message.ID, es[0].Message.ID)
		}
		want(w, "stored", done, 1)
		want(w, "sequence", w.tell("a").Message.Sequence, 2)
	}},
	{"D24/parallel_retries_of_a_dead_letter_create_one_message", func(w *world) {
		m := w.createDeadLetter("a")
		stores := []store.Store{w.Store, w.second()}
		const n = 10
		ids, outcomes := make([]string, n), make([]store.Outcome, n)
		w.together(n, stores, func(i int, s store.Store) error {
			again, o, err := s.Retry(w.ctx(), m.ID, newID(), 100)
			ids[i], outcomes[i] = again.ID, o
			return err
		})
		done := 0
		for i := range n {
			if outcomes[i] == store.Done {
				done++
			}
			want(w, "the same message", ids[i], ids[0])
		}
		want(w, "made", done, 1)
		want(w, "sequence", w.tell("a").Message.Sequence, 3)
	}},
	{"D31/parallel_scans_are_disjoint", func(w *world) {
		ready := w.sized("ready actors", 100, 10_000)
		for made := 0; made < ready; made += 100 {
			f := &store.Flush{}
			for i := range 100 {
				f.Enqueues = append(f.Enqueues, message(fmt.Sprint("a", made+i)))
			}
			w.flush(f)
		}
		stores := []store.Store{w.Store, w.second()}
		var mu sync.Mutex
		seen := map[string]int{}
		w.together(8, stores, func(i int, s store.Store) error {
			for {
				scan := &store.Scan{Claim: *claim(fmt.Sprint("p", i)), Types: []string{typ}, Limit: 5}
				if err := s.Flush(w.ctx(), &store.Flush{Scans: []*store.Scan{scan}}); err != nil {
					return err
				}
				if len(scan.Claimed) > 5 {
					w.Errorf("a scan of %d", len(scan.Claimed))
				}
				if len(scan.Claimed) == 0 {
					return nil
				}
				mu.Lock()
				for _, a := range scan.Claimed {
					seen[a.ID]++
				}
				mu.Unlock()
			}
		})
		want(w, "claimed", len(seen), ready)
		for id, n := range seen {
			want(w, "claims of "+id, n, 1)
		}
	}},
	{"G25/two_schedulers_enqueue_an_occurrence_once", func(w *world) {
		a := w.remind("a", store.Reminder{Operation: "tick", When: actors.In(time.Second), Interval: time.Second, CatchUp: actors.All})
		first := w.reminders(a.Fence.Instance)[0].Next
		w.advance(100 * time.Second)
		stores := []store.Store{w.Store, w.second(), w.second()}
		var mu sync.Mutex
		fired := map[string]int{}
		w.together(3, stores, func(_ int, s store.Store) error {
			for {
				got, err := s.FireReminders(w.ctx(), 7, 1000, 3, time.Second)
				if err != nil || len(got) == 0 {
					return err
				}
				mu.Lock()
				for _, m := range got {
					fired[m.ID]++
				}
				mu.Unlock()
			}
		})
		next := w.reminders(a.Fence.Instance)[0].Next
		want(w, "occurrences", len(fired), int(next.Sub(first)/time.Second))
		want(w, "messages", w.tell("a").Message.Sequence, int64(len(fired))+2)
	}},
	{"D48/concurrent_deliverers_deliver_once_and_in_order", func(w *world) {
		sends := w.send("a", "target", 0, 100)
		stores := []store.Store{w.Store, w.second()}
		var arrived atomic.Int64
		w.together(4, stores, func(_ int, s store.Store) error {
			// An empty result is not the end: if another deliverer had locked the target, its messages are due again soon.
			for end := time.Now().Add(5 * time.Minute); arrived.Load() < int64(len(sends)) && time.Now().Before(end); {
				got, err := s.Deliver(w.ctx(), 7, 1000, time.Second)
				if err != nil {
					return err
				}
				arrived.Add(int64(len(got)))
			}
			return nil
		})
		want(w, "arrived", arrived.Load(), int64(len(sends)))
		for i, x := range sends {
			want(w, "sequence", w.stored(x.ID).Sequence, int64(i+1))
		}
		want(w, "no more", w.tell("target").Message.Sequence, 101)
	}},
	{"D48/deliverers_of_a_full_target_lose_nothing", func(w *world) {
		sends := append(w.send("a", "target", 0, 40), w.send("b", "target", 0, 40)...)
		stores := []store.Store{w.Store, w.second()}
		var arrived atomic.Int64
		w.together(4, stores, func(i int, s store.Store) error {
			for end := time.Now().Add(5 * time.Minute); arrived.Load() < int64(len(sends)) && time.Now().Before(end); {
				got, err := s.Deliver(w.ctx(), 7, 5, time.Millisecond)
				if err != nil {
					return err
				}
				arrived.Add(int64(len(got)))
				if i > 0 {
					continue
				}
				f := &store.Flush{Scans: []*store.Scan{{Claim: *claim("p"), Types: []string{typ}, Limit: 10}}}
				if err := s.Flush(w.ctx(), f); err != nil {
					return err
				}
				for _, a := range f.Scans[0].Claimed {
					for turn := &a.Turn; turn != nil; {
						c := finishing(turn)
						c.ClaimNext = true
						if err := s.Flush(w.ctx(), &store.Flush{Commits: []*store.Commit{c}}); err != nil {
							return err
						}
						if c.Outcome != store.Busy {
							turn = c.NextTurn
						}
					}
					if err := s.Flush(w.ctx(), &store.Flush{Releases: []*store.Release{{Fence: a.Fence}}}); err != nil {
						return err
					}
				}
			}
			return nil
		})
		want(w, "arrived", arrived.Load(), int64(len(sends)))
		last := map[string]int64{}
		for i, x := range sends {
			source, m := fmt.Sprint(i/40), w.stored(x.ID)
			if m.Sequence <= last[source] {
				w.Errorf("message %d of source %s has sequence %d, the one before it %d", i%40, source, m.Sequence, last[source])
			}
			last[source] = m.Sequence
		}
	}},
	{"G29/random_histories_keep_the_rules", randomHistory},
}

// randomHistory applies random operations of several owners to several actors and checks the invariants: one claim per actor,
// sequences that finish in order without gaps, attempts within the limit, and the state of the last commit.
func randomHistory(w *world) {
	r := w.random()
	type known struct {
		finished int64
		state    string
		revision int64
		stale    []store.Turn
	}
	actorsKnown := map[string]*known{}
	running := map[string]*store.ClaimedActor{}
	names := []string{"a", "b", "c"}
	for _, n := range names {
		actorsKnown[n] = &known{}
	}
	for range 600 {
		name := names[r.IntN(len(names))]
		k, cur := actorsKnown[name], running[name]
		switch r.IntN(10) {
		case 0, 1:
			w.tell(name)
		case 2, 3, 4:
			for _, a := range w.scan(fmt.Sprint("p", r.IntN(3)), 1+r.IntN(2)) {
				other := actorsKnown[a.ActorID]
				if running[a.ActorID] != nil {
					w.Fatalf("%s runs twice", a.ActorID)
				}
				want(w, "next in order", a.Sequence, other.finished+1)
				want(w, "state", string(a.Snapshot.State), other.state)
				want(w, "revision", a.Snapshot.Revision, other.revision)
				running[a.ActorID] = a
			}
		case 5, 6:
			if cur != nil {
				c := finishing(&cur.Turn)
				want(w, "commit", w.commit(c).Outcome, store.Done)
				k.finished, k.revision, k.state = cur.Sequence, cur.Sequence, string(c.State)
				k.stale = append(k.stale, cur.Turn)
				delete(running, name)
			}
		case 7:
			if cur != nil {
				f := failing(&cur.Turn)
				f.Final = cur.Attempts >= cur.MaxAttempts
				want(w, "failure", w.fail(f).Outcome, store.Done)
				if f.Final {
					k.finished = cur.Sequence
				}
				k.stale = append(k.stale, cur.Turn)
				delete(running, name)
			}
		case 8:
			if cur != nil {
				want(w, "release", w.release(cur.Fence, ""), store.Done)
				k.stale = append(k.stale, cur.Turn)
				delete(running, name)
			}
		case 9:
			if len(k.stale) > 0 {
				t := k.stale[r.IntN(len(k.stale))]
				v := fencedWrites[r.IntN(len(fencedWrites))]
				want(w, "stale "+v.name, v.run(w, &t), store.Fenced)
			}
			w.advance(time.Duration(r.IntN(3)) * time.Second / 2)
			if cur != nil {
				want(w, "renew", w.renew(cur.Fence, lease).Outcome, store.Done)
			}
			for n, other := range running {
				if n != name {
					w.renew(other.Fence, lease)
				}
			}
		}
		if w.Failed() {
			return
		}
	}
}
