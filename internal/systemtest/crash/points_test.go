//go:build unix

package crash

import (
	"context"
	"fmt"
	"os"
	"slices"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
)

// pointNames are the named points of the transaction map: before a transaction, after it, and between two related transactions.
// Random kills cover the moments inside a transaction. Releases have no point, because a worker seldom releases a turn that it did
// not begin.
var pointNames = []string{
	"before a flush", "after a flush",
	"before an enqueue", "after an enqueue",
	"before a claim", "after a claim",
	"in a turn", inAction,
	"before a commit", "after a commit",
	"before a failure", "after a failure",
	"before a renewal", "after a renewal",
	"before delivery", "after delivery",
	"before firing reminders", "after firing reminders",
	"after claiming effects", "after claiming from a queue", "between an effect and its record", "after recording effects",
	"before recovery", "after recovery",
	"after taking broadcasts",
}

// points is a store that kills or stops its worker when it reaches a point for the n-th time. It also writes the results of
// flushes to the history.
type points struct {
	store.Store
	history *history
	point   string
	left    atomic.Int64
	stop    bool
}

// reach kills or stops this process if its fault is due at this point. It prints the point first.
func (p *points) reach(point string) {
	if point != p.point || p.left.Add(-1) != 0 {
		return
	}
	if p.stop {
		fmt.Println(stopping + point)
		_ = syscall.Kill(os.Getpid(), syscall.SIGSTOP)
		return
	}
	fmt.Println(dying + point)
	_ = syscall.Kill(os.Getpid(), syscall.SIGKILL)
	select {}
}

// around reaches the points before or after a flush.
func (p *points) around(when string, f *store.Flush) {
	p.reach(when + " a flush")
	for _, part := range []struct {
		name string
		n    int
	}{
		{" an enqueue", len(f.Enqueues)}, {" a claim", len(f.Scans)}, {" a commit", len(f.Commits)},
		{" a failure", len(f.Failures)}, {" a renewal", len(f.Renewals)},
	} {
		if part.n > 0 {
			p.reach(when + part.name)
		}
	}
}

func (p *points) Flush(ctx context.Context, f *store.Flush) error {
	p.around("before", f)
	if len(f.Effects) > 0 {
		p.reach("between an effect and its record")
	}
	err := p.Store.Flush(ctx, f)
	if err == nil {
		if err := p.history.write(flushRecords(f)...); err != nil {
			panic(err)
		}
	}
	p.around("after", f)
	if len(f.Effects) > 0 {
		p.reach("after recording effects")
	}
	if slices.ContainsFunc(f.Commits, func(c *store.Commit) bool { return len(c.Effects) > 0 && c.Effects[0].Owner != "" }) {
		p.reach("after claiming effects")
	}
	return err
}

// flushRecords returns the history records for the claims, commits and failures of a flush.
func flushRecords(f *store.Flush) (all []record) {
	line := func(kind string, fence store.Fence, sequence int64) {
		all = append(all, record{Kind: kind, Instance: fence.Instance, Sequence: sequence, Generation: fence.Generation})
	}
	next := func(t *store.Turn) {
		if t != nil {
			line(claimLine, t.Fence, t.Sequence)
		}
	}
	for _, c := range f.Commits {
		if c.Outcome == store.Done {
			line(commitLine, c.Fence, c.Sequence)
			next(c.NextTurn)
		}
	}
	for _, x := range f.Failures {
		if x.Outcome == store.Done {
			line(failureLine, x.Fence, x.Sequence)
			next(x.NextTurn)
		}
	}
	for _, e := range f.Messages() {
		if e.Claimed != nil {
			next(&e.Claimed.Turn)
		}
	}
	for _, s := range f.Scans {
		for _, a := range s.Claimed {
			next(&a.Turn)
		}
	}
	return all
}

func (p *points) Deliver(ctx context.Context, limit, mailboxCap int, backoff time.Duration) ([]store.Message, error) {
	p.reach("before delivery")
	moved, err := p.Store.Deliver(ctx, limit, mailboxCap, backoff)
	if len(moved) > 0 {
		p.reach("after delivery")
	}
	return moved, err
}

func (p *points) FireReminders(ctx context.Context, limit, mailboxCap, maxAttempts int, backoff time.Duration) ([]store.Message, error) {
	p.reach("before firing reminders")
	fired, err := p.Store.FireReminders(ctx, limit, mailboxCap, maxAttempts, backoff)
	if len(fired) > 0 {
		p.reach("after firing reminders")
	}
	return fired, err
}

func (p *points) ClaimEffects(ctx context.Context, owner string, slots map[string]int, lease time.Duration) ([]store.Effect, error) {
	claimed, err := p.Store.ClaimEffects(ctx, owner, slots, lease)
	if len(claimed) > 0 {
		p.reach("after claiming effects")
	}
	return claimed, err
}

func (p *points) ClaimQueue(ctx context.Context, q *store.QueueClaim) error {
	err := p.Store.ClaimQueue(ctx, q)
	if len(q.Claimed) > 0 {
		p.reach("after claiming from a queue")
	}
	return err
}

func (p *points) Recover(ctx context.Context, self string, stale, retain time.Duration) (store.Recovered, error) {
	p.reach("before recovery")
	got, err := p.Store.Recover(ctx, self, stale, retain)
	p.reach("after recovery")
	return got, err
}

func (p *points) TakeBroadcasts(ctx context.Context, owner string, age time.Duration, limit int) ([]store.Broadcast, error) {
	taken, err := p.Store.TakeBroadcasts(ctx, owner, age, limit)
	p.reach("after taking broadcasts")
	return taken, err
}
