package neighbors

import (
	"context"
	"fmt"
	"html"
	"io"
	"log"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/url"
	"testing"

	"github.com/a-h/templ"
	"github.com/gorilla/csrf"
	"github.com/justinas/nosurf"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/testing/processtest"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/files"
	"github.com/lockstep-go/lockstep/web/webtest"
)

// site is an application on a TCP port.
type site struct {
	*webtest.Site
	log       processtest.Output // of Lockstep
	serverLog processtest.Output // of net/http, which reports a status that is written twice
}

// handlers are what a stack routes to.
type handlers struct {
	live   http.Handler // everything below /lockstep/
	page   http.Handler // GET /rooms/{room}
	stream http.Handler // GET /streams/{room}
	action http.Handler // POST /rooms/{room}
}

// stack is a router with its middleware.
type stack func(handlers) http.Handler

func openSite(t *testing.T, route stack, show web.PageFunc) *site {
	s := &site{}
	rt := runtimetest.OpenConfig(t, runtime.Config{
		Logger: slog.New(slog.DiscardHandler),
		Policy: actors.Rules(Rooms.Readers(isUser), SetTopic.Senders(func(ctx context.Context, room string, _ Change) error {
			return isUser(ctx, room)
		})),
	})
	live, err := web.New(rt, web.Config{
		Identify:      func(r *http.Request) web.Identity { return web.Identity{Principal: userOf(r.Context())} },
		IgnoredFields: []string{"csrf_token", "gorilla.csrf.Token"},
		Files:         files.Dir(t.TempDir()),
		Logger:        slog.New(slog.NewTextHandler(&s.log, nil)),
	})
	if err != nil {
		t.Fatal(err)
	}
	server := httptest.NewUnstartedServer(route(handlers{
		live:   http.StripPrefix("/lockstep", live.Handler()),
		page:   live.Page(show),
		stream: live.Middleware(streamed(t, show)),
		action: web.Action(live, SetTopic, web.ByPath(Rooms, "room"), web.Answer{Stay: true, Again: show, Flash: "Saved."}),
	}))
	server.Config.ErrorLog = log.New(&s.serverLog, "", 0)
	server.Start()
	stopped := make(chan error)
	go func() { stopped <- live.Run(t.Context()) }()
	t.Cleanup(func() {
		if err := <-stopped; err != nil {
			t.Error(err)
		}
		server.Close()
		if text := s.serverLog.String(); text != "" {
			t.Errorf("the HTTP server has logged %s", text)
		}
	})
	s.Site = webtest.At(t, server.URL)
	return s
}

func isUser(ctx context.Context, _ string) error { return actors.AllowIf(userOf(ctx) != "") }

// user returns a visitor who has signed in.
func (s *site) user(name string) *webtest.Visitor {
	v := s.Visitor()
	address, _ := url.Parse(s.URL("/")) // httptest has made it
	v.Client().Jar.SetCookies(address, []*http.Cookie{{Name: "user", Value: name}})
	return v
}

func nameIn(r *http.Request) string {
	cookie, err := r.Cookie("user")
	if err != nil {
		return ""
	}
	return cookie.Value
}

// streamed sends the header before it renders the page.
func streamed(t *testing.T, show web.PageFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "text/html; charset=utf-8")
		w.Header().Set("Cache-Control", "no-store")
		w.WriteHeader(http.StatusOK)
		if err := http.NewResponseController(w).Flush(); err != nil {
			t.Error(err)
		}
		page, err := show(r)
		if err == nil {
			err = page.Render(r.Context(), w)
		}
		if err != nil {
			t.Error(err)
		}
	}
}

// greeting shows the viewer and the id from the path, also in updates.
var greeting = views.Component1("greeting", Topic, func(topic string) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		text := fmt.Sprintf("%s in %s: %s", userOf(ctx), views.ID(ctx), topic)
		_, err := io.WriteString(w, "<h1>"+html.EscapeString(text)+"</h1>")
		return err
	})
}).PerViewer()

func showRoom(r *http.Request) (templ.Component, error) {
	id := r.PathValue("room")
	token := string(csrf.TemplateField(r))
	if value := nosurf.Token(r); value != "" {
		token = `<input type="hidden" name="csrf_token" value="` + html.EscapeString(value) + `">`
	}
	form := views.Form(SetTopic, "/rooms/"+url.PathEscape(id), views.FormValidates())
	form = around(form, templ.Raw(token), fromTemplate("fields", nil), templ.Raw(`<input type="file" name="notes">`))
	return fromTemplate("page", around(views.Object(Rooms.Ref(id)), greeting, form)), nil
}
