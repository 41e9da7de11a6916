package runtime_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/runtime"
)

// A reminder has a name and may have a key (G25): scheduling it again replaces it, cancelling wins, and each fires when due.
func TestG25_RemindersAreIdentifiedByNameAndKey(t *testing.T) {
	inTime(t, func(t *testing.T) {
		began := time.Now()
		var p *pads
		var reminded record
		at := map[string]time.Duration{}
		expectAt := func(what string, got, want time.Duration) {
			t.Helper()
			if (got - want).Abs() > 500*time.Millisecond+slack(t) {
				t.Errorf("%s: at %v, want %v", what, got, want)
			}
		}
		p = definePads(func(turn *actors.Turn[pad], _ *pad, line string) error {
			key := func(k string) actors.ScheduleOption { return actors.Key(k) }
			switch line {
			case "schedule":
				p.write.Schedule(turn, actors.In(10*time.Second), "plain")
				p.write.Schedule(turn, actors.In(20*time.Second), "a", key("a"))
				p.write.Schedule(turn, actors.In(30*time.Second), "b", key("b"))
				p.write.Schedule(turn, actors.In(40*time.Second), "c", key("c"))
			case "change":
				p.write.Schedule(turn, actors.In(50*time.Second), "a again", key("a"))
				p.write.Cancel(turn, key("b"))
				p.write.Cancel(turn, key("unknown"))
				reminder, ok, err := p.write.Scheduled(turn, key("c"))
				if err != nil || !ok {
					t.Errorf("the stored schedule of c: %v, %v", ok, err)
				}
				expectAt("the stored schedule of c", reminder.Next.Sub(began), 40*time.Second)
				if _, ok, err := p.write.Scheduled(turn, key("b")); ok || err != nil {
					t.Errorf("the cancelled b: %v, %v", ok, err)
				}
			default:
				reminded.add(line)
				at[line] = time.Since(began)
			}
			return nil
		})
		rt := start(t, openStore(t), rarePolling(config(p)))
		p.ask(t, rt.Runtime, "x", "schedule")
		p.ask(t, rt.Runtime, "x", "change")
		pass(time.Minute)
		reminded.expect(t, "reminded", "plain", "c", "a again")
		expectAt("plain", at["plain"], 10*time.Second)
		expectAt("c", at["c"], 40*time.Second)
		expectAt("a again", at["a again"], 50*time.Second)
	})
}

// D43: an interval stays on the grid of its first due time, however long its handler takes, and waits for no poll; two
// schedulers fire each occurrence once (D44).
func TestD43_IntervalStaysOnItsGrid(t *testing.T) {
	for processes, late := range map[int]time.Duration{1: 50 * time.Millisecond, 2: 1100 * time.Millisecond} {
		t.Run(fmt.Sprint(processes), func(t *testing.T) {
			inTime(t, func(t *testing.T) {
				began := time.Now()
				var p *pads
				var at []time.Duration
				p = definePads(func(turn *actors.Turn[pad], s *pad, line string) error {
					if line == "schedule" {
						p.write.Schedule(turn, actors.At(began.Add(3*time.Second)), "tick", actors.Every(3*time.Second))
						return nil
					}
					at = append(at, time.Since(began))
					time.Sleep(time.Second)
					s.Lines = s.Lines[:1]
					return nil
				})
				db := openStore(t)
				cfg := config(p)
				if processes == 1 {
					cfg.Poll = time.Hour // only the timer can be on time
				}
				for i := range processes {
					rt := start(t, db, cfg)
					if i == 0 {
						p.ask(t, rt.Runtime, "x", "schedule")
					}
				}
				const occurrences = 300
				pass(occurrences*3*time.Second + 2*time.Second)
				if len(at) != occurrences {
					t.Fatalf("%d occurrences, want %d", len(at), occurrences)
				}
				early := slack(t) // a server's clock differs from the bubble's
				for i, d := range at {
					if after := d - time.Duration(i+1)*3*time.Second; after < -early || after > late+early {
						t.Fatalf("occurrence %d comes at %v", i+1, d)
					}
				}
			})
		})
	}
}

