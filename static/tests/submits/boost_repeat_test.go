package submits_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

// This file tests which earlier submit and which form the client finds for a submit of htmx or Turbo.

// loseAnswer submits a note, which the server stores, and waits until the form says that the answer is lost.
func loseAnswer(s fixture.BoostedSite, p fixture.Window, id, text string) {
	s.InterceptWith(func(_ http.ResponseWriter, r *http.Request, next http.Handler) {
		next.ServeHTTP(httptest.NewRecorder(), r)
		panic(http.ErrAbortHandler)
	})
	submitNote(p, id, text)
	p.WaitFor(fmt.Sprintf(`document.querySelector("#%s-form [role=alert]")?.textContent.includes("may not have been saved")`, id))
	fixture.AwaitReady(p)
	s.InterceptWith(nil)
}

// addTwin adds the form "stays" of another response as the form "twin". Rows that are loaded one by one have equal form ids too.
func addTwin(p fixture.Window) {
	p.Eval(`void fetch("/").then((answer) => answer.text()).then((html) => {
		const form = new DOMParser().parseFromString(html.replaceAll('id="stays', 'id="twin'), "text/html").querySelector("#twin-form");
		document.body.insertAdjacentHTML("beforeend", form.outerHTML);
		window.htmx?.process(document.body.lastElementChild);
	})`, nil)
	p.WaitFor(`document.querySelector("#twin-form")`)
}

// awaitAnswer runs a function that submits a form, and waits until the library has finished that request.
func awaitAnswer(s fixture.BoostedSite, p fixture.Window, submit func()) {
	arrived, release := s.HoldFirst(fixture.IsSubmit)
	submit()
	arrived()
	release()
	fixture.AwaitReady(p)
}

func TestBoostedFormsWithOneIDKeepTheirOwnKeys(t *testing.T) {
	besideEachNeighbour(t, "/", func(t *testing.T, s fixture.BoostedSite, p *chromiumtest.Page, _ fixture.Neighbour) {
		addTwin(p)
		loseAnswer(s, p, "stays", "one")
		s.AwaitNotes(p, "one") // the update moves the buttons
		submitNote(p, "twin", "two")
		s.AwaitNotes(p, "one", "two")
		awaitAnswer(s, p, func() { p.Click("#stays-go") })
		s.WantNotes("a", "one", "two")
	})
}

func TestRefusalOfARemovedBoostedFormLeavesItsTwinAlone(t *testing.T) {
	besideEachNeighbour(t, "/", func(t *testing.T, s fixture.BoostedSite, p *chromiumtest.Page, _ fixture.Neighbour) {
		addTwin(p)
		arrived, release := s.HoldFirst(fixture.IsSubmit)
		submitNote(p, "stays", "bad")
		arrived()
		p.Eval(`document.querySelector("#stays-form").remove()`, nil)
		release()
		wantOnce(t, p, "Not this note.")
		fixture.WantJS(t, p, `document.querySelector("#twin-form")?.textContent`, "Send")
	})
}

func TestLateRefusalLeavesTheBoostedFormOfAnotherRecordAlone(t *testing.T) {
	s := fixture.NewBoostedSite(t, fixture.HtmxVersions[0])
	p := chromiumtest.Open(t).Visitor(t)
	p.BeforeEveryPage(countOpenSubmits)
	p.Goto(s.URL + "/record?_record=1")
	fixture.AwaitPage(p, "record")
	arrived, release := s.HoldFirst(fixture.IsSubmit)
	submitNote(p, "record", "bad")
	arrived()
	p.Click("#next")
	p.WaitFor(`document.querySelector("[name=_record]").value === "2"`)
	release()
	wantOnce(t, p, "Not this note.")
	fixture.WantJS(t, p, `document.querySelector("form").textContent + record.value`, "Send")
}

func TestBoostedFormOfTheNextUserGetsItsOwnKey(t *testing.T) {
	seedtest.Slow(t)
	besideEachNeighbour(t, "/", func(t *testing.T, s fixture.BoostedSite, p *chromiumtest.Page, _ fixture.Neighbour) {
		signIn := func(user string) {
			s.Set(func() { s.User = user })
			p.Click("#contact")
			fixture.AwaitPage(p, "contact")
			p.Click("#home")
			fixture.AwaitPage(p, "home")
		}
		signIn("ann")
		loseAnswer(s, p, "stays", "ann")
		s.AwaitNotes(p, "ann")
		signIn("bob")
		awaitAnswer(s, p, func() { submitNote(p, "stays", "bob") })
		s.AwaitNotes(p, "ann", "bob")

		// A form that an update has added has no key, and the head of the page still names the first user.
		s.Set(func() { s.User = "ann" })
		p.Goto(s.URL)
		fixture.AwaitPage(p, "home")
		signIn("bob")
		p.Eval(`document.querySelector("#pushed-form [name=_ls_key]").remove()`, nil)
		awaitAnswer(s, p, func() { submitNote(p, "pushed", "pushed") })
		s.WantNotes("a", "ann", "bob", "pushed")
	})
}

