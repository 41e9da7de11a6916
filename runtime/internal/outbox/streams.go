package outbox

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/runtime/internal/callers"
	"github.com/lockstep-go/lockstep/runtime/internal/groupcommit"
	"github.com/lockstep-go/lockstep/runtime/internal/ids"
	"github.com/lockstep-go/lockstep/runtime/internal/tasks"
	"github.com/lockstep-go/lockstep/runtime/internal/telemetry"
)

const (
	// slot is the time between two messages of a stream.
	slot = 100 * time.Millisecond
	// tendEvery is how often the actors of silent streams are read, and handled messages are deleted.
	tendEvery = time.Second
	// maxHandled limits the messages that wait for their deletion. Further ones are left to retention.
	maxHandled = 100_000
)

// Streams take what the executors of this process report to their actors (actors.Reports). All exported fields must be set before it is
// used. It is safe for concurrent use.
//
// A report is a message that the store takes only from the attempt that holds the effect. The sender deletes it after its turn. The turn's
// commit does not: an enqueue whose answer was lost is repeated, and must find the message then.
type Streams struct {
	Store   store.Store
	Writer  *groupcommit.Writer
	Callers *callers.List
	Tasks   *tasks.Scheduler
	Turns   Turns
	Emit    *telemetry.Emitter

	Process      string // id of this process
	PayloadBytes int    // of an item
	Attempts     int    // of the messages

	mu      sync.Mutex
	open    map[*stream]bool
	epoch   time.Time       // of the slots. All streams use the same ones, so that their messages share flushes
	handled []store.Handled // messages that can be deleted
	active  chan struct{}   // of capacity 1: a stream was opened
}

// start opens the stream of an attempt, and returns the context for its executor. When ctx ends, so does that one, and the stream
// no longer waits for the actor. The caller must call finish.
func (all *Streams) start(ctx context.Context, e *store.Effect, operation string) (*stream, context.Context) {
	s := &stream{
		streams: all, effect: e, operation: operation, stopped: make(chan struct{}), ended: make(chan struct{}), sending: true, sentAt: time.Now(),
	}
	s.changed.L = &s.mu
	running, giveUp := context.WithCancel(ctx)
	attempt, cancel := context.WithCancelCause(ctx)
	s.giveUp, s.cancel = giveUp, cancel
	all.add(s)
	go s.run(running)
	return s, untyped.WithStream(attempt, s)
}

func (all *Streams) add(s *stream) {
	all.mu.Lock()
	defer all.mu.Unlock()
	if len(all.open) == 0 {
		all.open, all.epoch = map[*stream]bool{}, s.sentAt
	}
	all.open[s] = true
	select {
	case all.active <- struct{}{}:
	default:
	}
}

func (all *Streams) remove(s *stream) {
	all.mu.Lock()
	defer all.mu.Unlock()
	delete(all.open, s)
}

// nextSlot returns when a stream may send again that has last done so at a time.
func (all *Streams) nextSlot(last time.Time) time.Time {
	all.mu.Lock()
	defer all.mu.Unlock()
	earliest := max(last.Sub(all.epoch)+slot, time.Since(all.epoch))
	return all.epoch.Add((earliest + slot - 1).Truncate(slot))
}

// sentReport is a stored report, and the call that waits for its turn.
type sentReport struct {
	store.Handled
	ref    actors.MessageRef
	caller *callers.Caller
}

// enqueue stores a report, if the attempt still holds its effect (N2). Unless there is an error, the caller must call waitForTurn.
func (all *Streams) enqueue(e *store.Effect, operation string, r report) (sentReport, error) {
	var arguments bytes.Buffer
	encoder := json.NewEncoder(&arguments)
	encoder.SetEscapeHTML(false)
	if err := encoder.Encode(r); err != nil {
		return sentReport{}, actors.Permanent(fmt.Errorf("encode report: %w", err))
	}
	enqueue := &store.Enqueue{Message: store.Message{
		ID: ids.New(), Type: e.Type, ActorID: e.ActorID, Operation: operation, Arguments: bytes.TrimSpace(arguments.Bytes()),
		MaxAttempts: all.Attempts, Meta: e.Meta, Priority: e.Priority,
	}}
	m := &enqueue.Message
	caller := all.Callers.Add(m.ID) // before the message is stored, so that its result is not missed
	if err := all.write(e, enqueue); err != nil {
		all.Callers.Remove(caller)
		return sentReport{}, err
	}
	all.Emit.MessageStored(context.Background(), enqueue, nil)
	all.Callers.Stored(caller, m.ID, e.Instance)
	return sentReport{store.Handled{Instance: e.Instance, ID: m.ID, Sequence: m.Sequence}, callers.RefOf(m), caller}, nil
}

