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
	"github.com/lockstep-go/lockstep/runtime/internal/ids"
	"github.com/lockstep-go/lockstep/runtime/internal/registry"
)

// repeat is a schedule of the job "report": a cron expression, and an input as JSON.
type repeat struct{ cron, input string }

const (
	inputEU     = `{"region":"eu"}`
	inputUS     = `{"region":"us"}`
	inputEUFull = `{"full":true,"region":"eu"}`
)

func describeJob(at time.Time, input string) string { return at.Format("Jan 2 15:04 ") + input }

// build returns a program that has these schedules, and records the time and the input of each job.
func (d *deploys) build(schedules ...repeat) runtime.Config {
	job := actors.Job[json.RawMessage]("report")
	for _, s := range schedules {
		job.Repeat(actors.Cron(s.cron, time.UTC), json.RawMessage(s.input))
	}
	cfg := config()
	cfg.Jobs = []actors.JobExecutor{job.By(func(_ context.Context, call actors.JobCall[json.RawMessage]) error {
		d.ran.add(describeJob(call.Time, string(call.In)))
		return nil
	})}
	return cfg
}

func (d *deploys) deploy(schedules ...repeat) *process {
	d.t.Helper()
	return start(d.t, d.db, rarePolling(d.build(schedules...)))
}

// deployAs starts a process of the program with another main package.
func (d *deploys) deployAs(main string, schedules ...repeat) *process {
	d.t.Helper()
	return start(d.t, rewrittenRegistry{Store: d.db, main: main}, rarePolling(d.build(schedules...)))
}

// passUntil lets time pass until the clock next shows a time such as "03:00" in UTC.
func passUntil(clock string) { pass(time.Until(actors.Daily(clock, time.UTC).From(time.Now()))) }

func TestJ5_DeployRunsEachOccurrenceOnce(t *testing.T) {
	const two, three, four = "0 2 * * *", "0 3 * * *", "0 4 * * *"
	// In a period such as "02:55-03:05", one process runs for each build. No process runs between the periods.
	type period struct {
		clock  string
		builds [][]repeat
	}
	one := func(clock string, schedules ...repeat) period { return period{clock, [][]repeat{schedules}} }
	each := func(clock string, a, b repeat) period { return period{clock, [][]repeat{{a}, {b}}} }
	eu, us, full := repeat{three, inputEU}, repeat{three, inputUS}, repeat{three, inputEUFull}
	for name, c := range map[string]struct {
		periods []period
		want    []string
	}{
		"an earlier time is rolled back": {
			[]period{one("01:00-01:05", eu), one("01:55-02:05", repeat{two, inputEU}), one("09:00-09:05", eu), one("02:55-03:05", eu)},
			[]string{"Jan 1 02:00 " + inputEU, "Jan 2 03:00 " + inputEU},
		},
		"a new field is rolled back": {
			[]period{one("01:00-01:05", eu), one("02:55-03:05", full), one("09:00-09:05", eu)},
			[]string{"Jan 1 03:00 " + inputEUFull},
		},
		"builds with and without a field run together": {
			[]period{each("02:55-03:05", eu, full)},
			[]string{"Jan 1 03:00 " + inputEUFull},
		},
		"a schedule is removed, and a later deploy adds another": {
			[]period{one("01:00-01:05", eu), one("02:55-03:05"), one("03:30-03:35", repeat{two, inputEU})},
			nil,
		},
		"the input gains a field, and its new worker starts after the web server": {
			[]period{one("01:00-01:05", eu), one("02:55-03:05"), one("03:30-03:35", full)},
			[]string{"Jan 1 03:00 " + inputEUFull},
		},
		"the time becomes earlier between both times": {
			[]period{one("02:25-02:30", eu), one("02:55-03:05", repeat{two, inputEU})},
			nil,
		},
		"one build has both inputs": {
			[]period{one("02:55-03:05", eu, full)},
			[]string{"Jan 1 03:00 " + inputEUFull, "Jan 1 03:00 " + inputEU},
		},
		"two regions return one after the other": {
			[]period{each("01:00-01:05", eu, us), one("02:55-03:05"), one("04:00-04:05", eu), one("05:00-05:05", us)},
			[]string{"Jan 1 03:00 " + inputEU, "Jan 1 03:00 " + inputUS},
		},
		"a region returns with another time": {
			[]period{each("01:00-01:05", eu, us), one("02:55-03:05", eu), one("05:00-05:05", repeat{four, inputUS})},
			[]string{"Jan 1 03:00 " + inputEU, "Jan 1 03:00 " + inputUS},
		},
		"a region takes the time of one that was removed": {
			[]period{one("01:00-01:05", us), one("02:55-03:05", repeat{"0 * * * *", inputEU}), one("03:30-03:35", eu)},
			[]string{"Jan 1 03:00 " + inputEU},
		},
	} {
		t.Run(name, func(t *testing.T) {
			inTimeOn(t, inSQLite, func(t *testing.T) {
				d := &deploys{t: t, db: rewrittenRegistry{Store: openStore(t)}}
				for _, p := range c.periods {
					from, to, _ := strings.Cut(p.clock, "-")
					passUntil(from)
					var running []*process
					for _, schedules := range p.builds {
						running = append(running, d.deploy(schedules...))
					}
					passUntil(to)
					for _, process := range running {
						d.stop(process)
					}
				}
				if got := slices.Sorted(slices.Values(d.ran.all())); !slices.Equal(got, c.want) {
					t.Errorf("jobs: %v, want %v", got, c.want)
				}
			})
		})
	}
}

