package submits_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/static"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

// notesSite has two Objects of desk a with the forms x and y, and one of desk b with the form z and the form w, which leads to another page.
func notesSite(t *testing.T) *fixture.Site {
	s := fixture.NewSite(t, fixture.NoteForm("x", "a", "/note/a"), fixture.NoteForm("y", "a", "/note/a"), fixture.NoteForm("z", "b", "/note/b"), fixture.NoteForm("w", "b", "/last/b"))
	s.Tick("a")
	s.Tick("b")
	return s
}

func sendNote(p fixture.Window, form, text string) {
	fixture.Enter(p, "#"+form, text)
	p.Click("#" + form + "-go")
}

func TestS6_SubmitsOfOneActorKeepTheirOrderAndDelayNoOther(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		s := notesSite(t)
		s.Open(p)
		arrived, release := s.HoldFirst(fixture.IsSubmit)
		p.Eval(`for (const [id, text] of ["xA", "yB", "xC"]) void Lockstep.submit(window[id].form, {values: {text}})`, nil)
		arrived()
		sendNote(p, "z", "other")
		fixture.WantOutcomes(t, p, "accepted")
		s.WantNotes("a")
		fixture.WantJS(t, p, `[x.form.ariaBusy, y.form.ariaBusy, z.form.ariaBusy, `+fixture.AsksBeforeLeaving+`]`, "true,true,,true")
		release()
		fixture.WantOutcomes(t, p, "accepted", "accepted", "accepted")
		s.WantNotes("a", "A", "B", "C")
		fixture.WantJS(t, p, `[x.form.ariaBusy, `+fixture.AsksBeforeLeaving+`]`, ",false")
		p.Quiet()
	})
}

// The actor gets its instance while the first submits wait.
func TestS6_OrderHoldsWhileTheActorIsCreated(t *testing.T) {
	s, p := fixture.NewSite(t, fixture.NoteForm("x", "a", "/note/a"), fixture.NoteForm("y", "a", "/note/a"), fixture.Within(views.Object(fixture.Desks.Ref("a")), fixture.OrderView)), fixture.InChromium(t)
	s.Open(p)
	arrived, release := s.HoldFirst(fixture.IsSubmit)
	sendNote(p, "x", "A")
	arrived()
	s.Push(p)
	sendNote(p, "y", "B")
	s.Push(p)
	release()
	fixture.WantOutcomes(t, p, "accepted", "accepted")
	s.WantNotes("a", "A", "B")
}

func TestS6_SubmitBeforeTheClientHasRunIsAnOrdinaryPost(t *testing.T) {
	st, p := fixture.NewStub(t, fmt.Sprintf(fixture.Action, "", "1", "")), fixture.InChromium(t)
	st.Mux.HandleFunc("GET /lockstep/static/"+static.Digest()+"/lockstep.js", http.NotFound)
	h := &fixture.Posts{Answer: func(w http.ResponseWriter, _ int) {
		w.Header().Set("Location", "/frame")
		w.WriteHeader(http.StatusSeeOther)
	}}
	st.Mux.Handle("POST /act", h)
	p.Goto(st.URL)
	p.Click("#go")
	p.WaitFor(`location.pathname === "/frame"`)
	if got := h.All(); len(got) != 1 || got[0].Key != "page" {
		t.Errorf("sent %+v", got)
	}
}

func TestS6_NextPageWaitsForAllSubmits(t *testing.T) {
	s, p := notesSite(t), fixture.InChromium(t)
	s.Open(p)
	for _, text := range []string{"bad", "good"} {
		arrived, release := s.HoldFirst(fixture.IsSubmit)
		sendNote(p, "x", text)
		arrived()
		sendNote(p, "w", "last")
		fixture.WantOutcomes(t, p, "accepted")
		release()
		if text == "bad" { // leaving would hide the reason
			p.WaitText("[data-ls-flash] a[href$='/thanks']", "Continue")
			fixture.WantOutcomes(t, p, "refused")
			fixture.WantJS(t, p, `[x.value, x.form.querySelector("[role=alert]").textContent]`, "bad,Not this note.")
		}
	}
	p.WaitFor(`location.pathname === "/thanks"`)
	s.WantNotes("a", "good")
	p.WaitText("[data-ls-flash]", "Thanks.")
}

