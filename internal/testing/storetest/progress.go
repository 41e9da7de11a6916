package storetest

import (
	"encoding/json"
	"fmt"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
)

var progressTests = []test{
	{"N2/only_the_current_attempt_reports", func(w *world) {
		_, effects := w.emit("a", 1)
		id := effects[0].ID
		w.claimEffects("p", 1)
		want(w, "the first report", w.reportProgress(id, "p", 1).Outcome, store.Done)
		want(w, "the second report", w.reportProgress(id, "p", 1).Outcome, store.Done)
		want(w, "claimed by another process meanwhile", len(w.claimEffects("q", 1)), 0)
		w.advance(lease + time.Second)
		want(w, "claimed after the lease", len(w.claimEffects("q", 1)), 1)
		late := w.reportProgress(id, "p", 1)
		want(w, "a report of the old attempt", late.Outcome, store.Missing)
		w.gone(late.Message.Message.ID)
		current := w.reportProgress(id, "q", 2)
		want(w, "sequence of the new attempt's report", w.stored(current.Message.Message.ID).Sequence, 4)
		want(w, "its origin", w.stored(current.Message.Message.ID).Origin, store.FromEffect)
		end := &store.EffectOutcome{ID: id, Owner: "q", Attempt: 2, Success: true}
		w.finishEffect(end)
		want(w, "the end of the attempt", end.Outcome, store.Done)
		want(w, "a report after the end", w.reportProgress(id, "q", 2).Outcome, store.Missing)
	}},
	{"N1/a_repeated_report_is_stored_once", func(w *world) {
		_, effects := w.emit("a", 1)
		w.claimEffects("p", 1)
		o := w.reportProgress(effects[0].ID, "p", 1)
		w.finishEffect(o)
		want(w, "outcome", o.Outcome, store.Done)
		want(w, "outcome of the message", o.Message.Outcome, store.Duplicate)
		want(w, "sequence of the next message", w.tell("a").Message.Sequence, 3)
	}},
	{"N4/deleted_reports_leave_the_other_messages_reachable", func(w *world) {
		a, effects := w.emit("a", 1)
		w.claimEffects("p", 1)
		var handled []store.Handled
		report := func() {
			m := w.reportProgress(effects[0].ID, "p", 1).Message.Message
			handled = append(handled, store.Handled{Instance: m.Instance, ID: m.ID, Sequence: m.Sequence})
		}
		for range 2 { // 2 and 3
			report()
			w.done(&w.take("p").Turn)
		}
		w.done(&w.ask("p", "a").Turn) // 4
		report()                      // 5
		rejected := finishing(&w.take("p").Turn)
		rejected.Status, rejected.Result, rejected.Rejection = store.Rejected, nil, json.RawMessage(`{"code":"no"}`)
		w.commit(rejected)
		report() // 6
		w.done(&w.take("p").Turn)
		report() // 7 stays live
		w.tell("a")

		w.forgetReports(handled)
		want(w, "timeline", w.sequences(a.Fence.Instance), "[8 7 5 4 1]")
		_, err := w.Destroy(w.ctx(), key("a"))
		w.must(err)
		w.forgetReports(handled)
		swept, err := w.Sweep(w.ctx(), 100)
		w.must(err)
		want(w, "swept", swept, 5)
	}},
	{"N4/the_newest_message_can_be_deleted", func(w *world) {
		a, effects := w.emit("a", 1)
		w.claimEffects("p", 1)
		m := w.reportProgress(effects[0].ID, "p", 1).Message.Message
		w.done(&w.take("p").Turn)
		w.forgetReports([]store.Handled{{Instance: m.Instance, ID: m.ID, Sequence: m.Sequence}})
		want(w, "timeline", w.sequences(a.Fence.Instance), "[1]")
		w.tell("a")
		want(w, "timeline after another message", w.sequences(a.Fence.Instance), "[3 1]")
	}},
	{"N4/a_report_is_deleted_behind_many_messages", func(w *world) {
		a, effects := w.emit("a", 1)
		w.claimEffects("p", 1)
		m := w.reportProgress(effects[0].ID, "p", 1).Message.Message
		w.done(&w.take("p").Turn)
		later := &store.Flush{}
		for range 1100 {
			later.Enqueues = append(later.Enqueues, message("a"))
		}
		w.flush(later)
		w.forgetReports([]store.Handled{{Instance: m.Instance, ID: m.ID, Sequence: m.Sequence}})
		page, err := w.Timeline(w.ctx(), a.Fence.Instance, later.Enqueues[0].Message.ID, 10)
		w.must(err)
		want(w, "messages before the later ones", len(page)-1, 1)
		w.gone(m.ID)
	}},
	{"N4/a_journal_entry_replaces_another", func(w *world) {
		var instance string
		for _, replaces := range []int64{0, 0, 2} {
			a := w.ask("p", "a")
			c := finishing(&a.Turn)
			c.Journal = &store.JournalChange{Entry: json.RawMessage(`{}`), Age: time.Hour, Revisions: 10, Replaces: replaces}
			w.commit(c)
			instance = a.Fence.Instance
		}
		entries, err := w.Journal(w.ctx(), instance, 1, 3)
		w.must(err)
		var revisions []int64
		for _, e := range entries {
			revisions = append(revisions, e.Revision)
		}
		want(w, "revisions", fmt.Sprint(revisions), "[3 1]")
	}},
}

// reportProgress stores a report of an attempt at an effect.
func (w *world) reportProgress(effect, owner string, attempt int) *store.EffectOutcome {
	w.Helper()
	o := &store.EffectOutcome{ID: effect, Owner: owner, Attempt: attempt, Continues: true, Message: outcome("wrote")}
	w.finishEffect(o)
	return o
}

func (w *world) forgetReports(messages []store.Handled) {
	w.Helper()
	left, err := w.ForgetReports(w.ctx(), messages)
	w.must(err)
	want(w, "reports to try again", len(left), 0)
}

// sequences lists the timeline of an instance.
func (w *world) sequences(instance string) string {
	w.Helper()
	page, err := w.Timeline(w.ctx(), instance, "", 100)
	w.must(err)
	var sequences []int64
	for _, m := range page {
		sequences = append(sequences, m.Sequence)
	}
	return fmt.Sprint(sequences)
}
