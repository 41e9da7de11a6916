package runtime_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime"
)

var inAnHour = actors.Available(actors.In(time.Hour))

// jobOperator works on the job "mail".
type jobOperator struct {
	t *testing.T
	runtime.Admin
}

// list reads all pages of a selection, with details.
func (o jobOperator) list(s runtime.JobSelection) (all []runtime.ListedJob) {
	o.t.Helper()
	s.Name, s.Details, s.Limit = "mail", true, 2
	for {
		page, err := o.ListJobs(o.t.Context(), s)
		if err != nil {
			o.t.Fatal(err)
		}
		if all, s.After = append(all, page.Jobs...), page.Next; s.After == "" {
			return all
		}
	}
}

// now returns the time of a list.
func (o jobOperator) now() time.Time {
	o.t.Helper()
	page, err := o.ListJobs(o.t.Context(), runtime.JobSelection{Name: "mail"})
	if err != nil {
		o.t.Fatal(err)
	}
	return page.At
}

// expect compares the states and inputs of the selected jobs, in alphabetical order.
func (o jobOperator) expect(s runtime.JobSelection, want string) {
	o.t.Helper()
	var rows []string
	for _, job := range o.list(s) {
		rows = append(rows, fmt.Sprintf("%s:%s", job.State, strings.ReplaceAll(string(job.Input), `"`, "")))
	}
	if got := strings.Join(slices.Sorted(slices.Values(rows)), " "); got != want {
		o.t.Errorf("%+v lists %q, want %q", s, got, want)
	}
}

func (o jobOperator) act(do func(context.Context, runtime.JobSelection) (int, error), s runtime.JobSelection, want int) {
	o.t.Helper()
	s.Name, s.Details = "mail", true
	if n, err := do(o.t.Context(), s); n != want || err != nil {
		o.t.Errorf("%+v has changed %d jobs, want %d: %v", s, n, want, err)
	}
}

// expectCounts compares each name with its jobs that are for later, waiting, running, retrying and given up.
func (o jobOperator) expectCounts(want string) []runtime.Job {
	o.t.Helper()
	jobs, err := o.Jobs(o.t.Context())
	var got []any
	for _, job := range jobs {
		got = append(got, job.Name)
		for _, state := range []runtime.JobState{"later", "waiting", "running", "retrying", "given_up"} {
			got = append(got, job.Counts[state].Count)
		}
	}
	if fmt.Sprint(got) != "["+want+"]" || err != nil {
		o.t.Fatalf("the counts are %v, want %s: %v", got, want, err)
	}
	return jobs
}

// troubledMails returns a configuration in which the first attempts at three inputs fail or hang. ended gets those whose context has ended.
func troubledMails(m mails, ended *record) runtime.Config {
	m.Timeout(24 * time.Hour)
	var tried record
	return m.config(func(ctx context.Context, job actors.JobCall[string]) error {
		if slices.Contains(tried.all(), job.ID) {
			return nil
		}
		tried.add(job.ID)
		switch job.In {
		case "hangs":
			<-ctx.Done()
			ended.add(job.In)
			return ctx.Err()
		case "busy":
			return actors.RetryAfter(time.Hour, errRefused)
		case "broken":
			return actors.Permanent(errRefused)
		}
		return nil
	})
}

// stageMails enqueues jobs of all kinds.
func stageMails(t *testing.T, m mails, rt *process) jobOperator {
	t.Helper()
	m.enqueue(t, rt, "plain", inAnHour)
	m.enqueue(t, rt, "once", inAnHour, actors.IdempotencyKey("order:1"))
	m.enqueue(t, rt, "moved", inAnHour, actors.Replace("booking:7"))
	m.enqueue(t, rt, "hangs")
	err := errors.Join(m.EnqueueMany(t.Context(), rt, []string{"x1", "x2"}, inAnHour), m.EnqueueMany(t.Context(), rt, []string{"busy", "broken"}))
	if err != nil {
		t.Fatal(err)
	}
	pass(time.Second)
	return jobOperator{t, rt.Admin()}
}

