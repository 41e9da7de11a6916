package sqlite

import (
	"slices"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

var (
	instancesByID    = declare("InstancesByID")
	instancesOf      = declare("InstancesOf")
	messageByID      = declare("MessageByID")
	messageByKey     = declare("MessageByKey")
	queuedRead       = declare("QueuedRead")
	broadcastPending = declare("BroadcastPending")
	effectMine       = declare("EffectMine")
)

// load reads the rows that a flush needs.
func (w *work) load(f *store.Flush) error {
	needs := mailbox.NeedsOf(f)
	for _, e := range f.Enqueues {
		if e.Cached != nil { // the primary key is faster to find, unless the actor was destroyed
			needs.Instances = append(needs.Instances, e.Cached.Instance)
		}
	}
	if err := w.loadInstances(needs.Instances, needs.Actors); err != nil {
		return err
	}
	for _, e := range needs.Messages {
		if err := w.loadStored(e, len(needs.Messages)); err != nil {
			return err
		}
	}
	for _, instance := range needs.Broadcasts {
		if err := w.loadBroadcast(instance); err != nil {
			return err
		}
	}
	for _, id := range needs.Effects {
		if w.loadCachedEffect(id) {
			continue
		}
		r, ok, err := w.first(effectMine, id)
		if err != nil {
			return err
		}
		if ok {
			w.AddEffect(id, mailbox.Effect{Instance: r.text(0), Owner: r.text(1), Attempt: int(r.int(2)), Withdrawn: r.int(3) == 0})
		}
	}
	return nil
}

// loadInstances reads instances by their ids, and then those of actors that are not among them.
func (w *work) loadInstances(ids []string, actors []store.Key) error {
	add := func(r row) error {
		w.AddInstance(&mailbox.Instance{
			ID: r.text(0), Actor: store.Key{Type: r.text(1), ID: r.text(2)}, Head: r.int(3), Next: r.int(4), HeadID: r.text(5), Tail: r.text(6),
			Owner: r.text(7), Token: r.text(8), Generation: r.int(9), LeaseUntil: r.int(10), Paused: r.int(11),
			Revision: r.int(12), Message: r.text(13), Broadcast: r.int(14), History: r.text(15),
		})
		return nil
	}
	slices.Sort(ids)
	ids = slices.DeleteFunc(slices.Compact(ids), func(id string) bool { return w.Instance(id) != nil || w.loadCachedInstance(id) })
	if len(ids) > 0 {
		if err := w.all(instancesByID, add, list(ids)); err != nil {
			return err
		}
	}
	actors = slices.DeleteFunc(actors, func(k store.Key) bool { return w.Actor(k) != nil })
	if len(actors) == 0 {
		return nil
	}
	return w.all(instancesOf, add, addresses(actors))
}

// loadStored reads the message that an enqueue may repeat. It looks for the message's id only if the transaction is a second try, or if
// the mailbox may be full after so many enqueues: usually the id is new, and if it is not, the table refuses it.
func (w *work) loadStored(e *store.Enqueue, enqueues int) error {
	m := &e.Message
	i := w.Actor(store.Key{Type: m.Type, ID: m.ActorID})
	if i == nil {
		return nil
	}
	if w.repeated || !i.HasRoom(enqueues, e.Cap) {
		if err := w.loadMessage(messageByID, m.ID); err != nil {
			return err
		}
	}
	if m.IdempotencyKey != "" {
		return w.loadMessage(messageByKey, i.ID, m.IdempotencyKey)
	}
	return nil
}

// messageColumns is how many columns the statements that read messages begin with.
const messageColumns = 22

// readMessage reads the first messageColumns columns of r into m.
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

// loadMessage reads a message that may be stored already.
func (w *work) loadMessage(by statement, args ...any) error {
	r, ok, err := w.first(by, args...)
	if ok {
		m := &mailbox.Message{}
		readMessage(r, &m.Message)
		w.AddMessage(m)
	}
	return err
}

// ReadLive implements mailbox.Reader.
func (w *work) ReadLive(i *mailbox.Instance, sequence int64) (*mailbox.Message, error) {
	by, key := queuedRead, []any{i.ID, sequence}
	if sequence == i.StoredHead() {
		by, key = messageByID, []any{i.HeadID}
	}
	r, ok, err := w.first(by, key...)
	if err != nil || !ok {
		return nil, err
	}
	m := &mailbox.Message{}
	readMessage(r, &m.Message)
	m.Type, m.ActorID = i.Actor.Type, i.Actor.ID
	return m, nil
}

func (w *work) loadBroadcast(instance string) error {
	r, ok, err := w.first(broadcastPending, instance)
	if err != nil || !ok {
		return err
	}
	b := &store.Broadcast{Instance: instance, ID: r.text(0), Previous: r.int(1)}
	if store.DecodeBroadcast(r.text(2), r.text(3), b) {
		w.AddPending(instance, b)
	}
	return nil
}
