package runtime_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
)

// purchase is paid and shipped by a workflow.
type purchase struct {
	Status   string `json:"status"`
	Approved bool   `json:"approved"`
}

// purchases is one build's definition of the type purchase.
type purchases struct {
	*actors.Type[purchase]
	place   *actors.WorkflowType[purchase, int, string]
	approve *actors.BareType[purchase]
	cancel  *actors.BareType[purchase]
	charge  *actors.EffectType[purchase, int, string]
	refund  *actors.EffectType[purchase, int, actors.None]
}

// definePurchases returns a purchase that is approved, charged, kept for a while and then done. before is called when the function begins.
func definePurchases(before func()) *purchases {
	typ := actors.Define("purchase", func() purchase { return purchase{} })
	o := &purchases{
		Type: typ, place: actors.Workflow[int, string](typ, "place"), approve: actors.Bare(typ, "approve"), cancel: actors.Bare(typ, "cancel"),
		charge: actors.Effect[int, string](typ, "charge"), refund: actors.Effect[int, actors.None](typ, "refund"),
	}
	o.approve.Handle(func(s *purchase, _ *actors.Turn[purchase]) error {
		s.Approved = true
		return nil
	})
	o.cancel.Handle(func(_ *purchase, t *actors.Turn[purchase]) error {
		o.place.CancelRun(t, "the customer asked for it")
		return nil
	})
	o.place.Handle(func(s *purchase, run *actors.Run[purchase], cents int) (string, error) {
		if before != nil {
			before()
		}
		if cents <= 0 {
			return "", actors.Reject("no_price", "The purchase has no price.")
		}
		s.Status = "waits for approval"
		if err := run.Await("approval", func() bool { return s.Approved }); err != nil {
			return "", err
		}
		s.Status = "paying"
		run.OnFailure(func(error) error {
			s.Status = "refunding"
			_, err := o.refund.Call(run, cents)
			s.Status = "failed"
			return err
		})
		receipt, err := o.charge.Call(run, cents)
		if err != nil {
			return "", err
		}
		s.Status = "paid"
		if err := run.Sleep("grace period", 50*time.Millisecond); err != nil {
			return "", err
		}
		s.Status = "done"
		return receipt, nil
	})
	return o
}

// payments counts what was charged and refunded.
type payments struct{ charged, refunded atomic.Int64 }

func (p *payments) executors(o *purchases, fail error) []actors.Executor {
	return []actors.Executor{
		o.charge.By(func(context.Context, actors.EffectCall[int]) (string, error) {
			p.charged.Add(1)
			return "receipt", fail
		}),
		o.refund.By(func(context.Context, actors.EffectCall[int]) (actors.None, error) {
			p.refunded.Add(1)
			return actors.None{}, nil
		}),
	}
}

func (o *purchases) expectStatus(t *testing.T, rt *runtime.Runtime, id, want string) {
	t.Helper()
	eventually(t, "purchase "+id+" is "+want, func() bool {
		s, err := o.Ref(id).Snapshot(t.Context(), rt)
		return err == nil && s.Status == want
	})
}

// A run waits for a message, an effect and time, and its caller gets the result. It does the same if no state stays in memory between turns.
func TestWorkflowRunsToItsEnd(t *testing.T) {
	onEach(t, func(t *testing.T) {
		db := openStore(t)
		for _, idle := range []time.Duration{0, -1} {
			o, paid := definePurchases(nil), &payments{}
			cfg := patient(o)
			cfg.Effects, cfg.Idle = paid.executors(o, nil), idle
			p := start(t, db, cfg)
			id := "kept"
			if idle < 0 {
				id = "dropped"
			}
			if _, err := o.place.Ask(t.Context(), p.Runtime, o.Ref(id), 100); err != nil {
				t.Fatal(err)
			}
			o.expectStatus(t, p.Runtime, id, "waits for approval")
			if err := o.approve.Ask(t.Context(), p.Runtime, o.Ref(id)); err != nil {
				t.Fatal(err)
			}
			receipt, err := o.place.Result(t.Context(), p.Runtime, o.Ref(id))
			if err != nil || receipt != "receipt" {
				t.Errorf("the run ended with %q, %v", receipt, err)
			}
			o.expectStatus(t, p.Runtime, id, "done")
			_, err = o.place.Ask(t.Context(), p.Runtime, o.Ref(id), 100)
			if rejected := as[*actors.Rejected](t, err); rejected.Code != "workflow_exists" {
				t.Errorf("a second run of a completed one: %v", err) // F3
			}
			if n := paid.charged.Load(); n != 1 {
				t.Errorf("charged %d times", n)
			}
		}
	})
}

