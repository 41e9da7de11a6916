package table_test

import (
	"context"
	"database/sql"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table"
)

func TestRunThatItsStepHasCancelledStartsAgainWhenTheRowIsBack(t *testing.T) {
	withWatches(t, func(t *testing.T, w *watches) {
		w.setStatus("roof", "open")
		w.wantLog("roof", "started")
		w.exec(`UPDATE orders SET status = 'on_hold' WHERE id = 'roof'`)
		w.tell("roof", "Tiles")
		w.wantLog("roof", "started, undone Roof")

		w.exec(`UPDATE orders SET status = 'open' WHERE id = 'roof'`)
		w.check()
		w.wantLog("roof", "started, undone Roof, started")
	})
}

func TestUserReopensARowThatThePreviousBuildHasClosed(t *testing.T) {
	withWatches(t, func(t *testing.T, w *watches) {
		w.setStatus("roof", "open")
		w.tell("roof", "end")
		w.wantLog("roof", "started, ended")
		w.exec(`UPDATE orders SET status = 'on_hold' WHERE id = 'roof'`)

		w.setStatus("roof", "open")
		w.check()
		w.wantLog("roof", "started, ended, started")
	})
}

func TestPeriodOfADestroyedActorEndsWithItsTeam(t *testing.T) {
	withWatches(t, func(t *testing.T, w *watches) {
		w.setStatus("roof", "open")
		w.wantLog("roof", "started")
		must(t, errorOf(w.typ.Ref("roof").Destroy(actors.AsServer(t.Context()), w.rt)))
		w.wantNoActorAfterPurge()
	})
}

func TestHookOfAnInsertIntoAnExistingTableReachesTheNewActor(t *testing.T) {
	withOffice(t, func(t *testing.T, o office) {
		one := table.NewOne("one_region", o.regions)
		typ := table.NewActor("region", one, func() watch { return watch{} })
		say := actors.Command(typ, "say", func(s *watch, _ *actors.Turn[watch], word string) error {
			s.Words = append(s.Words, word)
			return nil
		})
		o.regions.OnWrite(func(ctx context.Context, _ *sql.Tx, w table.Write[region, teamID]) error {
			if err := w.Store(); err != nil {
				return err
			}
			return errorOf(say.Tell(ctx, w.Client, typ.Ref(w.After.ID), "welcome"))
		})
		rt, ctx := o.serve(t, func(p *program) { p.rules = append(p.rules, one.Readers(p.ask)) }).rt, actors.AsServer(t.Context())
		var id string
		must(t, transactWithJobs(ctx, rt, func(ctx context.Context, tx *sql.Tx) (err error) {
			id, err = o.regions.AllIn("").Insert(ctx, tx, region{Code: "w", Name: "West"})
			return err
		}))
		must(t, say.Ask(ctx, rt, typ.Ref(id), "later"))
		state, err := typ.Ref(id).Snapshot(ctx, rt)
		must(t, err)
		want(t, "words", fmt.Sprint(state.Words), "[welcome later]")
	})
}

// Row by row, the undo of a large deletion would exceed its time. Only PostgreSQL has a trigger that counts statements.
func TestUndoBeginsThePeriodsOfItsRowsTogether(t *testing.T) {
	withWatches(t, func(t *testing.T, w *watches) {
		w.insertNumbered(3, `INSERT INTO orders (id, team_id, created, subject, status) SELECT 'old' || n, 'acme', n, 'Old', 'open' FROM numbers`)
		w.check()
		w.waitForCount("lockstep_runs WHERE status = 'running'", 3)
		ids := []string{"old1", "old2", "old3"}
		must(t, errorOf(deleteAs(w.workshop, "ada", w.orders, ids...)))
		want(t, "periods after the deletion", w.count("row_runs"), 0)

		if w.isPostgres {
			w.exec(`CREATE TABLE inserts (id bigint);
				CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO inserts VALUES (1); RETURN NULL; END';
				CREATE TRIGGER note AFTER INSERT ON row_runs FOR EACH STATEMENT EXECUTE FUNCTION note()`)
		}
		must(t, errorOf(restoreAs(w.workshop, "ada", w.orders, ids...)))
		want(t, "periods after the undo", w.count("row_runs"), 3)
		if w.isPostgres {
			want(t, "statements", w.count("inserts"), 1)
		}
	})
}

// The run of the first imported row keeps the only worker, as a backlog of thousands would.
func TestCallToAnImportedRowDoesNotWaitForTheOtherRuns(t *testing.T) {
	withShop(t, func(t *testing.T, s shop) {
		one, isBusy, release := table.NewOne("watched_category", s.categories), make(chan string, 1), make(chan struct{})
		defer close(release)
		typ := table.NewActor("watch", one, func() watch { return watch{} })
		ping := actors.BareCommand(typ, "ping", func(*watch, *actors.Turn[watch]) error { return nil })
		follow, first := actors.Workflow[actors.None, actors.None](typ, "follow"), new(atomic.Bool)
		follow.Handle(func(_ *watch, run *actors.Run[watch], none actors.None) (actors.None, error) {
			if first.CompareAndSwap(false, true) {
				isBusy <- run.ID()
				<-release
			}
			return none, nil
		})
		table.RunWhile(follow, func(category) bool { return true })
		served := s.serve(t, func(p *program) { p.rules, p.workers = append(p.rules, one.Readers(p.ask)), 1 })
		checkCSV(served.ada, acme+"/categories", "Name\nTea\nJam").Form("#import form").Press("#import-confirm")

		ctx, cancel := context.WithTimeout(actors.AsServer(t.Context()), time.Minute)
		defer cancel()
		must(t, ping.Ask(ctx, served.rt, typ.Ref(s.text(`SELECT id FROM categories WHERE id <> $1`, <-isBusy))))
	})
}
