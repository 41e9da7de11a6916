package runtime_test

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/uuid"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
)

func claimsMessages(f *store.Flush) bool { return len(f.Enqueues) > 0 }

// The answer to a commit can get lost although the database wrote it. Messages that it claimed, and whose handlers therefore never ran,
// lose no attempt and do not wait until the lease expires.
func TestLostAnswerCostsNoOtherMessageAnAttempt(t *testing.T) {
	for name, unanswered := range map[string]func(*store.Flush) bool{"to an enqueue": claimsMessages, "to a commit": commits} {
		t.Run(name, func(t *testing.T) {
			inTime(t, func(t *testing.T) {
				begun, gate := make(chan bool, 10), make(chan bool)
				p := definePads(func(_ *actors.Turn[pad], _ *pad, line string) error {
					if line == "first" {
						begun <- true
						<-gate
					}
					return nil
				})
				db := &faultyStore{Store: openStore(t)}
				cfg := config(p)
				cfg.Attempts = 1
				rt := start(t, db, cfg)
				first := p.tell(t, rt.Runtime, "a", "first")
				<-begun
				p.tell(t, rt.Runtime, "a", "second")
				db.set(nil, onceFor(unanswered, errUnclear))
				sent := time.Now()
				third := make(chan error, 1)
				go func() {
					_, err := p.write.Ask(context.WithoutCancel(t.Context()), rt, p.Ref("b"), "third")
					third <- err
				}()
				settle()
				close(gate)
				if _, err := p.write.Wait(t.Context(), rt, first); err != nil {
					t.Error(err)
				}
				if err := <-third; err != nil {
					t.Error(err)
				}
				pass(2*time.Second + slack(t))
				if took := time.Since(sent); took > 5*time.Second+slack(t) {
					t.Errorf("it took %v", took)
				}
				p.expect(t, rt.Runtime, "a", "first", "second")
				p.expect(t, rt.Runtime, "b", "third")
			})
		})
	}
}

// A server that takes over without the last commits lists a message as claimed by this process, which has finished its turn.
func TestG31_ClaimThatAFailoverBroughtBackIsReleasedBeforeItsLeaseEnds(t *testing.T) {
	for name, c := range map[string]struct {
		flushError error
		within     time.Duration
	}{
		"after a lost connection":  {store.ErrTransient, time.Second},
		"after a read-only answer": {store.ErrNotWritable, time.Second},
		"after a silent reconnect": {nil, 6 * time.Second},
	} {
		t.Run(name, bubble(func(t *testing.T) {
			p := definePads(nil)
			db := &faultyStore{Store: openStore(t)}
			rt := start(t, db, config(p))
			first := p.tell(t, rt.Runtime, "a", "first")
			settle()
			claimed := &store.Enqueue{
				Message: store.Message{
					ID: uuid.NewString(), Type: first.Type, ActorID: "a", Operation: first.Operation, Arguments: []byte(`"claimed"`),
					Origin: store.FromClient, MaxAttempts: 1,
				},
				Claim: &store.Claim{Owner: db.claims()[0].Owner, Token: "before the failover", Lease: time.Hour},
			}
			if err := db.Store.Flush(t.Context(), &store.Flush{Enqueues: []*store.Enqueue{claimed}}); err != nil || claimed.Claimed == nil {
				t.Fatalf("claimed %v, %v", claimed.Claimed, err)
			}
			db.set(onceFor(claimsMessages, c.flushError), nil)
			p.ask(t, rt.Runtime, "b", "other")
			pass(c.within)
			p.expect(t, rt.Runtime, "a", "first", "claimed")
		}))
	}
}

func TestG31_TurnWhoseFailureIsRefusedDoesNotRunAgainWithoutAnAttempt(t *testing.T) {
	bubble(func(t *testing.T) {
		var runs atomic.Int64
		p := definePads(func(*actors.Turn[pad], *pad, string) error {
			runs.Add(1)
			return errors.New("out of ink")
		})
		db := &faultyStore{Store: openStore(t)}
		db.set(func(f *store.Flush) error {
			for _, x := range f.Failures {
				x.Outcome = store.Refused
			}
			f.Failures = nil
			return nil
		}, nil)
		cfg := config(p)
		cfg.Attempts = 1
		p.tell(t, start(t, db, cfg).Runtime, "a", "x")
		if pass(2 * time.Minute); runs.Load() != 1 {
			t.Errorf("the handler ran %d times, want once", runs.Load())
		}
	})(t)
}

// A database that is unreachable for less than a lease costs a finished turn nothing: its commit is written afterwards.
func TestFinishedTurnSurvivesAnOutageShorterThanItsLease(t *testing.T) {
	inTime(t, func(t *testing.T) {
		var runs atomic.Int64
		db := &faultyStore{Store: openStore(t)}
		away := func(until time.Time) func(*store.Flush) error {
			return func(*store.Flush) error {
				if time.Now().Before(until) {
					return errors.Join(store.ErrTransient, errors.New("connection refused"))
				}
				return nil
			}
		}
		p := definePads(func(*actors.Turn[pad], *pad, string) error {
			runs.Add(1)
			db.set(away(time.Now().Add(20*time.Second)), nil)
			return nil
		})
		cfg := config(p)
		cfg.Attempts, cfg.AskTimeout = 1, time.Minute
		rt := start(t, db, cfg)
		if n := p.ask(t, rt.Runtime, "a", "x"); n != 1 || runs.Load() != 1 {
			t.Errorf("the answer is %d after %d runs", n, runs.Load())
		}
	})
}

