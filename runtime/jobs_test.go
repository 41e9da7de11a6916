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
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime"
)

// mails is one build's definition of a job, which records its inputs.
type mails struct {
	*actors.JobType[string]
	sent *record
}

func defineMails() mails { return mails{actors.Job[string]("mail"), &record{}} }

// config returns a configuration with the job. do, if it is not nil, decides how an attempt ends.
func (m mails) config(do func(context.Context, actors.JobCall[string]) error, types ...actors.AnyType) runtime.Config {
	cfg := patient(types...)
	cfg.Jobs = []actors.JobExecutor{m.By(func(ctx context.Context, job actors.JobCall[string]) error {
		if do != nil {
			if err := do(ctx, job); err != nil {
				return err
			}
		}
		m.sent.add(job.In)
		return nil
	})}
	return cfg
}

func (m mails) enqueue(t *testing.T, c actors.Client, in string, opts ...actors.CallOption) {
	t.Helper()
	if err := m.Enqueue(t.Context(), c, in, opts...); err != nil {
		t.Fatalf("enqueue %q: %v", in, err)
	}
}

// expect compares the jobs that have succeeded, in any order.
func (m mails) expect(t *testing.T, when string, want ...string) {
	t.Helper()
	if got := slices.Sorted(slices.Values(m.sent.all())); !slices.Equal(got, want) {
		t.Errorf("%s: the jobs %q are done, want %q", when, got, want)
	}
}

// storedJobs returns the actors of the job "mail".
func storedJobs(t *testing.T, db store.Store) []store.Instance {
	t.Helper()
	list, err := db.Instances(t.Context(), "job:mail", "", 1000)
	if err != nil {
		t.Fatal(err)
	}
	return list
}

var errRefused = errors.New("refused by the test")

func TestJ1_JobIsStoredWithItsTurnOrTransaction(t *testing.T) {
	onEach(t, func(t *testing.T) {
		m, db := defineMails(), openStore(t)
		p := definePads(func(turn *actors.Turn[pad], _ *pad, line string) error {
			m.Emit(turn, "turn "+line)
			m.Emit(turn, "turn "+line)
			if line == "no" {
				return actors.Reject("no", "No.")
			}
			return nil
		})
		rt := start(t, db, m.config(nil, p))
		for line, end := range map[string]error{"yes": nil, "no": errRefused} {
			_, _ = p.write.Ask(t.Context(), rt, p.Ref("a"), line)
			_, err := rt.WriteRows(t.Context(), store.RowsWrite{Write: func(ctx context.Context, _ any, _ actors.Tx) (json.RawMessage, error) {
				return json.RawMessage(`{}`), errors.Join(m.Enqueue(ctx, rt, "write "+line), end)
			}})
			expectIs(t, "write", err, end)
			err = inTransaction(t, db, func(ctx context.Context, tx actors.Tx) error {
				return errors.Join(m.EnqueueTx(ctx, rt, tx, "tx "+line), end)
			})
			expectIs(t, "transaction", err, end)
		}
		eventually(t, "no job is left", func() bool { return len(m.sent.all()) >= 4 && len(storedJobs(t, db)) == 0 })
		m.expect(t, "at the end", "turn yes", "turn yes", "tx yes", "write yes")
	})
}

func TestJ1_JobOutlastsTheActorThatEmittedIt(t *testing.T) {
	onEach(t, func(t *testing.T) {
		const accounts = 20 // a Destroy often comes before the job has left its actor's outbox
		m := defineMails()
		p := definePads(func(turn *actors.Turn[pad], _ *pad, line string) error {
			m.Emit(turn, line)
			return nil
		})
		rt := start(t, openStore(t), m.config(nil, p))
		for range accounts {
			p.ask(t, rt.Runtime, "account", "goodbye")
			if _, err := p.Ref("account").Destroy(t.Context(), rt); err != nil {
				t.Fatal(err)
			}
		}
		eventually(t, "all jobs are done", func() bool { return len(m.sent.all()) == accounts })
	})
}

func TestJ1_AttemptsOfAJobHaveOneID(t *testing.T) {
	inTime(t, func(t *testing.T) {
		m := defineMails()
		var ids, attempts record
		rt := start(t, openStore(t), m.config(func(_ context.Context, job actors.JobCall[string]) error {
			ids.add(job.ID)
			attempts.add(fmt.Sprint(job.Attempt))
			if job.Attempt == 1 {
				panic("the first attempt")
			}
			return nil
		}))
		m.enqueue(t, rt, "a")
		pass(4 * time.Second)
		m.enqueue(t, rt, "a")
		pass(4 * time.Second)
		attempts.expect(t, "attempts", "1", "2", "1", "2")
		if got := ids.all(); len(got) != 4 || got[0] != got[1] || got[2] != got[3] || got[0] == got[2] {
			t.Errorf("two jobs with two attempts each have the ids %q", got)
		}
	})
}