func TestS20_FlashThatCameWithThePageIsAnnounced(t *testing.T) {
	st, p := fixture.NewStub(t, `<div role="status" data-ls-flash><p>Saved.</p></div>`), fixture.InChromium(t)
	p.BeforeEveryPage(`addEventListener("DOMContentLoaded", () => new MutationObserver(([m]) => window.read = m.addedNodes[0].textContent)
		.observe(document.querySelector("[role=status]"), {childList: true}))`)
	p.Goto(st.URL)
	p.WaitFor(`window.read === "Saved."`)
}

func TestS7_FirstSubmitWithoutANetworkStaysOnThePage(t *testing.T) {
	s, p := notesSite(t), fixture.InChromium(t)
	s.Open(p)
	p.Offline(true)
	sendNote(p, "x", "A")
	fixture.WantOutcomes(t, p, "unknown")
	p.Offline(false)
	p.Click("#x-form [role=alert] button")
	fixture.WantOutcomes(t, p, "accepted")
	s.WantNotes("a", "A")
	fixture.WantJS(t, p, `[x.value, document.querySelectorAll("[role=alert]").length]`, ",0")
}

func TestS8_SubmitsThatAreNotKnownAreSentAgainOnceAndInOrder(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		s := notesSite(t)
		s.Open(p)
		p.Type("#x", "A")
		p.Type("#y", "B")
		s.LoseAnswers(true)
		p.Eval(`x.form.requestSubmit(); y.form.requestSubmit()`, nil)
		fixture.WantOutcomes(t, p, "unknown", "unknown")
		s.WantNotes("a", "A")
		fixture.WantJS(t, p, `[x.value, y.value, document.querySelectorAll("form [role=alert]").length, `+fixture.AsksBeforeLeaving+`]`, "A,B,2,true")
		s.InterceptWith(nil)
		p.Click("#y-go")
		fixture.WantOutcomes(t, p, "accepted", "accepted")
		s.WantNotes("a", "A", "B")
		fixture.WantJS(t, p, `[x.value, y.value, document.querySelectorAll("[role=alert]").length, `+fixture.AsksBeforeLeaving+`]`, ",,0,false")
	})
}

func TestS8_ChangedEntriesAreNeitherStoredTwiceNorDropped(t *testing.T) {
	s, p := notesSite(t), fixture.InChromium(t)
	s.Open(p)
	correct := func(isStored bool, first, second string) {
		s.LoseAnswers(isStored)
		sendNote(p, "x", first)
		fixture.WantOutcomes(t, p, "unknown")
		s.InterceptWith(nil)
		sendNote(p, "x", second)
	}
	correct(false, "tpyo", "typo")
	fixture.WantOutcomes(t, p, "accepted")
	correct(true, "one", "two")
	fixture.WantOutcomes(t, p, "refused")
	s.WantNotes("a", "typo", "one")
	fixture.WantJS(t, p, `[x.value, /already sent/.test(x.form.textContent)]`, "two,true")
	p.Click("#x-go")
	fixture.WantOutcomes(t, p, "accepted")

	// Another submit of the actor does not send one that the user has left alone.
	s.LoseAnswers(false)
	sendNote(p, "x", "left")
	fixture.WantOutcomes(t, p, "unknown")
	s.InterceptWith(nil)
	sendNote(p, "y", "other")
	fixture.WantOutcomes(t, p, "accepted")
	s.WantNotes("a", "typo", "one", "two", "other")
	fixture.WantJS(t, p, `[x.value, !!x.form.querySelector("[role=alert] button")]`, "left,true")
}

func TestS8_KeyOutlastsACorrectionWithAWrongField(t *testing.T) {
	s, p := fixture.OrderSite(t), fixture.InChromium(t)
	s.Open(p)
	s.LoseAnswers(true)
	fixture.Enter(p, "#title", "first\r")
	fixture.WantOutcomes(t, p, "unknown")
	s.InterceptWith(nil)
	for _, title := range []string{"x", "second"} {
		fixture.Enter(p, "#title", title+"\r")
		fixture.WantOutcomes(t, p, "refused")
	}
	if got := s.Desk("a").Order.Title; got != "FIRST" {
		t.Errorf("stored %q: the second entries were carried out as another submit", got)
	}
}

