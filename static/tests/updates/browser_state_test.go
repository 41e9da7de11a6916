package updates_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

func TestR55ScrollSelectionFrameAndMediaSurvive(t *testing.T) {
	html := func(word string, rows string) string {
		return `<div data-ls="k"><u>` + word + `</u><div id="list"><pre>` + rows +
			`</pre></div><iframe src="/frame"></iframe><details><summary>s</summary>d</details><dialog id="d"><p id="sentence">to be selected</p></dialog></div>`
	}
	rows := strings.Repeat("row\n", 100)
	st := fixture.NewStub(t, fixture.Scope("A", "1", html("one", rows))+fixture.FenceScope)
	p := st.Visit()
	p.Eval(`(() => {
		const list = document.querySelector("#list")
		list.style.height = "100px"; list.style.overflow = "auto"; list.scrollTop = 77
		list.toggleAttribute("data-ls-keep", true)
		document.querySelector("iframe").contentWindow.counter = 5
		document.querySelector("details").open = true
		d.showModal()
		getSelection().selectAllChildren(sentence)
	})()`, nil)
	state := `document.querySelector("#list").scrollTop + " " + getSelection() + " " +
		document.querySelector("iframe").contentWindow.counter + document.querySelector("details").open + d.matches(":modal")`
	const want = "77 to be selected 5truetrue"
	if got := p.String(state); got != want {
		t.Fatalf("before: %s", got)
	}
	fixture.Watch(p, "[data-ls=k]")
	next := `<div data-ls="k"><u>two</u><div id="list" data-ls-keep></div><iframe src="/frame"></iframe><details><summary>s</summary>d</details><dialog id="d"><p id="sentence">to be selected</p></dialog></div>`
	st.Live("A", "2", "k", next)
	p.WaitText("u", "two")
	if got := p.String(state); got != want {
		t.Errorf("after one word: %s, want %s", got, want)
	}
	if got := fixture.Changes(p); got != "before-update, update, characterData #text" {
		t.Errorf("changes = %s", got)
	}
	st.Live("A", "3", "k", next)
	st.Fence(p)
	if got := p.String(state) + fixture.Changes(p); got != want {
		t.Errorf("after the same HTML: %s, want %s and no changes", got, want)
	}
	p.Quiet()
}

func TestR56ClickIsNotLost(t *testing.T) {
	html := func(n int) string {
		return fmt.Sprintf(`<div data-ls="k" id="r%d"><button id="b%[1]d">press</button><u>%[1]d</u></div>`, n) // a new id makes it another element
	}
	st := fixture.NewStub(t, fixture.Scope("A", "1", html(1))+`<p id="out">out</p>`+fixture.FenceScope)
	p := st.Visit()
	p.Eval(`window.clicks = 0; addEventListener("click", e => e.target.localName === "button" && clicks++)`, nil)
	const rounds = 12
	for n := 2; n < 2+rounds; n++ {
		p.Press("button")
		st.Live("A", fmt.Sprint(n), "k", html(n))
		st.Fence(p)
		if got := p.Text("u"); got == fmt.Sprint(n) {
			t.Fatalf("round %d: updated in the middle of a press", n)
		}
		p.Release("button")
		p.WaitText("u", fmt.Sprint(n))
	}
	if got := p.String("clicks"); got != fmt.Sprint(rounds) {
		t.Errorf("%s clicks of %d arrived", got, rounds)
	}
	// Updates continue after a press without a click: the pointer is released elsewhere, or the browser cancels the press.
	p.Press("button")
	st.Live("A", "50", "k", html(50))
	p.Release("#out")
	p.WaitText("u", "50")
	p.Press("button")
	st.Live("A", "51", "k", html(51))
	p.Eval(`dispatchEvent(new PointerEvent("pointercancel"))`, nil)
	p.WaitText("u", "51")
	p.Quiet()
}