// After an outage, a reminder that missed 360 occurrences sends one message (Latest) or all of them in order (All), and
// goes on with its grid (D44). A server's clock may run some seconds ahead here, so the next occurrence is never close.
func TestD44_MissedOccurrencesFollowTheCatchUpPolicy(t *testing.T) {
	for policy, missed := range map[actors.CatchUpPolicy]int64{actors.Latest: 1, actors.All: 360} {
		t.Run(string(policy), func(t *testing.T) {
			inTime(t, func(t *testing.T) {
				began := time.Now()
				var p *pads
				var count atomic.Int64
				p = definePads(func(turn *actors.Turn[pad], s *pad, line string) error {
					if line == "schedule" {
						p.write.Schedule(turn, actors.At(began.Add(time.Minute)), "tick", actors.Every(time.Minute), actors.CatchUp(policy))
						p.write.Schedule(turn, actors.At(began.Add(3*time.Hour)), "once", actors.Key("once"))
						return nil
					}
					if line == "tick" {
						count.Add(1)
						s.Lines = s.Lines[:1]
					}
					return nil
				})
				db := openStore(t)
				p.ask(t, idle(t, db, config(p)), "x", "schedule")
				pass(6*time.Hour + 5*time.Second) // nothing runs
				cfg := rarePolling(config(p))
				cfg.Mailbox, cfg.Poll = 20, 2*time.Second
				for range 3 {
					start(t, db, cfg)
				}
				expect := func(want int64) {
					t.Helper()
					if got := count.Load(); got != want {
						t.Errorf("%d occurrences, want %d", got, want)
					}
				}
				if policy == actors.Latest {
					pass(5 * time.Second)
					expect(missed)
				}
				pass(time.Until(began.Add(6*time.Hour + time.Minute + 10*time.Second)))
				expect(missed + 1)
				pass(2 * time.Minute)
				expect(missed + 3)
			})
		})
	}
}

// D48: what one actor sends another arrives once and in order; two types may send to each other.
func TestD48_SendsArriveOnceAndInOrder(t *testing.T) {
	inTime(t, func(t *testing.T) {
		left, right := actors.Define("left", func() pad { return pad{} }), actors.Define("right", func() pad { return pad{} })
		ping, pong := actors.Message[int, int](left, "ping"), actors.Message[int, int](right, "pong")
		ping.Handle(func(s *pad, turn *actors.Turn[pad], n int) (int, error) {
			s.Lines = append(s.Lines, fmt.Sprint(n))
			if n == 0 {
				for i := range 100 {
					pong.Send(turn, right.Ref("b"), i+1)
				}
			}
			return n, nil
		})
		pong.Handle(func(s *pad, turn *actors.Turn[pad], n int) (int, error) {
			s.Lines = append(s.Lines, fmt.Sprint(n))
			ping.Send(turn, left.Ref("a"), n)
			return n, nil
		})
		db := openStore(t)
		rt, _ := start(t, db, config(left, right)), start(t, db, config(left, right)) // two deliverers
		if _, err := ping.Ask(t.Context(), rt, left.Ref("a"), 0); err != nil {
			t.Fatal(err)
		}
		pass(10 * time.Second)
		var want []string
		for i := range 101 {
			want = append(want, fmt.Sprint(i))
		}
		if a, err := left.Ref("a").Snapshot(t.Context(), rt); err != nil || !slices.Equal(a.Lines, want) {
			t.Errorf("the way back: %q, %v", a.Lines, err)
		}
		if b, err := right.Ref("b").Snapshot(t.Context(), rt); err != nil || !slices.Equal(b.Lines, want[1:]) {
			t.Errorf("the way there: %q, %v", b.Lines, err)
		}
	})
}

