package runtime

import (
	"context"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/internal/pagereport"
	"github.com/lockstep-go/lockstep/runtime/internal/reports"
)

// ReportPages adds the pages of a hub to what operators see of this process. The hub calls it when it starts.
func (rt *Runtime) ReportPages(hub pagereport.Hub) {
	rt.self.mu.Lock()
	defer rt.self.mu.Unlock()
	rt.self.hubs = append(rt.self.hubs, hub)
}

// selfReport describes this process. It implements reports.Source.
type selfReport struct {
	rt *Runtime

	mu   sync.Mutex
	hubs []pagereport.Hub
}

func (s *selfReport) Report(ctx context.Context, questions []pagereport.Question) reports.Report {
	s.mu.Lock()
	hubs := s.hubs
	s.mu.Unlock()
	r := reports.Report{Rates: s.rt.emit.Rates.Series(time.Now()), Load: s.load(), Answers: map[string][]pagereport.Answer{}}
	for _, hub := range hubs {
		pages, series := hub.Activity()
		r.Load.Pages += pages
		r.Rates = append(r.Rates, series...)
	}
	for _, q := range questions {
		var answers []pagereport.Answer
		for _, hub := range hubs {
			a := hub.Answer(ctx, q)
			if a.Detail != nil && s.rt.program.Types[a.Detail.Actor.Type] == nil {
				a.Detail.Actor.ID = "" // that of a live query consists of its arguments
			}
			answers = append(answers, a)
		}
		r.Answers[reports.KeyOf(q)] = answers
	}
	return r
}

func (s *selfReport) load() *reports.Load {
	rt := s.rt
	load := &reports.Load{Actors: rt.activations.CountByType(), Queues: map[string]reports.Workers{}}
	if !rt.Ready() {
		return load
	}
	load.Turns = reports.Workers{Busy: rt.claimer.Busy(), Limit: rt.cfg.Workers}
	busy, limits := rt.effects.Busy()
	for queue, limit := range limits {
		load.Queues[queue] = reports.Workers{Busy: min(busy[queue], limit), Limit: limit}
	}
	return load
}
