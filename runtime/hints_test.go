package runtime_test

import (
	"context"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/bus"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/runtime"
)

// pollingStore has no change counter, so only a bus or a poll reveals the commits of other processes.
type pollingStore struct {
	store.Store
	messages atomic.Int64 // reads of messages
	dueCalls atomic.Int64 // calls of Due
}

func (d *pollingStore) Changes(context.Context) (int64, error) { return -1, nil }

func (d *pollingStore) Message(ctx context.Context, id string) (store.Message, string, store.Outcome, error) {
	d.messages.Add(1)
	return d.Store.Message(ctx, id)
}

func (d *pollingStore) Due(ctx context.Context, types, effects []string) (store.Due, error) {
	d.dueCalls.Add(1)
	return d.Store.Due(ctx, types, effects)
}

// hourly is a configuration on a bus that polls once an hour.
func hourly(b runtime.Bus, p *pads) runtime.Config {
	cfg := config(p)
	cfg.Bus, cfg.Poll, cfg.AskTimeout = b, time.Hour, 2*time.Hour
	return cfg
}

// A hint on the bus makes a process start what another one enqueued, long before the next poll.
func TestAHintWakesTheWorkers(t *testing.T) {
	inTime(t, func(t *testing.T) {
		p := definePads(nil)
		db := openStore(t)
		b := &bus.InProcess{}
		start(t, &pollingStore{Store: db}, hourly(b, p))
		other := idle(t, &pollingStore{Store: db}, hourly(nil, p))
		pass(time.Second) // the first poll is over
		m := p.tell(t, other, "a", "x")
		pass(30 * time.Second) // not longer: without process locks, the idle process would soon count as dead
		p.expect(t, other, "a")
		b.Publish("other", bus.Hint{Kind: bus.Messages, Name: m.Type})
		pass(time.Second)
		p.expect(t, other, "a", "x")
	})
}

// D18, D38: work and results pass between processes promptly, with polling set to an hour. This covers messages to an actor that
// is active elsewhere, a delayed message, and a call to an actor that another process destroys.
func TestD18_NothingWaitsForThePoll(t *testing.T) {
	inTime(t, func(t *testing.T) {
		p := definePads(nil)
		db := openStore(t)
		b := &bus.InProcess{}
		one := start(t, &pollingStore{Store: db}, hourly(b, p))
		two := start(t, &pollingStore{Store: db}, hourly(b, p))
		client := idle(t, &pollingStore{Store: db}, hourly(b, p))
		pass(time.Second)
		soon := func(what string, f func()) {
			t.Helper()
			begun := time.Now()
			f()
			if took := time.Since(begun); took > time.Second {
				t.Errorf("%s took %v", what, took)
			}
		}
		for i := range 200 {
			by := []*runtime.Runtime{one.Runtime, two.Runtime, client}[i%3]
			soon(fmt.Sprintf("ask %d", i), func() {
				if n := p.ask(t, by, "a", "x"); n != i+1 {
					t.Fatalf("ask %d answered %d", i, n)
				}
			})
		}
		pass(10 * time.Second)
		p.tell(t, client, "later", "x", actors.Available(actors.In(time.Minute)))
		pass(2 * time.Minute)
		p.expect(t, client, "later", "x")

		pause(t, db, "pad", "a", true)
		waits := make(chan error, 1)
		go func() {
			_, err := p.write.Ask(t.Context(), two, p.Ref("a"), "x")
			waits <- err
		}()
		pass(time.Second)
		soon("notifying the caller of a destroyed actor", func() {
			if _, err := p.Ref("a").Destroy(t.Context(), one); err != nil {
				t.Fatal(err)
			}
			expectIs(t, "the ask of another process", <-waits, actors.ErrActorDestroyed)
		})
	})
}

// D38 (b): however many hints arrive, a process queries for due work once per window. A waiting call reads its message once a
// second, or when a hint names that message.
func TestD38_HintsDoNotMultiplyReads(t *testing.T) {
	inTime(t, func(t *testing.T) {
		p := definePads(nil)
		db := openStore(t)
		b := &bus.InProcess{}
		counted := &pollingStore{Store: db}
		rt := start(t, counted, hourly(b, p))
		pass(time.Second)
		p.tell(t, rt.Runtime, "a", "first")
		pause(t, db, "pad", "a", true)
		go p.write.Ask(t.Context(), rt.Runtime, p.Ref("a"), "x") // ends with the test
		pass(time.Second)
		messages, dueCalls := counted.messages.Load(), counted.dueCalls.Load()
		for i := range 10_000 {
			b.Publish("other", bus.Hint{Kind: bus.Messages, Name: "pad"}, bus.Hint{Kind: bus.Ended, ID: fmt.Sprint(i)})
			pass(time.Millisecond)
		}
		if n := counted.messages.Load() - messages; n != 0 {
			t.Errorf("%d reads for 10,000 ends of other messages, want none", n)
		}
		if n := counted.dueCalls.Load() - dueCalls; n < 10 || n > 502 {
			t.Errorf("asked %d times what is due in 10 s of hints, want at most once in %v", n, bus.Window)
		}
		for range 10_000 {
			b.Publish("other", bus.Hint{Kind: bus.Ended})
			pass(time.Millisecond)
		}
		pass(2 * time.Second)
		if n := counted.messages.Load() - messages; n < 2 || n > 13 {
			t.Errorf("%d reads for 10 s of Ended hints without an id, want about one a second", n)
		}
		dueCalls = counted.dueCalls.Load()
		b.Publish("other", bus.Hint{Kind: bus.Messages, Name: "unknown"}, bus.Hint{Kind: bus.Effects, Name: "unknown"})
		pass(time.Second)
		if n := counted.dueCalls.Load() - dueCalls; n != 0 {
			t.Errorf("asked %d times because of work that this process cannot do", n)
		}
	})
}

