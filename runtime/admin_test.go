package runtime_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime"
)

// adminMethods lists calls of Admin's methods, each with the request that the policy receives.
var adminMethods = []struct {
	asked actors.AdminRequest
	do    func(ctx context.Context, a runtime.Admin) error
}{
	{actors.AdminRequest{Action: "show", Resource: "runtime"}, func(ctx context.Context, a runtime.Admin) error {
		_, err := a.Status(ctx)
		return err
	}},
	{actors.AdminRequest{Action: "diagnose", Resource: "runtime"}, func(ctx context.Context, a runtime.Admin) error {
		_, err := a.Doctor(ctx)
		return err
	}},
	{actors.AdminRequest{Action: "list", Resource: "process"}, func(ctx context.Context, a runtime.Admin) error {
		_, err := a.Processes(ctx)
		return err
	}},
	{actors.AdminRequest{Action: "list", Resource: "dead_letter"}, func(ctx context.Context, a runtime.Admin) error {
		_, err := a.DeadLetters(ctx, runtime.DeadLetterSelection{})
		return err
	}},
	{actors.AdminRequest{Action: "inspect", Resource: "dead_letter"}, func(ctx context.Context, a runtime.Admin) error {
		_, err := a.DeadLetters(ctx, runtime.DeadLetterSelection{Details: true})
		return err
	}},
	{actors.AdminRequest{Action: "retry", Resource: "dead_letter", ResourceID: noLetter}, func(ctx context.Context, a runtime.Admin) error {
		_, err := a.Retry(ctx, noLetter)
		return err
	}},
	{actors.AdminRequest{Action: "retry", Resource: "dead_letter"}, func(ctx context.Context, a runtime.Admin) error {
		_, err := a.RetryAll(ctx, runtime.DeadLetterSelection{})
		return err
	}},
	{actors.AdminRequest{Action: "list", Resource: "audit"}, func(ctx context.Context, a runtime.Admin) error {
		_, err := a.Audit(ctx, runtime.AuditSelection{})
		return err
	}},
	{actors.AdminRequest{Action: "list", Resource: "dead_letter"}, func(ctx context.Context, a runtime.Admin) error {
		_, err := a.Causes(ctx, runtime.DeadLetterSelection{})
		return err
	}},
	{actors.AdminRequest{Action: "inspect", Resource: "dead_letter", ResourceID: noLetter}, func(ctx context.Context, a runtime.Admin) error {
		_, _, err := a.DeadLetter(ctx, noLetter, true)
		return err
	}},
	{actors.AdminRequest{Action: "retry_many", Resource: "dead_letter"}, func(ctx context.Context, a runtime.Admin) error {
		_, err := a.PreviewRetry(ctx, runtime.DeadLetterSelection{})
		return err
	}},
	{actors.AdminRequest{Action: "retry_many", Resource: "dead_letter"}, func(ctx context.Context, a runtime.Admin) error {
		_, err := a.StartRetry(ctx, runtime.RetryPlan{})
		return err
	}},
	{actors.AdminRequest{Action: "stop", Resource: "retry", ResourceID: noLetter}, func(ctx context.Context, a runtime.Admin) error {
		_, err := a.StopRetry(ctx, noLetter)
		return err
	}},
	{actors.AdminRequest{Action: "list", Resource: "dead_letter"}, func(ctx context.Context, a runtime.Admin) error {
		_, err := a.BulkRetries(ctx)
		return err
	}},
	{actors.AdminRequest{Action: "list", Resource: "queue"}, func(ctx context.Context, a runtime.Admin) error {
		_, err := a.Queues(ctx)
		return err
	}},
	{actors.AdminRequest{Action: "list", Resource: "effect"}, func(ctx context.Context, a runtime.Admin) error {
		_, err := a.FailedEffects(ctx, runtime.EffectSelection{})
		return err
	}},
	{actors.AdminRequest{Action: "inspect", Resource: "effect"}, func(ctx context.Context, a runtime.Admin) error {
		_, err := a.FailedEffects(ctx, runtime.EffectSelection{Details: true})
		return err
	}},
	{actors.AdminRequest{Action: "retry", Resource: "effect", ResourceID: noLetter}, func(ctx context.Context, a runtime.Admin) error {
		_, err := a.RetryEffect(ctx, noLetter)
		return err
	}},
	{actors.AdminRequest{Action: "retry", Resource: "effect"}, func(ctx context.Context, a runtime.Admin) error {
		_, err := a.RetryEffects(ctx, runtime.EffectSelection{})
		return err
	}},
	{actors.AdminRequest{Action: "pause", Resource: "instance", ResourceID: "pad/a"}, func(ctx context.Context, a runtime.Admin) error {
		_, err := a.Pause(ctx, actors.Address{Type: "pad", ID: "a"})
		return err
	}},
	{actors.AdminRequest{Action: "resume", Resource: "instance", ResourceID: "pad/a"}, func(ctx context.Context, a runtime.Admin) error {
		_, err := a.Resume(ctx, actors.Address{Type: "pad", ID: "a"})
		return err
	}},
	{actors.AdminRequest{Action: "preview", Resource: "message"}, func(ctx context.Context, a runtime.Admin) error {
		_, err := a.Prune(ctx, runtime.PruneOptions{})
		return err
	}},
	{actors.AdminRequest{Action: "shrink", Resource: "runtime"}, func(ctx context.Context, a runtime.Admin) error {
		_, err := a.Shrink(ctx)
		return err
	}},
	{actors.AdminRequest{Action: "prune", Resource: "message"}, func(ctx context.Context, a runtime.Admin) error {
		_, err := a.Prune(ctx, runtime.PruneOptions{Execute: true})
		return err
	}},
	{actors.AdminRequest{Action: "prune", Resource: "instance"}, func(ctx context.Context, a runtime.Admin) error {
		_, err := a.Prune(ctx, runtime.PruneOptions{What: runtime.PruneActors, Type: "pad", Age: time.Hour, Execute: true})
		return err
	}},
	{actors.AdminRequest{Action: "preview", Resource: "process"}, func(ctx context.Context, a runtime.Admin) error {
		_, err := a.Prune(ctx, runtime.PruneOptions{What: runtime.PruneProcesses})
		return err
	}},
	{actors.AdminRequest{Action: "cleanup", Resource: "process"}, func(ctx context.Context, a runtime.Admin) error {
		_, err := a.Cleanup(ctx)
		return err
	}},
	{actors.AdminRequest{Action: "list", Resource: "reminder"}, func(ctx context.Context, a runtime.Admin) error {
		_, err := a.Reminders(ctx, runtime.ReminderSelection{})
		return err
	}},
	{actors.AdminRequest{Action: "list", Resource: "instance"}, func(ctx context.Context, a runtime.Admin) error {
		_, err := a.WithoutPendingWork(ctx, runtime.Walk{Type: "pad"}, time.Hour)
		return err
	}},
	{actors.AdminRequest{Action: "inspect", Resource: "instance"}, func(ctx context.Context, a runtime.Admin) error {
		_, err := a.StatesFor(ctx, "pad", []string{"a"})
		return err
	}},
	{actors.AdminRequest{Action: "list", Resource: "instance"}, func(ctx context.Context, a runtime.Admin) error {
		_, err := a.ListActors(ctx, runtime.ActorSelection{})
		return err
	}},
	{actors.AdminRequest{Action: "show", Resource: "runtime"}, func(ctx context.Context, a runtime.Admin) error {
		_, err := a.ActorTypes(ctx)
		return err
	}},
	{actors.AdminRequest{Action: "list", Resource: "message", ResourceID: "pad/a"}, func(ctx context.Context, a runtime.Admin) error {
		_, _, err := a.Actor(ctx, actors.Address{Type: "pad", ID: "a"})
		return err
	}},
	{actors.AdminRequest{Action: "list", Resource: "message", ResourceID: "pad/a"}, func(ctx context.Context, a runtime.Admin) error {
		_, err := a.History(ctx, actors.Address{Type: "pad", ID: "a"}, runtime.HistorySelection{})
		return err
	}},
	{actors.AdminRequest{Action: "list", Resource: "message"}, func(ctx context.Context, a runtime.Admin) error {
		_, _, err := a.Message(ctx, noLetter, true)
		return err
	}},
	{actors.AdminRequest{Action: "inspect", Resource: "instance", ResourceID: "pad/a"}, func(ctx context.Context, a runtime.Admin) error {
		_, _, err := a.StateAt(ctx, actors.Address{Type: "pad", ID: "a"}, 0)
		return err
	}},
	{actors.AdminRequest{Action: "tell", Resource: "instance", ResourceID: "pad/a"}, func(ctx context.Context, a runtime.Admin) error {
		_, err := a.Tell(ctx, actors.Address{Type: "pad", ID: "a"}, "write", nil)
		return err
	}},
	{actors.AdminRequest{Action: "destroy", Resource: "instance", ResourceID: "pad/a"}, func(ctx context.Context, a runtime.Admin) error {
		_, err := a.Destroy(ctx, actors.Address{Type: "pad", ID: "a"})
		return err
	}},
	{actors.AdminRequest{Action: "retry", Resource: "run", ResourceID: "pad/a"}, func(ctx context.Context, a runtime.Admin) error {
		_, err := a.RetryRun(ctx, actors.Address{Type: "pad", ID: "a"})
		return err
	}},
	{actors.AdminRequest{Action: "retry", Resource: "run"}, func(ctx context.Context, a runtime.Admin) error {
		_, err := a.RetryRuns(ctx)
		return err
	}},
	{actors.AdminRequest{Action: "check", Resource: "run", ResourceID: "pad/a"}, func(ctx context.Context, a runtime.Admin) error {
		_, err := a.CheckRun(ctx, actors.Address{Type: "pad", ID: "a"})
		return err
	}},
	{actors.AdminRequest{Action: "list", Resource: "run"}, func(ctx context.Context, a runtime.Admin) error {
		_, err := a.Runs(ctx, runtime.RunSelection{})
		return err
	}},
	{actors.AdminRequest{Action: "inspect", Resource: "run"}, func(ctx context.Context, a runtime.Admin) error {
		_, err := a.Runs(ctx, runtime.RunSelection{Details: true})
		return err
	}},
	{actors.AdminRequest{Action: "show", Resource: "run", ResourceID: "pad/a"}, func(ctx context.Context, a runtime.Admin) error {
		_, _, err := a.Run(ctx, actors.Address{Type: "pad", ID: "a"}, false)
		return err
	}},
	{actors.AdminRequest{Action: "inspect", Resource: "run", ResourceID: "pad/a"}, func(ctx context.Context, a runtime.Admin) error {
		_, _, err := a.Run(ctx, actors.Address{Type: "pad", ID: "a"}, true)
		return err
	}},
}

