package runtime

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/jobactor"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/runtime/internal/tasks"
)

// jobsAtOnce is how many jobs an action changes concurrently, so that the database can commit them together.
const jobsAtOnce = 8

// RunJobs makes the selected jobs due now, and returns how many. A job that was given up has all its attempts again. A schedule gets one more job,
// in addition to its regular ones; a schedule that has ended must be named in IDs. The limits of a queue still hold. Jobs that wait, run or are
// paused stay as they are, and so does a job of actors.Replace for later that this program lacks.
//
// The policy is asked about "retry effect", without an id and then with that of each job. For a job for later it is also asked about
// "retry run" with type/id of its actor, and for a schedule about "tell instance" with "job:NAME/". CancelJobs has the rules for the selection.
func (a Admin) RunJobs(ctx context.Context, s JobSelection) (int, error) {
	x := action[int]{name: "retry", resource: "effect", summary: func(n int) string { return fmt.Sprintf("%d made due", n) }}
	if s.State == JobWaiting || s.State == JobRunning {
		x.invalid = &OutOfRange{"state", string(s.State), "later, retrying, given_up or repeats, because the other jobs are due already"}
	}
	search, invalid := a.newJobSearch(s, MaxAdminList)
	x.invalid, x.detail, x.input, x.stepwise = cmp.Or(invalid, x.invalid), s.describe(), s, true
	return act(ctx, a, x, func() (int, error) {
		search.states = slices.DeleteFunc(search.states, func(state JobState) bool { return state == JobWaiting || state == JobRunning })
		jobs, err := search.authorized(ctx, s.rightsToRun)
		if err != nil {
			return 0, err
		}
		return search.hurry(ctx, jobs)
	})
}

// CancelJobs deletes the selected jobs, and returns how many. The context of a running attempt ends within Config.Renew. Its place in a queue and
// its key of actors.Replace are free at once. A job for later loses its idempotency key.
//
// The jobs are those of the page that ListJobs returns during the call. To change only jobs that an operator has seen, pass their IDs.
// A list that has not started counts as one job, and stays if Search finds only some of its inputs.
// With an error, the count says how far the call has come.
// A search reads the inputs of up to MaxCount jobs. If ListJobs reports Partial, pass its Next as After to reach the others.
//
// The policy is asked about "destroy instance", with "job:NAME/" and then with type/id of each job's actor. If it refuses one job, none is changed.
func (a Admin) CancelJobs(ctx context.Context, s JobSelection) (int, error) {
	x := action[int]{name: "destroy", resource: "instance", id: s.resourceID(""), summary: func(n int) string { return fmt.Sprintf("%d cancelled", n) }}
	if s.State == JobRepeats {
		x.invalid = &OutOfRange{"state", string(s.State), "that of a job; to end a schedule, remove its call of Repeat"}
	}
	search, invalid := a.newJobSearch(s, MaxAdminList)
	x.invalid, x.detail, x.input, x.stepwise = cmp.Or(invalid, x.invalid), s.describe(), s, true
	return act(ctx, a, x, func() (int, error) {
		jobs, err := search.authorized(ctx, s.rightsToCancel)
		if err != nil {
			return 0, err
		}
		return search.cancel(ctx, jobs)
	})
}

// describe returns the selection for the audit log. It leaves out the texts of Key and Search, which may be part of an input.
func (s JobSelection) describe() string {
	given := map[bool]string{true: "yes"}
	return describeFilter("job", s.Name, "state", string(s.State), "key", given[s.Key != ""], "search", given[s.Search != ""], "ids", strings.Join(s.IDs, ","))
}

// rightsToRun returns what the policy must allow. The right to retry effects alone starts no work before its time.
func (s JobSelection) rightsToRun(job foundJob) []actors.AdminRequest {
	rights := []actors.AdminRequest{{Action: "retry", Resource: "effect", ResourceID: job.callID}}
	if job.State == JobLater {
		return append(rights, actors.AdminRequest{Action: "retry", Resource: "run", ResourceID: s.resourceID(job.ActorID)})
	}
	if job.State == JobRepeats {
		return append(rights, actors.AdminRequest{Action: "tell", Resource: "instance", ResourceID: s.resourceID("")})
	}
	return rights
}

func (s JobSelection) rightsToCancel(job foundJob) []actors.AdminRequest {
	return []actors.AdminRequest{{Action: "destroy", Resource: "instance", ResourceID: s.resourceID(job.ActorID)}}
}