// write hands a report to the group commit, and waits for its flush.
func (all *Streams) write(e *store.Effect, enqueue *store.Enqueue) error {
	o := &store.EffectOutcome{ID: e.ID, Instance: e.Instance, Owner: all.Process, Attempt: e.Attempt, Continues: true, Message: enqueue}
	recorded := make(chan error, 1)
	all.Writer.Submit(&groupcommit.Item{
		Effect: o, Actor: actors.Address{Type: e.Type, ID: e.ActorID}, Receiver: &pendingOutcome{all.Turns, o, recorded},
	})
	switch err := <-recorded; {
	case err != nil:
		return fmt.Errorf("store report: %w", err)
	case o.Outcome == store.Withdrawn:
		return errWithdrawn
	case o.Outcome != store.Done:
		return errNotHeld
	}
	return nil
}

// waitForTurn returns nil when the handler has accepted a report. If the turn runs in this process, its result comes from memory. Otherwise the
// message is read periodically. A process that shuts down has no workers and may be the last one, so it runs the turn as a call would.
func (all *Streams) waitForTurn(ctx context.Context, sent sentReport) error {
	defer all.Callers.Remove(sent.caller)
	defer all.noteHandled(sent.Handled) // the store keeps it unless it is completed
	for pause := slot / 2; ; pause = min(2*pause, time.Second) {
		if !all.Tasks.Running() && ctx.Err() == nil {
			all.Turns.RunUntil(sent.Instance, sent.ref)
		}
		var result callers.Result
		ended := false
		select {
		case <-ctx.Done():
			return errors.New("the actor has not handled a report in time")
		case result = <-sent.caller.Done:
			_, leftToOtherBuild := errors.AsType[*actors.SetupFailed](result.Err)
			ended = !leftToOtherBuild
		case <-time.After(pause):
			m, _, outcome, err := all.Store.Message(ctx, sent.ID)
			if err == nil && outcome == store.Missing {
				return errNotHeld
			}
			result, ended = callers.ResultOf(&m) // an error of the read may be temporary
		}
		if ended {
			return stopOf(result.Err)
		}
	}
}

// stopOf returns the error with which an attempt ends, given that of a report's turn.
func stopOf(err error) error {
	if _, rejected := errors.AsType[*actors.Rejected](err); err == nil || rejected {
		return err
	}
	if errors.Is(err, actors.ErrActorDestroyed) {
		return errNotHeld
	}
	return actors.Permanent(fmt.Errorf("report to the actor: %w", err))
}

func (all *Streams) noteHandled(messages ...store.Handled) {
	all.mu.Lock()
	defer all.mu.Unlock()
	if len(all.handled) < maxHandled {
		all.handled = append(all.handled, messages...)
	}
}

// tend does the work of all streams together until ended is closed, and rests while there are none. It returns a channel that is closed when
// it has deleted the last messages.
func (all *Streams) tend(ended <-chan struct{}, timeout time.Duration) <-chan struct{} {
	active, done := make(chan struct{}, 1), make(chan struct{})
	all.mu.Lock()
	all.active = active
	all.mu.Unlock()
	go func() {
		defer close(done)
		for last := false; !last; {
			last = !all.waitForWork(active, ended)
			ctx, cancel := context.WithTimeout(context.Background(), timeout)
			if err := errors.Join(all.readSilent(ctx), all.deleteHandled(ctx)); err != nil {
				all.Emit.PartFailed(ctx, "reports of effects", err, tendEvery)
			}
			cancel()
		}
	}()
	return done
}

// waitForWork waits until there are streams or handled messages, and then for tendEvery. It returns false when ended is closed.
func (all *Streams) waitForWork(active, ended <-chan struct{}) bool {
	all.mu.Lock()
	idle := len(all.open)+len(all.handled) == 0
	all.mu.Unlock()
	if idle {
		select {
		case <-active:
		case <-ended:
			return false
		}
	}
	select {
	case <-time.After(tendEvery):
		return true
	case <-ended:
		return false
	}
}

// readSilent reads the actors of the streams that send nothing. These would not learn otherwise that they are stopped.
func (all *Streams) readSilent(ctx context.Context) error {
	all.mu.Lock()
	open := slices.Collect(maps.Keys(all.open))
	all.mu.Unlock()
	since := time.Now().Add(-tendEvery / 2)
	silent := slices.DeleteFunc(open, func(s *stream) bool { return !s.isSilent(since) })
	if len(silent) == 0 {
		return nil
	}
	keys := make([]store.Key, len(silent))
	for n, s := range silent {
		keys[n] = store.Key{Type: s.effect.Type, ID: s.effect.ActorID}
	}
	stamps, err := all.Store.Stamps(ctx, keys)
	if err != nil {
		return fmt.Errorf("read the actors of silent effects: %w", err)
	}
	for n, s := range silent {
		s.actorRead(stamps[n])
	}
	return nil
}

// deleteHandled deletes the messages whose turns have ended (N4).
func (all *Streams) deleteHandled(ctx context.Context) error {
	all.mu.Lock()
	handled := all.handled
	all.handled = nil
	all.mu.Unlock()
	if len(handled) == 0 {
		return nil
	}
	left, err := all.Store.ForgetReports(ctx, handled)
	all.noteHandled(left...)
	return err
}
