package admin

import (
	"cmp"
	"flag"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/jobactor"
	"github.com/lockstep-go/lockstep/internal/jobcount"
	"github.com/lockstep-go/lockstep/runtime"
)

// jobFlags is the command line of jobs.
type jobFlags struct {
	runtime.JobSelection
	all, run, cancel, execute bool
}

func jobs(f *flag.FlagSet) func(*call, []string) int {
	var j jobFlags
	f.StringVar((*string)(&j.State), "state", "", "only in this `state`: later, waiting, running, retrying or given_up; repeats lists the schedules")
	f.StringVar(&j.Key, "key", "", "only with exactly this `key` of Replace or IdempotencyKey, or with this id of an actor")
	f.StringVar(&j.Search, "search", "", "only with this `text` anywhere in the input")
	f.BoolVar(&j.all, "all", false, "let --cancel select all jobs of the name")
	f.IntVar(&j.Limit, "limit", 0, fmt.Sprintf("at most this `many`, up to %[1]d (default 100, or %[1]d with --run or --cancel)", runtime.MaxAdminList))
	afterFlag(f, &j.After)
	f.BoolVar(&j.Details, "details", false, "with inputs and texts of errors, which may contain anything")
	f.BoolVar(&j.run, "run", false, "make the jobs due now, or retry those that were given up")
	f.BoolVar(&j.cancel, "cancel", false, "delete the jobs, and end their running attempts")
	f.BoolVar(&j.execute, "execute", false, "confirm --run or --cancel; without it, the jobs are only listed")
	return func(c *call, operands []string) int {
		if len(operands) == 0 {
			if hasSelectingFlags(f) {
				return c.usageError("jobs: name a job, like jobs send_mail --state waiting")
			}
			return countJobs(c)
		}
		j.Name = operands[0]
		if len(operands) > 1 {
			j.IDs = operands[1:]
		}
		if mistake := j.mistake(f); mistake != "" {
			return c.usageError("jobs: %s", mistake)
		}
		if j.run || j.cancel {
			j.Limit = cmp.Or(j.Limit, runtime.MaxAdminList)
		}
		if j.execute {
			return j.act(c)
		}
		return j.list(c)
	}
}

// mistake returns what is wrong with the flags, or "".
func (j *jobFlags) mistake(f *flag.FlagSet) string {
	given := map[string]bool{}
	f.Visit(func(x *flag.Flag) { given[x.Name] = true })
	runnable := []runtime.JobState{runtime.JobLater, runtime.JobRetrying, runtime.JobGivenUp, runtime.JobRepeats}
	switch {
	case given["key"] && j.Key == "", given["search"] && j.Search == "", given["state"] && j.State == "": // as from an unset variable in a script
		return "--key, --search and --state must not be empty"
	case given["limit"] && j.Limit == 0:
		return fmt.Sprintf("--limit 0: must be 1 to %d", runtime.MaxAdminList)
	case j.run && j.cancel, j.execute && !j.run && !j.cancel:
		return "say either --run or --cancel"
	case j.run && !slices.Contains(runnable, j.State) && (j.State != "" || j.IDs == nil && j.Key == ""):
		return "--run needs ids, --key, or --state with later, retrying, given_up or repeats"
	case j.cancel && !j.all && j.IDs == nil && j.Key == "" && j.Search == "" && j.State == "":
		return "--cancel needs ids, --key, --search, --state or --all"
	case j.cancel && j.State == runtime.JobRepeats:
		return "a schedule cannot be cancelled: remove its call of Repeat, and deploy"
	}
	return ""
}

func (j *jobFlags) list(c *call) int {
	ctx := c.ctx
	if j.State == runtime.JobRunning { // only the processes know since when an attempt has run
		ctx = runtime.WaitForReports(ctx)
	}
	list, err := c.admin.ListJobs(ctx, j.JobSelection)
	if err != nil {
		return c.fail(err)
	}
	why, code := "", done
	if len(list.Jobs) == 0 {
		why, code = j.explainNone(c)
	}
	others := j.inOtherStates(c)
	return c.print(list, func(t *table) {
		switch {
		case len(list.Jobs) == 0:
			t.line("%s", why)
		case j.State == runtime.JobRepeats:
			t.schedules(list.Jobs, j.Details)
		default:
			t.listedJobs(list.Jobs, j.Details)
		}
		if list.Partial {
			t.line("the search has stopped after %d jobs: continue with --after %q", runtime.MaxCount, list.Next)
		} else if list.Next != "" {
			t.line("there are more: --after %q", list.Next)
		}
		if (j.run || j.cancel) && len(list.Jobs) > 0 {
			t.line("selected: %d. Nothing was changed: add --execute", len(list.Jobs))
		}
		t.leftJobs(otherStates, others)
	}, code)
}

