package bus

import (
	"context"
	"log/slog"
)

// News is the kind of hint that an actor has broadcast a revision.
//
// Deprecated: Use [Broadcast].
const News = Broadcast

// Proof is how often a listener checks that its server answers.
//
// Deprecated: Use [PingInterval].
const Proof = PingInterval

// Patience is how long a listener waits for an answer, and for a connection.
//
// Deprecated: Use [Timeout].
const Patience = Timeout

// Keep calls listen repeatedly until ctx ends, and then returns nil. With a nil logger it logs nothing.
//
// Deprecated: Use [ListenWithReconnect].
func Keep(ctx context.Context, log *slog.Logger, listen func(context.Context) error) error {
	if log == nil {
		log = slog.New(slog.DiscardHandler)
	}
	return ListenWithReconnect(ctx, log, listen)
}
