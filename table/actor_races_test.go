package table_test

import (
	"context"
	"database/sql"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/table"
)

// whilePaused lets messages gather in a mailbox, as they do when the workers are busy.
func (w *watches) whilePaused(id string, work func()) {
	w.t.Helper()
	admin, actor := w.rt.Admin().Unchecked(), actors.Address{Type: "watch", ID: id}
	must(w.t, errorOf(admin.Pause(actors.AsServer(w.t.Context()), actor)))
	work()
	must(w.t, errorOf(admin.Resume(actors.AsServer(w.t.Context()), actor)))
}

func TestParallelStepsDoNotCancelTheirOwnRun(t *testing.T) {
	watchBuild{flow: func(w *watches, s *watch, run *actors.Run[watch]) error {
		run.OnFailure(func(error) error {
			s.Log = append(s.Log, "undone")
			return nil
		})
		done, err := actors.Parallel(run, 2, []string{"on_hold", "Tiles"}, w.edit.Call)
		s.Log = append(s.Log, done...)
		return err
	}}.run(t, func(t *testing.T, w *watches) {
		w.setStatus("roof", "open")
		w.wantLog("roof", "on_hold, Tiles")
	})
}

func TestWaitingStartIsWithdrawnAlsoIfTheEarlierRunHadLeftTheCondition(t *testing.T) {
	withWatches(t, func(t *testing.T, w *watches) {
		w.slowUndo.Store(true)
		w.setStatus("roof", "open")
		w.tell("roof", "on_hold")
		w.wantLog("roof", "started, on_hold")
		w.setStatus("roof", "open")
		w.setStatus("roof", "on_hold")
		w.tell("roof", "undone")
		waitUntil(t, "no start waits", func() bool { return !w.actor("roof").Reminders })
		w.wantLog("roof", "started, on_hold, undone Roof")
	})
}

func TestStepOfTheEarlierRunDoesNotChangeAReopenedRow(t *testing.T) {
	withWatches(t, func(t *testing.T, w *watches) {
		w.setStatus("roof", "open")
		w.wantLog("roof", "started")
		w.whilePaused("roof", func() {
			must(t, errorOf(w.say.Tell(actors.AsServer(t.Context()), w.rt, w.typ.Ref("roof"), "on_hold"))) // stands for a timer that is due
			w.setStatus("roof", "on_hold")
			w.setStatus("roof", "open")
		})
		w.wantLog("roof", "started, undone Roof, started")
		want(t, "status", w.text(`SELECT status FROM orders WHERE id = 'roof'`), "open")
	})
}

func TestRowThatThePreviousBuildHasReopenedGetsARun(t *testing.T) {
	withWatches(t, func(t *testing.T, w *watches) {
		w.setStatus("roof", "open")
		w.setStatus("roof", "on_hold")
		w.wantLog("roof", "started, undone Roof")
		w.exec(`UPDATE orders SET status = 'open' WHERE id = 'roof'`) // a build without RunWhile sends no notice
		w.check()
		w.wantLog("roof", "started, undone Roof, started")
	})
}

func TestStartIsNotLostWhenADeployRenamesTheWorkflow(t *testing.T) {
	withShop(t, func(t *testing.T, s shop) {
		createWorkshop(s)
		t.Run("old build", func(t *testing.T) {
			w := watchBuild{}.serve(t, s)
			w.setStatus("roof", "open")
			w.tell("roof", "end")
			w.setStatus("roof", "on_hold")
			w.wantLog("roof", "started, ended")
		})
		t.Run("its last request", func(t *testing.T) { watchBuild{isIdle: true}.serve(t, s).setStatus("roof", "open") })
		w := watchBuild{workflow: "pursue"}.serve(t, s)
		w.wantLog("roof", "started, ended, started")
	})
}

func TestConditionThatPanicsForOneRowLeavesTheOthersTheirRuns(t *testing.T) {
	withShop(t, func(t *testing.T, s shop) {
		createWorkshop(s)
		s.exec(`UPDATE orders SET status = 'open'; UPDATE orders SET number = 7 WHERE id = 'roof'`)
		w := watchBuild{condition: func(o workOrder) bool { return o.Status == "open" && *o.Number > 0 }}.serve(t, s)
		w.waitForCount("lockstep_runs", 1)
		must(t, updateAs(w.workshop, "ada", w.orders, "boiler", func(o *workOrder) { o.Number = new(int64(8)) }))
		w.wantLog("boiler", "started")
	})
}

func TestActorWhoseStartPanicsEndsWithItsTeam(t *testing.T) {
	watchBuild{flow: func(*watches, *watch, *actors.Run[watch]) error { panic("a mistake") }}.run(t, func(t *testing.T, w *watches) {
		w.setStatus("roof", "open")
		w.waitForCount("lockstep_messages WHERE operation = '$row' AND attempts > 0", 1)
		w.wantNoActorAfterPurge()
	})
}

func TestOperatorsSeeTheRefusedStepThatHasEndedARun(t *testing.T) {
	watchBuild{flow: func(w *watches, _ *watch, run *actors.Run[watch]) error {
		return errorOf(w.edit.Call(run, "refuse"))
	}}.run(t, func(t *testing.T, w *watches) {
		w.setStatus("roof", "open")
		waitUntil(t, "the overview names the run", func() bool {
			problems, err := w.rt.Admin().Problems(actors.AsServer(t.Context()))
			must(t, err)
			return slices.ContainsFunc(problems, func(p runtime.Problem) bool {
				return p.Kind == runtime.ProblemDroppedMessages && p.ActorID+" "+p.Name+" "+p.ErrorKind == "roof follow refused"
			})
		})
	})
}

