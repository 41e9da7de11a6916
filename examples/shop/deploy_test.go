package main

import (
	"os/exec"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/internal/testing/processtest"
	"github.com/lockstep-go/lockstep/internal/testing/releasetest"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
)

// The scripts in this file use only documented markup, so that they work with the client of the last release too.
const (
	// countLoads counts how often a tab has loaded a page.
	countLoads = `sessionStorage.loads = Number(sessionStorage.loads ?? 0) + 1`

	// shortBackoff makes the client wait a twentieth of the longest time before it reconnects. Otherwise a slow start of the new
	// shop would lead to waits of up to 30 s.
	shortBackoff = `Math.random = () => 0.95`

	// allLive is true if the page and all its scopes get updates.
	allLive = `[document.documentElement, ...document.querySelectorAll("[data-ls-scope]")].every(e => e.dataset.lsStatus === "connected")`

	// allCurrent is true if each live part of the page has the text that it has in a newly loaded page.
	allCurrent = `fetch(location.href).then(r => r.text()).then(html => {
		const fresh = new DOMParser().parseFromString(html, "text/html"), text = e => e?.textContent.replace(/\s+/g, " ")
		return [...document.querySelectorAll("[data-ls]")].every(e => text(e) === text(fresh.querySelector('[data-ls="' + e.dataset.ls + '"]')))
	})`

	// blockSockets makes WebSockets fail, as a proxy or a policy can.
	blockSockets = `window.WebSocket = class { constructor() { throw new Error("blocked") } }`

	// retireProtocol makes the client that is running offer only a version of the protocol that no server speaks. It also
	// shortens the random wait before the reload.
	retireProtocol = `window.WebSocket = class extends WebSocket {
		constructor(url) {
			super(url, ["lockstep.v0", "lockstep"])
			this.addEventListener("close", ({ code }) => code === 4426 && (Math.random = () => 0.1))
		}
	}`
)

// oldPage is a tab with a page that a release has rendered.
type oldPage struct {
	*chromiumtest.Page
	t    *testing.T
	name string
}

// openOldPage opens a page in a window with an empty cache.
func openOldPage(g *guest, b *chromiumtest.Browser, name, path, script string) oldPage {
	g.t.Helper()
	p := oldPage{g.window(b), g.t, name}
	p.BeforeEveryPage(countLoads + ";" + shortBackoff + ";" + script)
	p.Goto(g.shop + path)
	p.WaitFor(allLive)
	return p
}

// wantCurrent waits until the page is live and current. It must not have reloaded itself more than once.
func (p oldPage) wantCurrent() {
	p.t.Helper()
	p.WaitFor(`/* the page ` + p.name + ` */ sessionStorage.loads > 2 || ` + allLive + ` && ` + allCurrent)
	if loads := p.String(`sessionStorage.loads`); loads != "1" && loads != "2" {
		p.t.Fatalf("the page %s was loaded %s times, want one reload at most", p.name, loads)
	}
}

// Each page may follow the deploy or reload itself once, so this test stays valid when the protocol, the client or the tokens
// change.
func TestU6_OpenPagesFollowADeployOrReloadOnce(t *testing.T) {
	t.Parallel()
	t.Run("tokens stay valid", func(t *testing.T) { deployWithOpenPages(t, false) })
	t.Run("tokens are refused", func(t *testing.T) { deployWithOpenPages(t, true) })
}

