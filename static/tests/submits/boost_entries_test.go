package submits_test

import (
	"testing"

	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

// This file tests that updates keep the entries of a form that htmx or Turbo has swapped in.

// addOtherNote lets another user add the note "two", and waits for the update.
func addOtherNote(s fixture.BoostedSite, p fixture.Window) {
	s.T.Helper()
	p.Click("h1") // an update leaves a field with the focus alone
	if _, err := fixture.AddNote.Ask(s.T.Context(), s.Runtime, fixture.Desks.Ref("a"), fixture.Note{Text: "two"}); err != nil {
		s.T.Fatal(err)
	}
	s.AwaitNotes(p, "one", "two")
}

func TestBoostedFormKeepsRefusedEntriesThroughAnUpdate(t *testing.T) {
	besideEachNeighbour(t, "/", func(t *testing.T, s fixture.BoostedSite, p *chromiumtest.Page, _ fixture.Neighbour) {
		submitNote(p, "stays", "one")
		s.AwaitNotes(p, "one")
		for range 2 {
			submitNote(p, "pushed", "bad")
			wantOnce(t, p, "Not this note.")
			fixture.AwaitReady(p)
		}
		addOtherNote(s, p)
		fixture.WantJS(t, p, `pushed.value`, "bad")
		wantOnce(t, p, "Not this note.")
	})
}

func TestBoostedEditFormKeepsRefusedEntriesThroughAnUpdate(t *testing.T) {
	besideEachNeighbour(t, "/contact", func(t *testing.T, s fixture.BoostedSite, p *chromiumtest.Page, _ fixture.Neighbour) {
		fixture.Retype(p, "#f-name", "Mine")
		fixture.Retype(p, "#f-email", "bad")
		p.Click("#save")
		wantOnce(t, p, "Enter an address.")
		fixture.AwaitReady(p)
		p.Click("h1")
		s.Change(func(c *fixture.Contact) { c.Code = "NEW" })
		p.WaitText("#commits", "1")
		fixture.WantJS(t, p, `["name", "email"].map((name) => document.querySelector("#f-" + name).value).join()`, "Mine,bad")

		fixture.Retype(p, "#f-email", "mine@new")
		p.Click("#save")
		p.WaitText("#commits", "2")
		s.WantStored(func(c *fixture.Contact) { c.Name, c.Email, c.Code = "Mine", "mine@new", "NEW" })
	})
}

func TestFormThatHtmxHasRenderedAgainKeepsItsEntriesThroughAnUpdate(t *testing.T) {
	for _, n := range fixture.HtmxVersions {
		t.Run(n.Name, func(t *testing.T) {
			s := fixture.NewBoostedSite(t, n)
			p := chromiumtest.Open(t).Visitor(t)
			p.BeforeEveryPage(countOpenSubmits)
			p.Goto(s.URL)
			fixture.AwaitPage(p, "home")
			submitNote(p, "stays", "one")
			s.AwaitNotes(p, "one")
			addRenderButton(p, "pushed")
			fixture.Enter(p, "#pushed", "draft")
			p.Click("#render")
			p.WaitFor(`!document.querySelector("#render")`)
			fixture.AwaitReady(p)
			addOtherNote(s, p)
			fixture.WantJS(t, p, `pushed.value`, "draft")
		})
	}
}

// addRenderButton gives a form a button that renders it again.
func addRenderButton(p fixture.Window, id string) {
	p.Eval(`document.querySelector("#`+id+`-form").insertAdjacentHTML("beforeend", '<button id="render" name="ls:render">Preview</button>')`, nil)
}
