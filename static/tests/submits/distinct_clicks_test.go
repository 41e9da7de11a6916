package submits_test

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

var (
	// pickerView has a form whose value a script sets.
	pickerView = views.Component1("distinct_picker", fixture.WholeDesk, func(d fixture.Desk) templ.Component {
		return fixture.Parts(`<div><i id="ticks">`, d.Ticks, `</i>`, fixture.Within(views.Form(fixture.AddNote, "/note/a"),
			`<input id="picked" type="hidden" name="text" value="none"><button id="go">Go</button>`), `</div>`)
	})
	// datePickerView has a visible field whose value a script sets.
	datePickerView = views.Component1("distinct_date", fixture.WholeDesk, func(d fixture.Desk) templ.Component {
		return fixture.Parts(`<div><i id="ticks">`, d.Ticks, `</i>`, fixture.Within(views.Form(fixture.AddNote, "/note/a"), fixture.NoteFields("x")), `</div>`)
	})
	// inboxView has one row, which each tick replaces by that of another item.
	inboxView = views.Component1("distinct_inbox", fixture.WholeDesk, func(d fixture.Desk) templ.Component {
		return fixture.Parts(`<div><i id="ticks">`, d.Ticks, `</i><ul><li id="item`, d.Ticks, `">`,
			fixture.Within(views.Form(fixture.AddNote, "/note/a", views.FormAttrs(templ.Attributes{"id": fmt.Sprint("form", d.Ticks)})),
				`<input type="hidden" name="text" value="item `, d.Ticks, `"><button id="approve`, d.Ticks, `">Approve</button>`), `</li></ul></div>`)
	})
	ticksView = views.Component1("distinct_ticks", fixture.WholeDesk, func(d fixture.Desk) templ.Component { return fixture.Parts(`<i id="ticks">`, d.Ticks, `</i>`) })
)

func TestS9_ValueThatAScriptSetsIsNoDoubleClick(t *testing.T) {
	t.Run("hidden value", func(t *testing.T) {
		s, p := fixture.NewSite(t, fixture.Within(views.Object(fixture.Desks.Ref("a")), pickerView)), fixture.InChromium(t)
		s.Tick("a")
		s.Open(p)
		arrived, release := s.HoldFirst(fixture.IsSubmit)
		p.Eval(`picked.value = "red"; go.click()`, nil)
		arrived()
		s.Push(p)
		p.Eval(`picked.value = "none"; go.click()`, nil)
		release()
		p.WaitFor(noFormIsBusy)
		s.WantNotes("a", "red", "none")
	})
	t.Run("hidden value beside a component", func(t *testing.T) {
		s, p := fixture.NewSite(t, fixture.Within(views.Object(fixture.Desks.Ref("a")), fixture.Within(views.Form(fixture.AddNote, "/note/a"), ticksView,
			`<input id="picked" type="hidden" name="text"><button id="go">Go</button>`))), fixture.InChromium(t)
		s.Tick("a")
		s.Open(p)
		arrived, release := s.HoldFirst(fixture.IsSubmit)
		p.Eval(`picked.value = "red"; go.click(); picked.value = "blue"`, nil)
		arrived()
		s.Push(p)
		p.Eval(`void Lockstep.submit(go.form)`, nil)
		release()
		p.WaitFor(noFormIsBusy)
		s.WantNotes("a", "red", "blue")
	})
	t.Run("visible field", func(t *testing.T) {
		s, p := fixture.NewSite(t, fixture.Within(views.Object(fixture.Desks.Ref("a")), datePickerView)), fixture.InChromium(t)
		s.Tick("a")
		s.Open(p)
		arrived, release := s.HoldFirst(fixture.IsSubmit)
		sendNote(p, "x", "May 1")
		arrived()
		p.Eval(`x.value = "May 2"; x.dispatchEvent(new Event("change", {bubbles: true}))`, nil)
		s.Push(p)
		fixture.WantJS(t, p, `x.value`, "May 2")
		p.Click("#x-go")
		release()
		p.WaitFor(noFormIsBusy)
		s.WantNotes("a", "May 1", "May 2")
	})
}

func TestS9_ClickOnTheItemOfAnotherUsersUpdateIsNoDoubleClick(t *testing.T) {
	s, p := fixture.NewSite(t, fixture.Within(views.Object(fixture.Desks.Ref("a")), inboxView)), fixture.InChromium(t)
	s.Tick("a")
	s.Open(p)
	arrived, release := s.HoldFirst(fixture.IsSubmit)
	p.Click("#approve1")
	arrived()
	s.Push(p)
	p.Click("#approve2")
	release()
	p.WaitFor(noFormIsBusy)
	s.WantNotes("a", "item 1", "item 2")
}

