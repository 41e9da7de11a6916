package static_test

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/views"
)

// widgetView has a form whose city and country are hidden. The button #pick stands for a widget.
var widgetView = views.Component1("hidden_widget", wholeDesk, func(d desk) templ.Component {
	return parts(`<div><i id="ticks">`, d.Ticks, `</i>`, widgetForm(d.Order), `</div>`)
})

func widgetForm(o order) templ.Component {
	return within(views.Form(saveOrder, "/order"), func(ctx context.Context) templ.Component {
		return parts(`<input id="title"`, views.Field(ctx, "title", o.Title), `>`, views.FieldError("title"),
			`<input id="city" type="hidden"`, views.Field(ctx, "city", o.City), `><input id="zone" type="hidden" name="country">`,
			`<button id="pick" type="button">Pick</button><button id="add"`, views.AddRow("lines"), `>Add</button>`,
			`<button id="save">Save</button><button id="undo" type="reset">Undo</button>`)
	})
}

// pickCity makes a click on an element put a city into the hidden input.
func pickCity(p window, selector, city string) {
	p.Eval(fmt.Sprintf(`document.querySelector(%q).addEventListener("click", () => { city.value = %q }, {once: true})`, selector, city), nil)
	p.Click(selector)
}

// storeOrder saves an order as another user does, and does not wait for the page.
func (s *site) storeOrder(o order) {
	s.t.Helper()
	if _, err := saveOrder.Ask(s.t.Context(), s.rt, desks.Ref("a"), o); err != nil {
		s.t.Fatal(err)
	}
}

func (s *site) wantStored(want string) {
	s.t.Helper()
	o := s.desk("a").Order
	if got := fmt.Sprint(o.Title, ",", o.City, ",", o.Country); got != want {
		s.t.Errorf("the stored title, city and country are %q, want %q", got, want)
	}
}

const countConflicts = `window.conflicts = []; addEventListener("lockstep:conflict", (e) => conflicts.push(e.target.name + "=" + e.detail.value))`

// inBothModes runs a test without the merge and with it. The test puts the attribute on an element around its page.
func inBothModes(t *testing.T, test func(t *testing.T, p window, attribute string)) {
	inEachBrowserIfFull(t, func(t *testing.T, p window) {
		for _, attribute := range []string{"", "data-ls-merge"} {
			t.Run(attribute, func(t *testing.T) { test(t, p, attribute) })
		}
	})
}

func TestK5_ValueOfAScriptSurvivesPushesAndRefusals(t *testing.T) {
	inBothModes(t, func(t *testing.T, p window, attribute string) {
		s := newSite(t, `<button id="popup">Popup</button><div `, attribute, `>`, within(views.Object(desks.Ref("a")), widgetView), `</div>`)
		s.tick("a")
		s.open(p)
		p.Eval(countConflicts+`; zone.value = "Vienna"`, nil)
		const values = `[city.value, zone.value]`

		pickCity(p, "#pick", "Graz")
		s.push(p)
		wantJS(t, p, values, "Graz,Vienna")
		p.Click("#save")
		wantOutcomes(t, p, "refused")
		s.push(p)
		wantJS(t, p, values, "Graz,Vienna")
		p.Click("#undo")
		wantJS(t, p, values, ",Vienna")

		// The popup is the first thing that the user touches after the reset.
		pickCity(p, "#popup", "Linz")
		p.Eval(`undo.form.reset()`, nil)
		wantJS(t, p, values, ",Vienna")

		// The user goes on while the submit is under way.
		pickCity(p, "#pick", "Linz")
		p.Type("#title", "abc")
		arrived, release := s.holdFirst(isSubmit)
		p.Click("#save")
		arrived()
		pickCity(p, "#pick", "Linz and Wels")
		release()
		wantOutcomes(t, p, "accepted")
		s.wantStored("ABC,Linz,Vienna")
		s.push(p)
		wantJS(t, p, values, "Linz and Wels,Vienna")

		// A form that was rendered again gets a copy of itself in each update.
		p.Click("#add")
		p.WaitFor(`save.form.hasAttribute("data-ls-reshaped")`)
		s.push(p)
		s.push(p)
		wantJS(t, p, values, "Linz and Wels,Vienna")
		p.Click("#undo")
		wantJS(t, p, values, "Linz,Vienna")

		pickCity(p, "#pick", "Steyr")
		s.storeOrder(order{Title: "abc", City: "Bonn"})
		s.push(p)
		wantJS(t, p, values, "Bonn,Vienna")
		wantJS(t, p, `conflicts`, "")
	})
}

