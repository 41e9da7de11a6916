package runtime_test

import (
	"context"
	"encoding/json"
	"reflect"
	"sync"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
)

// moved is a store on a server whose clock follows that of a synctest bubble. Before each call, the clock advances by the time
// that has passed in the bubble since the previous call. It therefore leads the bubble's clock by the real duration of the calls.
// A lead above maxLead is corrected, but the clock never goes back.
type moved struct {
	db    store.Store
	clock *movedClock
}

// maxLead is how far the moved clock may be ahead of the bubble's. It is below the threshold of Doctor's warning. Within it, a
// timer of the runtime, which uses the bubble's clock, fires when its time has also come on the moved clock.
const maxLead = 900 * time.Millisecond

// movedClock is the clock of one database, shared by all its stores.
type movedClock struct {
	skew time.Duration // of the server's clock, ahead of this host's

	mu    sync.Mutex
	last  time.Time     // by the bubble's clock
	ahead time.Duration // lead of the moved clock over the server's
	extra time.Duration // set by Offset
	lead  time.Duration // largest lead over the bubble's clock so far
}

// followBubbleClock wraps the stores of one database, so that their clock follows the bubble's.
func followBubbleClock(t testing.TB, stores []store.Store) {
	t.Helper()
	there, err := stores[0].Now(t.Context())
	if err != nil {
		t.Fatalf("read the server's clock: %v", err)
	}
	clock := &movedClock{skew: there.Sub(realTime())}
	clock.last, clock.ahead = time.Now(), time.Since(there)
	d := databaseOf(t)
	d.clocks = append(d.clocks, clock)
	for i, db := range stores {
		stores[i] = &moved{db, clock}
	}
}

func (c *movedClock) offset() time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	now := time.Now()
	step := now.Sub(c.last)
	c.last = now
	bubble := now.Sub(realTime().Add(c.skew)) // the bubble's clock less the server's
	if lead := c.ahead + step - bubble; lead <= maxLead {
		c.ahead += step
	} else {
		c.ahead = max(c.ahead, bubble)
	}
	c.lead = max(c.lead, c.ahead-bubble)
	return c.ahead + c.extra
}

// most returns the largest lead of the moved clock over the bubble's so far.
func (c *movedClock) most() time.Duration {
	c.offset()
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.lead
}

func (m *moved) at() store.Store {
	m.db.Offset(m.clock.offset())
	return m.db
}

// Offset moves the clock of all stores on the database, as it does on a server.
func (m *moved) Offset(d time.Duration) {
	m.clock.mu.Lock()
	m.clock.extra = d
	m.clock.mu.Unlock()
}

func (m *moved) Dialect() string    { return m.db.Dialect() }
func (m *moved) Stats() store.Stats { return m.db.Stats() }
func (m *moved) Close() error       { return m.db.Close() }

func (m *moved) Warnings() []error { return m.db.Warnings() }

// Traits hides those of the server. A listener that waits for the network would stop the bubble's clock.
func (*moved) Traits() store.Traits { return store.Traits{} }

func (m *moved) TxTypes() []reflect.Type { return m.db.TxTypes() }

func (m *moved) WriteRows(ctx context.Context, w store.RowsWrite) (store.Written, error) {
	return m.at().WriteRows(ctx, w)
}

func (m *moved) ForgetWrites(ctx context.Context, limit int) (int, error) {
	return m.at().ForgetWrites(ctx, limit)
}

func (m *moved) FindKey(ctx context.Context, actor store.Key, key string) (string, bool, error) {
	return m.at().FindKey(ctx, actor, key)
}

func (m *moved) FindFailing(ctx context.Context, now time.Time, window int) ([]store.Failing, error) {
	return m.at().FindFailing(ctx, now, window)
}

func (m *moved) Now(ctx context.Context) (time.Time, error)          { return m.at().Now(ctx) }
func (m *moved) Changes(ctx context.Context) (int64, error)          { return m.at().Changes(ctx) }
func (m *moved) Register(ctx context.Context, p store.Process) error { return m.at().Register(ctx, p) }

func (m *moved) Beat(ctx context.Context, id, state string) (store.Outcome, error) {
	return m.at().Beat(ctx, id, state)
}

func (m *moved) Watch(ctx context.Context, process string, d time.Duration, questions json.RawMessage) error {
	return m.at().Watch(ctx, process, d, questions)
}

func (m *moved) Watches(ctx context.Context, self string) ([]json.RawMessage, error) {
	return m.at().Watches(ctx, self)
}

func (m *moved) WriteReport(ctx context.Context, process string, data []byte) error {
	return m.at().WriteReport(ctx, process, data)
}

