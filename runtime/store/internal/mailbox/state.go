package mailbox

import (
	"errors"
	"math/rand/v2"
	"strconv"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/internal/usererror"
)

// markChanged adds the row of an instance to the changes.
func (b *Batch) markChanged(i *Instance) {
	if !i.changed {
		i.changed = true
		b.changes.Instances = append(b.changes.Instances, i)
	}
}

// endLease ends the lease, if there is one, and leaves its mark for the next claim.
func (i *Instance) endLease() {
	if i.Owner != "" {
		i.Owner, i.Token, i.LeaseUntil = "", "", -store.Fence{Token: i.Token}.Mark()
	}
}

// empty records that a mailbox has no live message.
func (b *Batch) empty(i *Instance) {
	i.endLease()
	i.HeadID = ""
	b.markChanged(i)
}

// wait makes the head m wait until it is due. The lease of its claim, if it had one, ends; the generation stays, so that it never
// repeats.
func (b *Batch) wait(i *Instance, m *Message) {
	i.endLease()
	i.HeadID = m.ID
	i.Due, i.Priority, i.requeue = max(m.AvailableFrom(b.Now), b.Now), m.Priority, true
	if i.Paused != 0 {
		i.Due = Never
	}
	b.markChanged(i)
}

// claim claims the head m under a new lease.
func (b *Batch) claim(i *Instance, m *Message, c *store.Claim, token string) *store.ClaimedActor {
	previous := max(-i.LeaseUntil, 0)
	i.Owner, i.Token, i.LeaseUntil = c.Owner, token, b.Now+c.Lease.Microseconds()
	i.Generation++
	return &store.ClaimedActor{Turn: b.start(i, m), History: i.History, Previous: previous, Snapshot: actors.Snapshot{
		Stamp: actors.Stamp{Instance: i.ID, Revision: i.Revision, Message: i.Message}, Broadcast: i.Broadcast,
	}}
}

// start makes m the claimed message under the lease that the instance has, and counts the attempt.
func (b *Batch) start(i *Instance, m *Message) store.Turn {
	i.HeadID = m.ID
	m.Attempts++
	b.markChanged(i)
	return store.Turn{
		Fence:   store.Fence{Instance: i.ID, Owner: i.Owner, Token: i.Token, Generation: i.Generation},
		Message: m.Message, ClaimedAt: Time(b.Now), LeaseUntil: Time(i.LeaseUntil),
	}
}

// giveState completes a claimed actor with the committed state and its version. If the batch does not have them, the driver reads them.
func (b *Batch) giveState(i *Instance, a *store.ClaimedActor) {
	switch {
	case i.HasState:
		a.Snapshot.Version, a.Snapshot.State = int(i.Version), i.State
	case i.Revision > 0:
		b.changes.StatesToRead = append(b.changes.StatesToRead, a)
	}
}

// endHead ends the head, whatever the reason: a result, a rejection, the last failed attempt or a lost owner. Every message of an
// actor that still exists ends here. The caller decides what becomes of the message behind it.
func (b *Batch) endHead(i *Instance, c *MessageChange) {
	c.FinishedAt = b.Now
	i.Head++
}

// next goes on after the head has ended. It claims the next message under the same lease if claim is set and the message can run.
// Otherwise the lease ends, and due is when the message can run.
func (b *Batch) next(i *Instance, claim bool) (t *store.Turn, due time.Time, err error) {
	m, err := b.message(i, i.Head)
	switch {
	case err != nil:
		return nil, due, err
	case m == nil:
		b.empty(i)
	case claim && b.canRun(i, m) && !exhausted(i, m):
		t = new(b.start(i, m))
	default:
		if i.Paused == 0 {
			due = m.AvailableAt
		}
		b.wait(i, m)
	}
	return t, due, nil
}

// canRun reports whether the head m can run now.
func (b *Batch) canRun(i *Instance, m *Message) bool {
	return i.Paused == 0 && m.AvailableFrom(b.Now) <= b.Now
}

// exhausted reports whether a message has no attempt left. While the actor has an unfinished run, only a final failure of its handler ends a
// message, because the code of the run may have used the attempts (F12).
func exhausted(i *Instance, m *Message) bool {
	return m.Attempts >= m.MaxAttempts && i.History == "" && !untyped.IsInternal(m.Operation)
}

const ownerLostText = "the process that ran it ended or lost its lease during the last attempt"

// skipExhausted makes dead letters of the head and of those behind it, as long as they have no attempt left. It returns the new head,
// or nil if none is left.
func (b *Batch) skipExhausted(i *Instance) (m *Message, dead []store.DeadLetter, err error) {
	for {
		m, err = b.message(i, i.Head)
		if err != nil || m == nil || !exhausted(i, m) {
			return m, dead, err
		}
		letter, err := b.endAsDeadLetter(i, m, store.OwnerLost, ownerLostText, "")
		if err != nil {
			return nil, dead, err
		}
		dead = append(dead, letter)
		b.markChanged(i)
	}
}

