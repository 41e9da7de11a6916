package connection_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/coder/websocket"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

// statuses notes every status of the page from now on.
func statuses(p *chromiumtest.Page) {
	p.Eval(`window.statuses = []; document.addEventListener("lockstep:status", e => statuses.push(e.detail.status))`, nil)
}

// stopLongTimers keeps the page's further timers of a second or more from firing. So a busy machine cannot make a short interruption
// last long enough to be shown, and a page that waits that long to reconnect never does.
func stopLongTimers(p *chromiumtest.Page) (restore func()) {
	p.Eval(`window.setAnyTimeout = setTimeout; void (window.setTimeout = (f, ms) => ms >= 1000 ? 0 : setAnyTimeout(f, ms))`, nil)
	return func() { p.Eval(`void (window.setTimeout = setAnyTimeout)`, nil) }
}

// Clients that lost the same server must not return at the same moment.
func TestR13_WaitsBetweenAttemptsAreRandomAndDouble(t *testing.T) {
	st := fixture.NewStub(t, fixture.Scope("A", "1", `<b data-ls="k">1</b>`))
	st.Shut = true
	p := chromiumtest.Open(t).Visitor(t)
	p.BeforeEveryPage(`Math.random = () => 0.2
		window.waits = []
		const real = setTimeout
		window.setTimeout = (f, ms) => {
			const isWait = [400, 800, 1600, 3200, 6400, 12800, 24000].includes(ms)
			if (isWait) waits.push(ms)
			return real(f, isWait ? 5 : ms)
		}`)
	p.Goto(st.URL)
	p.WaitFor("waits.length >= 8")
	if got := p.String("waits.slice(0, 8)"); got != "400,800,1600,3200,6400,12800,24000,24000" {
		t.Errorf("waits of %s ms", got)
	}
	p.Quiet()
}

func TestR13_ClientReconnectsWithinTheTimeThatTheServerNames(t *testing.T) {
	for _, code := range []websocket.StatusCode{1001, 1012, 1013} {
		st := fixture.NewStub(t, fixture.Scope("A", "1", `<b data-ls="k">1</b>`))
		p := st.Visit()
		st.CloseAll(code, "40")
		st.Await("the second socket", func() bool { return st.Sockets() == 2 })
		fixture.Connected(p)
		p.Eval(`Math.random = () => 0.5`, nil)
		st.CloseAll(code, "60000")
		p.WaitFor(`document.documentElement.dataset.lsStatus === "reconnecting"`) // after 1 s, which is longer than the backoff's first wait
		if n := st.Tries(); n != 2 {
			t.Errorf("%d: reconnected before half of the minute was over", code)
		}
		p.Quiet()
	}
}

func TestR14_RefusedScopesAreNotSubscribedAgain(t *testing.T) {
	reasons := map[string]string{"bad_token": "gone", "denied": "denied", "limit": "behind", "bad_request": "gone", "of_a_later_version": "gone"}
	var body strings.Builder
	for reason := range reasons {
		body.WriteString(fixture.Scope(reason, "1", `<b data-ls="`+reason+`">1</b>`))
	}
	st := fixture.NewStub(t, body.String()+fixture.Scope("A", "1", `<b data-ls="k">1</b>`))
	st.AnswerWith(func(h fixture.Heard) []fixture.Frame {
		if i, _, _ := strings.Cut(h.Token, "@"); reasons[i] != "" {
			return []fixture.Frame{{T: "no", N: h.N, S: h.S, Reason: i}}
		}
		return []fixture.Frame{fixture.OK(h)}
	})
	p := chromiumtest.Open(t).Visitor(t)
	p.Goto(st.URL)
	const ofA = `document.querySelector("[data-ls-instance=A]").dataset.lsStatus === "connected"`
	p.WaitFor(ofA)
	for reason, want := range reasons {
		if got := p.String(`document.querySelector("[data-ls-instance=` + reason + `]").dataset.lsStatus`); got != want {
			t.Errorf("after %s the scope is %s, want %s", reason, got, want)
		}
	}
	st.Live("A", "2", "k", `<b data-ls="k">2</b>`)
	p.WaitText("[data-ls=k]", "2")
	st.CloseAll(1012, "20")
	subs := st.AwaitSubs(7)
	p.WaitFor(ofA)
	if len(subs) != 7 || subs[6].Token != "A@1" {
		t.Errorf("after a restart: %+v", subs[6:])
	}
	p.Quiet()
}

