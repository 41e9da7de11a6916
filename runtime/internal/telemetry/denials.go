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
	event := Event{Kind: kind, Policy: policy, Type: r.Type, Operation: r.Operation, Failure: why}
	e.pass(ctx, event)
	if n := e.denials.add(denial{kind, policy, r.Type, r.Operation}, time.Now()); n > 0 {
		event.Count = n
		e.write(ctx, &event)
	}
}

const (
	denialInterval = 10 * time.Minute // between two log entries about equal denials
	maxDenials     = 1000             // different denials that are remembered
)

// denial is the key by which denials are grouped. Each group is logged once per interval.
type denial struct {
	kind                   *Kind
	policy, typ, operation string
}

// denials counts denials between log entries. Any visitor can cause as many as they like, and a hub asks the policy again and again
// for each open page, so the log must not have an entry for each.
type denials struct {
	mu     sync.Mutex
	counts map[denial]*denialCount
}

type denialCount struct {
	logged time.Time
	since  int // denials since then
}

// add counts a denial. If the log is due an entry, it returns how many denials there were since the last one, otherwise 0.
func (d *denials) add(what denial, now time.Time) int {
	d.mu.Lock()
	defer d.mu.Unlock()
	c := d.counts[what]
	if c == nil {
		if d.counts == nil || len(d.counts) == maxDenials {
			d.counts = map[denial]*denialCount{}
		}
		d.counts[what] = &denialCount{logged: now}
		return 1
	}
	c.since++
	if now.Sub(c.logged) < denialInterval {
		return 0
	}
	n := c.since
	c.logged, c.since = now, 0
	return n
}
