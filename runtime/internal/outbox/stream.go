package outbox

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/progress"
	"github.com/lockstep-go/lockstep/runtime/store"
)

// maxBuffered is how many bytes of items make Report wait. It also limits a message, apart from its last item.
const maxBuffered = 256 << 10

// errNotHeld stops an attempt whose reports the store refuses.
var errNotHeld = errors.New("the actor was destroyed, or another attempt has taken over the effect")

// stream takes the items that one attempt reports to its actor (N1). One message is on its way at a time, and the next one has all items that
// were added until the turn of that one was committed. It implements progress.Stream.
type stream struct {
	streams   *Streams
	effect    *store.Effect
	operation string

	cancel  context.CancelCauseFunc // ends the executor's context
	giveUp  context.CancelFunc      // makes the stream store its messages without waiting for their turns
	stopped chan struct{}           // closed when stop is set
	ended   chan struct{}           // closed when run has returned

	mu      sync.Mutex
	changed sync.Cond // about all fields below
	items   []json.RawMessage
	bytes   int           // of items
	due     bool          // the actor gets a message even if there are no items
	sending bool          // a message waits for its turn
	sentAt  time.Time     // when the last message was due
	last    store.Handled // the last message that was stored
	closed  bool          // the executor has returned
	stop    error         // why no more messages are sent
	lost    error         // why an item was not taken; those before it are still sent
}

var _ progress.Stream = (*stream)(nil)

func (s *stream) Effect() string { return s.effect.Name }

func (s *stream) Stopped() <-chan struct{} { return s.stopped }

func (s *stream) Add(ctx context.Context, item any) error {
	doc, err := actors.EncodeDocument("reported item", item, s.streams.PayloadBytes)
	s.mu.Lock()
	defer s.mu.Unlock()
	if err != nil {
		s.lose(actors.Permanent(err))
	}
	hasRoom := func() bool { return s.bytes < maxBuffered || s.refusal() != nil }
	if !s.waitUntil(ctx, hasRoom) {
		s.lose(fmt.Errorf("wait for the actor to take reports: %w", ctx.Err()))
	}
	if err := s.refusal(); err != nil {
		return err
	}
	s.items, s.bytes = append(s.items, doc), s.bytes+len(doc)+len(",")
	if len(s.items) == 1 {
		s.changed.Broadcast()
	}
	return nil
}

func (s *stream) Wait() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.waitUntil(context.Background(), func() bool { return s.stop != nil || s.isIdle() })
	return s.stop
}

// refusal returns why the stream takes no items, or nil.
func (s *stream) refusal() error {
	if s.closed && s.stop == nil && s.lost == nil {
		return fmt.Errorf("report of effect %q after its executor has returned", s.effect.Name)
	}
	return cmp.Or(s.stop, s.lost)
}

func (s *stream) isIdle() bool { return len(s.items) == 0 && !s.due && !s.sending }

// lose ends the attempt because an item was not taken.
func (s *stream) lose(err error) {
	if s.refusal() == nil {
		s.lost = err
		s.cancel(err)
		s.changed.Broadcast()
	}
}

// end ends the attempt, and drops the items that were not sent.
func (s *stream) end(err error) {
	if s.stop == nil {
		s.stop, s.items = err, nil
		close(s.stopped)
		s.cancel(err)
		s.changed.Broadcast()
	}
}

// waitUntil waits for a condition, and returns false if ctx ends first. The caller holds mu.
func (s *stream) waitUntil(ctx context.Context, condition func() bool) bool {
	if condition() {
		return true
	}
	defer context.AfterFunc(ctx, func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.changed.Broadcast()
	})()
	for !condition() {
		if ctx.Err() != nil {
			return false
		}
		s.changed.Wait()
	}
	return true
}

// begin waits until the actor has accepted the first message. An error means that the executor must not be called.
func (s *stream) begin(ctx context.Context) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.waitUntil(ctx, s.isIdle) && s.stop == nil {
		return fmt.Errorf("wait for the actor to accept the attempt: %w", ctx.Err())
	}
	return s.stop
}

// finish sends the items that are left. It waits for their turns until the time limit in ctx has passed. It returns the error with which the
// attempt ends, given that of the executor.
func (s *stream) finish(ctx context.Context, err error) error {
	s.mu.Lock()
	s.closed = true
	s.changed.Broadcast()
	s.mu.Unlock()
	defer s.giveUp()
	defer context.AfterFunc(ctx, s.giveUp)()
	<-s.ended
	s.streams.remove(s)
	s.cancel(nil)
	s.mu.Lock()
	defer s.mu.Unlock()
	return cmp.Or(s.stop, s.lost, err)
}

// run sends messages until the stream is stopped, or is closed and has no items. When ctx ends, it no longer waits for their turns.
func (s *stream) run(ctx context.Context) {
	defer close(s.ended)
	s.send(ctx, actors.Reported[json.RawMessage, json.RawMessage]{First: true})
	for {
		items, ok := s.next()
		if !ok {
			return
		}
		s.send(ctx, actors.Reported[json.RawMessage, json.RawMessage]{Items: items})
	}
}

// next waits until a message is due, and returns its items. It returns false if no more messages follow.
func (s *stream) next() (items []json.RawMessage, ok bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.waitUntil(context.Background(), func() bool { return s.closed || s.stop != nil || !s.isIdle() })
	if s.stop != nil || s.closed && len(s.items) == 0 {
		return nil, false
	}
	at := s.streams.nextSlot(s.sentAt)
	s.mu.Unlock()
	time.Sleep(time.Until(at))
	s.mu.Lock()
	items = s.items
	s.items, s.bytes, s.due, s.sending, s.sentAt = nil, 0, false, true, at
	s.changed.Broadcast()
	return items, s.stop == nil
}

// send delivers a message, and ends the attempt unless the actor accepts it.
func (s *stream) send(ctx context.Context, report actors.Reported[json.RawMessage, json.RawMessage]) {
	report.EffectID, report.Args = s.effect.ID, s.effect.Arguments
	stored, err := s.streams.deliver(ctx, s.effect, s.operation, report)
	s.mu.Lock()
	defer s.mu.Unlock()
	if err != nil {
		s.end(err)
	}
	if stored.ID != "" {
		if s.last.ID != "" {
			s.streams.noteHandled(s.last)
		}
		s.last = stored
	}
	s.sending = false
	s.changed.Broadcast()
}

// isSilent reports whether the executor runs, and has reported nothing since a time.
func (s *stream) isSilent(since time.Time) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.isIdle() && s.sentAt.Before(since) && s.refusal() == nil
}

// actorRead ends the attempt if its actor was destroyed. If the state has changed since the last message, the actor gets another one (N3).
func (s *stream) actorRead(now actors.Progress) {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case now.Instance != s.effect.Instance:
		s.end(errNotHeld)
	case now.Committed > s.last.Sequence && s.isIdle():
		s.due = true
		s.changed.Broadcast()
	}
}
