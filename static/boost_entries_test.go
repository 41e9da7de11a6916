package static_test

import (
	"testing"

	"github.com/lockstep-go/lockstep/static/chromiumtest"
)

// This file tests that updates keep the entries of a form that htmx or Turbo has swapped in.

// addOtherNote lets another user add the note "two", and waits for the update.
func (s boostedSite) addOtherNote(p window) {
	s.t.Helper()
	p.Click("h1") // an update leaves a field with the focus alone
	if _, err := addNote.Ask(s.t.Context(), s.rt, desks.Ref("a"), note{Text: "two"}); err != nil {
		s.t.Fatal(err)
	}
	s.awaitNotes(p, "one", "two")
}

func TestBoostedFormKeepsRefusedEntriesThroughAnUpdate(t *testing.T) {
	besideEachNeighbour(t, "/", func(t *testing.T, s boostedSite, p *chromiumtest.Page, _ neighbour) {
		submitNote(p, "stays", "one")
		s.awaitNotes(p, "one")
		for range 2 {
			submitNote(p, "pushed", "bad")
			wantOnce(t, p, "Not this note.")
			awaitReady(p)
		}
		s.addOtherNote(p)
		wantJS(t, p, `pushed.value`, "bad")
		wantOnce(t, p, "Not this note.")
	})
}

func TestBoostedEditFormKeepsRefusedEntriesThroughAnUpdate(t *testing.T) {
	besideEachNeighbour(t, "/contact", func(t *testing.T, s boostedSite, p *chromiumtest.Page, _ neighbour) {
		retype(p, "#f-name", "Mine")
		retype(p, "#f-email", "bad")
		p.Click("#save")
		wantOnce(t, p, "Enter an address.")
		awaitReady(p)
		p.Click("h1")
		s.change(func(c *contact) { c.Code = "NEW" })
		p.WaitText("#commits", "1")
		wantJS(t, p, `["name", "email"].map((name) => document.querySelector("#f-" + name).value).join()`, "Mine,bad")

		retype(p, "#f-email", "mine@new")
		p.Click("#save")
		p.WaitText("#commits", "2")
		s.wantStored(func(c *contact) { c.Name, c.Email, c.Code = "Mine", "mine@new", "NEW" })
	})
}

func TestFormThatHtmxHasRenderedAgainKeepsItsEntriesThroughAnUpdate(t *testing.T) {
	for _, n := range htmxVersions {
		t.Run(n.name, func(t *testing.T) {
			s := newBoostedSite(t, n)
			p := chromiumtest.Open(t).Visitor(t)
			p.BeforeEveryPage(countOpenSubmits)
			p.Goto(s.url)
			awaitPage(p, "home")
			submitNote(p, "stays", "one")
			s.awaitNotes(p, "one")
			addRenderButton(p, "pushed")
			enter(p, "#pushed", "draft")
			p.Click("#render")
			p.WaitFor(`!document.querySelector("#render")`)
			awaitReady(p)
			s.addOtherNote(p)
			wantJS(t, p, `pushed.value`, "draft")
		})
	}
}

// addRenderButton gives a form a button that renders it again.
func addRenderButton(p window, id string) {
	p.Eval(`document.querySelector("#`+id+`-form").insertAdjacentHTML("beforeend", '<button id="render" name="ls:render">Preview</button>')`, nil)
}
