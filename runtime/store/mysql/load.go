package mysql

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

var (
	instancesFind        = declare("InstancesFind")
	instancesCreate      = declare("InstancesCreate")
	instancesLock        = declare("InstancesLock")
	instancesLockWaiting = declare("InstancesLockWaiting")
	instancesLocked      = declare("InstancesLocked")
	clockRead            = declare("Clock")
	clockMessages        = declare("ClockMessages")
	messagesByID         = declare("MessagesByID")
	messagesByKey        = declare("MessagesByKey")
	messagesQueued       = declare("MessagesQueued")
	broadcastsPending    = declare("BroadcastsPending")
)

// load locks what the items of a flush are about, reads the clock, and then what the items need. It deletes the delivered broadcasts before
// it reads the others, because a newer broadcast must not include them.
func (w *work) load(f *store.Flush, delivered *rows) error {
	needs := mailbox.NeedsOf(f)
	ids := needs.Instances
	for _, e := range f.Enqueues {
		if e.Cached != nil {
			ids = append(ids, e.Cached.Instance)
		}
	}
	for _, s := range f.Scans {
		ids = append(ids, s.Only)
	}
	if err := w.lock(ids, uncached(f)); err != nil {
		return err
	}
	if err := w.lock(nil, needs.Actors); err != nil { // those that were destroyed since they were cached
		return err
	}
	if err := w.lockEffects(f.EndedEffects()); err != nil {
		return err
	}
	if err := w.writeAll(delivered); err != nil {
		return err
	}
	return w.read(needs)
}

// uncached returns the actors of the enqueues that do not know their instance.
func uncached(f *store.Flush) (actors []store.Key) {
	for _, e := range f.Enqueues {
		if e.Cached == nil {
			actors = append(actors, store.Key{Type: e.Message.Type, ID: e.Message.ActorID})
		}
	}
	return actors
}

// lock locks instances by their ids, and those of actors, which it creates if they are missing. Those that another transaction has locked
// are busy, unless the work waits for them.
func (w *work) lock(ids []string, actors []store.Key) error {
	actors = slices.DeleteFunc(slices.Clone(actors), func(k store.Key) bool { return w.Actor(k) != nil || w.IsBusyActor(k) })
	found, err := w.resolve(actors) // it may wait for other transactions, so it comes before any other lock
	if err != nil {
		return err
	}
	if err := w.lockInstances(append(ids, found...)); err != nil {
		return err
	}
	for _, k := range actors {
		if w.Actor(k) == nil { // it was destroyed in between, or another transaction is creating it
			w.AddBusy("", k)
		}
	}
	return nil
}

func (w *work) lockInstances(ids []string) error {
	ids = w.unlocked(ids)
	st := instancesLock
	if w.waits {
		st = instancesLockWaiting
	}
	began := time.Now()
	err := w.each(st, 1, values(ids), func(r row) error {
		w.AddInstance(readInstance(r))
		if !w.waits {
			w.lockClock = reading{r.int(instanceColumns), began}
		}
		return nil
	})
	if err != nil || w.waits {
		return err
	}
	return w.each(instancesLocked, 1, values(w.unlocked(ids)), func(r row) error {
		w.AddBusy(r.text(0), store.Key{Type: r.text(1), ID: r.text(2)})
		return nil
	})
}

// unlocked returns those of ids that are not locked, sorted, each once.
func (w *work) unlocked(ids []string) (list []string) {
	for _, id := range ids {
		if id != "" && w.Instance(id) == nil {
			list = append(list, id)
		}
	}
	slices.Sort(list)
	return slices.Compact(list)
}

// instanceColumns is how many columns the statements that lock instances begin with.
const instanceColumns = 16

// readInstance reads those columns.
func readInstance(r row) *mailbox.Instance {
	return &mailbox.Instance{
		ID: r.text(0), Actor: store.Key{Type: r.text(1), ID: r.text(2)}, Head: r.int(3), Next: r.int(4), HeadID: r.text(5), Tail: r.text(6),
		Owner: r.text(7), Token: r.text(8), Generation: r.int(9), LeaseUntil: r.int(10), Paused: r.int(11),
		Revision: r.int(12), Message: r.text(13), Broadcast: r.int(14), History: r.text(15),
	}
}

