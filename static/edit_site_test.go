package static_test

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"log/slog"
	"maps"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

// This file has an application with one edit form on the real server.

type contact struct {
	Name    string         `json:"name"`
	Email   string         `json:"email"`
	Code    string         `json:"code"` // the form shows it in capitals
	Role    string         `json:"role"`
	Plan    string         `json:"plan"`
	Active  bool           `json:"active"`
	Color   string         `json:"color"`   // in a hidden input
	Nick    string         `json:"nick"`    // in a web component
	Editor  string         `json:"editor"`  // read-only unless More is checked
	Desk    string         `json:"desk"`    // missing unless More is checked
	More    bool           `json:"more"`    // only the user's entry has an effect
	Mailed  bool           `json:"mailed"`  // disabled for an owner
	Teams   []string       `json:"teams"`   // boxes; that of "board" is disabled unless the role is "w"
	Aliases []string       `json:"aliases"` // one text field for each
	Phones  []contactPhone `json:"phones"`
	Tags    []contactTag   `json:"tags"`
}

type contactPhone struct {
	Number string `json:"number"`
}

type contactTag struct {
	Text string `json:"text"`
}

func (c contact) Validate(p *actors.Problems) {
	p.Check("email", c.Email != "bad", "invalid", "Enter an address.")
}

type contactCard struct {
	Contact contact `json:"contact"`
	Commits int     `json:"commits"`
}

func firstContact() contact {
	return contact{
		Name: "Ann", Email: "ann@old", Code: "ab", Role: "r", Plan: "s", Color: "red",
		Teams: []string{"a"}, Aliases: []string{"An", "Annie"}, Phones: []contactPhone{{"1"}, {"2"}}, Tags: []contactTag{{"new"}},
	}
}

var (
	contactCards   = actors.Define("contact", func() contactCard { return contactCard{Contact: firstContact()} })
	editContact    = actors.Message[actors.Edit[contact], int](contactCards, "edit")
	replaceContact = actors.Message[contact, int](contactCards, "replace")
	wholeCard      = actors.Shared(contactCards, "whole", func(c contactCard) contactCard { return c })
	theCard        = contactCards.Ref("a")

	contactView = views.Component1("contact", wholeCard, func(c contactCard) templ.Component {
		return parts(`<div><i id="commits">`, c.Commits, `</i>`, contactForm(c.Contact, "/live"), `</div>`)
	})
)

func init() {
	editContact.Handle(func(c *contactCard, _ *actors.Turn[contactCard], edit actors.Edit[contact]) (int, error) {
		if err := edit.Apply(&c.Contact); err != nil {
			return 0, err
		}
		c.Contact.Name = strings.TrimSpace(c.Contact.Name)
		c.Commits++
		return c.Commits, nil
	})
	replaceContact.Handle(func(c *contactCard, _ *actors.Turn[contactCard], in contact) (int, error) {
		c.Contact = in
		c.Commits++
		return c.Commits, nil
	})
}

// contactForm gives each control the id f-NAME.
func contactForm(c contact, action string) templ.Component {
	form := views.Form(editContact, action, views.FormAttrs(templ.Attributes{"id": "edit"}))
	return within(form, func(ctx context.Context) templ.Component {
		text := func(label, name, value string) templ.Component {
			return parts(`<p><label>`, label, ` <input id="f-`, name, `"`, views.Field(ctx, name, value), `></label>`, views.FieldError(name), `</p>`)
		}
		hasMore := views.Was(ctx, "more") != ""
		all := []any{text("Name", "name", c.Name), text("Email", "email", c.Email), text("Code", "code", strings.ToUpper(c.Code)),
			`<p><label>Role <select id="f-role"`, views.Field(ctx, "role", c.Role), `><option value="r">Reader</option><option value="w">Writer</option>`,
			`<option value="o">Owner</option></select></label></p><fieldset><legend>Plan</legend>`}
		for _, plan := range []string{"small", "medium", "large"} {
			all = append(all, `<label><input type="radio" id="f-`, plan, `" value="`, plan[:1], `"`, views.Field(ctx, "plan", c.Plan), `> A `, plan, ` plan</label>`)
		}
		all = append(all, `</fieldset><p><label><input type="checkbox" id="f-active"`, views.Field(ctx, "active", c.Active), `> Active</label></p>`,
			`<p data-ls-whole><input type="hidden" id="f-color"`, views.Field(ctx, "color", c.Color), `><button type="button" id="picker">Color</button></p>`,
			`<p><nick-field`, views.Field(ctx, "nick", c.Nick), `></nick-field></p>`,
			`<p><input aria-label="Editor" id="f-editor"`, views.Field(ctx, "editor", c.Editor), templ.Attributes{"readonly": !hasMore}, `>`,
			`<input type="checkbox" aria-label="Mailed" id="f-mailed"`, views.Field(ctx, "mailed", c.Mailed),
			templ.Attributes{"disabled": cmp.Or(views.Was(ctx, "role"), c.Role) == "o"}, `></p><fieldset><legend>Phones</legend>`)
		for row, phone := range views.Rows(ctx, "phones", c.Phones) {
			all = append(all, `<p><input class="phone" aria-label="Number"`, views.Field(ctx, row.Name("number"), phone.Number), `> <button class="remove"`, row.Remove(), `>Remove</button></p>`)
		}
		all = append(all, views.FieldError("phones"), `<button id="add-phone"`, views.AddRow("phones"), `>Add</button></fieldset><p>`)
		for row, tag := range views.Rows(ctx, "tags", c.Tags) {
			all = append(all, `<input class="tag" aria-label="Tag"`, views.Field(ctx, row.Name("text"), tag.Text), `>`)
		}
		all = append(all, `<button id="add-tag"`, views.AddRow("tags"), `>Add</button>`,
			`<input type="checkbox" aria-label="More" id="f-more" data-ls-rerender`, views.Field(ctx, "more", c.More), `></p>`)
		all = append(all, `<fieldset><legend>Teams</legend>`)
		for _, team := range slices.Compact(slices.Sorted(slices.Values(append([]string{"a", "b", "c", "board"}, c.Teams...)))) {
			all = append(all, `<label><input type="checkbox" id="team-`, team, `" value="`, team, `"`, views.Field(ctx, "teams", c.Teams),
				templ.Attributes{"disabled": team == "board" && c.Role != "w"}, `> `, team, `</label>`)
		}
		all = append(all, views.FieldError("teams"), `</fieldset>`)
		for range c.Aliases {
			all = append(all, `<input class="alias" aria-label="Alias"`, views.Field(ctx, "aliases", c.Aliases), `>`)
		}
		if hasMore {
			all = append(all, text("Desk", "desk", c.Desk))
		}
		return parts(append(all, `<button id="save">Save</button> <button id="undo" type="reset">Undo</button>`)...)
	})
}

