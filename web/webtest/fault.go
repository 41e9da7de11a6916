package webtest

import (
	"slices"

	"github.com/lockstep-go/lockstep/internal/wire"
)

// frame is a frame on its way to a page.
type frame struct {
	wire.Frame
	text []byte
}

func (f *frame) isUpdate() bool { return f.Type == "f" || f.Type == "l" }

// faults changes which frames of a connection arrive, and in which order.
type faults struct {
	drop    int
	repeat  int
	reorder int
	hasLost bool    // a frame was dropped
	late    []frame // third copies, which arrive after the next update of their target
	held    []frame // updates that are reordered
}

// pass returns the frames that arrive when the server has sent f.
func (x *faults) pass(f frame) []frame {
	switch {
	case f.Type == "hello" || f.Type == "renew" || f.Type == "ping" || f.Type == "pong":
		return []frame{f}
	case x.drop > 0:
		x.drop, x.hasLost = x.drop-1, true
		return nil
	case !f.isUpdate():
		return append(x.release(), f)
	case x.reorder > 0:
		x.held = append(x.held, f)
		if x.reorder--; x.reorder > 0 {
			return nil
		}
		return x.release()
	}
	arrive := []frame{f}
	if x.repeat > 0 {
		arrive = append(arrive, f)
	}
	x.late = slices.DeleteFunc(x.late, func(old frame) bool {
		if old.Target == f.Target {
			arrive = append(arrive, old)
		}
		return old.Target == f.Target
	})
	if x.repeat > 0 {
		x.repeat--
		x.late = append(x.late, f)
	}
	return arrive
}

// release returns the updates that were kept back, the last one first.
func (x *faults) release() []frame {
	held := x.held
	x.held = nil
	slices.Reverse(held)
	return held
}

// Cut breaks the connection, like a network that is gone. What was on its way is lost. The page reconnects.
func (p *Page) Cut() {
	p.withClient(func(c *client) {
		c.cut(c.conn)
		c.showInterruption()
	})
}

// Freeze makes the page read nothing until Thaw, like a phone that pauses. The server then keeps only the newest HTML for it, and closes
// the connection after a while.
func (p *Page) Freeze() {
	p.withClient(func(c *client) {
		if c.conn != nil && c.conn.frozen == nil {
			c.conn.frozen = make(chan struct{})
		}
	})
}

// Thaw ends Freeze.
func (p *Page) Thaw() {
	p.withClient(func(c *client) {
		if c.conn != nil && c.conn.frozen != nil {
			close(c.conn.frozen)
			c.conn.frozen = nil
		}
	})
}

// DropNext loses the next n frames of the connection, or answers to polls. Neither the page nor the server notices lost frames. The page
// is current again after it has reconnected.
func (p *Page) DropNext(n int) { p.withClient(func(c *client) { c.faults.drop = n }) }

// RepeatNext makes each of the next n updates arrive three times: twice at once, and again after the next update of the same target. It
// has no effect on polls.
func (p *Page) RepeatNext(n int) { p.withClient(func(c *client) { c.faults.repeat = n }) }

// ReorderNext holds the next n updates back until all of them are there. They then arrive in the opposite order. An answer to a subscribe
// ends the wait, and so does n = 0. It has no effect on polls.
func (p *Page) ReorderNext(n int) {
	p.withClient(func(c *client) {
		c.faults.reorder = n
		if n == 0 {
			for _, f := range c.faults.release() {
				c.apply(&f.Frame)
			}
			c.settle()
		}
	})
}

func (p *Page) withClient(f func(*client)) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.client != nil {
		f(p.client)
	}
}

// losesAnswer reports whether an answer to a poll is one that DropNext loses.
func (c *client) losesAnswer() bool {
	c.page.mu.Lock()
	defer c.page.mu.Unlock()
	lost := c.faults.drop > 0
	if lost {
		c.faults.drop--
	}
	return lost
}
