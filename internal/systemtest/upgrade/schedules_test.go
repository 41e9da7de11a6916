package upgrade

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/systemtest/upgrade/testdata/schedules"
)

// deployment runs the program in testdata/schedules, with a release and with the current code, on a clock that the test sets.
type deployment struct {
	t            *testing.T
	db           *database
	program, log string
	now          time.Time
	seen         []string // lines of the log
}

// at moves on to the next time at which the clock shows, for example, "03:00".
func (d *deployment) at(clock string) time.Time {
	d.now = actors.Daily(clock, time.UTC).From(d.now)
	return d.now
}

func (d *deployment) startOld(clock, cron, input string) *process {
	d.t.Helper()
	build, err := json.Marshal(schedules.Build{Cron: cron, Input: input, Now: d.at(clock), Log: d.log})
	check(d.t, err)
	p := start(d.t, d.program, string(build), d.db)
	p.await(d.t, "done")
	return p
}

func (d *deployment) startCurrent(clock, cron, input string) *schedules.Process {
	d.t.Helper()
	p, err := schedules.Start(d.t.Context(), schedules.Build{Cron: cron, Input: input, Now: d.at(clock), Log: d.log}, d.db.dialect, d.db.dsn)
	check(d.t, err)
	return p
}

func (d *deployment) send(old *process, line string) {
	d.t.Helper()
	_, err := fmt.Fprintln(old.input, line)
	check(d.t, err)
}

func (d *deployment) stopOld(old *process) {
	d.t.Helper()
	d.send(old, "")
	old.await(d.t, "done")
}

// expect compares the inputs of the jobs that have run since its last call. A jump of the clock can end a lease, so it ignores further attempts.
func (d *deployment) expect(what string, want ...string) {
	d.t.Helper()
	log, err := os.ReadFile(d.log)
	check(d.t, err)
	var got []string
	for line := range strings.Lines(string(log)) {
		if !slices.Contains(d.seen, line) {
			d.seen = append(d.seen, line)
			got = append(got, strings.Fields(line)[1])
		}
	}
	equal(d.t, what, got, want)
}

// Each start has another calendar than the one before it, by which schedules.Start knows that the schedule is stored.
const (
	two, three, twice = "0 2 * * *", "0 3 * * *", "0 2,3 * * *"
	short, long       = `{"region":"eu"}`, `{"full":true,"region":"eu"}`
)

// onEachDeployment is onEachDatabase with the program of a release.
func onEachDeployment(t *testing.T, r release, test func(*testing.T, *deployment)) {
	// A schedule belongs to the path of a main package. With that of these tests, the release and the current code are one program.
	program := r.buildFiles(t, "./internal/systemtest/upgrade.test", "testdata/schedules/program.go")
	onEachDatabase(t, func(t *testing.T, db *database) {
		d := &deployment{t: t, db: db, program: program, log: filepath.Join(t.TempDir(), "jobs"), now: time.Now()}
		check(t, os.WriteFile(d.log, nil, 0o600))
		test(t, d)
	})
}

// Release 0.4 has not stored to which program a schedule belongs.
func TestJ5_ChangedScheduleCatchesUpForOneThat04HasEnded(t *testing.T) {
	t.Parallel()
	onEachDeployment(t, release04, func(t *testing.T, d *deployment) {
		d.stopOld(d.startOld("02:30", three, short))
		d.stopOld(d.startOld("02:40", "0 12 * * *", `"another"`))
		d.expect("while only another program runs")
		check(t, d.startCurrent("04:00", "35 3 * * *", long).Stop())
		d.expect("after a changed schedule has replaced the one that the other program ended", long)
	})
}

func TestJ5_OccurrencesRunOnceAcrossUpgradesAndRollbacks(t *testing.T) {
	t.Parallel()
	onEachDeployment(t, lastRelease, func(t *testing.T, d *deployment) {
		d.stopOld(d.startOld("01:00", three, short))
		current := d.startCurrent("01:30", two, long)
		check(t, current.Reach(t.Context(), d.at("02:10")))
		check(t, current.Stop())
		d.expect("after an upgrade with an earlier time and a new field", long)

		old := d.startOld("09:00", three, short)
		d.expect("after the rollback")
		d.send(old, d.at("03:10").Format(time.RFC3339))
		old.await(t, "done")
		d.expect("on the day after the rollback", short)

		current = d.startCurrent("03:30", twice, short)
		jobs, err := current.Runtime.Admin().Jobs(t.Context())
		check(t, err)
		var lastRuns []string
		for _, s := range slices.Concat(jobs[0].Schedules, jobs[0].EndedSchedules) {
			if !s.LastRun.IsZero() {
				lastRuns = append(lastRuns, s.LastRun.Format("15:04 ")+s.Outcome)
			}
		}
		equal(t, "last runs", lastRuns, []string{"03:00 finished", "03:00 finished"}) // that job also covers the ended schedule
		d.send(old, d.at("03:10").Format(time.RFC3339))
		check(t, current.Reach(t.Context(), d.now))
		old.await(t, "done")
		d.expect("while both releases run", short)
		check(t, current.Stop())
		d.stopOld(old)
	})
}
