// Package tasks decides when the background tasks of a runtime run.
//
// A [Task] is one kind of background work, such as delivering messages between actors. Its loop sleeps until it is woken:
//   - at once, when this process has made work for it, or a hint of another process says that there is some,
//   - by a timer, when work becomes due,
//   - by polling, which finds everything else.
//
// Nothing relies on a wake-up: polling finds the same work, only later.
//
// On SQLite, the scheduler reads PRAGMA data_version every 100 ms, which shows that another process has committed.
//
// With a single owner, it polls only soon after this process has written something, to set the timers: within a millisecond, growing to a second
// under load. An idle process polls when a timer fires, when the wall clock jumps, or after a day. Heartbeats, recovery and retention stop one
// lease after the last write, because nothing can have been left behind.
package tasks

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/internal/callers"
	"github.com/lockstep-go/lockstep/runtime/internal/telemetry"
)

// Task is one kind of background work.
type Task int

// The background tasks.
const (
	Messages     Task = iota // claims actors whose next message is due, and starts their turns
	Effects                  // performs effects
	Reminders                // moves due reminders into mailboxes
	Sends                    // moves messages between actors into mailboxes
	Sweep                    // deletes the history of destroyed actors
	LostClaims               // gives back messages that this process has claimed without knowing it
	FinishedJobs             // deletes the actors of the jobs that this process has finished
	count
)

var names = [count]string{"work", "effects", "reminders", "sends", "sweep", "claims", "jobs"}

// String returns the name by which events and the log call the task.
func (t Task) String() string { return names[t] }

// Config configures a Scheduler.
type Config struct {
	Poll        time.Duration // between polls while they find work
	PollIdle    time.Duration // between polls after they found none for a while
	SingleOwner bool          // no other process uses the database, so an idle process does not poll
	Types       []string      // the actor types whose messages this process can run
	Effects     []string      // the effects that it can perform
	Queues      bool          // some of them are in queues with limits, for which the task Effects looks itself
}

// Scheduler wakes the background tasks of one runtime. It is safe for concurrent use.
type Scheduler struct {
	db      store.Store
	callers *callers.List
	emit    *telemetry.Emitter
	cfg     Config

	// WallClock is time.Now. Tests replace it before Run to simulate a clock that jumps.
	WallClock func() time.Time

	running  atomic.Bool
	wake     [count]chan struct{} // of capacity 1: a wake-up that comes while the task runs is kept
	replan   chan struct{}        // of capacity 1: the polling loop must look again for how long it can sleep
	seen     atomic.Int64         // the last result of store.Changes
	database databaseClock

	mu           sync.Mutex
	timers       [count]time.Time
	fired        [count]bool // the timer fired, and TimerFired has not reported it
	active       bool        // this process did something since the last poll
	lastActivity time.Time
	pollUntil    time.Time
}

// New returns a Scheduler whose tasks do not run yet.
func New(db store.Store, callers *callers.List, emit *telemetry.Emitter, cfg Config) *Scheduler {
	s := &Scheduler{
		db: db, callers: callers, emit: emit, cfg: cfg,
		WallClock: time.Now, replan: make(chan struct{}, 1), lastActivity: time.Now(),
	}
	for t := range s.wake {
		s.wake[t] = make(chan struct{}, 1)
	}
	return s
}

// Start notes that the background tasks run from now on, and wakes all of them. It returns false if they run already.
func (s *Scheduler) Start() bool {
	if !s.running.CompareAndSwap(false, true) {
		return false
	}
	for t := range count {
		s.Wake(t, 0)
	}
	return true
}

// Stop notes that the background tasks end.
func (s *Scheduler) Stop() { s.running.Store(false) }

// Running reports whether the background tasks run. If not, a call runs its actor itself, and other work waits for other processes.
func (s *Scheduler) Running() bool { return s.running.Load() }

// Wake makes a task look for work after a while, or at once if in is not positive, because this process did something.
func (s *Scheduler) Wake(t Task, in time.Duration) {
	s.SetTimer(t, in)
	s.Active()
}

// SetTimer is Wake for work that is not new. It does not make an idle process poll.
func (s *Scheduler) SetTimer(t Task, in time.Duration) {
	if in <= 0 {
		signal(s.wake[t])
		return
	}
	at := time.Now().Add(in)
	s.mu.Lock()
	first := s.timers[t].IsZero() || at.Before(s.timers[t])
	if first {
		s.timers[t] = at
	}
	s.mu.Unlock()
	if first {
		signal(s.replan)
	}
}

func signal(c chan<- struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}

// TimerFired reports whether the task's timer has fired since the last call.
func (s *Scheduler) TimerFired(t Task) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	fired := s.fired[t]
	s.fired[t] = false
	return fired
}

// fireTimers wakes the tasks whose time has come, and returns when the next timer fires, or zero.
func (s *Scheduler) fireTimers(now time.Time) (next time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for t, at := range s.timers {
		switch {
		case at.IsZero():
		case !at.After(now):
			s.timers[t], s.fired[t] = time.Time{}, true
			signal(s.wake[t])
			if s.cfg.SingleOwner {
				s.active, s.lastActivity = true, now
				signal(s.replan)
			}
		case next.IsZero() || at.Before(next):
			next = at
		}
	}
	return next
}

// Woken returns the channel that receives a value when the task is woken, for a task that does not use a Loop.
func (s *Scheduler) Woken(t Task) <-chan struct{} { return s.wake[t] }

// Loop makes a task do its work whenever it is woken:
//
//	loop := scheduler.Loop(tasks.Sends)
//	for loop.Next(ctx) {
//		more, err := deliver(ctx)
//		loop.Done(ctx, more, err)
//	}
type Loop struct {
	s        *Scheduler
	task     Task
	more     bool
	failures int
}

// Loop returns the loop of a task. It is for one goroutine.
func (s *Scheduler) Loop(t Task) *Loop { return &Loop{s: s, task: t} }

// Next waits until there may be work. It returns false when ctx has ended.
func (l *Loop) Next(ctx context.Context) bool {
	if l.more {
		return ctx.Err() == nil
	}
	select {
	case <-ctx.Done():
		return false
	case <-l.s.wake[l.task]:
		return ctx.Err() == nil
	}
}

// Done ends one step of the work. If there is more, Next returns at once. After an error, the task is woken again with a growing delay.
func (l *Loop) Done(ctx context.Context, more bool, err error) {
	l.more = more && err == nil
	if err == nil || ctx.Err() != nil {
		l.failures = 0
		return
	}
	l.failures++
	again := min(l.s.cfg.Poll<<min(l.failures, 10), 10*time.Second)
	l.s.emit.PartFailed(ctx, l.task.String(), err, again)
	l.s.Wake(l.task, again)
}

// Sleep waits for d, or until ctx ends.
func Sleep(ctx context.Context, d time.Duration) {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-ctx.Done():
	case <-timer.C:
	}
}