func TestJ9_JobsAreFoundByStateIDKeyAndInput(t *testing.T) {
	inTime(t, func(t *testing.T) {
		m := defineMails()
		o := stageMails(t, m, start(t, openStore(t), troubledMails(m, &record{})))
		o.expect(runtime.JobSelection{}, "given_up:broken later:[x1,x2] later:moved later:once later:plain retrying:busy running:hangs")
		o.expectCounts("mail 4 0 1 1 1")
		for search, want := range map[string]string{
			"booking:7": "", "X2": "later:[x1,x2]", "b": "given_up:broken retrying:busy", "\x00\xff": "",
		} {
			o.expect(runtime.JobSelection{Search: search}, want)
		}
		for key, want := range map[string]string{"order:1": "later:once", "booking:7": "later:moved", "booking": "", "plain": "", ".": "", "\x00\xff": ""} {
			o.expect(runtime.JobSelection{Key: key}, want)
		}
		for _, job := range o.list(runtime.JobSelection{}) {
			callID, _, _ := strings.Cut(job.ID, ".")
			for _, s := range []runtime.JobSelection{{Key: job.ID}, {Key: callID}, {IDs: []string{job.ID, job.ID}}} {
				if got := o.list(s); len(got) != 1 || got[0].ID != job.ID {
					t.Errorf("%+v finds %+v, want the job %s", s, got, job.Input)
				}
			}
		}
		o.expect(runtime.JobSelection{IDs: []string{}}, "")
		job := o.list(runtime.JobSelection{State: runtime.JobGivenUp})[0]
		if job.Attempt != 1 || job.MaxAttempts != 36 || !strings.Contains(job.ErrorText, errRefused.Error()) || job.Time.IsZero() {
			t.Errorf("the job that was given up is %+v", job)
		}
	})
}

func TestJ9_RunJobsPerformsEachKindOnce(t *testing.T) {
	inTime(t, func(t *testing.T) {
		m := defineMails()
		m.Repeat(actors.Daily("23:00", time.UTC), "digest")
		o := stageMails(t, m, start(t, openStore(t), troubledMails(m, &record{})))
		o.act(o.RunJobs, runtime.JobSelection{}, 6)
		o.act(o.RunJobs, runtime.JobSelection{State: runtime.JobRepeats, Search: "dig"}, 1)
		pass(time.Second)
		m.expect(t, "after a second", "broken", "busy", "digest", "moved", "once", "plain", "x1", "x2")
		o.expect(runtime.JobSelection{}, "running:hangs")
	})
}

func TestJ9_JobsThatTwoOperatorsRunTogetherArePerformedOnce(t *testing.T) {
	inTime(t, func(t *testing.T) {
		m, db := defineMails(), openStore(t)
		cfg := troubledMails(m, &record{})
		o := stageMails(t, m, start(t, db, cfg))
		var wg sync.WaitGroup
		for _, admin := range []runtime.Admin{o.Admin, start(t, db, cfg).Admin()} {
			wg.Go(func() {
				if _, err := admin.RunJobs(t.Context(), runtime.JobSelection{Name: "mail"}); err != nil {
					t.Error(err)
				}
			})
		}
		wg.Wait()
		pass(10 * time.Second)
		m.expect(t, "at the end", "broken", "busy", "moved", "once", "plain", "x1", "x2")
		o.expect(runtime.JobSelection{}, "running:hangs")
	})
}

func TestJ9_CancelJobsRemovesOnlyTheSelectedJobs(t *testing.T) {
	inTime(t, func(t *testing.T) {
		m, ended := defineMails(), &record{}
		o := stageMails(t, m, start(t, openStore(t), troubledMails(m, ended)))
		o.act(o.CancelJobs, runtime.JobSelection{Search: "x1"}, 0)
		o.act(o.CancelJobs, runtime.JobSelection{Search: "busy"}, 1)
		o.act(o.CancelJobs, runtime.JobSelection{State: runtime.JobLater}, 4)
		pass(time.Second)
		o.expect(runtime.JobSelection{}, "given_up:broken running:hangs")
		o.act(o.CancelJobs, runtime.JobSelection{}, 2)
		pass(15 * time.Second)
		ended.expect(t, "ended attempts", "hangs")
		o.expectCounts("mail 0 0 0 0 0")
		m.expect(t, "at the end")
	})
}

func TestJ9_CancellingTheNextJobOfAKeyLeavesTheRunningOne(t *testing.T) {
	inTime(t, func(t *testing.T) {
		m := defineMails()
		rt := start(t, openStore(t), troubledMails(m, &record{}))
		for _, in := range []string{"hangs", "next"} {
			m.enqueue(t, rt, in, actors.Replace("k"))
			pass(time.Second)
		}
		o := jobOperator{t, rt.Admin()}
		next := o.list(runtime.JobSelection{Search: "next"})[0]
		if jobs := o.list(runtime.JobSelection{Key: "k"}); len(jobs) != 2 {
			t.Fatalf("the key has the jobs %+v, want two", jobs)
		}
		pass(5 * time.Second)
		o.act(o.CancelJobs, runtime.JobSelection{IDs: []string{next.ID}}, 1)
		pass(time.Second)
		o.expect(runtime.JobSelection{}, "running:hangs")
	})
}

