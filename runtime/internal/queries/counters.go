package queries

import (
	"slices"

	"github.com/lockstep-go/lockstep/internal/store"
)

// counter is a counter that results watch. Engine.mu guards it.
//
// Each poll compares it with the poll before, and marks the watches that the difference may concern. So a watch learns of every change
// that commits after it was added.
type counter struct {
	name    string
	watches map[string][]*watch // by the fingerprint of their key; "" if each change concerns them
	polled  bool                // last is the answer of a poll
	last    store.KeyChanges
}

// watch connects a result with one of its counters. The result is behind while has is less than needs. Engine.mu guards it.
type watch struct {
	result      *result // nil if the watch is for FollowIdentity
	changed     func()  // of FollowIdentity
	counter     *counter
	table       *store.Table // of the query
	fingerprint string
	place       int32 // among the counter's watches with that fingerprint
	ofRule      bool  // the query's rule reads the table
	removed     bool  // no poll marks it any more, but a running read may still have it

	needs  int64 // the sum at the last poll that found a change for the result
	has    int64 // the sum in the last read, or unknown
	rights int64 // the sum for which the result has last decided whether pages must ask the rule, or unknown
}

// unknown is less than any sum.
const unknown = -1

// watchTables adds a result to the counters of its tables, in place of those that it has watched. It is then behind. engine.mu is held.
func (r *result) watchTables() {
	e := r.engine
	r.unwatchTables()
	for i, table := range r.query.tables {
		w := watch{result: r, table: &r.query.tables[i], ofRule: slices.Contains(r.query.LiveQuery.RuleTables, table.Name)}
		r.watches = append(r.watches, e.watchKey(w, r.keys[i])...)
	}
}

// watchKey adds a copy of a watch to each counter that follows a key of its table. e.mu is held.
func (e *Engine) watchKey(like watch, key string) []*watch {
	table := *like.table
	names := e.cfg.Store.CountersOf(table, key)
	exact := len(names) - 1 // the place of the counter that lists keys, if the table has one
	if e.triggers.mayUseBuckets(table) {
		names = append(names, e.cfg.Store.CountersOf(withBuckets(table), key)[1:]...) // the first is that of the table
	}
	copies := slices.Repeat([]watch{like}, len(names)) // one object for the garbage collector
	if table.Exact {
		copies[exact].fingerprint = e.cfg.Store.Fingerprint(table, key)
	}
	added := make([]*watch, len(names))
	for i, name := range names {
		added[i] = &copies[i]
		e.watch(added[i], name)
	}
	return added
}

// watch adds a watch to one counter. e.mu is held.
func (e *Engine) watch(w *watch, name string) {
	c := e.counters[name]
	if c == nil {
		c = &counter{name: name, watches: map[string][]*watch{}}
		e.counters[name] = c
	}
	w.counter, w.has, w.rights = c, unknown, unknown
	w.place, c.watches[w.fingerprint] = int32(len(c.watches[w.fingerprint])), append(c.watches[w.fingerprint], w) //nolint:gosec // there are far fewer
}

// unwatchTables removes a result from its counters. engine.mu is held.
func (r *result) unwatchTables() {
	r.engine.unwatch(r.watches)
	r.watches = nil
}

// unwatch removes watches from their counters, and forgets the counters that have no others. e.mu is held.
func (e *Engine) unwatch(watches []*watch) {
	for _, w := range watches {
		c := w.counter
		all := c.watches[w.fingerprint]
		last := len(all) - 1
		all[w.place], all[last].place = all[last], w.place
		if all[last], c.watches[w.fingerprint] = nil, all[:last]; last == 0 {
			delete(c.watches, w.fingerprint)
		}
		if len(c.watches) == 0 {
			delete(e.counters, c.name)
		}
		w.removed = true
	}
}

// counterNames returns the names of the counters of watches.
func counterNames(watches []*watch) []string {
	names := make([]string, len(watches))
	for i, w := range watches {
		names[i] = w.counter.name
	}
	return names
}

// hasFingerprints reports whether any of the counter's watches has a fingerprint.
func (c *counter) hasFingerprints() bool { return len(c.watches) > 1 || c.watches[""] == nil }

// advance records what a poll has read, and calls mark for each watch that the change since the last poll may concern.
func (c *counter) advance(now store.KeyChanges, mark func(*watch)) {
	changed := !c.polled || now.Sum != c.last.Sum
	c.polled, c.last = true, now
	markAll := func(watches []*watch) {
		for _, w := range watches {
			w.needs = now.Sum
			mark(w)
		}
	}
	switch {
	case !changed:
	case now.Complete:
		markAll(c.watches[""])
		for _, key := range now.Fingerprints {
			markAll(c.watches[key])
		}
	default:
		for _, watches := range c.watches {
			markAll(watches)
		}
	}
}

// isUnchanged reports whether the result's rows are the same at two sums of the counter. If the sums differ, the last poll must have
// seen the later one, and have found only changes of other keys.
func (w *watch) isUnchanged(from, to int64) bool {
	return from == to || !w.removed && w.needs <= from && from < to && w.counter.polled && to == w.counter.last.Sum
}

// isBehind reports whether a poll has found a change that the last snapshot may lack. engine.mu is held.
func (r *result) isBehind() bool {
	return slices.ContainsFunc(r.watches, func(w *watch) bool { return w.has < w.needs })
}

// isAhead reports whether a result has seen more than the last poll. engine.mu is held.
func (r *result) isAhead() bool {
	return slices.ContainsFunc(r.watches, func(w *watch) bool { return w.counter.polled && max(w.has, w.rights) > w.counter.last.Sum })
}

// forgetSums makes a result behind, because the database may have lost commits that it has seen. engine.mu is held.
func (r *result) forgetSums() {
	for _, w := range r.watches {
		w.has, w.rights = unknown, unknown
	}
}
