// Package queries reads live queries, and reads them again when their tables change.
//
// The [Engine] keeps one result for each query and value of its parameters. One goroutine at a time does the reads of a result, one after
// another, so the snapshots of a result have an order and any number of viewers share each read (result.go).
//
// Triggers count the changes of each table. A read notes the sums of its counters, in the same transaction as its rows. While pages follow
// results, one statement polls all counters, and a second one asks which keys the changed counters have counted (poll.go). Each counter
// knows its results by their keys, so a poll visits only those that it concerns (counters.go).
//
// Reads are checked for tables that their query does not list (unlisted.go), and listed tables for their triggers (triggers.go). A result
// whose changes may not be counted is read again by the clock (uncounted.go).
//
// A result gets a new revision if its content has changed. The revision is the time of that read, not the sum: rows can also change
// without being counted, and equal revisions must mean equal rows.
//
// A change of the tables that the query's rule reads also makes a revision. Each snapshot names the last such revision, and the hub asks the
// rule before a page gets it (rights.go). The same polls tell the hub about changes of a page's user and session (identity.go).
package queries

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/alarms"
	"github.com/lockstep-go/lockstep/internal/rates"
	"github.com/lockstep-go/lockstep/internal/store"
)

// Config is what an Engine needs of its runtime.
type Config struct {
	Store           store.Tables
	Logger          *slog.Logger
	InstallTriggers bool
	// Principals and Sessions are the tables for FollowIdentity, each with its key. Both may be zero.
	Principals, Sessions store.Table
	// Strict checks every read for tables that its query does not list, and fails the read if there is one. Otherwise some of the
	// reads are checked, and the query is polled.
	Strict bool
}

// Engine reads the live queries of one runtime. It is safe for concurrent use.
type Engine struct {
	Rates rates.Set // of the reads

	cfg      Config
	ctx      context.Context // of reads: has no values, and ends with Close
	cancel   context.CancelFunc
	running  sync.WaitGroup
	queries  atomic.Pointer[map[string]*Query] // by name; Add replaces the map
	identity identityTables
	triggers triggers
	alarms   *alarms.Queue[*result]
	pollNow  chan struct{} // see Written

	uncountedSlot slotQueue // for the polls of all uncounted results

	recommended map[string]bool // the tables for which the log has recommended a key; only the polling goroutine uses it

	mu           sync.Mutex // also guards the fields of results and queries that say so
	results      map[actors.Address]*result
	counters     map[string]*counter  // that the results watch, by name
	fresh        map[*result]struct{} // results for the next poll to visit: their read has ended since the last poll began
	uncounted    map[*result]bool     // see result.isUncounted
	followed     int                  // results with followers
	watching     int                  // of those, the results with counters, and the calls of FollowIdentity
	setbacks     int64                // calls of distrustReads
	polling      bool                 // a goroutine polls the counters
	writes       int64                // calls of Written
	polledWrites int64                // of those, before the last poll
	seenWrites   int64                // of those, before the last poll that has succeeded
}

// New returns an engine without queries. It starts nothing.
func New(cfg Config) *Engine {
	e := &Engine{
		cfg: cfg, triggers: newTriggers(), pollNow: make(chan struct{}, 1), recommended: map[string]bool{},
		results: map[actors.Address]*result{}, counters: map[string]*counter{}, fresh: map[*result]struct{}{},
		uncounted: map[*result]bool{}, uncountedSlot: slotQueue{free: 1},
	}
	e.alarms = alarms.New(e.wakeUp)
	e.identity = newIdentityTables(cfg)
	e.ctx, e.cancel = context.WithCancel(context.Background())
	e.queries.Store(&map[string]*Query{})
	if len(e.Tables()) > 0 {
		signal(e.triggers.needed)
	}
	return e
}

// Group is a set of queries with a common limit of reads.
type Group struct {
	Queries []*actors.Definition
	Source  any                                         // that the functions get in place of a transaction, or nil
	Policy  func(context.Context, actors.Request) error // that the runtime asks in place of its own, or nil
}

// sourceReaders is how many queries of a group with a Source are read at the same time.
const sourceReaders = 3

// Add adds a group of queries. A query that was added before is replaced. If there are mistakes, it adds nothing and returns all of them.
func (e *Engine) Add(g Group) error {
	readers := sourceReaders
	if g.Source == nil {
		readers = e.cfg.Store.RowReaders()
	}
	slots := make(chan struct{}, readers)
	e.mu.Lock()
	defer e.mu.Unlock()
	all := maps.Clone(*e.queries.Load())
	var problems []error
	for _, def := range g.Queries {
		if other := all[def.Name]; other != nil && other.Definition != def {
			problems = append(problems, fmt.Errorf("two live queries are named %q", def.Name))
		}
		all[def.Name] = newQuery(def, g, slots)
		problems = append(problems, all[def.Name].check())
	}
	if err := errors.Join(problems...); err != nil {
		return err
	}
	e.queries.Store(&all)
	if slices.ContainsFunc(g.Queries, func(def *actors.Definition) bool { return slices.ContainsFunc(all[def.Name].tables, hasTrigger) }) {
		e.triggers.checked = time.Time{} // the last check lacks the new tables
	}
	if len(e.Tables()) > 0 {
		signal(e.triggers.needed)
	}
	return nil
}

