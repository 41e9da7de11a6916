package dashboard

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
)

func dueAfter(d time.Duration) actors.CallOption { return actors.Available(actors.In(d)) }

func newBusyMailer(t *testing.T) (*actors.JobType[string], *fixture) {
	mail := actors.Job[string]("send_mail")
	return mail, newFixture(t, runtime.Config{SingleOwner: true, Jobs: []actors.JobExecutor{mail.By(func(context.Context, actors.JobCall[string]) error {
		return actors.RetryAfter(time.Hour, errors.New("busy"))
	})}})
}

func TestJ9_CancelOfAllReachesOnlyConfirmedJobs(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		mail, f := newBusyMailer(t)
		failOn(t, mail.Enqueue(t.Context(), f.rt, "bad"))
		failOn(t, mail.EnqueueMany(t.Context(), f.rt, make([]string, 40), dueAfter(5*time.Second)))
		time.Sleep(time.Second)
		p := f.open("/jobs/send_mail/cancel?all=1&state=retrying")
		p.WaitText("h1", "Cancel 1 send_mail job?")
		time.Sleep(10 * time.Second)
		p.Submit(".confirmation", typedJobName)
		wantMatch(t, p, ".notice", "^1 job was")
	})
}

func TestJ9_CancelOfARowLeavesItsReplacement(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		mail, f := newBusyMailer(t)
		failOn(t, mail.Enqueue(t.Context(), f.rt, "wrong address", actors.Replace("k"), dueAfter(time.Hour)))
		time.Sleep(time.Second)
		p := f.open("/jobs/send_mail")
		follow(p, "tbody", "Cancel")
		time.Sleep(time.Second)
		failOn(t, mail.Enqueue(t.Context(), f.rt, "corrected", actors.Replace("k"), dueAfter(time.Hour)))
		time.Sleep(time.Second)
		p.Submit(".confirmation", typedJobName)
		time.Sleep(time.Second)
		if len(f.unfinishedMails()) != 1 {
			t.Error("the newer job is gone:", p.Text(".notice"))
		}
	})
}

func TestJ9_InputsNeedTheRightToInspectActors(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		mail, f := newBusyMailer(t)
		failOn(t, mail.Enqueue(t.Context(), f.rt, "salary-9000", dueAfter(time.Hour)))
		f.refuses.Store(new(func(a Access) bool { return a.Action == "inspect" && a.Resource != "effect" }))
		if strings.Contains(f.get("/jobs/send_mail").body, "salary-9000") {
			t.Error("shows the arguments of a message")
		}
	})
}

func (f *fixture) unfinishedMails() []runtime.ListedJob {
	list, err := f.rt.Admin().Unchecked().ListJobs(f.t.Context(), runtime.JobSelection{Name: "send_mail"})
	failOn(f.t, err)
	return list.Jobs
}

func TestJ9_CancelFollowsConfirmedJobsIntoOtherStates(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		mail, f := newBusyMailer(t)
		soon := dueAfter(5 * time.Second)
		failOn(t, mail.Enqueue(t.Context(), f.rt, "a", soon))
		failOn(t, mail.Enqueue(t.Context(), f.rt, "b", soon, actors.Replace("k")))
		failOn(t, mail.EnqueueMany(t.Context(), f.rt, []string{"c", "d"}, soon))
		time.Sleep(time.Second)
		p := f.open("/jobs/send_mail/cancel?all=1&state=later")
		time.Sleep(10 * time.Second)
		p.Submit(".confirmation", typedJobName)
		wantMatch(t, p, ".notice", "^4 jobs were")
	})
}

func TestOperatorWhoMayDestroyOnlyJobsCancelsExactlyOneKey(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		mail, f := newBusyMailer(t)
		for _, key := range []string{"booking:7", "booking:70"} {
			failOn(t, mail.Enqueue(t.Context(), f.rt, key, actors.Replace(key), dueAfter(time.Hour)))
		}
		time.Sleep(time.Second)
		f.refuses.Store(new(func(a Access) bool { return a.Action == "destroy" && !strings.HasPrefix(a.ResourceID, "job:") }))
		p := f.open("/jobs/send_mail?q=booking:7")
		follow(p, "#list", "Cancel all that match")
		p.Submit(".confirmation", typedJobName)
		p.WaitText(".notice", "1 job was cancelled.")
		wantRows(t, f.open("/jobs/send_mail?q=booking"), 1)
		wantMatch(t, f.open("/audit"), "main", "cancelled send_mail jobs")
	})
}

func TestPageOfAJobNeedsTheRightToListQueues(t *testing.T) {
	f := newMailer(t)
	f.refuses.Store(new(func(a Access) bool { return a.Resource == "queue" }))
	for _, path := range []string{"/jobs/send_mail", "/jobs/send_mail.json"} {
		if got := f.get(path).status; got != http.StatusForbidden {
			t.Errorf("%s has status %d, want 403", path, got)
		}
	}
}

