package runtimetest

import (
	"context"
	"errors"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/internal/program"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
)

// Runtime is the running runtime of one test, with methods to control and inspect it.
type Runtime struct {
	*runtime.Runtime
	// DB is its database: for an application's own tables, which commit actions write. Create the
	// tables of live queries before the first page is opened: their triggers are installed then.
	DB *sqlite.Store

	bubble    bool          // the clock is that of a testing/synctest bubble
	ahead     time.Duration // how far the database's clock is ahead of the program's
	types     []string
	queues    []string
	repeating []string // names of the jobs that have schedules
	work      *watched
	fuse      *fuse
	staged    map[string]*stagedEffect // by name of the effect
	ended     <-chan struct{}          // closed when the context of Run ends
}

// Open opens a Runtime with these types that allows every request (actors.InsecureAllowAll), on a database of its
// own, and closes both when the test ends. A turn that is still in flight then fails the test.
func Open(t testing.TB, types ...actors.AnyType) *Runtime {
	t.Helper()
	return OpenConfig(t, runtime.Config{Types: types, Policy: actors.InsecureAllowAll()})
}

// OpenConfig is Open for any configuration, such as one with the application's own policy. An effect that Config.Effects
// does not perform is staged: see Staged. If a type has workflows and Config.Idle is not set, no actor stays in memory between
// its turns. So a workflow's code is executed again in each turn, and doing something else then fails the test. Outside a
// bubble, where Advance moves the database's clock and not the program's, leases hold for ten years and polls come every 10
// ms unless the Config says otherwise.
func OpenConfig(t testing.TB, cfg runtime.Config) *Runtime {
	t.Helper()
	db, err := sqlite.Open(t.Context(), ":memory:")
	if err != nil {
		t.Fatalf("open database: %v", err)
	}
	ctx, cancel := context.WithCancelCause(context.Background())
	stop := func() { cancel(actors.ErrShutdown) } // with this cause, Run does not wait for unanswered effects
	rt := &Runtime{
		DB: db, bubble: inBubble(), work: newWatched(db), fuse: newFuse(stop, cfg.Events),
		staged: map[string]*stagedEffect{}, ended: ctx.Done(),
	}
	rt.fuse.bubble = rt.bubble
	cfg.Events = rt.fuse.onEvent
	cfg.InstallTriggers = true
	rt.stage(&cfg)
	if !rt.bubble {
		setRealClockDefaults(&cfg)
	}
	if rt.Runtime, err = runtime.Open(t.Context(), rt.work, cfg); err != nil {
		stop()
		t.Fatalf("open runtime: %v", errors.Join(err, db.Close()))
	}
	ended := make(chan error, 1)
	go func() { ended <- rt.Run(ctx) }()
	t.Cleanup(func() {
		stop()
		if err := <-ended; err != nil {
			t.Errorf("run: %v", err)
		}
		if err := rt.Close(); err != nil {
			t.Errorf("close runtime: %v", err)
		}
		if err := db.Close(); err != nil {
			t.Errorf("close database: %v", err)
		}
		if err := rt.fuse.unreportedError(); err != nil {
			t.Error(err)
		}
	})
	rt.awaitSchedules(t)
	return rt
}

// stage makes the effects that have no executor wait for the test.
func (rt *Runtime) stage(cfg *runtime.Config) {
	cfg.Effects = slices.Clone(cfg.Effects)
	// runtime.Open reports the mistakes.
	types, performed, _ := program.WithJobs(program.WithRuled(cfg.Types, cfg.Policy), cfg.Effects, cfg.Jobs)
	rt.types = append(rt.types, program.ScheduleType)
	for _, typ := range types {
		def := typ.Definition()
		if def.Job != nil && len(def.Job.Schedules) > 0 {
			rt.repeating = append(rt.repeating, def.Job.Name)
		}
		if def.LiveQuery != nil {
			continue
		}
		rt.types = append(rt.types, def.Name)
		if def.HasWorkflows() && cfg.Idle == 0 {
			cfg.Idle = -1
		}
		for name, effect := range def.Effects() {
			queue := name
			if effect.Queue != nil {
				queue = effect.Queue.Name
			}
			if !slices.Contains(rt.queues, queue) {
				rt.queues = append(rt.queues, queue)
			}
			if slices.ContainsFunc(performed, func(x actors.Executor) bool { return x.Name == name }) {
				continue
			}
			s := &stagedEffect{rt: rt}
			rt.staged[name] = s
			performed = append(performed, effect.By(s.perform))
			cfg.Effects = append(cfg.Effects, effect.By(s.perform))
		}
	}
	if len(rt.staged) > 0 && cfg.EffectWorkers == 0 {
		cfg.EffectWorkers = 100_000 // each call that waits for the test has one
	}
}

// setRealClockDefaults sets long leases and frequent polls, because outside a bubble Advance moves only the database's clock.
func setRealClockDefaults(cfg *runtime.Config) {
	if cfg.Lease == 0 {
		cfg.Lease = 10 * 365 * 24 * time.Hour
	}
	if cfg.Poll == 0 && cfg.PollIdle == 0 {
		cfg.Poll, cfg.PollIdle = 10*time.Millisecond, 10*time.Millisecond
	}
}

// inBubble reports whether the calling goroutine is in a bubble. If so, it waits until the other goroutines are blocked.
func inBubble() (yes bool) {
	defer func() { _ = recover() }() // Wait panics outside
	synctest.Wait()
	return true
}