// A browser does not report why a handshake failed. The client asks with a request that passes through the same middleware.
func TestViewerWhoMustSignInIsDenied(t *testing.T) {
	for _, status := range []int{http.StatusSeeOther, http.StatusUnauthorized, http.StatusForbidden} {
		t.Run(fmt.Sprint(status), func(t *testing.T) {
			st := fixture.NewStub(t, fixture.Scope("A", "1", `<b data-ls="k">1</b>`))
			p := st.Visit()
			st.Set(func(st *fixture.Stub) { st.Shut, st.Reachable = true, status })
			st.CloseAll(1012, "10")
			p.WaitFor(`document.documentElement.dataset.lsStatus === "denied" && ` + fixture.ScopeStatuses + ` === "denied"`)
			tried := st.Tries()
			p.Eval(`dispatchEvent(new Event("online")); document.dispatchEvent(new Event("visibilitychange"))
				dispatchEvent(new PageTransitionEvent("pageshow", {persisted: true}))
				document.body.append(document.querySelector("[data-ls-scope]").cloneNode(true))`, nil)
			p.WaitFor(fixture.ScopeStatuses + ` === "denied,denied"`)
			p.Eval(`new Promise(r => setTimeout(r, 700))`, nil) // longer than the first wait of the backoff
			if n := st.Tries(); n != tried {
				t.Errorf("%d more attempts to connect, want none", n-tried)
			}
			st.Set(func(st *fixture.Stub) { st.Shut = false })
			p.Goto(st.URL)
			fixture.Connected(p)
		})
	}
}

func TestClientWaitsAsLongAsServerAsks(t *testing.T) {
	st := fixture.NewStub(t, fixture.Scope("A", "1", `<b data-ls="k">1</b>`))
	times := make(chan time.Time, 10)
	st.AnswerWith(func(h fixture.Heard) []fixture.Frame {
		times <- time.Now()
		switch h.N {
		case 1, 2:
			return []fixture.Frame{{T: "no", N: h.N, S: h.S, Reason: "later", Retry: true, After: 200}}
		case 3:
			return []fixture.Frame{{T: "no", N: h.N, S: h.S, Reason: "error", Retry: true}}
		}
		return []fixture.Frame{fixture.OK(h)}
	})
	p := chromiumtest.Open(t).Visitor(t)
	p.BeforeEveryPage(fixture.Impatient)
	p.Goto(st.URL)
	fixture.Connected(p)
	first, second := <-times, <-times
	if wait := second.Sub(first); wait < 190*time.Millisecond {
		t.Errorf("asked again after %s, want 200ms at least", wait)
	}
	if n := st.Count("sub"); n != 4 {
		t.Errorf("%d subscribes, want 4", n)
	}
}

// Scopes that were refused together ask again together.
func TestRefusedScopesAskAgainInOneFrame(t *testing.T) {
	var body strings.Builder
	for i := range 50 {
		body.WriteString(fixture.Scope(fmt.Sprint("A", i), "1", fmt.Sprintf(`<b data-ls="k%d">1</b>`, i)))
	}
	st := fixture.NewStub(t, body.String())
	st.AnswerWith(func(h fixture.Heard) []fixture.Frame {
		if h.N == 1 {
			return []fixture.Frame{{T: "no", N: h.N, S: h.S, Reason: "later", Retry: true, After: 200}}
		}
		return []fixture.Frame{fixture.OK(h)}
	})
	p := chromiumtest.Open(t).Visitor(t)
	// A busy machine receives the refusals far apart, so their waits begin together only after the last one.
	p.BeforeEveryPage(`{ const real = setTimeout; window.waits = []
		window.setTimeout = (f, ms) => ms >= 200 && ms < 300 ? waits.push({f, ms}) : real(f, ms) }`)
	p.Goto(st.URL)
	p.WaitFor(`waits.length === 50`)
	fixture.WantJS(t, p, `new Set(waits.map(({ms}) => ms)).size`, "1")
	p.Eval(`for (const {f} of waits) f()`, nil)
	fixture.Connected(p)
	if subs, frames := st.Count("sub"), st.Subscribes(); subs != 100 || frames != 2 {
		t.Errorf("%d subscribes in %d frames, want 100 in 2", subs, frames)
	}
	p.Quiet()
}

