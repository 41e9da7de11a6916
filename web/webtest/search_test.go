package webtest_test

import (
	"errors"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
)

// search plays the usual or the full number of random schedules. It fails the test at the first one that fails, and prints a short form of it.
func search(t *testing.T, usual, full uint64, draw func(*rand.Rand) schedule, play func(schedule) error) {
	t.Helper()
	if testing.Short() {
		usual = 10
	}
	seed := seedtest.Seed(t)
	for round := range seedtest.Rounds(t, usual, full) {
		s := draw(rand.New(rand.NewPCG(seed, round)))
		if err := play(s); err != nil {
			s, err = shrink(s, err, play)
			t.Fatalf("round %d: %v\nafter\n%v", round, err, s)
		}
	}
}

// shrink removes steps from a schedule that has failed with err, as long as it still fails, for up to ten seconds. It returns the
// remaining steps and their error.
func shrink(s schedule, err error, play func(schedule) error) (schedule, error) {
	end := time.Now().Add(10 * time.Second)
	for i := 0; i < len(s) && time.Now().Before(end); {
		shorter := slices.Concat(s[:i], s[i+1:])
		if failure := play(shorter); failure != nil {
			s, err, i = shorter, failure, 0
		} else {
			i++
		}
	}
	return s, err
}

func TestShrinkKeepsOnlyTheStepsThatAFailureNeeds(t *testing.T) {
	play := func(s schedule) error {
		if slices.Contains(s, "cut 0") && slices.Contains(s, "kill") {
			return errors.New(s.String())
		}
		return nil
	}
	long := schedule{"wait 1", "cut 0", "restart", "kill", "wait 2"}
	if s, err := shrink(long, play(long), play); s.String() != "cut 0\nkill\n" || err.Error() != s.String() {
		t.Errorf("the steps are %q, and the error is %q", s, err)
	}
}

func oneOf[T any](r *rand.Rand, from ...T) T { return from[r.IntN(len(from))] }

// someOf returns up to most different elements, in random order.
func someOf(r *rand.Rand, most int, from ...string) (some []string) {
	for _, i := range r.Perm(len(from))[:between(r, 0, most)] {
		some = append(some, from[i])
	}
	return some
}

// between returns a number from least to most.
func between(r *rand.Rand, least, most int) int { return least + r.IntN(most-least+1) }
