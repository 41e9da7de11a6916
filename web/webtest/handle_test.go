package webtest_test

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
)

type keyRequest struct {
	Name string `json:"name"`
}

var addKey = views.DefineForm[keyRequest]("add_key")

// keySite has the forms #add and #other of a web.Handle that makes a key. Its next page is the open one, which shows each key once.
type keySite struct {
	*webtest.Page
	net   *lossy
	made  []string
	shown int
	fill  func(in *keyRequest) error
}

func openKeySite(t *testing.T) *keySite {
	live, err := web.New(runtimetest.Open(t), web.Config{})
	if err != nil {
		t.Fatal(err)
	}
	s := &keySite{fill: func(*keyRequest) error { return nil }}
	form := func(id string) templ.Component {
		return around(addKey.Form("/keys", views.FormKey(id), views.FormAttrs(templ.Attributes{"id": id})), templ.Raw(`<input name="name"><button>Add</button>`))
	}
	keys := templ.ComponentFunc(func(_ context.Context, w io.Writer) error {
		_, err := fmt.Fprintf(w, `<p id="keys">%s</p>`, strings.Join(s.made[s.shown:], ","))
		s.shown = len(s.made)
		return err
	})
	mux := chi.NewRouter()
	live.Mount(mux)
	mux.Get("/keys", live.Page(func(*http.Request) (templ.Component, error) {
		return templ.Join(views.Script(), views.Flash(), keys, form("add"), form("other")), nil
	}))
	mux.Post("/keys", web.HandleCommand(live, addKey, func(_ http.ResponseWriter, _ *http.Request, in keyRequest) error {
		s.made = append(s.made, in.Name)
		return nil
	}, web.Answer{Next: "/keys", Flash: "Added."}, func(_ *http.Request, in *keyRequest) error { return s.fill(in) }))
	site := webtest.Serve(t, live, mux)
	s.Page, s.net = site.Visitor().Get("/keys"), newLossy(site)
	return s
}

func TestS44_OnlyTheVisitorRepeatsAHandle(t *testing.T) {
	for name, isRefusedNow := range map[string]bool{"valid": false, "refused because it has run": true} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s := openKeySite(t)
				s.fill = func(*keyRequest) error {
					if isRefusedNow && len(s.made) > 0 {
						return actors.Reject("used", "This link is used up.")
					}
					return nil
				}
				s.net.lose(http.MethodPost, 1)
				answer := s.Form("#add").Fill("name", "CI").Submit()
				if answer.Status != http.StatusConflict || !strings.Contains(s.Form("#add").Alert(), "may be saved") || len(s.made) != 1 {
					t.Fatalf("the answer is %+v after %d calls, want one call whose outcome is not known", answer, len(s.made))
				}
				isRefusedNow = false
				s.Form("#add").Submit()
				if got := s.Text("#keys"); got != "CI,CI" {
					t.Errorf("the keys after the second submit are %q, want two", got)
				}
			})
		})
	}
}

func TestS44_ClientRepeatsAHandleThatHasNotRun(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := openKeySite(t)
		s.fill = func(*keyRequest) error {
			s.fill = func(*keyRequest) error { return nil }
			return actors.ErrUndecided
		}
		s.Form("#add").Fill("name", "CI").Submit()
		if got := s.Text("#keys"); got != "CI" {
			t.Errorf("the keys are %q, want one", got)
		}
	})
}

func TestS19_NextThatIsTheOpenPageIsShown(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := openKeySite(t)
		s.Form("#other").Fill("name", "unsent")
		s.Form("#add").Fill("name", "CI").Submit()
		got := []string{s.Text("#keys"), s.Text("[data-ls-flash]"), s.Form("#add").Values().Get("name"), s.Form("#other").Values().Get("name")}
		if want := "CI,Added.,,unsent"; strings.Join(got, ",") != want {
			t.Errorf("the key, the message and the entries are %q, want %q", got, want)
		}
	})
}
