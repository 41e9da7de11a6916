package actors

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"

	actorerrors "github.com/lockstep-go/lockstep/internal/actorerrors"
	"github.com/lockstep-go/lockstep/internal/document"
	"github.com/lockstep-go/lockstep/internal/ellipsis"
	"github.com/lockstep-go/lockstep/internal/untyped"
)

var (
	// ErrUnauthorized is returned if a policy denies a request. The policy is asked before anything is looked up.
	ErrUnauthorized = errors.New("not allowed")
	// ErrUndecided is what the error of a policy wraps if it cannot decide now, for example because its database is down. Access is denied,
	// but not permanently: open pages ask again, and requests get status 503.
	ErrUndecided = errors.New("the policy cannot decide now")
	// ErrActorDestroyed is returned to callers that wait for a message of an actor that was destroyed.
	ErrActorDestroyed = untyped.ErrActorDestroyed
	// ErrCallCycle is returned by Ask, Tell and Destroy inside a turn: stage a Send instead.
	ErrCallCycle = errors.New("called from inside a turn: stage a Send instead")
	// ErrInsideTransaction is returned by a call that waits for an answer, such as Ask or Snapshot, if it gets the context of a transaction.
	// The answer could need that transaction to end. Tell, Enqueue and Destroy commit with the transaction.
	ErrInsideTransaction = errors.New("this call waits for an answer, which it cannot inside a transaction: " +
		"use Tell, which commits with the transaction, or make the call before it")
	// ErrForeignTransaction is returned for a transaction that was not made by the runtime's own store.
	ErrForeignTransaction = errors.New("the transaction belongs to another store")
	// ErrOutcomeUnknown is returned if a commit was sent but not answered. The error that wraps it names the message
	// id: look it up, or repeat the call with an idempotency key.
	ErrOutcomeUnknown = errors.New("the database did not say whether it committed")
	// ErrLostActivation is the cause that a turn's context ends with when its lease is gone.
	ErrLostActivation = errors.New("the activation lost its lease")
	// ErrShutdown is the cause that the context of a turn, an effect or a job ends with when a runtime that shuts down waits no longer.
	ErrShutdown = errors.New("the runtime is shutting down")
	// ErrClosed is returned by every call after Close.
	ErrClosed = errors.New("the runtime is closed")
	// ErrCancelled ends the waits of a workflow run that was cancelled, and refuses its new steps.
	ErrCancelled = untyped.ErrCancelled
	// ErrCompensationFailed is part of the error of a workflow run if a function of OnFailure has failed. The work of the run may not be undone.
	ErrCompensationFailed = errors.New("a compensation failed")
	// ErrTerminated is the end of a workflow run that an operator has terminated.
	ErrTerminated = untyped.ErrTerminated
	// ErrNoRun is returned by a call for the result of a workflow that the actor has not run.
	ErrNoRun = errors.New("the actor has not run the workflow")
	// ErrUnknownMessage is returned if the addressed actor has no message with the given reference.
	ErrUnknownMessage = errors.New("no such message")
)

// Rejected is a handler's refusal of a message. It is final and is stored as the message's outcome. The turn's changes are
// discarded.
type Rejected struct {
	Code    string          `json:"code"` // stable, for programs: letters, digits and underscores
	Message string          `json:"message"`
	Details json.RawMessage `json:"details,omitempty"`
}

func (e *Rejected) Error() string { return e.Code + ": " + e.Message }

// Reject returns the error with which a handler refuses a message permanently. The message is not retried and does not
// become a dead letter. The state is restored and the next message runs. The caller of Ask or Call gets the *Rejected.
// Code is a letter followed by letters, digits and underscores.
//
// No caller waits for a message from Tell or Send, a reminder, or the outcome of an effect. Operators then get the warning
// "message.dropped" with the code, in the log and on the dashboard. Return nil if it is normal that such a message changes nothing.
//
// A message of more than 8 KiB is cut and ends with "…", and U+0000 and invalid UTF-8 in it become U+FFFD. A form shows all the rest. If
// the method that decodes a form's field returns the rejection, it is about that field, and has the limit of [RejectField].
func Reject(code, message string) error { return RejectWith(code, message, nil) }

