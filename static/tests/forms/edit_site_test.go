package forms_test

import (
	"bytes"
	"context"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"regexp"
	"sync"
	"testing"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

// This file has an application with one edit form on the real server.

func newEditSite(t *testing.T, isMerged bool) fixture.EditSite {
	s := fixture.EditSite{Site: &fixture.Site{T: t, Runtime: runtimetest.Open(t, fixture.ContactCards).Runtime}}
	live, err := web.New(s.Runtime, web.Config{Logger: slog.New(slog.DiscardHandler), Identify: func(*http.Request) web.Identity { return web.Identity{} }})
	if err != nil {
		t.Fatal(err)
	}
	merge := ""
	if isMerged {
		merge = " data-ls-merge"
	}
	page := func(r *http.Request) (templ.Component, error) {
		body := fixture.Within(views.Object(fixture.TheCard), fixture.ContactView)
		switch r.URL.Path {
		case "/other":
			body = fixture.Parts(`<h1>Other</h1>`)
		case "/plain", "/bare":
			card, err := fixture.TheCard.Snapshot(r.Context(), s.Runtime)
			if err != nil {
				return nil, err
			}
			body = fixture.Within(views.Object(fixture.TheCard), fixture.ContactForm(card.Contact, r.URL.Path))
		}
		return fixture.Parts(`<!doctype html><html lang="en" data-ls-merge="false"><head><title>`, r.URL.Path, `</title><meta name="viewport" content="width=device-width">`,
			`<meta name="color-scheme" content="light dark"><link rel="icon" href="/lockstep/none">`, views.Script(),
			`</head><body data-ls-visit="/"`, merge, `>`, views.Flash(), body, `<a id="away" href="/other">Away</a></body></html>`), nil
	}
	target := func(*http.Request) (actors.Ref[fixture.ContactCard], error) { return fixture.TheCard, nil }
	r := chi.NewRouter()
	r.Use(s.Middleware, withoutRenderingName, live.Middleware)
	live.Mount(r)
	for _, path := range []string{"/live", "/plain", "/bare", "/other"} {
		r.Get(path, live.Page(page))
	}
	r.Post("/live", web.Action(live, fixture.EditContact, target, web.Answer{Stay: true, Again: page}))
	r.Post("/plain", web.Action(live, fixture.EditContact, target, web.Answer{Stay: true, Again: page}))
	r.Post("/bare", web.Action(live, fixture.EditContact, target, web.Answer{Stay: true}))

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
		fixture.Replay(w, recorded)
	})
}
