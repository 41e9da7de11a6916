package storetest

import (
	"encoding/json"
	"fmt"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
)

// inRun is a commit of a claimed turn that continues the run of its actor.
func inRun(t *store.Turn, r store.RunChange) *store.Commit {
	c := finishing(t)
	r.Workflow, r.Entry = "checkout", entry(t.Sequence)
	if r.Started {
		r.ID = t.ID
	}
	c.Run = &r
	return c
}

// entry is what the turn with a sequence adds to the history.
func entry(sequence int64) json.RawMessage { return fmt.Appendf(nil, `{"turn":%d}`, sequence) }

// continueRun commits a turn that continues the actor's run, and returns its claim.
func (w *world) continueRun(actor string, r store.RunChange) *store.ClaimedActor {
	w.Helper()
	a := w.ask("p", actor)
	want(w, "turn of a run", w.commit(inRun(&a.Turn, r)).Outcome, store.Done)
	return a
}

// sameHistory compares the history that ends with a message with the sequences of the turns that it should have.
func (w *world) sameHistory(what, last string, sequences ...int64) {
	w.Helper()
	turns, err := w.History(w.ctx(), last)
	w.must(err)
	got := []int64{}
	for _, t := range turns {
		got = append(got, t.Sequence)
		want(w, what+": entry", string(t.Entry), string(entry(t.Sequence)))
	}
	want(w, what, fmt.Sprint(got), fmt.Sprint(sequences))
}

// latestRun reads the run of an actor that must have one.
func (w *world) latestRun(actor string) store.Run {
	w.Helper()
	run, o, err := w.LatestRun(w.ctx(), key(actor))
	w.must(err)
	if o != store.Done {
		w.Fatalf("run of %s: %s", actor, o)
	}
	return run
}

func (w *world) noRun(what, actor string) {
	w.Helper()
	_, o, err := w.LatestRun(w.ctx(), key(actor))
	w.must(err)
	want(w, what, o, store.Missing)
}

// call delivers a message from one actor to another, for whose end a run of the first one waits.
func (w *world) call(source, target string) store.Send {
	w.Helper()
	a := w.ask("p", source)
	c := finishing(&a.Turn)
	c.Sends = []store.Send{{ID: newID(), To: key(target), Message: store.Message{
		Operation: "hold", MaxAttempts: 2, Caller: fmt.Appendf(nil, `{"type":%q,"id":%q,"step":"s1","done":"$done"}`, typ, source),
	}}}
	want(w, "call", w.commit(c).Outcome, store.Done)
	want(w, "delivered", len(w.deliver(10, 100)), 1)
	return c.Sends[0]
}

// answered delivers the next message that reports the end of a call to actor a, and compares its code.
func (w *world) answered(code string) {
	w.Helper()
	w.deliver(1, 100)
	a := w.take("p")
	want(w, "answer", a.ActorID+" "+a.Operation+" "+string(a.Arguments), fmt.Sprintf(`a $failed {"effect_id":"s1","code":%q}`, code))
	w.done(&a.Turn)
}

// stepEnd is the end of an effect of a run. Its message has the operation and the arguments.
func stepEnd(e store.Effect, operation, arguments string) *store.EffectOutcome {
	m := store.Message{ID: newID(), Operation: operation, Arguments: json.RawMessage(arguments), MaxAttempts: 5}
	return &store.EffectOutcome{ID: e.ID, Instance: e.Instance, Owner: "p", Attempt: e.Attempt, Success: true, Message: &store.Enqueue{Message: m}}
}

// drainMailbox completes a claimed turn and the messages behind it. It returns their operations and arguments, a line for each.
func (w *world) drainMailbox(t *store.Turn) string {
	w.Helper()
	var lines []string
	for t != nil {
		stored := w.stored(t.ID)
		want(w, "stored message", stored.Operation+" "+string(stored.Arguments), t.Operation+" "+string(t.Arguments))
		lines = append(lines, t.Operation+" "+string(t.Arguments))
		c := finishing(t)
		c.ClaimNext = true
		t = w.commit(c).NextTurn
	}
	return strings.Join(lines, "\n")
}

