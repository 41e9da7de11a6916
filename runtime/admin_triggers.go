package runtime

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/runtime/store"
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
	return a.listTriggers(ctx, a.rt.store.Triggers)
}

// MissingTriggers is like Triggers, but omits the triggers that are installed, enabled and up to date.
func (a Admin) MissingTriggers(ctx context.Context) ([]Trigger, error) {
	return a.listTriggers(ctx, a.rt.store.MissingTriggers)
}

// UnusedTriggers returns the DDL that drops the triggers which this program does not need. Another program on the same database may
// still need them. It changes nothing.
func (a Admin) UnusedTriggers(ctx context.Context) ([]Trigger, error) {
	return a.listTriggers(ctx, a.rt.store.UnusedTriggers)
}

func (a Admin) listTriggers(ctx context.Context, list func(context.Context, []store.Table) ([]store.Trigger, error)) ([]Trigger, error) {
	if err := a.may(ctx, "list", "trigger", ""); err != nil {
		return nil, err
	}
	found, err := list(ctx, a.rt.queries.Tables())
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
	return a.dropTriggers(ctx, "all", nil)
}

// DropUnusedTriggers is like DropTriggers, but keeps the triggers that this program needs.
func (a Admin) DropUnusedTriggers(ctx context.Context) (tables []string, err error) {
	return a.dropTriggers(ctx, "unused", a.rt.queries.Tables())
}

func (a Admin) dropTriggers(ctx context.Context, detail string, keep []store.Table) ([]string, error) {
	x := action[[]string]{
		name: "drop", resource: "trigger", detail: detail, input: detail, summary: func(tables []string) string { return strings.Join(tables, ", ") },
	}
	return act(ctx, a, x, func() ([]string, error) {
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

// checkTriggers names the tables whose changes are not counted (Q14). A program that follows no table does not have this check.
func (a Admin) checkTriggers(ctx context.Context, r *Report) {
	tables := slices.DeleteFunc(a.rt.queries.Tables(), store.Table.IsTopic)
	if len(tables) == 0 {
		return
	}
	missing, err := a.rt.store.MissingTriggers(ctx, tables)
	var names []string
	for _, t := range missing {
		names = append(names, fmt.Sprintf("%s (%s)", t.Table, cmp.Or(t.Problem, `run what "admin triggers" prints`)))
	}
	slices.Sort(names)
	switch {
	case err != nil:
		r.add("triggers", Skip, "%v", err)
	case len(names) > 0:
		r.add("triggers", Warn, "pages show changes late, because these tables have no triggers: %s", strings.Join(slices.Compact(names), ", "))
	default:
		r.add("triggers", Pass, "every table of a live query has its triggers")
	}
}
