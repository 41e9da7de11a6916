package submits_test

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

// This file tests a form from the first click until it is ready again.

// editorSite has the form of an edit page, outside of components. Its field #text shows the last note of desk a, at first "old", and its
// button is #save. The form of the button #buy has no field. If hasVisits, the client visits the next page.
func editorSite(t *testing.T, action string, hasVisits bool) *fixture.Site {
	var s *fixture.Site
	root := `<div>`
	if hasVisits {
		root = `<div data-ls-visit="/">`
	}
	s = fixture.NewSite(t, root, fixture.Within(views.Object(fixture.Desks.Ref("a")), `<h1>Note</h1>`,
		fixture.Within(views.Form(fixture.AddNote, action, views.FormKey("edit")), func(ctx context.Context) templ.Component {
			notes := s.Desk("a").Notes
			return fixture.Parts(`<input id="text"`, views.Field(ctx, "text", notes[len(notes)-1]), `><button id="save">Save</button>`)
		}),
		buttonForm("buy", action)), `</div>`)
	if _, err := fixture.AddNote.Ask(t.Context(), s.Runtime, fixture.Desks.Ref("a"), fixture.Note{Text: "old"}); err != nil {
		t.Fatal(err)
	}
	return s
}

// buttonForm has only a button, which adds its id as a note.
func buttonForm(id, action string, opts ...views.FormOption) templ.Component {
	return fixture.Within(views.Form(fixture.AddNote, action, append(opts, views.FormKey(id))...), noteButton(id))
}

func noteButton(id string) string {
	return fmt.Sprintf(`<button id=%[1]q name="text" value=%[1]q>%[1]s</button>`, id)
}

// editorState is an expression for the entry of editorSite and whether its form is busy.
const editorState = `[text.value, text.form.ariaBusy]`

// holdNextPage holds all GETs of /thanks until the page requests /release. A GET of /loading returns when the first one has arrived. A test
// cannot use the window meanwhile, because browsers delay its commands during a navigation. The channel is closed at the release.
func holdNextPage(s *fixture.Site) (released <-chan struct{}) {
	came, gate := make(chan struct{}), make(chan struct{})
	arrive, release := sync.OnceFunc(func() { close(came) }), sync.OnceFunc(func() { close(gate) })
	s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		wait := func(until chan struct{}) {
			select {
			case <-until:
			case <-r.Context().Done():
			}
		}
		switch r.URL.Path {
		case "/loading":
			wait(came)
		case "/release":
			release()
		case "/thanks":
			arrive()
			wait(gate)
			next.ServeHTTP(w, r)
		default:
			next.ServeHTTP(w, r)
		}
	})
	return gate
}

// clickAndWhileLoading clicks a button, and runs a script in the page while holdNextPage holds the next one. The script can await sleep(ms).
func clickAndWhileLoading(p fixture.Window, button, script string) {
	p.Eval(`void setTimeout(async () => {
		const sleep = ms => new Promise(resolve => setTimeout(resolve, ms))
		const get = async path => { // a navigation can end a request, or leave it without an answer
			while (!await Promise.race([fetch(path, {cache: "no-store", keepalive: true}).catch(() => sleep(20)), sleep(1000)]));
		}
		`+button+`.click()
		await get("/loading")
		`+script+`
		await get("/release")
	})`, nil)
}

func TestS43_ClickWhileTheNextPageLoadsIsTheSameSubmit(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		for _, c := range []struct {
			button, stored string
			hasVisits      bool
		}{{"save", "new", false}, {"save", "new", true}, {"buy", "buy", false}, {"buy", "buy", true}} {
			s := editorSite(t, "/last/a", c.hasVisits)
			s.Open(p)
			holdNextPage(s)
			if c.button == "save" {
				fixture.Enter(p, "#text", "new")
			}
			p.Eval(`window.isFirstDocument = true`, nil)
			clickAndWhileLoading(p, c.button, `
				const seen = []
				for (const ms of [0, 200, 1200]) {
					await sleep(ms)
					seen.push([text.value, `+c.button+`.form.ariaBusy])
					`+c.button+`.click()
				}
				await sleep(200)
				sessionStorage.seen = seen.join(" ")`)
			p.WaitFor(`location.pathname === "/thanks" && document.readyState === "complete"`)
			fixture.Connected(p)
			want := map[string]string{"save": "new,true", "buy": "old,true"}[c.button]
			if got := p.String(`sessionStorage.seen`); got != strings.Join(slices.Repeat([]string{want}, 3), " ") {
				t.Errorf("%+v: entry and aria-busy were %q while the page was loading, want always %q", c, got, want)
			}
			fixture.WantJS(t, p, `!!window.isFirstDocument`, fmt.Sprint(c.hasVisits))
			s.WantNotes("a", "old", c.stored)
			fixture.WaitJS(p, `document.querySelectorAll("[aria-busy]").length`, "0")
		}
	})
}

