package runtimetest

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/document"
	"github.com/lockstep-go/lockstep/internal/jobactor"
	"github.com/lockstep-go/lockstep/internal/untyped"
)

// stagedEffect holds the attempts at the effects of one name that wait for the test.
type stagedEffect struct {
	rt *Runtime

	mu   sync.Mutex
	open []*attempt
}

// attempt is one attempt at an effect.
type attempt struct {
	actors.EffectAttempt
	ended  chan outcome   // of capacity 1
	stream untyped.Stream // nil if the effect has no reports
}

type outcome struct {
	out any
	err error
}

// perform is the executor of a staged effect: it performs nothing and returns what the test answers. Config.EffectTimeout
// does not apply, so a test may let any time pass first.
func (s *stagedEffect) perform(ctx context.Context, a actors.EffectAttempt) (any, error) {
	it := &attempt{a, make(chan outcome, 1), untyped.StreamOf(ctx)}
	var stopped <-chan struct{}
	if it.stream != nil {
		stopped = it.stream.Stopped()
	}
	s.mu.Lock()
	s.open = append(s.open, it)
	s.mu.Unlock()
	s.rt.work.wait(1)
	select {
	case e := <-it.ended:
		return e.out, e.err
	case <-s.rt.ended:
	case <-stopped:
	}
	s.take(it)
	return nil, context.Canceled
}

// take removes an attempt and reports whether it was still unanswered.
func (s *stagedEffect) take(it *attempt) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	i := slices.Index(s.open, it)
	if i < 0 {
		return false
	}
	s.open = slices.Delete(s.open, i, i+1)
	s.rt.work.wait(-1)
	return true
}

// Effects are the staged effects of one name: each attempt at one waits until the test has answered it.
type Effects[In, Out any] struct {
	rt   *Runtime
	name string
}

// Staged returns the staged effects of one type. An effect is staged if Config.Effects has no executor for it. Each attempt
// waits without a time limit until the test answers it. Unanswered attempts are released when the test ends.
func Staged[S, In, Out any](rt *Runtime, e *actors.EffectType[S, In, Out]) *Effects[In, Out] {
	return &Effects[In, Out]{rt, e.By(nil).Name}
}

// All drains and returns the calls that wait for their answer, in the order in which the turns emitted them.
func (e *Effects[In, Out]) All(t testing.TB) []*Call[In, Out] {
	t.Helper()
	s := e.rt.staged[e.name]
	if s == nil {
		t.Fatalf("effect %q is not staged: Config.Effects performs it, or no type of this runtime asks for it", e.name)
	}
	e.rt.Drain(t)
	s.mu.Lock()
	open := slices.Clone(s.open)
	s.mu.Unlock()
	// Attempts run concurrently and arrive in any order. The ids of effects sort in the order of emission.
	slices.SortFunc(open, func(a, b *attempt) int { return cmp.Compare(a.ID, b.ID) })
	calls := make([]*Call[In, Out], len(open))
	for i, it := range open {
		c := &Call[In, Out]{t: t, stagedEffect: s, attempt: it}
		if err := document.Decode("effect arguments", it.Arguments, &c.In); err != nil {
			t.Fatalf("effect %q: %v", e.name, err)
		}
		c.ID, c.Attempt, c.Type, c.ActorID = it.ID, it.Attempt, it.Type, it.ActorID
		if jobactor.IsType(it.Type) {
			c.Time = jobactor.Time(it.ActorID, it.ID)
		}
		calls[i] = c
	}
	return calls
}

// One drains and returns the only call that waits for its answer; none, or several, fail the test.
func (e *Effects[In, Out]) One(t testing.TB) *Call[In, Out] {
	t.Helper()
	calls := e.All(t)
	if len(calls) != 1 {
		t.Fatalf("%d calls of effect %q wait for their answer, want one%s", len(calls), e.name, listed(calls))
	}
	return calls[0]
}

// None drains and fails the test if a call waits for its answer.
func (e *Effects[In, Out]) None(t testing.TB) {
	t.Helper()
	if calls := e.All(t); len(calls) > 0 {
		t.Errorf("%d calls of effect %q wait for their answer, want none%s", len(calls), e.name, listed(calls))
	}
}

