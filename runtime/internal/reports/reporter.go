package reports

import (
	"context"
	"encoding/json"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/internal/pagereport"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/internal/tasks"
	"github.com/lockstep-go/lockstep/runtime/internal/telemetry"
)

const (
	// minInterval is the shortest time between two reports, however many hints arrive.
	minInterval = 200 * time.Millisecond
	// reportTimeout limits the making and writing of one report.
	reportTimeout = 10 * time.Second
)

// Reporter writes the reports of this process while another one watches. All exported fields must be set before it is used. It is safe for concurrent
// use.
type Reporter struct {
	Store   store.Reports
	Source  Source
	Emit    *telemetry.Emitter
	Process string // id of this process

	mu      sync.Mutex
	cancel  context.CancelFunc // of the goroutine; nil if there is none
	wake    chan struct{}      // of capacity 1
	running sync.WaitGroup
}

// Wake makes the reporter look for watching processes now, and report for as long as there are some. It does not block.
func (r *Reporter) Wake() {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.cancel != nil {
		select {
		case r.wake <- struct{}{}:
		default:
		}
		return
	}
	ctx, cancel := context.WithCancel(context.Background())
	r.cancel, r.wake = cancel, make(chan struct{}, 1)
	r.running.Go(func() { r.run(ctx) })
}

// Stop ends the reports and waits for that. Wake must not be called meanwhile.
func (r *Reporter) Stop() {
	r.mu.Lock()
	if r.cancel != nil {
		r.cancel()
	}
	r.mu.Unlock()
	r.running.Wait()
}

// run reports until no process watches. It also ends after a failure, because the next look at the registry starts it again.
func (r *Reporter) run(ctx context.Context) {
	for reported := false; ; {
		var err error
		if reported, err = r.report(ctx, reported); err != nil && ctx.Err() == nil {
			r.Emit.PartFailed(ctx, "reports", err, 0)
		}
		if (!reported || ctx.Err() != nil) && r.end(ctx) {
			return
		}
		tasks.Sleep(ctx, minInterval)
		select {
		case <-ctx.Done():
		case <-r.wake:
		case <-time.After(interval - minInterval):
		}
	}
}

// end notes that the goroutine ends. It returns false if the goroutine was woken meanwhile.
func (r *Reporter) end(ctx context.Context) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	if len(r.wake) > 0 && ctx.Err() == nil {
		return false
	}
	r.cancel()
	r.cancel = nil
	return true
}

// report writes a report if a process watches. When the last one stops watching, it replaces the report with one that names no users.
func (r *Reporter) report(ctx context.Context, reportedBefore bool) (reported bool, err error) {
	ctx, cancel := context.WithTimeout(ctx, reportTimeout)
	defer cancel()
	watches, err := r.Store.Watches(ctx, r.Process)
	if err != nil || len(watches) == 0 && !reportedBefore {
		return false, err
	}
	var report Report
	if len(watches) > 0 {
		report = r.Source.Report(ctx, questionsOf(watches))
	} else {
		report = r.history()
	}
	err = r.Store.WriteReport(ctx, r.Process, report.encode())
	return err == nil && len(watches) > 0, err
}

// history returns a report that has only what stays true when it gets old.
func (r *Reporter) history() Report { return r.Source.Counts().history() }

// questionsOf returns each question of the watching processes once. It ignores what this build cannot read.
func questionsOf(watches []json.RawMessage) (all []pagereport.Question) {
	seen := map[string]bool{}
	for _, text := range watches {
		var questions []pagereport.Question
		if json.Unmarshal(text, &questions) != nil {
			continue
		}
		for _, q := range questions {
			if key := KeyOf(q); !seen[key] {
				all, seen[key] = append(all, q), true
			}
		}
	}
	return all
}

// WriteLast stores the rates and tallies of a process that stops, so that a deployment leaves no gap in them. A failure loses only these.
func (r *Reporter) WriteLast(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	if report := r.history(); len(report.Rates) > 0 || len(report.Tallies) > 0 {
		_ = r.Store.WriteReport(ctx, r.Process, report.encode())
	}
}
