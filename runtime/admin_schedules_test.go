package runtime_test

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/internal/registry"
)

func onlyJob(t *testing.T, rt *runtime.Runtime) runtime.Job {
	t.Helper()
	jobs, err := rt.Admin().Jobs(t.Context())
	if err != nil || len(jobs) != 1 {
		t.Fatalf("jobs: %+v, %v, want one", jobs, err)
	}
	return jobs[0]
}

// expectStopped checks that the schedule of the job "report" has stopped at a time and for a cause, or not at all if both are "".
func expectStopped(t *testing.T, rt *runtime.Runtime, since, cause string) {
	t.Helper()
	problems, err := rt.Admin().Problems(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	problems = slices.DeleteFunc(problems, func(p runtime.Problem) bool { return p.Kind != runtime.ProblemStoppedSchedule })
	if since == "" && len(problems) == 0 {
		return
	}
	text := "The schedule of job report has stopped: it has missed its run at " + since + "."
	if len(problems) != 1 || problems[0].Name != "report" || problems[0].Text != text || !strings.Contains(problems[0].Detail, cause) {
		t.Errorf("stopped schedules: %+v, want the time %q and the cause %q", problems, since, cause)
	}
}

// rewrittenRegistry lets a test change what a process records about itself.
type rewrittenRegistry struct {
	store.Store
	main    string // replaces the program's main package
	version string // replaces that of the build
	killed  bool   // the end of Run is not recorded
}

func (s rewrittenRegistry) Register(ctx context.Context, p store.Process) (err error) {
	m := registry.MetadataOf(p)
	if s.killed && m.Phase == registry.AfterRun {
		return nil
	}
	m.Version, m.Executable = s.version, p.ID // as if each process was compiled separately
	if s.main != "" {
		m.Main = s.main
	}
	if p.Metadata, err = json.Marshal(m); err != nil {
		return err
	}
	return s.Store.Register(ctx, p)
}

func (s rewrittenRegistry) Beat(ctx context.Context, id, state string) (store.Outcome, error) {
	if s.killed && state != "running" {
		return store.Done, nil
	}
	return s.Store.Beat(ctx, id, state)
}

func TestJ5_StoppedScheduleIsNamedWithItsCause(t *testing.T) {
	const shutDown, crashed = "was shut down at 00:00:5", "has crashed or hangs"
	for name, c := range map[string]struct {
		cron, cause         string
		webRuns, webHasJobs bool
	}{
		"shutdown beside a program without jobs": {cron: "1 0 * * *", cause: shutDown, webRuns: true},
		"shutdown of the only worker":            {cron: "1 0 * * *", cause: shutDown, webHasJobs: true},
		"kill beside a program without jobs":     {cron: "1 0 * * *", cause: crashed, webRuns: true},
		"kill, with a job each minute":           {cron: "* * * * *", cause: crashed, webRuns: true},
		"kill of the only worker":                {cron: "1 0 * * *", cause: crashed},
	} {
		t.Run(name, func(t *testing.T) {
			inTimeOn(t, inSQLite, func(t *testing.T) {
				d, cfg := &deploys{t: t, db: openStore(t)}, config()
				worker := start(t, rewrittenRegistry{Store: d.db, killed: c.cause == crashed}, d.build(repeat{c.cron, inputEU}))
				pass(time.Second)
				if c.webHasJobs {
					cfg = d.build(repeat{c.cron, inputEU})
				}
				web := idle(t, d.db, cfg)
				if c.webRuns {
					run(t, web)
				}
				pass(57 * time.Second)
				if err := worker.end(); err != nil {
					t.Fatal(err)
				}
				pass(20 * time.Second)
				expectStopped(t, web, "", "")
				for range 3 { // from 43 s after the occurrence
					pass(25 * time.Second)
					expectStopped(t, web, "00:01:00", c.cause)
				}
				expectStopped(t, idle(t, d.db, config()), "00:01:00", c.cause) // a command of an operator is no deploy
				start(t, d.db, d.build(repeat{c.cron, inputEU}))
				pass(5 * time.Second)
				expectStopped(t, web, "", "")
				if len(d.ran.all()) == 0 {
					t.Error("the job has not run after its worker returned")
				}
			})
		})
	}
}

func TestJ5_OnlyADeployOfItsProgramEndsAScheduleWithoutAProblem(t *testing.T) {
	inTime(t, func(t *testing.T) {
		d := &deploys{t: t, db: openStore(t)}
		worker := d.deploy(repeat{"10 * * * *", inputEU})
		passUntil("00:05")
		d.stop(worker)
		web := start(t, rewrittenRegistry{Store: d.db, main: "example.com/web"}, rarePolling(d.build())).Runtime
		passUntil("00:15")
		expectStopped(t, web, "00:10:00", "was shut down")
		if job := onlyJob(t, web); len(job.Schedules) > 0 || len(job.EndedSchedules) != 1 || job.EndedSchedules[0].StoppedSince.Minute() != 10 {
			t.Errorf("job: %+v, want one schedule, which has ended and stopped", job)
		}
		d.deploy()
		pass(time.Minute)
		expectStopped(t, web, "", "")
		if ended := onlyJob(t, web).EndedSchedules; len(ended) != 1 || !ended[0].StoppedSince.IsZero() || !ended[0].Next.IsZero() {
			t.Errorf("ended schedules: %+v, want one that is no problem and has no next time", ended)
		}
	})
}

func TestJ5_ScheduleOfADrainingProcessHasStopped(t *testing.T) {
	inTimeOn(t, inSQLite, func(t *testing.T) {
		db, job, cfg := openStore(t), actors.Job[actors.None]("report"), rarePolling(config())
		job.Repeat(actors.Cron("*/10 * * * *", time.UTC), actors.None{})
		cfg.Shutdown, cfg.EffectTimeout = 2*time.Hour, time.Hour
		cfg.Jobs = []actors.JobExecutor{job.By(func(context.Context, actors.JobCall[actors.None]) error {
			time.Sleep(30 * time.Minute)
			return nil
		})}
		worker, web := start(t, db, cfg), start(t, db, rarePolling(config())).Runtime
		passUntil("00:15")
		worker.stop()
		passUntil("00:21")
		expectStopped(t, web, "00:20:00", "is shutting down")
		start(t, db, rarePolling(config())) // a deploy that removes the schedule
		passUntil("00:45")
		expectStopped(t, web, "", "")
	})
}

func TestJ5_ScheduleWhoseActorDoesNotRunHasStopped(t *testing.T) {
	inTimeOn(t, inSQLite, func(t *testing.T) {
		d := &deploys{t: t, db: openStore(t)}
		worker := d.deploy(repeat{"5 * * * *", inputEU})
		passUntil("00:02")
		pause(t, d.db, runtime.JobScheduleType, "report", true)
		passUntil("00:06")
		expectStopped(t, worker.Runtime, "00:05:00", "is paused")
	})
}

func TestScheduleShowsItsLastRunAndTheOutcome(t *testing.T) {
	inTime(t, func(t *testing.T) {
		job, cfg, results := actors.Job[actors.None]("report"), rarePolling(config()), make(chan error)
		job.Repeat(actors.Cron("5,20 * * * *", time.UTC), actors.None{})
		job.Timeout(time.Hour)
		cfg.MessageRetention = 15 * time.Minute
		cfg.Jobs = []actors.JobExecutor{job.By(func(context.Context, actors.JobCall[actors.None]) error { return <-results })}
		rt := start(t, openStore(t), cfg).Runtime
		defer close(results)
		expectAt := func(clock string, minute int, outcome string) {
			t.Helper()
			passUntil(clock)
			if s := onlyJob(t, rt).Schedules[0]; s.LastRun.Minute() != minute || s.Outcome != outcome || s.Input != "" {
				t.Errorf("schedule at %s: %+v, want a run at minute %d that is %q, and no input", clock, s, minute, outcome)
			}
		}
		expectAt("00:02", 0, "")
		expectAt("00:08", 5, "running")
		results <- actors.RetryAfter(3*time.Minute, nil)
		expectAt("00:09", 5, "retrying")
		results <- actors.Permanent(errors.New("no such region"))
		expectAt("00:17", 5, "given_up")
		results <- nil
		expectAt("00:25", 20, "finished")
		expectAt("00:37", 20, "unknown")
	})
}

func TestJ7_ScheduleThatIsRunNowServesNoOccurrence(t *testing.T) {
	inTimeOn(t, inSQLite, func(t *testing.T) {
		d, hourly := &deploys{t: t, db: openStore(t)}, repeat{"10 * * * *", inputEU}
		worker, web := d.deploy(hourly), start(t, d.db, rarePolling(config())).Runtime // web lacks the job
		passUntil("00:05")
		d.stop(worker)
		passUntil("00:15")
		ended := runtime.JobSelection{Name: "report", State: runtime.JobRepeats, IDs: []string{onlyJob(t, web).EndedSchedules[0].ID}}
		if n, err := web.Admin().RunJobs(t.Context(), ended); n != 1 || err != nil {
			t.Fatalf("ran %d schedules: %v, want one", n, err)
		}
		d.deploy(hourly)
		passUntil("00:20")
		ran := d.ran.all()
		if len(ran) != 2 || !slices.Contains(ran, "Jan 1 00:10 "+inputEU) || strings.Count(ran[0]+ran[1], inputEU) != 2 {
			t.Errorf("jobs: %v, want the missed occurrence, and another job with its input", ran)
		}
	})
}
