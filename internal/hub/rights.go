package hub

import (
	"errors"
	"slices"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/hub/preload"
	"github.com/lockstep-go/lockstep/internal/hub/topic"
	"github.com/lockstep-go/lockstep/internal/rule"
	"github.com/lockstep-go/lockstep/realtime"
)

// inquiry asks the Query policy about one actor for a page, and records the answers in the page's subscription. It is the only writer of
// that record. It asks once about each operation.
type inquiry struct {
	page      *page
	actor     *viewing
	check     *rule.Check // that the questions continue, or nil
	asked     []string
	undecided bool // the policy could not decide about an operation, which is not recorded
	changed   bool // an answer has replaced the opposite one
}

func (p *page) inquire(v *viewing) inquiry { return inquiry{page: p, actor: v} }

// allows reports whether the viewer may see a component or value.
func (q *inquiry) allows(operation string) bool {
	if !slices.Contains(q.asked, operation) {
		check := q.check
		if check == nil {
			check = new(rule.Check)
		}
		err := q.page.hub.access.query(q.actor.ctx, check, q.actor.Topic.Actor, operation)
		q.page.noteCheck(check)
		if errors.Is(err, actors.ErrUndecided) || q.page.ctx.Err() != nil {
			q.undecided = true
			return false
		}
		q.record(operation, err == nil)
	}
	allowed, _ := q.actor.Right(operation)
	return allowed
}

func (q *inquiry) record(operation string, allowed bool) {
	q.asked = append(q.asked, operation)
	q.changed = q.actor.SetRight(operation, allowed) || q.changed
}

// askAbout completes the record for all that stands inside HTML. While HTML for one viewer was rendered, the policy was asked already:
// what it refused then is recorded, and what it allowed is asked again only if the record does not say so.
func (q *inquiry) askAbout(h *topic.HTML, isOwn bool) {
	for _, operation := range h.Operations() {
		if slices.Contains(h.Refused(), operation) {
			q.record(operation, false)
		} else if allowed, _ := q.actor.Right(operation); !isOwn || !allowed {
			q.allows(operation)
		}
	}
}

// followRights asks the policies after the tables of a query's rule have changed. The caller has the page's turn.
func (p *page) followRights(v *viewing) {
	if v.MayGet(v.Topic.Latest()) {
		return // an answer or a recheck has asked meanwhile
	}
	select {
	case p.hub.renders <- struct{}{}: // not a slot of checks, whose holders may wait for this turn
		defer func() { <-p.hub.renders }()
		p.recheckActor(v, recheck{})
	case <-p.ctx.Done():
	}
}

// renewRights asks whether the viewer may follow an actor, and then about all that is recorded. Unless it returns an error or the inquiry
// is undecided, the page may get each view that was read before the call. answers may be nil.
func (p *page) renewRights(v *viewing, answers *preload.Answers) (inquiry, error) {
	latest := v.Topic.Latest()
	if latest != nil && !v.MayGet(latest) {
		answers = nil // they may be older than that change of rights
	}
	ctx, end := answers.Lend(p.ctx)
	defer end()
	ctx, check, err := p.hub.access.beginCheck(ctx, v.Topic.Actor)
	if err != nil {
		return inquiry{}, err
	}
	v.ctx = ctx
	q := p.inquire(v)
	q.check = check
	for _, operation := range v.Operations() {
		q.allows(operation)
	}
	q.check = nil // later questions may be about a later view
	if !q.undecided {
		v.Allow(latest)
	}
	return q, nil
}

// conclude acts on what an inquiry about a running subscription has found. The cause is a label for the metrics.
func (q *inquiry) conclude(cause string) {
	p, v := q.page, q.actor
	if !q.changed && !q.undecided || p.ctx.Err() != nil {
		return
	}
	p.hub.cfg.Metrics.Count(realtime.CountDenied, cause, 1)
	// Whether the viewer is listed at a place is decided when a scope subscribes.
	if presence := p.hub.cfg.Presence; q.undecided || presence != nil && presence.IsPlace(v.Topic.Actor) {
		p.subscribeAgain(v)
	}
}
