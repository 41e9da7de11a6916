package table_test

import (
	"cmp"
	"context"
	"crypto/rand"
	"database/sql"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/views"
)

// watch is the actor of an order. Its workflow runs while the order is open, and makes a step for each word that it is told.
type watch struct {
	Log   []string `json:"log"`
	Words []string `json:"words"`
}

type watches struct {
	*workshop
	typ      *actors.Type[watch]
	follow   *actors.WorkflowType[watch, actors.None, actors.None]
	edit     *actors.CommitActionType[watch, string, string]
	say      *actors.CommandType[watch, string]
	rename   *actors.CommandType[watch, string]
	remind   *actors.BareType[watch]
	slowUndo atomic.Bool // a compensation waits for the word "undone"
}

// watchBuild is a build of the program. Its zero value has the usual workflow.
type watchBuild struct {
	workflow  string
	flow      func(*watches, *watch, *actors.Run[watch]) error
	condition func(workOrder) bool
	isIdle    bool
}

func withWatches(t *testing.T, test func(*testing.T, *watches)) { watchBuild{}.run(t, test) }

func (b watchBuild) run(t *testing.T, test func(*testing.T, *watches)) {
	withShop(t, func(t *testing.T, s shop) {
		createWorkshop(s)
		w := b.serve(t, s)
		w.waitForFirstCheck()
		test(t, w)
	})
}

// serve starts a process on a database that has the tables of the workshop.
func (b watchBuild) serve(t *testing.T, s shop) *watches {
	w := &watches{workshop: &workshop{site: site{shop: defineShop(s.database, nil)}, roleLookups: new(atomic.Int64)}}
	w.site = w.serve(t, func(p *program) {
		p.isIdle = b.isIdle
		w.define(p, nil)
		w.defineActor(p, b)
	})
	return w
}

func (w *watches) defineActor(p *program, b watchBuild) {
	one := table.NewOne("watched_order", w.orders)
	w.typ = table.NewActor("watch", one, func() watch { return watch{Log: []string{}, Words: []string{}} })
	w.edit = table.NewUpdate(w.typ, "edit", w.editOrder)
	w.say = actors.Command(w.typ, "say", func(s *watch, _ *actors.Turn[watch], word string) error {
		s.Words = append(s.Words, word)
		return nil
	})
	w.rename = actors.Command(w.typ, "rename", func(s *watch, t *actors.Turn[watch], subject string) error {
		s.Log = append(s.Log, "renamed")
		w.edit.Stage(t, subject)
		return nil
	})
	w.remind = actors.Bare(w.typ, "remind")
	w.remind.Handle(func(_ *watch, t *actors.Turn[watch]) error {
		w.remind.Schedule(t, actors.In(time.Hour))
		return nil
	})
	w.follow = actors.Workflow[actors.None, actors.None](w.typ, cmp.Or(b.workflow, "follow"))
	w.follow.Handle(func(s *watch, run *actors.Run[watch], none actors.None) (actors.None, error) {
		if b.flow == nil {
			return w.followOrder(s, run, none)
		}
		return none, b.flow(w, s, run)
	})
	if b.condition == nil {
		b.condition = func(o workOrder) bool { return o.Status == "open" }
	}
	table.RunWhile(w.follow, b.condition)

	words := actors.Shared(w.typ, "words", func(s watch) string { return strings.Join(s.Words, " ") })
	show := views.Component1("log", actors.Observable(w.typ, "log", func(s watch) []string { return s.Log }), func(log []string) templ.Component { return jsonOf(log) })
	p.rules = append(p.rules, one.Readers(p.ask), table.Senders(w.rename, p.ask))
	p.routes = append(p.routes, func(s site, router table.Router) {
		router.Handle("GET /watch/{id}", s.live.Page(func(r *http.Request) (templ.Component, error) {
			return nest(frame("watch"), nest(views.Object(w.typ.Ref(r.PathValue("id"))), templ.Join(show, templ.Raw("<p>"), views.Value(words), templ.Raw("</p>")))), nil
		}))
	})
}

