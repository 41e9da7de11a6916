package submits_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

// This file tests forms on the real server, in pages whose links and forms htmx or Turbo takes.

// countOpenSubmits counts the requests of the libraries in openSubmits. Those of Turbo end when it has shown their redirect.
const countOpenSubmits = `window.openSubmits = 0;
	for (const type of ["htmx:beforeSend", "htmx:before:request", "turbo:submit-start"]) addEventListener(type, (event) => {
		openSubmits++;
		event.detail.xhr?.addEventListener("loadend", () => openSubmits--);
	});
	addEventListener("htmx:finally:request", () => setTimeout(() => openSubmits--));
	addEventListener("turbo:submit-end", ({detail}) => {
		if (!detail.success) return openSubmits--;
		const shown = detail.formSubmission.fetchRequest.headers["Turbo-Frame"] ? "turbo:frame-load" : "turbo:load";
		addEventListener(shown, () => openSubmits--, {once: true});
	})`

// besideEachNeighbour runs a test with each version of htmx and with Turbo, in a window that shows the page at path.
func besideEachNeighbour(t *testing.T, path string, test func(t *testing.T, s fixture.BoostedSite, p *chromiumtest.Page, n fixture.Neighbour)) {
	for _, n := range append([]fixture.Neighbour{fixture.Turbo}, fixture.HtmxVersions...) {
		t.Run(n.Name, func(t *testing.T) {
			s := fixture.NewBoostedSite(t, n)
			p := chromiumtest.Open(t).Visitor(t)
			p.BeforeEveryPage(countOpenSubmits)
			p.Goto(s.URL + path)
			fixture.AwaitPage(p, "")
			test(t, s, p, n)
			for _, r := range p.Reports() {
				// Turbo does not handle the rejected promise of a cancelled or failed request.
				if r.Kind == chromiumtest.Exception && !strings.Contains(r.Text, "AbortError") && !strings.Contains(r.Text, "Failed to fetch") {
					t.Errorf("the page threw %s", r.Text)
				}
			}
		})
	}
}

func submitNote(p fixture.Window, id, text string) {
	fixture.Enter(p, "#"+id, text)
	p.Click("#" + id + "-go")
}

// wantOnce waits until the page has a text, and checks that it has it once when the library has finished.
func wantOnce(t *testing.T, p fixture.Window, text string) {
	t.Helper()
	p.WaitFor(fmt.Sprintf(`document.body.innerText.includes(%q) && !openSubmits`, text))
	fixture.WantJS(t, p, fmt.Sprintf(`document.body.innerText.split(%q).length - 1`, text), "1")
}

func TestBoostedSubmitsAreRequestsOfTheirLibrary(t *testing.T) {
	besideEachNeighbour(t, "/", func(t *testing.T, s fixture.BoostedSite, p *chromiumtest.Page, n fixture.Neighbour) {
		headers := make(chan http.Header, 1)
		s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
			if fixture.IsSubmit(r) {
				headers <- r.Header
			}
			next.ServeHTTP(w, r)
		})
		submitNote(p, "part", "one")
		p.WaitText("#rows", "one")
		name, want := "HX-Request", "true"
		if n.IsTurbo() {
			name, want = "Turbo-Frame", "frame"
		}
		if got := <-headers; got.Get(name) != want || got.Get("Lockstep-Action") != "" {
			t.Errorf("the submit has the headers %v, want %s: %s and no Lockstep-Action", got, name, want)
		}
	})
}

func TestBoostedFormsShowARefusalOnceAndStoreTheCorrection(t *testing.T) {
	besideEachNeighbour(t, "/", func(t *testing.T, s fixture.BoostedSite, p *chromiumtest.Page, _ fixture.Neighbour) {
		for _, form := range []struct{ id, place, list, want string }{
			{"actor", "[role=alert]", "#notes", "actor"},
			{"pushed", "[role=alert]", "#notes", "actor,pushed"},
			{"stays", "[role=alert]", "#notes", "actor,pushed,stays"},
			{"handle", "[data-ls-error]", "#rows", "handle"},
			{"part", "[role=alert]", "#rows", "handle,part"},
		} {
			for range 2 {
				submitNote(p, form.id, "bad")
				p.WaitText("#"+form.id+"-form "+form.place, "Not this note.")
				wantOnce(t, p, "Not this note.")
				fixture.AwaitReady(p)
				fixture.WantJS(t, p, fmt.Sprintf(`document.getElementById(%q).value`, form.id), "bad")
			}
			submitNote(p, form.id, form.id)
			p.WaitText(form.list, form.want)
			fixture.AwaitReady(p)
			fixture.WantJS(t, p, `document.body.innerText.includes("Not this note.")`, "false")
		}
	})
}

