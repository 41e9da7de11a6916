package mailbox

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
)

// busyRetry is how long an outbox waits before it retries a mailbox that another transaction has locked.
const busyRetry = 20 * time.Millisecond

// stage adds the effects, sends, reminders and broadcast of a turn to the changes.
func (b *Batch) stage(c *store.Commit, i *Instance) error {
	for n := range c.Effects {
		b.changes.Effects = append(b.changes.Effects, newEffect(&c.Effects[n], c, b.Now))
	}
	b.changes.EffectsDropped = append(b.changes.EffectsDropped, c.DroppedEffects...)
	for _, id := range c.DroppedEffects {
		b.withdraw(id)
	}
	for n := range c.Sends {
		s := &c.Sends[n]
		b.changes.Sends = append(b.changes.Sends, NewSend{
			Send: s, Instance: i.ID, MessageID: c.Message, Available: max(Micros(s.When.From(Time(b.Now))), b.Now),
		})
	}
	for n := range c.Reminders {
		b.remind(i, &c.Reminders[n])
	}
	if c.Broadcast == nil {
		return nil
	}
	return b.stageBroadcast(c, i)
}

// answerCaller reports the end of a message that has no result to the run that waits for it, if there is one (F14).
func (b *Batch) answerCaller(m *Message, end error) error {
	if m.Caller == nil {
		return nil
	}
	answer, err := store.Answer(&m.Message, m.Caller, nil, end)
	if err != nil {
		return err
	}
	if answer.ID, err = NewID(); err != nil {
		return err
	}
	b.changes.Sends = append(b.changes.Sends, NewSend{Send: &answer, Instance: m.Instance, MessageID: m.ID, Available: b.Now})
	return nil
}

// Destroyed answers the runs that wait for messages of an actor that is destroyed, or for the run that one of them has started (F24).
func (b *Batch) Destroyed(waited []*Message) error {
	for _, m := range waited {
		if err := b.answerCaller(m, actors.ErrActorDestroyed); err != nil {
			return err
		}
	}
	return nil
}

func newEffect(e *store.Effect, c *store.Commit, now int64) NewEffect {
	if e.Queue == "" {
		e.Queue = e.Name
	}
	n := NewEffect{Effect: e, Instance: c.Fence.Instance, MessageID: c.Message, Due: now}
	if e.Owner != "" {
		n.Due, n.Attempts = now+e.Lease.Microseconds(), 1
	} else if !e.WaitingSince.IsZero() {
		n.Due = min(now, Micros(e.WaitingSince))
	}
	return n
}

func (b *Batch) remind(i *Instance, r *store.Reminder) {
	name := ReminderName{i.ID, r.Operation, r.Key}
	if b.changes.Reminders == nil {
		b.changes.Reminders = map[ReminderName]*NewReminder{}
	}
	if r.Cancel {
		b.changes.Reminders[name] = nil
		return
	}
	b.changes.Reminders[name] = &NewReminder{
		Arguments: r.Arguments, Interval: r.Interval.Microseconds(), Calendar: r.When.Calendar(), CatchUp: string(cmp.Or(r.CatchUp, actors.Latest)),
		At: r.When.From(Time(b.Now)).UnixMicro(), Type: i.Actor.Type,
	}
}

// stageBroadcast adds the broadcast of a commit to the changes, claimed by the committing process. It absorbs the actor's
// undelivered broadcast.
func (b *Batch) stageBroadcast(c *store.Commit, i *Instance) error {
	n := c.Broadcast
	restore(b, n)
	n.Instance, n.Revision, n.Previous, n.Message = i.ID, c.Sequence, i.Broadcast, c.Message
	i.Broadcast, i.BroadcastMessage, i.Committed = c.Sequence, c.Message, true
	if older := b.pending[i.ID]; older != nil {
		store.AbsorbBroadcast(n, older)
	}
	b.pending[i.ID] = n
	names, shared, err := store.EncodeBroadcast(n)
	if err != nil {
		return err
	}
	if b.changes.Broadcasts == nil {
		b.changes.Broadcasts = map[string]*NewBroadcast{}
	}
	b.changes.Broadcasts[i.ID] = &NewBroadcast{Broadcast: n, Owner: c.Fence.Owner, NamesText: names, SharedText: shared}
	return nil
}

