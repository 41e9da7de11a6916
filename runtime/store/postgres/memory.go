package postgres

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

var unchanged = declare("Unchanged")

const (
	// maxRemembered bounds how many instances a memory has, some 500 B each.
	maxRemembered = 16_384
	// readingAge is how long a reading of the database's clock is preferred to a newer reading that lags behind it.
	readingAge = 10 * time.Second
)

// memory caches instances without waiting messages, as this store's transactions left them. A flush that affects only such
// instances needs to read nothing: its transaction compares them with the database, and writes nothing if one has changed.
// Every change of an instance or of its live messages changes one of the columns that are compared.
type memory struct {
	mu         sync.Mutex
	instances  map[string]*remembered
	actors     map[store.Key]*remembered
	broadcasts map[string]*remembered // by the id of the undelivered broadcast

	// How many transactions of this store use an instance or an actor now. What they will leave is not known yet.
	used       map[string]int
	usedActors map[store.Key]int

	unclear []*unclearFlush
	reading int64 // of the database's clock, without the store's offset
	readAt  time.Time
}

// remembered is an instance as a transaction left it.
type remembered struct {
	*mailbox.Instance
	broadcast      *store.Broadcast // that is not delivered yet, or nil
	broadcastKnown bool
}

// add remembers how a transaction left its instances.
func (m *memory) add(b *mailbox.Batch) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.instances == nil {
		m.instances, m.actors, m.broadcasts = map[string]*remembered{}, map[store.Key]*remembered{}, map[string]*remembered{}
	}
	for id, i := range b.Instances() {
		older := m.instances[id]
		m.drop(older)
		if !i.Settled() {
			continue
		}
		r := &remembered{Instance: i.Copy()}
		if r.broadcast, r.broadcastKnown = b.Pending(id); r.broadcast != nil {
			r.broadcast = new(*r.broadcast) // the runtime changes the one that it publishes
		} else if !r.broadcastKnown && older != nil && older.Broadcast == r.Broadcast {
			r.broadcast, r.broadcastKnown = older.broadcast, older.broadcastKnown
		}
		if r.broadcast != nil {
			m.broadcasts[r.broadcast.ID] = r
		}
		m.instances[id], m.actors[r.Actor] = r, r
		for _, any := range m.instances {
			if len(m.instances) <= maxRemembered {
				break
			}
			m.drop(any)
		}
	}
}

func (m *memory) drop(r *remembered) {
	if r == nil {
		return
	}
	delete(m.instances, r.ID)
	delete(m.actors, r.Actor)
	if r.broadcast != nil {
		delete(m.broadcasts, r.broadcast.ID)
	}
}

// forget drops instances that may have changed.
func (m *memory) forget(b *mailbox.Batch) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for id := range b.Instances() {
		m.drop(m.instances[id])
	}
}

// use notes that a transaction is about to use instances and actors, until release.
func (m *memory) use(ids []string, actors []store.Key) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.used == nil {
		m.used, m.usedActors = map[string]int{}, map[store.Key]int{}
	}
	for _, id := range ids {
		m.used[id]++
	}
	for _, k := range actors {
		m.usedActors[k]++
	}
}

func (m *memory) release(ids []string, actors []store.Key) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, id := range ids {
		if m.used[id]--; m.used[id] == 0 {
			delete(m.used, id)
		}
	}
	for _, k := range actors {
		if m.usedActors[k]--; m.usedActors[k] == 0 {
			delete(m.usedActors, k)
		}
	}
}

// delivered notes that broadcasts were delivered.
func (m *memory) delivered(ids []string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, id := range ids {
		if r := m.broadcasts[id]; r != nil {
			after := &remembered{Instance: r.Instance, broadcastKnown: true}
			m.instances[r.ID], m.actors[r.Actor] = after, after
			delete(m.broadcasts, id)
		}
	}
}

// recall returns the instances that f affects, or nil if f needs to read something. What it returns does not change.
func (m *memory) recall(f *store.Flush) map[string]*remembered {
	if len(f.Scans)+len(f.Failures)+len(f.Releases) > 0 || f.OnlyScans() {
		return nil
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	found := map[string]*remembered{}
	add := func(r *remembered) bool {
		if r == nil || m.used[r.ID]+m.usedActors[r.Actor] > 0 {
			return false
		}
		found[r.ID] = r
		return true
	}
	for _, c := range f.Commits {
		if r := m.instances[c.Fence.Instance]; !add(r) || c.Action != nil || len(c.CancelledEffects) > 0 || c.Broadcast != nil && !r.broadcastKnown {
			return nil
		}
	}
	for _, x := range f.Renewals {
		if !add(m.instances[x.Fence.Instance]) {
			return nil
		}
	}
	for _, o := range f.Effects { // settle needs the message to find out whether the end was written
		if !o.Success && !o.Continues || o.Again || o.Message == nil || !add(m.instances[o.Instance]) {
			return nil
		}
	}
	for _, e := range f.Enqueues {
		if !add(m.actors[store.Key{Type: e.Message.Type, ID: e.Message.ActorID}]) {
			return nil
		}
	}
	return found
}

// read records a reading of the database's clock that arrived just now.
func (m *memory) read(now int64) {
	m.mu.Lock()
	defer m.mu.Unlock()
	age := time.Since(m.readAt)
	if ahead := m.reading + age.Microseconds() - now; m.reading == 0 || age > readingAge || ahead <= 0 || ahead > time.Second.Microseconds() {
		m.reading, m.readAt = now, time.Now()
	}
}

// forgetClock forgets what was read of a clock that may have been set.
func (m *memory) forgetClock() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.reading = 0
}