// A process that ends leaves the run in the database. Another one continues it, and repeats no step.
func TestWorkflowContinuesInAnotherProcess(t *testing.T) {
	db := openStore(t)
	var executed atomic.Int64
	o, paid := definePurchases(func() { executed.Add(1) }), &payments{}
	cfg := patient(o)
	cfg.Effects = paid.executors(o, nil)
	first := start(t, db, cfg)
	if _, err := o.place.Ask(t.Context(), first.Runtime, o.Ref("a"), 100); err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(first.end(), first.Close()); err != nil {
		t.Fatal(err)
	}
	second := start(t, db, cfg)
	if err := o.approve.Ask(t.Context(), second.Runtime, o.Ref("a")); err != nil {
		t.Fatal(err)
	}
	if receipt, err := o.place.Result(t.Context(), second.Runtime, o.Ref("a")); err != nil || receipt != "receipt" {
		t.Errorf("the run ended with %q, %v", receipt, err)
	}
	if executed.Load() != 2 || paid.charged.Load() != 1 {
		t.Errorf("the function was executed %d times, and charged %d times; want 2 and 1", executed.Load(), paid.charged.Load())
	}
}

// F2, F22: a Reject before the first wait is the answer to the start, and stores no run. A later one ends the run, after its compensation.
func TestWorkflowFails(t *testing.T) {
	db := openStore(t)
	o, paid := definePurchases(nil), &payments{}
	cfg := patient(o)
	cfg.Effects = paid.executors(o, actors.Reject("declined", "No money."))
	p := start(t, db, cfg)
	ref := o.Ref("a")
	_, err := o.place.Ask(t.Context(), p.Runtime, ref, 0)
	if rejected := as[*actors.Rejected](t, err); rejected.Code != "no_price" {
		t.Errorf("a purchase without a price: %v", err)
	}
	_, err = o.place.Result(t.Context(), p.Runtime, ref)
	expectIs(t, "the result without a run", err, actors.ErrNoRun)
	for range 2 { // a failed run can be repeated
		if _, err := o.place.Ask(t.Context(), p.Runtime, ref, 100); err != nil {
			t.Fatal(err)
		}
		if err := o.approve.Ask(t.Context(), p.Runtime, ref); err != nil {
			t.Fatal(err)
		}
		_, err = o.place.Result(t.Context(), p.Runtime, ref)
		if rejected := as[*actors.Rejected](t, err); rejected.Code != "declined" {
			t.Errorf("a declined charge: %v", err)
		}
	}
	if paid.refunded.Load() != 2 {
		t.Errorf("%d refunds, want 2", paid.refunded.Load())
	}
	o.expectStatus(t, p.Runtime, "a", "failed")
}

// F21: a cancelled run ends.
func TestWorkflowIsCancelled(t *testing.T) {
	db := openStore(t)
	o, paid := definePurchases(nil), &payments{}
	cfg := patient(o)
	cfg.Effects = paid.executors(o, nil)
	p := start(t, db, cfg)
	if _, err := o.place.Ask(t.Context(), p.Runtime, o.Ref("a"), 100); err != nil {
		t.Fatal(err)
	}
	short, cancel := context.WithTimeout(t.Context(), 10*time.Millisecond)
	defer cancel()
	_, err := o.place.Result(short, p.Runtime, o.Ref("a"))
	if timeout := as[*actors.AskTimeout](t, err); timeout.For != "running" {
		t.Errorf("the result of an unfinished run: %v", err)
	}
	result := make(chan error, 1)
	go func() {
		_, err := o.place.Result(t.Context(), p.Runtime, o.Ref("a"))
		result <- err
	}()
	if err := o.cancel.Ask(t.Context(), p.Runtime, o.Ref("a")); err != nil {
		t.Fatal(err)
	}
	expectIs(t, "the result of a cancelled run", <-result, actors.ErrCancelled)
}