func TestJ9_ActionLeavesJobsThatHaveChangedSinceTheList(t *testing.T) {
	inTime(t, func(t *testing.T) {
		m, soon := defineMails(), actors.Available(actors.In(20*time.Second))
		rt := start(t, openStore(t), troubledMails(m, &record{}))
		m.enqueue(t, rt, "hangs", soon)
		m.enqueue(t, rt, "old", inAnHour, actors.Replace("k"))
		pass(time.Second)
		o := jobOperator{t, rt.Admin()}
		shown := o.list(runtime.JobSelection{})
		first := shown[0]
		pass(20*time.Second + slack(t))
		m.enqueue(t, rt, "new", inAnHour, actors.Replace("k"))
		m.enqueue(t, rt, "newer", inAnHour)
		pass(time.Second)
		o.act(o.CancelJobs, runtime.JobSelection{State: runtime.JobLater, IDs: []string{first.ID}}, 0)
		o.act(o.CancelJobs, runtime.JobSelection{IDs: []string{shown[1].ID}}, 0)
		o.expect(runtime.JobSelection{}, "later:new later:newer running:hangs")
		o.act(o.CancelJobs, runtime.JobSelection{IDs: []string{first.ID}}, 1)
	})
}

func TestJ9_JobThatFinishesDuringItsCancelKeepsItsIdempotencyKey(t *testing.T) {
	inTime(t, func(t *testing.T) {
		m, soon := defineMails(), actors.Available(actors.In(20*time.Second))
		cfg := troubledMails(m, &record{})
		cfg.Policy.Administer = func(_ context.Context, r actors.AdminRequest) error {
			if r.Action == "destroy" && r.ResourceID != "job:mail/" { // the jobs are selected
				pass(21*time.Second + slack(t))
			}
			return nil
		}
		rt := start(t, openStore(t), cfg)
		m.enqueue(t, rt, "once", soon, actors.IdempotencyKey("k"))
		m.enqueue(t, rt, "busy", soon)
		o := jobOperator{t, rt.Admin()}
		o.act(o.CancelJobs, runtime.JobSelection{}, 1)
		m.enqueue(t, rt, "once", actors.IdempotencyKey("k"))
		pass(time.Second)
		m.expect(t, "at the end", "once")
		o.expect(runtime.JobSelection{}, "")
	})
}

func TestJ9_JobsInASharedQueueAreCountedByName(t *testing.T) {
	inTime(t, func(t *testing.T) {
		m, sms := defineMails(), mails{actors.Job[string]("sms"), &record{}}
		queue := actors.Queue("provider", actors.QueueConfig{Total: actors.Limit{Concurrency: 1}})
		m.UseQueue(queue)
		sms.UseQueue(queue)
		cfg := troubledMails(m, &record{})
		cfg.Jobs = append(cfg.Jobs, sms.config(nil).Jobs...)
		rt := start(t, openStore(t), cfg)
		for _, job := range []mails{m, sms, sms} {
			job.enqueue(t, rt, "hangs")
			pass(5 * time.Second)
		}
		o := jobOperator{t, rt.Admin()}
		jobs := o.expectCounts("mail 0 0 1 0 0 sms 0 2 0 0 0")
		if wait := o.now().Sub(jobs[1].WaitingSince); (wait-10*time.Second).Abs() > time.Second+slack(t) || !jobs[0].WaitingSince.IsZero() {
			t.Errorf("sms has waited for %v, and mail since %v", wait, jobs[0].WaitingSince)
		}
		running := o.list(runtime.JobSelection{})[0].ID
		if n, err := o.CancelJobs(t.Context(), runtime.JobSelection{Name: "sms", IDs: []string{running}}); n != 0 || err != nil {
			t.Errorf("cancelled %d jobs of another name: %v", n, err)
		}
		o.act(o.CancelJobs, runtime.JobSelection{}, 1)
		pass(2*time.Second + slack(t))
		sms.expect(t, "after the place became free", "hangs", "hangs")
	})
}

