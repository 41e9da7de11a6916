package static_test

import (
	"slices"
	"strings"
	"testing"
)

// place returns the HTML of a list of people.
func place(name string) string {
	return "<lockstep-presence " + attributes(name, "1") + `><b data-ls="people">Ada</b></lockstep-presence>`
}

func TestP5_TypingIsReportedOnceInTwoSecondsToTheNearestPlace(t *testing.T) {
	inEachBrowser(t, func(t *testing.T, p window) {
		st := newStub(t, `<main>`+place("room")+scope("other", "1", "")+
			`<input id="plain"><form><textarea data-ls-doing="typing"></textarea><button>Send</button></form></main>`+place("site")+
			`<aside><lockstep-presence></lockstep-presence><input id="refused" data-ls-doing="typing"></aside>`)
		var want []string
		expect := func(frame string) {
			t.Helper()
			want = append(want, frame)
			var got []string
			st.await("the frame "+frame, func() bool {
				st.set(func(st *stub) { got = slices.Clone(st.texts) })
				got = slices.DeleteFunc(got, func(text string) bool { return !strings.HasPrefix(text, `{"t":"do"`) })
				return len(got) >= len(want)
			})
			if !slices.Equal(got, want) {
				t.Fatalf("sent %q, want %q", got, want)
			}
		}
		typing, ended := golden(t, "client-do"), `{"t":"do","s":"s1","d":""}`
		p.Goto(st.url)
		connected(p)
		p.Eval(`window.now = 0; performance.now = () => now; addEventListener("submit", (event) => event.preventDefault())`, nil)
		p.Type("#plain", "a")
		p.Type("#refused", "a")
		p.Type("textarea", "hello")
		expect(typing)
		p.Eval(`now = 1999`, nil)
		p.Keys("a")
		p.Click("button")
		expect(ended)
		p.Eval(`now = 2000`, nil)
		p.Type("textarea", "bc")
		expect(typing)
		p.Eval(`document.querySelector("textarea").select(); document.execCommand("delete")`, nil)
		expect(ended)
		p.Quiet()
	})
}

func TestP6_DeniedListOfPeopleIsHidden(t *testing.T) {
	st := newStub(t, place("room"))
	p := st.visit()
	p.WaitFor(`document.querySelector("b").checkVisibility()`)
	st.sendText(golden(t, "server-no-denied"))
	p.WaitFor(`!document.querySelector("b").checkVisibility()`)
}

func TestP5_SubmitEndsTheTypingInAWebComponent(t *testing.T) {
	st := newStub(t, place("room")+`<form><x-input data-ls-doing="typing"></x-input><button>Send</button></form>`)
	p := st.visit()
	p.Eval(defineComponent+`; addEventListener("submit", (event) => event.preventDefault())`, nil)
	p.Click("x-input")
	p.Keys("a")
	p.Click("button")
	st.await("the end of the activity", func() (hasEnded bool) {
		st.set(func(st *stub) { hasEnded = slices.Contains(st.texts, `{"t":"do","s":"s1","d":""}`) })
		return hasEnded
	})
}
