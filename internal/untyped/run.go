package untyped

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"strings"

	"github.com/google/uuid"
)

// The messages that the runtime sends to an actor with a run. No client can call them.
const (
	OpDone      = "$done"       // an effect or a call has a result
	OpDoneAlone = "$done_alone" // like OpDone, but never joined with others
	OpResults   = "$results"    // several steps have results: the arguments are an array of those of OpDone
	OpFailed    = "$failed"     // an effect was given up, or a call failed
	OpTimer     = "$timer"      // a timeout has passed
	OpCancel    = "$cancel"     // the run that called this one was cancelled, or an operator cancels it
)

// IsInternal reports whether an operation is for the runtime alone.
func IsInternal(operation string) bool { return strings.HasPrefix(operation, "$") }

// RunStatus is the status of a run: unfinished, or how it ended.
type RunStatus string

// Workflow is a workflow without its type parameters. Package actors implements it.
type Workflow interface {
	// Result returns the type that its function returns.
	Result() reflect.Type
	// HasFunction reports whether Handle or HandleVersion was called.
	HasFunction() bool
	// StartForRow begins a run in the turn of a RowNotice.
	StartForRow(x *Execution, state any, period string)
}

// ActiveRun is a run in memory. It belongs to the activation of its actor. Package actors implements it.
type ActiveRun interface {
	// BeginTurn makes the run part of a turn, before its message is handled.
	BeginTurn(x *Execution, operation string)
	// EndTurn lets the function go on as far as it can, after the message was handled. The error fails the turn.
	EndTurn() error
	// Cancel cancels the run in the current turn.
	Cancel(reason string)
	// Stop ends the goroutines of a run that leaves the memory. A replay continues it.
	Stop()
	// ChangedSteps returns the paths of the steps that the replay has requested with other arguments than they began with. Each is the only
	// call of its effect or message so far, and keeps its stored arguments and result. The turn that makes a second call fails with an
	// *actors.IncompatibleRun.
	ChangedSteps() []string
}

// RunTurn is what a turn did with the run of its actor.
type RunTurn struct {
	ID       string // of the run: that of its start message
	Workflow string
	Started  bool
	Part     bool            // the run has continued as new, so the entry begins its history again
	Turns    int             // in the history
	Entry    json.RawMessage // for the history
	State    json.RawMessage // of the actor afterwards, encoded
	Ended    bool
	Result   any             // of the function
	Err      error           // that ended the run
	Caller   json.RawMessage // that waits for the end of the run, or nil

	IsAbandoned bool // an operator has cancelled the run, and it has no function of OnFailure
}

// Parent returns the actor whose run waits for this one. It is zero if there is none, or if this run has ended.
func (t *RunTurn) Parent() Address {
	var c Caller
	if t.Caller == nil || t.Ended || json.Unmarshal(t.Caller, &c) != nil {
		return Address{}
	}
	return Address{Type: c.Type, ID: c.ID}
}

// Caller identifies a step that waits for the end of a message, or of the run that the message starts.
type Caller struct {
	Type string `json:"type"` // of the actor that called
	ID   string `json:"id"`
	Step string `json:"step"` // id
	Done string `json:"done"` // operation that receives the result
}

// Part is a run after ContinueAsNew. It has a history of its own.
type Part struct {
	Run      string          `json:"run"` // id
	Workflow string          `json:"workflow"`
	Input    json.RawMessage `json:"input"`
	Number   int             `json:"number"` // from 1
}

// Outcome is what the messages of the runtime carry: the end of a step.
type Outcome struct {
	EffectID string          `json:"effect_id"`
	Result   json.RawMessage `json:"result,omitempty"`
	Code     string          `json:"code,omitempty"`
	Message  string          `json:"message,omitempty"`
	Details  json.RawMessage `json:"details,omitempty"`
}

// CodeFailed is the code of an outcome whose error is for operators.
const CodeFailed = "failed"

// CodeCancelled is the code of a step that has ended because its run, or the run that it called, was cancelled.
const CodeCancelled = "$cancelled"

// These are the errors of the same names in package actors.
var (
	ErrCancelled      = errors.New("the run was cancelled")
	ErrTerminated     = errors.New("the run was terminated")
	ErrActorDestroyed = errors.New("the actor was destroyed")
)

// Endings are the codes of errors that the code of a workflow may compare with. No rejection has such a code.
var Endings = map[string]error{CodeCancelled: ErrCancelled, "$terminated": ErrTerminated, "$destroyed": ErrActorDestroyed}

// StepID returns a UUID that begins with the time in the run's id and goes on with a hash. The time keeps the steps of a run close together
// in the database's indexes, so that a commit writes fewer pages. Unfinished runs depend on this formula, so it must not change.
func StepID(run string, p *Part, path string) string {
	id, _ := uuid.Parse(run) // any other text has no time, and the hash suffices
	if p != nil {
		run += fmt.Sprint("\n", p.Number)
	}
	sum := sha256.Sum256([]byte(run + "\n" + path))
	copy(id[6:], sum[:])
	id[6], id[8] = id[6]&0x0f|0x80, id[8]&0x3f|0x80 // version 8: made by a rule of our own
	return id.String()
}

// EffectCancelled encodes the arguments of the failure message for an effect that its run has cancelled.
func EffectCancelled(id string) json.RawMessage {
	doc, _ := json.Marshal(Outcome{EffectID: id, Code: CodeCancelled}) // a struct of strings can always be encoded
	return doc
}

// CancelRun returns the call with which an operator cancels the unfinished run of an actor.
func CancelRun(a Address) Call {
	return Call{Type: a.Type, ID: a.ID, Operation: OpCancel, Arguments: json.RawMessage(`{"effect_id":""}`)}
}
