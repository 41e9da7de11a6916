package static_test

import (
	"context"
	"database/sql"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"sync"
	"testing"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/files"
)

// This file tests forms on the real server, in pages whose links and forms htmx or Turbo takes.

// neighbour is a library that takes links and forms.
type neighbour struct {
	name     string
	script   string
	body     string // the attributes of the body
	disables string // the attribute that disables elements during a request
}

func (n neighbour) isTurbo() bool { return n.name == "Turbo" }

var (
	htmxVersions = []neighbour{
		{"htmx 2", `<script src="/npm/htmx2/dist/htmx.js"></script>`, `hx-boost="true" hx-headers='{"X-CSRF-Token":"secret"}'`, "hx-disabled-elt"},
		{"htmx 4", `<script src="/npm/htmx.org/dist/htmx.js"></script>`, `hx-boost:inherited="true" hx-headers:inherited='{"X-CSRF-Token":"secret"}'`, "hx-disable"},
	}
	turbo = neighbour{"Turbo", `<meta name="csrf-token" content="secret"><meta name="turbo-prefetch" content="false">` +
		`<script type="module" src="/npm/@hotwired/turbo/dist/turbo.es2017-esm.js"></script>`, "", "data-none"}

	writeNote  = views.DefineForm[note]("write_note")
	handleNote = views.DefineForm[note]("handle_note")

	boostedNotes = views.Component1("boosted_notes", wholeDesk, func(d desk) templ.Component {
		later := templ.Component(templ.NopComponent)
		if len(d.Notes) > 0 { // an update adds it, so it has no key
			later = within(views.Form(addNote, "/note", formID("pushed")), noteFields("pushed"))
		}
		return parts(`<div><b id="notes">`, strings.Join(d.Notes, ","), `</b>`, later, `</div>`)
	})
)

func formID(id string) views.FormOption { return views.FormAttrs(templ.Attributes{"id": id + "-form"}) }

// boostedSite has forms of each kind at "/", an edit form at /contact, and a form with a hidden value at /record.
// Those of web.Write have no Answer.Again. The form "stays"
// remains on the page after an acceptance: it has hx-post without a swap, and its Turbo target is an empty frame. The table notes appears
// in #rows, which is not live.
type boostedSite struct {
	editSite
	db *sqlite.Store
}

