package web_test

import (
	"database/sql"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

const (
	noticeOfRepeat  = "You had already sent these entries. They were not saved a second time."
	noticeOfPending = "Your entries have arrived and are being processed."
)

var (
	ovens    = actors.Define("oven", func() Room { return Room{} })
	bake     = actors.Message[int, int](ovens, "bake") // takes as many minutes
	bakeForm = views.DefineForm[int]("bake")
)

func init() {
	bake.Handle(func(r *Room, _ *actors.Turn[Room], minutes int) (int, error) {
		time.Sleep(time.Duration(minutes) * time.Minute)
		r.N++
		return r.N, nil
	})
}

func theOven(*http.Request) (actors.Ref[Room], error) { return ovens.Ref("1"), nil }

// nextPages returns the ways in which an application can serve the page after a submit. Only the first has a views.Flash.
func nextPages(live *web.Live) map[string]http.Handler {
	const head, rest = `<!doctype html><title>a <body> in a title</title>`, `<body class="a>b"><h1>Next</h1></body>`
	page := func(parts ...any) http.Handler {
		return live.Page(func(*http.Request) (templ.Component, error) { return markup(parts...), nil })
	}
	plain := func(h http.HandlerFunc) http.Handler { return live.Middleware(h) }
	return map[string]http.Handler{
		"views.Flash":         live.Middleware(page(head, "<body>", views.Flash(), "<h1>Next</h1>")),
		"Page":                page(head, rest),
		"Page and Middleware": live.Middleware(page(head, rest)),
		"no body tag":         page("<h1>Next</h1>"),
		"templ.Handler":       live.Middleware(templ.Handler(markup(head, rest))),
		"a length": plain(func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Content-Length", strconv.Itoa(len(head+rest)))
			_, _ = io.WriteString(w, head+rest)
		}),
		"several writes": plain(func(w http.ResponseWriter, _ *http.Request) {
			_, _ = io.WriteString(w, head)
			_, _ = io.WriteString(w, rest)
		}),
	}
}

// wantNotice fails the test unless each kind of page shows a notice after an answer, once.
func wantNotice(t *testing.T, live *web.Live, answer *httptest.ResponseRecorder, notice string) {
	t.Helper()
	if answer.Code != http.StatusSeeOther {
		t.Fatalf("the status is %d, want 303", answer.Code)
	}
	for kind, h := range nextPages(live) {
		w := get(t, h, "/", cookieOf(answer))
		text := body(w)
		page := parsed(t, text)
		if got := page.values("body [role=status] > p", ""); len(got) != 1 || !strings.HasSuffix(got[0], notice) || len(page.values("h1", "")) != 1 {
			t.Errorf("%s: want %q in %s", kind, notice, text)
		}
		if first := page.values("body > :first-child", "role"); first[0] != "status" && kind != "no body tag" && kind != "several writes" {
			t.Errorf("%s: the notice is not at the top of %s", kind, text)
		}
		if length := w.Header().Get("Content-Length"); length != "" && length != strconv.Itoa(len(text)) {
			t.Errorf("%s: Content-Length is %s for %d bytes", kind, length, len(text))
		}
		if cookies := w.Result().Cookies(); len(cookies) != 1 || cookies[0].MaxAge >= 0 || w.Header().Get("Cache-Control") != "private, no-store" {
			t.Errorf("%s: the notice can appear again: %v", kind, w.Header())
		}
	}
}

func TestS18_BrowserIsToldThatASubmitWasARepeat(t *testing.T) {
	live := newLive(t, runtimetest.Open(t, ovens).Runtime)
	write := func(*http.Request, *sql.Tx, int) (int, error) { return 0, nil }
	for i, answer := range []web.Answer{{Stay: true}, {Stay: true, Flash: "Baked."}} {
		for _, h := range []http.Handler{web.Action(live, bake, theOven, answer), web.Write(live, bakeForm, write, answer)} {
			entries := fmt.Sprint("value=0&_ls_key=k", i)
			first := cookieOf(post(t, h, "/", entries, nil))
			parsed(t, body(get(t, nextPages(live)["views.Flash"], "/", first))).expect(t, "[role=status]", "", answer.Flash)
			parsed(t, body(get(t, nextPages(live)["Page"], "/", first))).expect(t, "[role=status]", "")

			repeat := post(t, h, "/", entries, nil)
			wantNotice(t, live, repeat, noticeOfRepeat)
			both := strings.TrimSpace(answer.Flash + " " + noticeOfRepeat)
			parsed(t, body(get(t, nextPages(live)["views.Flash"], "/", cookieOf(repeat)))).expect(t, "[role=status]", "", both)

			// The script repeats a submit if the answer was lost, so its user has seen no success yet.
			if got := replyOf(t, body(post(t, h, "/", entries, with(asScript, "Lockstep-Page", "/")))).Flash; got != answer.Flash {
				t.Errorf("the script gets the message %q, want %q", got, answer.Flash)
			}
		}
	}
}

func TestS18_BrowserIsToldThatASubmitIsNotHandledYet(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		live := newLive(t, runtimetest.Open(t, ovens).Runtime)
		h := web.Action(live, bake, theOven, web.Answer{Next: "/"})
		for range 2 { // a repeat is not handled either
			wantNotice(t, live, post(t, h, "/", "value=1&_ls_key=k", nil), noticeOfPending)
		}
		time.Sleep(time.Minute)
	})
}

func TestNoticeLeavesOtherResponsesAlone(t *testing.T) {
	live := newLive(t, runtimetest.Open(t, ovens).Runtime)
	h := web.Action(live, bake, theOven, web.Answer{Next: "/"})
	post(t, h, "/", "value=0&_ls_key=k", nil)
	waiting := cookieOf(post(t, h, "/", "value=0&_ls_key=k", nil))
	const content = "<html><body>content"
	for _, tc := range []struct {
		name, value string
		request     header
	}{
		{"Content-Type", "text/plain", waiting},
		{"Content-Encoding", "gzip", waiting},
		{"Content-Disposition", "attachment", waiting},
		{"Content-Type", "text/html", with(waiting, "Sec-Purpose", "prefetch")},
	} {
		w := get(t, live.Middleware(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set(tc.name, tc.value)
			_, _ = io.WriteString(w, content)
		})), "/", tc.request)
		if got := body(w); got != content || strings.Contains(w.Header().Get("Set-Cookie"), "lockstep_flash") {
			t.Errorf("%s: %s: the response is %q with %v", tc.name, tc.value, got, w.Header())
		}
	}
}