// RejectWith is Reject with details, which must encode as JSON.
func RejectWith(code, message string, details any) error {
	if err := untyped.CheckName("rejection code", code); err != nil {
		return Permanent(err)
	}
	r := &Rejected{Code: code, Message: rejectionText(message)}
	if details != nil {
		doc, err := document.Encode("rejection details", details, 64<<10)
		if err != nil {
			return Permanent(err)
		}
		r.Details = doc
	}
	return r
}

// maxRejectionBytes limits the message of a rejection, which often quotes what a visitor has sent.
const maxRejectionBytes = 8 << 10

// rejectionText returns a message as it can be stored.
func rejectionText(message string) string {
	message = strings.ReplaceAll(strings.ToValidUTF8(message, "\uFFFD"), "\x00", "\uFFFD")
	return ellipsis.Cut(message, maxRejectionBytes)
}

type permanent struct{ error }

func (p permanent) Unwrap() error { return p.error }

// Permanent marks an error that a retry cannot fix: the message becomes a dead letter at once.
func Permanent(err error) error {
	if err == nil {
		return nil
	}
	return permanent{err}
}

// IsPermanent reports whether err, or an error it wraps, was marked with Permanent or is of a kind that a retry cannot fix
// (a document that is too large or cannot be encoded, an invalid id or time).
func IsPermanent(err error) bool {
	if _, ok := errors.AsType[permanent](err); ok {
		return true
	}
	if _, ok := errors.AsType[*TooLarge](err); ok {
		return true
	}
	if _, ok := errors.AsType[*InvalidDocument](err); ok {
		return true
	}
	if _, ok := errors.AsType[*InvalidTime](err); ok {
		return true
	}
	if _, ok := errors.AsType[*InvalidSchedule](err); ok {
		return true
	}
	_, ok := errors.AsType[*InvalidID](err)
	return ok
}

// MessageFailed is returned by Ask if the message became a dead letter. Details of the failure are for operators; Kind
// is the Go type of the last error, or "panic", "owner lost".
type MessageFailed struct {
	Message  MessageRef
	Attempts int
	Kind     string
}

func (e *MessageFailed) Error() string {
	return fmt.Sprintf("message %s failed after %d attempts (%s)", e.Message.ID, e.Attempts, e.Kind)
}

// WorkflowFailed is the error of a workflow's run that failed. Its text and stack are for operators. Kind is the Go type of the error that the function
// returned.
type WorkflowFailed struct {
	Workflow string
	Run      string // id
	Kind     string
}

func (e *WorkflowFailed) Error() string {
	return fmt.Sprintf("run %s of workflow %s failed (%s)", e.Run, e.Workflow, e.Kind)
}

// SetupFailed is returned by Ask if this process could not activate the actor: its state is newer than this build, a
// migration or activation hook failed, or this build does not know the operation. The message waits for a process
// that can.
type SetupFailed struct {
	Message MessageRef
	Reason  error
}

func (e *SetupFailed) Error() string {
	return fmt.Sprintf("message %s waits, this process cannot activate its actor: %v", e.Message.ID, e.Reason)
}

func (e *SetupFailed) Unwrap() error { return e.Reason }

// StateTooNew reports a stored state whose version is newer than this build's. Its field Type names the actor type, and Stored and
// Known are the two versions.
type StateTooNew = actorerrors.StateTooNew

// AskTimeout is returned if Ask or Wait stops waiting. The message is still processed, and the caller can wait for Message again.
//
// There is one exception. If the error also wraps ErrOutcomeUnknown, the wait ended before the database had confirmed the message, which
// may never be stored. Check that before you report success, and repeat such a call with the same IdempotencyKey.
type AskTimeout struct {
	Message MessageRef
	Waited  time.Duration
	// For is what it waited for: "not_yet_available", "earlier_message", "running", "retry", "ready",
	// "paused" or "unknown".
	For string
	// Cause is context.DeadlineExceeded or context.Canceled, or wraps one of them and ErrOutcomeUnknown.
	Cause error
}

