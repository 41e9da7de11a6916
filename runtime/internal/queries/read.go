package queries

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/mistake"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
)

const (
	// readTimeout limits one read, and one poll of the counters.
	readTimeout = 5 * time.Second
	// slowRead is the duration from which a query is logged as slow.
	slowRead = time.Second
)

// reading is what one read has returned.
type reading struct {
	rows *untyped.Rows    // nil if the row does not exist
	sums map[string]int64 // of the result's counters
	at   time.Time        // by the database's clock, if the read has asked the database
	took time.Duration
	ran  time.Duration // the part of took in the query's function, without the wait for a connection
	err  error

	watches      []*watch // of the result when the read began
	countedSince int      // see rights.countedSince
	uncounted    bool     // its query was uncounted when the read began, or the check of its tables has failed
}

// readRows calls the function of a result's query.
func (e *Engine) readRows(r *result) reading {
	q := r.query
	read := e.readSource
	if q.source == nil {
		read = e.readTables
		e.installLateTriggers()
	}
	ctx, cancel := context.WithTimeout(e.ctx, readTimeout)
	defer cancel()
	began := time.Now()
	var got reading
	e.mu.Lock()
	got.watches, got.countedSince, got.uncounted = r.watches, q.ruleCountedSince, e.uncountedTable(q) != ""
	e.mu.Unlock()
	counters, err := read(ctx, r, &got)
	got.sums, got.at, got.took = counters.Sums, counters.Now, time.Since(began)
	if got.ran >= slowRead && q.source == nil && !q.slowLogged.Swap(true) {
		e.cfg.Logger.Warn("a live query is slow, so its pages show changes late: add an index, or read fewer rows",
			"query", q.Name, "took", got.ran.Round(time.Millisecond), "limit", readTimeout)
	}
	switch {
	case err != nil && ctx.Err() != nil:
		got.err = fmt.Errorf("live query %s took longer than its limit of %v: %v", q.Name, readTimeout, err)
	case err != nil:
		got.err = fmt.Errorf("live query %s: %w", q.Name, err)
	}
	return got
}

// readTables reads rows and counters in one transaction, and checks which tables the read has used if that is due.
func (e *Engine) readTables(ctx context.Context, r *result, got *reading) (store.Counters, error) {
	q := r.query
	var checked []string // the statements of the read, if it has succeeded and is checked
	read := store.RowsRead{
		Counters: counterNames(got.watches), SQL: q.LiveQuery.SQL,
		Read: func(ctx context.Context, tx any) error {
			return cmp.Or(r.callFunction(ctx, tx, got), ctx.Err()) // a function that ignores rows.Err has returned only some rows
		},
	}
	if q.needsChecks() {
		read.FindTables = func(texts []string) bool {
			if len(texts) > 0 && (e.cfg.Strict || mistake.UnderDev() || q.tableChecks.take(texts)) {
				checked = texts
			}
			return checked != nil
		}
	}
	found, err := e.cfg.Store.ReadRows(ctx, read)
	switch {
	case err == nil:
		q.tableChecks.remember(checked)
	case checked != nil && !e.cfg.Strict && ctx.Err() == nil: // only the check has failed
		got.uncounted = true
		if !q.tableChecks.failureLogged.Swap(true) {
			e.cfg.Logger.Warn("could not check which tables a live query reads, so it is polled until a check succeeds", "query", q.Name, "error", err)
		}
	default:
		return store.Counters{}, err
	}
	e.warnAboutTenant(q, found.WithoutTenant)
	return found.Counters, e.checkTables(q, found.Tables)
}

// readSource reads a query that takes no transaction. The counters come first, so a change during the read causes another one.
func (e *Engine) readSource(ctx context.Context, r *result, got *reading) (counters store.Counters, err error) {
	counters.Now = time.Now()
	if len(got.watches) > 0 {
		if counters, err = e.cfg.Store.Counters(ctx, counterNames(got.watches)); err != nil {
			return counters, err
		}
	}
	return counters, r.callFunction(ctx, r.query.source, got)
}

// callFunction calls the function of the query, and sets rows and ran of got.
func (r *result) callFunction(ctx context.Context, tx any, got *reading) error {
	parameters, err := r.engine.Parameters(r.query, r.address.ID)
	if err != nil {
		return err
	}
	began := time.Now()
	rows, err := r.query.LiveQuery.Read(ctx, tx, parameters)
	got.ran = time.Since(began)
	if errors.Is(err, actors.ErrNotFound) {
		return nil
	}
	got.rows = rows
	return err
}

// tenantAdvice is the fix for a query that relies on a hook of the pool for row-level security.
const tenantAdvice = "a hook of the pool gets no request from a live query: make the tenant a parameter, and call set_config or SET LOCAL ROLE " +
	"in the query's function"

// warnAboutTenant logs the tables that a read has used under row-level security without choosing a tenant. That fails no read, not even in a
// test, because the connection may have a fixed tenant, and the pool's hook another purpose.
func (e *Engine) warnAboutTenant(q *Query, tables []string) {
	if len(tables) > 0 {
		mistake.Report(e.ctx, e.cfg.Logger, q.mistakeAbout(tables, "row-level security may hide rows from a live query, because "+tenantAdvice))
	}
}

// hasTrigger reports whether t is a real table, and not a name such as "topic:prices".
func hasTrigger(t store.Table) bool { return !t.IsTopic() }
