package outbox

import (
	"maps"
	"sync"

	"github.com/lockstep-go/lockstep/internal/store"
)

// running are the effects that this process has claimed, and those that a commit is about to claim for it.
type running struct {
	committed chan struct{} // of capacity 1: commits have claimed effects

	mu      sync.Mutex
	workers map[string]int         // of each queue
	free    map[string]int         // how many more effects of each queue can start; nil if none are performed now
	waiting map[string]bool        // queues of which due effects may be waiting for a free worker
	effects map[*store.Effect]bool // all of them, true once the attempt has started
	ready   []*store.Effect        // claimed by commits, and not started
}

// open lets effects start, with this many workers for each queue.
func (r *running) open(workers map[string]int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.committed == nil {
		r.committed = make(chan struct{}, 1)
	}
	r.workers, r.free, r.waiting, r.effects = workers, maps.Clone(workers), map[string]bool{}, map[*store.Effect]bool{}
}

// close lets no more effects start. It returns those that were claimed and not started.
func (r *running) close() []*store.Effect {
	r.mu.Lock()
	defer r.mu.Unlock()
	left := r.ready
	r.free, r.ready = nil, nil
	for _, e := range left {
		delete(r.effects, e)
	}
	return left
}

// reserve reserves a worker for an effect that a commit is about to claim. It returns false if none is free.
func (r *running) reserve(e *store.Effect) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.free == nil {
		return false
	}
	if r.free[e.Queue] <= 0 {
		r.waiting[e.Queue] = true
		return false
	}
	r.free[e.Queue]--
	r.effects[e] = false
	return true
}

// start makes next return a reserved effect. It returns false if no effects are performed any more.
func (r *running) start(e *store.Effect) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.free == nil {
		return false
	}
	r.ready = append(r.ready, e)
	select {
	case r.committed <- struct{}{}:
	default:
	}
	return true
}

// next returns the reserved effects that start now.
func (r *running) next() []*store.Effect {
	r.mu.Lock()
	defer r.mu.Unlock()
	ready := r.ready
	r.ready = nil
	for _, e := range ready {
		r.effects[e] = true
	}
	return ready
}

// takeFree reserves all free workers and returns how many effects of each queue may be claimed. Until add is called, no commit can reserve
// a worker.
func (r *running) takeFree() map[string]int {
	r.mu.Lock()
	defer r.mu.Unlock()
	free := map[string]int{}
	for queue, n := range r.free {
		if n > 0 {
			free[queue], r.free[queue], r.waiting[queue] = n, 0, false
		}
	}
	return free
}

// add adds the effects that were claimed for the workers of takeFree, and frees the workers that are left.
func (r *running) add(taken map[string]int, claimed []store.Effect) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for i := range claimed {
		taken[claimed[i].Queue]--
		r.effects[&claimed[i]] = true
	}
	for queue, n := range taken {
		r.free[queue] += n
		r.waiting[queue] = r.waiting[queue] || n == 0
	}
}

// remove removes an effect whose end was recorded, or that was not started.
func (r *running) remove(e *store.Effect) {
	r.mu.Lock()
	delete(r.effects, e)
	r.mu.Unlock()
}

// freeWorker frees the worker of an effect. It reports whether other effects of the same queue may be waiting for it.
func (r *running) freeWorker(e *store.Effect) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.free == nil {
		return false
	}
	r.free[e.Queue] = min(r.free[e.Queue]+1, r.workers[e.Queue])
	return r.waiting[e.Queue]
}

// ids returns the effects whose leases must be renewed.
func (r *running) ids() (ids []string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for e := range r.effects {
		ids = append(ids, e.ID)
	}
	return ids
}

// started returns how many attempts are running.
func (r *running) started() (n int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, started := range r.effects {
		if started {
			n++
		}
	}
	return n
}

// Busy returns, by queue, how many attempts are running or being recorded, and how many workers there are.
func (x *Effects) Busy() (busy, workers map[string]int) {
	r := &x.running
	r.mu.Lock()
	defer r.mu.Unlock()
	busy = map[string]int{}
	for e, started := range r.effects {
		if started {
			busy[e.Queue]++
		}
	}
	return busy, maps.Clone(r.workers)
}
