package runtime_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime"
)

// fetches is one build's definition of the type importer, whose effects fetch pages of customers.
type fetches struct {
	*actors.Type[struct{}]
	run   *actors.MessageType[struct{}, []string, actors.None]
	fetch *actors.EffectType[struct{}, string, actors.None]

	mu       sync.Mutex
	started  []string
	at       []time.Time
	now, max int // in progress
}

func defineFetches(q *actors.QueueDefinition) *fetches {
	typ := actors.Define("importer", func() struct{} { return struct{}{} })
	f := &fetches{Type: typ, run: actors.Message[[]string, actors.None](typ, "run"), fetch: actors.Effect[string, actors.None](typ, "fetch")}
	f.fetch.UseQueue(q, actors.PartitionBy(func(page string) string { return strings.Split(page, "/")[0] }))
	f.run.Handle(func(_ *struct{}, t *actors.Turn[struct{}], pages []string) (actors.None, error) {
		for _, p := range pages {
			f.fetch.Emit(t, p)
		}
		return actors.None{}, nil
	})
	return f
}

// by returns the executor, which notes what runs and calls do.
func (f *fetches) by(do func(page string) error) actors.Executor {
	return f.byCall(func(_ context.Context, call actors.EffectCall[string]) error { return do(call.In) })
}

// byCall is by for a function that needs the whole call.
func (f *fetches) byCall(do func(context.Context, actors.EffectCall[string]) error) actors.Executor {
	return f.fetch.By(func(ctx context.Context, call actors.EffectCall[string]) (actors.None, error) {
		f.mu.Lock()
		f.started, f.at = append(f.started, call.In), append(f.at, time.Now())
		f.now++
		f.max = max(f.max, f.now)
		f.mu.Unlock()
		defer func() {
			f.mu.Lock()
			f.now--
			f.mu.Unlock()
		}()
		return actors.None{}, do(ctx, call)
	})
}

func (f *fetches) seen() []string {
	f.mu.Lock()
	defer f.mu.Unlock()
	return slices.Clone(f.started)
}

// startsOf returns when the calls of a customer started, in order.
func (f *fetches) startsOf(customer string) (starts []time.Time) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for i, page := range f.started {
		if strings.HasPrefix(page, customer+"/") {
			starts = append(starts, f.at[i])
		}
	}
	return starts
}

func (f *fetches) begin(t *testing.T, rt *runtime.Runtime, pages ...string) {
	t.Helper()
	if _, err := f.run.Ask(t.Context(), rt, f.Ref("a"), pages); err != nil {
		t.Fatal(err)
	}
}

// An operator sees since when effects wait for the limits of their queue.
func TestOperatorSeesQueuesThatWait(t *testing.T) {
	inTime(t, func(t *testing.T) {
		f := defineFetches(actors.Queue("api", actors.QueueConfig{PerPartition: actors.Limit{Rate: 1, Per: time.Hour}}))
		cfg := rarePolling(config(f))
		cfg.Effects = []actors.Executor{f.by(func(string) error { return nil })}
		rt := start(t, openStore(t), cfg)
		waiting := func(queues int) time.Duration {
			t.Helper()
			s, err := rt.Admin().Status(t.Context())
			if err != nil || len(s.Queues) != queues {
				t.Fatalf("the queues are %+v, %v; want %d", s.Queues, err, queues)
			}
			if queues == 0 {
				return 0
			}
			return s.Now.Sub(s.Queues[0].WaitingSince)
		}
		waiting(0)
		f.begin(t, rt.Runtime, pages("ada", 2)...)
		pass(10 * time.Minute)
		if got := waiting(1); got < 10*time.Minute-slack(t) || got > 10*time.Minute+slack(t) {
			t.Errorf("the second page waits for %v, want 10 minutes", got)
		}
		pass(time.Hour)
		waiting(0)
	})
}

// pages returns n pages of a customer.
func pages(customer string, n int) (list []string) {
	for i := range n {
		list = append(list, fmt.Sprint(customer, "/", i))
	}
	return list
}