func newBoostedSite(t *testing.T, n neighbour) boostedSite {
	if _, err := os.Stat(npm(t) + "/htmx2"); err != nil {
		t.Fatalf("%v: run make client", err)
	}
	rt := runtimetest.Open(t, desks, contactCards)
	s := boostedSite{editSite{&site{t: t, rt: rt.Runtime}}, rt.DB}
	if err := s.exec(`CREATE TABLE notes (text TEXT)`); err != nil {
		t.Fatal(err)
	}
	live, err := web.New(s.rt, web.Config{
		Logger: slog.New(slog.DiscardHandler),
		Identify: func(*http.Request) (who web.Identity) {
			s.set(func() { who = web.Identity{Principal: s.user, Session: s.user} })
			return who
		},
		Files:         files.Dir(t.TempDir()),
		IgnoredFields: []string{"_csrf", "_record"},
	})
	if err != nil {
		t.Fatal(err)
	}
	layout := func(title string, body func() templ.Component) web.PageFunc {
		return func(*http.Request) (templ.Component, error) {
			return parts(`<!doctype html><html lang="en"><head><title>`, title, `</title><link rel="icon" href="data:,">`, views.Script(), n.script,
				`</head><body `, n.body, `>`, views.Flash(), `<h1>`, title, `</h1><a id="home" href="/">Home</a> <a id="contact" href="/contact">Contact</a>`,
				body(), `</body></html>`), nil
		}
	}
	rows := func() templ.Component { return parts(`<p id="rows">`, s.rows(), `</p>`) }
	home := layout("home", func() templ.Component {
		stays := views.FormAttrs(templ.Attributes{"id": "stays-form", "hx-post": "/note", "hx-swap": "none", "data-turbo-frame": "empty"})
		own := views.FormAttrs(templ.Attributes{"hx-boost": "false", "data-turbo": "false"})
		selects := views.FormAttrs(templ.Attributes{
			"id": "part-form", "hx-push-url": "false", "hx-target": "#rows", "hx-select": "#rows", "hx-swap": "outerHTML", n.disables: "#part",
			"hx-status:4xx": "swap:none", // htmx 4 would remove the target, because a refusal lacks it
		})
		return parts(
			within(views.Object(desks.Ref("a")), boostedNotes,
				within(views.Form(addNote, "/note", formID("actor")), noteFields("actor")),
				within(views.Form(addNote, "/note", stays), noteFields("stays")),
				within(views.Form(addNote, "/note", own), noteFields("own"), `<input type="hidden" name="_csrf" value="secret">`)),
			within(views.Object(desks.Ref("a")), within(views.Form(attach, "/attach", formID("att")), noteFields("att"), `<input id="file" type="file" name="file">`)),
			within(writeNote.Form("/write", formID("write")), noteFields("write")),
			`<turbo-frame id="empty"></turbo-frame><turbo-frame id="frame">`, rows(),
			within(writeNote.Form("/write", selects), noteFields("part")),
			within(handleNote.Form("/handle", formID("handle")), noteFields("handle"), views.FieldError("text")), `</turbo-frame>`)
	})
	contactPage := layout("contact", func() templ.Component { return within(views.Object(theCard), contactView) })
	recordPage := func(r *http.Request) (templ.Component, error) {
		return layout("record", func() templ.Component {
			form := within(views.Form(addNote, "/record"), noteFields("record"), `<input type="hidden" name="_record" value="`, r.FormValue("_record"), `">`)
			return within(views.Object(desks.Ref("a")), form, `<a id="next" href="/record?_record=2">Next</a>`)
		})(r)
	}
	theDesk := func(*http.Request) (actors.Ref[desk], error) { return desks.Ref("a"), nil }
	card := func(*http.Request) (actors.Ref[contactCard], error) { return theCard, nil }

	r := chi.NewRouter()
	r.Use(s.middleware, requireToken, live.Middleware)
	live.Mount(r)
	r.Handle("/npm/*", http.StripPrefix("/npm/", http.FileServer(http.Dir(npm(t)))))
	r.Get("/", live.Page(home))
	r.Get("/contact", live.Page(contactPage))
	r.Post("/note", web.Action(live, addNote, theDesk, web.Answer{Stay: true, Again: home, Flash: "Noted."}))
	r.Get("/record", live.Page(recordPage))
	r.Post("/record", web.Action(live, addNote, theDesk, web.Answer{Stay: true, Again: recordPage}))
	r.Post("/attach", web.Action(live, attach, theDesk, web.Answer{Stay: true, Again: home}))
	r.Post("/live", web.Action(live, editContact, card, web.Answer{Stay: true, Again: contactPage}))
	r.Post("/write", web.Write(live, writeNote, func(r *http.Request, tx *sql.Tx, in note) (int, error) {
		if in.Text == "bad" {
			return 0, actors.Reject("bad", "Not this note.")
		}
		_, err := tx.ExecContext(r.Context(), `INSERT INTO notes VALUES (?)`, in.Text)
		return 0, err
	}, web.Answer{Stay: true, Flash: "Written."}))
	r.Post("/handle", web.Handle(live, handleNote, func(_ http.ResponseWriter, _ *http.Request, in note) (int, error) {
		if in.Text == "bad" {
			return 0, &web.Error{Status: http.StatusUnprocessableEntity, Code: "bad", Field: "text", Text: "Not this note."}
		}
		return 0, s.exec(`INSERT INTO notes VALUES (?)`, in.Text)
	}, web.Answer{Next: "/", Again: home, Flash: "Handled."}))

	ctx, stop := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { _ = live.Run(ctx) }) // the pages show whether it runs
	srv := httptest.NewServer(r)
	t.Cleanup(func() {
		stop()
		running.Wait()
		srv.CloseClientConnections()
		srv.Close()
	})
	s.url, s.live = srv.URL, live
	return s
}

