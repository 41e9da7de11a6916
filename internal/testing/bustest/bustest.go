// Package bustest is the conformance suite for implementations of bus.Bus.
package bustest

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/bus"
)

// Subject opens buses of one kind for the suite.
type Subject struct {
	// Open opens the bus of a process on channel, to be closed when the test ends. Buses of other channels do not receive its
	// hints. Server, if not "", is the address to reach the server at instead of its own.
	Open func(t *testing.T, channel, server string) bus.Bus
	// Server is the server's address. If it is "", the tests of connection failures are skipped.
	Server string
}

// Run runs the suite.
func Run(t *testing.T, s Subject) {
	t.Run("hints_reach_the_others", s.hints)
	t.Run("D38/packets_are_bounded_by_time", s.coalesced)
	t.Run("R33/packets_stay_small", s.small)
	t.Run("listening_ends_with_its_context", s.ends)
	if s.Server == "" {
		return
	}
	t.Run("R32/listener_reconnects_after_a_disconnect", s.killed)
	t.Run("D38/listener_detects_an_unresponsive_connection", s.unresponsive)
	t.Run("D38/publishing_never_blocks", s.blocked)
	t.Run("D38/listener_connects_to_a_server_that_starts_later", s.late)
}

var channels sync.Map

// channel returns a channel name that is unique to the test.
func channel(t *testing.T) string {
	name := "lockstep_test_" + strings.ToLower(strings.NewReplacer("/", "_", " ", "_").Replace(t.Name()))
	n, _ := channels.LoadOrStore(name, time.Now().UnixNano())
	return fmt.Sprintf("%s_%d", name[max(0, len(name)-30):], n)
}

// Listener records the hints that it receives.
type Listener struct {
	mu      sync.Mutex
	hints   []bus.Hint
	packets int
	missed  int
	from    map[string]int
}

// Listen listens on a bus until the test ends, and returns once the listener has connected.
func Listen(t testing.TB, b bus.Bus) *Listener {
	t.Helper()
	e := Start(t, b)
	Eventually(t, "the listener has connected", func() bool { return e.Missed() == 1 })
	return e
}

// Start listens on a bus until the test ends.
func Start(t testing.TB, b bus.Bus) *Listener {
	l := &Listener{from: map[string]int{}}
	ctx, stop := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- b.Listen(ctx, l.receive) }()
	t.Cleanup(func() {
		stop()
		if err := <-ended; err != nil {
			t.Errorf("listen: %v", err)
		}
	})
	return l
}

func (l *Listener) receive(from string, hints []bus.Hint) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, h := range hints {
		if h.Kind == bus.Missed && from == "" {
			l.missed++
			continue
		}
		l.hints = append(l.hints, h)
		l.from[from]++
	}
	if from != "" {
		l.packets++
	}
}

// Missed returns how often the listener's own bus reported that hints may have been lost.
func (l *Listener) Missed() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.missed
}

// Packets returns the number of packets received.
func (l *Listener) Packets() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.packets
}

// Received reports whether a hint was received.
func (l *Listener) Received(h bus.Hint) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.Contains(l.hints, h)
}

// patience is how long a test waits for something that takes a few seconds at most.
const patience = time.Minute

// Eventually waits until condition is true, and fails the test after a minute of real time.
func Eventually(t testing.TB, what string, condition func() bool) {
	t.Helper()
	for end := time.Now().Add(patience); time.Now().Before(end); time.Sleep(2 * time.Millisecond) {
		if condition() {
			return
		}
	}
	t.Fatalf("%s: not after %v", what, patience)
}

// sampleHints returns hints of different kinds.
func sampleHints() []bus.Hint {
	return []bus.Hint{
		{Kind: bus.Missed}, {Kind: bus.Revoke, Name: "session", ID: strings.Repeat("d", 43)},
		{Kind: bus.Messages, Name: "cart"}, {Kind: bus.Effects, Name: "charge_card"}, {Kind: bus.Reminders}, {Kind: bus.Sends},
		{Kind: bus.Ended, ID: "01890000-0000-7000-8000-000000000001"}, {Kind: bus.Gone, ID: "01890000-0000-7000-8000-000000000002"},
		{Kind: bus.Broadcast, Actor: actors.Address{Type: "cart", ID: `a<b>"&` + "\u2028é"}, Instance: "i", Revision: 1 << 60},
	}
}

func (s Subject) hints(t *testing.T) {
	name := channel(t)
	one, two, other := s.Open(t, name, ""), s.Open(t, name, ""), s.Open(t, name+"x", "")
	if s.Server == "" {
		two = one
	}
	first, second, foreign := Listen(t, one), Listen(t, two), Listen(t, other)
	for _, h := range sampleHints() {
		one.Publish("me", h)
		Eventually(t, fmt.Sprintf("%v is received", h), func() bool { return first.Received(h) && second.Received(h) })
	}
	two.Publish("you", sampleHints()[2])
	Eventually(t, "publishers are told apart", func() bool {
		second.mu.Lock()
		defer second.mu.Unlock()
		return second.from["you"] == 1 && second.from["me"] == len(sampleHints())
	})
	if foreign.Packets() != 0 {
		t.Error("another channel received hints")
	}
}

