package realtime

import (
	"context"
	"errors"
	"math/rand/v2"
	"slices"
	"sync/atomic"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/alarms"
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

// checks plans when the policies are asked again about a page. Pages that are due together form a round, and share the reads of each Lookup.
type checks struct {
	alarm           alarms.Alarm[*page]
	identityChanged atomic.Bool // the row of the page's principal or session may have changed since the last check began
	unfollow        func()      // ends followIdentity; may be nil
	lookups         preload.Log
}

// identitySource is a Source that follows the rows of principals and sessions. *runtime.Runtime implements it.
type identitySource interface {
	FollowIdentity(principal, session string, changed func()) (stop func())
}

// followIdentity has the page checked after each change of its user or its session. It precedes the first subscribe, so none is missed.
func (p *page) followIdentity() {
	if source, ok := p.hub.cfg.Source.(identitySource); ok {
		p.checks.unfollow = source.FollowIdentity(p.who.Principal, p.who.Session, func() {
			p.checks.identityChanged.Store(true)
			p.checkSoon()
		})
	}
}

// startChecks plans the first regular check. Pages that came together are spread over the rounds.
func (p *page) startChecks() {
	if every := p.hub.cfg.Recheck; every > 0 {
		p.checkWithin(every-rand.N(every/2+1), every/roundsPerRecheck)
	}
}

func (p *page) checkSoon() { p.checkWithin(soon, soon) }

// checkWithin moves the page to the last round before the time d has passed, unless it is in an earlier one. Rounds are step apart.
func (p *page) checkWithin(d, step time.Duration) {
	rounds := p.hub.rounds
	rounds.Set(&p.checks.alarm, p, rounds.Round(time.Now().Add(d), step))
	if p.ctx.Err() != nil { // stopChecks may have run
		rounds.Cancel(&p.checks.alarm)
	}
}

// stopChecks is called after the end of the page's context.
func (p *page) stopChecks() {
	if p.checks.unfollow != nil {
		p.checks.unfollow()
	}
	p.hub.rounds.Cancel(&p.checks.alarm)
}

// recheck is one check of all that a page shows.
type recheck struct {
	identityChanged bool
	answers         *preload.Answers // may be nil
	answersEnd      time.Time
}

// checkRound checks pages. It reads for each part of them only when all checks of the part before have begun.
func (h *Hub) checkRound(pages []*page) {
	canPreload := true
	for part := range slices.Chunk(pages, preload.MaxKeys) {
		all := make([]recheck, len(part))
		for i, p := range part { // before the reads, which must contain that change
			all[i] = recheck{identityChanged: p.checks.identityChanged.Swap(false), answersEnd: time.Now().Add(preloadAge)}
		}
		canPreload = canPreload && h.preload(part, all)
		for i, p := range part {
			select {
			case h.checks <- struct{}{}:
			case <-p.ctx.Done():
				continue
			}
			if !h.workers.Go(func() { p.recheck(all[i]); <-h.checks }) {
				<-h.checks
			}
		}
	}
}

// preload reads what the pages are going to look up. It gives their checks the answers, and reports whether it has them all.
func (h *Hub) preload(pages []*page, checks []recheck) bool {
	logs := make([]*preload.Log, len(pages))
	for i, p := range pages {
		logs[i] = &p.checks.lookups
	}
	err := guard.Call(h.ctx, preloadAge, func(ctx context.Context) error {
		answers, err := preload.Read(ctx, logs)
		for i := range answers {
			checks[i].answers = &answers[i]
		}
		return err
	})
	if err != nil && h.ctx.Err() == nil {
		guard.Log(h.cfg.Logger, "a Lookup failed for a group of pages, so each of them reads for itself", err)
	}
	return err == nil
}

// recheck asks the policies about everything that the page shows. It takes a turn for each actor, so that updates of the page do not
// wait for all of them.
func (p *page) recheck(c recheck) {
	if every := p.hub.cfg.Recheck; every > 0 {
		defer p.checkWithin(every, every/roundsPerRecheck)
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