// lockedStore is a store on which another session holds the row of one actor.
type lockedStore struct {
	store.Store
	actor    string
	held     atomic.Bool
	instance atomic.Value // of the actor, as a string
}

func (l *lockedStore) Flush(ctx context.Context, f *store.Flush) error {
	if !l.held.Load() {
		err := l.Store.Flush(ctx, f)
		for _, e := range f.Enqueues {
			if e.Message.ActorID == l.actor {
				l.instance.Store(e.Message.Instance)
			}
		}
		return err
	}
	rest := *f
	rest.Enqueues, rest.Renewals = nil, nil
	for _, e := range f.Enqueues {
		if e.Message.ActorID == l.actor {
			e.Outcome = store.Busy
		} else {
			rest.Enqueues = append(rest.Enqueues, e)
		}
	}
	for _, r := range f.Renewals {
		if r.Fence.Instance == l.instance.Load() {
			r.Outcome = store.Busy
		} else {
			rest.Renewals = append(rest.Renewals, r)
		}
	}
	time.Sleep(5 * time.Millisecond)
	return l.Store.Flush(ctx, &rest)
}

// An application's transaction can hold the row of an actor for long. The turns of other actors keep their leases.
func TestLockedActorStopsNoOtherLeaseFromBeingRenewed(t *testing.T) {
	inTime(t, func(t *testing.T) {
		begun := make(chan bool, 1)
		var runs atomic.Int64
		p := definePads(func(turn *actors.Turn[pad], _ *pad, line string) error {
			if line == "locked" {
				begun <- true
				<-turn.Context().Done()
				return nil
			}
			runs.Add(1)
			select {
			case <-turn.Context().Done():
				return context.Cause(turn.Context())
			case <-time.After(7 * time.Second):
				return nil
			}
		})
		db := &lockedStore{Store: openStore(t), actor: "locked"}
		cfg := config(p)
		cfg.Lease, cfg.Renew, cfg.AskTimeout = 3*time.Second, time.Second, time.Minute
		rt := start(t, db, cfg)
		p.tell(t, rt.Runtime, "locked", "locked")
		<-begun
		db.held.Store(true)
		defer db.held.Store(false)
		if n := p.ask(t, rt.Runtime, "other", "long"); n != 1 || runs.Load() != 1 {
			t.Errorf("a turn of 7 s under a lease of 3 s ran %d times", runs.Load())
		}
	})
}

func TestCallerThatGivesUpOnALockedActorLeavesNoMessage(t *testing.T) {
	inTime(t, func(t *testing.T) {
		p := definePads(nil)
		db := &lockedStore{Store: openStore(t), actor: "a"}
		rt := start(t, db, config(p))
		db.held.Store(true)
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		_, err := p.write.Tell(ctx, rt, p.Ref("a"), "late")
		if !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("got %v, want context.DeadlineExceeded", err)
		}
		pass(time.Second)
		db.held.Store(false)
		pass(time.Second)
		p.expect(t, rt.Runtime, "a")
		p.ask(t, rt.Runtime, "a", "next")
	})
}

// failoverStore is a store that has lost its newest messages in a failover.
type failoverStore struct {
	store.Store
	lost atomic.Bool
}

func (f *failoverStore) Message(ctx context.Context, id string) (store.Message, string, store.Outcome, error) {
	if f.lost.Load() {
		return store.Message{}, "", store.Missing, nil
	}
	return f.Store.Message(ctx, id)
}

// After a failover that lost a message its actor still exists, so "destroyed" would be wrong.
func TestCallerOfALostMessageGetsOutcomeUnknown(t *testing.T) {
	inTime(t, func(t *testing.T) {
		gate := make(chan bool)
		p := definePads(func(*actors.Turn[pad], *pad, string) error { <-gate; return nil })
		db := &failoverStore{Store: openStore(t)}
		cfg := config(p)
		cfg.AskTimeout = time.Minute
		rt := start(t, db, cfg)
		answer := make(chan error, 1)
		go func() {
			_, err := p.write.Ask(context.WithoutCancel(t.Context()), rt, p.Ref("a"), "lost")
			answer <- err
		}()
		settle()
		db.lost.Store(true)
		expectIs(t, "the answer", <-answer, actors.ErrOutcomeUnknown)
		close(gate)
	})
}

// A database clock that is set back by an hour delays no message that was due before.
func TestMessagesRunAlthoughTheClockWasSetBack(t *testing.T) {
	inTime(t, func(t *testing.T) {
		begun, gate := make(chan bool, 1), make(chan bool)
		p := definePads(func(_ *actors.Turn[pad], _ *pad, line string) error {
			if line == "busy" {
				begun <- true
				<-gate
			}
			return nil
		})
		db := openStore(t)
		cfg := config(p)
		cfg.Workers = 1
		rt := start(t, db, cfg)
		p.tell(t, rt.Runtime, "busy", "busy")
		<-begun
		p.tell(t, rt.Runtime, "a", "waits for the worker")
		pass(2 * time.Second) // the clock is read
		db.Offset(-time.Hour)
		close(gate)
		pass(5*time.Second + slack(t))
		p.expect(t, rt.Runtime, "a", "waits for the worker")
	})
}
