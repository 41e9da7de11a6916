package interactions_test

import (
	"context"
	"database/sql"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

// This file has an application whose forms save while the user types, or warn about unsaved entries.

type memo struct {
	Title string              `json:"title"`
	Body  string              `json:"body"`
	Grams float64             `json:"grams"`
	Done  bool                `json:"done"`
	Color string              `json:"color"` // in a hidden input
	Lines []fixture.OrderLine `json:"lines"`
}

func (m memo) Validate(p *actors.Problems) {
	p.Check("title", !strings.Contains(m.Title, "!"), "loud", "No <exclamations>.")
}

func firstMemo() memo {
	return memo{Title: "T", Body: "B", Lines: []fixture.OrderLine{{Item: "a"}, {Item: "b"}}}
}

type memoPad struct {
	Memo   memo     `json:"memo"`
	Bodies []string `json:"bodies"` // of all commits
}

func (p *memoPad) store(m memo) {
	m.Title, m.Body = strings.TrimSpace(m.Title), strings.TrimRight(m.Body, "\t")
	p.Memo, p.Bodies = m, append(p.Bodies, m.Body)
}

var (
	memoPads = actors.Define("memo", func() memoPad { return memoPad{Memo: firstMemo()} })
	saveMemo = actors.Command(memoPads, "save", func(p *memoPad, _ *actors.Turn[memoPad], in memo) error {
		p.store(in)
		return nil
	})
	editMemo = actors.Command(memoPads, "edit", func(p *memoPad, _ *actors.Turn[memoPad], edit actors.Edit[memo]) error {
		m := p.Memo
		if err := edit.Apply(&m); err != nil {
			return err
		}
		p.store(m)
		return nil
	})
	writeMemo = views.DefineForm[memo]("write_memo")
	wholePad  = actors.Shared(memoPads, "whole", func(p memoPad) memoPad { return p })

	memoView = views.Keyed1("memo", wholePad, func(kind string, p memoPad) templ.Component {
		return fixture.Parts(`<div><i id="commits">`, len(p.Bodies), `</i>`, func(ctx context.Context) templ.Component {
			return memoForm(kind, "/live/"+kind+"/"+views.ID(ctx), p.Memo)
		}, `</div>`)
	})
)

// memoForm returns a form of the kind "plain", "edit" or "write", which saves itself, or "warns".
func memoForm(kind, action string, m memo) templ.Component {
	form := views.Form(saveMemo, action, views.FormAutosaves())
	switch kind {
	case "edit":
		form = views.Form(editMemo, action, views.FormAutosaves())
	case "write":
		form = writeMemo.Form(action, views.FormAutosaves())
	case "warns":
		form = views.Form(saveMemo, action, views.FormWarnsUnsaved())
	}
	return fixture.Within(form, func(ctx context.Context) templ.Component {
		all := []any{`<p><label>Title <input id="title" required`, views.Field(ctx, "title", m.Title), `></label>`, views.FieldError("title"),
			`</p><p><label>Body <textarea id="body"`, views.Field(ctx, "body", m.Body), `></textarea></label></p>`,
			`<p><label>Grams <input type="number" step="any" id="grams"`, views.Field(ctx, "grams", m.Grams), `></label></p>`,
			`<p><label><input type="checkbox" id="done"`, views.Field(ctx, "done", m.Done), `> Done</label>`,
			`<input type="hidden" id="color"`, views.Field(ctx, "color", m.Color), `></p>`}
		for row, line := range views.Rows(ctx, "lines", m.Lines) {
			all = append(all, `<p><input aria-label="Item"`, views.Field(ctx, row.Name("item"), line.Item), `> <button class="remove"`, row.Remove(), `>Remove</button></p>`)
		}
		return fixture.Parts(append(all, `<button id="save">Save</button>`)...)
	})
}

// memoSite shows a memo in a component at /live/KIND/ID, and outside of one at /still/KIND/ID. A submit leads to /other.
type memoSite struct {
	fixture.EditSite
	pad  actors.Ref[memoPad]
	pads int
}

// memoProbes lists each text that screen readers get in spoken, and each question in asked. The user's answer is in agrees. After
// holdTimers(), the pause after which a form is saved never ends. The client gets no beforeunload if the test loads a page.
const memoProbes = fixture.EditProbes + `
	window.asked = []
	window.agrees = false
	window.confirm = question => (asked.push(question), agrees)
	addEventListener("beforeunload", e => window.isLeft && e.stopImmediatePropagation(), true)
	let holdsTimers = false
	window.holdTimers = () => { holdsTimers = true }
	const setLongTimeout = setTimeout
	window.setTimeout = (f, ms) => ms === 3000 || ms === 600 && holdsTimers ? 0 : setLongTimeout(f, ms === 600 ? 50 : ms)
	window.spoken = []
	new MutationObserver(records => {
		for (const {target, addedNodes} of records) {
			if (target.ariaBusy) spoken.push("busy")
			for (const node of addedNodes)
				if (target.matches?.("[role=status]:not(.ls-notice),[role=alert]") || node.role === "alert") spoken.push(node.textContent)
		}
	}).observe(document, {subtree: true, childList: true, attributeFilter: ["aria-busy"]})`

func withMemoSite(t *testing.T, test func(t *testing.T, s *memoSite, p fixture.Window)) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		p.BeforeEveryPage("{" + memoProbes + "}")
		test(t, newMemoSite(t), p)
	})
}

