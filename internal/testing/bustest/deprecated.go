package bustest

import "github.com/lockstep-go/lockstep/internal/bus"

// Ear records the hints that it receives.
//
// Deprecated: Use [Listener].
type Ear = Listener

// Heard reports whether a hint was received.
//
// Deprecated: Use [Listener.Received].
func (l *Listener) Heard(h bus.Hint) bool { return l.Received(h) }

// Darken makes the proxy drop data without closing connections.
//
// Deprecated: Use [Proxy.StartDropping].
func (p *Proxy) Darken() { p.StartDropping() }

// Lighten makes the proxy forward new connections again.
//
// Deprecated: Use [Proxy.StopDropping].
func (p *Proxy) Lighten() { p.StopDropping() }
