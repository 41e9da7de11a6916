package chromiumtest_test

import (
	"slices"
	"testing"

	"github.com/lockstep-go/lockstep/static/chromiumtest"
)

func TestDialogsAreAnswered(t *testing.T) {
	page := chromiumtest.Open(t).Visitor(t)
	page.Goto(serve(t))
	page.Eval(`document.querySelector("#go").onclick = () => document.querySelector("#who").textContent = confirm("Sure?")`, nil)
	page.AnswerDialogs(false)
	page.Click("#go")
	page.WaitText("#who", "false")
	page.AnswerDialogs(true)
	page.Click("#go")
	page.WaitText("#who", "true")
	if got := page.Dialogs(); !slices.Equal(got, []string{"Sure?", "Sure?"}) {
		t.Errorf("the dialogs were %q", got)
	}
}