func (w *watches) followOrder(s *watch, run *actors.Run[watch], none actors.None) (actors.None, error) {
	s.Log, s.Words = append(s.Log, "started"), []string{}
	run.OnFailure(func(error) error {
		if w.slowUndo.Load() {
			_ = run.Await("undone", func() bool { return len(s.Words) > 0 }) // a compensation cannot be cancelled
		}
		found, err := w.edit.Call(run, "look")
		s.Log = append(s.Log, "undone "+found)
		return err
	})
	for {
		if err := run.Await("word", func() bool { return len(s.Words) > 0 }); err != nil {
			return none, err
		}
		word := s.Words[0]
		if s.Words = s.Words[1:]; word == "end" {
			s.Log = append(s.Log, "ended")
			return none, nil
		}
		result, err := w.edit.Call(run, word)
		if rejected, ok := errors.AsType[*actors.Rejected](err); ok {
			result, err = rejected.Code, nil
		}
		if err != nil {
			return none, err
		}
		s.Log = append(s.Log, result)
	}
}

func (w *watches) editOrder(ctx context.Context, tx *sql.Tx, o orderWrite, word string) (string, error) {
	switch word {
	case "look":
		return o.Before.Subject, nil
	case "open", "on_hold":
		o.After.Status = word
	case "refuse":
		_, err := w.calls.AllIn(o.Scope).Insert(ctx, tx, call{Remark: "Lost"})
		return "", errors.Join(err, actors.Reject("refused", "No."))
	default:
		o.After.Subject = word
		o.After.Price++
	}
	return word, nil
}

func (w *watches) as(user string) context.Context {
	return context.WithValue(w.t.Context(), userKey{}, user)
}

func (w *watches) setStatus(id, status string) {
	w.t.Helper()
	must(w.t, updateAs(w.workshop, "ada", w.orders, id, func(o *workOrder) { o.Status = status }))
}

// tell returns after the actor has handled the words, and all that was in its mailbox before.
func (w *watches) tell(id string, words ...string) {
	w.t.Helper()
	ctx, cancel := context.WithTimeout(actors.AsServer(w.t.Context()), time.Minute)
	defer cancel()
	for _, word := range words {
		must(w.t, w.say.Ask(ctx, w.rt, w.typ.Ref(id), word))
	}
}

// wantLog waits until the actor is idle and has a log.
func (w *watches) wantLog(id, log string) {
	w.t.Helper()
	var got string
	defer func() { want(w.t, "log of "+id, got, log) }()
	waitUntil(w.t, "the log is "+log, func() bool {
		isIdle := w.actor(id).Pending == 0
		s, err := w.typ.Ref(id).Snapshot(actors.AsServer(w.t.Context()), w.rt)
		must(w.t, err)
		got = strings.Join(s.Log, ", ")
		return isIdle && got == log || !strings.HasPrefix(log, got)
	})
}

func (w *watches) actor(id string) runtime.Actor {
	w.t.Helper()
	found, err := w.rt.Admin().Unchecked().StatesFor(actors.AsServer(w.t.Context()), "watch", []string{id})
	must(w.t, err)
	return found[id].Actor
}

// check runs the job that compares actors and rows. On a slow machine, it leaves a part of the work to the runtime.
func (w *watches) check() {
	w.t.Helper()
	must(w.t, w.attemptCheck(rand.Text(), 1)) // the job's id is the idempotency key of that part
}

func (w *watches) attemptCheck(jobID string, attempt int) error {
	jobs := w.engine.Jobs()
	i := slices.IndexFunc(jobs, func(job actors.JobExecutor) bool { return job.Definition().Job.Name == "check_row_actors" })
	return errorOf(jobs[i].Effect().Perform(w.t.Context(), actors.EffectAttempt{ID: jobID, Attempt: attempt, Arguments: []byte(`{"type": "watch"}`)}))
}

