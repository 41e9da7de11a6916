// Package benchtest has the benchmarks that every database driver runs. They measure whole calls, from an Ask to its committed
// result. Ask is compared in the same run with a bare loop that executes only the necessary statements.
//
//	func BenchmarkCalls(b *testing.B) {
//		benchtest.Run(b, benchtest.Database{Open: open, Bare: bare})
//	}
package benchtest

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/uuid"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/runtime"
)

// Database connects the benchmarks to a driver.
type Database struct {
	// Open opens an empty store, durable as by default, and closes it with the benchmark.
	Open func(b *testing.B) store.Store
	// Bare creates tables for a number of actors, and returns a function that writes steps in one durable transaction.
	Bare func(b *testing.B, actors int) func([]Step) error
}

// tally is the actor of the benchmarks: nothing but a number.
type tally struct {
	N int `json:"n"`
}

var (
	tallies = actors.Define("tally", func() tally { return tally{} })
	bump    = actors.Message[int, int](tallies, "bump")

	// A chain of effects: the outcome of each one emits the next.
	step    = actors.Effect[int, int](tallies, "step")
	stepped = actors.Message[actors.Done[int, int], actors.None](tallies, "stepped")
	begin   = actors.Message[int, actors.None](tallies, "begin")
)

func init() {
	bump.Handle(func(s *tally, _ *actors.Turn[tally], by int) (int, error) {
		s.N += by
		return s.N, nil
	})
	begin.Handle(func(_ *tally, t *actors.Turn[tally], left int) (actors.None, error) {
		step.Emit(t, left)
		return actors.None{}, nil
	})
	stepped.Handle(func(s *tally, t *actors.Turn[tally], in actors.Done[int, int]) (actors.None, error) {
		s.N++
		if in.Args > 0 {
			step.Emit(t, in.Args-1)
		}
		return actors.None{}, nil
	})
	step.Done(stepped)
}

// Run runs all benchmarks.
func Run(b *testing.B, d Database) {
	for _, n := range []int{1, 16, 64} {
		b.Run(fmt.Sprintf("ask/callers=%d", n), func(b *testing.B) { ask(b, d, n) })
	}
	b.Run("hot", func(b *testing.B) { // one actor, 16 callers
		run, _ := running(b, d)
		warm(b, run, 1)
		callers(b, 16, func(int, int) error { return askBump(b, run, 0) })
	})
	b.Run("warm", func(b *testing.B) { // 1,000 cached actors in turn, 64 callers
		run, _ := running(b, d)
		warm(b, run, 1000)
		callers(b, 64, func(_, i int) error { return askBump(b, run, i%1000) })
	})
	b.Run("cold", func(b *testing.B) { // a new actor with every call, 16 callers
		run, _ := running(b, d)
		callers(b, 16, func(_, i int) error { return askBump(b, run, i) })
	})
	b.Run("tell", func(b *testing.B) { // to 1,000 actors, 16 callers, while the workers process the messages
		run, _ := running(b, d)
		callers(b, 16, func(_, i int) error {
			_, err := bump.Tell(b.Context(), run, tallies.Ref(fmt.Sprint(i%1000)), 1)
			return err
		})
	})
	b.Run("effects", func(b *testing.B) { effects(b, d, 16) })
	b.Run("workflow/runs=1", func(b *testing.B) { workflow(b, d, 1) })
	b.Run("workflow/runs=64", func(b *testing.B) { workflow(b, d, 64) })
	b.Run("workflow/children=1000", func(b *testing.B) { besideChildren(b, d, 1000, false) })
	b.Run("workflow/ending=1000", func(b *testing.B) { besideChildren(b, d, 1000, true) })
	b.Run("workflow/replay=1000", func(b *testing.B) { replay(b, d, 1000) })
	b.Run("workflow/backlog", func(b *testing.B) { stepBacklog(b, d) })
	for _, n := range []int{500, 50_000} {
		b.Run(fmt.Sprintf("queue/waiting=%d", n), func(b *testing.B) { claims(b, d, n) })
	}
	b.Run("backlog", func(b *testing.B) { backlog(b, d) })
}

