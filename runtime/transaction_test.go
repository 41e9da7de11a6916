package runtime_test

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime"
)

// writeRows runs f in a transaction of WriteRows.
func writeRows(ctx context.Context, rt *process, f func(ctx context.Context, tx *sql.Tx) error) error {
	_, err := rt.WriteRows(ctx, store.RowsWrite{SQL: true, Write: func(ctx context.Context, tx any, _ actors.Tx) (json.RawMessage, error) {
		return json.RawMessage("null"), f(ctx, tx.(*sql.Tx))
	}})
	return err
}

// insertSale adds a line to the application's table, with SQL that all databases accept.
func insertSale(ctx context.Context, tx *sql.Tx, line string) error {
	_, err := tx.ExecContext(ctx, fmt.Sprintf("INSERT INTO sales (line, message) VALUES ('%s', 'none')", line))
	return err
}

// doomed has two pads, "committed" and "undone", which transactions of that outcome destroy. A caller waits for a message of each.
type doomed struct {
	*pads
	destroyed record // ids in the events
	waits     map[string]chan error
}

func (d *doomed) start(t *testing.T, db store.Store) *process {
	t.Helper()
	cfg := patient(d)
	cfg.Events = func(_ context.Context, e runtime.Event) {
		if e.Name == runtime.ActorDestroyed {
			d.destroyed.add(e.ActorID)
		}
	}
	rt := start(t, db, cfg)
	d.waits = map[string]chan error{}
	for _, id := range []string{"committed", "undone"} {
		d.ask(t, rt.Runtime, id, "first")
		pause(t, db, "pad", id, true)
		m, ended := d.tell(t, rt.Runtime, id, "awaited"), make(chan error, 1)
		d.waits[id] = ended
		go func() {
			_, err := d.write.Wait(t.Context(), rt, m)
			ended <- err
		}()
	}
	settle()
	return rt
}

// expectOnlyCommitted checks the two pads and their callers.
func (d *doomed) expectOnlyCommitted(t *testing.T, db store.Store, rt *process) {
	t.Helper()
	expectIs(t, "the caller of the destroyed actor", <-d.waits["committed"], actors.ErrActorDestroyed)
	settle()
	d.destroyed.expect(t, "destroyed actors", "committed")
	pause(t, db, "pad", "undone", false)
	expectIs(t, "the caller of the actor that stays", <-d.waits["undone"], nil)
	d.expect(t, rt.Runtime, "undone", "first", "awaited")
	d.expect(t, rt.Runtime, "committed")
}

func TestG12_StepCommitsWithItsCallsUnlessItRejects(t *testing.T) {
	inTime(t, func(t *testing.T) {
		p, db := &doomed{pads: definePads(nil)}, openSales(t)
		enter := actors.CommitAction(p.Type, "enter", func(ctx context.Context, tx *sql.Tx, c actors.Committing[string]) (bool, error) {
			insertErr := insertSale(ctx, tx, c.In)
			_, tellErr := p.write.Tell(ctx, c.Client, p.Ref("log"), c.In)
			existed, destroyErr := p.Ref(c.In).Destroy(ctx, c.Client)
			if err := errors.Join(insertErr, tellErr, destroyErr); err != nil || c.In == "committed" {
				return existed, err
			}
			return false, actors.Reject("closed", "The books are closed.")
		})
		sell := actors.Workflow[actors.None, string](p.Type, "sell")
		sell.Handle(func(_ *pad, run *actors.Run[pad], _ actors.None) (string, error) {
			_, err := enter.Call(run, "undone")
			rejected, ok := errors.AsType[*actors.Rejected](err)
			if !ok {
				return "", fmt.Errorf("the first step has returned %w", err)
			}
			existed, err := enter.Call(run, "committed")
			return fmt.Sprint(rejected.Code, " ", existed), err
		})
		rt := p.start(t, db)
		if _, err := sell.Ask(t.Context(), rt, p.Ref("a"), actors.None{}); err != nil {
			t.Fatal(err)
		}
		if result, err := sell.Result(t.Context(), rt, p.Ref("a")); result != "closed true" || err != nil {
			t.Fatalf("the run has ended with %q, %v", result, err)
		}
		expectSales(t, db, "committed")
		p.ask(t, rt.Runtime, "log", "last")
		p.expect(t, rt.Runtime, "log", "committed", "last")
		p.expectOnlyCommitted(t, db, rt)
	})
}

