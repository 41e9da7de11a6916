package runtime_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
)

// problemsOfKind returns the problems of one kind that a runtime finds in all processes.
func problemsOfKind(t *testing.T, rt *runtime.Runtime, kind runtime.ProblemKind) []runtime.Problem {
	t.Helper()
	list, err := rt.Admin().Problems(runtime.WaitForReports(t.Context()))
	if err != nil {
		t.Fatal(err)
	}
	return slices.DeleteFunc(list, func(p runtime.Problem) bool { return p.Kind != kind })
}

// entriesOf returns the entries of a log about one event.
func entriesOf(log []entry, name runtime.EventName) []entry {
	return slices.DeleteFunc(log, func(e entry) bool { return e["event"] != string(name) })
}

func rejectAll(*actors.Turn[pad], *pad, string) error {
	return actors.Reject("closed", "The pad "+secret+" is closed.")
}

func TestRejectionOfATellIsLoggedOnceAndIsAProblemForAnHour(t *testing.T) {
	bubble(func(t *testing.T) {
		p := definePads(rejectAll)
		cfg := rarePolling(config(p))
		read := logged(&cfg)
		rt := start(t, openStore(t), cfg)
		var ids []string
		for range 3 {
			m, err := p.write.Tell(t.Context(), rt, p.Ref(secret), secret)
			if err != nil {
				t.Fatal(err)
			}
			ids = append(ids, m.ID)
			pass(time.Minute)
		}
		log := entriesOf(read(t), runtime.MessageDropped)
		if len(log) != 1 || strings.Contains(fmt.Sprint(log), secret) {
			t.Fatalf("the log has %v, want one line without ids, arguments and texts", log)
		}
		log[0].expect(t, entry{"level": "WARN", "type": "pad", "operation": "write", "message": ids[0], "outcome": "closed"})

		pass(58 * time.Minute)
		got := problemsOfKind(t, rt.Runtime, runtime.ProblemDroppedMessages)
		if len(got) != 1 || got[0].Severity != runtime.Warn || !strings.HasPrefix(got[0].Text, "3 pad.write messages were rejected") ||
			got[0].MessageID != ids[2] || got[0].ActorID != secret || got[0].ErrorKind != "closed" {
			t.Errorf("got %+v, want a warning about 3 messages, of which %s is the latest", got, ids[2])
		}
		pass(2 * time.Minute)
		if got := problemsOfKind(t, rt.Runtime, runtime.ProblemDroppedMessages); len(got) > 0 {
			t.Errorf("after an hour: %+v", got)
		}
	})(t)
}

func TestRejectionIsDroppedOnlyIfNoCallerReceivesIt(t *testing.T) {
	bubble(func(t *testing.T) {
		typ := actors.Define("relay", func() pad { return pad{} })
		errClosed := actors.Reject("closed", "")
		rejecting := func(name string) *actors.MessageType[pad, string, int] {
			m := actors.Message[string, int](typ, name)
			m.Handle(func(*pad, *actors.Turn[pad], string) (int, error) { return 0, errClosed })
			return m
		}
		asked, called, sent, scheduled := rejecting("asked"), rejecting("called"), rejecting("sent"), rejecting("scheduled")
		rejecting("by_operator")
		stream, ping := actors.Effect[string, int](typ, "stream"), actors.Effect[string, int](typ, "ping")
		report := actors.Reports(stream, "reported", func(*pad, *actors.Turn[pad], actors.Reported[string, int]) error { return errClosed })
		ping.Done(actors.Command(typ, "pinged", func(*pad, *actors.Turn[pad], actors.Done[string, int]) error { return errClosed }))
		stage := actors.Command(typ, "stage", func(_ *pad, turn *actors.Turn[pad], in string) error {
			sent.Send(turn, typ.Ref("b"), in)
			scheduled.Schedule(turn, actors.In(time.Second), in)
			stream.Emit(turn, in)
			ping.Emit(turn, in)
			return nil
		})
		call := actors.Workflow[string, int](typ, "call")
		call.Handle(func(_ *pad, run *actors.Run[pad], in string) (int, error) { return called.Call(run, typ.Ref("b"), in) })
		cfg := config(typ)
		cfg.Effects = []actors.Executor{
			stream.By(func(ctx context.Context, _ actors.EffectCall[string]) (int, error) { return 0, report.Report(ctx, 1) }),
			ping.By(func(context.Context, actors.EffectCall[string]) (int, error) { return 0, nil }),
		}
		rejections := eventsNamed(&cfg, runtime.TurnRejected)
		rt := start(t, openStore(t), cfg)

		_, err := asked.Ask(t.Context(), rt, typ.Ref("a"), "x")
		_ = as[*actors.Rejected](t, err)
		if _, err := stage.Tell(t.Context(), rt, typ.Ref("a"), "x"); err != nil {
			t.Fatal(err)
		}
		if _, err := call.Tell(t.Context(), rt, typ.Ref("c"), "x"); err != nil {
			t.Fatal(err)
		}
		if _, err := rt.Admin().Tell(t.Context(), actors.Address{Type: "relay", ID: "a"}, "by_operator", nil); err != nil {
			t.Fatal(err)
		}
		pass(time.Minute)
		rejections.expect(t, "rejections", slices.Repeat([]string{"turn.rejected"}, 7)...)
		var got []string
		for _, p := range problemsOfKind(t, rt.Runtime, runtime.ProblemDroppedMessages) {
			got = append(got, p.Name)
		}
		if want := []string{"by_operator", "pinged", "scheduled", "sent"}; !slices.Equal(got, want) {
			t.Errorf("the dropped messages are %q, want %q", got, want)
		}
	})(t)
}

