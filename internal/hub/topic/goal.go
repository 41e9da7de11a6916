package topic

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/untyped"
)

// Goal is the newest commit of an actor that pages can see, or the newest result of a live query, at one moment.
type Goal struct {
	stamp actors.Stamp
	// lostAt is when the topic stops waiting for the commit's broadcast. It is zero if the topic needs none.
	lostAt time.Time
	none   bool // the live query could not be read yet
}

// ReadGoals returns a goal for each topic, from reads that begin after the call. Of actors it reads only the revisions.
func (ts *Topics) ReadGoals(ctx context.Context, topics []*Topic) ([]Goal, error) {
	var ofActors []*Topic
	var queries []actors.Address
	for _, t := range topics {
		if t.isQuery {
			queries = append(queries, t.Actor)
		} else {
			ofActors = append(ofActors, t)
		}
	}
	var stamps []untyped.Progress
	for batch := range slices.Chunk(ofActors, maxBatch) {
		found, err := ts.stamps(ctx, batch)
		if err != nil {
			return nil, err
		}
		stamps = append(stamps, found...)
	}
	lostAt := time.Now().Add(notifiedWithin)
	if err := ts.readChanged(ctx, queries); err != nil {
		return nil, err
	}
	goals := make([]Goal, len(topics))
	for i, t := range topics {
		if !t.isQuery {
			goals[i], stamps = Goal{stamp: stamps[0].Stamp, lostAt: lostAt}, stamps[1:]
		} else if latest := t.Latest(); latest != nil {
			goals[i].stamp = latest.Snapshot.Stamp
			if latest.Snapshot.Rows == nil { // no update follows a change of rights while the row is missing
				goals[i].stamp.Revision = 0
			}
		} else {
			goals[i].none = true
		}
	}
	return goals, nil
}

// readChanged reads the live queries that may have changed. Their topics receive the results.
func (ts *Topics) readChanged(ctx context.Context, queries []actors.Address) error {
	if len(queries) == 0 {
		return ctx.Err()
	}
	queries, err := ts.cfg.Source.ChangedQueries(ctx, queries)
	if err != nil {
		return err
	}
	var reads sync.WaitGroup
	for _, a := range queries {
		reads.Go(func() { _, _ = ts.cfg.Source.ReadQuery(ctx, a) }) // after a failure, its pages are told that they are behind
	}
	reads.Wait()
	return ctx.Err()
}

// Pursue reports whether the HTML of a goal, or newer HTML, was queued for the page. A place whose render has failed does not count: the
// page is told that it is behind. If the broadcast of the goal is late, for example that of another process, the topic is updated without it.
func (s *Subscription) Pursue(g *Goal) (reached bool) {
	t := s.Topic
	t.mu.Lock()
	defer t.mu.Unlock()
	if g.isIn(s.view) {
		return !slices.ContainsFunc(s.places, func(p *Place) bool { return p.due && !p.failed && p.revision < g.stamp.Revision })
	}
	if !g.lostAt.IsZero() && time.Now().After(g.lostAt) && !g.isIn(t.current) && !t.inbox.reaches(g.stamp) {
		g.lostAt = time.Time{}
		t.compareAll()
	}
	return false
}

// isIn reports whether a view contains the goal.
func (g *Goal) isIn(v *View) bool {
	return v != nil && (g.none || v.Snapshot.Instance == g.stamp.Instance && v.Snapshot.Revision >= g.stamp.Revision)
}
