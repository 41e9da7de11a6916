// Package groupcommit writes the ends of turns, new messages and everything else that the engine stores in common transactions.
//
// A flush is one such transaction. While it runs, the items of the next one gather. There is no timer, and no goroutine while there
// is nothing to write. If the store supports parallel flushes and many ends of turns or many new messages wait, another flush writes them
// at the same time. Items of one actor are never in two flushes at once: the later ones wait until the results of the earlier ones were
// processed.
package groupcommit

import (
	"context"
	"errors"
	"runtime"
	"slices"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/internal/inflight"
	"github.com/lockstep-go/lockstep/runtime/internal/tasks"
	"github.com/lockstep-go/lockstep/runtime/internal/telemetry"
)

const (
	// maxFlush limits the items of one transaction, except of a bulk.
	maxFlush = 256
	// bulkFlush is the size of a flush of new messages beside the main one. It can leave the main flush too few items to fill it, because
	// the others wait for their actors. With twice the size, n messages still need at most n/maxFlush + 1 commits (F37).
	bulkFlush = 2 * maxFlush
	// A flush that stores maxStaged effects, sends and reminders takes no further commit with more than fewStaged. Small ones pass those.
	maxStaged = 2000
	fewStaged = 32
	// minSecondFlush is how many ends of turns and effects must wait for another flush to start beside the running one.
	minSecondFlush = 20
	// minRetry is how long a flush is tried again at least, before its items get the error.
	minRetry = 10 * time.Second
	// maxFlushSample is the most that one flush counts in FlushDuration, so that a wait for a lock does not distort it.
	maxFlushSample = 5 * time.Millisecond
	// flushSamples is about how many flushes count in FlushDuration and CallerShare.
	flushSamples = 32
)

// Actors is what the Writer needs to know about the turns of this process. turns.Claimer implements it.
type Actors interface {
	// RequestClaims asks the store to claim those new messages of the flush that this process can run at once.
	RequestClaims(*store.Flush)
	// Holds reports whether a turn under this lease runs in this process, or its end is on the way to the database.
	Holds(store.Fence) bool
}

// Writer writes items in flushes. It is safe for concurrent use.
type Writer struct {
	// Actors must be set before the first Submit.
	Actors Actors

	db         store.Store
	tasks      *tasks.Scheduler
	emit       *telemetry.Emitter
	lease      time.Duration
	maxFlushes int // at the same time

	mu          sync.Mutex
	pending     []*Item
	ends        int                  // of turns and effects, among those pending
	delivered   []deliveredBroadcast // to be deleted by the next flush
	flushAlone  bool                 // the delivered broadcasts do not wait for other items any longer
	mainRunning bool                 // the goroutine that writes all items
	others      int                  // goroutines that only write such ends, or a bulk of new messages
	busyActors  map[actors.Address]bool
	lastFailed  bool
	meanFlush   time.Duration    // moving average
	callerShare float64          // moving average
	running     inflight.Counter // all these goroutines
}

// deliveredBroadcast is a broadcast whose row is no longer needed.
type deliveredBroadcast struct {
	id    string
	actor actors.Address
}

// New returns a Writer. A flush that fails with a transient error is retried for at least the length of a lease.
func New(db store.Store, tasks *tasks.Scheduler, emit *telemetry.Emitter, lease time.Duration) *Writer {
	return &Writer{db: db, tasks: tasks, emit: emit, lease: lease, maxFlushes: max(1, db.Traits().Flushes)}
}

// Submit hands over items to be written by the next flush.
func (w *Writer) Submit(items ...*Item) {
	w.mu.Lock()
	w.add(items...)
	if !w.mainRunning {
		w.mainRunning = true
		w.running.Add()
		go w.run(true)
	} else {
		w.startAnother()
	}
	w.mu.Unlock()
}

func (w *Writer) add(items ...*Item) {
	w.pending = append(w.pending, items...)
	for _, i := range items {
		if i.endsWork() {
			w.ends++
		}
	}
}

// startAnother starts a flush beside the running ones, if enough waits for it.
func (w *Writer) startAnother() {
	bulk := w.others == 0 && len(w.pending) >= bulkFlush
	if (w.ends >= minSecondFlush || bulk) && w.others+1 < w.maxFlushes {
		w.others++
		w.running.Add()
		go w.run(false)
	}
}

// Withdraw takes back an enqueue whose caller gives up. It returns false if a flush has taken it: the message may be stored then, unless
// another session has locked its actor.
func (w *Writer) Withdraw(i *Item) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	i.withdrawn = true
	return !i.inFlush
}

// DeleteBroadcast deletes the row of a delivered broadcast with the next flush.
func (w *Writer) DeleteBroadcast(id string, actor actors.Address) {
	w.mu.Lock()
	w.delivered = append(w.delivered, deliveredBroadcast{id, actor})
	w.mu.Unlock()
}

// DeleteBroadcastsNow starts a flush for delivered broadcasts if there are no other items.
func (w *Writer) DeleteBroadcastsNow() {
	w.mu.Lock()
	left := len(w.delivered) > 0 && len(w.pending) == 0
	w.flushAlone = left
	w.mu.Unlock()
	if left {
		w.Submit()
	}
}

