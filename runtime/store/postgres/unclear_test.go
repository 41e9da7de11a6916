package postgres_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
)

// If a flush in one round trip gets no answer, the retry finds out whether the server received it. Either way it is written
// once and has its outcomes (G12, G34).
func TestRetryOfUnclearFlushWritesItOnce(t *testing.T) {
	for name, reached := range map[string]bool{"the answer is lost": true, "the request is lost": false} {
		for _, touched := range []bool{false, true} {
			if touched {
				name += ", and another process changed the actor"
			}
			t.Run(name, func(t *testing.T) {
				h := newBlackhole(t)
				o := open(t, h.dsn(t), postgres.Config{Schema: newSchema(), NoNotify: true})
				t.Cleanup(h.end) // before the store is closed, which would wait for the silent connections
				list := warmActors(t, o, 3)
				flusher(t, o)(commits(list[:2]))
				f := commits(list[2:]) // ends a turn
				for _, a := range list[:2] {
					f.Enqueues = append(f.Enqueues, a.enqueue()) // claims one
				}
				f.Enqueues[1].Cached = nil
				cut := func(answer []byte) bool { return strings.Contains(string(answer), "COMMIT\x00") }
				if h.cut.Store(&cut); !reached {
					h.dropAll.Store(true)
				}
				for range 2 { // the second try cannot reach the server either
					var err error
					if h.dropAll.Load() {
						err = flushBriefly(t, o, f)
					} else {
						err = o.Flush(t.Context(), f)
					}
					if !errors.Is(err, store.ErrUnclear) || !errors.Is(err, store.ErrTransient) {
						t.Fatalf("got %v, want unclear and transient", err)
					}
					h.cut.Store(nil)
					h.dropAll.Store(true)
				}
				h.dropAll.Store(false)
				if touched {
					flush(t, open(t, dsn(t), o.cfg), &store.Flush{Enqueues: []*store.Enqueue{messageTo(list[0].key.ID)}})
					if err := o.Flush(t.Context(), f); reached && (!errors.Is(err, store.ErrUnclear) || errors.Is(err, store.ErrTransient)) {
						t.Errorf("got %v, want unclear", err)
					}
					return
				}
				flush(t, o, f)
				if a := f.Enqueues[1].Claimed; a == nil || a.Snapshot.State == nil {
					t.Error("an actor that is not in memory was claimed without its state")
				}
				if c := f.Commits[0]; c.Outcome != store.Done {
					t.Errorf("the commit is %s", c.Outcome)
				}
				for i, e := range f.Enqueues {
					if e.Outcome != store.Done || e.Message.Sequence != 2 || e.Claimed == nil || e.Claimed.Sequence != 2 {
						t.Fatalf("enqueue %d is %s at %d, claimed: %t", i, e.Outcome, e.Message.Sequence, e.Claimed != nil)
					}
					list[i].turn, list[i].fence = e.Claimed.Turn, e.Claimed.Fence
				}
				flusher(t, o)(commits(list[:2]))
				enqueues(t, list, &store.Flush{}, flusher(t, o))
				for i, a := range list {
					if want := []int64{3, 3, 2}[i]; a.turn.Sequence != want {
						t.Errorf("actor %d is at message %d, want %d", i, a.turn.Sequence, want)
					}
				}
			})
		}
	}
}

// The message of another process leaves the instance as the lost flush would have left it.
func TestG1_MessageOfAnotherProcessDoesNotConfirmALostFlush(t *testing.T) {
	other := openNew(t, asyncCommit)
	h := newBlackhole(t)
	o := open(t, h.dsn(t), postgres.Config{Schema: other.cfg.Schema, NoNotify: true})
	t.Cleanup(h.end)
	list := warmActors(t, o, 1)
	flusher(t, o)(commits(list))
	flush(t, o, &store.Flush{Enqueues: []*store.Enqueue{list[0].enqueue()}}) // prepares the statements of the lost flush

	lost := &store.Flush{Enqueues: []*store.Enqueue{messageTo(list[0].key.ID)}}
	h.dropAll.Store(true)
	if err := flushBriefly(t, o, lost); !errors.Is(err, store.ErrUnclear) {
		t.Fatalf("got %v, want unclear", err)
	}
	h.dropAll.Store(false)
	flush(t, other, &store.Flush{Enqueues: []*store.Enqueue{messageTo(list[0].key.ID)}})

	err := o.Flush(t.Context(), lost)
	if _, _, found, _ := other.Message(t.Context(), lost.Enqueues[0].Message.ID); err == nil && found == store.Missing {
		t.Error("the flush succeeded, but its message is not stored")
	}
}

// The second result has no row of its own, which must not make the flush look lost.
func TestF16_LostAnswerIsSettledAlthoughResultsShareAMessage(t *testing.T) {
	schema := openNew(t, asyncCommit).cfg.Schema
	h := newBlackhole(t)
	o := open(t, h.dsn(t), postgres.Config{Schema: schema, NoNotify: true})
	t.Cleanup(h.end)
	list := warmActors(t, o, 1)
	staging, ends := commits(list), &store.Flush{}
	for _, id := range []string{"first", "second"} {
		c := staging.Commits[0]
		c.Effects = append(c.Effects, store.Effect{ID: id, Name: "charge", MaxAttempts: 1, Owner: "bench", Lease: time.Hour})
		result := list[0].enqueue()
		result.Message.Operation = "$done"
		ends.Effects = append(ends.Effects, &store.EffectOutcome{
			ID: id, Instance: c.Fence.Instance, Owner: "bench", Attempt: 1, Success: true, Message: result,
		})
	}
	flusher(t, o)(staging)

	cut := func(answer []byte) bool { return strings.Contains(string(answer), "COMMIT\x00") }
	h.cut.Store(&cut)
	if err := o.Flush(t.Context(), ends); !errors.Is(err, store.ErrUnclear) {
		t.Fatalf("got %v, want unclear", err)
	}
	h.cut.Store(nil)
	flush(t, o, ends)
	if turn := ends.Effects[0].Message.Claimed; turn == nil || turn.Operation != "$results" {
		t.Errorf("the claimed turn is %+v, want one with both results", turn)
	}
}

// flushBriefly is for a flush that gets no answer. The store gives up after a second.
func flushBriefly(t *testing.T, o opened, f *store.Flush) error {
	return o.WithLimit(time.Second, func() error { return o.Flush(t.Context(), f) })
}