func TestCancelOfTheMostJobsOutlastsItsRequest(t *testing.T) {
	mail, f := newBusyMailer(t)
	failOn(t, mail.Enqueue(t.Context(), f.rt, "a", actors.Replace("k"), dueAfter(time.Hour)))
	f.rt.Drain(t)
	id := f.unfinishedMails()[0].ID
	form := url.Values{keyField: {"key"}, typedField: {"send_mail"}}
	for range runtime.MaxAdminList {
		form.Add("id", id)
	}
	ctx, leave := context.WithCancel(t.Context())
	defer leave()
	f.refuses.Store(new(func(a Access) bool {
		if a.ResourceID == "job:send_mail/for-k" { // the jobs are selected
			leave()
		}
		return false
	}))
	r := httptest.NewRequestWithContext(ctx, http.MethodPost, "/ops/jobs/send_mail/cancel?all=1", strings.NewReader(form.Encode()))
	r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	r.Header.Set("Origin", "http://"+r.Host)
	w := httptest.NewRecorder()
	Handler("/ops", f.rt.Runtime, f.live).ServeHTTP(w, r)
	if log := f.recordedChanges(); len(f.unfinishedMails()) != 0 || len(log) != 1 || log[0].Summary != "1 cancelled" {
		t.Errorf("status %d, and the audit log has %+v", w.Code, log)
	}
}

func TestCancelSaysThatStartedListsHaveJobsLeft(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		mail, f := newBusyMailer(t)
		for range 2 {
			failOn(t, mail.EnqueueMany(t.Context(), f.rt, make([]string, 501), dueAfter(5*time.Second)))
		}
		p := f.open("/jobs/send_mail/cancel?all=1&state=later")
		time.Sleep(10 * time.Second)
		p.Submit(".confirmation", typedJobName)
		wantMatch(t, p, ".notice", "^1,000 jobs were cancelled.*Repeat it")
	})
}

func TestKeyOfAJobHidesNoMatchesInInputs(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		mail, f := newBusyMailer(t)
		failOn(t, mail.Enqueue(t.Context(), f.rt, "welcome ada", actors.IdempotencyKey("ada"), dueAfter(time.Hour)))
		failOn(t, mail.EnqueueMany(t.Context(), f.rt, []string{"invoice ada", "receipt ada"}))
		time.Sleep(time.Second)
		wantRows(t, f.open("/jobs/send_mail?state=retrying&q=ada"), 2)
		p := f.open("/jobs/send_mail?q=ada")
		wantRows(t, p, 1)
		follow(p, "#list", "Search the inputs instead")
		wantRows(t, p, 3)
	})
}

func TestActionOnAllThatMatchSaysHowManyMatchInOtherStates(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		mail, f := newBusyMailer(t)
		failOn(t, mail.EnqueueMany(t.Context(), f.rt, []string{"ada", "ada", "ada"}))
		for _, to := range []string{"ada", "ada", "bob"} {
			failOn(t, mail.Enqueue(t.Context(), f.rt, to, dueAfter(time.Hour)))
		}
		time.Sleep(time.Second)
		const others = `^2 more jobs match in other states, and stay as they are: 2 for later\.`
		wantMatch(t, f.open("/jobs/send_mail/run?all=1&state=retrying&q=ada"), "#other-jobs", others)

		p := f.open("/jobs/send_mail/cancel?all=1&state=retrying&q=ada")
		wantMatch(t, p, "#other-jobs", others)
		p.Submit(".confirmation", typedJobName)
		p.WaitText(".notice", "3 jobs were cancelled. 2 more match: 2 for later.")

		p = f.open("/jobs/send_mail/cancel?all=1&state=retrying&q=ada")
		follow(p, "#other-jobs", "Cancel in all states")
		p.Submit(".confirmation", typedJobName)
		p.WaitText(".notice", "2 jobs were cancelled.")
	})
}

func TestRunSaysWhichSelectedJobsItLeavesOut(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		mail, f := newBusyMailer(t)
		for _, key := range []string{"a", "b"} {
			failOn(t, mail.Enqueue(t.Context(), f.rt, key, actors.Replace(key), dueAfter(time.Hour)))
		}
		time.Sleep(time.Second)
		_, err := f.rt.Admin().Pause(t.Context(), actors.Address{Type: "job:send_mail", ID: "for-a"})
		failOn(t, err)
		wantMatch(t, f.open("/jobs/send_mail/run?all=1&state=later"), "main", "(?s)Run 1 send_mail job now.*1 more is left out")
	})
}

func TestListInAnotherStateCountsAsItsJobs(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		mail, f := newBusyMailer(t)
		failOn(t, mail.EnqueueMany(t.Context(), f.rt, strings.Fields(strings.Repeat("ada ", 250)), dueAfter(time.Hour)))
		time.Sleep(time.Second)
		wantMatch(t, f.open("/jobs/send_mail/cancel?all=1&state=retrying"), "#other-jobs", "250")
	})
}
