package untyped

import "context"

// Stream takes the items that one attempt at an effect reports to its actor. It is safe for concurrent use.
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

type streamKey struct{}

// WithStream returns the context for an executor that reports to s.
func WithStream(ctx context.Context, s Stream) context.Context {
	return context.WithValue(ctx, streamKey{}, s)
}

// StreamOf returns the stream of an executor's context, or nil.
func StreamOf(ctx context.Context) Stream {
	s, _ := ctx.Value(streamKey{}).(Stream)
	return s
}