// authorized returns the jobs of an action, if the policy allows it for all of them.
func (s *jobSearch) authorized(ctx context.Context, rights func(foundJob) []actors.AdminRequest) ([]foundJob, error) {
	s.admin.unchecked, s.Details = false, s.Search != "" // the count of a search reveals what inputs contain
	if err := s.run(ctx); err != nil {
		return nil, err
	}
	jobs := slices.DeleteFunc(s.found, func(job foundJob) bool { return job.partly })
	for _, job := range jobs {
		for _, right := range rights(job) {
			if err := s.admin.Authorize(ctx, right); err != nil {
				return nil, err
			}
		}
	}
	return jobs, nil
}

// changeJobs calls change for each job until one fails, and counts those for which it reports true.
func changeJobs(ctx context.Context, jobs []foundJob, change func(context.Context, foundJob) (bool, error)) (n int, err error) {
	for chunk := range slices.Chunk(jobs, jobsAtOnce) {
		var wg sync.WaitGroup
		var mu sync.Mutex
		for _, job := range chunk {
			wg.Go(func() {
				done, failure := change(ctx, job)
				mu.Lock()
				defer mu.Unlock()
				if err = cmp.Or(err, failure); done {
					n++
				}
			})
		}
		if wg.Wait(); err != nil {
			break
		}
	}
	return n, err
}

func (s *jobSearch) hurry(ctx context.Context, jobs []foundJob) (int, error) {
	var retries []string
	for _, job := range jobs {
		if job.State == JobRetrying {
			retries = append(retries, job.callID)
		}
	}
	n, err := changeJobs(ctx, jobs, s.hurryOne)
	if err != nil || len(retries) == 0 {
		return n, err
	}
	hurried, err := s.store.HurryEffects(ctx, retries, s.now)
	s.admin.rt.notify.WorkForAll(tasks.Effects, s.Name, 0)
	return n + hurried, err
}

// hurryOne makes a job due that is not retrying, and reports whether it could.
func (s *jobSearch) hurryOne(ctx context.Context, job foundJob) (bool, error) {
	switch {
	case job.State == JobGivenUp:
		r, err := s.admin.retryEffect(ctx, job.callID)
		return err == nil && r.Outcome == Retried, err
	case job.State == JobRepeats && (job.Schedule.EndedAt.IsZero() || s.IDs != nil): // an ended schedule would double its successor
		return s.admin.runSchedule(ctx, s.Name, job.ID)
	case job.State != JobLater || job.Paused:
		return false, nil
	case job.Key == "":
		return s.admin.retryRun(ctx, job.stored.Actor)
	case s.admin.rt.program.IsJob(s.typ):
		return s.callKey(ctx, job, untyped.HurryJobCall)
	}
	return false, nil
}

// callKey sends a call to the actor of a job's key. It waits for the turn, which a process without workers runs itself, unless the key is paused.
func (s *jobSearch) callKey(ctx context.Context, job foundJob, newCall func(actors.Address, string) actors.Call) (done bool, err error) {
	only := job.callID
	if s.IDs == nil && s.Search == "" && job.stored.Operation != untyped.JobOperation && !strings.HasPrefix(s.Key, only) {
		only = "" // the row stands for all calls that the key has not handled, and the selection names none of them
	}
	if call := newCall(job.stored.Actor, only); job.Paused {
		_, err = s.admin.rt.TellCall(ctx, call)
	} else {
		_, err = s.admin.rt.AskCall(ctx, call)
	}
	return err == nil, err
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
		effects = append(effects, job.callID)
		if jobactor.EndsWithItsJob(job.ActorID) {
			ended = append(ended, job.stored.Instance)
		}
	}
	n, err := s.deleteEffects(ctx, effects)
	if err != nil {
		return 0, err
	}
	more, err := changeJobs(ctx, others, s.cancelBeforeTurn)
	if n += more; err != nil {
		return n, err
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
		return s.cancelKey(ctx, job)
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

// cancelKey cancels the job of a key. It reports false if the key still has a job afterwards, because a later call has replaced the selected one.
func (s *jobSearch) cancelKey(ctx context.Context, job foundJob) (bool, error) {
	if sent, err := s.callKey(ctx, job, untyped.CancelJobCall); err != nil || job.Paused {
		return sent, err
	}
	found, err := s.admin.rt.store.States(ctx, s.typ, []string{job.ActorID})
	var state untyped.JobState
	if err == nil && len(found) > 0 && found[0].State != nil {
		err = json.Unmarshal(found[0].State, &state)
	}
	if err != nil {
		return false, fmt.Errorf("read the key of a cancelled job: %w", err)
	}
	return state.Next == nil && (len(state.Effects) == 0 || !state.DroppedAt.IsZero()), nil
}

func (s *jobSearch) deleteEffects(ctx context.Context, ids []string) (int, error) {
	if len(ids) == 0 {
		return 0, nil
	}
	n, err := s.store.DeleteEffects(ctx, ids)
	s.admin.rt.notify.WorkForAll(tasks.Effects, s.Name, 0) // places in the queue may be free
	return n, err
}