// Effect is a locked, pending row of effects.
type Effect struct {
	Instance  string
	Owner     string
	Attempt   int
	Busy      bool // another transaction has locked it
	Withdrawn bool // see store.Effect.Withdrawn
}

// AddEffect adds an effect whose attempt ends.
func (b *Batch) AddEffect(id string, e Effect) { b.effects[id] = e }

// withdraw leaves an effect no further attempt.
func (b *Batch) withdraw(id string) {
	b.changes.EffectsWithdrawn = append(b.changes.EffectsWithdrawn, id)
	if e, ok := b.effects[id]; ok {
		e.Withdrawn = true
		b.effects[id] = e
	}
}

// FinishEffect ends an attempt at an effect, if it is still the current one, and enqueues the message that reports the outcome. If the attempt
// continues, it only enqueues the message.
func (b *Batch) FinishEffect(o *store.EffectOutcome) error {
	o.Outcome, o.Err = store.Missing, nil
	if o.Message != nil {
		clearAnswer(o.Message)
	}
	x, ok := b.effects[o.ID]
	if ok && x.Busy {
		o.Outcome = store.Busy
		return nil
	}
	if !ok || x.Owner != o.Owner || x.Owner != "" && x.Attempt != o.Attempt {
		return nil
	}
	if x.Withdrawn && (o.Again && o.Retry > 0 || o.Continues) {
		o.Outcome = store.Withdrawn
		return nil
	}
	if o.Message != nil && !o.Again {
		i := b.instances[x.Instance]
		if i == nil { // another transaction has locked the actor
			o.Outcome = store.Busy
			return nil
		}
		m := &o.Message.Message
		m.Type, m.ActorID, m.Origin = i.Actor.Type, i.Actor.ID, store.FromEffect
		if err := b.Enqueue(o.Message); err != nil {
			return err
		}
	}
	if o.Outcome = store.Done; o.Continues {
		return nil
	}
	delete(b.effects, o.ID)
	switch {
	case o.Again:
		b.changes.EffectsAgain = append(b.changes.EffectsAgain, o)
	case o.Success, o.Rejected:
		b.changes.EffectsDone = append(b.changes.EffectsDone, o.ID)
	case x.Withdrawn && o.Message == nil: // a job that was replaced or cancelled is not kept for a retry
		b.changes.EffectsDone = append(b.changes.EffectsDone, o.ID)
	default:
		b.changes.EffectsFailed = append(b.changes.EffectsFailed, o)
	}
	return nil
}

// Staged is a message from one actor to another that is due. Its row is locked.
type Staged struct {
	Position  int64
	Source    string // instance that sent it
	Available int64
	Tries     int           // failed ones
	Message   store.Message // with the type and id of the target

	Before int64 // position of the message before it from the same source to the same target, or 0
	Parked bool  // the message behind it waits for it
}

// Pair is a source and a target. Messages between them stay in order.
type Pair struct {
	Source string
	Target store.Key
}

func (x *Staged) pair() Pair {
	return Pair{x.Source, store.Key{Type: x.Message.Type, ID: x.Message.ActorID}}
}

// Delivery is one pass over staged messages.
type Delivery struct {
	Cap     int           // of the mailboxes
	Backoff time.Duration // after the first failed try

	Moved   []store.Message
	Gone    []*Staged // rows that are to be deleted
	Delayed []Delay   // rows that are to wait
	Refused store.RefusedRows
}

// Delay is until when a staged message waits.
type Delay struct {
	Position int64
	Due      int64
	Tries    int
}

