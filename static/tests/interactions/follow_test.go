package interactions_test

import (
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

func paragraphs(n int) string { return strings.Repeat("<p>A line</p>", n) }

// afterFrames waits until the browser has sent its scroll and resize events.
const afterFrames = `new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))`

func TestFollowedBoxStaysAtItsEnd(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		p.BeforeEveryPage(`addEventListener("scroll", e => window.hidesScrolling && e.stopImmediatePropagation(), true)`)
		for box, setUp := range map[string]string{
			"window": `window.box = document.scrollingElement`,
			"box":    `window.box = document.querySelector("ul"); box.style.cssText = "height: 200px; overflow: auto; scroll-behavior: smooth"`,
		} {
			a := fixture.ShowAnswer(t, p, "data-ls-follow", paragraphs(100))
			p.Eval(setUp+`; window.rest = () => Math.round(box.scrollHeight - box.clientHeight - box.scrollTop)`, nil)
			scroll := func(top string) { p.Eval(`box.scrollTo({top: `+top+`, behavior: "instant"}); `+afterFrames, nil) }
			want := func(when, js string) {
				t.Helper()
				if p.Eval(afterFrames, nil); !p.Bool(js) {
					t.Errorf("the %s is at %s with %s px below %s", box, p.String("box.scrollTop"), p.String("rest()"), when)
				}
			}
			const atEnd = "box.scrollTop > 0 && rest() <= 1"
			want("at the start", atEnd)
			a.Change(paragraphs(110))
			want("after it has grown", atEnd)
			a.Change(paragraphs(90))
			a.Change(paragraphs(120))
			want("after it has shrunk and grown", atEnd)

			scroll("window.mine = box.scrollTop - 20")
			a.Change(paragraphs(130))
			want("after the user has scrolled up", "Math.abs(box.scrollTop - mine) < 1")
			scroll("box.scrollTop + rest() - 20")
			a.Change(paragraphs(140))
			want("after the user has returned", atEnd)

			p.Eval(`window.hidesScrolling = true`, nil)
			scroll("window.mine = box.scrollTop - 20")
			a.Change(paragraphs(150))
			want("after an update that came before the scroll event", "Math.abs(box.scrollTop - mine) < 1")
			p.Quiet()
		}
	})
}

func TestPageWithoutFollowStaysWhereItIs(t *testing.T) {
	p := fixture.InChromium(t)
	a := fixture.ShowAnswer(t, p, "", paragraphs(100))
	fixture.WantJS(t, p, "scrollY", "0")
	p.Eval(`scrollTo(0, 1e6); window.mine = scrollY`, nil)
	a.Change(paragraphs(100) + "<div>" + paragraphs(10) + "</div>")
	fixture.WantJS(t, p, "scrollY - mine", "0")
}

func TestFollowedPageStartsAtTheFragmentOfItsAddress(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		st := fixture.NewStub(t, `<main data-ls-follow>`+paragraphs(5)+`<p id="named">Named</p>`+paragraphs(200)+`</main>`+fixture.FenceScope)
		p.Goto(st.URL + "/#named")
		fixture.Connected(p)
		p.Eval(afterFrames, nil)
		fixture.WantJS(t, p, `Math.abs(document.querySelector("#named").getBoundingClientRect().top) < 2`, "true")
	})
}
