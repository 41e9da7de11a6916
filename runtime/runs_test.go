package runtime_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime"
)

// defineSleeper returns a type with a workflow that sleeps for an hour.
func defineSleeper() (*actors.Type[seats], *actors.WorkflowType[seats, int, int]) {
	typ := actors.Define("sleeper", func() seats { return seats{} })
	nap := actors.Workflow[int, int](typ, "nap")
	nap.Handle(func(_ *seats, run *actors.Run[seats], n int) (int, error) { return n, run.Sleep("nap", time.Hour) })
	return typ, nap
}

func TestResultReportsThatAnotherProcessEndedARunJustAfterItsStart(t *testing.T) {
	for _, timeout := range []time.Duration{time.Millisecond, time.Minute} {
		t.Run(fmt.Sprint("within ", timeout), bubble(func(t *testing.T) {
			typ, nap := defineSleeper()
			db := openStore(t)
			p := start(t, db, config(typ))
			if _, err := nap.Ask(t.Context(), p.Runtime, typ.Ref("a"), 1); err != nil {
				t.Fatal(err)
			}
			if _, _, err := db.Terminate(t.Context(), actors.Address{Type: "sleeper", ID: "a"}); err != nil {
				t.Fatal(err)
			}
			ctx, cancel := context.WithTimeout(t.Context(), timeout)
			defer cancel()
			if _, err := nap.Result(ctx, p.Runtime, typ.Ref("a")); !errors.Is(err, actors.ErrTerminated) {
				t.Errorf("got %v, want ErrTerminated", err)
			}
		}))
	}
}

func TestResultReportsAtOnceThatThisProcessTerminatedARun(t *testing.T) {
	bubble(func(t *testing.T) {
		typ, nap := defineSleeper()
		p := start(t, openStore(t), config(typ))
		if _, err := nap.Ask(t.Context(), p.Runtime, typ.Ref("a"), 1); err != nil {
			t.Fatal(err)
		}
		if _, err := p.Admin().TerminateRun(t.Context(), actors.Address{Type: "sleeper", ID: "a"}, ""); err != nil {
			t.Fatal(err)
		}
		began := time.Now()
		if _, err := nap.Result(t.Context(), p.Runtime, typ.Ref("a")); !errors.Is(err, actors.ErrTerminated) || time.Since(began) > 0 {
			t.Errorf("got %v after %v, want ErrTerminated at once", err, time.Since(began))
		}
	})(t)
}

// slowFlushes is a store whose flushes take time.
type slowFlushes struct {
	store.Store
	each time.Duration
}

func (s slowFlushes) Flush(ctx context.Context, f *store.Flush) error {
	time.Sleep(s.each)
	return s.Store.Flush(ctx, f)
}

func TestW16_ManyCallsOfOneTurnAreSpreadOverTime(t *testing.T) {
	// The 100 calls after the first 16 get the time of five flushes each, because a caller has used every second flush. A flush counts as 5 ms at most.
	for flush, want := range map[time.Duration]time.Duration{time.Millisecond: 500 * time.Millisecond, 50 * time.Millisecond: 2500 * time.Millisecond} {
		t.Run(fmt.Sprint("flushes of ", flush), bubble(func(t *testing.T) {
			typ := actors.Define("family", func() seats { return seats{} })
			clock, parent := actors.Message[int, time.Time](typ, "clock"), actors.Workflow[[]string, []time.Time](typ, "parent")
			clock.Handle(func(_ *seats, turn *actors.Turn[seats], _ int) (time.Time, error) { return turn.Now(), nil })
			parent.Handle(func(_ *seats, run *actors.Run[seats], children []string) ([]time.Time, error) {
				return actors.Parallel(run, len(children), children, func(run *actors.Run[seats], id string) (time.Time, error) {
					return clock.Call(run, typ.Ref(id), 0)
				})
			})
			p := start(t, slowFlushes{openStore(t), flush}, config(typ))
			children := make([]string, 116)
			for i := range children { // these flushes show the runtime how fast the database is
				children[i] = fmt.Sprint(i)
				if _, err := clock.Ask(t.Context(), p.Runtime, typ.Ref(children[i]), 0); err != nil {
					t.Fatal(err)
				}
			}
			ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
			defer cancel()
			if _, err := parent.Ask(ctx, p.Runtime, typ.Ref("parent"), children); err != nil {
				t.Fatal(err)
			}
			began, err := parent.Result(ctx, p.Runtime, typ.Ref("parent"))
			if err != nil {
				t.Fatal(err)
			}
			if few, all := began[15].Sub(began[0]), began[115].Sub(began[0]); few != 0 || (all-want).Abs() > 4*flush {
				t.Errorf("16 calls began within %v and all within %v, want 0s and about %v", few, all, want)
			}
		}))
	}
}

// watchedFlushes is slowFlushes that also records the most effects that have ended in one flush, and how many deliveries moved something.
type watchedFlushes struct {
	slowFlushes
	mostEffects, deliveries atomic.Int64
}

