package hub

import (
	"math/rand/v2"
	"strconv"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/internal/hub/socket"
	"github.com/lockstep-go/lockstep/internal/hub/topic"
	"github.com/lockstep-go/lockstep/internal/rule"
	"github.com/lockstep-go/lockstep/internal/wire"
	"github.com/lockstep-go/lockstep/realtime"
)

// A socket keeps the context of the request that opened it. So that the application's middleware sees the viewer again, the page replaces
// its socket from time to time:
//
//  1. The hub sends "renew". The client opens another socket, and answers "renew" when that one is ready.
//  2. The hub hands over: it stops the updates, sends the version of each scope, and closes.
//  3. The client subscribes on the new socket with those versions, so it gets only the HTML that has changed since, or that differs for the
//     viewer whom the middleware has just seen (see topic.DigestMark).
//
// Step 2 does not depend on the answer. A client that gives none, such as that of release 0.7, reconnects after it. Each poll is a request
// of its own, so a page that polls needs none of this.
const (
	renewPrivate = 30 * time.Second
	renewPublic  = 30 * time.Minute
	// maxRenewal is the longest time from step 1 to the end of the connection.
	maxRenewal = 5 * time.Second
	// returnTime is how long the topics and the presence of a page wait for it after step 2.
	returnTime = 5 * time.Second
)

// lifetime returns how long the socket of a page may stay open, or a negative duration if there is no limit.
func (p *page) lifetime() time.Duration {
	configured := p.hub.cfg.Renew
	switch {
	case configured == 0 && p.isPrivate.Load():
		return renewPrivate
	case configured == 0:
		return renewPublic
	case p.isMounted: // Config.Subscribe, which justifies a long time, knows nothing of that mount's middleware
		return min(configured, renewPrivate)
	}
	return configured
}

// notePrivate records that what the page gets can depend on its viewer.
func (p *page) notePrivate() {
	if p.isPrivate.Swap(true) {
		return
	}
	p.clocks.mu.Lock()
	defer p.clocks.mu.Unlock()
	p.planRenewal()
	p.setAlarm()
}

// noteCheck makes the page private unless only public rules have answered a check. The check may be nil.
func (p *page) noteCheck(c *rule.Check) {
	if !c.IsPublic() {
		p.notePrivate()
	}
}

// renewalTime returns the time from step 1 to the end of the connection.
func (p *page) renewalTime() time.Duration { return min(p.lifetime()/6, maxRenewal) }

// planRenewal sets the time of step 1. It is random, so that pages which came together spread out. clocks.mu is held.
func (p *page) planRenewal() {
	if d := p.lifetime(); d > 0 && !p.clocks.isRenewing {
		p.clocks.renew = p.notes.opened.Add(d - p.renewalTime() - rand.N(d/10+1))
	}
}

// advanceRenewal returns the step that is due, and plans the next one. clocks.mu is held.
func (p *page) advanceRenewal(now time.Time) (step func()) {
	c, d := &p.clocks, p.renewalTime()
	if c.isRenewing {
		c.renew = time.Time{}
		return func() { p.hub.workers.Go(p.handOver) }
	}
	c.isRenewing, c.renew = true, now.Add(d-d/5)
	c.expireBy(now.Add(d)) // a slow rule or a client that does not read can hold up the handover
	return p.askToRenew
}

var renew = socket.NewFrame(wire.Encode(wire.Frame{Type: "renew"}))

// askToRenew is step 1.
func (p *page) askToRenew() {
	p.hub.clients.release(p)
	p.out.Reply(renew)
	p.flush()
}

// handOver is step 2.
func (p *page) handOver() {
	j := socket.NewJoiner()
	defer j.Release()
	p.suspend()
	p.out.Drain(j) // the versions must follow the updates, and the outbox writes replies first
	p.sendVersions()
	p.out.Drain(j)
	p.reconnect(realtime.ClosedRenewed, 1)
}

// sendVersions answers the subscribe of each current scope again, without HTML. A client forgets its version with the first update.
func (p *page) sendVersions() {
	p.turn.Lock()
	defer p.turn.Unlock()
	for _, s := range p.scopes {
		version, view := s.actor.Version(s.places), s.actor.View()
		if !s.answered || s.missing || s.behind || version == "" || view == nil {
			continue
		}
		f := wire.Frame{Number: s.number, Scope: s.name, Instance: &view.Snapshot.Instance, Revision: wire.Rev(view.Snapshot.Revision), Version: version}
		p.out.Reply(socket.NewFrame(wire.AppendAnswerFrame(nil, f, nil)))
	}
}

// period names the half of a lifetime in which a poll has begun. The versions of its answer have it after their digests, and a poll of the
// same period does not compare those. Otherwise a component whose HTML differs in each render would end each poll at once.
func (p *page) period() string {
	if half := p.lifetime() / 2; half > 0 {
		return "." + strconv.FormatInt(p.notes.opened.UnixNano()/int64(half), 36)
	}
	return "."
}

// splitDigest takes the digest from the version of a subscribe.
func (p *page) splitDigest(r *request) {
	version, digest, _ := strings.Cut(r.Version, topic.DigestMark)
	if digest != "" && strings.HasSuffix(digest, p.period()) {
		r.uncompared = r.Version
	} else {
		r.digest, _, _ = strings.Cut(digest, ".")
	}
	r.Version = version
}

// withPeriod adds the period to a version that has a digest. A poll that has not compared the digest may not know the HTML, so a scope
// without news keeps the digest with which it came.
func (p *page) withPeriod(s *scope, version string) string {
	plain, _, hasDigest := strings.Cut(version, topic.DigestMark)
	switch {
	case !hasDigest:
		return version
	case strings.HasPrefix(s.uncompared, plain+topic.DigestMark):
		return s.uncompared
	}
	return version + p.period()
}

// absence returns returnTime if the page has handed over, and otherwise 0. The caller has the page's turn.
func (p *page) absence() time.Duration {
	if p.isHandedOver() {
		return returnTime
	}
	return 0
}

// isHandedOver reports whether the page is about to return on another socket. The caller has the page's turn.
func (p *page) isHandedOver() bool { return p.isSuspended && !p.polls() }
