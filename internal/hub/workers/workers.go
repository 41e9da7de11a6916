// Package workers runs short tasks on a few goroutines that stay ready, because a new goroutine would have to grow its stack again for
// each task.
package workers

import "sync"

// maxIdle is the number of goroutines that wait for the next task.
const maxIdle = 64

// Pool runs tasks. Its zero value is not started.
type Pool struct {
	mu      sync.RWMutex
	open    bool
	running sync.WaitGroup
	tasks   chan func()
	idle    chan struct{} // holds a token for each goroutine that waits
	closed  chan struct{}
	signals sync.Pool // channels for Do, so that an idle caller has none
}

// Start makes the pool accept tasks.
func (p *Pool) Start() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.open = true
	p.tasks, p.idle, p.closed = make(chan func()), make(chan struct{}, maxIdle), make(chan struct{})
}

// Go runs a task on another goroutine. It returns false, and does not run it, if the pool is not started or was closed.
func (p *Pool) Go(task func()) bool {
	p.mu.RLock()
	defer p.mu.RUnlock()
	if !p.open {
		return false
	}
	select {
	case p.tasks <- task:
	default:
		p.running.Go(func() { p.work(task) })
	}
	return true
}

// Do runs a task on another goroutine and waits until it has ended. It does not run it if Go would not.
func (p *Pool) Do(task func()) {
	done, ok := p.signals.Get().(chan struct{})
	if !ok {
		done = make(chan struct{})
	}
	defer p.signals.Put(done)
	if p.Go(func() { task(); done <- struct{}{} }) {
		<-done
	}
}

func (p *Pool) work(task func()) {
	for {
		task()
		select {
		case p.idle <- struct{}{}:
		default:
			return // enough others wait
		}
		select {
		case task = <-p.tasks:
			<-p.idle
		case <-p.closed:
			return
		}
	}
}

// Close makes the pool refuse further tasks. Wait then returns when all tasks have ended.
func (p *Pool) Close() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.open {
		p.open = false
		close(p.closed)
	}
}

// Wait waits for the goroutines of a closed pool.
func (p *Pool) Wait() { p.running.Wait() }