func TestK5_AcceptanceClearsOnlyWhatTheUserHasEntered(t *testing.T) {
	s, p := newSite(t, within(views.Object(desks.Ref("a")), widgetForm(order{}))), inChromium(t)
	s.open(p)
	p.Eval(`zone.value = "Vienna"`, nil)
	pickCity(p, "#pick", "Graz")
	p.Click("#save")
	wantOutcomes(t, p, "refused")
	p.Type("#title", "abc")
	p.Click("#save")
	wantOutcomes(t, p, "accepted")
	s.wantStored("ABC,Graz,Vienna")
	wantJS(t, p, `[title.value, city.value, zone.value]`, ",,Vienna")
}

func TestK5_HiddenValueStaysWithItsRecord(t *testing.T) {
	inEachBrowserIfFull(t, func(t *testing.T, p window) {
		openWithCases(t, p, "hidden_cases.js")
		p.WaitFor(`window.cases`)
		var count int
		p.Eval(`cases.count`, &count)
		for i := range count {
			p.Eval(fmt.Sprintf(`cases.show(%d)`, i), nil)
			p.Click("#pick")
			if problem := p.String(fmt.Sprintf(`cases.check(%d)`, i)); problem != "" {
				t.Error(problem)
			}
		}
	})
}

// editorScript starts a widget that copies its hidden input once, as Trix does, and a date picker that hides its input.
const editorScript = `addEventListener("DOMContentLoaded", () => {
	Lockstep.watch("#editor", (editor) => {
		editor.textContent = city.value
		editor.addEventListener("input", () => { city.value = editor.textContent })
		city.form.addEventListener("reset", () => { editor.textContent = city.value = "" })
	})
	Lockstep.watch("#date", (input) => { input.type = "hidden" })
})`

func editorForm() templ.Component {
	return within(views.Object(desks.Ref("a")), within(views.Form(saveOrder, "/order"),
		`<input id="title" name="title"><input id="date" name="country"><input id="token" type="hidden" name="password">`,
		`<div data-ls-whole><input id="city" type="hidden" name="city"><p id="editor" contenteditable>x</p></div><button id="save">Save</button>`))
}

func TestK5_EditorKeepsWhatIsWrittenAfterTheSubmit(t *testing.T) {
	s, p := newSite(t, editorForm()), inChromium(t)
	p.BeforeEveryPage(editorScript)
	s.open(p)
	p.Type("#title", "abc")
	p.Type("#editor", "one")
	arrived, release := s.holdFirst(isSubmit)
	p.Click("#save")
	arrived()
	p.Click("#editor")
	p.Keys("two")
	release()
	wantOutcomes(t, p, "accepted")
	s.wantStored("ABC,one,")
	wantJS(t, p, `[title.value, editor.textContent, city.value]`, ",onetwo,onetwo")
}

