package submits_test

import (
	"database/sql"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

// This file tests forms whose attributes name the element in which htmx shows the result.

// openTargetPage shows a body beside htmx. A submit of /note leads to /item, which has the note's text, unless that is "bad".
// /check answers with the headers and the field text of its request.
func openTargetPage(t *testing.T, n fixture.Neighbour, body templ.Component) *chromiumtest.Page {
	live, err := web.New(runtimetest.Open(t, fixture.Desks).Runtime, web.Config{
		Logger:   slog.New(slog.DiscardHandler),
		Identify: func(*http.Request) web.Identity { return web.Identity{} },
	})
	if err != nil {
		t.Fatal(err)
	}
	save := web.Write(live, fixture.HandleNote, func(_ *http.Request, _ *sql.Tx, in fixture.Note) (string, error) {
		if in.Text == "bad" {
			return "", actors.Reject("bad", "Not this note.")
		}
		return in.Text, nil
	}, web.Answer{NextFrom: web.Result(func(_ *http.Request, text string) string { return "/item/" + text })})

	r := chi.NewRouter()
	live.Mount(r)
	r.Handle("/npm/*", http.StripPrefix("/npm/", http.FileServer(http.Dir(fixture.NPM(t)))))
	r.Get("/", live.Page(func(*http.Request) (templ.Component, error) {
		return fixture.Parts(`<!doctype html><html lang="en" data-ls-merge="false"><head><title>Items</title><link rel="icon" href="data:,">`, views.Script(), n.Script,
			`</head><body `, n.Body, `><h1>Items</h1><a id="home" href="/">Home</a><a id="away" href="/item/away">Away</a><p id="items"></p>`, body, `</body></html>`), nil
	}))
	r.Get("/item/{text}", func(w http.ResponseWriter, r *http.Request) {
		_, _ = fmt.Fprintf(w, `<b>%s</b>`, templ.EscapeString(r.PathValue("text")))
	})
	r.Post("/note", save)
	r.Post("/check", func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("HX-Trigger", "checked")
		_, _ = fmt.Fprint(w, templ.EscapeString("htmx="+r.Header.Get("HX-Request")+" text="+r.PostFormValue("text")))
	})
	srv := httptest.NewServer(r)
	t.Cleanup(func() {
		srv.CloseClientConnections()
		srv.Close()
	})
	p := chromiumtest.Open(t).Visitor(t)
	p.Goto(srv.URL)
	fixture.AwaitPage(p, "Items")
	return p
}

func TestRequestOfAFieldStaysWithHtmx(t *testing.T) {
	form := fixture.Within(fixture.HandleNote.Form("/check"), fixture.Parts(
		`<input type="checkbox" name="text" value="saved" hx-post="/check" hx-trigger="change" hx-target="#items" hx-swap="beforeend">`))
	for _, n := range fixture.HtmxVersions {
		t.Run(n.Name, func(t *testing.T) {
			p := openTargetPage(t, n, form)
			p.Click("[type=checkbox]")
			p.WaitFor(`document.querySelector("#items").textContent`)
			fixture.WantJS(t, p, `document.querySelector("#items").textContent`, "htmx=true text=saved")
		})
	}
}

func TestFormWithHxPostStaysWithHtmx(t *testing.T) {
	form := fixture.Within(fixture.HandleNote.Form("/check", views.FormAttrs(templ.Attributes{"hx-post": "/check", "hx-target": "#items"})),
		fixture.Parts(`<button name="text" value="a">Add</button>`))
	for _, n := range fixture.HtmxVersions {
		t.Run(n.Name, func(t *testing.T) {
			p := openTargetPage(t, n, form)
			p.Eval(`window.seen = [];
				for (const type of ["checked", "htmx:afterRequest", "htmx:after:request"]) addEventListener(type, () => seen.push(type))`, nil)
			p.Click("button")
			p.WaitText("#items", "htmx=true text=a")
			p.WaitFor(`seen.length === 2 && seen.includes("checked")`)
		})
	}
}

func TestFormWithHxPostShowsRefusalsAndWorksAfterBack(t *testing.T) {
	appends := views.FormAttrs(templ.Attributes{"hx-post": "/note", "hx-target": "#items", "hx-swap": "beforeend"})
	for _, n := range fixture.HtmxVersions {
		t.Run(n.Name, func(t *testing.T) {
			p := openTargetPage(t, n, fixture.Within(fixture.HandleNote.Form("/note", appends), fixture.NoteFields("note")))
			submitNote(p, "note", "bad")
			p.WaitFor(`document.body.textContent.split("Not this note.").length === 2`)
			submitNote(p, "note", "one")
			p.WaitText("#items b", "one")
			fixture.WantJS(t, p, `document.querySelectorAll("form [role=alert]").length`, "0")

			p.Click("#away")
			p.WaitFor(`!document.querySelector("form")`)
			p.Eval(`history.back()`, nil)
			fixture.AwaitPage(p, "Items")
			submitNote(p, "note", "two")
			p.WaitText("#items b:last-child", "two")
		})
	}
}
