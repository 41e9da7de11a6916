// Package journal records how turns change the state of an actor, and computes earlier states from that (O11).
//
// An entry has the old values of what its turn changed. An earlier state is computed backwards from the newest one, so the oldest entries can
// be deleted at any time, and no entry is a full copy.
package journal

import (
	"cmp"
	"encoding/json"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/document"
	"github.com/lockstep-go/lockstep/internal/store"
)

const (
	// MaxEntryBytes limits an entry. A larger change is recorded as a gap.
	MaxEntryBytes = 64 << 10
	// maxStarted limits how many effects, messages and reminders an entry names.
	maxStarted = 20
)

// Limits say how much of an actor's journal is kept.
type Limits struct {
	Revisions int
	Age       time.Duration
}

// Entry is what the journal has about one turn.
type Entry struct {
	Previous int64     `json:"previous"`       // the revision before; it shows if a build without a journal has committed in between
	Gap      bool      `json:"gap,omitzero"`   // the change was too large, or the state was migrated
	Since    int64     `json:"since,omitzero"` // the first revision of those that the entry includes besides its own, or 0
	Edits    []Edit    `json:"edits,omitempty"`
	Started  []Started `json:"started,omitempty"`
}

// Started is an effect, a message or a reminder that a turn has started.
type Started struct {
	Kind    string `json:"kind"`
	Name    string `json:"name"`
	ID      string `json:"id,omitempty"`
	Type    string `json:"type,omitempty"`
	ActorID string `json:"actor_id,omitempty"`
}

// Recorder makes the entries of one actor in memory. One goroutine at a time may use it.
type Recorder struct {
	limits Limits
	shape  document.Shape

	// States without their hidden fields:
	committed json.RawMessage // nil if it has an older version
	recorded  json.RawMessage // by the last call of Record

	reports, recordedReports reportRun // as committed, and after the last call of Record
}

// reportRun is a series of reports of effects with no other message between them. It has one entry, which each of its commits replaces (N4).
type reportRun struct {
	last     int64           // sequence of its last message; 0 if there is no series
	revision int64           // of its entry
	before   json.RawMessage // the state before the series
	entry    Entry           // without edits
}

// NewRecorder returns a recorder for an actor that was loaded from a snapshot. fresh is its state if the snapshot has none.
func NewRecorder(limits Limits, def *actors.Definition, stored actors.Snapshot, fresh json.RawMessage) *Recorder {
	r := &Recorder{limits: limits, shape: def.State()}
	if stored.State == nil {
		r.committed = r.shape.Visible(fresh)
	} else if stored.Version == def.StateVersion() {
		r.committed = r.shape.Visible(stored.State)
	}
	return r
}

// Record returns the entry for a commit that follows the revision previous. state is the new state as this build has encoded it.
// isReport is set if the message is a report of an effect.
func (r *Recorder) Record(c *store.Commit, previous int64, state json.RawMessage, isReport bool) *store.JournalChange {
	if r.recorded = state; r.shape.HasHidden() {
		r.recorded = r.shape.Visible(state)
	}
	change := &store.JournalChange{Age: r.limits.Age, Revisions: r.limits.Revisions}
	entry, before := Entry{Previous: previous, Gap: r.committed == nil}, r.committed
	if isReport && r.continuesReports(c) {
		entry, before, change.Replaces = r.reports.entry, r.reports.before, r.reports.revision
		entry.Since = cmp.Or(entry.Since, change.Replaces)
	}
	entry.Started = slices.Concat(entry.Started, startedBy(c))
	entry.Started = entry.Started[:min(len(entry.Started), maxStarted)]
	if r.recordedReports = (reportRun{}); isReport {
		r.recordedReports = reportRun{last: c.Sequence, revision: c.Sequence, before: before, entry: entry}
	}
	if !entry.Gap {
		entry.Edits = Compare(before, r.recorded)
	}
	doc, err := encode(entry)
	if err != nil || len(doc) > MaxEntryBytes {
		entry.Gap, entry.Edits = true, nil
		doc, _ = encode(entry) // strings and numbers can always be encoded
	}
	change.Entry = doc
	return change
}

func (r *Recorder) continuesReports(c *store.Commit) bool {
	return r.reports.last != 0 && r.reports.last+1 == c.Sequence
}

// ReportChangedNothing notes the commit of a report that has no entry.
func (r *Recorder) ReportChangedNothing(c *store.Commit) {
	if r.continuesReports(c) {
		r.reports.last++
	}
}

// Committed notes that the commit of the last Record was written.
func (r *Recorder) Committed() { r.committed, r.reports = r.recorded, r.recordedReports }

func startedBy(c *store.Commit) (list []Started) {
	for _, e := range c.Effects {
		list = append(list, Started{Kind: "effect", Name: e.Name, ID: e.ID})
	}
	for _, s := range c.Sends {
		list = append(list, Started{Kind: "message", Name: s.Message.Operation, ID: s.ID, Type: s.To.Type, ActorID: s.To.ID})
	}
	for _, r := range c.Reminders {
		if !r.Cancel {
			list = append(list, Started{Kind: "reminder", Name: r.Operation})
		}
	}
	return list
}

// Past is an earlier state. Its documents may have the hidden fields of the newest state, which the caller must remove.
type Past struct {
	Revision int64
	State    json.RawMessage

	// If the journal has the turn that committed exactly the revision that was asked for:
	Entry  Entry
	Before json.RawMessage // the state before that turn; nil at a gap
}

// Rewind returns the state after the message with a sequence. entries are those from that revision to the newest, the newest first. It
// reports false if one that it needs is missing, has expired or is a gap, or if the revision is inside a series of reports.
func Rewind(newest actors.Snapshot, entries []store.JournalEntry, sequence int64, now time.Time) (Past, bool) {
	var state any
	if document.Decode("state", newest.State, &state) != nil {
		return Past{}, false
	}
	past := Past{Revision: newest.Revision}
	for ; past.Revision > sequence; entries = entries[1:] {
		entry := entryOf(entries, past.Revision, now)
		if entry.Since != 0 && entry.Since <= sequence || !entry.undo(&state) {
			return Past{}, false
		}
		past.Revision = entry.Previous
	}
	past.State, _ = encode(state) // what was decoded can be encoded
	if past.Entry = entryOf(entries, past.Revision, now); past.Entry.undo(&state) {
		past.Before, _ = encode(state)
	}
	return past, true
}

// entryOf returns the first entry, or a gap if that is not a valid entry for the revision.
func entryOf(entries []store.JournalEntry, revision int64, now time.Time) (e Entry) {
	if len(entries) == 0 || entries[0].Revision != revision || !entries[0].ExpiresAt.After(now) || json.Unmarshal(entries[0].Entry, &e) != nil {
		return Entry{Gap: true}
	}
	return e
}
