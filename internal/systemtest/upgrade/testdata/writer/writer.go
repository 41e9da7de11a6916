package writer

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"go.opentelemetry.io/otel/trace"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store"
)

// writer stores every kind of work. What waits for its time is due in an hour, or in the Future.
type writer struct {
	ctx     context.Context // of the program
	db      *stalledStore
	rt      *runtime.Runtime
	backoff atomic.Int64

	attempted atomic.Bool // the end of an attempt at the postponed effect is stored
}

func newWriter(ctx context.Context, db store.Store, cfg runtime.Config) *writer {
	w := &writer{ctx: ctx, db: &stalledStore{Store: db}}
	faulty = true
	cfg.Mailbox, cfg.Workers, cfg.EffectWorkers = MailboxLimit, 2, 2
	cfg.Lease, cfg.Renew, cfg.Idle = Century, time.Hour, time.Hour // only the death of the process ends its leases
	cfg.EffectTimeout = time.Hour
	cfg.Heartbeat = time.Second // shows soon that the process is alive
	cfg.Backoff = func(int) time.Duration { return time.Duration(w.backoff.Load()) }
	cfg.Events = func(_ context.Context, e runtime.Event) {
		if e.ActorID == "postponed effect" && e.Effect != "" && e.ErrorKind != "" {
			w.attempted.Store(true)
		}
	}
	w.rt = start(ctx, w.db, cfg)
	return w
}

// storeWork stores all that leaves the process able to go on.
func (w *writer) storeWork() {
	w.storeEffectsThatEnded()
	w.storeDeadLetters()
	w.storeStates()
	w.storeResults()
	w.storeDestroyed()
	storeMore(w)
	for _, r := range Revocations {
		check(w.rt.Revoke(w.ctx, r))
	}

	w.emit("last effect", HangLast)
	w.tell("last turn", Step{"lost", HangLast})
	w.tell("last turn", Step{Text: "behind"})
	<-hanging
	<-hanging

	w.backoff.Store(int64(time.Hour))
	w.storeMailboxes()
	w.storeReminders()
	w.storeSends()
}

// hang occupies the remaining workers, and stores work that waits for one.
func (w *writer) hang() {
	w.add("turn", "before")
	w.emit("effect", Hang)
	<-hanging
	w.emit("pending effect", "")
	must(Emit.Ask(w.traced(), w.rt, Logs.Ref("traced effect"), Step{Text: "traced effect"}))
	w.add("ready", "1")

	w.tell("turn", Step{"interrupted", Hang})
	<-hanging
	w.tell("turn", Step{Text: "behind 1"})
	w.tell("turn", Step{Text: "behind 2"})
	for _, text := range []string{"2", "3", "4"} {
		w.tell("ready", Step{Text: text})
	}
	w.tell("never ran", Step{Text: "waiting"}, actors.IdempotencyKey("key"))
	must(Add.Tell(w.traced(), w.rt, Logs.Ref("traced message"), Step{Text: "message"}))
}

func (w *writer) storeStates() {
	must(Rename.Ask(w.ctx, w.rt, Profiles.Ref("zoë"), "Zoe"))
	must(Rename.Ask(w.ctx, w.rt, Profiles.Ref("zoë"), OddText))
	for _, id := range OddIDs {
		must(Add.Ask(w.ctx, w.rt, Logs.Ref(id), Step{Text: id + OddText}, actors.IdempotencyKey(id)))
	}
}

func (w *writer) storeResults() {
	for _, key := range OddIDs[:3] {
		must(Add.Ask(w.ctx, w.rt, Logs.Ref("results"), Step{Text: key}, actors.IdempotencyKey(key)))
	}
	w.fail("results", Step{"rejected", Reject}, actors.IdempotencyKey("rejected"))
}

func (w *writer) storeDeadLetters() {
	w.fail("dead", Step{"exhausted", Fail}, actors.IdempotencyKey("key"))
	w.fail("dead", Step{"panicked", Panic})
	w.add("dead", "alive")

	letter := must(Add.Tell(w.ctx, w.rt, Logs.Ref("retried"), Step{"twice", GiveUp}))
	w.add("retried", "before")
	must(w.rt.Admin().Retry(w.ctx, letter.ID))
	w.add("retried", "after")

	must(Add.Ask(w.ctx, w.rt, Logs.Ref("conflict"), Step{Text: "first"}, actors.IdempotencyKey("key")))
	w.forward("conflict sender", Forwarding{To: "conflict", Texts: []string{"second"}, Key: "key"})
	w.await("the dead letter of the conflict", func() bool { return w.counts().DeadLettersOpen == 4 })
}

// storeDestroyed leaves the history of an actor whose id is in use again.
func (w *writer) storeDestroyed() {
	must(Add.Ask(w.ctx, w.rt, Logs.Ref("reborn"), Step{Text: "destroyed 1"}, actors.IdempotencyKey("key")))
	w.fail("reborn", Step{"destroyed 2", GiveUp})
	w.pause("reborn")
	w.tell("reborn", Step{Text: "destroyed 3"})
	w.tell("reborn", Step{Text: "destroyed 4"})
	must(Logs.Ref("reborn").Destroy(w.ctx, w.rt))
	w.add("reborn", "second life")
}

// storeEffectsThatEnded leaves failed effects, and outcomes that wait in mailboxes.
func (w *writer) storeEffectsThatEnded() {
	gate.Add(1)
	w.emit("result in mailbox", "")
	w.emit("failure in mailbox", Reject)
	w.pause("result in mailbox")
	w.pause("failure in mailbox")
	gate.Done()
	w.emit("failed effect", Fail)
	w.await("the outcomes of effects", func() bool { return w.counts().EffectsPending == 0 && len(w.lines("failed effect")) == 1 })
}