func TestBoostedFormWithoutAKeyWarnsOnceOfAnotherUser(t *testing.T) {
	s := fixture.NewBoostedSite(t, fixture.HtmxVersions[0])
	s.Set(func() { s.User = "ann" })
	p := chromiumtest.Open(t).Visitor(t)
	p.BeforeEveryPage(countOpenSubmits)
	p.Goto(s.URL)
	fixture.AwaitPage(p, "home")
	submitNote(p, "stays", "one")
	s.AwaitNotes(p, "one")
	s.Set(func() { s.User = "bob" })
	submitNote(p, "pushed", "two")
	wantOnce(t, p, "You have signed in as another user")
	arrived, release := s.HoldFirst(fixture.IsSubmit)
	p.Click("#pushed-go")
	arrived()
	release()
	p.WaitFor(`!openSubmits`)
	s.WantNotes("a", "one", "two")
}

func TestBoostedFormIsStoredOnceWhileItsNextPageLoads(t *testing.T) {
	// In each case, the form has its answer and is still on the page.
	for _, c := range []struct {
		neighbour fixture.Neighbour
		name      string
		header    string // in place of the redirect
		script    string
	}{
		{fixture.Turbo, "render", "", `addEventListener("turbo:before-render", (event) => event.preventDefault(), {once: true})`},
		{fixture.HtmxVersions[0], "swap", "", `htmx.config.defaultSwapDelay = 600000`},
		{fixture.HtmxVersions[0], "HX-Redirect", "HX-Redirect", ""},
		{fixture.HtmxVersions[0], "HX-Location", "HX-Location", ""},
		{fixture.HtmxVersions[1], "HX-Redirect", "HX-Redirect", ""},
		{fixture.HtmxVersions[1], "HX-Location", "HX-Location", ""},
	} {
		t.Run(c.neighbour.Name+"/"+c.name, func(t *testing.T) {
			s := fixture.NewBoostedSite(t, c.neighbour)
			p := chromiumtest.Open(t).Visitor(t)
			p.Goto(s.URL)
			fixture.AwaitPage(p, "home")
			answered := make(chan struct{}, 2)
			s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
				switch {
				case r.URL.Path == "/slow":
					<-r.Context().Done()
				case !fixture.IsSubmit(r):
					next.ServeHTTP(w, r)
				case c.header == "":
					next.ServeHTTP(w, r)
					answered <- struct{}{}
				default:
					next.ServeHTTP(httptest.NewRecorder(), r)
					w.Header().Set(c.header, "/slow")
					answered <- struct{}{}
				}
			})
			// The page clicks twice itself, because Chromium runs no command of a test during a navigation.
			p.Eval(c.script+`;
				const clickAgain = new AbortController();
				for (const type of ["turbo:before-render", "htmx:afterRequest", "htmx:finally:request"]) addEventListener(type, () => {
					clickAgain.abort();
					setTimeout(() => document.querySelector("#actor-go").click(), 20);
				}, {signal: clickAgain.signal});
				actor.value = "one";
				setTimeout(() => document.querySelector("#actor-go").click())`, nil)
			for range 2 {
				select {
				case <-answered:
				case <-time.After(20 * time.Second):
					t.Fatal("a submit never arrived")
				}
			}
			s.WantNotes("a", "one")
		})
	}
}

func TestBoostedFormStoresItsFileOnceAfterALostAnswerAndARefusal(t *testing.T) {
	besideEachNeighbour(t, "/", func(t *testing.T, s fixture.BoostedSite, p *chromiumtest.Page, _ fixture.Neighbour) {
		choose := func() {
			p.Eval(`{ const choice = new DataTransfer(); choice.items.add(new File(["abc"], "a.txt")); file.files = choice.files }`, nil)
		}
		choose()
		loseAnswer(s, p, "att", "one")
		s.AwaitNotes(p, "one:a.txt")
		awaitAnswer(s, p, func() { p.Click("#att-go") })
		choose()
		submitNote(p, "att", "bad")
		wantOnce(t, p, "Not this note.")
		fixture.AwaitReady(p)
		submitNote(p, "att", "two")
		s.AwaitNotes(p, "one:a.txt", "two:a.txt")
	})
}