const otherStates = "jobs that match in other states"

// inOtherStates counts the jobs that an action leaves out only because of --state.
func (j *jobFlags) inOtherStates(c *call) jobcount.Counts {
	if !j.run && !j.cancel {
		return nil
	}
	return jobcount.InOtherStates(c.ctx, c.admin, j.JobSelection)
}

func (t *table) leftJobs(which string, counts jobcount.Counts) {
	var parts []string
	for _, n := range counts {
		parts = append(parts, fmt.Sprint(orMore(n.Jobs, n.More), " ", n.State))
	}
	if len(parts) > 0 {
		t.line("%s: %s", which, strings.Join(parts, ", "))
	}
}

// explainNone returns why no job is selected, and the exit code of such a list.
func (j *jobFlags) explainNone(c *call) (why string, code int) {
	const none = "no unfinished job matches"
	if !c.admin.Allows(c.ctx, actors.AdminRequest{Action: "list", Resource: "queue"}) {
		return none, done
	}
	all, err := c.admin.Jobs(c.ctx)
	i := slices.IndexFunc(all, func(job runtime.Job) bool { return job.Name == j.Name })
	switch {
	case err != nil:
		return none, c.fail(err)
	case i < 0:
		return fmt.Sprintf("this program has no job %q, and none is stored: \"jobs\" lists the names", j.Name), failed
	case all[i].Unknown && j.Search != "":
		return "this program lacks the job, so it cannot search its inputs: use --key, or an id", failed
	case j.State == runtime.JobRepeats:
		return "no schedule matches", done
	case j.Search != "":
		return none + ": --search looks into inputs, and --key finds a key", done
	case len(all[i].Schedules)+len(all[i].EndedSchedules) > 0:
		return none + ": --state repeats lists the job's schedules", done
	}
	return none, done
}

func (j *jobFlags) act(c *call) int {
	var n int
	var err error
	var left jobcount.Counts
	result, which := "cancelled", "jobs that still match"
	if j.run {
		result, which = "due", otherStates
		left = j.inOtherStates(c) // afterwards, the selected jobs are in other states too
		n, err = c.admin.RunJobs(c.ctx, j.JobSelection)
	} else if n, err = c.admin.CancelJobs(c.ctx, j.JobSelection); err == nil {
		left = jobcount.InAllStates(c.ctx, c.admin, j.JobSelection)
	}
	code := done
	if err != nil {
		if code = c.fail(err); n == 0 {
			return code
		}
	}
	missed := n == 0 || n < len(slices.Compact(slices.Sorted(slices.Values(j.IDs))))
	if missed {
		code = failed
	}
	answer := map[string]any{result: n}
	if len(left) > 0 {
		answer["left"] = left
	}
	return c.print(answer, func(t *table) {
		t.line("%s: %d", result, n)
		t.leftJobs(which, left)
		switch {
		case n == j.Limit:
			t.line("that is the limit of one command, so more jobs may match")
		case j.Search != "":
			t.line("a search reads the inputs of up to %d jobs: leave out --execute to see what is left", runtime.MaxCount)
		case missed:
			t.line("jobs may have finished or changed their state: \"jobs %s\" lists what is left", j.Name)
		}
	}, code)
}

func (t *table) listedJobs(list []runtime.ListedJob, details bool) {
	head := []any{"ID", "KEY", "STATE", "TIME (UTC)", "ATTEMPT", "ERROR"}
	if details {
		head = append(head, "TEXT", "INPUT")
	}
	t.row(head...)
	for _, job := range list {
		state, attempt := string(job.State), fmt.Sprint(numberOrDash(job.Attempt))
		if job.Size > 0 {
			state += fmt.Sprintf(" (list of %d)", job.Size)
		}
		if job.Paused {
			state += " (paused)"
		}
		if job.Attempt > 0 && job.MaxAttempts > 0 {
			attempt += fmt.Sprint(" of ", job.MaxAttempts)
		}
		row := []any{job.ID, cmp.Or(job.Key, "-"), state, stampOrDash(job.Time), attempt, errorKind(job.ErrorKind)}
		if details {
			row = append(row, cmp.Or(clip(job.ErrorText), "-"), cmp.Or(clip(string(job.Input)), "-"))
		}
		t.row(row...)
	}
}

