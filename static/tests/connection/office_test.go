package connection_test

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/realtime"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

type visitorKey struct{}

func visitorOf(ctx context.Context) string {
	visitor, _ := ctx.Value(visitorKey{}).(string)
	return visitor
}

// office is a site with forms, whose middleware takes the visitor from a field.
type office struct {
	renew       time.Duration
	attributes  string // of the body
	isAnonymous bool   // it has no Identify
	isGuarded   bool   // the middleware refuses guests
	isReleased  bool   // its pages have the client of the last release
	isForgetful bool   // each request has a new guest, as without cookies
	reloadsUser bool   // Subscribe does, as in the starter, and refuses guests and "ann:removed"

	visitor atomic.Value // "NAME" or "NAME:ROLE"
	refused atomic.Value // the start of the paths that the middleware refuses, or ""
	sockets atomic.Int32
	live    *web.Live
}

var (
	officeDesk = views.Component1("office_desk", fixture.WholeDesk, func(d fixture.Desk) templ.Component {
		visitor := func(ctx context.Context) templ.Component { return fixture.Parts(visitorOf(ctx)) }
		return fixture.Parts(`<div><i id="notes">`, len(d.Notes), `</i><b id="who">`, visitor, `</b>`,
			fixture.Within(views.Form(fixture.AddNote, "/note"), fixture.NoteFields("note")), `</div>`)
	}).PerViewer()
	officeCount = views.Component1("office_count", fixture.WholeDesk, func(d fixture.Desk) templ.Component {
		return fixture.Parts(`<p id="count">`, len(d.Notes), `</p>`)
	})
	officePeople = views.Presence("office_people", func(people []views.Person) templ.Component {
		return fixture.Parts(`<p id="people">`, len(people), `</p>`)
	})
)

// otherFields are those that an ordinary draft leaves out.
var otherFields = fixture.Parts(
	fixture.Within(views.Form(fixture.SaveOrder, "/order"), `<input id="off" name="title" autocomplete="off">`),
	`<form method="post" action="/own"><textarea id="essay" name="essay"></textarea><input id="pin" name="pin" type="password"></form>`)

// open starts the site, and returns the connected page of a visitor. The body follows officeDesk in its Object.
func (s *office) open(t *testing.T, visitor string, body ...any) *chromiumtest.Page {
	p := s.load(t, visitor, body...)
	fixture.Connected(p)
	return p
}

func (s *office) load(t *testing.T, visitor string, body ...any) *chromiumtest.Page {
	s.visitor.Store(visitor)
	s.refused.Store("")
	cfg := web.Config{Renew: s.renew, Logger: slog.New(slog.DiscardHandler)}
	cfg.Person = func(context.Context) views.Person { return views.Person{ID: "ann", Name: "Ann"} }
	if !s.isAnonymous {
		cfg.Identify = func(r *http.Request) web.Identity {
			name, _, _ := strings.Cut(visitorOf(r.Context()), ":")
			return web.Identity{Principal: name}
		}
	}
	if s.reloadsUser {
		cfg.Recheck, cfg.Subscribe = soon/2, []realtime.Middleware{s.reloadUser}
	}
	var err error
	if s.live, err = web.New(runtimetest.Open(t, fixture.Desks).Runtime, cfg); err != nil {
		t.Fatal(err)
	}
	ref := fixture.Desks.Ref("a")
	page := func(r *http.Request) (templ.Component, error) {
		return fixture.Parts(`<!doctype html><html lang="en"><head><title>Office</title>`, views.Script(), `</head><body `, s.attributes, `><h1>Hello `,
			visitorOf(r.Context()), `</h1>`, fixture.Within(views.Object(ref), officeDesk, fixture.Parts(body...)),
			fixture.Within(views.Object(ref), `<h2 id="heading">Notes</h2>`, officeCount), `</body></html>`), nil
	}
	desk := func(*http.Request) (actors.Ref[fixture.Desk], error) { return ref, nil }
	r := chi.NewRouter()
	r.Use(s.middleware(t))
	s.live.Mount(r)
	r.Get("/", s.live.Page(page))
	r.Post("/note", web.Action(s.live, fixture.AddNote, desk, web.Answer{Stay: true, Again: page}))
	r.Post("/next", web.Action(s.live, fixture.AddNote, desk, web.Answer{Next: "/", Again: page}))
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { _ = s.live.Run(ctx) }) // the pages show whether it runs
	srv := httptest.NewServer(r)
	t.Cleanup(func() { cancel(); running.Wait(); srv.CloseClientConnections(); srv.Close() })
	p := fixture.InChromium(t)
	p.Goto(srv.URL)
	return p
}

