package sitetest

import (
	"log"
	"os"
	"slices"
	"sync"
	"testing"
)

// runningTests are the tests that get the log. The program has one log, so each of them also gets the lines of those that run beside it.
var runningTests testLog

type testLog struct {
	mu    sync.Mutex
	tests []*testing.T
}

// logToTest sends the log to a test until it ends. Only a test that fails prints it.
func logToTest(t *testing.T) {
	log.SetOutput(&runningTests)
	runningTests.mu.Lock()
	defer runningTests.mu.Unlock()
	if slices.Contains(runningTests.tests, t) {
		return
	}
	runningTests.tests = append(runningTests.tests, t)
	t.Cleanup(func() {
		runningTests.mu.Lock()
		defer runningTests.mu.Unlock()
		runningTests.tests = slices.DeleteFunc(runningTests.tests, func(other *testing.T) bool { return other == t })
	})
}

func (l *testLog) Write(line []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if len(l.tests) == 0 {
		return os.Stderr.Write(line)
	}
	for _, t := range l.tests {
		_, _ = t.Output().Write(line) // it does not fail
	}
	return len(line), nil
}
