package visits_test

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

const waitingText = "Waiting for the server. The page will load as soon as it answers."

const isReconnecting = `document.documentElement.dataset.lsStatus === "reconnecting"`

// shortPauses makes the pauses between tries last a few milliseconds.
const shortPauses = `Math.random = () => 0.995`

func cutConnection(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) }

func answerWith(status int) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) { http.Error(w, fmt.Sprint("error ", status), status) }
}

// outageSite is the site of newBoardSite behind a proxy that can fail.
type outageSite struct {
	*fixture.Stub
	failure atomic.Pointer[http.HandlerFunc] // answers each request
	tries   atomic.Int32                     // of the client to get a page during failures
}

func newOutageSite(t *testing.T) *outageSite {
	s := &outageSite{Stub: newBoardSite(t)}
	s.Reachable = http.StatusNoContent
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		failure := s.failure.Load()
		if failure == nil {
			s.Mux.ServeHTTP(w, r)
			return
		}
		if r.Header.Get("Lockstep-Background") != "" {
			s.tries.Add(1)
		}
		(*failure)(w, r)
	}))
	t.Cleanup(proxy.Close)
	s.URL = proxy.URL
	return s
}

func (s *outageSite) fail(failure http.HandlerFunc) {
	s.tries.Store(0)
	s.failure.Store(&failure)
	s.CloseAll(1012, "")
}

// awaitNotice waits until the user can see and point at a live region with a text.
func awaitNotice(p fixture.Window, text string) {
	p.WaitFor(fmt.Sprintf(`[...document.querySelectorAll("[role=status] > p")].some((p) => {
		p.scrollIntoView({block: "center"})
		const {x, y, width, height} = p.getBoundingClientRect()
		return p.textContent.includes(%q) && p.contains(document.elementFromPoint(x + width / 2, y + height / 2))
	})`, text))
}

func TestVisitWaitsForTheEndOfAnOutage(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		s := newOutageSite(t)
		p.BeforeEveryPage(shortPauses)
		for _, failure := range []http.HandlerFunc{cutConnection, answerWith(http.StatusBadGateway)} {
			for _, board := range []string{"1", "plain"} { // the second has no connection
				load(p, s.URL+"/boards/"+board)
				p.Eval(`window.marked = true`, nil)
				if board == "plain" {
					s.fail(failure)
				} else {
					fixture.Connected(p)
					s.fail(failure)
					p.WaitFor(isReconnecting) // with a connection, the client would take a 502 for that of one page
				}
				p.Click("#two")
				awaitNotice(p, waitingText)
				s.Await("several tries", func() bool { return s.tries.Load() > 8 })
				s.failure.Store(nil)
				awaitBoard(p, "2")
				p.WaitFor(`!document.querySelector(".ls-notice p")`)
			}
		}
	})
}

func TestWaitingVisitGoesOnWhenTheConnectionReturns(t *testing.T) {
	s, p := newOutageSite(t), fixture.InChromium(t)
	openBoard(s.Stub, p, "1")
	p.Eval(`modal.showModal(); Math.random = () => -1e4`, nil) // no pause ends
	s.fail(answerWith(http.StatusBadGateway))
	p.WaitFor(isReconnecting)
	p.Click("#inner")
	awaitNotice(p, waitingText)
	p.Keys(escape)
	p.WaitFor(`!modal.open`)
	awaitNotice(p, waitingText)
	s.failure.Store(nil)
	p.Eval(`document.dispatchEvent(new Event("visibilitychange"))`, nil) // the client reconnects at once
	awaitBoard(p, "4")
}

func TestUserGivesUpAWaitingVisitByEscapeOrByTyping(t *testing.T) {
	s, p := newOutageSite(t), fixture.InChromium(t)
	openBoard(s.Stub, p, "1")
	s.fail(answerWith(http.StatusBadGateway))
	p.WaitFor(isReconnecting)
	for _, keys := range []string{escape, "typed"} {
		p.Click("#two")
		awaitNotice(p, waitingText)
		p.Type("#draft", keys)
		fixture.WantJS(t, p, `!!document.querySelector("[data-ls-loading],.ls-notice[data-status=waiting]")`, "false")
	}
}

func TestBackWaitsForTheEndOfAnOutage(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		s := newOutageSite(t)
		p.BeforeEveryPage(shortPauses)
		openBoard(s.Stub, p, "1")
		p.Type("#draft", "half")
		p.Click("#two")
		awaitBoard(p, "2")
		s.fail(cutConnection)
		p.Eval(fixture.GoBack, nil)
		awaitNotice(p, waitingText)
		p.Eval(goForward, nil)
		awaitNotice(p, "Connection lost")
		p.Eval(fixture.GoBack, nil)
		awaitNotice(p, waitingText)
		s.failure.Store(nil)
		awaitBoard(p, "1")
		fixture.WaitJS(p, `draft.value`, "half")
	})
}

