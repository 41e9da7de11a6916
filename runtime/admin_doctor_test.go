package runtime_test

import (
	"context"
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/migrating"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime"
)

// diagnosis runs Doctor and returns its checks by name.
func diagnosis(t *testing.T, rt *runtime.Runtime) map[string]runtime.Check {
	t.Helper()
	r, err := rt.Admin().Doctor(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	by := map[string]runtime.Check{}
	for _, c := range r.Checks {
		if _, twice := by[c.Name]; twice {
			t.Errorf("%s is checked twice", c.Name)
		}
		by[c.Name] = c
		if c.Verdict == runtime.Fail && !r.Failed() {
			t.Error("a report with a failed check has not failed")
		}
	}
	if len(by) != 19 {
		t.Errorf("%d checks, want 19: %+v", len(by), r.Checks)
	}
	return by
}

func expectCheck(t *testing.T, by map[string]runtime.Check, name string, v runtime.Verdict, text string) {
	t.Helper()
	if c := by[name]; c.Verdict != v || !strings.Contains(c.Text, text) {
		t.Errorf("%s: %s %q, want %s with %q", name, c.Verdict, c.Text, v, text)
	}
}

func TestDoctorPassesAHealthyProcess(t *testing.T) {
	inTime(t, func(t *testing.T) {
		p := definePads(nil)
		db := openShared(t, 1)[0]
		rt := start(t, db, rarePolling(config(p)))
		pass(time.Hour)
		by := diagnosis(t, rt.Runtime)
		for name, c := range by {
			if name == "clock" && ahead(t) >= time.Second {
				continue // slow answers have moved the server's clock ahead, so the warning is correct
			}
			if c.Verdict != runtime.Pass {
				t.Errorf("%s: %s %q", name, c.Verdict, c.Text)
			}
		}
		if left, err := db.Instances(t.Context(), "lockstep:doctor", "", 10); err != nil || len(left) != 0 {
			t.Errorf("its actor is left behind: %+v, %v", left, err)
		}
		if n, err := db.Sweep(t.Context(), 10); err != nil || n != 0 {
			t.Errorf("history is left behind: %d, %v", n, err)
		}
	})
}

// A Doctor that was killed in the middle leaves its actor, which the next one removes.
func TestDoctorRemovesWhatAnotherLeft(t *testing.T) {
	inTime(t, func(t *testing.T) {
		p := definePads(nil)
		db := openStore(t)
		broken := &faultyStore{Store: db}
		killed := idle(t, broken, config(p))
		broken.set(onceFor(commits, errBefore), nil)
		expectCheck(t, diagnosis(t, killed), "round trip", runtime.Fail, "commit a turn: the disk is on fire")
		e := &store.Enqueue{Message: store.Message{
			ID: noLetter, Type: "lockstep:doctor", ActorID: "left", Operation: "probe", Arguments: []byte("{}"), MaxAttempts: 1,
		}}
		if err := db.Flush(t.Context(), &store.Flush{Enqueues: []*store.Enqueue{e}}); err != nil {
			t.Fatal(err)
		}
		left := func() int {
			list, err := db.Instances(t.Context(), "lockstep:doctor", "", 10)
			if err != nil {
				t.Fatal(err)
			}
			return len(list)
		}
		rt := idle(t, db, config(p))
		expectCheck(t, diagnosis(t, rt), "round trip", runtime.Pass, "committed")
		if left() != 1 {
			t.Error("a recent actor was removed, although another Doctor may be using it")
		}
		pass(2 * time.Minute)
		diagnosis(t, rt)
		if n := left(); n != 0 {
			t.Errorf("%d are left", n)
		}
	})
}

// oldTransactionStore is a store whose server has an old open transaction.
type oldTransactionStore struct{ store.Store }

func (s oldTransactionStore) Traits() store.Traits { return store.Traits{Sessions: s} }

func (oldTransactionStore) FindMigration(context.Context) (*migrating.Status, error) { return nil, nil }

func (oldTransactionStore) OldestTransaction(context.Context) (string, time.Duration, error) {
	return "pg_dump, pid 7, active", time.Hour, nil
}

func TestDoctorNamesAnOldTransaction(t *testing.T) {
	inTime(t, func(t *testing.T) {
		rt := idle(t, oldTransactionStore{openStore(t)}, config(definePads(nil)))
		expectCheck(t, diagnosis(t, rt), "transactions", runtime.Warn, "open for 1h0m0s, and busy actors become slower until it ends: pg_dump, pid 7, active")
	})
}

// Every check can report a problem.
func TestDoctorFindsWhatIsWrong(t *testing.T) {
	inTime(t, func(t *testing.T) {
		var repaired atomic.Bool
		p := repairablePads(&repaired)
		db := openStore(t)
		cfg := config(p)
		cfg.Policy.Query, cfg.MessageRetention = nil, -1
		rt := idle(t, db, cfg)
		by := diagnosis(t, rt)
		expectCheck(t, by, "policy", runtime.Info, "Query")
		expectCheck(t, by, "retention", runtime.Info, "forever")
		if durabilityWarning := databaseOf(t).durabilityWarning; durabilityWarning != "" {
			expectCheck(t, by, "durability", runtime.Warn, durabilityWarning)
		}
		expectCheck(t, by, "workers", runtime.Warn, "no process runs")
		expectCheck(t, diagnosis(t, idle(t, db, config())), "configuration", runtime.Warn, "no actor types")

		p.tell(t, rt, "a", "bad")
		pass(2 * time.Minute)
		by = diagnosis(t, rt)
		waited := "2m0s"
		if databaseOf(t) != inSQLite {
			waited = "" // a server's own time is added
		}
		expectCheck(t, by, "backlog", runtime.Warn, waited)
		expectCheck(t, by, "stale", runtime.Warn, waited) // the second runtime above
		expectCheck(t, by, "process", runtime.Pass, "")   // it does not run, so no heartbeat is expected

		db.Offset(time.Hour)
		expectCheck(t, diagnosis(t, rt), "clock", runtime.Warn, "the database is 1h0m")
		db.Offset(-time.Hour)
		expectCheck(t, diagnosis(t, rt), "clock", runtime.Warn, "behind this host")
		db.Offset(0)

		worker := start(t, db, config(p))
		settle()
		by = diagnosis(t, rt)
		expectCheck(t, by, "dead letters", runtime.Warn, "1 were not")
		expectCheck(t, by, "backlog", runtime.Pass, "")
		expectCheck(t, by, "workers", runtime.Pass, "1 alive")
		expectCheck(t, by, "builds", runtime.Pass, "")
		other := start(t, db, config(p))
		settle()
		expectCheck(t, diagnosis(t, rt), "builds", runtime.Info, "Git checkout") // a test's program has no version
		if err := other.end(); err != nil {
			t.Fatal(err)
		}
		more := definePads(nil)
		actors.Shared(more.Type, "added", pad.count)
		idle(t, db, config(more))
		expectCheck(t, diagnosis(t, rt), "builds", runtime.Warn, "2 different sets of actor types")
		if err := worker.end(); err != nil {
			t.Fatal(err)
		}
	})
}

func TestDoctorWarnsOfLateOutboxes(t *testing.T) {
	inTime(t, func(t *testing.T) {
		var p *pads
		p = definePads(func(turn *actors.Turn[pad], _ *pad, line string) error {
			if line == "send" {
				p.write.Send(turn, p.Ref("b"), "sent")
				p.write.Schedule(turn, actors.In(time.Minute), "reminded")
			}
			return nil
		})
		rt := idle(t, openStore(t), config(p)) // no process delivers
		p.ask(t, rt, "a", "send")
		expectCheck(t, diagnosis(t, rt), "outboxes", runtime.Pass, "")
		pass(5 * time.Minute)
		by := diagnosis(t, rt)
		expectCheck(t, by, "outboxes", runtime.Warn, "a reminder for 4m") // the clock of a server keeps running
		expectCheck(t, by, "outboxes", runtime.Warn, "a message between actors for 5m")
		expectCheck(t, by, "process", runtime.Pass, "")
	})
}

// failingStore is a store whose methods Now, Due and Beat can be made to fail.
type failingStore struct {
	store.Store
	now, due, beat atomic.Bool
}

var errUnreachable = errors.New("connection refused")

func (s *failingStore) Now(ctx context.Context) (time.Time, error) {
	if s.now.Load() {
		return time.Time{}, errUnreachable
	}
	return s.Store.Now(ctx)
}

func (s *failingStore) Due(ctx context.Context, types, effects []string) (store.Due, error) {
	if s.due.Load() {
		return store.Due{}, errUnreachable
	}
	return s.Store.Due(ctx, types, effects)
}

func (s *failingStore) Beat(ctx context.Context, id, state string) (store.Outcome, error) {
	if s.beat.Load() {
		return "", errUnreachable
	}
	return s.Store.Beat(ctx, id, state)
}

func TestDoctorReportsAFailingDatabase(t *testing.T) {
	inTime(t, func(t *testing.T) {
		p := definePads(nil)
		db := &failingStore{Store: openStore(t)}
		rt := idle(t, db, config(p))
		by := diagnosis(t, rt)
		expectCheck(t, by, "write", runtime.Pass, "at most")
		db.beat.Store(true)
		expectCheck(t, diagnosis(t, rt), "write", runtime.Fail, "connection refused")
		db.due.Store(true)
		by = diagnosis(t, rt)
		expectCheck(t, by, "database", runtime.Pass, "answers")
		expectCheck(t, by, "schema", runtime.Fail, "connection refused")
		db.now.Store(true)
		by = diagnosis(t, rt)
		expectCheck(t, by, "database", runtime.Fail, "connection refused")
		expectCheck(t, by, "write", runtime.Skip, "could not be read")
		db.now.Store(false)
		db.due.Store(false)
		db.beat.Store(false)
		if _, err := db.Leave(t.Context(), rt.ProcessID()); err != nil {
			t.Fatal(err)
		}
		by = diagnosis(t, rt)
		expectCheck(t, by, "process", runtime.Fail, "marked stopped")
		expectCheck(t, by, "write", runtime.Skip, "no row")
	})
}

func TestAdminStatusCountsWaitingMessages(t *testing.T) {
	inTime(t, func(t *testing.T) {
		p := definePads(nil)
		db := openStore(t)
		rt := idle(t, db, config(p))
		p.tell(t, rt, "a", "now")
		p.tell(t, rt, "a", "next")
		p.tell(t, rt, "later", "later", actors.Available(actors.In(time.Hour)))
		pass(10 * time.Second)
		s, err := rt.Admin().Status(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		if s.Database != db.Dialect() || s.Now.Sub(time.Now()) > slack(t) || s.Retention.MessageSeconds != 30*24*3600 {
			t.Errorf("%+v", s)
		}
		if age := s.Now.Sub(s.Waiting.Ready); age < 10*time.Second-slack(t) || !s.Waiting.Effects.IsZero() {
			t.Errorf("it waits for %v: %+v", age, s.Waiting)
		}
		if s.Counts.Ready != 1 || s.Counts.Queued != 1 || s.Counts.Delayed != 1 {
			t.Errorf("counts %+v", s.Counts)
		}
		if existed, err := p.Ref("a").Destroy(t.Context(), rt); !existed || err != nil {
			t.Fatal(existed, err)
		}
		s, err = rt.Admin().Status(t.Context())
		if err != nil || !s.Waiting.Ready.IsZero() {
			t.Errorf("nothing is due, and it waits since %v, %v", s.Waiting.Ready, err)
		}
	})
}

func TestAdminListsRunningAndStoppedProcesses(t *testing.T) {
	inTime(t, func(t *testing.T) {
		p := definePads(nil)
		db := openStore(t)
		worker, sleeper, gone := start(t, db, config(p)), idle(t, db, config(p)), idle(t, db, config(p))
		if err := gone.Close(); err != nil {
			t.Fatal(err)
		}
		pass(10 * time.Minute)
		rt := idle(t, db, config(p))
		list, err := rt.Admin().Processes(t.Context())
		if err != nil || len(list) != 4 {
			t.Fatalf("%d processes, %v", len(list), err)
		}
		type state struct {
			state string
			stale bool
		}
		asleep := state{"stopped", false} // its heartbeat has stopped, so it was declared dead
		if databaseOf(t).locks {
			asleep = state{"running", true}
		}
		for _, p := range list {
			if p.PID == 0 || p.Types == "" || p.StartedAt.IsZero() {
				t.Errorf("incomplete: %+v", p)
			}
			if p.Types != list[0].Types {
				t.Errorf("one program has the fingerprints %s and %s", p.Types, list[0].Types)
			}
			if p.Self != (p.ID == rt.ProcessID()) {
				t.Errorf("self of %+v", p)
			}
			want := map[string]state{worker.ProcessID(): {"running", false}, sleeper.ProcessID(): asleep, gone.ProcessID(): {"stopped", false}, rt.ProcessID(): {"running", false}}[p.ID]
			if p.State != want.state || p.Stale != want.stale {
				t.Errorf("%s, stale %v; want %+v", p.State, p.Stale, want)
			}
			if (p.HeartbeatAge() > time.Minute) != (p.ID == sleeper.ProcessID() || p.ID == gone.ProcessID()) {
				t.Errorf("the last heartbeat of %s was %v ago", p.ID, p.HeartbeatAge())
			}
		}
	})
}
