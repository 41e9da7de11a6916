// Package jobs enqueues the jobs that repeat.
//
// The schedules of a job are reminders of one actor, so each occurrence is handled once, whichever process is running. The actor's type belongs to the
// runtime, so a build that has dropped the job can still end its schedules.
//
// Each process lists its schedules in its row of the registry, and sends them to their actors when it starts. A schedule ends if no live process lists
// it. So the processes of a rolling deploy, and programs that share a database, do not undo each other's schedules.
package jobs

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/internal/ids"
	"github.com/lockstep-go/lockstep/runtime/internal/program"
	"github.com/lockstep-go/lockstep/runtime/internal/registry"
	"github.com/lockstep-go/lockstep/runtime/internal/tasks"
	"github.com/lockstep-go/lockstep/runtime/store"
)

const (
	// compareEvery is how often a process compares the stored schedules with those of the live processes.
	compareEvery = 5 * time.Minute
	// maxJobs limits the jobs that one comparison reads.
	maxJobs = 1000
)

// The messages of the actor.
const (
	opUpdate = "update" // has the schedules of the sender's build
	opDue    = "due"    // has the id of a schedule
)

// state is that of the actor, whose id is the name of the job.
type state struct {
	Schedules map[string]*schedule `json:"schedules"` // by id
}

// schedule is a stored schedule. It has a reminder unless it has ended.
type schedule struct {
	program.Schedule
	Since   time.Time `json:"since"` // occurrences up to this time need no job
	EndedAt time.Time `json:"ended_at,omitzero"`
}