func TestR15_SilentConnectionIsReplaced(t *testing.T) {
	st := fixture.NewStub(t, fixture.Scope("A", "1", `<b data-ls="k">1</b>`))
	st.Heartbeat = 400
	relay := newRelay(t, st.URL)
	p := chromiumtest.Open(t).Visitor(t)
	p.Goto("http://" + relay.Addr().String())
	fixture.Connected(p)
	st.Await("a pong", func() bool { return st.Count("pong") > 0 })
	old := st.Open()[0]
	st.AnswerWith(func(h fixture.Heard) []fixture.Frame {
		return []fixture.Frame{fixture.OK(h, fixture.Fragment{K: "k", R: "5", H: `<b data-ls="k">5</b>`})}
	})
	relay.freeze(true)
	st.Write(old, fixture.Frame{T: "f", I: "A", R: "2", K: "k", H: `<b data-ls="k">2</b>`})
	p.WaitText("[data-ls=k]", "5")
	relay.freeze(false)
	st.Await("the old socket to close", func() bool { return len(st.Open()) == 1 })
	pongs := st.Count("pong")
	st.Await("more pongs", func() bool { return st.Count("pong") > pongs+5 })
	if n := st.Sockets(); n != 2 {
		t.Errorf("%d sockets, want 2: the late frames of the first one opened another", n)
	}
	if got := p.Text("[data-ls=k]"); got != "5" {
		t.Errorf("shows %s, want 5", got)
	}
	p.Quiet()
}

// A phone that wakes up has a connection that died long ago. The page asks at once instead of waiting for the heartbeat.
func TestR15_DeadConnectionIsReplacedWhenThePageWakesUp(t *testing.T) {
	st := fixture.NewStub(t, fixture.Scope("A", "1", `<b data-ls="k">1</b>`))
	st.Heartbeat = 1 << 30 // none
	relay := newRelay(t, st.URL)
	p := chromiumtest.Open(t).Visitor(t)
	p.Goto("http://" + relay.Addr().String())
	fixture.Connected(p)
	p.Eval(`document.dispatchEvent(new Event("visibilitychange"))`, nil)
	st.Await("a ping", func() bool { return st.Count("ping") == 1 })
	st.Send(fixture.Frame{T: "pong"})
	st.Live("A", "2", "k", `<b data-ls="k">2</b>`) // shows that the pong has arrived, which could otherwise answer the next ping
	p.WaitText("[data-ls=k]", "2")
	st.AnswerWith(func(h fixture.Heard) []fixture.Frame {
		return []fixture.Frame{fixture.OK(h, fixture.Fragment{K: "k", R: "5", H: `<b data-ls="k">5</b>`})}
	})
	relay.freeze(true)
	p.Eval(`document.dispatchEvent(new Event("visibilitychange"))`, nil)
	p.WaitText("[data-ls=k]", "5")
	relay.freeze(false)
	if n := st.Sockets(); n != 2 {
		t.Errorf("%d sockets, want 2", n)
	}
	p.Quiet()
}

