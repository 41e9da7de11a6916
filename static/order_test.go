package static_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/static"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/views"
)

// notesSite has two Objects of desk a with the forms x and y, and one of desk b with the form z and the form w, which leads to another page.
func notesSite(t *testing.T) *site {
	s := newSite(t, noteForm("x", "a", "/note/a"), noteForm("y", "a", "/note/a"), noteForm("z", "b", "/note/b"), noteForm("w", "b", "/last/b"))
	s.tick("a")
	s.tick("b")
	return s
}

func sendNote(p window, form, text string) {
	enter(p, "#"+form, text)
	p.Click("#" + form + "-go")
}

func inChromium(t *testing.T) *chromiumtest.Page { return chromiumtest.Open(t).Visitor(t) }

func TestS6_SubmitsOfOneActorKeepTheirOrderAndDelayNoOther(t *testing.T) {
	inEachBrowserIfFull(t, func(t *testing.T, p window) {
		s := notesSite(t)
		s.open(p)
		arrived, release := s.holdFirst(isSubmit)
		p.Eval(`for (const [id, text] of ["xA", "yB", "xC"]) void Lockstep.submit(window[id].form, {values: {text}})`, nil)
		arrived()
		sendNote(p, "z", "other")
		wantOutcomes(t, p, "accepted")
		s.wantNotes("a")
		wantJS(t, p, `[x.form.ariaBusy, y.form.ariaBusy, z.form.ariaBusy, `+asksBeforeLeaving+`]`, "true,true,,true")
		release()
		wantOutcomes(t, p, "accepted", "accepted", "accepted")
		s.wantNotes("a", "A", "B", "C")
		wantJS(t, p, `[x.form.ariaBusy, `+asksBeforeLeaving+`]`, ",false")
		p.Quiet()
	})
}

// The actor gets its instance while the first submits wait.
func TestS6_OrderHoldsWhileTheActorIsCreated(t *testing.T) {
	s, p := newSite(t, noteForm("x", "a", "/note/a"), noteForm("y", "a", "/note/a"), within(views.Object(desks.Ref("a")), orderView)), inChromium(t)
	s.open(p)
	arrived, release := s.holdFirst(isSubmit)
	sendNote(p, "x", "A")
	arrived()
	s.push(p)
	sendNote(p, "y", "B")
	s.push(p)
	release()
	wantOutcomes(t, p, "accepted", "accepted")
	s.wantNotes("a", "A", "B")
}

func TestS6_SubmitBeforeTheClientHasRunIsAnOrdinaryPost(t *testing.T) {
	st, p := newStub(t, fmt.Sprintf(action, "", "1", "")), inChromium(t)
	st.mux.HandleFunc("GET /lockstep/static/"+static.Digest()+"/lockstep.js", http.NotFound)
	h := &posts{answer: func(w http.ResponseWriter, _ int) {
		w.Header().Set("Location", "/frame")
		w.WriteHeader(http.StatusSeeOther)
	}}
	st.mux.Handle("POST /act", h)
	p.Goto(st.url)
	p.Click("#go")
	p.WaitFor(`location.pathname === "/frame"`)
	if got := h.all(); len(got) != 1 || got[0].key != "page" {
		t.Errorf("sent %+v", got)
	}
}

func TestS6_NextPageWaitsForAllSubmits(t *testing.T) {
	s, p := notesSite(t), inChromium(t)
	s.open(p)
	for _, text := range []string{"bad", "good"} {
		arrived, release := s.holdFirst(isSubmit)
		sendNote(p, "x", text)
		arrived()
		sendNote(p, "w", "last")
		wantOutcomes(t, p, "accepted")
		release()
		if text == "bad" { // leaving would hide the reason
			p.WaitText("[data-ls-flash] a[href$='/thanks']", "Continue")
			wantOutcomes(t, p, "refused")
			wantJS(t, p, `[x.value, x.form.querySelector("[role=alert]").textContent]`, "bad,Not this note.")
		}
	}
	p.WaitFor(`location.pathname === "/thanks"`)
	s.wantNotes("a", "good")
	p.WaitText("[data-ls-flash]", "Thanks.")
}

func TestS20_FlashThatCameWithThePageIsAnnounced(t *testing.T) {
	st, p := newStub(t, `<div role="status" data-ls-flash><p>Saved.</p></div>`), inChromium(t)
	p.BeforeEveryPage(`addEventListener("DOMContentLoaded", () => new MutationObserver(([m]) => window.read = m.addedNodes[0].textContent)
		.observe(document.querySelector("[role=status]"), {childList: true}))`)
	p.Goto(st.url)
	p.WaitFor(`window.read === "Saved."`)
}

