package realtime

import (
	"context"
	"errors"
	"maps"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/realtime/internal/guard"
	"github.com/lockstep-go/lockstep/realtime/internal/preload"
)

const (
	// roundsPerRecheck is the number of rounds in Config.Recheck. A page is checked in the last round before its time.
	roundsPerRecheck = 30
	// soon is the time between the rounds for pages that may just have lost a right.
	soon = 50 * time.Millisecond
	// preloadAge limits how long a round reads for its pages, and how old those answers are when a check uses them.
	preloadAge = time.Second
)

// rounds are the times at which the policies are asked again about open pages. The pages of one round share the reads of each Lookup.
type rounds struct {
	mu      sync.Mutex
	planned map[time.Duration]*round // by the time since the start of the hub
}

type round struct {
	at    time.Duration
	pages map[*page]bool // true if the row of the page's principal or session may have changed
	timer *time.Timer
}

// identitySource is a Source that follows the rows of principals and sessions. *runtime.Runtime implements it.
type identitySource interface {
	FollowIdentity(principal, session string, changed func()) (stop func())
}

// followIdentity has the page checked after each change of its user or its session. It precedes the first subscribe, so none is missed.
func (p *page) followIdentity() {
	if source, ok := p.hub.cfg.Source.(identitySource); ok {
		p.unfollow = source.FollowIdentity(p.who.Principal, p.who.Session, func() { p.checkSoon(true) })
	}
}

// startChecks plans the first regular check. Pages that came together are spread over the rounds.
func (p *page) startChecks() {
	if every := p.hub.cfg.Recheck; every > 0 {
		p.checkWithin(every - rand.N(every/2+1))
	}
}

func (p *page) checkWithin(d time.Duration) {
	at := time.Since(p.hub.started) + d
	p.joinRound(at.Truncate(p.hub.cfg.Recheck/roundsPerRecheck), false)
}

func (p *page) checkSoon(identityChanged bool) {
	p.joinRound(time.Since(p.hub.started).Truncate(soon)+soon, identityChanged)
}

// joinRound moves the page to the round at a time, unless it is in an earlier one.
func (p *page) joinRound(at time.Duration, identityChanged bool) {
	h := p.hub
	h.rounds.mu.Lock()
	defer h.rounds.mu.Unlock()
	if p.ctx.Err() != nil {
		return
	}
	if r := p.round; r != nil {
		identityChanged = identityChanged || r.pages[p]
		if r.at <= at {
			r.pages[p] = identityChanged
			return
		}
		h.rounds.remove(p)
	}
	r := h.rounds.planned[at]
	if r == nil {
		r = &round{at: at, pages: map[*page]bool{}}
		r.timer = time.AfterFunc(at-time.Since(h.started), func() { h.workers.Go(func() { h.runRound(r) }) })
		h.rounds.planned[at] = r
	}
	p.round, r.pages[p] = r, identityChanged
}

// stopChecks is called after the end of the page's context.
func (p *page) stopChecks() {
	if p.unfollow != nil {
		p.unfollow()
	}
	p.hub.rounds.mu.Lock()
	defer p.hub.rounds.mu.Unlock()
	p.hub.rounds.remove(p)
}

// remove takes a page out of its round, if it has one. rs.mu is held.
func (rs *rounds) remove(p *page) {
	r := p.round
	if r == nil {
		return
	}
	p.round = nil
	if delete(r.pages, p); len(r.pages) == 0 {
		r.timer.Stop()
		delete(rs.planned, r.at)
	}
}

// begin returns the pages of a round, which are then in none.
func (rs *rounds) begin(r *round) map[*page]bool {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	if rs.planned[r.at] == r {
		delete(rs.planned, r.at)
	}
	for p := range r.pages {
		p.round = nil
	}
	return r.pages
}

// recheck is one check of all that a page shows.
type recheck struct {
	identityChanged bool
	answers         *preload.Answers // may be nil
	answersEnd      time.Time
}

// runRound checks the pages of a round. It reads for each part of them only when all checks of the part before have begun.
func (h *Hub) runRound(r *round) {
	pages, canPreload := h.rounds.begin(r), true
	for part := range slices.Chunk(slices.Collect(maps.Keys(pages)), preload.MaxKeys) {
		var answers []preload.Answers
		end := time.Now().Add(preloadAge)
		if canPreload {
			answers, canPreload = h.preload(part)
		}
		for i, p := range part {
			c := recheck{identityChanged: pages[p], answersEnd: end}
			if answers != nil {
				c.answers = &answers[i]
			}
			select {
			case h.checks <- struct{}{}:
			case <-p.ctx.Done():
				continue
			}
			if !h.workers.Go(func() { p.recheck(c); <-h.checks }) {
				<-h.checks
			}
		}
	}
}

// preload reads what the pages are going to look up. If that fails, each check reads for itself.
func (h *Hub) preload(pages []*page) (answers []preload.Answers, ok bool) {
	logs := make([]*preload.Log, len(pages))
	for i, p := range pages {
		logs[i] = &p.lookups
	}
	err := guard.Call(h.ctx, preloadAge, func(ctx context.Context) (err error) {
		answers, err = preload.Read(ctx, logs)
		return err
	})
	if err != nil && h.ctx.Err() == nil {
		guard.Log(h.cfg.Logger, "a Lookup failed for a group of pages, so each of them reads for itself", err)
	}
	return answers, err == nil
}

// recheck asks the policies about everything that the page shows. It takes a turn for each actor, so that updates of the page do not
// wait for all of them.
func (p *page) recheck(c recheck) {
	if every := p.hub.cfg.Recheck; every > 0 {
		defer p.checkWithin(every)
	}
	p.turn.Lock()
	all := slices.Clone(p.actors)
	p.turn.Unlock()
	for _, v := range all {
		p.turn.Lock()
		if time.Now().After(c.answersEnd) {
			c.answers = nil
		}
		p.recheckActor(v, c)
		p.turn.Unlock()
	}
	p.flush()
}

// recheckActor ends the subscription if the viewer may not follow the actor any more. Otherwise it renews the recorded answers. The caller
// has the page's turn.
func (p *page) recheckActor(v *viewing, c recheck) {
	if !slices.Contains(p.actors, v) || p.ctx.Err() != nil {
		return
	}
	q, err := p.renewRights(v, c.answers)
	switch {
	case p.ctx.Err() != nil:
	case err == nil:
		q.conclude("recheck")
	case c.identityChanged && !errors.Is(err, actors.ErrUndecided):
		// As after Revoke, because the browser may have another session by now, in which the page can go on.
		p.hub.cfg.Metrics.Count(CountDenied, "recheck", 1)
		p.reconnect(ClosedRevoked, cookieTime)
	default:
		p.deny(v, "recheck", err)
	}
}
