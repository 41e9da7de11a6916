package web_test

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/web"
)

// The answer to the first request of each submit is lost, and the site changes before the client repeats it.
func TestS34_S35_BrowserLearnsTheTruthAboutARepeat(t *testing.T) {
	b, s := chromiumtest.Open(t), newTicketSite(t, "sqlite")
	form := objectWith(commentForm.Form("/action"), `<input name="text" value="hello">`)
	page := s.live.Page(func(*http.Request) (templ.Component, error) {
		return withClient(form), nil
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

// lossySite is a ticketSite in a browser, behind a network and a sign-in that the test controls.
type lossySite struct {
	*ticketSite
	*chromiumtest.Page
	mode atomic.Value
}

// The modes of a lossySite.
const (
	working         = "working"
	losingAnswers   = "losing answers"
	losingAndEnding = "losing an answer, and ending the session"
	signedOut       = "signed out"
	signedInAgain   = "signed in again"
	anotherUser     = "another user"
	stallingUploads = "stalling uploads"
)

func openLossySite(t *testing.T, fields string) *lossySite {
	s := &lossySite{ticketSite: newTicketSite(t, "sqlite"), Page: chromiumtest.Open(t).Visitor(t)}
	s.mode.Store(working)
	form := objectWith(commentForm.Form("/action"), fields+`<button id="send">Send</button>`)
	page := s.live.Page(func(*http.Request) (templ.Component, error) {
		return withClient(form), nil
	})
	s.BeforeEveryPage(`window.ended = [];
		for (const status of ["accepted", "refused", "unknown"]) addEventListener("lockstep:" + status, () => ended.push(status), true)`)
	s.Goto(serve(t, s.live, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		mode, isUpload := s.mode.Load(), r.Header.Get("Lockstep-Upload") != ""
		r.Header.Set("X-User", "ada")
		if mode == anotherUser {
			r.Header.Set("X-User", "bob")
		}
		r.Header.Set("X-Session", fmt.Sprint(mode == signedInAgain))
		switch {
		case r.URL.Path == "/":
			page(w, r)
		case r.URL.Path == "/sign-in":
			_, _ = io.WriteString(w, `<!doctype html><a id="back" href="/">Sign in</a>`)
		case r.Method == http.MethodGet:
			http.StripPrefix("/lockstep", s.live.Handler()).ServeHTTP(w, r)
		case mode == signedOut:
			http.Redirect(w, r, "/sign-in", http.StatusSeeOther)
		case mode == stallingUploads && isUpload:
			_, _ = io.Copy(io.Discard, r.Body)
			<-r.Context().Done()
		case (mode == losingAnswers || mode == losingAndEnding) && !isUpload:
			s.ServeHTTP(httptest.NewRecorder(), r)
			s.mode.CompareAndSwap(losingAndEnding, signedOut)
			w.WriteHeader(http.StatusBadGateway)
		default:
			s.ServeHTTP(w, r)
		}
	})).URL)
	s.WaitFor(`!!window.Lockstep`)
	s.Type("[name=text]", "hello")
	return s
}

func TestS35_EntriesThatReturnAfterASignInHaveTheirKey(t *testing.T) {
	s := openLossySite(t, `<input name="text">`)
	s.mode.Store(losingAndEnding)
	s.Click("#send")
	s.WaitFor(`!!document.querySelector("#back")`)
	s.mode.Store(signedInAgain)
	s.Click("#back")
	s.WaitFor(`document.querySelector("[name=text]")?.value === "hello"`)
	s.Click("#send")
	s.WaitFor(`ended.join() === "accepted"`)
	s.wantStored(1, 0)

	s.Type("[name=text]", "another")
	s.Click("#send")
	s.WaitFor(`ended.join() === "accepted,accepted"`)
	s.wantStored(2, 0)
}

func TestS34_CancelledUploadOfARepeatKeepsItsKey(t *testing.T) {
	s := openLossySite(t, `<input name="text"><input type="file" name="file"><button type="button" data-ls-cancel hidden>Cancel</button>`)
	s.Eval(`{
		const chosen = new DataTransfer();
		chosen.items.add(new File(["content"], "note.txt"));
		document.querySelector("[name=file]").files = chosen.files;
	}; 0`, nil)
	s.mode.Store(losingAnswers)
	s.Click("#send")
	s.WaitFor(`ended.join() === "unknown"`)
	s.mode.Store(stallingUploads)
	s.Click("#send")
	s.WaitFor(`!document.querySelector("[data-ls-cancel]").hidden`)
	s.Click("[data-ls-cancel]")
	s.WaitFor(`ended.join() === "unknown,unknown"`)
	s.mode.Store(working)
	s.Click("#send")
	s.WaitFor(`ended.join() === "unknown,unknown,accepted"`)
	s.wantStored(1, 1)
}

func TestS9_SendAgainDoesNotLeaveAPageWithLaterEntries(t *testing.T) {
	s := openLossySite(t, `<input name="text">`)
	s.Handler = web.Action(s.live, addComment, func(*http.Request) (actors.Ref[ticket], error) { return tickets.Ref("1"), nil },
		web.Answer{Next: "/sign-in", Editable: commentFields})
	s.mode.Store(losingAnswers)
	s.Click("#send")
	s.WaitFor(`ended.join() === "unknown"`)
	s.mode.Store(working)
	s.Type("[name=text]", " again")
	s.Click("[data-ls-resend]")
	s.WaitFor(`!!document.querySelector("[data-ls-flash] a[href$='/sign-in']")`)
	if got := s.String(`document.querySelector("[name=text]").value`); !strings.Contains(got, "again") {
		t.Errorf("the field has %q", got)
	}
	s.wantStored(1, 0)
}

func TestS4_AnotherUserIsToldByARenderingAndCannotSendTheForm(t *testing.T) {
	s := openLossySite(t, `<input name="text"><button id="more" name="ls:render" value="more">More</button>`)
	s.mode.Store(anotherUser)
	s.Click("#more")
	s.WaitFor(`document.body.innerText.includes("as another user")`)
	s.Click("#send")
	s.WaitFor(`ended.join() === "refused"`)
	s.wantStored(0, 0)
}

func TestS4_RenderingThatTheUserHasNotAskedForDoesNotChangeTheUser(t *testing.T) {
	s := openLossySite(t, `<input name="text"><button name="ls:render" value="more">More</button>`)
	s.mode.Store(anotherUser)
	// An update of a form whose rows were changed makes the client ask for a rendering.
	s.Eval(`{
		const src = document.querySelector("script").src, form = document.forms[0], fresh = form.cloneNode(true), json = Response.prototype.json;
		Response.prototype.json = function () {
			return json.call(this).finally(() => setTimeout(() => (window.answered = true)));
		};
		void import(src).then((client) => {
			form.setAttribute("data-ls-reshaped", "");
			client.morph(form, fresh);
		});
	}; 0`, nil)
	s.WaitFor(`!!window.answered`)
	s.Click("#send")
	s.WaitFor(`ended.join() === "refused" && document.body.innerText.includes("as another user")`)
}
