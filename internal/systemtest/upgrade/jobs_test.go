package upgrade

import (
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/systemtest/upgrade/testdata/app"
	"github.com/lockstep-go/lockstep/runtime"
)

// The checks in this file use only the public API, so they hold however the current code stores jobs. See testdata/app/jobs.go for the
// jobs. Each line of the following lists is one job: its text, and its attempts in the old and the new process.

// endedJobs had ended when the old process died, and never run again.
var endedJobs = []string{
	"finished: old",
	"keyed, finished 🙂: old",
	"keyed, rejected: old",
	"list, finished: old",
	"list, rejected: old",
	"keyed list, finished: old",
	"keyed finished list 1: old",
	"keyed finished list 2: old",
	"rate: used it: old",
}

// completedJobs are those that the new process completes by itself.
var completedJobs = []string{
	"postponed: old, new", // RetryAfter does not count the attempt
	"keyed, postponed: old, new",
	"list, postponed: old, new",
	"keyed list, postponed: old, new",
	"stop: postponed: old, new",
	"backoff: failed once: old, new (attempt 2)",
	"retried by an operator: old, new (attempt 2)",
	"keyed, running: old, new (attempt 2)",
	"serial, running: old, new (attempt 2)",

	"waiting " + app.OddText + ": new",
	"keyed, waiting: new",
	"waiting twin: new",
	"waiting twin: new",
	"traced: new" + traced,
	"rate: waiting: new",
	"serial, high: new",
	"serial, normal: new",
	"serial, low: new",

	"delayed: new",
	"keyed, delayed: new",
	"keyed delayed list 1: new",
	"keyed delayed list 2: new",
	"delay: in a queue: new",

	"emitted: new",
	"emitted with a delay: new",
	"emitted by an actor that is gone: new",
	"keyed, emitted: new",

	"starting: new",
	"unstarted: new",
	"keyed, unstarted: new",
	"unstarted list 1: new",
	"unstarted list 2: new",
	"in a transaction: new",
	"keyed, in a transaction: new",
	"list in a transaction 1: new",
	"list in a transaction 2: new",

	"summer: new", // one job for three missed occurrences
	"enqueued by the current code: new",
}

// givenUpJobs run again only if an operator retries them.
var givenUpJobs = []string{
	"given up: old",
	"keyed, given up: old",
	"list, given up: old",
	"keyed list, given up: old",
	"exhausted: old, old (attempt 2)",
	"running its last attempt: old, old (attempt 2)",
}

// retriedJobs are givenUpJobs after an operator has retried them.
var retriedJobs = []string{
	"given up: old, new (attempt 2)",
	"keyed, given up: old, new (attempt 2)",
	"list, given up: old, new (attempt 2)",
	"keyed list, given up: old, new (attempt 2)",
	"exhausted: old, old (attempt 2), new (attempt 3)",
	"running its last attempt: old, old (attempt 2), new (attempt 4)", // the claim that gave it up has the number 3
}

// futureJobs are due at app.Future.
var futureJobs = []string{"in the future: new", "keyed, in the future: new", "future list 1: new", "future list 2: new"}

var sinceField = regexp.MustCompile(`"since":"[^"]*"`)

// dateStates changes the times in the states of the release's own actors. The clock of the machine that has written a dump, and the age of
// the dump, then have no effect.
func (r release) dateStates(t *testing.T, db *database) {
	if r.hasJobs() {
		dateSchedules(t, db)
	}
	if r.hasKeys() {
		dateKeys(t, db)
	}
}

// dateSchedules makes SummerJob have missed three occurrences, and SpringJob none.
func dateSchedules(t *testing.T, db *database) {
	date := func(job string, calendar actors.When, since time.Time) {
		row := db.rows(t, "SELECT id, state FROM lockstep_instances WHERE actor_type = 'lockstep:schedule' AND actor_id = '"+job+"'")[0]
		state := sinceField.ReplaceAllString(fmt.Sprint(row[1]), `"since":"`+since.UTC().Format(time.RFC3339)+`"`)
		db.exec(t, fmt.Sprintf("UPDATE lockstep_instances SET state = %s WHERE id = '%s';"+
			"UPDATE lockstep_reminders SET next_at = %d, due_at = %[3]d WHERE instance_id = '%[2]s'", db.literal(state), row[0], calendar.From(since).UnixMicro()))
	}
	date(app.SummerJob.Name(), app.Summer, time.Now().AddDate(-3, 0, 0))
	date(app.SpringJob.Name(), app.Spring, time.Now())
}

