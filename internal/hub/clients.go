package hub

import (
	"strconv"
	"sync"

	"github.com/lockstep-go/lockstep/internal/hub/outbox"
	"github.com/lockstep-go/lockstep/internal/wire"
	"github.com/lockstep-go/lockstep/realtime"
)

// clients are the connected pages of a hub.
type clients struct {
	cfg *Config

	mu      sync.RWMutex
	serving bool
	pages   map[*page]bool // true if it counts toward the limits
	counted int            // pages that do
	each    map[string]int // those by principal, by session and by address
	empty   chan struct{}  // closed when the last page is gone; nil before close
}

func (c *clients) open() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.serving, c.pages, c.each = true, map[*page]bool{}, map[string]int{}
}

// close refuses further pages. It returns those that are connected, and a channel that is closed when they are gone.
func (c *clients) close() ([]*page, <-chan struct{}) {
	c.mu.Lock()
	c.serving, c.empty = false, make(chan struct{})
	if len(c.pages) == 0 {
		close(c.empty)
	}
	c.mu.Unlock()
	return c.all(), c.empty
}

func (c *clients) all() []*page {
	c.mu.RLock()
	defer c.mu.RUnlock()
	list := make([]*page, 0, len(c.pages))
	for p := range c.pages {
		list = append(list, p)
	}
	return list
}

func (c *clients) isServing() bool {
	c.mu.RLock()
	defer c.mu.RUnlock()
	return c.serving
}

// add adds a page, or returns why it is refused.
func (c *clients) add(p *page) *outbox.Ending {
	c.mu.Lock()
	defer c.mu.Unlock()
	refused := c.refuse(p.keys)
	if refused != nil {
		c.cfg.Metrics.Count(realtime.CountClosed, refused.Cause, 1)
		return refused
	}
	c.pages[p] = true
	c.counted++
	for _, key := range p.keys {
		c.each[key]++
	}
	c.cfg.Metrics.Gauge(realtime.GaugeConnections, 1)
	return nil
}

// wouldRefuse returns why a page would be refused now, or nil.
func (c *clients) wouldRefuse(p *page) *outbox.Ending {
	c.mu.RLock()
	defer c.mu.RUnlock()
	return c.refuse(p.keys)
}

// refuse returns why a page of these keys is refused, or nil; c.mu is held.
func (c *clients) refuse(keys []string) *outbox.Ending {
	switch {
	case !c.serving:
		return &outbox.Ending{Code: closeTryLater, Reason: strconv.Itoa(returnWithin(0)), Cause: realtime.ClosedEarly}
	case c.counted >= c.cfg.MaxConns:
		return &outbox.Ending{Code: closeTryLater, Reason: strconv.Itoa(returnWithin(len(c.pages))), Cause: realtime.ClosedFull}
	}
	for _, key := range keys {
		if c.each[key] >= c.cfg.MaxConnsEach {
			return &outbox.Ending{Code: wire.CloseTooMany, Reason: "too many connections", Cause: realtime.ClosedEach}
		}
	}
	return nil
}

// release stops counting a connection that is about to end, so that the limits admit its successor.
func (c *clients) release(p *page) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.pages[p] {
		return
	}
	c.pages[p] = false
	c.counted--
	for _, key := range p.keys {
		if c.each[key]--; c.each[key] == 0 {
			delete(c.each, key)
		}
	}
}

func (c *clients) remove(p *page) {
	c.release(p)
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.pages, p)
	c.cfg.Metrics.Gauge(realtime.GaugeConnections, -1)
	if c.empty != nil && len(c.pages) == 0 {
		close(c.empty)
	}
}

// keysOf returns what a connection is counted by. Strangers, who can drop their cookies, are counted by address.
func keysOf(who realtime.Identity, address string) []string {
	var keys []string
	if who.Principal != "" {
		keys = append(keys, "principal "+who.Principal)
	} else if address != "" {
		keys = append(keys, "address "+address)
	}
	if who.Session != "" {
		keys = append(keys, "session "+who.Session)
	}
	return keys
}