// F9, F12: a build that lacks a step of the run gives its messages back, and code that fails is tried again. No result is lost.
func TestWorkflowWaitsForABuildThatCanContinueIt(t *testing.T) {
	db := openStore(t)
	o, paid := definePurchases(nil), &payments{}
	cfg := patient(o)
	cfg.Effects = paid.executors(o, nil)
	first := start(t, db, cfg)
	if _, err := o.place.Ask(t.Context(), first.Runtime, o.Ref("a"), 100); err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(first.end(), first.Close()); err != nil {
		t.Fatal(err)
	}

	typ := actors.Define("purchase", func() purchase { return purchase{} })
	actors.Workflow[int, string](typ, "place").Handle(func(*purchase, *actors.Run[purchase], int) (string, error) { return "", nil })
	actors.Bare(typ, "approve").Handle(func(s *purchase, _ *actors.Turn[purchase]) error { s.Approved = true; return nil })
	otherCfg := patient(typ)
	events := eventsNamed(&otherCfg, runtime.RunIncompatible)
	other := start(t, db, otherCfg)
	err := o.approve.Ask(t.Context(), other.Runtime, o.Ref("a"))
	if len(events.all()) == 0 {
		t.Error("a build without the steps does not report run.incompatible")
	}
	if _, ok := errors.AsType[*actors.IncompatibleRun](as[*actors.SetupFailed](t, err)); !ok {
		t.Errorf("a build without the steps answers %v", err)
	}
	stuck, checked, err := other.Admin().CheckRuns(t.Context())
	if err != nil || checked != 1 || len(stuck) != 1 || !strings.Contains(stuck[0].Reason, "its function ends where the run waits") {
		t.Errorf("that build cannot continue %v of %d runs, %v", stuck, checked, err) // F34
	}
	if err := errors.Join(other.end(), other.Close()); err != nil {
		t.Fatal(err)
	}

	second := start(t, db, cfg)
	if stuck, checked, err := second.Admin().CheckRuns(t.Context()); err != nil || checked != 1 || len(stuck) != 0 {
		t.Errorf("the first build cannot continue %v of %d runs, %v", stuck, checked, err)
	}
	if receipt, err := o.place.Result(t.Context(), second.Runtime, o.Ref("a")); err != nil || receipt != "receipt" {
		t.Errorf("the run ended with %q, %v", receipt, err)
	}
}

// F5: a run is continued by whichever process has its next message. Each step happens once.
func TestF5_SeveralProcessesContinueRuns(t *testing.T) {
	onEach(t, func(t *testing.T) {
		o, paid := definePurchases(nil), &payments{}
		cfg := patient(o)
		cfg.Effects = paid.executors(o, nil)
		var processes []*process
		for _, db := range openShared(t, 2) {
			processes = append(processes, start(t, db, cfg))
		}
		const runs = 20
		results := make(chan error, runs)
		for n := range runs {
			go func() {
				here, there := processes[n%2].Runtime, processes[(n+1)%2].Runtime
				ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
				defer cancel()
				ref := o.Ref(fmt.Sprint("a", n))
				if _, err := o.place.Ask(ctx, here, ref, 100); err != nil {
					results <- err
					return
				}
				if err := o.approve.Ask(ctx, there, ref); err != nil {
					results <- err
					return
				}
				_, err := o.place.Result(ctx, here, ref)
				results <- err
			}()
		}
		for range runs {
			if err := <-results; err != nil {
				t.Error(err)
			}
		}
		if n := paid.charged.Load(); n != runs {
			t.Errorf("%d charges for %d purchases", n, runs)
		}
	})
}

