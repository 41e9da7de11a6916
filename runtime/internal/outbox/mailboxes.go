// Package outbox does what turns have staged in the database: it performs effects, and moves messages between actors and due reminders
// into mailboxes.
//
// A message whose target's mailbox is full is retried after a second, doubling to a minute. Later messages from the same sender to the same
// target are never due, until the transaction that delivers the first one makes them due. So any number of undeliverable messages costs nothing.
// Deliveries pause while their messages only queue up.
//
// Reminders enter the mailboxes in batches of 100. The next batch follows when the last one was claimed, or after a second. If thousands are due
// together, a call therefore waits behind one batch only.
//
// Jobs that fill a batch of messages or reminders take turns with the other types ([tasks.Rounds]), if the store is a [store.JobStore].
//
// If the database refuses one row of a batch, the rows are processed one by one. The refused row is reported and retried later.
package outbox

import (
	"context"
	"errors"
	"slices"
	"sync/atomic"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/internal/backoff"
	"github.com/lockstep-go/lockstep/runtime/internal/groupcommit"
	"github.com/lockstep-go/lockstep/runtime/internal/notify"
	"github.com/lockstep-go/lockstep/runtime/internal/tasks"
	"github.com/lockstep-go/lockstep/runtime/internal/telemetry"
)

const (
	sendBatch     = 200
	reminderBatch = 100
	// maxPauseFlushes limits a pause between deliveries to the time of so many flushes.
	maxPauseFlushes = 8
)

// Mailboxes fills mailboxes with messages between actors and with reminders. All fields are required.
type Mailboxes struct {
	Store    store.Store
	Tasks    *tasks.Scheduler
	Notify   *notify.Notifier
	Writer   *groupcommit.Writer
	Emit     *telemetry.Emitter
	Backoff  *backoff.Backoff // while a mailbox is full
	Limit    int              // unfinished messages of one actor
	Attempts int              // of a reminder's message

	waitingBatch atomic.Int64 // when the batch of reminders that waits to be claimed was enqueued, by the database's clock, or 0 if none waits
	nextBatch    time.Time    // when the next batch is enqueued in any case; used by fireReminders only

	sendRounds     tasks.Rounds // used by deliverSends only
	reminderRounds tasks.Rounds // used by fireReminders only
}

// DeliverSends moves messages between actors into mailboxes until ctx ends.
func (m *Mailboxes) DeliverSends(ctx context.Context) error {
	loop := m.Tasks.Loop(tasks.Sends)
	for loop.Next(ctx) {
		more, err := m.deliverSends(ctx)
		loop.Done(ctx, more, err)
	}
	return nil
}

func (m *Mailboxes) deliverSends(ctx context.Context) (more bool, err error) {
	leftOut := m.sendRounds.BeginBatch()
	delivered, err := m.deliverExcept(ctx, leftOut)
	m.sendRounds.EndBatch(typesOf(delivered), sendBatch)
	more = len(delivered) == sendBatch || len(leftOut) > 0
	m.Emit.MessagesDelivered(telemetry.SendDelivered, delivered)
	m.Notify.Delivered(delivered)
	if err = m.reportRefused(ctx, tasks.Sends, err); err == nil && !more {
		m.pauseIfQueued(ctx, delivered)
		m.Tasks.SetTimerToDue(ctx, tasks.Sends)
	}
	return more, err
}

// deliverExcept delivers one batch, and leaves out the targets of some types.
func (m *Mailboxes) deliverExcept(ctx context.Context, types []string) ([]store.Message, error) {
	if len(types) > 0 {
		return m.Store.DeliverExcept(ctx, types, sendBatch, m.Limit, m.Backoff.After(1))
	}
	return m.Store.Deliver(ctx, sendBatch, m.Limit, m.Backoff.After(1))
}

func typesOf(messages []store.Message) []string {
	types := make([]string, len(messages))
	for n := range messages {
		types[n] = messages[n].Type
	}
	return types
}

