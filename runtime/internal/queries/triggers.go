package queries

import (
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
)

const (
	checkEvery         = time.Minute     // how often triggers are checked while pages are open
	mergeEvery         = 5 * time.Minute // how often the counters of ended sessions are merged
	maintenanceTimeout = 30 * time.Second
	refreshTimeout     = 2 * time.Second // of a check for which an operator waits
)

// triggers is what an engine knows about the triggers of its tables.
type triggers struct {
	needed   chan struct{}        // receives when a query with tables was added
	late     chan struct{}        // holds one value for the first read, which closes it
	counted  map[store.Table]bool // the tables that had their triggers at the last check; guarded by Engine.mu
	missing  []string             // tables, at the last check; guarded by Engine.mu
	exact    []store.Table        // those that had the triggers for exact keys; guarded by Engine.mu
	outdated []store.Table        // those that had only the triggers of release 0.5; guarded by Engine.mu
	checked  time.Time            // when the last check began; guarded by Engine.mu
	checks   int                  // that have succeeded; guarded by Engine.mu
	absent   bool                 // one of those could not have triggers, usually because it did not exist; guarded by Engine.mu
}

func newTriggers() triggers {
	t := triggers{needed: make(chan struct{}, 1), late: make(chan struct{}, 1)}
	signal(t.late)
	return t
}

// mayUseBuckets reports whether a table with exact keys may still have only the triggers of release 0.5. Its results then watch the
// counters of both, so the triggers can be exchanged at any time. Engine.mu is held.
func (t *triggers) mayUseBuckets(table store.Table) bool {
	return table.Exact && hasTrigger(table) && !slices.Contains(t.exact, table)
}

// withBuckets returns a table as release 0.5 follows it.
func withBuckets(t store.Table) store.Table { return store.Table{Name: t.Name, Key: t.Key} }

// Tables returns the tables of all queries and of identities, each once for each of its keys.
func (e *Engine) Tables() (tables []store.Table) {
	add := func(more []store.Table) {
		for _, table := range more {
			if table.Name != "" && !slices.Contains(tables, table) {
				tables = append(tables, table)
			}
		}
	}
	for _, q := range e.sorted() {
		add(q.tables)
	}
	add(e.identity[:])
	return tables
}

// PrepareTriggers installs missing triggers if the configuration allows that, and logs those that are still missing. Nothing of this is
// an error: without triggers, results are polled.
func (e *Engine) PrepareTriggers(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, maintenanceTimeout)
	defer cancel()
	if tables := e.Tables(); e.cfg.InstallTriggers && slices.ContainsFunc(tables, hasTrigger) {
		if err := e.cfg.Store.InstallTriggers(ctx, tables); err != nil {
			e.cfg.Logger.Warn("could not install the triggers of live queries", "error", err)
		}
	}
	e.checkTriggers(ctx)
}

// installLateTriggers tries once more before the first read, because an application may create its tables after it has opened the
// runtime. Other reads wait for it.
func (e *Engine) installLateTriggers() {
	if _, first := <-e.triggers.late; !first {
		return
	}
	defer close(e.triggers.late)
	e.mu.Lock()
	absent := e.triggers.absent
	e.mu.Unlock()
	if absent && e.cfg.InstallTriggers {
		e.PrepareTriggers(e.ctx)
	}
}

// checkTriggers logs each table whose triggers are missing, unless they were at the last check too.
func (e *Engine) checkTriggers(ctx context.Context) {
	queries, tables := e.sorted(), e.Tables()
	if !slices.ContainsFunc(tables, hasTrigger) {
		return
	}
	e.mu.Lock()
	e.triggers.checked = time.Now()
	e.mu.Unlock()
	found, err := e.inspectTriggers(ctx, tables)
	if err != nil {
		if e.ctx.Err() == nil {
			e.cfg.Logger.Warn("could not check the triggers of live queries, so a query is polled until its triggers were seen once", "error", err)
		}
		return
	}
	var names []string
	missing := found.Missing
	for _, trigger := range missing {
		names = append(names, trigger.Table)
	}
	e.mu.Lock()
	before, wasOutdated := e.triggers.missing, len(e.triggers.outdated) > 0
	e.triggers.missing, e.triggers.outdated = names, found.Outdated
	e.triggers.checks++
	e.useExactKeys(found.Exact)
	e.noteCounted(tables, missing)
	for _, q := range queries {
		q.noteTriggers(e.triggers.checks, names)
	}
	e.triggers.absent = slices.ContainsFunc(missing, func(t store.Trigger) bool { return t.Problem != "" })
	e.mu.Unlock()
	if len(found.Outdated) > 0 && !wasOutdated {
		e.cfg.Logger.Info("a table has outdated triggers, so a change also reads the pages of other keys: \"admin doctor\" says how to replace them",
			"table", found.Outdated[0].Name)
	}
	for _, trigger := range missing {
		switch {
		case slices.Contains(before, trigger.Table):
		case trigger.Problem != "":
			e.cfg.Logger.Warn("a table of a live query cannot have triggers",
				"table", trigger.Table, "effect", e.EffectOfMissing(trigger), "reason", trigger.Problem)
		default:
			e.cfg.Logger.Warn("a table has no triggers: set Config.InstallTriggers, or run what \"admin triggers\" prints",
				"table", trigger.Table, "effect", e.EffectOfMissing(trigger), "sql", strings.Join(trigger.Statements, ";\n"))
		}
	}
}

