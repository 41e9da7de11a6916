package runtimetest

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/runtime"
)

// maxTurns is how many turns may follow from each other without time passing; this package's own tests have fewer.
var maxTurns = 5_000

// fuse stops a runtime whose actors keep each other busy, and which would otherwise never become idle. It counts the turns
// that no client requested: in a bubble those of one moment, elsewhere those of one Drain.
type fuse struct {
	stop   func()
	next   func(context.Context, runtime.Event)
	bubble bool

	mu       sync.Mutex
	at       time.Time
	turns    map[string]int // by type and operation
	total    int
	allTurns int    // turns of all kinds since the beginning
	trouble  string // what last went wrong
	blown    error
	reported bool
}

func newFuse(stop func(), next func(context.Context, runtime.Event)) *fuse {
	return &fuse{stop: stop, next: next, turns: map[string]int{}}
}

// onEvent is the runtime's Config.Events.
func (f *fuse) onEvent(ctx context.Context, e runtime.Event) {
	f.count(e)
	if f.next != nil {
		f.next(ctx, e)
	}
}

func (f *fuse) count(e runtime.Event) {
	f.mu.Lock()
	defer f.mu.Unlock()
	switch e.Name {
	case runtime.ActivationFailed, runtime.RunIncompatible, runtime.ActivationLost, runtime.PassFailed, runtime.FlushFailed, runtime.SupervisorRestart,
		runtime.EffectUnrecorded:
		f.trouble = strings.TrimSpace(fmt.Sprintf("%s %s%s %s", e.Name, e.Type, e.Part, e.ErrorKind))
		return
	case runtime.RunDiverged:
		f.blown = fmt.Errorf("a workflow of %s/%s did something else when its code was executed again: it must depend on nothing but the state, its steps and what it records", e.Type, e.ActorID)
		return
	case runtime.TurnCompleted, runtime.TurnRejected, runtime.TurnRetried, runtime.TurnFailed:
	default:
		return
	}
	f.allTurns++
	if e.Origin == "client" {
		return
	}
	if now := time.Now(); f.bubble && !now.Equal(f.at) {
		f.at = now
		f.clear()
	}
	f.turns[e.Type+"."+e.Operation]++
	if f.total++; f.total == maxTurns {
		f.blown = fmt.Errorf("%d turns followed from each other and no time passed, so the runtime was stopped: the actors keep each other busy\n\tmost turns: %s", maxTurns, f.busiestOperations())
		f.stop()
	}
}

func (f *fuse) clear() {
	clear(f.turns)
	f.total = 0
}

// begin resets the count.
func (f *fuse) begin() {
	f.mu.Lock()
	f.clear()
	f.mu.Unlock()
}

// progress is how many turns there were so far.
func (f *fuse) progress() int {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.allTurns
}

// reportError returns the error that must fail the test, or nil, and marks it as reported.
func (f *fuse) reportError() error {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.reported = f.reported || f.blown != nil
	return f.blown
}

// unreportedError returns the error that must fail the test, unless it was already reported.
func (f *fuse) unreportedError() error {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.reported {
		return nil
	}
	return f.blown
}

// busiestOperations names the operations with the most turns.
func (f *fuse) busiestOperations() string {
	names := slices.SortedFunc(maps.Keys(f.turns), func(a, b string) int {
		return cmp.Or(f.turns[b]-f.turns[a], cmp.Compare(a, b))
	})
	var text []string
	for _, name := range names[:min(len(names), 5)] {
		text = append(text, fmt.Sprintf("%s %d", name, f.turns[name]))
	}
	return strings.Join(text, ", ")
}

// diagnostics returns the last failure and the busiest operations, one line each, to explain why the runtime is not idle.
func (f *fuse) diagnostics() (text string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.trouble != "" {
		text += "\n\tlast trouble: " + f.trouble
	}
	if len(f.turns) > 0 {
		text += "\n\tmost turns: " + f.busiestOperations()
	}
	return text
}
