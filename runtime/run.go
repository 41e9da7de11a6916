package runtime

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/shutdown"
	"github.com/lockstep-go/lockstep/internal/usererror"
	"github.com/lockstep-go/lockstep/runtime/internal/registry"
	"github.com/lockstep-go/lockstep/runtime/internal/tasks"
)

// ErrRunning is the error of Run if it is running already.
var ErrRunning = errors.New("the runtime is running already")

// Run runs the actors until ctx ends: it claims messages and runs their turns, performs effects, delivers messages between actors, fires
// reminders, and recovers what dead processes left behind. Each of these parts has its own goroutine, and is restarted if it fails or panics.
//
// When ctx has ended, Run claims nothing more, gives back what has not begun, and waits for the rest, up to Config.Shutdown. Running jobs and
// effects have the first half of that time to finish. Then their contexts end with the cause actors.ErrShutdown, and they lose no attempt. To end
// them at once, as a test may want, cancel ctx with that cause. Under web.Live.Serve, the first half includes the time in which requests finish,
// back to the last start of a job or an effect.
//
// Run then returns nil. If turns or effects ignore the end of their context, or the database does not take the end of a turn, the error
// names them, and other processes can run them when their leases have expired.
func (rt *Runtime) Run(ctx context.Context) error {
	if rt.closed.Load() {
		return actors.ErrClosed
	}
	hasRows := len(rt.RowTypes()) > 0
	if hasRows && rt.rows == nil {
		return errNoRowHost
	}
	if !rt.tasks.Start() {
		return ErrRunning
	}
	call := &runCall{stopping: ctx.Done(), returned: make(chan struct{})}
	rt.lastRun.Store(call)
	defer close(call.returned)
	defer rt.reporter.Stop()
	defer rt.notify.RowWrites.Subscribe(func(struct{}) { rt.queries.Written() })()
	unsubscribe := rt.notify.Watched.Subscribe(func(struct{}) { rt.reporter.Wake() })
	defer unsubscribe()
	// The holders outlast ctx. Other processes would otherwise take over the work that is being finished.
	holding, stopHolding := context.WithCancel(context.WithoutCancel(ctx))
	defer stopHolding()
	var holders sync.WaitGroup
	// Calls start turns already, so their leases must be renewed before anything here waits for the database.
	holders.Go(func() { rt.supervise(holding, "leases", rt.activations.KeepLeases) })
	rt.registry.Enter(ctx, registry.InRun)
	rt.registry.Recover()
	var parts sync.WaitGroup
	start := func(name string, part func(context.Context) error) {
		parts.Go(func() { rt.supervise(ctx, name, part) })
	}
	start(tasks.Messages.String(), rt.claimer.ClaimDue)
	start(tasks.Sends.String(), rt.mailboxes.DeliverSends)
	start(tasks.Reminders.String(), rt.mailboxes.FireReminders)
	start(tasks.Effects.String(), rt.effects.Run)
	start(tasks.Sweep.String(), rt.retention.Sweep)
	start(tasks.LostClaims.String(), rt.claimer.ReleaseLost)
	start(tasks.FinishedJobs.String(), rt.retention.DeleteFinishedJobs)
	start("schedules", rt.schedules.Run)
	start("polling", rt.tasks.Run)
	start("hints", rt.notify.Listen)
	start("retention", rt.retention.Run)
	start("triggers", rt.queries.Maintain)
	if hasRows {
		start("rows", rt.startRows)
	}
	holders.Go(func() { rt.supervise(holding, "housekeeping", rt.registry.Run) })

	<-ctx.Done()
	spent := min(shutdown.Elapsed(ctx), rt.cfg.grace()) // slow requests must not use up the time in which interrupted work returns
	deadline, overtime := time.Now().Add(rt.cfg.Shutdown-spent), rt.cfg.overtime()
	rt.tasks.Stop()
	rt.registry.Drain(holding)
	parts.Wait()
	err := rt.activations.Finish(time.Until(deadline), overtime)
	if n := rt.effects.Abandoned(); n > 0 {
		err = errors.Join(cmp.Or(err, actors.ErrShutdown), fmt.Errorf("effects that ignored their context and are left to their lease: %d", n))
	}
	rt.flush(max(time.Until(deadline), overtime))
	stopHolding()
	holders.Wait()
	rt.registry.Enter(ctx, registry.AfterRun)
	call.left = time.Until(deadline)
	return err
}

// runCall is the progress of one call of Run. Its channels are closed in this order.
type runCall struct {
	stopping <-chan struct{}
	returned chan struct{}
	left     time.Duration // of Config.Shutdown; valid after returned is closed
}

// awaitShutdown waits for a Run whose context has ended, up to Config.Shutdown. Close would otherwise give away the jobs that are being finished.
// It returns how much of Config.Shutdown is left, which can be negative.
func (rt *Runtime) awaitShutdown() (left time.Duration) {
	call := rt.lastRun.Load()
	if call == nil {
		return rt.cfg.Shutdown
	}
	select {
	case <-call.stopping:
	default:
		return rt.cfg.Shutdown
	}
	select {
	case <-call.returned:
		return call.left
	case <-time.After(rt.cfg.Shutdown):
		return 0
	}
}

// overtime returns how long a step of a shutdown may still take when Config.Shutdown has passed.
func (c *Config) overtime() time.Duration { return min(time.Second, c.Shutdown) }

// grace returns how long jobs and effects keep their contexts at shutdown. They get no time under "lockstep dev", where a developer waits for
// each restart, and a slow program is killed.
func (c *Config) grace() time.Duration {
	if os.Getenv("LOCKSTEP_DEV_URL") != "" {
		return 0
	}
	return c.Shutdown / 2
}

// flush drops the idle actors, and waits up to limit until everything is written and the deactivation hooks have run.
func (rt *Runtime) flush(limit time.Duration) {
	deadline := time.Now().Add(limit)
	rt.activations.DropIdle(time.Time{})
	rt.writer.DeleteBroadcastsNow()
	rt.writer.Wait(limit)
	rt.activations.Wait(time.Until(deadline))
}

// supervise runs a part until ctx ends. If the part fails or panics, it is started again after a pause.
func (rt *Runtime) supervise(ctx context.Context, name string, part func(context.Context) error) {
	pause := 100 * time.Millisecond
	for ctx.Err() == nil {
		began := time.Now()
		err := runPart(ctx, part)
		if ctx.Err() != nil {
			return
		}
		if time.Since(began) > time.Minute {
			pause = 100 * time.Millisecond
		}
		rt.emit.PartRestarted(ctx, name, err, pause)
		tasks.Sleep(ctx, pause)
		pause = min(2*pause, 10*time.Second)
	}
}

func runPart(ctx context.Context, part func(context.Context) error) (err error) {
	defer func() {
		if p := recover(); p != nil {
			err = usererror.NewPanicked(p)
		}
	}()
	return usererror.Checked(part(ctx)) // it can be the error of an application's bus
}
