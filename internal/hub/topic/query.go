package topic

import (
	"context"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/pagereport"
)

// Queries reads live queries. An address has the name of a query and the JSON of its parameters.
type Queries interface {
	// IsQuery reports whether a type is a live query.
	IsQuery(typ string) bool
	// ReadQuery returns the snapshot of a read that begins after the call. Followers receive it first.
	ReadQuery(ctx context.Context, a actors.Address) (actors.Snapshot, error)
	// FollowQueryReads calls receive with each new snapshot, in order, until stop is called. If a recent snapshot is known, it calls receive
	// with that before it returns. Otherwise nothing is read before the first ReadQuery. It calls failing with whether the last read has
	// failed. Both functions return quickly.
	FollowQueryReads(a actors.Address, receive func(actors.Snapshot), failing func(bool)) (stop func())
	// ChangedQueries returns the live queries whose followers may lack a commit from before the call.
	ChangedQueries(ctx context.Context, of []actors.Address) ([]actors.Address, error)
	// QueryFinding returns what keeps a result that is followed from being current, or zero.
	QueryFinding(a actors.Address) pagereport.Finding
}

// IsQuery reports whether the topic follows a live query. Such a topic does not read snapshots or compare them with the database: it
// receives them.
func (t *Topic) IsQuery() bool { return t.isQuery }

// followQuery makes a new topic receive snapshots if it is that of a live query. Topics.mu is held.
func (t *Topic) followQuery() {
	q := t.topics.cfg.Source
	if !q.IsQuery(t.Actor.Type) {
		return
	}
	t.isQuery = true
	t.unfollow = q.FollowQueryReads(t.Actor, t.receive, t.setQueryFailing)
}

func (t *Topic) setQueryFailing(failing bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.setUnread(failing)
}

func (t *Topic) receive(snap actors.Snapshot) {
	first := t.Latest() == nil
	t.observe(snap)
	if !first {
		t.compareAll()
	}
}
