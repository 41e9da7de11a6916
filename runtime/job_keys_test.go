package runtime_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/jobactor"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/runtime"
)

func (m mails) replace(t *testing.T, c actors.Client, key, in string, delay time.Duration, opts ...actors.CallOption) {
	t.Helper()
	m.enqueue(t, c, in, append(opts, actors.Replace(key), actors.Available(actors.In(delay)))...)
}

func (m mails) cancel(t *testing.T, c actors.Client, key string) {
	t.Helper()
	if err := m.Cancel(t.Context(), c, key); err != nil {
		t.Fatalf("cancel %q: %v", key, err)
	}
}

func givenUpMails(t *testing.T, rt *process) []runtime.FailedEffect {
	t.Helper()
	list, err := rt.Admin().FailedEffects(t.Context(), runtime.EffectSelection{Name: "mail"})
	if err != nil {
		t.Fatal(err)
	}
	return list
}

func TestJ8_LastCallWinsInEveryStateOfAJob(t *testing.T) {
	type earlier struct {
		delay, takes time.Duration
		end          error
	}
	states := map[string]earlier{
		"finished":            {},
		"later":               {delay: 5 * time.Minute},
		"retrying":            {end: actors.RetryAfter(5*time.Minute, errRefused)},
		"given up":            {end: actors.Permanent(errRefused)},
		"running to success":  {takes: 20 * time.Second},
		"running to a retry":  {takes: 20 * time.Second, end: errRefused},
		"running to its last": {takes: 20 * time.Second, end: actors.Permanent(errRefused)},
	}
	inTime(t, func(t *testing.T) {
		m, db, seen := defineMails(), openStore(t), map[string]*record{}
		for state := range states {
			seen["replace/"+state], seen["cancel/"+state] = &record{}, &record{}
		}
		cfg := shortRetention(m.config(func(ctx context.Context, job actors.JobCall[string]) error {
			key := job.In // of both jobs: an equal input must not keep an earlier job that was tried
			_, state, _ := strings.Cut(key, "/")
			if len(seen[key].all()) > 0 || states[state].delay > 0 {
				seen[key].add(fmt.Sprint("attempt ", job.Attempt))
				return nil
			}
			seen[key].add("start")
			time.Sleep(states[state].takes)
			seen[key].add(fmt.Sprint("end ", ctx.Err()))
			return states[state].end
		}))
		cfg.Lease = 10 * time.Minute
		rt := start(t, db, cfg)
		for state, job := range states {
			m.replace(t, rt, "replace/"+state, "replace/"+state, job.delay)
			m.replace(t, rt, "cancel/"+state, "cancel/"+state, job.delay)
		}
		pass(15 * time.Second)
		for state := range states {
			m.replace(t, rt, "replace/"+state, "replace/"+state, 0)
			m.cancel(t, rt, "cancel/"+state)
		}
		m.cancel(t, rt, "never used")
		for _, wait := range []time.Duration{3 * time.Minute, 10 * time.Minute} {
			pass(wait)
			for state, job := range states {
				var want []string
				if job.delay == 0 {
					want = []string{"start", "end <nil>"}
				}
				seen["cancel/"+state].expect(t, "Cancel of a job that is "+state, want...)
				seen["replace/"+state].expect(t, "Replace of a job that is "+state, append(want, "attempt 1")...)
			}
		}
		if failed, left := givenUpMails(t, rt), storedJobs(t, db); len(failed)+len(left) > 0 {
			t.Errorf("left behind: the jobs %+v, and the actors %+v", failed, left)
		}
	})
}

