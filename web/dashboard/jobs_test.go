package dashboard

import (
	"context"
	"errors"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
)

// newMailer returns a fixture with a job that repeats, one that was given up, and two for later.
func newMailer(t *testing.T) *fixture {
	t.Helper()
	mail := actors.Job[depotNote]("send_mail")
	mail.Repeat(actors.Cron("@yearly", time.UTC), marked("schedule"))
	f := newFixture(t, runtime.Config{SingleOwner: true, Jobs: []actors.JobExecutor{mail.By(func(context.Context, actors.JobCall[depotNote]) error {
		return actors.Permanent(errors.New("no such mailbox"))
	})}})
	for _, delay := range []time.Duration{0, time.Hour, time.Hour} {
		failOn(t, mail.Enqueue(t.Context(), f.rt, marked("argument"), actors.Available(actors.In(delay))))
	}
	f.rt.Drain(t)
	return f
}

// jobPages returns the lists that have jobs, and the page of each job.
func (f *fixture) jobPages() (pages []crawled) {
	jobs, err := f.rt.DB.Instances(f.t.Context(), "job:send_mail", "", 10)
	failOn(f.t, err)
	paths := []string{"/", jobsPath, givenUpPath, "/reminders", withQuery("/actors", "type", "job:send_mail", "state", "delayed")}
	for _, job := range jobs {
		paths = append(paths, actorPath(job.Type, job.Key.ID))
	}
	for _, path := range paths {
		pages = append(pages, crawled{address: path, response: f.get(path)})
	}
	return pages
}

func TestJobsPageLeadsToDelayedAndFailedJobs(t *testing.T) {
	f := newMailer(t)
	body := f.get(jobsPath).body
	for _, want := range []string{`state=delayed[^>]*>2<`, `given-up\?name=send_mail`, `UTC 0 0 1 1 \*`} {
		if !regexp.MustCompile(want).MatchString(body) {
			t.Errorf("the page lacks %s:\n%s", want, body)
		}
	}
	if !strings.Contains(f.get(givenUpPath+"?name=send_mail").body, contentMarker) {
		t.Error("an operator who may inspect does not see the arguments of the failed job")
	}
	for _, page := range f.jobPages() {
		if page.status != http.StatusOK || strings.Contains(page.body, hiddenMarker) {
			t.Errorf("%s has the status %d, or shows a hidden field", page.address, page.status)
		}
	}
}

func TestJ7_DashboardEnqueuesNoJobAndShowsArgumentsOnlyWithInspect(t *testing.T) {
	f := newMailer(t)
	f.refuse("inspect")
	for _, page := range f.jobPages() {
		if strings.Contains(page.body, contentMarker) || strings.Contains(page.body, "/tell") {
			t.Errorf("%s shows arguments, or offers to send a message", page.address)
		}
	}
	answer := f.post(actorPath("job:send_mail", "new")+"/tell", url.Values{"operation": {"run"}, "reason": {"a test"}})
	stored, err := f.rt.DB.States(t.Context(), "job:send_mail", []string{"new"})
	if answer.status != http.StatusNotFound || len(stored) > 0 || err != nil {
		t.Errorf("a message to a job has the status %d and has stored %d jobs (%v), want 404 and none", answer.status, len(stored), err)
	}
}

func TestDashboardWarnsThatDestroyingAListCancelsAllItsJobs(t *testing.T) {
	mail := actors.Job[int]("send_mail")
	f := newFixture(t, runtime.Config{SingleOwner: true, Jobs: []actors.JobExecutor{mail.By(func(context.Context, actors.JobCall[int]) error { return nil })}})
	failOn(t, mail.EnqueueMany(t.Context(), f.rt, make([]int, 737), actors.Available(actors.In(time.Hour))))
	lists, err := f.rt.DB.Instances(t.Context(), "job:send_mail", "", 10)
	failOn(t, err)
	question := f.get(actorPath(lists[0].Type, lists[0].Key.ID) + "/destroy")
	if !strings.Contains(question.body, "all jobs of the list are cancelled") {
		t.Errorf("before it cancels 737 jobs, the dashboard answers %d with %q", question.status,
			regexp.MustCompile(`Its state[^<]*`).FindString(question.body))
	}
}
