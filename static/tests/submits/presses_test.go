package submits_test

import (
	"context"
	"fmt"
	"slices"
	"testing"

	"github.com/a-h/templ"
	"github.com/chromedp/cdproto/input"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

// presser makes real clicks and keys, but decides their count, their time and their kind of pointer. So a test can wait for an answer
// between two presses, however slow the machine is.
type presser struct{ fixture.Window }

func openPresser(s *fixture.Site, p fixture.Window) presser {
	s.Tick("a")
	s.Open(p)
	return controlPresses(p)
}

func controlPresses(p fixture.Window) presser {
	p.Eval(`window.press = {time: 0, count: 1, isHeld: false, pointer: "mouse"}; window.submits = 0
		const {get: detail} = Object.getOwnPropertyDescriptor(UIEvent.prototype, "detail")
		Object.defineProperty(UIEvent.prototype, "detail", {get() { return detail.call(this) && press.count }})
		Object.defineProperty(Event.prototype, "timeStamp", {get: () => press.time})
		Object.defineProperty(KeyboardEvent.prototype, "repeat", {get: () => press.isHeld})
		Object.defineProperty(PointerEvent.prototype, "pointerType", {get: () => press.pointer})
		for (const type of ["submit", "invalid"]) addEventListener(type, () => submits++, true)`, nil)
	return presser{p}
}

func (p presser) clickAgain(selector string) {
	p.Eval(`press.count = 2`, nil)
	p.Click(selector)
	p.Eval(`press.count = 1`, nil)
}

func (p presser) holdEnter() {
	p.Eval(`press.isHeld = true`, nil)
	p.Keys("\r")
	p.Eval(`press.isHeld = false`, nil)
}

func (p presser) pass(milliseconds int) { p.Eval(fmt.Sprint(`press.time += `, milliseconds), nil) }

// wantSubmits waits until the forms are ready, and checks how often the browser has submitted or refused one since the last call.
func (p presser) wantSubmits(t *testing.T, want int) {
	t.Helper()
	p.WaitFor(noFormIsBusy)
	fixture.WantJS(t, p, `(count => (submits = 0, count))(submits)`, fmt.Sprint(want))
}

// pressForm adds a note to the desk "a".
func pressForm(key string, content any, opts ...views.FormOption) templ.Component {
	return fixture.Within(views.Form(fixture.AddNote, "/note/a", append(opts, views.FormKey(key))...), content)
}

func pressSite(t *testing.T, body ...any) *fixture.Site {
	return fixture.NewSite(t, fixture.Within(views.Object(fixture.Desks.Ref("a")), body...))
}

type repeatedPress struct {
	name          string
	first, second func(presser)
}

// repeatedPresses returns the ways to press the button #x-go twice. Enter goes to the focus.
func repeatedPresses() []repeatedPress {
	click, enter := func(p presser) { p.Click("#x-go") }, func(p presser) { p.Keys("\r") }
	tap := func(p presser) {
		p.Eval(`press.pointer = "touch"`, nil)
		p.Click("#x-go")
		p.Eval(`press.pointer = "mouse"`, nil)
	}
	space := func(p presser) { p.Type("#x-go", " ") }
	return []repeatedPress{
		{"double click", click, func(p presser) { p.clickAgain("#x-go") }},
		{"held Enter", enter, func(p presser) { p.pass(5000); p.holdEnter() }},
		{"second Enter", enter, enter},
		{"second Space", space, space},
		{"second tap", tap, tap},
	}
}

func TestS48_RepeatedPressDoesNotSendTheFormAfterItsReset(t *testing.T) {
	fixture.AlwaysInEachBrowser(t, func(t *testing.T, window fixture.Window) {
		s := pressSite(t, pressForm("x", fixture.NoteFields("x")))
		p := openPresser(s, window)
		var want []string
		for _, repeat := range repeatedPresses() {
			p.Type("#x", repeat.name)
			repeat.first(p)
			p.wantSubmits(t, 1)
			p.pass(999)
			repeat.second(p)
			p.wantSubmits(t, 0)
			want = append(want, repeat.name)
		}
		s.WantNotes("a", want...)
	})
}

func TestS48_SecondSpaceDoesNotSendAFormThatIsResetWhileTheKeyIsDown(t *testing.T) {
	page := fixture.InChromium(t)
	s := pressSite(t, pressForm("x", fixture.NoteFields("x")))
	p := openPresser(s, page)
	space := func(kind input.DispatchKeyEventType) {
		page.Do(fixture.Step(input.DispatchKeyEvent, input.DispatchKeyEventParams{Type: kind, Key: " ", Code: "Space", WindowsVirtualKeyCode: 32}))
	}
	arrived, release := s.HoldFirst(fixture.IsSubmit)
	p.Type("#x", "Ann\t ")
	arrived()
	space("keyDown")
	release()
	p.wantSubmits(t, 1)
	space("keyUp")
	p.wantSubmits(t, 0)
	s.WantNotes("a", "Ann")
}

func TestS48_PressIsNoRepeatAfterAPauseOrAnEntry(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, window fixture.Window) {
		s := pressSite(t, pressForm("x", fixture.NoteFields("x")), pressForm("y", fixture.NoteFields("y")))
		p := openPresser(s, window)
		for _, keys := range []string{"one\r", "two\r", "\t\t\r"} {
			p.Type("#x", keys)
			p.wantSubmits(t, 1)
		}
		p.Type("#x", "three\r")
		p.wantSubmits(t, 1)
		// The second counts from the last Enter that was not ignored.
		p.pass(600)
		p.Keys("\r")
		p.wantSubmits(t, 0)
		p.pass(600)
		p.Keys("\r")
		p.wantSubmits(t, 1)
		// Two single clicks are two submits.
		p.Type("#x", "four")
		for range 2 {
			p.Click("#x-go")
			p.wantSubmits(t, 1)
		}
		s.WantNotes("a", "one", "two", "", "three", "", "four", "")
	})
}