// waitForFirstCheck waits for the end of the job that the first process of a database enqueues at its start.
func (w *watches) waitForFirstCheck() {
	w.t.Helper()
	waitUntil(w.t, "the first check has ended", func() bool {
		return w.count(`lockstep_messages WHERE operation = 'replace' AND status = 'completed'
			AND NOT EXISTS (SELECT 1 FROM lockstep_effects WHERE name = 'check_row_actors')`) > 0
	})
}

func (w *watches) authors(id string) string {
	w.t.Helper()
	found, err := table.ReadAll[struct {
		User string `db:"who"`
	}](w.t.Context(), w.DB, `SELECT coalesce(user_id, '') AS who FROM row_history WHERE row_id = $1 ORDER BY number`, id)
	must(w.t, err)
	return fmt.Sprint(found)
}

func TestRunFollowsItsRowThroughEachWayToWrite(t *testing.T) {
	withWatches(t, func(t *testing.T, w *watches) {
		id, err := insertAs(w.workshop, "ada", w.orders, workOrder{Subject: "Door", Status: "open"})
		must(t, err)
		w.wantLog(id, "started")
		must(t, updateAs(w.workshop, "ada", w.orders, id, func(o *workOrder) { o.Subject = "Gate" }))
		w.setStatus(id, "on_hold")
		w.wantLog(id, "started, undone Gate")
		must(t, errorOf(w.setOrders("ada", "status = 'open'", id)))
		w.wantLog(id, "started, undone Gate, started")
		must(t, errorOf(deleteAs(w.workshop, "ada", w.orders, id)))
		w.wantLog(id, "started, undone Gate, started, undone ")
		must(t, errorOf(restoreAs(w.workshop, "ada", w.orders, id)))
		w.wantLog(id, "started, undone Gate, started, undone , started")
	})
}

func TestEndedRunStartsAgainOnlyAfterItsRowHasLeftTheCondition(t *testing.T) {
	withWatches(t, func(t *testing.T, w *watches) {
		w.setStatus("roof", "open")
		w.tell("roof", "end")
		must(t, updateAs(w.workshop, "ada", w.orders, "roof", func(o *workOrder) { o.Subject = "Tiles" }))
		w.check()
		_, err := w.follow.Ask(actors.AsServer(t.Context()), w.rt, w.typ.Ref("roof"), actors.None{})
		wantPart(t, "a start by hand", err, "Only its row starts this workflow")
		w.wantLog("roof", "started, ended")

		w.setStatus("roof", "on_hold")
		w.setStatus("roof", "open")
		w.wantLog("roof", "started, ended, started")
	})
}

func TestRolledBackWriteStartsNoRun(t *testing.T) {
	withWatches(t, func(t *testing.T, w *watches) {
		err := write(w.workshop, "ada", w.orders, func(ctx context.Context, tx *sql.Tx, rows table.Rows[workOrder]) error {
			return errors.Join(errorOf(rows.Set(ctx, tx, []string{"roof"}, "status = 'open'")), actors.Reject("no", "No."))
		})
		wantPart(t, "error", err, "No.")
		must(t, errorOf(deleteAs(w.workshop, "ada", w.orders, "boiler")))
		want(t, "actors", w.actor("roof").ID+w.actor("boiler").ID, "")
	})
}

func TestStartWaitsForTheCompensationOfTheEarlierRun(t *testing.T) {
	for last, log := range map[string]string{"open": "started, undone Roof, started", "on_hold": "started, undone Roof"} {
		t.Run(last, func(t *testing.T) {
			withWatches(t, func(t *testing.T, w *watches) {
				w.slowUndo.Store(true)
				for _, status := range []string{"open", "on_hold", "open", "on_hold", last} {
					w.setStatus("roof", status)
				}
				w.wantLog("roof", "started")
				w.tell("roof", "undone")
				waitUntil(t, "no start waits", func() bool { return !w.actor("roof").Reminders })
				w.wantLog("roof", log)
			})
		})
	}
}

