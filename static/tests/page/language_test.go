package page_test

import (
	"testing"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

// During a deploy that adds languages, old and new servers answer in turn.
func TestS27_FreshCopyDuringADeployThatAddsLanguages(t *testing.T) {
	const german = `<meta name="lockstep-language" content="de">`
	st := fixture.NewStub(t, fixture.Scope("old", "1", `<b data-ls="a">first</b>`))
	p := st.Visit()
	st.AnswerWith(fixture.Stale)
	st.Set(func(st *fixture.Stub) { st.Body = german + fixture.Scope("new", "1", `<b data-ls="a">zweite</b>`) })
	st.CloseAll(1012, "10")
	p.WaitText("b", "zweite") // a page without a language takes any copy

	st.Set(func(st *fixture.Stub) { st.Body = german + fixture.Scope("old", "1", `<b data-ls="a">dritte</b>`) })
	st.AnswerWith(func(h fixture.Heard) []fixture.Frame { return []fixture.Frame{fixture.OK(h)} })
	p.Goto(st.URL)
	fixture.Connected(p)
	st.AnswerWith(fixture.Stale)
	p.Eval(`Math.random = () => 0.02; window.isSameDocument = true`, nil)
	st.Set(func(st *fixture.Stub) {
		st.Body = `<meta name="lockstep-build" content="without languages">` + fixture.Scope("new", "1", `<b data-ls="a">fourth</b>`)
	})
	st.CloseAll(1012, "10")
	p.WaitText("b", "fourth")
	if p.Bool(`!!window.isSameDocument`) {
		t.Error("a German page has taken a part of a copy without a language, and has not reloaded")
	}
	p.Quiet()
}