// D48: a full target delays only its own messages; the sender's destruction cancels what was not delivered.
func TestD48_FullTargetDelaysOnlyItself(t *testing.T) {
	inTime(t, func(t *testing.T) {
		var p *pads
		p = definePads(func(turn *actors.Turn[pad], _ *pad, line string) error {
			switch line {
			case "send":
				p.write.Send(turn, p.Ref("full"), "1")
				p.write.Send(turn, p.Ref("open"), "2")
				p.write.Send(turn, p.Ref("full"), "3")
			case "send and die":
				p.write.Send(turn, p.Ref("full"), "never")
			}
			return nil
		})
		db := openStore(t)
		cfg := config(p)
		cfg.Mailbox = 2
		rt := start(t, db, cfg)
		p.ask(t, rt.Runtime, "full", "0")
		pause(t, db, "pad", "full", true)
		p.tell(t, rt.Runtime, "full", "a")
		p.tell(t, rt.Runtime, "full", "b")
		p.ask(t, rt.Runtime, "s", "send")
		p.ask(t, rt.Runtime, "mortal", "send and die")
		pass(time.Minute)
		p.expect(t, rt.Runtime, "open", "2")
		if existed, err := p.Ref("mortal").Destroy(t.Context(), rt); !existed || err != nil {
			t.Fatal(existed, err)
		}
		pause(t, db, "pad", "full", false)
		pass(5 * time.Minute)
		p.expect(t, rt.Runtime, "full", "0", "a", "b", "1", "3")
	})
}

// G27: one broadcast a turn, with the names of what changed and the values of the shared among them, each covering the
// interval from the one before.
func TestG27_TurnMakesOneBroadcast(t *testing.T) {
	inTime(t, func(t *testing.T) {
		p := definePads(func(_ *actors.Turn[pad], s *pad, line string) error {
			switch line {
			case "replace":
				s.Lines = s.Lines[:len(s.Lines)-1]
			case "reject":
				return actors.Reject("no", "")
			}
			return nil
		})
		rt := start(t, openStore(t), config(p))
		var broadcasts []untyped.Broadcast
		defer rt.Follow(func(b untyped.Broadcast) { broadcasts = append(broadcasts, b) })()
		m := p.tell(t, rt.Runtime, "a", "one")
		settle()
		if _, err := p.write.Ask(t.Context(), rt, p.Ref("a"), "reject"); err == nil {
			t.Error("not rejected")
		}
		if _, err := p.count.Ask(t.Context(), rt, p.Ref("a")); err != nil {
			t.Error(err)
		}
		p.ask(t, rt.Runtime, "a", "replace")
		p.ask(t, rt.Runtime, "a", "two")
		settle()
		_, stamp, err := p.Ref("a").SnapshotStamp(t.Context(), rt)
		if err != nil || len(broadcasts) != 3 {
			t.Fatalf("%d broadcasts, %v; want 3: %+v", len(broadcasts), err, broadcasts)
		}
		for i, want := range []struct {
			previous, revision int64
			names              string
			size               string
		}{{0, 1, "[lines size]", "1"}, {1, 4, "[lines]", ""}, {4, 5, "[lines size]", "2"}} {
			b := broadcasts[i]
			if b.Previous != want.previous || b.Revision != want.revision || fmt.Sprint(b.Names) != want.names || string(b.Values["size"]) != want.size {
				t.Errorf("broadcast %d is %+v, want (%d, %d] of %s, size %s", i, b, want.previous, want.revision, want.names, want.size)
			}
			if b.Actor != (actors.Address{Type: "pad", ID: "a"}) || b.Instance != stamp.Instance || b.Message == "" || b.ID == "" || len(b.Values["lines"]) > 0 {
				t.Errorf("broadcast %d is %+v", i, b)
			}
		}
		if broadcasts[0].Message != m.ID || broadcasts[2].Message != stamp.Message {
			t.Error("a broadcast does not name the message that committed it")
		}
		stamps, err := rt.Stamps(t.Context(), []actors.Address{{Type: "pad", ID: "a"}, {Type: "pad", ID: "none"}})
		if err != nil || len(stamps) != 2 || stamps[0] != (untyped.Progress{Stamp: stamp, Committed: stamp.Revision}) || stamps[1] != (untyped.Progress{}) {
			t.Errorf("stamps are %+v, %v; want %+v and none", stamps, err, stamp)
		}
	})
}

