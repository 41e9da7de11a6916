package topic

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/pagereport"
	"github.com/lockstep-go/lockstep/internal/rates"
	"github.com/lockstep-go/lockstep/internal/wire"
)

// Status is how far the commits of an actor have come on their way to one page.
type Status struct {
	Topic    *Topic
	Revision int64 // of the last HTML or answer that the page was given
	pagereport.Finding
}

// Walk calls visit for each subscription. visit must return quickly, and must not call the topic.
func (ts *Topics) Walk(visit func(Page, Status)) {
	now := time.Now()
	for _, t := range ts.list() {
		shared := t.finding(now)
		t.mu.Lock()
		for s := range t.subs {
			visit(s.page, s.status(now, shared))
		}
		t.mu.Unlock()
	}
}

// finding returns what delays all pages of the topic.
func (t *Topic) finding(now time.Time) pagereport.Finding {
	if t.isQuery {
		if f := t.topics.cfg.Source.QueryFinding(t.Actor); f.Cause != "" {
			return f
		}
	}
	i := &t.inbox
	i.mu.Lock()
	defer i.mu.Unlock()
	switch since := cmp.Or(i.updating, i.notified); {
	case since.IsZero():
		return pagereport.Finding{}
	case i.readError != "":
		return pagereport.Finding{Cause: pagereport.Unreadable, For: now.Sub(since), Reason: i.readError, Next: max(i.pause.Sub(now), 0)}
	default:
		return pagereport.Finding{Cause: pagereport.Rendering, For: now.Sub(since)}
	}
}

// status adds what delays this page to what delays all; Topic.mu is held.
func (s *Subscription) status(now time.Time, f pagereport.Finding) Status {
	t := s.Topic
	if s.view == nil {
		return Status{Topic: t, Finding: cmp.Or(f, pagereport.Finding{Cause: pagereport.Rendering})}
	}
	for _, p := range s.places {
		if at := p.Target; p.failed && at.retry.Fails > 0 {
			if failed := at.Finding(now, at.retry.Since, at.retry.At, at.errorKind); failed.Precedes(f) {
				f = failed
			}
		}
	}
	return Status{t, s.sent, f}
}

// Finding describes that the target has failed since a time, and is tried again at another.
func (t *Target) Finding(now, since, retry time.Time, errorKind string) pagereport.Finding {
	return pagereport.Finding{
		Cause: pagereport.RenderFailed, For: now.Sub(since), Next: max(retry.Sub(now), 0), Component: t.Target.Component, Reason: errorKind,
	}
}

// Pages returns the number of pages that show the actor.
func (t *Topic) Pages() int {
	t.mu.Lock()
	defer t.mu.Unlock()
	return len(t.subs)
}

// Stored is what the database has of a topic's actor.
type Stored struct {
	Revision int64
	Missed   bool // the topic was not notified about the last broadcast
}

// ReadStored is a comparison of some topics that updates none of them. It leaves out live queries.
func (ts *Topics) ReadStored(ctx context.Context, topics []*Topic) (map[*Topic]Stored, error) {
	topics = slices.DeleteFunc(slices.Clone(topics), (*Topic).IsQuery)
	if len(topics) == 0 {
		return nil, nil
	}
	stamps, err := ts.stamps(ctx, topics)
	if err != nil {
		return nil, err
	}
	stored, arrived := map[*Topic]Stored{}, time.Now().Add(notifiedWithin)
	for i, t := range topics {
		if !t.knows(stamps[i].Stamp) {
			time.Sleep(time.Until(arrived))
		}
		stored[t] = Stored{stamps[i].Committed, !t.knows(stamps[i].Stamp)}
	}
	return stored, nil
}

// knows reports whether the topic has followed a broadcast, or is about to read a snapshot that contains it.
func (t *Topic) knows(b actors.Stamp) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.inbox.mu.Lock()
	defer t.inbox.mu.Unlock()
	busy := t.current == nil || !cmp.Or(t.inbox.updating, t.inbox.notified).IsZero()
	return busy || t.followed.Instance == b.Instance && t.followed.Revision >= b.Revision
}

// noteNotified records when the oldest notification that waits has arrived; i.mu is held.
func (i *inbox) noteNotified() {
	if i.notified.IsZero() {
		i.notified = time.Now()
	}
}

// noteUpdated counts how long the notifications of an update have taken to reach the pages.
func (t *Topic) noteUpdated() {
	i := &t.inbox
	i.mu.Lock()
	defer i.mu.Unlock()
	if i.updating.IsZero() {
		return
	}
	now := time.Now()
	t.topics.cfg.Rates.Counter(rates.Key{Kind: rates.Deliveries}).Observe(now, rates.Outcome{Took: now.Sub(i.updating)})
	i.updating, i.readError = time.Time{}, ""
}

// countRender records one render of a target for metrics and rates.
func (t *Topic) countRender(at *Target, html *wire.Fragment, start time.Time, failed bool) {
	cfg, o := &t.topics.cfg, rates.Outcome{Took: time.Since(start), Bytes: len(html.HTML), Failed: failed}
	if html.List != nil {
		o.Bytes = html.List.Size()
	}
	cfg.Metrics.Render(t.Actor.Type, at.Target.Component, o.Took, failed)
	cfg.Rates.Counter(rates.Key{Kind: rates.Renders, Name: t.Actor.Type, Component: at.Target.Component}).Observe(start.Add(o.Took), o)
}