// chains receives a value for each chain of effects that ends.
var chains = make(chan struct{}, 1000)

// open returns a runtime that does not run yet.
func open(b *testing.B, d Database) (*runtime.Runtime, store.Store) {
	b.Helper()
	s := d.Open(b)
	rt, err := runtime.Open(b.Context(), s, runtime.Config{
		Types: []actors.AnyType{tallies, journeys}, Policy: actors.InsecureAllowAll(), EffectWorkers: 1000,
		Effects: []actors.Executor{step.By(func(_ context.Context, c actors.EffectCall[int]) (int, error) {
			if c.In == 0 {
				chains <- struct{}{}
			}
			return 0, nil
		}), leg.By(func(context.Context, actors.EffectCall[int]) (int, error) { return 0, nil }), gate.By(passGate)},
	})
	if err != nil {
		b.Fatal(err)
	}
	return rt, s
}

// start runs a runtime until stop is called.
func start(b *testing.B, rt *runtime.Runtime) (stop func()) {
	b.Helper()
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- rt.Run(ctx) }()
	for !rt.Ready() {
		time.Sleep(time.Millisecond)
	}
	return func() {
		cancel()
		if err := <-ended; err != nil {
			b.Error(err)
		}
		if err := rt.Close(); err != nil {
			b.Error(err)
		}
	}
}

// running returns a runtime that runs until the benchmark ends.
func running(b *testing.B, d Database) (*runtime.Runtime, store.Store) {
	b.Helper()
	rt, s := open(b, d)
	b.Cleanup(start(b, rt))
	return rt, s
}

func askBump(b *testing.B, rt *runtime.Runtime, actor int) error {
	_, err := bump.Ask(b.Context(), rt, tallies.Ref(fmt.Sprint(actor)), 1)
	return err
}

func warm(b *testing.B, rt *runtime.Runtime, n int) {
	b.Helper()
	for a := range n {
		if err := askBump(b, rt, a); err != nil {
			b.Fatal(err)
		}
	}
}

// callers spreads b.N calls over that many goroutines and reports calls a second and how long they took.
func callers(b *testing.B, n int, call func(caller, i int) error) {
	b.Helper()
	b.ResetTimer()
	var l lap
	l.run(b, n, b.N, call)
	b.StopTimer()
	l.report(b)
}

// lap records the durations of a series of calls.
type lap struct {
	calls int
	took  time.Duration
	waits []time.Duration
}

func (l *lap) run(b *testing.B, n, calls int, call func(caller, i int) error) {
	b.Helper()
	var next atomic.Int64
	var wg sync.WaitGroup
	waits := make([][]time.Duration, n)
	begun := time.Now()
	for c := range n {
		wg.Go(func() {
			for i := next.Add(1); i <= int64(calls); i = next.Add(1) {
				at := time.Now()
				if err := call(c, l.calls+int(i)); err != nil {
					b.Error(err)
					return
				}
				waits[c] = append(waits[c], time.Since(at))
			}
		})
	}
	wg.Wait()
	l.calls, l.took, l.waits = l.calls+calls, l.took+time.Since(begun), append(l.waits, slices.Concat(waits...)...)
}

func (l *lap) rate() float64 { return float64(l.calls) / l.took.Seconds() }

func (l *lap) report(b *testing.B) {
	b.Helper()
	if len(l.waits) == 0 {
		return
	}
	b.ReportMetric(l.rate(), "calls/s")
	b.ReportMetric(float64(l.percentile(50).Microseconds()), "p50-µs")
	b.ReportMetric(float64(l.percentile(99).Microseconds()), "p99-µs")
}

