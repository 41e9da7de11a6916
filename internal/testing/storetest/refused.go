package storetest

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
)

// RefusedRow checks that a row which the database refuses delays no other: reminders, sends and recovery report it, try it
// again later, and process the others in the same pass. The store must implement Again, prefix is its table prefix, and exec
// runs a statement on the test's own connection.
func RefusedRow(t *testing.T, s store.Store, prefix string, exec func(statement string) error) {
	w := &world{T: t, Store: s, again: s.(Again)}
	refuse := func(table, operation string) {
		t.Helper()
		statement := "ALTER TABLE " + prefix + table + " ADD CONSTRAINT no_" + operation + " CHECK (operation <> '" + operation + "')"
		if s.Dialect() == "sqlite" {
			statement = "CREATE TRIGGER no_" + operation + " BEFORE INSERT ON " + prefix + table +
				" WHEN NEW.operation = '" + operation + "' BEGIN SELECT RAISE(ABORT, 'refused'); END"
		}
		w.must(exec(statement))
	}
	// refused checks that err reports one row, and returns when that is tried again.
	refused := func(err error) time.Duration {
		t.Helper()
		rows, ok := errors.AsType[store.RefusedRows](err)
		if !ok || len(rows) != 1 || rows[0].Err == nil {
			t.Fatalf("got error %v, want one refused row", err)
		}
		return rows[0].In
	}

	lost := w.second()
	w.register(lost, "lost")
	for i := range 10 {
		e := message(fmt.Sprint("claimed", i))
		e.Message.MaxAttempts, e.Claim = 1, claim("lost")
		if i == 3 {
			e.Message.Operation = "buried"
		}
		w.enqueue(e)
	}
	refuse("dead_letters", "buried")
	w.must(lost.Close())
	w.advance(2 * time.Minute) // without a heartbeat
	rec := w.recover("p")
	want(w, "dead letters beside the refused one", len(rec.Dead), 9)
	want(w, "recovered processes", len(rec.Processes), 1)
	wait := refused(rec.Refused)
	want(w, "refused while it is delayed", len(w.recover("p").Refused), 0)
	w.advance(wait + time.Second)
	want(w, "second wait", refused(w.recover("p").Refused), 2*wait)

	refuse("messages", "bad")
	for i := range 10 {
		operation := "good"
		if i == 3 {
			operation = "bad"
		}
		w.remind(fmt.Sprint("reminded", i), store.Reminder{Operation: operation, When: actors.In(0)})
		a := w.ask("p", fmt.Sprint("source", i))
		c := finishing(&a.Turn)
		c.Sends = []store.Send{{ID: newID(), To: key(fmt.Sprint("target", i)), Message: store.Message{Operation: operation, MaxAttempts: 1}}}
		want(w, "send", w.commit(c).Outcome, store.Done)
	}
	for what, pass := range map[string]func() ([]store.Message, error){
		"reminders": func() ([]store.Message, error) { return w.FireReminders(w.ctx(), 100, 100, 3, 10*time.Second) },
		"sends":     func() ([]store.Message, error) { return w.Deliver(w.ctx(), 100, 100, 10*time.Second) },
	} {
		done, err := pass()
		want(w, what+" beside the refused one", len(done), 9)
		want(w, what+": first wait", refused(err), 10*time.Second)
		done, err = pass()
		want(w, what+" while it is delayed", len(done), 0)
		w.must(err)
		w.advance(11 * time.Second)
		_, err = pass()
		want(w, what+": second wait", refused(err), 20*time.Second)
	}
}