// requireToken refuses submits without the header that the pages give to htmx and Turbo. It removes the site's policy, which forbids both.
func requireToken(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Del("Content-Security-Policy")
		if isSubmit(r) && !strings.HasPrefix(r.URL.Path, "/lockstep/") && r.Header.Get("X-CSRF-Token") != "secret" {
			http.Error(w, "No token.", http.StatusForbidden)
			return
		}
		next.ServeHTTP(w, r)
	})
}

func (s boostedSite) exec(statement string, args ...any) error {
	return s.db.Write(context.Background(), func(ctx context.Context, tx *sql.Tx) error {
		_, err := tx.ExecContext(ctx, statement, args...)
		return err
	})
}

func (s boostedSite) rows() string {
	var rows string
	err := s.db.Write(context.Background(), func(ctx context.Context, tx *sql.Tx) error {
		return tx.QueryRowContext(ctx, `SELECT coalesce(group_concat(text, ','), '') FROM notes`).Scan(&rows)
	})
	if err != nil {
		s.t.Error(err)
	}
	return rows
}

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
func besideEachNeighbour(t *testing.T, path string, test func(t *testing.T, s boostedSite, p *chromiumtest.Page, n neighbour)) {
	for _, n := range append([]neighbour{turbo}, htmxVersions...) {
		t.Run(n.name, func(t *testing.T) {
			s := newBoostedSite(t, n)
			p := chromiumtest.Open(t).Visitor(t)
			p.BeforeEveryPage(countOpenSubmits)
			p.Goto(s.url + path)
			awaitPage(p, "")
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

// awaitPage waits until the page with a heading, or any page, is live and the other library has taken its links.
func awaitPage(p window, heading string) {
	p.WaitFor(fmt.Sprintf(`window.Lockstep && document.querySelector("h1")?.textContent.includes(%q) &&
		!document.querySelector("[data-ls-scope]:not([data-ls-status=connected]),html[aria-busy],[data-turbo-preview],.htmx-settling") &&
		(window.Turbo || document.querySelector("#home")._htmx || document.querySelector("#home")["htmx-internal-data"]?.boosted)`, heading))
}

// awaitReady waits until no submit is open.
func awaitReady(p window) {
	p.WaitFor(`!window.openSubmits && !document.querySelector("form[aria-busy]")`)
	awaitPage(p, "")
}

func submitNote(p window, id, text string) {
	enter(p, "#"+id, text)
	p.Click("#" + id + "-go")
}

// wantOnce waits until the page has a text, and checks that it has it once when the library has finished.
func wantOnce(t *testing.T, p window, text string) {
	t.Helper()
	p.WaitFor(fmt.Sprintf(`document.body.innerText.includes(%q) && !openSubmits`, text))
	wantJS(t, p, fmt.Sprintf(`document.body.innerText.split(%q).length - 1`, text), "1")
}

// awaitNotes waits until the live list has these notes and no submit is open, and checks that no others are stored.
func (s boostedSite) awaitNotes(p window, notes ...string) {
	s.t.Helper()
	p.WaitText("#notes", strings.Join(notes, ","))
	awaitReady(p)
	s.wantNotes("a", notes...)
}

func TestBoostedSubmitsAreRequestsOfTheirLibrary(t *testing.T) {
	besideEachNeighbour(t, "/", func(t *testing.T, s boostedSite, p *chromiumtest.Page, n neighbour) {
		headers := make(chan http.Header, 1)
		s.interceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
			if isSubmit(r) {
				headers <- r.Header
			}
			next.ServeHTTP(w, r)
		})
		submitNote(p, "part", "one")
		p.WaitText("#rows", "one")
		name, want := "HX-Request", "true"
		if n.isTurbo() {
			name, want = "Turbo-Frame", "frame"
		}
		if got := <-headers; got.Get(name) != want || got.Get("Lockstep-Action") != "" {
			t.Errorf("the submit has the headers %v, want %s: %s and no Lockstep-Action", got, name, want)
		}
	})
}

func TestBoostedFormsShowARefusalOnceAndStoreTheCorrection(t *testing.T) {
	besideEachNeighbour(t, "/", func(t *testing.T, s boostedSite, p *chromiumtest.Page, _ neighbour) {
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
				awaitReady(p)
				wantJS(t, p, fmt.Sprintf(`document.getElementById(%q).value`, form.id), "bad")
			}
			submitNote(p, form.id, form.id)
			p.WaitText(form.list, form.want)
			awaitReady(p)
			wantJS(t, p, `document.body.innerText.includes("Not this note.")`, "false")
		}
	})
}

