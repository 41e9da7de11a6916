package upgrade

import (
	"fmt"
	"regexp"
	"slices"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/systemtest/upgrade/testdata/app"
)

// keyJobs are the jobs of testdata/app/job_keys.go, in the form of the lists in jobs_test.go. A job that was replaced or cancelled in time is
// in no list, so it must not run.
type keyJobs struct{ ended, givenUp, retried, future []string }

func (r release) jobsWithKeys() keyJobs {
	if !r.hasKeys() {
		return keyJobs{}
	}
	return keyJobs{
		ended: []string{
			"key finished 🙂: old",
			"key postponed: old, new",
			"key running: old, new (attempt 2)",
			"key replaced while it runs, first: old",
			"key replaced while it runs, second: new",
			"key waiting, " + app.OddText + ": new",
			"key moved, second: new",
			"key with an unhandled call, second: new",
			"key for the new process, second: new",
			"key emitted: new",
			"key in a transaction: new",
		},
		givenUp: []string{"key given up: old"},
		retried: []string{"key given up: old, new (attempt 2)"},
		future:  []string{"key in the future: new"},
	}
}

var (
	dueBeforeTheFuture = regexp.MustCompile(`"due":"2[01][^"]*"`)
	droppedAt          = regexp.MustCompile(`"dropped_at":"[^"]*"`)
)

// dateKeys makes the jobs in the states of keys due, as database.pass does for all others. A job that waits for the one before it has
// just begun to wait, because after a long wait it checks only once a minute.
func dateKeys(t *testing.T, db *database) {
	for _, row := range db.rows(t, "SELECT id, state FROM lockstep_instances WHERE actor_type = 'job:with_key' AND state IS NOT NULL") {
		state := dueBeforeTheFuture.ReplaceAllString(fmt.Sprint(row[1]), `"due":"2001-02-03T04:05:06Z"`)
		state = droppedAt.ReplaceAllString(state, `"dropped_at":"`+time.Now().UTC().Format(time.RFC3339)+`"`)
		db.exec(t, fmt.Sprintf("UPDATE lockstep_instances SET state = %s WHERE id = '%s'", db.literal(state), row[0]))
	}
}

func TestJ8_Release04PerformsTheJobsOfKeysAfterARollback(t *testing.T) {
	t.Parallel()
	program := release04.build(t)
	onEachDatabase(t, func(t *testing.T, db *database) {
		w := &work{release: release04, db: db}
		db.exec(t, app.CreateSales)
		replace := func(key, text string, delay time.Duration) {
			check(t, app.PlainJob.Enqueue(t.Context(), w.rt, app.Step{Text: text}, actors.Replace(key), actors.Available(actors.In(delay))))
		}
		// await waits until the keys have this many unfinished messages, reminders and effects, and compares all jobs that have run.
		await := func(unfinished int, want ...string) {
			t.Helper()
			eventually(t, "unfinished work", func() int {
				return len(db.rows(t, `SELECT 1 FROM lockstep_instances WHERE actor_type = 'job:plain' AND head_sequence <> next_sequence
					UNION ALL SELECT 1 FROM lockstep_reminders WHERE actor_type = 'job:plain'
					UNION ALL SELECT 1 FROM lockstep_effects WHERE name = 'plain'`))
			}, unfinished)
			got := surplus(w.attempts(t), []string{"spring: new", "summer: new"}) // if this is their hour
			slices.Sort(got)
			equal(t, "jobs", got, want)
		}
		w.open(t)
		replace("moved", "outdated", time.Hour)
		replace("moved", "moved", 2*time.Hour)
		replace("cancelled", "cancelled", time.Hour)
		check(t, app.PlainJob.Cancel(t.Context(), w.rt, "cancelled"))
		w.run(t)
		eventually(t, "calls that wait", func() int {
			return len(db.rows(t, "SELECT 1 FROM lockstep_messages WHERE operation = 'replace' AND status = 'live'"))
		}, 0)
		w.stop()
		replace("unhandled", "unhandled", 0)

		db.pass(t, 3*time.Hour)
		old := start(t, program, "work", db)
		old.await(t, "open")
		await(1, "moved: new") // "new" is the version of the application
		old.kill()

		db.pass(t, time.Hour) // the leases of the old process end
		w.open(t)
		w.run(t)
		replace("moved", "used again", 0)
		await(0, "moved: new", "unhandled: new", "used again: new")
	})
}