// F12: workflow code that fails is tried until it succeeds, however few attempts messages have. The result of the step before it is not lost.
func TestF12_FailingWorkflowLosesNoResult(t *testing.T) {
	typ := actors.Define("game", func() purchase { return purchase{} })
	play, roll := actors.Workflow[actors.None, int](typ, "play"), actors.Effect[actors.None, int](typ, "roll")
	var tries, rolls atomic.Int64
	play.Handle(func(_ *purchase, run *actors.Run[purchase], _ actors.None) (int, error) {
		n, err := roll.Call(run, actors.None{})
		if tries.Add(1) < 4 {
			panic("a bug")
		}
		return n, err
	})
	cfg := patient(typ)
	cfg.Attempts, cfg.Backoff = 1, func(int) time.Duration { return time.Millisecond }
	cfg.Effects = []actors.Executor{roll.By(func(context.Context, actors.EffectCall[actors.None]) (int, error) {
		return int(rolls.Add(1)), nil
	})}
	p := start(t, openStore(t), cfg)
	if _, err := play.Ask(t.Context(), p.Runtime, typ.Ref("a"), actors.None{}); err != nil {
		t.Fatal(err)
	}
	if n, err := play.Result(t.Context(), p.Runtime, typ.Ref("a")); n != 1 || err != nil {
		t.Errorf("the run ended with %d, %v", n, err)
	}
}

// No client can send the messages of the runtime.
func TestMessagesOfTheRuntimeAreRefused(t *testing.T) {
	o := definePurchases(nil)
	cfg := patient(o)
	cfg.Effects = (&payments{}).executors(o, nil)
	p := start(t, openStore(t), cfg)
	_, err := p.TellCall(t.Context(), actors.Call{Type: "purchase", ID: "a", Operation: "$done", Arguments: json.RawMessage(`{"effect_id":"x"}`)})
	as[*actors.UnknownOperation](t, err)
}

// F24: a terminated run ends without its code, even if that code is stuck. The actor can start another one if the workflow allows it.
func TestF24_TerminatedRunEndsWithoutItsCode(t *testing.T) {
	onEach(t, func(t *testing.T) {
		db := openStore(t)
		o, paid := definePurchases(nil), &payments{}
		o.place.AllowRerunAfter(actors.RunTerminated)
		cfg := patient(o)
		cfg.Effects = paid.executors(o, nil)
		p := start(t, db, cfg)
		ref := o.Ref("a")
		end := func() bool {
			t.Helper()
			found, err := p.Admin().TerminateRun(t.Context(), actors.Address{Type: "purchase", ID: "a"}, "")
			if err != nil {
				t.Fatal(err)
			}
			return found
		}
		if end() {
			t.Error("an actor without a run had one")
		}
		if _, err := o.place.Ask(t.Context(), p.Runtime, ref, 100); err != nil {
			t.Fatal(err)
		}
		if !end() {
			t.Error("the run was not found")
		}
		_, err := o.place.Result(t.Context(), p.Runtime, ref)
		expectIs(t, "the result", err, actors.ErrTerminated)
		if err := o.approve.Ask(t.Context(), p.Runtime, ref); err != nil { // it would continue the run
			t.Fatal(err)
		}
		s, err := ref.Snapshot(t.Context(), p.Runtime)
		if err != nil || s.Status != "waits for approval" || !s.Approved || paid.charged.Load() != 0 {
			t.Errorf("after the run the state is %+v, %v, and %d charges", s, err, paid.charged.Load())
		}
		if _, err := o.place.Ask(t.Context(), p.Runtime, ref, 100); err != nil {
			t.Fatal(err)
		}
		if receipt, err := o.place.Result(t.Context(), p.Runtime, ref); err != nil || receipt != "receipt" {
			t.Errorf("the next run ended with %q, %v", receipt, err)
		}
	})
}

