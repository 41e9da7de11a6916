package dashboard

import (
	"context"
	"database/sql"
	"fmt"
	"log/slog"
	"net/http"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
	"github.com/lockstep-go/lockstep/web/webtest"
)

func wantProblems(t *testing.T, p *webtest.Page, want ...string) {
	t.Helper()
	var got []string
	for _, problem := range p.Find(".notes b") {
		if !strings.HasPrefix(problem.Text(), "The check") { // the database is in memory, and its clock is moved
			got = append(got, problem.Text())
		}
	}
	if !slices.Equal(got, want) {
		t.Errorf("the overview says %q, want %q", got, want)
	}
}

func TestOverviewNamesProblemsAsTheyComeAndGo(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFixture(t, depotConfig())
		p := f.open("/")
		wantProblems(t, p)

		f.tellDepot("dock-1", depotStore, depotBreak, depotBreak)
		f.open("/actors/depot/dock-1/pause").Submit(".confirmation", nil)
		p.Wait(".notes .is-bad")
		wantProblems(t, p, "2 depot.break messages were given up since 00:00:00.", "1 effect was given up.")
		p.Goto(p.Find(".notes a")[0].Attr("href"))
		p.Wait("a:contains('dock-1')")

		f.rt.DB.Offset(26 * time.Hour)
		wantProblems(t, f.open("/"), "depot / dock-1 has been paused for 26 h by mara.")
		Mount(f.router, "/status", f.rt.Runtime, f.live, Public())
		wantProblems(t, f.mara.Get("/status"), "An actor of type depot has been paused for more than a day.")
	})
}

func TestProblemsOfProcessesComeBeforeWhatTheyCause(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		check := func(_ any, err error) {
			t.Helper()
			if err != nil {
				t.Fatal(err)
			}
		}
		db, err := sqlite.Open(t.Context(), ":memory:")
		check(db, err)
		defer db.Close()
		cfg := depotConfig()
		cfg.SingleOwner, cfg.Policy, cfg.Logger = false, actors.InsecureAllowAll(), slog.New(slog.DiscardHandler)
		rt, err := runtime.Open(t.Context(), db, cfg) // it never runs
		check(rt, err)
		defer rt.Close()
		check(nil, db.Register(t.Context(), store.Process{ID: "0197b3c1-0000-7000-8000-000000000001", Host: "web-3", PID: 7, Metadata: []byte("{}")}))
		check(depotStore.Tell(t.Context(), rt, depots.Ref("dock-1"), depotNote{}))
		time.Sleep(48 * time.Second)

		problems, err := rt.Admin().Problems(t.Context())
		check(problems, err)
		var got []string
		for _, p := range problems {
			got = append(got, fmt.Sprint(p.Severity, " ", p.Text))
			wantAbsent(t, fmt.Sprint(publicProblem(p)), "web-3", "0197b3c1")
		}
		want := []string{
			"fail No process handles messages.", "warn Process web-3 (pid 7) has sent no heartbeat for 48 s.", "warn Messages have waited for 48 s.",
			`warn The check "durability" does not pass.`,
		}
		if !slices.Equal(got, want) {
			t.Errorf("problems %q, want %q", got, want)
		}
	})
}

func TestOverviewNamesAnActorThatCannotBeActivated(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFixture(t, depotConfig())
		if _, err := depotStore.Tell(t.Context(), f.rt, depots.Ref("dock-1"), depotNote{}, actors.Available(actors.In(time.Second))); err != nil {
			t.Fatal(err)
		}
		if err := f.rt.DB.Write(t.Context(), func(ctx context.Context, tx *sql.Tx) error {
			_, err := tx.ExecContext(ctx, `UPDATE lockstep_messages SET arguments = '{"text": 1}'`)
			return err
		}); err != nil {
			t.Fatal(err)
		}
		time.Sleep(41 * time.Second)
		wantProblems(t, f.open("/"), "depot / dock-1 cannot be activated.")
	})
}

func TestOverviewShowsActionsOnlyToReadersOfTheAuditLog(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newDepot(t)
		f.open("/").Wait("td:contains('inventory')")
		f.refuse("list", "diagnose")
		wantAbsent(t, f.get("/").body+f.get("/.json").body, "inventory", "jonas", "the database is in memory")
	})
}

func TestSearchFindsOnlyWhatTheOperatorMayOpen(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newDepot(t)
		run, err := depotDeliver.Tell(t.Context(), f.rt, depots.Ref("yard"), depotNote{})
		if err != nil {
			t.Fatal(err)
		}
		f.rt.Drain(t)
		want := func(text, want string) {
			t.Helper()
			var got []string
			for _, link := range f.open(withQuery(findPath, "q", text)).Find("a.row") {
				got = append(got, link.Text())
			}
			if strings.Join(got, ", ") != want {
				t.Errorf("%q finds %q, want %q", text, got, want)
			}
		}
		want("depot / y", "depot / yard")
		want(run.ID, "deliver of depot / yard, deliver to depot / yard")
		want("%", "")
		f.refuses.Store(new(func(a Access) bool { return a.ResourceID == "depot/yard" }))
		want("y", "")
		want(run.ID, "")
	})
}

func TestOverviewLeadsToADroppedMessage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		loans := actors.Define("loan", func() loan { return loan{} })
		repay := actors.Command(loans, "repay", func(*loan, *actors.Turn[loan], int) error { return actors.Reject("not_granted", loanPIN) })
		f := newFixture(t, runtime.Config{Types: []actors.AnyType{loans}})
		Mount(f.router, "/status", f.rt.Runtime, f.live, Public())
		p := f.open("/")
		m, err := repay.Tell(t.Context(), f.rt, loans.Ref("agnes"), 1)
		failOn(t, err)
		time.Sleep(15 * time.Second)
		wantMatch(t, p, ".is-warn [data-problem^=dropped_messages]", `^1 loan.repay message was rejected since 00:00:00, and no caller was waiting. `+
			`The latest is message `+m.ID+`, with the code not_granted, at 00:00:00.$`)
		wantAbsent(t, f.send(http.MethodGet, "/status/.json", nil).body, "agnes", m.ID, loanPIN)
		follow(p, ".notes", "Open message")
		wantMatch(t, p, "main", `(?s)agnes.*repay.*not_granted`)
	})
}
