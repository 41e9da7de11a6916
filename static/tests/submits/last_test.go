package submits_test

import (
	"context"
	"net/http"
	"net/url"
	"strings"
	"testing"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

const (
	withVisits = `data-ls-visit="/"`
	inDialog   = `<dialog open data-ls-modal="/teas">`
	onEachPage = `<section>`
	isOnList   = `location.search === "" && !window.x && document.readyState === "complete"`
	notSaved   = "Your later changes were not saved.|You had entered: Tea pot"
	messages   = `[...document.querySelectorAll("[data-ls-flash] p, [data-ls-outcome]")].map((p) => p.textContent).filter((text) => text !== "Added.").join("|")`
)

// teaSite shows a form at /teas?new=1, after the start tag around. With onEachPage, /teas has it too.
type teaSite struct {
	*fixture.Site
	routes http.Handler
}

func openTeaSite(t *testing.T, p fixture.Window, attributes, around string, answer web.Answer, opts ...views.FormOption) *teaSite {
	form := fixture.Within(views.Form(fixture.AddNote, "/teas", opts...), fixture.NoteFields("x"))
	return openTeaSiteWith(t, p, attributes, around, answer, form)
}

// openTeaSiteWith takes the form, which sends a note to /teas or an order to /orders.
func openTeaSiteWith(t *testing.T, p fixture.Window, attributes, around string, answer web.Answer, form templ.Component) *teaSite {
	s := &teaSite{Site: fixture.NewSite(t)}
	page := func(r *http.Request) (templ.Component, error) {
		content := fixture.Parts()
		if r.URL.Query().Has("new") || r.URL.Path == "/orders" || strings.HasPrefix(around, onEachPage) {
			content = fixture.Parts(around, fixture.Within(views.Object(fixture.Desks.Ref("a")), form))
		}
		return fixture.Parts(`<!doctype html><html lang="en" data-ls-merge="false"><head><title>Teas</title><link rel="icon" href="/lockstep/none">`, views.Script(),
			`</head><body `, attributes, `>`, views.Flash(), `<main><a id="add" href="/teas?new=1">New</a>`, content, `</main></body></html>`), nil
	}
	r := chi.NewRouter()
	r.Use(s.Live.Middleware)
	r.Get("/teas", s.Live.Page(page))
	answer.Editable = []string{"text"} // a script adds the text of an editor
	r.Post("/teas", web.Action(s.Live, fixture.AddNote, web.To(fixture.Desks.Ref("a")), answer))
	answer.Again, answer.Editable = page, nil
	r.Post("/orders", web.Action(s.Live, fixture.SaveOrder, web.To(fixture.Desks.Ref("a")), answer))
	s.routes = r
	s.hold(func(*http.Request) bool { return false })
	s.Tick("a")
	p.Goto(s.URL + "/teas?new=1")
	fixture.Connected(p)
	return s
}

var toList = web.Answer{Next: "/teas", Flash: "Added."}

// endings are the ways in which a submit ends a dialog with an address.
var endings = []struct {
	name, attributes string
	answer           web.Answer
	option           views.FormOption
}{
	{"next page", withVisits, toList, views.FormWarnsUnsaved()},
	{"next page, without visits", "", toList, views.FormWarnsUnsaved()},
	{"the form closes the dialog", withVisits, web.Answer{Stay: true}, views.FormClosesDialog()},
	{"the form closes the dialog, without visits", "", web.Answer{Stay: true}, views.FormClosesDialog()},
}

// hold delays the requests that match until its result is called.
func (s *teaSite) hold(matches func(*http.Request) bool) (release func()) {
	held, release := context.WithCancel(s.T.Context())
	s.InterceptWith(func(w http.ResponseWriter, r *http.Request, _ http.Handler) {
		if matches(r) {
			<-held.Done()
		}
		s.routes.ServeHTTP(w, r)
	})
	return release
}

func TestS48_DialogWithAnAddressSendsNoSubmitAfterItsLast(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		wantOneTea := func(t *testing.T, s *teaSite) {
			t.Helper()
			p.WaitFor(isOnList)
			fixture.WaitJS(p, messages, notSaved)
			s.WantNotes("a", "Tea po")
		}
		for _, e := range endings {
			t.Run(e.name, func(t *testing.T) {
				s := openTeaSite(t, p, e.attributes, inDialog, e.answer, e.option)
				release := s.hold(fixture.IsSubmit)
				p.Type("#x", "Tea po\rt\r")
				release()
				wantOneTea(t, s)
			})
		}
		for _, attributes := range []string{withVisits, ""} {
			t.Run("without a second Enter "+attributes, func(t *testing.T) {
				s := openTeaSite(t, p, attributes, inDialog, toList, views.FormWarnsUnsaved())
				p.Eval(`confirm = () => false; 0`, nil)
				release := s.hold(fixture.IsSubmit)
				p.Type("#x", "Tea po\rt")
				release()
				wantOneTea(t, s)
				p.WaitFor(`document.body.innerText.includes("Added.")`)
			})
		}
		t.Run("while the next page loads", func(t *testing.T) {
			s := openTeaSite(t, p, withVisits, inDialog, toList, views.FormWarnsUnsaved())
			release := s.hold(func(r *http.Request) bool { return *r.URL == url.URL{Path: "/teas"} && !fixture.IsSubmit(r) })
			p.Type("#x", "Tea po\r")
			p.WaitFor(`document.body.hasAttribute("data-ls-loading")`)
			p.Keys("t\r")
			release()
			wantOneTea(t, s)

			// No draft invites the user to send it again.
			p.Eval(fixture.GoBack, nil)
			p.WaitFor(`window.x?.value === ""`)
		})
		t.Run("and then the stored text again", func(t *testing.T) {
			s := openTeaSite(t, p, withVisits, inDialog, toList)
			release := s.hold(fixture.IsSubmit)
			p.Type("#x", "Tea po\rt\r\b\r")
			release()
			wantOneTea(t, s)
		})
		t.Run("and then Escape", func(t *testing.T) {
			s := openTeaSite(t, p, withVisits, inDialog, toList)
			release := s.hold(fixture.IsSubmit)
			p.Type("#x", "Tea po\rt\r\x1b")
			p.WaitFor(`!document.querySelector("dialog[open]")`)
			release()
			wantOneTea(t, s)
		})
	})
}

