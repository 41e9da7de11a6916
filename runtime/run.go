package runtime

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/internal/registry"
	"github.com/lockstep-go/lockstep/runtime/internal/tasks"
)

// ErrRunning is the error of Run if it is running already.
var ErrRunning = errors.New("the runtime is running already")

// Run runs the actors until ctx ends: it claims messages and runs their turns, performs effects, delivers messages between actors, fires
// reminders, and recovers what dead processes left behind. Each of these parts has its own goroutine, and is restarted if it fails or panics.
//
// When ctx has ended, Run claims nothing more and waits for its turns and effects, up to Config.Shutdown. It gives back what has not
// begun, and returns nil. If turns or effects ignore the end of their context, or the database does not take the end of a turn, the error
// names them, and other processes can run them when their leases have expired.
func (rt *Runtime) Run(ctx context.Context) error {
	if rt.closed.Load() {
		return actors.ErrClosed
	}
	if !rt.tasks.Start() {
		return ErrRunning
	}
	defer rt.reporter.Stop()
	defer rt.notify.RowWrites.Subscribe(func(struct{}) { rt.queries.Written() })()
	unsubscribe := rt.notify.Watched.Subscribe(func(struct{}) { rt.reporter.Wake() })
	defer unsubscribe()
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
	start("housekeeping", rt.registry.Run)
	start("retention", rt.retention.Run)
	start("triggers", rt.queries.Maintain)
	// Turns that are being finished still need their leases.
	leasing, stopLeasing := context.WithCancel(context.WithoutCancel(ctx))
	defer stopLeasing()
	var leases sync.WaitGroup
	leases.Go(func() { rt.supervise(leasing, "leases", rt.activations.KeepLeases) })

	<-ctx.Done()
	rt.tasks.Stop()
	rt.registry.Drain(context.WithoutCancel(ctx))
	parts.Wait()
	err := rt.activations.Finish(rt.cfg.Shutdown)
	if n := rt.effects.Abandoned(); n > 0 {
		err = errors.Join(cmp.Or(err, actors.ErrShutdown), fmt.Errorf("effects that ignored their context and are left to their lease: %d", n))
	}
	stopLeasing()
	leases.Wait()
	rt.flush()
	rt.registry.Enter(ctx, registry.AfterRun)
	return err
}

// flush drops the idle actors, and waits until everything is written and the deactivation hooks have run.
func (rt *Runtime) flush() {
	rt.activations.DropIdle(time.Time{})
	rt.writer.DeleteBroadcastsNow()
	rt.writer.Wait(rt.cfg.Shutdown)
	rt.activations.Wait(rt.cfg.Shutdown)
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
			err = actors.NewPanicked(p)
		}
	}()
	return part(ctx)
}