func TestJ5_ChangedScheduleCatchesUpAfterOnlyAWebServerRan(t *testing.T) {
	for name, main := range map[string]string{"of another program": "web", "of the same program": "worker"} {
		t.Run(name, func(t *testing.T) {
			inTimeOn(t, inSQLite, func(t *testing.T) {
				d := &deploys{t: t, db: openStore(t)}
				web, worker := d.deployAs(main), d.deployAs("worker", repeat{"20 0 * * *", inputEU})
				passUntil("00:15")
				d.stop(worker)
				d.stop(web)
				d.deployAs(main)
				passUntil("00:25")
				d.deployAs("worker", repeat{"10 0 * * *", inputEU})
				passUntil("00:30")
				d.ran.expect(t, "jobs", "Jan 1 00:20 "+inputEU)
			})
		})
	}
}

func TestJ5_ProgramsKeepTheirOwnInputsAndProblems(t *testing.T) {
	inTimeOn(t, inSQLite, func(t *testing.T) {
		d := &deploys{t: t, db: openStore(t)}
		all, us := d.deployAs("all", repeat{"*/10 * * * *", `{}`}), d.deployAs("us", repeat{"*/10 * * * *", inputUS})
		passUntil("00:15")
		d.stop(us)
		passUntil("00:25")
		want := []string{"Jan 1 00:10 " + inputUS, "Jan 1 00:10 {}", "Jan 1 00:20 {}"}
		if got := slices.Sorted(slices.Values(d.ran.all())); !slices.Equal(got, want) {
			t.Errorf("jobs: %v, want %v", got, want)
		}
		expectStopped(t, all.Runtime, "00:20:00", "was shut down")
	})
}

func TestJ5_ShardsOfOneBuildKeepTheirOwnInputs(t *testing.T) {
	for name, version := range map[string]string{"one executable without a version": "", "two executables of one version": "v1.0.0"} {
		t.Run(name, func(t *testing.T) {
			inTimeOn(t, inSQLite, func(t *testing.T) {
				d := &deploys{t: t, db: openStore(t)}
				if version != "" {
					d.db = rewrittenRegistry{Store: d.db, version: version}
				}
				d.deploy(repeat{"5 * * * *", `{}`})
				d.deploy(repeat{"5 * * * *", `{"shard":1}`})
				passUntil("00:10")
				if ran := d.ran.all(); len(ran) != 2 {
					t.Errorf("jobs: %v, want one for each shard", ran)
				}
			})
		})
	}
}

func TestJ5_MonthlyScheduleOutlastsRetention(t *testing.T) {
	inTimeOn(t, inSQLite, func(t *testing.T) {
		d, monthly := &deploys{t: t, db: openStore(t)}, repeat{"0 3 20 * *", inputEU}
		worker, web := d.deploy(monthly), d.deployAs("web")
		passUntil("00:05")
		d.stop(worker)
		passUntil("00:15")
		d.stop(web)
		pass(19 * 24 * time.Hour)
		web = d.deployAs("web")
		passUntil("03:05")
		expectStopped(t, web.Runtime, "03:00:00", "is no longer listed")
		d.deploy(monthly)
		passUntil("03:10")
		d.ran.expect(t, "jobs", "Jan 20 03:00 "+inputEU)
	})
}

