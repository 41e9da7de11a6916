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
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/runtime"
)

// An operator sees what an unfinished run waits for, what has continued it, and how it has ended.
func TestOperatorSeesRuns(t *testing.T) {
	onEach(t, func(t *testing.T) {
		o, paid := definePurchases(nil), &payments{}
		cfg := config(o)
		cfg.Effects = paid.executors(o, actors.Permanent(errors.New("no answer")))
		rt := start(t, openStore(t), cfg)
		admin := rt.Admin()
		for _, id := range []string{"a", "b"} {
			if _, err := o.place.Ask(t.Context(), rt.Runtime, o.Ref(id), 100); err != nil {
				t.Fatal(err)
			}
		}
		expect := func(s runtime.RunSelection, want string) {
			t.Helper()
			list, err := admin.Runs(t.Context(), s)
			if err != nil {
				t.Fatal(err)
			}
			var got strings.Builder
			for _, r := range list.Runs {
				got.WriteString(fmt.Sprintln(r.Type, r.ActorID, r.Workflow, r.Status, r.Waits, !r.WaitsSince.IsZero(), !r.EndedAt.IsZero(), r.ErrorKind, r.ErrorText))
			}
			if got.String() != want {
				t.Errorf("runs of %+v:\n%swant\n%s", s, got.String(), want)
			}
		}
		expect(runtime.RunSelection{Type: "purchase"}, "purchase b place running [approval] true false  \npurchase a place running [approval] true false  \n")
		expect(runtime.RunSelection{Limit: 1}, "purchase b place running [approval] true false  \n")
		expect(runtime.RunSelection{Status: actors.RunFailed}, "")
		address := actors.Address{Type: "purchase", ID: "a"}
		run, found, err := admin.Run(t.Context(), address, true)
		if err != nil || !found || len(run.Steps) != 1 || fmt.Sprint(run.Waits) != "[approval]" || run.Version != 1 {
			t.Fatalf("the run is %+v, %v, %v; want one step", run, found, err)
		}
		if s := run.Steps[0]; s.Name != "approval" || s.StartedAt.IsZero() || !s.EndedAt.IsZero() {
			t.Errorf("the first step is %+v", s)
		}

		if err := o.approve.Ask(t.Context(), rt.Runtime, o.Ref("a")); err != nil {
			t.Fatal(err)
		}
		if _, err := o.place.Result(t.Context(), rt.Runtime, o.Ref("a")); err == nil {
			t.Error("the run did not fail")
		}
		expect(runtime.RunSelection{Status: actors.RunFailed}, "purchase a place failed [] false true *actors.StepFailed \n")
		if run, found, err := admin.Run(t.Context(), address, false); err != nil || !found || run.Status != actors.RunFailed || len(run.Steps) != 3 {
			t.Errorf("the ended run is %+v, %v, %v", run, found, err)
		}
		_, err = admin.Runs(t.Context(), runtime.RunSelection{Status: "lost"})
		as[*runtime.OutOfRange](t, err)
	})
}

