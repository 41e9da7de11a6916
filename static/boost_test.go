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

// suffixedNote has a field that no form renders. hx-vals adds it.
type suffixedNote struct {
	Text   string `json:"text"`
	Suffix string `json:"suffix"`
}

var (
	htmxVersions = []neighbour{
		{"htmx 2", `<script src="/npm/htmx2/dist/htmx.js"></script>`, `hx-boost="true" hx-headers='{"X-CSRF-Token":"secret"}'`, "hx-disabled-elt"},
		{"htmx 4", `<script src="/npm/htmx.org/dist/htmx.js"></script>`, `hx-boost:inherited="true" hx-headers:inherited='{"X-CSRF-Token":"secret"}'`, "hx-disable"},
	}
	turbo = neighbour{"Turbo", `<meta name="csrf-token" content="secret"><meta name="turbo-prefetch" content="false">` +
		`<script type="module" src="/npm/@hotwired/turbo/dist/turbo.es2017-esm.js"></script>`, "", "data-none"}

	writeNote  = views.DefineForm[suffixedNote]("write_note")
	handleNote = views.DefineForm[note]("handle_note")

	boostedNotes = views.Component1("boosted_notes", wholeDesk, func(d desk) templ.Component {
		return parts(`<div><b id="notes">`, strings.Join(d.Notes, ","), `</b>`,
			within(views.Form(addNote, "/note", formID("pushed")), noteFields("pushed")), `</div>`)
	})
)

func formID(id string) views.FormOption { return views.FormAttrs(templ.Attributes{"id": id + "-form"}) }

