package runtimetest_test

import (
	"fmt"
	goruntime "runtime"
	"slices"
	"strings"
	"testing"
)

// failing is a test that is expected to fail, and records its failure messages.
type failing struct {
	testing.TB
	messages []string
	cleanup  []func()
}

func (f *failing) Cleanup(do func()) { f.cleanup = append(f.cleanup, do) }
func (f *failing) Helper()           {}
func (f *failing) Error(args ...any) { f.messages = append(f.messages, fmt.Sprint(args...)) }
func (f *failing) Errorf(format string, args ...any) {
	f.messages = append(f.messages, fmt.Sprintf(format, args...))
}

func (f *failing) Fatal(args ...any) {
	f.Error(args...)
	goruntime.Goexit()
}

func (f *failing) Fatalf(format string, args ...any) {
	f.Errorf(format, args...)
	goruntime.Goexit()
}

// end runs the cleanup functions.
func (f *failing) end() {
	for _, do := range slices.Backward(f.cleanup) {
		do()
	}
}

// fails checks that do, or one of its cleanups, fails the test with a message that contains words.
func fails(t *testing.T, words string, do func(t testing.TB)) {
	t.Helper()
	f := &failing{TB: t}
	done := make(chan struct{})
	go func() {
		defer close(done)
		defer f.end()
		do(f)
	}()
	<-done
	if text := strings.Join(f.messages, "\n"); !strings.Contains(text, words) {
		t.Errorf("the failure is %q, want %q", text, words)
	}
}