func TestR18_HiddenTabStaysConnected(t *testing.T) {
	st := fixture.NewStub(t, fixture.Scope("A", "1", `<b data-ls="k">1</b>`))
	st.Heartbeat = 300
	p := chromiumtest.Open(t).Visitor(t)
	// A hidden tab's timers fire together and late, here once in 1.2 s instead of once a minute; animation frames never.
	p.BeforeEveryPage(`(() => {
		const late = [], real = setTimeout
		window.setTimeout = (f, ms = 0) => { const job = {f, due: performance.now() + ms}; late.push(job); return job }
		window.clearTimeout = job => { const i = late.indexOf(job); if (i >= 0) late.splice(i, 1) }
		setInterval(() => { for (const job of late.splice(0)) job.due <= performance.now() ? job.f() : late.push(job) }, 1200)
		window.requestAnimationFrame = () => 0
		Object.defineProperty(document, "hidden", {get: () => true})
	})()`)
	p.Goto(st.URL)
	fixture.Connected(p)
	for n := 2; n < 6; n++ {
		pongs := st.Count("pong")
		st.Await("pongs", func() bool { return st.Count("pong") >= pongs+4 })
		st.Live("A", fmt.Sprint(n), "k", fmt.Sprintf(`<b data-ls="k">%d</b>`, n))
		p.WaitText("[data-ls=k]", fmt.Sprint(n))
	}
	// The timers of a page that was stopped fire before it handles the frames that arrived meanwhile.
	p.Eval(`(() => { for (const end = performance.now() + 1500; performance.now() < end;); })()`, nil)
	pongs := st.Count("pong")
	st.Await("pongs", func() bool { return st.Count("pong") >= pongs+4 })
	if n := st.Sockets(); n != 1 {
		t.Errorf("%d sockets, want 1", n)
	}
	p.Quiet()
}

func TestR18_PageThatWasStoppedKeepsItsConnection(t *testing.T) {
	st := fixture.NewStub(t, fixture.Scope("A", "1", `<b data-ls="k">1</b>`))
	st.Heartbeat = 300
	p := st.Visit()
	for range 2 {
		p.Eval(`(() => { for (const end = performance.now() + 5000; performance.now() < end;); })()`, nil)
	}
	pongs := st.Count("pong")
	st.Await("pongs", func() bool { return st.Count("pong") >= pongs+3 })
	if n := st.Sockets(); n != 1 {
		t.Errorf("%d sockets, want 1", n)
	}
}

func TestR19_PageFromTheBackForwardCacheIsCurrent(t *testing.T) {
	st := fixture.NewStub(t, fixture.Scope("A", "1", `<b data-ls="k">1</b>`))
	p := st.Visit()
	p.Eval(`window.here = true; addEventListener("pageshow", e => window.persisted = e.persisted)`, nil)
	p.Goto(strings.Replace(st.URL, "127.0.0.1", "localhost", 1) + "/frame")
	st.Await("the socket to close", func() bool { return len(st.Open()) == 0 })
	st.AnswerWith(func(h fixture.Heard) []fixture.Frame {
		return []fixture.Frame{fixture.OK(h, fixture.Fragment{K: "k", R: "5", H: `<b data-ls="k">5</b>`})}
	})
	p.Eval(`void setTimeout(() => history.back())`, nil)
	p.WaitText("[data-ls=k]", "5")
	if !p.Bool("window.here && window.persisted") {
		t.Log("this browser did not keep the page")
	}
	fixture.Connected(p)

	// The same with simulated events: the page reconnects immediately.
	statuses(p)
	stopLongTimers(p)
	st.AnswerWith(func(h fixture.Heard) []fixture.Frame {
		return []fixture.Frame{fixture.OK(h, fixture.Fragment{K: "k", R: "6", H: `<b data-ls="k">6</b>`})}
	})
	before := st.Sockets()
	p.Eval(`dispatchEvent(new PageTransitionEvent("pagehide", {persisted: true}))`, nil)
	st.Await("the socket to close", func() bool { return len(st.Open()) == 0 })
	p.Eval(`dispatchEvent(new PageTransitionEvent("pageshow", {persisted: true}))`, nil)
	p.WaitText("[data-ls=k]", "6")
	if n := st.Sockets() - before; n != 1 {
		t.Errorf("%d new sockets, want 1", n)
	}
	if got := p.String("statuses"); got != "" {
		t.Errorf("the page showed %s", got)
	}
	p.Quiet()
}