func TestS48_RepeatedPressKeepsToTheEntriesOfEachKindOfControl(t *testing.T) {
	kinds := []struct{ name, html, enter, want string }{
		{"number", `<input id="x" type="number" name="text" value="1">`, `x.value = 3`, "3"},
		{"required", `<input id="x" name="text" required>`, `x.value = "hello"`, "hello"},
		{"select", `<select id="x" name="text"><option>a<option>b</select>`, `x.value = "b"`, "b"},
		{"radio", `<input type="radio" name="text" value="a" checked><input id="x" type="radio" name="text" value="b">`, `x.click()`, "b"},
		{"widget", `<input id="x" type="hidden" name="text" value="0">`, `x.value = 5`, "5"},
	}
	window := fixture.InChromium(t)
	for _, kind := range kinds {
		t.Run(kind.name, func(t *testing.T) {
			s := pressSite(t, pressForm("x", kind.html+`<button id="use" type="button">Use</button><button id="go">Go</button>`))
			p := openPresser(s, window)
			p.Eval(`use.onclick = () => { `+kind.enter+` }; go.form.onreset = () => x.dispatchEvent(new Event("input", {bubbles: true})); 0`, nil)
			p.Click("#use")
			p.Click("#go")
			p.wantSubmits(t, 1)
			p.clickAgain("#go")
			p.wantSubmits(t, 0)
			s.WantNotes("a", kind.want)
		})
	}
}

func TestS48_RepeatedPressDoesNotSendAFormThatAScriptSubmits(t *testing.T) {
	window := fixture.InChromium(t)
	for _, call := range []string{`x.form.requestSubmit()`, `Lockstep.submit(x.form)`} {
		s := pressSite(t, pressForm("x", `<textarea id="x" name="text"></textarea>`))
		p := openPresser(s, window)
		p.Eval(`x.onkeydown = (event) => { if (event.key === "Enter") event.preventDefault(), `+call+` }; 0`, nil)
		p.Type("#x", "once\r")
		fixture.WantOutcomes(t, p, "accepted")
		p.Keys("\r")
		p.holdEnter()
		p.WaitFor(noFormIsBusy)
		s.WantNotes("a", "once")
	}
}