func TestJ2_JobsDoNotWaitForEachOther(t *testing.T) {
	inTime(t, func(t *testing.T) {
		m := defineMails()
		cfg := m.config(func(ctx context.Context, job actors.JobCall[string]) error {
			switch job.In {
			case "slow":
				<-ctx.Done()
				return ctx.Err()
			case "failing":
				return errRefused
			}
			return nil
		})
		cfg.Mailbox = 1
		db := openStore(t)
		client := idle(t, db, cfg)
		m.enqueue(t, client, "later", actors.Available(actors.In(10*time.Second)))
		for _, in := range []string{"slow", "failing", "a", "b"} {
			m.enqueue(t, client, in)
		}
		start(t, db, cfg)
		pass(5 * time.Second)
		m.expect(t, "before the delay has passed", "a", "b")
		pass(8 * time.Second)
		m.expect(t, "after the delay", "a", "b", "later")
	})
}

func TestJ2_OpenTransactionsThatEnqueueLockNothing(t *testing.T) {
	for _, d := range []*database{inPostgres, inMySQL} { // SQLite has one writer
		onlyOn(t, d, func(t *testing.T) {
			m, db := defineMails(), openStore(t)
			rt := start(t, db, m.config(nil))
			err := inTransaction(t, db, func(ctx context.Context, outer actors.Tx) error {
				if err := m.EnqueueTx(ctx, rt, outer, "outer"); err != nil {
					return err
				}
				err := inTransaction(t, db, func(ctx context.Context, inner actors.Tx) error { return m.EnqueueTx(ctx, rt, inner, "inner") })
				m.enqueue(t, rt, "plain")
				eventually(t, "two jobs are done and deleted", func() bool { return len(m.sent.all()) == 2 && len(storedJobs(t, db)) == 0 })
				return err
			})
			if err != nil {
				t.Fatal(err)
			}
			eventually(t, "the third job is done", func() bool { return len(m.sent.all()) == 3 })
		})
	}
}

// shortRetention makes keys and failed jobs expire after an hour, with a pass every ten minutes.
func shortRetention(cfg runtime.Config) runtime.Config {
	cfg.MessageRetention, cfg.RetentionEvery = time.Hour, 10*time.Minute
	return rarePolling(cfg)
}

func TestJ3_KeyOfAJobHoldsUntilItsRetentionEnds(t *testing.T) {
	inTime(t, func(t *testing.T) {
		m, db, key := defineMails(), openStore(t), actors.IdempotencyKey("welcome")
		p := definePads(func(turn *actors.Turn[pad], _ *pad, line string) error {
			m.Emit(turn, line, key)
			return nil
		})
		rt := start(t, db, shortRetention(m.config(nil, p)))
		m.enqueue(t, rt, "a", key)
		pass(45 * time.Minute)
		m.enqueue(t, rt, "a", key)
		p.ask(t, rt.Runtime, "p", "a")
		_ = as[*actors.IdempotencyConflict](t, m.Enqueue(t.Context(), rt, "b", key))
		pass(45 * time.Minute)
		m.expect(t, "after repeats", "a")
		if left := storedJobs(t, db); len(left) > 0 {
			t.Errorf("%d jobs are left after the retention of the key", len(left))
		}
		m.enqueue(t, rt, "b", key)
		pass(2 * time.Minute)
		m.expect(t, "after the key has expired", "a", "b")
	})
}

func TestJ4_FinishedJobsLeaveNothingBehind(t *testing.T) {
	inTime(t, func(t *testing.T) {
		m, db := defineMails(), openStore(t)
		cfg := m.config(func(_ context.Context, job actors.JobCall[string]) error {
			if job.In == "rejected" {
				return actors.Reject("no", "No.")
			}
			return nil
		})
		cfg.RetentionEvery = -1
		rt := start(t, db, cfg)
		m.enqueue(t, rt, "rejected")
		for n := range 120 {
			m.enqueue(t, rt, fmt.Sprint(n))
		}
		pass(5 * time.Second)
		history, err := db.Finished(t.Context(), 0, store.Finished{}, 1000)
		if done, left := len(m.sent.all()), len(storedJobs(t, db)); err != nil || done != 120 || left > 0 || len(history) > 0 {
			t.Errorf("%d jobs are done, and %d actors and %d messages are left (%v), want 120 and none", done, left, len(history), err)
		}
	})
}

