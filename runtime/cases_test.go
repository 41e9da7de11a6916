package runtime_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/runtime"
)

// W4: the results of a fan-out arrive in any order and in several processes. The run ends as if it had been alone.
func TestW4_ResultsArriveInSeveralProcesses(t *testing.T) {
	onEach(t, func(t *testing.T) {
		typ := actors.Define("survey", func() seats { return seats{} })
		ask, collect := actors.Effect[int, int](typ, "ask"), actors.Workflow[int, []int](typ, "collect")
		collect.Handle(func(s *seats, run *actors.Run[seats], n int) ([]int, error) {
			var items []int
			for i := range n {
				items = append(items, i)
			}
			return actors.Parallel(run, 10, items, func(run *actors.Run[seats], i int) (int, error) {
				square, err := ask.Call(run, i)
				s.Free += square
				return square, err
			})
		})
		cfg := patient(typ)
		cfg.Idle, cfg.EffectWorkers = -1, 2
		cfg.Effects = []actors.Executor{ask.By(func(_ context.Context, call actors.EffectCall[int]) (int, error) { return call.In * call.In, nil })}
		db := openStore(t)
		p := start(t, db, cfg)
		start(t, db, cfg)
		start(t, db, cfg)
		if _, err := collect.Ask(t.Context(), p.Runtime, typ.Ref("a"), 20); err != nil {
			t.Fatal(err)
		}
		squares, err := collect.Result(t.Context(), p.Runtime, typ.Ref("a"))
		s, stateErr := typ.Ref("a").Snapshot(t.Context(), p.Runtime)
		if err := errors.Join(err, stateErr); err != nil || len(squares) != 20 || squares[19] != 361 || s.Free != 2470 {
			t.Errorf("the run ended with %v and the sum %d, %v", squares, s.Free, err)
		}
	})
}

// W7: a decision that follows its start immediately, from another process, reaches the workflow.
func TestW7_DecisionRightAfterTheStartReachesTheRun(t *testing.T) {
	onEach(t, func(t *testing.T) {
		o, paid := definePurchases(nil), &payments{}
		cfg := patient(o)
		cfg.Effects = paid.executors(o, nil)
		db := openStore(t)
		first, second := start(t, db, cfg), start(t, db, cfg)
		for i := range 10 {
			ref := o.Ref(fmt.Sprint(i))
			if _, err := o.place.Tell(t.Context(), first.Runtime, ref, 100); err != nil {
				t.Fatal(err)
			}
			if _, err := o.approve.Tell(t.Context(), second.Runtime, ref); err != nil {
				t.Fatal(err)
			}
		}
		for i := range 10 {
			o.expectStatus(t, first.Runtime, fmt.Sprint(i), "done")
		}
	})
}

// W10: a run with a long history continues, and a warning says how long it is.
func TestW10_LongRunContinues(t *testing.T) {
	turns := 2100
	if os.Getenv("LOCKSTEP_TEST_FULL") == "1" {
		turns = 60_000
	}
	typ := actors.Define("log", func() seats { return seats{} })
	write, watch := actors.Bare(typ, "write"), actors.Workflow[int, int](typ, "watch")
	write.Handle(func(s *seats, _ *actors.Turn[seats]) error {
		s.Free++
		return nil
	})
	watch.Handle(func(s *seats, run *actors.Run[seats], until int) (int, error) {
		for s.Free < until {
			before := s.Free
			if err := run.Await("line", func() bool { return s.Free > before }); err != nil {
				return 0, err
			}
		}
		return s.Free, nil
	})
	var warnings atomic.Int64
	cfg := patient(typ)
	cfg.Events = func(_ context.Context, e runtime.Event) {
		if e.Name == runtime.RunLong {
			warnings.Add(1)
		}
	}
	p := start(t, openStore(t), cfg)
	ref := typ.Ref("a")
	if _, err := watch.Ask(t.Context(), p.Runtime, ref, turns); err != nil {
		t.Fatal(err)
	}
	for left := turns; left > 0; left -= 1000 {
		batch := make([]actors.Delivery[seats, actors.None], min(left, 1000))
		for i := range batch {
			batch[i].To = ref
		}
		if _, err := write.TellMany(t.Context(), p.Runtime, batch); err != nil {
			t.Fatal(err)
		}
		eventually(t, "the messages are processed", func() bool {
			s, err := ref.Snapshot(t.Context(), p.Runtime)
			return err == nil && s.Free >= turns-left+len(batch)
		})
	}
	if n, err := watch.Result(t.Context(), p.Runtime, ref); err != nil || n != turns {
		t.Errorf("the run ended with %d, %v; want %d", n, err, turns)
	}
	if warnings.Load() < 2 {
		t.Errorf("%d warnings after %d turns, want one at 1,000 and one at 2,000", warnings.Load(), turns)
	}
}

