package outbox

import (
	"sync"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/store"
)

// siblingsAtOnce is how many ends of effects are recorded at once for the runs that one run has called, its children. If a thousand children
// end together, they would otherwise fill the flushes for which all other actors wait (W16). Their parent takes only one answer in each flush.
const siblingsAtOnce = 4

// waitBehindSiblings waits until the end of an effect may be recorded. The caller calls done afterwards. The effect keeps its worker meanwhile,
// so that few results are only in memory. An effect in a queue with limits does not wait, because it occupies a slot of that queue.
func (x *Effects) waitBehindSiblings(e *store.Effect) (done func()) {
	parent := x.Turns.Parent(actors.Address{Type: e.Type, ID: e.ActorID})
	if parent == (actors.Address{}) || e.Partition != "" {
		return func() {}
	}
	return x.siblings.enter(parent)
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

func (s *siblingGates) enter(parent actors.Address) (leave func()) {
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
	s.mu.Unlock()

	g.inside <- struct{}{}
	return func() {
		<-g.inside
		s.mu.Lock()
		defer s.mu.Unlock()
		if g.users--; g.users == 0 {
			delete(s.byParent, parent)
		}
	}
}