// waitForLateFlash waits for the message of a submit whose next page has not come. The client fetches it after the form is ready. It moves
// the buttons, so a click before that can miss.
func waitForLateFlash(p fixture.Window, text string) {
	fixture.WaitJS(p, `document.querySelector("[data-ls-flash]").textContent`, text)
}

// wantReadyEditor checks that the form of editorSite has the stored note "new", and that the next click is another submit.
func wantReadyEditor(s *fixture.Site, p fixture.Window) {
	s.T.Helper()
	fixture.WaitJS(p, editorState, "new,")
	s.WantNotes("a", "old", "new")
	s.InterceptWith(nil)
	p.Eval(`addEventListener("lockstep:navigate", e => { e.preventDefault(); window.isSaved = true }, true)`, nil)
	p.Click("#save")
	p.WaitFor(`window.isSaved`)
	s.WantNotes("a", "old", "new", "new")
}

func TestS43_FormIsReadyAfterTheUserStopsTheNextPage(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		s := editorSite(t, "/last/a", false)
		s.OpenWithLimits(p)
		stopped := holdNextPage(s)
		fixture.Enter(p, "#text", "new")
		clickAndWhileLoading(p, "save", `stop(); await sleep(100)`)
		select { // WebKit never answers a command that waits for a navigation which is then stopped
		case <-stopped:
		case <-time.After(time.Minute):
			t.Fatal("the page has not stopped its navigation")
		}
		waitForLateFlash(p, "Thanks.")
		wantReadyEditor(s, p)
	})
}

func TestS43_FormIsReadyAfterAScriptPreventsTheNextPage(t *testing.T) {
	for _, hasVisits := range []bool{false, true} {
		s, p := editorSite(t, "/last/a", hasVisits), fixture.InChromium(t)
		s.OpenWithLimits(p)
		p.Eval(`document.addEventListener("lockstep:navigate", e => { e.preventDefault(); window.isPrevented = true })`, nil)
		fixture.Enter(p, "#text", "new\r")
		p.WaitFor(`window.isPrevented`)
		wantReadyEditor(s, p)
	}
}

func TestS43_FormIsReadyAfterADownloadAsNextPage(t *testing.T) {
	seedtest.Slow(t)
	for _, hasVisits := range []bool{false, true} {
		s, p := editorSite(t, "/echo?to=/export", hasVisits), fixture.InChromium(t)
		folder := saveDownloads(t, p)
		s.OpenWithLimits(p)
		serveExport(s, "text/csv", "a,b\n")
		fixture.Enter(p, "#text", "new\r")
		wantDownload(t, folder, "a,b\n")
		waitForLateFlash(p, "Added new")
		wantReadyEditor(s, p)
	}
}

func TestS43_FormIsReadyAfterBack(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		for _, hasVisits := range []bool{false, true} {
			s := editorSite(t, "/last/a", hasVisits)
			s.OpenWithLimits(p)
			fixture.Enter(p, "#text", "new")
			p.Click("#save")
			p.WaitFor(`location.pathname === "/thanks" && document.readyState === "complete"`)
			fixture.Connected(p)
			p.Eval(`window.text.id = "left"; void setTimeout(() => history.back())`, nil)
			p.WaitFor(`location.pathname === "/" && document.readyState === "complete" && window.text`)
			fixture.Connected(p)
			wantReadyEditor(s, p)
		}
	})
}