func TestS48_DialogWithAnAddressSendsTheSubmitsThatItsFirstDoesNotEnd(t *testing.T) {
	p := fixture.InChromium(t)
	t.Run("the first is refused", func(t *testing.T) {
		s := openTeaSite(t, p, withVisits, inDialog, toList)
		release := s.hold(fixture.IsSubmit)
		p.Type("#x", "bad\r\b\b\bgood\r")
		release()
		p.WaitFor(isOnList + ` || !x.form.ariaBusy`)
		s.WantNotes("a", "good")
	})
	t.Run("the dialog stays", func(t *testing.T) {
		s := openTeaSite(t, p, withVisits, inDialog, web.Answer{Next: "/teas?new=1"})
		release := s.hold(fixture.IsSubmit)
		p.Type("#x", "One\rTwo\r")
		release()
		p.WaitFor(noFormIsBusy)
		s.WantNotes("a", "One", "Two")
	})
	t.Run("the dialog was opened again", func(t *testing.T) {
		s := openTeaSite(t, p, withVisits, inDialog, toList)
		release := s.hold(fixture.IsSubmit)
		p.Eval(`{ const real = setTimeout; window.setTimeout = (f, ms) => real(f, ms === 3000 ? 0 : ms) }; 0`, nil) // the wait of a visit
		p.Type("#x", "Tea\r\x1b")
		p.WaitFor(isOnList)
		p.Click("#add")
		p.WaitFor(`!!window.x`)
		p.Type("#x", "Cup\r")
		release()
		p.WaitFor(isOnList)
		s.WantNotes("a", "Tea", "Cup")
	})
}

