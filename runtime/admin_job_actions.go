package runtime

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/internal/tasks"
)

// RunJobs makes the selected jobs due now, and returns how many. A job that was given up has all its attempts again. A schedule gets one more job,
// which serves no occurrence; a schedule that has ended must be named in IDs. The limits of a queue still hold. Jobs that wait, run or are paused
// stay as they are, and so does a job of actors.Replace for later that this program lacks.
//
// The policy is asked about "retry effect", without an id and then with that of each job. CancelJobs has the rules for the selection.
func (a Admin) RunJobs(ctx context.Context, s JobSelection) (int, error) {
	x := action[int]{name: "retry", resource: "effect", summary: func(n int) string { return fmt.Sprintf("%d made due", n) }}
	if s.State == JobWaiting || s.State == JobRunning {
		x.invalid = &OutOfRange{"state", string(s.State), "later, retrying, given_up or repeats, because the other jobs are due already"}
	}
	search, invalid := a.newJobSearch(s, MaxAdminList)
	x.invalid, x.detail, x.input = cmp.Or(invalid, x.invalid), s.describe(), s
	return act(ctx, a, x, func() (int, error) {
		search.states = slices.DeleteFunc(search.states, func(state JobState) bool { return state == JobWaiting || state == JobRunning })
		jobs, err := search.authorized(ctx, x, func(job foundJob) string { return job.ID })
		if err != nil {
			return 0, err
		}
		return search.hurry(ctx, jobs)
	})
}

// CancelJobs deletes the selected jobs, and returns how many. The context of a running attempt ends within Config.Renew. Its place in a queue and
// its key of actors.Replace are free at once. A job of Replace that does not wait for a worker yet is removed in its key's next turn.
// A job for later loses its idempotency key.
//
// The jobs are those of the page that ListJobs returns when the call begins, so jobs that are enqueued later stay. A list that has not started
// counts as one job, and stays if Search finds only some of its inputs. With an error, the count says how far the call has come.
// A search reads the inputs of up to MaxCount jobs. If ListJobs reports Partial, pass its Next as After to reach the others.
//
// The policy is asked about "destroy instance", without an id and then with type/id of each job's actor. If it refuses one job, none is changed.
func (a Admin) CancelJobs(ctx context.Context, s JobSelection) (int, error) {
	x := action[int]{name: "destroy", resource: "instance", summary: func(n int) string { return fmt.Sprintf("%d cancelled", n) }}
	if s.State == JobRepeats {
		x.invalid = &OutOfRange{"state", string(s.State), "that of a job; to end a schedule, remove its call of Repeat"}
	}
	search, invalid := a.newJobSearch(s, MaxAdminList)
	x.invalid, x.detail, x.input = cmp.Or(invalid, x.invalid), s.describe(), s
	return act(ctx, a, x, func() (int, error) {
		jobs, err := search.authorized(ctx, x, func(job foundJob) string { return search.typ + "/" + job.ActorID })
		if err != nil {
			return 0, err
		}
		return search.cancel(ctx, jobs)
	})
}

// describe returns the selection for the audit log. It leaves out the text of the search, which may be part of an input.
func (s JobSelection) describe() string {
	search := ""
	if s.Search != "" {
		search = "yes"
	}
	return describeFilter("job", s.Name, "state", string(s.State), "search", search, "ids", strings.Join(s.IDs, ","))
}

// authorized returns the jobs of an action, if the policy allows it for all of them.
func (s *jobSearch) authorized(ctx context.Context, x action[int], resourceID func(foundJob) string) ([]foundJob, error) {
	if s.Details = s.Details && s.Search != ""; s.Details { // the count would reveal what inputs contain
		if err := s.admin.Authorize(ctx, actors.AdminRequest{Action: "inspect", Resource: "effect"}); err != nil {
			return nil, err
		}
	}
	if s.Before.IsZero() {
		now, err := s.admin.rt.store.Now(ctx)
		if err != nil {
			return nil, fmt.Errorf("select jobs: %w", err)
		}
		s.Before = now
	}
	if err := s.run(ctx); err != nil {
		return nil, err
	}
	jobs := slices.DeleteFunc(s.found, func(job foundJob) bool { return job.partly })
	for _, job := range jobs {
		if err := s.admin.Authorize(ctx, actors.AdminRequest{Action: x.name, Resource: x.resource, ResourceID: resourceID(job)}); err != nil {
			return nil, err
		}
	}
	return jobs, nil
}

