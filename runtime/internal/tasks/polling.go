package tasks

import (
	"context"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
)

// Run fires timers and polls the database until ctx ends.
func (s *Scheduler) Run(ctx context.Context) error {
	if s.cfg.SingleOwner {
		s.pollAfterActivity(ctx)
	} else {
		s.pollForOthers(ctx)
	}
	return nil
}

// pollForOthers finds work that other processes make. Every Config.Poll it checks whether anything was committed, which is cheap. It
// polls if something was, and otherwise less and less often, down to every Config.PollIdle, until a poll finds work.
func (s *Scheduler) pollForOthers(ctx context.Context) {
	pause := s.cfg.Poll
	now := time.Now()
	nextCheck, nextPoll := now, now
	for ctx.Err() == nil {
		now = time.Now()
		if !now.Before(nextCheck) {
			if s.othersCommitted(ctx) {
				s.callers.RecheckAll()
				nextPoll, pause = now, s.cfg.Poll
			}
			nextCheck = now.Add(s.cfg.Poll)
		}
		if !now.Before(nextPoll) {
			if found, _ := s.Poll(ctx); found {
				pause = s.cfg.Poll
			} else {
				pause = min(2*pause, s.cfg.PollIdle)
			}
			now = time.Now()
			nextPoll = now.Add(pause)
		}
		s.sleepUntil(ctx, now, earlier(nextPoll, nextCheck))
	}
}

// othersCommitted reports whether another process has committed since the last call, if the database can tell that cheaply.
func (s *Scheduler) othersCommitted(ctx context.Context) bool {
	n, err := s.db.Changes(ctx)
	return err == nil && n != -1 && s.seen.Swap(n) != n
}

const (
	// maxIdle is the longest time between two polls of a process that has the database to itself.
	maxIdle = 24 * time.Hour
	// watchEvery is how often such a process checks whether the wall clock jumped, which asks the database nothing.
	watchEvery = 10 * time.Second
	// pollAfterTellTx is how long it polls after a TellTx, because nothing reports when that transaction commits.
	pollAfterTellTx = time.Minute
)

// pollAfterActivity is for a process that has the database to itself. It polls at the start, soon after this process did something,
// while something is due or the database does not answer, and after the wall clock jumped. Timers wake tasks for everything else.
func (s *Scheduler) pollAfterActivity(ctx context.Context) {
	const least = time.Millisecond
	pause, last := least, time.Time{}
	next := time.Now()
	watch := newClockWatch(s.WallClock)
	for ctx.Err() == nil {
		now := time.Now()
		if watch.jumped() {
			next = now
		}
		if s.takeActivity(now) {
			if now.Sub(last) > 2*s.cfg.PollIdle {
				pause = least
			}
			next = earlier(next, now.Add(pause))
		}
		if !now.Before(next) {
			found, err := s.Poll(ctx)
			now = time.Now()
			last, next = now, now.Add(maxIdle)
			if found || err != nil {
				next = now.Add(pause)
			}
			pause = min(2*pause, s.cfg.PollIdle)
		}
		s.sleepUntil(ctx, now, earlier(next, now.Add(watchEvery)))
	}
}

// sleepUntil waits for a time, or until a timer fires or is set.
func (s *Scheduler) sleepUntil(ctx context.Context, now, until time.Time) {
	if timer := s.fireTimers(now); !timer.IsZero() {
		until = earlier(until, timer)
	}
	timer := time.NewTimer(until.Sub(now))
	defer timer.Stop()
	select {
	case <-ctx.Done():
	case <-s.replan:
	case <-timer.C:
	}
}

func earlier(a, b time.Time) time.Time {
	if b.Before(a) {
		return b
	}
	return a
}

// Active notes that this process does something, so that one that has the database to itself polls soon.
func (s *Scheduler) Active() {
	if !s.cfg.SingleOwner {
		return
	}
	s.mu.Lock()
	first := !s.active
	s.active, s.lastActivity = true, time.Now()
	s.mu.Unlock()
	if first {
		signal(s.replan)
	}
}

// PollForAWhile makes the process poll for the length of pollAfterTellTx, whatever else happens.
func (s *Scheduler) PollForAWhile() {
	if !s.cfg.SingleOwner {
		return
	}
	s.mu.Lock()
	s.pollUntil = time.Now().Add(pollAfterTellTx)
	s.mu.Unlock()
	s.Active()
}

// takeActivity reports whether this process did something since the last call, or called PollForAWhile lately.
func (s *Scheduler) takeActivity(now time.Time) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	active := s.active || now.Before(s.pollUntil)
	s.active = false
	return active
}

// OwnerIdle reports whether this process has the database to itself and has done nothing with it for longer than d. If d is the length
// of a lease, nothing can have been left behind.
func (s *Scheduler) OwnerIdle(d time.Duration) bool {
	if !s.cfg.SingleOwner {
		return false
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	return time.Since(s.lastActivity) > d
}

// Poll asks the database what is due and sets the timers of the tasks. It reports whether anything is due now.
func (s *Scheduler) Poll(ctx context.Context) (found bool, err error) {
	due, err := s.db.Due(ctx, s.cfg.Types, s.cfg.Effects)
	if err != nil {
		if ctx.Err() == nil {
			s.emit.PartFailed(ctx, "polling", err, 0)
		}
		return false, err
	}
	if before, back := s.database.setBack(due.Now); back {
		if err := s.db.ClockSetBack(ctx, before); err != nil {
			s.emit.PartFailed(ctx, "polling", err, 0)
			return false, err
		}
		s.database.read(due.Now)
		return s.Poll(ctx) // the correction has changed what is due
	}
	for _, t := range []Task{Messages, Effects, Reminders, Sends} {
		found = s.setDue(t, &due) || found
	}
	if s.cfg.Queues {
		s.SetTimer(Effects, 0)
	}
	return found, nil
}

// SetTimerToDue sets the task's timer for when the database says that its work is due, so that the work does not wait for a poll.
func (s *Scheduler) SetTimerToDue(ctx context.Context, t Task) {
	if due, err := s.db.Due(ctx, s.cfg.Types, s.cfg.Effects); err == nil {
		s.setDue(t, &due)
	}
}

// setDue sets the task's timer and reports whether its work is due now.
func (s *Scheduler) setDue(t Task, due *store.Due) bool {
	at := map[Task]time.Time{Messages: due.Messages, Effects: due.Effects, Reminders: due.Reminders, Sends: due.Sends}[t]
	if at.IsZero() {
		return false
	}
	wait := at.Sub(due.Now)
	s.SetTimer(t, wait)
	return wait <= 0
}