const noLetter = "01a00000-0000-7000-8000-0000000000ff"

// An Admin method is denied if the policy is nil, refuses or panics. It then runs no statement except those of the audit log.
// Each method passes its own request to the policy.
func TestAdminAsksThePolicyFirst(t *testing.T) {
	inTime(t, func(t *testing.T) {
		p := definePads(nil)
		db := withoutAudit{openStore(t)}
		cfg := config(p)
		cfg.Policy.Administer = nil
		closed := idle(t, db, cfg)
		var asked []actors.AdminRequest
		cfg.Policy.Administer = func(_ context.Context, r actors.AdminRequest) error {
			asked = append(asked, r)
			return errors.New("not you")
		}
		refusing := idle(t, db, cfg)
		cfg.Policy.Administer = func(context.Context, actors.AdminRequest) error { panic("oops") }
		panicking := idle(t, db, cfg)
		open := idle(t, db.Store, config(p))
		for _, v := range adminMethods {
			before := db.Stats().Statements
			for what, rt := range map[string]*runtime.Runtime{"nil": closed, "refusing": refusing, "panicking": panicking} {
				expectIs(t, v.asked.Action+", "+what+" policy", v.do(t.Context(), rt.Admin()), actors.ErrUnauthorized)
			}
			if n := db.Stats().Statements - before; n != 0 {
				t.Errorf("%s: %d statements for refused calls", v.asked.Action, n)
			}
			if len(asked) != 1 || asked[0] != v.asked {
				t.Errorf("the policy was asked %+v, want %+v", asked, v.asked)
			}
			asked = nil
			if v.asked.Action == "shrink" {
				continue // there is no file here; TestShrinkReturnsSpaceToTheDisk has one
			}
			if err := v.do(t.Context(), open.Admin()); err != nil {
				t.Errorf("%s, allowed: %v", v.asked.Action, err)
			}
			if db.Stats().Statements == before && v.asked.ResourceID == "" {
				t.Errorf("%s, allowed, runs no statement", v.asked.Action)
			}
		}
		rt := idle(t, db, config(p))
		if err := rt.Close(); err != nil {
			t.Fatal(err)
		}
		for _, v := range adminMethods {
			expectIs(t, v.asked.Action+" after Close", v.do(t.Context(), rt.Admin()), actors.ErrClosed)
		}
	})
}

