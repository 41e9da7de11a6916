package runtime

import (
	"context"
	"fmt"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/mistake"
	"github.com/lockstep-go/lockstep/runtime/internal/queries"
)

// MarkChanged counts a change of a table inside an application's transaction. After the commit, the live queries that list the table are
// read again. Use it for changes that no trigger counts, and for names such as "topic:prices".
func (rt *Runtime) MarkChanged(ctx context.Context, tx actors.Tx, table string) error {
	if rt.closed.Load() {
		return actors.ErrClosed
	}
	if err := rt.store.MarkChanged(ctx, tx, table); err != nil {
		return fmt.Errorf("mark %s as changed: %w", table, err)
	}
	return nil
}

// QueryGroup is a set of live queries that a library brings along, such as those of the dashboard. Each group has its own limit of
// concurrent reads. An application registers its own queries with their rules, or in Config.Types.
type QueryGroup struct {
	Queries []actors.AnyType
	// Source is what the functions of the queries get in place of a transaction. Nil: they get a transaction.
	Source any
	// Policy is asked about the queries in place of Policy.Query and Policy.Subscribe. Nil: those are asked.
	Policy func(ctx context.Context, r actors.Request) error
}

// AddQueries adds a group of live queries to an open runtime. A query that was added before is replaced. On an error nothing is added.
func (rt engine) AddQueries(g QueryGroup) error {
	group := queries.Group{Source: g.Source, Policy: g.Policy}
	for _, query := range g.Queries {
		def := query.Definition()
		if def.LiveQuery == nil {
			return fmt.Errorf("%s is an actor type, not a live query: add it to Config.Types", def.Name)
		}
		if rt.program.Types[def.Name] != nil {
			return fmt.Errorf("a live query and an actor type are both named %q", def.Name)
		}
		group.Queries = append(group.Queries, def)
		mistake.Use(mistake.LiveQuery, def.Name)
	}
	if len(group.Queries) == 0 {
		return nil
	}
	return rt.queries.Add(group)
}

// splitTypes separates the live queries from the actor types.
func splitTypes(all []actors.AnyType) (actorTypes, liveQueries []actors.AnyType) {
	for _, typ := range all {
		if typ.Definition().LiveQuery != nil {
			liveQueries = append(liveQueries, typ)
		} else {
			actorTypes = append(actorTypes, typ)
		}
	}
	return actorTypes, liveQueries
}

// QueryStatus describes what a live query has done in one process.
type QueryStatus struct {
	Name            string
	Tables          []string
	WithoutTriggers []string // those of Tables whose triggers were missing at the last check
	Unlisted        []string // tables that the query has read and does not list, so it is polled
	Open            int      // values of the parameters that pages follow now
	Reads, Failures int64    // since the runtime was opened
	LastDuration    time.Duration
	LastError       error // of the last read that failed, or nil
	LastErrorAt     time.Time
}

// LiveQueries returns the status of each live query in this process, in the order of their names. It does not use the database.
func (rt *Runtime) LiveQueries() (list []QueryStatus) {
	for _, status := range rt.queries.Status() {
		list = append(list, QueryStatus(status))
	}
	return list
}

// IsQuery implements hub.Source.
func (rt engine) IsQuery(typ string) bool { return rt.queries.Find(typ) != nil }

// ReadQuery implements hub.Source. No policy is asked.
func (rt engine) ReadQuery(ctx context.Context, a actors.Address) (actors.Snapshot, error) {
	return rt.queries.ReadSoon(ctx, a)
}

// QueryMayLackWrite reports whether the last snapshot of a live query may be older than the last WriteRows of this process. The hub then
// reads the query before it answers a subscribe.
func (rt engine) QueryMayLackWrite(a actors.Address) bool { return rt.queries.MayLackWrite(a) }

// FollowQueryReads calls receive with each new snapshot of a live query, in order, until stop is called. It also calls failing, at once and after
// each read, with whether the last read has failed or a poll is overdue. The hub then notifies pages that they are behind. No policy is asked.
func (rt engine) FollowQueryReads(a actors.Address, receive func(actors.Snapshot), failing func(bool)) (stop func()) {
	return rt.queries.Follow(a, receive, failing)
}

// FollowIdentity calls changed whenever the row of a principal in Config.Principals, or that of a session in Config.Sessions, may have
// changed, until stop is called. changed must return quickly and must not call the runtime. The hub uses it for each open page.
func (rt engine) FollowIdentity(principal, session string, changed func()) (stop func()) {
	return rt.queries.FollowIdentity(principal, session, changed)
}
