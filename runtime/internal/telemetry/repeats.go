package telemetry

import (
	"context"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/actors"
)

// AccessDenied reports that a function of actors.Policy denied a request. The log has neither the actor's id nor the policy's error,
// which may name the user.
func (e *Emitter) AccessDenied(ctx context.Context, kind *Kind, policy string, r actors.Request, why Failure) {
	e.emitLimited(ctx, Event{Kind: kind, Policy: policy, Type: r.Type, Operation: r.Operation, Failure: why})
}

// emitLimited passes an event to the sink, and logs it once per repeatInterval for its group. The line has their number in Count.
func (e *Emitter) emitLimited(ctx context.Context, event Event) {
	e.pass(ctx, event)
	if n := e.repeats.add(groupOf(&event), time.Now()); n > 0 {
		event.Count = n
		e.write(ctx, &event)
	}
}

const (
	repeatInterval = 10 * time.Minute // between two log entries about a group
	maxGroups      = 1000             // that repeats remembers
)

// group is the key by which events are counted together.
type group struct {
	kind                   *Kind
	policy, typ, operation string
}

func groupOf(e *Event) group { return group{e.Kind, e.Policy, e.Type, e.Operation} }

// repeats counts events between log entries. Any visitor can cause as many denials and rejections as they like, and a hub asks the
// policy again and again for each open page, so the log must not have an entry for each.
type repeats struct {
	mu     sync.Mutex
	counts map[group]*repeatCount
}

type repeatCount struct {
	logged time.Time
	since  int // events since then
}

// add counts an event. If the log is due an entry, it returns how many events there were since the last one, otherwise 0.
func (r *repeats) add(g group, now time.Time) int {
	r.mu.Lock()
	defer r.mu.Unlock()
	c := r.counts[g]
	if c == nil {
		if r.counts == nil || len(r.counts) == maxGroups {
			r.counts = map[group]*repeatCount{}
		}
		r.counts[g] = &repeatCount{logged: now}
		return 1
	}
	c.since++
	if now.Sub(c.logged) < repeatInterval {
		return 0
	}
	n := c.since
	c.logged, c.since = now, 0
	return n
}
