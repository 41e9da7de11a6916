package mysql_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/runtime/store/internal/limittest"
	"github.com/lockstep-go/lockstep/runtime/store/mysql"
)

// D09: another session locks the instance row, without changing it, until the lease expires. Each operation waits for the lock and
// then returns Fenced, because the clock is read after the lock.
func TestLeaseIsJudgedAfterTheLock(t *testing.T) {
	defer mysql.WaitForBusyActors(time.Minute)()
	s := fresh(t, here.utf8)
	for name, verb := range map[string]func(a *store.ClaimedActor) (*store.Flush, *store.Outcome){
		"commit": func(a *store.ClaimedActor) (*store.Flush, *store.Outcome) {
			c := commitFor(a)
			return &store.Flush{Commits: []*store.Commit{c}}, &c.Outcome
		},
		"failure": func(a *store.ClaimedActor) (*store.Flush, *store.Outcome) {
			x := &store.Failure{Fence: a.Fence, Message: a.ID, Sequence: a.Sequence}
			return &store.Flush{Failures: []*store.Failure{x}}, &x.Outcome
		},
		"release": func(a *store.ClaimedActor) (*store.Flush, *store.Outcome) {
			x := &store.Release{Fence: a.Fence}
			return &store.Flush{Releases: []*store.Release{x}}, &x.Outcome
		},
		"renewal": func(a *store.ClaimedActor) (*store.Flush, *store.Outcome) {
			x := &store.Renewal{Fence: a.Fence, Lease: time.Hour}
			return &store.Flush{Renewals: []*store.Renewal{x}}, &x.Outcome
		},
	} {
		t.Run(name, func(t *testing.T) {
			s.Offset(0)
			a := claimActor(t, s, name)
			tx := begin(t, "")
			execute(t, tx, "SELECT * FROM "+s.cfg.Prefix+"instances WHERE id = ? FOR UPDATE", a.Fence.Instance)
			f, outcome := verb(a)
			done := make(chan error, 1)
			go func() { done <- s.Flush(t.Context(), f) }()
			lockWait(t, s.cfg.Prefix)
			s.Offset(31 * time.Second)
			tx.Rollback()
			if err := <-done; err != nil || *outcome != store.Fenced {
				t.Errorf("after the lease: %s, %v", *outcome, err)
			}
			m, _, _, err := s.Message(t.Context(), a.ID)
			if err != nil || m.Status != store.Live {
				t.Errorf("the message is %s, %v", m.Status, err)
			}
		})
	}
}

// lockWait returns once a statement about instances with this prefix waits for a lock. The server answers from a cache, which it
// refreshes only after 100 ms without a query.
func lockWait(t testing.TB, prefix string) {
	t.Helper()
	for end := time.Now().Add(limittest.Patience); time.Now().Before(end); {
		time.Sleep(130 * time.Millisecond)
		const query = "SELECT COUNT(*) FROM information_schema.innodb_trx WHERE trx_state = 'LOCK WAIT' AND trx_query LIKE ?"
		if queryText(t, here.root, query, "%"+prefix+"instances%") != "0" {
			return
		}
	}
	t.Fatal("no statement waits for a lock")
}

// tryFlush flushes without checking the outcomes.
func tryFlush(t testing.TB, s store.Store, f *store.Flush) {
	t.Helper()
	if err := s.Flush(t.Context(), f); err != nil {
		t.Fatal(err)
	}
}