// itemSite shows the item of ?item=, at first 1, in a form with a hidden value. The link #two visits item 2.
func itemSite(t *testing.T) (*fixture.Site, fixture.Window) {
	var item atomic.Value
	item.Store("1")
	s := fixture.NewSite(t, `<div data-ls-visit="/"><a id="two" href="/?item=2">Two</a>`, fixture.Within(views.Object(fixture.Desks.Ref("a")),
		fixture.Within(views.Form(fixture.AddNote, "/note/a"), ticksView, func(context.Context) templ.Component {
			return fixture.Parts(`<input id="item" type="hidden" name="text" value="item `, item.Load(), `"><button id="buy">Buy</button>`)
		})), `</div>`)
	s.Tick("a")
	p := fixture.InChromium(t)
	s.Open(p)
	s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		if id := r.URL.Query().Get("item"); id != "" {
			item.Store(id)
		}
		next.ServeHTTP(w, r)
	})
	return s, p
}

func TestS9_ClickOnTheItemOfAVisitedPageIsNoDoubleClick(t *testing.T) {
	for _, hasUpdate := range []bool{false, true} {
		t.Run(fmt.Sprint("update ", hasUpdate), func(t *testing.T) {
			s, p := itemSite(t)
			holdFirstAnswer(s)
			p.Click("#buy")
			p.Click("#two")
			p.WaitFor(`item.value === "item 2"`)
			if hasUpdate {
				s.Push(p)
			}
			p.Click("#buy")
			p.Eval(`void fetch("/answer")`, nil)
			p.WaitFor(`outcomes.length && ` + noFormIsBusy)
			s.WantNotes("a", "item 1", "item 2")
		})
	}
}

func TestS43_JoinAfterSendAgainOfJoinAndLeaveIsAThirdSubmit(t *testing.T) {
	for name, forms := range membershipForms() {
		t.Run(name, func(t *testing.T) {
			s, p := fixture.NewSite(t, forms), fixture.InChromium(t)
			s.Tick("a")
			s.Open(p)
			s.LoseAnswers(false)
			p.Eval(`join.click(); leave.click()`, nil)
			fixture.WantOutcomes(t, p, "unknown", "unknown")
			arrived, release := s.HoldFirst(fixture.IsSubmit)
			p.Eval(`join.form.querySelector("[data-ls-resend]").click()`, nil)
			arrived()
			p.Click("#join")
			release()
			p.WaitFor(noFormIsBusy)
			s.WantNotes("a", "join", "leave", "join")
		})
	}
}

func TestS8_EarlierSubmitOfAFormIsSentOrStillOffered(t *testing.T) {
	s, p := notesSite(t), fixture.InChromium(t)
	s.Open(p)
	s.LoseAnswers(false)
	p.Eval(`for (const text of "AB") { x.value = text; x.dispatchEvent(new Event("input", {bubbles: true})); x.form.requestSubmit(window["x-go"]) }`, nil)
	fixture.WantOutcomes(t, p, "unknown", "unknown")
	s.InterceptWith(nil)
	sendNote(p, "y", "other")
	fixture.WantOutcomes(t, p, "accepted")
	p.Click("#x-go")
	p.WaitFor(`outcomes.length && ` + noFormIsBusy)
	if notes := s.Desk("a").Notes; !slices.Contains(notes, "A") && !p.Bool(`!!document.querySelector("[data-ls-outcome]")`) {
		t.Errorf("the notes are %q, and the page says nothing about A", notes)
	}
}

func TestS45_ClickThatIsNotKnownIsSentOrStillOffered(t *testing.T) {
	s, p := fixture.NewSite(t, fixture.Within(views.Object(fixture.Desks.Ref("a")), buttonForm("plus", "/note/a", views.FormCountsEachClick()), buttonForm("other", "/note/a"))), fixture.InChromium(t)
	s.Tick("a")
	s.Open(p)
	s.LoseAnswers(false)
	p.Click("#plus")
	fixture.WantOutcomes(t, p, "unknown")
	s.InterceptWith(nil)
	p.Click("#other")
	fixture.WantOutcomes(t, p, "accepted")
	p.Click("#plus")
	p.WaitFor(`outcomes.length && ` + noFormIsBusy)
	if !p.Bool(`!!document.querySelector("[data-ls-resend]")`) {
		s.WantNotes("a", "other", "plus", "plus")
	}
}