func (w *watchedFlushes) Flush(ctx context.Context, f *store.Flush) error {
	w.mostEffects.Store(max(w.mostEffects.Load(), int64(len(f.Effects)))) // there is one flush at a time
	return w.slowFlushes.Flush(ctx, f)
}

func (w *watchedFlushes) Deliver(ctx context.Context, limit, mailboxCap int, backoff time.Duration) ([]store.Message, error) {
	moved, err := w.slowFlushes.Deliver(ctx, limit, mailboxCap, backoff)
	w.deliveries.Add(int64(min(len(moved), 1)))
	return moved, err
}

// waitingChildren is a run that has called others, all of which wait in a step.
type waitingChildren struct {
	db   *watchedFlushes // each takes a millisecond
	ping func() error    // sends a message to another actor
	end  func()          // ends the steps, and returns when the parent has all results
}

func startChildren(t *testing.T, children int) *waitingChildren {
	typ := actors.Define("family", func() seats { return seats{} })
	work, child := actors.Effect[int, int](typ, "work"), actors.Workflow[int, int](typ, "child")
	child.Handle(func(_ *seats, run *actors.Run[seats], n int) (int, error) { return work.Call(run, n) })
	parent := actors.Workflow[[]int, []int](typ, "parent")
	parent.Handle(func(_ *seats, run *actors.Run[seats], numbers []int) ([]int, error) {
		return actors.Parallel(run, children, numbers, func(run *actors.Run[seats], n int) (int, error) {
			return child.Call(run, typ.Ref(fmt.Sprint(n)), n)
		})
	})
	ping := actors.Bare(typ, "ping")
	ping.Handle(func(*seats, *actors.Turn[seats]) error { return nil })
	released := make(chan struct{})
	cfg := patient(typ)
	cfg.EffectWorkers = children
	cfg.Effects = []actors.Executor{work.By(func(_ context.Context, call actors.EffectCall[int]) (int, error) {
		<-released
		return call.In, nil
	})}
	db := &watchedFlushes{slowFlushes: slowFlushes{openStore(t), time.Millisecond}}
	p := start(t, db, cfg)
	var numbers []int
	for n := range children {
		numbers = append(numbers, n)
	}
	if _, err := parent.Ask(t.Context(), p.Runtime, typ.Ref("parent"), numbers); err != nil {
		t.Fatal(err)
	}
	pass(5 * time.Second)
	db.deliveries.Store(0)
	return &waitingChildren{
		db: db,
		ping: func() error {
			_, err := ping.Tell(t.Context(), p.Runtime, typ.Ref("other"))
			return err
		},
		end: func() {
			close(released)
			if results, err := parent.Result(t.Context(), p.Runtime, typ.Ref("parent")); err != nil || !slices.Equal(results, numbers) {
				t.Errorf("the run ended with %v, %v", results, err)
			}
		},
	}
}

func TestW16_ChildrenThatEndTogetherFillNoFlush(t *testing.T) {
	bubble(func(t *testing.T) {
		const children = 200
		family := startChildren(t, children)
		family.end()
		if most, deliveries := family.db.mostEffects.Load(), family.db.deliveries.Load(); most > 4 || deliveries > children/8 {
			t.Errorf("%d effects ended in one flush, and the answers needed %d deliveries; want at most 4 and %d", most, deliveries, children/8)
		}
	})(t)
}

func TestW16_ChildrenEndSlowerOnlyWhileCallersUseTheFlushes(t *testing.T) {
	timeToEnd := func(withCaller bool) (took time.Duration) {
		bubble(func(t *testing.T) {
			family := startChildren(t, 200)
			var ended atomic.Bool
			var caller sync.WaitGroup
			caller.Go(func() {
				for withCaller && !ended.Load() {
					if err := family.ping(); err != nil {
						t.Error(err)
						return
					}
				}
			})
			began := time.Now()
			family.end()
			took = time.Since(began)
			ended.Store(true)
			caller.Wait()
		})(t)
		return took
	}
	// The children are 50 groups. Each needs one or two flushes of a millisecond, and pauses for up to twelve.
	if alone, beside := timeToEnd(false), timeToEnd(true); alone > 150*time.Millisecond || beside < 200*time.Millisecond {
		t.Errorf("the children ended in %v alone and in %v beside a caller, want less than 150 ms and more than 200 ms", alone, beside)
	}
}

