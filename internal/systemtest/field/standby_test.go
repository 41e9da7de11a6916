//go:build linux

package field

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/mysql"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
)

// replicated is a primary whose commits wait for a standby.
type replicated struct {
	primary, standby *server
	open             func() (store.Store, error)
	pause, resume    func() // the standby
	// expose makes the commits visible that wait for the standby.
	expose func()
}

func replicatedPostgres(t *testing.T) *replicated {
	primary, standby := startPostgresPair(t)
	return &replicated{
		primary: primary, standby: standby, pause: standby.kill, resume: standby.start,
		open: func() (store.Store, error) {
			return postgres.Open(t.Context(), postgresDSN(primary), postgres.Config{Limit: patience, WriteLimit: patience / 2})
		},
		expose: func() {
			primary.exec("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'")
		},
	}
}

func replicatedMaria(t *testing.T) *replicated {
	primary, replica := startMariaPair(t)
	return &replicated{
		primary: primary, standby: replica, expose: func() {},
		pause: func() { replica.exec("STOP SLAVE") }, resume: func() { replica.exec("START SLAVE") },
		open: func() (store.Store, error) {
			return mysql.Open(t.Context(), mariaDSN(primary.address()), mysql.Config{Limit: patience, WriteLimit: patience / 2})
		},
	}
}

// process opens a runtime that does not run, so that only its calls write.
func (r *replicated) process(t *testing.T, typ actors.AnyType) (*runtime.Runtime, store.Store) {
	t.Helper()
	db := must(r.open())
	rt := must(runtime.Open(t.Context(), db, runtime.Config{Types: []actors.AnyType{typ}, Policy: actors.InsecureAllowAll(), AskTimeout: patience}))
	t.Cleanup(func() {
		_ = rt.Close()
		_ = db.Close()
	})
	return rt, db
}

// defineLines returns orders that only have the message add.
func defineLines() *orders {
	typ := actors.Define("order", func() order { return order{} })
	o := &orders{Type: typ, add: actors.Message[string, int](typ, "add")}
	o.add.Handle(func(s *order, _ *actors.Turn[order], line string) (int, error) {
		s.Lines = append(s.Lines, line)
		return len(s.Lines), nil
	})
	return o
}

// writeNote inserts a row into the table notes, once for its number.
func writeNote(ctx context.Context, rt *runtime.Runtime, n int) error {
	_, err := rt.WriteRows(ctx, store.RowsWrite{
		Key: fmt.Sprint("note ", n), SQL: true,
		Write: func(ctx context.Context, tx any, _ actors.Tx) (json.RawMessage, error) {
			_, err := tx.(*sql.Tx).ExecContext(ctx, fmt.Sprintf("INSERT INTO notes VALUES (%d)", n))
			return json.RawMessage("1"), err
		},
	})
	return err
}

// A commit can be visible on the primary although the standby lacks it: on PostgreSQL after its wait was interrupted, and on MariaDB during
// the wait. Calls that find such a commit are answered only when the standby has it.
func TestG35_NoCallIsAcknowledgedBeforeTheStandbyHasIt(t *testing.T) {
	for name, replicate := range map[string]func(*testing.T) *replicated{"postgres": replicatedPostgres, "mysql": replicatedMaria} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := replicate(t)
			r.primary.exec("CREATE TABLE notes (n int)")
			findUnconfirmedCommits(t, r)
		})
	}
}