func TestS8_NextPageThatComesLateEndsNoSubmit(t *testing.T) {
	s, p := notesSite(t), fixture.InChromium(t)
	s.Open(p)
	p.Eval(`{ const real = setTimeout; window.setTimeout = (f, ms) => { if (ms === 10000) (window.limits ??= []).push(f); else if (ms !== 50000) return real(f, ms) } }; 0`, nil)
	holdNextPage(s)
	var inner fixture.Interceptor
	s.Set(func() { inner = s.Intercept })
	gate := make(chan struct{})
	open := sync.OnceFunc(func() { close(gate) })
	defer open()
	s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		if r.URL.Path == "/note/a" {
			_ = r.ParseForm()
			select {
			case <-gate:
			case <-r.Context().Done():
				return
			}
		}
		if r.URL.Path == "/stopped" {
			open()
		}
		inner(w, r, next)
	})
	// A client that stops the load lets the submits go on.
	p.Eval(`{ const real = stop; window.stop = () => { real(); fetch("/stopped") } }; 0`, nil)
	fixture.Enter(p, "#w", "last")
	clickAndWhileLoading(p, `window["w-go"]`, `
		while (w.form.ariaBusy) { for (const end of limits.splice(0)) end(); await sleep(20) }
		for (const text of "AB") { x.value = text; x.form.requestSubmit() }`)
	p.WaitFor(`location.pathname === "/thanks" && document.readyState === "complete" || x.value === "" && outcomes.length >= 3`)
	s.WantNotes("a", "A", "B")
}

func TestS44_KeyFromBeforeASignInOutlastsADownload(t *testing.T) {
	for _, hasDownload := range []bool{false, true} {
		t.Run(fmt.Sprint("download ", hasDownload), func(t *testing.T) {
			s, p := exportSite(t), fixture.InChromium(t)
			saveDownloads(t, p)
			s.Open(p)
			var posts atomic.Int32
			s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
				if !fixture.IsSubmit(r) {
					next.ServeHTTP(w, r)
				} else if posts.Add(1) == 1 {
					next.ServeHTTP(httptest.NewRecorder(), r)
					w.WriteHeader(http.StatusBadGateway)
				} else {
					http.Redirect(w, r, "/plain", http.StatusSeeOther)
				}
			})
			sendNote(p, "x", "A")
			p.WaitFor(`location.pathname === "/plain"`)
			serveExport(s, "text/csv", "a,b\n")
			s.Open(p)
			p.WaitFor(`x.value === "A"`)
			if hasDownload {
				p.Click("#pdf")
				fixture.WantOutcomes(t, p, "accepted")
			}
			p.Click("#x-go")
			p.WaitFor(`outcomes.length`)
			s.WantNotes("a", "A")
		})
	}
}

func TestS8_SubmitThatTheUserHasResetIsNotSentWithAnother(t *testing.T) {
	s, p := notesSite(t), fixture.InChromium(t)
	s.Open(p)
	s.LoseAnswers(false)
	sendNote(p, "x", "regretted")
	fixture.WantOutcomes(t, p, "unknown")
	p.Eval(`x.form.reset()`, nil)
	p.WaitFor(`!document.querySelector("[data-ls-resend]")`)
	sendNote(p, "y", "B")
	fixture.WantOutcomes(t, p, "unknown")
	s.InterceptWith(nil)
	p.Click("#y-form [data-ls-resend]")
	p.WaitFor(`outcomes.length && ` + noFormIsBusy)
	s.WantNotes("a", "B")
}

func TestS43_FormIsBusyUntilItIsResetAfterADownload(t *testing.T) {
	s, p := exportSite(t), fixture.InChromium(t)
	saveDownloads(t, p)
	s.Open(p)
	serveExport(s, "text/csv", "a,b\n")
	holdFirstAnswer(s)
	// The fresh copy of the page is slow.
	p.Eval(`{ const real = fetch, gate = new Promise(resolve => window.loadCopy = resolve)
		window.fetch = (url, options) => url === location.href ? gate.then(() => real(url, options)) : real(url, options) }; 0`, nil)
	sendNote(p, "x", "A")
	p.Click("#pdf")
	p.Eval(`void fetch("/answer")`, nil)
	p.WaitFor(`outcomes.length === 1`)
	fixture.WantJS(t, p, `x.value === "" || !!x.form.ariaBusy`, "true")
	p.Eval(`loadCopy()`, nil)
	fixture.WantOutcomes(t, p, "accepted", "accepted")
	fixture.WantJS(t, p, `[x.value, x.form.ariaBusy]`, ",")
}

func TestS8_ClickOnAVisitedPageIsNoCorrection(t *testing.T) {
	s, p := itemSite(t)
	var inner fixture.Interceptor
	s.Set(func() { inner = s.Intercept })
	s.LoseAnswers(false)
	p.Click("#buy")
	fixture.WantOutcomes(t, p, "unknown")
	s.InterceptWith(inner)
	p.Click("#two")
	p.WaitFor(`item.value === "item 2"`)
	p.Click("#buy")
	fixture.WantOutcomes(t, p, "accepted")
	s.WantNotes("a", "item 2")
	p.Click("[data-ls-flash] [data-ls-resend]")
	fixture.WantOutcomes(t, p, "accepted")
	s.WantNotes("a", "item 2", "item 1")
}
