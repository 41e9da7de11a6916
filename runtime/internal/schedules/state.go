package schedules

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/runtime/internal/program"
)

// maxJobs limits the jobs whose schedules are read together.
const maxJobs = 1000

// state is that of the actor, whose id is the name of the job. In a state that release 0.4 has stored, Last and Owners can be missing or out of date.
type state struct {
	Schedules map[string]*schedule `json:"schedules"`        // by id
	Last      map[string]lastJob   `json:"last,omitempty"`   // by the id of the schedule
	Owners    map[string]owner     `json:"owners,omitempty"` // by the id of the schedule
}

// schedule is a stored schedule. It has a reminder unless it has ended.
type schedule struct {
	program.Schedule
	Since   time.Time `json:"since"` // occurrences up to this time need no job
	EndedAt time.Time `json:"ended_at,omitzero"`
}

// lastJob is the last job that was enqueued for an occurrence of a schedule.
type lastJob struct {
	Time    time.Time `json:"time"`
	ActorID string    `json:"actor"`
	Since   time.Time `json:"since"` // of the schedule, after this job
}

// lacks reports whether a schedule has not started, or has ended.
func (st *state) lacks(wanted program.Schedule) bool {
	x := st.Schedules[wanted.ID]
	return x == nil || x.ended()
}

// sorted returns the schedules, those with the longest input first.
func (st *state) sorted() []*schedule {
	return slices.SortedFunc(maps.Values(st.Schedules), func(x, y *schedule) int {
		return cmp.Or(len(y.Arguments)-len(x.Arguments), cmp.Compare(x.ID, y.ID))
	})
}

// forgetEnded removes the schedules whose end and whose first occurrence after it are long ago.
func (st *state) forgetEnded(now time.Time) {
	maps.DeleteFunc(st.Schedules, func(_ string, x *schedule) bool {
		return x.ended() && now.Sub(later(x.EndedAt, x.next(x.EndedAt))) > program.EndedScheduleAge
	})
	maps.DeleteFunc(st.Owners, func(id string, _ owner) bool { return st.Schedules[id] == nil })
	maps.DeleteFunc(st.Last, func(id string, _ lastJob) bool { return st.Schedules[id] == nil })
}

func (x *schedule) ended() bool { return !x.EndedAt.IsZero() }

// next returns the first occurrence after t, or zero if this host cannot read the calendar.
func (x *schedule) next(t time.Time) time.Time {
	when, err := untyped.ParseCalendar(x.Calendar)
	if err != nil {
		return time.Time{}
	}
	return when.From(t)
}

// latest returns the last occurrence that is after from and not after to, or zero. It halves the period, so a downtime of a year takes 25 steps.
func (x *schedule) latest(from, to time.Time) time.Time {
	found := x.next(from)
	if found.IsZero() || found.After(to) {
		return time.Time{}
	}
	for to.Sub(found) > time.Second {
		middle := found.Add(to.Sub(found) / 2)
		if next := x.next(middle); next.IsZero() || next.After(to) {
			to = middle
		} else {
			found = next
		}
	}
	return found
}

// storedActor is the actor of one job's schedules, as it was read outside a turn.
type storedActor struct {
	state
	instance store.Instance
}

// read returns the actors of those of the named jobs that have one, by name.
func (s *Scheduler) read(ctx context.Context, names []string) (map[string]storedActor, error) {
	instances, err := s.Store.States(ctx, program.ScheduleType, names)
	if err != nil {
		return nil, fmt.Errorf("read schedules: %w", err)
	}
	stored := map[string]storedActor{}
	for _, instance := range instances {
		actor := storedActor{instance: instance}
		if instance.State != nil {
			if err := json.Unmarshal(instance.State, &actor.state); err != nil {
				return nil, fmt.Errorf("read the schedules of job %s: %w", instance.Key.ID, err)
			}
		}
		stored[instance.Key.ID] = actor
	}
	return stored, nil
}

// names returns the jobs that have schedules in this program or in the database, sorted.
func (s *Scheduler) names(ctx context.Context) ([]string, error) {
	instances, err := s.Store.Instances(ctx, program.ScheduleType, "", maxJobs)
	if err != nil {
		return nil, fmt.Errorf("list schedules: %w", err)
	}
	names := slices.Collect(maps.Keys(s.Program.Schedules))
	for i := range instances {
		names = append(names, instances[i].Key.ID)
	}
	slices.Sort(names)
	return slices.Compact(names), nil
}
