package hub

import (
	"context"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/hub/guard"
	"github.com/lockstep-go/lockstep/internal/hub/pace"
	"github.com/lockstep-go/lockstep/internal/wire"
)

// Presence records who is at which place. A place is an address that pages subscribe to. The hub calls the methods concurrently.
type Presence interface {
	// IsPlace reports whether a page that subscribes to an address is present there.
	IsPlace(a actors.Address) bool
	// Enter is called when a page has subscribed to a place, and the policies allow all that it shows of it. ctx is the viewer's. It
	// returns nil if the viewer is not listed. After an error, which is logged, the page gets updates and is not listed either.
	Enter(ctx context.Context, place actors.Address) (Stay, error)
}

// Stay is the presence of one scope at a place. Its methods must not block.
type Stay interface {
	// Do reports an activity that the client named, or its end if activity is "".
	Do(activity string)
	// Leave is called once, when the subscription ends. pause is how long a page that polls or renews its socket may take to return.
	Leave(pause time.Duration)
}

// activityRate limits the "do" frames of one connection. More are ignored and count as invalid.
var activityRate = pace.Limit{Every: 10 * time.Millisecond, Burst: 2 * wire.MaxScopes}

// MayFollow reports whether a page of the viewer in ctx could subscribe to an address. It asks Config.Subscribe and the policies.
func (h *Hub) MayFollow(ctx context.Context, a actors.Address) bool {
	_, _, err := h.access.beginCheck(ctx, a)
	return err == nil
}

// enterPlace lists the viewer if an admitted scope shows a place. It does not wait for the answer, because in a poll a "do" follows at once.
func (p *page) enterPlace(s *scope) {
	presence, place := p.hub.cfg.Presence, s.actor.Topic.Actor
	if presence == nil || !presence.IsPlace(place) {
		return
	}
	err := guard.Call(p.ctx, callTimeout, func(ctx context.Context) (err error) {
		s.stay, err = presence.Enter(ctx, place)
		return err
	})
	if err != nil && p.ctx.Err() == nil {
		guard.Log(p.hub.cfg.Logger, "a viewer is not listed as present", err)
	}
}

// leavePlace ends the stay of a scope, if it has one.
func (p *page) leavePlace(s *scope) {
	if s.stay == nil {
		return
	}
	pause := p.absence()
	if t, ok := p.transport.(*poll); ok {
		pause = time.Duration(t.pause.Load()) * time.Millisecond
	}
	s.stay.Leave(pause)
	s.stay = nil
}

// reportActivity carries out a "do" frame. A scope without a stay is no offense, because its subscription may just have ended.
func (p *page) reportActivity(cmd wire.Command) {
	p.turn.Lock()
	defer p.turn.Unlock()
	if !p.activities.Allow(activityRate) {
		p.offense()
	} else if s := p.scopes.get(cmd.Scope); s != nil && s.stay != nil {
		s.stay.Do(cmd.Doing)
	}
}
