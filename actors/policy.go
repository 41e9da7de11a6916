package actors

import "context"

// SnapshotOp is the operation that the Query policy is asked about for Snapshot and for rendering a page's scope.
const SnapshotOp = "__snapshot__"

// FormRequest is the Type of the Request that the Message policy gets about a form without an actor, one of web.Write or web.Handle.
// Its Operation is the name of the form, its ID the path of the form's address, and its Input the form's input.
const FormRequest = "__form__"

// Request is what a policy decides about. The application puts the caller's identity into the ctx.
type Request struct {
	Type      string
	ID        string
	Operation string
	Input     any // the decoded arguments of a message or query, or the parameters of a live query (a value, not a pointer); nil otherwise
}

// AdminRequest is what the Administer policy decides about.
type AdminRequest struct {
	Action     string // "list", "retry", "pause", …
	Resource   string // "dead_letter", "instance", …
	ResourceID string
}

// Policy decides who may do what. Build it with [Rules]. Comments that speak of "the Query policy" or "the Message policy" mean the
// fields of this struct, which Rules sets to functions that ask these rules:
//
//	Message     Senders, and Public of a message or a form
//	Query       Readers, and Public of an actor type or a live query
//	Subscribe   the same rules of the actor type or the live query, when an open page asks for its updates
//	Destroy     Destroyers
//	Administer  Operators
//
// A program can also set the functions itself. Each returns nil to allow a request and an error to deny it. A function that is
// nil denies every request, and one that panics denies that request. The runtime logs denied access: a function that is
// nil as a warning with the name of its field. A function that could not look up a right returns an error that wraps ErrUndecided.
//
// A policy is asked before anything is looked up, so a denial does not reveal whether an actor exists. The functions must
// be safe for concurrent use. They are not asked about what the runtime delivers itself: messages between actors, reminders
// and outcomes of effects.
type Policy struct {
	Message    func(ctx context.Context, r Request) error
	Query      func(ctx context.Context, r Request) error
	Destroy    func(ctx context.Context, r Request) error
	Subscribe  func(ctx context.Context, r Request) error
	Administer func(ctx context.Context, r AdminRequest) error

	// Types are the actor types and live queries that the rules are about. A runtime registers them in addition to its Config.Types. If you
	// make another Policy in place of one from Rules, to wrap it or to allow everything in a test, copy this field.
	Types []AnyType
}

// InsecureAllowAll returns a policy that allows every request. Use it in tests, and in tools that only their user can reach.
func InsecureAllowAll() Policy {
	allow := func(context.Context, Request) error { return nil }
	return Policy{Message: allow, Query: allow, Destroy: allow, Subscribe: allow, Administer: func(context.Context, AdminRequest) error { return nil }}
}