func TestDroppedRefusalAppearsAtItsField(t *testing.T) {
	s := newBoostedSite(t, htmxVersions[0])
	p := chromiumtest.Open(t).Visitor(t)
	p.Goto(s.url)
	awaitPage(p, "home")
	submitNote(p, "actor", "bad")
	p.WaitText("#actor-form [role=alert]", "Not this note.")
	submitNote(p, "handle", "bad") // the page has this text already
	p.WaitText("#handle-form [data-ls-error]", "Not this note.")
	wantJS(t, p, `[document.activeElement.id, handle.value, handle.ariaInvalid].join()`, "handle,bad,true")
}

func TestBoostedFormsShowRefusalsOfEachStatus(t *testing.T) {
	besideEachNeighbour(t, "/", func(t *testing.T, s boostedSite, p *chromiumtest.Page, _ neighbour) {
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
			s.interceptWith(func(w http.ResponseWriter, _ *http.Request, _ http.Handler) {
				w.Header().Set("Content-Type", refusal.kind)
				w.WriteHeader(refusal.status)
				_, _ = fmt.Fprint(w, refusal.body)
			})
			submitNote(p, "stays", "one")
			wantOnce(t, p, refusal.want)
			wantJS(t, p, `document.querySelectorAll("#stays-form [role=alert]").length`, "1")
		}
		s.interceptWith(nil)
		submitNote(p, "stays", "two")
		s.awaitNotes(p, "two")
	})
}

// Without Answer.Again, the answer is a page with only the reason. htmx 2 drops it, and the others show it in place of the body.
func TestBoostedFormWithoutAgainShowsItsRefusal(t *testing.T) {
	besideEachNeighbour(t, "/", func(t *testing.T, s boostedSite, p *chromiumtest.Page, n neighbour) {
		submitNote(p, "write", "bad")
		wantOnce(t, p, "Not this note.")
		if !n.isTurbo() {
			return
		}
		p.Eval(`Turbo.visit("/")`, nil)
		awaitPage(p, "home")
		// For a server error, Turbo replaces the head too.
		s.interceptWith(func(w http.ResponseWriter, _ *http.Request, _ http.Handler) {
			w.WriteHeader(http.StatusInternalServerError)
			_, _ = fmt.Fprint(w, "<!doctype html><h1>It went wrong.</h1>")
		})
		submitNote(p, "actor", "one")
		wantOnce(t, p, "It went wrong.")
		s.interceptWith(nil)
		p.Eval(`Turbo.visit("/")`, nil)
		awaitPage(p, "home")
		submitNote(p, "stays", "one")
		s.awaitNotes(p, "one")
		// Turbo reloads the page if an answer lacks the tracked elements.
		p.Eval(`document.querySelector("head script").dataset.turboTrack = "reload"; window.isOld = true`, nil)
		submitNote(p, "write", "bad")
		p.WaitFor(`!window.isOld && document.querySelector("[data-ls-flash]")?.textContent === "Not this note."`)
		awaitPage(p, "home")
		submitNote(p, "stays", "two")
		s.awaitNotes(p, "one", "two")
	})
}

func TestBoostedFormReportsATimeout(t *testing.T) {
	for _, n := range htmxVersions {
		t.Run(n.name, func(t *testing.T) {
			s := newBoostedSite(t, n)
			p := chromiumtest.Open(t).Visitor(t)
			p.Goto(s.url)
			awaitPage(p, "home")
			s.holdFirst(isSubmit)
			p.Eval(`void Object.assign(htmx.config, {timeout: 50, defaultTimeout: 50})`, nil)
			submitNote(p, "actor", "one")
			p.WaitFor(`document.querySelector("#actor-form [role=alert]")?.textContent.includes("may not have been saved")`)
		})
	}
}