func TestS7_FirstSubmitWithoutANetworkStaysOnThePage(t *testing.T) {
	s, p := notesSite(t), inChromium(t)
	s.open(p)
	p.Offline(true)
	sendNote(p, "x", "A")
	wantOutcomes(t, p, "unknown")
	p.Offline(false)
	p.Click("#x-form [role=alert] button")
	wantOutcomes(t, p, "accepted")
	s.wantNotes("a", "A")
	wantJS(t, p, `[x.value, document.querySelectorAll("[role=alert]").length]`, ",0")
}

func TestS8_SubmitsThatAreNotKnownAreSentAgainOnceAndInOrder(t *testing.T) {
	inEachBrowserIfFull(t, func(t *testing.T, p window) {
		s := notesSite(t)
		s.open(p)
		p.Type("#x", "A")
		p.Type("#y", "B")
		s.loseAnswers(true)
		p.Eval(`x.form.requestSubmit(); y.form.requestSubmit()`, nil)
		wantOutcomes(t, p, "unknown", "unknown")
		s.wantNotes("a", "A")
		wantJS(t, p, `[x.value, y.value, document.querySelectorAll("form [role=alert]").length, `+asksBeforeLeaving+`]`, "A,B,2,true")
		s.interceptWith(nil)
		p.Click("#y-go")
		wantOutcomes(t, p, "accepted", "accepted")
		s.wantNotes("a", "A", "B")
		wantJS(t, p, `[x.value, y.value, document.querySelectorAll("[role=alert]").length, `+asksBeforeLeaving+`]`, ",,0,false")
	})
}

func TestS8_ChangedEntriesAreNeitherStoredTwiceNorDropped(t *testing.T) {
	s, p := notesSite(t), inChromium(t)
	s.open(p)
	correct := func(isStored bool, first, second string) {
		s.loseAnswers(isStored)
		sendNote(p, "x", first)
		wantOutcomes(t, p, "unknown")
		s.interceptWith(nil)
		sendNote(p, "x", second)
	}
	correct(false, "tpyo", "typo")
	wantOutcomes(t, p, "accepted")
	correct(true, "one", "two")
	wantOutcomes(t, p, "refused")
	s.wantNotes("a", "typo", "one")
	wantJS(t, p, `[x.value, /already sent/.test(x.form.textContent)]`, "two,true")
	p.Click("#x-go")
	wantOutcomes(t, p, "accepted")

	// Another submit of the actor does not send one that the user has left alone.
	s.loseAnswers(false)
	sendNote(p, "x", "left")
	wantOutcomes(t, p, "unknown")
	s.interceptWith(nil)
	sendNote(p, "y", "other")
	wantOutcomes(t, p, "accepted")
	s.wantNotes("a", "typo", "one", "two", "other")
	wantJS(t, p, `[x.value, !!x.form.querySelector("[role=alert] button")]`, "left,true")
}

func TestS8_KeyOutlastsACorrectionWithAWrongField(t *testing.T) {
	s, p := orderSite(t), inChromium(t)
	s.open(p)
	s.loseAnswers(true)
	enter(p, "#title", "first\r")
	wantOutcomes(t, p, "unknown")
	s.interceptWith(nil)
	for _, title := range []string{"x", "second"} {
		enter(p, "#title", title+"\r")
		wantOutcomes(t, p, "refused")
	}
	if got := s.desk("a").Order.Title; got != "FIRST" {
		t.Errorf("stored %q: the second entries were carried out as another submit", got)
	}
}

func TestS8_RequestThatHangsEndsAsNotKnown(t *testing.T) {
	s, p := notesSite(t), inChromium(t)
	s.open(p)
	p.Eval(`window.limit = new AbortController(); AbortSignal.timeout = () => limit.signal`, nil)
	arrived, _ := s.holdFirst(isSubmit)
	sendNote(p, "x", "A")
	arrived()
	p.Eval(`limit.abort()`, nil)
	wantOutcomes(t, p, "unknown")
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
	p.Eval(impatient, nil)
	enter(p, "#qty", "7\r")
	p.WaitText("form [role=alert]", "Sold out.")
	st.fence(p)
	if got := h.all(); len(got) != 3 || got[0].key != got[2].key || p.String("qty.value") != "7" {
		t.Errorf("sent %+v, and the field has %s", got, p.String("qty.value"))
	}
}

func TestS9_DoubleClickHasEqualAddressButtonAndValues(t *testing.T) {
	s, p := notesSite(t), inChromium(t)
	s.open(p)
	p.Eval(`x.value = "A"
		const other = Object.assign(document.createElement("button"), {formAction: "/note/b"})
		x.form.append(other)
		for (const button of [null, null, other, other]) x.form.requestSubmit(button)
		for (const id of "yxy") void Lockstep.submit(window[id].form, {values: {text: id}})`, nil)
	wantOutcomes(t, p, "accepted", "accepted", "accepted", "accepted", "accepted")
	s.wantNotes("a", "A", "y", "x", "y")
	s.wantNotes("b", "A")
}

