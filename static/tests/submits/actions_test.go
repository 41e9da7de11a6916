package submits_test

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/a-h/templ"
	"github.com/chromedp/chromedp/kb"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

// This file tests the order of the user's actions (S48): double clicks, autosaves, rows, links, and typing on.

// choresView has a button for each chore that is not among the notes yet. The button adds it to them.
var choresView = views.Component1("chores", fixture.WholeDesk, func(d fixture.Desk) templ.Component {
	all := []any{`<div><b id="done">`, strings.Join(d.Notes, ","), `</b>`}
	for _, chore := range []string{"wash", "cook", "shop"} {
		if !slices.Contains(d.Notes, chore) {
			all = append(all, fixture.Within(views.Form(fixture.AddNote, "/note/a", views.FormKey(chore)),
				`<input type="hidden" name="text" value="`, chore, `"><button class="delete">Delete</button>`))
		}
	}
	return fixture.Parts(append(all, `</div>`)...)
})

func TestS48_SecondClickDoesNotHitTheNextRow(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		s := fixture.NewSite(t, fixture.Within(views.Object(fixture.Desks.Ref("a")), choresView))
		s.Open(p)
		click := func(count int) {
			p.Eval(fmt.Sprintf(`void document.querySelector(".delete").dispatchEvent(
				new MouseEvent("click", {bubbles: true, cancelable: true, detail: %d}))`, count), nil)
		}
		click(1)
		fixture.WantOutcomes(t, p, "accepted")
		click(2)
		fixture.WantJS(t, p, `!!document.querySelector("[aria-busy]")`, "false")
		click(1)
		fixture.WantOutcomes(t, p, "accepted")
		s.WantNotes("a", "wash", "cook")
	})
}

// publishSite has a form that saves itself into desk a, and a form of desk b. lastSaved returns the newest note of desk a.
func publishSite(t *testing.T) (s *fixture.Site, lastSaved func() string) {
	draft := fixture.Within(views.Form(fixture.AddNote, "/note/a", views.FormAutosaves()), fixture.NoteFields("draft"))
	s = fixture.NewSite(t, fixture.Within(views.Object(fixture.Desks.Ref("a")), draft), fixture.NoteForm("publish", "b", "/note/b"))
	s.Tick("a")
	s.Tick("b")
	return s, func() string {
		notes := append([]string{""}, s.Desk("a").Notes...)
		return notes[len(notes)-1]
	}
}

func TestS48_SubmitFindsTheAutosavesCommitted(t *testing.T) {
	for _, first := range []string{"late", "lost"} {
		t.Run(first, func(t *testing.T) {
			fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
				s, lastSaved := publishSite(t)
				s.Open(p)
				var isDown atomic.Bool
				gate, found := make(chan struct{}), make(chan string, 1)
				s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
					switch {
					case r.URL.Path == "/note/b":
						found <- lastSaved()
					case r.URL.Path != "/note/a":
					case isDown.Load():
						w.WriteHeader(http.StatusBadGateway)
						return
					default:
						select {
						case <-gate:
						case <-t.Context().Done():
						}
					}
					next.ServeHTTP(w, r)
				})
				if first == "lost" {
					isDown.Store(true)
					p.Type("#draft", "First and last")
					p.WaitFor(`document.querySelector("[data-ls-saving=failed]")`)
					isDown.Store(false)
				} else {
					p.Type("#draft", "First")
					p.WaitFor(`document.querySelector("[data-ls-saving=saving]")`)
					p.Eval(`draft.blur()`, nil)
					p.Type("#draft", " and last")
				}
				p.Click("#publish-go")
				fixture.WantJS(t, p, `publish.form.ariaBusy`, "true")
				close(gate)
				p.WaitFor(`!publish.form.ariaBusy`)
				if got := <-found; got != "First and last" {
					t.Errorf("the handler found the text %q", got)
				}
			})
		})
	}
}

