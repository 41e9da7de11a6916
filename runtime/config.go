package runtime

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"time"

	"go.opentelemetry.io/otel/trace"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/bus"
	"github.com/lockstep-go/lockstep/internal/store"
)

// Bus carries hints between the processes of one database. The packages runtime/bus/nats and runtime/bus/redis each have one for Config.Bus.
// Only the runtime calls its methods.
//
// A hint has ids of actors and messages, but no arguments, state or HTML. It may be lost or wrong, so its receiver reads the database. A client
// that may publish on the bus can only cause additional reads.
type Bus = bus.Bus

// Config configures a Runtime. Zero fields are the documented defaults.
type Config struct {
	// Types are the actor types and live queries that have no rule, because only the program's own code uses them. The Policy registers
	// the others: see actors.Rules. A type may be in both, and then the one in Types counts.
	Types []actors.AnyType
	// Effects perform every effect that the actor types emit.
	Effects []actors.Executor
	// Jobs perform the jobs of the program: see actors.Job. A job needs no entry in Types or Effects, and no rule in the Policy.
	Jobs []actors.JobExecutor
	// Policy decides who may read and write. Build it with actors.Rules. The zero value denies everything.
	Policy actors.Policy
	// Logger gets every Event, and errors and panics of application code with their text and stack. What is part of a
	// healthy run is logged at Debug. Nil is slog.Default().
	Logger *slog.Logger
	// Events receives every Event, for example for metrics or tests. It is called synchronously, by several goroutines at once, and all
	// commits may wait for it. It must return quickly, and must not call the runtime or end its goroutine. If it panics, that is logged
	// once, and it still receives later events.
	Events func(context.Context, Event)
	// Tracer records the runtime's spans, and links turns and effects to what caused them, in other processes too. Nil
	// records none; the program's global provider is otel.GetTracerProvider().
	Tracer trace.TracerProvider

	// Bus carries hints between processes, so that they need not wait for a poll: see packages runtime/bus/nats and
	// runtime/bus/redis. If it is nil, PostgreSQL uses the store's own bus. On other databases the processes poll, and log that once.
	// The runtime does not close the bus.
	Bus Bus

	// InstallTriggers lets Open create the triggers that count changes of the tables of live queries. Without it, the runtime never alters
	// an application's tables: put what "admin triggers" prints into a migration. Missing triggers are logged, and their live queries are then polled,
	// which costs load.
	InstallTriggers bool

	// Principals and Sessions name the application's tables of users and of sign-ins, such as store.Table{Name: "users", Key: "id"}. The Key
	// is the column that has the Principal or the Session of a web.Identity. When any program changes or deletes such a row, the rules of that
	// visitor's open pages are asked again within two seconds, and a page that they refuse connects again, as after Revoke. The rules, or
	// the middleware in web.Config.Subscribe, must read that row. The tables get triggers like those of a live query. Zero: not followed.
	Principals, Sessions store.Table

	// SingleOwner declares that no other process uses the database. An idle runtime then does not query it: it waits for calls and
	// timers, sends no heartbeats, and its hub does not compare revisions. Open returns a *NotAlone if another live process is
	// registered, and so does Open in any process that starts later. SingleOwner cannot be combined with Bus. If the transaction of a
	// TellTx stays open for more than a minute, call Announce after its commit.
	//
	// The admin commands are processes too, and are refused: use Runtime.Admin inside the program.
	//
	// On SQLite, a lock of the operating system shows which processes are alive. On a database server only the heartbeat does. So a restart
	// is refused for up to Stale after a crash, and a second process is not refused once the owner has been idle for longer than Stale.
	// Fences still protect the actors then, but the owner's pages do not follow the other's commits.
	SingleOwner bool

	AskTimeout time.Duration // 5 s: how long Ask waits if ctx has no deadline
	Workers    int           // 256: turns in flight at once. Calls that wait for the actor of a row can add as many.
	// EffectWorkers is how many effects or jobs of one name run at once (16): a service that does not answer delays no others.
	// EffectTimeout is how long one attempt may take (1 min), unless the effect or job has its own Timeout.
	EffectWorkers int
	EffectTimeout time.Duration
	// QueueWorkers is how many effects of a queue run at once in this process, by the queue's name (EffectWorkers). With -1, other processes run them.
	QueueWorkers map[string]int

	Lease        time.Duration // 30 s
	Renew        time.Duration // 10 s; below Lease
	Idle         time.Duration // 30 s until the state of an idle actor is dropped from memory; negative: at once
	PassMessages int           // 50 messages, or PassDuration (5 s), until an actor yields to others
	PassDuration time.Duration
	// Activations (10,000) and ActivationBytes (64 MiB of stored state) bound the cache of idle activations.
	Activations     int
	ActivationBytes int

	Mailbox  int // 10,000 unfinished messages of one actor
	Attempts int // 5, of a message; those of an effect are set by actors.EffectType.MaxAttempts
	// Backoff is the wait after the n-th failed attempt at a message, from 1: by default 2^(n-1) s up to 60 s. What it
	// returns is clamped to [0, 1 h] and lengthened by up to a quarter, so that retries do not stay in step. Effects have a
	// backoff of their own.
	Backoff func(attempt int) time.Duration

	PayloadBytes int // 1 MiB of arguments
	ResultBytes  int // 1 MiB
	StateBytes   int // 5 MiB

	// Poll (100 ms) is the interval of polling for work. It grows to PollIdle (1 s) while there is none.
	Poll     time.Duration
	PollIdle time.Duration

	Heartbeat        time.Duration // 15 s
	Stale            time.Duration // 60 s without a heartbeat until a process without a file lock counts as dead; at least twice Heartbeat
	Shutdown         time.Duration // 15 s for work in flight once Run's ctx has ended; the contexts of jobs and effects end after half of it
	ProcessRetention time.Duration // 7 days

	recoverEvery time.Duration // 5 s: how often dead processes are recovered and their broadcasts taken over; at least every Heartbeat

	MessageRetention time.Duration // 30 days for finished messages and for the keys of web.Write; Forever keeps them
	AuditRetention   time.Duration // 365 days for entries of the audit log; Forever keeps them
	// Journal names the actor types whose state changes are recorded for operators: none by default.
	Journal map[string]Journal
	// Retention overrides retention by actor type. Other types keep their messages for MessageRetention and their actors forever.
	Retention map[string]Retention
	// RetentionEvery (1 h) is how often a running process deletes what was kept long enough; negative: never by itself.
	// RetentionBatch (1,000) bounds the messages of one transaction.
	RetentionEvery time.Duration
	RetentionBatch int
}

