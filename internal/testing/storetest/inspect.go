package storetest

import (
	"fmt"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
)

// actorIDs returns the ids in a list of actors, separated by spaces.
func (w *world) actorIDs(list []store.ListedActor, err error) string {
	w.Helper()
	w.must(err)
	var ids []string
	for _, a := range list {
		want(w, "instance of "+a.ID, a.Instance, w.snapshot(a.ID).Instance)
		ids = append(ids, a.ID)
	}
	return strings.Join(ids, " ")
}

func (w *world) setPaused(actor string, paused bool) {
	w.Helper()
	_, err := w.Pause(w.ctx(), key(actor), paused)
	w.must(err)
}

func (w *world) actorStatus(actor string) store.ActorStatus {
	w.Helper()
	list, err := w.ActorStatuses(w.ctx(), []string{w.snapshot(actor).Instance, newID()})
	if err != nil || len(list) != 1 {
		w.Fatalf("status of %s: %+v, %v", actor, list, err)
	}
	return list[0]
}

var inspectTests = []test{
	{"O2/actors_are_listed_by_id_and_by_what_they_do", func(w *world) {
		w.ask("p", "a")
		w.createDeadLetter("b")
		w.createDeadLetter("b")
		_, _, err := w.Retry(w.ctx(), w.createDeadLetter("c").ID, newID(), 10)
		w.must(err)
		w.createDeadLetter("d")
		want(w, "by id", w.actorIDs(w.ActorsByID(w.ctx(), typ, "b", 2)), "b c")
		want(w, "of another type", w.actorIDs(w.ActorsByID(w.ctx(), "other", "", 2)), "")
		want(w, "at work", w.actorIDs(w.WorkingActors(w.ctx(), 10)), "a")
		want(w, "with dead letters", w.actorIDs(w.ActorsWithDeadLetters(w.ctx(), typ, "", 2)), "b d")
		want(w, "with dead letters, from c", w.actorIDs(w.ActorsWithDeadLetters(w.ctx(), typ, "c", 2)), "d")
		want(w, "b has dead letters", w.actorStatus("b").DeadLetters, true)
		want(w, "c has dead letters", w.actorStatus("c").DeadLetters, false)

		for _, id := range []string{"d", "c", "b", "d"} {
			w.setPaused(id, true)
			w.advance(time.Second)
		}
		want(w, "paused", w.actorIDs(w.PausedActors(w.ctx(), 10)), "d c b")
		want(w, "due while paused", w.actorStatus("c").DueAt, time.Time{})
		w.setPaused("c", false)
		_, err = w.Destroy(w.ctx(), key("d"))
		w.must(err)
		want(w, "paused after resume and destroy", w.actorIDs(w.PausedActors(w.ctx(), 10)), "b")
	}},
	{"O2/waiting_actors_continue_behind_equal_due_times", func(w *world) {
		w.tell("first")
		w.advance(time.Second)
		later := message("later")
		later.When = actors.In(time.Hour)
		w.flush(&store.Flush{Enqueues: []*store.Enqueue{message("é%"), message("éa"), message("Éa"), later}})
		w.advance(time.Second)
		page := store.WaitingPage{Until: w.now(), Limit: 1}
		want(w, "longest wait", w.actorIDs(w.WaitingActors(w.ctx(), page)), "first")
		seen := map[string]int{}
		for range 5 {
			list, err := w.WaitingActors(w.ctx(), page)
			w.must(err)
			for _, page.After = range list {
				seen[page.After.ID]++
			}
		}
		want(w, "page by page", fmt.Sprint(seen), "map[first:1 Éa:1 é%:1 éa:1]")
		want(w, "by prefix", w.actorIDs(w.WaitingActors(w.ctx(), store.WaitingPage{Type: typ, Prefix: "é%", Until: w.now(), Limit: 2})), "é%")
		want(w, "of another type", w.actorIDs(w.WaitingActors(w.ctx(), store.WaitingPage{Type: "other", Until: w.now(), Limit: 2})), "")
		for limit, expected := range map[int]string{10: "[{cart 4}]", 3: "[{cart 3}]"} {
			counts, err := w.WaitingByType(w.ctx(), w.now(), limit)
			w.must(err)
			want(w, "by type", fmt.Sprint(counts), expected)
		}
	}},
	{"O2/status_and_outboxes_of_an_actor_are_reported", func(w *world) {
		w.register(w, "p")
		first := w.ask("p", "a")
		c := full(&first.Turn)
		c.Reminders = append(c.Reminders, store.Reminder{Operation: "soon", When: actors.In(time.Minute)})
		w.commit(c)
		second := w.ask("p", "a")
		s := w.actorStatus("a")
		want(w, "at work", fmt.Sprintln(s.ID, s.Revision, s.Pending, s.Owner, s.Host, s.Operation, s.Effect, s.Reminder), "a 1 1 p host add charge soon\n")
		w.fail(failing(&second.Turn))
		s = w.actorStatus("a")
		want(w, "after a failure", fmt.Sprintln(s.Message == second.ID, s.Owner == "", s.Attempts, s.ErrorKind), "true true 1 *errors.errorString\n")
		want(w, "next attempt", s.DueAt, w.stored(second.ID).AvailableAt)
		text, err := w.MessageError(w.ctx(), second.ID)
		w.must(err)
		want(w, "error text", text, "no")

		w.claimEffects("p", 1)
		effects, err := w.ActorEffects(w.ctx(), s.Instance, 10)
		w.must(err)
		sends, err := w.ActorSends(w.ctx(), s.Instance, 10)
		if err != nil || len(effects) != 1 || len(sends) != 1 {
			w.Fatalf("outboxes: %+v, %+v, %v", effects, sends, err)
		}
		effects[0].DueAt = time.Time{}
		want(w, "effect", effects[0], store.ActorEffect{ID: c.Effects[0].ID, Message: first.ID, Name: "charge", Queue: "charge", Attempts: 1, Claimed: true})
		want(w, "send", sends[0], store.ActorSend{ID: c.Sends[0].ID, Message: first.ID, To: key("target"), Operation: "hold"})
	}},
	{"O2/timeline_goes_backwards_from_any_message", func(w *world) {
		w.done(&w.ask("p", "a").Turn)
		dead := w.createDeadLetter("a")
		other := w.tell("b").Message.ID
		w.tell("a")
		timeline := func(from string, limit int) string {
			list, err := w.Timeline(w.ctx(), dead.Instance, from, limit)
			w.must(err)
			var got []any
			for _, m := range list {
				got = append(got, m.Sequence, m.Status)
			}
			return fmt.Sprint(got)
		}
		want(w, "all", timeline("", store.MaxTimeline), "[3 live 2 dead 1 completed]")
		want(w, "the newest", timeline("", 2), "[3 live 2 dead]")
		want(w, "from a message", timeline(dead.ID, 5), "[2 dead 1 completed]")
		want(w, "from a message of another actor", timeline(other, 5), "[]")
	}},
	{"F12/a_blocked_run_is_found_and_retried", func(w *world) {
		for actor, operation := range map[string]string{"blocked": "$done", "handler": "add"} {
			w.continueRun(actor, store.RunChange{Started: true})
			e := message(actor)
			e.Message.Operation, e.Claim = operation, claim("p")
			f := failing(&w.enqueue(e).Claimed.Turn)
			f.Backoff = time.Hour
			w.fail(f)
		}
		want(w, "blocked", w.actorIDs(w.WaitingActors(w.ctx(), store.WaitingPage{Blocked: true, Until: w.now().Add(2 * time.Hour), Limit: 5})), "blocked")
		for actor, expected := range map[string]store.Outcome{"blocked": store.Done, "handler": store.Missing, "missing": store.Missing} {
			o, err := w.RetryRun(w.ctx(), key(actor))
			w.must(err)
			want(w, "retry of "+actor, o, expected)
		}
		w.advance(time.Second)
		again := w.take("p")
		want(w, "next attempt", fmt.Sprintln(again.ActorID, again.Attempts), "blocked 2\n")
	}},
}
