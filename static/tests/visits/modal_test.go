package visits_test

import (
	"context"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"testing"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/realtime"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

const (
	escape      = "\x1b"
	listAddress = "/rows?q=a"
	byQuery     = listAddress + "&edit="
	byPath      = "/rows/edit?q=a&edit="
	withVisits  = `data-ls-merge data-ls-visit="/"`
)

// checkedRows has 60 rows, and a form for their checkboxes. Its key is the number of the first row, and the start of the rows' links.
var checkedRows = views.Keyed1("checked_rows", fixture.WholeDesk, func(key string, d fixture.Desk) templ.Component {
	start, link, _ := strings.Cut(key, " ")
	first, _ := strconv.Atoi(start)
	var rows []any
	for i := first; i < first+60; i++ {
		if d.Order.Title != fmt.Sprint("DELETE ", i) {
			rows = append(rows, fmt.Sprintf(`<p id="row%d"><input type="checkbox" name="text" value="%[1]d" form="selection%s">`+
				` <a id="edit%[1]d" href="%[3]s%[1]d">Edit</a></p>`, i, start, link))
		}
	}
	form := views.Form(fixture.AddNote, "/rows/open", views.FormAttrs(templ.Attributes{"id": "selection" + start}))
	content := fixture.Parts(fixture.Parts(rows...), fixture.Within(form))
	if first > 0 { // the second page has its rows inside the form
		content = fixture.Within(form, rows...)
	}
	return fixture.Parts(`<div><i>`, d.Ticks, `</i>`, content, `</div>`)
})

var rowEditor = views.Component1("row_editor", fixture.WholeDesk, func(d fixture.Desk) templ.Component {
	form := fixture.Within(views.Form(fixture.SaveOrder, "/rows/save", views.FormWarnsUnsaved()), func(ctx context.Context) templ.Component {
		return fixture.Parts(`<input id="name" autofocus`, views.Field(ctx, "title", ""), `>`, views.FieldError("title"),
			`<button id="save">Save</button><button id="sure"`, views.Confirm("Sure?"), `>Ask</button>`)
	})
	return fixture.Parts(`<div><i id="ticks">`, d.Ticks, `</i>`, form, `</div>`)
})

// modalSite is a list of two pages whose rows open a dialog, and a window in which one row is checked.
type modalSite struct {
	*fixture.Site
	p      fixture.Window
	routes http.Handler
	row    string
	top    string // of that row in the window
}

// modalPage shows stored in each page of the list, outside of its Object.
func modalPage(r *http.Request, attributes, link, stored string) templ.Component {
	query := r.URL.Query()
	if r.Method == http.MethodPost {
		query = web.PageURL(r).Query()
	}
	desk := views.Object(fixture.Desks.Ref("a"))
	first, next, dialog := "0", `<a rel="next" href="`+listAddress+`&more=1">More</a>`, fixture.Parts()
	if query.Has("more") {
		first, next = "60", ""
	}
	if query.Has("edit") {
		dialog = fixture.Parts(`<dialog open data-ls-modal="`+listAddress+`"><a id="cancel" href="`+listAddress+`">Cancel</a>`,
			`<form method="dialog"><button id="close">Close</button></form>`, fixture.Within(desk, rowEditor,
				fixture.Within(views.Form(fixture.AddNote, "/rows/note"), fixture.NoteFields("note")),
				fixture.Within(views.Form(fixture.AddNote, "/rows/note", views.FormKey("last"), views.FormClosesDialog()), fixture.NoteFields("last"))), `</dialog>`)
	}
	return fixture.Parts(`<!doctype html><html lang="en" data-ls-merge="false"><head><title>Rows</title><link rel="icon" href="/lockstep/none">`, views.Script(),
		`</head><body `, attributes, `><main><form action="/rows"><input id="q" name="q" value="`, query.Get("q"), `"></form>`,
		`<a id="file" href="/file" target="_self">File</a><div data-ls-more><section><b>:`, stored, `</b>`,
		fixture.Within(desk, checkedRows.Each("rows"+first, first+" "+link)), `</section>`, next, `</div>`, dialog, `</main>`, views.Flash(), `</body></html>`)
}

func openModalSite(t *testing.T, p fixture.Window, attributes, link string, row int) *modalSite {
	s := &modalSite{Site: fixture.NewSite(t), p: p, row: strconv.Itoa(row)}
	page := func(r *http.Request) (templ.Component, error) {
		state, err := fixture.Desks.Ref("a").Snapshot(r.Context(), s.Runtime)
		return modalPage(r, attributes, link, state.Order.Title+strings.Join(state.Notes, "")), err
	}
	desk := web.To(fixture.Desks.Ref("a"))
	r := chi.NewRouter()
	r.Use(s.Live.Middleware)
	r.Get("/rows", s.Live.Page(page))
	r.Get("/rows/edit", s.Live.Page(page))
	r.Get("/file", func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusNoContent) }) // the page stays, as for a download
	r.Post("/rows/save", web.Action(s.Live, fixture.SaveOrder, desk, web.Answer{Next: listAddress, Again: page, Flash: "Saved."}))
	r.Post("/rows/note", web.Action(s.Live, fixture.AddNote, desk, web.Answer{Stay: true, Again: page, Flash: "Noted."}))
	r.Post("/rows/open", web.Action(s.Live, fixture.AddNote, desk, web.Answer{Next: link + s.row, Again: page, Flash: "Opened."}))
	s.routes = r
	s.setOutage(false)
	s.Tick("a")

	p.Goto(s.URL + listAddress)
	fixture.Connected(p)
	if row >= 60 {
		p.Eval(`void scrollTo(0, 1e5)`, nil)
		p.WaitFor(`!!window.row60`)
	}
	p.Eval(`void row`+s.row+`.scrollIntoView({block: "center"})`, nil)
	p.Click("#row" + s.row + " input")
	s.top = p.String(`String(row` + s.row + `.getBoundingClientRect().top)`)
	return s
}

