package updates_test

import (
	"fmt"
	"os"
	"testing"

	"github.com/lockstep-go/lockstep/static/firefoxtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

// selectText selects from the first occurrence of a text to the end of another, backwards.
func selectText(p fixture.Window, first, last string) {
	p.Eval(fmt.Sprintf(`{
		const find = text => {
			const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
			while (walker.nextNode()) if (walker.currentNode.data.includes(text)) return [walker.currentNode, walker.currentNode.data.indexOf(text)]
		}
		const [first, last] = [%q, %q], [node, offset] = find(last)
		getSelection().setBaseAndExtent(node, offset + last.length, ...find(first))
	}`, first, last), nil)
}

const (
	selectedText        = `getSelection().getRangeAt(0).toString()`
	isSelectedBackwards = `(s => s.focusNode === s.getRangeAt(0).startContainer && s.focusOffset === s.getRangeAt(0).startOffset)(getSelection())`
)

func TestSelectionStaysWhileItsTextGrows(t *testing.T) {
	cases := []struct{ name, before, first, last, after, want string }{
		{"at the end", `<p>One two three</p>`, "two", "three", `<p>One two three four</p>`, "two three"},
		{"a number", `<p>12345</p>`, "23", "45", `<p>1234567</p>`, "2345"},
		{"next paragraph", `<p>One two</p>`, "One", "two", "<p>One two three</p>\n<p>Four</p>", "One two"},
		{"emphasis", `<p>One **two three</p>`, "two", "three", `<p>One <b>two three four</b> five</p>`, "two three"},
		{"row", `<ol><li>One</li><li>Two thr</li></ol>`, "One", "Two", `<ol><li>One</li><li>Two three</li></ol>`, "OneTwo"},
		{"loose list", `<ol><li>One two</li></ol>`, "One", "two", "<ol><li>\n<p>One two</p></li><li><p>Three</p></li></ol>", "One two"},
		{"table", `<p>| Name | Price |</p>`, "Pri", "ce", `<table><tr><th>Name</th><th>Price</th></tr></table>`, "Price"},
		{"from outside", `<p>One two</p>`, "fore", "One", `<h2>One two</h2>`, "foreOne"},
		{"other text", `<p>It costs 5</p>`, "5", "5", `<p>5 cost 6</p>`, ""},
	}
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		for _, mode := range []string{"", "data-ls-merge"} {
			a := fixture.ShowAnswer(t, p, mode, "")
			for _, c := range cases {
				a.Change(c.before)
				selectText(p, c.first, c.last)
				a.Change(c.after)
				if got := p.String(selectedText); got != c.want || !p.Bool(isSelectedBackwards) {
					t.Errorf("%s %s: %q is selected, want %q backwards", c.name, mode, got, c.want)
				}
			}
			p.Quiet()
		}
	})
}

// The mouse of headless Chromium selects nothing, even on a page without scripts, so this test uses the other browsers.
func TestTextGrowsAfterItsSelectionWasDragged(t *testing.T) {
	test := func(t *testing.T, p fixture.Window) {
		for _, mode := range []string{"", "data-ls-merge"} {
			text := `<p><i id="from">I</i> want these words <i id="to">I</i></p><p>and`
			a := fixture.ShowAnswer(t, p, mode, text)
			p.Eval(`window.updates = 0; document.querySelector("ul").addEventListener("lockstep:update", () => updates++)`, nil)
			p.Press("#from")
			for range 3 {
				text += " more"
				a.Change(text)
			}
			p.Release("#to")
			p.WaitText("p + p", "and more more more")
			a.Change(text + " at last")
			fixture.WantJS(t, p, selectedText+`.replaceAll("I", "")`, " want these words ")
			fixture.WantJS(t, p, "updates", "2")
			p.Quiet()
		}
	}
	t.Run("Firefox", func(t *testing.T) { test(t, firefoxtest.Open(t).Visitor(t)) })
	if os.Getenv("LOCKSTEP_TEST_FULL") == "1" {
		fixture.InWebKit(t, test)
	}
}
