package mailbox

import (
	"fmt"
	"slices"

	"github.com/lockstep-go/lockstep/internal/store"
)

// Needs lists the rows that the items of a flush need, except for its scans.
type Needs struct {
	Instances  []string         // to be locked
	Actors     []store.Key      // to be locked; those of Messages
	Heads      []string         // instances whose first message will be read
	Next       []Place          // messages behind those that end; they may not exist
	Messages   []*store.Enqueue // whose ids and keys may be stored already
	Broadcasts []string         // instances whose undelivered broadcast will be read
	Effects    []string         // to be locked after the instances
}

// NeedsOf returns what has to be locked and read before Apply.
func NeedsOf(f *store.Flush) *Needs {
	n := &Needs{Messages: f.Messages()}
	for _, c := range f.Commits {
		n.Instances, n.Next = append(n.Instances, c.Fence.Instance), append(n.Next, Place{c.Fence.Instance, c.Sequence + 1})
		if c.Broadcast != nil {
			n.Broadcasts = append(n.Broadcasts, c.Fence.Instance)
		}
	}
	for _, x := range f.Failures {
		n.Instances, n.Heads = append(n.Instances, x.Fence.Instance), append(n.Heads, x.Fence.Instance)
		if x.Final {
			n.Next = append(n.Next, Place{x.Fence.Instance, x.Sequence + 1})
		}
	}
	for _, x := range f.Releases {
		n.Instances, n.Heads = append(n.Instances, x.Fence.Instance), append(n.Heads, x.Fence.Instance)
	}
	for _, x := range f.Renewals {
		n.Instances = append(n.Instances, x.Fence.Instance)
	}
	for _, o := range f.EndedEffects() {
		n.Effects = append(n.Effects, o.ID)
		if o.Message != nil && !o.Again {
			n.Instances = append(n.Instances, o.Instance)
		}
	}
	for _, e := range f.Enqueues {
		n.Actors = append(n.Actors, addressOf(e))
	}
	n.Actors = slices.Compact(n.Actors)
	return n
}

// Apply applies all items of a flush except its scans, in the order that store.Flush documents.
func (b *Batch) Apply(f *store.Flush) error {
	for _, c := range f.Commits {
		if err := b.Commit(c); err != nil {
			return fmt.Errorf("commit message %s: %w", c.Message, err)
		}
	}
	for _, x := range f.Failures {
		if err := b.Fail(x); err != nil {
			return fmt.Errorf("record failure of message %s: %w", x.Message, err)
		}
	}
	for _, x := range f.Releases {
		if err := b.Release(x); err != nil {
			return fmt.Errorf("release instance %s: %w", x.Fence.Instance, err)
		}
	}
	for _, x := range f.Renewals {
		b.Renew(x)
	}
	for _, o := range f.Effects {
		if err := b.FinishEffect(o); err != nil {
			return fmt.Errorf("finish effect %s: %w", o.ID, err)
		}
	}
	for _, e := range f.Enqueues {
		if err := b.Enqueue(e); err != nil {
			return fmt.Errorf("enqueue message %s: %w", e.Message.ID, err)
		}
	}
	return nil
}

// item is one item of a flush, as a flush of its own. Scans and deliveries have no outcome.
type item struct {
	store.Flush
	outcome *store.Outcome
	err     *error
}

