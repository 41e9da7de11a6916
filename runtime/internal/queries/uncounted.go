package queries

import (
	"slices"
	"time"
)

// A result is uncounted if its rows can change while its counters stay the same: its query has read a table that it does not list, or a
// listed table lacks its triggers, or a check for one of these has failed. Such a result is polled. These reads share one slot in the
// process, so the mistake cannot overload the database. If one is overdue, the followers are notified as after a failed read (Q23).
const (
	uncountedEvery = 1500 * time.Millisecond
	currentWithin  = 2 * time.Second // of a commit (Q1)
)

// uncountedTable returns a table of the query whose changes may not be counted, or "". e.mu is held.
func (e *Engine) uncountedTable(q *Query) string {
	if len(q.unlisted) > 0 {
		return q.unlisted[0]
	}
	for _, table := range q.tables {
		if hasTrigger(table) && !e.triggers.counted[table] {
			return table.Name
		}
	}
	return ""
}

// isUncounted reports whether the last snapshot may lack a change that no counter shows. That ends only with a read, because triggers do
// not count what was committed before them. engine.mu is held.
func (r *result) isUncounted() bool { return r.engine.uncounted[r] }

// findUncounted starts to poll the results whose query has become uncounted since their last read. e.mu is held.
func (e *Engine) findUncounted() {
	for _, r := range e.results {
		if r.isUncounted() || r.due.IsZero() || e.uncountedTable(r.query) == "" {
			continue
		}
		e.uncounted[r] = true
		if !r.reading && r.failures == 0 {
			r.readBy(latest(r.pauseEnd, r.began.Add(uncountedEvery)))
			r.setDeadline()
			r.extendDeadline()
			r.wakeUp()
		}
	}
}

// planNextRead sets when the result is read again, after a read that has succeeded. engine.mu is held.
func (r *result) planNextRead(now time.Time, pause time.Duration, got reading) {
	e := r.engine
	if !got.uncounted && e.uncountedTable(r.query) == "" {
		delete(e.uncounted, r)
		r.due, r.deadline, r.overdue = now.Add(max(pause, r.interval()-got.took)), time.Time{}, false
		return
	}
	e.uncounted[r] = true
	// Only a read in time ends the notice, which would otherwise blink for as long as the polls are too many.
	r.overdue = r.overdue && len(r.followers) > 0 && now.After(r.deadline)
	r.due = now.Add(max(pause, min(r.query.every(), uncountedEvery)-got.took))
	r.setDeadline()
}

// setDeadline sets when the next read must have ended. A slow query gets the time for its pause and its read, as it does if it is counted.
// engine.mu is held.
func (r *result) setDeadline() {
	r.deadline = latest(r.began.Add(currentWithin), r.due.Add(2*r.took))
}

// extendDeadline leaves time for a read that has only now become necessary. engine.mu is held.
func (r *result) extendDeadline() {
	if !r.deadline.IsZero() {
		r.deadline = latest(r.deadline, time.Now().Add(max(currentWithin-uncountedEvery, 2*r.took)))
	}
}

// watchDeadline notifies the followers unless stop is called before a deadline. A zero deadline is none.
func (r *result) watchDeadline(deadline time.Time) (stop func()) {
	if deadline.IsZero() {
		return func() {}
	}
	timer := time.AfterFunc(time.Until(deadline), r.reportMissedDeadline)
	return func() { timer.Stop() }
}

func (r *result) reportMissedDeadline() {
	e, q := r.engine, r.query
	e.mu.Lock()
	missed := len(r.followers) > 0 && !r.deadline.IsZero() && !time.Now().Before(r.deadline)
	if missed {
		r.overdue = true
		r.reportFailing()
	}
	table, results := e.uncountedTable(q), len(e.uncounted)
	e.mu.Unlock()
	if missed && !q.overdueLogged.Swap(true) {
		e.cfg.Logger.Warn("the polls of a live query are overdue, so its pages say that they are out of date: list its tables, and install their triggers",
			"query", q.Name, "table", table, "polled_results", results)
	}
}

func latest(times ...time.Time) time.Time { return slices.MaxFunc(times, time.Time.Compare) }