func (w *watches) wantNoActorAfterPurge() {
	w.t.Helper()
	w.exec(`DELETE FROM order_parts`)
	must(w.t, w.purge("acme"))
	waitUntil(w.t, "the team has no actor", func() bool {
		w.check()
		return w.count("lockstep_instances WHERE actor_type = 'watch'")+w.count("row_runs") == 0
	})
}

// The job has read the actors, and waits to read their rows. Only PostgreSQL can stop it there.
func TestRunThatStartsWhileTheJobLooksAtItGetsItsCompensation(t *testing.T) {
	onPostgres(t, func(t *testing.T, d database) {
		s := createShop(d)
		createWorkshop(s)
		w := watchBuild{}.serve(t, s)
		w.waitForFirstCheck() // waitForBlocked would take it for the job below
		w.slowUndo.Store(true)
		w.tell("roof", "hello")
		admin, ctx, roof := w.rt.Admin().Unchecked(), actors.AsServer(t.Context()), actors.Address{Type: "watch", ID: "roof"}
		must(t, errorOf(admin.Pause(ctx, roof)))
		w.setStatus("roof", "open")

		checked := make(chan error, 1)
		must(t, w.transact(func(tx *sql.Tx) error {
			must(t, errorOf(tx.ExecContext(ctx, `LOCK TABLE deleted_rows; DELETE FROM order_parts; DELETE FROM orders WHERE id = 'roof'`)))
			go func() { checked <- w.attemptCheck("blocked", 1) }()
			w.waitForBlocked(tx, checked)
			must(t, errorOf(admin.Resume(ctx, roof)))
			w.wantLog("roof", "started")
			return nil
		}))
		must(t, <-checked)
		want(t, "the actor that compensates", w.actor("roof").ID, "roof")

		w.tell("roof", "undone")
		w.wantNoActorAfterPurge()
	})
}

func TestPausedActorEndsWithItsTeam(t *testing.T) {
	withWatches(t, func(t *testing.T, w *watches) {
		w.tell("roof", "dee@example.com")
		must(t, errorOf(w.rt.Admin().Unchecked().Pause(actors.AsServer(t.Context()), actors.Address{Type: "watch", ID: "roof"})))
		must(t, errorOf(deleteAs(w.workshop, "ada", w.orders, "roof")))
		w.wantNoActorAfterPurge()
	})
}

func TestRowWithALongKeyStopsNeitherTheJobNorItsDeletion(t *testing.T) {
	withOffice(t, func(t *testing.T, o office) {
		if o.isPostgres {
			o.exec(`ALTER TABLE "Sales Region" ALTER "Code" TYPE text`)
		}
		key := strings.Repeat("東", 22)
		o.exec(`INSERT INTO "Sales Region" ("Code", "Name") VALUES ($1, 'Open East'), ('w', 'Open West')`, key)
		one := table.NewOne("one_region", o.regions)
		follow := actors.Workflow[actors.None, actors.None](table.NewActor("region", one, func() watch { return watch{} }), "follow")
		follow.Handle(func(_ *watch, _ *actors.Run[watch], none actors.None) (actors.None, error) { return none, nil })
		table.RunWhile(follow, func(r region) bool { return strings.HasPrefix(r.Name, "Open") })
		w := o.serve(t, func(p *program) { p.rules = append(p.rules, one.Readers(p.ask)) })
		w.waitForCount("lockstep_runs", 1)
		err := w.write(t.Context(), func(ctx context.Context, tx *sql.Tx) error {
			return errorOf(o.regions.AllIn("").Delete(ctx, tx, []string{strings.Repeat("~E6~9D~B1", 22)}))
		})
		must(t, err)
		wantPart(t, "log", logged.String(), "a row has no actor, because its id is too long for one")
	})
}

func TestActorWithADelayedSendEndsWithItsTeam(t *testing.T) {
	watchBuild{flow: func(w *watches, _ *watch, run *actors.Run[watch]) error {
		w.say.Send(run.Turn, w.typ.Ref("boiler"), "later", actors.Available(actors.In(30*24*time.Hour)))
		return nil
	}}.run(t, func(t *testing.T, w *watches) {
		w.setStatus("roof", "open")
		w.waitForCount("lockstep_runs", 1)
		w.wantNoActorAfterPurge()
	})
}

func TestImportAndItsUndoStartAndCancelRuns(t *testing.T) {
	watchBuild{condition: func(o workOrder) bool { return strings.HasPrefix(o.Subject, "Open") }}.run(t, func(t *testing.T, w *watches) {
		page := confirmCSV(uploadCSV(w.ada, acme+"/orders", "Subject,Assignee\nOpen 1,\nOpen 2,Unknown\nClosed,\nOpen 3,"))
		w.waitForCount("lockstep_runs WHERE status = 'running'", 2)
		undoCSV(page)
		w.waitForCount("lockstep_runs WHERE status = 'cancelled'", 2)
		want(t, "actors", w.count("lockstep_instances WHERE actor_type = 'watch'"), 2)
	})
}

func TestHookThatWritesItsOwnRowStartsOneRun(t *testing.T) {
	withWatches(t, func(t *testing.T, w *watches) {
		w.orders.OnWrite(func(ctx context.Context, tx *sql.Tx, o orderWrite) error {
			if o.After.Subject != "Urgent" || o.Before.Subject == "Urgent" {
				return nil
			}
			return errors.Join(o.Store(), errorOf(w.orders.AllIn(o.Scope).Set(ctx, tx, []string{o.After.ID}, "status = 'open'")))
		})
		must(t, updateAs(w.workshop, "ada", w.orders, "roof", func(o *workOrder) { o.Subject = "Urgent" }))
		w.wantLog("roof", "started")
	})
}
