package forms_test

import (
	"fmt"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

// hidingDialog has a form in a dialog, whose ancestor is hidden at the second tick.
func hidingDialog(name, attributes string) templ.Component {
	return tickingView(name, func(ticks int) templ.Component {
		return fixture.Parts(`<section`, templ.Attributes{"hidden": ticks == 2}, `><dialog id="box" `, attributes, `><input id="first">`, memoWith(), `</dialog></section>`)
	})
}

var hidingDialogs = map[string]templ.Component{
	"of a script":     hidingDialog("hiding_dialog", ""),
	"with an address": hidingDialog("hiding_modal", `open data-ls-modal="/away"`),
}

// awayIsReachable is an expression that reports whether the pointer reaches the link #away.
const awayIsReachable = `(({x, y}) => document.elementFromPoint(x + 2, y + 2) === away)(away.getBoundingClientRect())`

func TestS47_HiddenDialogDoesNotBlockThePage(t *testing.T) {
	for name, dialog := range hidingDialogs {
		t.Run(name, func(t *testing.T) {
			fixture.InEachBrowser(t, func(t *testing.T, p fixture.Window) {
				s := openMemoSite(t, p, always(dialog))
				p.Eval(`void (box.open || box.showModal())`, nil)
				p.Type("#text", "Call Ada")
				s.Push(p)
				p.WaitFor(awayIsReachable)
				fixture.WaitJS(p, shownMessages, toldQuote)

				s.Push(p)
				p.WaitFor(`box.matches(":modal")`)
				fixture.WantJS(t, p, `document.activeElement.id + "|" + `+shownMessages, "text|")
				p.Click("#save")
				fixture.WantOutcomes(t, p, "accepted")
				s.Set(func() {
					if len(s.memos) != 1 || s.memos[0].Text != "Call Ada" {
						t.Errorf("the stored memos are %v", s.memos)
					}
				})
			})
		})
	}
}

func TestS47_DialogIsHiddenAndShownWithoutAnUpdate(t *testing.T) {
	for name, scripts := range map[string][2]string{
		"details": {`pane.open = false`, `pane.open = true`},
		"display": {`pane.style.display = "none"`, `pane.style.display = ""`},
	} {
		t.Run(name, func(t *testing.T) {
			fixture.InEachBrowser(t, func(t *testing.T, p fixture.Window) {
				openMemoSite(t, p, always(`<details id="pane" open><summary>More</summary><dialog id="box">`, memoWith(), `</dialog></details>`))
				p.Eval(`box.showModal()`, nil)
				p.Type("#text", "Call Ada")
				p.Eval(scripts[0], nil)
				p.WaitFor(`box.checkVisibility() || ` + awayIsReachable) // a browser can go on showing it
				p.Eval(scripts[1], nil)
				p.WaitFor(`box.matches(":modal")`)
			})
		})
	}
}

// The status of an Object hides a dialog that is outside of it, as in the starter.
func TestS47_HiddenDialogLeavesTheNoticeAndIsNotQuotedAfterASignOut(t *testing.T) {
	const dialog = `<dialog open data-ls-modal="/"><form data-ls-form="memo" data-ls-record="memo."><input id="text" name="text"></form></dialog>`
	for _, c := range []struct{ reason, page, want string }{
		{"denied", fixture.Scope("A", "1", "team") + dialog, ""},
		{"denied", fixture.Scope("A", "1", dialog), ""},
		{"gone", fixture.Scope("A", "1", dialog), toldQuote},
	} {
		st := fixture.NewStub(t, c.page)
		p := st.Visit()
		p.Eval(fmt.Sprintf(`const rules = new CSSStyleSheet(); rules.replaceSync(%q); document.adoptedStyleSheets = [rules]`,
			`body:has([data-ls-status=`+c.reason+`]) dialog { display: none }`), nil)
		p.Type("#text", "Call Ada")
		sub := st.AwaitSubs(1)[0]
		st.Send(fixture.Frame{T: "no", N: sub.N, S: sub.S, Reason: c.reason})
		p.WaitFor(`!document.querySelector(":modal") && document.querySelector(".ls-notice button")?.checkVisibility()`)
		fixture.WantJS(t, p, shownMessages, c.want)
	}
}
