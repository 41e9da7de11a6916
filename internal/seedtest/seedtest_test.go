package seedtest_test

import (
	"slices"
	"testing"

	"github.com/lockstep-go/lockstep/internal/seedtest"
)

func TestOnlyAFullRunHasAllCases(t *testing.T) {
	cases := []int{1, 2, 3, 4, 5, 6, 7}
	for full, want := range map[string][]int{"": {1, 4, 7}, "1": cases} {
		t.Setenv("LOCKSTEP_TEST_FULL", full)
		if got := seedtest.Some(cases, 3); !slices.Equal(got, want) {
			t.Errorf("with LOCKSTEP_TEST_FULL=%s, the cases are %v, want %v", full, got, want)
		}
	}
}

func TestVariableReplacesTheUsualAndTheFullRounds(t *testing.T) {
	for _, c := range []struct {
		full, rounds string
		want         uint64
	}{{"", "", 3}, {"1", "", 40}, {"", "250", 250}, {"1", "2", 2}} {
		t.Setenv("LOCKSTEP_TEST_FULL", c.full)
		t.Setenv("LOCKSTEP_TEST_ROUNDS", c.rounds)
		if got := seedtest.Rounds(t, 3, 40); got != c.want {
			t.Errorf("LOCKSTEP_TEST_FULL=%s and LOCKSTEP_TEST_ROUNDS=%s make %d rounds, want %d", c.full, c.rounds, got, c.want)
		}
	}
}
