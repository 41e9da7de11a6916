package runtime

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/internal/store"
)

// Trigger is the DDL that creates or drops the triggers for one table of the live queries. A table has one for each of its keys.
type Trigger struct {
	Table      string   `json:"table"`
	Key        string   `json:"key,omitempty"`
	Statements []string `json:"statements,omitempty"` // without a final semicolon
	Problem    string   `json:"problem,omitempty"`    // why the table cannot have triggers; there are no statements then
}

// Triggers returns the DDL of all triggers that this program's live queries need, for a migration. It changes nothing.
func (a Admin) Triggers(ctx context.Context) ([]Trigger, error) {
	return a.listTriggers(ctx, func() ([]store.Trigger, error) { return a.rt.store.Triggers(ctx, a.rt.queries.Tables()) })
}

// MissingTriggers is like Triggers, but omits the triggers that are installed, enabled and up to date. It also omits a key that
// has the triggers of release 0.5, because these still count each change. Doctor names such tables.
func (a Admin) MissingTriggers(ctx context.Context) ([]Trigger, error) {
	return a.listTriggers(ctx, func() ([]store.Trigger, error) {
		found, err := a.rt.queries.InspectTriggers(ctx)
		return found.Missing, err
	})
}

// UnusedTriggers returns the DDL that drops the triggers which this program does not need. Another program on the same database may
// still need them. It changes nothing.
func (a Admin) UnusedTriggers(ctx context.Context) ([]Trigger, error) {
	return a.listTriggers(ctx, func() ([]store.Trigger, error) {
		keep, err := a.rt.queries.NeededTriggers(ctx)
		if err != nil {
			return nil, err
		}
		return a.rt.store.UnusedTriggers(ctx, keep)
	})
}

func (a Admin) listTriggers(ctx context.Context, list func() ([]store.Trigger, error)) ([]Trigger, error) {
	if err := a.may(ctx, "list", "trigger", ""); err != nil {
		return nil, err
	}
	found, err := list()
	if err != nil {
		return nil, fmt.Errorf("list triggers: %w", err)
	}
	triggers := make([]Trigger, len(found))
	for i, t := range found {
		triggers[i] = Trigger(t)
	}
	return triggers, nil
}

// DropTriggers drops all of Lockstep's triggers, and returns the tables that had some. Pages then follow these tables only by the Every
// of their queries. After an error, some triggers may have been dropped.
func (a Admin) DropTriggers(ctx context.Context) (tables []string, err error) {
	return a.dropTriggers(ctx, "all", func(context.Context) ([]store.Table, error) { return nil, nil })
}

// DropUnusedTriggers is like DropTriggers, but keeps the triggers that this program needs.
func (a Admin) DropUnusedTriggers(ctx context.Context) (tables []string, err error) {
	return a.dropTriggers(ctx, "unused", a.rt.queries.NeededTriggers)
}

func (a Admin) dropTriggers(ctx context.Context, detail string, needed func(context.Context) ([]store.Table, error)) ([]string, error) {
	x := action[[]string]{
		name: "drop", resource: "trigger", detail: detail, input: detail, summary: func(tables []string) string { return strings.Join(tables, ", ") },
	}
	return act(ctx, a, x, func() ([]string, error) {
		keep, err := needed(ctx)
		if err != nil {
			return nil, fmt.Errorf("drop triggers: %w", err)
		}
		unused, err := a.rt.store.UnusedTriggers(ctx, keep)
		if err == nil {
			err = a.rt.store.DropTriggers(ctx, keep)
		}
		if err != nil {
			return nil, fmt.Errorf("drop triggers: %w", err)
		}
		tables := make([]string, len(unused))
		for i, t := range unused {
			tables[i] = t.Table
		}
		return tables, nil
	})
}

// checkTriggers names the tables whose changes are not counted (Q14), or else those that have the triggers of release 0.5. A program that
// follows no table does not have this check.
func (a Admin) checkTriggers(ctx context.Context, r *Report) {
	if len(slices.DeleteFunc(a.rt.queries.Tables(), store.Table.IsTopic)) == 0 {
		return
	}
	found, err := a.rt.queries.InspectTriggers(ctx)
	var superseded []store.Table
	if err == nil {
		superseded, err = a.rt.queries.WithOldTriggers(ctx, found.Exact)
	}
	var missing []string
	for _, t := range found.Missing {
		missing = append(missing, fmt.Sprintf("%s (%s)", t.Table, cmp.Or(t.Problem, `run what "admin triggers" prints`)))
	}
	switch {
	case err != nil:
		r.add("triggers", Skip, "%v", err)
	case len(missing) > 0:
		r.add("triggers", Warn, "%s, because these tables have no triggers: %s", a.rt.queries.EffectOfMissing(found.Missing...), joinSorted(missing))
	case len(found.Outdated) > 0:
		r.add("triggers", Warn, `a change also reads the pages of other keys, because the triggers of %s are outdated: deploy this build. `+
			`Unless it has Config.InstallTriggers, then run what "admin triggers" prints. If this warning stays, see "Exact keys" in the manual's page on upgrading`,
			tableNames(found.Outdated))
	case len(superseded) > 0:
		r.add("triggers", Warn, `writes to %s are slower than necessary, because outdated triggers are left: `+
			`run "admin triggers --drop --unused"`, tableNames(superseded))
	default:
		r.add("triggers", Pass, "every table of a live query has its triggers")
	}
}

func tableNames(tables []store.Table) string {
	var names []string
	for _, t := range tables {
		names = append(names, t.Name)
	}
	return joinSorted(names)
}

// joinSorted lists each name once.
func joinSorted(names []string) string {
	return strings.Join(slices.Compact(slices.Sorted(slices.Values(names))), ", ")
}