func (t *table) schedules(list []runtime.ListedJob, details bool) {
	head := []any{"ID", "REPEATS", "NEXT (UTC)", "LAST RUN (UTC)", "OUTCOME"}
	if details {
		head = append(head, "INPUT")
	}
	t.row(head...)
	for _, job := range list {
		s := job.Schedule
		row := []any{s.ID, calendarOf(*s), stampOrDash(s.Next), stampOrDash(s.LastRun), cmp.Or(s.Outcome, "-")}
		if details {
			row = append(row, cmp.Or(clip(s.Input), "-"))
		}
		t.row(row...)
	}
}

func calendarOf(s runtime.JobSchedule) string {
	switch {
	case !s.StoppedSince.IsZero():
		return s.Calendar + " (stopped)"
	case !s.EndedAt.IsZero():
		return s.Calendar + " (ended)"
	}
	return s.Calendar
}

func countJobs(c *call) int {
	list, err := c.admin.Jobs(c.ctx)
	if err != nil {
		return c.fail(err)
	}
	return c.print(map[string]any{"jobs": list}, func(t *table) { t.jobs(list) }, done)
}

func (t *table) jobs(list []runtime.Job) {
	if len(list) == 0 {
		t.line("no jobs")
		return
	}
	t.row("JOB", "QUEUE", "FOR LATER", "WAITING", "RETRY LATER", "IN PROGRESS", "GIVEN UP", "NEXT (UTC)", "REPEATS", "WAITING SINCE (UTC)")
	for _, job := range list {
		row := []any{job.Name, queueOf(job)}
		for _, state := range []runtime.JobState{runtime.JobLater, runtime.JobWaiting, runtime.JobRetrying, runtime.JobRunning, runtime.JobGivenUp} {
			row = append(row, orMore(job.Counts[state].Count, job.Counts[state].More))
		}
		var calendars []string
		for _, s := range slices.Concat(job.Schedules, job.EndedSchedules) {
			calendars = append(calendars, calendarOf(s))
		}
		var next time.Time
		if len(job.Schedules) > 0 {
			next = job.Schedules[0].Next
		}
		t.row(append(row, stampOrDash(next), cmp.Or(strings.Join(calendars, "; "), "-"), stampOrDash(job.WaitingSince))...)
	}
	if slices.ContainsFunc(list, func(job runtime.Job) bool { return job.Shared }) {
		t.line("* other jobs or effects share the queue")
	}
	if slices.ContainsFunc(list, isStranded) {
		t.line("(unknown): this program lacks the job. If no other program has it, bring it back, or use \"jobs NAME --all --cancel\"")
	}
	if slices.ContainsFunc(list, func(job runtime.Job) bool { return job.Counts[runtime.JobGivenUp].Count > 0 }) {
		t.line("\"jobs NAME --state given_up\" lists the jobs that were given up, and --run retries them")
	}
}

// isStranded reports whether this program lacks a job of which some are unfinished.
func isStranded(job runtime.Job) bool {
	for _, n := range job.Counts {
		if n.Count > 0 {
			return job.Unknown
		}
	}
	return false
}

func queueOf(job runtime.Job) string {
	queue := cmp.Or(job.Queue, "(unknown)")
	if job.Shared {
		queue += "*"
	}
	if !job.Backlog.StoppedUntil.IsZero() {
		queue += " (stopped)"
	}
	return queue
}

// jobNote explains what a command for actors means if the actor is that of a job.
func (t *table) jobNote(command, typ string) {
	name, ok := jobactor.Name(typ)
	if !ok {
		return
	}
	switch command {
	case "pause":
		t.line("this cannot hold a job that runs, or waits for a worker or a retry: use stop-queue, or \"jobs %s ID --cancel\"", name)
	case "destroy":
		t.line("if the job is running, its context ends when its process next renews its leases, within 10 s by default")
	case "actor", "state":
		t.line("this actor stores a job: \"jobs %s --key ID --details\" shows its state, input and error", name)
	}
}
