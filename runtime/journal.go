package runtime

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/internal/journal"
)

// MaxJournalRevisions is the largest Journal.Revisions.
const MaxJournalRevisions = 1000

// Journal makes each turn of an actor type record how it changed the state, in the transaction of its commit. Operators then see the state
// after each message: see Admin.StateAt. Fields with the tag lockstep:"hidden" are not recorded.
//
// Earlier states are not available beyond a gap: a change of more than 64 KiB, a migration, or a commit of a build without the journal.
// Destroying an actor deletes its journal. A journal costs each turn a comparison of two states, an insert and a delete. It also records the names
// of the effects, messages and reminders that the turn started. Reports of effects that follow each other share one entry.
type Journal struct {
	// Revisions is how many messages the journal of an actor reaches back, including reports of effects and those that changed nothing:
	// 200 if zero, at most MaxJournalRevisions.
	Revisions int
	// Age is how long a change can be read: 7 days if zero. The next pass of retention deletes it.
	Age time.Duration
}

// checkJournals returns the mistakes in Config.Journal.
func (rt *Runtime) checkJournals() error {
	var problems []error
	for typ, j := range rt.cfg.Journal {
		if rt.program.Types[typ] == nil {
			problems = append(problems, fmt.Errorf("Journal names actor type %q, which is not in Types and has no rule", typ))
		}
		if j.Revisions < 0 || j.Revisions > MaxJournalRevisions {
			problems = append(problems, fmt.Errorf("Journal of %q has %d Revisions, must be 1 to %d", typ, j.Revisions, MaxJournalRevisions))
		}
		if j.Age < 0 {
			problems = append(problems, fmt.Errorf("Journal of %q has the Age %v, must be positive", typ, j.Age))
		}
	}
	return errors.Join(problems...)
}

func (c *Config) journalLimits() map[string]journal.Limits {
	limits := map[string]journal.Limits{}
	for typ, j := range c.Journal {
		limits[typ] = journal.Limits{Revisions: cmp.Or(j.Revisions, 200), Age: cmp.Or(j.Age, 7*24*time.Hour)}
	}
	return limits
}

// Revision is a committed state of an actor.
type Revision struct {
	Number int64           `json:"revision"` // sequence of the message that committed it; 0 for the fresh state
	State  json.RawMessage `json:"state"`    // in this build's version, without hidden fields; nil if this build cannot migrate it

	// What the journal has about the message that was asked for:
	Recorded bool          `json:"recorded"` // the message committed this revision, and Changes are known
	Changes  []StateChange `json:"changes,omitempty"`
	Started  []StartedWork `json:"started,omitempty"` // at most 20
}

// StateChange is a value that a turn has added, removed or replaced.
type StateChange struct {
	Path string          `json:"path"` // like lines.2.qty
	Old  json.RawMessage `json:"old,omitempty"`
	New  json.RawMessage `json:"new,omitempty"`
}

// StartedWork is something that a turn has started.
type StartedWork struct {
	Kind    string `json:"kind"` // "effect", "message" or "reminder"
	Name    string `json:"name"`
	ID      string `json:"id,omitempty"`   // of an effect or a message
	Type    string `json:"type,omitempty"` // of the actor that gets a message
	ActorID string `json:"actor_id,omitempty"`
}

// StateAt returns the state of an actor after the message with a sequence, or its newest state if sequence is 0. It reports false if the
// actor has no state, or if its Journal does not reach back that far.
func (a Admin) StateAt(ctx context.Context, actor actors.Address, sequence int64) (r Revision, found bool, err error) {
	if err := a.mayRead(ctx, "inspect", "instance", actor); err != nil {
		return r, false, err
	}
	if sequence < 0 {
		return r, false, &OutOfRange{"revision", fmt.Sprint(sequence), "at least 0"}
	}
	newest, err := store.ReadSnapshot(ctx, a.rt.store, actor)
	if err != nil || newest.State == nil {
		return r, false, err
	}
	past, found, err := a.rewind(ctx, newest, cmp.Or(sequence, newest.Revision))
	if !found {
		return r, false, err
	}
	r = Revision{Number: past.Revision, State: a.rt.program.VisibleState(actor.Type, newest.Version, past.State), Recorded: past.Before != nil}
	if r.Recorded { // the stored edits may have fields that were hidden later, so the visible states are compared
		for _, e := range journal.Compare(a.rt.program.VisibleState(actor.Type, newest.Version, past.Before), r.State) {
			r.Changes = append(r.Changes, StateChange{strings.Join(e.Path, "."), e.Old, e.New})
		}
	}
	for _, s := range past.Entry.Started {
		r.Started = append(r.Started, StartedWork(s))
	}
	return r, true, nil
}

func (a Admin) rewind(ctx context.Context, newest actors.Snapshot, sequence int64) (past journal.Past, found bool, err error) {
	entries, err := a.rt.store.Journal(ctx, newest.Instance, sequence, newest.Revision)
	if err != nil {
		return past, false, err
	}
	if len(entries) == 0 {
		return journal.Past{Revision: newest.Revision, State: newest.State}, sequence >= newest.Revision, nil
	}
	now, err := a.rt.store.Now(ctx)
	if err != nil {
		return past, false, err
	}
	past, found = journal.Rewind(newest, entries, sequence, now)
	return past, found, nil
}
