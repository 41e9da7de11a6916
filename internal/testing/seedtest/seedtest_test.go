package seedtest_test

import (
	"flag"
	"slices"
	"testing"

	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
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

func TestSlowTestRunsOnlyInAFullRunOrByItsName(t *testing.T) {
	pattern := flag.Lookup("test.run").Value
	defer func(old string) { _ = pattern.Set(old) }(pattern.String())
	for _, c := range []struct {
		full, run string
		want      bool
	}{{"", "", false}, {"1", "", true}, {"", "Slow", true}} {
		t.Setenv("LOCKSTEP_TEST_FULL", c.full)
		if err := pattern.Set(c.run); err != nil {
			t.Fatal(err)
		}
		hasRun := false
		t.Run("slow", func(t *testing.T) {
			seedtest.Slow(t)
			hasRun = true
		})
		if hasRun != c.want {
			t.Errorf("with LOCKSTEP_TEST_FULL=%s and -run=%s, the test has run: %t", c.full, c.run, hasRun)
		}
	}
}