func TestJ4_RetentionKeepsFailedJobsAndDeletesWhatAProcessLeft(t *testing.T) {
	inTime(t, func(t *testing.T) {
		m, db := defineMails(), openStore(t)
		cfg := shortRetention(m.config(func(_ context.Context, job actors.JobCall[string]) error {
			if job.In != "left" && job.Attempt == 1 {
				return actors.Permanent(errRefused)
			}
			return nil
		}))
		first := start(t, db, cfg)
		for _, in := range []string{"left", "retried", "forgotten"} {
			m.enqueue(t, first, in)
			pass(100 * time.Millisecond)
		}
		if err := first.end(); err != nil || len(storedJobs(t, db)) != 3 {
			t.Fatalf("the first process has left %d jobs (%v), want 3", len(storedJobs(t, db)), err)
		}
		admin := start(t, db, cfg).Admin()
		pass(30 * time.Minute)
		failed, err := admin.FailedEffects(t.Context(), runtime.EffectSelection{Name: "mail", Details: true})
		if err != nil || len(failed) != 2 || string(failed[0].Arguments) != `"retried"` || len(storedJobs(t, db)) != 2 {
			t.Fatalf("after passes of retention, %d jobs are stored, and these have failed: %+v, %v", len(storedJobs(t, db)), failed, err)
		}
		if _, err := admin.RetryEffect(t.Context(), failed[0].ID); err != nil {
			t.Fatal(err)
		}
		pass(time.Hour)
		m.expect(t, "after the retry", "left", "retried")
		if left := storedJobs(t, db); len(left) > 0 {
			t.Errorf("%d jobs are left after their retention", len(left))
		}
	})
}

func TestJ6_ProcessThatLacksAJobLeavesItToOthers(t *testing.T) {
	inTime(t, func(t *testing.T) {
		queue, db := actors.Queue("outgoing", actors.QueueConfig{}), openStore(t)
		m, other := defineMails(), mails{actors.Job[string]("text"), &record{}}
		m.UseQueue(queue)
		m.MaxAttempts(1)
		other.UseQueue(queue)
		cfg := m.config(nil)
		cfg.QueueWorkers = map[string]int{"outgoing": -1}
		enqueuer := start(t, db, cfg)
		m.enqueue(t, enqueuer, "in the queue")
		m.enqueue(t, enqueuer, "delayed", actors.Available(actors.In(5*time.Second)))
		pass(time.Second)
		if err := enqueuer.end(); err != nil {
			t.Fatal(err)
		}
		old := start(t, db, other.config(nil))
		other.enqueue(t, old, "own")
		pass(12 * time.Second)
		other.expect(t, "in the old build", "own")
		if err := old.end(); err != nil {
			t.Fatal(err)
		}
		start(t, db, m.config(nil))
		pass(8 * time.Second)
		m.expect(t, "in the new build", "delayed", "in the queue")
	})
}

func TestJ6_OlderBuildKeepsTheFieldsOfANewerOne(t *testing.T) {
	type oldMail struct{ To string }
	type newMail struct{ To, Language string }
	inTimeOn(t, inSQLite, func(t *testing.T) {
		db, got := openStore(t), &record{}
		older, newer := actors.Job[oldMail]("mail"), actors.Job[newMail]("mail")
		oldCfg, newCfg := config(), config()
		oldCfg.Jobs = []actors.JobExecutor{older.By(func(context.Context, actors.JobCall[oldMail]) error { return errRefused })}
		newCfg.Jobs = []actors.JobExecutor{newer.By(func(_ context.Context, job actors.JobCall[newMail]) error {
			got.add(job.In.Language)
			return nil
		})}
		rt, old := idle(t, db, newCfg), start(t, db, oldCfg)
		if err := newer.Enqueue(t.Context(), rt, newMail{"ada", "de"}); err != nil {
			t.Fatal(err)
		}
		pass(2 * time.Second)
		if err := old.end(); err != nil {
			t.Fatal(err)
		}
		run(t, rt)
		pass(5 * time.Second)
		got.expect(t, "languages", "de")
	})
}

