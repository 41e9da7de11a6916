package runtime_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store"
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
			"1048576":                               {half, half},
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
