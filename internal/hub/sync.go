package hub

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/internal/hub/pace"
	"github.com/lockstep-go/lockstep/internal/hub/socket"
	"github.com/lockstep-go/lockstep/internal/hub/topic"
	"github.com/lockstep-go/lockstep/internal/wire"
)

// A client sends "sync" after a submit was accepted. The hub answers "synced" when it has sent the page everything that was committed
// before, by any process. A sync reads revisions only. The HTML travels in ordinary updates, which all viewers share.

// syncRate limits the reads for the syncs of one connection. Further syncs wait, and share the next read.
var syncRate = pace.Limit{Every: 100 * time.Millisecond, Burst: 10}

const (
	syncTimeout = 8 * time.Second // after which a sync is answered in any case; a poll must end before its client gives it up
	// A sync looks at the subscriptions again after these times, doubling. So updates need not know about it.
	firstSyncCheck = time.Millisecond
	lastSyncCheck  = 16 * time.Millisecond
)

// syncs is the state of a page's syncs. The page's turn guards it.
type syncs struct {
	newest  int64            // number of the last command
	named   []wire.Subscribe // the lazy scopes that it waits for
	waiting bool             // no read has begun since that command
	running bool             // a goroutine answers them
	meter   pace.Meter
}

// requestSync carries out a "sync" frame.
func (p *page) requestSync(cmd wire.Command) {
	p.turn.Lock()
	defer p.turn.Unlock()
	if p.syncs == nil {
		p.syncs = &syncs{}
	}
	p.syncs.newest, p.syncs.named, p.syncs.waiting = cmd.Number, cmd.Scopes, true
	if !p.syncs.running {
		p.syncs.running = true
		p.reads.Go(p.answerSyncs)
	}
}

// answerSyncs answers the newest sync until none waits. An answer also stands for the syncs before it.
func (p *page) answerSyncs() {
	for s := p.syncs; ; {
		p.turn.Lock()
		s.running = s.waiting && p.ctx.Err() == nil
		if !s.running {
			p.turn.Unlock()
			return
		}
		if wait := s.meter.Wait(time.Now(), syncRate); wait > 0 {
			p.turn.Unlock()
			sleep(p.ctx, wait)
			continue
		}
		s.meter.Take(time.Now(), syncRate)
		s.waiting = false
		number, shown := s.newest, p.awaitedBy(s.named)
		s.named = nil
		p.turn.Unlock()
		p.catchUp(shown)
		p.turn.Lock()
		lacksUpdates := p.isHandedOver() // the client asks again on its next socket
		p.turn.Unlock()
		if !lacksUpdates {
			p.replySynced(number)
		}
	}
}

// catchUp waits until all that the actors have committed is in the page's outbox, for syncTimeout at most.
func (p *page) catchUp(shown viewings) {
	ctx, cancel := context.WithTimeout(p.ctx, syncTimeout)
	defer cancel()
	goals, err := p.readGoals(ctx, shown)
	for err != nil {
		if !sleep(ctx, pace.FirstRetry) {
			return // the topics log that the database cannot be read
		}
		goals, err = p.readGoals(ctx, shown)
	}
	for wait := firstSyncCheck; ; wait = min(2*wait, lastSyncCheck) {
		p.turn.Lock()
		maps.DeleteFunc(goals, hasReached)
		p.turn.Unlock()
		if len(goals) == 0 || !sleep(ctx, wait) {
			return
		}
	}
}

// readGoals reads what the page must show of each actor and live query.
func (p *page) readGoals(ctx context.Context, shown viewings) (map[*viewing]*topic.Goal, error) {
	topics := make([]*topic.Topic, len(shown))
	for i, v := range shown {
		topics[i] = v.Topic
	}
	found, err := p.hub.topics.ReadGoals(ctx, topics)
	if err != nil {
		return nil, err
	}
	goals := make(map[*viewing]*topic.Goal, len(shown))
	for i, v := range shown {
		goals[v] = &found[i]
	}
	return goals, nil
}

// hasReached reports whether a sync need not wait for an actor any more. The caller has the page's turn. If the scopes have left, the client
// has their "no" first, and sends another sync after it has subscribed again.
func hasReached(v *viewing, goal *topic.Goal) bool {
	isUnanswered := func(s *scope) bool { return s.isAwaited() && !s.answered }
	return !slices.ContainsFunc(v.scopes, (*scope).isAwaited) || !slices.ContainsFunc(v.scopes, isUnanswered) && v.Pursue(goal)
}

// replySynced sends the answer to a sync behind the updates that wait. An ordinary reply would overtake them.
func (p *page) replySynced(number int64) {
	j := socket.NewJoiner()
	defer j.Release()
	p.out.Drain(j)
	p.out.Reply(socket.NewFrame(wire.Encode(wire.Frame{Type: "synced", Number: number})))
	p.out.Flush(j)
	p.hasNews()
}

// sleep waits for a time. It returns false if ctx ends first.
func sleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-time.After(d):
		return true
	case <-ctx.Done():
		return false
	}
}
