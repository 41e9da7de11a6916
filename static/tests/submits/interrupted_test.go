package submits_test

import (
	"context"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

// This file tests submits that something interrupts: an update, a download, a redirect, a visit, or a request that hangs.

const noFormIsBusy = `!document.querySelector("[aria-busy]")`

// holdFirstAnswer lets the server handle the next submit, and holds its answer until the page requests /answer. Other requests go to the
// current interceptor.
func holdFirstAnswer(s *fixture.Site) {
	gate := make(chan struct{})
	open := sync.OnceFunc(func() { close(gate) })
	var isTaken atomic.Bool
	var inner fixture.Interceptor
	s.Set(func() { inner = s.Intercept })
	s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		switch {
		case r.URL.Path == "/answer":
			open()
		case fixture.IsSubmit(r) && !isTaken.Swap(true):
			rec := httptest.NewRecorder()
			next.ServeHTTP(rec, r)
			select {
			case <-gate:
			case <-r.Context().Done():
			}
			maps.Copy(w.Header(), rec.Header())
			w.WriteHeader(rec.Code)
			_, _ = w.Write(rec.Body.Bytes())
		case inner != nil:
			inner(w, r, next)
		default:
			next.ServeHTTP(w, r)
		}
	})
}

// revisionForm has a hidden value that each commit changes.
func revisionForm(d fixture.Desk, action string) templ.Component {
	return fixture.Parts(`<div><b id="count">`, len(d.Notes), `</b>`, fixture.Within(views.Form(fixture.AddNote, action),
		`<input type="hidden" name="text" value="after `, len(d.Notes), `"><button id="buy">Buy</button>`), `</div>`)
}

var (
	revisionNextView = views.Component1("revnext", fixture.WholeDesk, func(d fixture.Desk) templ.Component { return revisionForm(d, "/last/a") })
	revisionStayView = views.Component1("revstay", fixture.WholeDesk, func(d fixture.Desk) templ.Component { return revisionForm(d, "/note/a") })

	// movingUploadView replaces its form with each tick.
	movingUploadView = views.Component1("movingupload", fixture.WholeDesk, func(d fixture.Desk) templ.Component {
		return fixture.Parts(`<div><i id="ticks">`, d.Ticks, `</i><section id="part`, d.Ticks, `">`, fixture.Within(views.Form(fixture.Attach, "/attach/a", views.FormAttrs(templ.Attributes{"id": fmt.Sprint("form", d.Ticks)})), func(ctx context.Context) templ.Component {
			return fixture.Parts(`<input id="text"`, views.Field(ctx, "text", ""), `><input id="file" type="file"`, views.Field(ctx, "file", nil), `>`,
				`<button id="send">Send</button><button id="cancel" type="button" data-ls-cancel hidden>Cancel</button>`)
		}), `</section></div>`)
	})
)

func TestS43_DoubleClickThatSendsTwoSubmitsAgainIsOneClick(t *testing.T) {
	s, p := notesSite(t), fixture.InChromium(t)
	s.Open(p)
	s.LoseAnswers(false)
	fixture.Enter(p, "#x", "A")
	fixture.Enter(p, "#y", "B")
	p.Eval(`for (const id of ["x-go", "y-go"]) document.getElementById(id).click()`, nil)
	fixture.WantOutcomes(t, p, "unknown", "unknown")
	arrived, release := s.HoldFirst(fixture.IsSubmit)
	p.Eval(`for (let i = 0; i < 2; i++) document.getElementById("x-go").click()`, nil)
	arrived()
	release()
	p.WaitFor(noFormIsBusy)
	s.WantNotes("a", "A", "B")
}

func TestS43_UploadThatEndsBetweenTwoClicksDoesNotSeparateThem(t *testing.T) {
	s, p := attachmentSite(t), fixture.InChromium(t)
	s.Open(p)
	chooseAttachment(p)
	stored, answered := make(chan struct{}), make(chan struct{})
	s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		if r.Header.Get("Lockstep-Upload") == "store" {
			<-stored
		} else if r.URL.Path == "/note/a" {
			<-answered
		}
		next.ServeHTTP(w, r)
	})
	p.Click("#send")
	p.WaitFor(`!cancel.hidden`)
	p.Click("#other")
	close(stored)
	p.WaitFor(`cancel.hidden`)
	p.Click("#other")
	close(answered)
	p.WaitFor(noFormIsBusy)
	s.WantNotes("a", "other", "scan:a.txt")
}

