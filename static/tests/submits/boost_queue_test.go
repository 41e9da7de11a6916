package submits_test

import (
	"fmt"
	"testing"

	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

// This file tests the submits that a user makes while htmx waits for the answer to an earlier one.

const notSent = "This was not sent, because the form was still waiting for an answer."

func TestQueuedSubmitIsStoredOrReported(t *testing.T) {
	htmx2, htmx4 := fixture.HtmxVersions[0], fixture.HtmxVersions[1]
	for _, c := range []struct {
		neighbour  fixture.Neighbour
		name, form string
		later      []string // submitted while "one" has no answer
		draft      string   // typed after them
		stored     []string
		dropped    []string
	}{
		{htmx2, "the answer replaces the form", "actor", []string{"two"}, "", []string{"one"}, []string{"two"}},
		{htmx2, "two are dropped", "actor", []string{"two", "three"}, "", []string{"one"}, []string{"two", "three"}},
		{htmx2, "a repeat", "actor", []string{"one"}, "", []string{"one"}, nil},
		{htmx2, "the form stays", "stays", []string{"two"}, "", []string{"one", "two"}, nil},
		{htmx2, "the queue is full", "stays", []string{"two", "three"}, "", []string{"one", "three"}, []string{"two"}},
		{htmx2, "the user types on", "stays", []string{"two"}, "draft", []string{"one", "draft"}, []string{"two"}},
		{htmx4, "the answer replaces the form", "actor", []string{"two"}, "", []string{"one", "two"}, nil},
		{htmx4, "a repeat", "actor", []string{"one"}, "", []string{"one"}, nil},
		{htmx4, "the queue is full", "stays", []string{"two", "three"}, "draft", []string{"one", "two"}, []string{"three"}},
		{htmx4, "the queue of a replaced form is full", "actor", []string{"two", "three"}, "", []string{"one", "two"}, []string{"three"}},
		{htmx4, "the user types on", "stays", []string{"two"}, "draft", []string{"one", "two"}, nil},
	} {
		t.Run(c.neighbour.Name+"/"+c.name, func(t *testing.T) {
			s := fixture.NewBoostedSite(t, c.neighbour)
			p := chromiumtest.Open(t).Visitor(t)
			p.BeforeEveryPage(countOpenSubmits)
			p.Goto(s.URL)
			fixture.AwaitPage(p, "home")
			arrived, release := s.HoldFirst(fixture.IsSubmit)
			submitNote(p, c.form, "one")
			arrived()
			for _, text := range c.later {
				fixture.Enter(p, "#"+c.form, text)
				p.Eval(fmt.Sprintf(`document.querySelector("#%s-form").requestSubmit()`, c.form), nil)
			}
			if c.draft != "" {
				fixture.Enter(p, "#"+c.form, c.draft)
			}
			release()
			s.AwaitNotes(p, c.stored...)

			if len(c.dropped) == 0 {
				p.Eval(`void setTimeout(() => window.isReported = true)`, nil) // after the client's own timer
				p.WaitFor(`window.isReported`)
				fixture.WantJS(t, p, fmt.Sprintf(`document.body.innerText.includes(%q)`, notSent), "false")
				return
			}
			wantOnce(t, p, notSent)
			for _, text := range c.dropped {
				wantOnce(t, p, "You had entered: "+text)
			}
			submitNote(p, c.form, c.dropped[0])
			s.AwaitNotes(p, append(c.stored, c.dropped[0])...)
			fixture.WantJS(t, p, fmt.Sprintf(`document.body.innerText.includes(%q)`, notSent), "false")
		})
	}
}

func TestSubmitThatIsDroppedBehindARenderIsReported(t *testing.T) {
	s := fixture.NewBoostedSite(t, fixture.HtmxVersions[0])
	p := chromiumtest.Open(t).Visitor(t)
	p.BeforeEveryPage(countOpenSubmits)
	p.Goto(s.URL)
	fixture.AwaitPage(p, "home")
	addRenderButton(p, "actor")
	arrived, release := s.HoldFirst(fixture.IsSubmit)
	fixture.Enter(p, "#actor", "one")
	p.Click("#render")
	arrived()
	p.Click("#actor-go")
	release()
	wantOnce(t, p, notSent)
	s.WantNotes("a")
}
