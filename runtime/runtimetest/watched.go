package runtimetest

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
)

// watched wraps the store to track running effects, which the store's counts of due work omit.
type watched struct {
	*sqlite.Store

	mu         sync.Mutex
	performing map[string]string // the queue by effect id
	claiming   int               // calls that claim effects and have not returned
	claims     int               // all of them
	waiting    int               // attempts that wait for the test
	retries    map[string]string // the queue by id of an effect that has asked for another attempt
}

func newWatched(db *sqlite.Store) *watched {
	return &watched{Store: db, performing: map[string]string{}, retries: map[string]string{}}
}

func (w *watched) ClaimEffects(ctx context.Context, owner string, slots map[string]int, lease time.Duration) ([]store.Effect, error) {
	w.beginClaim()
	defer w.endClaim()
	list, err := w.Store.ClaimEffects(ctx, owner, slots, lease)
	w.claimed(list)
	return list, err
}

// ClaimQueue ignores the limits of the queue: a test answers effects in any order, and need not wait.
func (w *watched) ClaimQueue(ctx context.Context, q *store.QueueClaim) error {
	w.beginClaim()
	defer w.endClaim()
	q.Total, q.PerPartition = untyped.Limit{}, untyped.Limit{}
	err := w.Store.ClaimQueue(ctx, q)
	w.claimed(q.Claimed)
	return err
}

// StopPartition does nothing, because the limits are ignored. The effect itself waits until it is to be tried again.
func (w *watched) StopPartition(context.Context, string, string, time.Duration) error { return nil }

func (w *watched) claimed(list []store.Effect) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for i := range list {
		w.performing[list[i].ID] = cmp.Or(list[i].Queue, list[i].Name)
		delete(w.retries, list[i].ID)
	}
}

// beginClaim notes that effects are about to be claimed. The database may have them as claimed before performing does.
func (w *watched) beginClaim() {
	w.mu.Lock()
	w.claiming++
	w.claims++
	w.mu.Unlock()
}

func (w *watched) endClaim() {
	w.mu.Lock()
	w.claiming--
	w.mu.Unlock()
}

func (w *watched) Flush(ctx context.Context, f *store.Flush) error {
	for _, c := range f.Commits {
		for i := range c.Sends {
			c.Sends[i].DeliverAfter = 0 // Drain lets no time pass
		}
	}
	if slices.ContainsFunc(f.Commits, func(c *store.Commit) bool {
		return slices.ContainsFunc(c.Effects, func(e store.Effect) bool { return e.Owner != "" })
	}) {
		w.beginClaim()
		defer w.endClaim()
	}
	if err := w.Store.Flush(ctx, f); err != nil {
		return err
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, o := range f.Effects {
		if o.Again && o.Outcome == store.Done {
			w.retries[o.ID] = w.performing[o.ID]
		}
		if !o.Continues {
			delete(w.performing, o.ID)
		}
	}
	for _, c := range f.Commits {
		for _, e := range c.Effects {
			if c.Outcome == store.Done && e.Owner != "" {
				w.performing[e.ID] = cmp.Or(e.Queue, e.Name)
			}
		}
	}
	return nil
}

// retry returns when the next attempt at any effect begins, or zero. The database's own answer counts the leases of those that
// are being performed. No attempt begins before the stop of its queue has ended.
func (w *watched) retry(ctx context.Context, stopped map[string]time.Time) (next time.Time, err error) {
	w.mu.Lock()
	queues := maps.Clone(w.retries)
	w.mu.Unlock()
	left, err := w.Effects(ctx, slices.Collect(maps.Keys(queues))) // others were cancelled while they waited
	for _, e := range left {
		at := e.DueAt
		if at.IsZero() {
			continue
		}
		if until := stopped[queues[e.ID]]; until.After(at) {
			at = until
		}
		if next.IsZero() || at.Before(next) {
			next = at
		}
	}
	return next, err
}

// isPerforming reports whether an attempt at the effect runs, or waits for the test.
func (w *watched) isPerforming(id string) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	_, ok := w.performing[id]
	return ok
}

// wait adds n to the number of attempts that wait for the test.
func (w *watched) wait(n int) {
	w.mu.Lock()
	w.waiting += n
	w.mu.Unlock()
}

// runningDuring calls read and returns how many effects were running meanwhile. The database's counts that read sees can miss an effect that
// is claimed or ends at that moment, and the message that reports its end.
func (w *watched) runningDuring(read func()) int {
	before, claimsBefore := w.busy()
	read()
	after, claimsAfter := w.busy()
	if claimsAfter != claimsBefore {
		return max(before, after, 1)
	}
	return max(before, after)
}

// busy returns the number of running effects, without those that wait for the test, and a counter that increases with every claim.
func (w *watched) busy() (performing, claims int) {
	w.mu.Lock()
	defer w.mu.Unlock()
	return len(w.performing) - w.waiting + w.claiming, w.claims
}