func TestS43_CommitBeforeTheAnswerDoesNotSeparateTwoClicks(t *testing.T) {
	t.Run("before the answer", func(t *testing.T) {
		s, p := fixture.NewSite(t, fixture.Within(views.Object(fixture.Desks.Ref("a")), revisionStayView)), fixture.InChromium(t)
		s.Tick("a")
		s.Open(p)
		holdFirstAnswer(s)
		p.Click("#buy")
		p.WaitText("#count", "1")
		fixture.WantJS(t, p, `buy.form.ariaBusy`, "true")
		p.Eval(`buy.dispatchEvent(new MouseEvent("click", {bubbles: true, cancelable: true, detail: 2}))`, nil)
		p.Eval(`void fetch("/answer")`, nil)
		p.WaitFor(noFormIsBusy)
		s.WantNotes("a", "after 0")
	})
	t.Run("while the next page loads", func(t *testing.T) {
		s, p := fixture.NewSite(t, fixture.Within(views.Object(fixture.Desks.Ref("a")), revisionNextView)), fixture.InChromium(t)
		s.Tick("a")
		s.Open(p)
		holdNextPage(s)
		holdFirstAnswer(s)
		p.Eval(`addEventListener("lockstep:update", () => fetch("/answer"), {once: true})`, nil)
		clickAndWhileLoading(p, "buy", `buy.click(); await sleep(500)`)
		p.WaitFor(`location.pathname === "/thanks" && document.readyState === "complete"`)
		s.WantNotes("a", "after 0")
	})
}

func TestS43_ReplaceStateWhileTheNextPageLoadsKeepsTheFormBusy(t *testing.T) {
	s, p := editorSite(t, "/last/a", false), fixture.InChromium(t)
	s.Open(p)
	holdNextPage(s)
	clickAndWhileLoading(p, "buy", `history.replaceState({scroll: 1}, ""); await sleep(700)
		sessionStorage.busy = buy.form.ariaBusy
		buy.click()
		await sleep(500)`)
	p.WaitFor(`location.pathname === "/thanks" && document.readyState === "complete"`)
	fixture.WantJS(t, p, `sessionStorage.busy`, "true")
	s.WantNotes("a", "old", "buy")
}

// exportSite has a form with the field #x and the buttons #x-go and #pdf, and the form y of the same actor.
func exportSite(t *testing.T) *fixture.Site {
	s := fixture.NewSite(t, fixture.Within(views.Object(fixture.Desks.Ref("a")), fixture.Within(views.Form(fixture.AddNote, "/note/a"), fixture.NoteFields("x"),
		`<button id="pdf" formaction="/export">Preview</button>`)), fixture.NoteForm("y", "a", "/note/a"))
	s.Tick("a")
	return s
}

func TestS44_KeyOutlastsADownload(t *testing.T) {
	for _, hasDownload := range []bool{false, true} {
		t.Run(fmt.Sprint("download ", hasDownload), func(t *testing.T) {
			s, p := exportSite(t), fixture.InChromium(t)
			saveDownloads(t, p)
			s.Open(p)
			s.LoseAnswers(true)
			sendNote(p, "x", "Helo")
			fixture.WantOutcomes(t, p, "unknown")
			serveExport(s, "text/csv", "a,b\n")
			if hasDownload {
				p.Click("#pdf")
				fixture.WantOutcomes(t, p, "accepted")
				fixture.WantJS(t, p, `x.value`, "Helo")
			}
			sendNote(p, "x", "Hello")
			p.WaitFor(`outcomes.length`)
			s.WantNotes("a", "Helo")
		})
	}
}

func TestS19_FormIsResetIfADownloadFollowsItsSubmit(t *testing.T) {
	s, p := exportSite(t), fixture.InChromium(t)
	saveDownloads(t, p)
	s.Open(p)
	serveExport(s, "text/csv", "a,b\n")
	holdFirstAnswer(s)
	sendNote(p, "x", "A")
	p.Click("#pdf")
	p.Eval(`void fetch("/answer")`, nil)
	fixture.WantOutcomes(t, p, "accepted", "accepted")
	p.WaitFor(noFormIsBusy)
	fixture.WantJS(t, p, `x.value`, "")
}

// shortLimits makes all limits of 20 s or more end after half a second.
const shortLimits = `{ const real = setTimeout
	window.setTimeout = (f, ms) => real(f, ms >= 20000 ? 500 : ms)
	AbortSignal.timeout = ms => { const c = new AbortController(); setTimeout(() => c.abort(), ms); return c.signal } }`