// boostedSite has forms of each kind at "/", an edit form at /contact, and at /part a fragment with a form that has a target.
// The table notes appears in #rows, which is not live.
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
	live, err := web.New(s.rt, web.Config{Logger: slog.New(slog.DiscardHandler), Identify: func(*http.Request) web.Identity { return web.Identity{} }})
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
		asks := views.FormAttrs(templ.Attributes{"hx-confirm": "Sure?", "data-turbo-confirm": "Sure?"})
		return parts(rows(),
			within(views.Object(desks.Ref("a")), boostedNotes,
				within(views.Form(addNote, "/note", formID("actor")), noteFields("actor")),
				within(views.Form(addNote, "/note", asks), noteFields("asks")),
				within(views.Form(addNote, "/last", formID("last")), noteFields("last"))),
			within(writeNote.Form("/write", formID("write")), noteFields("write")),
			within(handleNote.Form("/handle", formID("handle")), noteFields("handle")))
	})
	contactPage := layout("contact", func() templ.Component { return within(views.Object(theCard), contactView) })
	part := layout("part", func() templ.Component {
		return parts(`<turbo-frame id="frame" src="/fragment" hx-get="/fragment" hx-trigger="load" hx-swap="outerHTML"></turbo-frame>`,
			within(writeNote.Form("/write", views.FormKey("bare")), noteFields("bare")))
	})
	fragment := func(*http.Request) (templ.Component, error) {
		swaps := views.FormAttrs(templ.Attributes{
			"id": "part-form", "hx-push-url": "false", "hx-target": "#rows", "hx-select": "#rows", "hx-swap": "outerHTML", "hx-vals": `{"suffix":"!"}`,
			n.disables: "#part",
		})
		return parts(`<turbo-frame id="frame">`, rows(), within(writeNote.Form("/write", swaps), noteFields("part")), `</turbo-frame>`), nil
	}
	theDesk := func(*http.Request) (actors.Ref[desk], error) { return desks.Ref("a"), nil }
	card := func(*http.Request) (actors.Ref[contactCard], error) { return theCard, nil }
	refuseBad := func(text string) error {
		if strings.HasPrefix(text, "bad") {
			return actors.Reject("bad", "Not this note.")
		}
		return nil
	}

	r := chi.NewRouter()
	r.Use(s.middleware, requireToken, live.Middleware)
	live.Mount(r)
	r.Handle("/npm/*", http.StripPrefix("/npm/", http.FileServer(http.Dir(npm(t)))))
	r.Get("/", live.Page(home))
	r.Get("/contact", live.Page(contactPage))
	r.Get("/part", live.Page(part))
	r.Get("/fragment", live.Page(fragment))
	r.Post("/note", web.Action(live, addNote, theDesk, web.Answer{Stay: true, Again: home, Flash: "Noted."}))
	r.Post("/last", web.Action(live, addNote, theDesk, web.Answer{Next: "/contact", Again: home, Flash: "Thanks."}))
	r.Post("/live", web.Action(live, editContact, card, web.Answer{Stay: true, Again: contactPage}))
	r.Post("/write", web.Write(live, writeNote, func(r *http.Request, tx *sql.Tx, in suffixedNote) (int, error) {
		if err := refuseBad(in.Text); err != nil {
			return 0, err
		}
		_, err := tx.ExecContext(r.Context(), `INSERT INTO notes VALUES (?)`, in.Text+in.Suffix)
		return 0, err
	}, web.Answer{Stay: true, Flash: "Written."}))
	r.Post("/handle", web.Handle(live, handleNote, func(_ http.ResponseWriter, _ *http.Request, in note) (int, error) {
		if err := refuseBad(in.Text); err != nil {
			return 0, err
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

// besideEachNeighbour runs a test with each version of htmx and with Turbo, in a window that shows the page at path.
func besideEachNeighbour(t *testing.T, path string, test func(t *testing.T, s boostedSite, p *chromiumtest.Page, n neighbour)) {
	for _, n := range append([]neighbour{turbo}, htmxVersions...) {
		t.Run(n.name, func(t *testing.T) {
			s := newBoostedSite(t, n)
			p := chromiumtest.Open(t).Visitor(t)
			p.BeforeEveryPage(impatient)
			p.Goto(s.url + path)
			awaitPage(p, "")
			p.Eval(`window.isSameDocument = true`, nil)
			test(t, s, p, n)
			for _, r := range p.Reports() {
				// Turbo does not handle the rejected promise of a cancelled visit.
				if r.Kind == chromiumtest.Exception && !strings.Contains(r.Text, "AbortError") {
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

// awaitReady waits until no form is busy.
func awaitReady(p window) {
	p.WaitFor(`!document.querySelector("form[aria-busy]")`)
	awaitPage(p, "")
}

func submitNote(p window, id, text string) {
	enter(p, "#"+id, text)
	p.Click("#" + id + "-go")
}

func TestBoostedFormsShowRefusalsAndStoreValidSubmitsOnce(t *testing.T) {
	besideEachNeighbour(t, "/", func(t *testing.T, s boostedSite, p *chromiumtest.Page, _ neighbour) {
		for _, form := range []struct{ id, list, want, flash string }{
			{"pushed", "#notes", "pushed", "Noted."},
			{"actor", "#notes", "pushed,actor", "Noted."},
			{"write", "#rows", "write", "Written."},
			{"handle", "#rows", "write,handle", "Handled."},
		} {
			submitNote(p, form.id, "bad")
			p.WaitText("#"+form.id+"-form [role=alert]", "Not this note.")
			wantJS(t, p, fmt.Sprintf(`document.getElementById(%q).value + location.pathname`, form.id), "bad/")
			s.takePosts()

			arrived, release := s.holdFirst(isSubmit)
			submitNote(p, form.id, form.id)
			arrived()
			p.Click("#" + form.id + "-go")
			release()
			p.WaitText(form.list, form.want)
			awaitReady(p)
			p.WaitText("[data-ls-flash]", form.flash)
			wantJS(t, p, fmt.Sprintf(`document.getElementById(%q).value + document.querySelectorAll("form [role=alert]").length`, form.id), "0")
			if posts := s.takePosts(); strings.Contains(posts, " ") {
				t.Errorf("a double click in the form %s has sent %s", form.id, posts)
			}
		}
		s.wantNotes("a", "pushed", "actor")
		wantJS(t, p, "window.isSameDocument", "true")
	})
}

func TestBoostedFormsWorkAfterBackAndForward(t *testing.T) {
	besideEachNeighbour(t, "/", func(t *testing.T, s boostedSite, p *chromiumtest.Page, _ neighbour) {
		submitNote(p, "actor", "one")
		p.WaitText("#notes", "one")
		awaitReady(p)
		// The copy of the page is taken while a form is busy.
		arrived, release := s.holdFirst(isSubmit)
		submitNote(p, "actor", "bad")
		arrived()
		p.Click("#contact")
		awaitPage(p, "contact")
		release()
		p.WaitFor(`document.querySelector("[data-ls-flash]").textContent.includes("Not this note.")`)
		s.pushChange(p, func(c *contact) { c.Name = "Bea" })
		if _, err := addNote.Ask(t.Context(), s.rt, desks.Ref("a"), note{"away"}); err != nil {
			t.Fatal(err)
		}

		p.Eval(`history.back()`, nil)
		awaitPage(p, "home")
		p.WaitText("#notes", "one,away")
		awaitReady(p)
		submitNote(p, "actor", "two")
		p.WaitText("#notes", "one,away,two")
		awaitReady(p)

		s.change(func(c *contact) { c.Name = "Cy" })
		p.Eval(`history.forward()`, nil)
		awaitPage(p, "contact")
		s.awaitPush(p)
		retype(p, "#f-email", "cy@new")
		p.Click("#save")
		p.WaitText("#commits", "3")
		s.wantStored(func(c *contact) { c.Name, c.Email = "Cy", "cy@new" })
		wantJS(t, p, "window.isSameDocument", "true")
	})
}

func TestRefusalOutlastsTheSwapThatFollowsAnEarlierSubmit(t *testing.T) {
	besideEachNeighbour(t, "/", func(t *testing.T, s boostedSite, p *chromiumtest.Page, n neighbour) {
		arrived, release := s.holdFirst(func(r *http.Request) bool { return r.Method == http.MethodGet && r.URL.Path == "/" })
		submitNote(p, "write", "one")
		arrived()
		submitNote(p, "actor", "bad")
		p.WaitText("#actor-form [role=alert]", "Not this note.")
		release()
		if !n.isTurbo() { // a submit cancels Turbo's visit
			p.WaitText("#rows", "one")
		}
		p.WaitFor(`document.body.textContent.includes("Not this note.")`)
	})
}

func TestSlowPageAfterASubmitDoesNotReplaceALaterPage(t *testing.T) {
	besideEachNeighbour(t, "/", func(t *testing.T, s boostedSite, p *chromiumtest.Page, n neighbour) {
		arrived, release := s.holdFirst(func(r *http.Request) bool { return r.Method == http.MethodGet && r.URL.Path == "/" })
		submitNote(p, "write", "one")
		arrived()
		p.Click("#contact")
		awaitPage(p, "contact")
		release()
		p.WaitText("[data-ls-flash]", "Written.") // follows the end of the slow request
		wantJS(t, p, `location.pathname + " " + document.querySelector("h1").textContent`, "/contact contact")
	})
}

func TestBoostedFormsGetTheEventsOfTheirLibrary(t *testing.T) {
	besideEachNeighbour(t, "/", func(t *testing.T, s boostedSite, p *chromiumtest.Page, n neighbour) {
		p.Eval(`window.seen = [];
			for (const [type, describe] of Object.entries({
				"htmx:afterRequest": (detail) => detail.successful,
				"htmx:after:request": (detail) => detail.ctx.response.status === 200,
				"turbo:submit-start": (detail) => detail.formSubmission.submitter.id,
				"turbo:submit-end": (detail) => detail.success,
			})) for (const form of document.forms) form.addEventListener(type, (event) => seen.push(describe(event.detail)))`, nil)
		var want []string
		wantEvents := func(form, success string) {
			t.Helper()
			if n.isTurbo() {
				want = append(want, form+"-go")
			}
			want = append(want, success)
			p.WaitFor(fmt.Sprintf(`seen.length >= %d`, len(want)))
			awaitReady(p)
			wantJS(t, p, `seen.join()`, strings.Join(want, ","))
		}
		submitNote(p, "actor", "bad")
		wantEvents("actor", "false")
		s.loseAnswers(true)
		submitNote(p, "actor", "one")
		wantEvents("actor", "false")
		s.interceptWith(nil)
		p.Click("[data-ls-resend]")
		wantEvents("actor", "true")
		submitNote(p, "write", "two")
		wantEvents("write", "true")
	})
}

func TestBoostedEditFormShowsErrorsRowsAndConflicts(t *testing.T) {
	besideEachNeighbour(t, "/contact", func(t *testing.T, s boostedSite, p *chromiumtest.Page, _ neighbour) {
		retype(p, "#f-email", "bad")
		p.Click("#save")
		p.WaitText("[data-ls-error=email]", "Enter an address.")
		retype(p, "#f-email", "mine@new")
		s.pushChange(p, func(c *contact) { c.Email = "theirs@new" })
		waitConflicts(p, "email=theirs@new")
		chooseInConflict(p, "email", "mine")
		p.Click("#add-phone")
		p.WaitFor(`document.querySelectorAll(".phone").length === 3`)
		p.Keys("3")
		p.Click("#save")
		p.WaitText("#commits", "2")
		s.wantStored(func(c *contact) { c.Email, c.Phones = "mine@new", append(c.Phones, contactPhone{"3"}) })
	})
}

func TestBoostedFormAsksFirstRepeatsALostSubmitAndGoesToItsNextPage(t *testing.T) {
	besideEachNeighbour(t, "/", func(t *testing.T, s boostedSite, p *chromiumtest.Page, _ neighbour) {
		p.Eval(`window.asked = 0; window.confirm = () => ++asked > 1`, nil)
		submitNote(p, "asks", "no")
		p.WaitFor(`asked === 1`)
		submitNote(p, "asks", "yes")
		p.WaitText("#notes", "yes")
		awaitReady(p)

		s.loseAnswers(true)
		submitNote(p, "last", "lost")
		p.WaitFor(`document.querySelector("#last-form [data-ls-resend]")`)
		s.interceptWith(nil)
		p.Click("[data-ls-resend]")
		awaitPage(p, "contact")
		p.WaitText("[data-ls-flash]", "Thanks.")
		wantJS(t, p, "location.pathname", "/contact")
		s.wantNotes("a", "yes", "lost")

		p.Eval(`history.back()`, nil)
		awaitPage(p, "home")
		awaitReady(p)
		submitNote(p, "last", "again")
		awaitPage(p, "contact")
		s.wantNotes("a", "yes", "lost", "again")
	})
}

func TestFormWithATargetOrInAFrameShowsRefusalsAndSwapsAfterAnAcceptance(t *testing.T) {
	besideEachNeighbour(t, "/part", func(t *testing.T, s boostedSite, p *chromiumtest.Page, n neighbour) {
		suffix := "!" // from hx-vals
		if n.isTurbo() {
			suffix = ""
		}
		p.WaitFor(`document.querySelector("#part")`)
		awaitReady(p)
		p.Type("#bare", "draft")
		submitNote(p, "part", "bad")
		p.WaitText("#part-form [role=alert]", "Not this note.")
		var want []string
		for _, text := range []string{"one", "two"} {
			submitNote(p, "part", text)
			want = append(want, text+suffix)
			p.WaitText("#rows", strings.Join(want, ","))
			awaitReady(p)
			wantJS(t, p, `[part.value, bare.value, location.pathname].join()`, ",draft,/part")
		}
		wantJS(t, p, `document.querySelectorAll("h1").length`, "1")
		if got, want := s.rows(), strings.Join(want, ","); got != want {
			t.Errorf("stored %q, want %q", got, want)
		}
	})
}