// FlushDuration returns how long the last flushes took on average, at most maxFlushSample. It grows from zero with the first flushes.
func (w *Writer) FlushDuration() time.Duration {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.meanFlush
}

// CallerShare returns how many of the last flushes stored messages of callers, from 0 for none to 1 for all.
func (w *Writer) CallerShare() float64 {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.callerShare
}

// Wait waits until nothing is being written. It returns false if that takes longer than limit.
func (w *Writer) Wait(limit time.Duration) bool { return w.running.Wait(limit) }

// run writes flushes until nothing is left for it: all items if main is set, and otherwise those of nextOther.
func (w *Writer) run(main bool) {
	defer w.running.Done()
	for {
		runtime.Gosched() // items that are about to be submitted may still join
		w.mu.Lock()
		if !main && !w.mainRunning { // the main goroutine has ended, and items that waited for its last flush may be left
			main, w.mainRunning = true, true
			w.others--
		}
		items, delivered := w.next(main)
		if len(items) == 0 && (len(delivered) == 0 || !w.flushAlone) {
			w.delivered = append(w.delivered, delivered...)
			if main {
				w.mainRunning = false
			} else {
				w.others--
			}
			w.mu.Unlock()
			return
		}
		if main && !isSingleAction(items) {
			w.flushAlone = false
		}
		locked := w.lockActors(items, delivered)
		if len(items) == maxFlush {
			w.startAnother()
		}
		w.mu.Unlock()
		w.flush(items, delivered)
		w.mu.Lock()
		for _, a := range locked {
			delete(w.busyActors, a)
		}
		w.mu.Unlock()
		if len(items) > 1 {
			yieldToWoken()
		}
	}
}

// yieldToWoken lets the turns and callers that a flush has woken run first, so that their next items join the next flush and do not wait for
// the one after it. runtime.Gosched is not enough, because an idle processor continues the yielding goroutine at once. A new goroutine
// runs next on its processor, until another new one moves it to the end of the queue. Only the size of flushes depends on that order.
func yieldToWoken() {
	var wg sync.WaitGroup
	wg.Go(func() {})
	wg.Go(func() {})
	wg.Wait()
}

// next removes the items of the next flush from those pending. A commit with a commit action is alone in its flush, and the items behind
// it wait. If there are more items than one flush can hold, those for which running turns wait come before the messages of new callers,
// which keep a quarter of the room.
func (w *Writer) next(main bool) (items []*Item, delivered []deliveredBroadcast) {
	if !main {
		return w.nextOther(), nil
	}
	if len(w.pending) > maxFlush && !w.pending[0].hasAction() {
		items = w.pick(items, maxFlush-maxFlush/4, func(i *Item) bool {
			return i.Enqueue == nil && !i.hasAction() && !w.busyActors[i.Actor]
		})
	}
	first, behindAction := len(items) == 0, false
	items = w.pick(items, maxFlush, func(i *Item) bool {
		if behindAction || w.busyActors[i.Actor] {
			return false
		}
		behindAction = i.hasAction()
		fits := first || !behindAction
		first = false
		return fits
	})
	if isSingleAction(items) {
		return items, nil
	}
	all := w.delivered
	w.delivered = nil
	for _, d := range all {
		if w.busyActors[d.actor] {
			w.delivered = append(w.delivered, d)
		} else {
			delivered = append(delivered, d)
		}
	}
	return items, delivered
}

// nextOther removes the items of a flush beside the main one from those pending: ends of turns and effects if there are enough, and
// otherwise a bulk of new messages. Only one bulk is written at a time, because each new actor takes one of the server's limited locks.
func (w *Writer) nextOther() []*Item {
	switch {
	case w.ends >= minSecondFlush && w.hasPending(minSecondFlush, w.fitsOther):
		return w.pick(nil, maxFlush, w.fitsOther)
	case w.others == 1 && w.hasPending(bulkFlush, w.fitsBulk):
		return w.pick(nil, bulkFlush, w.fitsBulk)
	}
	return nil
}

// fitsBulk reports whether an item is a new message that a flush beside the main one can write.
func (w *Writer) fitsBulk(i *Item) bool { return i.Enqueue != nil && !w.busyActors[i.Actor] }

// fitsOther reports whether an item can be written by a flush beside the main one.
func (w *Writer) fitsOther(i *Item) bool {
	return i.endsWork() && !i.hasAction() && !w.busyActors[i.Actor]
}

// hasPending reports whether at least n of the pending items fit.
func (w *Writer) hasPending(n int, fits func(*Item) bool) bool {
	for _, i := range w.pending {
		if fits(i) {
			if n--; n == 0 {
				return true
			}
		}
	}
	return false
}