// F25, F26, F29: two processes together start no more effects than the limits of their queue allow, and leave no place in it empty.
func TestF26_ProcessesShareTheLimitsOfAQueue(t *testing.T) {
	inTime(t, func(t *testing.T) {
		db := openStore(t)
		f := defineFetches(actors.Queue("api", actors.QueueConfig{
			Total: actors.Limit{Concurrency: 3}, PerPartition: actors.Limit{Rate: 1000, Burst: 5, Concurrency: 2},
		}))
		cfg := config(f)
		cfg.Effects = []actors.Executor{f.by(func(string) error {
			time.Sleep(time.Second) // until whatever else may start has started
			return nil
		})}
		first := start(t, db, cfg)
		start(t, db, cfg)
		f.begin(t, first.Runtime, append(pages("ada", 40), pages("bob", 5)...)...)
		pass(time.Minute)
		if n := len(f.seen()); n != 45 {
			t.Errorf("%d pages are fetched, want 45", n)
		}
		if f.max != 3 {
			t.Errorf("%d effects were in progress at once, want 3", f.max)
		}
		if n := slices.Index(f.seen(), "bob/4"); n > 30 {
			t.Errorf("the last page of one customer was the %dth: partitions do not take turns", n)
		}
	})
}

// slowStops is a store that needs some time to stop a partition, as a database does.
type slowStops struct{ store.Store }

func (s slowStops) StopPartition(ctx context.Context, queue, partition string, d time.Duration) error {
	time.Sleep(100 * time.Millisecond)
	return s.Store.StopPartition(ctx, queue, partition, d)
}

// F30, W15: an executor returns RetryAfter while 19 other calls of its partition are in progress and more wait. No process starts a call of
// that partition until the time has passed. Other partitions continue, and the effect loses no attempt.
func TestF30_RetryAfterStopsThePartition(t *testing.T) {
	inTime(t, func(t *testing.T) {
		const workers, backlog, wait = 20, 10, 90 * time.Second
		f := defineFetches(actors.Queue("api", actors.QueueConfig{}))
		f.fetch.MaxAttempts(1)
		refuse := make(chan struct{})
		var refused atomic.Bool
		cfg := rarePolling(config(f))
		cfg.QueueWorkers = map[string]int{"api": workers}
		cfg.Effects = []actors.Executor{f.byCall(func(_ context.Context, call actors.EffectCall[string]) error {
			if call.Attempt != 1 {
				t.Errorf("%s has attempt %d, want 1", call.In, call.Attempt)
			}
			if refused.CompareAndSwap(false, true) {
				<-refuse
				return actors.RetryAfter(wait, errors.New("too many requests"))
			}
			time.Sleep(10 * time.Second)
			return nil
		})}
		db := slowStops{openStore(t)}
		first := start(t, db, cfg)
		f.begin(t, first.Runtime, pages("ada", workers+backlog)...)
		pass(time.Second)
		expectCalls := func(when, customer string, want int) {
			t.Helper()
			if n := len(f.startsOf(customer)); n != want {
				t.Errorf("%s, %d calls of %s have started, want %d", when, n, customer, want)
			}
		}
		expectCalls("before the refusal", "ada", workers)

		close(refuse)
		pass(time.Second)
		expectCalls("a second after the refusal", "ada", workers)
		second := start(t, db, cfg)
		f.begin(t, second.Runtime, pages("bob", 3)...)
		pass(wait - time.Second - time.Millisecond - slack(t))
		expectCalls("just before the wait ends", "ada", workers)
		expectCalls("just before the wait ends", "bob", 3)

		pass(time.Second + 2*slack(t))
		expectCalls("after the wait", "ada", workers+backlog+1)
		pass(10 * time.Second)
	})
}