func TestK5_EntriesOfWidgetsReturnWithOtherDrafts(t *testing.T) {
	s, p := newSite(t, `<div data-ls-visit="/ /thanks"><a id="away" href="/thanks">Away</a>`, editorForm(), `</div>`), inChromium(t)
	p.BeforeEveryPage(editorScript)
	s.open(p)
	p.Type("#editor", "text")
	p.Eval(`date.value = "May 1"; token.value = "private"`, nil)
	const values = `[editor.textContent, city.value, date.value, token.value]`

	p.Eval(`window.visits = 0; addEventListener("lockstep:visit", () => visits++)`, nil)
	p.Click("#away")
	p.WaitFor(`window.visits === 1`)
	wantJS(t, p, values, ",,,")
	p.Eval(`history.back()`, nil)
	p.WaitFor(`window.visits === 2`)
	wantJS(t, p, values, "text,text,May 1,")

	s.interceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		if isSubmit(r) {
			http.Redirect(w, r, "/plain", http.StatusSeeOther)
		} else {
			next.ServeHTTP(w, r)
		}
	})
	p.Click("#title")
	p.Eval(`token.value = "private"`, nil)
	p.Click("#save")
	p.WaitFor(`document.title === "Plain"`)
	wantJS(t, p, storedDrafts+`.includes("private")`, "false")
	s.open(p)
	wantJS(t, p, values, "text,text,May 1,")
}

// componentView has a web component as its city.
var componentView = views.Component1("hidden_component", wholeDesk, func(d desk) templ.Component {
	return parts(`<div><i id="ticks">`, d.Ticks, `</i>`, within(views.Form(saveOrder, "/order"), func(ctx context.Context) templ.Component {
		return parts(`<x-city id="city" name="city" value="`, cmp.Or(views.Was(ctx, "city"), d.Order.City), `"></x-city><button id="save">Save</button>`)
	}), `</div>`)
})

func TestK5_WebComponentKeepsItsValueAfterAnEchoAndAPush(t *testing.T) {
	inBothModes(t, func(t *testing.T, p window, attribute string) {
		s := newSite(t, `<div `, attribute, `>`, within(views.Object(desks.Ref("a")), componentView), `</div>`)
		s.tick("a")
		s.open(p)
		p.Eval(`customElements.define("x-city", class extends HTMLElement {
			static observedAttributes = ["value"]
			attributeChangedCallback(name, old, value) { this.value = value }
		})
		addEventListener("formdata", ({formData}) => formData.set("city", city.value))
		city.value = "Graz"`, nil)
		p.Click("#save")
		wantOutcomes(t, p, "refused")
		s.push(p)
		wantJS(t, p, `city.value`, "Graz")
	})
}

// startsOnce defines an editor that reads its hidden input when it enters the page. After a reset it returns to that value.
const startsOnce = `addEventListener("DOMContentLoaded", () => customElements.define("x-editor", class extends HTMLElement {
	connectedCallback() {
		const input = this.previousElementSibling, start = input.value
		this.textContent = "[" + start + "]"
		this.addEventListener("click", () => { input.value += "!" })
		input.form.addEventListener("reset", () => queueMicrotask(() => { input.value = start }))
	}
}))`

var editorView = views.Component1("hidden_editor", wholeDesk, func(d desk) templ.Component {
	return parts(`<div>`, within(views.Form(saveOrder, "/order"), func(ctx context.Context) templ.Component {
		return parts(`<div data-ls-whole><input id="title" type="hidden"`, views.Field(ctx, "title", d.Order.Title), `><x-editor></x-editor></div>`,
			`<button id="save">Save</button>`)
	}), `</div>`)
})

func TestK5_WidgetStartsWithItsDraftOrTheStoredValue(t *testing.T) {
	s := newSite(t, `<div data-ls-visit="/ /thanks"><a id="away" href="/thanks">Away</a>`, within(views.Object(desks.Ref("a")), editorView), `</div>`)
	s.storeOrder(order{Title: "old"})
	p := inChromium(t)
	p.BeforeEveryPage(startsOnce)
	s.open(p)
	p.Eval(`window.visits = 0; addEventListener("lockstep:visit", () => visits++)`, nil)
	const values = `[document.querySelector("x-editor").textContent, title.value]`

	p.Click("x-editor")
	p.Click("#away")
	p.WaitFor(`visits === 1`)
	wantJS(t, p, values, "[OLD],OLD")
	p.Eval(`history.back()`, nil)
	p.WaitFor(`visits === 2`)
	wantJS(t, p, values, "[OLD!],OLD!")

	connected(p)
	p.Eval(`title.value = "new"`, nil)
	p.Click("#save")
	wantOutcomes(t, p, "accepted")
	wantJS(t, p, values, "[NEW],NEW")
}