// W11: a run can be cancelled at each of its waits, also twice. Each charge has its refund.
func TestW11_RunCanBeCancelledAtEachWait(t *testing.T) {
	for _, at := range []string{"waits for approval", "paying", "paid"} {
		t.Run(at, bubble(func(t *testing.T) {
			o, paid := definePurchases(nil), &payments{}
			cfg := patient(o)
			release := make(chan struct{})
			cfg.Effects = []actors.Executor{
				o.charge.By(func(context.Context, actors.EffectCall[int]) (string, error) {
					if at == "paying" {
						<-release
					}
					paid.charged.Add(1)
					return "receipt", nil
				}),
				paid.executors(o, nil)[1],
			}
			p := start(t, openStore(t), cfg)
			ref := o.Ref("a")
			if _, err := o.place.Ask(t.Context(), p.Runtime, ref, 100); err != nil {
				t.Fatal(err)
			}
			if at != "waits for approval" {
				if err := o.approve.Ask(t.Context(), p.Runtime, ref); err != nil {
					t.Fatal(err)
				}
			}
			settle() // no time passes, so the grace period cannot end
			o.expectStatus(t, p.Runtime, "a", at)
			for range 2 {
				if err := o.cancel.Ask(t.Context(), p.Runtime, ref); err != nil {
					t.Fatal(err)
				}
			}
			close(release)
			_, err := o.place.Result(t.Context(), p.Runtime, ref)
			expectIs(t, "the result", err, actors.ErrCancelled)
			if paid.charged.Load() != paid.refunded.Load() {
				t.Errorf("%d charges and %d refunds", paid.charged.Load(), paid.refunded.Load())
			}
		}))
	}
}

// W13, F29: two effects fill a queue with Concurrency 2, and short ones wait behind them. However the two end, both slots are used again, and
// neither is idle for a second. Polls are a minute apart, so they cannot hide a missing wake-up.
func TestW13_EveryEndFreesItsSlot(t *testing.T) {
	for _, end := range []string{
		"result", "rejection", "error", "permanent error", "panic", "timeout", "cancel", "destroy", "kill", "kill at the last attempt",
	} {
		t.Run(end, func(t *testing.T) { inTime(t, func(t *testing.T) { reuseSlotsAfter(t, end) }) })
	}
}

