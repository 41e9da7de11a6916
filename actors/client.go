package actors

import (
	"context"
	"encoding/json"
	"time"
)

// Call is one message or query on its way to an actor, with its arguments encoded. It is for the runtime.
type Call struct {
	Type           string
	ID             string
	Operation      string
	Arguments      json.RawMessage
	Input          any // what Arguments encodes, for the policy
	IdempotencyKey string
	When           When
	Caller         json.RawMessage // the step of a run that waits for the end, for Answer; or nil
	Priority       Priority

	keyed bool // IdempotencyKey was used, so an empty key is an error
	job   bool // a JobType has made the call

	jobKey *string // of Replace, or nil
}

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

// Stamp identifies the committed state that a value was read from.
type Stamp struct {
	Instance string `json:"i"`           // the incarnation's id; "" if the actor has no row
	Revision int64  `json:"r"`           // sequence of the last message that committed state
	Message  string `json:"m"`           // id of that message
	Digest   string `json:"d,omitempty"` // of the result of a live query; "" for an actor
}

// Progress holds an actor's latest broadcast and committed revision. It is for the runtime.
type Progress struct {
	Stamp           // of its last broadcast
	Committed int64 // revision of its state; higher than the broadcast's if commits changed nothing that pages follow
}

// Snapshot is an actor's committed state as stored, or the result of a live query. It is for the runtime.
type Snapshot struct {
	Stamp
	Version   int             // of the state
	State     json.RawMessage // nil if the actor has no row or never committed
	Broadcast int64           // revision of the last commit that wrote a broadcast
	Rows      *Rows           // of a live query, in place of State; nil if its row does not exist

	// RightsChanged is the revision at which the tables of a live query's rule may last have changed, or 0 if the query names none.
	RightsChanged int64
}

// Tx is an application's own transaction, made by the driver package of the runtime's store (sqlite.Tx and so on).
type Tx interface {
	// Dialect names the store that made it.
	Dialect() string
}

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

// Reminder is a reminder as its own actor sees it.
type Reminder struct {
	Operation string
	Key       string
	Next      time.Time
	Interval  time.Duration // of Every, or zero
	Calendar  string        // of Daily or Cron: a location and an expression, or ""
	CatchUp   CatchUpPolicy
}

// Address is a Ref without its type parameter.
type Address struct{ Type, ID string }

// Broadcast describes what changed in one commit, or in several that were merged. It names no recipients. It covers
// the revisions in (Previous, Revision]. It is for the runtime.
type Broadcast struct {
	ID       string
	Actor    Address
	Instance string
	Revision int64
	Previous int64                      // the actor's broadcast revision before
	Message  string                     // id of the message that committed Revision
	Names    []string                   // observables that changed
	Values   map[string]json.RawMessage // of the shared ones among them
	// Inherited is true if the broadcast also covers commits from before the activation that wrote it. Another build may have
	// made those commits, with other observable names. The field is not stored.
	Inherited bool
}