func TestDroppedRefusalAppearsAtItsField(t *testing.T) {
	s := fixture.NewBoostedSite(t, fixture.HtmxVersions[0])
	p := chromiumtest.Open(t).Visitor(t)
	p.Goto(s.URL)
	fixture.AwaitPage(p, "home")
	submitNote(p, "actor", "bad")
	p.WaitText("#actor-form [role=alert]", "Not this note.")
	submitNote(p, "handle", "bad") // the page has this text already
	p.WaitText("#handle-form [data-ls-error]", "Not this note.")
	fixture.WantJS(t, p, `[document.activeElement.id, handle.value, handle.ariaInvalid].join()`, "handle,bad,true")
}

func TestBoostedFormsShowRefusalsOfEachStatus(t *testing.T) {
	besideEachNeighbour(t, "/", func(t *testing.T, s fixture.BoostedSite, p *chromiumtest.Page, _ fixture.Neighbour) {
		for _, refusal := range []struct {
			status           int
			kind, body, want string
		}{
			{http.StatusForbidden, "text/html", "<h1>You may not.</h1>", "You may not."},
			{http.StatusConflict, "text/html", `<a href="/">A whole page</a>`, "The server did not accept this. (409)"},
			{http.StatusRequestEntityTooLarge, "text/plain", "", "The server did not accept this. (413)"},
			{http.StatusTooManyRequests, "text/plain", "Slow down.", "Slow down."},
			{http.StatusInternalServerError, "text/html", "<h1>It went wrong.</h1>", "It went wrong."},
			{http.StatusBadGateway, "text/html", "<h1>Bad Gateway</h1>", "may not have been saved"},
			{http.StatusServiceUnavailable, "text/html", "<h1>Try later.</h1>", "Try later."},
		} {
			s.InterceptWith(func(w http.ResponseWriter, _ *http.Request, _ http.Handler) {
				w.Header().Set("Content-Type", refusal.kind)
				w.WriteHeader(refusal.status)
				_, _ = fmt.Fprint(w, refusal.body)
			})
			submitNote(p, "stays", "one")
			wantOnce(t, p, refusal.want)
			fixture.WantJS(t, p, `document.querySelectorAll("#stays-form [role=alert]").length`, "1")
		}
		s.InterceptWith(nil)
		submitNote(p, "stays", "two")
		s.AwaitNotes(p, "two")
	})
}

// Without Answer.Again, the answer is a page with only the reason. htmx 2 drops it, and the others show it in place of the body.
func TestBoostedFormWithoutAgainShowsItsRefusal(t *testing.T) {
	besideEachNeighbour(t, "/", func(t *testing.T, s fixture.BoostedSite, p *chromiumtest.Page, n fixture.Neighbour) {
		submitNote(p, "write", "bad")
		wantOnce(t, p, "Not this note.")
		if !n.IsTurbo() {
			return
		}
		p.Eval(`Turbo.visit("/")`, nil)
		fixture.AwaitPage(p, "home")
		// For a server error, Turbo replaces the head too.
		s.InterceptWith(func(w http.ResponseWriter, _ *http.Request, _ http.Handler) {
			w.WriteHeader(http.StatusInternalServerError)
			_, _ = fmt.Fprint(w, "<!doctype html><h1>It went wrong.</h1>")
		})
		submitNote(p, "actor", "one")
		wantOnce(t, p, "It went wrong.")
		s.InterceptWith(nil)
		p.Eval(`Turbo.visit("/")`, nil)
		fixture.AwaitPage(p, "home")
		submitNote(p, "stays", "one")
		s.AwaitNotes(p, "one")
		// Turbo reloads the page if an answer lacks the tracked elements.
		p.Eval(`document.querySelector("head script").dataset.turboTrack = "reload"; window.isOld = true`, nil)
		submitNote(p, "write", "bad")
		p.WaitFor(`!window.isOld && document.querySelector("[data-ls-flash]")?.textContent === "Not this note."`)
		fixture.AwaitPage(p, "home")
		submitNote(p, "stays", "two")
		s.AwaitNotes(p, "one", "two")
	})
}

func TestBoostedFormReportsATimeout(t *testing.T) {
	for _, n := range fixture.HtmxVersions {
		t.Run(n.Name, func(t *testing.T) {
			s := fixture.NewBoostedSite(t, n)
			p := chromiumtest.Open(t).Visitor(t)
			p.Goto(s.URL)
			fixture.AwaitPage(p, "home")
			s.HoldFirst(fixture.IsSubmit)
			p.Eval(`void Object.assign(htmx.config, {timeout: 50, defaultTimeout: 50})`, nil)
			submitNote(p, "actor", "one")
			p.WaitFor(`document.querySelector("#actor-form [role=alert]")?.textContent.includes("may not have been saved")`)
		})
	}
}

