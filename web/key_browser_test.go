package web_test

import (
	"net/http"
	"net/http/httptest"
	"sync"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/views"
)

// The answer to the first request of each submit is lost, and the site changes before the client repeats it.
func TestS34_S35_BrowserLearnsTheTruthAboutARepeat(t *testing.T) {
	b, s := chromiumtest.Open(t), newTicketSite(t, "sqlite")
	form := objectWith(commentForm.Form("/action"), `<input name="text" value="hello">`)
	page := s.live.Page(func(*http.Request) (templ.Component, error) {
		return markup(`<!doctype html><html><head><link rel="icon" href="data:,">`, views.Script(), "</head><body>", form, "</body></html>"), nil
	})
	var mu sync.Mutex
	var afterLoss func()
	session := "1"
	p := b.Visitor(t)
	p.Goto(serve(t, s.live, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		mu.Lock()
		defer mu.Unlock()
		r.Header.Set("X-User", "ada")
		r.Header.Set("X-Session", session)
		switch {
		case r.URL.Path == "/":
			page(w, r)
		case r.Method == http.MethodGet:
			http.StripPrefix("/lockstep", s.live.Handler()).ServeHTTP(w, r)
		case afterLoss != nil:
			s.ServeHTTP(httptest.NewRecorder(), r)
			afterLoss()
			afterLoss = nil
			w.WriteHeader(http.StatusBadGateway)
		default:
			s.ServeHTTP(w, r)
		}
	})).URL)
	p.WaitFor(`!!window.Lockstep`)

	for i, tc := range []struct {
		name, script string
		change       func()
		want         string
	}{
		{"another sign-in", "", func() { session = "2" }, "accepted"},
		{"the ticket is closed", "", func() { s.fillErr = errClosedTicket }, "accepted"},
		{"another sign-in, with a form that was pushed", `document.querySelector("[name=_ls_key]").remove();`, func() { session = "3" }, "accepted"},
		{"the target rejects", "", func() { s.targetErr = errClosedTicket }, "unknown"},
	} {
		mu.Lock()
		afterLoss, s.fillErr = tc.change, nil
		mu.Unlock()
		p.Eval(tc.script+`window.outcome = null; void Lockstep.submit(document.forms[0], {values: {text: "`+tc.name+`"}}).then((o) => (outcome = o))`, nil)
		p.WaitFor(`!!outcome`)
		if got := p.String(`outcome.status`); got != tc.want {
			t.Errorf("%s: the submit is %s, want %s", tc.name, got, tc.want)
		}
		s.wantStored(i+1, 0)
	}
	s.db.wantRows(t, "lockstep_writes", 0) // each key has carried its session
}
