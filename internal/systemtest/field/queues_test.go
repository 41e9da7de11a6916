package field

import (
	"context"
	"database/sql/driver"
	"errors"
	"fmt"
	"os"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	modernc "modernc.org/sqlite"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime"
)

// slowClaims are the statements that keep a transaction open for 20 ms after it has claimed an effect, by database.
var slowClaims = map[string][]string{
	"sqlite": {`CREATE TRIGGER slow_claims AFTER UPDATE ON lockstep_effects WHEN new.attempts > old.attempts BEGIN SELECT sleep_ms(20); END`},
	"postgres": {
		`CREATE FUNCTION slow_claims() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(0.02); RETURN NULL; END'`,
		`CREATE TRIGGER slow_claims AFTER UPDATE ON lockstep_effects FOR EACH ROW WHEN (new.attempts > old.attempts) EXECUTE FUNCTION slow_claims()`,
	},
	"mysql": {`CREATE TRIGGER slow_claims AFTER UPDATE ON lockstep_effects FOR EACH ROW SET @slept = IF(new.attempts > old.attempts, SLEEP(0.02), 0)`},
}

func init() {
	modernc.MustRegisterScalarFunction("sleep_ms", 1, func(_ *modernc.FunctionContext, args []driver.Value) (driver.Value, error) {
		time.Sleep(time.Duration(args[0].(int64)) * time.Millisecond)
		return nil, nil
	})
}

// W12: eight processes claim from a queue with Concurrency 2, and each claim stays uncommitted while the others look. Three effects are never in
// progress. Each effect has its own partition, so processes that claim at the same time do not choose the same rows.
func TestW12_OpenClaimsDoNotExceedConcurrency(t *testing.T) {
	onEach(t, func(t *testing.T, b *base) {
		t.Parallel() // it mostly waits
		effects := size(t, "effects", 30, 1000)
		typ := actors.Define("importer", func() struct{} { return struct{}{} })
		begin, fetch := actors.Bare(typ, "begin"), actors.Effect[int, actors.None](typ, "fetch")
		api := actors.Queue("api", actors.QueueConfig{Total: actors.Limit{Concurrency: 2}})
		fetch.UseQueue(api, actors.PartitionBy(func(page int) string { return fmt.Sprint(page) }))
		begin.Handle(func(_ *struct{}, t *actors.Turn[struct{}]) error {
			for page := range effects {
				fetch.Emit(t, page)
			}
			return nil
		})
		var running, performed atomic.Int64
		cfg := fastConfig([]actors.AnyType{typ}, fetch.By(func(ctx context.Context, call actors.EffectCall[int]) (actors.None, error) {
			defer running.Add(-1)
			executors, claimed := running.Add(1), 0
			err := b.sql.QueryRowContext(ctx, "SELECT count(*) FROM lockstep_effects WHERE owner IS NOT NULL").Scan(&claimed)
			if err != nil || executors > 2 || claimed > 2 {
				t.Errorf("%d executors run and %d effects are claimed, %v; want at most 2", executors, claimed, err)
			}
			time.Sleep(time.Duration(20+call.In%3*10) * time.Millisecond)
			performed.Add(1)
			return actors.None{}, nil
		}))
		cfg.Lease, cfg.Stale = time.Hour, time.Hour // no claim is lost, however slow the machine is
		cfg.EffectWorkers = 1                       // so each process begins its next claim at another partition
		var p *process
		for range 8 {
			p = start(t, b, cfg)
		}
		for _, statement := range slowClaims[b.name] {
			b.exec(t, statement)
		}
		if err := begin.Ask(t.Context(), p, typ.Ref("a")); err != nil {
			t.Fatal(err)
		}
		b.waitUntilDrained(t, time.Minute+time.Duration(effects)*time.Second)
		if n := performed.Load(); n != int64(effects) {
			t.Errorf("%d effects were performed, want %d", n, effects)
		}
	})
}

// stepLease is longer than a test waits, so a lease expires only when the test moves the clock.
const stepLease = 10 * time.Minute

// counting is a workflow that counts to its argument. Each step is an effect in a queue with Concurrency 1.
type counting struct {
	*actors.Type[struct{}]
	count *actors.WorkflowType[struct{}, int, int]
	cfg   runtime.Config
}