func (m *moved) Reports(ctx context.Context, after time.Time) (map[string]store.Report, error) {
	return m.at().Reports(ctx, after)
}

func (m *moved) Leave(ctx context.Context, id string) (store.Recovered, error) {
	return m.at().Leave(ctx, id)
}

func (m *moved) Processes(ctx context.Context) ([]store.Process, error) { return m.at().Processes(ctx) }

func (m *moved) Recover(ctx context.Context, self string, stale, retain time.Duration) (store.Recovered, error) {
	return m.at().Recover(ctx, self, stale, retain)
}

func (m *moved) Claims(ctx context.Context, owner string) ([]store.Fence, error) {
	return m.at().Claims(ctx, owner)
}

func (m *moved) Flush(ctx context.Context, f *store.Flush) error { return m.at().Flush(ctx, f) }

func (m *moved) DestroyTx(ctx context.Context, tx actors.Tx, k store.Key) (store.Destroyed, error) {
	return m.at().DestroyTx(ctx, tx, k)
}

func (m *moved) EnqueueTx(ctx context.Context, tx actors.Tx, all ...*store.Enqueue) error {
	return m.at().EnqueueTx(ctx, tx, all...)
}

func (m *moved) Snapshots(ctx context.Context, keys []store.Key) ([]actors.Snapshot, error) {
	return m.at().Snapshots(ctx, keys)
}

func (m *moved) Stamps(ctx context.Context, keys []store.Key) ([]untyped.Progress, error) {
	return m.at().Stamps(ctx, keys)
}

func (m *moved) Revoke(ctx context.Context, r untyped.Revoked, keep time.Duration) error {
	return m.at().Revoke(ctx, r, keep)
}

func (m *moved) WritePresence(ctx context.Context, w store.PresenceWrite) (bool, error) {
	return m.at().WritePresence(ctx, w)
}

func (m *moved) ReadPresence(ctx context.Context, place string, limit int) ([]store.Present, error) {
	return m.at().ReadPresence(ctx, place, limit)
}

func (m *moved) SweepPresence(ctx context.Context, age time.Duration, limit int) (bool, error) {
	return m.at().SweepPresence(ctx, age, limit)
}

func (m *moved) Revocations(ctx context.Context, after int64, limit int) ([]untyped.Revoked, int64, error) {
	return m.at().Revocations(ctx, after, limit)
}

func (m *moved) Message(ctx context.Context, id string) (store.Message, string, store.Outcome, error) {
	return m.at().Message(ctx, id)
}

func (m *moved) RemindersOf(ctx context.Context, instance string) ([]actors.Reminder, error) {
	return m.at().RemindersOf(ctx, instance)
}

func (m *moved) History(ctx context.Context, last string) ([]untyped.HistoryTurn, error) {
	return m.at().History(ctx, last)
}

func (m *moved) LatestRun(ctx context.Context, k store.Key) (store.Run, store.Outcome, error) {
	return m.at().LatestRun(ctx, k)
}

func (m *moved) Runs(ctx context.Context, p store.RunPage) ([]store.Run, error) {
	return m.at().Runs(ctx, p)
}

func (m *moved) Destroy(ctx context.Context, k store.Key) (store.Destroyed, error) {
	return m.at().Destroy(ctx, k)
}

func (m *moved) Sweep(ctx context.Context, limit int) (int, error) { return m.at().Sweep(ctx, limit) }

func (m *moved) Deliver(ctx context.Context, limit, mailboxCap int, backoff time.Duration) ([]store.Message, error) {
	return m.at().Deliver(ctx, limit, mailboxCap, backoff)
}

func (m *moved) FireReminders(ctx context.Context, limit, mailboxCap, maxAttempts int, backoff time.Duration) ([]store.Message, error) {
	return m.at().FireReminders(ctx, limit, mailboxCap, maxAttempts, backoff)
}

func (m *moved) ClaimEffects(ctx context.Context, owner string, slots map[string]int, lease time.Duration) ([]store.Effect, error) {
	return m.at().ClaimEffects(ctx, owner, slots, lease)
}

func (m *moved) RenewEffects(ctx context.Context, owner string, ids []string, lease time.Duration) error {
	return m.at().RenewEffects(ctx, owner, ids, lease)
}

func (m *moved) FailedEffects(ctx context.Context, name string, failed time.Time, id string, limit int) ([]store.FailedEffect, error) {
	return m.at().FailedEffects(ctx, name, failed, id, limit)
}

func (m *moved) Effects(ctx context.Context, ids []string) ([]store.EffectProgress, error) {
	return m.at().Effects(ctx, ids)
}

func (m *moved) RetryEffect(ctx context.Context, id string) (store.Effect, store.Outcome, error) {
	return m.at().RetryEffect(ctx, id)
}

