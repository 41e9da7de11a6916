package runtime

import (
	"context"
	"fmt"
	"slices"

	"github.com/lockstep-go/lockstep/runtime/internal/program"
)

// JobScheduleType is the type of the runtime's own actors whose reminders are the schedules of jobs. Their ids are the names of the jobs.
// Applications cannot call them.
const JobScheduleType = program.ScheduleType

// Job describes the unfinished jobs of one name. Until a job is due, it is an actor of Type with a delayed message: destroy that to cancel
// it. From then on it is an effect with the job's name, which FailedEffects and RetryEffect apply to.
type Job struct {
	Name      string        `json:"name"`
	Type      string        `json:"type"`
	Queue     string        `json:"queue"`               // Name, unless the job uses a queue
	Backlog   Backlog       `json:"backlog"`             // of the whole queue
	Shared    bool          `json:"shared,omitzero"`     // the queue has other jobs or effects
	Later     int           `json:"later"`               // jobs that are not due yet
	MoreLater bool          `json:"more_later,omitzero"` // counting stopped at MaxCount for all actors together
	Failed    int           `json:"failed"`              // among the newest MaxCount effects that were given up
	Schedules []JobSchedule `json:"schedules,omitempty"` // the next first

	EndedSchedules []JobSchedule `json:"ended_schedules,omitempty"` // in the last seven days
}

// Jobs lists the jobs of this program by name. The policy is asked about "list queue".
func (a Admin) Jobs(ctx context.Context) ([]Job, error) {
	queues, err := a.Queues(ctx)
	if err != nil {
		return nil, err
	}
	later, more, err := a.countDelayed(ctx)
	if err != nil {
		return nil, fmt.Errorf("count delayed jobs: %w", err)
	}
	schedules, err := a.jobSchedules(ctx, "", false)
	if err != nil {
		return nil, err
	}
	list := []Job{}
	for _, typ := range a.rt.program.JobTypes {
		name := a.rt.program.Types[typ].Job.Name
		q := queues[slices.IndexFunc(queues, func(q Queue) bool { return slices.Contains(q.Effects, name) })]
		job := Job{
			Name: name, Type: typ, Queue: q.Name, Backlog: q.Backlog, Shared: len(q.Effects) > 1,
			Later: max(later[typ], 0), MoreLater: more, Failed: q.FailedByName[name],
		}
		job.setSchedules(schedules[name])
		list = append(list, job)
	}
	return list, nil
}

// countDelayed counts, by type, the actors whose next message is not due yet. more reports that counting has stopped at MaxCount.
func (a Admin) countDelayed(ctx context.Context) (delayed map[string]int, more bool, err error) {
	now, err := a.rt.store.Now(ctx)
	if err != nil {
		return nil, false, err
	}
	due, err := a.rt.store.WaitingByType(ctx, now, MaxCount)
	if err != nil {
		return nil, false, err
	}
	all, err := a.rt.store.WaitingByType(ctx, now.AddDate(10_000, 0, 0), MaxCount)
	delayed, total := map[string]int{}, 0
	for _, c := range all {
		delayed[c.Type], total = c.Count, total+c.Count
	}
	for _, c := range due {
		delayed[c.Type] -= c.Count
	}
	return delayed, total == MaxCount, err
}
