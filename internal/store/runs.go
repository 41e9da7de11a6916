package store

import (
	"encoding/json"
	"math"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/untyped"
)

// RunChange is what a turn did with the run of its actor (F2, F5).
type RunChange struct {
	ID       string // of the run: that of its start message
	Workflow string
	Started  bool
	Part     bool            // the run has continued as new: its history begins again with this turn
	Entry    json.RawMessage // for the history

	Status    actors.RunStatus // how it ended, or "" if it goes on
	Result    json.RawMessage  // of a completed one
	Rejection json.RawMessage  // of one that ended with a Reject: an encoded actors.Rejected
	ErrorKind string           // of one that ended with another error
	ErrorText string
}

// CompensationFailed is the error kind of a run in which a function of OnFailure has failed.
const CompensationFailed = "compensation failed"

// BlocksRun reports whether the first message of an actor with an unfinished run blocks that run (F12): the end of a step has failed, or another
// message is kept although it has used its attempts.
func BlocksRun(operation string, attempts, maxAttempts int) bool {
	return attempts > 0 && (untyped.IsInternal(operation) || attempts >= maxAttempts)
}

// Run is the latest run of an actor.
type Run struct {
	ID        string
	Instance  string
	Actor     Key
	Workflow  string
	Status    actors.RunStatus
	Result    json.RawMessage
	Rejection json.RawMessage
	ErrorKind string
	ErrorText string
	StartedAt time.Time
	EndedAt   time.Time       // zero while it runs
	History   string          // id of the last message in its history; retention may delete that after the run has ended
	Entry     json.RawMessage // that this message added to the history; only from Runs, and for an unfinished run
}

// RunPage selects runs with one status, the latest first.
type RunPage struct {
	Status actors.RunStatus
	Type   string // only of this actor type; "" is any
	Limit  int

	// The page begins after the run that has this start time and id, or with the latest run if Started is zero.
	Started time.Time
	ID      string
}

// Before returns the start time where the page begins, in microseconds since the epoch.
func (p *RunPage) Before() int64 {
	if p.Started.IsZero() {
		return math.MaxInt64
	}
	return p.Started.UnixMicro()
}