// Deliver moves staged messages into the mailboxes of their targets. A target that takes no message now is tried again later. The
// messages behind one that waits are parked: they are not due until it is delivered. Only a transaction that has locked the target
// delivers or parks, so that none is parked behind a message that is gone.
func (b *Batch) Deliver(due []*Staged, d *Delivery) error {
	restore(b, d)
	slices.SortFunc(due, func(x, y *Staged) int { return cmp.Compare(x.Position, y.Position) })
	for _, x := range due {
		switch {
		case b.busyActors[x.pair().Target]:
			d.delay(x, b.Now+busyRetry.Microseconds(), 0)
		case x.Before != 0 && !slices.ContainsFunc(d.Gone, func(y *Staged) bool { return y.Position == x.Before }):
			d.delay(x, Never, 0)
		default:
			if err := b.deliver(x, d); err != nil {
				return fmt.Errorf("send %s: %w", x.Message.ID, err)
			}
		}
	}
	return nil
}

func (d *Delivery) delay(x *Staged, until int64, failed int) {
	d.Delayed = append(d.Delayed, Delay{x.Position, until, x.Tries + failed})
}

// deliver moves one message, or delays it.
func (b *Batch) deliver(x *Staged, d *Delivery) error {
	e := store.Enqueue{Message: x.Message, Cap: d.Cap}
	if untyped.IsInternal(x.Message.Operation) {
		if i := b.actors[x.pair().Target]; i == nil || i.Next == 1 { // the actor was destroyed
			d.Gone = append(d.Gone, x)
			return nil
		}
		e.Cap = 0
	}
	if x.Available > b.Now {
		e.When = actors.At(Time(x.Available))
	}
	if err := b.Enqueue(&e); err != nil {
		return err
	}
	switch e.Outcome {
	case store.Full:
		d.delay(x, b.Now+store.RetryAfter(d.Backoff, x.Tries).Microseconds(), 1)
		return nil
	case store.Conflict:
		m := x.Message
		m.Instance, m.Origin = b.actors[x.pair().Target].ID, store.FromActor
		m.EnqueuedAt, m.AvailableAt = Time(b.Now), Time(x.Available)
		what := "another " + e.Differs
		if e.Differs == "arguments" {
			what = "other arguments"
		}
		text := "the idempotency key was used with " + what + " by message " + e.Message.ID
		b.changes.Dead = append(b.changes.Dead, Dead{store.DeadLetter{
			ID: m.ID, Message: m, ErrorKind: "idempotency conflict", ErrorText: text, FailedAt: Time(b.Now),
		}, ""})
	case store.Done, store.Joined:
		e.Message.Queued = !e.Head
		d.Moved = append(d.Moved, e.Message)
	}
	d.Gone = append(d.Gone, x)
	return nil
}

// Refuse delays a message that the database refused to move.
func (d *Delivery) Refuse(x *Staged, now int64, err error) {
	wait := store.RetryAfter(d.Backoff, x.Tries)
	d.delay(x, now+wait.Microseconds(), 1)
	d.Refused = append(d.Refused, &store.RefusedRow{Row: "send " + x.Message.ID, In: wait, Err: err})
}

// Wake returns how many parked messages of each pair are due now. These are twice as many as were moved: a backlog needs few passes,
// and a target with room for one message does not cause a pass over all that wait for it.
func (d *Delivery) Wake() map[Pair]int {
	moved, wake := map[Pair]int{}, map[Pair]int{}
	for _, x := range d.Gone {
		moved[x.pair()]++
		if x.Parked {
			wake[x.pair()] = 2 * moved[x.pair()]
		}
	}
	return wake
}

// Occurrence is a reminder that is due. Its row is locked.
type Occurrence struct {
	ReminderName
	Arguments []byte
	Interval  int64  // of actors.Every, or 0
	Calendar  string // of actors.Daily or actors.Cron, or ""
	CatchUp   string
	Next      int64 // the next occurrence
	Due       int64 // when it is tried
	Tries     int   // failed ones

	Done    bool // there is no further occurrence
	Changed bool
}

