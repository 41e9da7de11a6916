package storetest

import (
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
)

// emit commits a turn of an actor with effects of two attempts.
func (w *world) emit(actor string, n int) (*store.ClaimedActor, []store.Effect) {
	w.Helper()
	a := w.ask("p", actor)
	c := finishing(&a.Turn)
	for range n {
		c.Effects = append(c.Effects, store.Effect{ID: newID(), Name: "charge", Arguments: json.RawMessage(`{"cents":5}`),
			Done: "paid", Failed: "declined", MaxAttempts: 2, Meta: json.RawMessage(`"trace"`)})
	}
	want(w, "emit", w.commit(c).Outcome, store.Done)
	w.rememberEffects(a.Fence.Instance, c.Effects)
	return a, c.Effects
}

func (w *world) claimEffects(owner string, limit int) []store.Effect {
	w.Helper()
	got, err := w.ClaimEffects(w.ctx(), owner, map[string]int{"charge": limit}, lease)
	w.must(err)
	return got
}

// rememberEffects records which instance the effects belong to.
func (w *world) rememberEffects(instance string, effects []store.Effect) {
	if w.effects == nil {
		w.effects = map[string]string{}
	}
	for _, e := range effects {
		w.effects[e.ID] = instance
	}
}

// finishEffect ends an attempt and returns the message that was stored with it, if any.
func (w *world) finishEffect(o *store.EffectOutcome) []store.Message {
	w.Helper()
	o.Instance = w.effects[o.ID]
	w.flush(&store.Flush{Effects: []*store.EffectOutcome{o}})
	if o.Message == nil || o.Again || o.Outcome != store.Done || o.Message.Outcome != store.Done {
		return nil
	}
	return []store.Message{o.Message.Message}
}

// giveUp makes the last attempt at a new effect fail, and returns the effect as it was claimed.
func (w *world) giveUp(actor string) store.Effect {
	w.Helper()
	w.emit(actor, 1)
	got := w.claimEffects("p", 1)
	want(w, "claimed", len(got), 1)
	o := &store.EffectOutcome{ID: got[0].ID, Owner: "p", Attempt: got[0].Attempt, ErrorKind: "*kind", ErrorText: "text", Message: outcome("declined")}
	want(w, "outcome messages", len(w.finishEffect(o)), 1)
	return got[0]
}

func (w *world) failedEffects(name string) []store.FailedEffect {
	w.Helper()
	list, err := w.FailedEffects(w.ctx(), name, time.Time{}, "", 100)
	w.must(err)
	return list
}

func (w *world) retryEffect(id string) (store.Effect, store.Outcome) {
	w.Helper()
	e, o, err := w.RetryEffect(w.ctx(), id)
	w.must(err)
	return e, o
}

func outcome(operation string) *store.Enqueue {
	return &store.Enqueue{Message: store.Message{
		ID: newID(), Operation: operation, Arguments: json.RawMessage(`{"effect_id":"x"}`), MaxAttempts: 5,
	}}
}

