package schedules

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/internal/jobactor"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/internal/program"
	"github.com/lockstep-go/lockstep/runtime/internal/registry"
)

// This file describes schedules to operators. It only reads, so it works in any program, and while no process runs.

// missedAfter is how long an occurrence may wait before its schedule counts as stopped.
const missedAfter = 30 * time.Second

// The outcomes of a schedule's last job.
const (
	waiting  = "waiting"
	running  = "running"
	retrying = "retrying"
	givenUp  = "given_up"
	finished = "finished"
	unknown  = "unknown"
)

// Status describes a stored schedule.
type Status struct {
	program.Schedule
	Job     string
	EndedAt time.Time
	LastRun time.Time
	Outcome string // "" if LastRun is zero
	Stop    Stop   // zero unless it has stopped
}

// Stop describes a schedule that has missed an occurrence, although no deploy has changed or removed it.
type Stop struct {
	Since    time.Time // the first missed occurrence
	Cause    Cause
	LastBeat time.Time // of the last process that ran the schedule
}

// Cause is why a schedule has stopped.
type Cause int

// The causes. The first four are about the last process that ran the schedule.
const (
	ProcessStopped Cause = iota + 1
	ProcessDrains
	ProcessLost
	ProcessForgotten // its row has expired
	ActorPaused
	ActorLate
)

// Statuses describes the stored schedules of one job, or of all if name is "".
func (s *Scheduler) Statuses(ctx context.Context, name string) (list []Status, err error) {
	names := []string{name}
	if name == "" {
		if names, err = s.names(ctx); err != nil || len(names) == 0 {
			return nil, err
		}
	}
	now, err := s.Store.Now(ctx)
	if err != nil {
		return nil, fmt.Errorf("read the database's clock: %w", err)
	}
	stored, err := s.read(ctx, names)
	if err != nil {
		return nil, err
	}
	processes, err := s.processes(ctx)
	if err != nil {
		return nil, err
	}
	for i, p := range processes {
		// There may be no process that could mark a dead one. A single owner sends no heartbeats while it is idle.
		if p.Kind != registry.OwnerKind && now.Sub(p.BeatAt) > s.Silent {
			processes[i].State = "stopped"
		}
	}
	for _, name := range slices.Sorted(maps.Keys(stored)) {
		statuses, err := s.describe(ctx, stored[name], now, processes)
		if err != nil {
			return nil, fmt.Errorf("read the last run of job %s: %w", name, err)
		}
		list = append(list, statuses...)
	}
	return list, nil
}

// describe returns the schedules of one job.
func (s *Scheduler) describe(ctx context.Context, actor storedActor, now time.Time, processes []process) (list []Status, err error) {
	p := newPlan(&actor.state, now, processes)
	outcomes, err := s.outcomes(ctx, actor, now)
	if err != nil {
		return nil, err
	}
	for _, x := range p.sorted() {
		status := Status{Schedule: x.Schedule, Job: actor.instance.Key.ID, EndedAt: x.EndedAt}
		if last, ok := p.Last[x.ID]; ok {
			status.LastRun, status.Outcome = last.Time, outcomes[last.ActorID]
			if newer := x.latest(last.Since, x.Since); !newer.IsZero() { // a process of release 0.4 has enqueued its job
				status.LastRun, status.Outcome = newer, unknown
			}
		}
		list = append(list, status)
	}
	for _, x := range p.dropped(processes, nil) {
		x.EndedAt = now // as the actor's next turn will
	}
	for i := range list {
		list[i].Stop = p.stopOf(list[i], actor.instance.Paused)
	}
	return list, nil
}

// outcomes returns the outcomes of the last jobs, by the ids of their actors. A job that has left nothing behind has finished.
func (s *Scheduler) outcomes(ctx context.Context, actor storedActor, now time.Time) (map[string]string, error) {
	if len(actor.Last) == 0 {
		return nil, nil
	}
	typ := jobactor.Type(actor.instance.Key.ID)
	outcomes := map[string]string{}
	for _, last := range actor.Last {
		switch {
		case actor.instance.Outbox: // the job is on its way to its actor
			outcomes[last.ActorID] = waiting
		case s.Retention > 0 && now.Sub(last.Time) > s.Retention:
			outcomes[last.ActorID] = unknown
		default:
			outcomes[last.ActorID] = finished
		}
	}
	jobs, err := s.Store.States(ctx, typ, slices.Collect(maps.Keys(outcomes)))
	if err != nil {
		return nil, err
	}
	for _, job := range jobs {
		effects, err := s.Store.ActorEffects(ctx, job.ID, 1)
		switch {
		case err != nil:
			return nil, err
		case len(effects) > 0:
			outcomes[job.Key.ID] = outcomeOf(effects[0])
		case job.Pending > 0:
			outcomes[job.Key.ID] = waiting
		case job.Letters && job.Version == 0: // its message was given up
			outcomes[job.Key.ID] = givenUp
		}
	}
	return outcomes, nil
}

func outcomeOf(e store.ActorEffect) string {
	switch {
	case e.Failed:
		return givenUp
	case e.Claimed:
		return running
	case e.Attempts > 0 || e.ErrorKind != "":
		return retrying
	}
	return waiting
}

// stopOf returns since when and why a schedule has stopped, or zero if it has not.
func (p *plan) stopOf(status Status, paused bool) Stop {
	x := p.Schedules[status.ID]
	stop := Stop{Since: x.next(x.Since), Cause: ActorLate}
	if paused {
		stop.Cause = ActorPaused
	}
	if !slices.ContainsFunc(p.processes, func(q process) bool { return q.runs(x) }) {
		if p.Owners[x.ID].DeployFrom.IsZero() || len(p.deployedOver(x)) > 0 || p.bestSuccessor(x, p.sorted()) != unrelated {
			return Stop{}
		}
		last, found := p.lastProcess(x)
		stop.Cause, stop.LastBeat = causeOf(last), last.BeatAt
		if !found {
			stop.Cause = ProcessForgotten
		} else if status.Outcome == waiting { // jobs are still enqueued until a killed process is known to be dead
			stop.Since = earlier(stop.Since, x.next(last.BeatAt))
		}
	}
	if stop.Since.IsZero() || p.now.Sub(stop.Since) <= missedAfter {
		return Stop{}
	}
	return stop
}

func causeOf(last process) Cause {
	switch {
	case last.meta.Phase == registry.AfterRun:
		return ProcessStopped
	case last.State == "draining":
		return ProcessDrains
	}
	return ProcessLost
}

func earlier(a, b time.Time) time.Time {
	if b.Before(a) {
		return b
	}
	return a
}
