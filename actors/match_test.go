package actors

import (
	"errors"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/internal/untyped"
)

// defineCharges returns a build whose workflow has these steps: "approval", "sleep" for a wait with the name of the effect, the amount of a charge, or
// "start" and amounts that are charged at the same time. It adds each result to got, by the amount.
func defineCharges(got map[int]int, steps ...string) *Type[booking] {
	return defineBookings(func(b *bookings, state *booking, run *Run[booking]) (err error) {
		for _, step := range steps {
			words := strings.Fields(step)
			switch words[0] {
			case "approval":
				err = run.Await(step, func() bool { return state.Approved })
			case "sleep":
				err = run.Sleep("charge", time.Hour)
			case "start":
				var futures []*Future[int]
				for _, word := range words[1:] {
					futures = append(futures, b.effects["charge"].Start(run, number(word)))
				}
				for n, f := range futures {
					got[number(words[n+1])], err = f.Get()
				}
			default:
				got[number(step)], err = b.effects["charge"].Call(run, number(step))
			}
			if err != nil {
				return err
			}
		}
		return nil
	}).Type
}

func number(word string) int {
	n, _ := strconv.Atoi(word) // the tests write only numbers here
	return n
}

// chargeFor ends the charge of an amount, with ten times the amount as its result.
func (s *simulation) chargeFor(amount int) {
	s.t.Helper()
	for id, e := range s.effects {
		if string(e.Arguments) == strconv.Itoa(amount) {
			s.end(id, 10*amount, nil)
			return
		}
	}
	s.t.Fatalf("no charge of %d is in progress", amount)
}

func TestF10_CallGetsNoResultOfOtherArguments(t *testing.T) {
	for _, test := range []struct {
		name, before, after string
		ended               []int
		stopsAt             string // "" if the run continues
	}{
		{"inserted", "1,approval", "2,1,approval", []int{1}, "charge"},
		{"removed", "1,2,approval", "2,approval", []int{1, 2}, "charge"},
		{"one of two changed", "1,2,approval", "1,3,approval", []int{1, 2}, "charge#2"},
		{"swapped", "1,2,approval", "2,1,approval", []int{1, 2}, ""},
		{"swapped while one is in progress", "1,2", "2,1", []int{1}, "charge"},
		{"swapped before one in progress", "1,2,3", "2,1,3", []int{1, 2}, ""},
		{"futures swapped", "start 1 2,approval", "start 2 1,approval", []int{2, 1}, ""},
		{"futures swapped before a later call", "start 1 2,3", "start 2 1,3", []int{1, 2}, ""},
		{"futures swapped around one in progress", "start 1 2 3", "start 3 2 1", []int{1, 3}, "charge#3"},
		{"a wait in place of the call", "1,approval", "sleep,approval", []int{1}, "charge"},
		{"a call in place of the wait", "sleep", "1", nil, "charge"},
	} {
		t.Run(test.name, func(t *testing.T) {
			s := simulate(t, defineCharges(map[int]int{}, strings.Split(test.before, ",")...))
			s.mustTurn("book", None{})
			for _, amount := range test.ended {
				s.chargeFor(amount)
			}
			got := map[int]int{}
			err := s.deploy("new", defineCharges(got, strings.Split(test.after, ",")...))
			if test.stopsAt != "" {
				e, ok := errors.AsType[*IncompatibleRun](err)
				if !ok || e.Changed != test.stopsAt && !slices.Contains(e.Missing, test.stopsAt) {
					t.Errorf("got %v, want an error that names %s", err, test.stopsAt)
				}
				return
			}
			if err != nil {
				t.Fatal(err)
			}
			for _, amount := range test.ended {
				if got[amount] != 10*amount {
					t.Errorf("the charge of %d has the result %d", amount, got[amount])
				}
			}
		})
	}
}

func TestF10_CallInsertedBeforeOneInProgressFailsTheTurnOfTheResult(t *testing.T) {
	s := simulate(t, defineCharges(map[int]int{}, "1"))
	s.mustTurn("book", None{})
	if err := s.deploy("new", defineCharges(map[int]int{}, "2", "1")); err != nil || !slices.Equal(s.run.ChangedSteps(), []string{"charge"}) {
		t.Fatalf("got %v, want a run that lists the charge", err)
	}
	for id := range s.effects {
		err := s.turn(untyped.OpDone, untyped.Outcome{EffectID: id, Result: []byte("10")})
		if e, ok := errors.AsType[*IncompatibleRun](err); !ok || e.Changed != "charge" {
			t.Errorf("got %v, want an error that names the charge", err)
		}
	}
	if len(s.history) != 1 || len(s.effects) != 1 {
		t.Errorf("the run has %d turns and %d effects, want one each", len(s.history), len(s.effects))
	}
}

func TestF6_OtherOrderInTheSameBuildHasDiverged(t *testing.T) {
	amounts := []int{1, 2}
	s := simulate(t, defineBookings(func(b *bookings, state *booking, run *Run[booking]) error {
		for _, amount := range amounts {
			b.effects["charge"].Start(run, amount)
		}
		return run.Await("approval", func() bool { return state.Approved })
	}).Type)
	s.mustTurn("book", None{})
	s.chargeFor(1)
	s.chargeFor(2)
	slices.Reverse(amounts)
	run, diverged, err := s.def.Replay(untyped.Execution{Context: t.Context(), Build: s.build}, s.load(s.doc), s.history)
	if err != nil || !diverged {
		t.Fatalf("diverged: %t, %v", diverged, err)
	}
	run.Stop()
}

func TestF8_IDThatEndsLikeACountIsAnotherStep(t *testing.T) {
	others := Define("other", func() booking { return booking{} })
	add := Message[int, int](others, "add")
	for _, ids := range [][]string{{"a", "a", "a#2"}, {"a#2", "a", "a"}} {
		s := simulate(t, defineBookings(func(_ *bookings, _ *booking, run *Run[booking]) error {
			for _, id := range ids {
				if _, err := add.Call(run, others.Ref(id), 1); err != nil {
					return err
				}
			}
			return nil
		}).Type)
		s.mustTurn("book", None{})
		calls := 0
		for ; s.ended == nil; calls++ {
			s.end(s.run.(*run).unfinishedSteps()[0].id, 1, nil)
		}
		if calls != len(ids) {
			t.Errorf("%q: %d messages were sent", ids, calls)
		}
	}
}
