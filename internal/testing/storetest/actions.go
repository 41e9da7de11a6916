package storetest

import (
	"context"
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
)

// Host acts as an application with its own tables in the store's database. Stores passed to Run must implement it.
type Host interface {
	// Ledger creates an empty table with one text column, its primary key, and returns its name.
	Ledger(t *testing.T) string
	// Exec runs a statement in a commit action's transaction, under any ctx.
	Exec(ctx context.Context, tx actors.Tx, statement string) error
	// End calls the transaction's own Commit or Rollback.
	End(ctx context.Context, tx actors.Tx, commit bool) error
	// Slow returns a statement that takes a minute.
	Slow() string
	// Deadlock returns a statement that fails with a deadlock error, or "" if the database has no deadlocks.
	Deadlock() string
	// Lines reads a table created by Ledger, in order. It uses the application's own connection if there is one.
	Lines(t *testing.T, table string) []string
}

// ledger is an application's table.
type ledger struct {
	Host
	*world
	table string
}

func (w *world) ledger() *ledger {
	w.Helper()
	h, ok := w.Store.(Host)
	if !ok {
		w.Fatalf("%T does not implement Host", w.Store)
	}
	return &ledger{h, w, h.Ledger(w.T)}
}

// write inserts a row in a commit action's transaction.
func (l *ledger) write(ctx context.Context, tx actors.Tx, line string) error {
	return l.Exec(ctx, tx, "INSERT INTO "+l.table+" VALUES ('"+line+"')")
}

// writing returns a commit action that inserts one row.
func (l *ledger) writing(line string) func(context.Context, actors.Tx) error {
	return func(ctx context.Context, tx actors.Tx) error { return l.write(ctx, tx, line) }
}

// writeBeforeLimit inserts a row in an action that is going to miss its limit. On a slow machine, the limit may end the insert.
func (l *ledger) writeBeforeLimit(ctx context.Context, tx actors.Tx) {
	err := l.write(ctx, tx, "late")
	if end, _ := ctx.Deadline(); err != nil && time.Now().Before(end) {
		l.Errorf("write before the limit: %v", err)
	}
}

func (l *ledger) expect(lines ...string) {
	l.Helper()
	if got := l.Lines(l.T, l.table); !slices.Equal(got, lines) {
		l.Errorf("the application's table holds %q, want %q", got, lines)
	}
}

// failedAction expects that nothing of a commit was written, and that its turn can go on.
func (l *ledger) failedAction(what string, a *store.ClaimedActor, c *store.Commit) {
	l.Helper()
	want(l.world, what+": outcome", l.commit(c).Outcome, store.Failed)
	want(l.world, what+": has an error", c.Err != nil, true)
	want(l.world, what+": state", l.snapshot(a.ActorID).State == nil, true)
	want(l.world, what+": message", l.waits(a.ID), "running")
	want(l.world, what+": reminders", len(l.reminders(a.Fence.Instance)), 0)
	want(l.world, what+": effects", l.due().Effects.IsZero(), true)
	want(l.world, what+": sends", l.due().Sends.IsZero(), true)
	l.expect()
	l.neighbour(what)
}

// neighbour expects that the store serves another actor.
func (l *ledger) neighbour(what string) {
	l.Helper()
	b := l.ask("p", newID())
	want(l.world, what+": a neighbour", l.commit(finishing(&b.Turn)).Outcome, store.Done)
}

var errAction = errors.New("error from the action")