func findUnconfirmedCommits(t *testing.T, r *replicated) {
	ctx, o := t.Context(), defineLines()
	running, finish := make(chan struct{}, 10), make(chan struct{})
	held := actors.Message[string, int](o.Type, "held")
	held.Handle(func(*order, *actors.Turn[order], string) (int, error) {
		running <- struct{}{}
		<-finish
		return 7, nil
	})
	flow := actors.Workflow[string, int](o.Type, "flow")
	flow.Handle(func(*order, *actors.Run[order], string) (int, error) {
		running <- struct{}{}
		<-finish
		return 7, nil
	})
	var stored actors.MessageRef
	tell := func(rt *runtime.Runtime) error {
		_, err := o.add.Tell(ctx, rt, o.Ref("told"), "tea", actors.IdempotencyKey("k"))
		return err
	}
	ask := func(rt *runtime.Runtime) error {
		_, err := held.Ask(ctx, rt, o.Ref("asked"), "tea", actors.IdempotencyKey("k"))
		return err
	}
	write := func(rt *runtime.Runtime) error { return writeNote(ctx, rt, 1) }
	await := func(rt *runtime.Runtime) error {
		_, err := rt.WaitCall(ctx, stored)
		return err
	}
	start := func(rt *runtime.Runtime) error {
		_, err := flow.Ask(ctx, rt, o.Ref("run"), "tea", actors.IdempotencyKey("k"))
		return err
	}
	result := func(rt *runtime.Runtime) error {
		_, err := flow.Result(ctx, rt, o.Ref("run"))
		return err
	}
	destroy := func(rt *runtime.Runtime) error {
		_, err := rt.DestroyCall(ctx, "order", "old")
		return err
	}
	setup, _ := r.process(t, o.Type)
	must(o.add.Ask(ctx, setup, o.Ref("old"), "tea"))

	// Each call has its own process, so that it does not wait behind another one.
	var calls sync.WaitGroup
	answered := make(chan string, 20)
	prepare := func(name string, call func(*runtime.Runtime) error) (begin func()) {
		rt, _ := r.process(t, o.Type)
		return func() {
			calls.Go(func() {
				err := call(rt)
				for errors.Is(err, actors.ErrOutcomeUnknown) || errors.Is(err, store.ErrUnclear) { // as a form does after 503
					err = call(rt)
				}
				if err != nil {
					t.Errorf("%s: %v", name, err)
				}
				answered <- name
			})
		}
	}
	firstAsk, firstTell, firstWrite := prepare("Ask", ask), prepare("Tell", tell), prepare("Write", write)
	firstStart, firstDestroy := prepare("the start of a workflow", start), prepare("Destroy", destroy)
	earlyWait := prepare("a call that waits for the turn", await)
	repeats := []func(){
		prepare("a repeat of Ask", ask), prepare("a repeat of Tell", tell), prepare("a repeat of Write", write),
		prepare("a call that finds the turn's result", await), prepare("Result of a workflow", result), prepare("a repeat of Destroy", destroy),
	}

	firstAsk()
	<-running
	firstStart()
	<-running
	stored = actors.MessageRef{Type: "order", ActorID: "asked", Operation: "held"}
	if err := r.primary.sql.QueryRow("SELECT id FROM lockstep_messages WHERE operation = 'held'").Scan(&stored.ID); err != nil {
		t.Fatal(err)
	}
	earlyWait()
	r.pause()
	close(finish)
	firstTell()
	firstWrite()
	firstDestroy()
	const complete = `SELECT (SELECT count(*) FROM notes) = 1 AND (SELECT count(*) FROM lockstep_instances WHERE actor_id = 'old') = 0
		AND (SELECT count(*) FROM lockstep_messages WHERE operation = 'add' AND status <> 'completed') = 1
		AND (SELECT count(*) FROM lockstep_messages WHERE operation <> 'add' AND status = 'completed') = 2`
	eventually(t, "the primary shows the commits", patience, func() (shown bool) {
		r.expose()
		return r.primary.sql.QueryRow(complete).Scan(&shown) == nil && shown
	})
	for _, begin := range repeats {
		begin()
	}
	time.Sleep(2 * time.Second) // a slow machine can only hide a mistake
	for len(answered) > 0 {
		t.Errorf("%s was answered while the standby was stopped", <-answered)
	}
	r.resume()
	calls.Wait()
	r.standby.await(complete)
}

// PostgreSQL answers a COMMIT with success, and only a warning, if a cancel request ends its wait for the standby.
func TestG35_CommitWhoseWaitIsCancelledIsUnclear(t *testing.T) {
	t.Parallel()
	r, o := replicatedPostgres(t), defineLines()
	r.primary.exec("CREATE TABLE notes (n int)")
	rt, db := r.process(t, o.Type)
	ctx := t.Context()

	before := db.Stats().Commits
	must(o.add.Tell(ctx, rt, o.Ref("a"), "tea", actors.IdempotencyKey("first")))
	if err := writeNote(ctx, rt, 1); err != nil {
		t.Fatal(err)
	}
	if n := db.Stats().Commits - before; n != 2 {
		t.Errorf("two ordinary calls took %d commits", n)
	}

	r.pause()
	for name, call := range map[string]func() error{
		"Write": func() error { return writeNote(ctx, rt, 2) },
		"Tell": func() error {
			_, err := o.add.Tell(ctx, rt, o.Ref("b"), "tea", actors.IdempotencyKey("second"))
			return err
		},
	} {
		for _, kind := range []string{"the first", "a repeat of"} {
			ended := make(chan error, 1)
			go func() { ended <- call() }()
			eventually(t, "the call ends", patience, func() bool {
				r.primary.exec("SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'")
				return len(ended) > 0
			})
			if err := <-ended; !errors.Is(err, actors.ErrOutcomeUnknown) {
				t.Errorf("%s %s: %v, want an unknown outcome", kind, name, err)
			}
		}
	}
	r.resume()
}
