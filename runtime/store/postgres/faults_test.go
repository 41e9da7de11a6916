package postgres_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/internal/limittest"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
)

// session opens a connection outside the store.
func session(t testing.TB) *pgx.Conn {
	t.Helper()
	c, err := pgx.Connect(t.Context(), dsn(t))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { c.Close(context.Background()) })
	return c
}

func mustExec(t testing.TB, c *pgx.Conn, text string, args ...any) {
	t.Helper()
	if _, err := c.Exec(context.WithoutCancel(t.Context()), text, args...); err != nil {
		t.Fatalf("%s: %v", text, err)
	}
}

// holding locks an instance's row in another transaction without changing it, until release is called.
func holding(t testing.TB, o opened, instance string) (release func()) {
	t.Helper()
	c := session(t)
	mustExec(t, c, "BEGIN")
	mustExec(t, c, fmt.Sprintf("SELECT 1 FROM %s.lockstep_instances WHERE id = $1 FOR UPDATE", o.cfg.Schema), instance)
	return func() { mustExec(t, c, "COMMIT") }
}

func messageTo(actor string) *store.Enqueue {
	e := (&warmActor{key: store.Key{Type: "cart", ID: actor}}).enqueue()
	e.Claim = nil
	return e
}

func flush(t testing.TB, s store.Store, f *store.Flush) {
	t.Helper()
	if err := s.Flush(t.Context(), f); err != nil {
		t.Fatal(err)
	}
}

// Leases are checked under the lock (D09). The lease expires while another session locks the instance. Each operation is then
// fenced and changes no row, even if it started earlier. A new claim gets a full lease.
func TestLeaseIsCheckedUnderTheLock(t *testing.T) {
	const lease = 400 * time.Millisecond
	for _, name := range []string{"commit", "failure", "renewal", "release"} {
		t.Run(name, func(t *testing.T) {
			o := openNew(t, asyncCommit)
			a := &warmActor{key: store.Key{Type: "cart", ID: "a"}}
			e := a.enqueue()
			e.Claim.Lease = lease
			flush(t, o, &store.Flush{Enqueues: []*store.Enqueue{e}})
			a.turn, a.fence = e.Claimed.Turn, e.Claimed.Fence
			release := holding(t, o, a.fence.Instance)
			outcome := func() store.Outcome {
				f := &store.Flush{}
				c, x := a.commit(), &store.Failure{Fence: a.fence, Message: a.turn.ID, Sequence: 1}
				n, r := &store.Renewal{Fence: a.fence, Lease: time.Hour}, &store.Release{Fence: a.fence}
				switch name {
				case "commit":
					f.Commits = []*store.Commit{c}
				case "failure":
					f.Failures = []*store.Failure{x}
				case "renewal":
					f.Renewals = []*store.Renewal{n}
				case "release":
					f.Releases = []*store.Release{r}
				}
				flush(t, o, f)
				return c.Outcome + x.Outcome + n.Outcome + r.Outcome
			}
			if got := outcome(); got != store.Busy {
				t.Fatalf("while the row is held: %s, want busy", got)
			}
			ended := make(chan store.Outcome, 1)
			go func() { // as the runtime does
				got := outcome()
				for got == store.Busy {
					got = outcome()
				}
				ended <- got
			}()
			time.Sleep(lease + 100*time.Millisecond)
			release()
			if got := <-ended; got != store.Fenced {
				t.Errorf("after the hold: %s, want fenced", got)
			}
			m, waiting, _, err := o.Message(t.Context(), a.turn.ID)
			if err != nil || m.Status != store.Live || m.Attempts != 1 || waiting != "running" {
				t.Errorf("the message is %s (%s) with %d attempts, %v", m.Status, waiting, m.Attempts, err)
			}
			scan := &store.Scan{Claim: store.Claim{Owner: "q", Token: "t", Lease: time.Minute}, Types: []string{"cart"}, Limit: 1, Only: a.fence.Instance}
			flush(t, o, &store.Flush{Scans: []*store.Scan{scan}})
			now, err := o.Now(t.Context())
			if err != nil || len(scan.Claimed) != 1 {
				t.Fatalf("%d claimed actors, %v", len(scan.Claimed), err)
			}
			if left := scan.Claimed[0].LeaseUntil.Sub(now); left < 50*time.Second {
				t.Errorf("the new lease has %v left of a minute", left)
			}
		})
	}
}