// G30: an operator can pause an actor, even one that is active in another process. After a resume its messages run in order.
func TestG30_AdminPausesAndResumesAnActor(t *testing.T) {
	inTime(t, func(t *testing.T) {
		p := definePads(nil)
		db := openStore(t)
		rt, admin := start(t, db, config(p)), idle(t, db, config(p)).Admin()
		address := actors.Address{Type: "pad", ID: "a"}
		for what, do := range map[string]func(context.Context, actors.Address) (bool, error){"pause": admin.Pause, "resume": admin.Resume} {
			if found, err := do(t.Context(), address); found || err != nil {
				t.Errorf("%s of an unknown actor: %v, %v", what, found, err)
			}
			_, err := do(t.Context(), actors.Address{Type: "pat", ID: "a"})
			as[*actors.UnknownType](t, err)
			if _, err := do(t.Context(), actors.Address{Type: "pad", ID: ""}); err == nil {
				t.Errorf("%s of an actor without an id", what)
			}
		}
		p.ask(t, rt.Runtime, "a", "0")
		for range 2 {
			if found, err := admin.Pause(t.Context(), address); !found || err != nil {
				t.Fatalf("pause: %v, %v", found, err)
			}
		}
		p.tell(t, rt.Runtime, "a", "1")
		p.tell(t, rt.Runtime, "a", "2")
		pass(10 * time.Minute)
		p.expect(t, rt.Runtime, "a", "0")
		s, err := admin.Status(t.Context())
		if err != nil || s.Counts.Paused != 1 || s.Counts.Queued != 1 || s.Counts.Ready != 0 {
			t.Errorf("while it is paused: %+v, %v", s.Counts, err)
		}
		for range 2 {
			if found, err := admin.Resume(t.Context(), address); !found || err != nil {
				t.Fatalf("resume: %v, %v", found, err)
			}
		}
		pass(5 * time.Second)
		p.expect(t, rt.Runtime, "a", "0", "1", "2")
	})
}

