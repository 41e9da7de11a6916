package sqlite_test

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
)

// script is a write that runs statements and stops at the first error. Some words stand for other ways to end.
type script struct {
	key        string
	statements []string
}

func (s script) write() store.RowsWrite {
	return store.RowsWrite{Key: s.key, Keep: time.Hour, Write: func(ctx context.Context, lent any, _ actors.Tx) (json.RawMessage, error) {
		tx := lent.(*sql.Tx)
		for _, statement := range s.statements {
			switch text, ignoresError := strings.CutPrefix(statement, "try "); text {
			case "refuse":
				return nil, errOwn
			case "panic":
				panic("no")
			case "hang":
				<-ctx.Done()
			case "dawdle":
				time.Sleep(100 * time.Millisecond)
			case "tx.Commit":
				_ = tx.Commit()
			default:
				if _, err := tx.ExecContext(ctx, text); err != nil && !ignoresError {
					return nil, err
				}
			}
		}
		return json.Marshal(s.statements)
	}}
}

// family is a store with the tables of parents and their children. It is used in a bubble of synctest.
type family struct {
	*sqlite.Store
	t *testing.T
}

func openFamily(t *testing.T) family {
	return openFamilyWith(t, sqlite.Config{ForeignKeys: true, ShareCommits: true})
}

func openFamilyWith(t *testing.T, cfg sqlite.Config) family {
	s, err := sqlite.Open(t.Context(), filepath.Join(t.TempDir(), "family.db"), cfg)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = s.Close() })
	err = s.Write(t.Context(), func(ctx context.Context, tx *sql.Tx) error {
		_, err := tx.ExecContext(ctx, `CREATE TABLE parents (name TEXT PRIMARY KEY);
			CREATE TABLE children (parent TEXT REFERENCES parents);
			CREATE TABLE late_children (parent TEXT REFERENCES parents DEFERRABLE INITIALLY DEFERRED);
			INSERT INTO parents VALUES ('old')`)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return family{s, t}
}

// rows returns the content of all tables.
func (f family) rows() (all string) {
	err := f.Write(f.t.Context(), func(ctx context.Context, tx *sql.Tx) error {
		return tx.QueryRowContext(ctx, `SELECT group_concat(line, ', ' ORDER BY line) FROM (SELECT name AS line FROM parents
			UNION ALL SELECT 'child of ' || parent FROM children UNION ALL SELECT 'late child of ' || parent FROM late_children)`).Scan(&all)
	})
	if err != nil {
		f.t.Fatal(err)
	}
	return all
}

// together makes writes wait for the writer in their order, and then lets them run. It returns how each has ended.
func (f family) together(writes ...store.RowsWrite) []string {
	var running sync.WaitGroup
	open := make(chan struct{})
	running.Go(func() {
		_ = f.Write(f.t.Context(), func(context.Context, *sql.Tx) error { <-open; return errOwn })
	})
	outcomes := make([]string, len(writes))
	for i, w := range writes {
		synctest.Wait()
		running.Go(func() { outcomes[i] = outcomeOf(f.WriteRows(f.t.Context(), w)) })
	}
	synctest.Wait()
	close(open)
	running.Wait()
	return outcomes
}

func outcomeOf(written store.Written, err error) string {
	if _, failed := errors.AsType[*store.WriteFailed](err); failed {
		return "failed"
	}
	switch {
	case err != nil:
		return err.Error()
	case written.Repeated:
		return "repeated"
	}
	return "written"
}

func addParent(name string) string { return fmt.Sprintf("INSERT INTO parents VALUES ('%s')", name) }

func parentWrite(name string) store.RowsWrite { return script{name, []string{addParent(name)}}.write() }

func TestS1_WritesThatWaitTogetherShareACommit(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := openFamily(t)
		before := f.Stats().Commits
		got := f.together(parentWrite("a"), parentWrite("b"), script{"c", []string{addParent("c"), "refuse"}}.write(), parentWrite("a"), parentWrite("d"))
		if commits := f.Stats().Commits - before; commits != 1 {
			t.Errorf("%d commits, want 1", commits)
		}
		if want := []string{"written", "written", "failed", "repeated", "written"}; !slices.Equal(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
		if rows := f.rows(); rows != "a, b, d, old" {
			t.Errorf("the rows are %s", rows)
		}
	})
}

// failures are the ways in which a write can fail after it has changed a row.
var failures = map[string][]string{
	"an error":               {"refuse"},
	"a panic":                {"panic"},
	"the time limit":         {"hang"},
	"a constraint":           {addParent("old")},
	"OR ROLLBACK":            {"INSERT OR ROLLBACK INTO parents VALUES ('old')"},
	"an ignored OR ROLLBACK": {"try INSERT OR ROLLBACK INTO parents VALUES ('old')", "try " + addParent("late")},
	"ROLLBACK and BEGIN":     {"ROLLBACK", "BEGIN", addParent("late")},
	"COMMIT":                 {"try COMMIT"},
	"tx.Commit":              {"tx.Commit"},
	"an open savepoint":      {"SAVEPOINT mine", addParent("late"), "refuse"},
	"a deferred key":         {"INSERT INTO late_children VALUES ('nobody')"},
	"a key that it defers":   {"PRAGMA defer_foreign_keys = ON", "INSERT INTO children VALUES ('nobody')"},
}

