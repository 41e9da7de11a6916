package queries

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/store"
)

const (
	pollEvery = 100 * time.Millisecond
	// A poll that follows writes is charged writeCharge for each, or pauseFactor times the duration of the reads that it causes, and at most
	// pollEvery. Polls wait while the charges are more than pollCredit ahead of the clock. So up to 40 writes a second are read at once, and
	// a faster stream, or one with expensive reads, ten times a second.
	writeCharge = 25 * time.Millisecond
	pollCredit  = 250 * time.Millisecond
	// manyReads is the number of reads of one query after one change beyond which the log recommends a key.
	manyReads = 500
)

// polled is a result whose counters are polled.
type polled struct {
	result *result
	next   *sharedRead // of the result before the poll: if it has another one afterwards, its own sum may be newer than the poll's
	writes int64       // of the engine before the poll
}

// Written reports that a process has committed changes to the application's tables. The counters are polled at once, unless writes are too
// frequent, and results whose tables have no triggers are read. A slow result still pauses between two reads.
func (e *Engine) Written() {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.writes++
	signal(e.pollNow)
}

// MayLackWrite reports whether the last snapshot of a result may be older than the last call of Written.
func (e *Engine) MayLackWrite(a actors.Address) bool {
	e.mu.Lock()
	defer e.mu.Unlock()
	r := e.results[a]
	return r != nil && len(r.counters) > 0 && r.writes != e.writes
}

// poll compares the counters with the results until no page follows a table.
func (e *Engine) poll() {
	tick := time.NewTicker(pollEvery)
	defer tick.Stop()
	charged := time.Now() // until when earlier polls have used up the time
	for failing := false; ; {
		select {
		case <-tick.C:
		case <-e.pollNow:
			time.Sleep(time.Until(charged) - pollCredit)
			tick.Reset(pollEvery)
		case <-e.ctx.Done():
			return
		}
		began := time.Now()
		results, names, writes := e.beginPoll()
		if len(names) == 0 {
			return
		}
		ctx, cancel := context.WithTimeout(e.ctx, readTimeout)
		counters, err := e.cfg.Store.Counters(ctx, names)
		cancel()
		if err != nil {
			if !failing && e.ctx.Err() == nil {
				e.cfg.Logger.Warn("could not poll for changes of tables, will keep trying", "error", err)
			}
			failing, charged = true, began.Add(pollCredit+pollEvery)
			continue
		}
		if failing {
			failing = false
			e.cfg.Logger.Info("could poll for changes of tables again")
			e.retryFailed()
		}
		reads, cost := e.compare(results, counters)
		e.recommendKeys(reads)
		if charged.Before(began) {
			charged = began
		}
		charged = charged.Add(min(max(time.Duration(writes)*writeCharge, pauseFactor*cost), pollEvery))
	}
}

// beginPoll returns the results to compare, the names of all followed counters, and the number of writes since the last poll. If there are
// no names, the polling has ended.
func (e *Engine) beginPoll() (results []polled, names []string, writes int64) {
	e.mu.Lock()
	defer e.mu.Unlock()
	select {
	case <-e.pollNow: // this poll serves it
	default:
	}
	writes, e.polledWrites = e.writes-e.polledWrites, e.writes
	set := map[string]bool{}
	for _, r := range e.results {
		if len(r.followers) == 0 {
			continue
		}
		for _, name := range r.counters {
			set[name] = true
		}
		if !r.reading && r.failures == 0 {
			results = append(results, polled{r, r.next, e.writes})
		} else if len(r.ruleCounters) > 0 {
			results = append(results, polled{result: r}) // without next, only its rights are compared
		}
	}
	e.polling = len(set) > 0
	return results, slices.Sorted(maps.Keys(set)), writes
}

// compare plans a read for each result whose counters have changed. It returns how many there are for each query, and how long the last
// reads of these results took.
func (e *Engine) compare(results []polled, counters store.Counters) (reads map[*Query]int, cost time.Duration) {
	e.mu.Lock()
	defer e.mu.Unlock()
	reads = map[*Query]int{}
	for _, p := range results {
		p.result.pollRights(counters)
		switch r := p.result; {
		case r.next != p.next:
		case sumOf(counters, r.counters) != r.sum:
			if r.readBy(r.pauseEnd) {
				reads[r.query]++
				cost += r.took
			}
		case r.lacksTriggers():
			if r.writes != p.writes && r.readBy(r.pauseEnd) {
				cost += r.took
			}
		default:
			r.writes = p.writes
		}
	}
	return reads, cost
}

// retryFailed ends the wait of results whose last read has failed, because the database answers again.
func (e *Engine) retryFailed() {
	e.mu.Lock()
	defer e.mu.Unlock()
	for _, r := range e.results {
		if r.failures > 0 {
			r.failures = 0
			r.readBy(time.Now())
		}
	}
}

func (e *Engine) recommendKeys(reads map[*Query]int) {
	for q, n := range reads {
		if n > manyReads && !q.hasKeyForRows() && !q.keyRecommended.Swap(true) {
			e.cfg.Logger.Warn("one change caused many reads of a live query: if each reads its own rows, declare that with Query.Key", "query", q.Name, "reads", n)
		}
	}
}