// repairablePads defines pads on which lines that begin with "bad" fail permanently until repaired is set.
func repairablePads(repaired *atomic.Bool) *pads {
	return definePads(func(_ *actors.Turn[pad], _ *pad, line string) error {
		if strings.HasPrefix(line, "bad") && !repaired.Load() {
			return actors.Permanent(errors.New("the reason"))
		}
		return nil
	})
}

func TestAdminListsAndRetriesDeadLetters(t *testing.T) {
	inTime(t, func(t *testing.T) {
		var repaired atomic.Bool
		p := repairablePads(&repaired)
		rt := start(t, openStore(t), config(p))
		admin := rt.Admin()
		first := p.tell(t, rt.Runtime, "a", "bad 1")
		pass(time.Second)
		second := p.tell(t, rt.Runtime, "b", "bad 2")
		settle()
		ids := func(s runtime.DeadLetterSelection) (ids []string) {
			t.Helper()
			list, err := admin.DeadLetters(t.Context(), s)
			if err != nil {
				t.Fatal(err)
			}
			for _, d := range list {
				ids = append(ids, d.ID)
				if (d.Arguments != nil || d.ErrorText != "") != s.Details {
					t.Errorf("details %v: it shows %s and %q", s.Details, d.Arguments, d.ErrorText)
				}
			}
			return ids
		}
		for _, c := range []struct {
			s    runtime.DeadLetterSelection
			want []string
		}{
			{runtime.DeadLetterSelection{}, []string{second.ID, first.ID}},
			{runtime.DeadLetterSelection{Details: true, Type: "pad", Operation: "write"}, []string{second.ID, first.ID}},
			{runtime.DeadLetterSelection{Limit: 1}, []string{second.ID}},
			{runtime.DeadLetterSelection{Type: "pod"}, nil},
			{runtime.DeadLetterSelection{Operation: "count"}, nil},
		} {
			if got := ids(c.s); !slices.Equal(got, c.want) {
				t.Errorf("%+v lists %q, want %q", c.s, got, c.want)
			}
		}
		for _, n := range []int{-1, runtime.MaxAdminList + 1} {
			_, err := admin.DeadLetters(t.Context(), runtime.DeadLetterSelection{Limit: n})
			as[*runtime.OutOfRange](t, err)
			_, err = admin.RetryAll(t.Context(), runtime.DeadLetterSelection{Limit: n})
			as[*runtime.OutOfRange](t, err)
		}
		_, err := admin.Retry(t.Context(), "first")
		as[*runtime.OutOfRange](t, err)
		if r, err := admin.Retry(t.Context(), noLetter); r.Outcome != runtime.RetryGone || err != nil {
			t.Errorf("an unknown dead letter: %+v, %v", r, err)
		}
		repaired.Store(true)
		var message string
		for i, want := range []runtime.RetryOutcome{runtime.Retried, runtime.WasRetried, runtime.WasRetried} {
			r, err := admin.Retry(t.Context(), first.ID)
			if err != nil || r.Outcome != want || r.Type != "pad" || r.ActorID != "a" || r.Operation != "write" {
				t.Errorf("retry %d: %+v, %v; want %s", i+1, r, err, want)
			}
			if i > 0 && r.Message != message {
				t.Errorf("retry %d answers with another message", i+1)
			}
			message = r.Message
		}
		pass(time.Second)
		p.expect(t, rt.Runtime, "a", "bad 1")
		p.expect(t, rt.Runtime, "b")
		if got := ids(runtime.DeadLetterSelection{}); !slices.Equal(got, []string{second.ID}) {
			t.Errorf("left to retry: %q", got)
		}
		if got := ids(runtime.DeadLetterSelection{Retried: true}); !slices.Equal(got, []string{second.ID, first.ID}) {
			t.Errorf("all: %q", got)
		}
	})
}

