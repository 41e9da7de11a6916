package runtime

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/form/formreport"
	"github.com/lockstep-go/lockstep/internal/pagereport"
	"github.com/lockstep-go/lockstep/internal/rates"
	"github.com/lockstep-go/lockstep/runtime/internal/outbox"
	"github.com/lockstep-go/lockstep/runtime/internal/reports"
	"github.com/lockstep-go/lockstep/runtime/internal/telemetry"
)

// ReportPages adds the pages of a hub to what operators see of this process. The hub calls it when it starts.
func (rt engine) ReportPages(hub pagereport.Hub) {
	rt.self.mu.Lock()
	defer rt.self.mu.Unlock()
	rt.self.hubs = append(rt.self.hubs, hub)
}

// ReportForms returns where package web records what operators see of the forms of this process.
func (rt engine) ReportForms() *formreport.Registry { return &rt.self.forms }

// QueryFinding implements hub.Source.
func (rt engine) QueryFinding(a actors.Address) pagereport.Finding { return rt.queries.Finding(a) }

// selfReport describes this process. It implements reports.Source.
type selfReport struct {
	rt    *Runtime
	forms formreport.Registry

	mu   sync.Mutex
	hubs []pagereport.Hub
}

// A report has a check of the triggers that is at most this old. One that answers questions about pages needs a newer one, because it says
// whether they are current.
const (
	triggersAge         = 10 * time.Second
	triggersAgeForPages = time.Second
)

func (s *selfReport) Report(ctx context.Context, questions []pagereport.Question) reports.Report {
	if len(questions) > 0 {
		s.rt.queries.RefreshTriggers(ctx, triggersAgeForPages)
	} else {
		s.rt.queries.RefreshTriggers(ctx, triggersAge)
	}
	files := s.forms.Files.Status(ctx) // first, because a store that works again ends failures of forms
	r := reports.Report{
		Queries: s.queries(), Failing: s.failing(), Forms: s.forms.Statuses(), Files: files, Load: s.load(), Answers: map[string][]pagereport.Answer{},
	}
	s.addAttempts(&r)
	r.Load.Pages, r.Rates = s.activity()
	r.Tallies = s.rt.emit.Tallies()
	for _, q := range questions {
		var answers []pagereport.Answer
		for _, hub := range s.allHubs() {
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

func (s *selfReport) Counts() reports.Report {
	_, series := s.activity()
	return reports.Report{Rates: series, Tallies: s.rt.emit.Tallies()}
}

// activity returns the number of open pages, and all rates.
func (s *selfReport) activity() (pages int, series []rates.Series) {
	now := time.Now()
	series = slices.Concat(s.rt.emit.Rates.Series(now), s.rt.queries.Rates.Series(now), s.forms.Rates.Series(now))
	for _, hub := range s.allHubs() {
		open, more := hub.Activity()
		pages += open
		series = append(series, more...)
	}
	return pages, series
}

func (s *selfReport) allHubs() []pagereport.Hub {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.hubs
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

// failing returns what has been failing for longer than failingBound.
func (s *selfReport) failing() (list []reports.Failing) {
	add := func(f reports.Failing, since time.Time, why telemetry.Failure) {
		f.For, f.ErrorKind, f.ErrorText = time.Since(since), why.Kind, problemError(why.Text)
		list = append(list, f)
	}
	for _, f := range s.rt.claimer.Runner.FailedSetups(failingBound) {
		kind := reports.FailingSetup
		if f.Incompatible {
			kind = reports.StoppedRun
		}
		add(reports.Failing{Kind: kind, Type: f.Actor.Type, Count: f.Count, ActorID: f.Actor.ID, Message: f.Message}, f.Since, f.Failure)
	}
	for name, f := range s.rt.queries.Failing(failingBound) {
		add(reports.Failing{Kind: reports.FailingQuery, Name: name}, f.Since, telemetry.FailureOf(f.Err))
	}
	for _, streak := range s.rt.emit.Streaks() {
		if !isWrite(streak) && streak.Count > 2 && streak.Last.Sub(streak.First) > failingBound {
			add(reports.Failing{Kind: reports.FailingPart, Name: streak.Part}, streak.First, streak.Failure)
		}
	}
	return list
}

// addAttempts adds the attempts that are running, and the oldest one of each name that hangs.
func (s *selfReport) addAttempts(r *reports.Report) {
	attempts, now, hung := s.rt.effects.Attempts(), time.Now(), map[string]bool{}
	slices.SortFunc(attempts, func(a, b outbox.Attempt) int { return a.Began.Compare(b.Began) })
	for _, a := range attempts {
		e, ran := a.Effect, now.Sub(a.Began)
		r.Running = append(r.Running, reports.Attempt{Effect: e.ID, Name: e.Name, Queue: e.Queue, For: ran.Truncate(time.Millisecond)})
		if a.Hung(now) && !hung[e.Name] {
			hung[e.Name] = true
			r.Failing = append(r.Failing, reports.Failing{
				Kind: reports.HungAttempt, Name: e.Name, Type: e.Type, ActorID: e.ActorID, For: ran, Timeout: a.Limit,
			})
		}
	}
}

func (s *selfReport) queries() (list []reports.Query) {
	for _, q := range s.rt.LiveQueries() {
		last := telemetry.FailureOf(q.LastError)
		list = append(list, reports.Query{
			Name: q.Name, Tables: q.Tables, WithoutTriggers: q.WithoutTriggers, Unlisted: q.Unlisted, Open: q.Open,
			ErrorKind: last.Kind, ErrorText: problemError(last.Text), ErrorAt: q.LastErrorAt,
		})
	}
	return list
}