// An application's open transaction delays only its own actors, also if it is creating the actor.
func TestOpenTransactionDelaysItsOwnActorsOnly(t *testing.T) {
	s := fresh(t, here.utf8)
	held := claimActor(t, s, "held")
	tx := begin(t, "")
	execute(t, tx, "SELECT * FROM "+s.cfg.Prefix+"instances WHERE id = ? FOR UPDATE", held.Fence.Instance)
	if err := s.EnqueueTx(t.Context(), joined(tx), message("forming")); err != nil {
		t.Fatal(err)
	}
	free := claimActor(t, s, "free")
	c, blocked, forming, other := commitFor(free), commitFor(held), message("forming"), message("other")
	neighbours := []*store.Enqueue{message("formin"), message("forming ")}
	begun := time.Now()
	tryFlush(t, s, &store.Flush{Commits: []*store.Commit{blocked, c}, Enqueues: append([]*store.Enqueue{forming, other}, neighbours...)})
	if took := time.Since(begun); took > limittest.Patience {
		t.Errorf("the flush took %v", took)
	}
	for what, got := range map[string][2]store.Outcome{
		"before": {neighbours[0].Outcome, store.Done}, "behind": {neighbours[1].Outcome, store.Done},
		"held": {blocked.Outcome, store.Busy}, "free": {c.Outcome, store.Done}, "forming": {forming.Outcome, store.Busy}, "other": {other.Outcome, store.Done},
	} {
		if got[0] != got[1] {
			t.Errorf("%s: %s, want %s", what, got[0], got[1])
		}
	}
	if err := tx.Commit(); err != nil {
		t.Fatal(err)
	}
	tryFlush(t, s, &store.Flush{Commits: []*store.Commit{blocked}, Enqueues: []*store.Enqueue{forming}})
	if blocked.Outcome != store.Done || forming.Outcome != store.Done || forming.Message.Sequence != 2 {
		t.Errorf("afterwards: %s, %s with sequence %d", blocked.Outcome, forming.Outcome, forming.Message.Sequence)
	}
}

// A flush for more new actors than one statement reads does not wait for the one that an application's open transaction is creating.
func TestOpenTransactionDelaysNoneOfManyNewActors(t *testing.T) {
	s := fresh(t, here.utf8)
	tx := begin(t, "")
	if err := s.EnqueueTx(t.Context(), joined(tx), message("forming")); err != nil {
		t.Fatal(err)
	}
	f := &store.Flush{}
	for i := range 250 {
		f.Enqueues = append(f.Enqueues, message(fmt.Sprint("new", i)))
	}
	f.Enqueues = append(f.Enqueues, message("forming"))
	tryFlush(t, s, f)
	for _, e := range f.Enqueues {
		want := store.Done
		if e.Message.ActorID == "forming" {
			want = store.Busy
		}
		if e.Outcome != want {
			t.Fatalf("actor %s: %s, want %s", e.Message.ActorID, e.Outcome, want)
		}
	}
}

// Effects are claimed with their actor while another transaction has locked the actor.
func TestEffectsOfLockedActorsAreClaimed(t *testing.T) {
	s := fresh(t, here.utf8)
	c := commitFor(claimActor(t, s, "a"))
	c.Effects = []store.Effect{{ID: newID(), Name: "charge", MaxAttempts: 2}}
	mustFlush(t, s, &store.Flush{Commits: []*store.Commit{c}})
	tx := begin(t, "")
	execute(t, tx, "SELECT * FROM "+s.cfg.Prefix+"instances WHERE id = ? FOR UPDATE", c.Fence.Instance)
	taken, err := s.ClaimEffects(t.Context(), "p", map[string]int{"charge": 10}, time.Minute)
	if err != nil || len(taken) != 1 || taken[0].Type != "cart" || taken[0].ActorID != "a" {
		t.Errorf("claimed %+v, %v; want the effect of cart a", taken, err)
	}
}

// A message between actors does not overtake the one before it whose row another transaction has locked (D48).
func TestD48_SendsDoNotOvertakeLockedOnes(t *testing.T) {
	s := fresh(t, here.utf8)
	c := commitFor(claimActor(t, s, "a"))
	for range 3 {
		c.Sends = append(c.Sends, store.Send{ID: newID(), To: store.Key{Type: "cart", ID: "target"}, Message: store.Message{Operation: "x", MaxAttempts: 1}})
	}
	mustFlush(t, s, &store.Flush{Commits: []*store.Commit{c}})
	tx := begin(t, "")
	execute(t, tx, "SELECT * FROM "+s.cfg.Prefix+"sends WHERE id = ? FOR UPDATE", c.Sends[1].ID)
	for _, step := range []struct {
		locked bool
		want   []string
	}{{true, []string{c.Sends[0].ID}}, {true, nil}, {false, []string{c.Sends[1].ID}}, {false, []string{c.Sends[2].ID}}} {
		if !step.locked {
			tx.Rollback()
		}
		moved, err := s.Deliver(t.Context(), 10, 100, time.Second)
		var ids []string
		for _, m := range moved {
			ids = append(ids, m.ID)
		}
		if err != nil || !slices.Equal(ids, step.want) {
			t.Errorf("locked %v: moved %v, %v; want %v", step.locked, ids, err, step.want)
		}
	}
}

