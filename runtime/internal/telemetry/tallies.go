package telemetry

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
)

// MessageDropped reports a rejection that no caller receives. It takes only the code, because the text may quote the input.
func (e *Emitter) MessageDropped(ctx context.Context, m *store.Message, code string) {
	event := messageEvent(MessageDropped, m)
	event.Outcome = code
	e.tallies.add(&event, m.ID)
	e.emitLimited(ctx, event)
}

// RunAbandoned reports that a run which an operator has cancelled has ended without a compensation, in the turn of a message.
func (e *Emitter) RunAbandoned(ctx context.Context, m *store.Message, run *store.RunChange) {
	event := Event{Kind: RunAbandoned, Type: m.Type, ActorID: m.ActorID, Operation: run.Workflow, Message: run.ID}
	e.tallies.add(&event, m.ID)
	e.Emit(ctx, event)
}

// tallyGap is how long a tally lasts after its last event.
const tallyGap = time.Hour

// Tally counts the events of one kind, actor type and operation. Times are those of the process's host.
// It has no id of an actor, because it is stored with the process's last report, which outlives the actor.
type Tally struct {
	Event     string    `json:"event"` // the name of the kind
	Type      string    `json:"type"`
	Operation string    `json:"operation"`
	Count     int       `json:"count"`
	First     time.Time `json:"first"`
	Last      time.Time `json:"last"`

	// Of the last event:
	Message string `json:"message"` // the id of the message whose turn has caused it
	Outcome string `json:"outcome,omitempty"`
}

// HasEnded reports whether the last event was an hour ago or more.
func (t Tally) HasEnded() bool { return time.Since(t.Last) >= tallyGap }

// tallies remembers the events that operators see as problems. The program's types and operations limit their number.
type tallies struct {
	mu      sync.Mutex
	byGroup map[group]Tally
}

func (all *tallies) add(e *Event, message string) {
	all.mu.Lock()
	defer all.mu.Unlock()
	now, t := time.Now(), all.byGroup[groupOf(e)]
	if t.HasEnded() { // so has the zero Tally
		t = Tally{Event: e.Kind.Name, Type: e.Type, Operation: e.Operation, First: now}
	}
	t.Count++
	t.Last, t.Message, t.Outcome = now, message, e.Outcome
	if all.byGroup == nil {
		all.byGroup = map[group]Tally{}
	}
	all.byGroup[groupOf(e)] = t
}

// Tallies returns the tallies of dropped messages and abandoned runs that have not ended, in no particular order.
func (e *Emitter) Tallies() []Tally {
	e.tallies.mu.Lock()
	defer e.tallies.mu.Unlock()
	return slices.DeleteFunc(slices.Collect(maps.Values(e.tallies.byGroup)), Tally.HasEnded)
}