func TestBoostedFormThatStaysStoresEachSubmitOnce(t *testing.T) {
	besideEachNeighbour(t, "/", func(t *testing.T, s boostedSite, p *chromiumtest.Page, _ neighbour) {
		arrived, release := s.holdFirst(isSubmit)
		submitNote(p, "stays", "one")
		arrived()
		p.Eval(`document.querySelector("#stays-form").requestSubmit()`, nil) // htmx queues it, and Turbo cancels the first
		release()
		s.awaitNotes(p, "one")

		submitNote(p, "stays", "two")
		s.awaitNotes(p, "one", "two")
		// The second click of a double click can come after the answer.
		p.Eval(`document.querySelector("#stays-go").dispatchEvent(new MouseEvent("click", {bubbles: true, cancelable: true, detail: 2}))`, nil)
		s.awaitNotes(p, "one", "two")
		p.Click("#stays-go")
		s.awaitNotes(p, "one", "two", "two")
	})
}

func TestBoostedFormReportsALostAnswerAndStoresItsRepeatOnce(t *testing.T) {
	besideEachNeighbour(t, "/", func(t *testing.T, s boostedSite, p *chromiumtest.Page, _ neighbour) {
		var want []string
		lose := func(id string) {
			s.loseAnswer(p, id, id)
			want = append(want, id)
			s.awaitNotes(p, want...)
		}
		for _, id := range []string{"stays", "pushed", "actor"} {
			lose(id)
			p.Click("#" + id + "-go")
			s.awaitNotes(p, want...)
			wantJS(t, p, `document.querySelectorAll("form [role=alert]").length`, "0")
		}

		lose("stays")
		submitNote(p, "stays", "changed")
		wantOnce(t, p, "You already sent this form with other entries.")
		p.Click("#stays-go")
		s.awaitNotes(p, append(want, "changed")...)
	})
}

func TestBoostedFormsWorkAfterBack(t *testing.T) {
	besideEachNeighbour(t, "/", func(t *testing.T, s boostedSite, p *chromiumtest.Page, _ neighbour) {
		var want []string
		for _, id := range []string{"stays", "actor", "stays", "actor"} {
			submitNote(p, id, fmt.Sprint(id, len(want)))
			want = append(want, fmt.Sprint(id, len(want)))
			s.awaitNotes(p, want...)
			p.Click("#contact")
			awaitPage(p, "contact")
			p.Eval(`history.back()`, nil)
			awaitPage(p, "home")
		}
	})
}

func TestFormThatOptsOutIsSentByTheClientAndNotBusyAfterBack(t *testing.T) {
	besideEachNeighbour(t, "/", func(t *testing.T, s boostedSite, p *chromiumtest.Page, _ neighbour) {
		arrived, release := s.holdFirst(func(r *http.Request) bool { return r.Header.Get("Lockstep-Action") == "1" })
		submitNote(p, "own", "bad")
		arrived()
		p.Click("#contact") // the copy of the page has a busy form
		awaitPage(p, "contact")
		release()
		p.WaitFor(`document.querySelector("[data-ls-flash]").textContent.includes("Not this note.")`)
		p.Eval(`history.back()`, nil)
		awaitPage(p, "home")
		awaitReady(p)
		submitNote(p, "own", "one")
		s.awaitNotes(p, "one")
	})
}

func TestBoostedEditFormShowsErrorsAndConflicts(t *testing.T) {
	besideEachNeighbour(t, "/contact", func(t *testing.T, s boostedSite, p *chromiumtest.Page, _ neighbour) {
		retype(p, "#f-email", "bad")
		p.Click("#save")
		wantOnce(t, p, "Enter an address.")
		awaitReady(p)

		retype(p, "#f-email", "mine@new")
		arrived, release := s.holdFirst(isSubmit)
		p.Click("#save")
		arrived()
		s.change(func(c *contact) { c.Email = "theirs@new" })
		release()
		p.WaitFor(`openSubmits === 0 && document.querySelector("[data-ls-conflict=email]")?.textContent.includes("theirs@new")`)
		awaitReady(p)
		p.Click(`[data-ls-conflict=email] :is([data-ls-choice=mine],[value=mine])`)
		p.Click("#save")
		p.WaitText("#commits", "2")
		s.wantStored(func(c *contact) { c.Email = "mine@new" })
	})
}