func TestJ9_RenamedJobIsListedWithoutInputsAndCanBeCancelled(t *testing.T) {
	inTime(t, func(t *testing.T) {
		m, db := defineMails(), openStore(t)
		old := start(t, db, troubledMails(m, &record{}))
		stageMails(t, m, old)
		if err := old.end(); err != nil {
			t.Fatal(err)
		}
		o := jobOperator{t, start(t, db, patient()).Admin()}
		if !o.expectCounts("mail 4 1 0 1 1")[0].Unknown {
			t.Error("the job is not marked as unknown")
		}
		o.expect(runtime.JobSelection{}, "given_up: later: later: later: later: retrying: waiting:")
		o.expect(runtime.JobSelection{Search: "plain"}, "")
		o.act(o.CancelJobs, runtime.JobSelection{}, 7)
		o.expectCounts("")
	})
}

func TestJ9_SearchAndActionsObeyThePolicyAndHiddenFields(t *testing.T) {
	type invitation struct {
		To    string `json:"to"`
		Token string `json:"token" lockstep:"hidden"`
	}
	onEach(t, func(t *testing.T) {
		job, cfg, refused := actors.Job[invitation]("mail"), patient(), ""
		cfg.Jobs = []actors.JobExecutor{job.By(func(context.Context, actors.JobCall[invitation]) error { return nil })}
		cfg.Policy.Administer = func(_ context.Context, r actors.AdminRequest) error {
			if r.Action+" "+r.Resource+" "+r.ResourceID == refused {
				return errRefused
			}
			return nil
		}
		rt, ctx, in := idle(t, openStore(t), cfg), t.Context(), invitation{`"Ada" <a@b>`, "s3cret"}
		err := errors.Join(job.Enqueue(ctx, rt, in), job.Enqueue(ctx, rt, in, actors.Replace("k")), job.EnqueueMany(ctx, rt, []invitation{in}))
		if err != nil {
			t.Fatal(err)
		}
		o, s := jobOperator{t, rt.Admin()}, runtime.JobSelection{Name: "mail", Search: in.To}
		o.expect(runtime.JobSelection{Search: in.Token}, "")
		if shown, _ := json.Marshal(o.list(s)); strings.Count(string(shown), "Ada") != 3 || strings.Contains(string(shown), in.Token) {
			t.Errorf("the list is %s, want three jobs without tokens", shown)
		}
		if list, err := o.ListJobs(ctx, s); len(list.Jobs) != 3 || list.Jobs[0].Input != nil || err != nil {
			t.Errorf("a search without details lists: %+v, %v", list, err)
		}
		refused = "inspect effect "
		_, err = o.ListJobs(ctx, s)
		expectIs(t, "list", err, actors.ErrUnauthorized)
		for _, refused = range []string{"inspect effect ", "inspect instance job:mail/", "destroy instance job:mail/", "destroy instance job:mail/for-k"} {
			_, err = o.Unchecked().CancelJobs(ctx, s)
			expectIs(t, "cancel without the right to "+refused, err, actors.ErrUnauthorized)
		}
		refused = "retry effect "
		_, err = o.RunJobs(ctx, s)
		expectIs(t, "run", err, actors.ErrUnauthorized)

		o.act(o.CancelJobs, s, 3)
		log, err := o.Audit(ctx, runtime.AuditSelection{Kind: runtime.AuditChange})
		log = slices.DeleteFunc(log, func(e runtime.AuditEntry) bool { return e.Outcome == runtime.AuditRefused })
		if err != nil || len(log) != 1 || log[0].Detail != "job:mail search:yes" || log[0].Summary != "3 cancelled" {
			t.Errorf("the audit log has %+v: %v", log, err)
		}
	})
}

func TestJ9_KeyedJobsAreCancelledWhileNoWorkerRuns(t *testing.T) {
	inTime(t, func(t *testing.T) {
		m, db := defineMails(), openStore(t)
		web := idle(t, db, m.config(nil))
		for i := range 30 { // some keys get two calls
			m.enqueue(t, web, fmt.Sprint(i), actors.Replace(fmt.Sprint(i%20)), actors.Available(actors.In(time.Duration(i%2)*time.Hour)))
		}
		o := jobOperator{t, web.Admin()}
		o.act(o.CancelJobs, runtime.JobSelection{Limit: 10}, 10)
		o.act(o.CancelJobs, runtime.JobSelection{Limit: 10}, 10)
		o.expect(runtime.JobSelection{}, "")
		start(t, db, m.config(nil))
		pass(5 * time.Second)
		m.expect(t, "after a worker has started")
	})
}

