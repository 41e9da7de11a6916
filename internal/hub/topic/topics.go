package topic

import (
	"context"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/alarms"
	"github.com/lockstep-go/lockstep/internal/hub/outbox"
	"github.com/lockstep-go/lockstep/internal/rates"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/internal/wire"
)

// Source reads committed state and live queries.
type Source interface {
	Queries

	// Snapshots returns the committed state of actors, in their order.
	Snapshots(ctx context.Context, of []actors.Address) ([]actors.Snapshot, error)
	// Stamps returns, for each actor, the stamp of its last broadcast and the revision of its state.
	Stamps(ctx context.Context, of []actors.Address) ([]untyped.Progress, error)
	// DataVersion returns a number that grows with every commit, or 0 if the database cannot report that cheaply. What is read after
	// the call is at least as new as the number.
	DataVersion(ctx context.Context) (int64, error)
	// Mixed reports whether processes of different builds use the database. One of them may have observables that the other does not know.
	Mixed(ctx context.Context) (bool, error)
}

// Metrics receives figures. Names and labels are those of package realtime.
type Metrics interface {
	Gauge(name string, delta int)
	Count(name, label string, n int)
	Render(typ, component string, took time.Duration, failed bool)
}

// Config is what topics need of their hub.
type Config struct {
	Source    Source
	Renderer  wire.Renderer
	Logger    *slog.Logger
	Metrics   Metrics
	Rates     *rates.Set
	Build     string
	MaxAnswer int               // bytes of HTML in one answer
	Timeout   time.Duration     // of one read, and of one render
	Updates   int               // topics that are updated at the same time
	Go        func(func()) bool // starts a goroutine; false if the hub has ended
}

// Topics are the actors that the pages of a hub show.
type Topics struct {
	cfg    Config
	ctx    context.Context // of reads, and of HTML that viewers share: without values, ends with the hub
	slots  chan struct{}   // limits the updates
	reads  reader
	texts  *textBudget
	untidy *alarms.Queue[*Topic] // see noteSent

	restored atomic.Pointer[time.Time] // when a topic last found that the database has lost commits

	mu  sync.RWMutex
	all map[actors.Address]*Topic
}

// New returns an empty set of topics. When ctx ends, their work ends.
func New(ctx context.Context, c Config) *Topics {
	ts := &Topics{cfg: c, ctx: ctx, slots: make(chan struct{}, c.Updates), texts: &textBudget{}, all: map[actors.Address]*Topic{}}
	ts.reads.topics = ts
	ts.untidy = alarms.New(func(due []*Topic) {
		for _, t := range due {
			t.tidy()
		}
	})
	return ts
}

// Page is what a topic needs of an open page. The topic calls the methods while it holds its lock, so they return quickly and do not
// call the topic.
type Page interface {
	Outbox() *outbox.Outbox
	// Render asks the page to ask its policies about places and to render them together. Each result goes to Subscription.Deliver or Fail.
	Render(s *Subscription, places ...*Place)
	// CheckRights asks the page to ask its policies about the subscription, and then to call Subscription.Allow or to end it.
	CheckRights(s *Subscription)
	// ReportBehind asks the page to tell its client about changes of Subscription.IsBehind.
	ReportBehind()
	// Answer asks the page to make all scopes of the subscription subscribe again.
	Answer(s *Subscription)
	// Refuse asks the page to end the subscription.
	Refuse(s *Subscription, reason wire.Reason)
}

// Subscribe follows an actor for a page, until Subscription.Leave. The page gets nothing before its first Answer.
func (ts *Topics) Subscribe(a actors.Address, p Page) *Subscription {
	ts.mu.Lock()
	defer ts.mu.Unlock()
	t := ts.all[a]
	if t == nil {
		t = &Topic{Actor: a, topics: ts, subs: map[*Subscription]bool{}, targets: map[string]*Target{}}
		// Pages subscribe again after a restore, so the topic that found it may have ended. Rows of the lost history can still arrive.
		restored := ts.restored.Load()
		t.forked = restored != nil && time.Since(*restored) < time.Minute
		ts.all[a] = t
		t.followQuery()
		ts.cfg.Metrics.Gauge("topics", 1)
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	s := &Subscription{Topic: t, page: p}
	t.subs[s] = true
	return s
}

// Leave ends the subscription. Nothing more is sent for it. If it was the last one, the topic stays current for the time keep, so that a
// live query need not be read for a page that returns.
func (s *Subscription) Leave(keep time.Duration) {
	t := s.Topic
	switch last := s.detach(); {
	case last && keep > 0:
		time.AfterFunc(keep, t.endIfUnused)
	case last:
		t.endIfUnused()
	}
}

// endIfUnused removes a topic that has no subscriptions.
func (t *Topic) endIfUnused() {
	ts := t.topics
	ts.mu.Lock()
	defer ts.mu.Unlock()
	if ts.all[t.Actor] != t || t.Pages() > 0 {
		return
	}
	delete(ts.all, t.Actor)
	ts.cfg.Metrics.Gauge("topics", -1)
	t.inbox.close()
	ts.untidy.Cancel(&t.tidyAlarm)
	if t.isQuery {
		t.unfollow()
	}
}

// detach removes the subscription from its topic, and reports whether it was the last one.
func (s *Subscription) detach() (last bool) {
	t := s.Topic
	t.mu.Lock()
	defer t.mu.Unlock()
	if !t.subs[s] {
		return false
	}
	delete(t.subs, s)
	for _, p := range s.places {
		s.release(p)
	}
	s.places = nil
	s.end()
	return len(t.subs) == 0
}

// Notify tells the actor's topic about a broadcast. It returns quickly.
func (ts *Topics) Notify(b untyped.Broadcast) {
	if t := ts.Find(b.Actor); t != nil && !t.isQuery {
		t.notify(b)
	}
}

// Find returns the topic of an actor, or nil if no page shows it.
func (ts *Topics) Find(a actors.Address) *Topic {
	ts.mu.RLock()
	defer ts.mu.RUnlock()
	return ts.all[a]
}

// list returns all topics.
func (ts *Topics) list() []*Topic {
	ts.mu.RLock()
	defer ts.mu.RUnlock()
	list := make([]*Topic, 0, len(ts.all))
	for _, t := range ts.all {
		list = append(list, t)
	}
	return list
}

// AnswerAgain makes pages ask their policies about an actor again, if match accepts them. They get nothing until they were answered.
func (ts *Topics) AnswerAgain(concerns func(actors.Address) bool, match func(Page) bool) {
	for _, t := range ts.list() {
		if !concerns(t.Actor) {
			continue
		}
		t.mu.Lock()
		for s := range t.subs {
			if match(s.page) {
				s.restart()
			}
		}
		t.mu.Unlock()
	}
}
