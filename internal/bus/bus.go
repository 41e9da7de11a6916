// Package bus lets the processes of one database notify each other about waiting work, ended messages and changed actors. It
// carries hints, never state. A hint may be lost, late, repeated or wrong, so its receiver reads the database. Without a
// bus, polling finds the same changes later.
//
// A process sends at most 50 packets a second, each shorter than 8,000 bytes. They hold ids of actors and messages, but no arguments, state or HTML.
// A client that may publish on the bus can only cause additional reads of the database. The server needs neither a disk nor replicas.
//
// A listener checks its connection every 5 s, and detects a dead one within about 10 s. After each new connection, the runtime looks for all
// work once. An outage is logged with one warning.
//
// # Concurrency
//
// A Bus may be used by any number of runtimes and goroutines at once; each runtime listens once.
//
// # Errors
//
// Publish returns no error, and Listen returns none as long as it can reconnect. A failing bus only adds latency.
//
// # Lifecycle
//
// The caller that opened a bus closes it, after closing the runtimes that use it.
package bus

import (
	"context"
	"time"

	"github.com/lockstep-go/lockstep/actors"
)

// Bus carries hints between the processes of one database.
type Bus interface {
	// Publish queues hints for sending. It never blocks or fails. Hints are batched within Window, and duplicates are dropped.
	// From identifies the publisher, which may receive its own hints.
	Publish(from string, hints ...Hint)
	// Listen calls receive with published hints until ctx ends, and then returns nil. After each connect, and whenever hints may
	// have been lost, it calls receive with a Missed from "". It checks its connection every few seconds and reconnects if the
	// check fails. receive must not block.
	Listen(ctx context.Context, receive func(from string, hints []Hint)) error
}

const (
	// Window is the interval in which a publisher sends at most one packet.
	Window = 20 * time.Millisecond
	// MaxPacket bounds the bytes of a packet: PostgreSQL's notifications have room for 7,999.
	MaxPacket = 7_900
)

// Kind says what a hint is about, and which of its fields it has.
type Kind string

const (
	Missed    Kind = "missed"    // hints may have been lost: check everything
	Revoke    Kind = "revoke"    // rights were withdrawn: read the revocations
	Watch     Kind = "watch"     // an operator looks at the processes: write a report
	Messages  Kind = "messages"  // messages of actor type Name wait
	Effects   Kind = "effects"   // effects of that Name wait
	Reminders Kind = "reminders" // a reminder was set
	Sends     Kind = "sends"     // staged sends wait
	Ended     Kind = "ended"     // the message ID has ended, or the run ID of Actor's workflow; many of them if ID is ""
	Gone      Kind = "gone"      // the incarnation ID was destroyed
	Broadcast Kind = "broadcast" // Actor's Instance has broadcast Revision
	Rows      Kind = "rows"      // the application's tables were written: poll the counters of live queries
)

// Hint names something to check in the database. Hints are comparable, and equal hints are merged.
type Hint struct {
	Kind     Kind           `json:"k"`
	Name     string         `json:"n,omitempty"`
	ID       string         `json:"i,omitempty"`
	Actor    actors.Address `json:"a,omitzero"`
	Instance string         `json:"s,omitempty"`
	Revision int64          `json:"r,omitempty"`
}

// known reports whether this build knows the hint's kind and its fields are within the limits of that kind.
func (h *Hint) known() bool {
	if len(h.Name) > maxName || len(h.ID) > maxName || len(h.Instance) > maxName {
		return false
	}
	switch h.Kind {
	case Missed, Revoke, Watch, Messages, Effects, Reminders, Sends, Gone, Rows:
		return true
	case Ended:
		return h.Actor == actors.Address{} || actors.CheckID(h.Actor.ID) == nil && len(h.Actor.Type) <= maxName
	case Broadcast:
		return actors.CheckID(h.Actor.ID) == nil && len(h.Actor.Type) <= maxName
	}
	return false
}

// maxName bounds a hint's texts: names and ids are shorter.
const maxName = 255
