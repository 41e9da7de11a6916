package dashboard

import (
	"context"
	"log/slog"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
)

func TestPagesSayWhyARunIsStopped(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		loans := actors.Define("loan", func() loan { return loan{} })
		grant, approve := actors.Workflow[actors.None, actors.None](loans, "grant"), actors.Bare(loans, "approve")
		book := actors.Effect[string, actors.None](loans, "book")
		var hasFee atomic.Bool
		approve.Handle(func(s *loan, _ *actors.Turn[loan]) error { s.Approved = true; return nil })
		grant.Handle(func(s *loan, run *actors.Run[loan], none actors.None) (actors.None, error) {
			if hasFee.Load() {
				book.Start(run, "fee of "+loanPIN)
			}
			book.Start(run, "amount of "+loanPIN)
			return none, run.Await("approval", func() bool { return s.Approved })
		})
		b := &bank{fixture: newFixture(t, runtime.Config{
			Types: []actors.AnyType{loans}, Logger: slog.New(slog.DiscardHandler),
			Effects: []actors.Executor{book.By(func(context.Context, actors.EffectCall[string]) (actors.None, error) { return actors.None{}, nil })},
		})}
		if _, err := grant.Ask(t.Context(), b.rt, loans.Ref("a"), actors.None{}); err != nil {
			t.Fatal(err)
		}
		list, run := b.open("/runs"), b.open("/runs/loan/a")
		b.expect(run, ".verdict", "Waits for approval.")

		hasFee.Store(true)
		if _, err := approve.Tell(t.Context(), b.rt, loans.Ref("a")); err != nil {
			t.Fatal(err)
		}
		b.expect(run, ".verdict", "Stopped: this build cannot continue", "step book has other arguments")
		b.expect(list, "#runs", "stopped")
		b.confirm("/runs/loan/a/check", http.StatusSeeOther)
		b.expect(b.open("/runs/loan/a"), ".notice", "step book has other arguments")
		if text := run.Text(".verdict"); strings.Contains(text, loanPIN) {
			t.Errorf("the reason shows arguments: %s", text)
		}
	})
}

func TestOperatorIsWarnedOfCancellingARunWithoutACompensation(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		loans := actors.Define("loan", func() loan { return loan{} })
		grant := actors.Workflow[bool, actors.None](loans, "grant")
		grant.Handle(func(s *loan, run *actors.Run[loan], compensates bool) (actors.None, error) {
			if compensates {
				run.OnFailure(func(error) error { return nil })
			}
			return actors.None{}, run.Await("approval", func() bool { return s.Approved })
		})
		f := newFixture(t, runtime.Config{Types: []actors.AnyType{loans}, Logger: slog.New(slog.DiscardHandler)})
		Mount(f.router, "/status", f.rt.Runtime, f.live, Public())
		for id, effect := range map[string]string{"agnes": "This run has no compensation", "bruno": "Then its compensations run"} {
			_, err := grant.Ask(t.Context(), f.rt, loans.Ref(id), id == "bruno")
			failOn(t, err)
			dialog := f.open("/runs/loan/" + id + "/cancel")
			wantMatch(t, dialog, ".confirmation", effect)
			dialog.Submit(".confirmation", nil)
		}
		time.Sleep(2 * refresh)
		p := f.open("/")
		wantMatch(t, p, ".is-warn [data-problem^=abandoned_runs]", `^1 loan.grant run was cancelled without a compensation since [\d:]+\. `+
			`Nothing was undone. The latest is that of loan / agnes, at [\d:]+\.$`)
		wantAbsent(t, f.send(http.MethodGet, "/status/.json", nil).body, "agnes")
		follow(p, ".notes", "Open run")
		wantMatch(t, p, "main", `(?is)agnes.*cancelled`)
	})
}
