package reports

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/internal/pagereport"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/internal/notify"
)

const (
	// watchFor is how long the other processes report after a watch was written, and renewAfter is when it is written again.
	watchFor   = 30 * time.Second
	renewAfter = 10 * time.Second
	// maxQuestions is how many questions a process asks at a time. A further one replaces the one that was not asked for longest.
	maxQuestions = 32
	// CurrentFor is up to which age a report describes the present.
	CurrentFor = 3 * interval
	// ReuseFor is how long the reports that were read serve all callers.
	ReuseFor = 500 * time.Millisecond
)

// WatcherConfig configures a Watcher.
type WatcherConfig struct {
	Store       store.Store
	Source      Source
	Notify      *notify.Notifier
	Process     string                   // id of this process
	SingleOwner bool                     // there are no other processes
	Silent      time.Duration            // no report is expected of a process whose heartbeat is older
	InRun       func(store.Process) bool // nor of one that is not in Runtime.Run
}

// Watcher collects the reports of all processes. It is safe for concurrent use.
type Watcher struct {
	WatcherConfig

	lock      chan struct{} // guards what follows; it is held during statements, so a caller can give up waiting for it
	others    []other
	readAt    time.Time
	questions []asked // the most recent last
	writtenAt time.Time
}

// other is another process with its last report, which may be empty.
type other struct {
	Report
	alive bool
}

type asked struct {
	pagereport.Question
	key string
	at  time.Time
}

// NewWatcher returns a Watcher that does not watch yet.
func NewWatcher(cfg WatcherConfig) *Watcher {
	return &Watcher{WatcherConfig: cfg, lock: make(chan struct{}, 1)}
}

// Collect returns the report of this process and the last ones of the others, and makes the others report and answer the questions from now on.
// It does not wait for that: missing has the ids of the live processes whose current report or answer has not arrived. Callers share the reports,
// and must not change them.
func (w *Watcher) Collect(ctx context.Context, questions ...pagereport.Question) (all []Report, missing []string, err error) {
	others, err := w.watch(ctx, questions)
	if err != nil {
		return nil, nil, fmt.Errorf("collect reports: %w", err)
	}
	own := w.Source.Report(ctx, questions)
	own.Process = w.Process
	own.Host, _ = os.Hostname()
	all = append(all, own)
	for _, o := range others {
		all = append(all, o.Report)
		unanswered := slices.ContainsFunc(questions, func(q pagereport.Question) bool {
			_, answered := o.Answers[KeyOf(q)]
			return !answered
		})
		if o.alive && (o.Load == nil || unanswered) {
			missing = append(missing, o.Process)
		}
	}
	return all, missing, nil
}

// watch returns the other processes. It writes nothing if none of them is alive.
func (w *Watcher) watch(ctx context.Context, questions []pagereport.Question) ([]other, error) {
	if w.SingleOwner {
		return nil, nil
	}
	select {
	case w.lock <- struct{}{}:
		defer func() { <-w.lock }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	if time.Since(w.readAt) >= ReuseFor {
		others, err := w.read(ctx)
		if err != nil {
			return nil, err
		}
		w.others, w.readAt = others, time.Now()
	}
	for _, q := range questions {
		w.note(q)
	}
	if time.Since(w.writtenAt) >= renewAfter && slices.ContainsFunc(w.others, func(o other) bool { return o.alive }) {
		w.write(ctx)
	}
	return w.others, nil
}

// read returns the other processes that are alive or have reported within the last hour.
func (w *Watcher) read(ctx context.Context) (others []other, err error) {
	processes, err := w.Store.Processes(ctx)
	if err != nil {
		return nil, err
	}
	now, err := w.Store.Now(ctx)
	if err != nil {
		return nil, err
	}
	stored, err := w.Store.Reports(ctx, now.Add(-time.Hour))
	if err != nil {
		return nil, err
	}
	for _, p := range processes {
		o := other{alive: p.State == "running" && now.Sub(p.BeatAt) <= w.Silent && w.InRun(p)}
		last, reported := stored[p.ID]
		if p.ID == w.Process || !o.alive && !reported {
			continue
		}
		if o.Report = decode(last.Data); p.State == "stopped" || now.Sub(last.At) > CurrentFor {
			o.Report = o.history()
		}
		for i := range o.Forms {
			o.Forms[i].Age(now.Sub(last.At))
		}
		for i := range o.Running {
			o.Running[i].For += now.Sub(last.At)
		}
		o.Process, o.Host = p.ID, p.Host
		others = append(others, o)
	}
	return others, nil
}

// note records that a question is asked. A new question makes the watch due.
func (w *Watcher) note(q pagereport.Question) {
	key, before := KeyOf(q), len(w.questions)
	w.questions = slices.DeleteFunc(w.questions, func(a asked) bool { return a.key == key })
	if len(w.questions) == before {
		w.writtenAt = time.Time{}
	}
	w.questions = append(w.questions, asked{q, key, time.Now()})
	w.questions = w.questions[max(len(w.questions)-maxQuestions, 0):]
}

// write stores the watch with the questions that were asked lately. A failure is only logged, so that operators can look at a database that
// takes no writes.
func (w *Watcher) write(ctx context.Context) {
	w.questions = slices.DeleteFunc(w.questions, func(a asked) bool { return time.Since(a.at) > renewAfter })
	text, _ := json.Marshal(w.questions) // strings and numbers
	limited, cancel := context.WithTimeout(ctx, interval)
	defer cancel()
	if err := w.Store.Watch(limited, w.Process, watchFor, text); err != nil {
		w.Notify.Emit.PartFailed(ctx, "reports", err, 0)
		return
	}
	if time.Since(w.writtenAt) >= watchFor { // otherwise the others are reporting, and know all questions
		w.Notify.Watching()
	}
	w.writtenAt = time.Now()
}