func TestS48_SubmitFollowsRemove(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		s := fixture.OrderSite(t)
		s.StoreOrder(fixture.Order{Title: "Desk", Lines: []fixture.OrderLine{{Item: "a"}, {Item: "b"}, {Item: "c"}}})
		s.Open(p)
		wantRows := func(want string) {
			t.Helper()
			if got := fmt.Sprint(s.Desk("a").Order.Lines); got != want {
				t.Errorf("the stored rows are %s, want %s", got, want)
			}
		}
		arrived, release := s.HoldFirst(fixture.IsSubmit)
		p.Click(".row button")
		arrived()
		p.Click("#save")
		p.Click("#save")
		fixture.WantJS(t, p, `[save.form.ariaBusy, `+fixture.AsksBeforeLeaving+`]`, "true,true")
		release()
		fixture.WantOutcomes(t, p, "accepted")
		wantRows("[{b} {c}]")

		s.TakePosts()
		s.LoseAnswers(false)
		p.Eval(`document.querySelector(".row button").click(); window.result = Lockstep.submit(save.form); save.click()`, nil)
		p.WaitFor(`save.form.innerText.includes("This was not sent")`)
		p.Eval(`void result.then(({status}) => outcomes.push(status))`, nil)
		fixture.WantOutcomes(t, p, "refused")
		fixture.WantJS(t, p, `[save.form.ariaBusy, `+fixture.AsksBeforeLeaving+`]`, ",false")
		if posts := s.TakePosts(); posts != "/order" {
			t.Errorf("the requests are %q, want only that of Remove", posts)
		}
	})
}

func TestS48_SubmitOfAnotherLibraryFollowsRemove(t *testing.T) {
	for _, library := range fixture.HtmxVersions {
		t.Run(library.Name, func(t *testing.T) {
			s, p := fixture.NewBoostedSite(t, library), fixture.InChromium(t)
			p.Goto(s.URL + "/contact")
			fixture.AwaitPage(p, "contact")
			p.Eval(`window.answers = 0; for (const type of ["htmx:afterOnLoad", "htmx:after:request"]) document.addEventListener(type, () => answers++)`, nil)
			arrived, release := s.HoldFirst(fixture.IsSubmit)
			p.Click(".remove")
			arrived()
			p.Click("#save")
			fixture.WantJS(t, p, `save.form.ariaBusy`, "true")
			release()
			p.WaitFor(`answers >= 2`)
			s.WantStored(func(c *fixture.Contact) { c.Phones = c.Phones[1:] })
		})
	}
}

// visitSite has a form whose next page is /thanks, and links that are visits, to its own path and to /thanks.
func visitSite(t *testing.T, p fixture.Window) *fixture.Site {
	s := fixture.NewSite(t, `<div data-ls-visit="/"><a id="tab" href="/?tab=2">Tab</a><a id="away" href="/thanks?by=link">Away</a>`,
		fixture.NoteForm("w", "a", "/last/a"), `</div>`)
	s.Open(p)
	p.Eval(`{ const real = setTimeout; window.setTimeout = (f, ms) => ms === 3000 ? 0 : real(f, ms) }; 0`, nil) // a visit waits without a limit
	return s
}

func TestS48_LinkFollowsASubmitAndReplacesItsNextPage(t *testing.T) {
	for _, c := range []struct{ text, link, address, shown string }{
		{"good", "#away", "/thanks?by=link", "Thanks."},
		{"good", "#tab", "/?tab=2", "Thanks."},
		{"bad", "#away", "/thanks?by=link", "Not this note."},
		{"bad", "#tab", "/?tab=2", "Not this note."},
	} {
		t.Run(c.text+c.link, func(t *testing.T) {
			fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
				s := visitSite(t, p)
				p.Eval(`window.visits = []; addEventListener("lockstep:visit", () => visits.push(location.pathname + location.search))`, nil)
				arrived, release := s.HoldFirst(fixture.IsSubmit)
				sendNote(p, "w", c.text)
				arrived()
				p.Click(c.link)
				release()
				p.WaitFor(fmt.Sprintf(`visits.length && outcomes.length && document.body.innerText.split(%q).length === 2`, c.shown))
				fixture.WantJS(t, p, `visits`, c.address)
				fixture.WantJS(t, p, `!!document.querySelector("form[aria-busy]")`, "false")
			})
		})
	}
}

