package realtime

import (
	"context"
	"slices"
	"sync/atomic"
	"time"

	"github.com/lockstep-go/lockstep/realtime/internal/guard"
	"github.com/lockstep-go/lockstep/realtime/internal/preload"
)

const (
	// partsAtOnce is the number of parts of a round for which the hub reads at the same time.
	partsAtOnce = 4
	// preloadAge limits the time between the end of such a read and a check that uses it.
	preloadAge = time.Second
)

// round is the pages whose checks are due together.
type round struct {
	hub           *Hub
	parts         chan []*page
	preloadFailed atomic.Bool // so the remaining checks read for themselves
}

// startRound checks pages on other goroutines.
func (h *Hub) startRound(pages []*page) {
	r := &round{hub: h, parts: make(chan []*page, len(pages)/preload.MaxKeys+1)}
	for part := range slices.Chunk(pages, preload.MaxKeys) {
		r.parts <- part
	}
	close(r.parts)
	for range min(len(r.parts), partsAtOnce) {
		h.workers.Go(func() {
			for part := range r.parts {
				r.check(part)
			}
		})
	}
}

// check reads for some pages, and returns when all their checks have begun. So the answers for the next part do not age meanwhile.
func (r *round) check(part []*page) {
	var pages []*page
	var checks []recheck
	var logs []*preload.Log
	for _, p := range part {
		if c, ok := p.beginRecheck(); ok { // before the reads, which must contain the change that has caused it
			pages, checks, logs = append(pages, p), append(checks, c), append(logs, &p.checks.lookups)
		}
	}
	answers := r.preload(logs)
	end := time.Now().Add(preloadAge)
	for i, p := range pages {
		if answers != nil {
			checks[i].answers, checks[i].answersEnd = &answers[i], end
		}
		select {
		case r.hub.checks <- struct{}{}:
		case <-p.ctx.Done():
			continue
		}
		if !r.hub.workers.Go(func() { p.recheck(checks[i]) }) {
			<-r.hub.checks
		}
	}
}

// preload reads what pages are going to look up. After a failure, it returns nil.
func (r *round) preload(logs []*preload.Log) (answers []preload.Answers) {
	if r.preloadFailed.Load() {
		return nil
	}
	h := r.hub
	err := guard.Call(h.ctx, callTimeout, func(ctx context.Context) (err error) {
		answers, err = preload.Read(ctx, logs)
		return err
	})
	if err != nil && !r.preloadFailed.Swap(true) && h.ctx.Err() == nil {
		guard.Log(h.cfg.Logger, "a Lookup failed for a group of pages, so each of them reads for itself", err)
	}
	return answers
}