func (s *office) reloadUser(next realtime.SubscribeFunc) realtime.SubscribeFunc {
	return func(ctx context.Context, r actors.Request) error {
		if visitor := s.visitor.Load(); visitor == "" || visitor == "ann:removed" {
			return errors.New("no right")
		}
		return next(ctx, r)
	}
}

func (s *office) middleware(t *testing.T) func(http.Handler) http.Handler {
	released := ""
	if s.isReleased {
		released = fixture.EntryOfLastRelease(t)
	}
	return func(next http.Handler) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			visitor, refused, path := s.visitor.Load().(string), s.refused.Load().(string), r.URL.Path
			if s.isForgetful {
				visitor = rand.Text()
			}
			if strings.HasSuffix(path, "/socket") {
				s.sockets.Add(1)
			}
			switch {
			case s.isReleased && strings.HasSuffix(path, "/lockstep.js"):
				http.ServeFile(w, r, released)
			case s.isGuarded && visitor == "", refused != "" && strings.HasPrefix(path, refused):
				http.Error(w, "Please sign in.", http.StatusForbidden)
			default:
				next.ServeHTTP(w, r.WithContext(context.WithValue(r.Context(), visitorKey{}, visitor)))
			}
		})
	}
}

// untilAfterReturn returns to the tab until a condition holds. A page ignores a return while it is checking.
func untilAfterReturn(p *chromiumtest.Page, condition string) {
	p.WaitFor(`(` + returnToTab + `, ` + condition + `)`)
}

const (
	soon      = 600 * time.Millisecond // a Renew
	knowsUser = `!!document.querySelector("[data-ls-user]")`
)

func TestPageOpenedAsGuestKeepsEntriesFromTheNextUser(t *testing.T) {
	for name, renew := range map[string]time.Duration{"it learns at a renewal": soon, "it learns at a return": time.Hour} {
		t.Run(name, func(t *testing.T) {
			s := &office{renew: renew}
			p := s.open(t, "")
			s.visitor.Store("ann")
			if renew != soon {
				untilAfterReturn(p, knowsUser)
			}
			p.WaitText("#who", "ann")
			p.Type("#note", "secret")
			s.visitor.Store("ben")
			untilAfterReturn(p, isHidden+` && !!document.querySelector(".ls-notice button")`)
			p.Click(".ls-notice button")
			p.WaitText("h1", "Hello ben")
			fixture.Connected(p)
			fixture.WantJS(t, p, `note.value + document.body.innerText.includes("secret")`, "false")
		})
	}
}

func TestHiddenPageReturnsWithAllEntriesForItsUser(t *testing.T) {
	s := &office{isGuarded: true}
	p := s.open(t, "ann", `<pre>`+strings.Repeat("\n", 200)+`</pre>`, otherFields)
	for _, id := range []string{"note", "off", "pin", "essay"} {
		p.Type("#"+id, id)
	}
	const state = `[document.title, note.value, off.value, pin.value, essay.value, document.activeElement.id, scrollY].join()`
	before := p.String(state)
	s.visitor.Store("")
	untilAfterReturn(p, isHidden)
	p.WaitText(`.ls-notice a[target=_blank]`, "Sign in as the same user in another tab, and then return here.")
	s.visitor.Store("ann")
	untilAfterReturn(p, `essay.checkVisibility()`)
	fixture.Connected(p)
	fixture.WantJS(t, p, state+` + document.querySelector(".ls-notice").textContent`, before)
	p.Click("#note-go")
	p.WaitText("#notes", "1")
}

func TestEmptiedObjectReturnsWithItsUser(t *testing.T) {
	s := &office{renew: time.Hour, isGuarded: true, reloadsUser: true}
	p := s.open(t, "ann")
	p.Type("#note", "unsent")
	s.visitor.Store("ann:removed")
	p.WaitFor(`!window.heading`)
	s.visitor.Store("")
	untilAfterReturn(p, isHidden)
	s.visitor.Store("ann")
	untilAfterReturn(p, `note.checkVisibility()`)
	p.WaitFor(`[window.heading?.textContent, window.count?.textContent, note.value, document.querySelector(".ls-notice").textContent].join() === "Notes,0,unsent,"`)
}

