package postgres

import (
	"encoding/json"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

var (
	instanceInsert  = declare("InstanceInsert")
	instanceUpdate  = declare("InstanceUpdate")
	messageInsert   = declare("MessageInsert")
	messageUpdate   = declare("MessageUpdate")
	readySet        = declare("ReadySet")
	readyDelete     = declare("ReadyDelete")
	deadInsert      = declare("DeadInsert")
	effectInsert    = declare("EffectInsert")
	effectDone      = declare("EffectDone")
	sendInsert      = declare("SendInsert")
	reminderSet     = declare("ReminderSet")
	reminderCancel  = declare("ReminderCancel")
	broadcastSet    = declare("BroadcastSet")
	runSet          = declare("RunSet")
	effectsDropped  = declare("EffectsDropped")
	effectsWithdraw = declare("EffectsWithdraw")
)

// save queues the statements that write what the batch has changed: one for each table, however many rows. The update of the instances
// also reads the states of the actors that the batch has claimed.
func (w *work) save() {
	c := w.Changes()
	w.saveInstances(c)
	w.saveMessages(c)
	if len(c.NotReady) > 0 {
		w.exec(readyDelete, c.NotReady)
	}
	if len(c.Ready) > 0 {
		w.exec(readySet,
			column(c.Ready, func(i *mailbox.Instance) string { return i.ID }),
			column(c.Ready, func(i *mailbox.Instance) string { return i.Actor.Type }),
			column(c.Ready, func(i *mailbox.Instance) int { return i.Priority }),
			column(c.Ready, func(i *mailbox.Instance) int64 { return i.Due }))
	}
	w.saveStaged(c)
	w.saveEffects(c)
	w.saveRuns(c)
	w.saveJournal(c)
	c.Written()
}

func (w *work) saveInstances(c *mailbox.Changes) {
	var created, changed []*mailbox.Instance
	for _, i := range c.Instances {
		if i.Created {
			created = append(created, i)
		} else {
			changed = append(changed, i)
		}
	}
	type row = *mailbox.Instance
	if len(created) > 0 {
		w.exec(instanceInsert,
			column(created, func(i row) string { return i.ID }),
			column(created, func(i row) string { return i.Actor.Type }),
			column(created, func(i row) string { return i.Actor.ID }),
			column(created, func(i row) int64 { return i.Next }),
			column(created, func(i row) string { return i.HeadID }),
			nullable(created, func(i row) *string { return optional(i.Owner) }),
			nullable(created, func(i row) *string { return optional(i.Token) }),
			column(created, func(i row) int64 { return i.Generation }),
			column(created, func(i row) int64 { return i.LeaseUntil }),
			w.Now)
	}
	if len(changed) == 0 {
		return
	}
	wanted := map[string]*store.ClaimedActor{}
	for _, a := range c.StatesToRead {
		wanted[a.Fence.Instance] = a
	}
	w.wrote = true
	w.query(instanceUpdate, func(rows pgx.Rows) error {
		if len(wanted) == 0 {
			return nil
		}
		var id string
		var version int
		var state []byte
		if err := rows.Scan(&id, &version, &state); err != nil {
			return err
		}
		if a := wanted[id]; a != nil {
			a.Snapshot.Version, a.Snapshot.State = version, state
		}
		return nil
	},
		column(changed, func(i row) string { return i.ID }),
		column(changed, func(i row) int64 { return i.Head }),
		column(changed, func(i row) int64 { return i.Next }),
		column(changed, func(i row) string { return i.HeadID }),
		nullable(changed, func(i row) *string { return optional(i.Owner) }),
		nullable(changed, func(i row) *string { return optional(i.Token) }),
		column(changed, func(i row) int64 { return i.Generation }),
		column(changed, func(i row) int64 { return i.LeaseUntil }),
		nullable(changed, func(i row) *int64 { return optional(i.Paused) }),
		column(changed, func(i row) int64 { return i.Revision }),
		column(changed, func(i row) string { return i.Message }),
		column(changed, func(i row) int64 { return i.Broadcast }),
		nullable(changed, func(i row) *string { return optional(i.BroadcastMessage) }),
		column(changed, func(i row) string { return i.History }),
		nullable(changed, func(i row) *int64 { return onlyIf(i.StateDirty, i.Version) }),
		nullable(changed, func(i row) *string { return onlyIf(i.StateDirty, string(i.State)) }),
		nullable(changed, func(i row) *bool { return optional(wanted[i.ID] != nil) }),
		w.Now, recentID(w.store.recent))
}

// recentID returns a text that sorts between the ids that are older than age and newer ones. An id is a UUID that begins with the time in
// milliseconds.
func recentID(age time.Duration) string {
	ms := time.Now().Add(-age).UnixMilli()
	return fmt.Sprintf("%08x-%04x", ms>>16, ms&0xffff)
}

func (w *work) saveMessages(c *mailbox.Changes) {
	if list := c.Inserted; len(list) > 0 {
		type row = *mailbox.Message
		w.exec(messageInsert,
			column(list, func(m row) string { return m.ID }),
			column(list, func(m row) string { return m.Instance }),
			column(list, func(m row) int64 { return m.Sequence }),
			column(list, func(m row) string { return m.Operation }),
			nullable(list, func(m row) *string { return document(m.Arguments) }),
			column(list, func(m row) string { return string(m.Origin) }),
			nullable(list, func(m row) *string { return optional(m.IdempotencyKey) }),
			nullable(list, func(m row) *string { return optional(m.Fingerprint) }),
			column(list, func(m row) int { return m.MaxAttempts }),
			column(list, func(m row) int64 { return mailbox.Micros(m.EnqueuedAt) }),
			column(list, func(m row) int64 { return mailbox.Micros(m.AvailableAt) }),
			nullable(list, func(m row) *string { return document(m.Meta) }),
			nullable(list, func(m row) *string { return document(m.Caller) }),
			column(list, func(m row) int { return m.Priority }))
	}
	if list := c.Messages; len(list) > 0 {
		type row = *mailbox.MessageChange
		w.exec(messageUpdate,
			column(list, func(m row) string { return m.ID }),
			nullable(list, func(m row) *string { return optional(string(m.Status)) }),
			nullable(list, func(m row) *string { return document(m.Result) }),
			nullable(list, func(m row) *string { return document(m.Rejection) }),
			nullable(list, func(m row) *int64 { return optional(m.FinishedAt) }),
			nullable(list, func(m row) *int64 { return optional(m.AvailableAt) }),
			nullable(list, func(m row) *string { return optional(m.ErrorKind) }),
			nullable(list, func(m row) *string { return optional(m.ErrorText) }),
			column(list, func(m row) int { return m.Attempts }),
			nullable(list, func(m row) *string { return document(m.History) }),
			nullable(list, func(m row) *string { return optional(m.Before) }))
	}
	if list := c.Dead; len(list) > 0 {
		type row = mailbox.Dead
		w.exec(deadInsert,
			column(list, func(d row) string { return d.ID }),
			column(list, func(d row) string { return d.Message.Instance }),
			column(list, func(d row) string { return d.Message.Type }),
			column(list, func(d row) string { return d.Message.ActorID }),
			column(list, func(d row) int64 { return d.Message.Sequence }),
			column(list, func(d row) string { return d.Message.Operation }),
			nullable(list, func(d row) *string { return document(d.Message.Arguments) }),
			column(list, func(d row) string { return string(d.Message.Origin) }),
			nullable(list, func(d row) *string { return optional(d.Message.IdempotencyKey) }),
			nullable(list, func(d row) *string { return optional(d.Message.Fingerprint) }),
			column(list, func(d row) int { return d.Message.Attempts }),
			column(list, func(d row) int { return d.Message.MaxAttempts }),
			column(list, func(d row) int64 { return mailbox.Micros(d.Message.EnqueuedAt) }),
			column(list, func(d row) int64 { return mailbox.Micros(d.Message.AvailableAt) }),
			column(list, func(d row) string { return d.ErrorKind }),
			column(list, func(d row) string { return d.ErrorText }),
			column(list, func(d row) string { return d.Stack }),
			nullable(list, func(d row) *string { return document(d.Message.Meta) }),
			w.Now)
	}
}

func (w *work) saveStaged(c *mailbox.Changes) {
	if list := c.Effects; len(list) > 0 {
		type row = mailbox.NewEffect
		w.exec(effectInsert,
			column(list, func(e row) string { return e.ID }),
			column(list, func(e row) string { return e.Instance }),
			column(list, func(e row) string { return e.MessageID }),
			column(list, func(e row) string { return e.Name }),
			column(list, func(e row) string { return e.Queue }),
			column(list, func(e row) string { return e.Partition }),
			column(list, func(e row) int { return e.Priority }),
			column(list, func(e row) int { return e.Weight }),
			nullable(list, func(e row) *string { return document(e.Arguments) }),
			nullable(list, func(e row) *string { return optional(e.Done) }),
			nullable(list, func(e row) *string { return optional(e.Failed) }),
			column(list, func(e row) int { return e.MaxAttempts }),
			nullable(list, func(e row) *string { return document(e.Meta) }),
			nullable(list, func(e row) *string { return optional(e.Owner) }),
			column(list, func(e row) int { return e.Attempts }),
			column(list, func(e row) int64 { return e.Due }))
	}
	if list := c.Sends; len(list) > 0 {
		type row = mailbox.NewSend
		w.exec(sendInsert,
			column(list, func(x row) string { return x.ID }),
			column(list, func(x row) string { return x.Instance }),
			column(list, func(x row) string { return x.MessageID }),
			column(list, func(x row) string { return x.To.Type }),
			column(list, func(x row) string { return x.To.ID }),
			column(list, func(x row) string { return x.Message.Operation }),
			nullable(list, func(x row) *string { return document(x.Message.Arguments) }),
			nullable(list, func(x row) *string { return optional(x.Message.IdempotencyKey) }),
			nullable(list, func(x row) *string { return optional(x.Message.Fingerprint) }),
			column(list, func(x row) int { return x.Message.MaxAttempts }),
			column(list, func(x row) int64 { return x.Available }),
			nullable(list, func(x row) *string { return document(x.Message.Meta) }),
			nullable(list, func(x row) *string { return document(x.Message.Caller) }),
			column(list, func(x row) int { return x.Message.Priority }),
			column(list, func(x row) int64 { return w.Now + x.DeliverAfter.Microseconds() }))
	}
	if list := c.SortedBroadcasts(); len(list) > 0 {
		type row = *mailbox.NewBroadcast
		w.exec(broadcastSet,
			column(list, func(b row) string { return b.Instance }),
			column(list, func(b row) string { return b.ID }),
			column(list, func(b row) string { return b.Actor.Type }),
			column(list, func(b row) string { return b.Actor.ID }),
			column(list, func(b row) int64 { return b.Revision }),
			column(list, func(b row) int64 { return b.Previous }),
			column(list, func(b row) string { return b.Message }),
			column(list, func(b row) string { return b.NamesText }),
			column(list, func(b row) string { return b.SharedText }),
			column(list, func(b row) string { return b.Owner }),
			w.Now)
	}
	w.saveReminders(c)
}

func (w *work) saveReminders(c *mailbox.Changes) {
	var set, cancelled []mailbox.ReminderName
	for _, name := range c.SortedReminders() {
		if c.Reminders[name] != nil {
			set = append(set, name)
		} else {
			cancelled = append(cancelled, name)
		}
	}
	if len(cancelled) > 0 {
		w.exec(reminderCancel, reminderNames(cancelled)...)
	}
	if len(set) > 0 {
		type name = mailbox.ReminderName
		w.exec(reminderSet, append(reminderNames(set),
			nullable(set, func(n name) *string { return document(c.Reminders[n].Arguments) }),
			column(set, func(n name) int64 { return c.Reminders[n].Interval }),
			column(set, func(n name) string { return c.Reminders[n].Calendar }),
			column(set, func(n name) string { return c.Reminders[n].CatchUp }),
			column(set, func(n name) int64 { return c.Reminders[n].At }),
			column(set, func(n name) string { return c.Reminders[n].Type }))...)
	}
}

// reminderNames returns the columns of a reminder's key.
func reminderNames(list []mailbox.ReminderName) []any {
	return []any{
		column(list, func(n mailbox.ReminderName) string { return n.Instance }),
		column(list, func(n mailbox.ReminderName) string { return n.Operation }),
		column(list, func(n mailbox.ReminderName) string { return n.Key }),
	}
}

// column returns a parameter of a statement that writes several rows: one value of each. The statements that most flushes use call unnest for
// each column in a SELECT list. In FROM, the server would first copy each array into a table of its own.
func column[R, T any](rows []R, value func(R) T) []T {
	values := make([]T, len(rows))
	for n, row := range rows {
		values[n] = value(row)
	}
	return values
}

// nullable is column for values that may be null. It leaves out the nulls at the end, because unnest fills a shorter array with nulls.
func nullable[R, T any](rows []R, value func(R) *T) []*T {
	values := column(rows, value)
	for len(values) > 0 && values[len(values)-1] == nil {
		values = values[:len(values)-1]
	}
	return values
}

// document returns a document as a parameter. One that is missing is null.
func document(d json.RawMessage) *string { return onlyIf(d != nil, string(d)) }

// optional returns a parameter whose zero value is null.
func optional[T comparable](v T) *T {
	var zero T
	return onlyIf(v != zero, v)
}

// onlyIf returns v, or null.
func onlyIf[T any](ok bool, v T) *T {
	if !ok {
		return nil
	}
	return new(v)
}
