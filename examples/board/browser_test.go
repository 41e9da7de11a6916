package main

import (
	"context"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/lockstep-go/lockstep/static/chromiumtest"
)

const connected = `document.documentElement.dataset.lsStatus === "connected"`

// The long test with three browsers, latency and killed servers is in static/internal/boardtest.
func TestMainPathInChromiumHasNoBarriers(t *testing.T) {
	p := chromiumtest.Open(t).Visitor(t)
	s := openSite(t, t.TempDir())
	ctx, stop := context.WithCancel(t.Context())
	stopped := make(chan error)
	go func() { stopped <- s.live.Run(ctx) }()
	server := httptest.NewServer(s.routes())
	t.Cleanup(func() {
		stop()
		if err := <-stopped; err != nil {
			t.Error(err)
		}
		server.Close()
	})
	p.Viewport(1200, 800)

	p.Goto(server.URL)
	p.Type("[name=user]", "ada\twrong\r")
	p.WaitText("[data-ls-error=password]", "This password is wrong.")
	checkAccessibility(t, p, "sign-in")
	p.Eval(`document.querySelector("[name=password]").select()`, nil)
	p.Keys(password + "\r")
	p.WaitFor(`location.pathname === "/" && ` + connected)
	p.Eval(`window.isSameDocument = true`, nil)
	p.Type("[name=name]", "Kitchen\r")
	p.WaitText("[data-ls-flash]", "Board created.")

	p.Click("[commandfor=edit-]")
	p.Type("#edit- [name=title]", "Ti\t")
	p.WaitText("#edit- [data-ls-error=title]", "Enter at least 3 characters.")
	checkAccessibility(t, p, "dialog")
	p.Eval(`document.querySelector("#edit- [name=due]").value = "2020-03-04T09:05"`, nil)
	p.Eval(`for (const box of document.querySelectorAll("#edit- [name=labels]")) box.click()`, nil)
	p.Type("#edit- [name=title]", "les\r")
	p.WaitFor(`!document.querySelector("dialog[open]") && document.title === "(1) Kitchen · Pinboard"`)

	p.Press(".handle")
	p.Release(`[data-column="1"]`)
	p.WaitText(`[data-column="1"] .card:not(.unsaved) .title`, "Tiles")
	checkAccessibility(t, p, "board")
	p.Keys(kb.ArrowRight)
	p.WaitText(`[data-column="2"] .card:not(.unsaved) .title`, "Tiles")

	other := chromiumtest.Open(t).Visitor(t)
	other.Goto(server.URL)
	other.Type("[name=user]", "ben\t"+password+"\r")
	other.WaitFor(`location.pathname === "/" && ` + connected)
	other.Goto(p.String(`location.href`))
	editOneCard(t, p, other)

	p.Viewport(360, 740)
	p.Click(".title")
	p.WaitFor(`document.querySelector("dialog:modal .delete")`)
	checkAccessibility(t, p, "phone-dialog")
	p.Keys(kb.Escape)
	p.WaitFor(`!document.querySelector("dialog[open]")`)
	p.Viewport(1200, 800)

	p.Click(".brand")
	p.WaitText("#inbox a", "Due now: Tiles Kitchen")
	checkAccessibility(t, p, "home")
	if !p.Bool(`window.isSameDocument`) {
		t.Error("the browser has loaded a page that a visit should have shown")
	}
	p.Goto(server.URL + "/boards/none")
	checkAccessibility(t, p, "error")
	p.Quiet()
}

// editOneCard lets two users change the same fields of a card. The first one keeps their title, and takes the other's price.
func editOneCard(t *testing.T, first, second *chromiumtest.Page) {
	t.Helper()
	for i, p := range []*chromiumtest.Page{first, second} {
		p.WaitFor(connected)
		p.Click(".title")
		p.Eval(`document.querySelector("dialog[open] [name=title]").select()`, nil)
		p.Keys([]string{"Blue tiles", "Red tiles"}[i])
		p.Type("dialog[open] [name=price]", []string{"12", "15"}[i])
	}
	second.Keys("\r")
	first.WaitText("[data-ls-conflict=title] q", "Red tiles")
	checkAccessibility(t, first, "conflict")
	first.Keys("\r")
	first.WaitFor(`document.querySelector("dialog[open] [name=title][aria-invalid]")`)
	first.Viewport(360, 740)
	checkAccessibility(t, first, "phone-conflict")
	first.Click("[data-ls-conflict=title] [data-ls-choice=mine]")
	first.Click("[data-ls-conflict=price] [data-ls-choice=saved]")
	first.Click("dialog[open] .actions button")
	second.WaitText(".card .title", "Blue tiles")
	second.WaitText(".card b", "€15.00")
	first.WaitFor(`!document.querySelector("dialog[open], [data-ls-conflict]")`)
	second.Quiet()
}

// checkAccessibility runs axe-core in both color schemes. If LOCKSTEP_SCREENSHOT names a folder, it puts pictures of the page there.
func checkAccessibility(t *testing.T, p *chromiumtest.Page, name string) {
	t.Helper()
	axe, err := os.ReadFile("../../static/node_modules/axe-core/axe.min.js")
	if err != nil {
		if os.Getenv("LOCKSTEP_TEST_REQUIRE_NODE") == "1" {
			t.Fatal(err)
		}
		t.Log(`accessibility is not checked before "make client":`, err)
		return
	}
	if !p.Bool(`window.axe`) {
		p.Eval(string(axe)+";void 0", nil)
	}
	for _, scheme := range []string{"dark", "light"} {
		p.SetScheme(scheme)
		var found []string
		p.Eval(`axe.run(document, {preload: false, resultTypes: ["violations"], rules: {"target-size": {enabled: true}}})
			.then(r => r.violations.map(v => v.help + ": " + v.nodes[0].html))`, &found)
		if len(found) > 0 {
			t.Errorf("%s, %s: %q", name, scheme, found)
		}
		if folder := os.Getenv("LOCKSTEP_SCREENSHOT"); folder != "" {
			p.Screenshot(filepath.Join(folder, "board-"+name+"-"+scheme+".png"))
		}
	}
}