// A run that continues as new forgets its history, but not its state, its caller or the messages that arrive meanwhile.
func TestF20_RunContinuesAsNew(t *testing.T) {
	onEach(t, func(t *testing.T) {
		type meter struct{ Ticks, Seen int }
		db := openStore(t)
		for name, idle := range map[string]time.Duration{"kept": 0, "dropped": -1} {
			typ := actors.Define("meter", func() meter { return meter{} })
			tick, bill := actors.Bare(typ, "tick"), actors.Workflow[int, string](typ, "bill")
			charge := actors.Effect[int, string](typ, "charge")
			tick.Handle(func(m *meter, _ *actors.Turn[meter]) error {
				m.Ticks++
				return nil
			})
			var mu sync.Mutex
			charged, keys := map[string]int{}, map[string]int{}
			bill.Handle(func(m *meter, run *actors.Run[meter], month int) (string, error) {
				mu.Lock()
				keys[run.RunID()] = month
				mu.Unlock()
				if err := run.Await("tick", func() bool { return m.Ticks > m.Seen }); err != nil {
					return "", err
				}
				m.Seen++
				id, err := charge.Call(run, month)
				if err != nil || month == 5 {
					return id, err
				}
				return "", bill.ContinueAsNew(run, month+1)
			})
			cfg := patient(typ)
			cfg.Idle = idle
			cfg.Effects = []actors.Executor{charge.By(func(_ context.Context, call actors.EffectCall[int]) (string, error) {
				mu.Lock()
				defer mu.Unlock()
				charged[call.ID] = call.In
				return fmt.Sprint("month ", call.In), nil
			})}
			p := start(t, db, cfg)
			ref := typ.Ref(name)
			if _, err := bill.Ask(t.Context(), p.Runtime, ref, 1); err != nil {
				t.Fatal(err)
			}
			started, _, err := db.LatestRun(t.Context(), actors.Address{Type: "meter", ID: name})
			if err != nil {
				t.Fatal(err)
			}
			for range 5 {
				if _, err := tick.Tell(t.Context(), p.Runtime, ref); err != nil {
					t.Fatal(err)
				}
			}
			if last, err := bill.Result(t.Context(), p.Runtime, ref); err != nil || last != "month 5" {
				t.Errorf("the run ended with %q, %v", last, err)
			}
			if len(charged) != 5 || len(keys) != 5 {
				t.Errorf("%d effects and %d parts have ids of their own, want 5 each", len(charged), len(keys))
			}
			run, _, err := db.LatestRun(t.Context(), actors.Address{Type: "meter", ID: name})
			if err != nil || run.ID != started.ID {
				t.Errorf("the run has id %s, %v; want that of its start, %s", run.ID, err, started.ID)
			}
			shown, _, err := p.Admin().Run(t.Context(), run.Actor, false)
			if err != nil || len(shown.Steps) == 0 {
				t.Fatalf("the run is shown as %+v, %v; want the steps of its last part", shown, err)
			}
			if s := shown.Steps[len(shown.Steps)-1]; s.Name != "charge" || s.Attempts != 1 || s.EndedAt.IsZero() {
				t.Errorf("its last step is %+v, want a charge that has ended", s)
			}
			if err := errors.Join(p.end(), p.Close()); err != nil {
				t.Fatal(err)
			}
		}
	})
}

// D49: every message that is accepted while a run ends is handled. There are no signals that a run could miss.
func TestD49_NoMessageIsLostWhenARunEnds(t *testing.T) {
	onEach(t, func(t *testing.T) {
		type inbox struct{ Received, Runs int }
		typ := actors.Define("inbox", func() inbox { return inbox{} })
		receive, read := actors.Bare(typ, "receive"), actors.Workflow[actors.None, actors.None](typ, "read")
		receive.Handle(func(i *inbox, _ *actors.Turn[inbox]) error {
			i.Received++
			return nil
		})
		read.AllowRerunAfter(actors.RunCompleted)
		read.Handle(func(i *inbox, run *actors.Run[inbox], _ actors.None) (actors.None, error) {
			seen := i.Received
			err := run.Await("message", func() bool { return i.Received > seen })
			i.Runs++
			return actors.None{}, err
		})
		p := start(t, openStore(t), patient(typ))
		const senders, each = 8, 25
		var all sync.WaitGroup
		for range senders {
			all.Go(func() {
				for range each {
					if _, err := read.Tell(t.Context(), p.Runtime, typ.Ref("a"), actors.None{}); err != nil { // rejected while a run is unfinished
						t.Error(err)
					}
					if _, err := receive.Tell(t.Context(), p.Runtime, typ.Ref("a")); err != nil {
						t.Error(err)
					}
				}
			})
		}
		all.Wait()
		eventually(t, "all messages are received", func() bool {
			i, err := typ.Ref("a").Snapshot(t.Context(), p.Runtime)
			return err == nil && i.Received == senders*each && i.Runs > 1
		})
	})
}