// loneButtons has components with the button #x-go, whose form changes in some way with each note.
var loneButtons = map[string]any{
	"same button":     loneButton("same", func(int) templ.Component { return pressForm("x", remind) }),
	"replaced button": loneButton("replaced", func(n int) templ.Component { return pressForm("x", fmt.Sprintf(`<p id="p%d">%s</p>`, n, remind)) }),
	"next row":        loneButton("next", func(n int) templ.Component { return pressForm(fmt.Sprint(n), remind) }),
	"next row without a key": loneButton("unkeyed", func(n int) templ.Component {
		return fixture.Within(views.Form(fixture.AddNote, "/note/a"), `<input type="hidden" name="text" value="`, n, `">`, remind)
	}),
}

const remind = `<button id="x-go">Remind</button>`

func loneButton(name string, form func(notes int) templ.Component) any {
	return views.Component1("lone_"+name, fixture.WholeDesk, func(d fixture.Desk) templ.Component {
		return fixture.Parts(`<div><p id="count">`, len(d.Notes), `</p>`, form(len(d.Notes)), `</div>`)
	})
}

func TestS48_RepeatedPressOfALoneButtonIsOneSubmit(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, window fixture.Window) {
		for name, view := range loneButtons {
			t.Run(name, func(t *testing.T) {
				p := openPresser(pressSite(t, view), window)
				for i, repeat := range repeatedPresses() {
					p.pass(1000)
					p.Eval(`document.querySelector("#x-go").focus()`, nil)
					repeat.first(p)
					p.wantSubmits(t, 1)
					p.WaitText("#count", fmt.Sprint(i+1))
					p.Eval(`document.querySelector("#x-go").focus()`, nil)
					repeat.second(p)
					if p.wantSubmits(t, 0); t.Failed() {
						t.Fatalf("a %s has submitted the form", repeat.name)
					}
				}
			})
		}
	})
}

func TestS48_DoubleClickOnAButtonThatCallsSubmitIsOneSubmit(t *testing.T) {
	s := pressSite(t, pressForm("x", `<button id="go" type="button"><b>Go</b></button>`))
	p := openPresser(s, fixture.InChromium(t))
	p.Eval(`go.onclick = () => go.form.requestSubmit(); 0`, nil)
	p.Click("#go")
	p.wantSubmits(t, 1)
	p.clickAgain("#go")
	p.wantSubmits(t, 0)
}

func TestS45_S48_RepeatedPressCountsWithTheOption(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, window fixture.Window) {
		s := pressSite(t, pressForm("x", `<button id="x-go" name="text" value="plus">+1</button>`, views.FormCountsEachClick()))
		p := openPresser(s, window)
		for _, repeat := range repeatedPresses() {
			repeat.first(p)
			p.wantSubmits(t, 1)
			repeat.second(p)
			p.wantSubmits(t, 1)
		}
		s.WantNotes("a", slices.Repeat([]string{"plus"}, 2*len(repeatedPresses()))...)
	})
}

func TestS48_HeldEnterSendsAFormWithFieldsOnce(t *testing.T) {
	s := pressSite(t, pressForm("x", `<input id="x" name="text" value="1">`))
	p := openPresser(s, fixture.InChromium(t))
	p.Type("#x", "\r")
	p.wantSubmits(t, 1)
	p.holdEnter()
	p.wantSubmits(t, 0)
}

