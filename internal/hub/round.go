package hub

import (
	"context"
	"slices"

	"github.com/lockstep-go/lockstep/internal/hub/guard"
	"github.com/lockstep-go/lockstep/internal/hub/preload"
)

// checkRound checks the pages that are due together. It reads for each part of them only when all checks of the part before have begun,
// so that the answers do not age while their pages wait for a slot.
func (h *Hub) checkRound(due []*page) {
	for part := range slices.Chunk(due, preload.MaxKeys) {
		var pages []*page
		var checks []recheck
		var logs []*preload.Log
		for _, p := range part {
			if c, ok := p.beginRecheck(); ok { // before the reads, which must contain the change that has caused it
				pages, checks, logs = append(pages, p), append(checks, c), append(logs, &p.checks.lookups)
			}
		}
		answers := preload.Start(logs, h.startPreload)
		for i, p := range pages {
			checks[i].answers = &answers[i]
			select {
			case h.checks <- struct{}{}:
			case <-p.ctx.Done():
				continue
			}
			if !h.workers.Go(func() { p.recheck(checks[i]) }) {
				<-h.checks
			}
		}
	}
}

// startPreload runs the read of one Lookup for a group of pages, on another goroutine.
func (h *Hub) startPreload(read func(context.Context) error) {
	h.workers.Go(func() {
		if err := guard.Call(h.ctx, callTimeout, read); err != nil && h.ctx.Err() == nil {
			guard.Log(h.cfg.Logger, "a Lookup failed for a group of pages, so each of them reads for itself", err)
		}
	})
}
