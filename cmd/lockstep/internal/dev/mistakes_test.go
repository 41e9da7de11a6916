package dev

import (
	"fmt"
	"testing"

	"github.com/lockstep-go/lockstep/static/chromiumtest"
)

// The application discards its log, has two runtimes, and makes its rules again for each page. One page stays open throughout.
func TestOpenPageShowsEachMistakeUntilItIsRepaired(t *testing.T) {
	page := chromiumtest.Open(t).Visitor(t)
	p := startProject(t, "testdata/mistakes")
	page.Goto(p.url)
	run := 0
	restartWith := func(mistake string) {
		p.write("mistake", mistake)
		p.edit("page.templ", fmt.Sprint("Run ", run), fmt.Sprint("Run ", run+1))
		run++
	}
	waitHealthy := func() {
		page.WaitText("h1", fmt.Sprint("Run ", run))
		page.WaitFor(connected + ` && document.readyState === "complete" && !` + overlay)
	}
	waitOnly := func(position, fix string) {
		page.WaitFor(fmt.Sprintf(`%s?.querySelectorAll("article").length === 1 && (%[1]s.querySelector("h2")?.textContent ?? "") === %q &&
			%[1]s.querySelector("p")?.textContent.includes(%[3]q)`, overlay, position, fix))
	}
	submit := func() {
		waitHealthy()
		page.Click("button")
	}
	load := func() {
		page.WaitText("h1", fmt.Sprint("Run ", run))
		page.Goto(p.url)
	}
	waitHealthy()
	for _, c := range []struct {
		mistake, position, fix string
		act                    func()
	}{
		{"query", p.line("main.go", `defineQuery("notes")`), "add a rule like Notes.Readers", nil},
		{"type", p.line("main.go", "actors.Define("), "add it to Types", nil},
		{"query's rule", p.line("main.go", "public(Notes)"), "add it to the rules", nil},
		{"component's rule", p.line("main.go", "Count.Readers("), "add it to the rules", nil},
		{"no rule", p.line("main.go", "views.DefineForm"), "AddNote.Public()", func() {
			waitHealthy()
			page.Eval(`document.querySelector("form").requestSubmit()`, nil)
		}},
		{"mount", "", "call live.Mount", nil},
		{"mount", "", "call live.Mount", load},
		{"run", p.line("main.go", "web.New("), "use live.Serve", nil},
		{"table", p.line("main.go", `defineQuery("notes")`), "add them in livequery.New", nil},
		{"script", "", "add @views.Script()", nil},
		{"field", p.line("page.templ", "titel"), "the names of the input's JSON", nil},
		{"again", p.line("main.go", "web.Handle("), "needs an Answer.Again", submit},
		{"outside", p.line("page.templ", "@Stray"), "put it inside the views.Object", nil},
		{"read", p.line("page.templ", "views.Read"), "Make the component PerViewer", nil},
	} {
		t.Log(c.mistake)
		restartWith(c.mistake)
		if c.act != nil {
			c.act()
		}
		waitOnly(c.position, c.fix)
		restartWith("")
		waitHealthy()
	}

	t.Log("the box can be used above a modal dialog, and a deleted record adds nothing to it")
	restartWith("field")
	load()
	page.WaitFor(connected + " && !!" + overlay)
	page.Eval(`document.querySelector("button").click()`, nil)
	page.WaitFor(`!!document.querySelector("form [role=alert]")?.textContent`)
	load()
	waitOnly(p.line("page.templ", "titel"), "the names of the input's JSON")
	page.Eval(`document.body.appendChild(document.createElement("dialog")).showModal()`, nil)
	page.WaitFor(overlay + `.activeElement?.textContent === "Close"`)
	page.Keys("\x1b")
	page.WaitFor(`!` + overlay + ` && document.activeElement.matches(":modal")`)

	t.Log("a job that is left out on purpose stays dismissed")
	restartWith("job")
	waitOnly(p.line("main.go", "actors.Job["), "Config.Jobs")
	page.Eval(overlay+`.querySelector("article button").click()`, nil)
	restartWith("job")
	load()
	waitHealthy()
}
