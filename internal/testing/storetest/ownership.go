package storetest

import (
	"encoding/json"
	"fmt"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
)

var ownershipTests = []test{
	{"G6/a_claim_sets_owner_token_expiry_generation", func(w *world) {
		e := w.tell("a")
		s := &store.Scan{Claim: store.Claim{Owner: "p", Token: "tok", Lease: time.Minute}, Types: []string{typ}, Limit: 1}
		before := w.now()
		as := w.scanWith(s)
		if len(as) != 1 {
			w.Fatalf("%d claimed actors", len(as))
		}
		a := as[0]
		want(w, "fence", a.Fence, store.Fence{Instance: e.Message.Instance, Owner: "p", Token: "tok-0", Generation: 1})
		want(w, "lease", a.LeaseUntil.Sub(a.ClaimedAt), time.Minute)
		want(w, "claimed now", near(a.ClaimedAt, before), true)
		want(w, "attempt counted", a.Attempts, 1)
		want(w, "attempt stored", w.stored(a.ID).Attempts, 1)
		want(w, "message", a.ID, e.Message.ID)
		want(w, "type", a.Type, typ)
		want(w, "actor", a.ActorID, "a")
	}},
	{"G6/an_enqueue_claims_what_it_made", func(w *world) {
		a := w.ask("p", "a")
		want(w, "generation", a.Generation, 1)
		want(w, "owner", a.Owner, "p")
		want(w, "attempts", a.Attempts, 1)
		want(w, "cached", a.Cached, false)
		want(w, "stored attempts", w.stored(a.ID).Attempts, 1)
		want(w, "claims by another process", len(w.scan("q", 10)), 0)
	}},
	{"G6/an_enqueue_does_not_claim_past_others", func(w *world) {
		w.tell("queued")
		e := message("queued")
		e.Claim = claim("p")
		want(w, "behind a waiting head", w.enqueue(e).Claimed == nil, true)
		w.ask("p", "running")
		e = message("running")
		e.Claim = claim("p")
		want(w, "behind a running head", w.enqueue(e).Claimed == nil, true)
		want(w, "it is not the head", e.Head, false)
	}},
	{"G6/an_idle_actor_has_no_lease", func(w *world) {
		a := w.ask("p", "a")
		w.done(&a.Turn)
		want(w, "renewal", w.renew(a.Fence, lease).Outcome, store.Fenced)
		b := w.ask("q", "a")
		want(w, "another process claims at once", b.Fence, store.Fence{Instance: a.Fence.Instance, Owner: "q", Token: b.Token, Generation: 2})
		want(w, "state comes along", string(b.Snapshot.State), `{"n":1}`)
		w.done(&b.Turn)
		w.tell("a")
		want(w, "and so does a scan", w.take("p").Generation, 3)
	}},
	{"G5/a_clock_that_is_set_back_stalls_nothing", func(w *world) {
		w.tell("a")
		w.tell("a")
		later := message("later")
		later.When = actors.In(time.Minute)
		w.enqueue(later)
		before := w.now()
		w.advance(-time.Hour)
		w.must(w.ClockSetBack(w.ctx(), before))
		a := w.take("p")
		c := finishing(&a.Turn)
		c.ClaimNext = true
		if w.commit(c); c.NextTurn == nil {
			w.Fatal("the next message is not claimed")
		}
		w.done(c.NextTurn)
		want(w, "what was not due", len(w.scan("p", 10)), 0)
	}},
	{"G5/a_clock_that_is_set_back_stalls_no_message_between_actors", func(w *world) {
		c := finishing(&w.ask("p", "a").Turn)
		for _, target := range []string{"due", "delayed", "scheduled"} {
			c.Sends = append(c.Sends, store.Send{ID: newID(), To: key(target), Message: store.Message{Operation: "hold", MaxAttempts: 1}})
		}
		c.Sends[1].DeliverAfter, c.Sends[2].When = 10*time.Minute, actors.In(10*time.Minute)
		want(w, "send", w.commit(c).Outcome, store.Done)
		before := w.now()
		w.advance(-time.Hour)
		w.must(w.ClockSetBack(w.ctx(), before))
		want(w, "delivered", len(w.deliver(100, 100)), 3)
		want(w, "claimed without the scheduled one", len(w.scan("p", 10)), 2)
	}},
	{"G31/claims_of_a_process_are_listed", func(w *world) {
		a := w.ask("p", "a")
		ended := w.ask("p", "b")
		w.done(&ended.Turn)
		w.ask("q", "c")
		list, err := w.Claims(w.ctx(), "p")
		w.must(err)
		if len(list) != 1 || list[0] != a.Fence {
			w.Errorf("got %+v, want %+v", list, a.Fence)
		}
	}},
	{"G33/state_in_memory_is_not_read_again", func(w *world) {
		a := w.ask("p", "a")
		w.done(&a.Turn)
		w.advance(time.Hour)
		b := w.enqueueCached(&a.Turn, "a")
		want(w, "cached", b.Cached, true)
		want(w, "no state", b.Snapshot.State == nil, true)
		want(w, "stamp", b.Snapshot.Stamp, *after(&a.Turn))
		want(w, "generation", b.Generation, 2)
		want(w, "sequence", b.Sequence, 2)
		want(w, "attempts", b.Attempts, 1)
		want(w, "the lease lasts", b.LeaseUntil.After(w.now()), true)
		w.done(&b.Turn)
	}},
	{"G33/state_that_another_process_replaced_is_read", func(w *world) {
		a := w.ask("p", "a")
		w.done(&a.Turn)
		b := w.ask("q", "a")
		w.done(&b.Turn)
		c := w.enqueueCached(&a.Turn, "a")
		want(w, "cached", c.Cached, false)
		want(w, "state", string(c.Snapshot.State), `{"n":2}`)
		want(w, "revision", c.Snapshot.Revision, 2)
	}},
	{"G33/an_equal_revision_of_another_message_is_read", func(w *world) { // after a failover that lost commits
		a := w.ask("p", "a")
		w.done(&a.Turn)
		lost := a.Turn
		lost.ID = newID()
		c := w.enqueueCached(&lost, "a")
		want(w, "cached", c.Cached, false)
		want(w, "state", string(c.Snapshot.State), `{"n":1}`)
	}},
	{"G33/state_of_a_destroyed_actor_is_not_used", func(w *world) {
		a := w.ask("p", "a")
		w.done(&a.Turn)
		_, err := w.Destroy(w.ctx(), key("a"))
		w.must(err)
		c := w.enqueueCached(&a.Turn, "a")
		want(w, "cached", c.Cached, false)
		want(w, "sequence", c.Sequence, 1)
		want(w, "no state", c.Snapshot.State == nil, true)
	}},
	{"G33/state_of_another_actor_is_not_used", func(w *world) {
		a := w.ask("p", "a")
		w.done(&a.Turn)
		b := w.enqueueCached(&a.Turn, "b")
		want(w, "cached", b.Cached, false)
		want(w, "its own instance", b.Fence.Instance != a.Fence.Instance, true)
		want(w, "sequence", b.Sequence, 1)
	}},
	{"G5/a_claim_with_cached_state_keeps_the_order", func(w *world) {
		a := w.ask("p", "a")
		want(w, "behind its own running message", w.enqueueCached(&a.Turn, "a") == nil, true)
		w.done(&a.Turn)
		want(w, "behind one that waits", w.enqueueCached(&a.Turn, "a") == nil, true)
		want(w, "in order", w.take("p").Sequence, 2)
	}},
	{"G6/scan_takes_no_more_than_its_limit_longest_wait_first", func(w *world) {
		for i := range 8 {
			w.tell(fmt.Sprint("a", i))
			w.advance(time.Second)
		}
		seen := map[string]bool{}
		for round := range 3 {
			as := w.scan(fmt.Sprint("p", round), 3)
			want(w, "taken", len(as), min(3, 8-3*round))
			for i, a := range as {
				want(w, "order", a.ActorID, fmt.Sprint("a", 3*round+i))
				want(w, "claimed once", seen[a.ActorID], false)
				seen[a.ActorID] = true
			}
		}
	}},
	{"G6/scan_takes_only_the_types_it_knows", func(w *world) {
		e := message("a")
		e.Message.Type = "stranger"
		w.enqueue(e)
		w.tell("b")
		as := w.scan("p", 10)
		if len(as) != 1 || as[0].ActorID != "b" {
			w.Fatalf("got %d claimed actors", len(as))
		}
		want(w, "no types, nothing", len(w.scanWith(&store.Scan{Claim: *claim("p"), Limit: 10})), 0)
		want(w, "due counts known types", w.due().Messages.IsZero(), true)
	}},
	{"G6/scan_obeys_skip_and_only", func(w *world) {
		a, b := w.tell("a"), w.tell("b")
		as := w.scanWith(&store.Scan{Claim: *claim("p"), Types: []string{typ}, Limit: 10, Skip: []string{a.Message.Instance}})
		if len(as) != 1 || as[0].ActorID != "b" {
			w.Fatalf("skip: got %d claimed actors", len(as))
		}
		w.tell("c")
		as = w.scanWith(&store.Scan{Claim: *claim("p"), Types: []string{typ}, Limit: 10, Only: a.Message.Instance})
		if len(as) != 1 || as[0].ActorID != "a" {
			w.Fatalf("only: got %d claimed actors", len(as))
		}
		as = w.scanWith(&store.Scan{Claim: *claim("q"), Types: []string{typ}, Limit: 10, Only: b.Message.Instance})
		want(w, "only one that is running", len(as), 0)
	}},
	{"G6/scan_skips_any_number", func(w *world) { // more ids than a statement can have placeholders
		skip := make([]string, 70_000)
		for i := range skip {
			skip[i] = fmt.Sprintf("01a283e9-7598-7b0c-87eb-%012d", i)
		}
		for i := range 20 {
			skip[i] = w.tell(fmt.Sprint("skipped", i)).Message.Instance
		}
		w.tell("a")
		as := w.scanWith(&store.Scan{Claim: *claim("p"), Types: []string{typ}, Limit: 10, Skip: skip})
		if len(as) != 1 || as[0].ActorID != "a" {
			w.Fatalf("got %d claimed actors, want that of the one that is not skipped", len(as))
		}
	}},
	{"G6/scan_of_one_instance_claims_only_a_due_message", func(w *world) {
		e := message("a")
		e.When = actors.In(time.Minute)
		w.enqueue(e)
		only := &store.Scan{Claim: *claim("q"), Types: []string{typ}, Limit: 1, Only: e.Message.Instance}
		want(w, "not due", len(w.scanWith(only)), 0)
		w.advance(time.Minute + time.Second)
		want(w, "due", len(w.scanWith(only)), 1)
	}},
	{"G6/scan_of_one_instance_takes_over_an_expired_claim", func(w *world) {
		a := w.ask("p", "a")
		w.advance(lease + time.Second)
		as := w.scanWith(&store.Scan{Claim: *claim("q"), Types: []string{typ}, Limit: 1, Only: a.Fence.Instance})
		if len(as) != 1 {
			w.Fatalf("%d claimed actors", len(as))
		}
		want(w, "message", as[0].ID, a.ID)
		want(w, "attempts", as[0].Attempts, 2)
		want(w, "generation", as[0].Generation, 2)
		want(w, "the old owner", w.commit(finishing(&a.Turn)).Outcome, store.Fenced)
	}},
	{"G10/a_setup_failure_costs_no_attempt", func(w *world) {
		for range 10 { // more than the limit of attempts
			w.setupFailure()
		}
		a := w.take("p")
		want(w, "attempts", a.Attempts, 1)
	}},
	{"G10/a_release_of_a_tried_message_keeps_the_attempt", func(w *world) {
		w.tell("a")
		a := w.take("p")
		want(w, "release", w.release(a.Fence, a.ID), store.Done)
		want(w, "attempts", w.take("q").Attempts, 2)
	}},
	{"G30/pause_stops_claims_and_resume_drains_in_order", func(w *world) {
		first, second := w.tell("a"), w.tell("a")
		o, err := w.Pause(w.ctx(), key("a"), true)
		w.must(err)
		want(w, "pause", o, store.Done)
		want(w, "nothing due", w.due().Messages.IsZero(), true)
		want(w, "no claim", len(w.scan("p", 10)), 0)
		e := message("a")
		e.Claim = claim("p")
		want(w, "no claim by an enqueue", w.enqueue(e).Claimed == nil, true)
		o, err = w.Pause(w.ctx(), key("a"), false)
		w.must(err)
		want(w, "resume", o, store.Done)
		for _, id := range []string{first.Message.ID, second.Message.ID, e.Message.ID} {
			a := w.take("p")
			want(w, "order", a.ID, id)
			w.done(&a.Turn)
		}
		o, err = w.Pause(w.ctx(), key("unknown"), true)
		w.must(err)
		want(w, "a missing actor", o, store.Missing)
	}},
	{"G30/a_pause_during_a_turn_blocks_later_messages", func(w *world) {
		w.tell("a")
		w.tell("a")
		a := w.take("p")
		_, err := w.Pause(w.ctx(), key("a"), true)
		w.must(err)
		c := finishing(&a.Turn)
		c.ClaimNext = true
		want(w, "the turn commits", w.commit(c).Outcome, store.Done)
		want(w, "no next", c.NextTurn == nil, true)
		want(w, "nothing due", w.due().Messages.IsZero(), true)
		want(w, "no claim", len(w.scan("p", 10)), 0)
		_, err = w.Pause(w.ctx(), key("a"), false)
		w.must(err)
		want(w, "then the second", w.take("p").Sequence, 2)
	}},
	{"G30/a_pause_blocks_a_claim_with_cached_state", func(w *world) {
		a := w.ask("p", "a")
		w.done(&a.Turn)
		_, err := w.Pause(w.ctx(), key("a"), true)
		w.must(err)
		want(w, "not claimed", w.enqueueCached(&a.Turn, "a") == nil, true)
		want(w, "nothing due", w.due().Messages.IsZero(), true)
		_, err = w.Pause(w.ctx(), key("a"), false)
		w.must(err)
		want(w, "resumed", w.take("p").Sequence, 2)
	}},
	{"G30/a_retry_during_a_pause_waits_for_both", func(w *world) {
		a := w.ask("p", "a")
		_, err := w.Pause(w.ctx(), key("a"), true)
		w.must(err)
		w.fail(failing(&a.Turn))
		w.advance(time.Minute)
		want(w, "paused", len(w.scan("p", 10)), 0)
		_, err = w.Pause(w.ctx(), key("a"), false)
		w.must(err)
		want(w, "resumed", w.take("p").ID, a.ID)
	}},
	{"G32/a_yield_goes_behind_those_that_waited_longer", func(w *world) {
		w.tell("hot")
		w.tell("hot")
		w.advance(time.Second)
		w.tell("other")
		w.advance(time.Second)
		a := w.scan("p", 1)[0]
		want(w, "hot first", a.ActorID, "hot")
		c := finishing(&a.Turn)
		w.commit(c)
		want(w, "no next", c.NextTurn == nil, true)
		want(w, "due", near(c.NextDue, w.now()), true)
		want(w, "the lease has ended", w.renew(a.Fence, lease).Outcome, store.Fenced)
		b := w.scan("q", 1)[0]
		want(w, "other next", b.ActorID, "other")
		b = w.scan("q", 1)[0]
		want(w, "hot again, in another process", b.ActorID, "hot")
		want(w, "generation", b.Generation, 2)
		want(w, "sequence", b.Sequence, 2)
	}},
	{"G32/a_commit_claims_the_next_due_message", func(w *world) {
		w.tell("a")
		second := w.tell("a")
		third := message("a")
		third.When = actors.In(time.Minute)
		w.enqueue(third)
		a := w.take("p")
		c := finishing(&a.Turn)
		c.ClaimNext = true
		w.commit(c)
		if c.NextTurn == nil {
			w.Fatal("no next turn")
		}
		want(w, "next", c.NextTurn.ID, second.Message.ID)
		want(w, "fence", c.NextTurn.Fence, a.Fence)
		want(w, "attempts", c.NextTurn.Attempts, 1)
		want(w, "stored attempts", w.stored(second.Message.ID).Attempts, 1)
		want(w, "actor", c.NextTurn.ActorID, "a")
		want(w, "arguments", string(c.NextTurn.Arguments), `{"qty":1}`)
		want(w, "lease", c.NextTurn.LeaseUntil.Equal(a.LeaseUntil), true)
		c = finishing(c.NextTurn)
		c.ClaimNext = true
		w.commit(c)
		want(w, "the third is not due", c.NextTurn == nil, true)
		want(w, "due in a minute", near(c.NextDue, w.now().Add(time.Minute)), true)
		want(w, "the lease has ended", w.renew(a.Fence, lease).Outcome, store.Fenced)
	}},
}