func newMemoSite(t *testing.T) *memoSite {
	s := &memoSite{EditSite: fixture.EditSite{Site: &fixture.Site{T: t, Runtime: runtimetest.Open(t, memoPads).Runtime}}}
	live, err := web.New(s.Runtime, web.Config{Logger: slog.New(slog.DiscardHandler), Identify: func(*http.Request) (who web.Identity) {
		s.Set(func() { who.Principal = s.User })
		return who
	}})
	if err != nil {
		t.Fatal(err)
	}
	layout := func(r *http.Request, body templ.Component) templ.Component {
		return fixture.Parts(`<!doctype html><html lang="en" data-ls-merge="false"><head><title>Memo</title><meta name="viewport" content="width=device-width">`,
			`<meta name="color-scheme" content="light dark"><link rel="icon" href="/lockstep/none">`, views.Script(), `</head><body data-ls-visit="/"`,
			templ.Attributes{"data-ls-merge": r.URL.Query().Has("merge")}, `>`, views.Flash(), body,
			`<p><a id="away" href="/other">Away</a> <a id="same" href="?page=2">Same</a></p></body></html>`)
	}
	target := web.ByPath(memoPads, "id")
	page := func(r *http.Request) (templ.Component, error) {
		pad, kind := memoPads.Ref(r.PathValue("id")), strings.Split(r.URL.Path, "/")[2]
		if r.PathValue("place") == "live" {
			return layout(r, fixture.Within(views.Object(pad), memoView.Each(kind, kind))), nil
		}
		stored, err := pad.Snapshot(r.Context(), s.Runtime)
		return layout(r, fixture.Within(views.Object(pad), memoForm(kind, r.URL.Path, stored.Memo))), err
	}
	r := chi.NewRouter()
	r.Use(s.Middleware, live.Middleware)
	live.Mount(r)
	r.Get("/other", live.Page(func(r *http.Request) (templ.Component, error) {
		return layout(r, fixture.Parts(`<h1>Other</h1><a id="memo" href="/live/warns/m1">Memo</a>`)), nil
	}))
	answer := web.Answer{Next: "/other", Flash: "Stored.", Again: page}
	for kind, handler := range map[string]http.HandlerFunc{
		"plain": web.Action(live, saveMemo, target, answer),
		"warns": web.Action(live, saveMemo, target, answer),
		"edit":  web.Action(live, editMemo, target, answer),
		"write": web.WriteCommand(live, writeMemo, func(r *http.Request, _ *sql.Tx, in memo) error {
			_, err := saveMemo.TellTx(actors.AsServer(r.Context()), s.Runtime, web.TxOf(r), memoPads.Ref(r.PathValue("id")), in)
			return err
		}, answer),
	} {
		r.Get("/{place}/"+kind+"/{id}", live.Page(page))
		r.Post("/{place}/"+kind+"/{id}", handler)
	}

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
	s.URL, s.Live = srv.URL, live
	return s
}

// start loads a page such as "/live/edit?merge" for a new memo.
func (s *memoSite) start(p fixture.Window, page string) {
	s.T.Helper()
	s.InterceptWith(nil)
	s.pads++
	id := fmt.Sprint("m", s.pads)
	s.pad = memoPads.Ref(id)
	path, query, _ := strings.Cut(page, "?")
	s.Load(p, strings.TrimSuffix(path+"/"+id+"?"+query, "?"))
	fixture.Connected(p)
}

func (s *memoSite) stored() memoPad {
	s.T.Helper()
	pad, err := s.pad.Snapshot(s.T.Context(), s.Runtime)
	if err != nil {
		s.T.Fatal(err)
	}
	return pad
}

// change stores what another person has changed, and waits until a live page has received it.
func (s *memoSite) change(p fixture.Window, change func(*memo)) {
	s.T.Helper()
	m := s.stored().Memo
	change(&m)
	if err := saveMemo.Ask(s.T.Context(), s.Runtime, s.pad, m); err != nil {
		s.T.Fatal(err)
	}
	s.awaitPush(p)
}

func (s *memoSite) awaitPush(p fixture.Window) {
	s.T.Helper()
	p.WaitFor(fmt.Sprintf(`(document.querySelector("#commits")?.textContent ?? %d) == %[1]d`, len(s.stored().Bodies)))
}

// wantBodies waits for as many commits as it names bodies, and compares them.
func (s *memoSite) wantBodies(want ...string) {
	s.T.Helper()
	s.await(func(pad memoPad) bool { return len(pad.Bodies) >= len(want) })
	if got := s.stored().Bodies; !slices.Equal(got, want) {
		s.T.Errorf("the commits have the bodies %q, want %q", got, want)
	}
}

const savingStatus = "[data-ls-saving] > :first-child"

// insert enters a text with one input event, so that no save can have a part of it.
func insert(p fixture.Window, selector, text string) {
	p.Type(selector, "")
	p.Eval(fmt.Sprintf(`document.execCommand("insertText", false, %q)`, text), nil)
}

// await waits until the stored memo is as wanted.
func (s *memoSite) await(isWanted func(memoPad) bool) {
	s.T.Helper()
	for end := time.Now().Add(20 * time.Second); !isWanted(s.stored()); time.Sleep(10 * time.Millisecond) {
		if time.Now().After(end) {
			s.T.Fatalf("the stored memo is still %+v", s.stored())
		}
	}
}
