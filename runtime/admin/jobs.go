package admin

import (
	"cmp"
	"flag"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/runtime"
)

func jobs(*flag.FlagSet) func(*call, []string) int {
	return func(c *call, operands []string) int {
		if len(operands) > 0 {
			return c.usageError("jobs: takes no operands")
		}
		list, err := c.admin.Jobs(c.ctx)
		if err != nil {
			return c.fail(err)
		}
		return c.print(map[string]any{"jobs": list}, func(t *table) { t.jobs(list) }, done)
	}
}

func (t *table) jobs(list []runtime.Job) {
	if len(list) == 0 {
		t.line("no jobs")
		return
	}
	t.row("JOB", "QUEUE", "FOR LATER", "WAITING", "RETRY LATER", "IN PROGRESS", "GIVEN UP", "NEXT (UTC)", "REPEATS")
	for _, job := range list {
		queue, next, b := job.Queue, "-", job.Backlog
		if job.Shared {
			queue += "*"
		}
		if !b.StoppedUntil.IsZero() {
			queue += " (stopped)"
		}
		var calendars []string
		for _, s := range job.Schedules {
			calendars = append(calendars, s.Calendar)
		}
		if len(job.Schedules) > 0 {
			next = stamp(job.Schedules[0].Next)
		}
		t.row(job.Name, queue, orMore(job.Later, job.MoreLater), orMore(b.Waiting, b.More), orMore(b.Delayed, b.More), b.InProgress, job.Failed,
			next, cmp.Or(strings.Join(calendars, "; "), "-"))
	}
	if slices.ContainsFunc(list, func(job runtime.Job) bool { return job.Shared }) {
		t.line("* WAITING, RETRY LATER and IN PROGRESS count the whole queue")
	}
	if slices.ContainsFunc(list, func(job runtime.Job) bool { return job.Failed > 0 }) {
		t.line("failed-effects lists the jobs that were given up, and retry-effects retries them")
	}
}
