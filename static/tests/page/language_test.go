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
	st.Set(func(st *fixture.Stub) { st.Body = fixture.Scope("new", "1", `<b data-ls="a">fourth</b>`) })
	loads := st.Visits()
	st.CloseAll(1012, "10")
	st.Await("a second copy", func() bool { return st.Visits() >= loads+2 })
	if got := p.Text("b"); got != "dritte" {
		t.Errorf("after a copy without a language, the page shows %q", got)
	}
	st.Set(func(st *fixture.Stub) { st.Body = german + fixture.Scope("new", "1", `<b data-ls="a">fünfte</b>`) })
	p.WaitText("b", "fünfte")
	p.Quiet()
}
