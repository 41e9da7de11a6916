package mailbox

import (
	"bytes"
	"fmt"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/jobactor"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
)

// held returns the instance whose lease a fence holds, or why there is none.
func (b *Batch) held(f *store.Fence) (*Instance, store.Outcome) {
	i := b.instances[f.Instance]
	switch {
	case i == nil && b.busy[f.Instance]:
		return nil, store.Busy
	case i == nil || i.Owner == "" || i.Owner != f.Owner || i.Token != f.Token || i.Generation != f.Generation || i.LeaseUntil <= b.Now:
		return nil, store.Fenced
	}
	return i, store.Done
}

// running is like held, but also requires that the message is the claimed one.
func (b *Batch) running(f *store.Fence, message string, sequence int64) (*Instance, store.Outcome) {
	i, o := b.held(f)
	if i != nil && (i.HeadID != message || i.Head != sequence) {
		return nil, store.Fenced
	}
	return i, o
}

// Holds returns Done if a commit is still possible: its lease holds, and its message is the claimed one.
func (b *Batch) Holds(c *store.Commit) store.Outcome {
	_, o := b.running(&c.Fence, c.Message, c.Sequence)
	return o
}

// Commit ends a turn with a result or a rejection.
func (b *Batch) Commit(c *store.Commit) error {
	c.NextTurn, c.NextDue, c.Err = nil, time.Time{}, nil
	i, o := b.running(&c.Fence, c.Message, c.Sequence)
	if c.Outcome = o; i == nil {
		return nil
	}
	if c.State != nil {
		i.Revision, i.Message, i.Version = c.Sequence, c.Message, int64(c.Version)
		i.State, i.HasState, i.StateDirty = c.State, true, true
		i.Committed = true
	}
	if c.Journal != nil {
		b.addToJournal(i, c.Journal)
	}
	if err := b.stage(c, i); err != nil {
		return err
	}
	for _, o := range c.CancelledEffects {
		if err := b.FinishEffect(o); err != nil {
			return err
		}
		if o.Outcome != store.Done {
			b.withdraw(o.ID)
		}
	}
	m := b.change(c.Message)
	m.Status, m.Result, m.Rejection = c.Status, c.Result, c.Rejection
	m.Attempts++
	if c.Run != nil {
		b.continueRun(c, i, m)
	}
	b.endHead(i, m)
	var err error
	c.NextTurn, c.NextDue, err = b.next(i, c.ClaimNext)
	return err
}

// addToJournal records how the instance got its new revision, and deletes what exceeds the limit.
func (b *Batch) addToJournal(i *Instance, j *store.JournalChange) {
	b.changes.Journal = append(b.changes.Journal, JournalRow{Place{i.ID, i.Revision}, b.Now + j.Age.Microseconds(), j.Entry})
	if j.Replaces > 0 {
		b.changes.JournalReplaced = append(b.changes.JournalReplaced, Place{i.ID, j.Replaces})
	}
	if last := i.Revision - int64(j.Revisions); last > 0 {
		b.changes.JournalTrim = append(b.changes.JournalTrim, Place{i.ID, last})
	}
}

// continueRun adds the turn to the history of the actor's run.
func (b *Batch) continueRun(c *store.Commit, i *Instance, m *MessageChange) {
	if m.History = c.Run.Entry; !c.Run.Part {
		m.Before = i.History
	}
	i.History, i.Committed = c.Message, true
	last := ""
	if c.Run.Status != "" {
		i.History, last = "", c.Message
	}
	if c.Run.Started || c.Run.Part || c.Run.Status != "" {
		b.changes.Runs = append(b.changes.Runs, RunRow{c.Run, i.ID, i.Actor, c.Sequence, last})
	}
}

// Terminate ends the unfinished run of an actor without its code (F24). start is the message that has started it. A turn that is running cannot commit any
// more. The generation changes, so that processes that remember the instance read it again.
func (b *Batch) Terminate(i *Instance, start *Message) error {
	if i.Owner != "" {
		if err := b.releaseHead(i, false); err != nil {
			return err
		}
	}
	m, err := b.blocker(i)
	if err != nil {
		return err
	}
	if m != nil { // the run has used its attempts
		b.change(m.ID).Attempts -= m.Attempts
		m.Attempts = 0
		b.makeDue(i, m)
	}
	i.Generation++
	b.changes.Runs = append(b.changes.Runs, RunRow{&store.RunChange{Status: actors.RunTerminated}, i.ID, i.Actor, 0, i.History})
	i.History, i.Committed = "", true
	b.markChanged(i)
	return b.answerCaller(start, actors.ErrTerminated)
}

// RetryRun makes the head due now, if it blocks the actor's run or is a job for later. i is nil if the actor does not exist.
func (b *Batch) RetryRun(i *Instance) (store.Outcome, error) {
	find := b.blocker
	if i != nil && jobactor.IsType(i.Actor.Type) {
		find = b.delayedHead
	}
	m, err := find(i)
	if m == nil {
		return store.Missing, err
	}
	b.makeDue(i, m)
	return store.Done, nil
}