// Firing is one pass over the reminders.
type Firing struct {
	Limit    int           // of messages
	Cap      int           // of the mailboxes
	Attempts int           // of each message
	Backoff  time.Duration // after the first failed try

	Fired   []store.Message
	Refused store.RefusedRows
}

// Fire enqueues the due occurrences of reminders. Each round takes one of each reminder, so that one with thousands to catch up with
// delays no other.
func (b *Batch) Fire(due []*Occurrence, f *Firing) error {
	restore(b, f)
	for _, o := range due {
		restore(b, o)
	}
	for more := true; more; {
		more = false
		for _, o := range due {
			if o.Done || o.Due > b.Now || len(f.Fired) >= f.Limit {
				continue
			}
			fired, err := b.fire(o, f)
			if err != nil {
				return fmt.Errorf("reminder %s of instance %s: %w", o.Operation, o.Instance, err)
			}
			more = more || fired
		}
	}
	return nil
}

func (b *Batch) fire(o *Occurrence, f *Firing) (fired bool, err error) {
	o.Changed = true
	i := b.instances[o.Instance]
	if i == nil && b.busy[o.Instance] {
		o.Due = b.Now + busyRetry.Microseconds()
		return false, nil
	}
	if i == nil { // the actor was destroyed
		o.Done = true
		return false, nil
	}
	next, err := o.following(b.Now)
	if err != nil {
		f.postponeUnreadable(o, b.Now, err)
		return false, nil
	}
	id, err := NewID()
	if err != nil {
		return false, err
	}
	e := store.Enqueue{Cap: f.Cap, Message: store.Message{
		ID: id, Type: i.Actor.Type, ActorID: i.Actor.ID, Operation: o.Operation, Arguments: o.Arguments,
		Origin: store.FromReminder, MaxAttempts: f.Attempts,
	}}
	b.add(&e, i, b.Now)
	if e.Outcome == store.Full {
		o.delay(b.Now, f.Backoff)
		return false, nil
	}
	f.Fired = append(f.Fired, e.Message)
	o.Next, o.Due, o.Tries, o.Done = next, next, 0, next == Never
	return true, nil
}

// following returns the occurrence that follows the due one. If the reminder does not repeat, that is Never.
func (o *Occurrence) following(now int64) (int64, error) {
	at := o.Next
	if o.CatchUp == string(actors.Latest) {
		at = max(at, now)
	}
	switch {
	case o.Calendar != "":
		when, err := untyped.ParseCalendar(o.Calendar)
		return when.From(time.UnixMicro(at)).UnixMicro(), err
	case o.Interval != 0:
		return o.Next + ((at-o.Next)/o.Interval+1)*o.Interval, nil
	}
	return Never, nil
}

func (o *Occurrence) delay(now int64, backoff time.Duration) time.Duration {
	wait := store.RetryAfter(backoff, o.Tries)
	o.Due, o.Changed = now+wait.Microseconds(), true
	o.Tries++
	return wait
}

// Refuse delays a reminder that could not be fired, and reports it.
func (f *Firing) Refuse(o *Occurrence, now int64, err error) {
	row := "reminder " + o.Operation + " of instance " + o.Instance
	f.Refused = append(f.Refused, &store.RefusedRow{Row: row, In: o.delay(now, f.Backoff), Err: err})
}

// postponeUnreadable delays a reminder whose calendar this process cannot read, so that one that can read it fires it. A pass reports
// each reason once, because a missing time zone concerns many reminders.
func (f *Firing) postponeUnreadable(o *Occurrence, now int64, err error) {
	if slices.ContainsFunc(f.Refused, func(r *store.RefusedRow) bool { return r.Err.Error() == err.Error() }) {
		o.delay(now, f.Backoff)
		return
	}
	f.Refuse(o, now, err)
}
