package queries

import (
	"context"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
)

const (
	pollEvery = 100 * time.Millisecond
	// A poll that follows writes is charged writeCharge for each, or pauseFactor times the duration of the reads that it causes, and at most
	// pollEvery. Polls wait while the charges are more than pollCredit ahead of the clock. So up to 40 writes a second are read at once, and
	// a faster stream, or one with expensive reads, ten times a second.
	writeCharge = 25 * time.Millisecond
	pollCredit  = 250 * time.Millisecond
)

// round is one poll.
type round struct {
	counters  []polledCounter
	visit     map[*result]struct{} // the fresh results at its beginning, and those that its answers concern
	writes    int64                // of the engine before the poll
	newWrites int64                // of those, since the poll before
}

// polledCounter is a counter in one poll.
type polledCounter struct {
	counter   *counter
	needsKeys bool             // a watch has a fingerprint
	answer    store.KeyChanges // of the poll before, until this poll finds a change
}

// Written reports that a process has committed changes to the application's tables. The counters are polled at once, unless writes are too
// frequent, and uncounted results are read. A slow result still pauses between two reads.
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
	if r == nil || r.writes == e.writes {
		return false
	}
	return r.isUncounted() || len(r.watches) > 0 && (e.seenWrites != e.writes || r.isBehind())
}

// startPolling starts the goroutine that polls, unless it runs. e.mu is held.
func (e *Engine) startPolling() {
	if !e.polling {
		e.polling = true
		e.running.Go(e.poll)
	}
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
		p := e.beginPoll()
		if p == nil {
			return
		}
		if err := e.readCounters(p); err != nil {
			e.abandonPoll(p)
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
		found, cost := e.compare(p)
		e.recommendKeys(found)
		if charged.Before(began) {
			charged = began
		}
		charged = charged.Add(min(max(time.Duration(p.newWrites)*writeCharge, pauseFactor*cost), pollEvery))
	}
}

// beginPoll returns the next poll, or nil if the polling has ended.
func (e *Engine) beginPoll() *round {
	e.mu.Lock()
	defer e.mu.Unlock()
	select {
	case <-e.pollNow: // this poll serves it
	default:
	}
	newWrites := e.writes - e.polledWrites
	e.polledWrites = e.writes
	if e.polling = e.watching > 0; !e.polling {
		for _, c := range e.counters { // no poll would notice a restore meanwhile
			c.polled, c.last = false, store.KeyChanges{}
		}
		return nil
	}
	p := &round{counters: make([]polledCounter, 0, len(e.counters)), visit: e.fresh, writes: e.writes, newWrites: newWrites}
	e.fresh = map[*result]struct{}{}
	for _, c := range e.counters {
		p.counters = append(p.counters, polledCounter{c, c.hasFingerprints(), c.last})
	}
	return p
}

// readCounters reads the sums of all counters, and then the keys of those that have changed.
func (e *Engine) readCounters(p *round) error {
	ctx, cancel := context.WithTimeout(e.ctx, readTimeout)
	defer cancel()
	names := make([]string, len(p.counters))
	for i, c := range p.counters {
		names[i] = c.counter.name
	}
	slices.Sort(names)
	counters, err := e.cfg.Store.Counters(ctx, names)
	if err != nil {
		return err
	}
	since := map[string]store.KeyChanges{}
	for i, c := range p.counters {
		switch sum := counters.Sums[c.counter.name]; {
		case c.needsKeys && (sum != c.answer.Sum || c.answer.State == nil): // the first answer is what the next one is compared with
			since[c.counter.name] = c.answer
		case sum != c.answer.Sum:
			p.counters[i].answer = store.KeyChanges{Sum: sum}
		}
	}
	if len(since) == 0 {
		return nil
	}
	changes, err := e.cfg.Store.ChangedKeys(ctx, since)
	for i, c := range p.counters {
		if answer, ok := changes[c.counter.name]; ok {
			p.counters[i].answer = answer
		}
	}
	return err
}

// abandonPoll ends a poll that has failed. The database may be restored or replaced before the next one.
func (e *Engine) abandonPoll(p *round) {
	e.mu.Lock()
	defer e.mu.Unlock()
	for r := range p.visit {
		if len(r.watches) > 0 { // it has not ended
			e.fresh[r] = struct{}{}
		}
	}
	e.distrustReads()
}

// distrustReads repeats the reads that are running or that no poll has checked, because the database may have lost commits that only
// they have seen. e.mu is held.
func (e *Engine) distrustReads() {
	e.setbacks++
	for r := range e.fresh {
		r.forgetSums()
	}
}

// compare plans a read for each result that may lack a change. It returns the reads that tables without a key have caused, and how long
// the last reads of all these results took.
func (e *Engine) compare(p *round) (found causes, cost time.Duration) {
	e.mu.Lock()
	defer e.mu.Unlock()
	if slices.ContainsFunc(p.counters, func(c polledCounter) bool { return c.answer.Sum < c.counter.last.Sum }) {
		e.distrustReads()
	}
	for _, c := range p.counters {
		c.counter.advance(c.answer, func(w *watch) {
			if w.result == nil {
				w.changed()
			} else {
				p.visit[w.result] = struct{}{}
			}
		})
	}
	if e.seenWrites != p.writes {
		e.seenWrites = p.writes
		for r := range e.uncounted { // any write may have changed them
			p.visit[r] = struct{}{}
		}
	}
	found = causes{}
	for r := range p.visit {
		if _, readMeanwhile := e.fresh[r]; !readMeanwhile && r.isAhead() { // the database was set back
			r.forgetSums()
		}
		r.pollRights()
		mayLackChange := r.isBehind() || r.isUncounted() && r.writes < p.writes
		if mayLackChange && !r.reading && r.failures == 0 && r.readBy(r.pauseEnd) && len(r.followers) > 0 {
			found.add(r)
			cost += r.took
		}
	}
	return found, cost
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
