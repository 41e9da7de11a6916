package interactions_test

import (
	"context"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"sync"
	"testing"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

// openTripPages is openTrips for the user ann, with a page that has no component.
func openTripPages(t *testing.T, render func(*http.Request, tripPlan) templ.Component) (tripSite, fixture.Window) {
	s := tripSite{fixture.EditSite{Site: &fixture.Site{T: t, Runtime: runtimetest.Open(t, tripPlans).Runtime}}}
	live, err := web.New(s.Runtime, web.Config{Logger: slog.New(slog.DiscardHandler), Identify: func(*http.Request) (who web.Identity) {
		s.Set(func() { who.Principal = s.User })
		return who
	}})
	if err != nil {
		t.Fatal(err)
	}
	page := func(r *http.Request) (templ.Component, error) {
		plan, err := thePlan.Snapshot(r.Context(), s.Runtime)
		body := fixture.Within(views.Object(thePlan), render(r, plan))
		if r.URL.Path == "/other" {
			body = fixture.Parts(`<h1>Other</h1>`)
		}
		return fixture.Parts(`<!doctype html><html lang="en" data-ls-merge="false"><head><title>Trips</title><link rel="icon" href="/lockstep/none">`, views.Script(),
			`</head><body data-ls-visit="/">`, views.Flash(), body, `<a id="away" href="/other">Away</a></body></html>`), err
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
	s.Set(func() { s.User = "ann" })
	p := fixture.InChromium(t)
	p.BeforeEveryPage("{" + memoProbes + "}")
	s.Load(p, "/live")
	return s, p
}

func onlyText(context.Context, trip) []any { return nil }

// tripByQuery shows the first trip, or with ?page=2 the second.
func tripByQuery(fields func(context.Context, trip) []any, options ...views.FormOption) func(*http.Request, tripPlan) templ.Component {
	return func(r *http.Request, plan tripPlan) templ.Component {
		if r.URL.Query().Has("page") {
			plan.Trips = plan.Trips[1:]
		}
		return fixture.Parts(firstTrip("/save", fields, options...)(plan), `<a id="second" href="?page=2">Second</a>`)
	}
}

func TestRenderingWhileTypingDoesNotLetAnAutosavePassToAnotherUser(t *testing.T) {
	s, p := openTripPages(t, tripByQuery(onlyText, views.FormAutosaves(), views.FormRendersWhileTyping()))
	s.Set(func() { s.User = "bob" })
	p.Eval(`holdTimers()`, nil)
	insert(p, "#text", " by ann")
	p.WaitFor(`document.querySelector("[data-ls-outcome]")`)
	p.Eval(`text.blur()`, nil)
	p.WaitFor(`outcomes.length`)
	if got := s.plan().Commits; len(got) > 0 {
		t.Errorf("%q was saved as bob without a click, and the form says %q", got, p.String(`text.form.innerText`))
	}
}

func TestTypingOnKeepsTheAlertAboutAnotherUser(t *testing.T) {
	s, p := openTripPages(t, tripByQuery(func(context.Context, trip) []any { return []any{`<button id="save">Save</button>`} }, views.FormRendersWhileTyping()))
	s.Set(func() { s.User = "bob" })
	insert(p, "#text", " by")
	p.WaitFor(`document.querySelector("[data-ls-outcome]")`)
	p.Eval(`{ const json = Response.prototype.json; Response.prototype.json = function () { return json.call(this).finally(() => setTimeout(() => window.isRendered = true, 100)) } }`, nil)
	insert(p, "#text", " ann")
	p.WaitFor(`window.isRendered`)
	isTold := p.Bool(`document.querySelector("[data-ls-outcome]")`)
	p.Click("#save")
	p.WaitFor(`outcomes.length`)
	if got := s.plan().Commits; len(got) > 0 && !isTold {
		t.Errorf("%q was saved as bob, although the next key had removed the alert", got)
	}
}

func TestEntryDoesNotPassToAnotherRecordDuringASave(t *testing.T) {
	s, p := openTrips(t, func(plan tripPlan) templ.Component {
		return fixture.Within(views.Form(saveTrip, "/save", views.FormAutosaves()), func(ctx context.Context) templ.Component {
			// The hidden input names the record, as a slug, a uuid or a number would.
			return fixture.Parts(`<input type="hidden" name="city" value="`+plan.Trips[0].ID+`"><input id="text"`, views.Field(ctx, "text", plan.Trips[0].Text), `>`)
		})
	})
	arrived, release := s.HoldFirst(fixture.IsSubmit)
	insert(p, "#text", "1")
	arrived()
	s.change(p, insertTrip)
	release()
	p.WaitFor(`outcomes.length`)
	fixture.WantJS(t, p, `[text.form.elements.city.value, text.value]`, "n,N")
}

func TestSaveThatChangesAHiddenVersionKeepsLaterEntries(t *testing.T) {
	s, p := openTrips(t, func(plan tripPlan) templ.Component {
		return firstTrip("/save", func(context.Context, trip) []any {
			return []any{`<input type="hidden" name="city" value="`, len(plan.Commits), `">`}
		}, views.FormAutosaves())(plan)
	})
	arrived, release := s.HoldFirst(fixture.IsSubmit)
	insert(p, "#text", "1")
	arrived()
	insert(p, "#text", "2")
	release()
	p.WaitFor(`outcomes.length === 2 || document.body.innerText.includes("another record")`)
	if got := s.plan().Trips[0].Text; got != "A12" {
		t.Errorf("the commits are %q, want A12 in a", s.plan().Commits)
	}
}

func TestRefusedEntryIsQuotedIfAnUpdateRemovesItsForm(t *testing.T) {
	s, p := openTrips(t, tripRows)
	insert(p, "#row-a [type=text]", "!")
	fixture.WantOutcomes(t, p, "refused")
	s.change(p, func(plan *tripPlan) { plan.Trips = plan.Trips[1:] })
	p.WaitText("[data-ls-flash] > :last-child", "You had entered: A!")
}

func TestSearchOfAComboboxDoesNotLetAnAutosavePassToAnotherUser(t *testing.T) {
	s, p := openTripPages(t, tripByQuery(func(_ context.Context, trip trip) []any {
		return []any{views.Combobox("buyer", "Buyer", trip.Buyer, buyers{})}
	}, views.FormAutosaves()))
	s.Set(func() { s.User = "bob" })
	pasteOver(p, buyerField, "4711")
	p.WaitFor(`document.querySelector("[data-ls-outcome]")`)
	p.Keys("\x1b")
	p.WaitFor(`outcomes.length`)
	if got := s.plan().Commits; len(got) > 0 {
		t.Errorf("%q was saved as bob without a click", got)
	}
}

func TestEntryDoesNotPassToAFormWithAnotherKey(t *testing.T) {
	for name, entry := range map[string]string{"refused": "!", "waiting": "1", "saved": "1"} {
		t.Run(name, func(t *testing.T) {
			s, p := openTrips(t, func(plan tripPlan) templ.Component {
				return firstTrip("/save", onlyText, views.FormAutosaves(), views.FormKey(plan.Trips[0].ID))(plan)
			})
			if name == "waiting" {
				p.Eval(`holdTimers()`, nil)
			}
			insert(p, "#text", entry)
			if name != "waiting" {
				p.WaitFor(`outcomes.splice(0).length`)
			}
			s.change(p, insertTrip)
			fixture.WantJS(t, p, `[text.form.elements.id.value, text.value]`, "n,N")
			if name == "refused" {
				fixture.WantJS(t, p, `document.body.innerText.includes("A!")`, "true")
				return
			}
			if name == "waiting" {
				fixture.WantOutcomes(t, p, "accepted")
			}
			if got := s.plan().Trips[1].Text; got != "A1" {
				t.Errorf("the commits are %q, want A1 in a", s.plan().Commits)
			}
			insert(p, "#text", "2")
			p.Eval(`text.blur()`, nil)
			fixture.WantOutcomes(t, p, "accepted")
			if got := s.plan().Trips[0].Text; got != "N2" && got != "2N" {
				t.Errorf("the commits are %q, want N and 2 in n", s.plan().Commits)
			}
		})
	}
}
