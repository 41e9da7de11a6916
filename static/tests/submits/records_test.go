package submits_test

import (
	"context"
	"fmt"
	"net/http"
	"sync/atomic"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

// This file tests forms whose values or record change between two clicks.

func TestS9_QuickClickWithAnotherValueIsSent(t *testing.T) {
	s, p := fixture.NewSite(t, fixture.Within(views.Object(fixture.Desks.Ref("a")), fixture.Within(views.Form(fixture.AddNote, "/note/a"),
		`<input id="amount" type="number" name="text" value="1"><button id="more">+</button>`))), fixture.InChromium(t)
	s.Tick("a")
	s.Open(p)
	p.Eval(`more.addEventListener("click", () => amount.stepUp())`, nil)
	arrived, release := s.HoldFirst(fixture.IsSubmit)
	p.Click("#more")
	arrived()
	p.Click("#more")
	release()
	p.WaitFor(`outcomes.length && ` + noFormIsBusy)
	s.WantNotes("a", "2", "3")
}

func TestS8_WarningStaysIfASubmitForAnotherRecordTakesItsKey(t *testing.T) {
	s, p := fixture.NewSite(t, fixture.Within(views.Object(fixture.Desks.Ref("a")), `<dialog id="box">`, fixture.Within(views.Form(fixture.AddNote, "/note/a"),
		`<input id="picked" type="hidden" name="text"><button id="go">Go</button>`), `</dialog>`)), fixture.InChromium(t)
	s.Tick("a")
	s.Open(p)
	s.LoseAnswers(false)
	p.Eval(`picked.value = "item 1"; box.show(); go.click(); box.close()`, nil)
	fixture.WantOutcomes(t, p, "unknown")
	s.InterceptWith(nil)
	p.Eval(`picked.value = "item 2"; box.show(); go.click()`, nil)
	p.WaitFor(`outcomes.length && ` + noFormIsBusy)
	fixture.WantJS(t, p, `[/may not have been saved/.test(document.querySelector("[data-ls-flash]").textContent), !!document.querySelector("[data-ls-resend]")]`, "true,false")
}

func TestS44_KeyOutlastsAnotherQueryAndTheOwnCommit(t *testing.T) {
	for _, address := range []string{"/", "/?tab=2"} {
		t.Run(address, func(t *testing.T) {
			s, p := fixture.NewSite(t, fixture.Within(views.Object(fixture.Desks.Ref("a")), revisionStayView)), fixture.InChromium(t)
			s.Tick("a")
			s.Open(p)
			s.LoseAnswers(true)
			p.Click("#buy")
			fixture.WantOutcomes(t, p, "unknown")
			p.WaitText("#count", "1")
			s.InterceptWith(nil)
			p.Eval(`history.replaceState(history.state, "", "`+address+`")`, nil)
			p.Click("#buy")
			p.WaitFor(`outcomes.length && ` + noFormIsBusy)
			s.WantNotes("a", "after 0")
		})
	}
}

func TestS10_DraftOutlastsASubmitForAnotherRecord(t *testing.T) {
	for _, hasSubmit := range []bool{false, true} {
		t.Run(fmt.Sprint("submit ", hasSubmit), func(t *testing.T) {
			var item atomic.Value
			item.Store("1")
			s, p := fixture.NewSite(t, fixture.Within(views.Object(fixture.Desks.Ref("a")), fixture.Within(views.Form(fixture.AddNote, "/note/a"), fixture.NoteFields("x"),
				func(context.Context) templ.Component {
					return fixture.Parts(`<input id="item" type="hidden" name="id" value="`, item.Load(), `">`)
				}))), fixture.InChromium(t)
			s.Tick("a")
			s.Open(p)
			s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
				if fixture.IsSubmit(r) {
					http.Redirect(w, r, "/plain", http.StatusSeeOther)
				} else {
					next.ServeHTTP(w, r)
				}
			})
			sendNote(p, "x", "long text")
			p.WaitFor(`location.pathname === "/plain"`)
			s.InterceptWith(nil)
			item.Store("2")
			p.Eval(`void setTimeout(() => location.assign("/?item=2"))`, nil)
			p.WaitFor(`window.item?.value === "2" && window.Lockstep && document.readyState === "complete"`)
			if hasSubmit {
				// The test's message has no field id.
				p.Eval(`void Lockstep.submit(x.form, {values: {text: "other", id: []}}).then(({status}) => window.ended = status)`, nil)
				p.WaitFor(`window.ended === "accepted"`)
			}
			item.Store("1")
			s.Open(p)
			fixture.WantJS(t, p, `x.value`, "long text")
		})
	}
}