func (m *moved) TakeBroadcasts(ctx context.Context, owner string, age time.Duration, limit int) ([]store.Broadcast, error) {
	return m.at().TakeBroadcasts(ctx, owner, age, limit)
}

func (m *moved) ClockSetBack(ctx context.Context, before time.Time) error {
	return m.at().ClockSetBack(ctx, before)
}

func (m *moved) Due(ctx context.Context, types, effects []string) (store.Due, error) {
	return m.at().Due(ctx, types, effects)
}

func (m *moved) AddAudit(ctx context.Context, e store.AuditEntry) (store.AuditEntry, error) {
	return m.at().AddAudit(ctx, e)
}

func (m *moved) FinishAudit(ctx context.Context, e store.AuditEntry) error {
	return m.at().FinishAudit(ctx, e)
}

func (m *moved) AuditEntries(ctx context.Context, p store.AuditPage) ([]store.AuditEntry, error) {
	return m.at().AuditEntries(ctx, p)
}

func (m *moved) ForgetAudit(ctx context.Context, age time.Duration, limit int) (int, error) {
	return m.at().ForgetAudit(ctx, age, limit)
}

func (m *moved) Causes(ctx context.Context) ([]store.Cause, error) {
	return m.at().Causes(ctx)
}

func (m *moved) CountLetters(ctx context.Context, p store.LetterPage) ([]store.LetterCount, error) {
	return m.at().CountLetters(ctx, p)
}

func (m *moved) ListLetters(ctx context.Context, p store.LetterPage) ([]store.Letter, error) {
	return m.at().ListLetters(ctx, p)
}

func (m *moved) DeadLetter(ctx context.Context, id string) (store.DeadLetter, store.Outcome, error) {
	return m.at().DeadLetter(ctx, id)
}

func (m *moved) QueueBacklogs(ctx context.Context, queues []string, now time.Time, limit int) ([]store.Backlog, error) {
	return m.at().QueueBacklogs(ctx, queues, now, limit)
}

func (m *moved) PartitionBacklogs(ctx context.Context, p store.PartitionPage) ([]store.Backlog, error) {
	return m.at().PartitionBacklogs(ctx, p)
}

func (m *moved) CountFailedEffects(ctx context.Context, limit int) (map[string]int, error) {
	return m.at().CountFailedEffects(ctx, limit)
}

func (m *moved) StopQueue(ctx context.Context, queue string, until time.Time) error {
	return m.at().StopQueue(ctx, queue, until)
}

func (m *moved) StoppedQueues(ctx context.Context, queues []string) (map[string]time.Time, error) {
	return m.at().StoppedQueues(ctx, queues)
}

func (m *moved) DeadLetters(ctx context.Context, limit int) ([]store.DeadLetter, error) {
	return m.at().DeadLetters(ctx, limit)
}

func (m *moved) Retry(ctx context.Context, id, newID string, mailboxCap int) (store.Message, store.Outcome, error) {
	return m.at().Retry(ctx, id, newID, mailboxCap)
}

func (m *moved) Pause(ctx context.Context, k store.Key, paused bool) (store.Outcome, error) {
	return m.at().Pause(ctx, k, paused)
}

func (m *moved) Finished(ctx context.Context, age time.Duration, after store.Finished, limit int) ([]store.Finished, error) {
	return m.at().Finished(ctx, age, after, limit)
}

func (m *moved) Forget(ctx context.Context, ids []string) (int, error) {
	return m.at().Forget(ctx, ids)
}

func (m *moved) ClaimQueue(ctx context.Context, q *store.QueueClaim) error {
	return m.at().ClaimQueue(ctx, q)
}

func (m *moved) StopPartition(ctx context.Context, queue, partition string, d time.Duration) error {
	return m.at().StopPartition(ctx, queue, partition, d)
}

func (m *moved) ForgetLimits(ctx context.Context, limit int) (int, error) {
	return m.at().ForgetLimits(ctx, limit)
}

func (m *moved) ActorsByID(ctx context.Context, typ, from string, limit int) ([]store.ListedActor, error) {
	return m.at().ActorsByID(ctx, typ, from, limit)
}

func (m *moved) ActorsWithDeadLetters(ctx context.Context, typ, from string, limit int) ([]store.ListedActor, error) {
	return m.at().ActorsWithDeadLetters(ctx, typ, from, limit)
}

func (m *moved) WorkingActors(ctx context.Context, limit int) ([]store.ListedActor, error) {
	return m.at().WorkingActors(ctx, limit)
}

func (m *moved) PausedActors(ctx context.Context, limit int) ([]store.ListedActor, error) {
	return m.at().PausedActors(ctx, limit)
}