// A process that leaves while another transaction has locked one of its actors reports that it left this one behind. It gives
// back the others and is marked stopped (G31).
func TestG31_LeaveReportsLockedActors(t *testing.T) {
	s := fresh(t, here.utf8)
	if err := s.Register(t.Context(), store.Process{ID: "p"}); err != nil {
		t.Fatal(err)
	}
	locked := claimActor(t, s, "locked")
	claimActor(t, s, "free")
	tx := begin(t, "")
	execute(t, tx, "SELECT * FROM "+s.cfg.Prefix+"instances WHERE id = ? FOR UPDATE", locked.Fence.Instance)
	rec, err := s.Leave(t.Context(), "p")
	if left, ok := errors.AsType[*store.LeftBehind](err); !ok || left.Actors != 1 || rec.Messages != 1 {
		t.Errorf("%d messages were given back and the error is %v, want 1 of each", rec.Messages, err)
	}
	if list, err := s.Processes(t.Context()); err != nil || len(list) != 1 || list[0].State != "stopped" {
		t.Errorf("the registry is %+v, %v; want one stopped process", list, err)
	}
	scan := &store.Scan{Claim: store.Claim{Owner: "q", Token: newID(), Lease: time.Minute}, Types: []string{"cart"}, Limit: 10}
	tryFlush(t, s, &store.Flush{Scans: []*store.Scan{scan}})
	if len(scan.Claimed) != 1 || scan.Claimed[0].ActorID != "free" {
		t.Errorf("%d claimed actors, want that of the free actor", len(scan.Claimed))
	}
}

// deadlock returns the server's report of its last deadlock, if the tables with this prefix were part of it.
func deadlock(t *testing.T, prefix string) string {
	t.Helper()
	var engine, name, status string
	if err := here.root.QueryRow("SHOW ENGINE INNODB STATUS").Scan(&engine, &name, &status); err != nil {
		t.Fatal(err)
	}
	_, report, _ := strings.Cut(status, "LATEST DETECTED DEADLOCK")
	report, _, _ = strings.Cut(report, "\nTRANSACTIONS\n")
	if !strings.Contains(report, prefix) {
		return ""
	}
	return report
}

// together calls f(0) to f(n-1) concurrently and waits for them.
func together(n int, f func(i int)) {
	var wg sync.WaitGroup
	start := make(chan struct{})
	for i := range n {
		wg.Go(func() {
			<-start
			f(i)
		})
	}
	close(start)
	wg.Wait()
}

// flushUntilNotBusy flushes enqueues again until none is Busy, as the runtime does.
func flushUntilNotBusy(t *testing.T, s store.Store, f *store.Flush) {
	for range 200 {
		if err := s.Flush(t.Context(), f); err != nil {
			if errors.Is(err, store.ErrTransient) {
				continue
			}
			t.Error(err)
			return
		}
		left := &store.Flush{}
		for _, e := range f.Enqueues {
			if e.Outcome == store.Busy {
				left.Enqueues = append(left.Enqueues, e)
			}
		}
		if left.Empty() {
			return
		}
		f = left
	}
	t.Error("always busy")
}