// setupFailure claims the actor "a", creating it if necessary, and releases it as after a setup failure.
func (w *world) setupFailure() {
	w.Helper()
	if w.snapshot("a").Instance == "" {
		w.tell("a")
	}
	a := w.take("p")
	want(w, "release", w.release(a.Fence, ""), store.Done)
	want(w, "attempts", w.stored(a.ID).Attempts, 0)
	want(w, "ready", w.waits(a.ID), "ready")
}

// enqueueCached enqueues a message with a claim by a process that has the state which a turn committed.
func (w *world) enqueueCached(t *store.Turn, actor string) *store.ClaimedActor {
	w.Helper()
	e := message(actor)
	e.Claim, e.Cached = claim(t.Owner), after(t)
	return w.enqueue(e).Claimed
}

// fencedWrites are all writes that require a lease.
var fencedWrites = []struct {
	name string
	run  func(w *world, t *store.Turn) store.Outcome
}{
	{"commit", func(w *world, t *store.Turn) store.Outcome {
		c := finishing(t)
		c.State = json.RawMessage(`"stale"`)
		c.Effects = []store.Effect{{ID: newID(), Name: "charge", MaxAttempts: 1}}
		c.Reminders = []store.Reminder{{Operation: "stale", When: actors.In(0)}}
		c.Sends = []store.Send{{ID: newID(), To: key("stale"), Message: store.Message{Operation: "x", MaxAttempts: 1}}}
		c.Broadcast = &store.Broadcast{ID: newID(), Names: []string{"stale"}}
		return w.commit(c).Outcome
	}},
	{"commit_without_broadcast", func(w *world, t *store.Turn) store.Outcome {
		c := finishing(t)
		c.State = json.RawMessage(`"stale"`)
		return w.commit(c).Outcome
	}},
	{"query", func(w *world, t *store.Turn) store.Outcome {
		c := finishing(t)
		c.State = nil
		return w.commit(c).Outcome
	}},
	{"rejection", func(w *world, t *store.Turn) store.Outcome {
		c := finishing(t)
		c.State, c.Status, c.Result, c.Rejection = nil, store.Rejected, nil, json.RawMessage(`{"code":"stale"}`)
		return w.commit(c).Outcome
	}},
	{"retry", func(w *world, t *store.Turn) store.Outcome { return w.fail(failing(t)).Outcome }},
	{"dead_letter", func(w *world, t *store.Turn) store.Outcome {
		f := failing(t)
		f.Final = true
		return w.fail(f).Outcome
	}},
	{"release", func(w *world, t *store.Turn) store.Outcome { return w.release(t.Fence, "") }},
	{"renewal", func(w *world, t *store.Turn) store.Outcome { return w.renew(t.Fence, time.Hour).Outcome }},
}
