package dashboard

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/web/webtest"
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
	paths := []string{
		"/", jobsPath, "/jobs/send_mail", "/jobs/send_mail?state=repeats", givenUpPath, "/reminders",
		withQuery("/actors", "type", "job:send_mail", "state", "delayed"),
	}
	for _, job := range jobs {
		paths = append(paths, actorPath(job.Type, job.Key.ID))
	}
	for _, path := range paths {
		pages = append(pages, crawled{address: path, response: f.get(path)})
	}
	return pages
}

// follow opens the first link with a text in a part of the page.
func follow(p *webtest.Page, within, text string) {
	link := fmt.Sprintf("%s a:contains(%q)", within, text)
	p.Wait(link)
	p.Goto(p.Find(link)[0].Attr("href"))
}

func wantRows(t *testing.T, p *webtest.Page, want int) {
	t.Helper()
	if got := len(p.Find("main tbody tr")); got != want {
		t.Errorf("%s has %d rows, want %d", p.URL(), got, want)
	}
}

var typedJobName = url.Values{typedField: {"send_mail"}}

func TestOperatorRetriesAJobAndRunsASchedule(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newMailer(t)
		p := f.open("/")
		wantProblems(t, p, "1 job was given up.")
		follow(p, ".notes", "Open job")
		p.Wait("tr:contains('no such mailbox'):contains('1 of 36'):contains('" + contentMarker + "')")
		p.Goto(p.Find("a.row")[0].Attr("href"))
		p.WaitText("#error pre", "no such mailbox")
		follow(p, "tbody", "Retry")
		time.Sleep(time.Minute)
		p.Submit(".confirmation", nil)
		p.WaitText(".notice", "1 job is due now.")
		p.Wait("tr:contains('given up 00:01:')")

		p = f.open(jobsPath)
		follow(p, "#schedules", "Run now")
		p.Submit(".confirmation", nil)
		follow(p, ".tabs", "Given up")
		p.Wait("tr:contains('" + marked("schedule").Text + "')")
	})
}

func TestCancelOfAllThatMatchLeavesOtherAndNewerJobs(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		mail := actors.Job[string]("send_mail")
		f := newFixture(t, runtime.Config{SingleOwner: true, Jobs: []actors.JobExecutor{taking(mail, 0)}})
		enqueue := func(to string) {
			failOn(t, mail.Enqueue(t.Context(), f.rt, to, actors.Available(actors.In(time.Hour))))
		}
		for range pageRows + 2 {
			enqueue("ada")
		}
		enqueue("bob")
		time.Sleep(time.Second)
		f.post("/jobs/send_mail/cancel", url.Values{keyField: {"no row is checked"}, typedField: {"send_mail"}})

		p := f.open("/jobs/send_mail?state=later&q=ada")
		follow(p, ".more", "Next page")
		wantRows(t, p, 2)
		follow(p, "#list", "Cancel all that match")
		p.WaitText("h1", "Cancel 52 send_mail jobs?")
		time.Sleep(time.Second)
		enqueue("ada")
		p.Submit(".confirmation", url.Values{typedField: {"a mistake"}})
		p.Submit(".confirmation", typedJobName)
		p.WaitText(".notice", "52 jobs were cancelled. 1 more matches: 1 for later.")
		wantRows(t, f.open("/jobs/send_mail"), 2)

		f.refuse("inspect")
		wantRows(t, f.open("/jobs/send_mail?q=bob"), 0)
	})
}

func TestCancelOfASearchContinuesBeyondTheJobsThatOneSearchReads(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		mail := actors.Job[string]("send_mail")
		mail.UseQueue(actors.Queue("provider", actors.QueueConfig{Total: actors.Limit{Concurrency: 1}}))
		f := newFixture(t, runtime.Config{SingleOwner: true, Jobs: []actors.JobExecutor{taking(mail, 0)}, QueueWorkers: map[string]int{"provider": -1}})
		for range runtime.MaxCount/1000 + 1 {
			failOn(t, mail.EnqueueMany(t.Context(), f.rt, make([]string, 1000)))
		}
		time.Sleep(time.Second)
		failOn(t, mail.Enqueue(t.Context(), f.rt, "ada"))
		time.Sleep(time.Second)
		row := f.open("/jobs/send_mail")
		row.Goto(row.Find("a.row")[0].Attr("href"))
		wantAbsent(t, row.Text("#list"), "search has stopped")

		p := f.open("/jobs/send_mail/cancel?all=1&q=ada")
		p.Goto("/ops/jobs/send_mail/cancel" + p.Find(".confirmation p a")[0].Attr("href"))
		p.Submit(".confirmation", typedJobName)
		p.WaitText(".notice", "1 job was cancelled. Not all jobs were searched, so more may match.")
	})
}