func TestS8_DownloadThatStallsDelaysNoSubmitForEver(t *testing.T) {
	s, p := exportSite(t), fixture.InChromium(t)
	s.Open(p)
	p.Eval(shortLimits, nil)
	s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		if r.URL.Path != "/export" {
			next.ServeHTTP(w, r)
			return
		}
		w.Header().Set("Content-Type", "text/csv")
		_, _ = fmt.Fprint(w, strings.Repeat("a,b\n", 1000))
		_ = http.NewResponseController(w).Flush()
		<-t.Context().Done()
	})
	p.Click("#pdf")
	sendNote(p, "y", "B")
	p.WaitFor(`!y.form.ariaBusy`)
}

func TestS8_ProbeThatHangsEndsAsNotKnown(t *testing.T) {
	s, p := attachmentSite(t), fixture.InChromium(t)
	s.Open(p)
	p.Eval(shortLimits, nil)
	chooseAttachment(p)
	arrived, _ := s.HoldFirst(isUpload)
	p.Click("#send")
	arrived()
	p.WaitFor(`outcomes.length`)
}

// redirectingSite has the form x, whose action /old is redirected with a status to /new, which a handler answers.
func redirectingSite(t *testing.T, status int, handle http.HandlerFunc) (*fixture.Site, fixture.Window, *atomic.Int32) {
	s, p := fixture.NewSite(t, fixture.NoteForm("x", "a", "/old")), fixture.InChromium(t)
	s.Tick("a")
	s.Open(p)
	var posts atomic.Int32
	s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		switch r.URL.Path {
		case "/old":
			if r.Method == http.MethodPost {
				posts.Add(1)
			}
			http.Redirect(w, r, "/new", status)
		case "/new":
			handle(w, r)
		default:
			next.ServeHTTP(w, r)
		}
	})
	p.Eval(`for (const type of ["refused", "unknown"]) addEventListener("lockstep:" + type, e => sessionStorage.outcome = type + " " + (e.detail.code ?? ""))`, nil)
	return s, p, &posts
}

func TestS15_RefusalOfAMiddlewareAfter307IsShown(t *testing.T) {
	_, p, _ := redirectingSite(t, http.StatusTemporaryRedirect, func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodPost {
			http.Error(w, "Too many requests.", http.StatusTooManyRequests)
		} else {
			http.Error(w, "Method not allowed", http.StatusMethodNotAllowed)
		}
	})
	sendNote(p, "x", "A")
	p.WaitFor(`location.pathname !== "/" || document.querySelector("[data-ls-outcome]")`)
	fixture.WantJS(t, p, `[location.pathname, document.body.innerText.includes("Too many requests.")]`, "/,true")
}

func TestS7_LostConnectionAfter307StaysOnThePage(t *testing.T) {
	_, p, _ := redirectingSite(t, http.StatusTemporaryRedirect, func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodPost {
			http.Error(w, "Method not allowed", http.StatusMethodNotAllowed)
		} else if r.Header.Get("Lockstep-Action") == "" {
			_, _ = fmt.Fprint(w, "the browser has sent the form") // in place of its error page
		} else {
			panic(http.ErrAbortHandler)
		}
	})
	sendNote(p, "x", "A")
	p.WaitFor(`location.pathname !== "/" || document.querySelector("[data-ls-resend]")`)
	fixture.WantJS(t, p, `[location.pathname, sessionStorage.outcome]`, "/,unknown ")
}

func TestS10_OwnHandlerGetsOnePostIfItsNextPageIsUnavailable(t *testing.T) {
	_, p, posts := redirectingSite(t, http.StatusSeeOther, func(w http.ResponseWriter, _ *http.Request) {
		http.Error(w, "Back soon.", http.StatusServiceUnavailable)
	})
	sendNote(p, "x", "A")
	p.WaitFor(`sessionStorage.outcome`)
	if n := posts.Load(); n != 1 {
		t.Errorf("the handler got %d POSTs and has answered each with 303, want 1", n)
	}
}

func TestS10_SignInPageThatNegotiatesJSONIsShown(t *testing.T) {
	_, p, _ := redirectingSite(t, http.StatusSeeOther, func(w http.ResponseWriter, r *http.Request) {
		if strings.HasPrefix(r.Header.Get("Accept"), "application/json") {
			w.Header().Set("Content-Type", "application/json")
			w.WriteHeader(http.StatusUnauthorized)
			_, _ = fmt.Fprint(w, `{"error":{"code":"unauthenticated","message":"Unauthenticated."}}`)
		} else {
			_, _ = fmt.Fprint(w, "Sign in")
		}
	})
	sendNote(p, "x", "A")
	p.WaitFor(`sessionStorage.outcome`)
	fixture.WantJS(t, p, `sessionStorage.outcome`, "refused redirect")
}

