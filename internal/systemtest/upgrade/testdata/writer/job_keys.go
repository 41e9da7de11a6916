package writer

import (
	"context"
	"encoding/json"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store"
)

func init() {
	configureKeys = func(cfg *runtime.Config) { AddKeyJob(cfg, func() actors.Client { return running }) }
	storeKeys, storeUnhandledKeys = (*writer).storeKeys, (*writer).storeUnhandledKeys
}

// storeKeys follows storeJobs. It leaves keys that have handled their calls, except for one that a turn has emitted.
func (w *writer) storeKeys() {
	logged := len(must(JobLog.Snapshot(w.ctx, w.rt)).List)
	for _, s := range []Step{{Text: "key finished 🙂"}, {"key given up", GiveUp}, {"key postponed", Postpone}} {
		w.replace(s)
	}
	w.await("the attempts at jobs with keys", func() bool {
		job := w.job(KeyJob)
		return len(must(JobLog.Snapshot(w.ctx, w.rt)).List) == logged+3 && job.Failed == 1 && job.Backlog.Delayed == 1 && job.Backlog.InProgress == 0
	})

	for _, s := range []Step{{"key running", Hang}, {"key replaced while it runs, first", Hang}} {
		w.replace(s)
		<-hanging
	}
	w.replace(Step{Text: "key replaced while it runs, second"})
	w.replace(Step{Text: "key waiting, " + OddText})

	hour := actors.Available(actors.In(time.Hour))
	w.replace(Step{Text: "key moved, first"}, actors.Available(actors.At(Future)))
	w.replace(Step{Text: "key moved, second"}, hour)
	w.replace(Step{Text: "key in the future"}, actors.Available(actors.At(Future)))
	for _, text := range []string{"key cancelled", "key with an unhandled cancel", "key with an unhandled call, first", "key for the new process, first"} {
		w.replace(Step{Text: text}, hour)
	}
	check(KeyJob.Cancel(w.ctx, w.rt, "key cancelled"))
	check(EmitKeyJob.Ask(w.ctx, w.rt, Logs.Ref("emitter"), Step{Text: "key emitted"}))
	w.await("the calls of keys", func() bool {
		keys := must(w.rt.Admin().ListActors(w.ctx, runtime.ActorSelection{Type: w.job(KeyJob).Type})).Actors
		for _, key := range keys {
			if key.Pending > 0 {
				return false
			}
		}
		return len(keys) == 12
	})
}

// storeUnhandledKeys needs all workers for turns to be occupied.
func (w *writer) storeUnhandledKeys() {
	w.replace(Step{Text: "key with an unhandled call, second"})
	check(KeyJob.Cancel(w.ctx, w.rt, "key with an unhandled cancel"))
	must(w.db.Store.(store.RowWriter).WriteRows(w.ctx, store.RowsWrite{Key: "keys", Keep: Century, Write: func(ctx context.Context, _ any, tx actors.Tx) (json.RawMessage, error) {
		s := Step{Text: "key in a transaction"}
		return json.RawMessage("null"), KeyJob.EnqueueTx(ctx, w.rt, tx, s, KeyOf(s))
	}}))
}

func (w *writer) replace(s Step, options ...actors.CallOption) {
	check(KeyJob.Enqueue(w.ctx, w.rt, s, append(options, KeyOf(s))...))
}
