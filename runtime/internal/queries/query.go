package queries

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"sync/atomic"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
)

// Query is a live query of an engine.
type Query struct {
	*actors.Definition
	Policy func(context.Context, actors.Request) error // of its group

	source any
	tables []store.Table

	// A read takes one of the group's slots. One query gets at most three quarters of them, so a slow one does not delay the others.
	// Reads for followers get still fewer, so a page that loads does not wait behind thousands of them.
	groupSlots, querySlots chan struct{}
	backgroundSlots        slotQueue

	tableChecks   tableChecks
	slowLogged    atomic.Bool
	waitLogged    atomic.Bool
	overdueLogged atomic.Bool

	// Guarded by Engine.mu.
	unlisted      []string // tables that its reads have used, sorted
	status        Status
	failureLogged time.Time
	failedReads   int       // since the last one that succeeded
	failingSince  time.Time // the first of those

	ruleCountedSince int // see rights.countedSince; guarded by Engine.mu
}

func newQuery(def *actors.Definition, g Group, groupSlots chan struct{}) *Query {
	q := &Query{
		Definition: def, Policy: g.Policy, source: g.Source, groupSlots: groupSlots,
		querySlots: make(chan struct{}, max(1, cap(groupSlots)*3/4)), backgroundSlots: slotQueue{free: max(1, cap(groupSlots)/2)},
	}
	for _, name := range def.LiveQuery.Tables {
		key := def.LiveQuery.Keys[name].Column
		q.tables = append(q.tables, store.Table{Name: name, Key: key, Exact: key != ""})
	}
	return q
}

// check returns all mistakes in the definition of the query.
func (q *Query) check() error {
	problems := []error{q.Check()}
	for _, table := range q.tables {
		if err := table.Validate(); err != nil {
			problems = append(problems, fmt.Errorf("live query %s: %w", q.Name, err))
		}
	}
	return errors.Join(problems...)
}

// keys returns the value of the key for each of the query's tables, or "" if the table has none.
func (q *Query) keys(parameters any) (keys []string, err error) {
	keys = make([]string, len(q.tables))
	for i, table := range q.tables {
		if table.Key != "" {
			if keys[i], err = q.LiveQuery.Keys[table.Name].Value(parameters); err != nil {
				return nil, err
			}
		}
	}
	return keys, nil
}

// every returns the time after which a result is read again without a change.
func (q *Query) every() time.Duration { return cmp.Or(q.LiveQuery.Every, time.Minute) }

func (q *Query) hasRuleTables() bool { return len(q.LiveQuery.RuleTables) > 0 }

// longWait is the time from which the wait for a slot is logged.
const longWait = time.Second

// takeSlot waits until the query may be read. Reads get their slots in the order of their calls. The first long wait is logged.
func (q *Query) takeSlot(log *slog.Logger) (release func()) {
	defer q.watchWait(log)()
	q.querySlots <- struct{}{}
	q.groupSlots <- struct{}{}
	return func() {
		<-q.groupSlots
		<-q.querySlots
	}
}

// watchWait logs a wait for a slot unless stop is called within longWait.
func (q *Query) watchWait(log *slog.Logger) (stop func()) {
	if q.source != nil || q.waitLogged.Load() {
		return func() {}
	}
	timer := time.AfterFunc(longWait, func() { q.logWait(log) })
	return func() { timer.Stop() }
}

func (q *Query) logWait(log *slog.Logger) {
	if !q.waitLogged.Swap(true) {
		log.Warn("a live query waits for other reads, so its pages are late: raise QueryConnections in the Config of the store, or make the reads faster",
			"query", q.Name, "waited", longWait, "connections", cap(q.groupSlots), "for_one_query", cap(q.querySlots))
	}
}

// mayLogFailure reports whether no failure was logged within the last retry interval: thousands of results can fail together. Engine.mu is held.
func (q *Query) mayLogFailure(now time.Time) bool {
	if now.Sub(q.failureLogged) < firstRetry {
		return false
	}
	q.failureLogged = now
	return true
}

// Status describes what a live query has done in this process. runtime.QueryStatus documents the fields.
type Status struct {
	Name            string
	Tables          []string
	WithoutTriggers []string
	Unlisted        []string
	Open            int
	Reads, Failures int64
	LastDuration    time.Duration
	LastError       error
	LastErrorAt     time.Time
}

// record adds a read to the status. Engine.mu is held.
func (q *Query) record(got reading) {
	q.status.Reads++
	q.status.LastDuration = got.took
	if got.err == nil {
		q.failedReads = 0
		return
	}
	q.status.Failures++
	q.status.LastError, q.status.LastErrorAt = got.err, time.Now()
	if q.failedReads++; q.failedReads == 1 {
		q.failingSince = time.Now()
	}
}

// Status returns the status of each query, in the order of their names.
func (e *Engine) Status() (list []Status) {
	e.mu.Lock()
	defer e.mu.Unlock()
	for _, q := range e.sorted() {
		s := q.status
		s.Name, s.Tables, s.Unlisted = q.Name, slices.Clone(q.LiveQuery.Tables), slices.Clone(q.unlisted)
		for _, table := range q.tables {
			if slices.Contains(e.triggers.missing, table.Name) && !e.triggers.counted[table] {
				s.WithoutTriggers = append(s.WithoutTriggers, table.Name)
			}
		}
		list = append(list, s)
	}
	return list
}
