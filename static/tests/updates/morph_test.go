package updates_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

// After an update, a page behaves like a fresh load, plus what the user has done.
func TestR51UpdateIsAFreshLoadPlusTheUsersInput(t *testing.T) {
	fixture.AlwaysInEachBrowser(t, func(t *testing.T, p fixture.Window) {
		checkKnownCases(t, p)
		checkRandomCases(t, p, "plain")
		checkAnyNameWorks(t, p)
		checkRowsStayInTheWindow(t, p)
	})
}

func checkKnownCases(t *testing.T, p fixture.Window) {
	fixture.OpenWithCases(t, p, "morph_cases.js")
	var problems []string
	p.Eval(`cases.runCases()`, &problems)
	for _, problem := range problems {
		t.Error(problem)
	}
}

// randomCases returns the number of cases in a random test of updates.
func randomCases(t *testing.T) int { return int(seedtest.Rounds(t, 150, 2000)) }

// checkRandomCases runs the cases of testdata/morph_random.js in one of its modes.
func checkRandomCases(t *testing.T, p fixture.Window, mode string) {
	const batch = 50
	first, count := int(seedtest.Seed(t)), randomCases(t)
	fixture.OpenWithCases(t, p, "morph_random.js")
	kept, focused := 0, 0
	for done := 0; done < count; {
		var got struct {
			Problems              []string
			Failed, Kept, Focused int
		}
		p.Eval(fmt.Sprintf(`cases.runCases(%d, %d, %q)`, first+done, batch, mode), &got)
		if got.Failed > 0 {
			t.Errorf("%d of %d cases fail:\n%s", got.Failed, batch, strings.Join(got.Problems, "\n"))
			return
		}
		kept, focused = kept+got.Kept, focused+got.Focused
		if done += batch; done%2000 == 0 {
			t.Logf("%d cases have passed", done)
		}
	}
	t.Logf("%d cases: %d entries and %d focused fields were kept", count, kept, focused)
	if kept < count || focused < count/4 {
		t.Error("the cases contain too little input")
	}
}

// checkAnyNameWorks updates forms that have a control for each property of a form: a scope, a component and the items of a list.
func checkAnyNameWorks(t *testing.T, p fixture.Window) {
	var controls strings.Builder
	for name := range strings.FieldsSeq(p.String(`(() => { let names = ""; for (const name in HTMLFormElement.prototype) names += name + " "; return names })()`)) {
		if !strings.HasPrefix(name, "on") {
			fmt.Fprintf(&controls, `<input type="hidden" name="%s">`, name)
		}
	}
	form := func(attributes, text string) string {
		return fmt.Sprintf(`<form %s title="%s" @click="%[2]s" hx-on:click="%[2]s">%s<b>%[2]s</b></form>`, attributes, text, controls.String())
	}
	item := func(key, text string) string { return form(`data-ls-item="`+key+`"`, text) }
	st := fixture.NewStub(t, fixture.Scope("A", "1", form(`data-ls="root"`, "1")+`<div data-ls="inner">`+form("", "2")+form("", "3")+`</div>`+
		`<div data-ls="k" data-ls-list="1">`+item("a", "4")+item("b", "5")+`</div>`)+form(fixture.Attributes("B", "1")+` data-ls="scope"`, "6"))
	p.Goto(st.URL)
	p.WaitFor(`document.querySelectorAll("[data-ls-scope][data-ls-status=connected]").length === 2`)
	st.Live("A", "2", "root", form(`data-ls="root"`, "a"))
	st.Live("A", "2", "inner", `<div data-ls="inner">`+form("", "b")+`<noscript><b>inert</b></noscript></div>`)
	st.Patch("1", "2", []string{"a"}, fixture.Change{K: "b", H: item("b", "c")}, fixture.Change{K: "d", A: new("b"), H: item("d", "d")})
	st.Live("B", "2", "scope", form(`data-ls="scope"`, "e"))
	p.WaitFor(`[...document.querySelectorAll("b")].map(b => b.textContent + Element.prototype.getAttribute.call(b.parentNode, "@click")).join() === "aa,bb,cc,dd,ee"`)
}

// checkRowsStayInTheWindow removes rows above what the user sees, in the window and in an element that scrolls.
func checkRowsStayInTheWindow(t *testing.T, p fixture.Window) {
	rows := func(from int) string {
		var b strings.Builder
		for i := from; i < 200; i++ {
			fmt.Fprintf(&b, `<li id="row%d" data-ls-item="%[1]d">row %[1]d</li>`, i)
		}
		return fmt.Sprintf(`<ul data-ls="k" data-ls-list="%d">%s</ul>`, from, b.String())
	}
	for name, prepare := range map[string]string{"window": ``, "element": `box.style.height = "200px"; box.style.overflow = "auto"`} {
		st := fixture.NewStub(t, fixture.Scope("A", "1", `<div id="box">`+rows(1)+`</div>`))
		p.Goto(st.URL)
		fixture.Connected(p)
		const frames = `new Promise(r => requestAnimationFrame(() => requestAnimationFrame(r)))`
		p.Eval(prepare+`; row100.scrollIntoView(); `+frames, nil)
		p.Eval(`window.was = row100.getBoundingClientRect().top`, nil)
		check := func(what, gone string) {
			p.WaitFor(`!document.getElementById("` + gone + `")`)
			p.Eval(frames, nil)
			var moved float64
			p.Eval(`Math.abs(row100.getBoundingClientRect().top - was)`, &moved)
			if moved > 1 {
				t.Errorf("%s, %s: the rows moved by %.0f px", name, what, moved)
			}
		}
		st.Patch("1", "2", []string{"1", "2", "3"})
		check("change of the list", "row3")
		st.Live("A", "3", "k", rows(20))
		check("whole list", "row19")
	}
}

func TestOpenSelectDelaysOnlyItsOptions(t *testing.T) {
	html := func(n int, options string) string {
		return fmt.Sprintf(`<div data-ls="k"><u>%d</u><select id="sel"><option>a</option>%s</select></div>`, n, options)
	}
	st := fixture.NewStub(t, fixture.Scope("A", "1", html(1, `<option>b</option>`)))
	p := st.Visit()
	p.Click("#sel")
	p.WaitFor(`sel.matches(":open")`)
	st.Live("A", "2", "k", html(2, `<option>x</option>`))
	p.WaitText("u", "2")
	st.Live("A", "3", "k", html(3, `<option>y</option>`))
	p.WaitText("u", "3")
	if got := p.String(`sel.textContent + sel.matches(":open")`); got != "abtrue" {
		t.Errorf("options and state = %s, want abtrue", got)
	}
	p.Keys(kb.Escape)
	p.WaitText("#sel", "ay")
	p.Quiet()
}
