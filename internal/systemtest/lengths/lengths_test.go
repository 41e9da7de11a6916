// Package lengths_test checks "What the length of an update reveals" in docs/reference/security.md with a program and real sockets.
package lengths_test

import (
	"bytes"
	"compress/flate"
	"context"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"github.com/a-h/templ"
	"github.com/coder/websocket"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

const (
	secret = "your code is 3f9a71c0e5b2d846"
	wrong  = "your code is 648d2b5e0c17a9f3"
)

type inbox struct{ Text string }

type csrfKey struct{}

var (
	inboxes = actors.Define("inbox", func() inbox { return inbox{} })
	setText = actors.Command(inboxes, "set", func(i *inbox, _ *actors.Turn[inbox], text string) error { i.Text = text; return nil })
	text    = actors.Shared(inboxes, "text", func(i inbox) string { return i.Text })

	besideSecret = views.Component1("beside", text, func(s string) templ.Component { return box(secret, s) })
	wrapper      = views.Component1("wrapper", text, func(string) templ.Component {
		return templ.Join(templ.Raw("<div>"), object("a", besideSecret), templ.Raw("</div>"))
	}).PerViewer()
	withToken = views.Component1("token", text, func(s string) templ.Component {
		return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error { return box(views.Group(ctx), s).Render(ctx, w) })
	}).By(func(ctx context.Context) string { token, _ := ctx.Value(csrfKey{}).(string); return token })
	search = views.Keyed1("search", text, func(query, s string) templ.Component { return box(secret, query, s) })
	latest = views.Component1("latest", text, func(s string) templ.Component { return box(s) })
)

func box(texts ...string) templ.Component {
	return templ.Raw("<div>" + strings.Repeat("<p>A paragraph</p>", 50) + strings.Join(texts, "<hr>") + "</div>")
}

func object(id string, content templ.Component) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		return views.Object(inboxes.Ref(id)).Render(templ.WithChildren(ctx, content), w)
	})
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

type site struct {
	t   *testing.T
	rt  *runtimetest.Runtime
	url string
}

func newSite(t *testing.T, cfg web.Config, page func(*http.Request) templ.Component) *site {
	s := &site{t: t, rt: runtimetest.Open(t, inboxes)}
	cfg.Logger = slog.New(slog.DiscardHandler)
	live := must(web.New(s.rt.Runtime, cfg))
	r := chi.NewRouter()
	r.Use(func(next http.Handler) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			next.ServeHTTP(w, r.WithContext(context.WithValue(r.Context(), csrfKey{}, secret)))
		})
	})
	live.Mount(r)
	r.Get("/", live.Page(func(r *http.Request) (templ.Component, error) { return page(r), nil }))
	ran := make(chan error, 1)
	go func() { ran <- live.Run(t.Context()) }()
	server := httptest.NewServer(r)
	t.Cleanup(func() {
		if err := <-ran; err != nil {
			t.Error(err)
		}
		server.Close()
	})
	s.url = server.URL
	for must(http.Head(s.url+"/lockstep/poll")).StatusCode != http.StatusNoContent { //nolint:revive // until the hub serves
	}
	s.set("first")
	return s
}

func showing(c templ.Component) func(*http.Request) templ.Component {
	return func(*http.Request) templ.Component { return c }
}

func (s *site) set(text string) {
	if err := setText.Ask(s.t.Context(), s.rt.Runtime, inboxes.Ref("a"), text); err != nil {
		s.t.Fatal(err)
	}
}

// open loads a page, and subscribes its last Object as the client does.
func (s *site) open(path string, deflate bool) *websocket.Conn {
	answer := must(http.Get(s.url + path))
	defer func() { _ = answer.Body.Close() }()
	tokens := regexp.MustCompile(`data-ls-scope="([^"]+)"`).FindAllSubmatch(must(io.ReadAll(answer.Body)), -1)
	ws, _, err := websocket.Dial(s.t.Context(), s.url+"/lockstep/socket",
		&websocket.DialOptions{Subprotocols: []string{"lockstep.v1"}, HTTPHeader: http.Header{"Origin": {s.url}}})
	if err != nil {
		s.t.Fatal(err)
	}
	s.t.Cleanup(func() { _ = ws.CloseNow() })
	ws.SetReadLimit(-1)
	sub := fmt.Appendf(nil, `{"t":"sub","n":1,"lists":true,"diffs":true,"items":true,"scopes":[{"s":"s","token":%q,"v":""}],"deflate":%t}`,
		tokens[len(tokens)-1][1], deflate)
	if err := ws.Write(s.t.Context(), websocket.MessageText, sub); err != nil {
		s.t.Fatal(err)
	}
	s.next(ws)
	return ws
}

// next returns the length and the text of the next frame with HTML.
func (s *site) next(ws *websocket.Conn) (int, string) {
	for {
		kind, data, err := ws.Read(s.t.Context())
		if err != nil {
			s.t.Fatal(err)
		}
		frame := data
		if kind == websocket.MessageBinary {
			frame = must(io.ReadAll(flate.NewReader(bytes.NewReader(data))))
		}
		if frame[0] == '[' || bytes.Contains(frame, []byte(`"h":`)) {
			return len(data), string(frame)
		}
		_ = ws.Write(s.t.Context(), websocket.MessageText, []byte(`{"t":"pong"}`))
	}
}

// lastLength opens a page, commits each text, and returns the length of the last update.
func (s *site) lastLength(path string, texts ...string) (length int) {
	ws := s.open(path, true)
	for _, text := range texts {
		s.set(text)
		length, _ = s.next(ws)
	}
	return length
}

func TestC9_LengthsRevealWhatTheGuideSaysUnlessBothSettingsAreSet(t *testing.T) {
	for name, lengthOf := range map[string]func(t *testing.T, cfg web.Config, guess string) int{
		"an Object inside a PerViewer component": func(t *testing.T, cfg web.Config, guess string) int {
			return newSite(t, cfg, showing(object("outer", wrapper))).lastLength("/", guess)
		},
		"a value of the request in a group": func(t *testing.T, cfg web.Config, guess string) int {
			return newSite(t, cfg, showing(object("a", withToken))).lastLength("/", guess)
		},
		"a guess in a link": func(t *testing.T, cfg web.Config, guess string) int {
			s := newSite(t, cfg, func(r *http.Request) templ.Component { return object("a", search.Each("k", r.FormValue("q"))) })
			return s.lastLength("/?q="+url.QueryEscape(guess), "an unrelated commit")
		},
		"a guess that replaces the secret": func(t *testing.T, cfg web.Config, guess string) int {
			return newSite(t, cfg, showing(object("a", latest))).lastLength("/", secret, guess+".")
		},
	} {
		t.Run(name, func(t *testing.T) {
			if right, other := lengthOf(t, web.Config{}, secret), lengthOf(t, web.Config{}, wrong); right >= other {
				t.Errorf("by default, the update has %d bytes with the right guess, and %d with a wrong one", right, other)
			}
			off := web.Config{DisableCompression: true, DisableDifferences: true}
			if right, other := lengthOf(t, off, secret), lengthOf(t, off, wrong); right != other {
				t.Errorf("with both settings, the update has %d bytes with the right guess, and %d with a wrong one", right, other)
			}
		})
	}
}
