package runtime

import (
	"context"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/internal/actor"
	"github.com/lockstep-go/lockstep/runtime/internal/backoff"
	"github.com/lockstep-go/lockstep/runtime/internal/callers"
	"github.com/lockstep-go/lockstep/runtime/internal/groupcommit"
	"github.com/lockstep-go/lockstep/runtime/internal/notify"
	"github.com/lockstep-go/lockstep/runtime/internal/outbox"
	"github.com/lockstep-go/lockstep/runtime/internal/program"
	"github.com/lockstep-go/lockstep/runtime/internal/registry"
	"github.com/lockstep-go/lockstep/runtime/internal/reports"
	"github.com/lockstep-go/lockstep/runtime/internal/retention"
	"github.com/lockstep-go/lockstep/runtime/internal/retries"
	"github.com/lockstep-go/lockstep/runtime/internal/tasks"
	"github.com/lockstep-go/lockstep/runtime/internal/turns"
)

// wire makes the parts of the engine, each from those before it.
func (rt *Runtime) wire() {
	cfg, db, process, defined := &rt.cfg, rt.store, rt.id, rt.program
	emit := cfg.newEmitter()
	wait := backoff.New(cfg.Backoff, cfg.Logger)
	traits := db.Traits()
	rt.emit, rt.standby = emit, traits.Standby
	rt.callers = callers.NewList()
	rt.tasks = tasks.New(db, rt.callers, emit, tasks.Config{
		Poll: cfg.Poll, PollIdle: cfg.PollIdle, SingleOwner: cfg.SingleOwner, Types: defined.RunnableNames, Effects: defined.EffectNames, Queues: len(defined.Queues) > 0,
	})
	rt.writer = groupcommit.New(db, rt.tasks, emit, cfg.Lease)
	hints := cfg.Bus
	if hints == nil && !cfg.SingleOwner {
		hints = traits.Bus
	}
	rt.notify = &notify.Notifier{
		Process: process, Bus: hints, Program: defined, Callers: rt.callers, Tasks: rt.tasks, Emit: emit,
		RecheckInterval: min(cfg.Poll, time.Second),
	}
	rt.effects = &outbox.Effects{
		Store: db, Program: defined, Tasks: rt.tasks, Notify: rt.notify, Writer: rt.writer, Emit: emit,
		Process: process, Workers: cfg.EffectWorkers, QueueWorkers: cfg.QueueWorkers, Timeout: cfg.EffectTimeout, Lease: cfg.Lease, Renew: cfg.Renew,
		Shutdown: cfg.Shutdown, Grace: cfg.grace(), ResultBytes: cfg.ResultBytes, OutcomeAttempts: cfg.Attempts,
	}
	rt.mailboxes = &outbox.Mailboxes{
		Store: db, Tasks: rt.tasks, Notify: rt.notify, Writer: rt.writer, Emit: emit, Backoff: wait, Limit: cfg.Mailbox, Attempts: cfg.Attempts,
	}
	rt.activations = &turns.Activations{
		Writer: rt.writer, Emit: emit,
		MaxCount: cfg.Activations, MaxBytes: cfg.ActivationBytes, Idle: cfg.Idle, Lease: cfg.Lease, Renew: cfg.Renew,
	}
	rt.claimer = &turns.Claimer{
		Store: db, Program: defined, Mailboxes: rt.mailboxes, Process: process, Lease: cfg.Lease, Workers: cfg.Workers,
		Runner: &turns.Runner{
			Activations: rt.activations, Tasks: rt.tasks, Notify: rt.notify, Writer: rt.writer, Emit: emit, Effects: rt.effects,
			Backoff: wait, PassMessages: cfg.PassMessages, PassDuration: cfg.PassDuration,
		},
		Actors: &actor.Config{
			PayloadBytes: cfg.PayloadBytes, ResultBytes: cfg.ResultBytes, StateBytes: cfg.StateBytes, Journals: cfg.journalLimits(),
			Attempts: cfg.Attempts, EffectAttempts: outbox.EffectAttempts, Host: actionHost{rt}, Program: defined, Store: db, Emit: emit, Build: program.CodeOf(defined.Build().Version, process),
		},
	}
	rt.writer.Actors, rt.effects.Turns = rt.claimer, rt.claimer
	rt.effects.Streams = &outbox.Streams{
		Store: db, Writer: rt.writer, Callers: rt.callers, Tasks: rt.tasks, Turns: rt.claimer, Emit: emit,
		Process: process, PayloadBytes: cfg.PayloadBytes, Attempts: cfg.Attempts,
	}
	rt.registry = &registry.Registry{
		Store: db, Program: defined, Tasks: rt.tasks, Notify: rt.notify, Writer: rt.writer, Emit: emit,
		Process: process, SingleOwner: cfg.SingleOwner, Heartbeat: cfg.Heartbeat, Stale: cfg.Stale, Retention: cfg.ProcessRetention,
		Lease: cfg.Lease, RecoverEvery: cfg.recoverEvery, PollIdle: cfg.PollIdle,
	}
	rt.self = &selfReport{rt: rt}
	rt.reporter = &reports.Reporter{Store: db, Source: rt.self, Emit: emit, Process: process}
	rt.watcher = reports.NewWatcher(reports.WatcherConfig{
		Store: db, Source: rt.self, Notify: rt.notify, Process: process, SingleOwner: cfg.SingleOwner, Silent: cfg.silentAfter(),
		InRun: registry.IsInRun,
	})
	rt.retrier = retries.Retrier{Store: db, Notify: rt.notify, Emit: emit, Mailbox: cfg.Mailbox}
	rt.retention = &retention.Retention{
		Store: db, Program: defined, Tasks: rt.tasks, Notify: rt.notify, Emit: emit, Activations: rt.activations,
		Rules: cfg.retentionRules(), Every: cfg.RetentionEvery, Batch: cfg.RetentionBatch, Lease: cfg.Lease, SweepTimeout: cfg.Heartbeat,
	}
	rt.effects.Finisher = rt.retention
	rt.schedules.Store, rt.schedules.Program, rt.schedules.SingleOwner = db, defined, cfg.SingleOwner
	rt.schedules.Registry = rt.registry
	rt.schedules.Silent, rt.schedules.Retention = cfg.silentAfter(), cfg.MessageRetention
	rt.schedules.Enqueue = func(ctx context.Context, e *store.Enqueue) error { return rt.enqueue(ctx, e, nil) }
}