// endAsDeadLetter ends the head m as a dead letter.
func (b *Batch) endAsDeadLetter(i *Instance, m *Message, kind, text, stack string) (store.DeadLetter, error) {
	c := b.change(m.ID)
	c.Status, c.ErrorKind, c.ErrorText = store.Dead, kind, text
	b.endHead(i, c)
	m.Status, m.ErrorKind, m.FinishedAt = store.Dead, kind, Time(b.Now)
	d := store.DeadLetter{ID: m.ID, Message: m.Message, ErrorKind: usererror.CleanText(kind, store.MaxErrorKind), ErrorText: text, FailedAt: m.FinishedAt}
	b.changes.Dead = append(b.changes.Dead, Dead{d, stack})
	return d, b.answerCaller(m, errors.New(text))
}

// releaseHead ends the claim of a head that has not ended, so that it waits again. Its attempt counts only if it was tried.
func (b *Batch) releaseHead(i *Instance, tried bool) error {
	m, err := b.message(i, i.Head)
	if err != nil {
		return err
	}
	if tried {
		b.change(m.ID).Attempts++
	} else {
		m.Attempts--
	}
	b.wait(i, m)
	return nil
}

// ReleaseOwned ends the claim of a process that shuts down or is dead, if the instance is claimed. If the process is dead, the attempt
// counts, and the message may become a dead letter or block its run.
func (b *Batch) ReleaseOwned(i *Instance, shutdown bool, rec *store.Recovered) error {
	if i.Owner == "" {
		return nil
	}
	restore(b, rec)
	if err := b.releaseHead(i, !shutdown); err != nil {
		return err
	}
	rec.Messages++
	m, dead, err := b.skipExhausted(i)
	rec.Dead = append(rec.Dead, dead...)
	switch {
	case err != nil:
	case m == nil:
		b.empty(i)
	case len(dead) > 0:
		b.wait(i, m)
	case !shutdown && i.History != "" && m.Attempts >= m.MaxAttempts:
		b.block(i, m)
		rec.Blocked = append(rec.Blocked, m.Message)
	}
	return err
}

// block delays the head m of an actor with a run, whose process was lost in the last attempt. Its code may be what kills processes, so the delay
// doubles from a minute up to a day. It varies, because other runs were lost with the same process and must not meet this one again.
func (b *Batch) block(i *Instance, m *Message) {
	wait := min(time.Minute<<min(m.Attempts-m.MaxAttempts, 11), 24*time.Hour)
	m.AvailableAt, m.ErrorKind = Time(b.Now).Add(wait-rand.N(wait/4)), store.OwnerLost
	c := b.change(m.ID)
	c.AvailableAt, c.ErrorKind, c.ErrorText = Micros(m.AvailableAt), store.OwnerLost, ownerLostText
	b.wait(i, m)
}

// SetAside keeps an instance from being claimed for a growing time, because the database refuses to end its claim. The claim gets an owner
// that is no process, and its token counts the refusals.
func (b *Batch) SetAside(i *Instance, rec *store.Recovered, err error) {
	refusals, _ := strconv.Atoi(i.Token) // the token of a process is no number
	wait := store.RetryAfter(10*time.Second, refusals)
	i.Owner, i.Token, i.LeaseUntil = "-", strconv.Itoa(refusals+1), b.Now+wait.Microseconds()
	b.markChanged(i)
	rec.Refused = append(rec.Refused, &store.RefusedRow{Row: "claim of instance " + i.ID, In: wait, Err: err})
}

// Pause stops or resumes claims of an actor. It keeps the place of the actor in the queue.
func (b *Batch) Pause(i *Instance, paused bool) error {
	if paused == (i.Paused != 0) {
		return nil
	}
	i.Paused = 0
	if paused {
		i.Paused = b.Now
	}
	b.markChanged(i)
	if !i.position().waiting() {
		return nil
	}
	m, err := b.message(i, i.Head)
	if err != nil {
		return err
	}
	i.Due, i.Priority, i.requeue = Micros(m.AvailableAt), m.Priority, true
	if paused {
		i.Due = Never
	}
	return nil
}

// WaitsFor returns what a live message waits for, in the words of actors.AskTimeout, and counts its running attempt. head is the first
// live sequence of its mailbox, and claimed reports whether a process runs that message.
func WaitsFor(m *store.Message, head int64, paused, claimed bool, now int64) string {
	later := Micros(m.AvailableAt) > now
	switch {
	case claimed && m.Sequence == head:
		m.Attempts++
		return "running"
	case paused:
		return "paused"
	case m.Sequence > head:
		return "earlier_message"
	case later && m.Attempts > 0:
		return "retry"
	case later:
		return "not_yet_available"
	}
	return "ready"
}
