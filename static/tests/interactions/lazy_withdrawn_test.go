package interactions_test

import (
	"context"
	"database/sql"
	"net/http"
	"sync/atomic"
	"testing"
	"time"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

func TestN6_EntriesSurviveAParentWhileTheRowIsMissing(t *testing.T) {
	for name, object := range map[string]func(actors.Ref[int]) templ.Component{
		"Object": views.Object[int], "LazyObject": func(ref actors.Ref[int]) templ.Component { return views.LazyObject(ref) },
	} {
		t.Run(name, func(t *testing.T) {
			var isMissing atomic.Bool
			query := livequery.New("open_order", func(_ context.Context, isMissing *atomic.Bool, _ int) (int, error) {
				if isMissing.Load() {
					return 0, sql.ErrNoRows
				}
				return 1, nil
			}).Every(time.Second)
			field := views.Component1("field", query, func(int) templ.Component { return fixture.Parts(`<p><input id="note" aria-label="Note"></p>`) })
			parent := views.Component1("around_order_"+name, shelved, func(n int) templ.Component {
				return fixture.Parts(`<div><b>`, n, `</b>`, fixture.Within(object(query.With(1)), field), `</div>`)
			}).PerViewer()
			p, rt := fixture.InChromium(t), runtimetest.Open(t, lazyShelves).Runtime
			if err := rt.AddQueries(runtime.QueryGroup{Queries: []actors.AnyType{query}, Source: &isMissing}); err != nil {
				t.Fatal(err)
			}
			p.Goto(guestSite(t, rt, fixture.Within(views.Object(lazyShelves.Ref("a")), parent)))
			p.WaitFor(fixture.ScopeStatuses + ` === "connected,connected"`)
			p.Type("#note", "tea")
			isMissing.Store(true)
			p.WaitFor(fixture.ScopeStatuses + ` === "connected,gone"`)
			if _, err := shelve.Ask(t.Context(), rt, lazyShelves.Ref("a"), lazyNote{"x"}); err != nil {
				t.Fatal(err)
			}
			p.WaitFor(`document.querySelector("b").textContent === "1" || ` + fixture.ScopeStatuses + `.startsWith("behind")`)
			isMissing.Store(false)
			p.WaitFor(fixture.ScopeStatuses + ` === "connected,connected"`)
			fixture.WantJS(t, p, `document.querySelector("#note").value`, "tea")
		})
	}
}

// The user signs in again in another tab, and the page is not found for a moment.
func TestN6_EntriesSurviveAVisitAfterSigningInAgain(t *testing.T) {
	for path, field := range map[string]string{"/static": "outside of a component", "/form": "in a component"} {
		t.Run(field, func(t *testing.T) {
			s, p := newLazySite(t), fixture.InChromium(t)
			s.load(p, path)
			p.WaitText("#inner-count", "0")
			p.Type("#inner [name=text]", "tea")
			s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
				if r.URL.Path == path {
					w.WriteHeader(http.StatusNotFound)
				} else {
					next.ServeHTTP(w, r)
				}
			})
			s.session.Add(1)
			if err := s.Live.Revoke(t.Context(), actors.Revocation{Principal: "ada"}); err != nil {
				t.Fatal(err)
			}
			p.WaitFor(fixture.ScopeStatuses + ` === "gone"`)
			s.InterceptWith(nil)
			p.Click("#filter")
			p.WaitFor(`location.search.includes("filter") && ` + fixture.ScopeStatuses + ` === "connected"`)
			fixture.WantJS(t, p, `document.querySelector("#inner [name=text]").value`, "tea")
		})
	}
}

func TestN6_OfferToSendAgainSurvivesAVisit(t *testing.T) {
	for path, form := range map[string]string{"/static": "outside of a component", "/form": "in a component"} {
		t.Run(form, func(t *testing.T) {
			s, p := newLazySite(t), fixture.InChromium(t)
			s.load(p, path)
			p.WaitText("#inner-count", "0")
			p.Eval(fixture.Impatient+`; 0`, nil)
			s.LoseAnswers(false)
			p.Click("#inner button") // without entries, as a form that has only a button
			p.WaitFor(`document.querySelector("[data-ls-resend]")`)
			s.InterceptWith(nil)
			p.Click("#filter")
			p.WaitFor(`location.search.includes("filter") && ` + fixture.ScopeStatuses + ` === "connected"`)
			fixture.WantJS(t, p, `"" + document.querySelectorAll("[data-ls-resend]").length`, "1")
		})
	}
}