// pauseIfQueued pauses after a delivery whose messages wait behind others, or were joined with them. Of several, the first need not wait.
// The next messages can gather meanwhile. Otherwise a steady stream to one actor would put a transaction between any two flushes (W16).
func (m *Mailboxes) pauseIfQueued(ctx context.Context, delivered []store.Message) {
	if len(delivered) > 1 && !delivered[0].Queued {
		delivered = delivered[1:]
	}
	if len(delivered) > 0 && !slices.ContainsFunc(delivered, func(d store.Message) bool { return !d.Queued }) {
		tasks.Sleep(ctx, time.Duration(min(len(delivered), maxPauseFlushes))*m.Writer.FlushDuration())
	}
}

// FireReminders moves due reminders into mailboxes until ctx ends.
func (m *Mailboxes) FireReminders(ctx context.Context) error {
	loop := m.Tasks.Loop(tasks.Reminders)
	for loop.Next(ctx) {
		loop.Done(ctx, false, m.fireReminders(ctx))
	}
	return nil
}

// fireReminders enqueues a batch of due reminders if the last batch was claimed. So a call waits behind one batch, and not behind all
// reminders that are due together. Under load it may take long until a scan shows that, so there is a batch each second anyway.
func (m *Mailboxes) fireReminders(ctx context.Context) error {
	if wait := time.Until(m.nextBatch); wait > 0 && m.waitingBatch.Load() != 0 {
		m.Tasks.SetTimer(tasks.Messages, 0) // the scan that claims the last batch wakes this task
		m.Tasks.SetTimer(tasks.Reminders, wait)
		return nil
	}
	fired, err := m.fireExcept(ctx, m.reminderRounds.BeginBatch())
	m.reminderRounds.EndBatch(typesOf(fired), reminderBatch)
	if len(fired) > 0 {
		m.waitingBatch.Store(fired[len(fired)-1].AvailableAt.UnixMicro())
		m.nextBatch = time.Now().Add(time.Second)
	}
	m.Emit.MessagesDelivered(telemetry.ReminderFired, fired)
	m.Notify.Delivered(fired)
	if err = m.reportRefused(ctx, tasks.Reminders, err); err == nil {
		m.Tasks.SetTimerToDue(ctx, tasks.Reminders)
	}
	return err
}

// fireExcept enqueues one batch of reminders, and leaves out those of some types.
func (m *Mailboxes) fireExcept(ctx context.Context, types []string) ([]store.Message, error) {
	if len(types) > 0 {
		return m.Store.FireRemindersExcept(ctx, types, reminderBatch, m.Limit, m.Attempts, m.Backoff.After(1))
	}
	return m.Store.FireReminders(ctx, reminderBatch, m.Limit, m.Attempts, m.Backoff.After(1))
}

// Scanned wakes the reminders if a scan shows that their last batch was claimed: the scan found less than it could take, or claimed a
// message that became due after the batch. A scan that has left out jobs counts too, because no call waits behind those.
func (m *Mailboxes) Scanned(s *store.Scan) {
	batch := m.waitingBatch.Load()
	claimed := len(s.Claimed) < s.Limit || slices.ContainsFunc(s.Claimed, func(a *store.ClaimedActor) bool {
		return a.AvailableAt.UnixMicro() > batch
	})
	if batch != 0 && claimed && m.waitingBatch.CompareAndSwap(batch, 0) {
		m.Tasks.SetTimer(tasks.Reminders, 0)
	}
}

// reportRefused reports the rows that the database refused in a pass that did everything else. It returns any other error.
func (m *Mailboxes) reportRefused(ctx context.Context, t tasks.Task, err error) error {
	rows, ok := errors.AsType[store.RefusedRows](err)
	if !ok {
		return err
	}
	for _, row := range rows {
		m.Emit.PartFailed(ctx, t.String(), row, row.In)
	}
	return nil
}
