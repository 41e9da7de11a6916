package hub

import (
	"context"
	"math"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/hub/guard"
	"github.com/lockstep-go/lockstep/internal/hub/outbox"
	"github.com/lockstep-go/lockstep/internal/hub/topic"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/realtime"
)

// Revoke makes pages ask for their rights again: those of this process before it returns, and those of other processes within two
// seconds. Change the application's own records first (delete the session, remove the role), because they decide.
//
// Without an Actor, the connections of the principal or session are closed, and get nothing that was still waiting. The pages reconnect
// through the application's middleware. With an Actor, only the subscriptions to it are checked. If Revoke returns an error, other
// processes may not know: call it again.
func (h *Hub) Revoke(ctx context.Context, r actors.Revocation) error {
	return h.cfg.Source.Revoke(ctx, r)
}

// revocationInterval is the time between reads of the revocations that other processes made.
const revocationInterval = time.Second

// revocations is what a hub knows about revocations.
type revocations struct {
	wake  chan struct{} // there may be new ones
	count atomic.Int64  // of those that name viewers

	mu     sync.Mutex
	known  bool   // the position is known
	last   int64  // position of the last one that was read
	lastID string // of that one, or ""; after a restore, another one can have its position

	own sync.Map // ids of those that this process made and has not read yet
}

// notifyRevoked receives a revocation of this process, or a zero value if another process may have made one.
func (h *Hub) notifyRevoked(r untyped.Revoked) {
	if r.ID != "" {
		h.revoked.own.Store(r.ID, true)
		h.withdraw(r)
		return
	}
	select {
	case h.revoked.wake <- struct{}{}:
	default:
	}
}

// readRevocations acts upon the revocations since the last read. The first call only reads the newest position. While no page is
// connected it reads nothing; the next read then also returns old ones, which costs their pages one more connection at most.
func (h *Hub) readRevocations(ctx context.Context) error {
	v := &h.revoked
	v.mu.Lock()
	defer v.mu.Unlock()
	if v.known && len(h.clients.all()) == 0 {
		return nil
	}
	for {
		after := max(v.last-1, 0) // the last one is read again
		if !v.known {
			after = math.MaxInt64 - 1 // returns the newest position only
		}
		var list []untyped.Revoked
		var newest int64
		err := guard.Call(ctx, callTimeout, func(ctx context.Context) (err error) {
			list, newest, err = h.cfg.Source.Revocations(ctx, after)
			return err
		})
		if err != nil {
			return err
		}
		replaced := false
		if len(list) > 0 && list[0].Position == v.last {
			replaced = v.lastID != "" && v.lastID != list[0].ID
			v.lastID, list = list[0].ID, list[1:]
		}
		if !v.known || replaced || newest < v.last || len(list) > 0 && list[0].Position != v.last+1 {
			// Some were not read: this is the first read, old ones were deleted, or the database was restored.
			v.known, v.last, v.lastID = true, newest, ""
			h.withdraw(untyped.Revoked{})
			return nil
		}
		if len(list) == 0 {
			return nil
		}
		for _, r := range list {
			if _, own := v.own.LoadAndDelete(r.ID); !own {
				h.withdraw(r)
			}
			v.last, v.lastID = r.Position, r.ID
		}
	}
}

// withdraw makes the pages that a revocation names ask again. The zero value names all pages.
func (h *Hub) withdraw(r untyped.Revoked) {
	names := func(p *page) bool { return r.Names(p.who.Principal, p.who.Session) }
	if r.Actor != "" {
		h.cfg.Metrics.Count(realtime.CountRevocations, "actor", 1)
		h.topics.AnswerAgain(r.Concerns, func(p topic.Page) bool { return names(p.(*page)) })
		return
	}
	h.revoked.count.Add(1) // before the pages are listed, so that a page which is being added notices
	if r.ID != "" {
		h.cfg.Metrics.Count(realtime.CountRevocations, "viewer", 1)
	}
	var all []*page
	for _, p := range h.clients.all() {
		if names(p) {
			all = append(all, p)
		}
	}
	for _, p := range all {
		p.reconnect(realtime.ClosedRevoked, min(cookieTime+2*len(all), 30_000))
	}
}

// cookieTime is in ms. The response that signs a visitor out sets a cookie, which needs a moment to arrive before the pages connect again.
const cookieTime = 400

// reconnect closes the connection. The page returns within that many ms, and the application's middleware decides about it.
func (p *page) reconnect(cause string, within int) {
	p.out.End(outbox.Ending{Code: closeRestart, Reason: strconv.Itoa(within), Cause: cause})
}