func TestS43_JoinLeaveJoinAreThreeSubmits(t *testing.T) {
	for name, forms := range membershipForms() {
		t.Run(name, func(t *testing.T) {
			s, p := fixture.NewSite(t, forms), fixture.InChromium(t)
			s.Open(p)
			arrived, release := s.HoldFirst(fixture.IsSubmit)
			for _, button := range []string{"#join", "#join", "#leave", "#leave", "#join", "#join"} {
				p.Click(button)
			}
			arrived()
			release()
			fixture.WantOutcomes(t, p, "accepted", "accepted", "accepted")
			fixture.WaitJS(p, `[join.form.ariaBusy, leave.form.ariaBusy]`, ",")
			s.WantNotes("a", "join", "leave", "join")
		})
	}
}

// A submit of another actor is in another queue, so the first one is still the last of its own.
func TestS43_SubmitOfAnotherQueueDoesNotSeparateEqualSubmits(t *testing.T) {
	s, p := notesSite(t), fixture.InChromium(t)
	s.Open(p)
	arrived, release := s.HoldFirst(fixture.IsSubmit)
	sendNote(p, "x", "A")
	arrived()
	sendNote(p, "z", "other")
	fixture.WantOutcomes(t, p, "accepted")
	p.Click("#x-go")
	release()
	fixture.WaitJS(p, `[x.value, x.form.ariaBusy]`, ",")
	s.WantNotes("a", "A")
}

func TestS43_EqualSubmitIsTheSameWhileTheFirstIsUploading(t *testing.T) {
	s, p := attachmentSite(t), fixture.InChromium(t)
	s.Open(p)
	chooseAttachment(p)
	arrived, release := s.HoldFirst(func(r *http.Request) bool { return r.Header.Get("Lockstep-Upload") == "store" })
	p.Click("#send")
	arrived()
	p.Click("#other")
	fixture.WantOutcomes(t, p, "accepted")
	p.Click("#send")
	fixture.WantJS(t, p, `[text.value, file.files.length, send.form.ariaBusy]`, "scan,1,true")
	release()
	fixture.WaitJS(p, `[text.value, file.files.length, send.form.ariaBusy]`, ",0,")
	s.WantNotes("a", "other", "scan:a.txt")
}

var twiceShownView = views.Component1("twice", fixture.WholeDesk, func(d fixture.Desk) templ.Component {
	return fixture.Parts(`<div><b>`, len(d.Notes), `</b>`, fixture.Within(views.Form(fixture.AddNote, "/note/a"), func(ctx context.Context) templ.Component {
		return fixture.Parts(`<input`, views.Field(ctx, "text", ""), `><button>Send</button>`)
	}), `</div>`)
})

func TestS43_EachPlaceOfAFormEndsItsOwnSubmit(t *testing.T) {
	s := fixture.NewSite(t, fixture.Within(views.Object(fixture.Desks.Ref("a")), `<div><section id="upper">`, twiceShownView, `</section><section id="lower">`, twiceShownView, `</section></div>`))
	p := fixture.InChromium(t)
	s.Tick("a")
	s.Open(p)
	fixture.WantJS(t, p, `document.forms[0].dataset.lsForm === document.forms[1].dataset.lsForm`, "true")
	const places = `[...document.forms].map(f => [f.text.value, f.ariaBusy, f.querySelector("[role=alert]")?.textContent].join()).join("|")`
	sendBoth := func(upper, lower string) {
		arrived, release := s.HoldFirst(fixture.IsSubmit)
		fixture.Enter(p, "#upper [name=text]", upper+"\r")
		arrived()
		fixture.Enter(p, "#lower [name=text]", lower+"\r")
		fixture.WantJS(t, p, places, upper+",true,|"+lower+",true,")
		release()
	}
	sendBoth("A", "B")
	fixture.WantOutcomes(t, p, "accepted", "accepted")
	fixture.WaitJS(p, places, ",,|,,")
	sendBoth("bad", "C")
	fixture.WantOutcomes(t, p, "refused", "accepted")
	fixture.WaitJS(p, places, "bad,,Not this note.|,,")
	s.WantNotes("a", "A", "B", "C")
}