// percentile returns how long the call took that was slower than p percent of them.
func (l *lap) percentile(p int) time.Duration {
	slices.Sort(l.waits)
	return l.waits[len(l.waits)*p/100]
}

// ask measures the whole call, enqueue to committed result, each caller on a warm actor of its own. Its laps alternate with
// those of the bare loop, so that the ratio holds whatever else the machine does.
func ask(b *testing.B, d Database, n int) {
	run, s := running(b, d)
	warm(b, run, n)
	loop := &bareLoop{write: d.Bare(b, n), next: make([]int64, n)}
	const each = 20
	var ours, bare lap
	var statements, commits int64
	for b.Loop() {
		before := s.Stats()
		ours.run(b, n, n*each, func(c, _ int) error { return askBump(b, run, c) })
		after := s.Stats()
		statements, commits = statements+after.Statements-before.Statements, commits+after.Commits-before.Commits
		bare.run(b, n, n*each, func(c, _ int) error { return loop.call(c) })
	}
	ours.report(b)
	b.ReportMetric(bare.rate(), "bare-calls/s")
	b.ReportMetric(ours.rate()/bare.rate(), "of-bare")
	b.ReportMetric(float64(statements)/float64(ours.calls), "statements/call")
	b.ReportMetric(float64(commits)/float64(ours.calls), "commits/call")
}

// effects performs n chains of effects at once, each of an actor of its own.
func effects(b *testing.B, d Database, n int) {
	besideAsk(b, d, n, func(run *runtime.Runtime, each int) {
		for c := range n {
			if _, err := begin.Tell(b.Context(), run, tallies.Ref(fmt.Sprint(c)), each-1); err != nil {
				b.Fatal(err)
			}
		}
		for range n {
			<-chains
		}
	})
}

// besideAsk measures n chains of effects with so many links each. They alternate with as many calls of Ask.
func besideAsk(b *testing.B, d Database, n int, chains func(run *runtime.Runtime, each int)) {
	run, _ := running(b, d)
	warm(b, run, n)
	const each = 20
	var asks lap
	var links int
	var took time.Duration
	for b.Loop() {
		asks.run(b, n, n*each, func(c, _ int) error { return askBump(b, run, c) })
		begun := time.Now()
		chains(run, each)
		links, took = links+n*each, took+time.Since(begun)
	}
	rate := float64(links) / took.Seconds()
	b.ReportMetric(rate, "effects/s")
	b.ReportMetric(asks.rate(), "calls/s")
	b.ReportMetric(rate/asks.rate(), "of-ask")
}

// claims takes 16 effects at a time from a queue with limits, in which n of them wait in 64 partitions. The claims alternate with as many calls of Ask.
func claims(b *testing.B, d Database, n int) {
	run, s := running(b, d)
	warm(b, run, 1)
	fillQueue(b, s, n)
	q := &store.QueueClaim{
		Queue: "api", Total: untyped.Limit{Concurrency: 1000}, PerPartition: untyped.Limit{Rate: 1_000_000, Per: time.Second, Burst: 1000},
		Owner: "bench", Slots: 16, Lease: time.Minute,
	}
	var claiming, asking []time.Duration
	for b.Loop() {
		begun := time.Now()
		if err := s.ClaimQueue(b.Context(), q); err != nil || len(q.Claimed) == 0 && q.After != "" {
			b.Fatalf("claimed %d, %v", len(q.Claimed), err)
		}
		claimed := time.Now()
		if err := askBump(b, run, 0); err != nil {
			b.Fatal(err)
		}
		claiming, asking = append(claiming, claimed.Sub(begun)), append(asking, time.Since(claimed))
		f := &store.Flush{}
		for _, e := range q.Claimed {
			f.Effects = append(f.Effects, &store.EffectOutcome{ID: e.ID, Instance: e.Instance, Owner: "bench", Attempt: e.Attempt, Again: true, Uncount: true})
		}
		if err := s.Flush(b.Context(), f); err != nil {
			b.Fatal(err)
		}
	}
	slices.Sort(claiming)
	slices.Sort(asking)
	claim, ask := claiming[len(claiming)/2], asking[len(asking)/2]
	b.ReportMetric(float64(claim.Microseconds()), "p50-µs")
	b.ReportMetric(float64(claim)/float64(ask), "of-ask-latency")
}

