package bus

import (
	"cmp"
	"context"
	"log/slog"
	"time"
)

const (
	// PingInterval is how often a listener checks that its server answers.
	PingInterval = 5 * time.Second
	// Timeout is how long a listener waits for an answer, and for a connection.
	Timeout = 3 * time.Second
	// maxReconnectBackoff is the longest pause before a listener reconnects.
	maxReconnectBackoff = 5 * time.Second
)

// ListenWithReconnect calls listen repeatedly until ctx ends, and then returns nil. listen receives hints on one connection until that
// fails. The pause after each failure is longer, up to 5 s. A nil logger is slog.Default().
func ListenWithReconnect(ctx context.Context, log *slog.Logger, listen func(context.Context) error) error {
	log = cmp.Or(log, slog.Default())
	for failures := 0; ctx.Err() == nil; failures++ {
		begun := time.Now()
		err := listen(ctx)
		if ctx.Err() != nil {
			return nil
		}
		if time.Since(begun) > time.Minute {
			failures = 0
		}
		pause := min(100*time.Millisecond<<min(failures, 10), maxReconnectBackoff)
		log.Warn("the listener lost its connection and will reconnect", "error", err, "in", pause)
		timer := time.NewTimer(pause)
		select {
		case <-ctx.Done():
		case <-timer.C:
		}
		timer.Stop()
	}
	return nil
}

// Deliver calls receive with the hints of a packet. It drops unreadable packets and hints, because hints may be lost anyway.
func Deliver(packet []byte, receive func(from string, hints []Hint)) {
	if from, hints, err := Unpack(packet); err == nil && len(hints) > 0 {
		receive(from, hints)
	}
}

// DeliverMissed calls receive with a Missed, after a connection was made.
func DeliverMissed(receive func(from string, hints []Hint)) { receive("", []Hint{{Kind: Missed}}) }
