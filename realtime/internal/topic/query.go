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
	// FollowQuery calls receive with each new snapshot, in order, until stop is called. If a recent snapshot is known, it calls receive
	// with that before it returns. Otherwise nothing is read before the first ReadQuery. receive returns quickly.
	FollowQuery(a actors.Address, receive func(actors.Snapshot)) (stop func())
	// QueryFinding returns what keeps a result that is followed from being current, or zero.
	QueryFinding(a actors.Address) pagereport.Finding
}

// queryReads is implemented by Queries that also report failed reads.
type queryReads interface {
	// FollowQueryReads is like FollowQuery, and calls failing with whether the last read has failed.
	FollowQueryReads(a actors.Address, receive func(actors.Snapshot), failing func(bool)) (stop func())
}

// IsQuery reports whether the topic follows a live query. Such a topic does not read snapshots or compare them with the database: it
// receives them.
func (t *Topic) IsQuery() bool { return t.isQuery }

// followQuery makes a new topic receive snapshots if it is that of a live query. Topics.mu is held.
func (t *Topic) followQuery() {
	q := t.topics.cfg.Queries
	if q == nil || !q.IsQuery(t.Actor.Type) {
		return
	}
	t.isQuery = true
	if reads, ok := q.(queryReads); ok {
		t.unfollow = reads.FollowQueryReads(t.Actor, t.receive, t.setQueryFailing)
	} else {
		t.unfollow = q.FollowQuery(t.Actor, t.receive)
	}
}

func (t *Topic) setQueryFailing(failing bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.setUnread(failing)
}

func (t *Topic) receive(snap actors.Snapshot) {
	first := t.Latest() == nil
	t.observe(snap)
	if snap.RightsChanged == snap.Revision {
		t.checkRights()
	}
	if !first {
		t.compareAll()
	}
}
