package groupcommit

import (
	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
)

// Item is one thing to write. Exactly one of its pointers is set.
type Item struct {
	Commit  *store.Commit
	Failure *store.Failure
	Release *store.Release
	Renewal *store.Renewal
	Effect  *store.EffectOutcome
	Enqueue *store.Enqueue
	Scan    *store.Scan

	// Actor is set for a Commit, an Effect and an Enqueue. Items of one actor are in one flush at a time.
	Actor actors.Address

	// UnlessHeld drops a Release if this process holds its lease when the flush begins.
	UnlessHeld bool

	Receiver Receiver // required

	inFlush   bool // a flush has taken it, and its caller can no longer withdraw it
	withdrawn bool
	resent    bool // the answer to its first commit was lost
}

// Resent reports whether the answer to an earlier commit of the item was lost, so that it may be stored whatever happened later. Call it in
// Flushed, or after Withdraw has returned true.
func (i *Item) Resent() bool { return i.resent }

// Receiver continues the work of an item after its flush.
type Receiver interface {
	// Flushed is called once, with the error of the flush. The result of the item is in its Outcome. Flushed runs on a goroutine of the
	// group commit, so it must not block, and must not call application code. It may submit other items.
	Flushed(err error)
}

// hasAction reports whether the item is a commit with a commit action, which must be alone in its transaction.
func (i *Item) hasAction() bool { return i.Commit != nil && i.Commit.Action != nil }

// staged returns the number of effects, sends and reminders that the item stores.
func (i *Item) staged() int {
	if i.Commit == nil {
		return 0
	}
	return len(i.Commit.Effects) + len(i.Commit.Sends) + len(i.Commit.Reminders)
}

// isSingleAction reports whether the items are one commit with a commit action.
func isSingleAction(items []*Item) bool { return len(items) == 1 && items[0].hasAction() }

// endsTurn reports whether the item is about a turn of this process. The others are written after those.
func (i *Item) endsTurn() bool { return i.Effect == nil && i.Enqueue == nil && i.Scan == nil }

// endsWork reports whether the item is the end of a turn or of an attempt at an effect.
func (i *Item) endsWork() bool { return i.Commit != nil || i.Effect != nil }

// outcome returns the item's outcome, or nil for a scan.
func (i *Item) outcome() *store.Outcome {
	switch {
	case i.Commit != nil:
		return &i.Commit.Outcome
	case i.Failure != nil:
		return &i.Failure.Outcome
	case i.Release != nil:
		return &i.Release.Outcome
	case i.Renewal != nil:
		return &i.Renewal.Outcome
	case i.Effect != nil:
		return &i.Effect.Outcome
	case i.Enqueue != nil:
		return &i.Enqueue.Outcome
	}
	return nil
}

func (i *Item) isBusy() bool {
	outcome := i.outcome()
	return outcome != nil && *outcome == store.Busy
}

// newFlush returns the items as the store writes them.
func (w *Writer) newFlush(items []*Item, delivered []deliveredBroadcast) *store.Flush {
	f := &store.Flush{}
	for _, d := range delivered {
		f.Delivered = append(f.Delivered, d.id)
	}
	for _, i := range items {
		switch {
		case i.Commit != nil:
			f.Commits = append(f.Commits, i.Commit)
		case i.Failure != nil:
			f.Failures = append(f.Failures, i.Failure)
		case i.Release != nil:
			if !i.UnlessHeld || !w.Actors.Holds(i.Release.Fence) {
				f.Releases = append(f.Releases, i.Release)
			}
		case i.Renewal != nil:
			f.Renewals = append(f.Renewals, i.Renewal)
		case i.Effect != nil:
			f.Effects = append(f.Effects, i.Effect)
		case i.Enqueue != nil:
			f.Enqueues = append(f.Enqueues, i.Enqueue)
		case i.Scan != nil:
			f.Scans = append(f.Scans, i.Scan)
		}
	}
	return f
}