// Scheduler keeps the stored schedules. All fields must be set before it is used, except by Define.
type Scheduler struct {
	Store   store.Store
	Program *program.Program
	// Enqueue stores a message, and starts its turn if the flush has claimed it.
	Enqueue func(context.Context, *store.Enqueue) error

	SingleOwner bool // no other process can start or stop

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

// update starts the schedules of a process, and ends those that no process has. A schedule that has ended lately continues where it was, because
// all processes of its program may have been down while another program ran.
func (s *Scheduler) update(st *state, t *actors.Turn[state], schedules []program.Schedule) (actors.None, error) {
	maps.DeleteFunc(st.Schedules, func(_ string, x *schedule) bool {
		return !x.EndedAt.IsZero() && t.Now().Sub(x.EndedAt) > program.EndedScheduleAge
	})
	if err := s.endDropped(st, t); err != nil {
		return actors.None{}, err
	}
	for _, wanted := range schedules {
		if !st.lacks(wanted) {
			continue
		}
		x := st.Schedules[wanted.ID]
		when, err := actors.ParseCalendar(wanted.Calendar)
		if err != nil {
			return actors.None{}, err
		}
		if x == nil {
			x = &schedule{Schedule: wanted, Since: t.Now()}
			st.Schedules[wanted.ID] = x
		}
		x.EndedAt = time.Time{}
		s.due.Schedule(t, when, x.ID, actors.Key(x.ID))
		if x.due(t.Now()) {
			st.enqueue(t, x.Schedule)
		}
	}
	return actors.None{}, nil
}

func (s *Scheduler) handleDue(st *state, t *actors.Turn[state], id string) (actors.None, error) {
	if err := s.endDropped(st, t); err != nil {
		return actors.None{}, err
	}
	if x := st.Schedules[id]; x != nil && x.EndedAt.IsZero() && x.due(t.Now()) {
		st.enqueue(t, x.Schedule)
	}
	return actors.None{}, nil
}

// lacks reports whether a schedule has not started, or has ended.
func (st *state) lacks(wanted program.Schedule) bool {
	x := st.Schedules[wanted.ID]
	return x == nil || !x.EndedAt.IsZero()
}

// endDropped ends the schedules that no live process has.
func (s *Scheduler) endDropped(st *state, t *actors.Turn[state]) error {
	dropped, err := s.dropped(t.Context(), st)
	st.enqueueMissed(t, dropped, s.Program.Schedules[t.ID()])
	for _, x := range dropped {
		x.EndedAt = t.Now()
		s.due.Cancel(t, actors.Key(x.ID))
	}
	return err
}

// enqueueMissed serves the occurrences of dropped schedules that fell into the downtime of a deploy. Each new schedule gets a job if a dropped one with
// the same arguments or the same calendar has missed an occurrence.
func (st *state) enqueueMissed(t *actors.Turn[state], dropped []*schedule, own []program.Schedule) {
	missed := slices.DeleteFunc(slices.Clone(dropped), func(x *schedule) bool { return !x.due(t.Now()) })
	served := map[string]bool{} // by fingerprint
	for _, next := range own {
		for _, x := range missed {
			if !st.lacks(next) || x.Fingerprint != next.Fingerprint && x.Calendar != next.Calendar {
				continue
			}
			x.Since = t.Now() // so a rollback does not repeat the job
			if !served[next.Fingerprint] {
				served[next.Fingerprint] = true
				st.enqueue(t, next)
			}
		}
	}
}

// dropped returns the schedules that have not ended, and that no live process has.
func (s *Scheduler) dropped(ctx context.Context, st *state) ([]*schedule, error) {
	own := s.Program.ScheduleIDs()
	foreign := slices.DeleteFunc(slices.Collect(maps.Values(st.Schedules)), func(x *schedule) bool {
		return !x.EndedAt.IsZero() || slices.Contains(own, x.ID)
	})
	if len(foreign) == 0 {
		return nil, nil
	}
	processes, err := s.Store.Processes(ctx)
	if err != nil {
		return nil, fmt.Errorf("read the registry: %w", err)
	}
	for _, p := range processes {
		if p.State != "stopped" {
			theirs := registry.MetadataOf(p).Schedules
			foreign = slices.DeleteFunc(foreign, func(x *schedule) bool { return slices.Contains(theirs, x.ID) })
		}
	}
	return foreign, nil
}

// due reports whether the schedule has an occurrence without a job.
func (x *schedule) due(now time.Time) bool {
	when, err := actors.ParseCalendar(x.Calendar)
	return err != nil || !when.From(x.Since).After(now)
}

// enqueue stages a job. It serves all schedules with the same arguments, so an occurrence that the old and the new schedule of a deploy have in
// common gets one job.
func (st *state) enqueue(t *actors.Turn[state], x program.Schedule) {
	for _, other := range st.Schedules {
		if other.Fingerprint == x.Fingerprint {
			other.Since = t.Now()
		}
	}
	// This build may lack the job. The message then waits for a process that has it.
	job := actors.Define("job", func() actors.JobState { return actors.JobState{} })
	job.Definition().Name = actors.JobPrefix + t.ID()
	actors.Message[json.RawMessage, actors.None](job, actors.JobOperation).Send(t, job.Ref(ids.New()), x.Arguments)
}

// Run stores the schedules of this process, and then keeps comparing the stored ones with those of the live processes until ctx ends. In a program
// without jobs it does nothing: schedules that such a program has dropped end at their next occurrence.
func (s *Scheduler) Run(ctx context.Context) error {
	if len(s.Program.JobTypes) == 0 {
		<-ctx.Done()
		return nil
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
	instances, err := s.Store.Instances(ctx, program.ScheduleType, "", maxJobs)
	if err != nil {
		return nil, fmt.Errorf("list schedules: %w", err)
	}
	all := slices.Collect(maps.Keys(s.Program.Schedules))
	for i := range instances {
		all = append(all, instances[i].Key.ID)
	}
	if len(all) == 0 {
		return nil, nil
	}
	if instances, err = s.Store.States(ctx, program.ScheduleType, all); err != nil {
		return nil, fmt.Errorf("read schedules: %w", err)
	}
	slices.Sort(all)
	for _, name := range slices.Compact(all) {
		var st state
		if i := slices.IndexFunc(instances, func(i store.Instance) bool { return i.Key.ID == name }); i >= 0 {
			if instances[i].Pending > 0 { // an update may be on its way
				continue
			}
			if doc := instances[i].State; doc != nil {
				if err := json.Unmarshal(doc, &st); err != nil {
					return nil, fmt.Errorf("read the schedules of job %s: %w", name, err)
				}
			}
		}
		dropped, err := s.dropped(ctx, &st)
		if err != nil {
			return nil, err
		}
		if len(dropped) > 0 || slices.ContainsFunc(s.Program.Schedules[name], st.lacks) {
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