// D24: a bulk retry takes the oldest dead letters first, so that the messages of an actor keep their order. It is bounded,
// returns an outcome for each, and does not bypass a full mailbox.
func TestD24_BulkRetryKeepsTheOrder(t *testing.T) {
	inTime(t, func(t *testing.T) {
		var repaired atomic.Bool
		p := repairablePads(&repaired)
		rt := start(t, openStore(t), config(p))
		var want []string
		for i := range 250 {
			line := fmt.Sprint("bad ", i)
			p.tell(t, rt.Runtime, "a", line)
			settle()
			pass(time.Millisecond)
			want = append(want, line)
		}
		repaired.Store(true)
		all, rounds := runtime.DeadLetterSelection{Type: "pad", Operation: "write"}, []int{100, 100, 50, 0}
		for i, n := range rounds {
			answers, err := rt.Admin().RetryAll(t.Context(), all)
			if err != nil || len(answers) != n {
				t.Fatalf("round %d: %d answers, %v; want %d", i+1, len(answers), err, n)
			}
			for _, a := range answers {
				if a.Outcome != runtime.Retried || a.Message == "" || a.ActorID != "a" {
					t.Errorf("round %d: %+v", i+1, a)
				}
			}
		}
		pass(time.Minute)
		p.expect(t, rt.Runtime, "a", want...)
	})
}

