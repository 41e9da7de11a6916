package runtime

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/internal/jobactor"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/runtime/internal/ids"
	"github.com/lockstep-go/lockstep/runtime/internal/schedules"
)

// JobSchedule is a stored schedule of a job. It may be that of another build or program.
type JobSchedule struct {
	Calendar string    `json:"calendar"`        // a location and a cron expression
	Next     time.Time `json:"next,omitzero"`   // zero if it has ended
	ID       string    `json:"id"`              // equal in all builds that have the same job, calendar and input
	Input    string    `json:"input,omitempty"` // JSON without hidden fields; only with details, and if this build has the job

	// LastRun is the JobCall.Time of the last job that was enqueued for an occurrence. It is zero if none is known.
	LastRun time.Time `json:"last_run,omitzero"`
	// Outcome is that of the last run: "waiting", "running", "retrying", "given_up" or "finished". A job that was rejected or cancelled has also
	// finished. It is "unknown" after Config.MessageRetention, and if the outcome was not recorded.
	Outcome string `json:"outcome,omitempty"`

	EndedAt      time.Time `json:"ended_at,omitzero"`      // when the runtime found that no running process has it
	StoppedSince time.Time `json:"stopped_since,omitzero"` // the first missed occurrence, if it is a ProblemStoppedSchedule
}

// setSchedules divides the schedules of a job into those that have ended and the others.
func (j *Job) setSchedules(all []JobSchedule) {
	for _, s := range all {
		if s.EndedAt.IsZero() {
			j.Schedules = append(j.Schedules, s)
		} else {
			j.EndedSchedules = append(j.EndedSchedules, s)
		}
	}
}

// jobSchedules returns the stored schedules of one job, or of all if name is "", by the job's name. The next one comes first, and those that have
// ended come last. The caller asks the policy.
func (a Admin) jobSchedules(ctx context.Context, name string, inputs bool) (map[string][]JobSchedule, error) {
	statuses, err := a.rt.schedules.Statuses(ctx, name)
	if err != nil {
		return nil, err
	}
	reminders, err := a.rt.store.Reminders(ctx, store.ReminderPage{Type: JobScheduleType, Limit: MaxAdminList})
	if err != nil {
		return nil, fmt.Errorf("list the schedules of jobs: %w", err)
	}
	next := map[string]time.Time{}
	for _, r := range reminders {
		next[r.Name] = r.Next
	}
	slices.SortStableFunc(statuses, func(x, y schedules.Status) int {
		return cmp.Or(x.EndedAt.Compare(y.EndedAt), next[x.ID].Compare(next[y.ID]))
	})
	byJob := map[string][]JobSchedule{}
	for _, x := range statuses {
		s := JobSchedule{
			Calendar: x.Calendar, Next: next[x.ID], ID: x.ID, LastRun: x.LastRun, Outcome: x.Outcome, EndedAt: x.EndedAt, StoppedSince: x.Stop.Since,
		}
		if inputs {
			s.Input = string(a.rt.program.VisibleArguments(jobactor.Type(x.Job), untyped.JobOperation, x.Arguments))
		}
		byJob[x.Job] = append(byJob[x.Job], s)
	}
	return byJob, nil
}

// runSchedule enqueues a job with the stored input of a schedule, and reports whether the schedule exists. The regular jobs still run. The caller
// asks the policy and writes the audit log.
func (a Admin) runSchedule(ctx context.Context, name, id string) (found bool, err error) {
	statuses, err := a.rt.schedules.Statuses(ctx, name)
	i := slices.IndexFunc(statuses, func(x schedules.Status) bool { return x.ID == id })
	if err != nil || i < 0 {
		return false, err
	}
	typ := jobactor.Type(statuses[i].Job)
	job := ids.NewMessage(typ)
	err = a.rt.enqueue(ctx, &store.Enqueue{Message: store.Message{
		ID: job, Type: typ, ActorID: job, Operation: untyped.JobOperation, Arguments: statuses[i].Arguments,
		Origin: store.FromClient, MaxAttempts: a.rt.cfg.Attempts,
	}}, nil)
	if err != nil {
		return false, fmt.Errorf("enqueue job %s: %w", name, err)
	}
	return true, nil
}

// stoppedSchedules adds one problem for each job, about the schedule that has stopped first.
func (s *survey) stoppedSchedules(ctx context.Context) error {
	statuses, err := s.admin.rt.schedules.Statuses(ctx, "")
	slices.SortStableFunc(statuses, func(x, y schedules.Status) int { return x.Stop.Since.Compare(y.Stop.Since) })
	named := map[string]bool{}
	for _, x := range statuses {
		if x.Stop.Since.IsZero() || named[x.Job] {
			continue
		}
		named[x.Job] = true
		p := Problem{Kind: ProblemStoppedSchedule, Type: jobactor.Type(x.Job), Name: x.Job, Since: x.Stop.Since, Detail: s.explainStop(x.Stop)}
		s.add(p, "The schedule of job %s has stopped: it has missed its run at %s.", x.Job, s.clock(x.Stop.Since))
	}
	return err
}

func (s *survey) explainStop(stop schedules.Stop) string {
	const noProcess = "No running process has this schedule. The last one %s. The job runs when such a process starts."
	switch stop.Cause {
	case schedules.ProcessStopped:
		return fmt.Sprintf(noProcess, "was shut down at "+s.clock(stop.LastBeat))
	case schedules.ProcessDrains:
		return fmt.Sprintf(noProcess, "is shutting down")
	case schedules.ProcessLost:
		return fmt.Sprintf(noProcess, "has crashed or hangs, and sent its last heartbeat at "+s.clock(stop.LastBeat))
	case schedules.ProcessForgotten:
		return fmt.Sprintf(noProcess, "has ended, and is no longer listed")
	case schedules.ActorPaused:
		return "Its actor of the type " + JobScheduleType + " is paused. The job runs when that is resumed."
	}
	return "A running process has this schedule, but has not enqueued the job. " +
		cmp.Or(allBusy(s.Rates.Load.Turns), "Look for late reminders and messages, and for dead letters of "+JobScheduleType+".")
}