func newID() string { return uuid.Must(uuid.NewV7()).String() }

// fillQueue stages n effects of one actor in 64 partitions of the queue api.
func fillQueue(b *testing.B, s store.Store, n int) {
	b.Helper()
	for done := 0; done < n; {
		e := &store.Enqueue{
			Message: store.Message{ID: newID(), Type: "tally", ActorID: "queue", Operation: "bump", Origin: store.FromClient, MaxAttempts: 1},
			Claim:   &store.Claim{Owner: "bench", Token: newID(), Lease: time.Minute},
		}
		if err := s.Flush(b.Context(), &store.Flush{Enqueues: []*store.Enqueue{e}}); err != nil || e.Claimed == nil {
			b.Fatalf("claimed %v, %v", e.Claimed, err)
		}
		c := &store.Commit{Fence: e.Claimed.Fence, Message: e.Message.ID, Sequence: e.Message.Sequence, Status: store.Completed, State: []byte("{}")}
		for range min(500, n-done) {
			c.Effects = append(c.Effects, store.Effect{
				ID: newID(), Name: "fetch", Queue: "api", Partition: store.PartitionKey(fmt.Sprint(done % 64)), Weight: 1, MaxAttempts: 3,
			})
			done++
		}
		if err := s.Flush(b.Context(), &store.Flush{Commits: []*store.Commit{c}}); err != nil || c.Outcome != store.Done {
			b.Fatalf("%s, %v", c.Outcome, err)
		}
	}
}

const (
	backlogSize   = 20_000
	backlogActors = 1_000
	backlogTurns  = backlogSize + backlogActors // each actor is asked for its result
)

// backlog completes messages that wait before the workers start.
func backlog(b *testing.B, d Database) {
	var spent time.Duration
	var statements, commits int64
	for b.Loop() {
		took, used := drainMessages(b, d)
		spent, statements, commits = spent+took, statements+used.Statements, commits+used.Commits
	}
	turns := float64(b.N * backlogTurns)
	b.ReportMetric(turns/spent.Seconds(), "turns/s")
	b.ReportMetric(float64(statements)/turns, "statements/turn")
	b.ReportMetric(turns/float64(commits), "turns/commit")
}

// drainMessages stores a backlog and starts the workers. It returns the time, the statements and the commits that they needed for it.
func drainMessages(b *testing.B, d Database) (time.Duration, store.Stats) {
	rt, s := open(b, d)
	new(lap).run(b, 64, backlogSize, func(_, i int) error {
		_, err := bump.Tell(b.Context(), rt, tallies.Ref(fmt.Sprint(i%backlogActors)), 1)
		return err
	})
	ctx, cancel := context.WithTimeout(b.Context(), 3*time.Minute)
	defer cancel()
	before, begun := s.Stats(), time.Now()
	stop := start(b, rt)
	defer stop()
	// An Ask queues behind the actor's backlog, so its result shows that the backlog is done.
	var asks sync.WaitGroup
	for a := range backlogActors {
		asks.Go(func() {
			if n, err := bump.Ask(ctx, rt, tallies.Ref(fmt.Sprint(a)), 0); err != nil || n != backlogSize/backlogActors {
				b.Errorf("actor %d ended at %d, %v; want %d", a, n, err, backlogSize/backlogActors)
			}
		})
	}
	asks.Wait()
	after := s.Stats()
	return time.Since(begun), store.Stats{Statements: after.Statements - before.Statements, Commits: after.Commits - before.Commits}
}