func TestD24_BulkRetryReportsFullMailboxesAndDenials(t *testing.T) {
	inTime(t, func(t *testing.T) {
		var repaired atomic.Bool
		p := repairablePads(&repaired)
		db := openStore(t)
		rt := start(t, db, config(p))
		var letters []string
		for _, id := range []string{"full", "full", "full", "free", "secret", "secret"} {
			letters = append(letters, p.tell(t, rt.Runtime, id, "bad").ID)
			pass(time.Millisecond)
		}
		pause(t, db, "pad", "full", true)
		cfg := config(p)
		cfg.Mailbox = 1
		cfg.Policy.Administer = func(_ context.Context, r actors.AdminRequest) error {
			if r.ResourceID == letters[4] {
				return errors.New("not that one")
			}
			return nil
		}
		admin := idle(t, db, cfg).Admin()
		if got, err := admin.RetryAll(t.Context(), runtime.DeadLetterSelection{Type: "pod"}); len(got) != 0 || err != nil {
			t.Errorf("another type: %+v, %v", got, err)
		}
		got, err := admin.RetryAll(t.Context(), runtime.DeadLetterSelection{})
		if err != nil {
			t.Fatal(err)
		}
		var outcomes []runtime.RetryOutcome
		for i, r := range got {
			outcomes = append(outcomes, r.Outcome)
			if r.ID != letters[i] {
				t.Errorf("answer %d is about %s, want %s", i, r.ID, letters[i])
			}
		}
		if want := []runtime.RetryOutcome{
			runtime.Retried, runtime.RetryFull, runtime.RetryFull, runtime.Retried, runtime.RetryDenied, runtime.RetryDenied,
		}; !slices.Equal(outcomes, want) {
			t.Errorf("outcomes %q, want %q", outcomes, want)
		}
		if r, err := admin.Retry(t.Context(), letters[1]); r.Outcome != runtime.RetryFull || err != nil {
			t.Errorf("one by id into a full mailbox: %+v, %v", r, err)
		}
	})
}

// partialRecovery is a store in which one recovery finds a dead process and cannot release one of its claims.
type partialRecovery struct {
	store.Store
	pending atomic.Bool // the next recovery is that one
	sweeps  atomic.Int32
}

func (s *partialRecovery) Recover(ctx context.Context, self string, stale, retain time.Duration) (store.Recovered, error) {
	if !s.pending.Swap(false) {
		return s.Store.Recover(ctx, self, stale, retain)
	}
	return store.Recovered{Processes: []string{"dead"}, Refused: store.RefusedRows{{Row: "claim", Err: errors.New("damaged")}}}, nil
}

func (s *partialRecovery) Sweep(ctx context.Context, limit int) (int, error) {
	s.sweeps.Add(1)
	return s.Store.Sweep(ctx, limit)
}

func TestCleanupReportsRefusedRowsAndWakesTheSweep(t *testing.T) {
	inTimeOn(t, inSQLite, func(t *testing.T) {
		var failed record
		cfg := config(definePads(nil))
		cfg.Events = func(_ context.Context, e runtime.Event) {
			if e.Name == runtime.PassFailed {
				failed.add(e.Part)
			}
		}
		db := &partialRecovery{Store: openStore(t)}
		rt := start(t, db, cfg)
		settle()
		db.sweeps.Store(0)
		db.pending.Store(true)
		if _, err := rt.Admin().Cleanup(t.Context()); err != nil {
			t.Fatal(err)
		}
		settle()
		if db.sweeps.Load() == 0 {
			t.Error("no sweep followed the cleanup")
		}
		failed.expect(t, "failed parts", "recovery")
	})
}