func TestR56TapIsNotLost(t *testing.T) {
	html := func(n int) string {
		return fmt.Sprintf(`<div data-ls="k" id="r%d"><button>press</button><u>%[1]d</u></div>`, n)
	}
	st := fixture.NewStub(t, fixture.Scope("A", "1", html(1))+fixture.FenceScope)
	p := st.Visit()
	p.Do(chromedp.EmulateViewport(400, 600, chromedp.EmulateTouch))
	p.Eval(`window.clicks = 0; addEventListener("click", e => clicks++)`, nil)
	for n := 2; n < 6; n++ {
		var at struct{ X, Y float64 }
		p.Eval(`(r => ({x: r.x + r.width / 2, y: r.y + r.height / 2}))(document.querySelector("button").getBoundingClientRect())`, &at)
		touch := func(kind input.DispatchTouchEventType, points ...*input.TouchPoint) {
			p.Do(fixture.Step(input.DispatchTouchEvent, input.DispatchTouchEventParams{Type: kind, TouchPoints: points}))
		}
		touch(input.DispatchTouchEventTypeTouchStart, &input.TouchPoint{X: at.X, Y: at.Y})
		st.Live("A", fmt.Sprint(n), "k", html(n))
		st.Fence(p)
		touch(input.DispatchTouchEventTypeTouchEnd)
		p.WaitText("u", fmt.Sprint(n))
	}
	if got := p.String("clicks"); got != "4" {
		t.Errorf("%s taps of 4 arrived", got)
	}
	// Some browsers delay the click of a tap, because a second tap could follow.
	p.Eval(`window.touch = type => document.querySelector("button").dispatchEvent(new PointerEvent(type, {bubbles: true, pointerType: "touch"}))
		touch("pointerdown")`, nil)
	st.Live("A", "6", "k", html(6))
	st.Fence(p)
	p.Eval(`touch("pointerup"); new Promise(r => setTimeout(r, 100))`, nil)
	if got := p.Text("u"); got != "5" {
		t.Errorf("shows %s before the click", got)
	}
	p.Eval(`document.querySelector("button").click(); new Promise(r => setTimeout(r, 30))`, nil)
	if got := p.Text("u"); got != "6" {
		t.Errorf("shows %s after the click", got)
	}
}

func TestR58AnyElementCanBeARootAndNewlinesStay(t *testing.T) {
	st := fixture.NewStub(t, `<table><tbody>`+scopeless+`</tbody></table>`+fixture.Scope("A", "1",
		`<table><tbody><tr data-ls="row"><td data-ls="cell">1</td></tr></tbody></table><ul><li data-ls="item">1</li></ul>`+
			`<textarea data-ls="area">`+"\n\none"+`</textarea><pre data-ls="pre">`+"\n\none"+`</pre><template data-ls="hidden"></template>`)+fixture.FenceScope)
	p := st.Visit()
	for n := 2; n < 5; n++ {
		r := fmt.Sprint(n)
		st.Live("A", r, "row", `<!-- row -->
		<tr data-ls="row"><td data-ls="cell">`+r+`</td></tr>
		`)
		st.Live("A", r, "item", `<li data-ls="item">`+r+`</li>`)
		st.Live("A", r, "area", `<textarea data-ls="area">`+"\n\n"+r+`</textarea>`)
		st.Live("A", r, "pre", `<pre data-ls="pre">`+"\n\n"+r+`</pre>`)
		p.WaitText("[data-ls=pre]", r)
		got := p.String(`JSON.stringify([document.querySelector("tr[data-ls=row] > td").textContent, document.querySelector("ul > li").textContent,
			document.querySelector("textarea").value, document.querySelector("pre").textContent])`)
		if want := fmt.Sprintf(`["%[1]s","%[1]s","\n%[1]s","\n%[1]s"]`, r); got != want {
			t.Errorf("revision %d: %s, want %s", n, got, want)
		}
	}
	st.Live("A", "5", "cell", `<td data-ls="cell">five</td>`)
	p.WaitText("tr > td[data-ls=cell]", "five")
	// A component that shows nothing is a template.
	st.Live("A", "5", "hidden", `<section data-ls="hidden"><b>shown</b></section>`)
	p.WaitText("section[data-ls=hidden]", "shown")
	st.Live("A", "6", "hidden", `<template data-ls="hidden"></template>`)
	p.WaitFor(`document.querySelector("template[data-ls=hidden]") && !document.querySelector("section")`)
	st.Live("A", "7", "hidden", `<section data-ls="hidden"><b>again</b></section>`)
	p.WaitText("section[data-ls=hidden]", "again")
	p.Quiet()
}

const scopeless = `<tr><td>a table outside of all scopes</td></tr>`