var runTests = []test{
	{"F16/results_that_are_stored_together_share_a_message", func(w *world) {
		w.emit("a", 8)
		e := w.claimEffects("p", 8)
		ends := []*store.EffectOutcome{
			stepEnd(e[0], "$done", "0"), stepEnd(e[1], "$done", "1"), stepEnd(e[2], "$done", "2"), stepEnd(e[3], "$done", "3"),
			stepEnd(e[4], "$failed", "4"), stepEnd(e[5], "$done", "5"), stepEnd(e[6], "$done", "6"),
		}
		ends[0].Message.Claim = claim("p")
		ends[2].Attempt++ // it is not the current one
		ends[6].Message.Message.Meta = json.RawMessage(`"another trace"`)
		w.flush(&store.Flush{Effects: ends})
		later := stepEnd(e[7], "$done", "7")
		later.Message.Message.Meta = ends[6].Message.Message.Meta
		w.flush(&store.Flush{Effects: []*store.EffectOutcome{later}})
		want(w, "messages", w.drainMailbox(&ends[0].Message.Claimed.Turn), "$results [0,1,3]\n$failed 4\n$done 5\n$done 6\n$done 7")
	}},
	{"F16/large_results_keep_their_own_messages", func(w *world) {
		w.emit("a", 2)
		e, large := w.claimEffects("p", 2), `"`+strings.Repeat("x", 40<<10)+`"`
		w.flush(&store.Flush{Effects: []*store.EffectOutcome{stepEnd(e[0], "$done", large), stepEnd(e[1], "$done", large)}})
		want(w, "messages", strings.Count(w.drainMailbox(&w.take("p").Turn), "$done"), 2)
	}},
	{"F16/answers_that_are_delivered_together_share_a_message", func(w *world) {
		w.done(&w.ask("p", "parent").Turn)
		for n := range 3 {
			c := finishing(&w.ask("p", fmt.Sprint("child ", n)).Turn)
			c.Sends = []store.Send{{ID: newID(), To: key("parent"), Message: store.Message{Operation: "$done", Arguments: fmt.Append(nil, n), MaxAttempts: 5}}}
			w.commit(c)
		}
		want(w, "delivered", len(w.deliver(10, 100)), 3)
		want(w, "delivered again", len(w.deliver(10, 100)), 0)
		want(w, "messages", w.drainMailbox(&w.take("p").Turn), "$results [0,1,2]")
	}},
	{"F5/history_has_the_turns_of_the_run_in_their_order", func(w *world) {
		first := w.continueRun("a", store.RunChange{Started: true})
		other := w.ask("p", "a") // of another operation
		w.done(&other.Turn)
		stateless := w.ask("p", "a")
		c := inRun(&stateless.Turn, store.RunChange{})
		c.State = nil
		want(w, "turn without a new state", w.commit(c).Outcome, store.Done)
		last := w.continueRun("a", store.RunChange{})
		w.sameHistory("history", last.ID, 1, 3, 4)
		turns, err := w.History(w.ctx(), last.ID)
		w.must(err)
		want(w, "message", turns[0].MessageID, first.ID)
		want(w, "operation", turns[0].Operation, "add")
		want(w, "arguments", string(turns[0].Arguments), `{"qty":1}`)
	}},
	{"F5/a_long_history_is_complete", func(w *world) {
		const n = 1200 // a statement reads 500
		f := &store.Flush{}
		for range n {
			f.Enqueues = append(f.Enqueues, message("a"))
		}
		w.flush(f)
		next, expected := &w.take("p").Turn, make([]int64, n)
		for i := range expected {
			if next == nil {
				w.Fatalf("no turn %d", i+1)
			}
			if i%100 == 0 {
				w.renew(next.Fence, lease)
			}
			expected[i] = int64(i + 1)
			c := inRun(next, store.RunChange{Started: i == 0})
			c.ClaimNext = true
			next = w.commit(c).NextTurn
		}
		w.sameHistory("history", f.Enqueues[n-1].Message.ID, expected...)
		w.sameHistory("history of two statements", f.Enqueues[999].Message.ID, expected[:1000]...)
	}},
	{"F5/a_history_ends_with_its_run", func(w *world) {
		w.continueRun("a", store.RunChange{Started: true})
		w.continueRun("a", store.RunChange{})
		ended := w.continueRun("a", store.RunChange{Status: actors.RunCompleted})
		w.sameHistory("the first run", ended.ID, 1, 2, 3)
		second := w.continueRun("a", store.RunChange{Started: true})
		want(w, "history before the second run", second.History, "")
		last := w.continueRun("a", store.RunChange{})
		w.sameHistory("the second run", last.ID, 4, 5)
	}},
	{"F33/the_history_of_an_ended_run_can_be_read", func(w *world) {
		check := func(what string, sequences ...int64) {
			w.Helper()
			w.sameHistory(what, w.latestRun("a").History, sequences...)
		}
		w.continueRun("a", store.RunChange{Started: true})
		w.continueRun("a", store.RunChange{})
		check("unfinished run", 1, 2)
		w.continueRun("a", store.RunChange{Status: actors.RunFailed})
		other := w.ask("p", "a")
		w.done(&other.Turn)
		check("failed run", 1, 2, 3)
		w.continueRun("a", store.RunChange{Started: true})
		check("next run", 5)
		_, o, err := w.Terminate(w.ctx(), key("a"))
		w.must(err)
		want(w, "terminate", o, store.Done)
		check("terminated run", 5)
		w.continueRun("a", store.RunChange{Started: true, Status: actors.RunCompleted})
		check("run of one turn", 6)
		w.advance(time.Hour)
		w.prune(time.Minute, 100, false)
		check("forgotten run")
	}},
	{"F5/an_activation_names_the_last_turn_of_the_run", func(w *world) {
		want(w, "without a run", w.continueRun("a", store.RunChange{Started: true}).History, "")
		second := w.ask("p", "a")
		want(w, "by an enqueue", second.History, w.latestRun("a").ID)
		w.commit(inRun(&second.Turn, store.RunChange{}))
		w.tell("a")
		third := w.take("p")
		want(w, "by a scan", third.History, second.ID)
		w.commit(inRun(&third.Turn, store.RunChange{}))
		e := message("a")
		e.Claim, e.Cached = claim("p"), after(&third.Turn)
		fourth := w.enqueue(e).Claimed
		if fourth == nil {
			w.Fatal("the message was not claimed")
		}
		want(w, "the state is cached", fourth.Cached, true)
		want(w, "with a cached state", fourth.History, third.ID)
		w.commit(inRun(&fourth.Turn, store.RunChange{Status: actors.RunFailed}))
		want(w, "after the run", w.ask("p", "a").History, "")
	}},
	{"F5/another_process_continues_a_run", func(w *world) {
		other := w.second()
		by := func(s store.Store, r store.RunChange) *store.ClaimedActor {
			w.Helper()
			e := message("a")
			e.Claim = claim("p")
			w.must(s.Flush(w.ctx(), &store.Flush{Enqueues: []*store.Enqueue{e}}))
			if e.Claimed == nil {
				w.Fatalf("%s, not claimed", e.Outcome)
			}
			c := inRun(&e.Claimed.Turn, r)
			w.must(s.Flush(w.ctx(), &store.Flush{Commits: []*store.Commit{c}}))
			want(w, "commit", c.Outcome, store.Done)
			return e.Claimed
		}
		by(w, store.RunChange{Started: true})
		second := by(w, store.RunChange{})
		third := by(other, store.RunChange{})
		want(w, "the other process", third.History, second.ID)
		fourth := by(w, store.RunChange{})
		want(w, "the first process", fourth.History, third.ID)
		w.sameHistory("history", fourth.ID, 1, 2, 3, 4)
	}},
	{"F2/the_latest_run_has_its_status_and_outcome", func(w *world) {
		ends := map[string]store.RunChange{
			"running":   {},
			"completed": {Status: actors.RunCompleted, Result: json.RawMessage(`{"paid":true}`)},
			"rejected":  {Status: actors.RunFailed, Rejection: json.RawMessage(`{"code":"sold_out"}`)},
			"failed":    {Status: actors.RunFailed, ErrorKind: "*errors.errorString", ErrorText: "no answer"},
			"cancelled": {Status: actors.RunCancelled},
		}
		check := func(actor, id string, end store.RunChange) {
			w.Helper()
			run := w.latestRun(actor)
			if end.Status == "" {
				end.Status = actors.RunUnfinished
			}
			want(w, actor+": id", run.ID, id)
			want(w, actor+": instance", run.Instance, w.snapshot(actor).Instance)
			want(w, actor+": workflow", run.Workflow, "checkout")
			want(w, actor+": status", run.Status, end.Status)
			want(w, actor+": result", string(run.Result), string(end.Result))
			want(w, actor+": rejection", string(run.Rejection), string(end.Rejection))
			want(w, actor+": error", run.ErrorKind+" "+run.ErrorText, end.ErrorKind+" "+end.ErrorText)
			want(w, actor+": started", near(run.StartedAt, w.now()), true)
			if end.Status == actors.RunUnfinished {
				want(w, actor+": not ended", run.EndedAt.IsZero(), true)
			} else {
				want(w, actor+": ended", near(run.EndedAt, w.now()), true)
			}
		}
		for actor, end := range ends {
			id := w.continueRun(actor, store.RunChange{Started: true}).ID
			check(actor, id, store.RunChange{})
			w.continueRun(actor, end)
			check(actor, id, end)
		}
		w.advance(time.Hour)
		for actor, end := range ends { // another run, of one turn
			end.Started = true
			check(actor, w.continueRun(actor, end).ID, end)
		}
	}},
	{"F2/runs_of_many_actors_begin_and_end_in_one_flush", func(w *world) {
		for _, r := range []store.RunChange{{Started: true}, {Status: actors.RunCompleted, Result: json.RawMessage(`1`)}} {
			asks, f := &store.Flush{}, &store.Flush{}
			for i := range 5 {
				e := message(fmt.Sprint("a", i))
				e.Claim = claim("p")
				asks.Enqueues = append(asks.Enqueues, e)
			}
			w.flush(asks)
			for _, e := range asks.Enqueues {
				f.Commits = append(f.Commits, inRun(&e.Claimed.Turn, r))
			}
			w.flush(f)
			for i, c := range f.Commits {
				run := w.latestRun(fmt.Sprint("a", i))
				want(w, "outcome", c.Outcome, store.Done)
				want(w, "ended", run.Status == actors.RunCompleted, r.Status != "")
				want(w, "result", string(run.Result), string(r.Result))
			}
		}
	}},
	{"F2/an_actor_without_a_run_has_none", func(w *world) {
		w.noRun("missing actor", "a")
		a := w.ask("p", "a")
		w.done(&a.Turn)
		w.noRun("actor without a run", "a")
		turns, err := w.History(w.ctx(), "")
		w.must(err)
		want(w, "turns", len(turns), 0)
	}},
	{"F2/runs_are_listed_by_status_and_type", func(w *world) {
		for _, actor := range []string{"a", "b", "c"} {
			w.continueRun(actor, store.RunChange{Started: true})
			w.advance(time.Second)
		}
		last := w.continueRun("b", store.RunChange{})
		w.continueRun("ended", store.RunChange{Started: true, Status: actors.RunFailed, ErrorKind: "*errors.errorString", ErrorText: "no answer"})
		list := func(p store.RunPage, expected ...string) []store.Run {
			w.Helper()
			runs, err := w.Runs(w.ctx(), p)
			w.must(err)
			got := []string{}
			for _, r := range runs {
				got = append(got, r.Actor.ID)
			}
			want(w, fmt.Sprintf("runs of %+v", p), fmt.Sprint(got), fmt.Sprint(expected))
			return runs
		}
		counts, err := w.Count(w.ctx(), 10)
		w.must(err)
		want(w, "unfinished runs", counts.Runs, 3)
		typ := key("a").Type
		list(store.RunPage{Status: actors.RunUnfinished, Type: typ, Limit: 10}, "c", "b", "a")
		list(store.RunPage{Status: actors.RunUnfinished, Type: "other", Limit: 10})
		list(store.RunPage{Status: actors.RunCompleted, Limit: 10})
		page := store.RunPage{Status: actors.RunUnfinished, Limit: 2}
		runs := list(page, "c", "b")
		if len(runs) < 2 {
			return
		}
		b := runs[1]
		want(w, "type", b.Actor.Type, typ)
		want(w, "last message", b.History, last.ID)
		want(w, "its entry", string(b.Entry), string(entry(2)))
		want(w, "last message of the latest run", w.latestRun("b").History, last.ID)
		page.Started, page.ID = b.StartedAt, b.ID
		list(page, "a")
		if ended := list(store.RunPage{Status: actors.RunFailed, Limit: 10}, "ended"); len(ended) == 1 {
			want(w, "error", ended[0].ErrorKind+" "+ended[0].ErrorText, "*errors.errorString no answer")
			want(w, "entry of an ended run", string(ended[0].Entry), "")
		}
	}},
	{"F2/runs_that_began_together_are_on_one_page_each", func(w *world) {
		f := &store.Flush{}
		for i := range 5 {
			a := w.ask("p", fmt.Sprint("a", i))
			f.Commits = append(f.Commits, inRun(&a.Turn, store.RunChange{Started: true}))
		}
		w.flush(f)
		seen := map[string]int{}
		page := store.RunPage{Status: actors.RunUnfinished, Limit: 2}
		for range 4 {
			runs, err := w.Runs(w.ctx(), page)
			w.must(err)
			for _, r := range runs {
				seen[r.Actor.ID]++
				page.Started, page.ID = r.StartedAt, r.ID
			}
		}
		want(w, "runs", fmt.Sprint(seen), "map[a0:1 a1:1 a2:1 a3:1 a4:1]")
	}},
	{"F24/a_destroyed_actor_has_no_run", func(w *world) {
		w.continueRun("a", store.RunChange{Started: true})
		w.continueRun("b", store.RunChange{Started: true})
		w.destroy("a")
		w.noRun("destroyed actor", "a")
		want(w, "another actor", w.latestRun("b").Status, actors.RunUnfinished)
		a := w.ask("p", "a")
		want(w, "history of its successor", a.History, "")
		w.done(&a.Turn)
		w.noRun("its successor", "a")
	}},
	{"F14/a_message_keeps_its_caller", func(w *world) {
		call := w.call("a", "target")
		want(w, "caller", string(w.take("p").Caller), string(call.Message.Caller))
	}},
	{"F14/a_dead_letter_is_reported_to_its_caller", func(w *world) {
		w.call("a", "target")
		called := w.take("p")
		want(w, "failure", w.fail(&store.Failure{
			Fence: called.Fence, Message: called.ID, Sequence: called.Sequence, Final: true, ErrorKind: "bug", ErrorText: "secret",
		}).Outcome, store.Done)
		w.answered("failed")
		w.call("a", "target")
		for range w.take("p").MaxAttempts {
			w.advance(lease + time.Second)
			w.recover("q")
			w.scan("p", 1)
		}
		w.answered("failed")
	}},
	{"F14/a_full_mailbox_takes_the_end_of_a_call", func(w *world) {
		w.call("a", "target")
		w.tell("a")
		want(w, "destroyed", w.destroy("target").Existed, true)
		want(w, "delivered", len(w.deliver(10, 1)), 1)
	}},
	{"F24/a_destroyed_actor_answers_its_callers", func(w *world) {
		w.call("a", "target")
		w.take("p")
		w.call("a", "target")
		w.destroy("target")
		w.answered("$destroyed")
		w.answered("$destroyed")
		w.call("a", "run")
		started := w.take("p")
		want(w, "run begins", w.commit(inRun(&started.Turn, store.RunChange{Started: true})).Outcome, store.Done)
		w.destroy("run")
		w.answered("$destroyed")
	}},
	{"F24/a_destroyed_caller_is_not_created_again", func(w *world) {
		w.call("a", "target")
		w.destroy("a")
		w.destroy("target")
		want(w, "delivered", len(w.deliver(10, 100)), 0)
		want(w, "actor", w.snapshot("a").Instance, "")
		want(w, "due", w.due().Sends.IsZero(), true)
	}},
	{"F7/retention_keeps_the_messages_of_unfinished_runs", func(w *world) {
		before := w.ask("p", "a")
		w.done(&before.Turn)
		ids := []string{w.continueRun("a", store.RunChange{Started: true}).ID, w.continueRun("a", store.RunChange{}).ID}
		w.continueRun("ended", store.RunChange{Started: true})
		w.continueRun("ended", store.RunChange{Status: actors.RunCompleted})
		w.advance(time.Hour)
		want(w, "preview", w.prune(time.Minute, 100, true), 3)
		n, err := w.Forget(w.ctx(), ids) // the run may have begun after the preview
		w.must(err)
		want(w, "forgotten by id", n, 0)
		want(w, "forgotten", w.prune(time.Minute, 100, false), 3)
		w.gone(before.ID)
		w.sameHistory("history", ids[1], 2, 3)
		last := w.continueRun("a", store.RunChange{Status: actors.RunCancelled})
		w.advance(time.Hour)
		want(w, "forgotten after the run", w.prune(time.Minute, 100, false), 3)
		w.gone(last.ID)
	}},
	{"F7/retention_keeps_the_idempotency_keys_of_unfinished_runs", func(w *world) {
		keyed := func(actor, key string) *store.Enqueue {
			e := message(actor)
			e.Message.IdempotencyKey, e.Message.Fingerprint, e.Claim = key, "f", claim("p")
			return w.enqueue(e)
		}
		handled := func(actor, key string) string {
			a := keyed(actor, key).Claimed
			w.done(&a.Turn)
			return a.ID
		}
		before := handled("a", "before")
		w.continueRun("a", store.RunChange{Started: true})
		during, withoutKey, withoutRun := handled("a", "during"), handled("a", ""), handled("b", "during")
		w.advance(time.Hour)
		want(w, "preview", w.prune(time.Minute, 100, true), 3)
		n, err := w.Forget(w.ctx(), []string{before, during, withoutKey, withoutRun})
		w.must(err)
		want(w, "forgotten", n, 3)
		w.gone(before)
		w.gone(withoutKey)
		w.gone(withoutRun)
		want(w, "message of the repeated key", keyed("a", "during").Message.ID, during)
		w.continueRun("a", store.RunChange{Status: actors.RunCompleted})
		w.advance(time.Hour)
		want(w, "forgotten after the run", w.prune(time.Minute, 100, false), 3)
		w.gone(during)
	}},
	{"F7/a_run_that_continued_as_new_needs_only_its_last_history", func(w *world) {
		start := w.continueRun("a", store.RunChange{Started: true})
		old := w.continueRun("a", store.RunChange{})
		again := w.continueRun("a", store.RunChange{Part: true})
		last := w.continueRun("a", store.RunChange{})
		w.sameHistory("history", last.ID, 3, 4)
		w.advance(time.Hour)
		want(w, "forgotten", w.prune(time.Minute, 100, false), 1)
		w.gone(old.ID)
		want(w, "start message", w.stored(start.ID).Status, store.Completed)
		want(w, "message that continued", w.stored(again.ID).Status, store.Completed)
		want(w, "run", w.latestRun("a").ID, start.ID)
	}},
	{"F21/a_cancelled_effect_is_removed_unless_a_process_performs_it", func(w *world) {
		a, effects := w.emit("a", 3)
		claimed := w.claimEffects("p", 1)[0]
		next := w.ask("p", "a")
		c := inRun(&next.Turn, store.RunChange{Started: true})
		c.ClaimNext = true
		for _, e := range effects {
			c.CancelledEffects = append(c.CancelledEffects, &store.EffectOutcome{ID: e.ID, Instance: a.Fence.Instance, Rejected: true, Message: outcome("declined")})
		}
		want(w, "commit", w.commit(c).Outcome, store.Done)
		for n := range 2 {
			if c.NextTurn == nil {
				w.Fatalf("%d removed effects were reported, want 2", n)
			}
			want(w, "message", c.NextTurn.Operation, "declined")
			c = finishing(c.NextTurn)
			c.ClaimNext = true
			w.commit(c)
		}
		if c.NextTurn != nil {
			w.Error("the effect in progress was reported too")
		}
		want(w, "left", len(w.claimEffects("q", 3)), 0)
		o := &store.EffectOutcome{ID: claimed.ID, Owner: "p", Attempt: 1, Success: true, Message: outcome("paid")}
		want(w, "end of the one in progress", len(w.finishEffect(o)), 1)
	}},
	{"F21/an_effect_in_progress_gets_no_further_attempt", func(w *world) {
		for _, end := range []string{"cancel", "drop", "terminate"} {
			a := w.ask("p", end)
			c := inRun(&a.Turn, store.RunChange{Started: true})
			c.Effects = []store.Effect{{ID: newID(), Name: "charge", Done: "$done", Failed: "$failed", MaxAttempts: 5}}
			w.commit(c)
			w.rememberEffects(a.Fence.Instance, c.Effects)
			id := w.claimEffects("p", 1)[0].ID

			c = inRun(&w.ask("p", end).Turn, store.RunChange{})
			switch end {
			case "cancel":
				c.CancelledEffects = []*store.EffectOutcome{{ID: id, Instance: a.Fence.Instance, Rejected: true, Message: outcome("$failed")}}
			case "drop":
				c.DroppedEffects = []string{id}
			}
			w.commit(c)
			if end == "terminate" {
				_, _, err := w.Terminate(w.ctx(), key(end))
				w.must(err)
			}
			want(w, end+": claimed during the attempt", len(w.claimEffects("q", 1)), 0)
			failed := &store.EffectOutcome{ID: id, Owner: "p", Attempt: 1, Again: true, Retry: time.Hour}
			w.finishEffect(failed)
			want(w, end+": another attempt", failed.Outcome, store.Withdrawn)
			w.advance(lease + time.Second) // the owner dies before it ends the effect
			again := w.claimEffects("q", 1)
			want(w, end+": withdrawn for the next owner", len(again) == 1 && again[0].Withdrawn(), true)
			w.finishEffect(&store.EffectOutcome{ID: id, Owner: "q", Attempt: 2, Rejected: true})
		}
	}},
	{"F12/a_message_that_kills_processes_is_kept_for_its_run_and_delayed", func(w *world) {
		w.continueRun("a", store.RunChange{Started: true})
		e := message("a")
		e.Message.MaxAttempts = 1
		w.enqueue(e)
		for _, delay := range []time.Duration{time.Minute, 2 * time.Minute} {
			w.take("killed")
			w.advance(lease + time.Second)
			found := w.recover("p")
			want(w, "blocked, dead", fmt.Sprint(len(found.Blocked), len(found.Dead)), "1 0")
			w.advance(delay / 2)
			want(w, "claimed early", len(w.scan("p", 1)), 0)
			want(w, "error", w.actorStatus("a").ErrorKind, store.OwnerLost)
			want(w, "listed", w.actorIDs(w.WaitingActors(w.ctx(), store.WaitingPage{Blocked: true, Until: w.now().Add(time.Hour), Limit: 5})), "a")
			w.advance(delay)
		}
		f := failing(&w.take("p").Turn)
		f.Backoff = time.Hour
		w.fail(f)
		_, _, err := w.Terminate(w.ctx(), key("a"))
		w.must(err)
		w.advance(time.Second)
		want(w, "attempt after the run was terminated", w.take("p").Attempts, 1)
	}},
	{"F17/a_dropped_effect_is_not_performed", func(w *world) {
		a, effects := w.emit("a", 3)
		claimed := w.claimEffects("p", 1)
		want(w, "claimed", len(claimed), 1)
		next := w.ask("p", "a")
		c := inRun(&next.Turn, store.RunChange{Started: true})
		dropped := ""
		for _, e := range effects {
			if e.ID == claimed[0].ID || dropped == "" {
				c.DroppedEffects = append(c.DroppedEffects, e.ID)
			}
			if e.ID != claimed[0].ID && dropped == "" {
				dropped = e.ID
			}
		}
		want(w, "dropped", len(c.DroppedEffects), 2)
		want(w, "commit", w.commit(c).Outcome, store.Done)
		rest := w.claimEffects("q", 10)
		want(w, "effects that are left", len(rest), 1)
		want(w, "not the dropped one", len(rest) == 1 && rest[0].ID == dropped, false)
		o := &store.EffectOutcome{ID: claimed[0].ID, Owner: "p", Attempt: 1, Success: true, Message: outcome("paid")}
		want(w, "message of the claimed effect", len(w.finishEffect(o)), 1)
		want(w, "its actor", o.Message.Message.Instance, a.Fence.Instance)
	}},
}
