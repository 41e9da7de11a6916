package runtime

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/runtime/internal/callers"
	"github.com/lockstep-go/lockstep/runtime/internal/groupcommit"
	"github.com/lockstep-go/lockstep/runtime/internal/ids"
	"github.com/lockstep-go/lockstep/runtime/internal/notify"
	"github.com/lockstep-go/lockstep/runtime/internal/outbox"
	"github.com/lockstep-go/lockstep/runtime/internal/program"
	"github.com/lockstep-go/lockstep/runtime/internal/queries"
	"github.com/lockstep-go/lockstep/runtime/internal/registry"
	"github.com/lockstep-go/lockstep/runtime/internal/reports"
	"github.com/lockstep-go/lockstep/runtime/internal/retention"
	"github.com/lockstep-go/lockstep/runtime/internal/retries"
	"github.com/lockstep-go/lockstep/runtime/internal/schedules"
	"github.com/lockstep-go/lockstep/runtime/internal/snapshots"
	"github.com/lockstep-go/lockstep/runtime/internal/tasks"
	"github.com/lockstep-go/lockstep/runtime/internal/telemetry"
	"github.com/lockstep-go/lockstep/runtime/internal/turns"
)

// Runtime runs the actors of one program on one database. It is an actors.Client.
type Runtime struct {
	engineMethods

	store   store.Store
	cfg     Config
	id      string // of this process, random for each Open
	program *program.Program
	queries *queries.Engine
	rows    untyped.RowHost // nil until AttachRows

	snapshots snapshots.Reader

	// The engine: see wire.
	standby     store.Standby // nil if the database cannot have one
	emit        *telemetry.Emitter
	callers     *callers.List
	tasks       *tasks.Scheduler
	writer      *groupcommit.Writer
	notify      *notify.Notifier
	effects     *outbox.Effects
	mailboxes   *outbox.Mailboxes
	activations *turns.Activations
	claimer     *turns.Claimer
	registry    *registry.Registry
	self        *selfReport
	reporter    *reports.Reporter
	watcher     *reports.Watcher
	retention   *retention.Retention
	retrier     retries.Retrier
	schedules   schedules.Scheduler

	recentViews, recentRefusals recentEntries // of the audit log

	checked atomic.Pointer[Report] // the last result of Admin.Doctor or Admin.Checks

	lastRun   atomic.Pointer[runCall]
	closed    atomic.Bool
	closeOnce sync.Once
	closeErr  error
}

// engine has the methods of a Runtime that only Lockstep's own packages call: those of actors.Client, and those for package web and the hub.
type engine struct{ *Runtime }

// engineMethods is another name of engine, so that the documentation of Runtime does not list its methods.
type engineMethods = engine

// Open checks the Config, registers this process and returns a Runtime that answers calls. It starts nothing in the background. The error
// joins all mistakes of the Config and of the definitions of actor types. It can wrap a *DocumentLimit for each limit that is above the
// database's, and a *NotAlone. A *SmallPool is only logged, and reported again by Admin.Doctor.
func Open(ctx context.Context, db store.Store, cfg Config) (*Runtime, error) {
	cfg = cfg.withDefaults()
	unlisted := program.Unlisted(cfg.Types, cfg.Policy)
	var own QueryGroup
	cfg.Types, own.Queries = splitTypes(program.WithRuled(cfg.Types, cfg.Policy))
	var badJobs error
	cfg.Types, cfg.Effects, badJobs = program.WithJobs(cfg.Types, cfg.Effects, cfg.Jobs)
	defined, err := program.New(cfg.Types, cfg.Effects)
	rt := &Runtime{store: db, cfg: cfg, id: ids.New(), program: defined}
	rt.engineMethods = engine{rt}
	err = errors.Join(badJobs, err, defined.CheckUnlisted(unlisted), defined.AddOwnType(rt.retrier.Define()), defined.AddOwnType(rt.schedules.Define()))
	rt.queries = queries.New(queries.Config{
		Store: db, Logger: cfg.Logger, InstallTriggers: cfg.InstallTriggers, Strict: testing.Testing(),
		Principals: cfg.Principals, Sessions: cfg.Sessions,
	})
	if err := errors.Join(cfg.validate(), err, rt.AddQueries(own), rt.checkQueues(), defined.CheckSchedules(cfg.PayloadBytes), rt.checkJournals(), rt.checkLimits(),
		rt.checkActions()); err != nil {
		return nil, err
	}
	rt.recordTypes()
	rt.wire()
	other, err := rt.registry.Join(ctx)
	if other != nil {
		err = errors.Join(&NotAlone{Process: other.ID, Host: other.Host, PID: other.PID, Owner: other.Kind == registry.OwnerKind}, err)
	}
	if err != nil {
		return nil, err
	}
	if small := rt.smallPool(); small != nil {
		cfg.Logger.WarnContext(ctx, "the store may wait for the application's pool", "error", small)
	}
	rt.queries.PrepareTriggers(ctx)
	rt.emit.ProcessEvent(ctx, telemetry.ProcessStarted, nil)
	return rt, nil
}

// Definition returns an actor type or a live query by name, or nil.
func (rt *Runtime) Definition(typ string) *actors.Definition {
	if q := rt.queries.Find(typ); q != nil {
		return q.Definition
	}
	return rt.program.Types[typ]
}

// TypeNames returns the names of the actor types, sorted. Those of jobs begin with "job:".
func (rt engine) TypeNames() []string { return slices.Clone(rt.program.TypeNames) }

// Ready reports whether Run is running.
func (rt *Runtime) Ready() bool { return rt.tasks.Running() }

// ProcessID returns this process's random id in the registry.
func (rt *Runtime) ProcessID() string { return rt.id }

// Close gives back what this process still has claimed and marks it stopped. Call it after the ctx of Run has ended: it waits for Run to return.
// It then has the rest of Config.Shutdown, or two seconds if Run has used all of it.
// Calls of a closed runtime return actors.ErrClosed. Close may be called again. If other transactions keep actors locked meanwhile, the error
// counts them. They can be used again when their leases have expired.
func (rt *Runtime) Close() error {
	rt.closeOnce.Do(func() {
		left := rt.awaitShutdown()
		deadline, overtime := time.Now().Add(left), rt.cfg.overtime()
		rt.closed.Store(true)
		rt.activations.Wait(left)
		rt.flush(max(time.Until(deadline), overtime))
		ctx, cancel := context.WithTimeout(context.Background(), max(time.Until(deadline), overtime))
		defer cancel()
		defer rt.queries.Close(ctx)
		if err := rt.registry.Leave(ctx); err != nil {
			rt.closeErr = fmt.Errorf("leave: %w", err)
			if _, stopped := errors.AsType[*store.LeftBehind](err); !stopped {
				return
			}
		}
		if !rt.cfg.SingleOwner {
			rt.reporter.WriteLast(ctx)
		}
		rt.emit.ProcessEvent(ctx, telemetry.ProcessStopped, nil)
	})
	return rt.closeErr
}