// defineCounting returns the workflow and a configuration for it. Its executor calls performed.
func defineCounting(performed func()) *counting {
	typ := actors.Define("counting", func() struct{} { return struct{}{} })
	c := &counting{Type: typ, count: actors.Workflow[int, int](typ, "count")}
	next := actors.Effect[int, int](typ, "next")
	next.UseQueue(actors.Queue("one", actors.QueueConfig{Total: actors.Limit{Concurrency: 1}}))
	next.MaxAttempts(1_000_000)
	c.count.Handle(func(_ *struct{}, run *actors.Run[struct{}], steps int) (n int, err error) {
		for range steps {
			if n, err = next.Call(run, n); err != nil {
				break
			}
		}
		return n, err
	})
	c.cfg = fastConfig([]actors.AnyType{typ}, next.By(func(_ context.Context, call actors.EffectCall[int]) (int, error) {
		performed()
		return call.In + 1, nil
	}))
	// Heartbeats never become stale, so on a server only the lease frees the slot of a killed process.
	c.cfg.Lease, c.cfg.Stale, c.cfg.Attempts = stepLease, 10_000*stepLease, 1_000_000
	return c
}

// The moments between the end of a step and the start of the next one. A process holds the queue's slot at the first and at the last.
const (
	beforeRecord = "before the end of the step is stored"
	afterRecord  = "after the end of the step is stored"
	afterTurn    = "after the turn has stored the next step"
	afterClaim   = "after the next step is claimed"
)

var betweenSteps = []string{beforeRecord, afterRecord, afterTurn, afterClaim}

// killingStore kills its process at a moment after the first step of that process.
type killingStore struct {
	store.Store
	moment    string
	performed atomic.Bool
}

func (s *killingStore) killAt(moment string, reached bool) {
	if !reached || moment != s.moment || !s.performed.Load() {
		return
	}
	fmt.Println(moment)
	_ = must(os.FindProcess(os.Getpid())).Kill()
	select {}
}

func (s *killingStore) Flush(ctx context.Context, f *store.Flush) error {
	s.killAt(beforeRecord, len(f.Effects) > 0)
	err := s.Store.Flush(ctx, f)
	s.killAt(afterRecord, len(f.Effects) > 0)
	s.killAt(afterTurn, slices.ContainsFunc(f.Commits, func(c *store.Commit) bool { return len(c.Effects) > 0 }))
	return err
}

func (s *killingStore) ClaimQueue(ctx context.Context, q *store.QueueClaim) error {
	err := s.Store.ClaimQueue(ctx, q)
	s.killAt(afterClaim, len(q.Claimed) > 0)
	return err
}

// runOneStep performs one step of a counting run and is killed before the next. It reads from standard input how many processes were killed before
// it. That number selects the moment, and moves the clock by as many leases.
func runOneStep(d *database, address string) error {
	var killed int
	if _, err := fmt.Scan(&killed); err != nil {
		return err
	}
	ctx := context.Background()
	db, err := d.open(ctx, address)
	if err != nil {
		return err
	}
	db.Offset(time.Duration(killed) * stepLease)
	s := &killingStore{Store: db, moment: betweenSteps[killed%len(betweenSteps)]}
	c := defineCounting(func() {
		if s.performed.Swap(true) {
			select {} // a second step never ends, so the runs last for all kills
		}
	})
	rt, err := runtime.Open(ctx, s, c.cfg)
	if err != nil {
		return err
	}
	ended := make(chan error, 1)
	go func() { ended <- rt.Run(ctx) }()
	select {
	case err := <-ended:
		return errors.Join(errors.New("the runtime has ended"), err)
	case <-time.After(time.Minute):
		return fmt.Errorf("still alive after a minute (has performed a step: %v)", s.performed.Load())
	}
}

// W5: one process after another is killed between two steps, in a queue with Concurrency 1. Each starts one lease after the last one, and must
// get the slot without further time passing. In the end every run has its result.
func TestW5_KilledProcessFreesItsSlotWithinALease(t *testing.T) {
	onEach(t, func(t *testing.T, b *base) {
		t.Parallel() // it mostly waits
		kills := size(t, "processes killed", 2*len(betweenSteps), 1000)
		runs, steps := []string{"a", "b", "c"}, kills+1
		c, db := defineCounting(func() {}), b.store(t)
		client := must(runtime.Open(t.Context(), db, c.cfg))
		for _, id := range runs {
			must(c.count.Ask(t.Context(), client, c.Ref(id), steps))
		}
		if err := client.Close(); err != nil {
			t.Fatal(err)
		}
		for killed := range kills {
			p := b.process(t, "step")
			fmt.Fprintln(p.in, killed)
			if got, want := p.readLine(), betweenSteps[killed%len(betweenSteps)]; got != want {
				t.Fatalf("process %d was not killed %s: %s", killed, want, got)
			}
			_ = p.Wait() // its error is the signal
		}
		db.Offset(time.Duration(kills) * stepLease)
		last := startOn(t, db, c.cfg)
		ctx, cancel := context.WithTimeout(t.Context(), stepLease/2)
		defer cancel()
		for _, id := range runs {
			if n, err := c.count.Result(ctx, last, c.Ref(id)); err != nil || n != steps {
				t.Errorf("run %s has counted to %d, %v; want %d", id, n, err, steps)
			}
		}
	})
}