var actionTests = []test{
	{"G12/an_action_commits_with_its_turn", func(w *world) {
		l := w.ledger()
		a := w.ask("p", "a")
		c := full(&a.Turn)
		ran := 0
		c.Action = func(ctx context.Context, tx actors.Tx) error {
			ran++
			want(w, "ctx is marked as in a transaction", untyped.InTransaction(ctx), true)
			_, bounded := ctx.Deadline()
			want(w, "it has a limit", bounded, true)
			return errors.Join(l.write(ctx, tx, "one"), l.write(ctx, tx, "two"))
		}
		before := w.Stats().Commits
		want(w, "outcome", w.commit(c).Outcome, store.Done)
		want(w, "commits", w.Stats().Commits-before, 1)
		want(w, "runs", ran, 1)
		l.expect("one", "two")
		want(w, "state", string(w.snapshot("a").State), `{"n":1}`)
		want(w, "broadcast", w.snapshot("a").Broadcast, 1)
		want(w, "status", w.stored(a.ID).Status, store.Completed)
		want(w, "reminders", len(w.reminders(a.Fence.Instance)), 1)
		want(w, "effect due", w.due().Effects.IsZero(), false)
		want(w, "the lease has ended", w.renew(a.Fence, lease).Outcome, store.Fenced)
		l.neighbour("afterwards")
	}},
	{"G12/a_commit_with_an_action_claims_the_next_message", func(w *world) {
		l := w.ledger()
		w.tell("a")
		second := w.tell("a")
		a := w.take("p")
		c := finishing(&a.Turn)
		c.ClaimNext, c.Action = true, l.writing("first")
		want(w, "outcome", w.commit(c).Outcome, store.Done)
		if c.NextTurn == nil || c.NextTurn.ID != second.Message.ID {
			w.Fatal("the next message is not claimed")
		}
		d := finishing(c.NextTurn)
		d.Action = l.writing("second")
		want(w, "outcome", w.commit(d).Outcome, store.Done)
		want(w, "the lease has ended", w.renew(a.Fence, lease).Outcome, store.Fenced)
		l.expect("first", "second")
	}},
	{"G12/an_action_that_fails_leaves_nothing", func(w *world) {
		l := w.ledger()
		a := w.ask("p", "a")
		c := full(&a.Turn)
		c.Action = func(ctx context.Context, tx actors.Tx) error {
			w.must(l.write(ctx, tx, "lost"))
			return errAction
		}
		l.failedAction("error", a, c)
		want(w, "the error", errors.Is(c.Err, errAction), true)
		f := w.fail(failing(&a.Turn))
		want(w, "the attempt's failure", f.Outcome, store.Done)
		w.advance(time.Minute)
		again := w.take("p")
		c = finishing(&again.Turn)
		c.Action = l.writing("kept")
		want(w, "the second attempt", w.commit(c).Outcome, store.Done)
		l.expect("kept")
	}},
	{"G12/an_action_stays_atomic_if_a_statement_fails", func(w *world) {
		// A failed statement aborts the transaction only on some databases. If the action ignores the error, the commit must still be atomic.
		l := w.ledger()
		a := w.ask("p", "a")
		c := full(&a.Turn)
		c.Action = func(ctx context.Context, tx actors.Tx) error {
			w.must(l.write(ctx, tx, "a"))
			return l.write(ctx, tx, "a")
		}
		l.failedAction("returned error", a, c)
		want(w, "a violated constraint is final", actors.IsPermanent(c.Err), true)
		c = full(&a.Turn)
		c.Action = func(ctx context.Context, tx actors.Tx) error {
			w.must(l.write(ctx, tx, "a"))
			if err := l.write(ctx, tx, "a"); err == nil {
				w.Error("a second row with one primary key")
			}
			return nil
		}
		switch w.commit(c).Outcome {
		case store.Done:
			l.expect("a")
			want(w, "state", string(w.snapshot("a").State), `{"n":1}`)
		case store.Failed:
			l.expect()
			want(w, "state", w.snapshot("a").State == nil, true)
		default:
			w.Errorf("swallowed: %s, %v", c.Outcome, c.Err)
		}
		l.neighbour("afterwards")
	}},
	{"G12/an_action_that_loses_a_deadlock_runs_again", func(w *world) {
		l := w.ledger()
		if l.Deadlock() == "" {
			w.Skip("this database has no deadlocks")
		}
		a := w.ask("p", "a")
		c := full(&a.Turn)
		runs := 0
		c.Action = func(ctx context.Context, tx actors.Tx) error {
			w.must(l.write(ctx, tx, "once"))
			if runs++; runs < 3 {
				return l.Exec(ctx, tx, l.Deadlock())
			}
			return nil
		}
		want(w, "outcome", w.commit(c).Outcome, store.Done)
		want(w, "runs", runs, 3)
		l.expect("once")
		c = full(&w.ask("p", "b").Turn)
		c.Action = func(ctx context.Context, tx actors.Tx) error { return l.Exec(ctx, tx, l.Deadlock()) }
		want(w, "one that always loses", w.commit(c).Outcome, store.Failed)
		want(w, "it is final", actors.IsPermanent(c.Err), false)
	}},
	{"G12/an_action_that_ends_the_transaction_fails", func(w *world) {
		l := w.ledger()
		a := w.ask("p", "a")
		for _, commit := range []bool{true, false} {
			for _, goesOn := range []bool{true, false} {
				c := full(&a.Turn)
				c.Action = func(ctx context.Context, tx actors.Tx) error {
					w.must(l.write(ctx, tx, "before"))
					_ = l.End(ctx, tx, commit)
					if goesOn {
						_ = l.write(ctx, tx, "after")
					}
					return nil
				}
				l.failedAction("commit or rollback", a, c)
				want(w, "the error", errors.Is(c.Err, store.ErrActionEnded), true)
			}
		}
	}},
	{"G7/a_lost_fence_runs_no_action", func(w *world) {
		l := w.ledger()
		a := w.ask("p", "a")
		c := finishing(&a.Turn)
		c.Action = l.writing("stale")
		stolen := *c
		stolen.Fence.Token = "another"
		want(w, "another token", w.commit(&stolen).Outcome, store.Fenced)
		w.advance(lease + time.Second)
		want(w, "an expired lease", w.commit(c).Outcome, store.Fenced)
		w.recover("q")
		b := w.take("q")
		want(w, "a stale owner", w.commit(c).Outcome, store.Fenced)
		d := finishing(&b.Turn)
		d.Action = l.writing("fresh")
		want(w, "the new owner", w.commit(d).Outcome, store.Done)
		want(w, "a repeated commit", w.commit(d).Outcome, store.Fenced)
		l.expect("fresh")
	}},
	{"G7/an_action_is_rolled_back_if_its_lease_expires", func(w *world) {
		l := w.ledger()
		a := w.ask("p", "a")
		c := full(&a.Turn)
		c.Action = func(ctx context.Context, tx actors.Tx) error {
			w.advance(lease + time.Second)
			return l.write(ctx, tx, "lost")
		}
		want(w, "outcome", w.commit(c).Outcome, store.Fenced)
		want(w, "state", w.snapshot("a").State == nil, true)
		l.expect()
	}},
	{"G12/an_action_is_rolled_back_if_the_commit_is_refused", func(w *world) {
		l := w.ledger()
		a := w.ask("p", "a")
		c := full(&a.Turn)
		w.commit(c)
		b := w.ask("p", "b")
		bad := full(&b.Turn)
		bad.Effects = append(bad.Effects, store.Effect{ID: c.Effects[0].ID, Name: "charge", MaxAttempts: 1})
		bad.Action = l.writing("lost")
		want(w, "outcome", w.commit(bad).Outcome, store.Refused)
		want(w, "state", w.snapshot("b").State == nil, true)
		l.expect()
		w.done(&b.Turn)
	}},
	{"G11/an_action_must_be_alone_in_its_flush", func(w *world) {
		l := w.ledger()
		a, b := w.ask("p", "a"), w.ask("p", "b")
		c := finishing(&a.Turn)
		c.Action = l.writing("lost")
		for _, f := range []*store.Flush{
			{Commits: []*store.Commit{c, finishing(&b.Turn)}},
			{Commits: []*store.Commit{c}, Enqueues: []*store.Enqueue{message("d")}},
			{Commits: []*store.Commit{c}, Delivered: []string{newID()}},
		} {
			if err := w.Flush(w.ctx(), f); !errors.Is(err, store.ErrNotAlone) {
				w.Errorf("flush with other items: %v", err)
			}
		}
		l.expect()
		want(w, "state of the other actor", w.snapshot("b").State == nil, true)
	}},
	{"G11/an_action_has_a_limit", func(w *world) {
		l := w.ledger()
		a := w.ask("p", "a")
		c := full(&a.Turn)
		c.Action = func(ctx context.Context, tx actors.Tx) error {
			l.writeBeforeLimit(ctx, tx)
			<-ctx.Done()
			return nil // ignores the timeout
		}
		l.failedAction("blocking action", a, c)
		if _, ok := errors.AsType[*store.WriteLimit](c.Err); !ok {
			w.Errorf("blocking action: %v", c.Err)
		}
	}},
	{"G11/an_action_that_ignores_its_limit_is_abandoned", func(w *world) {
		l := w.ledger()
		a := w.ask("p", "a")
		c := full(&a.Turn)
		let, written := make(chan struct{}), make(chan error, 1)
		c.Action = func(ctx context.Context, tx actors.Tx) error {
			l.writeBeforeLimit(ctx, tx)
			<-let
			written <- l.write(context.Background(), tx, "too late")
			return nil
		}
		l.failedAction("unresponsive action", a, c)
		if _, ok := errors.AsType[*store.WriteLimit](c.Err); !ok {
			w.Errorf("unresponsive action: %v", c.Err)
		}
		close(let)
		if err := <-written; err == nil {
			w.Error("the abandoned action can still write")
		}
		l.expect()
		again := finishing(&a.Turn)
		again.Action = l.writing("in time")
		// The abandoned connection may keep the row locked for a moment, and a slow machine may miss the limit.
		for end := time.Now().Add(lease / 2); time.Now().Before(end); again.Err = nil {
			outcome := w.commit(again).Outcome
			if _, late := errors.AsType[*store.WriteLimit](again.Err); outcome != store.Busy && !late {
				break
			}
		}
		want(w, "another try", again.Outcome, store.Done)
		l.expect("in time")
	}},
	{"G11/a_statement_under_another_ctx_ends_with_the_limit", func(w *world) {
		l := w.ledger()
		a := w.ask("p", "a")
		c := full(&a.Turn)
		c.Action = func(ctx context.Context, tx actors.Tx) error {
			l.writeBeforeLimit(ctx, tx)
			_ = l.Exec(context.Background(), tx, l.Slow())
			return nil
		}
		begun := time.Now()
		l.failedAction("a slow statement", a, c)
		if _, ok := errors.AsType[*store.WriteLimit](c.Err); !ok {
			w.Errorf("a slow statement: %v", c.Err)
		}
		if took := time.Since(begun); took > 30*time.Second {
			w.Errorf("it took %v", took)
		}
	}},
	{"G19/an_action_sends_in_its_transaction", func(w *world) {
		l := w.ledger()
		for _, fails := range []bool{true, false} {
			a := w.ask("p", map[bool]string{true: "a", false: "b"}[fails])
			own, other, fresh := message(a.ActorID), message("c"), message(newID())
			own.Claim = claim("p") // EnqueueTx ignores claims
			c := finishing(&a.Turn)
			c.ClaimNext = true
			c.Action = func(ctx context.Context, tx actors.Tx) error {
				for _, e := range []*store.Enqueue{own, other, fresh} {
					if err := w.EnqueueTx(ctx, tx, e); err != nil || e.Outcome != store.Done {
						w.Fatalf("enqueue: %s, %v", e.Outcome, err)
					}
				}
				if err := l.write(ctx, tx, "sent"); err != nil || !fails {
					return err
				}
				return errAction
			}
			w.commit(c)
			if fails {
				want(w, "outcome", c.Outcome, store.Failed)
				for _, e := range []*store.Enqueue{own, other, fresh} {
					w.gone(e.Message.ID)
				}
				l.expect()
				continue
			}
			want(w, "outcome", c.Outcome, store.Done)
			l.expect("sent")
			if c.NextTurn == nil || c.NextTurn.ID != own.Message.ID || c.NextTurn.Sequence != 2 {
				w.Fatalf("the message to itself is not next: %+v, due %v", c.NextTurn, c.NextDue)
			}
			w.done(c.NextTurn)
			want(w, "the others wait", len(w.scan("q", 10)), 2)
		}
	}},
}