func (s *jobSearch) hurry(ctx context.Context, jobs []foundJob) (n int, err error) {
	var retries []string
	for _, job := range jobs {
		done := false
		switch {
		case job.State == JobRetrying:
			retries = append(retries, job.ID)
		case job.State == JobGivenUp:
			var r Retry
			r, err = s.admin.retryEffect(ctx, job.ID)
			done = r.Outcome == Retried
		case job.State == JobLater && !job.Paused:
			done, err = s.hurryBeforeTurn(ctx, job)
		case job.State == JobRepeats && (job.Schedule.EndedAt.IsZero() || s.IDs != nil): // an ended schedule would double its successor
			done, err = s.admin.runSchedule(ctx, s.Name, job.ID)
		}
		if err != nil {
			return n, err
		}
		if done {
			n++
		}
	}
	if len(retries) == 0 {
		return n, nil
	}
	hurried, err := s.store.HurryEffects(ctx, retries, s.now)
	s.admin.rt.notify.WorkForAll(tasks.Effects, s.Name, 0)
	return n + hurried, err
}

func (s *jobSearch) hurryBeforeTurn(ctx context.Context, job foundJob) (bool, error) {
	if job.Key == "" {
		return s.admin.retryRun(ctx, job.stored.Actor)
	}
	if !s.admin.rt.program.IsJob(s.typ) {
		return false, nil
	}
	_, err := s.admin.rt.TellCall(ctx, actors.HurryJobCall(job.stored.Actor, job.nextID))
	return true, err
}

// cancel deletes the effects first, because they are the closest to their start.
func (s *jobSearch) cancel(ctx context.Context, jobs []foundJob) (int, error) {
	var effects, ended []string
	var others []foundJob
	for _, job := range jobs {
		if !job.stored.IsEffect() {
			others = append(others, job)
			continue
		}
		effects = append(effects, job.ID)
		if actors.EndsWithItsJob(job.ActorID) {
			ended = append(ended, job.stored.Instance)
		}
	}
	n, err := s.deleteEffects(ctx, effects)
	if err != nil {
		return 0, err
	}
	for _, job := range others {
		done, err := s.cancelBeforeTurn(ctx, job)
		if err != nil {
			return n, err
		}
		if done {
			n++
		}
	}
	// Retention would not delete the actors of a job that no program has.
	for instances := range slices.Chunk(ended, 100) {
		if _, err := s.admin.rt.store.Expire(ctx, instances, 0); err != nil {
			return n, fmt.Errorf("delete the actors of cancelled jobs: %w", err)
		}
		s.admin.rt.tasks.Wake(tasks.Sweep, 0)
	}
	return n, nil
}

// cancelBeforeTurn cancels a job that was no effect when it was selected, and reports whether it was still unfinished.
func (s *jobSearch) cancelBeforeTurn(ctx context.Context, job foundJob) (bool, error) {
	rt := s.admin.rt
	if job.Key != "" && rt.program.IsJob(s.typ) { // the key's actor knows whether the job was replaced, and an earlier job may be running
		_, err := rt.TellCall(ctx, actors.CancelJobCall(job.stored.Actor, job.nextID))
		return true, err
	}
	current, err := s.store.ReadJobs(ctx, []string{job.stored.ID}, s.now)
	if err != nil {
		return false, err
	}
	if len(current) > 0 {
		return rt.destroy(ctx, job.stored.Actor)
	}
	// It has had its turn. If it has also finished, its actor has to keep the idempotency key.
	effects, err := s.effectsOf(ctx, job.stored.Instance, job.stored.Message)
	if err != nil {
		return false, err
	}
	n, err := s.deleteEffects(ctx, effects)
	return n > 0, err
}

func (s *jobSearch) deleteEffects(ctx context.Context, ids []string) (int, error) {
	if len(ids) == 0 {
		return 0, nil
	}
	n, err := s.store.DeleteEffects(ctx, ids)
	s.admin.rt.notify.WorkForAll(tasks.Effects, s.Name, 0) // places in the queue may be free
	return n, err
}