// D29: two processes concurrently create the same actor, and neighbouring actors in any order, without a deadlock.
func TestFirstCallersDoNotDeadlock(t *testing.T) {
	s := fresh(t, here.utf8)
	stores := []store.Store{s, s.Again(t)}
	rounds := 10
	if os.Getenv("LOCKSTEP_TEST_FULL") == "1" {
		rounds = 200
	}
	t.Logf("rounds: %d (stated: 200)", rounds)
	seed := seedtest.Seed(t)
	for round := range rounds {
		const n = 64
		es := make([]*store.Enqueue, n)
		together(n, func(i int) {
			es[i] = message(fmt.Sprint("same", round))
			flushUntilNotBusy(t, stores[i%2], &store.Flush{Enqueues: []*store.Enqueue{es[i]}})
		})
		seen := map[int64]bool{}
		for _, e := range es {
			if e.Outcome != store.Done || e.Message.Instance != es[0].Message.Instance || seen[e.Message.Sequence] ||
				e.Message.Sequence < 1 || e.Message.Sequence > n {
				t.Fatalf("%s, sequence %d", e.Outcome, e.Message.Sequence)
			}
			seen[e.Message.Sequence] = true
		}
		together(8, func(i int) {
			f := &store.Flush{}
			for _, k := range rand.New(rand.NewPCG(seed+uint64(round), uint64(i))).Perm(50) {
				f.Enqueues = append(f.Enqueues, message(fmt.Sprintf("neighbour-%d-%d", round, k)))
			}
			flushUntilNotBusy(t, stores[i%2], f)
			for _, e := range f.Enqueues {
				if e.Outcome != store.Done {
					t.Errorf("neighbours: %s", e.Outcome)
				}
			}
		})
		if report := deadlock(t, s.cfg.Prefix); report != "" {
			t.Fatal("a deadlock:", report)
		}
	}
	if got := queryText(t, here.root, "SELECT MIN(next_sequence) FROM "+here.utf8.DBName+"."+s.cfg.Prefix+"instances WHERE actor_id LIKE 'neigh%'"); got != "9" {
		t.Errorf("a neighbour's next sequence is %s, want 9", got)
	}
}

// D29: actors are created, destroyed and claimed concurrently. Bounded retries handle the remaining conflicts, and no caller gets
// an error.
func TestFirstCallersSucceedDuringDestroys(t *testing.T) {
	s := fresh(t, here.utf8)
	stores := []store.Store{s, s.Again(t)}
	together(12, func(i int) {
		st := stores[i%2]
		for round := range 15 {
			switch {
			case i < 6:
				e := message(fmt.Sprint("a", round%3))
				flushUntilNotBusy(t, st, &store.Flush{Enqueues: []*store.Enqueue{e}})
				if e.Outcome != store.Done {
					t.Errorf("enqueue: %s %v", e.Outcome, e.Err)
				}
			case i < 8:
				if _, err := st.Destroy(t.Context(), store.Key{Type: "cart", ID: fmt.Sprint("a", round%3)}); err != nil {
					t.Errorf("destroy: %v", err)
				}
			default:
				scan := &store.Scan{Claim: store.Claim{Owner: fmt.Sprint("p", i), Token: newID(), Lease: time.Minute}, Types: []string{"cart"}, Limit: 2}
				if err := st.Flush(t.Context(), &store.Flush{Scans: []*store.Scan{scan}}); err != nil {
					t.Errorf("scan: %v", err)
				}
				f := &store.Flush{}
				for _, a := range scan.Claimed {
					c := commitFor(a)
					f.Commits = append(f.Commits, c)
				}
				if err := st.Flush(t.Context(), f); err != nil {
					t.Errorf("commit: %v", err)
				}
			}
		}
	})
	// The remaining mailboxes have no gaps.
	bad := queryText(t, here.root, strings.ReplaceAll(`SELECT COUNT(*) FROM P_instances i WHERE i.next_sequence - 1 <>
		(SELECT COUNT(*) FROM P_messages m WHERE m.instance_id = i.id)`, "P_", here.utf8.DBName+"."+s.cfg.Prefix))
	if bad != "0" {
		t.Errorf("%s mailboxes with a gap", bad)
	}
}

