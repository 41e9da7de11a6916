package hub

import (
	"cmp"
	"errors"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/alarms"
	"github.com/lockstep-go/lockstep/internal/hub/preload"
	"github.com/lockstep-go/lockstep/realtime"
)

const (
	// roundsPerRecheck is the number of rounds in Config.Recheck. A page is checked in the last round before its time.
	roundsPerRecheck = 30
	// soon is the time between the rounds for pages that may just have lost a right.
	soon = 50 * time.Millisecond
	// maxUnchecked is how old an unchecked change of a page's user may be while the page gets its frames. Without that time, a user whose
	// row changes during each check would get none.
	maxUnchecked = time.Second
)

// checks plans when the policies are asked again about a page. Pages that are due together form a round, and share the reads of each Lookup.
type checks struct {
	alarm    alarms.Alarm[*page]
	wanted   atomic.Int32 // checks since the running one began, including that one
	unfollow func()       // ends followIdentity; nil before that
	lookups  preload.Log

	mu              sync.Mutex // also orders each Hold and Release of the page's outbox
	identityChanged time.Time  // the first change of the page's principal or session since the last check began, or zero
}

// followIdentity has the page checked after each change of its user or its session. It precedes the first subscribe, so none is missed.
// The page gets nothing until that check has ended, because a slow component or rule can delay it.
func (p *page) followIdentity() {
	p.checks.unfollow = p.hub.cfg.Source.FollowIdentity(p.who.Principal, p.who.Session, func() {
		p.checks.mu.Lock()
		p.out.Hold()
		p.checks.identityChanged = cmp.Or(p.checks.identityChanged, time.Now())
		p.checks.mu.Unlock()
		p.checkSoon()
	})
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
}

// beginRecheck returns the page's next check. If one is running, it returns false, and that one is followed by another.
func (p *page) beginRecheck() (recheck, bool) {
	if p.checks.wanted.Add(1) > 1 {
		return recheck{}, false
	}
	p.checks.mu.Lock()
	defer p.checks.mu.Unlock()
	c := recheck{identityChanged: !p.checks.identityChanged.IsZero()}
	p.checks.identityChanged = time.Time{}
	return c, true
}

// holdIfUnchecked holds the page's frames if a change of its user has waited for a check for the time d, and otherwise releases them.
func (p *page) holdIfUnchecked(d time.Duration) {
	p.checks.mu.Lock()
	defer p.checks.mu.Unlock()
	if since := p.checks.identityChanged; !since.IsZero() && time.Since(since) >= d {
		p.out.Hold()
	} else {
		p.out.Release()
	}
}

func (p *page) endRecheck(c recheck) {
	if c.identityChanged {
		p.holdIfUnchecked(maxUnchecked)
	}
	p.flush()
	if c.identityChanged {
		p.holdIfUnchecked(0)
	}
	if p.checks.wanted.Swap(0) > 1 {
		p.checkSoon()
	} else if every := p.hub.cfg.Recheck; every > 0 {
		p.checkWithin(every, every/roundsPerRecheck)
	}
}

// recheck asks the policies about everything that the page shows. It takes a turn for each actor, so that updates of the page do not
// wait for all of them. The caller has taken a slot of the hub's checks, which recheck gives back.
func (p *page) recheck(c recheck) {
	defer p.endRecheck(c)
	freeSlot := sync.OnceFunc(func() { <-p.hub.checks })
	defer freeSlot()
	takeTurn := func() {
		select {
		case p.turn <- struct{}{}:
		default:
			freeSlot() // a busy page must delay no other
			p.turn.Lock()
		}
	}
	takeTurn()
	all := slices.Clone(p.actors)
	p.turn.Unlock()
	for _, v := range all {
		takeTurn()
		p.recheckActor(v, c)
		p.turn.Unlock()
	}
}

// recheckActor ends the subscription if the viewer may not follow the actor any more. Otherwise it renews the recorded answers. The caller
// has the page's turn.
func (p *page) recheckActor(v *viewing, c recheck) {
	if !slices.Contains(p.actors, v) || p.ctx.Err() != nil {
		return
	}
	q, err := p.renewRights(v, c.answers)
	if p.ctx.Err() != nil {
		return
	}
	if err == nil {
		q.conclude("recheck")
		return
	}
	p.hub.cfg.Metrics.Count(realtime.CountDenied, "recheck", 1)
	if c.identityChanged && !errors.Is(err, actors.ErrUndecided) {
		p.reconnect(realtime.ClosedRevoked, cookieTime) // as after Revoke, because the browser may have another session by now
	} else {
		p.endViewing(v, refusalFor(err))
	}
}
