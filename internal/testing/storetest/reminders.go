package storetest

import (
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
)

// remind commits a turn of an actor with changes of its schedule.
func (w *world) remind(actor string, changes ...store.Reminder) *store.ClaimedActor {
	w.Helper()
	a := w.ask("p", actor)
	c := finishing(&a.Turn)
	for _, r := range changes {
		c.Reminders = append(c.Reminders, r)
	}
	want(w, "remind", w.commit(c).Outcome, store.Done)
	w.release(a.Fence, a.ID)
	return a
}

func (w *world) fire(limit, mailboxCap int) []store.Message {
	w.Helper()
	got, err := w.FireReminders(w.ctx(), limit, mailboxCap, 3, 10*time.Second)
	w.must(err)
	return got
}

var reminderTests = []test{
	{"G25/a_reminder_fires_once", func(w *world) {
		a := w.remind("a", store.Reminder{Operation: "expire", Arguments: json.RawMessage(`{"x":1}`), When: actors.In(time.Minute)})
		want(w, "too early", len(w.fire(10, 100)), 0)
		w.advance(time.Minute + time.Second)
		got := w.fire(10, 100)
		if len(got) != 1 {
			w.Fatalf("%d messages", len(got))
		}
		m := w.stored(got[0].ID)
		want(w, "operation", m.Operation, "expire")
		want(w, "arguments", string(m.Arguments), `{"x":1}`)
		want(w, "origin", m.Origin, store.FromReminder)
		want(w, "max attempts", m.MaxAttempts, 3)
		want(w, "instance", m.Instance, a.Fence.Instance)
		want(w, "once", len(w.fire(10, 100)), 0)
		want(w, "no reminder is left", len(w.reminders(a.Fence.Instance)), 0)
		want(w, "it runs", w.take("p").ID, m.ID)
	}},
	{"G25/a_reminder_replaces_the_one_with_its_operation_and_key", func(w *world) {
		at := w.now().Add(time.Hour).Truncate(time.Microsecond)
		a := w.remind("a",
			store.Reminder{Operation: "expire", When: actors.In(time.Second)},
			store.Reminder{Operation: "expire", When: actors.At(at), Interval: time.Minute, CatchUp: actors.All},
			store.Reminder{Operation: "expire", Key: "k", When: actors.In(time.Second)},
			store.Reminder{Operation: "other", Key: "k", When: actors.In(time.Second)},
			store.Reminder{Operation: "other", Key: "k", Cancel: true},
			store.Reminder{Operation: "never", Cancel: true},
		)
		reminders := w.reminders(a.Fence.Instance)
		slices.SortFunc(reminders, func(a, b actors.Reminder) int { return len(a.Key) - len(b.Key) })
		if len(reminders) != 2 {
			w.Fatalf("reminders: %v", reminders)
		}
		want(w, "operation", reminders[0].Operation, "expire")
		want(w, "next", reminders[0].Next.Equal(at), true)
		want(w, "interval", reminders[0].Interval, time.Minute)
		want(w, "catch-up", reminders[0].CatchUp, actors.All)
		want(w, "key", reminders[1].Key, "k")
		want(w, "default catch-up", reminders[1].CatchUp, actors.Latest)
	}},
	{"G25/cancel_wins_over_what_is_due_but_not_enqueued", func(w *world) {
		w.remind("a", store.Reminder{Operation: "expire", When: actors.In(time.Second)})
		w.advance(time.Minute)
		w.remind("a", store.Reminder{Operation: "expire", Cancel: true})
		want(w, "fired", len(w.fire(10, 100)), 0)
	}},
	{"D43/intervals_stay_on_their_grid", func(w *world) {
		first := w.now().Add(time.Minute).Truncate(time.Microsecond)
		a := w.remind("a", store.Reminder{Operation: "tick", When: actors.At(first), Interval: time.Minute})
		w.advance(time.Minute)
		for i := range w.sized("occurrences", 20, 1000) {
			w.advance(time.Duration(i%50) * time.Second) // fire late, by varying amounts
			w.fire(10, 1000)
			next := w.reminders(a.Fence.Instance)[0].Next
			want(w, "on the grid", next.Sub(first)%time.Minute, 0)
			want(w, "ahead", next.After(w.now()), true)
			w.advance(next.Sub(w.now()))
		}
	}},
	{"D43/a_calendar_has_one_occurrence_a_day", func(w *world) {
		nine := actors.Daily("09:00", time.UTC)
		a := w.remind("a",
			store.Reminder{Operation: "latest", When: nine},
			store.Reminder{Operation: "all", When: nine, CatchUp: actors.All})
		first := w.reminders(a.Fence.Instance)[0].Next
		want(w, "the first time", first, nine.From(w.now()))
		want(w, "too early", len(w.fire(10, 100)), 0)
		w.advance(first.Sub(w.now()) + time.Second)
		want(w, "on the first day", len(w.fire(10, 100)), 2)
		want(w, "once", len(w.fire(10, 100)), 0)
		w.advance(72 * time.Hour)
		fired := map[string]int{}
		for _, m := range w.fire(10, 100) {
			fired[m.Operation]++
		}
		want(w, "after three days", fmt.Sprint(fired), "map[all:3 latest:1]")
		for _, reminder := range w.reminders(a.Fence.Instance) {
			want(w, "the next time of "+reminder.Operation, reminder.Next, first.AddDate(0, 0, 4))
			want(w, "its schedule", reminder.Calendar, "UTC 0 9 * * *")
		}
		listed, err := w.Reminders(w.ctx(), store.ReminderPage{Limit: 10})
		w.must(err)
		want(w, "the schedule that operators see", listed[0].Calendar, "UTC 0 9 * * *")
	}},
	{"D44/latest_sends_one_and_goes_on_with_the_grid", func(w *world) {
		a := w.remind("a", store.Reminder{Operation: "tick", When: actors.In(time.Hour), Interval: time.Hour, CatchUp: actors.Latest})
		first := w.reminders(a.Fence.Instance)[0].Next
		w.advance(100*time.Hour + 30*time.Minute)
		want(w, "fired", len(w.fire(10_000, 10_000)), 1)
		want(w, "next", w.reminders(a.Fence.Instance)[0].Next.Sub(first), 100*time.Hour)
	}},
	{"D44/all_sends_every_one_in_bounded_passes", catchUpAll},
	{"D44/a_full_mailbox_waits_and_loses_nothing", func(w *world) {
		a := w.remind("a", store.Reminder{Operation: "tick", When: actors.In(time.Minute), Interval: time.Minute, CatchUp: actors.All})
		first := w.reminders(a.Fence.Instance)[0].Next
		w.advance(10*time.Minute + 30*time.Second)
		w.remind("b", store.Reminder{Operation: "tick", When: actors.In(0)})
		got := w.fire(100, 3)
		want(w, "up to the cap, and the other actor's", len(got), 3+1)
		want(w, "not at once again", len(w.fire(100, 3)), 0)
		for fired := 3; ; {
			for _, b := range w.scan("p", 10) {
				w.done(&b.Turn)
				w.release(b.Fence, b.ID)
			}
			w.advance(11 * time.Second)
			fired += len(w.fire(100, 3))
			next := w.reminders(a.Fence.Instance)[0].Next
			want(w, "occurrences", time.Duration(fired)*time.Minute, next.Sub(first))
			if next.After(w.now()) || w.Failed() {
				break
			}
		}
	}},
	{"G26/a_destroyed_actor_is_not_reminded", func(w *world) {
		w.remind("a", store.Reminder{Operation: "expire", When: actors.In(time.Second)})
		w.advance(time.Minute)
		_, err := w.Destroy(w.ctx(), key("a"))
		w.must(err)
		want(w, "fired", len(w.fire(10, 100)), 0)
		want(w, "nothing was recreated", w.snapshot("a").Instance, "")
	}},
	{"G25/a_reminder_can_be_set_for_the_year_9999", func(w *world) {
		at := time.Date(9999, 12, 31, 23, 59, 59, 0, time.UTC)
		a := w.remind("a", store.Reminder{Operation: "far", When: actors.At(at)})
		want(w, "next", w.reminders(a.Fence.Instance)[0].Next.Equal(at), true)
		want(w, "fired", len(w.fire(10, 100)), 0)
	}},
}