func TestJ7_OnlyItsHandleEnqueuesAJob(t *testing.T) {
	inTimeOn(t, inSQLite, func(t *testing.T) {
		m, db := defineMails(), openStore(t)
		closed := m.config(nil)
		closed.Policy = actors.Policy{}
		m.enqueue(t, start(t, db, closed), "without a policy")

		rt := start(t, db, m.config(nil))
		_, err := rt.TellCall(t.Context(), actors.Call{Type: "job:mail", ID: "x", Operation: "run", Arguments: json.RawMessage(`"by name"`)})
		_ = as[*actors.UnknownOperation](t, err)
		_, err = rt.Admin().Tell(t.Context(), actors.Address{Type: "job:mail", ID: "x"}, "run", json.RawMessage(`"by an operator"`))
		_ = as[*actors.UnknownOperation](t, err)
		pass(time.Second)
		m.expect(t, "at the end", "without a policy")
	})
}

func TestJobsKeepTheLimitsOfTheirQueue(t *testing.T) {
	inTime(t, func(t *testing.T) {
		m := defineMails()
		queue := actors.Queue("outgoing", actors.QueueConfig{PerPartition: actors.Limit{Rate: 1, Per: 10 * time.Second}})
		m.UseQueue(queue, actors.PartitionBy(func(in string) string { return in[:len(in)-1] }))
		rt := start(t, openStore(t), m.config(nil))
		for _, in := range []string{"a1", "a2", "b1"} {
			m.enqueue(t, rt, in)
			pass(time.Second)
		}
		m.expect(t, "in the first period", "a1", "b1")
		pass(10 * time.Second)
		m.expect(t, "in the second period", "a1", "a2", "b1")
		_ = as[*actors.InvalidID](t, m.Enqueue(t.Context(), rt, "1")) // its partition is empty
	})
}

func TestJobThatIsNotRegisteredIsRefusedWithTheFix(t *testing.T) {
	m := defineMails()
	p := definePads(func(turn *actors.Turn[pad], _ *pad, line string) error {
		m.Emit(turn, line)
		return nil
	})
	db := openStore(t)
	rt := start(t, db, patient(p))
	if err := m.Enqueue(t.Context(), rt, "a"); err == nil || !strings.Contains(err.Error(), "Config.Jobs") {
		t.Errorf("Enqueue: %v, want an error that names Config.Jobs", err)
	}
	_, err := p.write.Ask(t.Context(), rt, p.Ref("a"), "a")
	_ = as[*actors.MessageFailed](t, err)
	letters, err := db.DeadLetters(t.Context(), 10)
	if err != nil || len(letters) != 1 || !strings.Contains(letters[0].ErrorText, "Config.Jobs") {
		t.Errorf("dead letters: %+v, %v, want one that names Config.Jobs", letters, err)
	}
}

func TestMistakesInJobsAreErrorsOfOpen(t *testing.T) {
	named := func(name string) runtime.Config { return mails{actors.Job[string](name), nil}.config(nil) }
	repeated := func(when actors.When, in string) runtime.Config {
		m := defineMails()
		m.Repeat(when, in)
		return m.config(nil)
	}
	twice, withoutFunction := named("mail"), config()
	twice.Jobs = append(twice.Jobs, twice.Jobs...)
	withoutFunction.Jobs = []actors.JobExecutor{defineMails().By(nil)}
	db := openStore(t)
	for want, cfg := range map[string]runtime.Config{
		"must be a letter followed by":            named("send mail"),
		"must be 1 to 60 bytes, has 61":           named(strings.Repeat("a", 61)),
		"in Config.Jobs twice":                    twice,
		"Config.Jobs[0] has no function":          withoutFunction,
		"has no executor: add one to Config.Jobs": config(defineMails()),
		"Repeat needs a Daily or a Cron":          repeated(actors.In(time.Hour), ""),
		`schedule "UTC 61 * * * *"`:               repeated(actors.Cron("61 * * * *", time.UTC), ""),
		"1048576":                                 repeated(actors.Cron("@daily", time.UTC), strings.Repeat("a", 1<<20)),
	} {
		if _, err := runtime.Open(t.Context(), db, cfg); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("Open: %v, want an error with %q", err, want)
		}
	}
}

func TestJ9_RunningJobLosesItsContextWithItsRow(t *testing.T) {
	inTime(t, func(t *testing.T) {
		m, db := defineMails(), openStore(t)
		rt := start(t, db, m.config(func(ctx context.Context, _ actors.JobCall[string]) error { return workFor(ctx, 30*time.Second) }))
		m.enqueue(t, rt, "destroyed")
		destroyed := actors.Address{Type: "job:mail", ID: storedJobs(t, db)[0].Key.ID}
		m.enqueue(t, rt, "kept")
		pass(time.Second)
		if _, err := rt.Admin().Destroy(t.Context(), destroyed); err != nil {
			t.Fatal(err)
		}
		pass(time.Minute)
		m.expect(t, "at the end", "kept")
	})
}