func TestCancelDoesNotCountAJobThatAnUnhandledCallReplaces(t *testing.T) {
	for _, delay := range []time.Duration{0, time.Hour} {
		inTimeOn(t, inSQLite, func(t *testing.T) {
			m := defineMails()
			rt := idle(t, openStore(t), m.config(nil))
			m.replace(t, rt, "k", "first", time.Hour)
			m.replace(t, rt, "k", "second", delay)
			o := jobOperator{t, rt.Admin()}
			for _, want := range []int{0, 1} { // the second list has the replacement
				list, err := o.ListJobs(t.Context(), runtime.JobSelection{Name: "mail"})
				expectIs(t, "list", err, nil)
				o.act(o.CancelJobs, runtime.JobSelection{IDs: []string{list.Jobs[0].ID}}, want)
			}
			o.expect(runtime.JobSelection{}, "")
		})
	}
}

func TestPruneOfAnUnknownJobKeepsGivenUpJobs(t *testing.T) {
	inTimeOn(t, inSQLite, func(t *testing.T) {
		m, db := defineMails(), openStore(t)
		worker := start(t, db, m.config(func(context.Context, actors.JobCall[string]) error { return actors.Permanent(errRefused) }))
		m.enqueue(t, worker, "bad")
		pass(3 * time.Minute)
		options := runtime.PruneOptions{What: runtime.PruneActors, Type: "job:mail", Age: 2 * time.Minute, Execute: true}
		if pruned, err := idle(t, db, config()).Admin().Prune(t.Context(), options); err != nil || pruned.Count != 0 {
			t.Errorf("Prune deleted %d actors (%v), want none", pruned.Count, err)
		}
	})
}

func TestJ9_RightToRetryEffectsStartsNothingEarly(t *testing.T) {
	inTime(t, func(t *testing.T) {
		m := defineMails()
		m.Repeat(actors.Daily("23:00", time.UTC), "digest")
		cfg := troubledMails(m, &record{})
		cfg.Policy.Administer = func(_ context.Context, r actors.AdminRequest) error {
			if r.Resource != "effect" {
				return errRefused
			}
			return nil
		}
		o := stageMails(t, m, start(t, openStore(t), cfg))
		for _, state := range []runtime.JobState{runtime.JobLater, runtime.JobRepeats} {
			_, err := o.RunJobs(t.Context(), runtime.JobSelection{Name: "mail", State: state})
			expectIs(t, "run "+string(state), err, actors.ErrUnauthorized)
		}
		_, err := o.ListJobs(t.Context(), runtime.JobSelection{Name: "mail", State: runtime.JobRepeats})
		expectIs(t, "list schedules", err, actors.ErrUnauthorized)
		o.act(o.RunJobs, runtime.JobSelection{State: runtime.JobGivenUp}, 1)
	})
}

// noDestroy is a store that cannot destroy actors.
type noDestroy struct{ store.Store }

func (noDestroy) Destroy(context.Context, store.Key) (store.Destroyed, error) {
	return store.Destroyed{}, errRefused
}

func TestAuditLogCountsTheJobsOfACancelThatFailed(t *testing.T) {
	inTime(t, func(t *testing.T) {
		m, db := defineMails(), openStore(t)
		o := stageMails(t, m, start(t, noDestroy{db}, troubledMails(m, &record{})))
		_, err := o.CancelJobs(t.Context(), runtime.JobSelection{Name: "mail"})
		expectIs(t, "cancel", err, errRefused)
		log, err := o.Audit(t.Context(), runtime.AuditSelection{Kind: runtime.AuditChange})
		if err != nil || len(log) != 1 || !strings.HasSuffix(log[0].Summary, "; 4 cancelled") {
			t.Errorf("the audit log has %+v: %v", log, err)
		}
	})
}

func TestPruneDeletesTheUnusedKeysOfARemovedJob(t *testing.T) {
	inTime(t, func(t *testing.T) {
		m, db := defineMails(), openStore(t)
		old := start(t, db, m.config(nil))
		m.enqueue(t, old, "finished", actors.Replace("a"))
		m.enqueue(t, old, "unfinished", actors.Replace("b"), inAnHour)
		pass(time.Second)
		if err := old.end(); err != nil {
			t.Fatal(err)
		}
		pass(11 * time.Minute)
		o := jobOperator{t, idle(t, db, patient()).Admin()}
		p, err := o.Prune(t.Context(), runtime.PruneOptions{What: runtime.PruneActors, Type: "job:mail", Age: 10 * time.Minute, Execute: true})
		if p.Count != 1 || err != nil {
			t.Errorf("deleted %d keys, want 1: %v", p.Count, err)
		}
		o.expect(runtime.JobSelection{}, "later:")
	})
}