// editSite shows the form in a component at /live, and outside of one at /plain and /bare. A refusal at /bare has no page.
type editSite struct{ *site }

func newEditSite(t *testing.T, isMerged bool) editSite {
	s := editSite{&site{t: t, rt: runtimetest.Open(t, contactCards).Runtime}}
	live, err := web.New(s.rt, web.Config{Logger: slog.New(slog.DiscardHandler), Identify: func(*http.Request) web.Identity { return web.Identity{} }})
	if err != nil {
		t.Fatal(err)
	}
	merge := ""
	if isMerged {
		merge = " data-ls-merge"
	}
	page := func(r *http.Request) (templ.Component, error) {
		body := within(views.Object(theCard), contactView)
		switch r.URL.Path {
		case "/other":
			body = parts(`<h1>Other</h1>`)
		case "/plain", "/bare":
			card, err := theCard.Snapshot(r.Context(), s.rt)
			if err != nil {
				return nil, err
			}
			body = within(views.Object(theCard), contactForm(card.Contact, r.URL.Path))
		}
		return parts(`<!doctype html><html lang="en"><head><title>`, r.URL.Path, `</title><meta name="viewport" content="width=device-width">`,
			`<meta name="color-scheme" content="light dark"><link rel="icon" href="/lockstep/none">`, views.Script(),
			`</head><body data-ls-visit="/"`, merge, `>`, views.Flash(), body, `<a id="away" href="/other">Away</a></body></html>`), nil
	}
	target := func(*http.Request) (actors.Ref[contactCard], error) { return theCard, nil }
	r := chi.NewRouter()
	r.Use(s.middleware, withoutRenderingName, live.Middleware)
	live.Mount(r)
	for _, path := range []string{"/live", "/plain", "/bare", "/other"} {
		r.Get(path, live.Page(page))
	}
	r.Post("/live", web.Action(live, editContact, target, web.Answer{Stay: true, Again: page}))
	r.Post("/plain", web.Action(live, editContact, target, web.Answer{Stay: true, Again: page}))
	r.Post("/bare", web.Action(live, editContact, target, web.Answer{Stay: true}))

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

// withoutRenderingName gives the first field of an edit form a constant name, if the address has the parameter "restores".
func withoutRenderingName(next http.Handler) http.Handler {
	name := regexp.MustCompile(`_ls_rendering:[^"]*`)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !r.URL.Query().Has("restores") {
			next.ServeHTTP(w, r)
			return
		}
		r.Header.Del("Accept-Encoding")
		recorded := httptest.NewRecorder()
		next.ServeHTTP(recorded, r)
		recorded.Body = bytes.NewBufferString(name.ReplaceAllString(recorded.Body.String(), "_ls_rendering:"))
		recorded.Header().Del("Content-Length")
		replay(w, recorded)
	})
}

