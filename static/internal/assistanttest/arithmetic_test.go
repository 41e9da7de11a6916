package assistanttest

import (
	"fmt"
	"path/filepath"
	"testing"

	"github.com/lockstep-go/lockstep/static/chromiumtest"
)

// Hebrew writes arithmetic from the left.
func TestArithmeticInAHebrewAnswerKeepsItsOrder(t *testing.T) {
	p := chromiumtest.Open(t).Visitor(t)
	s := &scene{t: t, model: startModel(t)}
	program := startProcess(t, "a", build(t), "-db", filepath.Join(t.TempDir(), "assistant.db"), "-api", s.model.url, "-model", "mock")
	signIn(p, "http://"+program.address, "דנה")
	answer := s.ask(p, "כמה?")
	answer.tokens <- "הנה החישוב:\n\n10 - 3 = 7\n\n- 8 / 2 = 4\n- -5"
	close(answer.tokens)
	p.WaitText(".progress [role=status]", "The answer is complete.")
	for selector, want := range map[string]string{".assistant .text > p + p": "10-3=7", ".text li p": "8/2=4", ".text li + li p": "-5"} {
		got := p.String(fmt.Sprintf(`(() => {
			const node = document.querySelector(%q).firstChild, range = new Range();
			const left = i => (range.setStart(node, i), range.setEnd(node, i + 1), range.getBoundingClientRect().left);
			return [...node.data].map((c, i) => [left(i), c]).sort((a, b) => a[0] - b[0]).map(e => e[1]).join("").replaceAll(" ", "");
		})()`, selector))
		if got != want {
			t.Errorf("the screen shows %s for %s", got, want)
		}
	}
}