var effectTests = []test{
	{"F33/operators_see_the_attempts_of_effects", func(w *world) {
		_, effects := w.emit("a", 3)
		var ids []string
		for _, e := range effects {
			ids = append(ids, e.ID)
		}
		check := func(what string, id string, expected store.EffectProgress, due time.Duration) {
			w.Helper()
			found, err := w.Effects(w.ctx(), append(ids, newID()))
			w.must(err)
			n := slices.IndexFunc(found, func(e store.EffectProgress) bool { return e.ID == id })
			if n < 0 {
				w.Fatalf("%s: the effect is not among %d", what, len(found))
			}
			e := found[n]
			want(w, what+": attempts", e.Attempts, expected.Attempts)
			want(w, what+": error", e.ErrorKind+" "+e.ErrorText, expected.ErrorKind+" "+expected.ErrorText)
			want(w, what+": arguments", string(e.Arguments), `{"cents":5}`)
			want(w, what+": there is a next attempt", !e.DueAt.IsZero(), due >= 0)
			want(w, what+": next attempt", due < 0 || near(e.DueAt, w.now().Add(due)), true)
		}
		check("new", ids[0], store.EffectProgress{}, 0)
		id := w.claimEffects("p", 1)[0].ID
		check("in progress", id, store.EffectProgress{Attempts: 1}, -1)
		w.finishEffect(&store.EffectOutcome{ID: id, Owner: "p", Attempt: 1, Again: true, Retry: time.Hour, ErrorKind: "timeout", ErrorText: "no answer"})
		check("tried again later", id, store.EffectProgress{Attempts: 1, ErrorKind: "timeout", ErrorText: "no answer"}, time.Hour)
		w.advance(2 * time.Hour)
		for _, e := range w.claimEffects("p", 3) {
			w.finishEffect(&store.EffectOutcome{ID: e.ID, Owner: "p", Attempt: e.Attempt, Success: e.ID != id, ErrorKind: "refused", ErrorText: "no"})
		}
		check("given up", id, store.EffectProgress{Attempts: 2, ErrorKind: "refused", ErrorText: "no"}, -1)
		found, err := w.Effects(w.ctx(), ids)
		w.must(err)
		want(w, "effects that have not succeeded", len(found), 1)
		none, err := w.Effects(w.ctx(), nil)
		w.must(err)
		want(w, "effects without ids", len(none), 0)
	}},
	{"G23/an_effect_is_claimed_once_and_complete", func(w *world) {
		a, effects := w.emit("a", 3)
		got := w.claimEffects("p", 2)
		want(w, "limit", len(got), 2)
		e := got[0]
		want(w, "name", e.Name, "charge")
		want(w, "arguments", string(e.Arguments), `{"cents":5}`)
		want(w, "done", e.Done, "paid")
		want(w, "failed", e.Failed, "declined")
		want(w, "meta", string(e.Meta), `"trace"`)
		want(w, "attempt", e.Attempt, 1)
		want(w, "max attempts", e.MaxAttempts, 2)
		want(w, "instance", e.Instance, a.Fence.Instance)
		want(w, "actor", e.ActorID, "a")
		want(w, "type", e.Type, typ)
		rest := w.claimEffects("q", 10)
		want(w, "the rest", len(rest), 1)
		seen := map[string]bool{got[0].ID: true, got[1].ID: true, rest[0].ID: true}
		for _, e := range effects {
			want(w, "claimed", seen[e.ID], true)
		}
		want(w, "due when a lease is over", near(w.due().Effects, w.now().Add(lease)), true)
		none, err := w.ClaimEffects(w.ctx(), "p", map[string]int{"other": 10}, lease)
		w.must(err)
		want(w, "other names", len(none), 0)
	}},
	{"G23/success_notifies_the_actor", func(w *world) {
		a, effects := w.emit("a", 1)
		w.claimEffects("p", 1)
		o := &store.EffectOutcome{ID: effects[0].ID, Owner: "p", Attempt: 1, Success: true, Message: outcome("paid")}
		o.Message.Message.Meta = json.RawMessage(`{"traceparent":"x"}`)
		sent := w.finishEffect(o)
		want(w, "outcome", o.Outcome, store.Done)
		if len(sent) != 1 {
			w.Fatalf("%d messages", len(sent))
		}
		m := w.stored(o.Message.Message.ID)
		want(w, "instance", m.Instance, a.Fence.Instance)
		want(w, "operation", m.Operation, "paid")
		want(w, "origin", m.Origin, store.FromEffect)
		want(w, "meta", string(m.Meta), `{"traceparent":"x"}`)
		want(w, "sequence", m.Sequence, 2)
		want(w, "returned", sent[0].Sequence, 2)
		want(w, "gone", w.due().Effects.IsZero(), true)
		sent = w.finishEffect(o)
		want(w, "a second end", o.Outcome, store.Missing)
		want(w, "no second message", len(sent), 0)
		want(w, "the actor receives the outcome", w.take("p").ID, m.ID)
	}},
	{"G23/the_commit_can_claim_a_new_effect", func(w *world) {
		a := w.ask("p", "a")
		c := finishing(&a.Turn)
		c.Effects = []store.Effect{{ID: newID(), Name: "charge", MaxAttempts: 2, Owner: "p", Lease: lease}}
		w.commit(c)
		w.rememberEffects(a.Fence.Instance, c.Effects)
		want(w, "claimed already", len(w.claimEffects("q", 1)), 0)
		o := &store.EffectOutcome{ID: c.Effects[0].ID, Owner: "p", Attempt: 1, Again: true, Retry: time.Second}
		w.finishEffect(o)
		want(w, "the end of its first attempt", o.Outcome, store.Done)
		w.advance(2 * time.Second)
		got := w.claimEffects("q", 1)
		if len(got) != 1 {
			w.Fatal("the effect is not tried again")
		}
		want(w, "attempt", got[0].Attempt, 2)
	}},
	{"G23/an_effect_of_a_lost_process_is_claimed_again", func(w *world) {
		a := w.ask("p", "a")
		c := finishing(&a.Turn)
		c.Effects = []store.Effect{{ID: newID(), Name: "charge", MaxAttempts: 2, Owner: "p", Lease: lease}}
		w.commit(c)
		w.advance(lease + time.Second)
		want(w, "after its lease", len(w.claimEffects("q", 1)), 1)
	}},
	{"G23/the_outcome_can_be_claimed_with_the_end_of_its_effect", func(w *world) {
		_, effects := w.emit("a", 1)
		w.claimEffects("p", 1)
		o := &store.EffectOutcome{ID: effects[0].ID, Owner: "p", Attempt: 1, Success: true, Message: outcome("paid")}
		o.Message.Claim = &store.Claim{Owner: "p", Token: newID(), Lease: lease}
		want(w, "message", len(w.finishEffect(o)), 1)
		got := o.Message.Claimed
		if got == nil {
			w.Fatal("the message was not claimed")
		}
		want(w, "operation", got.Operation, "paid")
		want(w, "state", string(got.Snapshot.State), string(w.snapshot("a").State))
		want(w, "commit", w.commit(finishing(&got.Turn)).Outcome, store.Done)
	}},
	{"G23/a_rejected_effect_is_not_kept_for_operators", func(w *world) {
		_, effects := w.emit("a", 1)
		w.claimEffects("p", 1)
		o := &store.EffectOutcome{ID: effects[0].ID, Owner: "p", Attempt: 1, Rejected: true, Message: outcome("declined")}
		want(w, "message", len(w.finishEffect(o)), 1)
		want(w, "outcome", o.Outcome, store.Done)
		want(w, "failed effects", len(w.failedEffects("")), 0)
		_, retried := w.retryEffect(effects[0].ID)
		want(w, "retry", retried, store.Missing)
	}},
	{"G23/an_effect_is_retried_and_then_given_up", func(w *world) {
		_, effects := w.emit("a", 1)
		id := effects[0].ID
		w.claimEffects("p", 1)
		o := &store.EffectOutcome{ID: id, Owner: "p", Attempt: 1, Again: true, Retry: 10 * time.Second, ErrorKind: "x", ErrorText: "y"}
		w.finishEffect(o)
		want(w, "outcome", o.Outcome, store.Done)
		want(w, "too early", len(w.claimEffects("q", 1)), 0)
		w.advance(11 * time.Second)
		got := w.claimEffects("q", 1)
		if len(got) != 1 {
			w.Fatal("not claimed")
		}
		want(w, "the same id", got[0].ID, id)
		want(w, "attempt", got[0].Attempt, 2)
		stale := &store.EffectOutcome{ID: id, Owner: "p", Attempt: 1, Success: true, Message: outcome("paid")}
		w.finishEffect(stale)
		want(w, "the first attempt's end comes too late", stale.Outcome, store.Missing)
		o = &store.EffectOutcome{ID: id, Owner: "q", Attempt: 2, ErrorKind: "x", ErrorText: "y", Message: outcome("declined")}
		want(w, "message", len(w.finishEffect(o)), 1)
		w.advance(24 * time.Hour)
		want(w, "never again", len(w.claimEffects("q", 1)), 0)
	}},
	{"G23/an_uncounted_attempt_is_not_counted", func(w *world) {
		_, effects := w.emit("a", 1)
		for range 5 {
			got := w.claimEffects("p", 1)
			if len(got) != 1 {
				w.Fatal("not claimed")
			}
			want(w, "attempt", got[0].Attempt, 1)
			w.finishEffect(&store.EffectOutcome{ID: effects[0].ID, Owner: "p", Attempt: 1, Again: true, Uncount: true})
		}
	}},
	{"G23/an_uncounted_attempt_may_wait", func(w *world) {
		_, effects := w.emit("a", 1)
		w.claimEffects("p", 1)
		w.finishEffect(&store.EffectOutcome{ID: effects[0].ID, Owner: "p", Attempt: 1, Again: true, Uncount: true, Retry: time.Minute, ErrorKind: "x", ErrorText: "y"})
		w.advance(50 * time.Second)
		want(w, "too early", len(w.claimEffects("p", 1)), 0)
		w.advance(15 * time.Second)
		got := w.claimEffects("p", 1)
		want(w, "later", len(got), 1)
		want(w, "attempt", got[0].Attempt, 1)
	}},
	{"G23/effects_of_one_name_do_not_hide_those_of_another", func(w *world) {
		w.emit("a", 300)
		w.advance(time.Minute)
		a := w.ask("p", "b")
		c := finishing(&a.Turn)
		for _, name := range []string{"mail", "mail", "print"} {
			c.Effects = append(c.Effects, store.Effect{ID: newID(), Name: name, MaxAttempts: 1})
		}
		w.commit(c)
		claim := func(slots map[string]int) string {
			w.Helper()
			got, err := w.ClaimEffects(w.ctx(), "p", slots, lease)
			w.must(err)
			found := map[string]int{}
			for _, e := range got {
				found[e.Name]++
			}
			return fmt.Sprint(found)
		}
		want(w, "as many of each as there are slots", claim(map[string]int{"charge": 5, "mail": 1, "other": 7}), "map[charge:5 mail:1]")
		want(w, "the first name has no slot", claim(map[string]int{"mail": 10, "print": 10}), "map[mail:1 print:1]")
		want(w, "no name has one", claim(nil), "map[]")
	}},
	{"G23/an_effect_that_was_given_up_can_be_retried", func(w *world) {
		e := w.giveUp("a")
		list := w.failedEffects("charge")
		if len(list) != 1 {
			w.Fatalf("%d failed effects", len(list))
		}
		f := list[0]
		want(w, "id", f.ID, e.ID)
		want(w, "name", f.Name, "charge")
		want(w, "arguments", string(f.Arguments), `{"cents":5}`)
		want(w, "type", f.Type, typ)
		want(w, "actor", f.ActorID, "a")
		want(w, "instance", f.Instance, e.Instance)
		want(w, "attempts", f.Attempt, 1)
		want(w, "failed", near(f.FailedAt, w.now()), true)
		want(w, "error", f.ErrorKind+" "+f.ErrorText, "*kind text")
		want(w, "of another name", len(w.failedEffects("mail")), 0)

		r, o := w.retryEffect(e.ID)
		want(w, "retry", o, store.Done)
		want(w, "effect and actor", r.Name+" "+r.Type+" "+r.ActorID, "charge "+typ+" a")
		r, o = w.retryEffect(e.ID)
		want(w, "a second retry", o, store.Duplicate)
		want(w, "effect and actor", r.Name+" "+r.Type+" "+r.ActorID, "charge "+typ+" a")
		want(w, "left", len(w.failedEffects("")), 0)
		for n := 1; n <= 2; n++ { // it has all its attempts again
			got := w.claimEffects("q", 1)
			if len(got) != 1 {
				w.Fatalf("attempt %d after the retry: not due", n)
			}
			want(w, "id", got[0].ID, e.ID)
			want(w, "attempt", got[0].Attempt, 1+n)
			want(w, "before", got[0].Before, 1)
			want(w, "tries", got[0].Tries(), n)
			want(w, "max attempts", got[0].MaxAttempts, 2)
			o := &store.EffectOutcome{ID: e.ID, Owner: "q", Attempt: 1 + n, Again: n == 1, Success: n == 2, ErrorKind: "x", ErrorText: "y"}
			if n == 2 {
				o.Message = outcome("paid")
			}
			w.finishEffect(o)
			want(w, "outcome", o.Outcome, store.Done)
		}
		_, o = w.retryEffect(e.ID)
		want(w, "performed", o, store.Missing)
	}},
	{"G23/failed_effects_are_paged_oldest_first", func(w *world) {
		var ids []string
		for i := range 7 {
			ids = append(ids, w.giveUp(fmt.Sprint("a", i)).ID)
			if i%3 == 0 {
				w.advance(time.Minute)
			}
		}
		var got []string
		var at store.FailedEffect
		for range 10 {
			page, err := w.FailedEffects(w.ctx(), "", at.FailedAt, at.ID, 2)
			w.must(err)
			if len(page) == 0 {
				break
			}
			want(w, "a page is bounded", len(page) <= 2, true)
			for _, e := range page {
				want(w, "in order", e.FailedAt.Before(at.FailedAt), false)
				got, at = append(got, e.ID), e
			}
		}
		slices.Sort(got)
		want(w, "all of them, once", fmt.Sprint(got), fmt.Sprint(ids))
	}},
	{"G23/outcome_messages_have_an_allowance_above_the_cap", func(w *world) {
		_, effects := w.emit("a", 1)
		for range 5 {
			w.tell("a")
		}
		full := message("a")
		full.Cap = 5
		want(w, "the mailbox is full", w.enqueue(full).Outcome, store.Full)
		w.claimEffects("p", 1)
		o := &store.EffectOutcome{ID: effects[0].ID, Owner: "p", Attempt: 1, Success: true, Message: outcome("paid")}
		want(w, "message", len(w.finishEffect(o)), 1)
	}},
	{"G24/a_lost_executor_repeats_with_the_same_id", func(w *world) {
		_, effects := w.emit("a", 1)
		w.claimEffects("p", 1)
		w.advance(lease / 2)
		w.must(w.RenewEffects(w.ctx(), "p", []string{effects[0].ID}, lease))
		w.must(w.RenewEffects(w.ctx(), "q", []string{effects[0].ID}, time.Hour)) // q is not the owner
		w.advance(lease/2 + time.Second)
		want(w, "renewed", len(w.claimEffects("q", 1)), 0)
		w.advance(lease)
		got := w.claimEffects("q", 1)
		if len(got) != 1 || got[0].ID != effects[0].ID {
			w.Fatalf("got %v", got)
		}
		want(w, "attempt", got[0].Attempt, 2)
		w.advance(lease + time.Second)
		got = w.claimEffects("r", 1)
		if len(got) != 1 {
			w.Fatal("an effect whose last attempt was lost is never ended")
		}
		want(w, "above its limit", got[0].Attempt, 3)
	}},
	{"G23/only_the_current_attempt_of_its_owner_ends_an_effect", func(w *world) {
		_, effects := w.emit("a", 1)
		w.claimEffects("p", 1)
		o := &store.EffectOutcome{ID: effects[0].ID, Owner: "q", Attempt: 1, Success: true, Message: outcome("paid")}
		want(w, "another owner", len(w.finishEffect(o)), 0)
		want(w, "its outcome", o.Outcome, store.Missing)
		w.advance(lease + time.Second)
		w.claimEffects("p", 1)
		o = &store.EffectOutcome{ID: effects[0].ID, Owner: "p", Attempt: 1, Success: true, Message: outcome("paid")}
		want(w, "an earlier attempt", len(w.finishEffect(o)), 0)
		o.Attempt = 2
		want(w, "the current one", len(w.finishEffect(o)), 1)
	}},
	{"G26/a_destroyed_actors_effect_changes_nothing", func(w *world) {
		_, effects := w.emit("a", 1)
		w.claimEffects("p", 1)
		_, err := w.Destroy(w.ctx(), key("a"))
		w.must(err)
		o := &store.EffectOutcome{ID: effects[0].ID, Owner: "p", Attempt: 1, Success: true, Message: outcome("paid")}
		want(w, "message", len(w.finishEffect(o)), 0)
		want(w, "outcome", o.Outcome, store.Missing)
		w.gone(o.Message.Message.ID)
		want(w, "nothing was recreated", w.snapshot("a").Instance, "")
	}},
	{"G26/a_destroyed_actors_effect_cannot_be_retried", func(w *world) {
		e := w.giveUp("a")
		_, err := w.Destroy(w.ctx(), key("a"))
		w.must(err)
		want(w, "listed", len(w.failedEffects("")), 0)
		_, o := w.retryEffect(e.ID)
		want(w, "retry", o, store.Missing)
		want(w, "due", w.due().Effects.IsZero(), true)
	}},
}

