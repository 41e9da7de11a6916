package webtest_test

import (
	"context"
	"io"
	"net/http"
	"strings"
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
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
)

type essay struct {
	Text string `json:"text"`
}

var (
	essays  = actors.Define("essay", func() essay { return essay{} })
	rewrite = actors.Message[string, actors.None](essays, "rewrite")
	prose   = actors.Shared(essays, "prose", func(e essay) string { return e.Text })
)

func init() {
	rewrite.Handle(func(e *essay, _ *actors.Turn[essay], text string) (actors.None, error) {
		e.Text = text
		return actors.None{}, nil
	})
}

// R33: a shared value of an actor with a long id grows from 7 KB to 200 KB. Every commit succeeds and appears on the page.
func TestR33_LargeSharedValuesArrive(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rt := runtimetest.Open(t, essays)
		ref := essays.Ref(strings.Repeat("i", 190))
		page := essaySite(t, rt, ref).Visitor().Get("/essay")
		for size := 7 << 10; size <= 200<<10; size += size/2 + 1 {
			text := strings.Repeat("prose ", size/6) + "."
			if _, err := rewrite.Ask(t.Context(), rt, ref, text); err != nil {
				t.Fatalf("%d bytes: %v", size, err)
			}
			page.WaitText("p", text)
		}
		page.Equal()
	})
}

// C4: if a viewer loses the right to an actor, the page hides what it showed, becomes denied, and receives nothing more.
func TestC4_PageHidesWhatItShowedWhenARightIsWithdrawn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var withdrawn atomic.Bool
		policy := actors.InsecureAllowAll()
		policy.Subscribe = func(context.Context, actors.Request) error {
			if withdrawn.Load() {
				return actors.ErrUnauthorized
			}
			return nil
		}
		rt := runtimetest.OpenConfig(t, runtime.Config{Types: []actors.AnyType{essays}, Policy: policy})
		ref := essays.Ref("diary")
		page := essaySite(t, rt, ref).Visitor().Get("/essay")
		write := func(text string) {
			if _, err := rewrite.Ask(t.Context(), rt, ref, text); err != nil {
				t.Fatal(err)
			}
		}
		write("allowed")
		page.WaitText("p", "allowed")
		withdrawn.Store(true)
		time.Sleep(30 * time.Second) // until the policies were asked again
		page.Wait("[data-ls-status=denied]")
		write("secret")
		time.Sleep(5 * time.Minute)
		if html := page.Find("body")[0].HTML(); strings.Contains(html, "allowed") || strings.Contains(html, "secret") {
			t.Errorf("the page still has the essay: %s", html)
		}
	})
}

// essaySite serves an essay at /essay.
func essaySite(t *testing.T, rt web.Runtime, ref actors.Ref[essay]) *webtest.Site {
	live, err := web.New(rt, web.Config{Keys: [][]byte{[]byte("32 random bytes of your own, here")}})
	if err != nil {
		t.Fatal(err)
	}
	r := chi.NewRouter()
	r.Use(live.Middleware)
	live.Mount(r)
	r.Get("/essay", live.Page(func(*http.Request) (templ.Component, error) {
		return join(views.Script(), inside(views.Object(ref), join(templ.Raw("<p>"), views.Value(prose), templ.Raw("</p>")))), nil
	}))
	return webtest.Serve(t, live, r)
}

func join(all ...templ.Component) templ.Component { return templ.Join(all...) }

// inside returns a component with children, as a template writes it: @outer { ... }.
func inside(outer, children templ.Component) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		return outer.Render(templ.WithChildren(ctx, children), w)
	})
}