func TestDroppedMessagesOfRunningAndClosedProcessesAreOneProblem(t *testing.T) {
	bubble(func(t *testing.T) {
		p, db := definePads(rejectAll), openStore(t)
		drop := func(rt *process, id string) {
			if _, err := p.write.Tell(t.Context(), rt, p.Ref(id), "x"); err != nil {
				t.Fatal(err)
			}
			pass(time.Second)
		}
		old := start(t, db, config(p))
		drop(old, "a")
		old.stop()
		settle()
		if err := old.Close(); err != nil {
			t.Fatal(err)
		}
		drop(start(t, db, config(p)), "b")
		got := problemsOfKind(t, idle(t, db, config(p)), runtime.ProblemDroppedMessages)
		if len(got) != 1 || !strings.HasPrefix(got[0].Text, "2 pad.write messages") || got[0].ActorID != "b" {
			t.Errorf("got %+v, want 2 messages, the latest to b", got)
		}
	})(t)
}

func TestRunIsAbandonedOnlyIfAnOperatorCancelsItWithoutACompensation(t *testing.T) {
	for _, c := range []struct {
		name        string // also the input of the workflow
		byHandler   bool
		isAbandoned bool
	}{
		{name: "waits", isAbandoned: true},
		{name: "has a step in progress", isAbandoned: true},
		{name: "has a compensation"},
		{name: "completes nevertheless"},
		{name: "is cancelled by a handler", byHandler: true},
	} {
		t.Run(c.name, bubble(func(t *testing.T) {
			typ := actors.Define("trip", func() pad { return pad{} })
			book, pay := actors.Workflow[string, int](typ, "book"), actors.Effect[string, int](typ, "pay")
			cancel := actors.Command(typ, "cancel", func(_ *pad, turn *actors.Turn[pad], reason string) error {
				book.CancelRun(turn, reason)
				return nil
			})
			book.Handle(func(_ *pad, run *actors.Run[pad], in string) (int, error) {
				switch in {
				case "has a step in progress":
					if _, err := pay.Call(run, in); err != nil {
						return 0, err
					}
				case "has a compensation":
					run.OnFailure(func(error) error { return nil })
				case "completes nevertheless":
					_ = run.Sleep("nap", time.Hour)
					return 0, nil
				}
				return 0, run.Sleep("nap", time.Hour)
			})
			cfg := config(typ)
			cfg.Idle = -1 // the run is replayed for each turn
			cfg.Effects = []actors.Executor{pay.By(func(context.Context, actors.EffectCall[string]) (int, error) {
				time.Sleep(10 * time.Second)
				return 0, nil
			})}
			read := logged(&cfg)
			rt := start(t, openStore(t), cfg)
			m, err := book.Tell(t.Context(), rt, typ.Ref(secret), c.name)
			if err != nil {
				t.Fatal(err)
			}
			pass(time.Second)
			if c.byHandler {
				_, err = cancel.Tell(t.Context(), rt, typ.Ref(secret), "the customer asked for it")
			} else {
				_, err = rt.Admin().CancelRun(t.Context(), actors.Address{Type: "trip", ID: secret}, "")
			}
			if err != nil {
				t.Fatal(err)
			}
			pass(time.Minute)
			log, got := entriesOf(read(t), runtime.RunAbandoned), problemsOfKind(t, rt.Runtime, runtime.ProblemAbandonedRuns)
			if !c.isAbandoned {
				if len(log)+len(got) > 0 {
					t.Errorf("the log has %v, and the problems are %+v", log, got)
				}
				return
			}
			if len(log) != 1 || len(got) != 1 || got[0].Severity != runtime.Warn || got[0].ActorID != secret || got[0].Name != "book" {
				t.Fatalf("the log has %v, and the problems are %+v", log, got)
			}
			log[0].expect(t, entry{"level": "ERROR", "type": "trip", "operation": "book", "message": m.ID})
		}))
	}
}
