package dashboard

import (
	"context"
	"log/slog"
	"net/http"
	"regexp"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/web/webtest"
)

// taking returns an executor whose attempts take a while, unless their input is "quick".
func taking(job *actors.JobType[string], d time.Duration) actors.JobExecutor {
	return job.By(func(ctx context.Context, c actors.JobCall[string]) error {
		if c.In == "quick" {
			return nil
		}
		select {
		case <-time.After(d):
		case <-ctx.Done():
		}
		return ctx.Err()
	})
}

// startWorker runs another program on the database of the dashboard.
func (f *fixture) startWorker(cfg runtime.Config) (worker *runtime.Runtime, stop func()) {
	cfg.Logger = slog.New(slog.DiscardHandler)
	worker, err := runtime.Open(f.t.Context(), f.rt.DB, cfg)
	failOn(f.t, err)
	ctx, cancel := context.WithCancelCause(context.Background())
	done := make(chan error)
	go func() { done <- worker.Run(ctx) }()
	synctest.Wait()
	return worker, func() {
		cancel(actors.ErrShutdown)
		failOn(f.t, <-done)
		failOn(f.t, worker.Close())
	}
}

func wantMatch(t *testing.T, p *webtest.Page, css, pattern string) {
	t.Helper()
	if got := p.Text(css); !regexp.MustCompile(pattern).MatchString(got) {
		t.Errorf("%s says %q, want %q", css, got, pattern)
	}
}

func TestJ10_OverviewNamesTheSlowJobOfAnotherProgram(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		mail, f := actors.Job[string]("send_mail"), newFixture(t, runtime.Config{Types: depotConfig().Types, Effects: depotConfig().Effects})
		worker, stop := f.startWorker(runtime.Config{Jobs: []actors.JobExecutor{taking(mail, 20*time.Second)}})
		defer stop()
		for range 100 { // most attempts of the hour were quick
			failOn(t, mail.Enqueue(t.Context(), worker, "quick"))
		}
		time.Sleep(time.Second)
		failOn(t, mail.EnqueueMany(t.Context(), worker, make([]string, 609+4*16)))
		time.Sleep(time.Minute)
		p := f.open("/")
		time.Sleep(12 * time.Second)
		wantMatch(t, p, "[data-problem^=late_effects]", `^609 send_mail jobs have waited for up to 1 min \d+ s. All 16 workers are busy. `+
			`16 attempts of send_mail are running, and each takes about 20 s.$`)
		wantMatch(t, p, "#waits-send_mail", `609 jobs\s*1 min`)
		wantMatch(t, p, "#job-send_mail [data-l=Takes]", `^20 s$`)
		wantMatch(t, p, ".path li:contains('Turns')", `none in the last hour`)
		wantMatch(t, f.open("/jobs/send_mail?state=running"), "tbody tr:first-child .state", `^running for 1\d s$`)
	})
}

func TestJ10_OverviewNamesTheJobThatHoldsUpASharedQueue(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		mail, export := actors.Job[string]("send_mail"), actors.Job[string]("export")
		queue := actors.Queue("provider", actors.QueueConfig{Total: actors.Limit{Concurrency: 2}})
		mail.UseQueue(queue)
		export.UseQueue(queue)
		jobs := []actors.JobExecutor{taking(mail, 0), taking(export, time.Hour)}
		f := newFixture(t, runtime.Config{Jobs: jobs, QueueWorkers: map[string]int{"provider": -1}}) // it would ignore the limit
		worker, stop := f.startWorker(runtime.Config{Jobs: jobs, EffectTimeout: time.Hour})
		defer stop()
		failOn(t, export.EnqueueMany(t.Context(), worker, make([]string, 2)))
		time.Sleep(time.Second)
		failOn(t, mail.EnqueueMany(t.Context(), worker, make([]string, 3)))
		time.Sleep(55 * time.Second)
		p := f.open("/")
		time.Sleep(12 * time.Second)
		wantMatch(t, p, "[data-problem^=late_effects]", `^3 send_mail jobs have waited in queue provider for up to 1 min \d s. `+
			`The queue allows 2 at once. 2 attempts of export are running, for up to 1 min \d s so far.$`)
	})
}

func TestJ10_HungAttemptIsAProblemUntilItReturns(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		mail, f := actors.Job[string]("send_mail"), newFixture(t, runtime.Config{Types: depotConfig().Types, Effects: depotConfig().Effects})
		Mount(f.router, "/status", f.rt.Runtime, f.live, Public())
		var events atomic.Int32
		worker, stop := f.startWorker(runtime.Config{
			EffectTimeout: 5 * time.Second,
			Jobs: []actors.JobExecutor{mail.By(func(context.Context, actors.JobCall[string]) error {
				time.Sleep(35 * time.Second)
				return nil
			})},
			Events: func(_ context.Context, e runtime.Event) {
				if e.Name == runtime.EffectHung && e.Effect == "send_mail" {
					events.Add(1)
				}
			},
		})
		defer stop()
		failOn(t, mail.Enqueue(t.Context(), worker, "", actors.Replace("booking:7")))
		p := f.open("/")
		time.Sleep(14 * time.Second)
		wantProblems(t, p)
		time.Sleep(10 * time.Second)
		wantMatch(t, p, ".is-bad [data-problem^=hung_attempt]", `^An attempt of job send_mail has run for \d+ s, although its timeout is 5 s.*\(pid \d+\)`)
		wantAbsent(t, f.send(http.MethodGet, "/status/.json", nil).body, "(pid", "booking:7")
		time.Sleep(20 * time.Second)
		wantProblems(t, p)
		if n := events.Load(); n != 1 {
			t.Errorf("the attempt was reported in %d events, want 1", n)
		}
	})
}

func TestJ10_OverviewLeadsToTheJobsAndSchedulesOfAProgramThatStopped(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		mail, f := actors.Job[string]("send_mail"), newFixture(t, runtime.Config{Types: depotConfig().Types, Effects: depotConfig().Effects})
		mail.Repeat(actors.Cron("* * * * *", time.UTC), "")
		time.Sleep(11 * time.Minute) // both processes have the same main package, and this is not a deploy
		worker, stop := f.startWorker(runtime.Config{Jobs: []actors.JobExecutor{taking(mail, 0)}})
		time.Sleep(70 * time.Second)
		failOn(t, mail.Enqueue(t.Context(), worker, "", actors.Available(actors.In(time.Minute))))
		stop()
		time.Sleep((50 + 89) * time.Second)
		p := f.open("/")
		wantMatch(t, p, "[data-problem^=stopped_schedule]", "send_mail")
		wantMatch(t, f.open(jobsPath), "#schedules", `stopped, missed 00:13:00\s*00:12:00\s*finished`)
		follow(p, "li:contains('job send_mail, which this build lacks')", "Open job")
		follow(p, "tbody", "Cancel")
		p.Submit(".confirmation", typedJobName)
		p.WaitText(".notice", "1 job was cancelled.")
	})
}