func TestS10_RedirectLeadsToTheSignInPageAndKeepsTheEntries(t *testing.T) {
	signIn := func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "text/html")
		_, _ = fmt.Fprint(w, `<!doctype html><title>Sign in</title><h1 id="door">Sign in</h1>`)
	}
	inEachBrowserIfFull(t, func(t *testing.T, p window) {
		provider := httptest.NewServer(http.HandlerFunc(signIn))
		t.Cleanup(provider.Close)
		s := notesSite(t)
		for _, c := range []struct {
			name, to  string
			isGuarded func(*http.Request) bool
			posts     int
		}{
			{"same origin", "/door", isSubmit, 1},
			{"whole site", provider.URL, func(*http.Request) bool { return true }, 1},
			{"address of the form", provider.URL, func(r *http.Request) bool { return r.URL.Path != "/" }, 1},
			{"POST only", provider.URL, isSubmit, 4},
		} {
			s.open(p)
			s.interceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
				switch {
				case r.URL.Path == "/door":
					signIn(w, r)
				case c.isGuarded(r):
					http.Redirect(w, r, c.to, http.StatusSeeOther)
				default:
					next.ServeHTTP(w, r)
				}
			})
			enter(p, "#x", c.name)
			p.Eval(`void setTimeout(() => x.form.requestSubmit())`, nil)
			p.WaitFor(`window.door`)
			if got := strings.Fields(s.takePosts()); len(got) != c.posts {
				t.Errorf("%s: %d POSTs, want %d", c.name, len(got), c.posts)
			}
			s.interceptWith(nil)
			s.open(p)
			p.WaitFor(`x.form.querySelector("[role=alert]")`)
			wantJS(t, p, `x.value`, c.name)
		}
		s.wantNotes("a")
	})
}

func TestS4_FormOfAnotherUserIsSentOnlyAfterTheUserWasTold(t *testing.T) {
	s, p := notesSite(t), inChromium(t)
	s.set(func() { s.user = "ada" })
	s.open(p)
	p.Eval(`y.form._ls_key.remove()`, nil) // as in a form that an update has brought
	s.set(func() { s.user = "bob" })
	for _, form := range []string{"x", "y"} {
		sendNote(p, form, form)
		wantOutcomes(t, p, "refused")
		wantJS(t, p, form+`.value + !!`+form+`.form.querySelector("[role=alert]")`, form+"true")
		p.Click("#" + form + "-go")
		wantOutcomes(t, p, "accepted")
	}
	s.wantNotes("a", "x", "y")
}

func TestS8_SubmitStaysNotKnownIfAnotherUserSendsItAgain(t *testing.T) {
	s, p := notesSite(t), inChromium(t)
	s.set(func() { s.user = "ada" })
	s.open(p)
	s.loseAnswers(true)
	sendNote(p, "x", "A")
	wantOutcomes(t, p, "unknown")
	s.interceptWith(nil)
	s.set(func() { s.user = "bob" })
	for range 2 {
		p.Click("#x-go")
		wantOutcomes(t, p, "unknown")
	}
	s.wantNotes("a", "A")
}

func TestS15_RefusalIsShownWhateverHappensToItsForm(t *testing.T) {
	s, p := notesSite(t), inChromium(t)
	s.open(p)
	const alerts = `[...document.querySelectorAll("[role=alert]")].map(a => (a.closest("form")?.id ?? "flash") + ": " + a.textContent).sort().join("|")`

	arrived, release := s.holdFirst(isSubmit)
	sendNote(p, "x", "bad <b>")
	arrived()
	sendNote(p, "x", "good")
	release()
	wantOutcomes(t, p, "refused", "accepted")
	wantJS(t, p, alerts, "x-form: Not this note.|x-form: You had entered: bad <b>")

	arrived, release = s.holdFirst(isSubmit)
	sendNote(p, "x", "bad again")
	arrived()
	p.Eval(`x.form.remove()`, nil)
	release()
	wantOutcomes(t, p, "refused")
	wantJS(t, p, alerts, "flash: Not this note.|flash: You had entered: bad again")

	// A hidden form of a script, on a page without a flash region.
	p.Eval(`document.querySelector("[data-ls-flash]").remove(); y.form.parentElement.hidden = true
		void Lockstep.submit(y.form, {values: {text: "bad"}}).then(outcome => window.outcome = outcome)`, nil)
	p.WaitFor(`window.outcome`)
	wantJS(t, p, `[outcome.status, outcome.code, outcome.message, document.querySelector(":popover-open").textContent]`, "refused,bad,Not this note.,Not this note.")
	p.Eval(`y.form.parentElement.hidden = false`, nil)
	p.Keys("\x1b")

	s.interceptWith(func(w http.ResponseWriter, _ *http.Request, _ http.Handler) {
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
	st.live("A", "2", "k", `<div data-ls="k"></div>`)
	p.WaitText("[data-ls-flash]", "The card was deleted.")
}
