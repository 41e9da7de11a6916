package web_test

import (
	"bytes"
	"context"
	"errors"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/views/testdata/fixture"
	"github.com/lockstep-go/lockstep/web"
)

// missingPage returns the handler of a page that does not exist. Its site renders errors as the guide does, with errorPage.
func missingPage(t *testing.T, log io.Writer, errorPage func(*web.Error) templ.Component) http.Handler {
	t.Helper()
	var live *web.Live
	calls := 0
	live = newLive(t, newFake(), func(c *web.Config) {
		c.Logger = slog.New(slog.NewTextHandler(log, nil))
		c.RenderError = func(w http.ResponseWriter, r *http.Request, e *web.Error) {
			if calls++; calls > 10 {
				t.Fatal("RenderError is called without an end")
			}
			live.Render(w, r, e.Status, errorPage(e))
		}
	})
	return live.Page(func(*http.Request) (templ.Component, error) { return nil, actors.ErrNotFound })
}

// failingWith returns a component that fails after a part of its HTML.
func failingWith(fail func() error) templ.Component {
	return templ.Join(templ.Raw("<nav>half"), templ.ComponentFunc(func(context.Context, io.Writer) error { return fail() }))
}

func TestErrorPageThatFailsIsReplacedByThePlainOne(t *testing.T) {
	for name, fail := range map[string]func() error{
		"error": func() error { return errors.New("the layout is broken") },
		"panic": func() error { panic("the layout is broken") },
	} {
		t.Run(name, func(t *testing.T) {
			var log bytes.Buffer
			h := missingPage(t, &log, func(*web.Error) templ.Component { return failingWith(fail) })
			w := get(t, h, "/", nil)
			if page := w.Body.String(); w.Code != http.StatusInternalServerError || !strings.HasPrefix(page, "<!doctype html>") || strings.Count(page, "<h1>") != 1 {
				t.Errorf("status %d, want 500 and one plain page: %s", w.Code, page)
			}
			if !strings.Contains(log.String(), "the layout is broken") {
				t.Errorf("the log lacks the cause: %s", &log)
			}
		})
	}
}

// A template of templ returns the error of its context before it writes anything.
func TestErrorPageForAVisitorWhoHasLeftEndsSilently(t *testing.T) {
	var log bytes.Buffer
	h := missingPage(t, &log, func(*web.Error) templ.Component { return fixture.CartPage(fixture.Carts.Ref("mine")) })
	ctx, leave := context.WithCancel(t.Context())
	leave()
	w := do(t, h, httptest.NewRequestWithContext(ctx, http.MethodGet, "/", nil), nil)
	if w.Code != http.StatusServiceUnavailable || log.Len() > 0 {
		t.Errorf("status %d, want 503 and no log: %s", w.Code, &log)
	}
}

func TestErrorPageThatFailsLeadsToTheApplicationsPageForThatFailure(t *testing.T) {
	h := missingPage(t, io.Discard, func(e *web.Error) templ.Component {
		if e.Status == http.StatusNotFound {
			return failingWith(func() error { return errors.New("the search for similar pages is down") })
		}
		return templ.Raw("our page for 500")
	})
	if w := get(t, h, "/", nil); w.Code != http.StatusInternalServerError || w.Body.String() != "our page for 500" {
		t.Errorf("status %d: %s", w.Code, w.Body)
	}
}

func TestErrorPageOfAnAreaCanBeThatOfItsSite(t *testing.T) {
	site := newLive(t, newFake(), func(c *web.Config) {
		c.RenderError = func(w http.ResponseWriter, _ *http.Request, e *web.Error) {
			http.Error(w, "the site's page", e.Status)
		}
	})
	notFound := func(*http.Request) (templ.Component, error) { return nil, actors.ErrNotFound }
	staff, err := site.At("/staff/live", func(w http.ResponseWriter, r *http.Request, _ *web.Error) { site.Page(notFound)(w, r) })
	if err != nil {
		t.Fatal(err)
	}
	if w := get(t, staff.Page(notFound), "/staff", nil); w.Code != http.StatusNotFound || w.Body.String() != "the site's page\n" {
		t.Errorf("status %d: %s", w.Code, w.Body)
	}
}