// G27: the first commit after a migration or a hook that changed state names every observable; with per-viewer output, every
// change of state is broadcast.
func TestG27_FirstCommitAfterAMigrationNamesAllObservables(t *testing.T) {
	inTime(t, func(t *testing.T) {
		db := openStore(t)
		old := definePads(nil)
		old.ask(t, idle(t, db, config(old)), "migrated", "x")
		old.ask(t, idle(t, db, config(old)), "hooked", "x")
		same := func(_ *actors.Turn[pad], s *pad, _ string) error { s.Lines = s.Lines[:len(s.Lines)-1]; return nil }
		young := definePads(same)
		constant := actors.Shared(young.Type, "constant", func(pad) int { return 7 })
		young.Migrate(1, func(s json.RawMessage) (json.RawMessage, error) { return s, nil })
		young.OnActivate(func(s *pad, a *actors.Activation) error {
			if a.ID == "hooked" {
				s.Lines = []string{"x", "by the hook"}
			}
			return nil
		})
		rt := start(t, db, config(young))
		var broadcasts []untyped.Broadcast
		defer rt.Follow(func(b untyped.Broadcast) { broadcasts = append(broadcasts, b) })()
		for _, id := range []string{"migrated", "hooked"} {
			broadcasts = nil
			young.ask(t, rt.Runtime, id, "x")
			settle()
			if len(broadcasts) != 1 || fmt.Sprint(broadcasts[0].Names) != "[lines size constant]" || string(broadcasts[0].Values[constant.Name()]) != "7" {
				t.Errorf("%s: %+v, want all observables named", id, broadcasts)
			}
			broadcasts = nil
			young.ask(t, rt.Runtime, id, "y")
			settle()
			if len(broadcasts) != 1 || fmt.Sprint(broadcasts[0].Names) != "[lines]" {
				t.Errorf("%s, the second commit: %+v, want only what changed", id, broadcasts)
			}
		}
	})
}

// G27: if a type has per-viewer output, every change of state is broadcast, even if no observable changed.
func TestG27_PerViewerOutputBroadcastsEveryChange(t *testing.T) {
	inTime(t, func(t *testing.T) {
		quiet := actors.Define("quiet", func() pad { return pad{} })
		write := actors.Message[string, int](quiet, "write")
		write.Handle(func(s *pad, _ *actors.Turn[pad], line string) (int, error) { s.Lines = []string{line}; return 0, nil })
		rt := start(t, openStore(t), config(quiet))
		var broadcasts record
		defer rt.Follow(func(b untyped.Broadcast) { broadcasts.add(fmt.Sprint(b.Previous, b.Revision, b.Names)) })()
		for i, line := range []string{"a", "b", "b", "c"} {
			if i == 1 {
				quiet.Definition().MarkPerViewer()
			}
			if _, err := write.Ask(t.Context(), rt, quiet.Ref("q"), line); err != nil {
				t.Fatal(err)
			}
		}
		settle()
		broadcasts.expect(t, "broadcasts", "0 2 []", "2 4 []")
	})
}