// checkStoredJobs runs before any worker.
func (w *work) checkStoredJobs(t *testing.T) {
	// Retention may delete only what has ended and has no key. The later checks show what it has left.
	_, err := w.admin.Prune(t.Context(), runtime.PruneOptions{What: runtime.PruneActors, Execute: true})
	check(t, err)
	equal(t, "jobs that were given up", w.failedJobs(t), []string{
		"exhausted: 2 attempts, " + broken,
		"given up: 1 attempts, " + broken,
		"keyed list, given up: 1 attempts, " + broken,
		"keyed, given up: 1 attempts, " + broken,
		"list, given up: 1 attempts, " + broken,
	})
	w.repeatKeys(t, "keyed, emitted") // the key of an Emit counts once it is delivered
	check(t, app.PlainJob.Enqueue(t.Context(), w.rt, app.Step{Text: "enqueued by the current code"}))
	if w.hasKeys() {
		second := app.Step{Text: "key for the new process, second"}
		check(t, app.KeyJob.Enqueue(t.Context(), w.rt, second, app.KeyOf(second)))
	}
}

func (w *work) checkJobs(t *testing.T) {
	keys := w.jobsWithKeys()
	w.awaitJobs(t, jobCounts{later: 3 + len(keys.future), failed: 6 + len(keys.givenUp)}, endedJobs, completedJobs, givenUpJobs, keys.ended, keys.givenUp)
	var order []string
	for _, a := range snapshot(t, w, app.JobLog).List {
		if priority, ok := strings.CutPrefix(a.Text, "serial, "); ok && priority != "running" {
			order = append(order, priority)
		}
	}
	equal(t, "the order in the queue", order, []string{"high", "normal", "low"})
	w.checkSchedules(t)

	w.repeatKeys(t)
	for _, name := range []string{app.PlainJob.Name(), app.KeyJob.Name()} {
		_, err := w.admin.RetryEffects(t.Context(), runtime.EffectSelection{Name: name})
		check(t, err)
	}
	w.awaitJobs(t, jobCounts{later: 3 + len(keys.future)}, endedJobs, completedJobs, retriedJobs, keys.ended, keys.retried)
}

// checkJobsOfTheFuture restarts the current code at later times. Each restart would also show a job that is stored twice.
func (w *work) checkJobsOfTheFuture(t *testing.T) {
	restartAt := func(now time.Time) {
		w.stop()
		w.ahead = time.Until(now)
		w.open(t)
		w.run(t)
	}
	keys := w.jobsWithKeys()
	jobs, occurrences := slices.Concat(endedJobs, completedJobs, retriedJobs, keys.ended, keys.retried), []string{"spring: new", "summer: new"}
	for _, now := range []time.Time{time.Now().AddDate(1, 0, 0), app.Future.Add(-time.Hour)} {
		restartAt(now)
		jobs = append(jobs, occurrences...)
		w.awaitJobs(t, jobCounts{later: 3 + len(keys.future)}, jobs)
		w.checkSchedules(t)
	}
	restartAt(app.Future)
	w.awaitJobs(t, jobCounts{}, jobs, futureJobs, keys.future)
}