func TestJ8_CallsForAKeyAreStoredWithTheirTurnOrTransaction(t *testing.T) {
	inTimeOn(t, inSQLite, func(t *testing.T) {
		m, db := defineMails(), openStore(t)
		p := definePads(func(turn *actors.Turn[pad], _ *pad, line string) error {
			m.Emit(turn, "new", actors.Replace("turn moves "+line))
			m.EmitCancel(turn, "turn cancels "+line)
			if line == "no" {
				return actors.Reject("no", "No.")
			}
			return nil
		})
		rt := start(t, db, rarePolling(m.config(nil, p)))
		for line, end := range map[string]error{"yes": nil, "no": errRefused} {
			for _, key := range []string{"turn moves ", "turn cancels ", "write moves ", "write cancels ", "tx moves ", "tx cancels "} {
				m.replace(t, rt, key+line, key+line, 5*time.Minute)
			}
			settle()
			_, _ = p.write.Ask(t.Context(), rt, p.Ref("a"), line)
			_, err := rt.WriteRows(t.Context(), store.RowsWrite{Write: func(ctx context.Context, _ any, _ actors.Tx) (json.RawMessage, error) {
				moved := m.Enqueue(ctx, rt, "new", actors.Replace("write moves "+line))
				return json.RawMessage(`{}`), errors.Join(moved, m.Cancel(ctx, rt, "write cancels "+line), end)
			}})
			expectIs(t, "write", err, end)
			err = inTransaction(t, db, func(ctx context.Context, tx actors.Tx) error {
				return errors.Join(m.EnqueueTx(ctx, rt, tx, "new", actors.Replace("tx moves "+line)), m.CancelTx(ctx, rt, tx, "tx cancels "+line), end)
			})
			expectIs(t, "transaction", err, end)
		}
		pass(8 * time.Minute)
		m.expect(t, "at the end", "new", "new", "new", "turn cancels no", "turn moves no", "tx cancels no", "tx moves no", "write cancels no", "write moves no")
	})
}

func TestJ8_CallsDuringADowntimeCountFromWhenTheyWereStored(t *testing.T) {
	inTimeOn(t, inSQLite, func(t *testing.T) {
		m, db := defineMails(), openStore(t)
		cfg := rarePolling(m.config(nil))
		cfg.Mailbox, cfg.StateBytes = 2, 100 // neither limits a key
		before := start(t, db, cfg)
		m.replace(t, before, "fires", "outdated", time.Minute)
		settle()
		expectIs(t, "stop", before.end(), nil)

		rt, long := idle(t, db, cfg), strings.Repeat("x", 1000)
		m.replace(t, rt, "fires", long, 20*time.Minute)
		for range 3 {
			m.replace(t, rt, "cancelled", "cancelled", time.Minute)
		}
		m.cancel(t, rt, "cancelled")
		m.replace(t, rt, "due", "due", time.Minute+time.Nanosecond)
		m.enqueue(t, rt, "calendar", actors.Replace("calendar"), actors.Available(actors.Cron("*/15 * * * *", time.UTC)))
		pass(10 * time.Minute)
		m.cancel(t, rt, "cancelled") // so young a call holds back no job, and only the times of the others count
		run(t, rt)
		pass(time.Second)
		m.expect(t, "after the start", "due")
		pass(25 * time.Minute)
		m.expect(t, "at the end", "calendar", "due", long)
	})
}

func TestJ8_KeyKeepsItsPlaceInAQueueWhileItsJobIsDue(t *testing.T) {
	inTimeOn(t, inSQLite, func(t *testing.T) {
		m := defineMails()
		m.UseQueue(actors.Queue("one", actors.QueueConfig{Total: actors.Limit{Concurrency: 1}}))
		rt := start(t, openStore(t), m.config(func(_ context.Context, job actors.JobCall[string]) error {
			if job.In == "slow" {
				time.Sleep(20 * time.Second)
			}
			return nil
		}))
		for _, key := range []string{"slow", "changed", "postponed", "equal", "cancelled", "back", "untouched", "urgent"} {
			m.replace(t, rt, key, key, 0)
			pass(time.Second)
		}
		m.replace(t, rt, "changed", "another input", 0)
		m.replace(t, rt, "postponed", "due", 0)
		m.replace(t, rt, "postponed", "postponed", time.Second)
		m.replace(t, rt, "equal", "equal", 0)
		m.replace(t, rt, "urgent", "urgent", 0, actors.HighPriority())
		m.cancel(t, rt, "cancelled")
		m.cancel(t, rt, "back")
		m.replace(t, rt, "back", "back", 0)
		m.replace(t, rt, "slow", "after slow", 0)
		pass(time.Minute)
		m.sent.expect(t, "jobs", "slow", "urgent", "another input", "equal", "untouched", "back", "postponed", "after slow")
	})
}

func TestJ8_JobStartsAlthoughItsInputChangesFasterThanTheLineMoves(t *testing.T) {
	inTime(t, func(t *testing.T) {
		m, proceed := defineMails(), make(chan struct{})
		cfg := m.config(func(ctx context.Context, _ actors.JobCall[string]) error {
			select {
			case <-proceed:
			case <-ctx.Done():
			}
			return ctx.Err()
		})
		cfg.EffectWorkers = 1
		db := openStore(t)
		rt := start(t, db, cfg)
		for _, key := range []string{"first", "second", "third", "busy"} {
			m.replace(t, rt, key, key, 0)
			pass(time.Second)
		}
		for n := range 4 {
			m.enqueue(t, rt, fmt.Sprint("other ", n))
			pass(time.Second)
			pause(t, db, "job:mail", "for-busy", true) // so no wake-up comes between the two calls
			m.replace(t, rt, "busy", "outdated", 0)
			m.replace(t, rt, "busy", fmt.Sprint("version ", n), 0)
			pause(t, db, "job:mail", "for-busy", false)
			pass(10 * time.Second)
			proceed <- struct{}{}
			pass(time.Second) // a job that is enqueued while the worker is free would start at once
		}
		m.sent.expect(t, "jobs", "first", "second", "third", "version 2")
		close(proceed)
	})
}