func TestS48_FormThatIsLeftSendsNoPartOfAText(t *testing.T) {
	cases := []struct {
		name, around string
		answer       web.Answer
		options      []views.FormOption
	}{
		{"page", "", toList, nil},
		{"dialog that the next page has too", onEachPage + "<dialog open>", toList, nil},
		{"each click counts", inDialog, toList, []views.FormOption{views.FormCountsEachClick()}},
		{"dialog that closes", "<dialog open>", web.Answer{Stay: true}, []views.FormOption{views.FormClosesDialog()}},
	}
	p := fixture.InChromium(t)
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			s := openTeaSite(t, p, withVisits, c.around, c.answer, c.options...)
			release := s.hold(fixture.IsSubmit)
			p.Type("#x", "Tea po\rt\r")
			release()
			p.WaitFor(`location.search === "" || x.closest("dialog")?.open === false`)
			s.WantNotes("a", "Tea po", "Tea pot")
		})
	}
}

func TestS48_FormThatStaysOnlyForLaterTypingKeepsTheWholeText(t *testing.T) {
	for _, c := range []struct {
		name, attributes, around string
		answer                   web.Answer
		option                   views.FormOption
	}{
		{"declined visit", withVisits, "", toList, views.FormWarnsUnsaved()},
		{"declined load", "", "", toList, views.FormWarnsUnsaved()},
		{"dialog that would close", withVisits, inDialog, web.Answer{Stay: true, Flash: "Added."}, views.FormClosesDialog()},
	} {
		t.Run(c.name, func(t *testing.T) {
			p := fixture.InChromium(t)
			p.AnswerDialogs(false)
			s := openTeaSite(t, p, c.attributes, c.around, c.answer, c.option)
			release := s.hold(fixture.IsSubmit)
			p.Type("#x", "Tea po\rt")
			release()
			p.WaitFor(noFormIsBusy)
			fixture.WantJS(t, p, `x.value`, "Tea pot")
			p.WaitFor(`document.body.innerText.includes("Added.")`)
			s.WantNotes("a", "Tea po")
		})
	}
}

func TestS48_UserWhoDeclinesALinkLearnsThatTheirSubmitIsStored(t *testing.T) {
	p := fixture.InChromium(t)
	p.AnswerDialogs(false)
	s := openTeaSite(t, p, withVisits, inDialog+`<a id="help" href="/teas?help=1">Help</a>`, toList, views.FormWarnsUnsaved())
	isHelp := func(r *http.Request) bool { return r.URL.Query().Has("help") }
	answer := s.hold(fixture.IsSubmit)
	p.Type("#x", "Tea po\rt")
	p.Click("#help")
	showHelp := s.hold(isHelp)
	answer()
	p.WaitFor(noFormIsBusy)
	showHelp()
	p.WaitFor(`document.body.innerText.includes("Added.")`)
	fixture.WantJS(t, p, `x.value`, "Tea pot")
}

func TestS48_DialogQuotesWhatIsTypedWhileTheBrowserLoadsItsNextPage(t *testing.T) {
	p := fixture.InChromium(t)
	s := openTeaSite(t, p, "", inDialog, toList, views.FormWarnsUnsaved())
	// The DevTools protocol holds commands during a load, so the page types the letter itself.
	p.Eval(`addEventListener("beforeunload", () => document.execCommand("insertText", false, "t"))`, nil)
	p.Type("#x", "Tea po\r")
	p.WaitFor(isOnList)
	fixture.WaitJS(p, messages, notSaved)
	s.WantNotes("a", "Tea po")
}

func TestS48_DialogQuotesTheLaterTextOfAnEditor(t *testing.T) {
	form := fixture.Within(views.Form(fixture.AddNote, "/teas", views.FormWarnsUnsaved()),
		`<div id="x" contenteditable></div><button id="go">Add</button>`)
	for name, clicksAgain := range map[string]bool{"typing on": false, "a second submit": true} {
		t.Run(name, func(t *testing.T) {
			p := fixture.InChromium(t)
			s := openTeaSiteWith(t, p, withVisits, inDialog, toList, form)
			p.Eval(`go.form.addEventListener("formdata", ({formData}) => formData.set("text", x.textContent))`, nil)
			release := s.hold(fixture.IsSubmit)
			p.Type("#x", "Tea po")
			p.Click("#go")
			p.Type("#x", "t")
			if clicksAgain {
				p.Click("#go")
			}
			release()
			p.WaitFor(isOnList)
			fixture.WaitJS(p, messages, notSaved)
			s.WantNotes("a", "Tea po")
		})
	}
}