func (s *modalSite) setOutage(isDown bool) {
	s.InterceptWith(func(w http.ResponseWriter, r *http.Request, _ http.Handler) {
		if isDown {
			w.WriteHeader(http.StatusBadGateway)
		} else {
			s.routes.ServeHTTP(w, r)
		}
	})
}

// hold delays the requests for a path until its result is called.
func (s *modalSite) hold(path string) (release func()) {
	held, release := context.WithCancel(s.T.Context())
	s.InterceptWith(func(w http.ResponseWriter, r *http.Request, _ http.Handler) {
		if r.URL.Path == path {
			<-held.Done()
		}
		s.routes.ServeHTTP(w, r)
	})
	return release
}

func (s *modalSite) open() {
	s.T.Helper()
	s.p.Click("#edit" + s.row)
	s.wantOpen()
}

func (s *modalSite) wantOpen() {
	s.T.Helper()
	s.p.WaitFor(`!!document.querySelector("dialog:modal") && location.search.includes("edit")`)
	s.wantList("name")
}

func (s *modalSite) wantClosed() {
	s.T.Helper()
	s.p.WaitFor(`!document.querySelector("dialog") && location.href.endsWith("` + listAddress + `")`)
	s.wantList("edit" + s.row)
}

// wantList checks the filter, the scroll position, the checked row and the focus.
func (s *modalSite) wantList(focus string) {
	s.T.Helper()
	s.p.WaitFor(`Math.abs(window.row` + s.row + `?.getBoundingClientRect().top - ` + s.top + `) < 2`)
	fixture.WaitJS(s.p, `[...document.querySelectorAll("#q,:checked")].map((field) => field.value)`, "a,"+s.row)
	fixture.WantJS(s.T, s.p, `document.activeElement.id`, focus)
}

func (s *modalSite) reload() {
	s.p.Eval(`window.isOld = true; void setTimeout(() => location.reload())`, nil)
	s.p.WaitFor(`!window.isOld && document.readyState === "complete"`)
}

// answer makes the user agree to questions or decline them, and counts them in window.questions.
func (s *modalSite) answer(agrees bool) {
	s.p.Eval(fmt.Sprintf(`window.questions = 0; void (window.confirm = () => (questions++, %t))`, agrees), nil)
}

