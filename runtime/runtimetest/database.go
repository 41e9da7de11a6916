package runtimetest

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime"
)

// Actor is an actors.Ref of any type.
type Actor interface{ Address() (typ, id string) }

func addressOf(a Actor) actors.Address {
	typ, id := a.Address()
	return actors.Address{Type: typ, ID: id}
}

// Snapshot returns an actor's committed state from the database, or the fresh state if it has none. No policy is asked;
// actors.Ref has a Snapshot that does.
func Snapshot[S any](t testing.TB, rt *Runtime, ref actors.Ref[S]) S {
	t.Helper()
	address := addressOf(ref)
	snap, err := rt.Committed(context.Background(), address)
	if err != nil {
		t.Fatalf("snapshot of %s/%s: %v", address.Type, address.ID, err)
	}
	state, err := ref.Type().Definition().StateOf(snap)
	if err != nil {
		t.Fatalf("snapshot of %s/%s: %v", address.Type, address.ID, err)
	}
	return *state.(*S)
}

// Pending returns the number of an actor's unfinished messages, including those that wait for their time or for another attempt.
func (rt *Runtime) Pending(t testing.TB, actor Actor) int {
	t.Helper()
	a := addressOf(actor)
	list, err := rt.DB.States(context.Background(), a.Type, []string{a.ID})
	if err != nil {
		t.Fatalf("read the mailbox of %s/%s: %v", a.Type, a.ID, err)
	}
	if len(list) == 0 {
		return 0
	}
	return list[0].Pending
}

// MailboxEmpty drains and fails the test if the actor has an unfinished message.
func (rt *Runtime) MailboxEmpty(t testing.TB, actor Actor) {
	t.Helper()
	rt.Drain(t)
	if n := rt.Pending(t, actor); n > 0 {
		a := addressOf(actor)
		t.Errorf("%s/%s has %d unfinished messages, want none", a.Type, a.ID, n)
	}
}

// Reminders returns an actor's pending reminders, with their next time.
func (rt *Runtime) Reminders(t testing.TB, actor Actor) []actors.Reminder {
	t.Helper()
	a := addressOf(actor)
	snap, err := store.ReadSnapshot(context.Background(), rt.DB, a)
	if err != nil {
		t.Fatalf("read %s/%s: %v", a.Type, a.ID, err)
	}
	if snap.Instance == "" {
		return nil
	}
	reminders, err := rt.DB.RemindersOf(context.Background(), snap.Instance)
	if err != nil {
		t.Fatalf("read the schedule of %s/%s: %v", a.Type, a.ID, err)
	}
	return reminders
}

// DeadLetters returns the messages that were given up, the newest first, with error texts and arguments. No policy is asked.
func (rt *Runtime) DeadLetters(t testing.TB) (letters []runtime.DeadLetter) {
	t.Helper()
	stored, err := rt.DB.DeadLetters(context.Background(), runtime.MaxAdminList)
	if err != nil {
		t.Fatalf("read the dead letters: %v", err)
	}
	for i := range stored {
		d, m := &stored[i], &stored[i].Message
		letters = append(letters, runtime.DeadLetter{
			ID: d.ID, Type: m.Type, ActorID: m.ActorID, Operation: m.Operation, Sequence: m.Sequence, Attempts: m.Attempts,
			EnqueuedAt: m.EnqueuedAt, FailedAt: d.FailedAt, ErrorKind: d.ErrorKind, ErrorText: d.ErrorText,
			Arguments: m.Arguments, Replacement: d.Replacement,
		})
	}
	return letters
}

// NoDeadLetters drains and fails the test if a message was given up, with each one's error.
func (rt *Runtime) NoDeadLetters(t testing.TB) {
	t.Helper()
	rt.Drain(t)
	if letters := rt.DeadLetters(t); len(letters) > 0 {
		var text strings.Builder
		for _, d := range letters {
			text.WriteString(fmt.Sprintf("\n\t%s/%s %s, after %d attempts: %s", d.Type, d.ActorID, d.Operation, d.Attempts, d.ErrorText))
		}
		t.Errorf("%d dead letters, want none%s", len(letters), text.String())
	}
}