// Each case has the HTML before the first click, which is on its first element, and the HTML after it.
func TestS48_SecondClickDoesNotReachAControlThatTheFirstHasPutThere(t *testing.T) {
	const link, equalLink = `<a href="#2">2</a>`, `<a href="#3">Next</a>`
	cases := []struct {
		name, before, after string
		isReached           bool
	}{
		{"row in place of a page number", link, `<a href="#tea">Tea</a>`, false},
		{"checkbox", link, `<input type="checkbox">`, false},
		{"button in place of a text", `<b>Open</b>`, `<button>Delete</button>`, false},
		{"equal button in a dialog", `<button>Delete</button>`, `<dialog><button>Delete</button></dialog>`, false},
		{"equal link", `<a href="#2">Next</a>`, equalLink, true},
		{"link with the same id", `<a id="next" href="#2">May</a>`, `<a id="next" href="#3">June</a>`, true},
		{"field of a label", `<label for="box">Box</label>`, `<input id="box" type="checkbox">`, true},
		{"neighbor of a control that has stayed", link, `<button>Other</button>` + link, true},
	}
	fixture.InEachBrowserIfFull(t, func(t *testing.T, window fixture.Window) {
		p := openPresser(pressSite(t, `<div id="stage"></div><input id="box" type="checkbox">`), window)
		p.Eval(`window.policy = window.trustedTypes?.createPolicy("test", {createHTML: (html) => html}) ?? {createHTML: (html) => html}
			stage.onclick = (event) => { event.preventDefault(); window.isReached = true }; 0`, nil)
		for _, c := range cases {
			p.Eval(fmt.Sprintf(`stage.innerHTML = policy.createHTML(%q)`, c.before), nil)
			p.Click("#stage > *")
			p.Eval(fmt.Sprintf(`isReached = false; stage.innerHTML = policy.createHTML(%q)
				if (stage.children[1]) stage.prepend(stage.children[1])
				stage.querySelector("dialog")?.showModal()`, c.after), nil)
			p.clickAgain("#stage :is(a,input,button):last-child")
			if got := p.Bool(`isReached`); got != c.isReached {
				t.Errorf("%s: the second click has arrived = %t", c.name, got)
			}
		}
	})
}

func TestS48_RepeatedEnterSubmitsNothingThatTheFirstHasFocused(t *testing.T) {
	grid := func(ctx context.Context) templ.Component {
		return fixture.Parts(`<input id="a" data-then="b"><input id="b" data-then="c"><input id="c"`, views.Field(ctx, "text", "grid"), `>`)
	}
	fixture.InEachBrowserIfFull(t, func(t *testing.T, window fixture.Window) {
		s := pressSite(t, `<button id="toField" data-then="x">New</button><button id="toButton" data-then="drop">Delete</button>`,
			`<button id="menu" data-then="item">Menu</button><button id="item" data-then="menu">Item</button>`,
			pressForm("x", fixture.NoteFields("x")), buttonForm("drop", "/note/a"), pressForm("grid", grid))
		p := openPresser(s, window)
		p.Eval(`document.addEventListener("keydown", (event) => {
			const {then} = event.target.dataset
			if (then && event.key === "Enter") event.preventDefault(), window[then].focus()
		})`, nil)
		for _, opener := range []string{"#toField", "#toButton"} {
			p.pass(1000)
			p.Type(opener, "\r\r")
			p.holdEnter()
			p.wantSubmits(t, 0)
		}
		// Quick keys that store nothing else arrive, but a held one stops.
		p.pass(1000)
		p.Type("#menu", "\r\r\r")
		p.holdEnter()
		fixture.WantJS(t, p, `document.activeElement.id`, "item")
		p.pass(1000)
		p.Type("#a", "\r\r")
		fixture.WantJS(t, p, `document.activeElement.id`, "c")
	})
}

func TestS48_SecondEnterDoesNotSubmitTheFormThatTheFirstHasRenderedAgain(t *testing.T) {
	steps := fixture.Parts(
		fixture.Within(views.Step("what"), func(ctx context.Context) templ.Component {
			return fixture.Parts(`<input id="title"`, views.Field(ctx, "title", nil), `><button id="next"`, views.NextStep("where"), `>Next</button>`)
		}),
		fixture.Within(views.Step("where"), func(ctx context.Context) templ.Component {
			return fixture.Parts(`<input id="city"`, views.Field(ctx, "city", nil), `><button>Order</button>`)
		}))
	p := openPresser(pressSite(t, fixture.Within(views.Form(fixture.SaveOrder, "/order"), steps)), fixture.InChromium(t))
	p.Type("#title", "draft")
	p.Type("#next", "\r")
	p.WaitFor(`document.activeElement.id === "city"`)
	p.wantSubmits(t, 1)
	p.pass(600)
	p.Keys("\r")
	p.wantSubmits(t, 0)
	p.pass(600)
	p.Keys("\r")
	p.wantSubmits(t, 1)
}

