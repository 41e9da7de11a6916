package upgrade

import (
	"fmt"
	"regexp"
	"testing"
	"time"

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
