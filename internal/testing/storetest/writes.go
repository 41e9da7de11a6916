package storetest

import (
	"context"
	"encoding/json"
	"errors"
	"runtime"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
)

// writer is an application's table in a store that implements store.RowWriter.
type writer struct {
	*ledger
	db store.RowWriter
}

func (w *world) writer() writer { return writer{w.ledger(), w.Store} }

// rowsWrite returns a write that calls f and has a result.
func rowsWrite(key, result string, f func(context.Context, actors.Tx) error) store.RowsWrite {
	return store.RowsWrite{Key: key, Digest: "digest " + key, Keep: time.Hour, Write: func(ctx context.Context, _ any, tx actors.Tx) (json.RawMessage, error) {
		return json.RawMessage(result), f(ctx, tx)
	}}
}

// expectUnused expects that the table is empty and that a key can still be used.
func (w writer) expectUnused(key string) {
	w.Helper()
	w.expect()
	written, err := w.db.WriteRows(w.ctx(), rowsWrite(key, "1", func(context.Context, actors.Tx) error { return nil }))
	if err != nil || written.Repeated {
		w.Errorf("%s: the key is used: %+v, %v", key, written, err)
	}
}

var writeTests = []test{
	{"S1/a_key_is_written_once_and_keeps_its_result", func(world *world) {
		w := world.writer()
		other := w.second()
		for i, result := range []string{`{"text":"Grüße ? ' \\ 😀"}`, `"` + strings.Repeat("ä", 100_000) + `"`} {
			key := string(rune('a' + i))
			first, err := w.db.WriteRows(w.ctx(), rowsWrite(key, result, w.writing(key)))
			w.must(err)
			want(world, "the first is repeated", first.Repeated, false)
			repeat := rowsWrite(key, "2", w.writing("again"))
			repeat.Digest = "other"
			second, err := other.WriteRows(w.ctx(), repeat)
			w.must(err)
			want(world, "the second is repeated", second.Repeated, true)
			want(world, "digest", second.Digest, "digest "+key)
			want(world, "both have the first result", string(first.Result) == result && string(second.Result) == result, true)
		}
		w.expect("a", "b")
	}},
	{"S1/a_write_that_fails_stores_nothing", func(world *world) {
		w := world.writer()
		for key, c := range map[string]struct {
			then func(context.Context, actors.Tx) error
			text string
		}{
			"error":    {func(context.Context, actors.Tx) error { return errAction }, errAction.Error()},
			"panic":    {func(context.Context, actors.Tx) error { panic("no") }, "panic: no"},
			"goexit":   {func(context.Context, actors.Tx) error { runtime.Goexit(); return nil }, "Goexit"},
			"commit":   {func(ctx context.Context, tx actors.Tx) error { _ = w.End(ctx, tx, true); return nil }, "ended its transaction"},
			"rollback": {func(ctx context.Context, tx actors.Tx) error { _ = w.End(ctx, tx, false); return nil }, "ended its transaction"},
			"twice":    {w.writing("twice"), ""},
		} {
			_, err := w.db.WriteRows(w.ctx(), rowsWrite(key, "1", func(ctx context.Context, tx actors.Tx) error {
				if err := errors.Join(w.write(ctx, tx, key), w.EnqueueTx(ctx, tx, message("a"))); err != nil {
					w.Error(err)
				}
				return c.then(ctx, tx)
			}))
			if _, failed := errors.AsType[*store.WriteFailed](err); !failed || !strings.Contains(err.Error(), c.text) {
				w.Errorf("%s: got %v, want a WriteFailed with %q", key, err, c.text)
			}
			w.expectUnused(key)
		}
		want(world, "messages", len(w.scan("p", 10)), 0)
	}},
	{"S1/statements_that_end_the_transaction_are_noticed", func(world *world) {
		w := world.writer()
		for _, script := range [][]string{{"ROLLBACK"}, {"ROLLBACK", "BEGIN"}, {"COMMIT"}, {"COMMIT", "BEGIN"}} {
			for _, outcome := range []error{nil, errAction} {
				key := newID()
				_, err := w.db.WriteRows(w.ctx(), rowsWrite(key, "1", func(ctx context.Context, tx actors.Tx) error {
					_ = w.write(ctx, tx, key+" before")
					for _, statement := range script {
						_ = w.Exec(ctx, tx, statement)
					}
					_ = w.write(ctx, tx, key+" after")
					return outcome
				}))
				rows := len(slices.DeleteFunc(w.Lines(w.T, w.table), func(line string) bool { return !strings.HasPrefix(line, key) }))
				repeat, repeatErr := w.db.WriteRows(w.ctx(), rowsWrite(key, "2", func(context.Context, actors.Tx) error { return nil }))
				_, failed := errors.AsType[*store.WriteFailed](err)
				committed := err == nil && rows == 2 && repeat.Repeated
				undone := failed && rows == 0 && repeatErr == nil && !repeat.Repeated
				if noticed := !failed && errors.Is(err, store.ErrWriteEnded); !committed && !undone && !noticed {
					w.Errorf("%q, then %v: got %v, %d rows, and for a repeat %+v, %v", script, outcome, err, rows, repeat, repeatErr)
				}
			}
		}
	}},
	{"S1/of_concurrent_repeats_one_writes_after_the_first_rolls_back", func(world *world) {
		w := world.writer()
		stores := []store.RowWriter{w.db, w.second()}
		const repeats = 3
		var calls, repeated atomic.Int32
		var running sync.WaitGroup
		_, err := w.db.WriteRows(w.ctx(), rowsWrite("key", "1", func(ctx context.Context, tx actors.Tx) error {
			for i := range repeats {
				running.Go(func() {
					var written store.Written
					err := retrying(func() (err error) {
						written, err = stores[i%2].WriteRows(w.ctx(), rowsWrite("key", "2", func(ctx context.Context, tx actors.Tx) error {
							calls.Add(1)
							return w.write(ctx, tx, "second")
						}))
						return err
					})
					if err != nil || string(written.Result) != "2" {
						w.Errorf("a repeat got %+v, %v", written, err)
					}
					if written.Repeated {
						repeated.Add(1)
					}
				})
			}
			for range 30 { // the repeats most likely wait after these; the outcome is the same if they do not
				_ = w.Exec(ctx, tx, "SELECT 1")
			}
			if calls.Load() > 0 && ctx.Err() == nil {
				w.Error("a repeat ran while the first was running")
			}
			return errAction
		}))
		running.Wait()
		want(world, "the first has failed", err != nil, true)
		want(world, "calls", calls.Load(), 1)
		want(world, "repeated", repeated.Load(), repeats-1)
		w.expect("second")
	}},
	{"S1/a_write_runs_again_after_a_deadlock", func(world *world) {
		w := world.writer()
		calls := 0
		_, err := w.db.WriteRows(w.ctx(), rowsWrite("key", "1", func(ctx context.Context, tx actors.Tx) error {
			if calls++; calls < 3 && w.Deadlock() != "" {
				return errors.Join(w.write(ctx, tx, "before"), w.Exec(ctx, tx, w.Deadlock()), w.write(ctx, tx, "after"))
			}
			return w.write(ctx, tx, "last")
		}))
		w.must(err)
		w.expect("last")
	}},
	{"S1/a_write_that_has_begun_outlives_its_caller", func(world *world) {
		w := world.writer()
		caller, leave := context.WithCancel(w.ctx())
		e := message("a")
		_, err := w.db.WriteRows(caller, rowsWrite("key", "1", func(ctx context.Context, tx actors.Tx) error {
			leave()
			want(world, "ctx is marked as in a transaction", untyped.InTransaction(ctx), true)
			return errors.Join(w.write(ctx, tx, "row"), w.EnqueueTx(ctx, tx, e))
		}))
		w.must(err)
		w.expect("row")
		want(world, "message", w.take("p").ID, e.Message.ID)
	}},
	{"S1/a_write_that_does_not_return_is_rolled_back_at_the_limit", func(world *world) {
		w := world.writer()
		resume, late := make(chan struct{}), make(chan error)
		_, err := w.db.WriteRows(w.ctx(), rowsWrite("key", "1", func(ctx context.Context, tx actors.Tx) error {
			_ = w.write(ctx, tx, "early")
			<-resume
			late <- w.write(context.Background(), tx, "late")
			return nil
		}))
		if _, ok := errors.AsType[*store.WriteLimit](err); !ok {
			w.Errorf("got %v, want a WriteLimit", err)
		}
		close(resume)
		want(world, "a late statement fails", <-late != nil, true)
		w.expectUnused("key")
	}},
	{"S1/keys_are_deleted_when_they_have_expired", func(world *world) {
		w := world.writer()
		write := func(key string) (repeated bool) {
			written, err := w.db.WriteRows(w.ctx(), rowsWrite(key, "1", func(context.Context, actors.Tx) error { return nil }))
			w.must(err)
			return written.Repeated
		}
		for _, key := range []string{"a", "b", "c"} {
			write(key)
		}
		w.advance(40 * time.Minute)
		write("young")
		w.advance(40 * time.Minute)
		for _, expected := range []int{2, 1, 0} {
			n, err := w.db.ForgetWrites(w.ctx(), 2)
			w.must(err)
			want(world, "deleted", n, expected)
		}
		want(world, "an expired key is kept", write("a"), false)
		want(world, "a young key is kept", write("young"), true)
	}},
}