func TestF16_ResultsThatArriveTogetherNeedFewTurns(t *testing.T) {
	bubble(func(t *testing.T) {
		const steps = 200
		typ := actors.Define("survey", func() seats { return seats{} })
		square, collect := actors.Effect[int, int](typ, "square"), actors.Workflow[[]int, []int](typ, "collect")
		collect.Handle(func(_ *seats, run *actors.Run[seats], numbers []int) ([]int, error) {
			squares, err := actors.Parallel(run, steps, numbers, square.Call)
			return squares, errors.Join(err, run.Sleep("until it has left the memory", 3*time.Second))
		})
		cfg := patient(typ)
		cfg.EffectWorkers = steps
		cfg.Effects = []actors.Executor{square.By(func(_ context.Context, call actors.EffectCall[int]) (int, error) { return call.In * call.In, nil })}
		db := slowFlushes{openStore(t), time.Millisecond}
		p := start(t, db, cfg)
		var numbers, squares []int
		for n := range steps {
			numbers, squares = append(numbers, n), append(squares, n*n)
		}
		if _, err := collect.Ask(t.Context(), p.Runtime, typ.Ref("a"), numbers); err != nil {
			t.Fatal(err)
		}
		pass(time.Second)
		if err := p.end(); err != nil {
			t.Fatal(err)
		}
		p = start(t, db, cfg)
		if got, err := collect.Result(t.Context(), p.Runtime, typ.Ref("a")); err != nil || !slices.Equal(got, squares) {
			t.Fatalf("after a replay the run ended with %v, %v", got, err)
		}
		actor := actors.Address{Type: "survey", ID: "a"}
		if state, err := store.ReadSnapshot(t.Context(), db, actor); err != nil || state.Revision > 10 {
			t.Errorf("the run took %d turns, want at most 10; %v", state.Revision, err)
		}
		run, _, err := p.Admin().Run(t.Context(), actor, true)
		if err != nil {
			t.Fatal(err)
		}
		n := slices.IndexFunc(run.Steps, func(s runtime.RunStep) bool { return s.Name == "parallel[12]/square" })
		if n < 0 || string(run.Steps[n].Result) != "144" || run.Steps[n].EndedAt.IsZero() {
			t.Errorf("operators do not see the result of step 12, which is at %d", n)
		}
	})(t)
}

// The commit actions of one turn share the write limit. Together, those of all results would exceed it in every attempt.
func TestF16_ResultsKeepTheirOwnTurnsIfTheActorHasCommitActions(t *testing.T) {
	for _, step := range []string{"effect", "call"} {
		t.Run(step, bubble(func(t *testing.T) {
			const steps = 12
			typ := actors.Define("survey", func() seats { return seats{} })
			fetch, ask := actors.Effect[int, int](typ, "fetch"), actors.Message[int, int](typ, "ask")
			collect := actors.Workflow[int, []int](typ, "collect")
			var saved atomic.Int64
			save := action(t, typ, "save", func(context.Context, appTx, actors.Committing[int]) error {
				time.Sleep(databaseOf(t).writeLimit / 3)
				saved.Add(1)
				return nil
			})
			ask.Handle(func(_ *seats, _ *actors.Turn[seats], n int) (int, error) { return n, nil })
			collect.Handle(func(_ *seats, run *actors.Run[seats], steps int) ([]int, error) {
				numbers := make([]int, steps)
				for n := range numbers {
					numbers[n] = n
				}
				return actors.Parallel(run, steps, numbers, func(run *actors.Run[seats], n int) (int, error) {
					defer save.Stage(run.Turn, n)
					if step == "call" {
						return ask.Call(run, typ.Ref(fmt.Sprint(n)), n)
					}
					return fetch.Call(run, n)
				})
			})
			cfg := patient(typ)
			cfg.Effects = []actors.Executor{fetch.By(func(_ context.Context, call actors.EffectCall[int]) (int, error) { return call.In, nil })}
			p := start(t, slowFlushes{openStore(t), time.Millisecond}, cfg)
			if _, err := collect.Ask(t.Context(), p.Runtime, typ.Ref("a"), steps); err != nil {
				t.Fatal(err)
			}
			ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
			defer cancel()
			if _, err := collect.Result(ctx, p.Runtime, typ.Ref("a")); err != nil || saved.Load() != steps {
				t.Errorf("the run ended with %v after %d actions, want %d", err, saved.Load(), steps)
			}
		}))
	}
}

func TestW16_MessagesForABusyActorCauseNoScans(t *testing.T) {
	bubble(func(t *testing.T) {
		typ := actors.Define("family", func() seats { return seats{} })
		wait, report := actors.Message[int, int](typ, "wait"), actors.Message[int, int](typ, "report")
		released, handled := make(chan struct{}), 0
		wait.Handle(func(*seats, *actors.Turn[seats], int) (int, error) {
			<-released
			handled++
			return 0, nil
		})
		report.Handle(func(_ *seats, turn *actors.Turn[seats], _ int) (int, error) {
			wait.Send(turn, typ.Ref("parent"), 0)
			return 0, nil
		})
		db := &scanCounter{pollingStore: pollingStore{Store: openStore(t)}}
		p := start(t, db, config(typ))
		synctest.Wait()
		before := db.scans.Load()
		for child := range 20 {
			if _, err := report.Ask(t.Context(), p.Runtime, typ.Ref(fmt.Sprint(child)), 0); err != nil {
				t.Error(err)
			}
			synctest.Wait()
		}
		scans := db.scans.Load() - before
		close(released)
		synctest.Wait()
		if scans != 1 || handled != 20 {
			t.Errorf("%d scans and %d messages handled, want a scan only for the first of 20", scans, handled)
		}
	})(t)
}