// send commits a turn of source with n messages to target, whose arguments are numbered from first.
func (w *world) send(source, target string, first, n int) []store.Send {
	w.Helper()
	a := w.ask("p", source)
	c := finishing(&a.Turn)
	for i := range n {
		c.Sends = append(c.Sends, store.Send{ID: newID(), To: key(target), Message: store.Message{
			Operation: "hold", Arguments: fmt.Appendf(nil, "%d", first+i), MaxAttempts: 4, Meta: json.RawMessage(`"trace"`),
		}})
	}
	want(w, "send", w.commit(c).Outcome, store.Done)
	w.release(a.Fence, a.ID)
	return c.Sends
}

func (w *world) deliver(limit, mailboxCap int) []store.Message {
	w.Helper()
	got, err := w.Deliver(w.ctx(), limit, mailboxCap, 10*time.Second)
	w.must(err)
	return got
}

var sendTests = []test{
	{"D48/sends_arrive_exactly_once_and_in_order", func(w *world) {
		sends := w.send("a", "target", 0, 60)
		sends = append(sends, w.send("a", "target", 60, 40)...)
		var got []store.Message
		for range 40 {
			got = append(got, w.deliver(3, 1000)...)
		}
		want(w, "delivered", len(got), len(sends))
		for i, m := range got {
			want(w, "id", m.ID, sends[i].ID)
			want(w, "sequence", m.Sequence, int64(i+1))
		}
		m := w.stored(sends[7].ID)
		want(w, "arguments", string(m.Arguments), "7")
		want(w, "origin", m.Origin, store.FromActor)
		want(w, "actor", m.ActorID, "target")
		want(w, "max attempts", m.MaxAttempts, 4)
		want(w, "meta", string(m.Meta), `"trace"`)
		want(w, "nothing is left", w.due().Sends.IsZero(), true)
	}},
	{"D48/a_delayed_message_is_overtaken_only_by_those_to_other_targets", func(w *world) {
		c := finishing(&w.ask("p", "a").Turn)
		for _, target := range []string{"target", "target", "other"} {
			c.Sends = append(c.Sends, store.Send{ID: newID(), To: key(target), Message: store.Message{Operation: "hold", MaxAttempts: 1}})
		}
		c.Sends[0].DeliverAfter = time.Hour
		want(w, "send", w.commit(c).Outcome, store.Done)
		want(w, "delivered at once", len(w.deliver(100, 100)), 1)
		w.stored(c.Sends[2].ID)
		w.advance(time.Hour)
		want(w, "delivered later", len(w.deliver(100, 100))+len(w.deliver(100, 100)), 2)
		want(w, "sequence", w.stored(c.Sends[0].ID).Sequence, 1)
	}},
	{"D48/a_full_target_delays_only_its_own_messages", func(w *world) {
		w.tell("full")
		late := w.send("a", "full", 0, 3)
		w.send("a", "free", 0, 2)
		want(w, "delivered", len(w.deliver(100, 1)), 1) // one of the free target, whose cap is 1 too
		for _, s := range late {
			w.gone(s.ID)
		}
		want(w, "not at once again", len(w.deliver(100, 100)), 0)
		want(w, "due", near(w.due().Sends, w.now().Add(10*time.Second)), true)
		more := w.send("a", "full", 3, 1) // must not overtake
		want(w, "order is kept", len(w.deliver(100, 100)), 0)
		w.advance(11 * time.Second)
		var to []string
		for got := w.deliver(100, 100); len(got) > 0; got = w.deliver(100, 100) {
			for _, m := range got {
				if m.ActorID == "full" {
					to = append(to, string(m.Arguments))
				}
			}
		}
		want(w, "order", fmt.Sprint(to), "[0 1 2 3]")
		want(w, "last", w.stored(more[0].ID).Sequence, 5)
	}},
	{"D48/only_the_first_blocked_send_is_retried_with_backoff", func(w *world) {
		w.tell("full")
		sends, staged := w.send("a", "full", 0, 60), w.now()
		for range 3 { // each call reads 25
			want(w, "delivered", len(w.deliver(25, 1)), 0)
		}
		for _, least := range []time.Duration{10 * time.Second, 20 * time.Second, 40 * time.Second} {
			due := w.due()
			wait := due.Sends.Sub(due.Now)
			if wait > least || wait < least*3/4 {
				w.Errorf("tried again after %v, want %v", wait, least)
			}
			w.advance(wait)
			counts, err := w.Count(w.ctx(), 1000)
			w.must(err)
			want(w, "due", counts.Sends, 1)
			want(w, "operators see since when they wait", near(counts.SendSince, staged), true)
			want(w, "delivered", len(w.deliver(25, 1)), 0)
		}
		free := w.send("a", "free", 0, 1)
		got := w.deliver(1, 1)
		if len(got) != 1 || got[0].ID != free[0].ID {
			w.Fatalf("delivered %v, want the one to the free target", got)
		}
		w.advance(2 * time.Minute)
		passes := 0
		for at := 0; at < len(sends); passes++ {
			got := w.deliver(25, 100)
			if len(got) == 0 {
				w.Fatalf("%d of %d were delivered", at, len(sends))
			}
			for _, m := range got {
				want(w, "order", m.ID, sends[at].ID)
				at++
			}
		}
		if passes > 10 {
			w.Errorf("%d passes for %d messages once there was room", passes, len(sends))
		}
		want(w, "nothing is left", w.due().Sends.IsZero(), true)
	}},
	{"D48/destroying_the_source_cancels_undelivered_sends", func(w *world) {
		sends := w.send("a", "target", 0, 2)
		other := w.send("b", "target", 0, 1)
		want(w, "one is delivered", len(w.deliver(1, 100)), 1)
		_, err := w.Destroy(w.ctx(), key("a"))
		w.must(err)
		w.deliver(100, 100)
		want(w, "delivered before", w.stored(sends[0].ID).Sequence, 1)
		w.gone(sends[1].ID)
		want(w, "the other source's", w.stored(other[0].ID).Sequence, 2)
	}},
	{"D48/a_send_recreates_a_destroyed_target", func(w *world) {
		w.tell("target")
		sends := w.send("a", "target", 0, 1)
		_, err := w.Destroy(w.ctx(), key("target"))
		w.must(err)
		want(w, "delivered", len(w.deliver(10, 100)), 1)
		want(w, "sequence", w.stored(sends[0].ID).Sequence, 1)
	}},
	{"D48/an_undeliverable_send_becomes_a_dead_letter", func(w *world) {
		w.enqueue(keyed("target", "k", "add", "f"))
		a := w.ask("p", "a")
		c := finishing(&a.Turn)
		c.Sends = []store.Send{
			{ID: newID(), To: key("target"), Message: store.Message{Operation: "other", IdempotencyKey: "k", Fingerprint: "f", MaxAttempts: 1}},
			{ID: newID(), To: key("target"), Message: store.Message{Operation: "add", IdempotencyKey: "k", Fingerprint: "f", MaxAttempts: 1}},
			{ID: newID(), To: key("target"), Message: store.Message{Operation: "next", MaxAttempts: 1}},
		}
		w.commit(c)
		got := w.deliver(10, 100)
		if len(got) != 1 || got[0].ID != c.Sends[2].ID {
			w.Fatalf("delivered %v", got)
		}
		want(w, "nothing is left", w.due().Sends.IsZero(), true)
		list := w.dead()
		if len(list) != 1 {
			w.Fatalf("%d dead letters", len(list))
		}
		want(w, "letter", list[0].Message.ID, c.Sends[0].ID)
		want(w, "actor", list[0].Message.ActorID, "target")
	}},
	{"D48/a_delayed_send_is_delivered_and_waits_there", func(w *world) {
		a := w.ask("p", "a")
		c := finishing(&a.Turn)
		c.Sends = []store.Send{{ID: newID(), To: key("target"), When: actors.In(time.Hour), Message: store.Message{Operation: "x", MaxAttempts: 1}}}
		w.commit(c)
		want(w, "delivered", len(w.deliver(10, 100)), 1)
		want(w, "available", near(w.stored(c.Sends[0].ID).AvailableAt, w.now().Add(time.Hour)), true)
	}},
	{"D48/the_mailbox_takes_a_send_once_whatever_happens", func(w *world) {
		// Simulate another build that enqueued the message and died before it deleted the outbox row.
		sends := w.send("a", "target", 0, 1)
		e := message("target")
		e.Message.ID = sends[0].ID
		w.enqueue(e)
		w.deliver(10, 100)
		want(w, "nothing is left", w.due().Sends.IsZero(), true)
		want(w, "one message", w.tell("target").Message.Sequence, 2)
	}},
}