// lateRegistry refuses to record that a process runs until a time.
type lateRegistry struct {
	store.Store
	until time.Time
}

func (s lateRegistry) Register(ctx context.Context, p store.Process) error {
	if registry.IsInRun(p) && time.Now().Before(s.until) {
		return errors.New("no connection")
	}
	return s.Store.Register(ctx, p)
}

func TestJ5_FailedWriteToTheRegistryAtStartLosesNoOccurrence(t *testing.T) {
	inTimeOn(t, inSQLite, func(t *testing.T) {
		d := &deploys{t: t, db: openStore(t)}
		d.deploy()
		pass(70 * time.Second)
		start(t, lateRegistry{d.db, time.Now().Add(2 * time.Second)}, rarePolling(d.build(repeat{"2-11 * * * *", inputEU})))
		passUntil("00:15")
		if ran := d.ran.all(); len(ran) != 10 {
			t.Errorf("jobs: %v, want ten", ran)
		}
	})
}

func TestJ5_JobAfterYearsOfDowntimeHasTheLatestOccurrence(t *testing.T) {
	inTimeOn(t, inSQLite, func(t *testing.T) {
		d, january := &deploys{t: t, db: openStore(t)}, repeat{"* * * 1 *", inputEU}
		p := d.deploy(january)
		pass(time.Second)
		d.stop(p)
		pass(time.Until(time.Now().AddDate(20, 6, 0)))
		d.deploy(january)
		pass(5 * time.Minute)
		d.ran.expect(t, "jobs", "Jan 31 23:59 "+inputEU)
	})
}

func TestJ5_HostThatLacksTheTimeZoneFollowsTheReminder(t *testing.T) {
	inTimeOn(t, inSQLite, func(t *testing.T) {
		d, hourly := &deploys{t: t, db: openStore(t)}, repeat{"10 * * * *", inputEU}
		p := d.deploy(hourly)
		passUntil("00:05")
		d.stop(p)
		err := databaseOf(t).begin(t.Context(), d.db, func(ctx context.Context, tx appTx) error {
			return tx.Exec(ctx, "UPDATE lockstep_instances SET state = replace(state, 'UTC', 'Mars/Olympus')")
		})
		if err != nil {
			t.Fatal(err)
		}
		d.deploy(hourly)
		passUntil("00:15")
		d.ran.expect(t, "jobs", "Jan 1 00:10 "+inputEU)
	})
}

func TestJobHasTheTimeAtWhichItWasEnqueuedInAllAttempts(t *testing.T) {
	ids.New() // on the real clock, as in an earlier test
	inTimeOn(t, inSQLite, func(t *testing.T) {
		job, calls := actors.Job[string]("mail"), make(chan actors.JobCall[string], 10)
		p := definePads(func(turn *actors.Turn[pad], _ *pad, line string) error {
			job.Emit(turn, line)
			return nil
		})
		cfg := patient(p)
		cfg.Jobs = []actors.JobExecutor{job.By(func(_ context.Context, call actors.JobCall[string]) error {
			if calls <- call; call.Attempt == 1 {
				return errors.New("no connection")
			}
			return nil
		})}
		rt := start(t, openStore(t), cfg)
		before := time.Now().Truncate(time.Millisecond)
		p.ask(t, rt.Runtime, "a", "emitted")
		if err := errors.Join(
			job.Enqueue(t.Context(), rt, "single"),
			job.Enqueue(t.Context(), rt, "once", actors.IdempotencyKey("a")),
			job.Enqueue(t.Context(), rt, "keyed", actors.Replace("a"), actors.Available(actors.In(time.Minute))),
			job.EnqueueMany(t.Context(), rt, []string{"listed"}),
		); err != nil {
			t.Fatal(err)
		}
		first := map[string]time.Time{}
		for range cap(calls) {
			call := <-calls
			if call.Attempt == 1 {
				first[call.In] = call.Time
			}
			if call.Time.Before(before) || call.Time.After(time.Now()) || !call.Time.Equal(first[call.In]) {
				t.Errorf("attempt %d of %q has the time %v; it was enqueued at %v, and first had %v", call.Attempt, call.In, call.Time, before, first[call.In])
			}
		}
	})
}