func (m *moved) WaitingActors(ctx context.Context, p store.WaitingPage) ([]store.ListedActor, error) {
	return m.at().WaitingActors(ctx, p)
}

func (m *moved) WaitingByType(ctx context.Context, at time.Time, limit int) ([]store.TypeCount, error) {
	return m.at().WaitingByType(ctx, at, limit)
}

func (m *moved) ActorStatuses(ctx context.Context, instances []string) ([]store.ActorStatus, error) {
	return m.at().ActorStatuses(ctx, instances)
}

func (m *moved) Timeline(ctx context.Context, instance, from string, limit int) ([]store.MessageSummary, error) {
	return m.at().Timeline(ctx, instance, from, limit)
}

func (m *moved) MessageError(ctx context.Context, id string) (string, error) {
	return m.at().MessageError(ctx, id)
}

func (m *moved) ActorEffects(ctx context.Context, instance string, limit int) ([]store.ActorEffect, error) {
	return m.at().ActorEffects(ctx, instance, limit)
}

func (m *moved) ActorSends(ctx context.Context, instance string, limit int) ([]store.ActorSend, error) {
	return m.at().ActorSends(ctx, instance, limit)
}

func (m *moved) Journal(ctx context.Context, instance string, first, last int64) ([]store.JournalEntry, error) {
	return m.at().Journal(ctx, instance, first, last)
}

func (m *moved) ForgetJournal(ctx context.Context, limit int) (int, error) {
	return m.at().ForgetJournal(ctx, limit)
}

func (m *moved) RetryRun(ctx context.Context, k store.Key) (store.Outcome, error) {
	return m.at().RetryRun(ctx, k)
}

func (m *moved) Terminate(ctx context.Context, k store.Key) (string, store.Outcome, error) {
	return m.at().Terminate(ctx, k)
}

func (m *moved) ForgetEffects(ctx context.Context, age time.Duration, limit int) (int, error) {
	return m.at().ForgetEffects(ctx, age, limit)
}

func (m *moved) Instances(ctx context.Context, typ, after string, limit int) ([]store.Instance, error) {
	return m.at().Instances(ctx, typ, after, limit)
}

func (m *moved) States(ctx context.Context, typ string, ids []string) ([]store.Instance, error) {
	return m.at().States(ctx, typ, ids)
}

func (m *moved) Expire(ctx context.Context, instances []string, age time.Duration) ([]store.Instance, error) {
	return m.at().Expire(ctx, instances, age)
}

func (m *moved) Count(ctx context.Context, limit int) (store.Counts, error) {
	return m.at().Count(ctx, limit)
}

func (m *moved) OldestEffects(ctx context.Context, after string, limit int) ([]store.OldestEffect, error) {
	return m.at().OldestEffects(ctx, after, limit)
}

func (m *moved) Reminders(ctx context.Context, p store.ReminderPage) ([]store.Scheduled, error) {
	return m.at().Reminders(ctx, p)
}

func (m *moved) ForgetReports(ctx context.Context, messages []store.Handled) ([]store.Handled, error) {
	return m.at().ForgetReports(ctx, messages)
}

func (m *moved) DeliverExcept(ctx context.Context, types []string, limit, mailboxCap int, backoff time.Duration) ([]store.Message, error) {
	return m.at().DeliverExcept(ctx, types, limit, mailboxCap, backoff)
}

func (m *moved) FireRemindersExcept(ctx context.Context, types []string, limit, mailboxCap, maxAttempts int, backoff time.Duration) ([]store.Message, error) {
	return m.at().FireRemindersExcept(ctx, types, limit, mailboxCap, maxAttempts, backoff)
}

func (m *moved) JobNames(ctx context.Context, limit int) ([]string, error) {
	return m.at().JobNames(ctx, limit)
}

func (m *moved) CountJobs(ctx context.Context, names []string, now time.Time, limit int) (map[store.JobGroup]store.JobCount, error) {
	return m.at().CountJobs(ctx, names, now, limit)
}

func (m *moved) FindJobs(ctx context.Context, p store.JobPage) ([]store.Position, error) {
	return m.at().FindJobs(ctx, p)
}

func (m *moved) ReadJobs(ctx context.Context, ids []string, now time.Time) ([]store.Job, error) {
	return m.at().ReadJobs(ctx, ids, now)
}

func (m *moved) HurryEffects(ctx context.Context, ids []string, now time.Time) (int, error) {
	return m.at().HurryEffects(ctx, ids, now)
}

func (m *moved) DeleteEffects(ctx context.Context, ids []string) (int, error) {
	return m.at().DeleteEffects(ctx, ids)
}