// now returns the database's time, or a little less, and 0 if its clock was never read.
func (m *memory) now() int64 {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.reading == 0 {
		return 0
	}
	return m.reading + time.Since(m.readAt).Microseconds()
}

var (
	// errNotRemembered reports a flush that needs to read something.
	errNotRemembered = errors.New("the store does not remember everything that the flush needs")
	// errChanged reports a transaction that wrote nothing, because an instance was not as it was remembered.
	errChanged = errors.New("an instance has changed")
)

// flushRemembered writes a flush in one round trip, if the store remembers its instances. If it returns false, nothing was written.
func (s *engine) flushRemembered(ctx context.Context, f *store.Flush) (done bool, err error) {
	if d := s.memory.findUnclear(f); d != nil {
		return s.settle(ctx, d)
	}
	now, before := s.memory.now(), s.memory.recall(f)
	if before == nil || now == 0 {
		return false, nil
	}
	d := &unclearFlush{flush: f, before: before, now: now + s.offset.Load()}
	err = s.attempt(ctx, lockTimeout, func(w *work) error {
		if len(f.Delivered) > 0 {
			w.exec(broadcastDelivered, f.Delivered)
		}
		w.compare(before, f, d.now)
		return w.decide(d)
	})
	switch {
	case errors.Is(err, store.ErrUnclear):
		s.memory.addUnclear(d)
		err = fmt.Errorf("%w: %w", store.ErrTransient, err)
	case err != nil && (errors.Is(err, errNotRemembered) || errors.Is(err, errChanged) || refusesContent(err) || stale(err)):
		s.memory.forgetClock() // the clock may have been set; the normal flush reads it again
		return false, nil
	}
	return true, translate("flush", err)
}

// decide applies a flush to what is remembered.
func (w *work) decide(d *unclearFlush) error {
	w.remembered, w.Now = true, d.now
	for id, r := range d.before {
		w.AddInstance(r.Copy())
		if r.broadcast != nil && !slices.Contains(d.flush.Delivered, r.broadcast.ID) {
			w.AddPending(id, r.broadcast)
		} else if r.broadcastKnown {
			w.AddPending(id, nil)
		}
	}
	for _, o := range d.flush.Effects {
		w.AddEffect(o.ID, mailbox.Effect{Instance: o.Instance, Owner: o.Owner, Attempt: o.Attempt})
	}
	if err := w.Apply(d.flush); err != nil {
		return err
	}
	if !mailbox.All(d.flush, store.Done) { // only the database can say what is refused
		return errNotRemembered
	}
	w.save()
	return nil
}

// compare queues the statement that locks instances and effects, compares them with the remembered values, and looks up the
// idempotency keys of enqueues.
func (w *work) compare(before map[string]*remembered, f *store.Flush, now int64) {
	list := slices.Collect(maps.Values(before))
	instances, keys := []string{}, []string{}
	for _, e := range f.Enqueues {
		if m := &e.Message; m.IdempotencyKey != "" {
			n := slices.IndexFunc(list, func(r *remembered) bool { return r.Actor == store.Key{Type: m.Type, ID: m.ActorID} })
			instances, keys = append(instances, list[n].ID), append(keys, m.IdempotencyKey)
		}
	}
	offset := w.store.offset.Load()
	w.query(unchanged, func(rows pgx.Rows) error {
		var now int64
		err := rows.Scan(&now, &w.changed)
		w.store.memory.read(now - offset)
		return err
	},
		column(list, func(r *remembered) string { return r.ID }),
		column(list, func(r *remembered) int64 { return r.Head }),
		column(list, func(r *remembered) int64 { return r.Next }),
		column(list, func(r *remembered) string { return r.Owner }),
		column(list, func(r *remembered) string { return r.Token }),
		column(list, func(r *remembered) int64 { return r.Generation }),
		column(list, func(r *remembered) int64 { return r.LeaseUntil }),
		column(list, func(r *remembered) string { return r.HeadID }),
		column(list, func(r *remembered) string { return r.Message }),
		column(list, func(r *remembered) int64 { return r.Broadcast }),
		column(list, func(r *remembered) string { return r.History }),
		now, offset, instances, keys,
		column(f.Effects, func(o *store.EffectOutcome) string { return o.ID }),
		column(f.Effects, func(o *store.EffectOutcome) string { return o.Owner }),
		column(f.Effects, func(o *store.EffectOutcome) int { return o.Attempt }))
}
