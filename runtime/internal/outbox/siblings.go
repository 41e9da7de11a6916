package outbox

import (
	"context"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/internal/tasks"
)

// The runs that one run has called are its children. If a thousand children end together, they would fill the flushes for which all other
// actors wait (W16).
const (
	// siblingsAtOnce is how many ends of effects are recorded at once for the children of one run.
	siblingsAtOnce = 4
	// siblingPauseFlushes is the pause before the next ends, in flushes, if callers use every flush. It shrinks with their share.
	siblingPauseFlushes = 12
)

// waitBehindSiblings waits until the end of an effect may be recorded. The caller calls done afterwards. The effect keeps its worker meanwhile,
// so that few results are only in memory. An effect in a queue with limits does not wait, because it occupies a slot of that queue. When ctx
// ends, there are no more pauses.
func (x *Effects) waitBehindSiblings(ctx context.Context, e *store.Effect) (done func()) {
	parent := x.Turns.Parent(actors.Address{Type: e.Type, ID: e.ActorID})
	if parent == (actors.Address{}) || e.Partition != "" {
		return func() {}
	}
	waited, leave := x.siblings.enter(parent)
	if waited {
		tasks.Sleep(ctx, time.Duration(siblingPauseFlushes*x.Writer.CallerShare()*float64(x.Writer.FlushDuration())))
	}
	return leave
}

// siblingGates let siblingsAtOnce goroutines pass for each parent, in the order of their arrival. The zero value is ready for use.
type siblingGates struct {
	mu       sync.Mutex
	byParent map[actors.Address]*gate
}

type gate struct {
	inside chan struct{} // has a value for each goroutine that has passed
	users  int           // those goroutines, and the waiting ones
}

// enter returns when the caller has passed the gate of a parent. waited reports whether the gate was full.
func (s *siblingGates) enter(parent actors.Address) (waited bool, leave func()) {
	s.mu.Lock()
	if s.byParent == nil {
		s.byParent = map[actors.Address]*gate{}
	}
	g := s.byParent[parent]
	if g == nil {
		g = &gate{inside: make(chan struct{}, siblingsAtOnce)}
		s.byParent[parent] = g
	}
	g.users++
	waited = g.users > siblingsAtOnce
	s.mu.Unlock()

	g.inside <- struct{}{}
	return waited, func() {
		<-g.inside
		s.mu.Lock()
		defer s.mu.Unlock()
		if g.users--; g.users == 0 {
			delete(s.byParent, parent)
		}
	}
}