func TestDialogKeepsTheListBehindIt(t *testing.T) {
	for name, c := range map[string]struct {
		attributes, link string
		row              int
	}{
		"query":                  {withVisits, byQuery, 20},
		"other path":             {withVisits, byPath, 80},
		"no merge, and own path": {"data-ls-visit", byQuery, 80},
	} {
		t.Run(name, func(t *testing.T) {
			fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
				s := openModalSite(t, p, c.attributes, c.link, c.row)
				for _, button := range []string{"#cancel", "#close"} {
					s.open()
					p.Click(button)
					s.wantClosed()
				}
				s.open()
				p.Eval(fixture.GoBack, nil)
				s.wantClosed()
				p.Eval(`void setTimeout(() => history.forward())`, nil)
				s.wantOpen()
				s.reload()
				s.wantOpen()
				p.Keys(escape)
				s.wantClosed()

				s.open()
				p.Keys("taken\r")
				p.WaitText("dialog [data-ls-error]", "This title is taken.")
				s.Push(p)
				s.wantOpen()
				fixture.Enter(p, "#name", "free")
				p.Click("#save")
				s.wantClosed()
				p.WaitText("body > [data-ls-flash]", "Saved.")
				p.WaitText("section:has(#row"+s.row+") i", strconv.Itoa(s.Tick("a")))
			})
		})
	}
}

func TestListBehindADialogShowsWhatItHasSaved(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		s := openModalSite(t, p, withVisits, byQuery, 80)
		wantShown := func(want string) {
			t.Helper()
			fixture.WaitJS(p, `[...document.querySelectorAll("b,[data-ls-flash]")].map((one) => one.textContent)`, want)
			s.wantClosed()
		}
		s.open()
		p.Keys("first\r")
		wantShown(":FIRST,:FIRST,Saved.")
		s.open()
		p.Type("#last", "x\r")
		wantShown(":FIRSTx,:FIRSTx,Noted.")

		s.open()
		s.answer(true)
		release := s.hold("/rows/save")
		p.Keys("later\r" + escape)
		s.wantClosed()
		release()
		wantShown(":LATERx,:LATERx,Saved.")
	})
}

func TestLateAnswerLeavesTheNextDialogOpen(t *testing.T) {
	p := fixture.InChromium(t)
	s := openModalSite(t, p, withVisits, byQuery, 20)
	s.open()
	release := s.hold("/rows/note")
	p.Type("#last", "x\r"+escape)
	p.Click("#edit21")
	p.WaitFor(`location.search.endsWith("21")`)
	release()
	p.WaitText(":modal [data-ls-flash]", "Noted.")
}

func TestDialogKeepsTheUnsentTextOfAFilter(t *testing.T) {
	p := fixture.InChromium(t)
	openModalSite(t, p, withVisits, byQuery, 2)
	fixture.Enter(p, "#q", "tea")
	p.Click("#edit2")
	p.WaitFor(`!!document.querySelector(":modal")`)
	p.Keys(escape)
	p.WaitFor(`!document.querySelector("dialog")`)
	fixture.WantJS(t, p, `q.value`, "tea")
}

func TestDialogGivesUpItsAddressDespiteADownload(t *testing.T) {
	p := fixture.InChromium(t)
	s := openModalSite(t, p, withVisits, byQuery, 2)
	s.open()
	release := s.hold("/rows")
	p.Keys(escape)
	p.WaitFor(`!!document.querySelector("lockstep-progress")`)
	p.Eval(`addEventListener("beforeunload", () => (window.hasBegun = true)); file.click()`, nil)
	p.WaitFor(`!!window.hasBegun`)
	release()
	s.wantClosed()
}

func TestDialogAsksOnceAboutUnsavedEntries(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		s := openModalSite(t, p, withVisits, byQuery, 20)
		s.open()
		p.Keys("half")
		s.answer(false)
		for i, leave := range []func(){
			func() { p.Keys(escape) },
			func() { p.Keys(escape) }, // a page cannot prevent the second one
			func() { p.Click("#cancel") },
			func() { p.Click("#close") },
			func() { p.Click("#sure") },
			func() { p.Eval(fixture.GoBack, nil) },
		} {
			leave()
			fixture.WaitJS(p, `[questions, document.querySelector(":modal #name")?.value, location.search]`, fmt.Sprint(i+1, ",half,?q=a&edit=20"))
		}
		s.answer(true)
		p.Keys(escape)
		s.wantClosed()
		fixture.WantJS(t, p, `[questions, document.querySelector("lockstep-quotes")].join()`, "1,")
		p.Eval(fixture.GoBack, nil)
		fixture.WaitJS(p, `document.querySelector(":modal #name")?.value`, "half")
		p.Click("#sure")
		s.wantClosed()
		s.WantStored("HALF,,")
	})
}