// Find returns the query with a name, or nil.
func (e *Engine) Find(name string) *Query { return (*e.queries.Load())[name] }

// sorted returns all queries in the order of their names.
func (e *Engine) sorted() (list []*Query) {
	all := *e.queries.Load()
	for _, name := range slices.Sorted(maps.Keys(all)) {
		list = append(list, all[name])
	}
	return list
}

// Read returns the snapshot of a read that begins after the call. Concurrent callers share it, and followers receive it before Read
// returns.
func (e *Engine) Read(ctx context.Context, a actors.Address) (actors.Snapshot, error) {
	return e.await(ctx, a, true)
}

// ReadSoon is Read for subscribes, which clients repeat by themselves. It lets the result pause after its last read, for up to a second.
// Within a second of a failed read, it returns that error.
func (e *Engine) ReadSoon(ctx context.Context, a actors.Address) (actors.Snapshot, error) {
	return e.await(ctx, a, false)
}

func (e *Engine) await(ctx context.Context, a actors.Address, urgent bool) (actors.Snapshot, error) {
	next, err := e.request(a, urgent)
	if err != nil {
		return actors.Snapshot{}, err
	}
	select {
	case <-next.done:
		return next.snapshot, next.err
	case <-e.ctx.Done():
		return actors.Snapshot{}, actors.ErrClosed
	case <-ctx.Done():
		e.mu.Lock()
		defer e.mu.Unlock()
		next.callers--
		return actors.Snapshot{}, ctx.Err()
	}
}

// request adds a caller to the next read of a result.
func (e *Engine) request(a actors.Address, urgent bool) (*sharedRead, error) {
	e.mu.Lock()
	defer e.mu.Unlock()
	r, err := e.result(a)
	if err != nil {
		return nil, err
	}
	if !urgent && r.failures > 0 && time.Now().Before(r.shortPauseEnd) {
		return nil, r.lastError
	}
	r.nextRead().callers++
	r.next.urgent = r.next.urgent || urgent
	r.wakeUp()
	return r.next, nil
}

// Follow keeps a result current until stop is called. It calls receive with each new snapshot, in order, and at once with the last one if
// there is one. The first read needs a call of Read. It calls failing at once and after each read, with whether the last read has failed
// or a poll is overdue. Both must return quickly and must not call the engine.
func (e *Engine) Follow(a actors.Address, receive func(actors.Snapshot), failing func(bool)) (stop func()) {
	e.mu.Lock()
	defer e.mu.Unlock()
	r, err := e.result(a)
	if err != nil {
		return func() {} // Read returns the error
	}
	f := &follower{receive, failing}
	r.addFollower(f)
	if len(r.watches) > 0 {
		e.startPolling()
	}
	if slices.ContainsFunc(r.query.tables, hasTrigger) {
		e.checkTriggersAfterIdle()
	}
	return sync.OnceFunc(func() {
		e.mu.Lock()
		defer e.mu.Unlock()
		r.removeFollower(f)
	})
}

// result returns the result with an address, and creates it if necessary. e.mu is held.
func (e *Engine) result(a actors.Address) (*result, error) {
	if e.ctx.Err() != nil {
		return nil, actors.ErrClosed
	}
	if r := e.results[a]; r != nil {
		return r, nil
	}
	q := e.Find(a.Type)
	if q == nil {
		return nil, &actors.UnknownType{Type: a.Type}
	}
	parameters, err := q.LiveQuery.Decode(a.ID)
	if err != nil {
		return nil, err
	}
	keys, err := q.keys(parameters)
	if err != nil {
		return nil, err
	}
	r := &result{engine: e, query: q, address: a, keys: keys, wake: make(chan struct{}, 1)}
	if isImmutable(q.LiveQuery.Parameters) {
		r.parameters = parameters
	}
	r.watchTables()
	e.results[a] = r
	return r, nil
}

func (e *Engine) wakeUp(due []*result) {
	e.mu.Lock()
	defer e.mu.Unlock()
	for _, r := range due {
		r.wakeUp()
	}
}

// Close cancels all reads, and waits until they have returned or ctx ends.
func (e *Engine) Close(ctx context.Context) {
	e.mu.Lock()
	e.cancel()
	for _, r := range e.results {
		e.alarms.Cancel(&r.alarm)
	}
	e.mu.Unlock()
	done := make(chan struct{})
	go func() { e.running.Wait(); close(done) }()
	select {
	case <-done:
	case <-ctx.Done():
	}
}

// signal wakes the receiver of a channel with a buffer of one.
func signal(c chan<- struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}