// F32: a limit that can never be met is an error.
func TestF32_ImpossibleLimitsAreErrors(t *testing.T) {
	open := func(q *actors.QueueDefinition, change func(*runtime.Config)) error {
		f := defineFetches(q)
		cfg := patient(f)
		cfg.Effects = []actors.Executor{f.by(func(string) error { return nil })}
		if change != nil {
			change(&cfg)
		}
		rt, err := runtime.Open(t.Context(), openStore(t), cfg)
		if err == nil {
			err = rt.Close()
		}
		return err
	}
	for want, err := range map[string]error{
		`queue "api": Total.Concurrency is 1001, the most is 1000`:      open(actors.Queue("api", actors.QueueConfig{Total: actors.Limit{Concurrency: 1001}}), nil),
		`queue "api": PerPartition has a Per or a Burst, but no Rate`:   open(actors.Queue("api", actors.QueueConfig{PerPartition: actors.Limit{Per: 1}}), nil),
		`queue "fetch" has the name of an effect`:                       open(actors.Queue("fetch", actors.QueueConfig{}), nil),
		`QueueWorkers names queue "apis", which no effect uses`:         open(actors.Queue("api", actors.QueueConfig{}), func(c *runtime.Config) { c.QueueWorkers = map[string]int{"apis": 1} }),
		`QueueWorkers of "api" is -2, must be positive, or -1 for none`: open(actors.Queue("api", actors.QueueConfig{}), func(c *runtime.Config) { c.QueueWorkers = map[string]int{"api": -2} }),
	} {
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
	f := defineFetches(actors.Queue("api", actors.QueueConfig{Total: actors.Limit{Rate: 1, Burst: 2}}))
	heavy := actors.Effect[int, actors.None](f.Type, "heavy")
	heavy.UseQueue(actors.Queue("heavy_api", actors.QueueConfig{Total: actors.Limit{Rate: 1, Burst: 2}}), actors.WeightBy(func(n int) int { return n }))
	weigh := actors.Message[int, actors.None](f.Type, "weigh")
	weigh.Handle(func(_ *struct{}, t *actors.Turn[struct{}], n int) (actors.None, error) {
		heavy.Emit(t, n)
		return actors.None{}, nil
	})
	cfg := patient(f)
	cfg.Effects = []actors.Executor{
		f.by(func(string) error { return nil }), heavy.By(func(context.Context, actors.EffectCall[int]) (actors.None, error) { return actors.None{}, nil }),
	}
	p := start(t, openStore(t), cfg)
	_, err := weigh.Ask(t.Context(), p.Runtime, f.Ref("a"), 3)
	as[*actors.MessageFailed](t, err)
	letters, err := p.Admin().DeadLetters(t.Context(), runtime.DeadLetterSelection{Details: true})
	if err != nil || len(letters) != 1 || letters[0].ErrorText != "effect heavy has weight 3, queue heavy_api allows 1 to 2" {
		t.Errorf("dead letters %v, %v", letters, err)
	}
}

// F21: a cancelled run does not wait for an effect that its queue has not started.
func TestF21_CancelledRunLeavesItsQueue(t *testing.T) {
	onEach(t, func(t *testing.T) {
		o, paid := definePurchases(nil), &payments{}
		o.charge.UseQueue(actors.Queue("bank", actors.QueueConfig{}))
		cfg := patient(o)
		cfg.Effects, cfg.QueueWorkers = paid.executors(o, nil), map[string]int{"bank": -1}
		p := start(t, openStore(t), cfg)
		ref := o.Ref("a")
		if _, err := o.place.Ask(t.Context(), p.Runtime, ref, 100); err != nil {
			t.Fatal(err)
		}
		for _, message := range []*actors.BareType[purchase]{o.approve, o.cancel} {
			if err := message.Ask(t.Context(), p.Runtime, ref); err != nil {
				t.Fatal(err)
			}
		}
		_, err := o.place.Result(t.Context(), p.Runtime, ref)
		expectIs(t, "the result", err, actors.ErrCancelled)
		if paid.charged.Load() != 0 || paid.refunded.Load() != 1 {
			t.Errorf("%d charges and %d refunds, want 0 and 1", paid.charged.Load(), paid.refunded.Load())
		}
	})
}

// noClaims is a store in which no process finds due effects.
type noClaims struct {
	store.Store
	asked func()
}

func (s noClaims) ClaimEffects(context.Context, string, map[string]int, time.Duration) ([]store.Effect, error) {
	s.asked()
	return nil, nil
}

// The commit of a turn claims its effects for this process, which saves a transaction.
func TestCommitStartsItsEffects(t *testing.T) {
	o, paid := definePurchases(nil), &payments{}
	cfg := patient(o)
	cfg.Effects = paid.executors(o, nil)
	hasWorkers := make(chan struct{})
	p := start(t, noClaims{openStore(t), sync.OnceFunc(func() { close(hasWorkers) })}, cfg)
	<-hasWorkers
	if _, err := o.place.Ask(t.Context(), p.Runtime, o.Ref("a"), 100); err != nil {
		t.Fatal(err)
	}
	if err := o.approve.Ask(t.Context(), p.Runtime, o.Ref("a")); err != nil {
		t.Fatal(err)
	}
	if _, err := o.place.Result(t.Context(), p.Runtime, o.Ref("a")); err != nil {
		t.Errorf("the run ended with %v", err)
	}
}
