package runtime_test

import (
	"context"
	"fmt"
	"os"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/bus"
	"github.com/lockstep-go/lockstep/internal/store"
)

// caseSize logs and returns the size of a test: full if LOCKSTEP_TEST_FULL is 1, and otherwise scaled.
func caseSize(t *testing.T, what string, full, scaled int) int {
	t.Helper()
	n := scaled
	if os.Getenv("LOCKSTEP_TEST_FULL") == "1" {
		n = full
	}
	t.Logf("%s: %d (stated: %d)", what, n, full)
	return n
}

// D18: two processes alternate in calling an actor, around the moment at which its idle state is dropped from memory. Each
// message runs promptly, once and in order, with polling set to an hour.
func TestD18_IdleTimeoutLosesNoWakeUpAcrossProcesses(t *testing.T) {
	inTime(t, func(t *testing.T) {
		p := definePads(nil)
		db := openStore(t)
		b := &bus.InProcess{}
		cfg := hourly(b, p)
		cfg.Idle = 10 * time.Millisecond
		both := [2]*process{start(t, &pollingStore{Store: db}, cfg), start(t, &pollingStore{Store: db}, cfg)}
		pass(time.Second)
		n := caseSize(t, "messages", 10_000, databaseOf(t).scale(600))
		var want []string
		for i := range n {
			begun := time.Now()
			line := fmt.Sprint(i)
			want = append(want, line)
			if got := p.ask(t, both[i/3%2].Runtime, "a", line); got != len(want) {
				t.Fatalf("message %d answers %d", i, got)
			}
			if took := time.Since(begun); took > time.Second+slack(t) {
				t.Fatalf("message %d took %v", i, took)
			}
			time.Sleep(10*time.Millisecond + time.Duration(i%7-3)*time.Microsecond)
		}
		p.expect(t, both[0].Runtime, "a", want...)
	})
}

// scanCounter is the store of one process. It counts that process's scans for messages.
type scanCounter struct {
	pollingStore
	scans atomic.Int64
}

func (m *scanCounter) Flush(ctx context.Context, f *store.Flush) error {
	if len(f.Scans) > 0 {
		m.scans.Add(1)
	}
	return m.pollingStore.Flush(ctx, f)
}

// receiveCounter is a bus that counts the notifications that one process receives.
type receiveCounter struct {
	*bus.InProcess
	received atomic.Int64
}

func (o *receiveCounter) Listen(ctx context.Context, receive func(string, []bus.Hint)) error {
	return o.InProcess.Listen(ctx, func(from string, hints []bus.Hint) {
		o.received.Add(1)
		receive(from, hints)
	})
}

// D38 (b): eight processes get a thousand messages a second. Their Due queries and scans grow with the elapsed time, not with the
// number of messages. Every message runs once.
func TestD38_WakeUpsDoNotGrowWithMessages(t *testing.T) {
	inTime(t, func(t *testing.T) {
		var ran atomic.Int64
		p := definePads(func(*actors.Turn[pad], *pad, string) error { ran.Add(1); return nil })
		db := openStore(t)
		b := &bus.InProcess{}
		var herd [8]*scanCounter
		var listeners [8]*receiveCounter
		for i := range herd {
			herd[i] = &scanCounter{pollingStore: pollingStore{Store: db}}
			listeners[i] = &receiveCounter{InProcess: b}
			start(t, herd[i], hourly(listeners[i], p))
		}
		client := idle(t, &pollingStore{Store: db}, hourly(b, p))
		pass(time.Second)
		for _, m := range herd {
			m.scans.Store(0)
			m.dueCalls.Store(0)
		}
		for _, listener := range listeners {
			listener.received.Store(0)
		}
		n := caseSize(t, "messages", 10_000, databaseOf(t).scale(1_000))
		begun := time.Now()
		for i := range n {
			p.tell(t, client, fmt.Sprint(i), "x")
			time.Sleep(time.Millisecond)
		}
		pass(time.Second)
		windows := int64(time.Since(begun)/bus.Window) + 1
		var scans, dueCalls, received int64
		for i, m := range herd {
			scans, dueCalls, received = max(scans, m.scans.Load()), max(dueCalls, m.dueCalls.Load()), max(received, listeners[i].received.Load())
			if m.scans.Load() > 2*windows || m.dueCalls.Load() > 2*windows {
				t.Errorf("process %d looked %d times for messages and asked %d times what is due in %d windows of %v", i, m.scans.Load(), m.dueCalls.Load(), windows, bus.Window)
			}
		}
		if received > 10*windows { // one packet per window from each publisher
			t.Errorf("a process was notified %d times in %d windows", received, windows)
		}
		t.Logf("in %d windows a process was notified at most %d times, looked %d times for messages and asked %d times what is due", windows, received, scans, dueCalls)
		if got := ran.Load(); got != int64(n) {
			t.Errorf("%d turns of %d messages", got, n)
		}
	})
}