func TestS1_WritesThatShareACommitShareNoFailure(t *testing.T) {
	for name, statements := range failures {
		for place := range 3 {
			t.Run(fmt.Sprint(name, " at ", place), func(t *testing.T) {
				synctest.Test(t, func(t *testing.T) {
					f := openFamily(t)
					bad := script{"bad", append([]string{addParent("bad")}, statements...)}.write()
					got := f.together(slices.Insert([]store.RowsWrite{parentWrite("a"), parentWrite("b")}, place, bad)...)
					if want := slices.Insert([]string{"written", "written"}, place, "failed"); !slices.Equal(got, want) {
						t.Errorf("got %q, want %q", got, want)
					}
					if rows := f.rows(); rows != "a, b, old" {
						t.Errorf("the rows are %s", rows)
					}
					got = f.together(parentWrite("a"), parentWrite("b"), parentWrite("bad"))
					if want := []string{"repeated", "repeated", "written"}; !slices.Equal(got, want) {
						t.Errorf("sent again: got %q, want %q", got, want)
					}
				})
			})
		}
	}
}

func TestS1_AnswerNeverRestsOnARowThatWasRolledBack(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := openFamily(t)
		tries := 0
		once := parentWrite("a") // it succeeds only in the transaction that is rolled back
		add := once.Write
		once.Write = func(ctx context.Context, tx any, forEnqueue actors.Tx) (json.RawMessage, error) {
			if tries++; tries > 1 {
				return nil, errOwn
			}
			return add(ctx, tx, forEnqueue)
		}
		sameKey, sameRow := script{"a", []string{addParent("b")}}, script{"other", []string{addParent("a")}}
		got := f.together(once, sameKey.write(), sameRow.write(), script{"end", []string{"ROLLBACK"}}.write())
		if rows := f.rows(); got[0] == "written" || got[1] != "written" || got[2] != "written" || rows != "a, b, old" {
			t.Errorf("got %q, and the rows are %s", got, rows)
		}
	})
}

func TestS1_DeferredKeysOfOneWriteDoNotChangeTheNext(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := openFamily(t)
		defers := script{"defers", []string{"PRAGMA defer_foreign_keys = ON"}}
		childFirst := script{"child", []string{"INSERT INTO children VALUES ('a')", addParent("a")}}
		got := f.together(parentWrite("first"), defers.write(), childFirst.write())
		if want := []string{"written", "written", "failed"}; !slices.Equal(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
		orphan := script{"orphan", []string{"INSERT INTO late_children VALUES ('nobody')"}}
		sawOrphan := false
		reader := store.RowsWrite{Key: "reader", Write: func(ctx context.Context, tx any, _ actors.Tx) (json.RawMessage, error) {
			var n int
			err := tx.(*sql.Tx).QueryRowContext(ctx, "SELECT count(*) FROM late_children").Scan(&n)
			sawOrphan = sawOrphan || n > 0
			return json.RawMessage("null"), err
		}}
		if got := f.together(orphan.write(), reader); got[0] != "failed" || got[1] != "written" || sawOrphan {
			t.Errorf("got %q; the second write has seen the row that the first could not commit: %t", got, sawOrphan)
		}
	})
}

func TestS1_GroupOfWritesIsLimitedInTimeAndSize(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := openFamily(t)
		commitsOf := func(n int, statements ...string) int64 {
			var writes []store.RowsWrite
			for i := range n {
				writes = append(writes, script{fmt.Sprint(n, i), statements}.write())
			}
			before := f.Stats().Commits
			f.together(writes...)
			return f.Stats().Commits - before
		}
		if n := commitsOf(3, "dawdle"); n != 3 {
			t.Errorf("3 slow writes took %d commits", n)
		}
		if n := commitsOf(130, "SELECT 1"); n != 3 {
			t.Errorf("130 quick writes took %d commits, want 3", n)
		}
	})
}