// catchUpAll fires occurrences that one reminder missed for days, beside those of other actors that are due now.
func catchUpAll(w *world) {
	missed, others := w.sized("missed occurrences", 120, 3600), w.sized("others", 50, 10_000)
	w.remind("a", store.Reminder{Operation: "tick", When: actors.In(time.Hour), Interval: time.Hour, CatchUp: actors.All})
	w.advance(time.Duration(missed)*time.Hour + 10*time.Minute)
	for i := range others {
		w.remind(fmt.Sprint("other", i), store.Reminder{Operation: "once", When: actors.In(0)})
	}
	count := map[string]int{}
	passes, firstAll := 0, 0
	for {
		got := w.fire(20, 10_000)
		if len(got) == 0 {
			break
		}
		if len(got) > 20 {
			w.Fatalf("a pass of %d", len(got))
		}
		passes++
		for _, m := range got {
			count[m.ActorID]++
		}
		if len(count) == others+1 && firstAll == 0 {
			firstAll = passes
		}
		if passes > 100+missed+others {
			w.Fatal("the reminders never stop firing")
		}
	}
	want(w, "occurrences", count["a"], missed)
	for i := range others {
		want(w, "others", count[fmt.Sprint("other", i)], 1)
	}
	if firstAll > 2+others/10 {
		w.Errorf("the others were served after %d passes of 20", firstAll)
	}
	sequences := w.tell("a").Message.Sequence
	want(w, "one message for each occurrence", sequences, int64(count["a"])+2)
}