func TestBrowserShowsAFailureOfOnePage(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		s := newOutageSite(t)
		signIn := httptest.NewServer(answerWith(http.StatusUnauthorized))
		t.Cleanup(signIn.Close)
		p.BeforeEveryPage(shortPauses)
		for name, failure := range map[string]http.HandlerFunc{
			"429": answerWith(http.StatusTooManyRequests),
			"503": answerWith(http.StatusServiceUnavailable),
			"401": http.RedirectHandler(signIn.URL, http.StatusSeeOther).ServeHTTP,
			"500": func(w http.ResponseWriter, r *http.Request) {
				if r.Header.Get("Lockstep-Background") != "" {
					cutConnection(w, r)
				}
				answerWith(http.StatusInternalServerError)(w, r) // tests cannot read the browser's own error page
			},
		} {
			s.Mux.HandleFunc("GET /other/"+name, failure)
			openBoard(s.Stub, p, "1")
			followLink(p, "/other/"+name)
			p.WaitText("body", "error "+name)
		}
	})
}

func TestDialogClosesAfterAnOutageThatFollowsItsSubmit(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		s := openModalSite(t, p, withVisits, byQuery, 20)
		s.open()
		p.Eval(shortPauses+`; window.realFetch = fetch
			window.fetch = (url, options) => options.method === "POST" ? realFetch(url, options) : Promise.reject(new TypeError("offline")); 0`, nil)
		p.Keys("once\r")
		p.WaitText(":modal [role=status] > p", waitingText)
		p.Eval(`window.fetch = realFetch; 0`, nil)
		s.wantClosed()
		p.WaitText("body > [data-ls-flash]", "Saved.")
		s.WantStored("ONCE,,")
	})
}

func TestLinkToMoreRowsWaitsForTheEndOfAnOutage(t *testing.T) {
	var isDown atomic.Bool
	var tries atomic.Int32
	st, p := newListSite(t, func(w http.ResponseWriter, _ *http.Request) bool {
		if !isDown.Load() {
			return false
		}
		tries.Add(1)
		w.WriteHeader(http.StatusBadGateway)
		return true
	}), fixture.InChromium(t)
	p.BeforeEveryPage(shortPauses)
	openList(st, p)
	isDown.Store(true)
	st.Set(func(st *fixture.Stub) { st.Shut = true })
	st.CloseAll(1012, "")
	p.WaitFor(`document.documentElement.dataset.lsStatus === "reconnecting"`)
	p.Eval(`{ const more = document.querySelector("[rel=next]"); more.scrollIntoView(); more.click() }`, nil)
	st.Await("several tries", func() bool { return tries.Load() > 3 })
	isDown.Store(false)
	p.WaitFor(`window.marked && document.body.textContent.includes("-1")`)
}

func TestReloadAfterADeployWaitsForThePageThatTheUserHasChosen(t *testing.T) {
	for name, path := range map[string]string{"visit": "/boards/2", "load": "/elsewhere"} {
		t.Run(name, func(t *testing.T) {
			s, p := newBoardSite(t), fixture.InChromium(t)
			decided, decide := context.WithCancel(t.Context())
			s.Mux.HandleFunc("POST /decided", func(http.ResponseWriter, *http.Request) { decide() })
			deploy := sync.OnceFunc(func() { s.CloseAll(4426, "b2") })
			s.Mux.HandleFunc("GET "+path, func(w http.ResponseWriter, r *http.Request) {
				deploy()
				<-decided.Done()
				r.SetPathValue("name", "2")
				writeBoard(w, r)
			})
			openBoard(s, p, "1")
			// The chosen page is answered only when reload.js has put the reload off.
			p.Eval(fmt.Sprintf(`two.href = %q; Math.random = () => 0
				const set = setTimeout
				window.setTimeout = (f, ms) => {
					if (ms === 10000) return 0 // the wait for a load
					if (ms && new Error().stack.includes("reload.js")) navigator.sendBeacon("/decided")
					return set(f, ms)
				}; 0`, path), nil)
			p.Click("#two")
			p.WaitFor(`!window.marked`) // after a visit, the reload still follows
			fixture.WantJS(t, p, `location.pathname`, path)
		})
	}
}