func TestS48_SecondEnterDoesNotSubmitAnEqualFieldOfAnotherRecord(t *testing.T) {
	s := pressSite(t, pressForm("x", fixture.NoteFields("x")), pressForm("y", fixture.NoteFields("y")))
	p := openPresser(s, fixture.InChromium(t))
	p.Type("#x", "first\r")
	p.wantSubmits(t, 1)
	p.Eval(`x.form.remove(); y.id = "x"`, nil)
	p.Type("#x", "\r")
	p.wantSubmits(t, 0)
}

func TestS48_SecondEnterDoesNotSubmitThePageThatTheFirstHasLoaded(t *testing.T) {
	window := fixture.InChromium(t)
	s := pressSite(t, pressForm("x", fixture.NoteFields("x")))
	s.Open(window)
	window.Eval(`void setTimeout(() => location.assign("/thanks"))`, nil)
	window.WaitFor(`location.pathname === "/thanks" && document.readyState === "complete"`)
	p := controlPresses(window)
	p.Type("#x", "\r")
	p.wantSubmits(t, 0)
	p.pass(1000)
	p.Keys("\r")
	p.wantSubmits(t, 1)
}

func TestS48_SecondClickUnticksACheckboxThatSubmits(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, window fixture.Window) {
		s := pressSite(t, pressForm("x", `<input id="x" type="checkbox" name="text" value="done">`))
		p := openPresser(s, window)
		p.Eval(`x.onchange = () => x.form.requestSubmit(); 0`, nil)
		arrived, release := s.HoldFirst(fixture.IsSubmit)
		p.Click("#x")
		arrived()
		p.clickAgain("#x")
		release()
		p.wantSubmits(t, 2)
		s.WantNotes("a", "done", "")
	})
}

func TestS48_SecondClickDoesNotTickTheNextRow(t *testing.T) {
	var s *fixture.Site
	s = pressSite(t, func(context.Context) templ.Component {
		var rows []any
		for task := len(s.Desk("a").Notes) + 1; task <= 3; task++ {
			rows = append(rows, fixture.Within(views.Form(fixture.AddNote, "/note/a"),
				`<input type="hidden" name="text" value="`, task, `"><input type="checkbox">`))
		}
		return fixture.Parts(rows...)
	})
	p := openPresser(s, fixture.InChromium(t))
	p.Eval(`addEventListener("change", ({target}) => target.form.requestSubmit())`, nil)
	p.Click("[type=checkbox]")
	p.wantSubmits(t, 1)
	fixture.WaitJS(p, `document.querySelector("[name=text]").value`, "2")
	p.clickAgain("[type=checkbox]")
	p.wantSubmits(t, 0)
	s.WantNotes("a", "1")
}

func TestS48_InputOfAScriptEndsARepeatOnlyIfItIsAnEntry(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, window fixture.Window) {
		s := pressSite(t, pressForm("x", fixture.NoteFields("x")), `<input id="outside">`)
		p := openPresser(s, window)
		p.Eval(`window.fill = (field, text) => { field.value = text; field.dispatchEvent(new Event("input", {bubbles: true})) }; 0`, nil)
		p.Type("#x", "typed")
		p.Click("#x-go")
		p.wantSubmits(t, 1)
		p.Eval(`fill(x, ""); fill(outside, "1 note")`, nil) // a widget reports the reset late
		p.clickAgain("#x-go")
		p.wantSubmits(t, 0)
		p.Eval(`fill(x, "scanned")`, nil)
		p.clickAgain("#x-go")
		p.wantSubmits(t, 1)
		s.WantNotes("a", "typed", "scanned")
	})
}
