package storetest

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
)

var (
	epoch = time.Unix(0, 0).UTC()

	// earlyTimes are those that a store could take for "no time", and their neighbors.
	earlyTimes = []time.Time{
		epoch, epoch.Add(time.Nanosecond), epoch.Add(time.Microsecond), epoch.Add(-time.Microsecond), epoch.AddDate(-1, 0, 0),
		{}, time.Time{}.Add(time.Nanosecond), time.Time{}.AddDate(-1, 0, 0),
	}
)

// isDue fails the test unless a time of Store.Due makes the runtime look for the work now.
func (w *world) isDue(what string, at time.Time) {
	w.Helper()
	if at.IsZero() || at.After(w.now()) {
		w.Errorf("%s: due at %v, want a time that has passed", what, at)
	}
}

var dueTimeTests = []test{
	{"G25/a_reminder_at_an_early_time_is_due_and_listed", func(w *world) {
		for _, at := range earlyTimes {
			a := w.remind(newID(), store.Reminder{Operation: "once", When: actors.At(at)})
			w.isDue(at.String(), w.due().Reminders)
			w.isDue(at.String()+", for its actor", w.reminders(a.Fence.Instance)[0].Next)
			listed, err := w.Reminders(w.ctx(), store.ReminderPage{Limit: 10})
			w.must(err)
			want(w, at.String()+": listed", len(listed), 1)
			counts, err := w.Count(w.ctx(), 10)
			w.must(err)
			w.isDue(at.String()+", for operators", counts.ReminderSince)
			want(w, at.String()+": fired", len(w.fire(10, 100)), 1)
			want(w, at.String()+": none is left", w.due().Reminders.IsZero(), true)
		}
	}},
	{"D43/an_interval_from_an_early_time_keeps_its_grid", func(w *world) {
		const day = 24 * time.Hour
		w.advance(w.now().Truncate(day).Add(day + time.Hour).Sub(w.now()))
		for _, at := range []time.Time{epoch, epoch.Add(-day), epoch.Add(-15 * time.Hour)} {
			a := w.remind(newID(), store.Reminder{Operation: "tick", When: actors.At(at), Interval: day})
			w.isDue(at.String(), w.due().Reminders)
			want(w, at.String()+": fired", len(w.fire(10, 100)), 1)
			next := w.reminders(a.Fence.Instance)[0].Next
			want(w, at.String()+": on the grid", next.Sub(at)%day, 0)
			want(w, at.String()+": within a day", next.After(w.now()) && next.Sub(w.now()) <= day, true)
		}
	}},
	{"D44/all_catches_up_through_the_epoch", func(w *world) { // its row has times below, at and above 0
		a := w.remind("a", store.Reminder{Operation: "tick", When: actors.At(epoch.Add(-2 * time.Hour)), Interval: time.Hour, CatchUp: actors.All})
		for hour := -2; hour <= 1; hour++ {
			what := fmt.Sprint("hour ", hour)
			w.isDue(what, w.due().Reminders)
			reminders := w.reminders(a.Fence.Instance)
			if len(reminders) != 1 {
				w.Fatalf("%s: the actor has %d reminders", what, len(reminders))
			}
			want(w, what+": next", reminders[0].Next, epoch.Add(time.Duration(hour)*time.Hour))
			want(w, what+": fired", len(w.fire(1, 100)), 1)
		}
	}},
	{"G25/a_row_with_an_early_time_hides_no_reminder", func(w *world) {
		w.remind("a", store.Reminder{Operation: "once", When: actors.In(0)})
		for _, at := range earlyTimes { // with All, the row has this very time
			w.remind("b", store.Reminder{Operation: "tick", When: actors.At(at), Interval: time.Hour, CatchUp: actors.All})
			w.isDue(at.String(), w.due().Reminders)
		}
	}},
	{"G25/messages_and_sends_at_an_early_time_are_due", func(w *world) {
		for _, at := range earlyTimes {
			c := finishing(&w.ask("p", newID()).Turn)
			c.Sends = []store.Send{{ID: newID(), To: key(newID()), When: actors.At(at), Message: store.Message{Operation: "hold", MaxAttempts: 1}}}
			want(w, "send", w.commit(c).Outcome, store.Done)
			w.isDue(at.String()+": send", w.due().Sends)
			want(w, at.String()+": delivered", len(w.deliver(10, 100)), 1)
			w.done(&w.take("p").Turn)

			e := message(newID())
			e.When = actors.At(at)
			w.flush(&store.Flush{Enqueues: []*store.Enqueue{e}})
			w.isDue(at.String()+": message", w.due().Messages)
			w.done(&w.take("p").Turn)
		}
	}},
	{"F24/the_answers_of_a_destroyed_actor_are_due", func(w *world) {
		w.call("a", "target")
		called := w.take("p")
		w.fail(&store.Failure{Fence: called.Fence, Message: called.ID, Sequence: called.Sequence, Final: true, ErrorKind: "bug"})
		w.destroy("target")
		w.isDue("the answer", w.due().Sends)
		w.answered("failed")
	}},
	{"D43/a_calendar_that_cannot_be_read_waits_and_is_reported", func(w *world) {
		unknown := actors.Cron("*/5 * * * *", time.FixedZone("Mars/Olympus", 0)) // as stored by a host that knows this location
		a := w.remind("a",
			store.Reminder{Operation: "tick", Key: "1", When: unknown},
			store.Reminder{Operation: "tick", Key: "2", When: unknown},
			store.Reminder{Operation: "until", When: actors.In(time.Hour)})
		before := w.reminders(a.Fence.Instance)[0]
		w.advance(before.Next.Sub(w.now()))
		for _, others := range []int{1, 0} {
			fired, err := w.FireReminders(w.ctx(), 10, 100, 3, 10*time.Second)
			want(w, "fired", len(fired), others)
			rows, _ := errors.AsType[store.RefusedRows](err)
			if len(rows) != 1 || !strings.Contains(rows[0].Error(), `"Mars/Olympus"`) || !strings.Contains(rows[0].Error(), "time/tzdata") {
				w.Fatalf("got %v, want one report that names the location and the fix", err)
			}
			want(w, "the reminder", w.reminders(a.Fence.Instance)[0], before)
			want(w, "not at once again", len(w.fire(10, 100)), 0)
			w.advance(time.Minute)
		}
	}},
}
