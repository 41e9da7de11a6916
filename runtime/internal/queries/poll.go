package queries

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/runtime/store"
)

const (
	pollEvery = 100 * time.Millisecond
	// manyReads is the number of reads of one query after one change beyond which the log recommends a key.
	manyReads = 500
)

// polled is a result whose counters are polled.
type polled struct {
	result *result
	next   *sharedRead // of the result before the poll: if it has another one afterwards, its own sum may be newer than the poll's
}

// poll compares the counters with the results until no page follows a table.
func (e *Engine) poll() {
	tick := time.NewTicker(pollEvery)
	defer tick.Stop()
	for failing := false; ; {
		select {
		case <-tick.C:
		case <-e.ctx.Done():
			return
		}
		results, names := e.beginPoll()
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
			failing = true
			continue
		}
		if failing {
			failing = false
			e.cfg.Logger.Info("could poll for changes of tables again")
			e.retryFailed()
		}
		e.recommendKeys(e.compare(results, counters))
	}
}

// beginPoll returns the results to compare and the names of all followed counters. If there are no names, the polling has ended.
func (e *Engine) beginPoll() (results []polled, names []string) {
	e.mu.Lock()
	defer e.mu.Unlock()
	set := map[string]bool{}
	for _, r := range e.results {
		if len(r.followers) == 0 {
			continue
		}
		for _, name := range r.counters {
			set[name] = true
		}
		if !r.reading && r.failures == 0 {
			results = append(results, polled{r, r.next})
		}
	}
	e.polling = len(set) > 0
	return results, slices.Sorted(maps.Keys(set))
}

// compare plans a read for each result whose counters have changed, and returns how many there are for each query.
func (e *Engine) compare(results []polled, counters store.Counters) map[*Query]int {
	e.mu.Lock()
	defer e.mu.Unlock()
	reads := map[*Query]int{}
	for _, p := range results {
		if r := p.result; r.next == p.next && sumOf(counters, r.counters) != r.sum && r.readBy(r.pauseEnd) {
			reads[r.query]++
		}
	}
	return reads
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
		if n > manyReads && len(q.LiveQuery.Keys) == 0 && !q.keyRecommended.Swap(true) {
			e.cfg.Logger.Warn("one change caused many reads of a live query: if each reads its own rows, declare that with Query.Key", "query", q.Name, "reads", n)
		}
	}
}
