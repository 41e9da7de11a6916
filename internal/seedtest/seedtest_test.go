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

func TestVariableReplacesTheUsualRounds(t *testing.T) {
	for text, want := range map[string]uint64{"": 3, "250": 250} {
		t.Setenv("LOCKSTEP_TEST_ROUNDS", text)
		if got := seedtest.Rounds(t, 3); got != want {
			t.Errorf("LOCKSTEP_TEST_ROUNDS=%s makes %d rounds, want %d", text, got, want)
		}
	}
}