// noteCounted records which of the tables have their triggers, and polls the results of the others. e.mu is held.
func (e *Engine) noteCounted(tables []store.Table, missing []store.Trigger) {
	counted := map[store.Table]bool{}
	for _, table := range tables {
		counted[table] = !slices.ContainsFunc(missing, triggerOf(table))
	}
	if !maps.Equal(counted, e.triggers.counted) {
		e.triggers.counted = counted
		e.findUncounted()
	}
}

// EffectOfMissing describes what happens while triggers are missing, for the log and for operators.
func (e *Engine) EffectOfMissing(missing ...store.Trigger) string {
	isMissing := func(t store.Table) bool { return slices.ContainsFunc(missing, triggerOf(t)) }
	polls, delaysRights := false, slices.ContainsFunc(e.identity[:], isMissing)
	for _, q := range e.sorted() {
		for _, table := range q.tables {
			if isMissing(table) {
				polls, delaysRights = true, delaysRights || slices.Contains(q.LiveQuery.RuleTables, table.Name)
			}
		}
	}
	var effects []string
	if polls {
		effects = append(effects, "live queries are polled")
	}
	if delaysRights {
		effects = append(effects, "open pages lose a right only at their regular check")
	}
	return strings.Join(effects, ", and ")
}

// useExactKeys records which tables have the triggers for exact keys. If a table has got or lost them, its results watch other counters,
// and are read once. e.mu is held.
func (e *Engine) useExactKeys(tables []store.Table) {
	before := e.triggers.exact
	if e.triggers.exact = tables; slices.Equal(before, tables) {
		return
	}
	differs := func(t store.Table) bool { return slices.Contains(before, t) != slices.Contains(tables, t) }
	for _, r := range e.results {
		if slices.ContainsFunc(r.query.tables, differs) {
			r.watchTables()
			e.fresh[r] = struct{}{}
		}
	}
}

// RefreshTriggers checks the triggers if the last check is older than maxAge, so that Status and Finding describe the present.
func (e *Engine) RefreshTriggers(ctx context.Context, maxAge time.Duration) {
	e.mu.Lock()
	due := time.Since(e.triggers.checked) >= maxAge
	e.mu.Unlock()
	if due {
		ctx, cancel := context.WithTimeout(ctx, refreshTimeout)
		defer cancel()
		e.checkTriggers(ctx)
	}
}

// Maintain checks the triggers and merges the counters until ctx ends. It does nothing while no query has a table.
func (e *Engine) Maintain(ctx context.Context) error {
	select {
	case <-e.triggers.needed:
		defer signal(e.triggers.needed) // for the next call
	case <-ctx.Done():
		return nil
	}
	check, merge := time.NewTicker(checkEvery), time.NewTimer(checkEvery) // the first merge is early, for processes that restart often
	defer check.Stop()
	defer merge.Stop()
	for {
		select {
		case <-check.C:
			e.checkFollowedTriggers(ctx)
		case <-merge.C:
			e.mergeCounters(ctx)
			merge.Reset(mergeEvery)
		case <-ctx.Done():
			return nil
		}
	}
}

func (e *Engine) checkFollowedTriggers(ctx context.Context) {
	e.mu.Lock()
	followed := e.polling
	e.mu.Unlock()
	if followed {
		ctx, cancel := context.WithTimeout(ctx, maintenanceTimeout)
		defer cancel()
		e.checkTriggers(ctx)
	}
}

// checkTriggersAfterIdle starts the check that Maintain has left out while no page was open. Engine.mu is held.
func (e *Engine) checkTriggersAfterIdle() {
	if time.Since(e.triggers.checked) > checkEvery {
		e.triggers.checked = time.Now()
		e.running.Go(func() { e.checkFollowedTriggers(e.ctx) })
	}
}

func (e *Engine) mergeCounters(ctx context.Context) {
	limited, cancel := context.WithTimeout(ctx, maintenanceTimeout)
	defer cancel()
	if err := e.cfg.Store.MergeCounters(limited); err != nil && ctx.Err() == nil {
		e.cfg.Logger.Warn("could not merge the change counters of tables", "error", err)
	}
}
