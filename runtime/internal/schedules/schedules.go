// Package schedules enqueues the jobs that repeat.
//
// The schedules of a job are reminders of one actor, so each occurrence is handled once, whichever process is running. The actor's type belongs to the
// runtime, so a build that has dropped the job can still end its schedules.
//
// Each process lists its schedules in its row of the registry, and sends them to their actors when it starts. A schedule ends if no running process lists
// it. So the processes of a rolling deploy, and programs that share a database, do not undo each other's schedules.
//
// The tests are in package runtime, and their names begin with TestJ5.
package schedules

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/jobactor"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/runtime/internal/ids"
	"github.com/lockstep-go/lockstep/runtime/internal/program"
	"github.com/lockstep-go/lockstep/runtime/internal/registry"
	"github.com/lockstep-go/lockstep/runtime/internal/tasks"
)

// compareEvery is how often a process compares the stored schedules with those of the live processes.
const compareEvery = 5 * time.Minute

// The messages of the actor.
const (
	opUpdate = "update" // has the schedules of the sender's build
	opDue    = "due"    // has the id of a schedule
)

// Scheduler keeps the stored schedules. All fields must be set before it is used, except by Define.
type Scheduler struct {
	Store    store.Store
	Program  *program.Program
	Registry *registry.Registry
	// Enqueue stores a message, and starts its turn if the flush has claimed it.
	Enqueue func(context.Context, *store.Enqueue) error

	SingleOwner bool          // no other process can start or stop
	Silent      time.Duration // without a heartbeat until operators are told that a process is lost
	Retention   time.Duration // of jobs that were given up; negative keeps them

	due *actors.MessageType[state, string, actors.None]
}

// Define returns the type of the actor.
func (s *Scheduler) Define() *actors.Definition {
	typ := actors.Define("schedule", func() state { return state{Schedules: map[string]*schedule{}} })
	typ.Definition().Name = program.ScheduleType
	actors.Message[[]program.Schedule, actors.None](typ, opUpdate).Handle(s.update)
	s.due = actors.Message[string, actors.None](typ, opDue)
	s.due.Handle(s.handleDue)
	return typ.Definition()
}

// update starts the schedules of a process.
func (s *Scheduler) update(st *state, t *actors.Turn[state], schedules []program.Schedule) (actors.None, error) {
	p, err := s.endDropped(st, t, schedules)
	if err != nil {
		return actors.None{}, err
	}
	for _, x := range p.start(schedules) {
		when, err := untyped.ParseCalendar(x.Calendar)
		if err != nil {
			return actors.None{}, err
		}
		s.due.Schedule(t, when, x.ID, actors.Key(x.ID))
	}
	enqueue(t, p.takeJobs())
	return actors.None{}, nil
}

// handleDue enqueues the jobs of all schedules that are due, so the order in which their reminders arrive has no effect.
func (s *Scheduler) handleDue(st *state, t *actors.Turn[state], id string) (actors.None, error) {
	p, err := s.endDropped(st, t, nil)
	if err != nil {
		return actors.None{}, err
	}
	// If this host lacks the time zone of the calendar, only the reminder shows that an occurrence is due.
	minute := t.Now().UTC().Truncate(time.Minute)
	if x := st.Schedules[id]; x != nil && !x.ended() && x.next(x.Since).IsZero() && minute.After(x.Since) {
		p.markDue(x, minute)
	}
	enqueue(t, p.takeJobs())
	return actors.None{}, nil
}

// endDropped ends the schedules that no process runs, except for those that the turn's message has. It returns the plan for the rest of the turn.
func (s *Scheduler) endDropped(st *state, t *actors.Turn[state], sent []program.Schedule) (*plan, error) {
	processes, err := s.processes(t.Context())
	if err != nil {
		return nil, err
	}
	for _, x := range st.dropped(processes, slices.Concat(s.Program.Schedules[t.ID()], sent)) {
		x.EndedAt = t.Now()
		s.due.Cancel(t, actors.Key(x.ID))
	}
	return newPlan(st, t.Now(), processes), nil
}

// enqueue stages jobs. This build may lack their type. They then wait for a process that has it.
func enqueue(t *actors.Turn[state], jobs []job) {
	typ := actors.Define("job", func() untyped.JobState { return untyped.JobState{} })
	typ.Definition().Name = jobactor.Type(t.ID())
	run := actors.Message[json.RawMessage, actors.None](typ, untyped.JobOperation)
	for _, j := range jobs {
		run.Send(t, typ.Ref(j.actorID), j.arguments)
	}
}

// Run stores the schedules of this process, and then keeps comparing the stored ones with those of the live processes until ctx ends. In a program
// without jobs it does nothing: schedules that such a program has dropped end at their next occurrence.
func (s *Scheduler) Run(ctx context.Context) error {
	if len(s.Program.JobTypes) == 0 {
		<-ctx.Done()
		return nil
	}
	// Other processes end these schedules unless the registry shows that this one runs.
	if err := s.Registry.StorePhase(ctx); err != nil {
		return fmt.Errorf("record that this process runs: %w", err)
	}
	// They are sent even if they are stored, because a turn that began before this process was registered may be about to end them.
	if err := s.sendUpdates(ctx, slices.Sorted(maps.Keys(s.Program.Schedules))); err != nil {
		return err
	}
	for ctx.Err() == nil {
		outdated, err := s.outdated(ctx)
		if err == nil {
			err = s.sendUpdates(ctx, outdated)
		}
		if err != nil {
			return err
		}
		if s.SingleOwner {
			<-ctx.Done()
		}
		tasks.Sleep(ctx, compareEvery)
	}
	return nil
}

// outdated returns the jobs that have a schedule to end, or lack one of this process. That happens if this process was taken for dead, or the
// database was restored.
func (s *Scheduler) outdated(ctx context.Context) (names []string, err error) {
	all, err := s.names(ctx)
	if err != nil || len(all) == 0 {
		return nil, err
	}
	stored, err := s.read(ctx, all)
	if err != nil {
		return nil, err
	}
	processes, err := s.processes(ctx)
	if err != nil {
		return nil, err
	}
	for _, name := range all {
		actor, own := stored[name], s.Program.Schedules[name]
		if actor.instance.Pending > 0 { // an update may be on its way
			continue
		}
		if len(actor.dropped(processes, own)) > 0 || slices.ContainsFunc(own, actor.lacks) {
			names = append(names, name)
		}
	}
	return names, nil
}

// sendUpdates stores a message with the schedules of this process for each of the jobs.
func (s *Scheduler) sendUpdates(ctx context.Context, names []string) error {
	for _, name := range names {
		arguments, err := json.Marshal(s.Program.Schedules[name])
		if err != nil {
			return err
		}
		err = s.Enqueue(ctx, &store.Enqueue{Message: store.Message{
			ID: ids.New(), Type: program.ScheduleType, ActorID: name, Operation: opUpdate, Arguments: arguments, Origin: store.FromClient,
			MaxAttempts: 100, // crashes must not lose it, whatever Config.Attempts is
		}})
		if err != nil {
			return fmt.Errorf("store the schedules of job %s: %w", name, err)
		}
	}
	return nil
}