func TestMessageOfAFormThatStaysOutlastsOnlyTheLinkThatHasWaitedForIt(t *testing.T) {
	for _, disposition := range []string{"inline", "attachment"} {
		t.Run(disposition, func(t *testing.T) {
			form := fixture.Within(views.Form(fixture.SaveOrder, "/order"), `<input type="hidden" name="title" value="tea"><button id="go">Order</button>`)
			s := fixture.NewSite(t, `<div data-ls-visit><a id="first" href="/?first">First</a> <a id="second" href="/?second">Second</a>`,
				fixture.Within(views.Object(fixture.Desks.Ref("a")), form), `</div>`)
			p := fixture.InChromium(t)
			s.Open(p)
			arrived, release := s.HoldFirst(fixture.IsSubmit)
			p.Click("#go")
			arrived()
			held, answerLink := context.WithCancel(t.Context())
			s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
				if r.URL.Query().Has("first") {
					<-held.Done()
					w.Header().Set("Content-Disposition", disposition)
				}
				next.ServeHTTP(w, r)
			})
			p.Click("#first")
			release()
			fixture.WantOutcomes(t, p, "accepted")
			answerLink()
			const flash = `document.querySelector("[data-ls-flash]").textContent`
			p.WaitFor(`!document.querySelector("[data-ls-loading]")`)
			fixture.WantJS(t, p, flash, "Saved <now>.")
			p.Click("#second")
			p.WaitFor(`location.search === "?second"`)
			fixture.WantJS(t, p, flash, "")
		})
	}
}

func TestS48_SentTextIsNotSentAgain(t *testing.T) {
	for _, c := range []struct {
		name, keys, left string
		want             []string
		outcomes         []string
	}{
		{"typing on", "One\rTwo", "Two", []string{"One"}, []string{"accepted"}},
		{"queued", "One\rTwo\rOne\rFour", "Four", []string{"One", "Two", "One"}, []string{"accepted", "accepted", "accepted"}},
		{"refused", "bad\rTwo\r", "badTwo", nil, []string{"refused", "refused"}},
		{"retyped", "One\r" + strings.Repeat(kb.Backspace, 3) + "One more\r", "", []string{"One", "One more"}, []string{"accepted", "accepted"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			s, p := notesSite(t), fixture.InChromium(t)
			s.Open(p)
			_, release := s.HoldFirst(fixture.IsSubmit)
			p.Type("#x", c.keys)
			release()
			fixture.WantOutcomes(t, p, c.outcomes...)
			s.WantNotes("a", c.want...)
			fixture.WantJS(t, p, `[x.value, x.selectionStart]`, fmt.Sprint(c.left, ",", len(c.left)))
		})
	}
}

func TestS48_QueuedSubmitThatHasLostTextKeepsItsKey(t *testing.T) {
	s, p := notesSite(t), fixture.InChromium(t)
	s.Open(p)
	_, release := s.HoldFirst(fixture.IsSubmit)
	p.Type("#x", "One\rTwo\r")
	s.LoseAnswers(true)
	release()
	fixture.WantOutcomes(t, p, "accepted", "unknown")
	s.InterceptWith(nil)
	p.Keys("\r")
	fixture.WantOutcomes(t, p, "accepted")
	s.WantNotes("a", "One", "Two")
	fixture.WantJS(t, p, `x.value`, "")
}

func TestS48_TypingOnCorrectsAFieldThatShowsWhatIsStored(t *testing.T) {
	s, p := fixture.OrderSite(t), fixture.InChromium(t)
	s.Open(p)
	_, release := s.HoldFirst(fixture.IsSubmit)
	p.Type("#title", "Ann\re\r")
	release()
	fixture.WantOutcomes(t, p, "accepted", "accepted")
	s.WantStored("ANNE,Graz,at")
}

func TestLinkAsksOnceOnIOS(t *testing.T) {
	s, p := fixture.NewSite(t, `<a id="plain" href="/plain">Plain</a><a id="top" href="#top">Top</a>`, fixture.NoteForm("x", "a", "/note/a")), fixture.InChromium(t)
	p.BeforeEveryPage(`Object.defineProperty(navigator, "userAgent", {value: "Mozilla/5.0 (iPhone; CPU iPhone OS 17_0 like Mac OS X)"})`)
	s.Open(p)
	arrived, release := s.HoldFirst(fixture.IsSubmit)
	defer release()
	sendNote(p, "x", "One")
	arrived()
	p.AnswerDialogs(false)
	p.Click("#top")
	p.Click("#plain")
	fixture.WantJS(t, p, `x.form.ariaBusy`, "true")
	p.AnswerDialogs(true)
	p.Click("#plain")
	p.WaitFor(`document.title === "Plain"`)
	if got := p.Dialogs(); len(got) != 2 || !strings.Contains(got[0], "not saved") || got[0] != got[1] {
		t.Errorf("the questions are %q, want the client's own for each click", got)
	}
}
