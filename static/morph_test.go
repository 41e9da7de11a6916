package static_test

import (
	"fmt"
	"net/http"
	"os"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/lockstep-go/lockstep/internal/seedtest"
	"github.com/lockstep-go/lockstep/static"
)

// openWithCases opens a page that has loaded a module of testdata as window.cases.
func openWithCases(t *testing.T, p window, module string) {
	t.Helper()
	st := newStub(t, `<input id="field">`)
	st.openWithCases(p, module)
}

// openWithCases opens the stub's page and loads a module as window.cases. The module can import the client and the others of testdata.
func (st *stub) openWithCases(p window, module string) {
	st.t.Helper()
	files, err := os.ReadDir("testdata")
	if err != nil {
		st.t.Fatal(err)
	}
	folder := "/lockstep/static/" + static.Digest() + "/"
	for _, file := range files {
		st.mux.HandleFunc("GET "+folder+file.Name(), func(w http.ResponseWriter, r *http.Request) { http.ServeFile(w, r, "testdata/"+file.Name()) })
	}
	p.Goto(st.url)
	p.Eval(`import("`+folder+module+`").then((cases) => void (window.cases = cases))`, nil)
}

// After an update, a page behaves like a fresh load, plus what the user has done.
func TestR51UpdateIsAFreshLoadPlusTheUsersInput(t *testing.T) {
	alwaysInEachBrowser(t, func(t *testing.T, p window) {
		checkKnownCases(t, p)
		checkRandomCases(t, p, "plain")
		checkAnyNameWorks(t, p)
		checkRowsStayInTheWindow(t, p)
	})
}

func checkKnownCases(t *testing.T, p window) {
	openWithCases(t, p, "morph_cases.js")
	var problems []string
	p.Eval(`cases.runCases()`, &problems)
	for _, problem := range problems {
		t.Error(problem)
	}
}

// randomCases returns the number of cases in a random test of updates.
func randomCases() int {
	if os.Getenv("LOCKSTEP_TEST_FULL") == "1" {
		return 20000
	}
	return 150
}

// checkRandomCases runs the cases of testdata/morph_random.js in one of its modes.
func checkRandomCases(t *testing.T, p window, mode string) {
	const batch = 50
	first, count := int(seedtest.Seed(t)), randomCases()
	openWithCases(t, p, "morph_random.js")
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
func checkAnyNameWorks(t *testing.T, p window) {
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
	st := newStub(t, scope("A", "1", form(`data-ls="root"`, "1")+`<div data-ls="inner">`+form("", "2")+form("", "3")+`</div>`+
		`<div data-ls="k" data-ls-list="1">`+item("a", "4")+item("b", "5")+`</div>`)+form(attributes("B", "1")+` data-ls="scope"`, "6"))
	p.Goto(st.url)
	p.WaitFor(`document.querySelectorAll("[data-ls-scope][data-ls-status=connected]").length === 2`)
	st.live("A", "2", "root", form(`data-ls="root"`, "a"))
	st.live("A", "2", "inner", `<div data-ls="inner">`+form("", "b")+`<noscript><b>inert</b></noscript></div>`)
	st.patch("1", "2", []string{"a"}, change{K: "b", H: item("b", "c")}, change{K: "d", A: new("b"), H: item("d", "d")})
	st.live("B", "2", "scope", form(`data-ls="scope"`, "e"))
	p.WaitFor(`[...document.querySelectorAll("b")].map(b => b.textContent + Element.prototype.getAttribute.call(b.parentNode, "@click")).join() === "aa,bb,cc,dd,ee"`)
}

// checkRowsStayInTheWindow removes rows above what the user sees, in the window and in an element that scrolls.
func checkRowsStayInTheWindow(t *testing.T, p window) {
	rows := func(from int) string {
		var b strings.Builder
		for i := from; i < 200; i++ {
			fmt.Fprintf(&b, `<li id="row%d" data-ls-item="%[1]d">row %[1]d</li>`, i)
		}
		return fmt.Sprintf(`<ul data-ls="k" data-ls-list="%d">%s</ul>`, from, b.String())
	}
	for name, prepare := range map[string]string{"window": ``, "element": `box.style.height = "200px"; box.style.overflow = "auto"`} {
		st := newStub(t, scope("A", "1", `<div id="box">`+rows(1)+`</div>`))
		p.Goto(st.url)
		connected(p)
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
		st.patch("1", "2", []string{"1", "2", "3"})
		check("change of the list", "row3")
		st.live("A", "3", "k", rows(20))
		check("whole list", "row19")
	}
}

func TestOpenSelectDelaysOnlyItsOptions(t *testing.T) {
	html := func(n int, options string) string {
		return fmt.Sprintf(`<div data-ls="k"><u>%d</u><select id="sel"><option>a</option>%s</select></div>`, n, options)
	}
	st := newStub(t, scope("A", "1", html(1, `<option>b</option>`)))
	p := st.visit()
	p.Click("#sel")
	p.WaitFor(`sel.matches(":open")`)
	st.live("A", "2", "k", html(2, `<option>x</option>`))
	p.WaitText("u", "2")
	st.live("A", "3", "k", html(3, `<option>y</option>`))
	p.WaitText("u", "3")
	if got := p.String(`sel.textContent + sel.matches(":open")`); got != "abtrue" {
		t.Errorf("options and state = %s, want abtrue", got)
	}
	p.Keys(kb.Escape)
	p.WaitText("#sel", "ay")
	p.Quiet()
}