// deployWithOpenPages replaces the shop of the last release by that of the working tree while pages are open.
func deployWithOpenPages(t *testing.T, refusesTokens bool) {
	const product = "/product/morning-mug"
	b := chromiumtest.Open(t)
	old := startRelease(t, releasetest.Last)
	ada := old.guest(t).add("morning-mug", "1").until("/cart", "Reserved until")
	form := openOldPage(ada, b, "with a form", product, "")
	list := openOldPage(ada, b, "with a list", "/cart", "")
	polling := openOldPage(ada, b, "that polls", product, blockSockets)
	blocked := openOldPage(ada, b, "that begins to poll", product, "")
	outdated := openOldPage(ada, b, "with a retired protocol", product, "")
	pages := []oldPage{form, list, polling, blocked, outdated}
	blocked.Eval(blockSockets+"; true", nil)
	outdated.Eval(retireProtocol+"; true", nil)

	old.kill()
	for _, p := range pages {
		p.WaitFor(`document.documentElement.dataset.lsStatus === "reconnecting"`)
	}
	if refusesTokens {
		old.execSQL(t, "DELETE FROM page_key") // the new shop creates another key
	}
	// The new shop is a process that is killed at the end, because a shutdown would wait for the browser's connections.
	shop := &killable{old.testShop, &processtest.Server{Addr: strings.TrimPrefix(old.URL, "http://")}, t}
	t.Cleanup(shop.Kill)
	shop.start()
	shop.guest(t).add("morning-mug", "5").until(product, "30 left")
	for _, p := range pages {
		p.wantCurrent()
	}
	if loads := outdated.String(`sessionStorage.loads`); loads != "2" {
		t.Errorf("the page %s was loaded %s times, want 2", outdated.name, loads)
	}

	// The first submit of a form and the first change of a list happen after the deploy.
	loads := form.String(`sessionStorage.loads`)
	form.Click(".buy button")
	shows(form.Page, ".count span", "2")
	if form.String(`sessionStorage.loads`) != loads {
		t.Fatalf("the form left the page for %s, want it sent by the client", form.String("location.pathname"))
	}
	ada.add("espresso-cup", "1")
	shows(list.Page, "#line-espresso-cup .state", "Reserved until")
	list.Click(`button[aria-label="Remove Espresso cup"]`)
	list.WaitFor(`!document.querySelector("#line-espresso-cup")`)
	for _, p := range pages {
		if p != list {
			shows(p.Page, ".about .left", "29 left")
		}
		p.WaitText(".count span", "2")
		p.wantCurrent()
	}
	for _, p := range pages {
		for _, r := range p.Reports() {
			if r.Kind == chromiumtest.Exception {
				t.Errorf("a script failed: %s", r.Text)
			}
		}
	}
}

// rollBack starts the program of the release again, with its address and database. No other shop may be running.
func (s *releasedShop) rollBack(t *testing.T) {
	t.Helper()
	cmd := exec.Command(s.program, "-addr", strings.TrimPrefix(s.URL, "http://"), "-db", "sqlite:"+s.DB, "-admin-password", password)
	cmd.Stdout, cmd.Stderr = t.Output(), t.Output()
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = cmd.Process.Kill() // the process may have ended already
		_ = cmd.Wait()         // reports the signal
	})
	s.waitUntilReady(t)
}

// The user first touches the form after the rollback, so the client must not need a file that the release lacks.
func TestU6_WrongFieldIsNamedAfterARollback(t *testing.T) {
	t.Parallel()
	b := chromiumtest.Open(t)
	old := startRelease(t, releasetest.Last)
	ada := old.guest(t).add("morning-mug", "1").until("/cart", "Reserved until")
	old.kill()
	shop := &killable{old.testShop, &processtest.Server{Addr: strings.TrimPrefix(old.URL, "http://")}, t}
	t.Cleanup(shop.Kill)
	shop.start()
	p := ada.window(b)
	p.BeforeEveryPage(countLoads + ";" + shortBackoff + `; addEventListener("lockstep:refused", () => window.isRefused = true, true)`)
	p.Goto(shop.URL + "/checkout")
	p.WaitFor(allLive)

	shop.Kill()
	old.rollBack(t)
	for _, field := range []string{"#name", "#street", "#postcode", "#city"} {
		p.Type(field, "Ada")
	}
	p.Type("#email", "ada at home")
	p.Click("button.pay")
	p.WaitFor(`window.isRefused === true`)
	shows(p, "form.fields", "Enter an e-mail address like ada@example.org.")
	p.WaitFor(`[...document.querySelectorAll("[aria-invalid=true]")].map(field => field.name).join() === "email"`)
	if got := p.String(`[city.value, email.value, sessionStorage.loads].join()`); got != "Ada,ada at home,1" {
		t.Errorf("two entries and the number of loads are %q", got)
	}
}