// An application's open transaction delays only its own actor, which is busy and not waited for.
func TestAnOpenTransactionDelaysOnlyItsOwnActor(t *testing.T) {
	o := openNew(t, asyncCommit)
	flush(t, o, &store.Flush{Enqueues: []*store.Enqueue{messageTo("mine"), messageTo("other")}})
	c := session(t)
	tx, err := c.Begin(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	e := messageTo("mine")
	if err := o.EnqueueTx(t.Context(), postgres.Tx(tx), e); err != nil || e.Outcome != store.Done || e.Message.Sequence != 2 {
		t.Fatalf("enqueue in a transaction: %s %d, %v", e.Outcome, e.Message.Sequence, err)
	}
	begun := time.Now()
	mine, other := messageTo("mine"), messageTo("other")
	for range 20 {
		flush(t, o, &store.Flush{Enqueues: []*store.Enqueue{mine, other}})
		if mine.Outcome != store.Busy || other.Outcome != store.Done && other.Outcome != store.Duplicate {
			t.Fatalf("its actor is %s, the other %s", mine.Outcome, other.Outcome)
		}
	}
	if took := time.Since(begun); took > limittest.Patience {
		t.Errorf("20 flushes took %v", took)
	}
	scan := &store.Scan{Claim: store.Claim{Owner: "q", Token: "t", Lease: time.Minute}, Types: []string{"cart"}, Limit: 10}
	flush(t, o, &store.Flush{Scans: []*store.Scan{scan}})
	if len(scan.Claimed) != 1 || scan.Claimed[0].ActorID != "other" {
		t.Errorf("%d claimed actors, want the other actor's", len(scan.Claimed))
	}
	for range 5 { // the first flush waits briefly for the lock, and the next ones do not wait
		flush(t, o, &store.Flush{Enqueues: []*store.Enqueue{mine}})
		if mine.Outcome != store.Busy {
			t.Fatalf("alone it is %s", mine.Outcome)
		}
	}
	if err := tx.Commit(t.Context()); err != nil {
		t.Fatal(err)
	}
	flush(t, o, &store.Flush{Enqueues: []*store.Enqueue{mine}})
	if mine.Outcome != store.Done || mine.Message.Sequence != 3 {
		t.Errorf("after the commit: %s at sequence %d", mine.Outcome, mine.Message.Sequence)
	}
}

// An application's transaction that creates an actor delays only messages to that actor: the other items of a flush commit.
func TestAnOpenTransactionThatCreatesAnActorDelaysOnlyThatActor(t *testing.T) {
	o := openNew(t, asyncCommit)
	a := claimed(t, o, "running")
	c := session(t)
	tx, err := c.Begin(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if err := o.EnqueueTx(t.Context(), postgres.Tx(tx), messageTo("new")); err != nil {
		t.Fatal(err)
	}
	commit, created, other := finishing(a), messageTo("new"), messageTo("other")
	flush(t, o, &store.Flush{Commits: []*store.Commit{commit}, Enqueues: []*store.Enqueue{created, other}})
	if commit.Outcome != store.Done || created.Outcome != store.Busy || other.Outcome != store.Done {
		t.Errorf("the commit is %s, the message to the new actor %s, and the one to another %s", commit.Outcome, created.Outcome, other.Outcome)
	}
	if flush(t, o, &store.Flush{Enqueues: []*store.Enqueue{created}}); created.Outcome != store.Busy {
		t.Errorf("the message to the new actor alone is %s", created.Outcome)
	}
	if err := tx.Commit(t.Context()); err != nil {
		t.Fatal(err)
	}
	flush(t, o, &store.Flush{Enqueues: []*store.Enqueue{created}})
	if created.Outcome != store.Done || created.Message.Sequence != 2 {
		t.Errorf("after the commit: %s at sequence %d", created.Outcome, created.Message.Sequence)
	}
}

// A transaction that creates thousands of actors does not use up the server's memory for locks.
func TestATransactionLocksAThousandNewNamesAtMost(t *testing.T) {
	o := openNew(t, asyncCommit)
	c := session(t)
	tx, err := c.Begin(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if _, err := tx.Exec(t.Context(), "SET LOCAL lockstep.created = 999"); err != nil { // as if it had created so many
		t.Fatal(err)
	}
	for _, actor := range []string{"a", "b", "c"} {
		if err := o.EnqueueTx(t.Context(), postgres.Tx(tx), messageTo(actor)); err != nil {
			t.Fatal(err)
		}
	}
	var locks int
	if err := tx.QueryRow(t.Context(), "SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND pid = pg_backend_pid()").Scan(&locks); err != nil || locks != 1 {
		t.Errorf("the transaction holds %d advisory locks after its thousandth new actor, want 1; %v", locks, err)
	}
}

// A process that leaves while another transaction has locked one of its actors reports that it left this one behind. It gives
// back the others and is marked stopped (G31).
func TestG31_LeaveReportsLockedActors(t *testing.T) {
	o := openNew(t, asyncCommit)
	if err := o.Register(t.Context(), store.Process{ID: "p"}); err != nil {
		t.Fatal(err)
	}
	f := &store.Flush{}
	for _, actor := range []string{"locked", "free"} {
		e := messageTo(actor)
		e.Claim = &store.Claim{Owner: "p", Token: "t", Lease: time.Hour}
		f.Enqueues = append(f.Enqueues, e)
	}
	flush(t, o, f)
	tx, err := session(t).Begin(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer tx.Rollback(t.Context())
	if err := o.EnqueueTx(t.Context(), postgres.Tx(tx), messageTo("locked")); err != nil {
		t.Fatal(err)
	}
	rec, err := o.Leave(t.Context(), "p")
	if left, ok := errors.AsType[*store.LeftBehind](err); !ok || left.Actors != 1 || rec.Messages != 1 {
		t.Errorf("%d messages were given back and the error is %v, want 1 of each", rec.Messages, err)
	}
	if list, err := o.Processes(t.Context()); err != nil || len(list) != 1 || list[0].State != "stopped" {
		t.Errorf("the registry is %+v, %v; want one stopped process", list, err)
	}
	scan := &store.Scan{Claim: store.Claim{Owner: "q", Token: "t", Lease: time.Minute}, Types: []string{"cart"}, Limit: 10}
	flush(t, o, &store.Flush{Scans: []*store.Scan{scan}})
	if len(scan.Claimed) != 1 || scan.Claimed[0].ActorID != "free" {
		t.Errorf("%d claimed actors, want that of the free actor", len(scan.Claimed))
	}
}

// An enqueue commits or rolls back with the application's transaction and is stored once (G1). The transaction can continue
// after an error.
func TestEnqueueTxCommitsWithTheTransaction(t *testing.T) {
	for _, mode := range []string{"cache_statement", "exec", "simple_protocol"} {
		t.Run(mode, func(t *testing.T) {
			o := openNew(t, asyncCommit, "default_query_exec_mode="+mode)
			p := pool(t, dsn(t, "default_query_exec_mode="+mode))
			if _, err := p.Exec(t.Context(), fmt.Sprintf("CREATE TABLE %s.orders (id bigint PRIMARY KEY)", o.cfg.Schema)); err != nil {
				t.Fatal(err)
			}
			message, order, other := messageTo("a"), fmt.Sprintf("INSERT INTO %s.orders VALUES (1)", o.cfg.Schema), openNew(t, asyncCommit)
			for _, end := range []string{"rollback", "commit"} {
				tx, err := p.Begin(t.Context())
				if err != nil {
					t.Fatal(err)
				}
				if _, err := tx.Exec(t.Context(), order); err != nil {
					t.Fatal(err)
				}
				bad := messageTo("a")
				bad.Message.Operation = "a\x00b"
				if err := o.EnqueueTx(t.Context(), postgres.Tx(tx), bad); err == nil {
					t.Error("a text that the database cannot store was accepted")
				}
				e := *message
				if err := o.EnqueueTx(t.Context(), postgres.Tx(tx), &e); err != nil || e.Outcome != store.Done {
					t.Fatalf("%s, %v", e.Outcome, err)
				}
				if _, _, found, _ := o.Message(t.Context(), e.Message.ID); found != store.Missing {
					t.Error("it is seen before the transaction commits")
				}
				again := *message
				if err := o.EnqueueTx(t.Context(), postgres.Tx(tx), &again); err != nil || again.Outcome != store.Duplicate {
					t.Errorf("again: %s, %v", again.Outcome, err)
				}
				if end == "rollback" {
					err = tx.Rollback(t.Context())
				} else {
					err = tx.Commit(t.Context())
				}
				if err != nil {
					t.Fatal(err)
				}
				want := map[string]store.Outcome{"rollback": store.Missing, "commit": store.Done}[end]
				if _, _, found, _ := o.Message(t.Context(), e.Message.ID); found != want {
					t.Errorf("after the %s: %s", end, found)
				}
			}
			if err := o.EnqueueTx(t.Context(), nil, messageTo("a")); !errors.Is(err, actors.ErrForeignTransaction) {
				t.Errorf("no transaction: %v", err)
			}
			// A transaction on a database without these tables, or with others of the same names.
			for _, name := range []string{"postgres", "template1"} {
				c, err := pgx.Connect(t.Context(), strings.Replace(dsn(t), "dbname=", "dbname="+name+" application_name=", 1))
				if err != nil {
					continue
				}
				tx, err := c.Begin(t.Context())
				if err != nil {
					t.Fatal(err)
				}
				if err := other.EnqueueTx(t.Context(), postgres.Tx(tx), messageTo("a")); !errors.Is(err, actors.ErrForeignTransaction) {
					t.Errorf("a transaction of %s: %v", name, err)
				}
				if _, err := tx.Exec(t.Context(), "SELECT 1"); err != nil {
					t.Errorf("the foreign transaction cannot continue: %v", err)
				}
				tx.Rollback(t.Context())
				c.Close(t.Context())
				break
			}
		})
	}
}

// D31: eight workers claim 5 at a time out of many; no claim is larger, all are disjoint and complete, and an open claim
// transaction blocks no worker.
func TestClaimsAreDisjointAndSkipLockedActors(t *testing.T) {
	const ready = 2000 // 10,000 in full
	for _, statistics := range []string{"missing", "fresh"} {
		t.Run(statistics, func(t *testing.T) {
			o := openNew(t, asyncCommit)
			for i := 0; i < ready; i += 500 {
				f := &store.Flush{}
				for j := range 500 {
					f.Enqueues = append(f.Enqueues, messageTo(fmt.Sprint(i+j)))
				}
				flush(t, o, f)
			}
			c := session(t)
			if statistics == "fresh" {
				mustExec(t, c, fmt.Sprintf("ANALYZE %[1]s.lockstep_ready, %[1]s.lockstep_instances, %[1]s.lockstep_messages", o.cfg.Schema))
			}
			mustExec(t, c, "BEGIN")
			mustExec(t, c, fmt.Sprintf(`SELECT 1 FROM %[1]s.lockstep_instances WHERE id IN (
				SELECT instance_id FROM %[1]s.lockstep_ready ORDER BY due_at LIMIT 5) FOR UPDATE`, o.cfg.Schema))
			stores := []opened{o, open(t, o.dsn, o.cfg)}
			var mu sync.Mutex
			seen := map[string]int{}
			var wg sync.WaitGroup
			for i := range 8 {
				wg.Go(func() {
					for {
						scan := &store.Scan{Claim: store.Claim{Owner: fmt.Sprint("p", i), Token: "t", Lease: time.Minute}, Types: []string{"cart"}, Limit: 5}
						begun := time.Now()
						if err := stores[i%2].Flush(t.Context(), &store.Flush{Scans: []*store.Scan{scan}}); err != nil {
							t.Error(err)
							return
						}
						if took := time.Since(begun); took > limittest.Patience {
							t.Errorf("a claim took %v", took)
						}
						if len(scan.Claimed) > 5 {
							t.Errorf("a claim of %d", len(scan.Claimed))
						}
						if len(scan.Claimed) == 0 {
							return
						}
						mu.Lock()
						for _, a := range scan.Claimed {
							seen[a.ID]++
						}
						mu.Unlock()
					}
				})
			}
			wg.Wait()
			if len(seen) != ready-5 {
				t.Errorf("%d were claimed, want all %d but the 5 that are held", len(seen), ready-5)
			}
			for id, n := range seen {
				if n != 1 {
					t.Fatalf("%s was claimed %d times", id, n)
				}
			}
			mustExec(t, c, "ROLLBACK")
		})
	}
}

// D39: a server that becomes read-only costs no attempt and no dead letter; the connections are closed, and work resumes when
// it is writable again.
func TestWorkResumesAfterServerWasReadOnly(t *testing.T) {
	o := openNew(t)
	rt := running(t, o.Store, runtime.Config{Poll: 20 * time.Millisecond})
	ask := func() error {
		_, err := bump.Ask(t.Context(), rt, tallies.Ref("a"), 1)
		return err
	}
	if err := ask(); err != nil {
		t.Fatal(err)
	}
	c := session(t)
	readOnly := func(on string) {
		mustExec(t, c, "SET default_transaction_read_only = off")
		var name string
		if err := c.QueryRow(context.WithoutCancel(t.Context()), "SELECT current_database()").Scan(&name); err != nil {
			t.Fatal(err)
		}
		mustExec(t, c, fmt.Sprintf("ALTER DATABASE %s SET default_transaction_read_only = %s", name, on))
		// The setting applies only to new connections.
		mustExec(t, c, "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = current_database() AND pid <> pg_backend_pid()")
	}
	readOnly("on")
	t.Cleanup(func() { readOnly("off") })
	for range 2 { // the first connections are broken ones
		err := o.Flush(t.Context(), &store.Flush{Enqueues: []*store.Enqueue{messageTo("b")}})
		if err == nil {
			t.Fatal("a read-only server takes a write")
		}
		if errors.Is(err, store.ErrNotWritable) {
			break
		}
		if !errors.Is(err, store.ErrTransient) {
			t.Fatalf("got %v", err)
		}
	}
	ended := make(chan error, 1)
	go func() { ended <- ask() }()
	time.Sleep(300 * time.Millisecond)
	readOnly("off")
	if err := <-ended; err != nil {
		t.Errorf("an ask while the server was read-only: %v", err)
	}
	if err := ask(); err != nil {
		t.Errorf("an ask afterwards: %v", err)
	}
	snap, err := tallies.Ref("a").Snapshot(t.Context(), rt)
	if err != nil || snap.N != 3 {
		t.Errorf("the actor has %d, %v; want 3", snap.N, err)
	}
	if dead, err := o.DeadLetters(t.Context(), 10); err != nil || len(dead) > 0 {
		t.Errorf("%d dead letters, %v", len(dead), err)
	}
}

// A cancelled call does not close a connection, and other callers see no error (D36).
func TestCancelledCallersCostNoConnection(t *testing.T) {
	p := pool(t, dsn(t, asyncCommit, "pool_max_conns=4"))
	s, err := postgres.New(t.Context(), p, postgres.Config{Schema: newSchema(), NoNotify: true})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	flush(t, s, &store.Flush{Enqueues: []*store.Enqueue{messageTo("a")}})
	var callers sync.WaitGroup
	var cancelled, done atomic.Int64
	for i := range 200 {
		callers.Go(func() {
			for j := range 10 {
				ctx, cancel := context.WithTimeout(t.Context(), time.Duration(i*10+j)*20*time.Microsecond)
				if i%10 == 0 {
					ctx = t.Context() // a caller without a deadline
				}
				_, err := store.ReadSnapshot(ctx, s, store.Key{Type: "cart", ID: "a"})
				if errors.Is(err, context.DeadlineExceeded) && i%10 != 0 {
					cancelled.Add(1)
				} else if err != nil {
					t.Error(err)
				} else {
					done.Add(1)
				}
				cancel()
			}
		})
	}
	callers.Wait()
	if cancelled.Load() == 0 || done.Load() == 0 {
		t.Fatalf("%d gave up, %d were answered: the test needs some of each", cancelled.Load(), done.Load())
	}
	if n := p.Stat().NewConnsCount(); n > 4 {
		t.Errorf("%d connections were made for a pool of 4, while %d callers gave up", n, cancelled.Load())
	}
}

// A server that takes over without the last commits has an older state than this process keeps in memory. That must not be written back.
func TestStateThatAFailoverLostIsNotWrittenBack(t *testing.T) {
	o := openNew(t)
	rt := running(t, o.Store, runtime.Config{})
	ask := func(by int) int {
		t.Helper()
		n, err := bump.Ask(t.Context(), rt, tallies.Ref("a"), by)
		if err != nil {
			t.Fatal(err)
		}
		return n
	}
	ask(1)
	c := session(t)
	tables := []string{"instances", "messages", "ready", "broadcasts"}
	for _, name := range tables {
		mustExec(t, c, fmt.Sprintf("CREATE TABLE %[1]s.kept_%[2]s AS SELECT * FROM %[1]s.lockstep_%[2]s", o.cfg.Schema, name))
	}
	ask(10) // is lost
	mustExec(t, c, "BEGIN")
	for _, name := range tables {
		mustExec(t, c, fmt.Sprintf("DELETE FROM %s.lockstep_%s", o.cfg.Schema, name))
		mustExec(t, c, fmt.Sprintf("INSERT INTO %[1]s.lockstep_%[2]s SELECT * FROM %[1]s.kept_%[2]s", o.cfg.Schema, name))
	}
	mustExec(t, c, "COMMIT")
	if n := ask(100); n != 101 {
		t.Errorf("after the failover 1 + 100 is %d", n)
	}
}

// An old snapshot keeps every version of a row, and each later turn of a hot actor has to step over them.
func TestAskLeavesThreeOldRowVersions(t *testing.T) {
	o := openNew(t)
	c := session(t)
	mustExec(t, c, strings.ReplaceAll(`CREATE TABLE counted.versions (of_table text);
		CREATE FUNCTION counted.note() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO counted.versions VALUES (TG_TABLE_NAME); RETURN NULL; END';
		DO $$ DECLARE name text; BEGIN
			FOR name IN SELECT tablename FROM pg_tables WHERE schemaname = 'counted' AND tablename <> 'lockstep_processes' LOOP
				EXECUTE format('CREATE TRIGGER note AFTER UPDATE OR DELETE ON counted.%I FOR EACH ROW EXECUTE FUNCTION counted.note()', name);
			END LOOP;
		END $$`, "counted", o.cfg.Schema))
	rt := running(t, o.Store, runtime.Config{})
	const calls = 50
	for range calls {
		if _, err := bump.Ask(t.Context(), rt, tallies.Ref("hot"), 1); err != nil {
			t.Fatal(err)
		}
	}
	var versions int
	if err := c.QueryRow(t.Context(), "SELECT count(*) FROM "+o.cfg.Schema+".versions").Scan(&versions); err != nil {
		t.Fatal(err)
	}
	if each := (versions + calls/2) / calls; each != 3 { // rounded, because a lease may be renewed
		t.Errorf("%d calls left %d versions, want two of the instance and one of the message for each", calls, versions)
	}
}

func TestOldestTransactionIsNamed(t *testing.T) {
	o := openNew(t)
	c := session(t)
	mustExec(t, c, "BEGIN ISOLATION LEVEL REPEATABLE READ")
	mustExec(t, c, "SELECT 1")
	who, open, err := o.Traits().Sessions.OldestTransaction(t.Context())
	if err != nil || who == "" || open <= 0 {
		t.Errorf("got %q, open for %v, %v", who, open, err)
	}
	mustExec(t, c, "COMMIT")
}