// The first attempt fails after its write. The commit of the second is lost or only its answer, and the run is replayed.
func TestD27_StepTakesEffectOnce(t *testing.T) {
	for _, committed := range []bool{true, false} {
		t.Run(fmt.Sprint("committed=", committed), func(t *testing.T) {
			inTime(t, func(t *testing.T) {
				p, inner := definePads(nil), openSales(t)
				db := &faultyStore{Store: inner}
				var calls, flushes atomic.Int64
				enter := actors.CommitAction(p.Type, "enter", func(ctx context.Context, tx *sql.Tx, c actors.Committing[string]) (string, error) {
					if err := insertSale(ctx, tx, c.In); err != nil || calls.Add(1) > 1 {
						return "entered", err
					}
					return "", errors.New("not yet")
				})
				sell := actors.Workflow[string, string](p.Type, "sell")
				sell.Handle(func(_ *pad, run *actors.Run[pad], line string) (string, error) { return enter.Call(run, line) })
				rt := start(t, db, patient(p))
				cut := onceFor(func(f *store.Flush) bool {
					c, _ := f.ActionCommit()
					return c != nil && flushes.Add(1) == 2
				}, errUnclear)
				if committed {
					db.set(nil, cut)
				} else {
					db.set(cut, nil)
				}
				if _, err := sell.Ask(t.Context(), rt, p.Ref("a"), "mug"); err != nil {
					t.Fatal(err)
				}
				if result, err := sell.Result(t.Context(), rt, p.Ref("a")); result != "entered" || err != nil {
					t.Errorf("the run has ended with %q, %v", result, err)
				}
				expectSales(t, inner, "mug")
			})
		})
	}
}

func TestG19_CallsCommitAndRollBackWithWriteRows(t *testing.T) {
	inTime(t, func(t *testing.T) {
		p, db := &doomed{pads: definePads(nil)}, openSales(t)
		rt := p.start(t, db)
		for _, c := range []struct {
			line string
			end  error
		}{{"undone", errors.New("changed my mind")}, {"committed", nil}} {
			err := writeRows(t.Context(), rt, func(ctx context.Context, tx *sql.Tx) error {
				insertErr := insertSale(ctx, tx, c.line)
				_, tellErr := p.write.Tell(ctx, rt, p.Ref("log"), c.line)
				_, manyErr := p.write.TellMany(ctx, rt, []actors.Delivery[pad, string]{{To: p.Ref("log"), In: c.line + " 1"}, {To: p.Ref("log"), In: c.line + " 2"}})
				existed, destroyErr := p.Ref(c.line).Destroy(ctx, rt)
				if err := errors.Join(insertErr, tellErr, manyErr, destroyErr); err != nil || !existed {
					t.Errorf("%s: the actor existed: %t, %v", c.line, existed, err)
				}
				return c.end
			})
			expectIs(t, c.line, err, c.end)
		}
		expectSales(t, db, "committed")
		p.ask(t, rt.Runtime, "log", "last")
		p.expect(t, rt.Runtime, "log", "committed", "committed 1", "committed 2", "last")
		p.expectOnlyCommitted(t, db, rt)
	})
}

// deadlockingStore fails each EnqueueTx as after a deadlock.
type deadlockingStore struct {
	store.Store
	enqueues int
}

func (s *deadlockingStore) EnqueueTx(context.Context, actors.Tx, ...*store.Enqueue) error {
	s.enqueues++
	return store.ErrTransient
}

func TestTellManyInWriteRowsStopsAtADeadlock(t *testing.T) {
	p, db := definePads(nil), &deadlockingStore{Store: openStore(t)}
	rt := start(t, db, patient(p))
	err := writeRows(t.Context(), rt, func(ctx context.Context, _ *sql.Tx) error {
		_, err := p.write.TellMany(ctx, rt, []actors.Delivery[pad, string]{{To: p.Ref("a")}, {To: p.Ref("b")}})
		expectIs(t, "TellMany", err, store.ErrTransient)
		return nil
	})
	if err != nil || db.enqueues != 1 {
		t.Errorf("%d messages were tried, want 1 (%v)", db.enqueues, err)
	}
}

