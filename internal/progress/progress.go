// Package progress connects actors.ReportType.Report with the attempt at an effect that the runtime performs.
package progress

import "context"

// Stream takes the items of one attempt to its actor. It is safe for concurrent use.
type Stream interface {
	// Effect returns the name of the effect.
	Effect() string
	// Add buffers items for one message. It waits while the buffer is full. After an error, the stream takes no more items.
	Add(ctx context.Context, items ...any) error
	// Wait waits until the actor has handled all items, or has a message in its mailbox. It returns why the stream has stopped, or nil.
	Wait() (handled bool, err error)
	// Stopped is closed when the actor wants no more items, or the attempt has lost its effect.
	Stopped() <-chan struct{}
}

type key struct{}

// With returns the context for an executor that reports to s.
func With(ctx context.Context, s Stream) context.Context { return context.WithValue(ctx, key{}, s) }

// Of returns the stream of an executor's context, or nil.
func Of(ctx context.Context) Stream {
	s, _ := ctx.Value(key{}).(Stream)
	return s
}
