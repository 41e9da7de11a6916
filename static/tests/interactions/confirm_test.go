package interactions_test

import (
	"context"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

// recordQuestions lists each question in asked. The user's answer is in agrees.
const recordQuestions = `window.asked = []; window.agrees = false; void (window.confirm = question => (asked.push(question), agrees))`

func TestQuestionDecidesWhetherAFormIsSent(t *testing.T) {
	const question = `Send "<b>" & go?`
	const doubleClick = `for (const detail of [1, 2]) own.dispatchEvent(new MouseEvent("click", {detail, bubbles: true, cancelable: true}))`
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		s := fixture.NewSite(t, fixture.Within(views.Object(fixture.Desks.Ref("a")), fixture.Within(views.Form(fixture.AddNote, "/note/a", views.FormConfirms(question)),
			fixture.NoteFields("n"), func(context.Context) templ.Component {
				return fixture.Parts(`<button id="own"`, views.Confirm("Own?"), `>Own</button><button id="sure"`, views.Confirm(""), `>Sure</button>`,
					`<button id="render"`, views.Rerender("more"), `>More</button>`,
					`<button id="drop"`, views.Rerender("less"), views.Confirm("Drop?"), `>Less</button>`)
			})))
		s.Open(p)
		p.Eval(recordQuestions, nil)
		p.Type("#n", "one\r")
		p.Click("#n-go")
		p.Eval(doubleClick, nil)
		p.Click("#drop")
		fixture.WantJS(t, p, `[...asked.splice(0), n.value]`, question+","+question+",Own?,Drop?,one")
		if posts := s.TakePosts(); posts != "" {
			t.Errorf("declined submits were sent to %s", posts)
		}

		p.Click("#render")
		p.WaitFor(`n.form.hasAttribute("data-ls-reshaped")`)
		p.Click("#sure")
		fixture.WantOutcomes(t, p, "accepted")
		fixture.WantJS(t, p, `asked`, "")

		// A double click and "Send again" belong to the question that was answered.
		s.LoseAnswers(true)
		p.Type("#n", "two")
		p.Eval(`agrees = true; `+doubleClick, nil)
		fixture.WantOutcomes(t, p, "unknown")
		s.InterceptWith(nil)
		p.Click("[data-ls-resend]")
		fixture.WantOutcomes(t, p, "accepted")
		fixture.WantJS(t, p, `asked`, "Own?")
		s.WantNotes("a", "one", "two")
	})
}

func TestQuestionPrecedesTheRequestOfHtmxAndTurbo(t *testing.T) {
	p := fixture.InChromium(t)
	for _, n := range append(fixture.HtmxVersions, fixture.Turbo) {
		s := fixture.NewBoostedSite(t, n)
		p.Goto(s.URL)
		fixture.Connected(p)
		p.Eval(recordQuestions+`
			document.querySelector("#actor-form").dataset.lsConfirm = "Form?"
			const button = document.querySelector("#stays-go")
			Object.assign(button.dataset, {lsConfirm: "Button?"})
			button.setAttribute("hx-post", "/note")
			void window.htmx?.process(button)`, nil)
		p.Type("#stays", "no")
		p.Click("#stays-go")
		p.Type("#actor", "no\r")
		p.Eval(`agrees = true`, nil)
		fixture.Retype(p, "#actor", "yes\r")
		p.WaitText("#notes", "yes")
		fixture.WantJS(t, p, `asked`, "Button?,Form?,Form?")
		if posts := s.TakePosts(); posts != "/note" {
			t.Errorf("%s has sent %q, want one submit", n.Name, posts)
		}
	}
}