func TestCallsInWriteRowsNeedTheirRules(t *testing.T) {
	inTime(t, func(t *testing.T) {
		p := definePads(nil)
		cfg := patient(p)
		cfg.Policy = actors.Rules()
		rt := start(t, openStore(t), cfg)
		err := writeRows(t.Context(), rt, func(ctx context.Context, _ *sql.Tx) error {
			_, err := p.write.Tell(ctx, rt, p.Ref("a"), "visitor")
			expectIs(t, "Tell", err, actors.ErrUnauthorized)
			told, err := p.write.TellMany(ctx, rt, []actors.Delivery[pad, string]{{To: p.Ref("a"), In: "visitor"}})
			expectIs(t, "TellMany", errors.Join(err, told[0].Err), actors.ErrUnauthorized)
			_, err = p.Ref("a").Destroy(ctx, rt)
			expectIs(t, "Destroy", err, actors.ErrUnauthorized)
			_, err = p.write.Tell(actors.AsServer(ctx), rt, p.Ref("a"), "server")
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
		if n, err := p.write.Ask(actors.AsServer(t.Context()), rt, p.Ref("a"), "last"); n != 2 || err != nil {
			t.Errorf("the actor has %d lines, want the two of the server (%v)", n, err)
		}
	})
}

func TestG19_CallsThatWaitFailAtOnceInWriteRows(t *testing.T) {
	inTime(t, func(t *testing.T) {
		p := definePads(nil)
		sell := actors.Workflow[actors.None, int](p.Type, "sell")
		sell.Handle(func(*pad, *actors.Run[pad], actors.None) (int, error) { return 0, nil })
		rt := start(t, openStore(t), patient(p))
		err := writeRows(t.Context(), rt, func(ctx context.Context, _ *sql.Tx) error {
			m, err := p.write.Tell(ctx, rt, p.Ref("a"), "told")
			_, askErr := p.write.Ask(ctx, rt, p.Ref("a"), "asked")
			_, queryErr := p.count.Ask(ctx, rt, p.Ref("a"))
			_, waitErr := p.write.Wait(ctx, rt, m)
			_, snapshotErr := p.Ref("a").Snapshot(ctx, rt)
			_, resultErr := sell.Result(ctx, rt, p.Ref("a"))
			for what, err := range map[string]error{"Ask": askErr, "a query": queryErr, "Wait": waitErr, "Snapshot": snapshotErr, "Result": resultErr} {
				expectIs(t, what, err, actors.ErrInsideTransaction)
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
		p.ask(t, rt.Runtime, "a", "last")
		p.expect(t, rt.Runtime, "a", "told", "last")
	})
}

func TestActorCannotDestroyItselfInItsCommit(t *testing.T) {
	inTime(t, func(t *testing.T) {
		s, db := defineSales(t), openSales(t)
		rt := start(t, db, patient(s))
		s.ask(t, rt.Runtime, "a", "first")
		s.do = func(ctx context.Context, _ appTx, c actors.Committing[string]) error {
			_, err := s.Ref(c.ActorID).Destroy(ctx, c.Client)
			return err
		}
		_, err := s.write.Ask(t.Context(), rt, s.Ref("a"), "second")
		_ = as[*actors.MessageFailed](t, err)
		letters, err := db.DeadLetters(t.Context(), 10)
		if err != nil || len(letters) != 1 || letters[0].Message.Attempts != 1 || !strings.Contains(letters[0].ErrorText, "enqueue a job") {
			t.Errorf("dead letters: %+v, %v", letters, err)
		}
		s.expect(t, rt.Runtime, "a", "first")
		expectSales(t, db, "first")
	})
}

// A transaction writes a row and sends to an actor, while a commit action of that actor writes the same row. Each takes effect once,
// also if the database ends a deadlock. On PostgreSQL, there is none if the row comes first.
func TestRowAndMailboxAreLockedInEitherOrder(t *testing.T) {
	for _, first := range []string{"row", "mailbox"} {
		t.Run(first+" first", func(t *testing.T) {
			onEach(t, func(t *testing.T) { testOrderOfLocks(t, first == "row") })
		})
	}
}

func testOrderOfLocks(t *testing.T, isRowFirst bool) {
	var writes atomic.Int64
	writeRow := func(ctx context.Context, tx *sql.Tx) error {
		writes.Add(1)
		_, err := tx.ExecContext(ctx, "UPDATE sales SET line = concat(line, '+')")
		return err
	}
	inAction, overlaps := make(chan struct{}), make(chan struct{})
	actionBegan, releaseAction := sync.OnceFunc(func() { close(inAction) }), sync.OnceFunc(func() { close(overlaps) })
	defer releaseAction()
	var change *actors.CommitActionType[pad, string, actors.None]
	p := definePads(func(t *actors.Turn[pad], _ *pad, line string) error {
		if line == "turn" {
			change.Stage(t, line)
		}
		return nil
	})
	change = actors.CommitAction(p.Type, "change", func(ctx context.Context, tx *sql.Tx, _ actors.Committing[string]) (none actors.None, err error) {
		if !isRowFirst { // the other transaction will wait for this row
			err = writeRow(ctx, tx)
		}
		actionBegan()
		<-overlaps
		if isRowFirst {
			err = writeRow(ctx, tx)
		}
		return none, err
	})
	db := openSales(t)
	rt := start(t, db, patient(p))
	if err := writeRows(t.Context(), rt, func(ctx context.Context, tx *sql.Tx) error { return insertSale(ctx, tx, "") }); err != nil {
		t.Fatal(err)
	}
	p.tell(t, rt.Runtime, "a", "turn")
	<-inAction

	if d := databaseOf(t); d == inSQLite || d == inMySQL && !isRowFirst {
		releaseAction() // it has the first lock that the other transaction needs
	}
	err := writeRows(t.Context(), rt, func(ctx context.Context, tx *sql.Tx) error {
		first := func() error { return writeRow(ctx, tx) }
		second := func() error { _, err := p.write.Tell(ctx, rt, p.Ref("a"), "form"); return err }
		if !isRowFirst {
			first, second = second, first
		}
		if err := first(); err != nil {
			return err
		}
		releaseAction()
		return second()
	})
	if err != nil {
		t.Fatal(err)
	}
	p.ask(t, rt.Runtime, "a", "last")
	p.expect(t, rt.Runtime, "a", "turn", "form", "last")
	expectSales(t, db, "++")
	if n := writes.Load(); isRowFirst && databaseOf(t) == inPostgres && n != 2 {
		t.Errorf("the row was written %d times, so a transaction has run again", n)
	}
}
