// Package backups lets the runtime ask a store whether a backup of its database can be restored. The store needs no exported method for it.
package backups

import "context"

// Probe is embedded in a store, under a name that is not exported.
type Probe struct {
	ask func(context.Context) ([]string, error)
}

// Prober is a store that embeds a Probe.
type Prober interface{ backupsProbe() Probe }

// NewProbe returns a probe that calls ask. That function returns a sentence for each thing that would make a restore fail, with its repair.
func NewProbe(ask func(context.Context) ([]string, error)) Probe { return Probe{ask} }

func (p Probe) backupsProbe() Probe { return p }

// Problems returns what the probe of a store finds, or nothing if the store has no probe.
func Problems(ctx context.Context, store any) ([]string, error) {
	s, ok := store.(Prober)
	if !ok {
		return nil, nil
	}
	return s.backupsProbe().ask(ctx)
}