// publishCounter is a bus that counts what is published.
type publishCounter struct {
	mu  sync.Mutex
	all map[bus.Kind]int
}

func (c *publishCounter) Publish(_ string, hints ...bus.Hint) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, h := range hints {
		c.all[h.Kind]++
	}
}

func (c *publishCounter) Listen(ctx context.Context, _ func(string, []bus.Hint)) error {
	<-ctx.Done()
	return nil
}

// D38: a process that does all work itself publishes only broadcast hints, which the pages of other processes need.
func TestD38_LocalWorkPublishesOnlyBroadcastHints(t *testing.T) {
	inTime(t, func(t *testing.T) {
		p := definePads(nil)
		c := &publishCounter{all: map[bus.Kind]int{}}
		rt := start(t, openStore(t), hourly(c, p))
		for range 50 {
			p.ask(t, rt.Runtime, "a", "x")
		}
		settle()
		c.mu.Lock()
		defer c.mu.Unlock()
		if c.all[bus.Broadcast] != 50 || len(c.all) != 1 {
			t.Errorf("published %v, want only 50 broadcast hints", c.all)
		}
	})
}

// Follow receives the broadcasts of other processes. They have no names or values and cover no range of revisions.
func TestFollowReceivesBroadcastsOfOtherProcesses(t *testing.T) {
	inTime(t, func(t *testing.T) {
		p := definePads(nil)
		db := openStore(t)
		b := &bus.InProcess{}
		one, two := start(t, &pollingStore{Store: db}, hourly(b, p)), start(t, &pollingStore{Store: db}, hourly(b, p))
		pass(time.Second)
		var mu sync.Mutex
		var received []untyped.Broadcast
		stop := two.Follow(func(b untyped.Broadcast) {
			mu.Lock()
			received = append(received, b)
			mu.Unlock()
		})
		defer stop()
		p.ask(t, one.Runtime, "a", "x")
		pass(time.Second)
		snap, err := two.Committed(t.Context(), actors.Address{Type: "pad", ID: "a"})
		if err != nil {
			t.Fatal(err)
		}
		mu.Lock()
		defer mu.Unlock()
		if len(received) != 1 {
			t.Fatalf("received %d broadcasts, want one", len(received))
		}
		h := received[0]
		if h.Actor.ID != "a" || h.Instance != snap.Instance || h.Revision != snap.Broadcast || h.Previous != h.Revision || len(h.Values)+len(h.Names) > 0 {
			t.Errorf("received %+v of %+v", h, snap.Stamp)
		}
	})
}

// The listener ends with Run.
func TestListenEndsWithRun(t *testing.T) {
	inTime(t, func(t *testing.T) {
		p := definePads(nil)
		b := &bus.InProcess{}
		cfg := config(p)
		cfg.Bus = b
		rt := start(t, openStore(t), cfg)
		settle()
		if err := rt.end(); err != nil {
			t.Fatal(err)
		}
		// The bubble ends only when no goroutine is left.
	})
}

// lines is a log that a test reads.
type lines struct {
	mu   sync.Mutex
	text strings.Builder
}

func (l *lines) Write(b []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.Write(b)
}

func (l *lines) count(s string) int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return strings.Count(l.text.String(), s)
}

// A process without a bus logs that once if there are other processes. With a bus, or alone, it does not.
func TestMissingBusIsLoggedOnce(t *testing.T) {
	for _, fleet := range []bool{false, true} {
		for _, b := range []runtime.Bus{nil, &bus.InProcess{}} {
			t.Run(fmt.Sprintf("fleet=%v,bus=%v", fleet, b != nil), func(t *testing.T) {
				inTime(t, func(t *testing.T) {
					if b != nil {
						b = &bus.InProcess{} // of this bubble
					}
					p := definePads(nil)
					db := openStore(t)
					log := &lines{}
					cfg := config(p)
					cfg.Bus, cfg.Logger = b, slog.New(slog.NewTextHandler(log, nil))
					start(t, db, cfg)
					if fleet {
						start(t, db, config(p))
					}
					pass(5 * time.Minute)
					want := 0
					if fleet && b == nil {
						want = 1
					}
					if n := log.count("no bus is configured"); n != want {
						t.Errorf("logged %d times, want %d", n, want)
					}
				})
			})
		}
	}
}
