package outbox

import (
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/internal/hub/socket"
)

// reader is a transport whose page reads only when the test says so.
type reader struct {
	mu       sync.Mutex
	quick    bool          // TryWrite takes everything
	got      []string      // frames, and "close CODE"
	read     chan struct{} // each value lets Send write one frame
	deadline time.Time
	moved    chan struct{} // closed when the deadline changes
	partial  bool          // Send fails in the middle of a frame
}

func newReader() *reader { return &reader{read: make(chan struct{}), moved: make(chan struct{})} }

func (r *reader) take(f *socket.Frame) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.got = append(r.got, string(f.Payload()))
}

func (r *reader) frames() string {
	r.mu.Lock()
	defer r.mu.Unlock()
	return strings.Join(r.got, " ")
}

func (r *reader) TryWrite(frames []*socket.Frame, _ *socket.Joiner) []*socket.Frame {
	if !r.quick {
		return frames
	}
	for _, f := range frames {
		r.take(f)
	}
	return nil
}

func (r *reader) Send(frames []*socket.Frame, deadline func() error) (bool, error) {
	for _, f := range frames {
		if err := deadline(); err != nil {
			return true, err
		}
		for waiting := true; waiting; {
			r.mu.Lock()
			moved, at := r.moved, r.deadline
			r.mu.Unlock()
			var over <-chan time.Time
			if !at.IsZero() {
				over = time.After(time.Until(at))
			}
			select {
			case <-r.read:
				r.take(f)
				waiting = false
			case <-moved:
			case <-over:
				return !r.partial, errTimeout
			}
		}
	}
	return true, nil
}

var errTimeout = fmt.Errorf("write: %w", errDeadline{})

type errDeadline struct{}

func (errDeadline) Error() string        { return "i/o timeout" }
func (errDeadline) Is(target error) bool { return strings.Contains(target.Error(), "i/o timeout") }

func (r *reader) CloseWith(code int, _ string, _ time.Time) { r.add(fmt.Sprint("close ", code)) }
func (r *reader) Close() error                              { r.add("cut"); return nil }
func (r *reader) SetReadDeadline(time.Time) error           { return nil }
func (r *reader) SetWriteDeadline(at time.Time) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.deadline = at
	close(r.moved)
	r.moved = make(chan struct{})
	return nil
}

func (r *reader) add(what string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.got = append(r.got, what)
}

type discard struct{}

func (discard) Count(string, string, int) {}

func newOutbox(r *reader, limit int) *Outbox {
	return New(&Config{MaxPending: limit, Stall: 10 * time.Second, Go: func(f func()) bool { go f(); return true }, Logger: slog.New(slog.DiscardHandler), Metrics: discard{}}, r, func() {})
}

// put queues a frame in a slot, and reports whether it has replaced another.
func put(o *Outbox, s *Slot, text string) (replaced bool) {
	o.Update(s, func(replacing bool) *socket.Frame {
		replaced = replacing
		return socket.NewFrame([]byte(text))
	})
	return replaced
}

// flush writes what waits; the transport must not take it at once.
func flush(o *Outbox) {
	j := socket.NewJoiner()
	defer j.Release()
	o.Flush(j)
	synctest.Wait()
}

// readAll lets the page read until nothing waits.
func (r *reader) readAll() {
	for {
		select {
		case r.read <- struct{}{}:
			synctest.Wait()
		default:
			return
		}
	}
}

// While a page reads nothing, only the newest update of each target waits.
func TestNewerUpdateReplacesOlder(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newReader()
		o := newOutbox(r, 1<<20)
		var x, y Slot
		replaced := []bool{put(o, &x, "x1")}
		flush(o) // is being written
		replaced = append(replaced, put(o, &x, "x2"), put(o, &y, "y2"), put(o, &x, "x3"))
		r.readAll()
		if got := r.frames(); got != "x1 x3 y2" || !slices.Equal(replaced, []bool{false, false, false, true}) {
			t.Errorf("the page got %s, and the updates have replaced others: %v", got, replaced)
		}
	})
}

