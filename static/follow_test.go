package static_test

import (
	"strings"
	"testing"
)

func paragraphs(n int) string { return strings.Repeat("<p>A line</p>", n) }

// afterFrames waits until the browser has sent its scroll and resize events.
const afterFrames = `new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))`

func TestFollowedBoxStaysAtItsEnd(t *testing.T) {
	inEachBrowserIfFull(t, func(t *testing.T, p window) {
		p.BeforeEveryPage(`addEventListener("scroll", e => window.hidesScrolling && e.stopImmediatePropagation(), true)`)
		for box, setUp := range map[string]string{
			"window": `window.box = document.scrollingElement`,
			"box":    `window.box = document.querySelector("ul"); box.style.cssText = "height: 200px; overflow: auto; scroll-behavior: smooth"`,
		} {
			a := showAnswer(t, p, "data-ls-follow", paragraphs(100))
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
			a.change(paragraphs(110))
			want("after it has grown", atEnd)
			a.change(paragraphs(90))
			a.change(paragraphs(120))
			want("after it has shrunk and grown", atEnd)

			scroll("window.mine = box.scrollTop - 20")
			a.change(paragraphs(130))
			want("after the user has scrolled up", "Math.abs(box.scrollTop - mine) < 1")
			scroll("box.scrollTop + rest() - 20")
			a.change(paragraphs(140))
			want("after the user has returned", atEnd)

			p.Eval(`window.hidesScrolling = true`, nil)
			scroll("window.mine = box.scrollTop - 20")
			a.change(paragraphs(150))
			want("after an update that came before the scroll event", "Math.abs(box.scrollTop - mine) < 1")
			p.Quiet()
		}
	})
}

func TestPageWithoutFollowStaysWhereItIs(t *testing.T) {
	p := inChromium(t)
	a := showAnswer(t, p, "", paragraphs(100))
	wantJS(t, p, "scrollY", "0")
	p.Eval(`scrollTo(0, 1e6); window.mine = scrollY`, nil)
	a.change(paragraphs(100) + "<div>" + paragraphs(10) + "</div>")
	wantJS(t, p, "scrollY - mine", "0")
}

func TestFollowedPageStartsAtTheFragmentOfItsAddress(t *testing.T) {
	inEachBrowserIfFull(t, func(t *testing.T, p window) {
		st := newStub(t, `<main data-ls-follow>`+paragraphs(5)+`<p id="named">Named</p>`+paragraphs(200)+`</main>`+fenceScope)
		p.Goto(st.url + "/#named")
		connected(p)
		p.Eval(afterFrames, nil)
		wantJS(t, p, `Math.abs(document.querySelector("#named").getBoundingClientRect().top) < 2`, "true")
	})
}
