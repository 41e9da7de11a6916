package runtime_test

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
)

func (m mails) enqueueMany(t *testing.T, c actors.Client, inputs []string, opts ...actors.CallOption) {
	t.Helper()
	if err := m.EnqueueMany(t.Context(), c, inputs, opts...); err != nil {
		t.Fatalf("enqueue %d jobs: %v", len(inputs), err)
	}
}

func addresses(n int) []string {
	list := make([]string, n)
	for i := range list {
		list[i] = fmt.Sprintf("%04d@example.com", i)
	}
	return list
}

func TestJ1_EachJobOfALongestListRunsWithItsOwnID(t *testing.T) {
	onEach(t, func(t *testing.T) {
		m, list := defineMails(), addresses(actors.MaxJobs)
		var ids record
		rt := start(t, openStore(t), m.config(func(_ context.Context, job actors.JobCall[string]) error {
			ids.add(job.ID)
			return nil
		}))
		m.enqueueMany(t, rt, list)
		m.enqueueMany(t, rt, []string{"last"})
		eventually(t, "all jobs are done", func() bool { return len(m.sent.all()) > len(list) })
		m.expect(t, "at the end", append(list, "last")...)
		if distinct := len(slices.Compact(slices.Sorted(slices.Values(ids.all())))); distinct != len(list)+1 {
			t.Errorf("%d jobs have %d ids", len(list)+1, distinct)
		}
	})
}

func TestJ1_ListOfJobsIsStoredWithItsTransaction(t *testing.T) {
	onEach(t, func(t *testing.T) {
		m, db := defineMails(), openStore(t)
		rt := start(t, db, m.config(nil))
		for line, end := range map[string]error{"yes": nil, "no": errRefused} {
			_, err := rt.WriteRows(t.Context(), store.RowsWrite{Write: func(ctx context.Context, _ any, _ actors.Tx) (json.RawMessage, error) {
				return json.RawMessage(`{}`), errors.Join(m.EnqueueMany(ctx, rt, []string{"write 1 " + line, "write 2 " + line}), end)
			}})
			expectIs(t, "write", err, end)
			err = inTransaction(t, db, func(ctx context.Context, tx actors.Tx) error {
				return errors.Join(m.EnqueueManyTx(ctx, rt, tx, []string{"tx 1 " + line, "tx 2 " + line}), end)
			})
			expectIs(t, "transaction", err, end)
		}
		eventually(t, "the jobs are done", func() bool { return len(m.sent.all()) >= 4 })
		m.expect(t, "at the end", "tx 1 yes", "tx 2 yes", "write 1 yes", "write 2 yes")
		if stored := len(storedJobs(t, db)); stored != 2 {
			t.Errorf("%d lists are stored, want 2", stored)
		}
	})
}

func TestJ1_ListWithAMistakeStoresNoJob(t *testing.T) {
	inTime(t, func(t *testing.T) {
		m, db := defineMails(), openStore(t)
		queue := actors.Queue("outgoing", actors.QueueConfig{PerPartition: actors.Limit{Concurrency: 1}})
		m.UseQueue(queue, actors.PartitionBy(func(in string) string { return in[:min(len(in), 1)] }))
		rt := start(t, db, m.config(nil))
		half := strings.Repeat("a", 600_000)
		for text, list := range map[string][]string{
			"got 1001 jobs, and takes at most 1000": addresses(actors.MaxJobs + 1),
			"inputs[1]":                             {"a", "", "c"}, // its partition is empty
			"1048576 for all jobs of a list":        {half, half},
		} {
			if err := m.EnqueueMany(t.Context(), rt, list); err == nil || !strings.Contains(err.Error(), text) {
				t.Errorf("got %v, want an error with %q", err, text)
			}
		}
		m.enqueueMany(t, rt, nil)
		if stored := len(storedJobs(t, db)); stored > 0 {
			t.Errorf("%d lists are stored", stored)
		}
	})
}

func TestJ3_OptionsApplyToAWholeListOfJobs(t *testing.T) {
	inTime(t, func(t *testing.T) {
		m, key, later := defineMails(), actors.IdempotencyKey("newsletter"), actors.Available(actors.In(time.Minute))
		rt := start(t, openStore(t), m.config(nil))
		m.enqueueMany(t, rt, []string{"a", "b"}, key, later)
		pass(50 * time.Second)
		m.expect(t, "before they are due")
		pass(20 * time.Second)
		m.enqueueMany(t, rt, []string{"a", "b"}, key, later)
		_ = as[*actors.IdempotencyConflict](t, m.EnqueueMany(t.Context(), rt, []string{"a", "b", "c"}, key))
		_ = as[*actors.IdempotencyConflict](t, m.Enqueue(t.Context(), rt, "a", key))
		pass(2 * time.Minute)
		m.expect(t, "after repeats", "a", "b")
	})
}

func TestJ4_JobThatWasGivenUpOutlastsTheOthersOfItsList(t *testing.T) {
	inTime(t, func(t *testing.T) {
		m, db := defineMails(), openStore(t)
		rt := start(t, db, shortRetention(m.config(func(_ context.Context, job actors.JobCall[string]) error {
			switch {
			case job.In == "given up" && job.Attempt == 1:
				return actors.Permanent(errRefused)
			case job.In == "retried" && job.Attempt == 1:
				return errRefused
			}
			return nil
		})))
		m.enqueueMany(t, rt, []string{"given up", "retried", "sent"})
		pass(30 * time.Minute)
		m.expect(t, "after passes of retention", "retried", "sent")
		failed, err := rt.Admin().FailedEffects(t.Context(), runtime.EffectSelection{Name: "mail", Details: true})
		if err != nil || len(failed) != 1 || string(failed[0].Arguments) != `"given up"` {
			t.Fatalf("these jobs have failed: %+v, %v", failed, err)
		}
		if _, err := rt.Admin().RetryEffect(t.Context(), failed[0].ID); err != nil {
			t.Fatal(err)
		}
		pass(25 * time.Minute)
		m.expect(t, "after the retry", "given up", "retried", "sent")
		if left := len(storedJobs(t, db)); left > 0 {
			t.Errorf("%d lists are left", left)
		}
	})
}