func TestBoostedFormThatStaysStoresEachSubmitOnce(t *testing.T) {
	besideEachNeighbour(t, "/", func(t *testing.T, s fixture.BoostedSite, p *chromiumtest.Page, _ fixture.Neighbour) {
		arrived, release := s.HoldFirst(fixture.IsSubmit)
		submitNote(p, "stays", "one")
		arrived()
		p.Eval(`document.querySelector("#stays-form").requestSubmit()`, nil) // htmx queues it, and Turbo cancels the first
		release()
		s.AwaitNotes(p, "one")

		submitNote(p, "stays", "two")
		s.AwaitNotes(p, "one", "two")
		// The second click of a double click can come after the answer.
		p.Eval(`document.querySelector("#stays-go").dispatchEvent(new MouseEvent("click", {bubbles: true, cancelable: true, detail: 2}))`, nil)
		s.AwaitNotes(p, "one", "two")
		p.Click("#stays-go")
		s.AwaitNotes(p, "one", "two", "two")
	})
}

func TestBoostedFormReportsALostAnswerAndStoresItsRepeatOnce(t *testing.T) {
	besideEachNeighbour(t, "/", func(t *testing.T, s fixture.BoostedSite, p *chromiumtest.Page, _ fixture.Neighbour) {
		var want []string
		lose := func(id string) {
			loseAnswer(s, p, id, id)
			want = append(want, id)
			s.AwaitNotes(p, want...)
		}
		for _, id := range []string{"stays", "pushed", "actor"} {
			lose(id)
			p.Click("#" + id + "-go")
			s.AwaitNotes(p, want...)
			fixture.WantJS(t, p, `document.querySelectorAll("form [role=alert]").length`, "0")
		}

		lose("stays")
		submitNote(p, "stays", "changed")
		wantOnce(t, p, "You already sent this form with other entries.")
		p.Click("#stays-go")
		s.AwaitNotes(p, append(want, "changed")...)
	})
}

func TestBoostedFormsWorkAfterBack(t *testing.T) {
	seedtest.Slow(t)
	besideEachNeighbour(t, "/", func(t *testing.T, s fixture.BoostedSite, p *chromiumtest.Page, _ fixture.Neighbour) {
		var want []string
		for _, id := range []string{"stays", "actor", "stays", "actor"} {
			submitNote(p, id, fmt.Sprint(id, len(want)))
			want = append(want, fmt.Sprint(id, len(want)))
			s.AwaitNotes(p, want...)
			p.Click("#contact")
			fixture.AwaitPage(p, "contact")
			p.Eval(`history.back()`, nil)
			fixture.AwaitPage(p, "home")
		}
	})
}

func TestFormThatOptsOutIsSentByTheClientAndNotBusyAfterBack(t *testing.T) {
	besideEachNeighbour(t, "/", func(t *testing.T, s fixture.BoostedSite, p *chromiumtest.Page, _ fixture.Neighbour) {
		arrived, release := s.HoldFirst(func(r *http.Request) bool { return r.Header.Get("Lockstep-Action") == "1" })
		submitNote(p, "own", "bad")
		arrived()
		p.Click("#contact") // the copy of the page has a busy form
		fixture.AwaitPage(p, "contact")
		release()
		p.WaitFor(`document.querySelector("[data-ls-flash]").textContent.includes("Not this note.")`)
		p.Eval(`history.back()`, nil)
		fixture.AwaitPage(p, "home")
		fixture.AwaitReady(p)
		submitNote(p, "own", "one")
		s.AwaitNotes(p, "one")
	})
}

func TestBoostedEditFormShowsErrorsAndConflicts(t *testing.T) {
	besideEachNeighbour(t, "/contact", func(t *testing.T, s fixture.BoostedSite, p *chromiumtest.Page, _ fixture.Neighbour) {
		fixture.Retype(p, "#f-email", "bad")
		p.Click("#save")
		wantOnce(t, p, "Enter an address.")
		fixture.AwaitReady(p)

		fixture.Retype(p, "#f-email", "mine@new")
		arrived, release := s.HoldFirst(fixture.IsSubmit)
		p.Click("#save")
		arrived()
		s.Change(func(c *fixture.Contact) { c.Email = "theirs@new" })
		release()
		p.WaitFor(`openSubmits === 0 && document.querySelector("[data-ls-conflict=email]")?.textContent.includes("theirs@new")`)
		fixture.AwaitReady(p)
		p.Click(`[data-ls-conflict=email] :is([data-ls-choice=mine],[value=mine])`)
		p.Click("#save")
		p.WaitText("#commits", "2")
		s.WantStored(func(c *fixture.Contact) { c.Email = "mine@new" })
	})
}