func TestDeniedObjectStaysHiddenWhenItsPageReturns(t *testing.T) {
	s := &office{renew: time.Hour, isGuarded: true, reloadsUser: true}
	p := s.open(t, "ann")
	p.Type("#note", "unsent")
	s.visitor.Store("ann:removed")
	p.WaitFor(`!note.checkVisibility()`)
	s.visitor.Store("")
	untilAfterReturn(p, isHidden)
	p.Eval(`window.wasShown = false
		new MutationObserver(() => wasShown ||= note.checkVisibility()).observe(document, { subtree: true, attributes: true })`, nil)
	s.visitor.Store("ann:removed")
	untilAfterReturn(p, `document.body.checkVisibility()`)
	waitForNotice(p, "A part of this page is hidden, because your access to it has ended.")
	fixture.WantJS(t, p, `wasShown + ""`, "false")
}

func TestVisitAfterASignOutBringsAGuestsPage(t *testing.T) {
	s := &office{attributes: `data-ls-visit="/"`}
	p := s.open(t, "", `<a id="link" href="/?next">next</a>`)
	s.visitor.Store("ann")
	untilAfterReturn(p, knowsUser)
	p.WaitText("#who", "ann")
	s.visitor.Store("")
	p.Eval(`link.click()`, nil)
	p.WaitFor(`document.readyState === "complete" && !` + knowsUser)
	fixture.Connected(p)
	p.Type("#note", "of a guest\r")
	p.WaitText("#notes", "1")
}

func TestHiddenObjectWithoutIdentifyDoesNotReturnForTheNextUser(t *testing.T) {
	s := &office{renew: soon, isAnonymous: true}
	p := s.open(t, "ann")
	p.Type("#note", "secret")
	s.refused.Store("/lockstep/")
	p.WaitFor(`!note.checkVisibility()`)
	s.visitor.Store("ben")
	s.refused.Store("")
	// The second check begins only after the first one has ended.
	p.Eval(`window.checks = 0; const original = fetch; window.fetch = (url, init) => (checks += init?.method === "HEAD", original(url, init))`, nil)
	untilAfterReturn(p, `checks > 2`)
	fixture.WantJS(t, p, `note.checkVisibility() + ""`, "false")
}

func TestR49_NewGuestOfEachRequestIsNoOtherUser(t *testing.T) {
	s := &office{isForgetful: true}
	p := s.load(t, "")
	p.WaitFor(`!!document.querySelector("[data-ls-scope][data-ls-status=gone]") || ` + isHidden)
	fixture.WantJS(t, p, `document.querySelector("h1").checkVisibility() + ""`, "true")
}

func TestPageContinuesByItselfAfterAShortRefusal(t *testing.T) {
	for name, refused := range map[string]string{"of its socket": "/lockstep/", "of all requests": "/"} {
		t.Run(name, func(t *testing.T) {
			s := &office{renew: soon}
			p := s.open(t, "ann")
			p.Type("#note", "unsent")
			s.refused.Store(refused)
			p.WaitFor(`!note.checkVisibility()`)
			if refused == "/" {
				p.WaitFor(isHidden)
			}
			s.refused.Store("")
			fixture.Connected(p)
			fixture.WantJS(t, p, `note.checkVisibility() + note.value + document.querySelector(".ls-notice").textContent`, "trueunsent")
		})
	}
}

func TestHiddenEntriesWithoutIdentifyDoNotReachTheNextUser(t *testing.T) {
	s := &office{renew: soon, isAnonymous: true, isGuarded: true}
	p := s.open(t, "ann")
	p.Type("#note", "secret")
	s.visitor.Store("")
	waitForNotice(p, "Your access to this page has ended. Hidden entries cannot be restored.")
	s.visitor.Store("ben")
	p.Eval(returnToTab, nil)
	p.Click(".ls-notice button")
	p.WaitText("h1", "Hello ben")
	fixture.Connected(p)
	fixture.WantJS(t, p, `note.value + (document.body.innerText + JSON.stringify({ ...sessionStorage })).includes("secret")`, "false")
}