func TestJobsAreNotAmongTheActors(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		mail, cfg := actors.Job[string]("send_mail"), depotConfig()
		cfg.Jobs = []actors.JobExecutor{taking(mail, 0)}
		f := newFixture(t, cfg)
		for range pageRows + 2 {
			failOn(t, mail.Enqueue(t.Context(), f.rt, "", actors.Available(actors.In(time.Hour))))
		}
		_, err := depotStore.Tell(t.Context(), f.rt, depots.Ref("dock-1"), depotNote{}, actors.Available(actors.In(2*time.Hour)))
		failOn(t, err)
		wantRows(t, f.open("/actors"), 1)
		wantRows(t, f.open("/actors?state=delayed"), 1)
		for _, path := range []string{"/actors.json", "/.json"} {
			if !strings.Contains(f.get(path).body, `"name": "job:send_mail"`) {
				t.Errorf("%s lacks the type of the job", path)
			}
		}

		p := f.open("/actors?type=job:send_mail")
		p.WaitText("[data-go=a] span", "1")
		follow(p, "tbody", "job:send_mail")
		wantAbsent(t, p.Text(".head"), "Pause", "Destroy")
		follow(p, ".head", "Open job")
		wantRows(t, p, 1)
	})
}

func TestOwnPageMayLieBelowJobs(t *testing.T) {
	show := func(*http.Request) (templ.Component, error) { return templ.NopComponent, nil }
	newFixture(t, depotConfig(), Page("Imports", "jobs/imports", showRuntime, show)).open("/jobs/imports").WaitText("h1", "Imports")
}

func TestChecksAndSearchOfJobsOutlastUpdates(t *testing.T) {
	f := newMailer(t)
	p, site := f.inChromium()
	p.Goto(site + "/ops/jobs/send_mail")
	p.WaitFor(allConnected)
	p.Type("#filter", "half a wo")
	p.Eval(`document.activeElement.blur()`, nil)
	p.Keys("jjx")
	checked := p.String(`document.querySelector("tbody :checked").value`)
	first := p.String(`document.querySelector("tbody input").value`)
	_, err := f.rt.Admin().CancelJobs(t.Context(), runtime.JobSelection{Name: "send_mail", IDs: []string{first}})
	failOn(t, err)
	p.WaitFor(`document.querySelector("tr.gone") && document.querySelector("#filter").value === "half a wo"`)
	p.Click("#selected button:last-child")
	p.WaitText(".confirmation tbody code", checked)
	p.Goto(p.String(`location.href`)) // as Back does, which fails after a POST
	p.WaitText(".confirmation tbody code", checked)
	p.Type("[name=confirm]", "send_mail")
	p.Click(".confirmation button")
	p.WaitText(".notice", "1 job was cancelled.")
	p.Quiet()
}

func TestJ7_DashboardEnqueuesNoJobAndShowsArgumentsOnlyWithInspect(t *testing.T) {
	f := newMailer(t)
	f.refuse("inspect")
	for _, page := range f.jobPages() {
		if page.status != http.StatusOK || strings.Contains(page.body, contentMarker) || strings.Contains(page.body, "/tell") {
			t.Errorf("%s has the status %d, shows arguments, or offers to send a message", page.address, page.status)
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
	f.open("/jobs/send_mail/cancel?all=1").WaitText("h1", "Cancel 737 send_mail jobs?")
	question := f.get(actorPath(lists[0].Type, lists[0].Key.ID) + "/destroy")
	if !strings.Contains(question.body, "all jobs of the list are cancelled") {
		t.Errorf("before it cancels 737 jobs, the dashboard answers %d with %q", question.status,
			regexp.MustCompile(`Its state[^<]*`).FindString(question.body))
	}
}

func sendBrokenMail(_ context.Context, job actors.JobCall[int]) error {
	_ = strings.Repeat("-", job.In) // the innermost call is in the standard library
	return nil
}

func TestJobThatHasPanickedShowsTheLineOfTheApplication(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		mail := actors.Job[int]("send_mail")
		f := newFixture(t, runtime.Config{SingleOwner: true, Jobs: []actors.JobExecutor{mail.By(sendBrokenMail)}})
		failOn(t, mail.Enqueue(t.Context(), f.rt, -1))
		f.rt.Drain(t)
		wantMatch(t, f.open("/jobs/send_mail"), "tbody", `dashboard\.sendBrokenMail \(jobs_test\.go:\d+\): panic: strings: negative Repeat count`)
	})
}