func TestStepChangesItsRowOnceWithHooksAndHistory(t *testing.T) {
	withWatches(t, func(t *testing.T, w *watches) {
		w.orders.OnWrite(func(ctx context.Context, _ *sql.Tx, o orderWrite) error {
			if o.After.Subject != "Tiles" || o.Before.Subject == "Tiles" {
				return nil
			}
			return errorOf(w.say.Tell(ctx, o.Client, w.typ.Ref("boiler"), "by:"+o.User))
		})
		w.setStatus("roof", "open")
		w.tell("roof", "Tiles", "refuse", "end")
		w.wantLog("roof", "started, Tiles, refused, ended")
		want(t, "row", w.text(`SELECT subject || price FROM orders WHERE id = 'roof'`), "Tiles1")
		want(t, "rows of the refused step", w.count("calls"), 0)
		want(t, "authors", w.authors("roof"), "[{ada} {}]")
		waitUntil(t, "the hook's message has arrived", func() bool {
			s, err := w.typ.Ref("boiler").Snapshot(actors.AsServer(t.Context()), w.rt)
			return err == nil && fmt.Sprint(s.Words) == "[by:]"
		})
	})
}

func TestRunIsNotCancelledOrRestartedByItsOwnSteps(t *testing.T) {
	withWatches(t, func(t *testing.T, w *watches) {
		w.setStatus("roof", "open")
		w.tell("roof", "on_hold", "Tiles")
		w.wantLog("roof", "started, on_hold, Tiles")
		w.check()
		w.tell("roof", "refuse", "open", "Slate")
		w.wantLog("roof", "started, on_hold, Tiles, refused, open, Slate")
		w.setStatus("roof", "on_hold")
		w.wantLog("roof", "started, on_hold, Tiles, refused, open, Slate, undone Slate")
	})
}

func TestAnotherProcessContinuesARunThatHasLeftItsCondition(t *testing.T) {
	withShop(t, func(t *testing.T, s shop) {
		createWorkshop(s)
		t.Run("first process", func(t *testing.T) {
			w := watchBuild{}.serve(t, s)
			w.setStatus("roof", "open")
			w.tell("roof", "on_hold")
			w.wantLog("roof", "started, on_hold")
		})
		w := watchBuild{}.serve(t, s)
		w.check()
		w.tell("roof", "Tiles", "end")
		w.wantLog("roof", "started, on_hold, Tiles, ended")
	})
}

func TestStepDoesNotChangeARowThatOtherSQLHasTakenOutOfTheCondition(t *testing.T) {
	withWatches(t, func(t *testing.T, w *watches) {
		w.setStatus("roof", "open")
		w.wantLog("roof", "started")
		w.exec(`UPDATE orders SET status = 'on_hold'`)
		w.tell("roof", "Tiles")
		w.wantLog("roof", "started, undone Roof")
	})
}

func TestJobGivesOlderRowsTheirRunsAndCancelsThoseOfOtherSQL(t *testing.T) {
	withShop(t, func(t *testing.T, s shop) {
		createWorkshop(s)
		s.insertNumbered(1100, `INSERT INTO orders (id, team_id, created, subject, status)
			SELECT 'old' || n, 'beta', n, 'Old', CASE WHEN n % 10 = 0 THEN 'open' ELSE '' END FROM numbers`)
		w := watchBuild{}.serve(t, s)
		w.waitForCount("lockstep_runs", 110)
		w.check()
		w.exec(`UPDATE orders SET status = '' WHERE id = 'old990'`)
		w.check()
		w.wantLog("old990", "started, undone Old")
		w.wantLog("old1100", "started")
		want(t, "actors", w.count("lockstep_instances WHERE actor_type = 'watch'"), 110)
	})
}