func TestNextThatIsTheOpenPageLosesNoEntryUntold(t *testing.T) {
	next := fixture.Within(views.Form(fixture.AddNote, "/next"), fixture.NoteFields("sent"))
	p := (&office{}).open(t, "ann", next, otherFields, `<div id="editor" contenteditable></div>`)
	for _, id := range []string{"off", "essay", "pin", "editor"} {
		p.Type("#"+id, "my "+id)
	}
	p.Eval(`window.isOld = true`, nil)
	p.Type("#sent", "x\r")
	p.WaitFor(`!window.isOld && !!window.Lockstep`)
	fixture.Connected(p)
	fixture.WantJS(t, p, `[off, essay, pin, sent].map(e => e.value) + sessionStorage.getItem("lockstep:drafts")`, "my off,my essay,,null")
	p.WaitFor(`["A password or another secret entry could not be kept.", "You had entered: my editor"].every(s => document.body.innerText.includes(s))`)
}

// The page gets its own clock for events, so the test does not wait.
func TestIgnoredEnterDoesNotProlongTheTimeOfARepeat(t *testing.T) {
	p := (&office{}).open(t, "ann")
	p.Eval(`window.now = 1e6; Object.defineProperty(Event.prototype, "timeStamp", { get: () => now })
		window.submits = 0; addEventListener("submit", () => submits++, true); document.querySelector("#note-go").focus()`, nil)
	for range 3 {
		p.Keys("\r")
		p.WaitFor(`!document.querySelector("[aria-busy]")`)
		p.Eval(`now += 700`, nil)
	}
	fixture.WantJS(t, p, `submits + ""`, "2")
	const isHeldKeyIgnored = `!document.activeElement.dispatchEvent(new KeyboardEvent("keydown", { key: "Enter", repeat: true, bubbles: true, cancelable: true }))`
	fixture.WantJS(t, p, `(now += 5000, `+isHeldKeyIgnored+`) + ""`, "true")
}

func TestRenewalHidesWhatADemotedUserMayNotSee(t *testing.T) {
	s := &office{renew: soon}
	p := s.open(t, "ann:admin")
	s.visitor.Store("ann")
	p.WaitText("#who", "ann")
}

func TestRenewalKeepsSubmitsEntriesAndPresence(t *testing.T) {
	for name, isReleased := range map[string]bool{"this client": false, "the client of the last release": true} {
		t.Run(name, func(t *testing.T) {
			s := &office{renew: 2 * soon, isReleased: isReleased}
			p := s.open(t, "ann", officePeople.At("room"))
			p.WaitText("#people", "1")
			p.Eval(`window.counts = new Set(["1"]); addEventListener("lockstep:update", () => counts.add(people.textContent), true)`, nil)
			notes := 0
			for first := s.sockets.Load(); s.sockets.Load() < first+1; {
				notes++
				p.Type("#note", fmt.Sprint("note ", notes, "\r"))
				p.WaitFor(fmt.Sprintf(`notes.textContent === "%d" && !document.querySelector("[aria-busy]")`, notes))
			}
			p.Type("#note", "kept")
			s.visitor.Store("ann:admin")
			p.WaitText("#who", "ann:admin") // only a renewal brings this
			fixture.WantJS(t, p, `[note.value, notes.textContent, ...counts].join()`, fmt.Sprintf("kept,%d,1", notes))
		})
	}
}

func TestDeniedObjectWithAModalDialogDoesNotBlockThePage(t *testing.T) {
	st := fixture.NewStub(t, fixture.Scope("A", "1", `<div data-ls="a"><dialog id="d"><input id="typed"></dialog></div>`)+
		fixture.Scope("C", "1", `<p data-ls="c"><button id="other" type="button">other</button></p>`))
	p := st.Visit()
	p.Eval(`d.showModal()`, nil)
	p.Type("#typed", "unsent")
	sub := st.All("sub")[0]
	st.Send(fixture.Frame{T: "no", N: sub.N, S: sub.S, Reason: "denied"})
	p.WaitFor(`[other, document.querySelector(".ls-notice button")].every(e => {
		const box = e?.getBoundingClientRect()
		return box && document.elementFromPoint(box.x + 3, box.y + 3) === e
	})`)
}