func (w *writer) storeMailboxes() {
	w.add("delayed", "before")
	w.tell("delayed", Step{Text: "in an hour"}, actors.Available(actors.In(time.Hour)))
	w.tell("delayed", Step{Text: "behind"})
	w.tell("future", Step{Text: "too early"}, actors.Available(actors.At(Future)))
	w.tell("future", Step{Text: "behind"})

	w.tell("backoff", Step{"again", Fail})
	w.tell("backoff", Step{Text: "behind"})
	w.await("the failed attempt", func() bool { return w.counts().Delayed == 3 })

	w.add("paused and idle", "before")
	w.pause("paused and idle")
	w.emit("postponed effect", Postpone)
	w.await("the postponed effect", w.attempted.Load)
}

func (w *writer) storeReminders() {
	for id, list := range map[string][]Reminder{
		"reminded":  {{Text: "once", When: actors.In(time.Hour)}},
		"repeating": {{Key: "🙂", Text: "again", When: actors.In(time.Hour), Every: Century}},
		"schedule": {
			{Key: "cancel", Text: "cancelled", When: actors.At(Future)},
			{Key: "keep", Text: "kept", When: actors.At(Future), Every: 90 * time.Minute, CatchUp: actors.All},
			{Key: "replace", Text: "replaced", When: actors.At(Future), Every: time.Hour},
		},
	} {
		for _, r := range list {
			must(Remind.Ask(w.ctx, w.rt, Logs.Ref(id), r))
		}
	}
}

// storeSends leaves messages that a full mailbox has refused, and then some that were never tried.
func (w *writer) storeSends() {
	w.add("full", "before")
	w.pause("full")
	for i := range MailboxLimit {
		w.tell("full", Step{Text: fmt.Sprint("told ", i+1)})
	}
	w.forward("sender", Forwarding{To: "full", Texts: []string{"sent 1", "sent 2"}})
	w.forward("sender", Forwarding{To: "full", Texts: []string{"sent 3"}})
	w.db.stopDeliveries()
	must(w.db.Store.Deliver(w.ctx, 100, MailboxLimit, time.Hour))

	w.forward("sender", Forwarding{To: "full", Texts: []string{"sent 4"}})
	w.forward("other sender", Forwarding{To: "receiver", Texts: []string{"1", "2", OddText}})
	w.forward("other sender", Forwarding{To: "keyed receiver", Texts: []string{"once", "once"}, Key: "key"})
	w.forward("other sender", Forwarding{To: "future receiver", Texts: []string{"too early"}, At: Future})
	must(Forward.Ask(w.traced(), w.rt, Logs.Ref("other sender"), Forwarding{To: "traced send", Texts: []string{"send"}}))
}

func (w *writer) add(id, text string) { must(Add.Ask(w.ctx, w.rt, Logs.Ref(id), Step{Text: text})) }

func (w *writer) tell(id string, s Step, options ...actors.CallOption) {
	must(Add.Tell(w.ctx, w.rt, Logs.Ref(id), s, options...))
}

// fail sends a message and waits until it has failed.
func (w *writer) fail(id string, s Step, options ...actors.CallOption) {
	if _, err := Add.Ask(w.ctx, w.rt, Logs.Ref(id), s, options...); err == nil {
		check(fmt.Errorf("%s did not fail", s.Text))
	}
}

// emit makes an actor emit an effect whose text is the actor's id.
func (w *writer) emit(id string, f Fault) { must(Emit.Ask(w.ctx, w.rt, Logs.Ref(id), Step{id, f})) }

func (w *writer) forward(id string, f Forwarding) { must(Forward.Ask(w.ctx, w.rt, Logs.Ref(id), f)) }

func (w *writer) pause(id string) {
	must(w.rt.Admin().Pause(w.ctx, actors.Address{Type: Logs.Name(), ID: id}))
}

func (w *writer) lines(id string) []string { return must(Logs.Ref(id).Snapshot(w.ctx, w.rt)).Lines }

func (w *writer) counts() runtime.WorkCounts { return must(w.rt.Admin().Status(w.ctx)).Counts }

func (w *writer) traced() context.Context {
	return trace.ContextWithSpanContext(w.ctx, trace.NewSpanContext(trace.SpanContextConfig{TraceID: Trace, SpanID: trace.SpanID{1}}))
}

func (w *writer) await(what string, happened func() bool) {
	for deadline := time.Now().Add(time.Minute); !happened(); time.Sleep(10 * time.Millisecond) {
		if time.Now().After(deadline) {
			check(fmt.Errorf("waited in vain for %s: %+v", what, w.counts()))
		}
	}
}

// stalledStore leaves undone what a process does soon after a commit, as if it was killed before: it keeps published broadcasts and the
// history of destroyed actors, and can stop delivering messages between actors.
type stalledStore struct {
	store.Store

	mu      sync.Mutex // held during a delivery
	stopped bool
}

func (s *stalledStore) Flush(ctx context.Context, f *store.Flush) error {
	f.Delivered = nil
	return s.Store.Flush(ctx, f)
}

func (s *stalledStore) TakeBroadcasts(context.Context, string, time.Duration, int) ([]store.Broadcast, error) {
	return nil, nil
}

func (s *stalledStore) Sweep(context.Context, int) (int, error) { return 0, nil }

func (s *stalledStore) Deliver(ctx context.Context, limit, mailbox int, backoff time.Duration) ([]store.Message, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.stopped {
		return nil, nil
	}
	return s.Store.Deliver(ctx, limit, mailbox, backoff)
}

func (s *stalledStore) stopDeliveries() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.stopped = true
}