func TestS23_UploadCanBeCancelledAfterAnUpdateReplacesItsForm(t *testing.T) {
	s, p := fixture.NewSite(t, fixture.Within(views.Object(fixture.Desks.Ref("a")), movingUploadView)), fixture.InChromium(t)
	s.Tick("a")
	s.Open(p)
	chooseAttachment(p)
	arrived, _ := s.HoldFirst(func(r *http.Request) bool { return r.Header.Get("Lockstep-Upload") == "store" })
	p.Click("#send")
	arrived()
	p.Eval(`window.first = send.form`, nil)
	s.Push(p)
	fixture.WantJS(t, p, `[first.isConnected, send.form.ariaBusy]`, "false,true")
	p.WaitFor(`!cancel.hidden`)
}

func TestS8_SubmitThatIsNotKnownKeepsItsEntriesAfterAVisitAndBack(t *testing.T) {
	s, p := fixture.NewSite(t, `<div data-ls-visit="/"><a id="away" href="/thanks">Away</a>`, fixture.NoteForm("x", "a", "/note/a"), `</div>`), fixture.InChromium(t)
	s.Tick("a")
	s.Open(p)
	gate := make(chan struct{})
	s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		if !fixture.IsSubmit(r) {
			next.ServeHTTP(w, r)
			return
		}
		<-gate
		w.WriteHeader(http.StatusBadGateway)
	})
	p.Eval(`window.visits = 0; addEventListener("lockstep:visit", () => visits++)`, nil)
	sendNote(p, "x", "first")
	p.Click("#away")
	p.WaitFor(`visits === 1`)
	p.Eval(`history.back()`, nil)
	p.WaitFor(`visits === 2`)
	close(gate)
	fixture.WantOutcomes(t, p, "unknown")
	s.InterceptWith(nil)
	p.WaitFor(`x.form.innerText.includes("You had entered: first")`)
	sendNote(p, "x", "second")
	fixture.WantOutcomes(t, p, "accepted")
	sendNote(p, "x", "first")
	fixture.WantOutcomes(t, p, "accepted")
	s.WantNotes("a", "second", "first")
}

func TestS44_LastOfTwoStoredSubmitsIsNotOfferedAgain(t *testing.T) {
	s, p := notesSite(t), fixture.InChromium(t)
	s.Open(p)
	s.LoseAnswers(true)
	sendNote(p, "x", "A")
	fixture.WantOutcomes(t, p, "unknown")
	sendNote(p, "y", "B")
	fixture.WantOutcomes(t, p, "unknown")
	s.InterceptWith(nil)
	p.Click("#y-form [data-ls-resend]")
	fixture.WantOutcomes(t, p, "accepted", "accepted")
	s.WantNotes("a", "A", "B")
	fixture.WantJS(t, p, `!!y.form.querySelector("[data-ls-repeat]")`, "false")
}

func TestS43_NextAddressIsRequestedOnce(t *testing.T) {
	s, p := editorSite(t, "/echo?to=/export", false), fixture.InChromium(t)
	folder := saveDownloads(t, p)
	s.OpenWithLimits(p)
	var gets atomic.Int32
	s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		if r.URL.Path != "/export" {
			next.ServeHTTP(w, r)
		} else if gets.Add(1) > 1 {
			http.Error(w, "This link was used.", http.StatusGone)
		} else {
			w.Header().Set("Content-Disposition", fmt.Sprintf("attachment; filename=%q", exportName))
			_, _ = fmt.Fprint(w, "a,b\n")
		}
	})
	fixture.Enter(p, "#text", "new\r")
	wantDownload(t, folder, "a,b\n")
	p.WaitFor(noFormIsBusy)
	if n := gets.Load(); n != 1 {
		t.Errorf("the address got %d requests, want 1", n)
	}
}

// A browser does not report a download, so the form cannot tell one from a page that is slow.
func TestS43_EqualSubmitIsARepeatWhileTheNextPageMayStillCome(t *testing.T) {
	s, p := editorSite(t, "/last/a", false), fixture.InChromium(t)
	s.Open(p)
	s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		if r.URL.Path == "/thanks" {
			w.WriteHeader(http.StatusNoContent)
			return
		}
		next.ServeHTTP(w, r)
	})
	p.Eval(`{ const real = setTimeout; window.setTimeout = (f, ms) => ms === 50000 ? 0 : real(f, ms === 10000 ? 500 : ms) }; 0`, nil)
	p.Click("#buy")
	fixture.WantOutcomes(t, p, "accepted")
	p.WaitFor(noFormIsBusy)
	waitForLateFlash(p, "Thanks.")
	p.Click("#buy")
	p.WaitFor(`buy.form.querySelector("[data-ls-repeat]")`)
	s.WantNotes("a", "old", "buy")
}