// blocker returns the head if it blocks the actor's run and waits for another attempt, or nil.
func (b *Batch) blocker(i *Instance) (*Message, error) {
	if i == nil || i.History == "" || !i.position().waiting() {
		return nil, nil
	}
	m, err := b.message(i, i.Head)
	if err != nil || !store.BlocksRun(m.Operation, m.Attempts, m.MaxAttempts) {
		return nil, err
	}
	return m, nil
}

// delayedHead returns the head if it is not due yet, or nil.
func (b *Batch) delayedHead(i *Instance) (*Message, error) {
	if !i.position().waiting() {
		return nil, nil
	}
	m, err := b.message(i, i.Head)
	if err != nil || m.AvailableFrom(b.Now) <= b.Now {
		return nil, err
	}
	return m, nil
}

// makeDue ends the backoff of the head m.
func (b *Batch) makeDue(i *Instance, m *Message) {
	m.AvailableAt, b.change(m.ID).AvailableAt = Time(b.Now), b.Now
	b.wait(i, m)
}

// Fail records a failed attempt: the message is tried again later, or becomes a dead letter.
func (b *Batch) Fail(f *store.Failure) error {
	f.NextTurn, f.NextDue, f.Err = nil, time.Time{}, nil
	i, o := b.running(&f.Fence, f.Message, f.Sequence)
	if f.Outcome = o; i == nil {
		return nil
	}
	m, err := b.message(i, i.Head)
	if err != nil {
		return err
	}
	c := b.change(m.ID)
	c.Attempts++
	if f.Final {
		if _, err := b.endAsDeadLetter(i, m, f.ErrorKind, f.ErrorText, f.Stack); err != nil {
			return err
		}
		f.NextTurn, f.NextDue, err = b.next(i, f.ClaimNext)
		return err
	}
	m.AvailableAt = Time(b.Now + max(f.Backoff, 0).Microseconds())
	c.AvailableAt, c.ErrorKind, c.ErrorText = Micros(m.AvailableAt), f.ErrorKind, f.ErrorText
	b.wait(i, m)
	if i.Paused == 0 {
		f.NextDue = m.AvailableAt
	}
	return nil
}

// Release gives a claimed message back to its mailbox.
func (b *Batch) Release(x *store.Release) error {
	i, o := b.held(&x.Fence)
	if x.Outcome = o; i == nil {
		return nil
	}
	return b.releaseHead(i, i.HeadID == x.Tried)
}

// Renew extends a lease.
func (b *Batch) Renew(x *store.Renewal) {
	x.Until = time.Time{}
	i, o := b.held(&x.Fence)
	if x.Outcome = o; i == nil {
		return
	}
	i.LeaseUntil = b.Now + x.Lease.Microseconds()
	x.Until = Time(i.LeaseUntil)
	b.markChanged(i)
}

// Enqueue puts a message into the mailbox of its actor, which it creates if it is missing.
func (b *Batch) Enqueue(e *store.Enqueue) error {
	clearAnswer(e)
	actor := addressOf(e)
	i := b.actors[actor]
	if i == nil && b.busyActors[actor] {
		e.Outcome = store.Busy
		return nil
	}
	if i == nil && e.IfExists {
		e.Outcome = store.Missing
		return nil
	}
	if i == nil {
		id, err := NewID()
		if err != nil {
			return err
		}
		i = b.AddInstance(&Instance{ID: id, Actor: actor, Head: 1, Next: 1, Created: true})
	}
	b.add(e, i, max(Micros(e.When.From(Time(b.Now))), b.Now))
	return nil
}

// clearAnswer removes what an earlier try of the transaction has filled in.
func clearAnswer(e *store.Enqueue) {
	e.Outcome, e.Head, e.Depth, e.Differs, e.Claimed, e.Err = "", false, 0, "", nil, nil
	m := &e.Message
	m.Instance, m.Sequence, m.Status, m.Attempts, m.EnqueuedAt, m.AvailableAt = "", 0, "", 0, time.Time{}, time.Time{}
}

func addressOf(e *store.Enqueue) store.Key {
	return store.Key{Type: e.Message.Type, ID: e.Message.ActorID}
}

