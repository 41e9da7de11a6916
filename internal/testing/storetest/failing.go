package storetest

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
)

// failing describes what FindFailing returns, in a line each.
func (w *world) failing(window int) string {
	w.Helper()
	found, err := w.FindFailing(w.ctx(), w.now(), window)
	w.must(err)
	var lines []string
	for _, f := range found {
		want(w, "since is recent", w.now().Sub(f.Since).Abs() < time.Hour, true)
		want(w, "it is running or due later", f.Running || f.DueAt.After(w.now()), true)
		lines = append(lines, fmt.Sprintf("%s of %s/%s: %d %q running:%t mailbox:%d", f.Kind, f.Actor.Type, f.Actor.ID, f.Failures, f.ErrorKind, f.Running, f.Mailbox))
	}
	slices.Sort(lines)
	return strings.Join(lines, "\n")
}

var failingTests = []test{
	{"O2/effects_that_fail_are_found_until_they_succeed", func(w *world) {
		w.emit("a", 3)
		claimed := w.claimEffects("p", 3)
		want(w, "before a failure", w.failing(10), "")
		w.finishEffect(&store.EffectOutcome{ID: claimed[0].ID, Owner: "p", Attempt: 1, Again: true, Retry: time.Hour, ErrorKind: "down"})
		w.finishEffect(&store.EffectOutcome{ID: claimed[1].ID, Owner: "p", Attempt: 1, Again: true, Uncount: true, Retry: 9 * time.Hour, ErrorKind: "busy"})
		w.finishEffect(&store.EffectOutcome{ID: claimed[2].ID, Owner: "p", Attempt: 1, ErrorKind: "given up"})
		const postponed = `effect of cart/a: 0 "busy" running:false mailbox:0`
		want(w, "waiting", w.failing(10), postponed+"\n"+`effect of cart/a: 1 "down" running:false mailbox:0`)
		want(w, "in a small window", w.failing(1), postponed)
	}},
	{"O2/work_is_found_during_its_next_attempt", func(w *world) {
		w.emit("a", 1)
		e := w.claimEffects("p", 1)[0]
		w.finishEffect(&store.EffectOutcome{ID: e.ID, Owner: "p", Attempt: 1, Again: true, Retry: time.Minute, ErrorKind: "down"})
		b := w.ask("p", "b")
		w.fail(&store.Failure{Fence: b.Fence, Message: b.ID, Sequence: b.Sequence, ErrorKind: "bug", Backoff: time.Minute})
		const both = `effect of cart/a: 1 "down" running:%[1]t mailbox:0` + "\n" + `message of cart/b: 1 "bug" running:%[1]t mailbox:0`
		want(w, "waiting", w.failing(10), fmt.Sprintf(both, false))
		w.advance(2 * time.Minute)
		w.claimEffects("p", 1)
		b = w.take("p")
		want(w, "running", w.failing(10), fmt.Sprintf(both, true))
		w.finishEffect(&store.EffectOutcome{ID: e.ID, Owner: "p", Attempt: 2, Success: true})
		w.done(&b.Turn)
		want(w, "after the success", w.failing(10), "")
	}},
	{"O2/sends_and_reminders_for_a_full_mailbox_are_found", func(w *world) {
		w.remind("full", store.Reminder{Operation: "expire", When: actors.In(time.Minute)}, store.Reminder{Operation: "later", When: actors.In(time.Hour)})
		w.send("a", "full", 0, 2)
		w.tell("full")
		w.advance(2 * time.Minute)
		want(w, "moved", len(w.deliver(10, 1))+len(w.fire(10, 1)), 0)
		want(w, "found", w.failing(10), `reminder of cart/full: 1 "" running:false mailbox:1`+"\n"+`send of cart/full: 1 "" running:false mailbox:1`)
	}},
}
