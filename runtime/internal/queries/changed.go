package queries

import (
	"context"
	"slices"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
)

// Changed returns the addresses whose results may lack a commit from before the call. It reads their counters in one statement, and no rows.
// A result whose changes are not counted is always among them.
func (e *Engine) Changed(ctx context.Context, of []actors.Address) ([]actors.Address, error) {
	var counters store.Counters
	counted, names := e.counted(of)
	if len(names) > 0 {
		var err error
		if counters, err = e.cfg.Store.Counters(ctx, names); err != nil {
			return nil, err
		}
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(of), func(a actors.Address) bool {
		r := counted[a]
		return r != nil && len(r.watches) > 0 && !slices.ContainsFunc(r.watches, func(w *watch) bool {
			return !w.isUnchanged(w.has, counters.Sums[w.counter.name])
		})
	}), nil
}

// counted returns the results that were read and whose changes triggers count, with the names of their counters.
func (e *Engine) counted(of []actors.Address) (results map[actors.Address]*result, names []string) {
	e.mu.Lock()
	defer e.mu.Unlock()
	results = map[actors.Address]*result{}
	for _, a := range of {
		r := e.results[a]
		if r != nil && r.snapshot.Digest != "" && len(r.watches) > 0 && !r.isUncounted() {
			results[a], names = r, append(names, counterNames(r.watches)...)
		}
	}
	slices.Sort(names)
	return results, slices.Compact(names)
}