// D31: thousands of actors are ready, and one worker keeps its claims locked. The next worker gets other actors at once, and never
// more than it asked for, from a plan that reads in index order.
func TestScansSkipLockedActors(t *testing.T) {
	s := fresh(t, here.utf8)
	const n = 2000
	for i := 0; i < n; i += 200 {
		f := &store.Flush{}
		for j := range 200 {
			f.Enqueues = append(f.Enqueues, message(fmt.Sprint("a", i+j)))
		}
		mustFlush(t, s, f)
	}
	tx := begin(t, "")
	p := s.cfg.Prefix
	rows, err := tx.Query("SELECT r.instance_id FROM " + p + "ready r FORCE INDEX (" + p + "ready_pick) STRAIGHT_JOIN " + p +
		"instances i ON i.id = r.instance_id ORDER BY r.priority, r.due_at LIMIT 5 FOR UPDATE SKIP LOCKED")
	if err != nil {
		t.Fatal(err)
	}
	locked := map[string]bool{}
	for rows.Next() {
		var id string
		if err := rows.Scan(&id); err != nil {
			t.Fatal(err)
		}
		locked[id] = true
	}
	rows.Close()
	if len(locked) != 5 {
		t.Fatalf("%d locked", len(locked))
	}
	begun := time.Now()
	scan := &store.Scan{Claim: store.Claim{Owner: "q", Token: newID(), Lease: time.Minute}, Types: []string{"cart"}, Limit: 5}
	mustFlush(t, s, &store.Flush{Scans: []*store.Scan{scan}})
	if took := time.Since(begun); took > limittest.Patience {
		t.Errorf("served after %v", took)
	}
	if len(scan.Claimed) != 5 {
		t.Fatalf("%d claimed actors", len(scan.Claimed))
	}
	for _, a := range scan.Claimed {
		if locked[a.Fence.Instance] {
			t.Error("a locked one was claimed")
		}
	}
	var mu sync.Mutex
	seen := map[string]bool{}
	together(8, func(i int) {
		scan := &store.Scan{Claim: store.Claim{Owner: fmt.Sprint("w", i), Token: newID(), Lease: time.Minute}, Types: []string{"cart"}, Limit: 5}
		if err := s.Flush(t.Context(), &store.Flush{Scans: []*store.Scan{scan}}); err != nil {
			t.Error(err)
		}
		mu.Lock()
		defer mu.Unlock()
		if len(scan.Claimed) > 5 {
			t.Errorf("a scan of %d", len(scan.Claimed))
		}
		for _, a := range scan.Claimed {
			if seen[a.ID] {
				t.Error("claimed twice")
			}
			seen[a.ID] = true
		}
	})
	if len(seen) != 40 {
		t.Errorf("%d claimed", len(seen))
	}
}

// One process scans past a backlog of jobs. While its transaction is open, another one claims the jobs.
func TestJ2_ScanDoesNotLockTheMailboxesThatItLeavesOut(t *testing.T) {
	const jobs = 50
	s, backlog := fresh(t, here.utf8), &store.Flush{}
	for i := range jobs {
		e := message(fmt.Sprint(i))
		e.Message.Type = "job:mail"
		backlog.Enqueues = append(backlog.Enqueues, e)
	}
	mustFlush(t, s, backlog)
	mustFlush(t, s, &store.Flush{Enqueues: []*store.Enqueue{message("a")}})
	execute(t, begin(t, "READ COMMITTED"), mysql.Texts(s.Store, 2)["ScanPastBacklog"], time.Now().Add(time.Hour).UnixMicro(), "cart", "stock", "[]", 10)
	scan := &store.Scan{Claim: store.Claim{Owner: "q", Token: newID(), Lease: time.Minute}, Types: []string{"cart", "job:mail"}, Limit: 2 * jobs}
	mustFlush(t, s, &store.Flush{Scans: []*store.Scan{scan}})
	if len(scan.Claimed) != jobs {
		t.Errorf("the other process has claimed %d actors, want the %d jobs", len(scan.Claimed), jobs)
	}
}
