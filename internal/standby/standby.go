// Package standby lets the runtime ask a store whether commits wait for a synchronous standby. The store needs no exported method for it.
package standby

import "context"

// Probe is embedded in a store, under a name that is not exported.
type Probe struct{ ask func(context.Context) bool }

// Prober is a store that embeds a Probe.
type Prober interface{ standbyProbe() Probe }

// NewProbe returns a probe that calls ask. That function reports whether a commit on the server has waited for the standby for more than a
// second, and false if it cannot tell. It must return when its ctx ends.
func NewProbe(ask func(context.Context) bool) Probe { return Probe{ask} }

func (p Probe) standbyProbe() Probe { return p }

// IsAwaited reports whether a store has a probe, and the probe finds a commit that waits for the standby.
func IsAwaited(ctx context.Context, store any) bool {
	s, ok := store.(Prober)
	return ok && s.standbyProbe().ask(ctx)
}
