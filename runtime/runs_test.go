package runtime_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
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

func TestW16_ManyCallsOfOneTurnAreSpreadOverTime(t *testing.T) {
	bubble(func(t *testing.T) {
		typ := actors.Define("family", func() seats { return seats{} })
		clock, parent := actors.Message[int, time.Time](typ, "clock"), actors.Workflow[int, []time.Time](typ, "parent")
		clock.Handle(func(_ *seats, turn *actors.Turn[seats], _ int) (time.Time, error) { return turn.Now(), nil })
		parent.Handle(func(_ *seats, run *actors.Run[seats], n int) ([]time.Time, error) {
			return actors.Parallel(run, n, slices.Repeat([]string{"child"}, n), func(run *actors.Run[seats], id string) (time.Time, error) {
				return clock.Call(run, typ.Ref(id), 0)
			})
		})
		p := start(t, openStore(t), config(typ))
		if _, err := parent.Ask(t.Context(), p.Runtime, typ.Ref("parent"), 66); err != nil {
			t.Fatal(err)
		}
		began, err := parent.Result(t.Context(), p.Runtime, typ.Ref("parent"))
		if err != nil {
			t.Fatal(err)
		}
		if few, all := began[15].Sub(began[0]), began[65].Sub(began[0]); few != 0 || all != 50*time.Millisecond {
			t.Errorf("16 calls began within %v and all within %v, want 0s and 50ms", few, all)
		}
	})(t)
}