func TestS1_RandomGroupsStoreExactlyTheWritesThatSucceeded(t *testing.T) {
	random := rand.New(rand.NewPCG(seedtest.Seed(t), 0))
	ways := slices.Sorted(maps.Keys(failures))
	synctest.Test(t, func(t *testing.T) {
		f := openFamily(t)
		stored := []string{"old"}
		for round := range 30 {
			var writes []store.RowsWrite
			var want []string
			for i := range 1 + random.IntN(12) {
				name := fmt.Sprintf("p%02d-%02d", round, i)
				statements, outcome := []string{addParent(name)}, "written"
				if random.IntN(4) == 0 {
					statements, outcome = append(statements, failures[ways[random.IntN(len(ways))]]...), "failed"
				} else {
					stored = append(stored, name)
				}
				writes, want = append(writes, script{name, statements}.write()), append(want, outcome)
			}
			if got := f.together(writes...); !slices.Equal(got, want) {
				t.Fatalf("round %d: got %q, want %q", round, got, want)
			}
		}
		if got, want := f.rows(), strings.Join(stored, ", "); got != want {
			t.Errorf("the rows are %s, want %s", got, want)
		}
	})
}

// A nil pointer in an error is a common mistake. Its Unwrap panics, and net/http recovers from that.
func TestS1_ErrorWhoseMethodsPanicBlocksNoOtherWrite(t *testing.T) {
	defer func() {
		if p := recover(); p != nil { // synctest panics if writes stay blocked
			t.Error(p)
		}
	}()
	synctest.Test(t, func(t *testing.T) {
		f, open := openFamily(t), make(chan struct{})
		go func() { _ = f.Write(t.Context(), func(context.Context, *sql.Tx) error { <-open; return errOwn }) }()
		nilError := store.RowsWrite{Key: "nil", Write: func(context.Context, any, actors.Tx) (json.RawMessage, error) {
			var missing *fs.PathError
			return nil, missing
		}}
		rollsBack := script{"rolls back", failures["OR ROLLBACK"]}.write()
		for _, w := range []store.RowsWrite{parentWrite("a"), nilError, rollsBack} {
			synctest.Wait()
			go func() {
				defer func() { _ = recover() }()
				_, _ = f.WriteRows(t.Context(), w)
			}()
		}
		synctest.Wait()
		close(open)
		synctest.Wait()
		ctx, cancel := context.WithTimeout(t.Context(), time.Hour)
		defer cancel()
		if _, err := f.WriteRows(ctx, parentWrite("b")); err != nil {
			t.Errorf("a later write, after an hour: %v", err)
		}
		if rows := f.rows(); rows != "a, b, old" {
			t.Errorf("the rows are %s", rows)
		}
	})
}

func TestS1_WriteThatCannotJoinAGroupStopsWaitingWithItsContext(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := openFamily(t)
		hold := func() (release func()) {
			open := make(chan struct{})
			go func() { _ = f.Write(t.Context(), func(context.Context, *sql.Tx) error { <-open; return errOwn }) }()
			synctest.Wait()
			return func() { close(open); synctest.Wait() }
		}
		releaseFirst := hold()
		go func() {
			_, _ = f.WriteRows(t.Context(), script{"defers", []string{"PRAGMA defer_foreign_keys = ON"}}.write())
		}()
		synctest.Wait()
		ctx, cancel := context.WithCancel(t.Context())
		ended := make(chan error, 1)
		go func() {
			_, err := f.WriteRows(ctx, parentWrite("cancelled"))
			ended <- err
		}()
		synctest.Wait()
		releaseSecond := hold()
		releaseFirst() // the write cannot join that group, and waits for the writer
		cancel()
		synctest.Wait()
		if len(ended) == 0 {
			t.Error("the write still waits for the writer after its ctx has ended")
		}
		releaseSecond()
		if err := <-ended; !errors.Is(err, context.Canceled) {
			t.Errorf("got %v, want the error of its ctx", err)
		}
	})
}

// Programs of release 8a89a38 can rely on this, so commits are shared only on request.
func TestS1_WriteSeesEarlierWritesThroughAPoolByDefault(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := openFamilyWith(t, sqlite.Config{})
		var path string
		err := f.Write(t.Context(), func(ctx context.Context, tx *sql.Tx) error {
			return tx.QueryRowContext(ctx, "SELECT file FROM pragma_database_list WHERE name = 'main'").Scan(&path)
		})
		if err != nil {
			t.Fatal(err)
		}
		pool, err := sql.Open("sqlite", path)
		if err != nil {
			t.Fatal(err)
		}
		defer func() { _ = pool.Close() }()
		onlyChild := func(key string) store.RowsWrite {
			return store.RowsWrite{Key: key, Write: func(ctx context.Context, tx any, _ actors.Tx) (json.RawMessage, error) {
				var n int
				if err := pool.QueryRowContext(ctx, "SELECT count(*) FROM children").Scan(&n); err != nil || n > 0 {
					return nil, errOwn
				}
				_, err := tx.(*sql.Tx).ExecContext(ctx, "INSERT INTO children VALUES ('old')")
				return json.RawMessage("null"), err
			}}
		}
		if got := f.together(onlyChild("a"), onlyChild("b")); !slices.Equal(got, []string{"written", "failed"}) {
			t.Errorf("got %q, and the rows are %s", got, f.rows())
		}
	})
}
