package untyped

import (
	"encoding/json"
	"maps"
	"regexp"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/internal/document"
)

// Entry is what a turn adds to the history of its run. The message of the turn is stored beside it.
type Entry struct {
	Version  int             `json:"version"`            // of the workflow
	Part     *Part           `json:"part,omitempty"`     // in the first entry after ContinueAsNew
	Row      *RowStart       `json:"row,omitempty"`      // in the first entry, if the actor's row has started the run
	Caller   json.RawMessage `json:"caller,omitempty"`   // that waits for the end of the run, in the first entry
	Priority Priority        `json:"priority,omitempty"` // of the run, in the first entry
	Build    string          `json:"build,omitempty"`
	Now      int64           `json:"now"` // microseconds since the epoch
	Attempt  int             `json:"attempt"`

	// What the function found:
	State        json.RawMessage            `json:"state,omitempty"` // before the run continued, if it is not that after the last entry
	StateVersion int                        `json:"state_version,omitempty"`
	Records      map[string]json.RawMessage `json:"records,omitempty"`
	Reminders    []Reminder                 `json:"reminders,omitempty"` // what the function read of the actor's schedule
	Cancel       *string                    `json:"cancel,omitempty"`    // why the turn has cancelled the run

	// What the function did:
	Steps  map[string]string `json:"steps,omitempty"`  // that began: path and hash of the arguments, or "" for a timer
	Passed []string          `json:"passed,omitempty"` // waits for a condition or a time that have ended
	Waits  []string          `json:"waits,omitempty"`  // what the run waits for now, at most MaxWaits of it
	After  string            `json:"after"`            // a hash of the state afterwards

	// For operators:
	Compensations int  `json:"compensations,omitempty"` // functions that OnFailure has registered
	Compensating  bool `json:"compensating,omitempty"`  // these functions have begun
}

// MaxWaits limits what an entry names, so that a run with a thousand steps in progress does not store a thousand names in each of a thousand turns.
const MaxWaits = 20

// HistoryTurn is a stored turn of a run: its message, and the entry that it added to the history.
type HistoryTurn struct {
	MessageID string
	Sequence  int64
	Operation string
	Arguments json.RawMessage
	Entry     json.RawMessage
}

// RecordedTurn is what operators see of a turn in a history.
type RecordedTurn struct {
	At      time.Time
	Version int      // of the workflow
	Waits   []string // what the run waited for after the turn
	Build   string   // that ran the turn

	Compensations int  // functions that OnFailure has registered
	Compensating  bool // these functions have begun
}

// DescribeEntry reads what a turn has added to the history of its run.
func DescribeEntry(doc json.RawMessage) (RecordedTurn, error) {
	var e Entry
	err := document.Decode("history of a run", doc, &e)
	return RecordedTurn{
		At: time.UnixMicro(e.Now).UTC(), Version: e.Version, Waits: e.Waits, Build: e.Build, Compensations: e.Compensations, Compensating: e.Compensating,
	}, err
}

// RecordedStep is what operators see of a step, or of a condition that the run has waited for.
type RecordedStep struct {
	ID          string // that of the effect, if it is one
	Path        string
	StartedAt   time.Time
	EndedAt     time.Time       // when the run continued with its result; zero if it did not
	Result      json.RawMessage // of an effect or a call that has succeeded
	Compensates bool            // a function of OnFailure began it

	// Of an effect that has ended:
	Arguments json.RawMessage
	Attempts  int

	// Of a step that has failed:
	Code    string // of a Reject, else "failed"
	Message string // of a Reject
}

// stepPath matches the path of an effect, such as parallel[3]/charge#2, and of a call, such as "hold stock/kettle".
var stepPath = regexp.MustCompile(`^(?:parallel(?:#\d+)?\[\d+\]/)*(\w*)(?: (\w+)/)?`)

// Callee is an effect, or an operation of all actors of a type.
type Callee struct{ Name, ActorType string }

// CalleeOf returns what the step with this path calls.
func CalleeOf(path string) Callee {
	match := stepPath.FindStringSubmatch(path)
	return Callee{match[1], match[2]}
}

// ScopeOf returns the part of a path that says where in Parallel its step is.
func ScopeOf(path string) string { return path[:stepPath.FindStringSubmatchIndex(path)[2]] }

// Target returns the name of the step's effect, or the operation that it calls and the type of that actor.
func (s *RecordedStep) Target() (name, actorType string) {
	called := CalleeOf(s.Path)
	return called.Name, called.ActorType
}

// DescribeSteps reads the steps of a run from its history, in the order in which they began. It executes nothing. If the beginning of the history was deleted,
// the steps that have ended there are missing.
func DescribeSteps(run string, history []HistoryTurn) ([]*RecordedStep, error) {
	list := []*RecordedStep{}
	paths, ids := map[string]*RecordedStep{}, map[string]*RecordedStep{}
	var part *Part
	var waits []string
	for n, h := range history {
		var e Entry
		if err := document.Decode("history of a run", h.Entry, &e); err != nil {
			return nil, err
		}
		if n == 0 {
			part = e.Part
		}
		now := time.UnixMicro(e.Now).UTC()
		if IsInternal(h.Operation) {
			ends, err := decodeEnds(h)
			if err != nil {
				return nil, err
			}
			for _, o := range ends {
				if s := ids[o.EffectID]; s != nil {
					s.EndedAt, s.Result, s.Arguments, s.Attempts, s.Code, s.Message = now, o.Result, o.Args, o.Attempts, o.Code, o.Message
				}
			}
		}
		if len(e.Waits) < MaxWaits { // otherwise it does not name everything
			for _, path := range waits { // a timeout that is not needed any more has no message
				if s := paths[path]; s.EndedAt.IsZero() && !slices.Contains(e.Waits, path) {
					s.EndedAt = now
				}
			}
			waits = nil
		}
		waits = append(waits, e.Waits...)
		for _, path := range append(slices.Sorted(maps.Keys(e.Steps)), e.Waits...) {
			if paths[path] == nil {
				s := &RecordedStep{ID: StepID(run, part, path), Path: path, StartedAt: now, Compensates: e.Compensating}
				list, paths[path], ids[s.ID] = append(list, s), s, s
			}
		}
	}
	return list, nil
}

// recordedEnd is the end of a step, with the fields that only operators need.
type recordedEnd struct {
	Outcome
	Args     json.RawMessage `json:"args"`
	Attempts int             `json:"attempts"`
}

// decodeEnds reads the ends of steps in a message of the runtime.
func decodeEnds(h HistoryTurn) ([]recordedEnd, error) {
	ends := make([]recordedEnd, 1)
	var into any = &ends[0]
	if h.Operation == OpResults {
		into = &ends
	}
	err := document.Decode("end of a step", h.Arguments, into)
	return ends, err
}