func TestHandlerChangesItsRowForTheVisitor(t *testing.T) {
	withWatches(t, func(t *testing.T, w *watches) {
		w.orders.OnWrite(func(ctx context.Context, _ *sql.Tx, o orderWrite) error {
			if o.After.Subject == "Gold" {
				return w.scope.Roles.Allow(ctx, o.Scope, "boss")
			}
			return nil
		})
		boiler := w.typ.Ref("boiler")
		must(t, w.rename.Ask(w.as("ben"), w.rt, boiler, "Pump"))
		wantPart(t, "a technician's gold", w.rename.Ask(w.as("ben"), w.rt, boiler, "Gold"), "forbidden")
		must(t, w.rename.Ask(w.as("ada"), w.rt, boiler, "Gold"))
		must(t, w.rename.Ask(actors.AsServer(w.as("ada")), w.rt, boiler, "Valve"))
		want(t, "authors", w.authors("boiler"), "[{ben} {ada} {}]")
		w.wantLog("boiler", "renamed, renamed, renamed")

		must(t, errorOf(deleteAs(w.workshop, "ada", w.orders, "boiler")))
		wantPart(t, "the server's message", w.rename.Ask(actors.AsServer(t.Context()), w.rt, boiler, "Ghost"), "This record was deleted.")
	})
}

func TestHookAndHandlerThatLeadToEachOtherEndAsADeadLetter(t *testing.T) {
	withWatches(t, func(t *testing.T, w *watches) {
		w.orders.OnWrite(func(ctx context.Context, _ *sql.Tx, o orderWrite) error {
			return errorOf(w.rename.Tell(ctx, o.Client, w.typ.Ref(o.After.ID), "Again"))
		})
		w.setStatus("roof", "on_hold")
		w.waitForCount("lockstep_dead_letters WHERE error_text LIKE '%only if Before and After differ%'", 1)
		want(t, "changes", w.text(`SELECT price FROM orders WHERE id = 'roof'`), "99")
	})
}

func TestOnlyThoseWhoSeeARowReachItsActor(t *testing.T) {
	withWatches(t, func(t *testing.T, w *watches) {
		reach := func(user, id string) string {
			_, readErr := w.typ.Ref(id).Snapshot(w.as(user), w.rt)
			sendErr := w.rename.Ask(w.as(user), w.rt, w.typ.Ref(id), "By "+user)
			return fmt.Sprint(!errors.Is(readErr, actors.ErrUnauthorized), !errors.Is(sendErr, actors.ErrUnauthorized))
		}
		want(t, "the boss", reach("ada", "roof"), "true true")
		want(t, "its technician", reach("dee", "roof"), "true true")
		want(t, "another technician", reach("ben", "roof"), "false false")
		want(t, "another team", reach("cy", "roof"), "false false")
		want(t, "a visitor", reach("", "roof"), "false false")
		want(t, "no row", reach("ada", "none"), "false false")
		want(t, "a message without a rule", errors.Is(w.remind.Ask(w.as("ada"), w.rt, w.typ.Ref("roof")), actors.ErrUnauthorized), true)

		err := write(w.workshop, "ada", w.orders, func(ctx context.Context, tx *sql.Tx, rows table.Rows[workOrder]) error {
			id, err := rows.Insert(ctx, tx, workOrder{Subject: "New"})
			return errors.Join(err, errorOf(w.rename.Tell(ctx, w.rt, w.typ.Ref(id), "Newer")))
		})
		must(t, err)
		w.waitForCount("orders WHERE subject = 'Newer'", 1)
	})
}

func TestOpenPageOfAnActorGetsNothingAfterItsRowIsHidden(t *testing.T) {
	withWatches(t, func(t *testing.T, w *watches) {
		his, hers := w.ben.Get("/watch/boiler"), w.ada.Get("/watch/boiler")
		for n := range 5 {
			w.tell("boiler", "word")
			his.WaitText("main p", strings.TrimSpace(strings.Repeat("word ", n+1)))
		}
		must(t, w.rename.Ask(w.as("ada"), w.rt, w.typ.Ref("boiler"), "Pump"))
		waitForJSON(his, "renamed")

		must(t, updateAs(w.workshop, "ada", w.orders, "boiler", func(o *workOrder) { o.AssigneeID = "dee" }))
		w.tell("boiler", "se-cret")
		hers.Wait(`main p:contains("se-cret")`)
		his.Wait("main [data-ls-status=denied]")
		want(t, "he has received the word", strings.Contains(w.ben.Received(), "se-cret"), false)
	})
}