func TestDialogClosesDuringAnOutage(t *testing.T) {
	p := fixture.InChromium(t)
	s := openModalSite(t, p, withVisits, byQuery, 20)
	s.open()
	p.Keys("given up")
	s.answer(true)
	s.setOutage(true)
	p.Click("#cancel")
	p.WaitFor(`!!document.querySelector("lockstep-progress") && !document.querySelector("dialog[open]")`)
	s.Push(p)
	s.wantList("edit20")
	s.setOutage(false)
	s.open() // mostly before the next try
	fixture.WantJS(t, p, `document.querySelector("#name").value`, "")

	s.setOutage(true)
	p.Keys(escape)
	p.WaitFor(`!!document.querySelector("lockstep-progress")`)
	s.setOutage(false)
	s.wantClosed()
}

func TestDialogShowsTheMessagesOfItsPage(t *testing.T) {
	fixture.InBothModes(t, func(t *testing.T, p fixture.Window, merge string) {
		s := openModalSite(t, p, `data-ls-visit="/" `+merge, byQuery, 20)
		wantReachable := func(text string) {
			t.Helper()
			p.WaitFor(fmt.Sprintf(`[...document.querySelectorAll("[role=status] > p")].some((p) => {
				const {x, y, width, height} = p.getBoundingClientRect()
				return p.textContent.includes(%q) && p.contains(document.elementFromPoint(x + width / 2, y + height / 2))
			})`, text))
		}
		s.open()
		p.Type("#note", "one\r")
		wantReachable("Noted.")
		p.Type("#last", "two\r")
		s.wantClosed()
		p.WaitText("body > [data-ls-flash]", "Noted.")

		s.open()
		p.Eval(`window.fetch = () => Promise.reject(new TypeError("offline")); window.WebSocket = class extends EventTarget { close() {} }; 0`, nil)
		if err := s.Live.Revoke(t.Context(), realtime.Revocation{Session: "one"}); err != nil { // closes the socket
			t.Fatal(err)
		}
		wantReachable("Connection lost")
		p.Keys(escape)
		p.WaitFor(`!document.querySelector(":modal")`)
		wantReachable("Connection lost")
	})
}

func TestDoubleClickInADialogDoesNotReachTheList(t *testing.T) {
	p := fixture.InChromium(t)
	s := openModalSite(t, p, withVisits, byQuery, 20)
	s.open()
	p.Keys("once")
	p.Click("#save")
	s.wantClosed()
	p.Eval(`row21.firstChild.dispatchEvent(new MouseEvent("click", {detail: 2, bubbles: true, cancelable: true}))`, nil)
	fixture.WantJS(t, p, `String(row21.firstChild.checked)`, "false")
}

func TestFocusStaysInTheListIfTheDialogHasDeletedItsRow(t *testing.T) {
	p := fixture.InChromium(t)
	openModalSite(t, p, withVisits, byQuery, 20).open()
	p.Keys("delete 20\r")
	p.WaitFor(`!document.querySelector("dialog,#row20") && document.activeElement === row21.parentElement`)
}

func TestFormWhoseNextOpensADialogIsReset(t *testing.T) {
	p := fixture.InChromium(t)
	openModalSite(t, p, withVisits, byQuery, 20)
	p.Eval(`void selection0.requestSubmit()`, nil)
	p.WaitText(":modal [data-ls-flash]", "Opened.")
	p.WaitFor(`!document.querySelector(":checked,form[aria-busy]")`)
}

func TestDialogWithoutVisitsClosesByALoad(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		openModalSite(t, p, "", byQuery, 20)
		p.Click("#edit20")
		p.WaitFor(`!!document.querySelector(":modal #name:focus") && document.readyState === "complete"`)
		p.Keys(escape)
		p.WaitFor(`location.search === "?q=a" && document.readyState === "complete"`)
		p.Eval(fixture.GoBack, nil)
		p.WaitFor(`!!document.querySelector(":modal")`)
	})
}
