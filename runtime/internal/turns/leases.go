package turns

import (
	"context"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/internal/groupcommit"
)

// KeepLeases renews the leases of running turns, ends turns whose lease has expired, and drops actors that were idle for long, until ctx
// ends.
func (l *Activations) KeepLeases(ctx context.Context) error {
	every := min(l.Renew, time.Second)
	if l.Idle > 0 {
		every = min(every, l.Idle)
	}
	tick := time.NewTicker(every)
	defer tick.Stop()
	renewed := time.Now()
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-tick.C:
		}
		now := time.Now()
		l.DropIdle(now.Add(-max(l.Idle, 0)))
		l.Writer.DeleteBroadcastsNow()
		l.dropExpired(now)
		if now.Sub(renewed) >= l.Renew {
			renewed = now
			l.renew()
		}
	}
}

// dropExpired ends turns whose lease has certainly expired, by this process's own clocks.
func (l *Activations) dropExpired(now time.Time) {
	l.mu.Lock()
	var expired []*activation
	for _, act := range l.byActor {
		if act.busy && act.lease.lasts > 0 && act.lease.expired(now) {
			expired = append(expired, act)
		}
	}
	l.mu.Unlock()
	for _, act := range expired {
		act.cancel(actors.ErrLostActivation)
		l.drop(act)
	}
}

// renew extends the leases of running turns. It does not wait for the database, so that expired leases are found while it does not
// answer. A turn whose last renewal was not answered is left out, and delays no other.
func (l *Activations) renew() {
	l.mu.Lock()
	var items []*groupcommit.Item
	for _, act := range l.byActor {
		if act.busy && !act.renewing {
			act.renewing = true
			r := &store.Renewal{Fence: act.fence, Lease: l.Lease}
			items = append(items, &groupcommit.Item{Renewal: r, Receiver: &pendingRenewal{l, act, r, time.Now()}})
		}
	}
	l.mu.Unlock()
	if len(items) > 0 {
		l.Writer.Submit(items...)
	}
}

// pendingRenewal is a renewal that waits for its flush.
type pendingRenewal struct {
	activations *Activations
	act         *activation
	renewal     *store.Renewal
	asked       time.Time
}

func (p *pendingRenewal) Flushed(err error) {
	l, r := p.activations, p.renewal
	if l.renewed(p.act, r.Fence, err == nil, r.Outcome == store.Done, lease{p.asked, r.Lease}) {
		p.act.cancel(actors.ErrLostActivation)
		l.drop(p.act)
	}
}

// renewed notes the answer to a renewal, and reports whether the lease is lost. The turn may have ended since. A renewal that was not
// answered loses no lease while time remains.
func (l *Activations) renewed(act *activation, f store.Fence, answered, extended bool, until lease) (lost bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if !act.busy || act.fence != f {
		return false
	}
	act.renewing = false
	if answered && extended {
		act.lease = until
	}
	return answered && !extended
}
