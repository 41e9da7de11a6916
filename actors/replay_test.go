package actors

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/internal/untyped"
)

// stages are the places at which a run of defineStages waits. Approval and pause are waits, the others are effects.
var stages = []string{"reserve", "approval", "charge", "pause", "ship"}

// defineStages returns a build whose workflow goes through these stages.
func defineStages(stages ...string) *Type[booking] {
	return defineBookings(func(b *bookings, state *booking, run *Run[booking]) (err error) {
		for _, stage := range stages {
			switch stage {
			case "approval":
				_, err = run.AwaitWithTimeout(stage, time.Hour, func() bool { return state.Approved })
			case "consent": // the same without a timeout
				err = run.Await(stage, func() bool { return state.Approved })
			case "pause":
				err = run.Sleep(stage, time.Hour)
			default:
				err = b.call(run, stage)
			}
			if err != nil {
				return err
			}
		}
		return nil
	}).Type
}

// pass ends the stages at which the run waits, one after the other.
func (s *simulation) pass(stages ...string) {
	s.t.Helper()
	for _, stage := range stages {
		switch stage {
		case "approval", "consent":
			s.mustTurn("approve", None{})
		case "pause":
			s.fire()
		default:
			s.wantEffects(stage)
			s.finish(stage, 1, nil)
		}
	}
}

// A run continues if the new step comes after its current step, or directly before its current wait. Otherwise it stays with the old build.
func TestW1_AddedStepStopsOnlyRunsThatHavePassedIt(t *testing.T) {
	for at, stage := range stages {
		for added := range len(stages) + 1 {
			t.Run(fmt.Sprintf("waits for %s, step added at %d", stage, added), func(t *testing.T) {
				s := simulate(t, defineStages(stages...))
				s.evict = func() bool { return true }
				s.mustTurn("book", None{})
				s.pass(stages[:at]...)
				changed := slices.Insert(slices.Clone(stages), added, "check")
				err := s.deploy("new", defineStages(changed...))

				left := changed[at:]
				if isWait := stage == "approval" || stage == "pause"; added < at || added == at && !isWait {
					left = stages[at:]
					if incompatible, ok := errors.AsType[*IncompatibleRun](err); !ok || !slices.Contains(incompatible.Missing, stages[added]) {
						t.Fatalf("got %v, want an error that names %s", err, stages[added])
					}
				} else if err != nil {
					t.Fatal(err)
				}
				s.mustTurn("touch", None{}) // a new step begins with the actor's next turn
				s.pass(left...)
				if s.ended == nil || s.ended.Err != nil || len(s.timers) > 0 {
					t.Errorf("the run ended as %+v, and left %d timers", s.ended, len(s.timers))
				}
			})
		}
	}
}

func TestF9_RunIsNotSetBackBeforeAWaitThatHasEnded(t *testing.T) {
	s := simulate(t, defineStages("consent", "pause"))
	s.mustTurn("book", None{})
	s.pass("consent")
	err := s.deploy("new", defineStages("check", "consent", "pause"))
	if incompatible, ok := errors.AsType[*IncompatibleRun](err); !ok || !slices.Equal(incompatible.Missing, []string{"consent"}) {
		t.Errorf("got %v, want an error that names the wait", err)
	}
	if err := s.deploy("newer", defineStages("pause")); err != nil {
		t.Errorf("a build without that wait: %v", err)
	}
}

func TestF21_StepOfANewBuildDoesNotBeginInTheTurnThatCancels(t *testing.T) {
	s := simulate(t, defineStages("approval"))
	s.mustTurn("book", None{})
	if err := s.deploy("new", defineStages("charge", "approval")); err != nil {
		t.Fatal(err)
	}
	s.mustTurn("cancel", None{})
	s.wantEffects()
	if s.ended == nil || !errors.Is(s.ended.Err, ErrCancelled) || len(s.timers) > 0 {
		t.Errorf("the run ended as %+v, and left %d timers", s.ended, len(s.timers))
	}
}

