package storetest

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/jobactor"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
)

var jobStates = []store.JobState{store.JobLater, store.JobWaiting, store.JobRunning, store.JobRetrying, store.JobGivenUp}

func jobMessage(name, actor string, when actors.When) *store.Enqueue {
	e := message(actor)
	e.Message.Type, e.Message.Operation, e.When = jobactor.TypePrefix+name, untyped.JobOperation, when
	return e
}

// jobTurn commits a turn of a job's actor with a number of effects. Their queue has the actor's id as its name.
func (w *world) jobTurn(name, actor string, effects int, reminders ...store.Reminder) (ids []string) {
	w.Helper()
	e := jobMessage(name, actor, actors.When{})
	e.Claim = claim("p")
	c := finishing(&w.enqueue(e).Claimed.Turn)
	for i := range effects {
		ids = append(ids, newID())
		c.Effects = append(c.Effects, store.Effect{ID: ids[i], Name: name, Queue: actor, Arguments: json.RawMessage(`"in"`), MaxAttempts: 2})
	}
	c.Reminders = reminders
	want(w, "turn of a job", w.commit(c).Outcome, store.Done)
	w.rememberEffects(c.Fence.Instance, c.Effects)
	return ids
}

// startJob returns the id of a job "mail" that is claimed for a time.
func (w *world) startJob(actor string, lease time.Duration) string {
	w.Helper()
	id := w.jobTurn("mail", actor, 1)[0]
	_, err := w.ClaimEffects(w.ctx(), "p", map[string]int{actor: 1}, lease)
	w.must(err)
	return id
}

// stageJobs stores a job "mail" of each kind, and returns the ids of one that runs, one that is retrying and one that was given up.
func (w *world) stageJobs() []string {
	w.Helper()
	at := actors.At(w.now().Add(2 * time.Hour))
	for priority := -1; priority <= 1; priority++ {
		e := jobMessage("mail", fmt.Sprint("delayed", priority+1), at)
		e.Message.Priority = priority
		w.enqueue(e)
	}
	w.jobTurn("mail", "reminder", 0, store.Reminder{Operation: untyped.JobOperation, When: at})
	w.jobTurn("mail", "late", 0, store.Reminder{Operation: untyped.JobOperation, When: actors.In(time.Minute)})
	w.enqueue(jobMessage("mail", "message", actors.When{}))
	w.enqueue(jobMessage("mail", "paused", actors.When{}))
	_, err := w.Pause(w.ctx(), store.Key{Type: "job:mail", ID: "paused"}, true)
	w.must(err)
	w.jobTurn("mail", "list", 3)
	w.jobTurn("mail", "finished", 0)
	w.startJob("lost", time.Minute)
	ids := []string{w.startJob("running", time.Hour), w.startJob("retrying", time.Hour), w.startJob("failed", time.Hour)}
	w.finishEffect(&store.EffectOutcome{ID: ids[1], Owner: "p", Attempt: 1, Again: true, Retry: time.Hour, ErrorKind: "down", ErrorText: "no route"})
	w.finishEffect(&store.EffectOutcome{ID: ids[2], Owner: "p", Attempt: 1, ErrorKind: "refused"})
	w.advance(2 * time.Minute)
	return ids
}

// jobActors pages through the jobs "mail" in a state, and returns the sorted ids of their actors.
func (w *world) jobActors(state store.JobState) string {
	w.Helper()
	page := store.JobPage{JobGroup: store.JobGroup{Name: "mail", State: state}, Now: w.now(), Limit: 1}
	var ids []string
	for range 10 {
		positions, err := w.FindJobs(w.ctx(), page)
		w.must(err)
		if len(positions) == 0 {
			break
		}
		page.After = positions[0]
		job := w.readJob(page.After.ID)
		want(w, "state of "+job.Actor.ID, job.State, state)
		want(w, "its time is near, unless it runs", page.Now.Sub(job.Time).Abs() < 3*time.Hour, state != store.JobRunning)
		ids = append(ids, job.Actor.ID)
	}
	slices.Sort(ids)
	return strings.Join(ids, " ")
}