func TestJ8_CancelledAttemptThatAShutdownInterruptsDoesNotServeANewCall(t *testing.T) {
	inTimeOn(t, inSQLite, func(t *testing.T) {
		m, db := defineMails(), openStore(t)
		m.UseQueue(actors.Queue("one", actors.QueueConfig{Total: actors.Limit{Concurrency: 1}}))
		first := start(t, db, m.config(func(ctx context.Context, _ actors.JobCall[string]) error {
			<-ctx.Done()
			return ctx.Err()
		}))
		m.replace(t, first, "k", "a", 0)
		settle()
		m.cancel(t, first, "k")
		settle()
		expectIs(t, "stop", first.end(), nil)

		cfg := m.config(nil)
		cfg.QueueWorkers = map[string]int{"one": -1}
		m.replace(t, start(t, db, cfg), "k", "a", 0)
		settle()
		start(t, db, m.config(nil))
		pass(10 * time.Second)
		m.expect(t, "at the end", "a")
	})
}

func TestJ8_AttemptOfALostProcessHoldsItsKeyForItsLeaseAndGetsNoRetry(t *testing.T) {
	inTimeOn(t, inSQLite, func(t *testing.T) {
		m, db := defineMails(), openStore(t)
		cfg := m.config(func(context.Context, actors.JobCall[string]) error {
			time.Sleep(time.Second)
			return nil
		})
		cfg.EffectWorkers = 1
		rt := start(t, db, cfg)
		for _, key := range []string{"first", "replaced", "cancelled"} {
			m.replace(t, rt, key, key, 0)
			settle()
		}
		if lost, err := db.ClaimEffects(t.Context(), "lost", map[string]int{"mail": 2}, 30*time.Second); err != nil || len(lost) != 2 {
			t.Fatalf("claimed %d jobs, want 2: %v", len(lost), err)
		}
		m.replace(t, rt, "replaced", "new", 0)
		m.cancel(t, rt, "cancelled")
		pass(29 * time.Second)
		m.expect(t, "during the lease", "first")
		pass(20 * time.Second)
		m.expect(t, "after it", "first", "new")
		if failed := givenUpMails(t, rt); len(failed) > 0 {
			t.Errorf("given up: %+v", failed)
		}
	})
}

func TestJ8_JobThatWasGivenUpOutlastsTheOneBeforeItAndCanBeRetried(t *testing.T) {
	inTimeOn(t, inSQLite, func(t *testing.T) {
		m := defineMails()
		rt := start(t, openStore(t), shortRetention(m.config(func(_ context.Context, job actors.JobCall[string]) error {
			if job.In == "second" && job.Attempt == 1 {
				return actors.Permanent(errRefused)
			}
			time.Sleep(time.Duration(job.Attempt-1) * time.Second)
			return nil
		})))
		m.replace(t, rt, "k", "first", 0)
		settle()
		m.replace(t, rt, "k", "second", 0)
		pass(15 * time.Minute)
		failed := givenUpMails(t, rt)
		if len(failed) != 1 {
			t.Fatalf("%d jobs were given up, want 1", len(failed))
		}
		_, err := rt.Admin().RetryEffect(t.Context(), failed[0].ID)
		expectIs(t, "retry", err, nil)
		settle()
		m.replace(t, rt, "k", "third", 0)
		pass(time.Minute)
		m.sent.expect(t, "jobs", "first", "second", "third")
	})
}

