package presence

import (
	"context"
	"crypto/rand"
	"errors"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
)

const (
	leaseLasts = 15 * time.Second // after each write (P3)
	renewEvery = 5 * time.Second
	handOver   = 10 * time.Second // for the pages of a process that stops to connect to another one (P4)
	stopLimit  = 2 * time.Second  // for the last write

	writePause = 100 * time.Millisecond // after a write, in which changes are collected
	retryPause = time.Second
	batchSize  = 1000 // rows of one transaction

	sweepEvery   = time.Minute // also how long ago a lease must have expired to be deleted
	sweepBatches = 10          // between two writes
)

// writer is the state of Run.
type writer struct {
	*Tracker
	lease   string
	begun   bool // the lease was written
	failing bool // the last write failed
	sweptAt time.Time
}

// Run writes changes and renews the lease until ctx ends. It then leaves its rows valid for 10 seconds. Errors of the database are logged,
// and the write is retried. The only error is that Run was called before.
func (t *Tracker) Run(ctx context.Context) error {
	if t.ran.Swap(true) {
		return errors.New("presence: Run was called twice")
	}
	w := &writer{Tracker: t, lease: rand.Text()}
	for w.waitForWork(ctx) {
		pause := retryPause
		err := w.write(ctx, leaseLasts)
		if ctx.Err() != nil {
			break
		}
		w.report(err)
		if err == nil {
			pause = writePause
			w.sweep(ctx)
		}
		select {
		case <-time.After(pause):
		case <-ctx.Done():
		}
	}
	w.finish(context.WithoutCancel(ctx))
	return nil
}

// waitForWork waits until a row has changed or the lease must be renewed. It returns false if ctx has ended.
func (w *writer) waitForWork(ctx context.Context) bool {
	for ctx.Err() == nil {
		people, changed := w.counts()
		if changed > 0 || people > 0 && w.failing {
			return true
		}
		var renew <-chan time.Time
		if people > 0 {
			renew = time.After(renewEvery - writePause)
		}
		select {
		case <-renew:
			return true
		case <-w.wake:
		case <-ctx.Done():
		}
	}
	return false
}

// write writes all changes and lets the lease last for d. If the lease has expired, it begins another one.
func (w *writer) write(ctx context.Context, d time.Duration) error {
	for {
		set, remove := w.takeChanges(batchSize)
		held, err := w.store.WritePresence(ctx, store.PresenceWrite{Lease: w.lease, Begin: !w.begun, For: d, Set: set, Remove: remove})
		if err != nil {
			w.returnChanges(slices.Concat(set, remove))
			return err
		}
		w.begun = held
		if !held {
			w.lease = rand.Text()
			w.changeAll()
		} else if len(set)+len(remove) < batchSize {
			return nil
		}
	}
}

// report logs when writes begin to fail, and when they work again.
func (w *writer) report(err error) {
	switch {
	case err != nil && !w.failing:
		w.log.Warn("could not write who is present, will keep trying", "error", err)
	case err == nil && w.failing:
		w.log.Info("could write who is present again")
	}
	w.failing = err != nil
}

// sweep deletes expired leases of any process with their rows, once a minute. If there are many, it continues after the next write.
func (w *writer) sweep(ctx context.Context) {
	if time.Since(w.sweptAt) < sweepEvery {
		return
	}
	for range sweepBatches {
		found, err := w.store.SweepPresence(ctx, sweepEvery, batchSize)
		if err != nil && ctx.Err() == nil {
			w.log.Warn("could not delete expired presence, will try again", "error", err)
		}
		if err != nil || !found {
			w.sweptAt = time.Now()
			return
		}
	}
}

// finish writes for the last time. If that fails, the lease expires like that of a process that died.
func (w *writer) finish(ctx context.Context) {
	w.stop()
	if people, changed := w.counts(); people+changed == 0 {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, stopLimit)
	defer cancel()
	if err := w.write(ctx, handOver); err != nil {
		w.log.Warn("could not write who is present before stopping", "error", err)
	}
}
