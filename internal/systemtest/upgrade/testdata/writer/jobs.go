package writer

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store"
)

func init() {
	configureJobs = func(cfg *runtime.Config) { AddJobs(cfg, func() actors.Client { return running }) }
	storeJobs, storeUnstartedJobs = (*writer).storeJobs, (*writer).storeUnstartedJobs
}

// storeJobs needs a free worker for turns, and deliveries that have stopped.
func (w *writer) storeJobs() {
	w.storeAttemptedJobs()
	w.storeQueuedJobs()
	w.storeRunningAndWaitingJobs()
	w.storeDelayedJobs()
	w.storeEmittedJobs()
	w.await("the schedules", func() bool { return len(w.job(SummerJob).Schedules) == 1 && len(w.job(SpringJob).Schedules) == 1 })
}

// storeAttemptedJobs leaves jobs that have ended, and jobs that have asked for another attempt in an hour.
func (w *writer) storeAttemptedJobs() {
	for _, s := range []Step{{Text: "finished"}, {"given up", GiveUp}, {"exhausted", Fail}, {"retried by an operator", GiveUp}, {"postponed", Postpone}} {
		check(PlainJob.Enqueue(w.ctx, w.rt, s))
	}
	for _, text := range []string{"keyed, finished 🙂", "keyed, rejected", "keyed, given up", "keyed, postponed"} {
		w.enqueueKeyed(text)
	}
	check(PlainJob.EnqueueMany(w.ctx, w.rt, []Step{{Text: "list, finished"}, {"list, rejected", Reject}, {"list, given up", GiveUp}, {"list, postponed", Postpone}}))
	w.enqueueKeyedList(KeyedLists[0])
	w.enqueueKeyedList(KeyedLists[1])
	w.awaitJobs(PlainJob, 19, runtime.Backlog{Delayed: 4})
}

// storeQueuedJobs leaves jobs that wait for the limits of their queues.
func (w *writer) storeQueuedJobs() {
	for _, s := range []Step{{Text: "rate: used it"}, {"backoff: failed once", Fail}, {"stop: postponed", Postpone}} {
		check(LimitedJob.Enqueue(w.ctx, w.rt, s))
	}
	w.awaitJobs(LimitedJob, 22, runtime.Backlog{Waiting: 1, Delayed: 1})
	check(LimitedJob.Enqueue(w.ctx, w.rt, Step{Text: "rate: waiting"}))
	w.awaitJobs(LimitedJob, 22, runtime.Backlog{Waiting: 2, Delayed: 1})

	check(SerialJob.Enqueue(w.ctx, w.rt, Step{"serial, running", Hang}))
	<-hanging
	check(SerialJob.Enqueue(w.ctx, w.rt, Step{Text: "serial, low"}, actors.LowPriority()))
	check(SerialJob.Enqueue(w.ctx, w.rt, Step{Text: "serial, normal"}))
	check(SerialJob.Enqueue(w.ctx, w.rt, Step{Text: "serial, high"}, actors.HighPriority()))
	w.awaitJobs(SerialJob, 23, runtime.Backlog{Waiting: 3, InProgress: 1})
}

// storeRunningAndWaitingJobs occupies both workers of PlainJob, and leaves jobs that wait for one.
func (w *writer) storeRunningAndWaitingJobs() {
	check(PlainJob.Enqueue(w.ctx, w.rt, Step{"running its last attempt", HangLast}))
	<-hanging
	w.enqueueKeyed("keyed, running")
	<-hanging

	check(PlainJob.Enqueue(w.ctx, w.rt, Step{Text: "waiting " + OddText}))
	check(PlainJob.Enqueue(w.traced(), w.rt, Step{Text: "traced"}))
	w.enqueueKeyed("keyed, waiting")
	check(PlainJob.EnqueueMany(w.ctx, w.rt, []Step{{Text: "waiting twin"}, {Text: "waiting twin"}}))
	for _, e := range must(w.rt.Admin().FailedEffects(w.ctx, runtime.EffectSelection{Name: PlainJob.Name(), Details: true})) {
		if strings.Contains(string(e.Arguments), "retried by an operator") {
			must(w.rt.Admin().RetryEffect(w.ctx, e.ID))
		}
	}
	w.awaitJobs(PlainJob, 26, runtime.Backlog{Waiting: 6, Delayed: 4, InProgress: 2})
}