// G27: if a process never publishes a broadcast, another takes it over after its claim has expired.
func TestG27_LostBroadcastIsTakenUp(t *testing.T) {
	inTime(t, func(t *testing.T) {
		p := definePads(nil)
		db := openStore(t)
		mute := &faultyStore{Store: db}
		first := start(t, mute, config(p))
		mute.set(nil, onceFor(commits, errUnclear)) // committed, but the process does not know
		if _, err := p.write.Tell(t.Context(), first, p.Ref("a"), "x"); err != nil {
			t.Fatal(err)
		}
		var broadcasts record
		second := start(t, db, config(p))
		for _, rt := range []*process{first, second} {
			defer rt.Follow(func(b untyped.Broadcast) { broadcasts.add(fmt.Sprint(b.Actor.ID, b.Names, b.Revision)) })()
		}
		pass(time.Minute)
		p.expect(t, second.Runtime, "a", "x")
		broadcasts.expect(t, "published", "a[] 1") // without names: another build may have written it
		taken, err := db.TakeBroadcasts(t.Context(), "nobody", 0, 10)
		if err != nil || len(taken) != 0 {
			t.Errorf("not published after a minute: %+v, %v", taken, err)
		}
	})
}

var errOutage = errors.New("outage")

// A background task that panics or fails is restarted and completes its work.
func TestFailedRoleIsRestarted(t *testing.T) {
	inTime(t, func(t *testing.T) {
		var p *pads
		p = definePads(func(turn *actors.Turn[pad], _ *pad, line string) error {
			if line == "send" {
				p.write.Send(turn, p.Ref("b"), "sent")
			}
			return nil
		})
		db := &faultyStore{Store: openStore(t)}
		rt := start(t, db, config(p))
		pass(time.Second)
		for i := range 3 {
			explode := func() { panic(errOutage) }
			db.deliver.Store(&explode)
			p.ask(t, rt.Runtime, "a", "send")
			pass(20 * time.Second)
			if s, err := p.Ref("b").Snapshot(context.Background(), rt); err != nil || len(s.Lines) != i+1 {
				t.Errorf("after %d panics %d sends have arrived, %v", i+1, len(s.Lines), err)
			}
		}
	})
}

// Reminders that are due together wait outside of the mailboxes, so that calls need not wait for all of them.
func TestCallOvertakesRemindersThatAreDueTogether(t *testing.T) {
	inTime(t, func(t *testing.T) {
		const reminders = 500
		began := time.Now()
		var rang, before atomic.Int64
		var p *pads
		p = definePads(func(turn *actors.Turn[pad], _ *pad, line string) error {
			switch line {
			case "schedule":
				p.write.Schedule(turn, actors.At(began.Add(time.Hour)), "ring")
			case "ring":
				time.Sleep(10 * time.Millisecond)
				rang.Add(1)
			case "call":
				before.Store(rang.Load())
			}
			return nil
		})
		db := openStore(t)
		rt := idle(t, db, config(p))
		var wg sync.WaitGroup
		for i := range reminders {
			wg.Go(func() { p.ask(t, rt, fmt.Sprint(i), "schedule") })
		}
		wg.Wait()
		pass(2 * time.Hour) // nothing runs
		cfg := config(p)
		cfg.Workers, cfg.AskTimeout = 2, time.Minute
		worker := start(t, db, cfg)
		eventually(t, "the first reminder", func() bool { return rang.Load() > 0 })
		p.ask(t, worker.Runtime, "called", "call")
		if n := before.Load(); n > reminders/2 {
			t.Errorf("the call waited for %d of %d reminders", n, reminders)
		}
		eventually(t, "all reminders", func() bool { return rang.Load() == reminders })
	})
}