func itemsOf(f *store.Flush) (list []item) {
	if len(f.Delivered) > 0 {
		list = append(list, item{store.Flush{Delivered: f.Delivered}, nil, nil})
	}
	for _, c := range f.Commits {
		list = append(list, item{store.Flush{Commits: []*store.Commit{c}}, &c.Outcome, &c.Err})
	}
	for _, x := range f.Failures {
		list = append(list, item{store.Flush{Failures: []*store.Failure{x}}, &x.Outcome, &x.Err})
	}
	for _, x := range f.Releases {
		list = append(list, item{store.Flush{Releases: []*store.Release{x}}, &x.Outcome, nil})
	}
	for _, x := range f.Renewals {
		list = append(list, item{store.Flush{Renewals: []*store.Renewal{x}}, &x.Outcome, nil})
	}
	for _, o := range f.Effects {
		list = append(list, item{store.Flush{Effects: []*store.EffectOutcome{o}}, &o.Outcome, &o.Err})
	}
	for _, e := range f.Enqueues {
		list = append(list, item{store.Flush{Enqueues: []*store.Enqueue{e}}, &e.Outcome, &e.Err})
	}
	for _, s := range f.Scans {
		list = append(list, item{store.Flush{Scans: []*store.Scan{s}}, nil, nil})
	}
	return list
}

// InParts retries a flush that the database refused, halving it until the refused items are isolated. write writes a part within
// the transaction, or undoes it. refused reports whether the content of a part caused an error.
func InParts(f *store.Flush, write func(part *store.Flush) error, refused func(error) bool) error {
	return halve(itemsOf(f), write, refused)
}

func halve(items []item, write func(part *store.Flush) error, refused func(error) bool) error {
	part := &store.Flush{}
	for i := range items {
		x := &items[i].Flush
		part.Delivered = append(part.Delivered, x.Delivered...)
		part.Commits = append(part.Commits, x.Commits...)
		part.Failures = append(part.Failures, x.Failures...)
		part.Releases = append(part.Releases, x.Releases...)
		part.Renewals = append(part.Renewals, x.Renewals...)
		part.Effects = append(part.Effects, x.Effects...)
		part.Enqueues = append(part.Enqueues, x.Enqueues...)
		part.Scans = append(part.Scans, x.Scans...)
	}
	err := write(part)
	if err == nil || !refused(err) {
		return err
	}
	if len(items) > 1 {
		if err := halve(items[:len(items)/2], write, refused); err != nil {
			return err
		}
		return halve(items[len(items)/2:], write, refused)
	}
	if items[0].err == nil {
		return err
	}
	*items[0].outcome, *items[0].err = store.Refused, err
	return nil
}

// RowByRow processes rows of which the database refused at least one. part processes one row within the transaction, or undoes it.
// refused reports whether an error is about the content of a row, which delay then postpones.
func RowByRow[R any](rows []R, part func(R) error, refused func(error) bool, delay func(R, error) error) error {
	for _, row := range rows {
		err := part(row)
		if refused(err) {
			err = delay(row, err)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// FoundEarlier reports whether a flush answers an enqueue with what an earlier transaction has stored (store.Standby).
func FoundEarlier(f *store.Flush) bool {
	return slices.ContainsFunc(f.Enqueues, func(e *store.Enqueue) bool { return e.Outcome == store.Duplicate || e.Outcome == store.Conflict })
}

// AllBusy reports whether other transactions have locked everything that a flush is about.
func AllBusy(f *store.Flush) bool { return len(f.Scans)+len(f.Delivered) == 0 && All(f, store.Busy) }

// All reports whether every item that has an outcome has this one.
func All(f *store.Flush, o store.Outcome) bool {
	for _, c := range f.Commits {
		if c.Outcome != o {
			return false
		}
	}
	for _, x := range f.Failures {
		if x.Outcome != o {
			return false
		}
	}
	for _, x := range f.Releases {
		if x.Outcome != o {
			return false
		}
	}
	for _, x := range f.Renewals {
		if x.Outcome != o {
			return false
		}
	}
	for _, x := range f.Effects {
		if x.Outcome != o {
			return false
		}
	}
	for _, e := range f.Enqueues {
		if e.Outcome != o {
			return false
		}
	}
	return true
}

// SetAll gives every item that has an outcome this one.
func SetAll(f *store.Flush, o store.Outcome) {
	for _, x := range itemsOf(f) {
		if x.outcome != nil {
			*x.outcome = o
		}
	}
}