// find looks up the instances of actors without a lock. It leaves out those that the work knows.
func (w *work) find(actors []store.Key) error {
	var args []any
	for _, k := range actors {
		if _, ok := w.found[k]; !ok {
			w.found[k] = ""
			args = append(args, k.Type, k.ID)
		}
	}
	return w.each(instancesFind, 2, args, func(r row) error {
		w.found[store.Key{Type: r.text(1), ID: r.text(2)}] = r.text(0)
		return nil
	})
}

// missing returns the actors that find has not found.
func (w *work) missing(actors []store.Key) []store.Key {
	return slices.DeleteFunc(slices.Clone(actors), func(k store.Key) bool { return w.found[k] != "" })
}

// lookAhead finds the instances of actors before the transaction begins, and which of the missing ones other transactions are creating.
// To create those too would mean to wait for the end of these transactions, which may be the application's.
func (w *work) lookAhead(actors []store.Key) error {
	if err := w.find(actors); err != nil {
		return err
	}
	for part := range slices.Chunk(w.missing(actors), maxRows) {
		if _, err := w.exec(isolationDirty); err != nil { // it is for one statement
			return err
		}
		var args []any
		for _, k := range part {
			args = append(args, k.Type, k.ID)
		}
		err := w.each(instancesFind, 2, args, func(r row) error {
			w.beingCreated[store.Key{Type: r.text(1), ID: r.text(2)}] = true
			return nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// resolve returns the ids of the instances of actors. It creates those that are missing, in the order of the actors, unless another
// transaction is creating them.
func (w *work) resolve(actors []store.Key) (ids []string, err error) {
	if err := w.find(actors); err != nil {
		return nil, err
	}
	missing := slices.DeleteFunc(w.missing(actors), func(k store.Key) bool { return w.beingCreated[k] })
	slices.SortFunc(missing, func(a, b store.Key) int { return cmp.Or(cmp.Compare(a.Type, b.Type), cmp.Compare(a.ID, b.ID)) })
	if err := w.create(slices.Compact(missing)); err != nil {
		return nil, err
	}
	for _, k := range actors {
		ids = append(ids, w.found[k])
	}
	return ids, nil
}

// create creates instances, or finds those that other transactions have created in between.
func (w *work) create(actors []store.Key) error {
	ids := map[store.Key]string{}
	var args []any
	for _, k := range actors {
		id, err := mailbox.NewID()
		if err != nil {
			return err
		}
		ids[k] = id
		args = append(args, id, k.Type, k.ID)
		delete(w.found, k)
	}
	n, err := w.many(instancesCreate, 3, args)
	if err != nil {
		return err
	}
	if n == int64(len(actors)) { // the server counts 2 for each that existed
		maps.Copy(w.found, ids)
	}
	if err := w.find(actors); err != nil {
		return err
	}
	for k, id := range ids {
		if w.found[k] == id {
			w.AddInstance(&mailbox.Instance{ID: id, Actor: k, Head: 1, Next: 1})
			w.created = append(w.created, id)
		}
	}
	return nil
}

// reading is the server's time when a statement began.
type reading struct {
	now  int64     // without the store's offset
	sent time.Time // when this process sent the statement
}

// maxReadingAge is the age from which a reading is not used. The statement may have waited for a lock on its table, as during a backup.
const maxReadingAge = time.Second

func (r reading) isNewerThan(age time.Duration) bool { return r.now != 0 && time.Since(r.sent) < age }

// readClock reads the clock, after the locks, and those messages of these ids that exist.
func (w *work) readClock(ids []string) error {
	w.Now = 0
	var err error
	var stored int64
	if len(ids) == 0 {
		err = w.all(clockRead, func(r row) error {
			w.Now = r.int(0)
			return nil
		})
	} else {
		err = w.each(clockMessages, 1, values(ids), func(r row) error {
			w.Now, stored = r.int(0), stored+r.int(1)
			return nil
		})
	}
	if err == nil && w.Now == 0 {
		err = errors.New("the server has no clock")
	}
	w.Now += w.store.offset.Load()
	if err != nil || stored == 0 {
		return err
	}
	return w.readMessages(messagesByID, 1, values(ids))
}

// read reads the clock and what the items need, in one statement of each kind.
func (w *work) read(needs *mailbox.Needs) error {
	var ids, keys []string
	for _, e := range needs.Messages {
		m := &e.Message
		i := w.Actor(store.Key{Type: m.Type, ID: m.ActorID})
		if !w.assumesNewIDs || i == nil || !i.HasRoom(len(needs.Messages), e.Cap) { // otherwise the insert shows whether the id is stored
			ids = append(ids, m.ID)
		}
		if i != nil && i.Next > 1 && m.IdempotencyKey != "" {
			keys = append(keys, keyOf(i.ID, m.IdempotencyKey))
		}
	}
	for _, id := range needs.Heads {
		if i := w.Instance(id); i != nil && i.Head < i.Next {
			ids = append(ids, i.HeadID)
		}
	}
	var queued []any
	for _, p := range needs.Next {
		if i := w.Instance(p.Instance); i != nil && p.Sequence < i.Next {
			queued = append(queued, i.ID, p.Sequence)
		}
	}
	if len(ids) == 0 && w.lockClock.isNewerThan(w.store.readingAge) {
		w.Now = w.lockClock.now + w.store.offset.Load()
	} else if err := w.readClock(ids); err != nil {
		return err
	}
	if err := w.readMessages(messagesByKey, 1, values(keys)); err != nil {
		return err
	}
	if err := w.readMessages(messagesQueued, 2, queued); err != nil {
		return err
	}
	return w.each(broadcastsPending, 1, values(needs.Broadcasts), func(r row) error {
		b := &store.Broadcast{Instance: r.text(0), ID: r.text(1), Previous: r.int(2)}
		if store.DecodeBroadcast(r.text(3), r.text(4), b) {
			w.AddPending(b.Instance, b)
		}
		return nil
	})
}

// keyOf returns an idempotency key as the index has it.
func keyOf(instance, key string) string { return instance + "/" + key }

// messageColumns is how many columns the statements that read messages begin with.
const messageColumns = 22

// readMessage reads those columns.
func readMessage(r row, m *store.Message) {
	*m = store.Message{
		ID: r.text(0), Instance: r.text(1), Sequence: r.int(2), Operation: r.text(3), Arguments: r.doc(4),
		Origin: store.Origin(r.text(5)), IdempotencyKey: r.text(6), Fingerprint: r.text(7),
		Attempts: int(r.int(8)), MaxAttempts: int(r.int(9)),
		EnqueuedAt: r.time(10), AvailableAt: r.time(11), FinishedAt: r.time(12),
		Status: store.Status(r.text(13)), Result: r.doc(14), Rejection: r.doc(15), ErrorKind: r.text(16), Meta: r.doc(17),
		Caller: r.doc(18), Priority: int(r.int(19)), Type: r.text(20), ActorID: r.text(21),
	}
}

func (w *work) addMessage(r row) {
	m := &mailbox.Message{}
	readMessage(r, &m.Message)
	w.AddMessage(m)
}

// readMessages adds the messages that a statement finds to the batch.
func (w *work) readMessages(by statement, width int, args []any) error {
	return w.each(by, width, args, func(r row) error {
		w.addMessage(r)
		return nil
	})
}

// headsOf returns the ids of the first messages of mailboxes.
func headsOf(instances []*mailbox.Instance) (ids []string) {
	for _, i := range instances {
		if i.HeadID != "" {
			ids = append(ids, i.HeadID)
		}
	}
	return ids
}

// ReadLive implements mailbox.Reader.
func (w *work) ReadLive(i *mailbox.Instance, sequence int64) (m *mailbox.Message, err error) {
	st, args := messagesQueued, []any{i.ID, sequence}
	if sequence == i.StoredHead() {
		st, args = messagesByID, []any{i.HeadID}
	}
	err = w.each(st, len(args), args, func(r row) error {
		m = &mailbox.Message{}
		readMessage(r, &m.Message)
		return nil
	})
	return m, err
}
