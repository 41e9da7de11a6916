package queries

import (
	"slices"

	"github.com/lockstep-go/lockstep/runtime/store"
)

// rights is the state of the tables that the rule of a result's query reads. It means nothing if the query names none.
type rights struct {
	sum int64 // of their counters
	// countedSince is the number of the check since which they have had their triggers, or 0 if they may lack them. Equal sums from
	// before and after a time without triggers prove nothing.
	countedSince int
}

// mayHaveOtherRights reports whether the query's rule may answer differently in a state than at the last snapshot. engine.mu is held.
func (r *result) mayHaveOtherRights(now rights) bool {
	return len(r.ruleCounters) > 0 && (now != r.rights || now.countedSince == 0)
}

// pollRights publishes the last rows again if a poll has found a change of the rule's tables. So a viewer loses the page at once, also
// while the query is slow or fails. A lower sum is left to the next read, because the poll may be older than the last one. engine.mu is held.
func (r *result) pollRights(counters store.Counters) {
	if sum := sumOf(counters, r.ruleCounters); sum > r.rights.sum && r.snapshot.Digest != "" {
		r.publish(reading{rows: r.snapshot.Rows, rights: rights{sum, r.rights.countedSince}})
	}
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