func TestInterruptionIsShownIfItLasts(t *testing.T) {
	st := fixture.NewStub(t, fixture.Scope("A", "1", `<b data-ls="k">1</b>`))
	p := st.Visit()
	statuses(p)
	st.Set(func(st *fixture.Stub) { st.Shut = true })
	st.CloseAll(1011, "")
	p.WaitFor(`document.documentElement.dataset.lsStatus === "reconnecting"`)
	p.WaitFor(`document.querySelector("[data-ls-scope]").dataset.lsStatus === "reconnecting"`)
	st.Set(func(st *fixture.Stub) { st.Shut = false })
	tried := st.Tries()
	p.Eval(`dispatchEvent(new Event("online"))`, nil)
	fixture.Connected(p)
	if got := p.String("statuses"); got != "reconnecting,connected" {
		t.Errorf("statuses = %s after %d tries", got, tried)
	}
	p.Offline(true)
	st.CloseAll(1011, "")
	p.WaitFor(`document.documentElement.dataset.lsStatus === "offline"`)
	p.Offline(false)
	fixture.Connected(p)
	p.Quiet()
}

func TestClientReconnectsImmediatelyWhenTheBrowserIsOnlineOrThePageVisible(t *testing.T) {
	st := fixture.NewStub(t, fixture.Scope("A", "1", `<b data-ls="k">1</b>`))
	p := st.Visit()
	p.Eval(`Math.random = () => 0.5`, nil)
	for i, js := range []string{`dispatchEvent(new Event("online"))`, `document.dispatchEvent(new Event("visibilitychange"))`} {
		st.CloseAll(1013, "300000")
		st.Await("the socket to close", func() bool { return len(st.Open()) == 0 })
		p.WaitFor(`document.querySelector("[data-ls-scope]").dataset.lsStatus === "reconnecting"`)
		p.Eval(`document.body.append(document.querySelector("[data-ls-scope]").cloneNode(true))`, nil) // not a reason to reconnect
		p.Eval(`new Promise(r => setTimeout(r, 50))`, nil)
		if n := st.Tries(); n != i+1 {
			t.Errorf("%d connections before %s", n, js)
		}
		p.Eval(js, nil)
		fixture.Connected(p)
	}
	p.Quiet()
}

func TestR24_UnknownFramesAreIgnoredAndANewBuildIsAnnounced(t *testing.T) {
	st := fixture.NewStub(t, fixture.Scope("A", "1", `<b data-ls="k">1</b>`))
	p := st.Visit()
	p.Eval(`document.addEventListener("lockstep:build", e => window.build = e.detail.build)`, nil)
	st.Send(fixture.Frame{T: "weather", Reason: "rain"})
	st.Live("A", "2", "k", `<b data-ls="k">2</b>`)
	p.WaitText("[data-ls=k]", "2")
	if p.Bool("window.build") {
		t.Error("the same build was announced as a new one")
	}
	st.Set(func(st *fixture.Stub) { st.Build = "b2" })
	st.CloseAll(1012, "20")
	p.WaitFor(`window.build === "b2"`)
	p.Quiet()
}

func TestR25_ReconnectKeepsEntriesAndScrollPosition(t *testing.T) {
	html := `<form data-ls="k"><u>%d</u><input id="i"><div id="pad"></div></form>`
	st := fixture.NewStub(t, fixture.Scope("A", "1", fmt.Sprintf(html, 1)))
	p := st.Visit()
	p.Eval(`window.here = true; pad.style.height = "3000px"; pad.toggleAttribute("data-ls-keep", true); scrollTo(0, 500)`, nil)
	p.Eval(`i.focus({preventScroll: true})`, nil)
	p.Keys("draft")
	p.Eval(`i.setSelectionRange(2, 4)`, nil)
	st.AnswerWith(func(h fixture.Heard) []fixture.Frame {
		return []fixture.Frame{fixture.OK(h, fixture.Fragment{K: "k", R: "7", H: strings.Replace(fmt.Sprintf(html, 7), `id="pad"`, `id="pad" data-ls-keep`, 1)})}
	})
	y := p.String("scrollY")
	st.CloseAll(1012, "20")
	p.WaitText("u", "7")
	if got := p.String(`[window.here, document.activeElement.id, i.value, i.selectionStart, i.selectionEnd, scrollY]`); got != "true,i,draft,2,4,"+y {
		t.Errorf("after the reconnect: %s", got)
	}
	p.Quiet()
}