func TestJ8_CallsOfOperatorsSpareANewerJob(t *testing.T) {
	inTimeOn(t, inSQLite, func(t *testing.T) {
		m, db := defineMails(), openStore(t)
		rt := start(t, db, rarePolling(m.config(nil)))
		for name, call := range map[string]func(actors.Address, string) actors.Call{"hurry": untyped.HurryJobCall, "cancel": untyped.CancelJobCall} {
			for _, key := range []string{name, name + " too late"} {
				m.replace(t, rt, key, key, time.Minute)
				settle()
				id := jobactor.ReplaceID(key)
				stored, err := db.States(t.Context(), "job:mail", []string{id})
				expectIs(t, "read", err, nil)
				var seen untyped.JobState
				expectIs(t, "decode", json.Unmarshal(stored[0].State, &seen), nil)
				if visible := m.Definition().State().Visible(stored[0].State); strings.Contains(string(visible), key) {
					t.Errorf("the visible state has the input, which may have hidden fields: %s", visible)
				}
				if key != name {
					m.replace(t, rt, key, key, time.Minute)
				}
				_, err = rt.TellCall(t.Context(), call(stored[0].Key, seen.Next.ID))
				expectIs(t, key, err, nil)
			}
		}
		settle()
		m.expect(t, "at once", "hurry")
		pass(2 * time.Minute)
		m.expect(t, "at the end", "cancel too late", "hurry", "hurry too late")
	})
}

func TestJ8_MistakesWithAKeyStoreNothing(t *testing.T) {
	m, db, p, ctx, key := defineMails(), openStore(t), definePads(nil), t.Context(), actors.Replace("k")
	rt := idle(t, db, m.config(nil, p))
	_, onMessage := p.write.Tell(ctx, rt, p.Ref("a"), "a", key)
	for want, err := range map[string]error{
		"message write cannot have the option Replace":    onMessage,
		"EnqueueMany cannot have the option Replace":      m.EnqueueMany(ctx, rt, []string{"a"}, key),
		"both Replace and IdempotencyKey":                 m.Enqueue(ctx, rt, "a", key, actors.IdempotencyKey("k")),
		"job key of 0 bytes: must not be empty":           m.Enqueue(ctx, rt, "a", actors.Replace("")),
		"job key of 188 bytes: must be at most 187 bytes": m.Cancel(ctx, rt, strings.Repeat("k", 188)),
		"must not contain control characters":             m.Cancel(ctx, rt, "a\x00"),
		"add the job's executor":                          actors.Job[string]("unlisted").Cancel(ctx, rt, "k"),
	} {
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got the error %v, want %q", err, want)
		}
	}
	if left := storedJobs(t, db); len(left) > 0 {
		t.Errorf("stored: %+v", left)
	}
	m.cancel(t, rt, strings.Repeat("k", 187))
}

func TestJ8_NoAttemptStartsWhileItsKeyHasALaterCall(t *testing.T) {
	inTime(t, func(t *testing.T) {
		m, db := defineMails(), openStore(t)
		before := start(t, db, m.config(func(context.Context, actors.JobCall[string]) error { return actors.RetryAfter(time.Minute, errRefused) }))
		m.replace(t, before, "retry", "cancelled retry", 0)
		m.replace(t, before, "stuck", "replaced retry", 0)
		pass(5 * time.Second)
		expectIs(t, "stop", before.end(), nil)

		rt := idle(t, db, m.config(nil))
		for range 6 {
			m.replace(t, rt, "cancelled", "cancelled", 0)
			m.replace(t, rt, "replaced", "replaced", 0)
		}
		m.cancel(t, rt, "retry")
		m.cancel(t, rt, "cancelled")
		m.replace(t, rt, "replaced", "last", 0)
		m.replace(t, rt, "stuck", "resumed", 0)
		pause(t, db, "job:mail", "for-stuck", true) // as behind a backlog
		pass(time.Hour)
		run(t, rt)
		pass(10 * time.Second)
		m.expect(t, "after the start", "last")
		pause(t, db, "job:mail", "for-stuck", false)
		pass(10 * time.Second)
		m.expect(t, "at the end", "last", "resumed")
	})
}

func TestJ8_JobStartsAlthoughCallsKeepComing(t *testing.T) {
	inTimeOn(t, inSQLite, func(t *testing.T) {
		m, db := defineMails(), openStore(t)
		m.UseQueue(actors.Queue("slow", actors.QueueConfig{Total: actors.Limit{Rate: 1, Per: 5 * time.Second}}))
		rt := start(t, db, m.config(nil))
		for _, key := range []string{"first", "busy", "last"} {
			m.replace(t, rt, key, key, 0)
			pass(time.Second)
		}
		pause(t, db, "job:mail", "for-busy", true) // so its mailbox is never empty
		for range 16 {
			m.replace(t, rt, "busy", "busy", 0)
			pass(time.Second / 2)
		}
		m.sent.expect(t, "jobs", "first", "busy", "last")
	})
}
