// Package retention deletes what was kept long enough: finished messages, effects that were given up, unused actors, finished
// jobs, and the history of destroyed actors.
//
// It deletes in small transactions with pauses between them, so that live work does not notice.
//
// It walks through finished history by time and id, oldest first. A driver only reads pages and deletes by primary key. This package decides
// what may be deleted, alike for all databases and for previews.
package retention

import (
	"context"
	"fmt"
	"math/rand/v2"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/internal/notify"
	"github.com/lockstep-go/lockstep/runtime/internal/program"
	"github.com/lockstep-go/lockstep/runtime/internal/tasks"
	"github.com/lockstep-go/lockstep/runtime/internal/telemetry"
	"github.com/lockstep-go/lockstep/runtime/internal/turns"
)

// sweepBatch limits the messages of a destroyed actor that one transaction deletes.
const sweepBatch = 500

// Retention deletes what was kept long enough. All exported fields must be set before it is used. It is safe for concurrent use.
type Retention struct {
	Store       store.Store
	Program     *program.Program
	Tasks       *tasks.Scheduler
	Notify      *notify.Notifier
	Emit        *telemetry.Emitter
	Activations *turns.Activations

	Rules        Rules
	Every        time.Duration // between passes; negative is never
	Batch        int           // the most messages of one transaction
	Lease        time.Duration
	SweepTimeout time.Duration // for what Destroyed deletes itself

	finished finishedJobs

	mu    sync.Mutex
	stats Stats
}

// Stats are what this process has deleted since it started.
type Stats struct {
	Passes   int64 // that did not fail
	Failures int64 // passes that failed
	Failing  bool  // the last pass failed
	Messages int64
	Actors   int64
	LastPass time.Time // that did not fail, by this host's clock
}

// Stats returns what this process has deleted.
func (r *Retention) Stats() Stats {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.stats
}

func (r *Retention) newPace() *Pace { return NewPace(r.Batch, r.Batch) }

// Run makes a pass every Every until ctx ends. A pass that fails is retried with a growing delay.
func (r *Retention) Run(ctx context.Context) error {
	if r.Every < 0 {
		<-ctx.Done()
		return nil
	}
	// The first pass is soon, because a program that is restarted often would never make it otherwise. It is not at once, and not at
	// the same time as those of processes that started together with this one.
	soon := r.Every / 60
	wait := soon + rand.N(soon+1)
	failures := 0
	for {
		tasks.Sleep(ctx, wait)
		if ctx.Err() != nil {
			return nil
		}
		if r.Tasks.OwnerIdle(r.Lease) {
			wait = time.Minute
			continue
		}
		wait = r.Every
		r.Tasks.Wake(tasks.Sweep, 0) // a process may have stopped before it deleted the history of an actor
		if err := r.pass(ctx); err != nil && ctx.Err() == nil {
			wait = min(wait, time.Second<<min(failures, 30))
			failures++
			r.Emit.PartFailed(ctx, "retention", err, wait)
			continue
		}
		failures = 0
	}
}

// pass deletes messages, then effects that were given up, then actors, then entries of the audit log and of journals, then keys of writes.
func (r *Retention) pass(ctx context.Context) error {
	const all = 1 << 62
	began := time.Now()
	messages := Pass{Rules: r.Rules, Limit: all, Execute: true}
	expired := messages
	err := r.Messages(ctx, &messages)
	if err == nil {
		err = r.forgetEffects(ctx)
	}
	if err == nil {
		err = r.Actors(ctx, &expired)
	}
	if err == nil && r.Rules.Audit > 0 {
		err = r.inBatches(ctx, func(limit int) (int, error) { return r.Store.ForgetAudit(ctx, r.Rules.Audit, limit) })
	}
	if err == nil {
		err = r.inBatches(ctx, func(limit int) (int, error) { return r.Store.ForgetJournal(ctx, limit) })
	}
	if err == nil {
		err = r.inBatches(ctx, func(limit int) (int, error) { return r.Store.ForgetWrites(ctx, limit) })
	}
	r.Emit.RowsDeleted(ctx, telemetry.RetentionPruned, messages.Count, time.Since(began))
	r.mu.Lock()
	defer r.mu.Unlock()
	r.stats.Messages += int64(messages.Count)
	r.stats.Actors += int64(expired.Count)
	switch {
	case err == nil:
		r.stats.Passes++
		r.stats.Failing = false
		r.stats.LastPass = time.Now()
	case ctx.Err() == nil:
		r.stats.Failures++
		r.stats.Failing = true
	}
	return err
}

// forgetEffects deletes effects that were given up, at the age of messages, and what the limits of queues do not need any more.
func (r *Retention) forgetEffects(ctx context.Context) error {
	err := r.inBatches(ctx, func(limit int) (int, error) { return r.Store.ForgetLimits(ctx, limit) })
	if err != nil || r.Rules.Messages < 0 {
		return err
	}
	return r.inBatches(ctx, func(limit int) (int, error) { return r.Store.ForgetEffects(ctx, r.Rules.Messages, limit) })
}

// inBatches deletes rows, up to a limit at a time, until there are no more.
func (r *Retention) inBatches(ctx context.Context, forget func(limit int) (int, error)) error {
	pace := r.newPace()
	for end := false; !end; {
		began, limit := time.Now(), pace.Batch
		n, err := forget(limit)
		end = err == nil && n < limit
		if err := pace.Done(ctx, time.Since(began), err); err != nil {
			return err
		}
	}
	return nil
}

// OverdueSince returns since when the oldest message that may be deleted should be gone, or zero. It looks at the oldest hundred.
func (r *Retention) OverdueSince(ctx context.Context, now time.Time) (since time.Time, err error) {
	least := r.Rules.ShortestMessageAge()
	if least < 0 {
		return since, nil
	}
	page, err := r.Store.Finished(ctx, least, store.Finished{}, 100)
	if err != nil {
		return since, fmt.Errorf("read the oldest history: %w", err)
	}
	for _, m := range page {
		if age := r.Rules.MessageAge(m.Type); !m.Needed && age >= 0 && now.Sub(m.At) >= age {
			return m.At.Add(age), nil
		}
	}
	return since, nil
}

// Destroyed drops from memory what this process has of a destroyed actor, notifies its callers, and starts the deletion of its history.
func (r *Retention) Destroyed(actor actors.Address, instance string) {
	r.Activations.Destroyed(actor, instance)
	r.Notify.Destroyed(instance)
	if !r.Tasks.Running() { // no task is woken: a small history is deleted now, the rest of a large one by another process
		ctx, cancel := context.WithTimeout(context.Background(), r.SweepTimeout)
		defer cancel()
		_, _ = r.sweep(ctx)
	}
}

// Sweep deletes the history of destroyed actors until ctx ends.
func (r *Retention) Sweep(ctx context.Context) error {
	loop := r.Tasks.Loop(tasks.Sweep)
	for loop.Next(ctx) {
		more, err := r.sweep(ctx)
		loop.Done(ctx, more, err)
	}
	return nil
}

func (r *Retention) sweep(ctx context.Context) (more bool, err error) {
	n, err := r.Store.Sweep(ctx, sweepBatch)
	r.Emit.RowsDeleted(ctx, telemetry.SweepDone, n, 0)
	return n > 0, err
}
