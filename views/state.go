package views

import (
	"bytes"
	"encoding/json"
	"fmt"
	"sync"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/document"
	"github.com/lockstep-go/lockstep/internal/untyped"
)

// decodedState is the state of one snapshot, with the observables that were computed from it so far. One goroutine uses it at a
// time.
type decodedState struct {
	def    *actors.Definition
	snap   actors.Snapshot
	state  any // *S
	values table[*untyped.Projection, any]
}

func decodeState(def *actors.Definition, snap actors.Snapshot) (*decodedState, error) {
	state, err := def.StateOf(snap)
	if err != nil {
		return nil, err
	}
	return &decodedState{def: def, snap: snap, state: state}, nil
}

// value returns the value of an observable, which it computes once.
func (s *decodedState) value(p *untyped.Projection) (any, error) {
	if v, ok := s.values.get(p); ok {
		return v, nil
	}
	v, err := p.Value(s.state)
	if err != nil {
		return nil, fmt.Errorf("observable %s.%s: %w", s.def.Name, p.Name, err)
	}
	s.values.add(p, v)
	return v, nil
}

// encode returns the state as JSON, to find out whether a component changed it. The rows of a live query have a digest instead.
func (s *decodedState) encode() (json.RawMessage, error) {
	if rows := s.snap.Rows; rows != nil {
		return json.Marshal(rows.Digest)
	}
	return document.Encode("state of "+s.def.Name, s.state, 64<<20)
}

// unchangedSince returns a *actors.QueryChangedState that names component if the state is no longer what it was.
func (s *decodedState) unchangedSince(before json.RawMessage, component string) error {
	if after, err := s.encode(); err != nil || !bytes.Equal(after, before) || s.snap.Rows != nil && s.snap.Rows.Modified() {
		return &actors.QueryChangedState{Type: s.def.Name, Operation: component}
	}
	return nil
}

// Limits of a stateCache.
const (
	cachedStates     = 64
	cachedStateBytes = 8 << 20 // of JSON
)

// stateCache keeps decoded states, so that the targets of one snapshot decode it once. Its user takes a state out and puts it
// back, so that two goroutines never share one.
type stateCache struct {
	mu     sync.Mutex
	states []cachedState // the oldest first
	bytes  int
}

type cachedState struct {
	actor actors.Address
	state *decodedState
}

func (c *stateCache) take(def *actors.Definition, actor actors.Address, snap actors.Snapshot) *decodedState {
	c.mu.Lock()
	defer c.mu.Unlock()
	for i, e := range c.states {
		if e.actor == actor && e.state.def == def && e.state.snap.Stamp == snap.Stamp && e.state.snap.Version == snap.Version {
			c.remove(i)
			return e.state
		}
	}
	return nil
}

func (c *stateCache) put(actor actors.Address, state *decodedState) {
	size := len(state.snap.State)
	if state.snap.State == nil || size > cachedStateBytes/2 { // a new actor's state can be different each time
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	for i := len(c.states) - 1; i >= 0; i-- {
		if c.states[i].actor == actor {
			c.remove(i)
		}
	}
	c.states = append(c.states, cachedState{actor, state})
	c.bytes += size
	for len(c.states) > cachedStates || c.bytes > cachedStateBytes {
		c.remove(0)
	}
}

func (c *stateCache) remove(i int) {
	c.bytes -= len(c.states[i].state.snap.State)
	c.states = append(c.states[:i], c.states[i+1:]...)
}