func TestS43_BusyFormLooksBusyUnlessTheApplicationOverridesIt(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		s := notesSite(t)
		s.Open(p)
		const opacity = `getComputedStyle(document.querySelector("#x-go")).opacity`
		const isAtRest = `document.getAnimations().every(a => a.playState === "finished")`
		arrived, release := s.HoldFirst(fixture.IsSubmit)
		sendNote(p, "x", "A")
		arrived()
		p.WaitFor(isAtRest + ` && ` + opacity + ` < 0.9`)
		fixture.WantJS(t, p, `getComputedStyle(document.querySelector("#y-go")).opacity`, "1")

		p.Eval(`const sheet = new CSSStyleSheet(); sheet.replaceSync("[aria-busy] button { opacity: 1 }"); document.adoptedStyleSheets = [sheet]`, nil)
		p.WaitFor(isAtRest)
		fixture.WantJS(t, p, opacity, "1")

		p.Eval(`document.adoptedStyleSheets = []`, nil)
		release()
		fixture.WantOutcomes(t, p, "accepted")
		fixture.WaitJS(p, opacity, "1")
	})
}

var likesView = views.Component1("likes", fixture.WholeDesk, func(d fixture.Desk) templ.Component {
	return fixture.Parts(`<div><b id="likes">`, len(d.Notes), `</b>`, fixture.Within(views.Form(fixture.AddNote, "/note/a", views.FormCountsEachClick()),
		noteButton("like"), fixture.Within(views.Pending(views.PendingAtEnd("#likes")), `<i>+</i>`)), `</div>`)
})

func TestS45_EachClickCountsOnlyWithTheOption(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		s := fixture.NewSite(t, fixture.Within(views.Object(fixture.Desks.Ref("a")), likesView), fixture.Within(views.Object(fixture.Desks.Ref("b")), buttonForm("buy", "/note/b")))
		s.Tick("a")
		s.Tick("b")
		s.Open(p)
		clickThrice := func(button, shown string) {
			arrived, release := s.HoldFirst(fixture.IsSubmit)
			for range 3 {
				p.Click(button)
			}
			arrived()
			p.WaitText("#likes", shown)
			release()
			p.WaitFor(`!document.querySelector("[aria-busy]")`)
		}
		clickThrice("#like", "0+++")
		fixture.WantOutcomes(t, p, "accepted", "accepted", "accepted")
		s.WantNotes("a", "like", "like", "like")
		clickThrice("#buy", "3")
		fixture.WantOutcomes(t, p, "accepted")
		s.WantNotes("b", "buy")
	})
}

func TestS45_ClicksThatAreNotKnownAreSentAgainOnceEach(t *testing.T) {
	s, p := fixture.NewSite(t, fixture.Within(views.Object(fixture.Desks.Ref("a")), likesView)), fixture.InChromium(t)
	s.Tick("a")
	s.Open(p)
	s.LoseAnswers(true)
	p.Eval(`for (let i = 0; i < 3; i++) document.querySelector("#like").click()`, nil)
	fixture.WantOutcomes(t, p, "unknown", "unknown", "unknown")
	s.InterceptWith(nil)
	p.Click("[data-ls-resend]")
	fixture.WantOutcomes(t, p, "accepted", "accepted", "accepted")
	s.WantNotes("a", "like", "like", "like")
	p.WaitText("#likes", "3")
}

func TestS43_NextPageIsVisitedOnceIfAnotherSubmitOutlastsTheVisit(t *testing.T) {
	s, p := fixture.NewSite(t, `<div data-ls-visit="/">`, fixture.NoteForm("x", "a", "/note/a"), fixture.NoteForm("w", "b", "/last/b"), `</div>`), fixture.InChromium(t)
	s.Tick("a")
	s.Tick("b")
	s.Open(p)
	p.Eval(`window.navigations = 0; addEventListener("lockstep:navigate", () => navigations++, true)`, nil)
	pageArrived, releasePage := s.HoldFirst(func(r *http.Request) bool { return r.URL.Path == "/thanks" })
	sendNote(p, "w", "last")
	pageArrived()
	submitArrived, releaseSubmit := s.HoldFirst(fixture.IsSubmit)
	sendNote(p, "x", "A")
	submitArrived()
	releasePage()
	p.WaitFor(`location.pathname === "/thanks"`)
	p.Eval(`window.isBack = false; addEventListener("lockstep:visit", () => { isBack = true }); history.back()`, nil)
	p.WaitFor(`isBack`)
	releaseSubmit()
	fixture.WantOutcomes(t, p, "accepted", "accepted")
	fixture.WantJS(t, p, `[location.pathname, navigations]`, "/,1")
	s.WantNotes("a", "A")
}