func TestW2_RenamedStepIsNotRepeated(t *testing.T) {
	for _, passed := range []int{2, 3, 4} { // the charge is in progress, has just ended, or is further back
		s := simulate(t, defineStages(stages...))
		s.mustTurn("book", None{})
		s.pass(stages[:passed]...)
		err := s.deploy("new", defineStages("reserve", "approval", "pay", "pause", "ship"))
		if incompatible, ok := errors.AsType[*IncompatibleRun](err); !ok || !slices.Contains(incompatible.Missing, "charge") {
			t.Errorf("after %d stages: %v, want an error that names the charge", passed, err)
		}
		s.pass(stages[passed:]...)
	}
}

func TestW3_ChangedTextsStopNoRun(t *testing.T) {
	type order struct {
		Status string `json:"status"`
	}
	define := func(status string) *Type[order] {
		typ := Define("order", func() order { return order{} })
		send := Effect[int, None](typ, "send")
		Workflow[None, None](typ, "place").Handle(func(o *order, run *Run[order], _ None) (None, error) {
			for n := range 3 {
				o.Status = fmt.Sprint(status, n)
				if _, err := send.Call(run, n); err != nil {
					return None{}, err
				}
			}
			return None{}, nil
		})
		return typ
	}
	s := simulate(t, define("sending "))
	s.mustTurn("place", None{})
	for build, status := range []string{"sending ", "on its way "} {
		if err := s.deploy(fmt.Sprint(build), define(status)); err != nil {
			t.Fatal(err)
		}
		s.finish("send", None{}, nil)
	}
	s.finish("send", None{}, nil)
	if s.ended == nil || string(s.doc) != `{"status":"on its way 2"}` {
		t.Errorf("the run ended as %+v with the state %s", s.ended, s.doc)
	}
}

func TestF6_OtherWaitInTheSameBuildHasDiverged(t *testing.T) {
	name := "approval"
	b := defineBookings(func(_ *bookings, state *booking, run *Run[booking]) error {
		return run.Await(name, func() bool { return state.Approved })
	})
	s := simulate(t, b.Type)
	s.mustTurn("book", None{})
	name = "consent"
	run, diverged, err := s.def.Replay(untyped.Execution{Context: t.Context(), Build: s.build}, s.load(s.doc), s.history)
	if err != nil || !diverged {
		t.Fatalf("diverged: %t, %v", diverged, err)
	}
	run.Stop()
}

func TestF11_RunKeepsItsVersionAndNewRunsUseTheHighest(t *testing.T) {
	first := func(b *bookings, _ *booking, run *Run[booking]) error {
		return errors.Join(b.call(run, "reserve"), b.call(run, "charge"))
	}
	s := simulate(t, defineBookings(first).Type)
	s.mustTurn("book", None{})
	b := defineBookings(first)
	b.book.HandleVersion(2, func(_ *booking, run *Run[booking], _ None) (None, error) { return None{}, b.call(run, "pay") })
	if err := s.deploy("new", b); err != nil {
		t.Fatal(err)
	}
	s.pass("reserve", "charge")
	s.mustTurn("book", None{})
	s.wantEffects("pay")
}

func TestRecordOfANewBuildKeepsItsValue(t *testing.T) {
	s := simulate(t, defineStages("reserve", "charge"))
	s.evict = func() bool { return true }
	s.mustTurn("book", None{})
	calls := 0
	err := s.deploy("new", defineBookings(func(b *bookings, _ *booking, run *Run[booking]) error {
		key := Record(run, "key", func() int { calls++; return calls })
		if err := b.call(run, "reserve"); err != nil {
			return err
		}
		_, err := b.effects["charge"].Call(run, key)
		return err
	}))
	if err != nil {
		t.Fatal(err)
	}
	s.pass("reserve", "charge")
	if calls != 1 {
		t.Errorf("the value was made %d times, want once", calls)
	}
}