func reuseSlotsAfter(t *testing.T, end string) {
	const long, short = 20 * time.Second, time.Second // how long the two effects take, and each of the others
	shortOnes := 10
	if os.Getenv("LOCKSTEP_TEST_FULL") == "1" {
		shortOnes = 778
	}
	api := actors.Queue("api", actors.QueueConfig{Total: actors.Limit{Concurrency: 2}})
	f := defineFetches(api)
	fill, cancel := actors.Workflow[[]string, []actors.None](f.Type, "fill"), actors.Bare(f.Type, "cancel")
	fill.Handle(func(_ *struct{}, run *actors.Run[struct{}], pages []string) ([]actors.None, error) {
		return actors.Parallel(run, len(pages), pages, func(run *actors.Run[struct{}], page string) (actors.None, error) {
			return f.fetch.Call(run, page)
		})
	})
	cancel.Handle(func(_ *struct{}, t *actors.Turn[struct{}]) error {
		fill.CancelRun(t, "the test cancels it")
		return nil
	})
	if end == "kill at the last attempt" {
		f.fetch.MaxAttempts(1)
	}
	cfg := rarePolling(config(f))
	if end == "timeout" {
		cfg.EffectTimeout = long
	}
	cfg.Effects = []actors.Executor{f.byCall(func(ctx context.Context, call actors.EffectCall[string]) error {
		switch {
		case strings.HasPrefix(call.In, "short"):
			time.Sleep(short)
			return nil
		case call.Attempt > 1:
			return nil
		case end == "timeout":
			<-ctx.Done()
			return ctx.Err()
		}
		time.Sleep(long)
		if end == "panic" {
			panic("a bug")
		}
		return map[string]error{
			"rejection": actors.Reject("no", "No."), "error": errors.New("it is busy"), "permanent error": actors.Permanent(errors.New("it never works")),
		}[end]
	})}

	db, ref := openStore(t), f.Ref("long")
	rt := idle(t, db, cfg)
	if _, err := fill.Ask(t.Context(), rt, ref, pages("long", 2)); err != nil {
		t.Fatal(err)
	}
	if strings.HasPrefix(end, "kill") { // a killed process leaves claims that it neither renews nor ends
		claim := &store.QueueClaim{Queue: api.Name, Total: api.Total, Owner: "killed", Slots: 2, Lease: long}
		if err := db.ClaimQueue(t.Context(), claim); err != nil || len(claim.Claimed) != 2 {
			t.Fatalf("the killed process has claimed %d effects, %v; want 2", len(claim.Claimed), err)
		}
	}
	ended := time.Now().Add(long + ahead(t)) // a lease ends by the database's clock
	run(t, rt)
	pass(time.Second)
	f.begin(t, rt, pages("short", shortOnes)...)
	pass(time.Second)
	if n := len(f.startsOf("short")); n > 0 {
		t.Fatalf("%d effects have started in a full queue", n)
	}
	var err error
	switch end {
	case "cancel":
		err = cancel.Ask(t.Context(), rt, ref)
	case "destroy":
		_, err = ref.Destroy(t.Context(), rt)
	}
	if err != nil {
		t.Fatal(err)
	}
	pass(long + time.Duration(shortOnes)*short)

	starts := f.startsOf("short")
	if len(starts) != shortOnes {
		t.Errorf("%d short effects have started, want %d", len(starts), shortOnes)
	}
	free := []time.Time{ended, ended} // when a slot became free, in order
	for i, at := range starts {
		if unused := at.Sub(free[i]); unused >= time.Second {
			t.Fatalf("a slot was idle for %v before short effect %d", unused, i)
		}
		if i >= 2 && at.Before(free[i]) {
			t.Fatalf("short effect %d started while two others were in progress", i)
		}
		free = append(free, at.Add(short))
	}
}

// W16: a workflow calls many workflows at once, and gets all their results.
func TestW16_RunGetsTheResultsOfManyChildren(t *testing.T) {
	children := 100
	if os.Getenv("LOCKSTEP_TEST_FULL") == "1" {
		children = 1000
	}
	typ := actors.Define("family", func() seats { return seats{} })
	child, parent := actors.Workflow[int, int](typ, "child"), actors.Workflow[int, int](typ, "parent")
	child.Handle(func(_ *seats, run *actors.Run[seats], n int) (int, error) {
		return n, run.Sleep("nap", time.Millisecond)
	})
	parent.Handle(func(_ *seats, run *actors.Run[seats], n int) (int, error) {
		items := make([]int, n)
		for i := range items {
			items[i] = i
		}
		results, err := actors.Parallel(run, n, items, func(run *actors.Run[seats], i int) (int, error) {
			return child.Call(run, typ.Ref(fmt.Sprint("child ", i)), i)
		})
		return len(results), err
	})
	db := openStore(t)
	p := start(t, db, patient(typ))
	if _, err := parent.Ask(t.Context(), p.Runtime, typ.Ref("parent"), children); err != nil {
		t.Fatal(err)
	}
	eventually(t, "all children have ended", func() bool {
		n, err := parent.Result(t.Context(), p.Runtime, typ.Ref("parent"))
		return err == nil && n == children
	})
	run, _, err := db.LatestRun(t.Context(), store.Key{Type: "family", ID: "parent"})
	if err != nil {
		t.Fatal(err)
	}
	history, err := db.History(t.Context(), run.History)
	if err != nil || len(history) == 0 {
		t.Fatalf("the history has %d turns, %v", len(history), err)
	}
	for _, h := range history {
		if turn, err := untyped.DescribeEntry(h.Entry); err != nil || len(turn.Waits) > 20 {
			t.Fatalf("each turn stores what the run waits for: %d names, %v", len(turn.Waits), err)
		}
	}
}

