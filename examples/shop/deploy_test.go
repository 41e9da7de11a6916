package main

import (
	"encoding/json"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/internal/testing/processtest"
	"github.com/lockstep-go/lockstep/internal/testing/releasetest"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
)

// The scripts in this file use only documented markup, so that they work with the client of each release.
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

// rollingReleases are those whose pages stay open during a deploy, and to which a deploy can be rolled back.
var rollingReleases = releasetest.Sample(
	releasetest.Release02, releasetest.Release03, releasetest.Release04, releasetest.Release05, releasetest.Release06)

// oldPage is a tab with a page that a release has rendered.
type oldPage struct {
	*chromiumtest.Page
	t    *testing.T
	name string
}

// openOldPage opens a page in a window with an empty cache. Modules that the client of a release loads on demand therefore
// come from the server that runs at that time.
func openOldPage(g *guest, b *chromiumtest.Browser, release, name, path, script string) oldPage {
	g.t.Helper()
	p := oldPage{g.window(b), g.t, name}
	p.BeforeEveryPage(countLoads + ";" + shortBackoff + ";" + script)
	p.Goto(g.shop + path)
	p.WaitFor(allLive)
	if slices.Contains(clientModules(g.t, release), "extras.js") { // such a client requests it at its start
		p.WaitFor(hasLoaded("extras.js"))
	}
	return p
}

// clientModules returns the names of the scripts that the client of a release consists of.
func clientModules(t testing.TB, release string) []string {
	t.Helper()
	modules, err := filepath.Glob(filepath.Join(releasetest.Tree(t, release), "static", "dist", "*.js"))
	if err != nil || len(modules) == 0 {
		t.Fatalf("release %s has the modules %v: %v", release, modules, err)
	}
	for i := range modules {
		modules[i] = filepath.Base(modules[i])
	}
	return modules
}

func hasLoaded(module string) string {
	return `performance.getEntriesByType("resource").some(r => r.name.endsWith("/` + module + `"))`
}

// wantCurrent waits until the page is live and current. It must not have reloaded itself more than once.
func (p oldPage) wantCurrent() {
	p.t.Helper()
	p.WaitFor(`/* the page ` + p.name + ` */ sessionStorage.loads > 2 || ` + allLive + ` && ` + allCurrent)
	if loads := p.String(`sessionStorage.loads`); loads != "1" && loads != "2" {
		p.t.Fatalf("the page %s was loaded %s times, want one reload at most", p.name, loads)
	}
}

// wantModulesToLink imports each module that the client of a release can load on demand. The import fails if the server
// lacks the module, or if the module needs an export that the page's client lacks. A page that has reloaded needs none of them.
func (p oldPage) wantModulesToLink(release string) {
	p.t.Helper()
	names, err := json.Marshal(clientModules(p.t, release))
	if err != nil {
		p.t.Fatal(err)
	}
	var failures string
	p.Eval(`sessionStorage.loads > 1 ? "" : Promise.all(`+string(names)+`.map(name =>
		import(new URL(name, document.querySelector("script[src$='/lockstep.js']").src)).then(() => "", e => name + ": " + e + "\n")
	)).then(all => all.join(""))`, &failures)
	if failures != "" {
		p.t.Errorf("the old client cannot load modules of the new server:\n%s", failures)
	}
}

// Each page may follow the deploy or reload itself once, so this test stays valid when the protocol, the client or the tokens
// change. The pages differ in which modules the old client has to load from the new server.
func TestU6_OpenPagesFollowADeployOrReloadOnce(t *testing.T) {
	t.Parallel()
	for _, release := range rollingReleases {
		t.Run(release+"/tokens stay valid", func(t *testing.T) { deployWithOpenPages(t, release, false) })
		t.Run(release+"/tokens are refused", func(t *testing.T) { deployWithOpenPages(t, release, true) })
	}
}

// deployWithOpenPages replaces the shop of a release by that of the working tree while pages are open.
func deployWithOpenPages(t *testing.T, release string, refusesTokens bool) {
	const product = "/product/morning-mug"
	b := chromiumtest.Open(t)
	old := startRelease(t, release)
	ada := old.guest(t).add("morning-mug", "1").until("/cart", "Reserved until")
	form := openOldPage(ada, b, release, "with a form", product, "")
	list := openOldPage(ada, b, release, "with a list", "/cart", "")
	polling := openOldPage(ada, b, release, "that polls", product, blockSockets)
	blocked := openOldPage(ada, b, release, "that begins to poll", product, "")
	outdated := openOldPage(ada, b, release, "with a retired protocol", product, "")
	pages := []oldPage{form, list, polling, blocked, outdated}
	if form.Bool(hasLoaded("forms.js")) || list.Bool(hasLoaded("list.js")) || blocked.Bool(hasLoaded("poll.js")) {
		t.Fatal("a module was loaded before the deploy, so the test would not load it from the new server")
	}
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
	form.wantModulesToLink(release)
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

// The user first touches the form after the rollback, so the client must not need a file that the release lacks. Release
// 88dba65 answers a refused submit with a whole page, and has no validation while the user types.
func TestU6_WrongFieldIsNamedAfterARollback(t *testing.T) {
	t.Parallel()
	for _, release := range rollingReleases {
		t.Run(release, func(t *testing.T) {
			b := chromiumtest.Open(t)
			old := startRelease(t, release)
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
		})
	}
}
