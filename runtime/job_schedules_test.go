package runtime_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime"
)

// deploys runs builds of a program whose job repeats. The clock of a bubble starts at midnight.
type deploys struct {
	t   *testing.T
	db  store.Store
	ran record // the time of each job, to the ten minutes before it
}

// start runs a build in which the job has these schedules.
func (d *deploys) start(expressions ...string) *process {
	d.t.Helper()
	job := actors.Job[actors.None]("report")
	for _, expression := range expressions {
		job.Repeat(actors.Cron(expression, time.UTC), actors.None{})
	}
	cfg := rarePolling(config())
	cfg.Jobs = []actors.JobExecutor{job.By(func(context.Context, actors.JobCall[actors.None]) error {
		d.ran.add(time.Now().Add(time.Minute).UTC().Truncate(10 * time.Minute).Format("15:04"))
		return nil
	})}
	return start(d.t, d.db, cfg)
}

func (d *deploys) stop(p *process) {
	d.t.Helper()
	if err := p.end(); err != nil {
		d.t.Fatal(err)
	}
	if err := p.Close(); err != nil {
		d.t.Fatal(err)
	}
}

// expectSchedules compares the calendars that operators see.
func (d *deploys) expectSchedules(p *process, want ...string) {
	d.t.Helper()
	reminders, err := p.Admin().Reminders(d.t.Context(), runtime.ReminderSelection{})
	if err != nil {
		d.t.Fatal(err)
	}
	var calendars record
	for _, r := range reminders {
		calendars.add(r.Calendar)
	}
	calendars.expect(d.t, "schedules", want...)
}

func TestJ5_OccurrenceGetsOneJobInAllProcessesAndAfterRestarts(t *testing.T) {
	inTime(t, func(t *testing.T) {
		d := &deploys{t: t, db: openStore(t)}
		a, b := d.start("*/20 * * * *"), d.start("*/20 * * * *")
		pass(25 * time.Minute)
		d.stop(a)
		a = d.start("*/20 * * * *")
		pass(25 * time.Minute)
		d.stop(a)
		d.stop(b)
		pass(time.Hour) // three occurrences are missed
		d.start("*/20 * * * *")
		pass(15 * time.Minute)
		d.ran.expect(t, "jobs", "00:20", "00:40", "01:50", "02:00")
	})
}

func TestJ5_SchedulesAreStoredAtOnce(t *testing.T) {
	inTime(t, func(t *testing.T) {
		d, cfg := &deploys{t: t, db: openStore(t)}, rarePolling(config())
		var calendars, names []string
		for n := range 5 {
			name, expression := fmt.Sprint("report", n), fmt.Sprintf("2%d * * * *", n)
			job := actors.Job[actors.None](name)
			job.Repeat(actors.Cron(expression, time.UTC), actors.None{})
			cfg.Jobs = append(cfg.Jobs, job.By(func(context.Context, actors.JobCall[actors.None]) error {
				d.ran.add(name)
				return nil
			}))
			calendars, names = append(calendars, "UTC "+expression), append(names, name)
		}
		p := start(t, d.db, cfg)
		pass(100 * time.Millisecond) // before a poll or a search for lost claims
		d.expectSchedules(p, calendars...)
		pass(30 * time.Minute)
		d.ran.expect(t, "jobs", names...)
	})
}

func TestJ5_DeployChangesASchedule(t *testing.T) {
	inTime(t, func(t *testing.T) {
		d := &deploys{t: t, db: openStore(t)}
		old := d.start("20,50 * * * *", "@yearly")
		pass(5 * time.Minute)
		current := d.start("20,40 * * * *")
		pass(20 * time.Minute) // both have 00:20
		d.stop(old)
		old = d.start("20,50 * * * *", "@yearly") // the last process to start has the old build
		pass(5 * time.Minute)
		d.stop(old)
		pass(55 * time.Minute)
		d.ran.expect(t, "jobs", "00:20", "00:40", "01:20")
		d.expectSchedules(current, "UTC 20,40 * * * *")
	})
}

func TestJ5_ScheduleEndsWithItsJobAndContinuesIfThatReturns(t *testing.T) {
	inTime(t, func(t *testing.T) {
		d := &deploys{t: t, db: openStore(t)}
		with, without := d.start("*/20 * * * *"), start(t, d.db, rarePolling(config()))
		pass(45 * time.Minute)
		d.ran.expect(t, "jobs beside a program that lacks them", "00:20", "00:40")
		d.stop(with)
		pass(45 * time.Minute)
		d.expectSchedules(without)
		if waiting, err := d.db.Instances(t.Context(), "job:report", "", 10); err != nil || len(waiting) > 0 {
			t.Errorf("%d jobs wait for a build that is gone (%v)", len(waiting), err)
		}
		d.start("*/20 * * * *")
		pass(15 * time.Minute)
		d.ran.expect(t, "jobs", "00:20", "00:40", "01:30", "01:40")
	})
}

func TestJ5_OccurrenceInTheDowntimeOfADeployThatChangesTheScheduleGetsAJob(t *testing.T) {
	inTime(t, func(t *testing.T) {
		d := &deploys{t: t, db: openStore(t)}
		p := d.start("20 * * * *", "20 0 * * *")
		pass(15 * time.Minute)
		d.stop(p)
		pass(10 * time.Minute)
		p = d.start("20 */2 * * *", "50 * * * *")
		pass(30 * time.Minute)
		d.stop(p)
		pass(10 * time.Minute) // nothing is missed
		d.start("0,40 * * * *")
		pass(20 * time.Minute)
		d.ran.expect(t, "jobs", "00:20", "00:50")
	})
}

func TestJ5_OccurrenceInTheDowntimeOfADeployThatChangesTheInputGetsTheNewOne(t *testing.T) {
	inTimeOn(t, inSQLite, func(t *testing.T) {
		d, before, after := &deploys{t: t, db: openStore(t)}, defineMails(), defineMails()
		before.Repeat(actors.Daily("00:20", time.UTC), "old")
		after.Repeat(actors.Daily("00:20", time.UTC), "new")
		after.Repeat(actors.Daily("00:20", time.UTC), "new too")
		after.Repeat(actors.Daily("00:10", time.UTC), "unrelated")
		p := start(t, d.db, rarePolling(before.config(nil)))
		pass(5 * time.Minute)
		d.stop(p)
		pass(20 * time.Minute)
		start(t, d.db, rarePolling(after.config(nil)))
		pass(10 * time.Minute)
		after.expect(t, "after the deploy", "new", "new too")
	})
}
