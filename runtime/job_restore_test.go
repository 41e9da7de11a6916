package runtime_test

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
)

func TestJ5_RestoreKeepsTheTimesOfOccurrencesAndTheIDsOfStoredJobs(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		must := func(err error) {
			t.Helper()
			if err != nil {
				t.Fatal(err)
			}
		}
		bill, mail := actors.Job[actors.None]("bill"), actors.Job[string]("mail")
		bill.Repeat(actors.Cron("*/20 * * * *", time.UTC), actors.None{})
		// runFor runs the program on the database in a folder. It returns the times of the bills, and the ids of the mails.
		runFor := func(d time.Duration, folder string, first func(*process)) (times, ids *record) {
			times, ids = &record{}, &record{}
			cfg := rarePolling(config())
			cfg.Jobs = []actors.JobExecutor{
				bill.By(func(_ context.Context, job actors.JobCall[actors.None]) error {
					times.add(job.Time.Format(time.TimeOnly))
					return nil
				}),
				mail.By(func(_ context.Context, job actors.JobCall[string]) error {
					ids.add(job.In + " " + job.ID)
					return nil
				}),
			}
			db, err := sqlite.Open(t.Context(), filepath.Join(folder, "app.db"))
			must(err)
			p := start(t, db, cfg)
			first(p)
			time.Sleep(d)
			must(errors.Join(p.end(), p.Close(), db.Close()))
			return times, ids
		}
		data, backup := t.TempDir(), t.TempDir()
		runFor(time.Minute, data, func(p *process) {
			later := actors.Available(actors.In(10 * time.Minute))
			must(mail.Enqueue(t.Context(), p, "single", later))
			must(mail.Enqueue(t.Context(), p, "keyed", later, actors.Replace("k")))
			must(mail.EnqueueMany(t.Context(), p, []string{"listed"}, later))
		})
		must(os.CopyFS(backup, os.DirFS(data)))
		times, ids := runFor(45*time.Minute, data, func(*process) {})
		times.expect(t, "bills", "00:20:00", "00:40:00")

		times, again := runFor(5*time.Minute, backup, func(*process) {})
		times.expect(t, "bills after the restore", "00:40:00")
		if before, after := slices.Sorted(slices.Values(ids.all())), slices.Sorted(slices.Values(again.all())); len(before) != 3 || !slices.Equal(before, after) {
			t.Errorf("the mails are %q, and after the restore %q", before, after)
		}
	})
}
