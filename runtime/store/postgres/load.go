package postgres

import (
	"fmt"
	"hash/fnv"
	"slices"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

var (
	lockSkip       = declare("Lock")
	lockWait       = declare("LockWait")
	createLock     = declare("CreateLock")
	createLockWait = declare("CreateLockWait")
	loadHeads      = declare("LoadHeads")
	loadQueued     = declare("LoadQueued")
	loadIDs        = declare("LoadIDs")
	loadKeys       = declare("LoadKeys")
	loadBroadcasts = declare("LoadBroadcasts")
	effectsMine    = declare("EffectsMine")
)

// work is one transaction. It locks and reads the rows that its items need, decides their outcomes in memory, and writes the
// difference: each step is one round trip.
type work struct {
	*pipe
	*mailbox.Batch
	// remembered: the transaction decides by what the store remembers and can read nothing.
	remembered bool
}

func newWork(p *pipe) *work {
	w := &work{pipe: p}
	w.Batch = mailbox.New(w)
	return w
}

// load queues the statements that lock and read the rows that a flush needs.
func (w *work) load(f *store.Flush, how statement) {
	needs := mailbox.NeedsOf(f)
	w.lockNew(how, needs.Actors)
	w.lock(how, needs.Instances, needs.Actors)
	w.loadEffects(needs.Effects)
	w.loadHeads(needs.Heads)
	w.loadQueued(needs.Next)
	w.loadStored(needs.Messages)
	w.loadBroadcasts(needs.Broadcasts, f.Delivered)
}

// lockNew queues a statement that locks the names of actors that do not exist yet. Without it, a transaction that creates an
// actor would make every other flush that creates it too wait at the unique index. It goes before lock, which then sees what
// the last holder of the name committed.
func (w *work) lockNew(how statement, actors []store.Key) {
	if len(actors) == 0 {
		return
	}
	types, ids := addresses(actors)
	locks := column(actors, w.store.lockNumber)
	if how == lockWait {
		w.query(createLockWait, nil, types, ids, locks)
		return
	}
	w.query(createLock, func(rows pgx.Rows) error {
		var k store.Key
		err := rows.Scan(&k.Type, &k.ID)
		w.AddBusy("", k)
		return err
	}, types, ids, locks)
}

// lockNumber is the advisory lock that stands for the name of an actor of this store's tables.
func (s *engine) lockNumber(k store.Key) int64 {
	h := fnv.New64a()
	fmt.Fprintf(h, "%s/%s/%s", s.database, k.Type, k.ID)
	return int64(h.Sum64())
}

// lock queues the statements that lock and read instances, by id and by actor, and then read the clock.
func (w *work) lock(how statement, ids []string, actors []store.Key) {
	types, actorIDs := addresses(actors)
	ids = list(ids)
	w.markUsed(ids, actors)
	var row mailbox.Instance
	var locked bool
	columns := instanceColumns(&row, &locked)
	w.query(how, func(rows pgx.Rows) error {
		if err := rows.Scan(columns...); err != nil {
			return err
		}
		if locked {
			w.AddInstance(new(row))
		} else {
			w.AddBusy(row.ID, row.Actor)
		}
		return nil
	}, ids, types, actorIDs)
	w.clock(&w.Now)
}

// instanceColumns returns the scan targets for an instance row.
func instanceColumns(i *mailbox.Instance, extra ...any) []any {
	return append([]any{&i.ID, &i.Actor.Type, &i.Actor.ID, &i.Head, &i.Next, &i.HeadID, &i.Owner, &i.Token, &i.Generation, &i.LeaseUntil, &i.Paused,
		&i.Revision, &i.Message, &i.Broadcast, &i.History}, extra...)
}

// messageColumns returns the scan targets for a message row.
func messageColumns(m *store.Message, times *[3]int64, extra ...any) []any {
	return append([]any{&m.ID, &m.Instance, &m.Sequence, &m.Operation, (*[]byte)(&m.Arguments), (*string)(&m.Origin), &m.IdempotencyKey,
		&m.Fingerprint, &m.Attempts, &m.MaxAttempts, &times[0], &times[1], &times[2], (*string)(&m.Status),
		(*[]byte)(&m.Result), (*[]byte)(&m.Rejection), &m.ErrorKind, (*[]byte)(&m.Meta), (*[]byte)(&m.Caller), &m.Priority,
		&m.Type, &m.ActorID}, extra...)
}

func setTimes(m *store.Message, times *[3]int64) {
	m.EnqueuedAt, m.AvailableAt, m.FinishedAt = mailbox.Time(times[0]), mailbox.Time(times[1]), mailbox.Time(times[2])
}

func scanMessage(rows pgx.Rows, m *store.Message, extra ...any) error {
	var times [3]int64
	if err := rows.Scan(messageColumns(m, &times, extra...)...); err != nil {
		return err
	}
	setTimes(m, &times)
	return nil
}

func (w *work) addMessage(rows pgx.Rows) error {
	m := &mailbox.Message{}
	err := scanMessage(rows, &m.Message)
	if err == nil {
		w.AddMessage(m)
	}
	return err
}

// loadHeads queues a read of the first messages of mailboxes.
func (w *work) loadHeads(instances []string) {
	if len(instances) > 0 {
		w.query(loadHeads, w.addMessage, instances)
	}
}

// loadQueued queues a read of messages of instances that are locked by then.
func (w *work) loadQueued(places []mailbox.Place) {
	if len(places) == 0 {
		return
	}
	var row store.Message
	var times [3]int64
	columns := messageColumns(&row, &times)
	w.query(loadQueued, func(rows pgx.Rows) error {
		if err := rows.Scan(columns...); err != nil {
			return err
		}
		if i := w.Instance(row.Instance); i != nil {
			setTimes(&row, &times)
			row.Type, row.ActorID = i.Actor.Type, i.Actor.ID
			w.AddMessage(&mailbox.Message{Message: row})
		}
		return nil
	}, column(places, func(p mailbox.Place) string { return p.Instance }), column(places, func(p mailbox.Place) int64 { return p.Sequence }))
}

// ReadLive implements mailbox.Reader.
func (w *work) ReadLive(i *mailbox.Instance, sequence int64) (found *mailbox.Message, err error) {
	if w.remembered {
		return nil, errNotRemembered
	}
	w.query(loadQueued, func(rows pgx.Rows) error {
		found = &mailbox.Message{}
		err := scanMessage(rows, &found.Message)
		found.Type, found.ActorID = i.Actor.Type, i.Actor.ID
		return err
	}, []string{i.ID}, []int64{sequence})
	err = w.sync()
	return found, err
}

// loadStored queues a read of stored messages with the same ids or idempotency keys as the enqueues.
func (w *work) loadStored(es []*store.Enqueue) {
	if len(es) == 0 {
		return
	}
	w.query(loadIDs, w.addMessage, column(es, func(e *store.Enqueue) string { return e.Message.ID }))
	keyed := slices.DeleteFunc(slices.Clone(es), func(e *store.Enqueue) bool { return e.Message.IdempotencyKey == "" })
	if len(keyed) > 0 {
		w.query(loadKeys, w.addMessage, column(keyed, func(e *store.Enqueue) string { return e.Message.Type }),
			column(keyed, func(e *store.Enqueue) string { return e.Message.ActorID }),
			column(keyed, func(e *store.Enqueue) string { return e.Message.IdempotencyKey }))
	}
}

// loadBroadcasts queues a read of undelivered broadcasts, except those that this flush reports as delivered.
func (w *work) loadBroadcasts(instances, delivered []string) {
	if len(instances) == 0 {
		return
	}
	w.query(loadBroadcasts, func(rows pgx.Rows) error {
		b := &store.Broadcast{}
		var names, shared string
		if err := rows.Scan(&b.Instance, &b.ID, &b.Previous, &names, &shared); err != nil {
			return err
		}
		if !slices.Contains(delivered, b.ID) && store.DecodeBroadcast(names, shared, b) {
			w.AddPending(b.Instance, b)
		}
		return nil
	}, instances)
}

// loadEffects queues a read of the current attempts of effects. It locks them after their instances, as Destroy does.
func (w *work) loadEffects(ids []string) {
	if len(ids) == 0 {
		return
	}
	w.query(effectsMine, func(rows pgx.Rows) error {
		var id string
		var e mailbox.Effect
		err := rows.Scan(&id, &e.Instance, &e.Owner, &e.Attempt, &e.Withdrawn, &e.Busy)
		w.AddEffect(id, e)
		return err
	}, ids)
}

// loadReady adds to the batch a waiting mailbox that a scan has locked, with its head and its state.
func (w *work) loadReady(rows pgx.Rows) (string, error) {
	i, m := &mailbox.Instance{}, &mailbox.Message{}
	var times [3]int64
	if err := rows.Scan(instanceColumns(i, messageColumns(&m.Message, &times, &i.Version, &i.State)...)...); err != nil {
		return "", err
	}
	setTimes(&m.Message, &times)
	i.HasState = true
	if w.AddInstance(i) == i {
		w.AddMessage(m)
	}
	return i.ID, nil
}