func (w *writer) storeDelayedJobs() {
	hour, future := actors.Available(actors.In(time.Hour)), actors.Available(actors.At(Future))
	check(PlainJob.Enqueue(w.ctx, w.rt, Step{Text: "cancelled"}, hour))
	cancelled := must(w.rt.Admin().ListActors(w.ctx, runtime.ActorSelection{Type: w.job(PlainJob).Type, State: runtime.ActorsDelayed})).Actors[0]
	must(w.rt.Admin().Destroy(w.ctx, actors.Address{Type: cancelled.Type, ID: cancelled.ID}))

	check(PlainJob.Enqueue(w.ctx, w.rt, Step{Text: "delayed"}, hour))
	check(LimitedJob.Enqueue(w.ctx, w.rt, Step{Text: "delay: in a queue"}, hour))
	w.enqueueKeyed("keyed, delayed", hour)
	w.enqueueKeyedList(KeyedLists[2], hour)

	check(PlainJob.Enqueue(w.ctx, w.rt, Step{Text: "in the future"}, future))
	w.enqueueKeyed("keyed, in the future", future)
	check(PlainJob.EnqueueMany(w.ctx, w.rt, []Step{{Text: "future list 1"}, {Text: "future list 2"}}, future))
}

// storeEmittedJobs leaves jobs that only the turns of actors have stored.
func (w *writer) storeEmittedJobs() {
	for _, e := range []Emitting{{Text: "emitted"}, {Text: "emitted with a delay", Delay: time.Hour}, {Text: "keyed, emitted", Keyed: true}} {
		check(EmitJob.Ask(w.ctx, w.rt, Logs.Ref("emitter"), e))
	}
	check(EmitJob.Ask(w.ctx, w.rt, Logs.Ref("gone"), Emitting{Text: "emitted by an actor that is gone"}))
	must(Logs.Ref("gone").Destroy(w.ctx, w.rt))
}

// storeUnstartedJobs needs all workers for turns to be occupied. The process has claimed the first job, and has not seen the others.
func (w *writer) storeUnstartedJobs() {
	check(PlainJob.Enqueue(w.ctx, w.rt, Step{Text: "starting"}))
	scan := &store.Scan{Claim: store.Claim{Owner: w.rt.ProcessID(), Token: "token", Lease: Century}, Types: []string{w.job(PlainJob).Type}, Limit: 1}
	check(w.db.Flush(w.ctx, &store.Flush{Scans: []*store.Scan{scan}}))
	if len(scan.Claimed) != 1 {
		check(errors.New("the process has not claimed the job"))
	}

	check(PlainJob.Enqueue(w.ctx, w.rt, Step{Text: "unstarted"}))
	w.enqueueKeyed("keyed, unstarted")
	check(PlainJob.EnqueueMany(w.ctx, w.rt, []Step{{Text: "unstarted list 1"}, {Text: "unstarted list 2"}}))
	must(w.db.Store.(store.RowWriter).WriteRows(w.ctx, store.RowsWrite{Key: "jobs", Keep: Century, Write: func(ctx context.Context, _ any, tx actors.Tx) (json.RawMessage, error) {
		return json.RawMessage("null"), errors.Join(
			PlainJob.EnqueueTx(ctx, w.rt, tx, Step{Text: "in a transaction"}),
			PlainJob.EnqueueTx(ctx, w.rt, tx, Step{Text: "keyed, in a transaction"}, actors.IdempotencyKey("keyed, in a transaction")),
			PlainJob.EnqueueManyTx(ctx, w.rt, tx, []Step{{Text: "list in a transaction 1"}, {Text: "list in a transaction 2"}}))
	}}))
}

// enqueueKeyed enqueues the one of KeyedJobs that has a text.
func (w *writer) enqueueKeyed(text string, options ...actors.CallOption) {
	step := KeyedJobs[slices.IndexFunc(KeyedJobs, func(s Step) bool { return s.Text == text })]
	check(PlainJob.Enqueue(w.ctx, w.rt, step, append(options, actors.IdempotencyKey(text))...))
}

func (w *writer) enqueueKeyedList(list []Step, options ...actors.CallOption) {
	check(PlainJob.EnqueueMany(w.ctx, w.rt, list, append(options, actors.IdempotencyKey(list[0].Text))...))
}

func (w *writer) job(typ *actors.JobType[Step]) runtime.Job {
	jobs := must(w.rt.Admin().Jobs(w.ctx))
	return jobs[slices.IndexFunc(jobs, func(job runtime.Job) bool { return job.Name == typ.Name() })]
}

// awaitJobs waits until JobLog has a number of attempts at jobs of all types, and the jobs of one type have a backlog.
func (w *writer) awaitJobs(typ *actors.JobType[Step], logged int, want runtime.Backlog) {
	w.await("the jobs of "+typ.Name(), func() bool {
		if len(must(JobLog.Snapshot(w.ctx, w.rt)).List) != logged {
			return false
		}
		b := w.job(typ).Backlog
		return b.Waiting == want.Waiting && b.Delayed == want.Delayed && b.InProgress == want.InProgress
	})
}

// Expire keeps finished jobs.
func (s *stalledStore) Expire(context.Context, []string, time.Duration) ([]store.Instance, error) {
	return nil, nil
}
