package updates_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

// place returns the HTML of a list of people.
func place(name string) string {
	return "<lockstep-presence " + fixture.Attributes(name, "1") + `><b data-ls="people">Ada</b></lockstep-presence>`
}

func TestP5_TypingIsReportedOnceInTwoSecondsToTheNearestPlace(t *testing.T) {
	fixture.InEachBrowser(t, func(t *testing.T, p fixture.Window) {
		st := fixture.NewStub(t, `<main>`+place("room")+fixture.Scope("other", "1", "")+
			`<input id="plain"><form><textarea data-ls-doing="typing"></textarea><button>Send</button></form></main>`+place("site")+
			`<aside><lockstep-presence></lockstep-presence><input id="refused" data-ls-doing="typing"></aside>`)
		var want []string
		expect := func(frame string) {
			t.Helper()
			want = append(want, frame)
			var got []string
			st.Await("the frame "+frame, func() bool {
				st.Set(func(st *fixture.Stub) { got = slices.Clone(st.Texts) })
				got = slices.DeleteFunc(got, func(text string) bool { return !strings.HasPrefix(text, `{"t":"do"`) })
				return len(got) >= len(want)
			})
			if !slices.Equal(got, want) {
				t.Fatalf("sent %q, want %q", got, want)
			}
		}
		typing, ended := fixture.Golden(t, "client-do"), `{"t":"do","s":"s1","d":""}`
		p.Goto(st.URL)
		fixture.Connected(p)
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
	st := fixture.NewStub(t, place("room"))
	p := st.Visit()
	p.WaitFor(`document.querySelector("b").checkVisibility()`)
	st.SendText(fixture.Golden(t, "server-no-denied"))
	p.WaitFor(`!document.querySelector("b")?.checkVisibility()`)
}

func TestP5_SubmitEndsTheTypingInAWebComponent(t *testing.T) {
	st := fixture.NewStub(t, place("room")+`<form><x-input data-ls-doing="typing"></x-input><button>Send</button></form>`)
	p := st.Visit()
	p.Eval(fixture.DefineComponent+`; addEventListener("submit", (event) => event.preventDefault())`, nil)
	p.Click("x-input")
	p.Keys("a")
	p.Click("button")
	st.Await("the end of the activity", func() (hasEnded bool) {
		st.Set(func(st *fixture.Stub) { hasEnded = slices.Contains(st.Texts, `{"t":"do","s":"s1","d":""}`) })
		return hasEnded
	})
}