func TestS8_RequestThatHangsEndsAsNotKnown(t *testing.T) {
	s, p := notesSite(t), fixture.InChromium(t)
	s.Open(p)
	p.Eval(`window.limit = new AbortController(); AbortSignal.timeout = () => limit.signal`, nil)
	arrived, _ := s.HoldFirst(fixture.IsSubmit)
	sendNote(p, "x", "A")
	arrived()
	p.Eval(`limit.abort()`, nil)
	fixture.WantOutcomes(t, p, "unknown")
}

func TestS8_RejectionAfterStatus202IsShown(t *testing.T) {
	st, h, p := formPage(t, "", func(w http.ResponseWriter, n int) {
		if n < 3 {
			w.WriteHeader(http.StatusAccepted)
			next("/frame")(w, n)
			return
		}
		w.WriteHeader(http.StatusUnprocessableEntity)
		_, _ = fmt.Fprint(w, `{"error":{"code":"sold_out","message":"Sold out."}}`)
	})
	p.Eval(fixture.Impatient, nil)
	fixture.Enter(p, "#qty", "7\r")
	p.WaitText("form [role=alert]", "Sold out.")
	st.Fence(p)
	if got := h.All(); len(got) != 3 || got[0].Key != got[2].Key || p.String("qty.value") != "7" {
		t.Errorf("sent %+v, and the field has %s", got, p.String("qty.value"))
	}
}

func TestS9_DoubleClickHasEqualAddressButtonAndValues(t *testing.T) {
	s, p := notesSite(t), fixture.InChromium(t)
	s.Open(p)
	p.Eval(`x.value = "A"
		const other = Object.assign(document.createElement("button"), {formAction: "/note/b"})
		x.form.append(other)
		for (const button of [null, null, other, other]) x.form.requestSubmit(button)
		for (const id of "yxy") void Lockstep.submit(window[id].form, {values: {text: id}})`, nil)
	fixture.WantOutcomes(t, p, "accepted", "accepted", "accepted", "accepted", "accepted")
	s.WantNotes("a", "A", "y", "x", "y")
	s.WantNotes("b", "A")
}

func TestS10_RedirectLeadsToTheSignInPageAndKeepsTheEntries(t *testing.T) {
	signIn := func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "text/html")
		_, _ = fmt.Fprint(w, `<!doctype html><title>Sign in</title><h1 id="door">Sign in</h1>`)
	}
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		provider := httptest.NewServer(http.HandlerFunc(signIn))
		t.Cleanup(provider.Close)
		s := notesSite(t)
		for _, c := range []struct {
			name, to  string
			isGuarded func(*http.Request) bool
			posts     int
		}{
			{"same origin", "/door", fixture.IsSubmit, 1},
			{"whole site", provider.URL, func(*http.Request) bool { return true }, 1},
			{"address of the form", provider.URL, func(r *http.Request) bool { return r.URL.Path != "/" }, 1},
			{"POST only", provider.URL, fixture.IsSubmit, 4},
		} {
			s.Open(p)
			s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
				switch {
				case r.URL.Path == "/door":
					signIn(w, r)
				case c.isGuarded(r):
					http.Redirect(w, r, c.to, http.StatusSeeOther)
				default:
					next.ServeHTTP(w, r)
				}
			})
			fixture.Enter(p, "#x", c.name)
			p.Eval(`void setTimeout(() => x.form.requestSubmit())`, nil)
			p.WaitFor(`window.door`)
			if got := strings.Fields(s.TakePosts()); len(got) != c.posts {
				t.Errorf("%s: %d POSTs, want %d", c.name, len(got), c.posts)
			}
			s.InterceptWith(nil)
			s.Open(p)
			p.WaitFor(`x.form.querySelector("[role=alert]")`)
			fixture.WantJS(t, p, `x.value`, c.name)
		}
		s.WantNotes("a")
	})
}