// A scope that loses its permission loses what it shows, and gets nothing that other scopes of the actor get.
func TestR14_DeniedScopeGetsNoUpdates(t *testing.T) {
	st := fixture.NewStub(t, `<p>`+fixture.Scope("A", "1", `<b data-ls="k">1</b>`)+`</p>`+fixture.Scope("A", "1", `<i data-ls="k">1</i>`))
	p := st.Visit()
	subs := st.All("sub")
	st.Send(fixture.Frame{T: "no", N: subs[0].N, S: subs[0].S, Reason: "denied"})
	st.Live("A", "2", "k", `<i data-ls="k">secret</i>`)
	p.WaitText("i", "secret")
	if got := p.Text("p") + " " + p.String(fixture.ScopeStatuses); got != " denied,connected" {
		t.Errorf("the scopes: %s", got)
	}
	st.Send(fixture.Frame{T: "no", N: subs[1].N, S: subs[1].S, Reason: "denied"})
	p.WaitFor(`document.documentElement.dataset.lsStatus === "denied"`)
	st.Await("the socket to close", func() bool { return len(st.Open()) == 0 })
	if n := st.Sockets(); n != 1 {
		t.Errorf("%d sockets, want 1", n)
	}
	p.Quiet()
}

func TestR64_ClientWorksBelowAPathThatAProxyRemoves(t *testing.T) {
	st := fixture.NewStub(t, fixture.Scope("A", "1", `<b data-ls="k">1</b>`))
	st.Base = "/team"
	proxy := httptest.NewServer(http.StripPrefix("/team", st.Mux))
	t.Cleanup(proxy.Close)
	st.Mux.HandleFunc("GET /deep/er/{$}", func(w http.ResponseWriter, r *http.Request) { st.WritePage(w, 200) })
	for _, path := range []string{"/team/", "/team/deep/er/"} {
		p := chromiumtest.Open(t).Visitor(t)
		p.Goto(proxy.URL + path)
		fixture.Connected(p)
		p.Quiet()
	}
}

func TestR12_LastUpdateOfABurstIsShown(t *testing.T) {
	st := fixture.NewStub(t, fixture.Scope("A", "1", `<b data-ls="k">1</b>`))
	p := st.Visit()
	for n := 2; n <= 400; n++ {
		st.Live("A", fmt.Sprint(n), "k", fmt.Sprintf(`<b data-ls="k">%d</b>`, n))
	}
	p.WaitText("[data-ls=k]", "400")
	if st.Sockets() != 1 {
		t.Error("the burst ended the connection")
	}
	p.Quiet()
}

func TestR20_CopiesOfAPageThatALibraryRestoresAreSubscribed(t *testing.T) {
	st := fixture.NewStub(t, `<main>`+fixture.Scope("A", "1", `<b data-ls="k">1</b>`)+`</main>`)
	st.AnswerWith(func(h fixture.Heard) []fixture.Frame {
		if h.N == 1 {
			return []fixture.Frame{fixture.OK(h)}
		}
		return []fixture.Frame{fixture.OK(h, fixture.Fragment{K: "k", R: "2", H: `<b data-ls="k">2</b>`})}
	})
	p := st.Visit()
	st.Live("A", "2", "k", `<b data-ls="k">2</b>`)
	p.WaitText("[data-ls=k]", "2")
	for i := range 10 {
		p.Eval(`(async () => { // as libraries do that keep copies of visited pages
			const main = document.querySelector("main")
			const copy = main.cloneNode(true)
			main.replaceChildren()
			await new Promise(r => setTimeout(r, 20))
			main.replaceChildren(...copy.childNodes)
		})()`, nil)
		if st.AwaitSubs(2 + i)[1+i].First {
			t.Error("a copy, which can show a pending change, has not asked for all HTML")
		}
	}
	fixture.Connected(p)
	subs, unsubs := st.Count("sub"), st.Count("unsub")
	if subs-unsubs != 1 || st.Sockets() != 1 {
		t.Errorf("%d subscribes, %d unsubscribes, %d sockets", subs, unsubs, st.Sockets())
	}
	st.Live("A", "3", "k", `<b data-ls="k">3</b>`)
	p.WaitText("[data-ls=k]", "3")
	p.Quiet()
}
