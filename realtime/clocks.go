package realtime

import (
	"math/rand/v2"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/realtime/internal/outbox"
	"github.com/lockstep-go/lockstep/realtime/internal/socket"
	"github.com/lockstep-go/lockstep/realtime/wire"
)

// clocks are the times at which something happens to a page. They share one timer, because there can be many pages.
type clocks struct {
	mu      sync.Mutex
	timer   *time.Timer // nil before start and after stop
	heard   time.Time   // when the client last sent something
	working bool        // a command is carried out, and meanwhile nothing is read
	beat    time.Time   // of the next heartbeat
	retry   time.Time   // of components that could not be rendered
	expires time.Time   // of the connection
}

// startClocks starts the heartbeats of a page.
func (p *page) startClocks() {
	cfg, c, now := &p.hub.cfg, &p.clocks, time.Now()
	c.mu.Lock()
	defer c.mu.Unlock()
	c.heard = now
	if cfg.Heartbeat > 0 {
		c.beat = now.Add(cfg.Heartbeat)
	}
	if cfg.Renew > 0 {
		c.expires = now.Add(cfg.Renew - cfg.Renew/5 + rand.N(2*cfg.Renew/5))
	}
	if e := p.who.Expires; !e.IsZero() && (c.expires.IsZero() || e.Before(c.expires)) {
		c.expires = e
	}
	c.timer = time.AfterFunc(time.Hour, p.tick)
	c.arm(now)
}

// arm sets the timer to the next of the times; c.mu is held.
func (c *clocks) arm(now time.Time) {
	var next time.Time
	for _, at := range []time.Time{c.beat, c.retry, c.expires} {
		if !at.IsZero() && (next.IsZero() || at.Before(next)) {
			next = at
		}
	}
	if c.timer != nil && !next.IsZero() {
		c.timer.Reset(next.Sub(now))
	}
}

func (c *clocks) stop() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.timer != nil {
		c.timer.Stop()
		c.timer = nil
	}
}

// hear notes that the client sent something, and whether the hub begins to work on it.
func (c *clocks) hear(working bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.heard, c.working = time.Now(), working
}

func (c *clocks) retryAt(at time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.retry.IsZero() || at.Before(c.retry) {
		c.retry = at
		c.arm(time.Now())
	}
}

var ping = socket.NewFrame(wire.Encode(wire.Frame{Type: "ping"}))

// tick does what is due.
func (p *page) tick() {
	cfg, c, now := &p.hub.cfg, &p.clocks, time.Now()
	c.mu.Lock()
	if c.timer == nil {
		c.mu.Unlock()
		return
	}
	due := func(at time.Time) bool { return !at.IsZero() && !at.After(now) }
	beat, retry, expired := due(c.beat), due(c.retry), due(c.expires)
	silent := beat && !c.working && now.Sub(c.heard) > cfg.Heartbeat*3/2
	if beat {
		c.beat = now.Add(cfg.Heartbeat)
	}
	if retry {
		c.retry = time.Time{}
	}
	c.arm(now)
	c.mu.Unlock()
	switch {
	case expired:
		p.reconnect(ClosedRenewed, 1000)
		return
	case silent:
		p.out.End(outbox.Ending{Code: wire.CloseStalled, Reason: "no answer to a heartbeat", Cause: ClosedSilent})
		return
	case beat:
		p.ping()
	}
	if retry {
		p.hub.workers.Go(p.retry)
	}
}
