package queries

import (
	"slices"
	"time"
)

// rights is the state of the tables that the rule of a result's query reads. It means nothing if the query names none.
type rights struct {
	sum     int64 // of their counters, which also count the changes of other keys
	changed bool  // the result's rows in these tables may differ from those at the snapshot before
	// countedSince is the number of the check since which they have had their triggers, or 0 if they may lack them. Equal sums from
	// before and after a time without triggers prove nothing.
	countedSince int
}

// mayHaveOtherRights reports whether the query's rule may answer differently in a state than at the last snapshot. engine.mu is held.
func (r *result) mayHaveOtherRights(now rights) bool {
	return r.query.hasRuleTables() && (now.changed || now.countedSince != r.rights.countedSince || now.countedSince == 0)
}

// rightsAfterRead returns the rights that a read has seen. The caller publishes them. engine.mu is held.
func (r *result) rightsAfterRead(got reading) rights {
	now := rights{countedSince: got.countedSince}
	for _, w := range got.watches {
		if w.ofRule {
			now.changed = now.changed || !w.isUnchanged(w.rights, w.has)
			now.sum, w.rights = now.sum+w.has, w.has
		}
	}
	return now
}

// pollRights publishes the last rows again if a poll has found a change of the rule's tables. So a viewer loses the page at once, also
// while the query is slow or fails. A lower sum is left to the next read, because the poll may be older than the last one. engine.mu is held.
func (r *result) pollRights() {
	if r.snapshot.Digest == "" || !slices.ContainsFunc(r.watches, func(w *watch) bool { return w.ofRule && w.rights < w.needs }) {
		return
	}
	now := rights{changed: true, countedSince: r.rights.countedSince}
	for _, w := range r.watches {
		if w.ofRule {
			w.rights = max(w.rights, w.counter.last.Sum)
			now.sum += w.rights
		}
	}
	r.publish(r.snapshot.Rows, time.Time{}, now)
}

// noteTriggers records what the check with a number has found about the tables of the query's rule. Engine.mu is held.
func (q *Query) noteTriggers(check int, missing []string) {
	lacksTriggers := slices.ContainsFunc(q.LiveQuery.RuleTables, func(table string) bool { return slices.Contains(missing, table) })
	switch {
	case lacksTriggers || q.source != nil: // a source is not read in one snapshot with the counters
		q.ruleCountedSince = 0
	case q.ruleCountedSince == 0:
		q.ruleCountedSince = check
	}
}
