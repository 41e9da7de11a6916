package queries

import (
	"context"
	"slices"

	"github.com/lockstep-go/lockstep/internal/store"
)

// Inspection says which triggers the database has for the tables of an engine.
type Inspection struct {
	Missing []store.Trigger // of the tables whose changes are not counted
	Exact   []store.Table   // the tables that have the triggers for exact keys
	// Outdated are the tables that have the triggers of release 0.5 in place of those. Their changes are counted, and cause more reads.
	Outdated []store.Table
}

// InspectTriggers reads which triggers the tables of all queries have. It changes nothing, not even what the engine knows.
func (e *Engine) InspectTriggers(ctx context.Context) (Inspection, error) {
	return e.inspectTriggers(ctx, e.Tables())
}

func (e *Engine) inspectTriggers(ctx context.Context, tables []store.Table) (found Inspection, err error) {
	if found.Missing, err = e.cfg.Store.MissingTriggers(ctx, tables); err != nil {
		return Inspection{}, err
	}
	var others []store.Table
	for _, t := range tables {
		switch {
		case !t.Exact || !hasTrigger(t):
		case slices.ContainsFunc(found.Missing, triggerOf(t)):
			others = append(others, t)
		default:
			found.Exact = append(found.Exact, t)
		}
	}
	if found.Outdated, err = e.WithOldTriggers(ctx, others); err != nil {
		return Inspection{}, err
	}
	for _, t := range found.Outdated {
		found.Missing = slices.DeleteFunc(found.Missing, triggerOf(t))
	}
	return found, nil
}

// WithOldTriggers returns those of the tables with exact keys that have the triggers of release 0.5.
func (e *Engine) WithOldTriggers(ctx context.Context, tables []store.Table) (found []store.Table, err error) {
	for _, t := range tables {
		old := []store.Table{withBuckets(t)}
		missing, err := e.cfg.Store.MissingTriggers(ctx, old)
		if err != nil {
			return nil, err
		}
		if len(missing) == 0 {
			found = append(found, t)
		}
	}
	return found, nil
}

// NeededTriggers returns the tables whose triggers must stay. Those of release 0.5 are needed until a table has the ones for exact keys.
func (e *Engine) NeededTriggers(ctx context.Context) ([]store.Table, error) {
	tables := e.Tables()
	found, err := e.inspectTriggers(ctx, tables)
	if err != nil {
		return nil, err
	}
	needed := slices.Clone(tables)
	for _, t := range tables {
		if t.Exact && !slices.Contains(found.Exact, t) {
			needed = append(needed, withBuckets(t))
		}
	}
	return needed, nil
}

func triggerOf(t store.Table) func(store.Trigger) bool {
	return func(trigger store.Trigger) bool { return trigger.Table == t.Name && trigger.Key == t.Key }
}