func TestS48_DialogThatItsNextPageShowsAgainTakesTheNextText(t *testing.T) {
	p := fixture.InChromium(t)
	s := openTeaSite(t, p, withVisits, inDialog, web.Answer{Next: "/teas?new=1&after=7"})
	release := s.hold(fixture.IsSubmit)
	p.Type("#x", "Tea\rCu")
	release()
	p.WaitFor(noFormIsBusy)
	p.Keys("p\r")
	p.WaitFor(noFormIsBusy)
	s.WantNotes("a", "Tea", "Cup")
}

func TestS48_FormOnTheNextPageSendsItsWholeText(t *testing.T) {
	p := fixture.InChromium(t)
	s := openTeaSite(t, p, withVisits, onEachPage, toList)
	answer := s.hold(fixture.IsSubmit)
	p.Type("#x", "Milk\rMi")
	// The first submit ends only when it has a copy of the page, which it requests after the visit.
	p.Eval(`window.copy = Promise.withResolvers(); const real = fetch
		window.fetch = async (url, options) => (location.search === "" && !options.method && await copy.promise, real(url, options)); 0`, nil)
	answer()
	p.WaitFor(`location.search === ""`)
	p.Type("#x", "Milkshake\r")
	p.Eval(`copy.resolve()`, nil)
	p.WaitFor(noFormIsBusy)
	s.WantNotes("a", "Milk", "Milkshake")
}

func TestS48_FormThatIsLeftKeepsNoPartOfATextInItsDraft(t *testing.T) {
	p := fixture.InChromium(t)
	s := openTeaSite(t, p, withVisits, "<dialog open>", toList)
	release := s.hold(fixture.IsSubmit)
	p.Type("#x", "Tea po\rt")
	release()
	p.WaitFor(isOnList)
	p.Eval(fixture.GoBack, nil)
	fixture.WaitJS(p, `window.x?.value`, "Tea pot")
}

func TestS48_FormThatItsNextPageShowsAgainSendsEachTextOnce(t *testing.T) {
	p := fixture.InChromium(t)
	s := openTeaSite(t, p, withVisits, onEachPage, toList)
	release := s.hold(fixture.IsSubmit)
	p.Type("#x", "Milk\rEggs\r")
	release()
	p.WaitFor(`location.search === ""`)
	s.WantNotes("a", "Milk", "Eggs")
}

func TestS48_DialogReportsASecondSubmitThatHasWaitedForRows(t *testing.T) {
	row := func(ctx context.Context) templ.Component {
		var parts []any
		for row := range views.Rows(ctx, "lines", []string{"tea"}) {
			parts = append(parts, `<input`, views.Field(ctx, row.Name("item"), "tea"), `><button id="remove"`, row.Remove(), `>Remove</button>`)
		}
		return fixture.Parts(parts...)
	}
	for _, e := range endings {
		t.Run(e.name, func(t *testing.T) {
			p := fixture.InChromium(t)
			p.AnswerDialogs(true)
			form := fixture.Within(views.Form(fixture.SaveOrder, "/orders", e.option), `<input id="x" name="title"><button id="go">Order</button>`, row)
			s := openTeaSiteWith(t, p, e.attributes, inDialog, e.answer, form)
			release := s.hold(fixture.IsSubmit)
			p.Type("#x", "first\r")
			p.Click("#remove")
			p.Click("#go")
			release()
			p.WaitFor(isOnList)
			if loadsAtOnce := e.attributes == "" && e.answer.Next != ""; !loadsAtOnce {
				fixture.WaitJS(p, messages, "Your later changes were not saved.")
			} else if len(p.Dialogs()) != 1 {
				t.Errorf("the browser has asked %d times before it left the waiting submit, want once", len(p.Dialogs()))
			}
			if lines := s.Desk("a").Order.Lines; len(lines) != 1 {
				t.Errorf("the order has the lines %v, want the one of the first submit", lines)
			}
		})
	}
}
