package web_test

import (
	"io"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

// withClient returns a page that has the library's script.
func withClient(parts ...any) templ.Component {
	return markup(`<!doctype html><html><head><link rel="icon" href="data:,">`, views.Script(), "</head><body>", markup(parts...), "</body></html>")
}

func TestS39_EntriesThatReturnAfterASignInStayWithTheirRowAndRecord(t *testing.T) {
	s, p := newTicketSite(t, "sqlite"), chromiumtest.Open(t).Visitor(t)
	var items atomic.Value
	page := s.live.Page(func(r *http.Request) (templ.Component, error) {
		fields := []any{`<input type="hidden" name="text" value="`, escaped(r.FormValue("id")), `"><button id="send">Send</button>`}
		for i, item := range strings.Fields(items.Load().(string)) {
			fields = append(fields, `<input type="hidden" name="rows.`, i, `.A" value="`, item, `"><input name="rows.`, i, `.B">`)
		}
		return withClient(objectWith(commentForm.Form("/save"), fields...)), nil
	})
	site := serve(t, s.live, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch r.URL.Path {
		case "/save":
			http.Redirect(w, r, "/sign-in", http.StatusSeeOther)
		case "/edit":
			page(w, r)
		case "/sign-in":
			_, _ = io.WriteString(w, `<!doctype html><p id="back">Sign in</p>`)
		default:
			http.StripPrefix("/lockstep", s.live.Handler()).ServeHTTP(w, r)
		}
	})).URL
	const rows = `[...document.querySelectorAll("[name^=rows]")].map((field) => field.value).join()`

	items.Store("milk sugar salt")
	p.Goto(site + "/edit?id=1")
	p.WaitFor(`!!window.Lockstep`)
	p.Type(`[name="rows.1.B"]`, "sweet")
	p.Click("#send")
	p.WaitFor(`!!document.querySelector("#back")`)

	// A page that takes the entries removes them from the tab, so the third page shows whether the second has.
	p.Goto(site + "/edit?id=2")
	p.WaitFor(`!!window.Lockstep`)
	p.Eval(`void import(new URL("feedback.js", document.querySelector("script").src)).then(() => (window.looked = true))`, nil)
	p.WaitFor(`!!window.looked`)
	items.Store("sugar salt")
	p.Goto(site + "/edit?id=1")
	p.WaitFor(rows + ` === "sugar,sweet,salt,"`)
}

func TestS35_FormWithoutEntriesKeepsItsKeyOverASignIn(t *testing.T) {
	s := openLossySite(t, `<input name="text" value="hello">`)
	s.Eval(`void document.forms[0].reset()`, nil)
	s.mode.Store(losingAndEnding)
	s.Click("#send")
	s.WaitFor(`!!document.querySelector("#back")`)
	s.mode.Store(signedInAgain)
	s.Click("#back")
	s.WaitFor(`document.body.innerText.includes("may not have been sent")`)
	s.Click("#send")
	s.WaitFor(`ended.join() === "accepted"`)
	s.wantStored(1, 0)
}

func TestU6_ReloadWaitsWhileTheUserReadsTheAnswerToASubmit(t *testing.T) {
	s := openLossySite(t, `<input name="text">`)
	s.Handler = web.Handle(s.live, commentForm, acceptAny[comment], web.Answer{Stay: true, Flash: "Your number is 4711."})
	// The test keeps the timers of ten seconds, and gives the module a stand-in for reload.js.
	s.Eval(`window.timers = [];
		const wait = setTimeout;
		window.setTimeout = (f, ms) => (ms === 10000 ? timers.push(f) : wait(f, ms));
		void import(new URL("extras.js", document.querySelector("script").src))
			.then((m) => m.reload({ reloadFor: (_, waits) => (window.waits = waits) }, "b", () => false))`, nil)
	s.WaitFor(`window.waits?.() === false`)
	s.Click("#send")
	s.WaitFor(`ended.join() === "accepted"`)
	if !s.Bool(`waits()`) {
		t.Error("the page would reload while it shows the message")
	}
	s.Eval(`void timers.forEach((f) => f())`, nil)
	s.WaitFor(`!waits()`)
}

func TestS23_HandlesReachTheirFieldsBehindOtherMiddleware(t *testing.T) {
	s := openLossySite(t, `<input name="text"><input type="file" name="rows.1.file"><input type="file" name="rows.0.file"><input type="file" name="other">`)
	s.serve(s.rt.Runtime, func(c *web.Config) { c.IgnoredFields = []string{"text", "other"} })
	var names atomic.Value
	handle := web.Handle(s.live, addAttachedRows, func(_ http.ResponseWriter, _ *http.Request, in attachedRows) (int, error) {
		names.Store(in.Rows[0].File.Name + " " + in.Rows[1].File.Name)
		return 0, nil
	}, web.Answer{Stay: true})
	s.Handler = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		r.FormValue("language")
		handle(w, r)
	})
	s.Eval(`for (const input of document.querySelectorAll("[type=file]")) {
		const chosen = new DataTransfer();
		chosen.items.add(new File(["content"], input.name));
		input.files = chosen.files;
	}; 0`, nil)
	s.Click("#send")
	s.WaitFor(`ended.join() === "accepted"`)
	if got := names.Load(); got != "rows.0.file rows.1.file" {
		t.Errorf("the handler has got %v", got)
	}
}
