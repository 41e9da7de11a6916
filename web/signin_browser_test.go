package web_test

import (
	"fmt"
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

// signInBetween types into a field of a form at /edit?id=1, and is sent to a sign-in page. The function that it returns opens an address
// whose form has other fields, and waits until the client has looked for entries.
func signInBetween(t *testing.T, before, field string) (p *chromiumtest.Page, reopen func(address, fields string)) {
	s, p := newTicketSite(t, "sqlite"), chromiumtest.Open(t).Visitor(t)
	var shown atomic.Value
	page := s.live.Page(func(*http.Request) (templ.Component, error) {
		return withClient(objectWith(commentForm.Form("/save"), shown.Load(), `<button id="send">Send</button>`)), nil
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
	reopen = func(address, fields string) {
		shown.Store(fields)
		p.Goto(site + address)
		p.WaitFor(`!!window.Lockstep`)
	}
	reopen("/edit?id=1", before)
	p.Type(`[name="`+field+`"]`, "typed")
	p.Click("#send")
	p.WaitFor(`!!document.querySelector("#back")`)
	return p, reopen
}

const inputValues = `[...document.querySelectorAll("input:not([name^=_ls_])")].map((field) => field.value).join()`

func TestS39_EntriesThatReturnAfterASignInStayWithTheirRow(t *testing.T) {
	products := func(names ...string) string {
		var text strings.Builder
		for i, name := range names {
			fmt.Fprintf(&text, `<input type="hidden" name="rows.%[1]d.id" value="%[2]s">`+
				`<input type="hidden" name="rows.%[1]d.sizes.0.size" value="M"><input name="rows.%[1]d.sizes.0.qty">`, i, name)
		}
		return text.String()
	}
	p, reopen := signInBetween(t, products("cap", "shirt", "coat"), "rows.1.sizes.0.qty")
	reopen("/edit?id=1", products("shirt", "coat"))
	p.WaitFor(inputValues + ` === "shirt,M,typed,coat,M,"`)
}

func TestS10_EntriesThatReturnAfterASignInStayWithTheirRecord(t *testing.T) {
	record := func(id string) string { return `<input type="hidden" name="id" value="` + id + `"><input name="text">` }
	p, reopen := signInBetween(t, record("1"), "text")
	reopen("/edit?id=2", record("2"))
	p.WaitFor(inputValues + ` === "2,"`)
	reopen("/edit?id=1", record("1"))
	p.WaitFor(inputValues + ` === "1,typed"`)

	p, reopen = signInBetween(t, record("1"), "text")
	reopen("/edit?id=1", record("2"))
	p.WaitFor(inputValues + ` === "2," && document.body.innerText.includes("You had entered: typed")`)
}

// Entries return without passwords and files, so the first submit after the sign-in can have a wrong field.
func TestS35_KeyOutlastsAWrongFieldAfterASignIn(t *testing.T) {
	s := openLossySite(t, `<input name="text" type="password"><span data-ls-error="text"></span>`)
	s.mode.Store(losingAndEnding)
	s.Click("#send")
	s.WaitFor(`!!document.querySelector("#back")`)
	s.mode.Store(signedInAgain)
	s.Click("#back")
	s.WaitFor(`document.body.innerText.includes("may not have been sent")`)
	s.Click("#send")
	s.WaitFor(`ended.join() === "refused"`)
	s.Type("[name=text]", "hello")
	s.Click("#send")
	s.WaitFor(`ended.join() === "refused,accepted"`)
	s.wantStored(1, 0)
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

func TestS23_HandlesReachTheirFieldsBehindOtherMiddleware(t *testing.T) {
	s := openLossySite(t, `<input name="text"><input type="file" name="rows.1.file"><input type="file" name="rows.0.file"><input type="file" name="other">`)
	s.serve(s.rt.Runtime, func(c *web.Config) { c.IgnoredFields = []string{"text", "other"} })
	var names atomic.Value
	handle := web.Handle(s.live, addAttachedRows, func(_ http.ResponseWriter, _ *http.Request, in attachedRows) (int, error) {
		names.Store(in.Rows[0].File.Name + " " + in.Rows[1].File.Name)
		return 0, nil
	}, web.Answer{Stay: true, Editable: []string{"rows"}})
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