func TestR62UpdatesDoNotTouchWidgetsAndCustomElements(t *testing.T) {
	html := func(n int, before string) string {
		return fmt.Sprintf(`<div data-ls="k"><u>%d</u>%s<div data-ls-keep class="picker"><input></div><x-count><i>light</i></x-count></div>`, n, before)
	}
	st := fixture.NewStub(t, fixture.Scope("A", "1", html(1, ""))+fixture.FenceScope)
	p := st.Visit()
	p.Eval(`(() => {
		window.connects = 0; window.disconnects = 0
		customElements.define("x-count", class extends HTMLElement {
			connectedCallback() { connects++ }
			disconnectedCallback() { disconnects++ }
			connectedMoveCallback() {}
		})
		window.picker = document.querySelector(".picker")
		picker.className += " open"
		picker.append(document.createElement("x-count"))
		picker.querySelector("input").value = "picked"
	})()`, nil)
	for n := 2; n < 12; n++ {
		before := ""
		if n%2 == 0 {
			before = `<div>another of the same kind in front</div>`
		}
		st.Live("A", fmt.Sprint(n), "k", html(n, before))
		p.WaitText("u", fmt.Sprint(n))
	}
	if got := p.String(`connects + " " + disconnects + " " + (picker === document.querySelector("[data-ls-keep]")) + picker.className + picker.children.length + picker.querySelector("input").value + picker.id`); got != "2 0 truepicker open2picked" {
		t.Errorf("callbacks and widget = %s, want 2 0 truepicker open2picked", got)
	}
	// The application can cancel updates.
	p.Eval(`document.addEventListener("lockstep:before-update", e => e.detail.target === "k" && e.preventDefault())`, nil)
	st.Live("A", "20", "k", html(20, ""))
	st.Fence(p)
	if got := p.Text("u"); got != "11" {
		t.Errorf("a cancelled update was applied: %s", got)
	}
	p.Quiet()
}

func TestR63LiveRegionChangesOnceAndKeepsItsNode(t *testing.T) {
	html := func(text string) string {
		return `<div data-ls="k"><p aria-live="polite">` + text + `</p><a href="#here" id="link">link</a></div>`
	}
	st := fixture.NewStub(t, fixture.Scope("A", "1", html("one"))+fixture.FenceScope)
	st.AnswerWith(func(h fixture.Heard) []fixture.Frame {
		if h.First {
			return []fixture.Frame{fixture.OK(h)}
		}
		if h.Token[0] == 'A' {
			return []fixture.Frame{fixture.OK(h, fixture.Fragment{K: "k", R: "2", H: html("two")})}
		}
		return []fixture.Frame{fixture.OK(h)}
	})
	p := st.Visit()
	p.Eval(`link.focus(); window.region = document.querySelector("[aria-live]")`, nil)
	fixture.Watch(p, "[data-ls=k]")
	st.Live("A", "2", "k", html("two"))
	p.WaitText("[aria-live]", "two")
	if got := fixture.Changes(p); got != "before-update, update, characterData #text" {
		t.Errorf("one change of the text = %s", got)
	}
	st.CloseAll(1012, "20")
	st.AwaitSubs(4)
	fixture.Connected(p)
	st.Fence(p)
	if got := fixture.Changes(p); got != "" {
		t.Errorf("an unchanged answer = %s", got)
	}
	if !p.Bool(`region === document.querySelector("[aria-live]") && document.activeElement === link`) {
		t.Error("the live region was replaced, or the focus was lost")
	}
	p.Quiet()
}

func TestR46HostileTextStaysText(t *testing.T) {
	const hostile = `&lt;/b&gt;&lt;script&gt;window.owned = 1&lt;/script&gt;&lt;img src=x onerror=owned=1&gt;`
	st := fixture.NewStub(t, fixture.Scope("A", "1", `<b data-ls="k" title="1">1</b>`)+fixture.FenceScope)
	p := st.Visit()
	st.Live("A", "2", "k", `<b data-ls="k" title="&#34; onclick=&#34;owned=1">`+hostile+`</b>`)
	p.WaitFor(`document.querySelector("[data-ls=k]").textContent.startsWith("</b><script>")`)
	if got := p.String(`document.querySelector("[data-ls=k]").childElementCount + document.querySelector("[data-ls=k]").getAttributeNames().join()`); got != "0data-ls,title" {
		t.Errorf("elements and attributes = %s", got)
	}
	// A script in a fragment does not run.
	st.Live("A", "3", "k", `<b data-ls="k"><script>window.owned = 1</script><script id="s" src="/owned.js"></script>3</b>`)
	p.WaitFor(`document.querySelector("[data-ls=k]").textContent.endsWith("3")`)
	st.Fence(p)
	if p.Bool("window.owned") {
		t.Error("a fragment's script ran")
	}
	p.Quiet()
}