func (c Config) withDefaults() Config {
	c.AskTimeout = cmp.Or(c.AskTimeout, 5*time.Second)
	c.Workers = cmp.Or(c.Workers, 256)
	c.EffectWorkers = cmp.Or(c.EffectWorkers, 16)
	c.EffectTimeout = cmp.Or(c.EffectTimeout, time.Minute)
	c.Lease = cmp.Or(c.Lease, 30*time.Second)
	c.Renew = cmp.Or(c.Renew, 10*time.Second)
	c.Idle = cmp.Or(c.Idle, 30*time.Second)
	c.PassMessages = cmp.Or(c.PassMessages, 50)
	c.PassDuration = cmp.Or(c.PassDuration, 5*time.Second)
	c.Activations = cmp.Or(c.Activations, 10_000)
	c.ActivationBytes = cmp.Or(c.ActivationBytes, 64<<20)
	c.Mailbox = cmp.Or(c.Mailbox, 10_000)
	c.Attempts = cmp.Or(c.Attempts, 5)
	c.PayloadBytes = cmp.Or(c.PayloadBytes, 1<<20)
	c.ResultBytes = cmp.Or(c.ResultBytes, 1<<20)
	c.StateBytes = cmp.Or(c.StateBytes, 5<<20)
	c.Poll = cmp.Or(c.Poll, 100*time.Millisecond)
	c.PollIdle = max(cmp.Or(c.PollIdle, time.Second), c.Poll)
	c.Heartbeat = cmp.Or(c.Heartbeat, 15*time.Second)
	c.Stale = cmp.Or(c.Stale, time.Minute)
	c.recoverEvery = cmp.Or(c.recoverEvery, 5*time.Second)
	c.Shutdown = cmp.Or(c.Shutdown, 15*time.Second)
	c.MessageRetention = cmp.Or(c.MessageRetention, 30*24*time.Hour)
	c.AuditRetention = cmp.Or(c.AuditRetention, 365*24*time.Hour)
	c.ProcessRetention = cmp.Or(c.ProcessRetention, 7*24*time.Hour)
	c.RetentionEvery = cmp.Or(c.RetentionEvery, time.Hour)
	c.RetentionBatch = cmp.Or(c.RetentionBatch, 1000)
	c.Logger = cmp.Or(c.Logger, slog.Default())
	return c
}

