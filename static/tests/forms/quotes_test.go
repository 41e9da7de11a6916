package forms_test

import (
	"strings"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

var longPageView = tickingView("long_page", func(ticks int) templ.Component {
	all := []any{strings.Repeat(`<p>A row</p>`, 100)}
	if ticks == 1 {
		all = append(all, fixture.Within(memoForm.Form("/memo"), `<textarea id="text" name="text"></textarea>`))
	}
	return fixture.Parts(append(all, fixture.Within(memoForm.Form("/memo", views.FormKey("other")), `<button id="other">Done</button>`))...)
})

func TestS47_QuoteCanBeCopiedUntilItIsDismissed(t *testing.T) {
	p := fixture.InChromium(t)
	s := openMemoSite(t, p, always(longPageView))
	p.Type("#text", "Dear Ada,\r\rThank you.")
	s.Push(p)
	p.WaitFor(`window.quote = document.querySelector("[data-ls-flash] p")` + ` , !!quote`)
	if !p.Bool(`quote.getBoundingClientRect().bottom > 0`) {
		t.Errorf("the quote is %s px above the window", p.String(`-quote.getBoundingClientRect().bottom`))
	}
	if got := p.String(`(getSelection().selectAllChildren(quote), getSelection().toString())`); !strings.Contains(got, "Ada,\n\nThank") {
		t.Errorf("the copied text has lost its line breaks: %q", got)
	}
	p.Click("#other")
	fixture.WantOutcomes(t, p, "accepted")
	if !p.Bool(`quote.isConnected`) {
		t.Error("a submit of another form has removed the quote, which was never in view")
	}
	p.Eval(`document.querySelector("lockstep-quotes button").focus()`, nil)
	p.Keys("\r")
	fixture.WantJS(t, p, shownMessages, "")
}

func TestS47_QuoteOutlastsTheNextRecordAndItsDialogButNotItsPage(t *testing.T) {
	p := fixture.InChromium(t)
	s := openMemoSite(t, p, always(memoQueueView))
	p.Eval(`box.showModal()`, nil)
	p.Type("#text", "For the first")
	s.Push(p)
	p.WaitText("dialog [data-ls-outcome]", "You had entered: For the first")
	s.Push(p)
	p.Eval(`new Promise(requestAnimationFrame)`, nil)
	fixture.WantJS(t, p, shownMessages, "You had entered: For the first")
	p.Eval(`box.close()`, nil)
	p.WaitFor(`document.querySelector("[data-ls-flash] lockstep-quotes")?.checkVisibility()`)
	s.follow("#away", "/away")
	fixture.WantJS(t, p, shownMessages, "")
}

func TestS47_PasswordThatIsShownBeforeTypingIsASecret(t *testing.T) {
	field := secretField{`type="password"`, func(p fixture.Window) {
		p.Eval(`secret.type = "text"`, nil)
		typeSecret(p)
	}}
	t.Run("storage", func(t *testing.T) { checkSecretIsNotStored(t, field) })
	t.Run("quote", func(t *testing.T) { checkSecretIsNotQuoted(t, field) })
}