func (s Subject) coalesced(t *testing.T) {
	b := s.Open(t, channel(t), "")
	listener := Listen(t, b)
	begun := time.Now()
	tick := time.NewTicker(time.Millisecond)
	defer tick.Stop()
	var slowest time.Duration
	for i := range 1000 {
		<-tick.C
		at := time.Now()
		b.Publish("me", bus.Hint{Kind: bus.Messages, Name: "cart"}, bus.Hint{Kind: bus.Ended, ID: fmt.Sprint(i)})
		slowest = max(slowest, time.Since(at))
	}
	took := time.Since(begun)
	Eventually(t, "the last is received", func() bool { return listener.Received(bus.Hint{Kind: bus.Ended, ID: "999"}) })
	n, most := listener.Packets(), int(took/bus.Window)+2
	t.Logf("%d packets for 1,000 sends in %v; the slowest Publish took %v", n, took, slowest)
	if n > most {
		t.Errorf("%d packets for 1,000 sends in %v, want at most %d", n, took, most)
	}
}

func (s Subject) small(t *testing.T) {
	b := s.Open(t, channel(t), "")
	listener := Listen(t, b)
	var all []bus.Hint
	for i := range 500 {
		id := fmt.Sprintf("%03d", i) + strings.Repeat("\u2028", 62)
		all = append(all, bus.Hint{Kind: bus.Broadcast, Actor: actors.Address{Type: "cart", ID: id}, Instance: strings.Repeat("i", 36), Revision: int64(i + 1)})
	}
	b.Publish("me", all...)
	for _, h := range all {
		Eventually(t, "all of them are received", func() bool { return listener.Received(h) })
	}
}

func (s Subject) ends(t *testing.T) {
	b := s.Open(t, channel(t), "")
	ctx, stop := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	connected := make(chan struct{}, 8)
	go func() { ended <- b.Listen(ctx, func(string, []bus.Hint) { connected <- struct{}{} }) }()
	<-connected
	stop()
	select {
	case err := <-ended:
		if err != nil {
			t.Errorf("listen: %v", err)
		}
	case <-time.After(patience):
		t.Error("Listen did not return after its context ended")
	}
}

// openWithProxy opens a bus that reaches its server by a proxy, and one that does not.
func (s Subject) openWithProxy(t *testing.T) (*Proxy, bus.Bus, bus.Bus) {
	p := NewProxy(t, s.Server)
	name := channel(t)
	return p, s.Open(t, name, p.Addr()), s.Open(t, name, "")
}

func (s Subject) killed(t *testing.T) {
	p, b, other := s.openWithProxy(t)
	listener := Listen(t, b)
	for round := range 3 {
		p.Kill()
		Eventually(t, "the listener reports Missed after reconnecting", func() bool { return listener.Missed() == round+2 })
		h := bus.Hint{Kind: bus.Messages, Name: fmt.Sprint("round", round)}
		other.Publish("you", h)
		Eventually(t, "the listener receives hints again", func() bool { return listener.Received(h) })
	}
	time.Sleep(50 * time.Millisecond)
	if n := listener.Missed(); n != 4 {
		t.Errorf("the listener reported Missed %d times for three connections, want once for each", n-1)
	}
}

func (s Subject) unresponsive(t *testing.T) {
	if testing.Short() {
		t.Skip("waits for the listener's connection check")
	}
	p, b, other := s.openWithProxy(t)
	listener := Listen(t, b)
	p.StartDropping()
	lost := bus.Hint{Kind: bus.Messages, Name: "lost"}
	other.Publish("you", lost)
	time.Sleep(300 * time.Millisecond)
	if listener.Received(lost) {
		t.Fatal("the proxy did not drop the hint")
	}
	p.StopDropping()
	Eventually(t, "the listener reports Missed after reconnecting", func() bool { return listener.Missed() == 2 })
	h := bus.Hint{Kind: bus.Messages, Name: "found"}
	other.Publish("you", h)
	Eventually(t, "the listener receives hints again", func() bool { return listener.Received(h) })
}

func (s Subject) blocked(t *testing.T) {
	p, b, other := s.openWithProxy(t)
	listener := Listen(t, other)
	first := bus.Hint{Kind: bus.Messages, Name: "first"}
	b.Publish("me", first)
	Eventually(t, "the first is received", func() bool { return listener.Received(first) })
	p.StartDropping()
	begun := time.Now()
	for i := range 20_000 {
		b.Publish("me", bus.Hint{Kind: bus.Broadcast, Actor: actors.Address{Type: "cart", ID: fmt.Sprint(i)}, Instance: "i", Revision: 1})
		if took := time.Since(begun); took > patience {
			t.Fatalf("%d hints took %v to hand over while the server is silent", i+1, took)
		}
	}
	revoked := bus.Hint{Kind: bus.Revoke, Name: "principal", ID: "digest"}
	b.Publish("me", revoked)
	p.StopDropping()
	Eventually(t, "the revocation is received once the server answers", func() bool { return listener.Received(revoked) })
	Eventually(t, "a Missed is received for the dropped hints", func() bool { return listener.Received(bus.Hint{Kind: bus.Missed}) })
}

func (s Subject) late(t *testing.T) {
	p, b, other := s.openWithProxy(t)
	p.StartDropping()
	listener := Start(t, b)
	time.Sleep(200 * time.Millisecond)
	if listener.Missed() != 0 {
		t.Fatal("the listener has connected")
	}
	p.StopDropping()
	Eventually(t, "the listener connects", func() bool { return listener.Missed() == 1 })
	h := bus.Hint{Kind: bus.Messages, Name: "cart"}
	other.Publish("you", h)
	Eventually(t, "the listener receives hints", func() bool { return listener.Received(h) })
}