// repeatKeys uses the keys again. Another input must be a conflict. The same input must store nothing, which awaitJobs shows.
// It comes second, because it would replace a job that was lost.
func (w *work) repeatKeys(t *testing.T, except ...string) {
	t.Helper()
	other := app.Step{Text: "another input"}
	for _, s := range app.KeyedJobs {
		if slices.Contains(except, s.Text) {
			continue
		}
		key := actors.IdempotencyKey(s.Text)
		wantConflict(t, s.Text, app.PlainJob.Enqueue(t.Context(), w.rt, other, key))
		check(t, app.PlainJob.Enqueue(t.Context(), w.rt, s, key))
	}
	for _, list := range app.KeyedLists {
		key := actors.IdempotencyKey(list[0].Text)
		wantConflict(t, list[0].Text, app.PlainJob.EnqueueMany(t.Context(), w.rt, []app.Step{other}, key))
		check(t, app.PlainJob.EnqueueMany(t.Context(), w.rt, list, key))
	}
}

func wantConflict(t *testing.T, key string, err error) {
	t.Helper()
	if _, ok := errors.AsType[*actors.IdempotencyConflict](err); !ok {
		t.Errorf("another input with the key %q: got %v, want a conflict", key, err)
	}
}

// checkSchedules checks that each schedule is stored once, and waits for its next occurrence.
func (w *work) checkSchedules(t *testing.T) {
	t.Helper()
	now, err := w.admin.Now(t.Context())
	check(t, err)
	describe := func(job, calendar string, next time.Time) string { return fmt.Sprintln(job, calendar, next.UTC()) }
	eventually(t, "schedules", func() (all []string) {
		for _, job := range w.jobs(t) {
			for _, s := range job.Schedules {
				all = append(all, describe(job.Name, s.Calendar, s.Next))
			}
		}
		return all
	}, []string{describe("spring", app.Spring.Calendar(), app.Spring.From(now)), describe("summer", app.Summer.Calendar(), app.Summer.From(now))})
}

// jobCounts are what operators see of all jobs. A list that is not due counts as one.
type jobCounts struct{ later, due, failed int }

// awaitJobs waits until exactly the jobs of the lists have run, and the wanted ones are left.
func (w *work) awaitJobs(t *testing.T, left jobCounts, lists ...[]string) {
	t.Helper()
	want := slices.Concat(lists...)
	eventually(t, "jobs that have not run as listed", func() []string { return surplus(want, w.attempts(t)) }, nil)
	eventually(t, "jobs that are left", func() (c jobCounts) {
		for _, job := range w.jobs(t) {
			c.later, c.failed = c.later+job.Later, c.failed+job.Failed
			c.due += job.Backlog.Waiting + job.Backlog.Delayed + job.Backlog.InProgress
		}
		return c
	}, left)
	equal(t, "further jobs that have run", surplus(w.attempts(t), want), nil)
}

// attempts returns a line for each id with which a job has run. So a job whose id has changed has two.
func (w *work) attempts(t *testing.T) (lines []string) {
	index := map[string]int{}
	for _, a := range snapshot(t, w, app.JobLog).List {
		process := strings.Replace(a.Process, " process", "", 1)
		if i, ok := index[a.ID]; ok {
			lines[i] += ", " + process
		} else {
			index[a.ID] = len(lines)
			lines = append(lines, a.Text+": "+process)
		}
	}
	return lines
}

// surplus returns the lines that a list has more often than another.
func surplus(list, other []string) []string {
	list = slices.Clone(list)
	for _, line := range other {
		if i := slices.Index(list, line); i >= 0 {
			list = slices.Delete(list, i, i+1)
		}
	}
	return append([]string(nil), list...)
}

func (w *work) jobs(t *testing.T) []runtime.Job {
	jobs, err := w.admin.Jobs(t.Context())
	check(t, err)
	return jobs
}

// failedJobs describes those that were given up, sorted.
func (w *work) failedJobs(t *testing.T) (all []string) {
	failed, err := w.admin.FailedEffects(t.Context(), runtime.EffectSelection{Name: app.PlainJob.Name(), Details: true})
	check(t, err)
	for _, e := range failed {
		var in app.Step
		check(t, json.Unmarshal(e.Arguments, &in))
		all = append(all, fmt.Sprintf("%s: %d attempts, %s", in.Text, e.Attempts, e.ErrorText))
	}
	slices.Sort(all)
	return all
}