func TestS4_FormOfAnotherUserIsRefusedAndItsPageIsHidden(t *testing.T) {
	s := notesSite(t)
	for _, form := range []string{"x", "y"} {
		p := fixture.InChromium(t)
		s.Set(func() { s.User = "ada" })
		s.Open(p)
		p.Eval(`y.form._ls_key.remove()`, nil) // as in a form that an update has brought
		s.Set(func() { s.User = "bob" })
		sendNote(p, form, form)
		fixture.WantOutcomes(t, p, "refused")
		p.WaitFor(`!document.body.checkVisibility()`)
		fixture.WantJS(t, p, form+`.value`, form)
	}
	s.WantNotes("a")
}

func TestS8_SubmitStaysNotKnownIfAnotherUserSendsItAgain(t *testing.T) {
	s, p := notesSite(t), fixture.InChromium(t)
	s.Set(func() { s.User = "ada" })
	s.Open(p)
	s.LoseAnswers(true)
	sendNote(p, "x", "A")
	fixture.WantOutcomes(t, p, "unknown")
	s.InterceptWith(nil)
	s.Set(func() { s.User = "bob" })
	for range 2 {
		p.Click("#x-go")
		fixture.WantOutcomes(t, p, "unknown")
	}
	s.WantNotes("a", "A")
}

func TestS15_RefusalIsShownWhateverHappensToItsForm(t *testing.T) {
	s, p := notesSite(t), fixture.InChromium(t)
	s.Open(p)
	const alerts = `[...document.querySelectorAll("[role=alert]")].map(a => (a.closest("form")?.id ?? "flash") + ": " + a.textContent).sort().join("|")`

	arrived, release := s.HoldFirst(fixture.IsSubmit)
	sendNote(p, "x", "bad <b>")
	arrived()
	sendNote(p, "x", "good")
	release()
	fixture.WantOutcomes(t, p, "refused", "accepted")
	fixture.WantJS(t, p, alerts, "x-form: Not this note.|x-form: You had entered: bad <b>")

	arrived, release = s.HoldFirst(fixture.IsSubmit)
	sendNote(p, "x", "bad again")
	arrived()
	p.Eval(`x.form.remove()`, nil)
	release()
	fixture.WantOutcomes(t, p, "refused")
	fixture.WantJS(t, p, alerts, "flash: Not this note.|flash: You had entered: bad again")

	// A hidden form of a script, on a page without a flash region.
	p.Click("lockstep-quotes button") // the quote would outlast the next submit
	p.Eval(`document.querySelector("[data-ls-flash]").remove(); y.form.parentElement.hidden = true
		void Lockstep.submit(y.form, {values: {text: "bad"}}).then(outcome => window.outcome = outcome)`, nil)
	p.WaitFor(`window.outcome`)
	fixture.WantJS(t, p, `[outcome.status, outcome.code, outcome.message, document.querySelector(":popover-open").textContent]`, "refused,bad,Not this note.,Not this note.")
	p.Eval(`y.form.parentElement.hidden = false`, nil)
	p.Keys("\x1b")

	s.InterceptWith(func(w http.ResponseWriter, _ *http.Request, _ http.Handler) {
		w.Header().Set("Content-Type", "text/html")
		w.WriteHeader(http.StatusUnprocessableEntity)
		_, _ = fmt.Fprint(w, `<!doctype html><nav><a href="/">Home</a></nav><p>A page without the form`)
	})
	sendNote(p, "z", "any")
	p.WaitText("#z-form [role=alert]", "The server did not accept this. (422)")
	p.Quiet()
}

func TestS15_ReasonOutlastsAnUpdateThatRemovesTheForm(t *testing.T) {
	st, _, p := formPage(t, "", func(w http.ResponseWriter, _ int) {
		w.WriteHeader(http.StatusUnprocessableEntity)
		_, _ = fmt.Fprint(w, `{"error":{"code":"gone","message":"The card was deleted."}}`)
	})
	p.Eval(`const real = setTimeout; window.setTimeout = (f, ms) => ms === 5000 ? 0 : real(f, ms)`, nil) // the user reads as long as the test takes
	p.Click("#go")
	p.WaitText("form [role=alert]", "The card was deleted.")
	st.Live("A", "2", "k", `<div data-ls="k"></div>`)
	p.WaitText("[data-ls-flash]", "The card was deleted.")
}