// An operator sees how often an effect of a run was tried, when it is tried again, and what is left of the run after its end.
func TestOperatorSeesStepsOfARun(t *testing.T) {
	inTime(t, func(t *testing.T) {
		o := definePurchases(nil)
		var repaired atomic.Bool
		cfg := config(o)
		cfg.Effects = []actors.Executor{
			o.charge.By(func(context.Context, actors.EffectCall[int]) (string, error) {
				if !repaired.Load() {
					return "", errors.New("no answer")
				}
				return "receipt", nil
			}),
			o.refund.By(func(context.Context, actors.EffectCall[int]) (actors.None, error) { return actors.None{}, nil }),
		}
		db := openStore(t)
		rt := start(t, db, cfg)
		steps := func(details bool, want ...string) []runtime.RunStep {
			t.Helper()
			run, found, err := rt.Admin().Run(t.Context(), actors.Address{Type: "purchase", ID: "a"}, details)
			if err != nil || !found {
				t.Fatal(found, err)
			}
			var got []string
			for _, s := range run.Steps {
				got = append(got, fmt.Sprint(s.Name, " ended:", !s.EndedAt.IsZero(), " ", s.ErrorKind, " ", s.ErrorText, " ", string(s.Arguments)))
			}
			if !slices.Equal(got, want) {
				t.Fatalf("the steps are %q, want %q", got, want)
			}
			return run.Steps
		}
		if _, err := o.place.Ask(t.Context(), rt.Runtime, o.Ref("a"), 100); err != nil {
			t.Fatal(err)
		}
		pass(time.Hour)
		if err := o.approve.Ask(t.Context(), rt.Runtime, o.Ref("a")); err != nil {
			t.Fatal(err)
		}
		pass(10 * time.Second)
		steps(false, "approval ended:true   ", "charge ended:false *errors.errorString  ")
		charge := steps(true, "approval ended:true   ", "charge ended:false *errors.errorString no answer 100")[1]
		if charge.Attempts < 2 || charge.NextAttempt.Before(charge.StartedAt.Add(time.Second)) {
			t.Errorf("the charge is %+v; want several attempts and the time of the next one", charge)
		}
		repaired.Store(true)
		pass(time.Minute)
		ended := steps(true, "approval ended:true   ", "charge ended:true   100", "grace period ended:true   ")
		if n := ended[1].Attempts; n != charge.Attempts+1 || !ended[1].NextAttempt.IsZero() {
			t.Errorf("the charge is %+v; want %d attempts", ended[1], charge.Attempts+1)
		}
		if waited := ended[0].EndedAt.Sub(ended[0].StartedAt); waited < time.Hour-slack(t) {
			t.Errorf("the approval took %v, want an hour", waited)
		}
		run, _, err := db.LatestRun(t.Context(), actors.Address{Type: "purchase", ID: "a"})
		if err != nil {
			t.Fatal(err)
		}
		history, err := db.History(t.Context(), run.History)
		if err != nil || len(history) != 4 {
			t.Fatalf("%d turns, %v; want 4", len(history), err)
		}
		rest, err := untyped.DescribeSteps(run.ID, history[2:])
		if err != nil || len(rest) != 1 || rest[0].Path != "grace period" {
			t.Errorf("after retention has deleted two turns, %d steps are left, %v; want the last one", len(rest), err)
		}
	})
}

// A list of runs is continued where the page before has ended, also among runs that began at the same time.
func TestListOfRunsIsContinued(t *testing.T) {
	onEach(t, func(t *testing.T) {
		o, paid := definePurchases(nil), &payments{}
		cfg := config(o)
		cfg.Effects = paid.executors(o, nil)
		rt := start(t, openStore(t), cfg)
		var want []string
		for i := range 7 {
			want = append(want, fmt.Sprint(i))
			if _, err := o.place.Ask(t.Context(), rt.Runtime, o.Ref(want[i]), 100); err != nil {
				t.Fatal(err)
			}
		}
		for _, s := range []runtime.RunSelection{{Limit: 3}, {Limit: 7}, {Limit: 1, WaitsFor: "approval"}} {
			var got []string
			pages := 0
			for more := true; more; more = s.After != "" {
				list, err := rt.Admin().Runs(t.Context(), s)
				if err != nil {
					t.Fatal(err)
				}
				for _, r := range list.Runs {
					got = append(got, r.ActorID)
				}
				s.After = list.Next
				pages++
			}
			slices.Sort(got)
			if !slices.Equal(got, want) || pages != (len(want)+s.Limit-1)/s.Limit {
				t.Errorf("pages of %d: %d with the runs of %q, want %q", s.Limit, pages, got, want)
			}
		}
		for _, after := range []string{"x", "5", "-5", "5-"} {
			_, err := rt.Admin().Runs(t.Context(), runtime.RunSelection{After: after})
			as[*runtime.OutOfRange](t, err)
		}
	})
}

// games is a process whose runs panic after their step until fixed is set. A failed attempt is repeated after an hour.
type games struct {
	*process
	typ   *actors.Type[purchase]
	play  *actors.WorkflowType[purchase, bool, int] // with false, it waits forever before its step
	fixed atomic.Bool
}

func startGames(t *testing.T, policy actors.Policy) *games {
	t.Helper()
	g := &games{typ: actors.Define("game", func() purchase { return purchase{} })}
	g.play = actors.Workflow[bool, int](g.typ, "play")
	roll := actors.Effect[actors.None, int](g.typ, "roll")
	g.play.Handle(func(_ *purchase, run *actors.Run[purchase], ready bool) (int, error) {
		if err := run.Await("players", func() bool { return ready }); err != nil {
			return 0, err
		}
		n, err := roll.Call(run, actors.None{})
		if !g.fixed.Load() {
			panic("a bug")
		}
		return n, err
	})
	cfg := patient(g.typ)
	cfg.Policy, cfg.Backoff = policy, func(int) time.Duration { return time.Hour }
	cfg.Effects = []actors.Executor{roll.By(func(context.Context, actors.EffectCall[actors.None]) (int, error) { return 6, nil })}
	g.process = start(t, openStore(t), cfg)
	return g
}

