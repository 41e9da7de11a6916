package hub

import (
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/internal/alarms"
	"github.com/lockstep-go/lockstep/internal/hub/outbox"
	"github.com/lockstep-go/lockstep/internal/hub/socket"
	"github.com/lockstep-go/lockstep/internal/wire"
	"github.com/lockstep-go/lockstep/realtime"
)

// clocks are the times at which something happens to a page. They share one alarm, because there can be many pages.
type clocks struct {
	mu      sync.Mutex
	alarm   alarms.Alarm[*page]
	running bool      // after start and before stop
	heard   time.Time // when the client last sent something
	working bool      // a command is carried out, and meanwhile nothing is read
	beat    time.Time // of the next heartbeat
	retry   time.Time // of components that could not be rendered
	expires time.Time // of the connection

	renew      time.Time // of the next step of the renewal
	isRenewing bool      // its first step is done
}

// expireBy makes the connection end at a time, unless that is zero or the connection ends earlier; c.mu is held.
func (c *clocks) expireBy(at time.Time) {
	if !at.IsZero() && (c.expires.IsZero() || at.Before(c.expires)) {
		c.expires = at
	}
}

// startClocks starts the heartbeats of a page.
func (p *page) startClocks() {
	cfg, c, now := &p.hub.cfg, &p.clocks, time.Now()
	c.mu.Lock()
	defer c.mu.Unlock()
	c.heard = now
	if cfg.Heartbeat > 0 {
		c.beat = p.hub.nextBeat(now)
	}
	p.planRenewal()
	c.expireBy(p.who.Expires)
	c.running = true
	p.setAlarm()
}

// beatsPerHeartbeat is the number of times within Config.Heartbeat at which pages get their pings, so that the hub sleeps in between.
const beatsPerHeartbeat = 15

func (h *Hub) nextBeat(now time.Time) time.Time {
	return h.ticks.Round(now.Add(h.cfg.Heartbeat), h.cfg.Heartbeat/beatsPerHeartbeat)
}

// setAlarm sets the alarm to the next of the times; clocks.mu is held.
func (p *page) setAlarm() {
	c := &p.clocks
	for _, at := range []time.Time{c.beat, c.retry, c.renew, c.expires} {
		if c.running && !at.IsZero() {
			p.hub.ticks.Set(&c.alarm, p, at) // the queue compares them, also after a jump of the wall clock
		}
	}
}

func (p *page) stopClocks() {
	c := &p.clocks
	c.mu.Lock()
	defer c.mu.Unlock()
	c.running = false
	p.hub.ticks.Cancel(&c.alarm)
}

// hear notes that the client sent something, and whether the hub begins to work on it.
func (c *clocks) hear(working bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.heard, c.working = time.Now(), working
}

func (p *page) retryAt(at time.Time) {
	c := &p.clocks
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.retry.IsZero() || at.Before(c.retry) {
		c.retry = at
		p.setAlarm()
	}
}

var ping = socket.NewFrame(wire.Encode(wire.Frame{Type: "ping"}))

// tick does what is due.
func (p *page) tick() {
	cfg, c, now := &p.hub.cfg, &p.clocks, time.Now()
	c.mu.Lock()
	if !c.running {
		c.mu.Unlock()
		return
	}
	due := func(at time.Time) bool { return !at.IsZero() && !at.After(now) }
	beat, retry, expired := due(c.beat), due(c.retry), due(c.expires)
	silent := beat && !c.working && now.Sub(c.heard) > cfg.Heartbeat*3/2
	if beat {
		c.beat = p.hub.nextBeat(now)
	}
	if retry {
		c.retry = time.Time{}
	}
	var renewalStep func()
	if due(c.renew) && !expired {
		renewalStep = p.advanceRenewal(now)
	}
	if !expired {
		p.setAlarm()
	}
	c.mu.Unlock()
	switch {
	case expired:
		p.reconnect(realtime.ClosedRenewed, 1000)
		return
	case silent:
		p.out.End(outbox.Ending{Code: wire.CloseStalled, Reason: "no answer to a heartbeat", Cause: realtime.ClosedSilent})
		return
	case beat:
		p.ping()
	}
	if retry {
		p.hub.workers.Go(p.retry)
	}
	if renewalStep != nil {
		renewalStep()
	}
}