func TestDroppedUpdateIsNotWritten(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newReader()
		o := newOutbox(r, 1<<20)
		o.Reply(socket.NewFrame([]byte("first")))
		flush(o)
		var x, y Slot
		put(o, &x, "x1")
		put(o, &y, "y1")
		o.Drop(&x)
		r.readAll()
		if got := r.frames(); got != "first y1" || o.Status().Unsent != 0 {
			t.Errorf("the page got %s, and %d bytes wait", got, o.Status().Unsent)
		}
	})
}

func TestTooMuchWaitingDataEndsTheConnection(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newReader()
		o := newOutbox(r, 100)
		o.Reply(socket.NewFrame([]byte("first")))
		flush(o)
		var x Slot
		for range 5 { // each replaces the last one
			put(o, &x, strings.Repeat("x", 60))
		}
		if o.Over() {
			t.Fatal("updates that were replaced count")
		}
		put(o, &Slot{}, strings.Repeat("y", 60))
		time.Sleep(2 * time.Second)
		if got := r.frames(); !o.Over() || got != "close 4408" {
			t.Errorf("the page got %q, want the close frame alone", got)
		}
	})
}

// When a connection ends during a write, nothing that waits is written. The close frame follows if the last frame was complete, and the
// connection is cut if it was not.
func TestEndDuringAWrite(t *testing.T) {
	for partial, want := range map[bool]string{false: "first close 1012", true: "first cut"} {
		synctest.Test(t, func(t *testing.T) {
			r := newReader()
			r.partial = partial
			ended := 0
			o := newOutbox(r, 1<<20)
			o.end = func() { ended++ }
			o.Reply(socket.NewFrame([]byte("first")))
			o.Reply(socket.NewFrame([]byte("second")))
			flush(o)
			r.read <- struct{}{}
			synctest.Wait()
			put(o, &Slot{}, "x@1")
			o.End(Ending{Code: 1012, Reason: "1"})
			o.End(Ending{Code: 1001})
			o.Reply(socket.NewFrame([]byte("late")))
			put(o, &Slot{}, "x@2")
			o.WaitForRoom()
			time.Sleep(2 * time.Second)
			if got := r.frames(); got != want || ended != 1 {
				t.Errorf("in the middle of a frame: %v; the page got %s, want %s; ended %d times", partial, got, want, ended)
			}
		})
	}
}

// If the page reads again after the end, it gets the rest of the frame that is being written, and then only the close frame.
func TestNothingIsWrittenAfterTheEnd(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newReader()
		o := newOutbox(r, 1<<20)
		for i := range 5 {
			o.Reply(socket.NewFrame(fmt.Append(nil, i)))
		}
		flush(o)
		r.read <- struct{}{}
		synctest.Wait()
		o.End(Ending{Code: 1012})
		synctest.Wait()
		r.readAll()
		if got := r.frames(); got != "0 1 close 1012" {
			t.Errorf("the page got %s", got)
		}
	})
}

func TestPageThatReadsNothingIsClosed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newReader()
		o := newOutbox(r, 1<<20)
		start := time.Now()
		o.Reply(socket.NewFrame([]byte("first")))
		flush(o)
		time.Sleep(9 * time.Second)
		if o.Over() {
			t.Fatal("closed too early")
		}
		time.Sleep(2 * time.Second)
		if got := r.frames(); got != "close 4408" {
			t.Errorf("after %v the page got %q", time.Since(start), got)
		}
	})
}

// WaitForRoom holds back a client whose answers it does not read.
func TestWaitForRoom(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newReader()
		o := newOutbox(r, 1<<30)
		o.Reply(socket.NewFrame([]byte("first")))
		flush(o)
		o.WaitForRoom()
		o.Reply(socket.NewFrame(make([]byte, maxReplies)))
		room := false
		go func() { o.WaitForRoom(); room = true }()
		synctest.Wait()
		if room {
			t.Fatal("it did not wait")
		}
		r.readAll()
		synctest.Wait()
		if !room {
			t.Error("it still waits although all replies were written")
		}
	})
}
