package actors

import (
	"context"
	"encoding/json"

	"github.com/lockstep-go/lockstep/internal/untyped"
)

// Call is a message or a query on its way through a [Client], with its arguments encoded.
type Call = untyped.Call

// MessageRef identifies a stored message. It grants no permission: each wait for the message is authorized again.
type MessageRef struct {
	ID        string `json:"id"`
	Type      string `json:"type"`
	ActorID   string `json:"actor_id"`
	Operation string `json:"operation"`
	Sequence  int64  `json:"sequence"`
}

// Told is the outcome of one message of TellMany: a reference to it, or the reason why it was not stored.
type Told struct {
	Message MessageRef
	Err     error
}

// Stamp identifies the committed state that a value was read from. Equal stamps mean the same state.
type Stamp = untyped.Stamp

// Snapshot is an actor's committed state as a [Client] returns it. [Ref.Snapshot] decodes it.
type Snapshot = untyped.Snapshot

// Tx is an application's own transaction, made by the driver package of the runtime's store (sqlite.Tx and so on).
type Tx = untyped.Tx

// Client is what the typed handles of this package call; *runtime.Runtime is one. Applications use the handles.
type Client interface {
	// AskCall stores the message durably and returns its committed result.
	AskCall(ctx context.Context, c Call) (json.RawMessage, error)
	// TellCall returns once the message is durable.
	TellCall(ctx context.Context, c Call) (MessageRef, error)
	// TellManyCall stores messages and returns the outcome of each. The error applies to all of them.
	TellManyCall(ctx context.Context, calls []Call) ([]Told, error)
	// TellTxCall stores the message inside tx.
	TellTxCall(ctx context.Context, tx Tx, c Call) (MessageRef, error)
	// WaitCall waits for a stored message's result.
	WaitCall(ctx context.Context, m MessageRef) (json.RawMessage, error)
	// ResultCall waits for the end of an actor's latest run of a workflow.
	ResultCall(ctx context.Context, typ, id, workflow string) (json.RawMessage, error)
	// ReadCall returns committed state, without a message.
	ReadCall(ctx context.Context, typ, id string) (Snapshot, error)
	// DestroyCall removes an actor.
	DestroyCall(ctx context.Context, typ, id string) (existed bool, err error)
}

// Reminder is a reminder as its own actor sees it. It has these fields:
//
//	Operation  string          the name of its message
//	Key        string          of the option Key, or ""
//	Next       time.Time       when it is due
//	Interval   time.Duration   of Every, or zero
//	Calendar   string          of Daily or Cron: a location and an expression, or ""
//	CatchUp    CatchUpPolicy
type Reminder = untyped.Reminder

// Address is a [Ref] without its type parameter. Its fields Type and ID are the name of the actor type and the id.
type Address = untyped.Address
