package static_test

import (
	"context"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/views"
)

// recordQuestions lists each question in asked. The user's answer is in agrees.
const recordQuestions = `window.asked = []; window.agrees = false; void (window.confirm = question => (asked.push(question), agrees))`

func TestQuestionDecidesWhetherAFormIsSent(t *testing.T) {
	const question = `Send "<b>" & go?`
	const doubleClick = `for (const detail of [1, 2]) own.dispatchEvent(new MouseEvent("click", {detail, bubbles: true, cancelable: true}))`
	inEachBrowserIfFull(t, func(t *testing.T, p window) {
		s := newSite(t, within(views.Object(desks.Ref("a")), within(views.Form(addNote, "/note/a", views.FormConfirms(question)),
			noteFields("n"), func(context.Context) templ.Component {
				return parts(`<button id="own"`, views.Confirm("Own?"), `>Own</button><button id="sure"`, views.Confirm(""), `>Sure</button>`,
					`<button id="render"`, views.Rerender("more"), `>More</button>`,
					`<button id="drop"`, views.Rerender("less"), views.Confirm("Drop?"), `>Less</button>`)
			})))
		s.open(p)
		p.Eval(recordQuestions, nil)
		p.Type("#n", "one\r")
		p.Click("#n-go")
		p.Eval(doubleClick, nil)
		p.Click("#drop")
		wantJS(t, p, `[...asked.splice(0), n.value]`, question+","+question+",Own?,Drop?,one")
		if posts := s.takePosts(); posts != "" {
			t.Errorf("declined submits were sent to %s", posts)
		}

		p.Click("#render")
		p.WaitFor(`n.form.hasAttribute("data-ls-reshaped")`)
		p.Click("#sure")
		wantOutcomes(t, p, "accepted")
		wantJS(t, p, `asked`, "")

		// A double click and "Send again" belong to the question that was answered.
		s.loseAnswers(true)
		p.Type("#n", "two")
		p.Eval(`agrees = true; `+doubleClick, nil)
		wantOutcomes(t, p, "unknown")
		s.interceptWith(nil)
		p.Click("[data-ls-resend]")
		wantOutcomes(t, p, "accepted")
		wantJS(t, p, `asked`, "Own?")
		s.wantNotes("a", "one", "two")
	})
}

func TestQuestionPrecedesTheRequestOfHtmxAndTurbo(t *testing.T) {
	p := inChromium(t)
	for _, n := range append(htmxVersions, turbo) {
		s := newBoostedSite(t, n)
		p.Goto(s.url)
		connected(p)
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
		retype(p, "#actor", "yes\r")
		p.WaitText("#notes", "yes")
		wantJS(t, p, `asked`, "Button?,Form?,Form?")
		if posts := s.takePosts(); posts != "/note" {
			t.Errorf("%s has sent %q, want one submit", n.name, posts)
		}
	}
}
