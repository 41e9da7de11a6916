package hub

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"sync/atomic"
	"time"

	"github.com/lockstep-go/lockstep/internal/alarms"
	"github.com/lockstep-go/lockstep/internal/hub/outbox"
	"github.com/lockstep-go/lockstep/internal/hub/socket"
	"github.com/lockstep-go/lockstep/internal/hub/topic"
	"github.com/lockstep-go/lockstep/internal/hub/workers"
	"github.com/lockstep-go/lockstep/internal/mistake"
	"github.com/lockstep-go/lockstep/internal/origin"
	"github.com/lockstep-go/lockstep/internal/rates"
	"github.com/lockstep-go/lockstep/internal/wire"
	"github.com/lockstep-go/lockstep/realtime"
)

// callTimeout limits a call of application code or of the database. Code that ignores its context is not limited.
const callTimeout = 10 * time.Second

// Hub holds the connections of open pages and pushes what commits change. Its methods can be called concurrently.
type Hub struct {
	cfg     Config
	origins origin.Set
	access  access
	topics  *topic.Topics
	clients clients
	revoked revocations
	rounds  *alarms.Queue[*page] // of checks
	ticks   *alarms.Queue[*page] // of clocks
	polls   polls
	outbox  outbox.Config
	hello   *socket.Frame
	started time.Time

	rates    rates.Set
	departed departures

	workers workers.Pool
	answers chan struct{} // limits the pages that are answered at the same time
	checks  chan struct{} // limits the pages whose policies are checked again, so that these take no slot of an update
	waiting atomic.Int64  // pages that wait for answers
	renders chan struct{} // limits the pages for whose viewers components are rendered

	lazyRenders chan struct{} // limits the lazy scopes that are rendered; slow ones must not use up the other limits
	pollReads   pollReads

	closing  atomic.Int64 // connections that are refused and wait for the client's answer
	fallback fallback

	identified atomic.Bool // a visitor who is not a stranger has connected

	madeAt       mistake.Stack
	firstAttempt atomic.Pointer[time.Time] // of a page to connect before Run

	ran  atomic.Bool
	ctx  context.Context // without values; ends after Run
	stop context.CancelFunc
}

func newHub(c Config, o origin.Set) *Hub {
	h := &Hub{cfg: c, origins: o, access: newAccess(c), answers: make(chan struct{}, c.Resyncs), checks: make(chan struct{}, c.Resyncs), renders: make(chan struct{}, 2*c.Resyncs)}
	h.lazyRenders = make(chan struct{}, cap(h.renders))
	h.started, h.madeAt = time.Now(), mistake.Here()
	h.ctx, h.stop = context.WithCancel(context.Background())
	h.topics = topic.New(h.ctx, topic.Config{
		Source: c.Source, Renderer: c.Renderer, Logger: c.Logger, Metrics: c.Metrics,
		Build: c.Build, MaxAnswer: c.MaxPending, Rates: &h.rates, Timeout: callTimeout, Updates: 2 * c.Resyncs, Go: h.workers.Go,
	})
	h.outbox = outbox.Config{MaxPending: c.MaxPending, Stall: c.WriteStall, Go: h.workers.Go, Logger: c.Logger, Metrics: c.Metrics}
	h.clients.cfg = &h.cfg
	h.rounds = alarms.New(func(due []*page) { h.workers.Go(func() { h.checkRound(due) }) })
	h.ticks = alarms.New(func(pages []*page) {
		for _, p := range pages {
			p.tick()
		}
	})
	h.revoked.wake = make(chan struct{}, 1)
	heartbeat := c.Heartbeat
	if heartbeat < 0 {
		heartbeat = noHeartbeat
	}
	h.hello = socket.NewFrame(wire.Encode(wire.Frame{Type: "hello", Heartbeat: heartbeat.Milliseconds(), Build: c.Build, Sync: true}))
	return h
}

// noHeartbeat is what pages are told if heartbeats are disabled: 12 days. Browsers' timers cannot wait for more than 24.
const noHeartbeat = 1 << 30 * time.Millisecond

// Limits for the end of Run: for the connections to be closed, and for application code to return.
const (
	drainTimeout = outbox.CloseWrite + outbox.CloseAnswer + time.Second
	codeTimeout  = 2 * time.Second
)

// Run serves until ctx ends. It then closes every connection with a time within which to return, and waits until all are gone, a few
// seconds at most. The error names what did not end in time. Run can be called once.
func (h *Hub) Run(ctx context.Context) error {
	if h.ran.Swap(true) {
		return errors.New("hub: Run was called twice")
	}
	mistake.Withdraw(h.notRunning())
	h.workers.Start()
	h.cfg.Source.ReportPages(reporter{h})
	unfollow := h.cfg.Source.Follow(h.topics.Notify) // before the first page, so that it misses nothing
	unfollowRevocations := h.cfg.Source.FollowRevocations(h.notifyRevoked)
	if err := h.readRevocations(ctx); err != nil && ctx.Err() == nil {
		h.cfg.Logger.Warn("could not read revocations, will keep trying", "error", err)
	}
	h.clients.open()
	h.workers.Go(func() { h.every(ctx, revocationInterval, h.revoked.wake, "read revocations", h.readRevocations) })
	if h.cfg.Compare > 0 {
		h.workers.Go(func() { h.every(ctx, h.cfg.Compare, nil, "compare with the database", h.topics.Compare) })
	}
	<-ctx.Done()
	unfollow()
	unfollowRevocations()
	err := h.drain()
	h.workers.Close()
	h.stop()
	done := make(chan struct{})
	go func() { h.workers.Wait(); close(done) }()
	select {
	case <-done:
		return err
	case <-time.After(codeTimeout):
		return errors.Join(err, errors.New("hub: a component or policy ignores its context and did not return"))
	}
}

// every calls f in an interval, and when wake receives something, until ctx ends. It logs when f begins to fail, and when it works
// again.
func (h *Hub) every(ctx context.Context, interval time.Duration, wake <-chan struct{}, what string, f func(context.Context) error) {
	tick := time.NewTicker(interval)
	defer tick.Stop()
	failing := false
	for {
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		case <-wake:
		}
		err := f(ctx)
		switch {
		case ctx.Err() != nil:
			return
		case err != nil && !failing:
			h.cfg.Logger.Warn("could not "+what+", will keep trying", "error", err)
		case err == nil && failing:
			h.cfg.Logger.Info("could " + what + " again")
		}
		failing = err != nil
	}
}

// drain closes all connections and waits until they are gone.
func (h *Hub) drain() error {
	all, empty := h.clients.close()
	within := strconv.Itoa(returnWithin(len(all)))
	for _, p := range all {
		p.out.End(outbox.Ending{Code: closeRestart, Reason: within, Cause: realtime.ClosedDrained})
	}
	select {
	case <-empty:
		return nil
	case <-time.After(drainTimeout):
	}
	for _, p := range h.clients.all() {
		p.transport.Close()
	}
	select {
	case <-empty:
		return nil
	case <-time.After(time.Second):
		return fmt.Errorf("hub: %d connections did not close", len(h.clients.all()))
	}
}

// Close codes of RFC 6455.
const (
	closeRestart  = 1012
	closeTryLater = 1013
)

// returnWithin returns the number of ms within which n pages return, each at a random moment.
func returnWithin(n int) int { return min(500+2*n, 30_000) }
