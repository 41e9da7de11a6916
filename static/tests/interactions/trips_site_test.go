package interactions_test

import (
	"context"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

// This file has an application with several records, whose forms combine the small interactions.

type trip struct {
	ID      string     `json:"id"`
	Text    string     `json:"text"`
	Country string     `json:"country"`
	City    string     `json:"city"`
	Tokens  string     `json:"tokens"`
	Buyer   string     `json:"buyer"`
	Stops   []tripStop `json:"stops"`
}

type tripStop struct {
	ID    int    `json:"id"`
	Item  string `json:"item"`
	Buyer string `json:"buyer"`
}

func (t trip) Validate(p *actors.Problems) {
	p.Check("text", !strings.Contains(t.Text, "!"), "loud", "Too loud.")
	p.Check("tokens", t.Country != "fr" || t.Tokens != "100", "few", "Too few for this country.")
}

type starredTrip struct {
	ID   string `json:"id"`
	Text string `json:"text"`
}

type tripPlan struct {
	Trips   []trip   `json:"trips"`
	Commits []string `json:"commits"` // the id and the text of each
	LastID  int      `json:"lastID"`
}

func (p *tripPlan) store(in trip) {
	p.Commits = append(p.Commits, in.ID+"="+in.Text)
	for i := range in.Stops {
		if in.Stops[i].ID == 0 {
			p.LastID++
			in.Stops[i].ID = p.LastID
		}
	}
	if i := slices.IndexFunc(p.Trips, func(t trip) bool { return t.ID == in.ID }); i >= 0 {
		p.Trips[i] = in
	}
}

var (
	tripPlans = actors.Define("trip_plan", func() tripPlan {
		return tripPlan{LastID: 2, Trips: []trip{
			{ID: "a", Text: "A", Country: "de", City: "Bonn", Buyer: "7", Stops: []tripStop{{1, "x", "1"}, {2, "y", "2"}}},
			{ID: "b", Text: "B"}, {ID: "c", Text: "C"}}}
	})
	saveTrip = actors.Command(tripPlans, "save", func(p *tripPlan, _ *actors.Turn[tripPlan], in trip) error {
		p.store(in)
		return nil
	})
	editTrip = actors.Command(tripPlans, "edit", func(p *tripPlan, _ *actors.Turn[tripPlan], edit actors.Edit[trip]) error {
		first := p.Trips[0]
		if err := edit.Apply(&first); err != nil {
			return err
		}
		p.store(first)
		return nil
	})
	replaceTrips = actors.Command(tripPlans, "replace", func(p *tripPlan, _ *actors.Turn[tripPlan], in tripPlan) error {
		*p = in
		return nil
	})
	starTrip  = actors.Command(tripPlans, "star", func(*tripPlan, *actors.Turn[tripPlan], starredTrip) error { return nil })
	wholePlan = actors.Shared(tripPlans, "whole", func(p tripPlan) tripPlan { return p })
	thePlan   = tripPlans.Ref("a")

	tripRenders sync.Map // by the name of the test
	planView    = views.Keyed1("trip_plan", wholePlan, func(test string, p tripPlan) templ.Component {
		render, _ := tripRenders.Load(test)
		return fixture.Parts(`<div><i id="commits">`, len(p.Commits), `</i>`, render.(func(tripPlan) templ.Component)(p), `</div>`)
	})
)

type tripSite struct{ fixture.EditSite }

// openTrips loads a page that shows the plan in a component. Its forms can post to /save, /edit and /star.
func openTrips(t *testing.T, render func(tripPlan) templ.Component) (tripSite, fixture.Window) {
	s := tripSite{fixture.EditSite{Site: &fixture.Site{T: t, Runtime: runtimetest.Open(t, tripPlans).Runtime}}}
	key := fmt.Sprintf("%p", t)
	tripRenders.Store(key, render)
	live, err := web.New(s.Runtime, web.Config{Logger: slog.New(slog.DiscardHandler), Identify: func(*http.Request) web.Identity { return web.Identity{} }})
	if err != nil {
		t.Fatal(err)
	}
	page := func(r *http.Request) (templ.Component, error) {
		body := fixture.Within(views.Object(thePlan), planView.Each(key, key))
		if r.URL.Path == "/other" {
			body = fixture.Parts(`<h1>Other</h1>`)
		}
		return fixture.Parts(`<!doctype html><html lang="en" data-ls-merge="false"><head><title>Trips</title><link rel="icon" href="/lockstep/none">`, views.Script(),
			`</head><body data-ls-visit="/">`, views.Flash(), body, `<a id="away" href="/other">Away</a></body></html>`), nil
	}
	r := chi.NewRouter()
	r.Use(s.Middleware, live.Middleware)
	live.Mount(r)
	r.Get("/live", live.Page(page))
	r.Get("/other", live.Page(page))
	answer := web.Answer{Stay: true, Again: page}
	r.Post("/save", web.Action(live, saveTrip, web.To(thePlan), answer))
	r.Post("/edit", web.Action(live, editTrip, web.To(thePlan), answer))
	r.Post("/star", web.Action(live, starTrip, web.To(thePlan), answer))
	ctx, stop := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { _ = live.Run(ctx) }) // the pages show whether it runs
	srv := httptest.NewServer(r)
	t.Cleanup(func() {
		stop()
		running.Wait()
		srv.CloseClientConnections()
		srv.Close()
	})
	s.URL, s.Live = srv.URL, live
	p := fixture.InChromium(t)
	p.BeforeEveryPage("{" + memoProbes + "}")
	s.Load(p, "/live")
	return s, p
}

func (s tripSite) plan() tripPlan {
	s.T.Helper()
	plan, err := thePlan.Snapshot(s.T.Context(), s.Runtime)
	if err != nil {
		s.T.Fatal(err)
	}
	return plan
}

// change stores what another person has changed, and waits until the page has received it.
func (s tripSite) change(p fixture.Window, change func(*tripPlan)) {
	s.T.Helper()
	plan := s.plan()
	change(&plan)
	plan.Commits = append(plan.Commits, "other")
	if err := replaceTrips.Ask(s.T.Context(), s.Runtime, thePlan, plan); err != nil {
		s.T.Fatal(err)
	}
	p.WaitFor(fmt.Sprint(`commits.textContent >= `, len(plan.Commits)))
}