// begin starts n runs on actors whose ids begin with prefix, and waits until they are blocked or wait for players.
func (g *games) begin(t *testing.T, prefix string, n int, ready bool) {
	t.Helper()
	for i := range n {
		if _, err := g.play.Ask(t.Context(), g.Runtime, g.typ.Ref(fmt.Sprint(prefix, i)), ready); err != nil {
			t.Fatal(err)
		}
	}
	pass(10 * time.Second)
}

// expectRuns follows the list of the runs with a status to its end, and compares their number.
func (g *games) expectRuns(t *testing.T, status actors.RunStatus, want int) {
	t.Helper()
	s, got := runtime.RunSelection{Status: status, Limit: 70}, 0
	for more := true; more; more = s.After != "" {
		list, err := g.Admin().Runs(t.Context(), s)
		if err != nil {
			t.Fatal(err)
		}
		got, s.After = got+len(list.Runs), list.Next
	}
	if got != want {
		t.Errorf("%d runs are %s, want %d", got, status, want)
	}
}

func TestF33_BlockedRunsAreFoundBehindPagesOfOthers(t *testing.T) {
	inTime(t, func(t *testing.T) {
		g := startGames(t, actors.InsecureAllowAll())
		g.begin(t, "blocked", 2, true)
		g.begin(t, "waiting", 101, false)
		g.expectRuns(t, runtime.BlockedRuns, 2)
		g.expectRuns(t, actors.RunUnfinished, 103)
	})
}

func TestF33_AllBlockedRunsThatThePolicyAllowsAreRetried(t *testing.T) {
	inTime(t, func(t *testing.T) {
		policy := actors.InsecureAllowAll()
		policy.Administer = func(_ context.Context, r actors.AdminRequest) error {
			if r.ResourceID == "game/denied0" {
				return errors.New("not this one")
			}
			return nil
		}
		g := startGames(t, policy)
		g.begin(t, "blocked", 120, true) // more than a page
		g.begin(t, "denied", 1, true)
		g.begin(t, "waiting", 1, false)
		retry := func() {
			t.Helper()
			if got, err := g.Admin().RetryRuns(t.Context()); err != nil || got != (runtime.RunRetries{Retried: 120, Denied: 1}) {
				t.Errorf("the result is %+v, %v; want 120 retried and 1 denied", got, err)
			}
			pass(10 * time.Second)
		}
		retry() // runs that fail again are not retried twice
		g.expectRuns(t, runtime.BlockedRuns, 121)
		g.fixed.Store(true)
		retry()
		g.expectRuns(t, actors.RunCompleted, 120)
		g.expectRuns(t, runtime.BlockedRuns, 1)
		const entry = "program retry run done 120 retried, 1 denied"
		expectAudit(t, g.Admin(), entry, "program retry run game/denied0 refused", entry)
	})
}

func TestF33_StatusCountsBlockedRunsUpToItsLimit(t *testing.T) {
	inTime(t, func(t *testing.T) {
		g := startGames(t, actors.InsecureAllowAll())
		expect := func(limit, unfinished, blocked int) {
			t.Helper()
			s, err := g.Admin().StatusUpTo(t.Context(), limit)
			if c := s.Counts; err != nil || c.RunsUnfinished != unfinished || c.RunsBlocked != blocked {
				t.Errorf("up to %d: %+v, %v; want %d unfinished and %d blocked runs", limit, c, err, unfinished, blocked)
			}
		}
		g.begin(t, "waiting", 1, false)
		expect(10, 1, 0)
		g.begin(t, "blocked", 3, true)
		expect(10, 4, 3)
		expect(2, 2, 2)
		if _, err := g.play.Tell(t.Context(), g.Runtime, g.typ.Ref("delayed"), false, actors.Available(actors.In(10*time.Minute))); err != nil {
			t.Fatal(err)
		}
		expect(10, 4, 3)
		expect(2, 2, 1) // it looks at two delayed actors, and the first is not blocked
	})
}