func TestK5_VisitDoesNotCopyAHiddenValueWithANewerComponent(t *testing.T) {
	s := newSite(t, `<div data-ls-visit="/ /thanks"><a id="away" href="/thanks">Away</a>`, within(views.Object(desks.Ref("a")), widgetView), `</div>`)
	s.tick("a")
	p := inChromium(t)
	s.open(p)
	pickCity(p, "#pick", "Graz")
	rendered, gate := make(chan struct{}), make(chan struct{})
	s.interceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		answer := httptest.NewRecorder()
		next.ServeHTTP(answer, r)
		close(rendered)
		<-gate
		maps.Copy(w.Header(), answer.Header())
		if _, err := answer.Body.WriteTo(w); err != nil {
			t.Error(err)
		}
	})
	p.Click("#away")
	<-rendered
	s.interceptWith(nil)
	s.push(p)
	p.Eval(`addEventListener("lockstep:visit", () => { window.arrivedWith = [ticks.textContent, city.value] })`, nil)
	close(gate)
	p.WaitFor(`window.arrivedWith`)
	wantJS(t, p, `arrivedWith`, "2,")
}

// versionView has a hidden version that a refusal does not echo.
var versionView = views.Component1("hidden_version", wholeDesk, func(d desk) templ.Component {
	return parts(`<div><i id="ticks">`, d.Ticks, `</i>`, within(views.Form(saveOrder, "/order"),
		`<input id="version" type="hidden" name="city" value="`, d.Ticks, `"><button id="save">Save</button>`), `</div>`)
})

func TestE6_SlowRefusalDoesNotBringBackAnOlderHiddenValue(t *testing.T) {
	inBothModes(t, func(t *testing.T, p window, attribute string) {
		s := newSite(t, `<div `, attribute, `>`, within(views.Object(desks.Ref("a")), versionView), `</div>`)
		s.tick("a")
		s.open(p)
		rendered, gate := make(chan struct{}), make(chan struct{})
		s.interceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
			if _, err := tickDesk.Ask(r.Context(), s.rt, desks.Ref("a"), 1); err != nil {
				t.Error(err)
			}
			answer := httptest.NewRecorder()
			next.ServeHTTP(answer, r)
			close(rendered)
			<-gate
			maps.Copy(w.Header(), answer.Header())
			w.WriteHeader(answer.Code)
			if _, err := answer.Body.WriteTo(w); err != nil {
				t.Error(err)
			}
		})
		p.Click("#save")
		<-rendered
		s.interceptWith(nil)
		s.push(p)
		close(gate)
		wantOutcomes(t, p, "refused")
		wantJS(t, p, `version.value`, "3")
	})
}

func TestK5_PasswordThatAWidgetHidesIsNotStoredForASignIn(t *testing.T) {
	form := within(views.Form(saveOrder, "/order"), `<input id="title" name="title"><input id="pin" type="password" name="city"><button id="save">Save</button>`)
	s, p := newSite(t, within(views.Object(desks.Ref("a")), form, laterTicksView)), inChromium(t)
	s.open(p)
	s.interceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		if isSubmit(r) {
			http.Redirect(w, r, "/plain", http.StatusSeeOther)
		} else {
			next.ServeHTTP(w, r)
		}
	})
	p.Eval(`pin.type = "hidden"`, nil)
	p.Type("#title", "public")
	p.Eval(`pin.value = "private"`, nil)
	p.Click("#save")
	p.WaitFor(`document.title === "Plain"`)
	wantJS(t, p, `["public", "private"].map((text) => `+storedDrafts+`.includes(text))`, "true,false")
}