func (w *world) readJob(id string) store.Job {
	w.Helper()
	jobs, err := w.ReadJobs(w.ctx(), []string{id, newID()}, w.now())
	if w.must(err); len(jobs) != 1 {
		w.Fatalf("read job %s: got %+v", id, jobs)
	}
	return jobs[0]
}

// jobCounts returns the counts of the job "mail" in the order of jobStates.
func (w *world) jobCounts(limit int) string {
	w.Helper()
	counts, err := w.CountJobs(w.ctx(), []string{"mail"}, w.now(), limit)
	w.must(err)
	var texts []string
	for _, state := range jobStates {
		n := counts[store.JobGroup{Name: "mail", State: state}]
		texts = append(texts, fmt.Sprint(n.Count, map[bool]string{true: "+"}[n.More]))
		if state == store.JobWaiting {
			wait := w.now().Sub(n.Since)
			want(w, "the oldest has waited for some minutes", wait >= 2*time.Minute && wait < time.Hour, true)
		}
	}
	return strings.Join(texts, " ")
}

var jobListTests = []test{
	{"J9/jobs_are_listed_and_counted_by_name_and_state", func(w *world) {
		w.jobTurn("mail_all", "other", 5)
		w.enqueue(jobMessage("index", "other", actors.In(time.Hour)))
		w.tell("a")
		retrying := w.readJob(w.stageJobs()[1])
		got := fmt.Sprintf("%s %d/%d %s: %s", retrying.Arguments, retrying.Tries, retrying.MaxAttempts, retrying.ErrorKind, retrying.ErrorText)
		want(w, "details", got, `"in" 1/2 down: no route`)
		names, err := w.JobNames(w.ctx(), 10)
		w.must(err)
		want(w, "names", strings.Join(names, " "), "index mail mail_all")

		check := func(when string) {
			for i, ids := range []string{"delayed0 delayed1 delayed2 paused reminder", "late list list list lost message", "running", "retrying", "failed"} {
				want(w, string(jobStates[i])+when, w.jobActors(jobStates[i]), ids)
			}
			want(w, "counts"+when, w.jobCounts(100), "5 6 1 1 1")
		}
		check("")
		want(w, "counts behind the jobs of other names", w.jobCounts(2), "5 6 1 1 1")

		// The actors of these finished jobs come first by id, so only the indexes by time lead to the jobs.
		for batch := range 5 {
			enqueues, commits := &store.Flush{}, &store.Flush{}
			for i := range 200 {
				enqueues.Enqueues = append(enqueues.Enqueues, jobMessage("mail", fmt.Sprint(batch, "-", i), actors.When{}))
				enqueues.Enqueues[i].Claim = claim("p")
			}
			w.flush(enqueues)
			for _, e := range enqueues.Enqueues {
				commits.Commits = append(commits.Commits, finishing(&e.Claimed.Turn))
			}
			w.flush(commits)
		}
		check(" among many finished jobs")
		want(w, "counts that have stopped", w.jobCounts(6), "5 4+ 1 1 1")
	}},
	{"J9/only_jobs_that_wait_for_a_time_are_made_due", func(w *world) {
		n, err := w.HurryEffects(w.ctx(), w.stageJobs(), w.now())
		w.must(err)
		want(w, "hurried effects", n, 1)
		for actor, expected := range map[string]store.Outcome{"delayed1": store.Done, "message": store.Missing, "list": store.Missing, "none": store.Missing} {
			outcome, err := w.RetryRun(w.ctx(), store.Key{Type: "job:mail", ID: actor})
			w.must(err)
			want(w, "hurry "+actor, outcome, expected)
		}
		want(w, "waiting", w.jobActors(store.JobWaiting), "delayed1 late list list list lost message retrying")
	}},
	{"J9/deleted_effect_does_not_come_back_when_its_attempt_fails", func(w *world) {
		ids := w.stageJobs()
		n, err := w.DeleteEffects(w.ctx(), append(ids, ids[0], newID()))
		w.must(err)
		want(w, "deleted", n, 3)
		end := &store.EffectOutcome{ID: ids[0], Owner: "p", Attempt: 1, Again: true, Retry: time.Hour}
		w.finishEffect(end)
		want(w, "end of the attempt", end.Outcome, store.Missing)
		want(w, "counts", w.jobCounts(100), "5 6 0 0 0")
	}},
}