// W17: builds with and without a workflow and its queue run together. The older one knows the effect, but not its limits. The limits hold, every
// call is answered, and each run sees its decision.
func TestW17_RunsCompleteBesideAnOlderBuild(t *testing.T) {
	inTime(t, func(t *testing.T) {
		const runs, interval = 6, 3 * time.Second
		var mu sync.Mutex
		var starts []time.Time
		inProgress, most := 0, 0
		charge := func(context.Context, actors.EffectCall[int]) (string, error) {
			mu.Lock()
			starts, inProgress, most = append(starts, time.Now()), inProgress+1, max(most, inProgress+1)
			mu.Unlock()
			time.Sleep(3 * interval) // so the rate alone would allow three at once
			mu.Lock()
			inProgress--
			mu.Unlock()
			return "receipt", nil
		}
		db := openStore(t)

		old := actors.Define("purchase", func() purchase { return purchase{} })
		approve := actors.Bare(old, "approve")
		approve.Handle(func(s *purchase, _ *actors.Turn[purchase]) error {
			s.Approved = true
			return nil
		})
		oldCharge := actors.Effect[int, string](old, "charge")
		cfg := patient(old)
		cfg.Effects = []actors.Executor{oldCharge.By(charge)}
		older := start(t, db, cfg)

		o := definePurchases(nil)
		o.charge.UseQueue(actors.Queue("bank", actors.QueueConfig{Total: actors.Limit{Rate: 1, Per: interval, Concurrency: 2}}))
		cfg = patient(o)
		cfg.Effects = []actors.Executor{o.charge.By(charge), o.refund.By(func(context.Context, actors.EffectCall[int]) (actors.None, error) {
			return actors.None{}, nil
		})}
		newer := []*process{start(t, db, cfg), start(t, db, cfg)}

		var callers sync.WaitGroup
		for i := range runs {
			callers.Go(func() {
				id, rt := fmt.Sprint(i), newer[i%2].Runtime
				if _, err := o.place.Ask(t.Context(), rt, o.Ref(id), 100); err != nil {
					t.Errorf("start run %s: %v", id, err)
				}
				err := approve.Ask(t.Context(), older.Runtime, old.Ref(id))
				if waits, ok := errors.AsType[*actors.SetupFailed](err); ok { // the older build has claimed the message and given it back (G10)
					_, err = o.approve.Wait(t.Context(), rt, waits.Message)
				}
				if err != nil {
					t.Errorf("approve run %s through the older build: %v", id, err)
				}
				if receipt, err := o.place.Result(t.Context(), rt, o.Ref(id)); err != nil || receipt != "receipt" {
					t.Errorf("run %s ended with %q, %v", id, receipt, err)
				}
			})
		}
		callers.Wait()
		mu.Lock()
		defer mu.Unlock()
		if len(starts) != runs || most != 2 {
			t.Errorf("%d charges, %d of them at once; want %d and 2", len(starts), most, runs)
		}
		for i := 1; i < len(starts); i++ {
			if gap := starts[i].Sub(starts[i-1]); gap < interval-ahead(t) {
				t.Errorf("charge %d started %v after the one before, want at least %v", i, gap, interval)
			}
		}
	})
}