// editProbes prepares each page. It lists the outcomes of submits in outcomes, and each value that a conflict has shown in conflictsSeen.
// After holdPushes(), frames of the socket wait for releasePushes(count). The client's limits on time never end.
const editProbes = impatient + `
	window.outcomes = []
	window.conflictsSeen = []
	const setRealTimeout = setTimeout
	window.setTimeout = (f, ms) => ms >= 9000 ? 0 : setRealTimeout(f, ms)
	AbortSignal.timeout = () => new AbortController().signal
	for (const type of ["accepted", "refused", "unknown"]) addEventListener("lockstep:" + type, () => outcomes.push(type))
	new MutationObserver(records => {
		for (const node of records.flatMap(record => [...record.addedNodes]))
			if (node.closest?.("[data-ls-conflict]")) conflictsSeen.push(node.querySelector("q")?.textContent ?? "")
	}).observe(document, {subtree: true, childList: true})
	let held
	window.holdPushes = () => { held ??= [] }
	window.releasePushes = count => {
		for (const deliver of held?.splice(0, count ?? Infinity) ?? []) deliver()
		if (count === undefined) held = undefined
	}
	const setListener = Object.getOwnPropertyDescriptor(WebSocket.prototype, "onmessage").set
	Object.defineProperty(WebSocket.prototype, "onmessage", {set(listener) {
		setListener.call(this, listener && (event => held ? held.push(() => listener(event)) : listener(event)))
	}})`

// start stores the first contact and loads a page, in a window that has editProbes.
func (s editSite) start(p window, path string) {
	s.t.Helper()
	s.interceptWith(nil)
	s.change(func(c *contact) { *c = firstContact() })
	s.load(p, path)
}

func (s editSite) load(p window, path string) {
	s.t.Helper()
	p.Eval(`window.isLeft = true`, nil) // in Firefox, Goto can return while the earlier page is still there
	p.Goto(s.url + path)
	p.WaitFor(`!window.isLeft && window.Lockstep`)
	if strings.HasPrefix(path, "/live") {
		connected(p)
	}
}

func (s editSite) card() contactCard {
	s.t.Helper()
	card, err := theCard.Snapshot(s.t.Context(), s.rt)
	if err != nil {
		s.t.Fatal(err)
	}
	return card
}

// change stores what another person has changed.
func (s editSite) change(change func(*contact)) {
	s.t.Helper()
	c := s.card().Contact
	c.Phones, c.Tags = slices.Clone(c.Phones), slices.Clone(c.Tags)
	change(&c)
	if _, err := replaceContact.Ask(s.t.Context(), s.rt, theCard, c); err != nil {
		s.t.Fatal(err)
	}
}

// pushChange is change, and waits until a live page has received it.
func (s editSite) pushChange(p window, change func(*contact)) {
	s.t.Helper()
	s.change(change)
	s.awaitPush(p)
}

func (s editSite) awaitPush(p window) {
	s.t.Helper()
	p.WaitFor(fmt.Sprintf(`(document.querySelector("#commits")?.textContent ?? %d) == %[1]d`, s.card().Commits))
}

// wantStored checks that the stored contact differs from the first one by exactly these changes.
func (s editSite) wantStored(change func(*contact)) {
	s.t.Helper()
	want := firstContact()
	change(&want)
	if got := s.card().Contact; fmt.Sprint(got) != fmt.Sprint(want) {
		s.t.Errorf("stored %+v, want %+v", got, want)
	}
}

// holdAnswers lets the server handle each submit, and delays its answer. stored waits for the next submit to be handled, and answer
// sends one answer.
func (s editSite) holdAnswers() (stored, answer func()) {
	handled, gate := make(chan struct{}, 100), make(chan struct{}, 100)
	s.interceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		if !isSubmit(r) {
			next.ServeHTTP(w, r)
			return
		}
		recorded := httptest.NewRecorder()
		next.ServeHTTP(recorded, r)
		handled <- struct{}{}
		select {
		case <-gate:
			replay(w, recorded)
		case <-s.t.Context().Done():
		}
	})
	stored = func() {
		s.t.Helper()
		select {
		case <-handled:
		case <-time.After(time.Minute):
			s.t.Fatal("the submit never arrived")
		}
	}
	return stored, func() { gate <- struct{}{} }
}

func replay(w http.ResponseWriter, recorded *httptest.ResponseRecorder) {
	maps.Copy(w.Header(), recorded.Header())
	w.WriteHeader(recorded.Code)
	_, _ = w.Write(recorded.Body.Bytes()) // the page shows whether it has arrived
}

// shownConflicts is an expression for the field and the stored value of each conflict in the page.
const shownConflicts = `[...document.querySelectorAll("[data-ls-conflict]")].map(e => e.dataset.lsConflict + "=" + (e.querySelector("q")?.textContent ?? "")).join()`

func waitConflicts(p window, want string) {
	p.WaitFor(fmt.Sprintf(`%s === %q`, shownConflicts, want))
}

func chooseInConflict(p window, field, choice string) {
	p.Click(fmt.Sprintf(`[data-ls-conflict=%q] [data-ls-choice=%q]`, field, choice))
}

// retype selects the text of a field and types over it.
func retype(p window, selector, text string) {
	p.Eval(fmt.Sprintf(`(e => { e.focus(); e.select() })(document.querySelector(%q))`, selector), nil)
	p.Keys(text)
}

func saveEdit(t *testing.T, p window, outcome string) {
	t.Helper()
	p.Click("#save")
	wantOutcomes(t, p, outcome)
}
