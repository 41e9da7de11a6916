package runtime

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/internal/jobactor"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/internal/program"
)

// JobScheduleType is the type of the runtime's own actors whose reminders are the schedules of jobs. Their ids are the names of the jobs.
// Applications cannot call them.
const JobScheduleType = program.ScheduleType

// Job describes the unfinished jobs of one name. ListJobs, RunJobs and CancelJobs apply to each of them.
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

	EndedSchedules []JobSchedule `json:"ended_schedules,omitempty"` // each until seven days after the occurrence that followed its end

	// Counts has each state but JobRepeats. It counts only this name, also if the queue is shared.
	Counts       map[JobState]JobCount `json:"counts"`
	WaitingSince time.Time             `json:"waiting_since,omitzero"` // of the job that has waited longest, among those that were counted
	Unknown      bool                  `json:"unknown,omitzero"`       // this program lacks the job, so Queue and Backlog are empty
}

// JobCount counts the jobs of one name in one state. A list of EnqueueMany counts once until it has started.
type JobCount struct {
	Count int  `json:"count"`
	More  bool `json:"more,omitzero"` // counting stopped at MaxCount for all names together; never for a name with fewer than 1,000 stored jobs
}

// Jobs lists the jobs of this program by name. Other names follow if they have unfinished jobs or schedules. The policy is asked about "list queue".
func (a Admin) Jobs(ctx context.Context) ([]Job, error) {
	var queues []Queue
	err := a.may(ctx, "list", "queue", "")
	if err == nil && len(a.rt.program.JobTypes) > 0 {
		queues, err = a.Unchecked().Queues(ctx)
	}
	if err != nil {
		return nil, err
	}
	schedules, err := a.jobSchedules(ctx, "", false)
	if err != nil {
		return nil, err
	}
	unknown, err := a.unknownJobs(ctx, slices.Collect(maps.Keys(schedules)))
	if err != nil {
		return nil, err
	}
	list := []Job{}
	for _, typ := range a.rt.program.JobTypes {
		name := a.rt.program.Types[typ].Job.Name
		q := queues[slices.IndexFunc(queues, func(q Queue) bool { return slices.Contains(q.Effects, name) })]
		list = append(list, Job{Name: name, Type: typ, Queue: q.Name, Backlog: q.Backlog, Shared: len(q.Effects) > 1})
	}
	for _, name := range unknown {
		list = append(list, Job{Name: name, Type: jobactor.Type(name), Unknown: true})
	}
	if err := a.countJobs(ctx, list); err != nil {
		return nil, err
	}
	for i := range list {
		job := &list[i]
		job.Later, job.MoreLater, job.Failed = job.Counts[JobLater].Count, job.Counts[JobLater].More, job.Counts[JobGivenUp].Count
		job.setSchedules(schedules[job.Name])
	}
	return slices.DeleteFunc(list, func(job Job) bool {
		unfinished := slices.ContainsFunc(jobStates, func(state JobState) bool { return job.Counts[state] != JobCount{} })
		return job.Unknown && !unfinished && len(schedules[job.Name]) == 0
	}), nil
}

// unknownJobs returns the names that this program lacks, among the given ones and those of stored jobs.
func (a Admin) unknownJobs(ctx context.Context, names []string) ([]string, error) {
	stored, err := a.rt.store.JobNames(ctx, MaxAdminList)
	if err != nil {
		return nil, err
	}
	names = append(names, stored...)
	slices.Sort(names)
	return slices.DeleteFunc(slices.Compact(names), func(name string) bool { return a.rt.program.IsJob(jobactor.Type(name)) }), nil
}

// countJobs sets Counts and WaitingSince.
func (a Admin) countJobs(ctx context.Context, list []Job) error {
	if len(list) == 0 {
		return nil
	}
	now, err := a.rt.store.Now(ctx)
	if err != nil {
		return fmt.Errorf("count jobs: %w", err)
	}
	var names []string
	for _, job := range list {
		names = append(names, job.Name)
	}
	counts, err := a.rt.store.CountJobs(ctx, names, now, MaxCount)
	for i, name := range names {
		list[i].Counts, list[i].WaitingSince = map[JobState]JobCount{}, counts[store.JobGroup{Name: name, State: store.JobWaiting}].Since
		for _, state := range jobStates {
			n := counts[store.JobGroup{Name: name, State: store.JobState(state)}]
			list[i].Counts[state] = JobCount{n.Count, n.More}
		}
	}
	return err
}
