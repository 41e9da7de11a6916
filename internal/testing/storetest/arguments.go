package storetest

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
)

// amongUnknown returns a list that has id at its beginning, in its middle and at its end. It is too long for one statement of MySQL.
func amongUnknown(id string) []string {
	var unknown []string
	for range 250 {
		unknown = append(unknown, newID())
	}
	return slices.Concat([]string{id}, unknown, []string{id}, unknown, []string{id})
}

// argumentTests call the methods for operators with arguments at the edges of what they take.
var argumentTests = []test{
	{"O2/arguments/an_actor_that_is_named_repeatedly_is_read_once", func(w *world) {
		w.tell("a")
		states, err := w.States(w.ctx(), typ, amongUnknown("a"))
		w.must(err)
		want(w, "states", len(states), 1)
		statuses, err := w.ActorStatuses(w.ctx(), amongUnknown(w.snapshot("a").Instance))
		w.must(err)
		want(w, "statuses", len(statuses), 1)
	}},
	{"O2/arguments/lists_may_be_empty_or_long", func(w *world) {
		var queues []string
		for i := range 450 {
			queues = append(queues, fmt.Sprint("queue", i))
		}
		for _, name := range []string{queues[0], queues[449]} {
			w.must(w.StopQueue(w.ctx(), name, w.now().Add(time.Hour)))
		}
		for n, expected := range map[int]int{0: 0, 449: 1, 450: 2} {
			stopped, err := w.StoppedQueues(w.ctx(), queues[:n])
			w.must(err)
			want(w, fmt.Sprintf("stopped among %d queues", n), len(stopped), expected)
		}
		w.tell("a")
		states, err := w.States(w.ctx(), typ, nil)
		w.must(err)
		want(w, "states of no actors", len(states), 0)
		statuses, err := w.ActorStatuses(w.ctx(), nil)
		w.must(err)
		want(w, "statuses of no actors", len(statuses), 0)
	}},
	{"O2/arguments/a_timeline_with_a_limit_of_zero_is_empty", func(w *world) {
		w.tell("a")
		for limit := range 2 {
			list, err := w.Timeline(w.ctx(), w.snapshot("a").Instance, "", limit)
			w.must(err)
			want(w, "messages", len(list), limit)
		}
	}},
	{"O2/arguments/an_unknown_list_of_dead_letters_is_refused", func(w *world) {
		_, err := w.ListLetters(w.ctx(), store.LetterPage{List: 77, Causes: []store.Cause{{}}, Limit: 10})
		if err == nil || !strings.Contains(err.Error(), "List is 77") {
			w.Errorf("got %v, want an error that names the list", err)
		}
	}},
	{"G25/arguments/reminders_at_the_epoch_and_before_it_are_listed", func(w *world) {
		times := []time.Time{time.Unix(-3600, 0).UTC(), time.Unix(0, 0).UTC(), time.Unix(3600, 0).UTC()}
		for i, at := range times {
			w.remind(fmt.Sprint("a", i), store.Reminder{Operation: "tick", When: actors.At(at), Interval: 24 * time.Hour, CatchUp: actors.All})
		}
		for _, p := range []store.ReminderPage{{Limit: 1}, {Limit: 1, Type: typ}} {
			var listed []time.Time
			for range len(times) + 1 {
				page, err := w.Reminders(w.ctx(), p)
				w.must(err)
				for _, r := range page {
					listed, p.After = append(listed, r.Next), r
				}
			}
			want(w, "occurrences", fmt.Sprint(listed), fmt.Sprint(times))
		}
	}},
}