// add puts a message into a mailbox: at most once for its id and its key, and within the cap.
func (b *Batch) add(e *store.Enqueue, i *Instance, available int64) {
	m := &e.Message
	if found := b.stored[m.ID]; found != nil {
		b.answer(e, found)
		return
	}
	if m.IdempotencyKey != "" {
		if found := b.keyed[messageKey{i.Actor, m.IdempotencyKey}]; found != nil {
			b.answer(e, found)
			return
		}
	}
	if b.joinResults(e, i) {
		return
	}
	depth := int(i.Next - i.Head)
	if e.Cap > 0 && depth >= e.Cap {
		e.Outcome, e.Depth = store.Full, depth
		return
	}
	m.Instance, m.Sequence, m.Status, m.Attempts = i.ID, i.Next, store.Live, 0
	m.EnqueuedAt, m.AvailableAt = Time(b.Now), Time(available)
	added := b.AddMessage(&Message{Message: *m, Previous: i.Tail})
	i.Next, i.Tail = i.Next+1, m.ID
	b.changes.Inserted = append(b.changes.Inserted, added)
	e.Outcome = store.Done
	switch {
	case depth > 0:
		b.markChanged(i)
	case e.Claim != nil && i.Paused == 0 && available <= b.Now:
		e.Claimed = b.claim(i, added, e.Claim, e.Claim.Token)
		if e.Cached != nil && *e.Cached == e.Claimed.Snapshot.Stamp && e.Claimed.Follows(e.CachedMark) {
			e.Claimed.Cached = true
		} else {
			b.giveState(i, e.Claimed)
		}
		m.Attempts = added.Attempts
	default:
		e.Head = i.Paused == 0
		b.wait(i, added)
	}
	i.newest = unwritten{added, e.Claimed}
}

// joinResults adds the result of a step to the message before it, if that has results too and is not written yet. It reports whether it did.
// With tracing, results stay apart, because each turn continues the span of one step.
func (b *Batch) joinResults(e *store.Enqueue, i *Instance) bool {
	last, m := i.newest.message, &e.Message
	if last == nil || !bytes.Equal(last.Meta, m.Meta) {
		return false
	}
	joined, ok := untyped.JoinResults(
		actors.Call{Operation: last.Operation, Arguments: last.Arguments}, actors.Call{Operation: m.Operation, Arguments: m.Arguments})
	if !ok {
		return false
	}
	last.Operation, last.Arguments = joined.Operation, joined.Arguments
	if claimed := i.newest.claimed; claimed != nil {
		claimed.Operation, claimed.Arguments = joined.Operation, joined.Arguments
	}
	e.Outcome, m.Instance, m.Sequence = store.Joined, last.Instance, last.Sequence
	return true
}

// answer sets the outcome of an enqueue whose id or key is already stored.
func (b *Batch) answer(e *store.Enqueue, found *Message) {
	switch asked := &e.Message; {
	case found.ID == asked.ID:
		e.Outcome = store.Duplicate
	case found.Operation != asked.Operation:
		e.Outcome, e.Differs = store.Conflict, "operation"
	case found.Fingerprint != asked.Fingerprint:
		e.Outcome, e.Differs = store.Conflict, "arguments"
	default:
		e.Outcome = store.Duplicate
	}
	restore(b, &e.Message)
	e.Message = found.Message
}

// Scan claims the head of a mailbox for a scan, if it can run and no process has claimed it. Heads without an attempt left become dead
// letters. Only a scan of one instance (Scan.Only) should meet an expired claim, which it releases first. Recovery finds all others.
func (b *Batch) Scan(s *store.Scan, i *Instance) error {
	if i.Owner != "" && i.LeaseUntil <= b.Now {
		var rec store.Recovered
		if err := b.ReleaseOwned(i, false, &rec); err != nil {
			return err
		}
		s.Dead = append(s.Dead, rec.Dead...)
	}
	if !i.position().waiting() || i.Paused != 0 {
		return nil
	}
	m, dead, err := b.skipExhausted(i)
	s.Dead = append(s.Dead, dead...)
	switch {
	case err != nil:
		return err
	case m == nil:
		b.empty(i)
	case b.canRun(i, m):
		a := b.claim(i, m, &s.Claim, fmt.Sprintf("%s-%d", s.Claim.Token, len(s.Claimed)))
		b.giveState(i, a)
		s.Claimed = append(s.Claimed, a)
	case len(dead) > 0 || s.Only == "": // its row in the table ready was due
		b.wait(i, m)
	}
	return nil
}

// Retry enqueues a dead letter as a new message at the end of its mailbox. The new one has no idempotency key: the old one keeps it.
func (b *Batch) Retry(d *store.DeadLetter, i *Instance, newID string, mailboxCap int) (store.Message, store.Outcome) {
	e := RetryOf(d, newID, mailboxCap)
	b.add(e, i, b.Now)
	return e.Message, e.Outcome
}

// RetryOf returns the enqueue of a dead letter that is retried.
func RetryOf(d *store.DeadLetter, newID string, mailboxCap int) *store.Enqueue {
	return &store.Enqueue{Cap: mailboxCap, Message: store.Message{
		ID: newID, Type: d.Message.Type, ActorID: d.Message.ActorID, Operation: d.Message.Operation,
		Arguments: d.Message.Arguments, Origin: store.FromOperator, MaxAttempts: d.Message.MaxAttempts, Meta: d.Message.Meta,
	}}
}
