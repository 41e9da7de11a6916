package submits_test

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

// This file tests that the function of a web.Handle runs at most once for each act of the user (S44).

const sendAgain = "[data-ls-resend]"

// mailSite has the form #mail of a web.Handle, and the button #other of an Action in the same queue.
type mailSite struct {
	*fixture.Site
	sent     []string
	lost     atomic.Int32 // answers that are yet to be lost, after their handler has run
	broken   atomic.Int32 // the same for connections
	declined atomic.Int32 // requests that the fill function is yet to answer with 503
}

func openMailSite(t *testing.T, p fixture.Window, options ...views.FormOption) *mailSite {
	form := fixture.Within(fixture.HandleNote.Form("/mail", options...), fixture.NoteFields("mail"))
	s := &mailSite{Site: pressSite(t, form, buttonForm("other", "/note/a"))}
	send := web.HandleCommand(s.Live, fixture.HandleNote, func(_ http.ResponseWriter, _ *http.Request, in fixture.Note) error {
		s.Set(func() { s.sent = append(s.sent, in.Text) })
		return nil
	}, web.Answer{Stay: true}, func(*http.Request, *fixture.Note) error {
		if s.declined.Add(-1) >= 0 {
			return web.Fail(http.StatusServiceUnavailable, "starting", "")
		}
		return nil
	})
	s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		switch {
		case r.URL.Path != "/mail":
			next.ServeHTTP(w, r)
		case fixture.IsSubmit(r) && s.lost.Add(-1) >= 0:
			send(httptest.NewRecorder(), r)
			w.WriteHeader(http.StatusBadGateway)
		case fixture.IsSubmit(r) && s.broken.Add(-1) >= 0:
			send(httptest.NewRecorder(), r)
			panic(http.ErrAbortHandler)
		default:
			send(w, r)
		}
	})
	s.Open(p)
	return s
}

func (s *mailSite) wantSent(want string) {
	s.T.Helper()
	var got string
	if s.Set(func() { got = strings.Join(s.sent, ",") }); got != want {
		s.T.Errorf("the function has got %q, want %q", got, want)
	}
}

func TestS44_OnlyTheUserRepeatsAHandle(t *testing.T) {
	losses := map[string]func(*mailSite){
		"one answer":     func(s *mailSite) { s.lost.Store(1) },
		"all answers":    func(s *mailSite) { s.lost.Store(4) },
		"the connection": func(s *mailSite) { s.broken.Store(1) }, // the browser repeats the request
	}
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		for name, lose := range losses {
			t.Run(name, func(t *testing.T) {
				s := openMailSite(t, p)
				lose(s)
				p.Type("#mail", "hi\r")
				fixture.WantOutcomes(t, p, "unknown")
				s.wantSent("hi")
				if t.Failed() {
					return
				}
				fixture.WantJS(t, p, `mail.value`, "hi")
				p.Click(sendAgain)
				fixture.WantOutcomes(t, p, "accepted")
				s.wantSent("hi,hi")
			})
		}
	})
}

func TestS44_ClientRepeatsAHandleThatHasNotRun(t *testing.T) {
	p := fixture.InChromium(t)
	s := openMailSite(t, p)
	s.declined.Store(2)
	p.Type("#mail", "hi\r")
	fixture.WantOutcomes(t, p, "accepted")
	s.wantSent("hi")
}

func TestS44_SubmitBehindAHandleDoesNotRepeatIt(t *testing.T) {
	p := fixture.InChromium(t)
	s := openMailSite(t, p)
	s.lost.Store(4)
	p.Type("#mail", "hi")
	p.Eval(`mail.form.requestSubmit(); other.click()`, nil)
	fixture.WantOutcomes(t, p, "unknown", "unknown")
	p.Click("#other") // only this finds out that the server does not repeat the first submit
	fixture.WantOutcomes(t, p, "unknown", "unknown")
	p.Click("#other")
	fixture.WantOutcomes(t, p, "accepted")
	s.WantNotes("a", "other")
	s.wantSent("hi")
}

func TestS44_S45_FurtherClickDoesNotRepeatAHandle(t *testing.T) {
	p := fixture.InChromium(t)
	s := openMailSite(t, p, views.FormCountsEachClick())
	s.lost.Store(1)
	p.Type("#mail", "one\r")
	fixture.WantOutcomes(t, p, "unknown")
	fixture.Enter(p, "#mail", "two\r")
	fixture.WantOutcomes(t, p, "accepted")
	s.wantSent("one,two")
}

func TestS44_AutosaveOfAHandleGoesOnWithNewerEntries(t *testing.T) {
	p := fixture.InChromium(t)
	s := openMailSite(t, p, views.FormAutosaves())
	s.lost.Store(1)
	p.Eval(`window.enter = (text) => { mail.value = text; mail.dispatchEvent(new Event("input", {bubbles: true})) }; enter("one")`, nil)
	fixture.WantOutcomes(t, p, "unknown")
	p.Eval(`dispatchEvent(new Event("online")); enter("two")`, nil)
	fixture.WantOutcomes(t, p, "accepted")
	s.wantSent("one,two")
}

func TestS44_BrowserDoesNotRepeatAHandleForHtmxOrTurbo(t *testing.T) {
	besideEachNeighbour(t, "/", func(t *testing.T, s fixture.BoostedSite, p *chromiumtest.Page, _ fixture.Neighbour) {
		// The request arrives twice, as it does if its connection breaks before the answer.
		s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
			if fixture.IsSubmit(r) {
				body, _ := io.ReadAll(r.Body)
				first := r.Clone(r.Context())
				first.Body, r.Body = io.NopCloser(strings.NewReader(string(body))), io.NopCloser(strings.NewReader(string(body)))
				next.ServeHTTP(httptest.NewRecorder(), first)
			}
			next.ServeHTTP(w, r)
		})
		submitNote(p, "handle", "hi")
		p.WaitFor(`/already been sent/.test(document.body.textContent) || rows.textContent`)
		fixture.WantJS(t, p, `handle.value`, "hi")
		s.InterceptWith(nil)
		p.Goto(s.URL)
		fixture.WantJS(t, p, `rows.textContent`, "hi")
	})
}