func TestActorStaysWhileItsRowCanBeRestored(t *testing.T) {
	withWatches(t, func(t *testing.T, w *watches) {
		must(t, w.remind.Ask(actors.AsServer(t.Context()), w.rt, w.typ.Ref("roof")))
		must(t, errorOf(deleteAs(w.workshop, "ada", w.orders, "roof")))
		waitUntil(t, "its reminder is removed", func() bool { return !w.actor("roof").Reminders })
		w.check()
		want(t, "actor", w.actor("roof").ID, "roof")

		w.exec(`UPDATE deleted_rows SET created = 1`)
		w.sweep()
		w.waitForCount("lockstep_instances WHERE actor_type = 'watch'", 0)
	})
}

func TestActorsEndWithTheirTeamAfterTheirCompensations(t *testing.T) {
	withWatches(t, func(t *testing.T, w *watches) {
		w.slowUndo.Store(true)
		w.setStatus("roof", "open")
		w.wantLog("roof", "started")
		w.tell("boiler", "idle")
		w.exec(`DELETE FROM order_parts`)
		must(t, transactWithJobs(t.Context(), w.rt, func(ctx context.Context, tx *sql.Tx) error { return w.engine.Purge(ctx, tx, "teams", "acme") }))
		waitUntil(t, "the idle actor is destroyed", func() bool { return w.actor("boiler").ID == "" })
		waitUntil(t, "the job has cancelled the run twice", func() bool { return w.count(`lockstep_messages WHERE operation = '$row'`) >= 3 })
		want(t, "the actor that compensates", w.actor("roof").ID, "roof")

		w.tell("roof", "undone")
		waitUntil(t, "it is destroyed too", func() bool { return w.actor("roof").ID == "" })
	})
}

func TestNewRowWithAReusedKeyGetsAFreshActor(t *testing.T) {
	withShop(t, func(t *testing.T, s shop) {
		o := createOffice(s)
		one := table.NewOne("one_region", o.regions)
		typ := table.NewActor("region", one, func() watch { return watch{} })
		say := actors.Command(typ, "say", func(s *watch, _ *actors.Turn[watch], word string) error {
			s.Words = append(s.Words, word)
			return nil
		})
		rt, ctx := s.serve(t, func(p *program) { p.rules = append(p.rules, one.Readers(p.ask)) }).rt, actors.AsServer(t.Context())
		for _, word := range []string{"old", "new"} {
			var id string
			must(t, transactWithJobs(ctx, rt, func(ctx context.Context, tx *sql.Tx) (err error) {
				id, err = o.regions.AllIn("").Insert(ctx, tx, region{Code: "a/b", Name: word})
				return err
			}))
			must(t, say.Ask(ctx, rt, typ.Ref(id), word))
			state, err := typ.Ref(id).Snapshot(ctx, rt)
			must(t, err)
			want(t, "words", fmt.Sprint(state.Words), "["+word+"]")
			must(t, transactWithJobs(ctx, rt, func(ctx context.Context, tx *sql.Tx) error {
				return errorOf(o.regions.AllIn("").Delete(ctx, tx, []string{id}))
			}))
		}
	})
}

func TestMistakesInTheActorOfARowNameTheirFix(t *testing.T) {
	withWatches(t, func(t *testing.T, w *watches) {
		plain := actors.Workflow[actors.None, actors.None](actors.Define("plain", func() watch { return watch{} }), "flow")
		wantPanic(t, "define them with table.NewActor", func() { table.RunWhile(plain, func(workOrder) bool { return true }) })
		wantPanic(t, "its function must take those", func() { table.RunWhile(w.follow, func(photo) bool { return true }) })
		wantPanic(t, "define a second actor", func() { table.RunWhile(w.follow, func(workOrder) bool { return true }) })
		err := w.transact(func(tx *sql.Tx) error {
			return errorOf(w.orders.AllIn("acme").Set(t.Context(), tx, []string{"roof"}, "status = 'open'"))
		})
		wantPart(t, "a transaction of the application's own", err, "begin it with web.Write")
	})
}
