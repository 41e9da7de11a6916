package storetest

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
)

// backlogTypes are the actor types of a backlog in the order in which its rows are due.
var backlogTypes = []string{"job:mail", "job:mail", "job:index", "job:index", "job:mail_all", typ}

// wantTypes compares the actor types of messages, in alphabetical order.
func (w *world) wantTypes(what string, messages []store.Message, expected string) {
	w.Helper()
	var types []string
	for i := range messages {
		types = append(types, messages[i].Type)
	}
	slices.Sort(types)
	want(w, what, strings.Join(types, " "), expected)
}

var leftOutTests = []test{
	{"J2/a_scan_past_a_backlog_keeps_the_order_of_the_others", func(w *world) {
		job, urgent, later := message("job"), message("urgent"), message("later")
		job.Message.Type, urgent.Message.Priority, later.When = "job:mail", -1, actors.In(time.Hour)
		skipped := w.tell("skipped").Message.Instance
		for _, e := range []*store.Enqueue{job, later, message("first"), message("second"), urgent} {
			w.enqueue(e)
			w.advance(time.Second)
		}
		var order []string
		for range 4 {
			for _, a := range w.scanWith(&store.Scan{Claim: *claim("p"), Types: []string{typ}, Skip: []string{skipped}, Limit: 1, PastBacklog: true}) {
				order = append(order, a.ActorID)
			}
		}
		want(w, "claimed", strings.Join(order, " "), "urgent first second")
	}},
	{"J2/reminders_pass_those_of_types_that_are_left_out", func(w *world) {
		for n, actorType := range backlogTypes {
			e := message(fmt.Sprint(n))
			e.Message.Type, e.Claim = actorType, claim("p")
			c := finishing(&w.enqueue(e).Claimed.Turn)
			c.Reminders = []store.Reminder{{Operation: "run", When: actors.In(time.Duration(n+1) * time.Minute)}}
			want(w, "commit", w.commit(c).Outcome, store.Done)
		}
		w.advance(time.Hour)
		for _, expected := range []string{"cart job:mail_all", ""} {
			fired, err := w.FireRemindersExcept(w.ctx(), []string{"job:mail", "job:index"}, 2, 100, 3, time.Second)
			w.must(err)
			w.wantTypes("the others", fired, expected)
		}
		w.wantTypes("the rest", w.fire(10, 100), "job:index job:index job:mail job:mail")
	}},
	{"J2/sends_pass_those_to_types_that_are_left_out", func(w *world) {
		c := finishing(&w.ask("p", "source").Turn)
		for _, actorType := range backlogTypes {
			c.Sends = append(c.Sends, store.Send{ID: newID(), To: store.Key{Type: actorType, ID: "a"}, Message: store.Message{Operation: "run", MaxAttempts: 1}})
		}
		want(w, "commit", w.commit(c).Outcome, store.Done)
		for _, expected := range []string{"cart job:mail_all", ""} {
			moved, err := w.DeliverExcept(w.ctx(), []string{"job:mail", "job:index"}, 2, 100, time.Second)
			w.must(err)
			w.wantTypes("the others", moved, expected)
		}
		w.wantTypes("the rest", w.deliver(10, 100), "job:index job:index job:mail job:mail")
	}},
}
