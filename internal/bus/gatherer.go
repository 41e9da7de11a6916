package bus

import (
	"cmp"
	"context"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"time"
)

const (
	// maxPending is how many hints wait to be sent; more become one Missed.
	maxPending = 4096
	// maxEnded is how many ended messages are named one by one; more become one Ended without an id.
	maxEnded = 128
	// sendTimeout is how long one packet may take.
	sendTimeout = 2 * time.Second
	// maxSendBackoff is the longest pause after a packet that was not sent.
	maxSendBackoff = 5 * time.Second
)

// Gatherer is the sending half of a Bus: it gathers hints within Window and sends them as packets. Its goroutine lives
// only as long as there is something to send.
type Gatherer struct {
	send func(ctx context.Context, packet []byte) error
	log  *slog.Logger

	mu      sync.Mutex
	pending map[string]*pendingHints // by publisher
	active  bool
	closed  bool
	last    time.Time
	failing bool
	ended   chan struct{}
	sender  sync.WaitGroup
}

// pendingHints are the hints of one publisher that were not sent yet.
type pendingHints struct {
	urgent     map[Hint]bool // all except broadcasts
	broadcasts map[Hint]Hint // the newest of each actor
	ended      int           // of urgent, those that name an ended message
}

// NewGatherer returns a Gatherer that sends packets with send, one at a time. It logs when sending begins to fail and when
// it works again. A nil logger is slog.Default().
func NewGatherer(log *slog.Logger, send func(ctx context.Context, packet []byte) error) *Gatherer {
	return &Gatherer{send: send, log: cmp.Or(log, slog.Default()), pending: map[string]*pendingHints{}, ended: make(chan struct{})}
}

// Publish implements Bus.
func (g *Gatherer) Publish(from string, hints ...Hint) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.closed || len(hints) == 0 {
		return
	}
	g.add(from, hints)
	if !g.active {
		g.active = true
		g.sender.Go(g.run)
	}
}

// add queues hints. The caller holds g.mu.
func (g *Gatherer) add(from string, hints []Hint) {
	p := g.pending[from]
	if p == nil {
		p = &pendingHints{urgent: map[Hint]bool{}, broadcasts: map[Hint]Hint{}}
		g.pending[from] = p
	}
	for _, h := range hints {
		p.add(h)
	}
}

func (p *pendingHints) add(h Hint) {
	switch {
	case p.urgent[Hint{Kind: Missed}] && h.Kind != Revoke: // Missed covers this hint
		return
	case h.Kind == Broadcast:
		key := Hint{Actor: h.Actor}
		if old, ok := p.broadcasts[key]; !ok || old.Instance != h.Instance || old.Revision < h.Revision {
			p.broadcasts[key] = h
		}
	case h.Kind == Ended && p.urgent[Hint{Kind: Ended}]:
		return
	case h.Kind == Ended && (h.ID == "" || p.ended >= maxEnded && !p.urgent[h]):
		maps.DeleteFunc(p.urgent, func(other Hint, _ bool) bool { return other.Kind == Ended })
		p.urgent[Hint{Kind: Ended}], p.ended = true, 0
	case !p.urgent[h]:
		if h.Kind == Ended {
			p.ended++
		}
		p.urgent[h] = true
	}
	if h.Kind != Missed && len(p.urgent)+len(p.broadcasts) <= maxPending {
		return
	}
	maps.DeleteFunc(p.urgent, func(other Hint, _ bool) bool { return other.Kind != Revoke })
	if len(p.urgent) > maxPending/2 {
		clear(p.urgent)
	}
	clear(p.broadcasts)
	p.ended = 0
	p.urgent[Hint{Kind: Missed}] = true
}

// take removes and returns as many hints as fit into a packet, urgent ones first.
func (g *Gatherer) take() (from string, hints []Hint, encoded []byte) {
	g.mu.Lock()
	defer g.mu.Unlock()
	for from, p := range g.pending {
		all := slices.AppendSeq(slices.Collect(maps.Keys(p.urgent)), maps.Values(p.broadcasts))
		encoded, n := pack(from, all)
		for _, h := range all[:n] {
			if h.Kind == Broadcast {
				delete(p.broadcasts, Hint{Actor: h.Actor})
				continue
			}
			delete(p.urgent, h)
			if h.Kind == Ended && h.ID != "" {
				p.ended--
			}
		}
		if len(p.urgent)+len(p.broadcasts) == 0 {
			delete(g.pending, from)
		}
		return from, all[:n], encoded
	}
	return "", nil, nil
}

// run sends packets until no hints are pending. The hints of a failed packet are queued again.
func (g *Gatherer) run() {
	var pause time.Duration
	for {
		g.mu.Lock()
		if len(g.pending) == 0 || g.closed && pause > 0 {
			g.active = false
			g.mu.Unlock()
			return
		}
		wait := max(pause, Window-time.Since(g.last))
		g.mu.Unlock()
		g.wait(wait)
		g.mu.Lock()
		g.last = time.Now()
		g.mu.Unlock()
		from, hints, encoded := g.take()
		ctx, cancel := context.WithTimeout(context.Background(), sendTimeout)
		err := g.send(ctx, encoded)
		cancel()
		g.logResult(err)
		if err == nil {
			pause = 0
			continue
		}
		pause = min(max(2*pause, 100*time.Millisecond), maxSendBackoff)
		g.mu.Lock()
		g.add(from, hints)
		g.mu.Unlock()
	}
}

// wait sleeps for d. It returns early if the gatherer is closed, so that the remaining hints are sent at once.
func (g *Gatherer) wait(d time.Duration) {
	if d <= 0 {
		return
	}
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-timer.C:
	case <-g.ended:
	}
}

func (g *Gatherer) logResult(err error) {
	switch {
	case err != nil && !g.failing:
		g.log.Warn("hints are not sent: other processes fall back to polling", "error", err)
	case err == nil && g.failing:
		g.log.Info("hints are sent again")
	}
	g.failing = err != nil
}

// Close tries once to send the pending hints. Later hints are dropped. A second Close does nothing.
func (g *Gatherer) Close() {
	g.mu.Lock()
	closed := g.closed
	g.closed = true
	g.mu.Unlock()
	if !closed {
		close(g.ended)
	}
	g.sender.Wait()
}
