package actors

import (
	"context"

	"github.com/lockstep-go/lockstep/internal/untyped"
)

// QueryType is a read of state S that is queued in the mailbox like a message.
type QueryType[S, In, Out any] struct {
	typ *Type[S]
	op  *untyped.Operation
}

// BareQuery is a query without input.
type BareQuery[S, Out any] struct{ q *QueryType[S, None, Out] }

// Query adds a query without input to a type. It runs in order with the messages, stores its result like one, and
// does not change the revision. It must not change what it is given.
func Query[S, Out any](t *Type[S], name string, read func(S) Out) *BareQuery[S, Out] {
	return &BareQuery[S, Out]{QueryWith(t, name, func(s S, _ None) (Out, error) { return read(s), nil })}
}

// QueryWith adds a query with an input. The function may reject the input.
//
//go:noinline
func QueryWith[S, In, Out any](t *Type[S], name string, read func(S, In) (Out, error)) *QueryType[S, In, Out] {
	op := newOperation[In, Out](name)
	op.ReadOnly = true
	op.Handler = func(state any, _ *untyped.Execution, in any) (any, error) { return read(*state.(*S), in.(In)) }
	t.def.AddOperation(op)
	return &QueryType[S, In, Out]{t, op}
}

// Name is the operation's stored name.
func (q *QueryType[S, In, Out]) Name() string { return q.op.Name }

// Ask runs the query in its turn and returns its result. Errors are those of MessageType.Ask.
func (q *QueryType[S, In, Out]) Ask(ctx context.Context, c Client, ref Ref[S], in In, opts ...CallOption) (Out, error) {
	return ask[Out](ctx, c, ref, q.op, in, opts)
}

// Name is the operation's stored name.
func (q *BareQuery[S, Out]) Name() string { return q.q.op.Name }

// Ask runs the query in its turn and returns its result. Errors are those of MessageType.Ask.
func (q *BareQuery[S, Out]) Ask(ctx context.Context, c Client, ref Ref[S], opts ...CallOption) (Out, error) {
	return q.q.Ask(ctx, c, ref, None{}, opts...)
}