// Reminders fire at a steady pace while actors work through a backlog of older messages.
func TestBacklogDoesNotStopReminders(t *testing.T) {
	inTimeOn(t, inSQLite, func(t *testing.T) {
		const reminders, backlog = 150, 600
		began := time.Now()
		var rang, worked, left atomic.Int64
		var p *pads
		p = definePads(func(turn *actors.Turn[pad], s *pad, line string) error {
			s.Lines = nil
			switch line {
			case "schedule":
				p.write.Schedule(turn, actors.At(began.Add(time.Minute)), "ring")
			case "ring":
				if rang.Add(1) == reminders {
					left.Store(backlog - worked.Load())
				}
			case "work":
				time.Sleep(10 * time.Millisecond)
				worked.Add(1)
			}
			return nil
		})
		db := openStore(t)
		rt := idle(t, db, config(p))
		var wg sync.WaitGroup
		for i := range reminders {
			wg.Go(func() { p.ask(t, rt, fmt.Sprint(i), "schedule") })
		}
		for i := range backlog {
			wg.Go(func() { p.tell(t, rt, fmt.Sprint("hot", i%3), "work") })
		}
		wg.Wait()
		pass(time.Hour) // nothing runs
		cfg := config(p)
		cfg.Workers, cfg.PassMessages = 2, 10
		start(t, db, cfg)
		eventually(t, "all reminders", func() bool { return rang.Load() == reminders })
		if left.Load() <= 0 {
			t.Error("the last reminders waited until the backlog was done")
		}
	})
}

// passCounter counts the passes over the outboxes.
type passCounter struct {
	store.Store
	sends, reminders atomic.Int64
	refuse           atomic.Bool // reminders
}

func (c *passCounter) Deliver(ctx context.Context, limit, mailboxCap int, backoff time.Duration) ([]store.Message, error) {
	c.sends.Add(1)
	return c.Store.Deliver(ctx, limit, mailboxCap, backoff)
}

func (c *passCounter) FireReminders(ctx context.Context, limit, mailboxCap, maxAttempts int, backoff time.Duration) ([]store.Message, error) {
	c.reminders.Add(1)
	fired, err := c.Store.FireReminders(ctx, limit, mailboxCap, maxAttempts, backoff)
	if err == nil && c.refuse.Swap(false) {
		err = store.RefusedRows{{Row: "reminder 7", In: time.Minute, Err: errors.New("constraint failed")}}
	}
	return fired, err
}

// Sends and reminders to a full mailbox are retried at growing intervals, and cost nothing in between.
func TestFullMailboxIsTriedRarely(t *testing.T) {
	inTime(t, func(t *testing.T) {
		var p *pads
		p = definePads(func(turn *actors.Turn[pad], _ *pad, line string) error {
			switch line {
			case "send":
				for range 30 {
					p.write.Send(turn, p.Ref("full"), "x")
				}
			case "schedule":
				p.write.Schedule(turn, actors.In(time.Second), "x")
			}
			return nil
		})
		db := &passCounter{Store: openStore(t)}
		cfg := config(p)
		cfg.Mailbox = 1
		rt := start(t, db, cfg)
		p.ask(t, rt.Runtime, "full", "schedule")
		pause(t, db, "pad", "full", true)
		p.tell(t, rt.Runtime, "full", "x")
		p.ask(t, rt.Runtime, "source", "send")
		pass(5 * time.Minute)
		sends, reminders := db.sends.Load(), db.reminders.Load()
		pass(10 * time.Minute)
		if n := db.sends.Load() - sends; n < 5 || n > 20 {
			t.Errorf("%d passes over the sends in 10 minutes", n)
		}
		if n := db.reminders.Load() - reminders; n < 5 || n > 20 {
			t.Errorf("%d passes over the reminders in 10 minutes", n)
		}
	})
}

// A row that the database refuses is reported, and is no failure of the pass.
func TestRefusedRowIsReported(t *testing.T) {
	inTime(t, func(t *testing.T) {
		p := definePads(nil)
		var events record
		db := &passCounter{Store: openStore(t)}
		db.refuse.Store(true)
		cfg := config(p)
		cfg.Events = func(_ context.Context, e runtime.Event) {
			if e.Name == runtime.PassFailed {
				events.add(fmt.Sprintf("%s %s %v", e.Part, e.ErrorKind, e.In))
			}
		}
		start(t, db, cfg)
		pass(time.Minute)
		events.expect(t, "reports", "reminders *errors.errorString 1m0s")
	})
}