func listed[In, Out any](calls []*Call[In, Out]) (text string) {
	for _, c := range calls {
		in, _ := json.Marshal(c.In)
		text += "\n\t" + c.Type + "/" + c.ActorID + " " + string(in)
	}
	return text
}

// Call is one attempt at a staged effect: its arguments are In, its ID is the same for all attempts, and Attempt counts
// them from 1. It is answered once, by the test that got it.
type Call[In, Out any] struct {
	actors.EffectCall[In]
	Time time.Time // as in actors.JobCall; zero unless it is a job

	t            testing.TB
	stagedEffect *stagedEffect
	attempt      *attempt
}

// Succeed ends the effect with a result, and drains, so that the actor has received the outcome.
func (c *Call[In, Out]) Succeed(out Out) {
	c.t.Helper()
	c.answer(outcome{out: out})
}

// Fail ends the effect permanently, and drains. The actor receives the code and message of an actors.Reject. For any other
// error it receives the code "failed".
func (c *Call[In, Out]) Fail(err error) {
	c.t.Helper()
	if err == nil {
		c.t.Fatal("Fail needs an error, got nil; see Succeed")
	}
	if _, ok := errors.AsType[*actors.Rejected](err); !ok {
		err = actors.Permanent(err)
	}
	c.answer(outcome{err: err})
}

// FailOnce ends this attempt, and drains. Another one follows after the effect's backoff or what actors.RetryAfter asks for,
// so after an Advance. If this was the last attempt, the actor receives the failure.
func (c *Call[In, Out]) FailOnce(err error) {
	c.t.Helper()
	if err == nil {
		c.t.Fatal("FailOnce needs an error, got nil; see Succeed")
	}
	if _, ok := errors.AsType[*actors.Rejected](err); ok || actors.IsPermanent(err) {
		c.t.Fatalf("%v is final: it cannot fail an effect once; see Fail", err)
	}
	c.answer(outcome{err: err})
}

// Report reports items for a call as its executor would, in one message, and drains, so that the actor has handled them. The call goes on
// waiting for its answer. If the actor stops the effect, Report returns the rejection, and the call needs no answer. It lets up to 200 ms pass,
// and does not wait for another attempt of a handler that fails.
func Report[In, Out, Item any](c *Call[In, Out], _ *actors.ReportType[In, Item], items ...Item) error {
	c.t.Helper()
	stream := c.attempt.stream
	if stream == nil {
		c.t.Fatalf("the effect of %s/%s has no reports: see actors.Reports", c.Type, c.ActorID)
	}
	values := make([]any, len(items))
	for n, item := range items {
		values[n] = item
	}
	err := stream.Add(c.t.Context(), values...)
	if err = cmp.Or(c.awaitReports(), err); err != nil && c.stagedEffect.take(c.attempt) {
		c.attempt.ended <- outcome{err: err}
	}
	c.stagedEffect.rt.Drain(c.t)
	return err
}

// awaitReports waits until the actor has handled the call's reports, or waits for a later time. It returns why the actor has stopped the effect.
func (c *Call[In, Out]) awaitReports() error {
	c.t.Helper()
	rt := c.stagedEffect.rt
	for {
		if handled, err := c.attempt.stream.Wait(); handled || err != nil {
			return err
		}
		rt.Drain(c.t)
		found, err := rt.DB.States(c.t.Context(), c.Type, []string{c.ActorID})
		if err != nil {
			c.t.Fatalf("read the mailbox of %s/%s: %v", c.Type, c.ActorID, err)
		}
		if len(found) == 1 && found[0].Pending > 0 && !found[0].Held {
			return nil
		}
	}
}

func (c *Call[In, Out]) answer(e outcome) {
	c.t.Helper()
	if !c.stagedEffect.take(c.attempt) {
		c.t.Fatalf("attempt %d at an effect of %s/%s was answered already, or its actor has stopped it", c.Attempt, c.Type, c.ActorID)
	}
	c.attempt.ended <- e
	c.stagedEffect.rt.Drain(c.t)
}
