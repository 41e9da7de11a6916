package runtimetest

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime"
)

// drainTimeout is how long Drain waits, in a bubble by the bubble's clock, while no turn ends.
const drainTimeout = 10 * time.Second

// Drain returns when nothing is due any more: every message, message between actors, reminder, effect and outcome that is
// due now has had its turn, and so has whatever followed from it. What is due later stays: see Advance. An effect that is
// staged counts as due until it waits for the test, and no longer. The effects of a stopped queue are due when the stop ends.
//
// Drain fails the test if 5,000 turns follow from each other, or if work is due and no turn ends for ten seconds. The
// failure names that work. In a bubble no time passes, unless a turn or an effect sleeps, or the work is only found by a
// poll or by another attempt at an activation.
func (rt *Runtime) Drain(t testing.TB) {
	t.Helper()
	if err := rt.drain(context.Background()); err != nil {
		t.Fatalf("drain: %v", err)
	}
}

func (rt *Runtime) drain(ctx context.Context) error {
	pause := time.Millisecond
	if rt.bubble {
		pause = 100 * time.Millisecond
	}
	rt.fuse.begin()
	begun, progress := time.Now(), rt.fuse.progress()
	for {
		if rt.bubble {
			synctest.Wait()
		}
		if err := rt.fuse.reportError(); err != nil {
			return err
		}
		work, err := rt.describeWork(ctx)
		if err != nil {
			return err
		}
		if work == "" {
			// On the real clock, a key's own check can become due meanwhile, so the work is read again.
			woken, err := rt.wakeKeys(ctx)
			if err == nil {
				work, err = rt.describeWork(ctx)
			}
			if err != nil || !woken && work == "" {
				return err
			}
			continue
		}
		if now := rt.fuse.progress(); now != progress {
			begun, progress = time.Now(), now
		}
		if time.Since(begun) >= drainTimeout {
			return fmt.Errorf("for %v nothing ends, and there is still %s%s%s", drainTimeout, work, rt.describeMailboxes(ctx), rt.fuse.diagnostics())
		}
		time.Sleep(pause)
	}
}

// describeWork describes the work that is due or running. It returns "" if there is none.
func (rt *Runtime) describeWork(ctx context.Context) (string, error) {
	var c store.Counts
	var err error
	performing := rt.work.runningDuring(func() {
		if c, err = rt.DB.Count(ctx, runtime.MaxCount); err == nil && c.Effects > 0 {
			c.Effects, err = rt.countStartableEffects(ctx, c)
		}
	})
	if err != nil {
		return "", fmt.Errorf("count what is due: %w", err)
	}
	var parts []string
	for _, part := range []struct {
		n    int
		what string
	}{
		{c.Claimed, "running turn"}, {c.Ready, "actor with a message due"}, {c.Sends, "message to deliver"},
		{c.Reminders, "reminder due"}, {c.Effects, "effect due"}, {performing, "effect being performed"},
	} {
		if part.n > 0 {
			parts = append(parts, fmt.Sprintf("%d × %s", part.n, part.what))
		}
	}
	return strings.Join(parts, ", "), nil
}

// countStartableEffects returns the number of due effects without those of stopped queues.
func (rt *Runtime) countStartableEffects(ctx context.Context, c store.Counts) (n int, err error) {
	stopped, err := rt.DB.StoppedQueues(ctx, rt.queues)
	if err != nil || len(stopped) == 0 {
		return c.Effects, err
	}
	running := slices.DeleteFunc(slices.Clone(rt.queues), func(queue string) bool { return !stopped[queue].IsZero() })
	backlogs, err := rt.DB.QueueBacklogs(ctx, running, c.Now, runtime.MaxCount)
	for _, b := range backlogs {
		n += b.Due
	}
	return n, err
}

// describeMailboxes names the actors with unfinished messages, a line each.
func (rt *Runtime) describeMailboxes(ctx context.Context) (text string) {
	const most = 10
	named := 0
	for _, typ := range rt.types {
		after := ""
		for {
			list, err := rt.DB.Instances(ctx, typ, after, 1000)
			if err != nil || len(list) == 0 {
				break
			}
			for i := range list {
				if list[i].Pending > 0 {
					text += fmt.Sprintf("\n\t%s/%s: %d unfinished messages", typ, list[i].Key.ID, list[i].Pending)
					if named++; named == most {
						return text + "\n\t…"
					}
				}
			}
			after = list[len(list)-1].Key.ID
		}
	}
	return text
}

// Advance moves time forward by d, runs the work that becomes due in order, and drains. In
// a bubble that is time.Sleep and Drain. Elsewhere the database's clock is moved, from one due time to the next: t.Now(),
// reminders, delays and retries go by it, while time.Now(), deadlines and Config.Idle go by the real one.
func (rt *Runtime) Advance(t testing.TB, d time.Duration) {
	t.Helper()
	if d < 0 {
		t.Fatalf("advance by %v: the duration must not be negative", d)
	}
	if rt.bubble {
		time.Sleep(d)
		rt.Drain(t)
		return
	}
	rt.Drain(t)
	for {
		due, ok := rt.next(t)
		if !ok || due > d {
			break
		}
		rt.move(due)
		d -= due
		rt.Drain(t)
	}
	rt.move(d)
	rt.Drain(t)
}

// AdvanceToNext drains, advances to when the next thing is due (a reminder, a delayed message, another attempt, the end
// of a queue's stop) and returns how long that took. It fails the test if no work will become due.
func (rt *Runtime) AdvanceToNext(t testing.TB) time.Duration {
	t.Helper()
	rt.Drain(t)
	due, ok := rt.next(t)
	if !ok {
		t.Fatal("advance to what is due next: there is no reminder, delayed message or other attempt to come")
	}
	rt.Advance(t, due)
	return due
}

// next returns the time until the next work is due, or false if there is none.
func (rt *Runtime) next(t testing.TB) (wait time.Duration, ok bool) {
	t.Helper()
	due, err := rt.DB.Due(context.Background(), rt.types, []string{})
	if err != nil {
		t.Fatalf("read what is due next: %v", err)
	}
	stopped, err := rt.DB.StoppedQueues(context.Background(), rt.queues)
	if err != nil {
		t.Fatalf("read the stopped queues: %v", err)
	}
	retry, err := rt.work.retry(context.Background(), stopped)
	if err != nil {
		t.Fatalf("read when effects are tried again: %v", err)
	}
	times := []time.Time{due.Messages, retry, due.Reminders, due.Sends}
	for _, at := range slices.AppendSeq(times, maps.Values(stopped)) {
		if d := max(at.Sub(due.Now), 0); !at.IsZero() && (!ok || d < wait) {
			wait, ok = d, true
		}
	}
	return wait, ok
}

// move moves the database's clock.
func (rt *Runtime) move(d time.Duration) {
	rt.ahead += d
	rt.DB.Offset(rt.ahead)
}