func (e *AskTimeout) Error() string {
	if errors.Is(e.Cause, ErrOutcomeUnknown) {
		return fmt.Sprintf("message %s may not be stored: the database has not confirmed it after %v", e.Message.ID, e.Waited.Round(time.Millisecond))
	}
	return fmt.Sprintf("message %s is not finished after %v (%s)", e.Message.ID, e.Waited.Round(time.Millisecond), e.For)
}

func (e *AskTimeout) Unwrap() error { return e.Cause }

// Withdrawn is returned if ctx ended while the message was still queued for writing. The message was not stored and will not be.
type Withdrawn struct {
	Waited time.Duration
	Cause  error // context.DeadlineExceeded or context.Canceled
}

func (e *Withdrawn) Error() string {
	return fmt.Sprintf("the message was not stored: it waited for the database for %v", e.Waited.Round(time.Millisecond))
}

func (e *Withdrawn) Unwrap() error { return e.Cause }

// IdempotencyConflict reports a key that was already used with another operation or other arguments. Differs names which.
type IdempotencyConflict struct {
	Message MessageRef // the message that has the key
	Differs string     // "operation" or "arguments"
}

func (e *IdempotencyConflict) Error() string {
	what := "another " + e.Differs
	if e.Differs == "arguments" {
		what = "other arguments"
	}
	return "the idempotency key was used by message " + e.Message.ID + " with " + what
}

// MailboxFull is returned if the actor already has Limit unfinished messages.
type MailboxFull struct {
	Type  string
	Depth int
	Limit int
}

func (e *MailboxFull) Error() string {
	return fmt.Sprintf("%s: the mailbox holds %d unfinished messages, the limit is %d", e.Type, e.Depth, e.Limit)
}

// UnknownType reports an actor type that the runtime was not opened with.
type UnknownType struct{ Type string }

func (e *UnknownType) Error() string { return fmt.Sprintf("unknown actor type %q", e.Type) }

// UnknownOperation reports an operation that an actor type does not have.
type UnknownOperation struct{ Type, Operation string }

func (e *UnknownOperation) Error() string {
	return fmt.Sprintf("%s has no operation %q", e.Type, e.Operation)
}

// QueryChangedState fails a query, observable or component that changed the state it was given or staged work.
type QueryChangedState struct{ Type, Operation string }

func (e *QueryChangedState) Error() string {
	return fmt.Sprintf("%s.%s only reads, but changed state or staged work", e.Type, e.Operation)
}

// Panicked is a panic in application code, turned into an error. Its field Value is the text of the panic, and Stack lists the calls that led to
// it, without their arguments.
type Panicked = actorerrors.Panicked

// TooLarge reports a value that exceeds a size limit. Its field What names the value, Bytes is its size, and Limit the most that is allowed.
type TooLarge = actorerrors.TooLarge

// InvalidDocument reports a value or a text that cannot be stored. A valid document is JSON without NaN, infinities, duplicate keys, U+0000,
// lone surrogates, invalid UTF-8 or more than 100 levels. Its field What names the value, and Reason says what is wrong. Panic is the
// *[Panicked] of a MarshalJSON or UnmarshalJSON that has panicked, or nil.
type InvalidDocument = actorerrors.InvalidDocument

// InvalidID reports an actor id or a key that is not 1 to [MaxIDBytes] bytes of valid UTF-8 without control characters. The error omits the
// text, which is untrusted. Its field What names the id or key, Rule is the rule that it breaks, and Bytes is its size.
type InvalidID = actorerrors.InvalidID

// InvalidTime reports a time that cannot be stored: one outside the years 0 to 9999. Its field Time is that time.
type InvalidTime = actorerrors.InvalidTime

// InvalidSchedule reports a [Daily] or [Cron] that cannot be scheduled. Its field Expression is the schedule, and Reason says what is wrong.
type InvalidSchedule = actorerrors.InvalidSchedule
