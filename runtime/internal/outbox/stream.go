package outbox

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/document"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
)

const (
	// maxBuffered is how many bytes of items make Report wait. It also limits a message, apart from its last item.
	maxBuffered = 256 << 10
	// patience is how long an attempt waits for the turn of its first message before it calls the executor, and at least how long it waits for
	// those of its last items.
	patience = 5 * time.Second
)

// Why an attempt is stopped, if the store refuses its reports.
var (
	errNotHeld   = errors.New("the actor was destroyed, or another attempt has taken over the effect")
	errWithdrawn = errors.New("the run that has started the effect was cancelled or has ended")
)

// report is the message that actors.Reports decodes.
type report struct {
	actors.Reported[json.RawMessage, json.RawMessage]
	OfStep bool `json:"of_step,omitzero"`
}

// stream takes the items that one attempt reports to its actor (N1). One message is on its way at a time, and the next one has all items that
// were added until the turn of that one was committed. It implements untyped.Stream.
type stream struct {
	streams   *Streams
	effect    *store.Effect
	operation string

	cancel  context.CancelCauseFunc // ends the executor's context
	giveUp  context.CancelFunc      // ends the wait for a turn, and with it the stream
	stopped chan struct{}           // closed when stop is set
	ended   chan struct{}           // closed when run has returned

	mu      sync.Mutex
	changed sync.Cond // about all fields below
	items   []json.RawMessage
	bytes   int       // of items
	due     bool      // the actor gets a message even if there are no items
	sending bool      // a message is being stored, or waits for its turn
	stored  bool      // it waits for its turn
	sentAt  time.Time // when the last message was due
	seen    int64     // the newest revision of the actor about which the handler was asked
	closed  bool      // the executor has returned
	stop    error     // why no more messages are sent
	lost    error     // why an item was not taken; those before it are still sent
}

var _ untyped.Stream = (*stream)(nil)

func (s *stream) Effect() string { return s.effect.Name }

func (s *stream) Stopped() <-chan struct{} { return s.stopped }

func (s *stream) Add(ctx context.Context, items ...any) error {
	docs, size := make([]json.RawMessage, len(items)), 0
	var invalid error
	for n := 0; n < len(items) && invalid == nil; n++ {
		docs[n], invalid = document.Encode("reported item", items[n], s.streams.PayloadBytes)
		size += len(docs[n]) + len(",")
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if invalid != nil {
		s.lose(actors.Permanent(invalid))
	}
	hasRoom := func() bool { return s.bytes < maxBuffered || s.refusal() != nil }
	if !s.waitUntil(ctx, hasRoom) {
		s.lose(fmt.Errorf("wait for the actor to take reports: %w", ctx.Err()))
	}
	if err := s.refusal(); err != nil {
		return err
	}
	if len(s.items) == 0 {
		s.changed.Broadcast()
	}
	s.items, s.bytes = append(s.items, docs...), s.bytes+size
	return nil
}

func (s *stream) Wait() (handled bool, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.waitUntil(context.Background(), func() bool { return s.stop != nil || s.stored || s.isIdle() })
	return s.isIdle(), s.stop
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

// begin waits until the actor has accepted the first message, but not for one that is paused or busy. An error means that the executor must not
// be called.
func (s *stream) begin(ctx context.Context) error {
	waiting, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	s.mu.Lock()
	defer s.mu.Unlock()
	s.waitUntil(waiting, s.isIdle)
	return cmp.Or(s.stop, ctx.Err())
}

// finish sends the items that are left, and waits for their turns until the attempt's time limit. It returns the error with which the attempt
// ends, given that of the executor.
func (s *stream) finish(limit time.Time, err error) error {
	s.mu.Lock()
	s.closed = true
	s.changed.Broadcast()
	s.mu.Unlock()
	timer := time.AfterFunc(max(time.Until(limit), patience), s.giveUp)
	<-s.ended
	timer.Stop()
	s.giveUp()
	s.cancel(nil)
	s.streams.remove(s)
	s.mu.Lock()
	defer s.mu.Unlock()
	if isWithdrawal(s.stop) && s.lost == nil && err == nil { // the run needs the result, so that it can undo the step
		return nil
	}
	causes := []error{s.stop, s.lost, err}
	if n := slices.IndexFunc(causes, isFinal); n >= 0 {
		return causes[n]
	}
	return cmp.Or(causes...)
}

// isWithdrawal reports whether a stream was stopped because a run does not want its step any more: by the store, or in the turn of a report.
func isWithdrawal(stop error) bool {
	rejected, ok := errors.AsType[*actors.Rejected](stop)
	return errors.Is(stop, errWithdrawn) || ok && untyped.IsInternal(rejected.Code)
}

// isFinal reports whether an error allows no further attempt.
func isFinal(err error) bool {
	_, rejected := errors.AsType[*actors.Rejected](err)
	return rejected || actors.IsPermanent(err)
}

// run sends messages until the stream is stopped, or is closed and has no items.
func (s *stream) run(ctx context.Context) {
	defer close(s.ended)
	s.send(ctx, true, nil)
	for {
		items, ok := s.next()
		if !ok {
			return
		}
		s.send(ctx, false, items)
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

// send delivers a message, and ends the attempt unless the actor accepts it before ctx ends.
func (s *stream) send(ctx context.Context, first bool, items []json.RawMessage) {
	r := report{OfStep: untyped.IsInternal(s.effect.Failed)}
	r.EffectID, r.Args, r.First, r.Items = s.effect.ID, s.effect.Arguments, first, items
	m, err := s.streams.enqueue(s.effect, s.operation, r)
	if err == nil {
		s.mu.Lock()
		s.stored, s.seen = true, m.Sequence
		if first || len(items) > 0 { // a run can change the state after the handler, in the same turn
			s.seen--
		}
		s.changed.Broadcast()
		s.mu.Unlock()
		err = s.streams.waitForTurn(ctx, m)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if err != nil {
		s.end(err)
	}
	s.sending, s.stored = false, false
	s.changed.Broadcast()
}

// isSilent reports whether the executor runs, and has reported nothing since a time.
func (s *stream) isSilent(since time.Time) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.isIdle() && s.sentAt.Before(since) && s.refusal() == nil
}

// actorRead ends the attempt if its actor was destroyed. If the state has changed since the last message, the actor gets another one (N3).
func (s *stream) actorRead(now untyped.Progress) {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case now.Instance != s.effect.Instance:
		s.end(errNotHeld)
	case now.Committed > s.seen && s.isIdle():
		s.due = true
		s.changed.Broadcast()
	}
}