func TestJ1_JobsOfAListKeepTheirIDsAfterARestore(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		original, backup := filepath.Join(t.TempDir(), "club.db"), filepath.Join(t.TempDir(), "backup.db")
		perform := func(path string, enqueue func(mails, *process)) []string {
			db, err := sqlite.Open(t.Context(), path)
			if err != nil {
				t.Fatal(err)
			}
			t.Cleanup(func() { _ = db.Close() })
			m, ids := defineMails(), &record{}
			p := start(t, db, rarePolling(m.config(func(_ context.Context, job actors.JobCall[string]) error {
				ids.add(job.In + " " + job.ID)
				return nil
			})))
			enqueue(m, p)
			pass(5 * time.Minute)
			return slices.Sorted(slices.Values(ids.all()))
		}
		before := perform(original, func(m mails, p *process) {
			later := actors.Available(actors.In(time.Minute))
			m.enqueue(t, p, "single", later)
			m.enqueueMany(t, p, []string{"a", "b"}, later)
			pool, err := sql.Open("sqlite", original)
			if err != nil {
				t.Fatal(err)
			}
			defer func() { _ = pool.Close() }()
			if _, err := pool.Exec("VACUUM INTO ?", backup); err != nil {
				t.Fatal(err)
			}
		})
		after := perform(backup, func(mails, *process) {})
		if len(before) != 3 || !slices.Equal(before, after) {
			t.Errorf("the service got the keys\n%q, and after the restore\n%q", before, after)
		}
	})
}

// largestFlush records the most effects that one flush has stored.
type largestFlush struct {
	store.Store
	mu      sync.Mutex
	effects int
}

func (s *largestFlush) Flush(ctx context.Context, f *store.Flush) error {
	n := 0
	for _, c := range f.Commits {
		n += len(c.Effects)
	}
	s.mu.Lock()
	s.effects = max(s.effects, n)
	s.mu.Unlock()
	return s.Store.Flush(ctx, f)
}

// MaxJobs limits a list because other actors wait for the commit that starts its jobs.
func TestJ2_ListsThatAreDueTogetherDoNotStartInOneCommit(t *testing.T) {
	inTimeOn(t, inSQLite, func(t *testing.T) {
		m, db := defineMails(), &largestFlush{Store: openStore(t)}
		m.UseQueue(actors.Queue("outgoing", actors.QueueConfig{}))
		cfg := m.config(nil)
		cfg.QueueWorkers = map[string]int{"outgoing": -1}
		rt := start(t, db, cfg)
		for range 12 {
			m.enqueueMany(t, rt, addresses(actors.MaxJobs), actors.Available(actors.In(time.Minute)))
		}
		pass(2 * time.Minute)
		db.mu.Lock()
		defer db.mu.Unlock()
		if db.effects > 3*actors.MaxJobs {
			t.Errorf("one commit has started %d jobs", db.effects)
		}
	})
}

func TestJ1_ListThatWasAcceptedRunsWhateverTheLimitOfStates(t *testing.T) {
	inTimeOn(t, inSQLite, func(t *testing.T) {
		m := defineMails()
		cfg := rarePolling(m.config(nil))
		cfg.StateBytes = 32 << 10
		rt := start(t, openStore(t), cfg)
		m.enqueueMany(t, rt, addresses(actors.MaxJobs))
		pass(time.Hour)
		if done := len(m.sent.all()); done != actors.MaxJobs {
			t.Errorf("%d of %d jobs are done", done, actors.MaxJobs)
		}
	})
}

func TestJ4_ListsUnderOneKeyKeepTheirIDsAndTheirFailedJobs(t *testing.T) {
	inTimeOn(t, inSQLite, func(t *testing.T) {
		m, db, ids := defineMails(), openStore(t), &record{}
		cfg := shortRetention(m.config(func(_ context.Context, job actors.JobCall[string]) error {
			ids.add(job.ID)
			if job.In == "given up" {
				time.Sleep(time.Second)
				return actors.Permanent(errRefused)
			}
			return nil
		}))
		rt := start(t, db, cfg)
		stored := 0
		for try := 0; stored < 3 && try < 200; try++ {
			if m.EnqueueMany(t.Context(), rt, []string{"given up", fmt.Sprint(try)}, actors.IdempotencyKey("news")) != nil {
				pass(cfg.MessageRetention / 20)
				continue
			}
			stored++
			pass(cfg.MessageRetention / 2)
			if failed, err := rt.Admin().FailedEffects(t.Context(), runtime.EffectSelection{Name: "mail"}); err != nil || len(failed) == 0 {
				t.Fatalf("list %d has lost its failed job: %v", stored, err)
			}
		}
		all := ids.all()
		if distinct := len(slices.Compact(slices.Sorted(slices.Values(all)))); stored != 3 || len(all) != 6 || distinct != 6 {
			t.Errorf("%d lists made %d calls with %d ids", stored, len(all), distinct)
		}
	})
}