// pick moves items that fit from those pending to the given ones, up to limit, and drops those that were withdrawn.
func (w *Writer) pick(items []*Item, limit int, fits func(*Item) bool) []*Item {
	staged := 0
	for _, i := range items {
		staged += i.staged()
	}
	w.pending = slices.DeleteFunc(w.pending, func(i *Item) bool {
		switch {
		case len(items) == limit:
			return false
		case i.withdrawn:
			return true
		case staged >= maxStaged && i.staged() > fewStaged, !fits(i):
			return false
		}
		staged += i.staged()
		i.inFlush = true
		items = append(items, i)
		if i.endsWork() {
			w.ends--
		}
		return true
	})
	return items
}

// lockActors keeps other flushes from writing items of the same actors.
func (w *Writer) lockActors(items []*Item, delivered []deliveredBroadcast) (locked []actors.Address) {
	if w.maxFlushes < 2 {
		return nil
	}
	if w.busyActors == nil {
		w.busyActors = map[actors.Address]bool{}
	}
	for _, i := range items {
		if i.Actor != (actors.Address{}) {
			locked = append(locked, i.Actor)
		}
	}
	for _, d := range delivered {
		locked = append(locked, d.actor)
	}
	for _, a := range locked {
		w.busyActors[a] = true
	}
	return locked
}

// flush writes items in one transaction and reports the results.
func (w *Writer) flush(items []*Item, delivered []deliveredBroadcast) {
	f := w.newFlush(items, delivered)
	w.Actors.RequestClaims(f)
	began := time.Now()
	err := w.write(f)
	w.flushed(items, delivered, time.Since(began), err)
	// In the order in which the store worked: the end of a turn is reported before the message that follows it.
	for _, turns := range [2]bool{true, false} {
		for _, i := range items {
			if i.endsTurn() == turns {
				w.finish(i, err)
			}
		}
	}
	w.keepOrder(items)
}

// keepOrder moves pending messages behind those of the same actor that a flush has submitted again, which were sent before them.
func (w *Writer) keepOrder(flushed []*Item) {
	w.mu.Lock()
	defer w.mu.Unlock()
	again, of := map[*Item]bool{}, map[actors.Address]bool{}
	for _, i := range flushed {
		if i.Enqueue != nil && !i.inFlush {
			again[i], of[i.Actor] = true, true
		}
	}
	if len(again) == 0 {
		return
	}
	var later []*Item
	w.pending = slices.DeleteFunc(w.pending, func(i *Item) bool {
		moves := i.Enqueue != nil && of[i.Actor] && !again[i]
		if moves {
			later = append(later, i)
		}
		return moves
	})
	w.pending = append(w.pending, later...)
}

// write writes a flush, and retries after transient errors.
func (w *Writer) write(f *store.Flush) error {
	began := time.Now()
	for wait := 5 * time.Millisecond; ; wait = min(2*wait, time.Second) {
		err := w.db.Flush(context.Background(), f)
		if !errors.Is(err, store.ErrTransient) && !errors.Is(err, store.ErrNotWritable) {
			return err
		}
		if time.Since(began) > max(minRetry, w.lease) { // until then this process may still commit its finished turns
			return err
		}
		w.emit.FlushRetried(err, wait)
		w.mu.Lock()
		w.lastFailed = true // another server may answer the retry
		w.mu.Unlock()
		time.Sleep(wait)
	}
}

// flushed notes and reports how a flush ended. A flush that failed may have claimed messages whose turns were never started, so the next
// one that succeeds wakes the task that gives those back.
func (w *Writer) flushed(items []*Item, delivered []deliveredBroadcast, took time.Duration, err error) {
	w.tasks.Active()
	w.mu.Lock()
	recovered := w.lastFailed && err == nil
	w.lastFailed = err != nil
	w.meanFlush += (min(took, maxFlushSample) - w.meanFlush) / flushSamples
	w.callerShare -= w.callerShare / flushSamples
	if slices.ContainsFunc(items, func(i *Item) bool { return i.Enqueue != nil }) {
		w.callerShare += 1.0 / flushSamples
	}
	if err != nil {
		w.delivered = append(w.delivered, delivered...)
	}
	w.mu.Unlock()
	if recovered {
		w.tasks.Wake(tasks.LostClaims, 0)
	}
	busy := 0
	for _, i := range items {
		if i.isBusy() {
			busy++
		}
	}
	w.emit.FlushWritten(len(items), busy, took, err)
}

// finish reports the result of a flush to one of its items. If the answer to the commit was lost, enqueues and effects are written once
// more: the store then finds the message that it has stored, or that the effect has ended. Items whose row another session has locked
// are written again too.
func (w *Writer) finish(i *Item, err error) {
	if (i.Enqueue != nil || i.Effect != nil) && errors.Is(err, store.ErrUnclear) && !i.resent {
		i.resent = true
		if w.resubmit(i) {
			return
		}
	}
	if err == nil && i.isBusy() {
		outcome := i.outcome()
		*outcome = ""
		if w.resubmit(i) {
			return
		}
		*outcome = store.Busy
	}
	i.Receiver.Flushed(err)
}

// resubmit submits an item again. It returns false if its caller has given up.
func (w *Writer) resubmit(i *Item) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	if i.withdrawn {
		return false
	}
	i.inFlush = false
	w.add(i)
	return true
}