func TestSVGAndMathMLPartsKeepTheirNamespace(t *testing.T) {
	st := fixture.NewStub(t, fixture.Scope("A", "1", `<svg viewBox="0 0 9 9"><g data-ls="group"><circle r="1"></circle></g><text data-ls="text">1</text>`+
		`<foreignObject><b data-ls="html">1</b></foreignObject><g data-ls="empty"></g></svg>`+
		`<math><mrow data-ls="row"><mn>1</mn></mrow></math><table><tbody><tr data-ls="tr"><td>1</td></tr></tbody></table>`))
	p := st.Visit()
	for name, html := range map[string]string{
		"group": `<g data-ls="group"><circle r="1"></circle><path d="M0 0"></path></g>`,
		"text":  `<text data-ls="text">2<tspan>3</tspan></text>`,
		"html":  `<i data-ls="html">2</i>`, // another element than before
		"empty": `<a data-ls="empty" href="/"><text>link</text></a>`,
		"row":   `<mrow data-ls="row"><mn>2</mn><mo>+</mo></mrow>`,
		"tr":    `<tr data-ls="tr"><td>2</td><td>3</td></tr>`,
	} {
		st.Live("A", "2", name, html)
		p.WaitFor(`document.querySelector("[data-ls=` + name + `]").outerHTML === ` + jsonOf(t, html))
	}
	const namespaces = `[...document.querySelectorAll("[data-ls],[data-ls] *")].map(e => e.localName + " " + e.namespaceURI.split("/").pop()).join(", ")`
	const want = "g svg, circle svg, path svg, text svg, tspan svg, i xhtml, a svg, text svg, mrow MathML, mn MathML, mo MathML, tr xhtml, td xhtml, td xhtml"
	if got := p.String(namespaces); got != want {
		t.Errorf("elements = %s\nwant %s", got, want)
	}
	p.Quiet()
}

func TestServerOpensAndClosesDetailsAndDialogs(t *testing.T) {
	html := func(n int, open string) string {
		return fmt.Sprintf(`<div data-ls="k"><u>%d</u><details%[2]s><summary>s</summary>d</details><dialog%[2]s>d</dialog></div>`, n, open)
	}
	st := fixture.NewStub(t, fixture.Scope("A", "1", html(1, "")))
	p := st.Visit()
	n := 1
	const both = `[document.querySelector("details").open, document.querySelector("dialog").open].join()`
	render := func(open, want string) {
		t.Helper()
		n++
		st.Live("A", fmt.Sprint(n), "k", html(n, open))
		p.WaitText("u", fmt.Sprint(n))
		if got := p.String(both); got != want {
			t.Errorf("revision %d, rendered with %q: open = %s, want %s", n, open, got, want)
		}
	}
	render(" open", "true,true")
	render("", "false,false")
	render(" open", "true,true")
	p.Click("summary")
	p.Eval(`document.querySelector("dialog").close()`, nil)
	render(" open", "false,false") // the user's choice stays as long as the server renders the same
	render("", "false,false")
	p.Click("summary")
	p.Eval(`document.querySelector("dialog").showModal()`, nil)
	render("", "true,true")
	render(" open", "true,true")
	render("", "false,false")
	if p.Bool(`document.querySelector("[data-ls-toggled],:modal")`) {
		t.Error("the page is still modal, or an attribute was not removed")
	}
	p.Quiet()
}

// The open attribute is the only difference between these renderings.
func TestServerClosesDetailsWithoutAnotherChange(t *testing.T) {
	st := fixture.NewStub(t, fixture.Scope("A", "1", `<details data-ls="k" open><summary>s</summary>d</details>`)+fixture.FenceScope)
	p := st.Visit()
	st.Live("A", "2", "k", `<details data-ls="k"><summary>s</summary>d</details>`)
	p.WaitFor(`!document.querySelector("details").open`)
	p.Click("summary")
	fixture.Watch(p, "details")
	st.Live("A", "3", "k", `<details data-ls="k"><summary>s</summary>d</details>`)
	st.Fence(p)
	if got := fixture.Changes(p); got != "" {
		t.Errorf("the same HTML: %s", got)
	}
	st.Live("A", "4", "k", `<details data-ls="k" open><summary>s</summary>d</details>`)
	st.Live("A", "5", "k", `<details data-ls="k"><summary>s</summary>d</details>`)
	p.WaitFor(`!document.querySelector("details").open`)
	p.Quiet()
}