func (c Config) validate() error {
	var problems []error
	must := func(ok bool, format string, args ...any) {
		if !ok {
			problems = append(problems, fmt.Errorf(format, args...))
		}
	}
	for name, d := range map[string]time.Duration{
		"AskTimeout": c.AskTimeout, "EffectTimeout": c.EffectTimeout, "Lease": c.Lease, "Renew": c.Renew, "PassDuration": c.PassDuration,
		"Poll": c.Poll, "Heartbeat": c.Heartbeat, "Stale": c.Stale, "Shutdown": c.Shutdown, "ProcessRetention": c.ProcessRetention,
	} {
		must(d > 0, "%s is %v, must be positive", name, d)
	}
	for name, n := range map[string]int{
		"Workers": c.Workers, "EffectWorkers": c.EffectWorkers, "PassMessages": c.PassMessages, "Activations": c.Activations,
		"ActivationBytes": c.ActivationBytes, "Mailbox": c.Mailbox, "Attempts": c.Attempts,
		"PayloadBytes": c.PayloadBytes, "ResultBytes": c.ResultBytes, "StateBytes": c.StateBytes,
		"RetentionBatch": c.RetentionBatch,
	} {
		must(n > 0, "%s is %d, must be positive", name, n)
	}
	for name, t := range map[string]store.Table{"Principals": c.Principals, "Sessions": c.Sessions} {
		if t != (store.Table{}) {
			err := t.Validate()
			must(err == nil, "%s: %w", name, err)
			must(t.Key != "" && !t.IsTopic(), "%s needs the Name of a table and its Key, and has %q and %q", name, t.Name, t.Key)
		}
	}
	must(c.Bus == nil || !c.SingleOwner, "Bus is for several processes, and SingleOwner for one")
	must(c.Lease > c.Renew, "Lease (%v) must be longer than Renew (%v)", c.Lease, c.Renew)
	must(c.Stale >= 2*c.Heartbeat, "Stale (%v) must be at least twice Heartbeat (%v)", c.Stale, c.Heartbeat)
	must(c.MessageRetention < 0 || c.MessageRetention > c.AskTimeout, "MessageRetention (%v) must be longer than AskTimeout (%v), or idempotency keys would not hold", c.MessageRetention, c.AskTimeout)
	must(c.RetentionEvery < 0 || c.RetentionEvery >= time.Minute, "RetentionEvery is %v, must be at least a minute, or negative", c.RetentionEvery)
	for name, n := range c.QueueWorkers {
		must(n > 0 || n == -1, "QueueWorkers of %q is %d, must be positive, or -1 for none", name, n)
	}
	for typ, r := range c.Retention {
		known := slices.ContainsFunc(c.Types, func(t actors.AnyType) bool { return t.Definition().Name == typ })
		must(known, "Retention names actor type %q, which is not in Types and has no rule", typ)
		must(r.Messages <= 0 || r.Messages > c.AskTimeout, "Retention of messages of %q (%v) must be longer than AskTimeout (%v), or idempotency keys would not hold", typ, r.Messages, c.AskTimeout)
		must(r.Actors <= 0 || r.Actors > c.AskTimeout, "Retention of actors of %q (%v) must be longer than AskTimeout (%v)", typ, r.Actors, c.AskTimeout)
	}
	return errors.Join(problems...)
}

// checkQueues returns an error for each name in Config.QueueWorkers that is not a queue.
func (rt *Runtime) checkQueues() error {
	var problems []error
	for _, name := range slices.Sorted(maps.Keys(rt.cfg.QueueWorkers)) {
		if rt.program.Queues[name] == nil {
			problems = append(problems, fmt.Errorf("QueueWorkers names queue %q, which no effect uses", name))
		}
	}
	return errors.Join(problems...)
}
