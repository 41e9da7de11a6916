package untyped

import (
	"context"
	"encoding/json"
)

// Call is one message or query on its way to an actor, with its arguments encoded.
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

	HasKey     bool    // the option IdempotencyKey was used, so an empty key is an error
	ReplaceKey *string // of the option Replace, or nil

	job    bool // a JobType has made the call
	row    RowChange
	submit *Submit
}

// IsJob reports whether a JobType has made the call. No other call may reach a job's actor. If the ID is "", the runtime chooses a new one.
func (c Call) IsJob() bool { return c.job }

// AsJob returns the call as one that a JobType has made.
func (c Call) AsJob() Call {
	c.job = true
	return c
}

// Priority orders due messages and effects, as actors.HighPriority describes. What is lower goes first.
type Priority int

// Address is a Ref without its type parameter.
type Address struct{ Type, ID string }

type turnKey struct{}

// WithTurn marks a ctx as an actor's turn; an engine puts the result into Execution.Context.
func WithTurn(ctx context.Context) context.Context { return context.WithValue(ctx, turnKey{}, true) }

// InTurn reports whether ctx is, or derives from, a turn's.
func InTurn(ctx context.Context) bool { return ctx.Value(turnKey{}) != nil }
