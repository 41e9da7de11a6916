// Package seedtest chooses the seeds and the sizes of random tests, and the slow tests that an ordinary run leaves out.
//
//	random := rand.New(rand.NewPCG(seedtest.Seed(t), 0))
//
// An ordinary run always has the same seed, so that a change fails only for its own faults. With LOCKSTEP_TEST_FULL=1, each
// test draws another seed and searches new cases. LOCKSTEP_TEST_SEED repeats such a run.
package seedtest

import (
	"flag"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"testing"
)

// limit keeps a seed exact in JavaScript's arithmetic on 32 bits, also after a test has added the number of its round.
const limit = 1 << 30

// Seed returns the seed of a test, from 1 to 2³⁰, and logs how to repeat it. A test with several rounds counts up from it.
func Seed(t testing.TB) uint64 {
	t.Helper()
	seed := uint64(1)
	if text := os.Getenv("LOCKSTEP_TEST_SEED"); text != "" {
		var err error
		if seed, err = strconv.ParseUint(text, 10, 64); err != nil || seed < 1 || seed > limit {
			t.Fatalf("LOCKSTEP_TEST_SEED must be a number from 1 to %d, and is %q", limit, text)
		}
	} else if isFull() {
		seed += rand.Uint64N(limit)
	}
	t.Logf("LOCKSTEP_TEST_SEED=%d", seed)
	return seed
}

// Rounds returns the number of a test's rounds: LOCKSTEP_TEST_ROUNDS if that is set, full if LOCKSTEP_TEST_FULL is 1, and otherwise usual.
func Rounds(t testing.TB, usual, full uint64) uint64 {
	t.Helper()
	text := os.Getenv("LOCKSTEP_TEST_ROUNDS")
	if text == "" && isFull() {
		return full
	} else if text == "" {
		return usual
	}
	rounds, err := strconv.ParseUint(text, 10, 64)
	if err != nil || rounds < 1 || rounds > limit {
		t.Fatalf("LOCKSTEP_TEST_ROUNDS must be a number from 1 to %d, and is %q", limit, text)
	}
	return rounds
}

// Some returns the first case and each nth after it, or all cases if LOCKSTEP_TEST_FULL is 1. It is for cases that are slow and alike.
func Some[T any](cases []T, n int) []T {
	if isFull() {
		return cases
	}
	var some []T
	for chunk := range slices.Chunk(cases, n) {
		some = append(some, chunk[0])
	}
	return some
}

// Slow skips a test for which CI has no time. The test runs if LOCKSTEP_TEST_FULL is 1, or if the flag -run has selected it.
func Slow(t testing.TB) {
	t.Helper()
	if !isFull() && flag.Lookup("test.run").Value.String() == "" {
		t.Skip("slow: select it with -run, or set LOCKSTEP_TEST_FULL=1")
	}
}

func isFull() bool { return os.Getenv("LOCKSTEP_TEST_FULL") == "1" }