func TestReplayMigratesTheStatesInTheHistory(t *testing.T) {
	type renamed struct {
		Accepted bool `json:"accepted"`
	}
	s := simulate(t, defineStages("approval", "charge"))
	s.evict = func() bool { return true }
	s.mustTurn("book", None{})
	s.pass("approval")

	typ := Define("booking", func() renamed { return renamed{} })
	typ.Migrate(1, func(doc json.RawMessage) (json.RawMessage, error) {
		return json.RawMessage(strings.Replace(string(doc), "approved", "accepted", 1)), nil
	})
	charge := Effect[int, int](typ, "charge")
	Workflow[None, None](typ, "book").Handle(func(state *renamed, run *Run[renamed], _ None) (None, error) {
		if _, err := run.AwaitWithTimeout("approval", time.Hour, func() bool { return state.Accepted }); err != nil {
			return None{}, err
		}
		_, err := charge.Call(run, 0)
		return None{}, err
	})
	if err := s.deploy("new", typ); err != nil {
		t.Fatal(err)
	}
	s.pass("charge")
	if s.ended == nil || s.ended.Err != nil {
		t.Errorf("the run ended as %+v", s.ended)
	}
}

// A build continues a run of another one if its code requests the steps that have begun. The same build must also request them with the same
// arguments.
func TestF9_F10_F11_BuildsThatContinueARun(t *testing.T) {
	type form struct {
		Note string `json:"note"`
	}
	define := func(version int, f func(run *Run[form], charge *EffectType[form, int, string]) error) *Type[form] {
		typ := Define("form", func() form { return form{} })
		charge := Effect[int, string](typ, "charge")
		Workflow[None, None](typ, "pay").HandleVersion(version, func(_ *form, run *Run[form], _ None) (None, error) { return None{}, f(run, charge) })
		return typ
	}
	pay := func(cents int) func(*Run[form], *EffectType[form, int, string]) error {
		return func(run *Run[form], charge *EffectType[form, int, string]) error {
			_, err := charge.Call(run, cents)
			return err
		}
	}
	s := simulate(t, define(1, pay(5)))
	if err := s.turn("pay", None{}); err != nil {
		t.Fatal(err)
	}
	for _, test := range []struct {
		name, build string
		typ         *Type[form]
		want        string // in the error
	}{
		{"the same code", "b", define(1, pay(5)), ""},
		{"other arguments in another build", "c", define(1, pay(6)), ""},
		{"other arguments in the same build", "b", define(1, pay(6)), "step charge has other arguments"},
		{"another step is next", "c", define(1, func(run *Run[form], _ *EffectType[form, int, string]) error {
			return run.Sleep("pause", time.Hour)
		}), "does not reach charge"},
		{"nothing to wait for", "c", define(1, func(*Run[form], *EffectType[form, int, string]) error { return nil }), "ends where the run waits"},
		{"another version", "c", define(2, pay(5)), "does not have version 1"},
	} {
		t.Run(test.name, func(t *testing.T) {
			state, err := test.typ.Definition().Load(1, s.doc)
			if err != nil {
				t.Fatal(err)
			}
			a, _, err := test.typ.Definition().Replay(untyped.Execution{Context: t.Context(), Build: test.build}, state, s.history)
			if a != nil {
				a.Stop()
			}
			if test.want == "" && err != nil || test.want != "" && (err == nil || !strings.Contains(err.Error(), test.want)) {
				t.Errorf("got %v, want %q", err, test.want)
			}
		})
	}
}

func TestStepIDsAreTheSameInEveryBuild(t *testing.T) {
	const want = "01a2acc0-3d56-8cb6-b1c1-23545dc05150"
	if got := untyped.StepID("01a2acc0-3d56-7bf2-9a91-65e6872f8af4", nil, "charge"); got != want {
		t.Errorf("got %s, want %s: stored runs would not recognize the results of their steps", got, want)
	}
}
