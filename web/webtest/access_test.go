package webtest_test

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/views/testdata/fixture"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
)

type userKey struct{}

// withUser puts the name in the header X-User into the context.
func withUser(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		next.ServeHTTP(w, r.WithContext(context.WithValue(r.Context(), userKey{}, r.Header.Get("X-User"))))
	})
}

// C4: the Query policy decides about each component. If a viewer loses the right to one, an open page that shows it gets no more of it,
// whatever the template decides. The token of the page does not help another viewer.
func TestC4_RightToAComponentEndsOnOpenPages(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var adaIsAdmin atomic.Bool
		adaIsAdmin.Store(true)
		policy := actors.InsecureAllowAll()
		policy.Query = func(ctx context.Context, r actors.Request) error {
			if r.Operation == "notes" && (ctx.Value(userKey{}) != "ada" || !adaIsAdmin.Load()) {
				return actors.ErrUnauthorized
			}
			return nil
		}
		rt := runtimetest.OpenConfig(t, runtime.Config{Types: []actors.AnyType{fixture.Carts, fixture.Stocks}, Policy: policy})
		live, err := web.New(rt, web.Config{
			Keys:     [][]byte{[]byte("32 random bytes of your own, here")},
			Identify: func(r *http.Request) web.Identity { return web.Identity{Principal: r.Header.Get("X-User")} },
		})
		if err != nil {
			t.Fatal(err)
		}
		cart := fixture.Carts.Ref("a")
		r := chi.NewRouter()
		r.Use(withUser, live.Middleware)
		live.Mount(r)
		r.Get("/", live.Page(func(*http.Request) (templ.Component, error) {
			return join(views.Script(), inside(views.Object(cart), join(views.Value(fixture.Count), fixture.Notes))), nil
		}))
		site := webtest.Serve(t, live, r)
		ada, bob := site.Visitor(), site.Visitor()
		ada.Header.Set("X-User", "ada")
		bob.Header.Set("X-User", "bob")
		note := func(text string) {
			t.Helper()
			if _, err := fixture.Note.Ask(t.Context(), rt, cart, text); err != nil {
				t.Fatal(err)
			}
			time.Sleep(time.Second)
		}
		note("first note")
		page := ada.Get("/")
		if !strings.Contains(ada.Received(), "first note") {
			t.Fatal("an admin does not get the notes")
		}
		token := page.Find("[data-ls-scope]")[0].Attr("data-ls-scope")

		adaIsAdmin.Store(false)
		time.Sleep(30 * time.Second) // until the policies were asked again
		note("second note")
		page.Equal()
		if text := page.Find("body")[0].HTML(); strings.Contains(text, "note</") {
			t.Errorf("the page still shows %s", text)
		}
		adaIsAdmin.Store(true)
		if answer := pollWith(t, site, bob, token); !strings.Contains(answer, `"reason":"stale"`) {
			t.Errorf("another viewer who sends the token gets %s", answer)
		}
		for _, v := range []*webtest.Visitor{ada, bob} {
			if strings.Contains(v.Received(), "second note") {
				t.Error("a viewer without the right has received the second note")
			}
		}
	})
}

// pollWith subscribes with the token of another viewer, and returns the answer.
func pollWith(t *testing.T, site *webtest.Site, v *webtest.Visitor, token string) string {
	body, err := json.Marshal(map[string]any{
		"protocol": []string{"lockstep.v1"},
		"commands": []any{map[string]any{"t": "sub", "n": 1, "scopes": []any{map[string]any{"s": "s1", "token": token}}}},
	})
	if err != nil {
		t.Fatal(err)
	}
	r, err := http.NewRequest(http.MethodPost, site.URL("/lockstep/poll"), bytes.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	r.Header.Set("Content-Type", "application/json")
	r.Header.Set("Origin", strings.TrimSuffix(site.URL("/"), "/"))
	response, err := v.Client().Do(r)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	answer, err := io.ReadAll(response.Body)
	if err != nil {
		t.Fatal(err)
	}
	return string(answer)
}

// signIns are the sessions of an application, by the value of a cookie.
type signIns struct {
	mu    sync.Mutex
	users map[string]string
}

func (s *signIns) userOf(r *http.Request) string {
	c, err := r.Cookie("session")
	if err != nil {
		return ""
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.users[c.Value]
}

func (s *signIns) set(session, user string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.users[session] = user
}

// C4: when a user signs out, the other tabs reconnect, and the application decides about each. A public page continues.
// A private one receives nothing more.
func TestC4_SignOutReachesOtherTabs(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		sessions := &signIns{users: map[string]string{"s1": "ada"}}
		policy := actors.InsecureAllowAll()
		may := func(ctx context.Context, r actors.Request) error {
			if r.ID == "private" && ctx.Value(userKey{}) != "ada" {
				return actors.ErrUnauthorized
			}
			return nil
		}
		policy.Query, policy.Subscribe = may, may
		rt := runtimetest.OpenConfig(t, runtime.Config{Types: []actors.AnyType{essays}, Policy: policy})
		live, err := web.New(rt, web.Config{
			Keys:     [][]byte{[]byte("32 random bytes of your own, here")},
			Identify: func(r *http.Request) web.Identity { return web.Identity{Principal: sessions.userOf(r), Session: "s1"} },
		})
		if err != nil {
			t.Fatal(err)
		}
		r := chi.NewRouter()
		r.Use(func(next http.Handler) http.Handler {
			return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				next.ServeHTTP(w, r.WithContext(context.WithValue(r.Context(), userKey{}, sessions.userOf(r))))
			})
		}, live.Middleware)
		live.Mount(r)
		r.Get("/essay/{id}", live.Page(func(r *http.Request) (templ.Component, error) {
			ref := essays.Ref(chi.URLParam(r, "id"))
			return join(views.Script(), inside(views.Object(ref), join(templ.Raw("<p>"), views.Value(prose), templ.Raw("</p>")))), nil
		}))
		site := webtest.Serve(t, live, r)
		v := site.Visitor()
		v.Header.Set("Cookie", "session=s1")
		write := func(id, text string) {
			t.Helper()
			if _, err := rewrite.Ask(t.Context(), rt, essays.Ref(id), text); err != nil {
				t.Fatal(err)
			}
		}
		public, private := v.Get("/essay/public"), v.Get("/essay/private")
		write("private", "a diary")
		private.WaitText("p", "a diary")

		sessions.set("s1", "")
		if err := live.Revoke(t.Context(), actors.Revocation{Session: "s1"}); err != nil {
			t.Fatal(err)
		}
		write("private", "more of the diary")
		write("public", "news")
		public.WaitText("p", "news")
		private.WaitText("body", "") // a new GET of the page is refused
		time.Sleep(time.Minute)
		if public.Status() != "connected" {
			t.Errorf("the public page is %q", public.Status())
		}
		public.Equal()
		if strings.Contains(v.Received(), "more of the diary") {
			t.Error("the private page has received what was written after the sign-out")
		}
	})
}
