package fields_test

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

// widgetView has a form whose city and country are hidden. The button #pick stands for a widget.
var widgetView = views.Component1("hidden_widget", fixture.WholeDesk, func(d fixture.Desk) templ.Component {
	return fixture.Parts(`<div><i id="ticks">`, d.Ticks, `</i>`, widgetForm(d.Order), `</div>`)
})

func widgetForm(o fixture.Order) templ.Component {
	return fixture.Within(views.Form(fixture.SaveOrder, "/order"), func(ctx context.Context) templ.Component {
		return fixture.Parts(`<input id="title"`, views.Field(ctx, "title", o.Title), `>`, views.FieldError("title"),
			`<input id="city" type="hidden"`, views.Field(ctx, "city", o.City), `><input id="zone" type="hidden" name="country">`,
			`<button id="pick" type="button">Pick</button><button id="add"`, views.AddRow("lines"), `>Add</button>`,
			`<button id="save">Save</button><button id="undo" type="reset">Undo</button>`)
	})
}

// pickCity makes a click on an element put a city into the hidden input.
func pickCity(p fixture.Window, selector, city string) {
	p.Eval(fmt.Sprintf(`document.querySelector(%q).addEventListener("click", () => { city.value = %q }, {once: true})`, selector, city), nil)
	p.Click(selector)
}

func TestK5_ValueOfAScriptSurvivesPushesAndRefusals(t *testing.T) {
	fixture.InBothModes(t, func(t *testing.T, p fixture.Window, attribute string) {
		s := fixture.NewSite(t, `<button id="popup">Popup</button><div `, attribute, `>`, fixture.Within(views.Object(fixture.Desks.Ref("a")), widgetView), `</div>`)
		s.Tick("a")
		s.Open(p)
		p.Eval(fixture.CountConflicts+`; zone.value = "Vienna"`, nil)
		const values = `[city.value, zone.value]`

		pickCity(p, "#pick", "Graz")
		s.Push(p)
		fixture.WantJS(t, p, values, "Graz,Vienna")
		p.Click("#save")
		fixture.WantOutcomes(t, p, "refused")
		s.Push(p)
		fixture.WantJS(t, p, values, "Graz,Vienna")
		p.Click("#undo")
		fixture.WantJS(t, p, values, ",Vienna")

		// The popup is the first thing that the user touches after the reset.
		pickCity(p, "#popup", "Linz")
		p.Eval(`undo.form.reset()`, nil)
		fixture.WantJS(t, p, values, ",Vienna")

		// The user goes on while the submit is under way.
		pickCity(p, "#pick", "Linz")
		p.Type("#title", "abc")
		arrived, release := s.HoldFirst(fixture.IsSubmit)
		p.Click("#save")
		arrived()
		pickCity(p, "#pick", "Linz and Wels")
		release()
		fixture.WantOutcomes(t, p, "accepted")
		s.WantStored("ABC,Linz,Vienna")
		s.Push(p)
		fixture.WantJS(t, p, values, "Linz and Wels,Vienna")

		// A form that was rendered again gets a copy of itself in each update.
		p.Click("#add")
		p.WaitFor(`save.form.hasAttribute("data-ls-reshaped")`)
		s.Push(p)
		s.Push(p)
		fixture.WantJS(t, p, values, "Linz and Wels,Vienna")
		p.Click("#undo")
		fixture.WantJS(t, p, values, "Linz,Vienna")

		pickCity(p, "#pick", "Steyr")
		s.StoreOrder(fixture.Order{Title: "abc", City: "Bonn"})
		s.Push(p)
		fixture.WantJS(t, p, values, "Bonn,Vienna")
		fixture.WantJS(t, p, `conflicts`, "")
	})
}

func TestK5_AcceptanceClearsOnlyWhatTheUserHasEntered(t *testing.T) {
	s, p := fixture.NewSite(t, fixture.Within(views.Object(fixture.Desks.Ref("a")), widgetForm(fixture.Order{}))), fixture.InChromium(t)
	s.Open(p)
	p.Eval(`zone.value = "Vienna"`, nil)
	pickCity(p, "#pick", "Graz")
	p.Click("#save")
	fixture.WantOutcomes(t, p, "refused")
	p.Type("#title", "abc")
	p.Click("#save")
	fixture.WantOutcomes(t, p, "accepted")
	s.WantStored("ABC,Graz,Vienna")
	fixture.WantJS(t, p, `[title.value, city.value, zone.value]`, ",,Vienna")
}

func TestK5_HiddenValueStaysWithItsRecord(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		fixture.OpenWithCases(t, p, "hidden_cases.js")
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
	return fixture.Within(views.Object(fixture.Desks.Ref("a")), fixture.Within(views.Form(fixture.SaveOrder, "/order"),
		`<input id="title" name="title"><input id="date" name="country"><input id="token" type="hidden" name="password">`,
		`<div data-ls-whole><input id="city" type="hidden" name="city"><p id="editor" contenteditable>x</p></div><button id="save">Save</button>`))
}

func TestK5_EditorKeepsWhatIsWrittenAfterTheSubmit(t *testing.T) {
	s, p := fixture.NewSite(t, editorForm()), fixture.InChromium(t)
	p.BeforeEveryPage(editorScript)
	s.Open(p)
	p.Type("#title", "abc")
	p.Type("#editor", "one")
	arrived, release := s.HoldFirst(fixture.IsSubmit)
	p.Click("#save")
	arrived()
	p.Click("#editor")
	p.Keys("two")
	release()
	fixture.WantOutcomes(t, p, "accepted")
	s.WantStored("ABC,one,")
	fixture.WantJS(t, p, `[title.value, editor.textContent, city.value]`, ",onetwo,onetwo")
}

func TestK5_EntriesOfWidgetsReturnWithOtherDrafts(t *testing.T) {
	s, p := fixture.NewSite(t, `<div data-ls-visit="/ /thanks"><a id="away" href="/thanks">Away</a>`, editorForm(), `</div>`), fixture.InChromium(t)
	p.BeforeEveryPage(editorScript)
	s.Open(p)
	p.Type("#editor", "text")
	p.Eval(`date.value = "May 1"; token.value = "private"`, nil)
	const values = `[editor.textContent, city.value, date.value, token.value]`

	p.Eval(`window.visits = 0; addEventListener("lockstep:visit", () => visits++)`, nil)
	p.Click("#away")
	p.WaitFor(`window.visits === 1`)
	fixture.WantJS(t, p, values, ",,,")
	p.Eval(`history.back()`, nil)
	p.WaitFor(`window.visits === 2`)
	fixture.WantJS(t, p, values, "text,text,May 1,")

	s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		if fixture.IsSubmit(r) {
			http.Redirect(w, r, "/plain", http.StatusSeeOther)
		} else {
			next.ServeHTTP(w, r)
		}
	})
	p.Click("#title")
	p.Eval(`token.value = "private"`, nil)
	p.Click("#save")
	p.WaitFor(`document.title === "Plain"`)
	fixture.WantJS(t, p, storedDrafts+`.includes("private")`, "false")
	s.Open(p)
	fixture.WantJS(t, p, values, "text,text,May 1,")
}

// componentView has a web component as its city.
var componentView = views.Component1("hidden_component", fixture.WholeDesk, func(d fixture.Desk) templ.Component {
	return fixture.Parts(`<div><i id="ticks">`, d.Ticks, `</i>`, fixture.Within(views.Form(fixture.SaveOrder, "/order"), func(ctx context.Context) templ.Component {
		return fixture.Parts(`<x-city id="city" name="city" value="`, cmp.Or(views.Was(ctx, "city"), d.Order.City), `"></x-city><button id="save">Save</button>`)
	}), `</div>`)
})

func TestK5_WebComponentKeepsItsValueAfterAnEchoAndAPush(t *testing.T) {
	fixture.InBothModes(t, func(t *testing.T, p fixture.Window, attribute string) {
		s := fixture.NewSite(t, `<div `, attribute, `>`, fixture.Within(views.Object(fixture.Desks.Ref("a")), componentView), `</div>`)
		s.Tick("a")
		s.Open(p)
		p.Eval(`customElements.define("x-city", class extends HTMLElement {
			static observedAttributes = ["value"]
			attributeChangedCallback(name, old, value) { this.value = value }
		})
		addEventListener("formdata", ({formData}) => formData.set("city", city.value))
		city.value = "Graz"`, nil)
		p.Click("#save")
		fixture.WantOutcomes(t, p, "refused")
		s.Push(p)
		fixture.WantJS(t, p, `city.value`, "Graz")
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

var editorView = views.Component1("hidden_editor", fixture.WholeDesk, func(d fixture.Desk) templ.Component {
	return fixture.Parts(`<div>`, fixture.Within(views.Form(fixture.SaveOrder, "/order"), func(ctx context.Context) templ.Component {
		return fixture.Parts(`<div data-ls-whole><input id="title" type="hidden"`, views.Field(ctx, "title", d.Order.Title), `><x-editor></x-editor></div>`,
			`<button id="save">Save</button>`)
	}), `</div>`)
})

func TestK5_WidgetStartsWithItsDraftOrTheStoredValue(t *testing.T) {
	s := fixture.NewSite(t, `<div data-ls-visit="/ /thanks"><a id="away" href="/thanks">Away</a>`, fixture.Within(views.Object(fixture.Desks.Ref("a")), editorView), `</div>`)
	s.StoreOrder(fixture.Order{Title: "old"})
	p := fixture.InChromium(t)
	p.BeforeEveryPage(startsOnce)
	s.Open(p)
	p.Eval(`window.visits = 0; addEventListener("lockstep:visit", () => visits++)`, nil)
	const values = `[document.querySelector("x-editor").textContent, title.value]`

	p.Click("x-editor")
	p.Click("#away")
	p.WaitFor(`visits === 1`)
	fixture.WantJS(t, p, values, "[OLD],OLD")
	p.Eval(`history.back()`, nil)
	p.WaitFor(`visits === 2`)
	fixture.WantJS(t, p, values, "[OLD!],OLD!")

	fixture.Connected(p)
	p.Eval(`title.value = "new"`, nil)
	p.Click("#save")
	fixture.WantOutcomes(t, p, "accepted")
	fixture.WantJS(t, p, values, "[NEW],NEW")
}

func TestK5_VisitDoesNotCopyAHiddenValueWithANewerComponent(t *testing.T) {
	s := fixture.NewSite(t, `<div data-ls-visit="/ /thanks"><a id="away" href="/thanks">Away</a>`, fixture.Within(views.Object(fixture.Desks.Ref("a")), widgetView), `</div>`)
	s.Tick("a")
	p := fixture.InChromium(t)
	s.Open(p)
	pickCity(p, "#pick", "Graz")
	rendered, gate := make(chan struct{}), make(chan struct{})
	s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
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
	s.InterceptWith(nil)
	s.Push(p)
	p.Eval(`addEventListener("lockstep:visit", () => { window.arrivedWith = [ticks.textContent, city.value] })`, nil)
	close(gate)
	p.WaitFor(`window.arrivedWith`)
	fixture.WantJS(t, p, `arrivedWith`, "2,")
}

// versionView has a hidden version that a refusal does not echo.
var versionView = views.Component1("hidden_version", fixture.WholeDesk, func(d fixture.Desk) templ.Component {
	return fixture.Parts(`<div><i id="ticks">`, d.Ticks, `</i>`, fixture.Within(views.Form(fixture.SaveOrder, "/order"),
		`<input id="version" type="hidden" name="city" value="`, d.Ticks, `"><button id="save">Save</button>`), `</div>`)
})

func TestE6_SlowRefusalDoesNotBringBackAnOlderHiddenValue(t *testing.T) {
	fixture.InBothModes(t, func(t *testing.T, p fixture.Window, attribute string) {
		s := fixture.NewSite(t, `<div `, attribute, `>`, fixture.Within(views.Object(fixture.Desks.Ref("a")), versionView), `</div>`)
		s.Tick("a")
		s.Open(p)
		rendered, gate := make(chan struct{}), make(chan struct{})
		s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
			if _, err := fixture.TickDesk.Ask(r.Context(), s.Runtime, fixture.Desks.Ref("a"), 1); err != nil {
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
		s.InterceptWith(nil)
		s.Push(p)
		close(gate)
		fixture.WantOutcomes(t, p, "refused")
		fixture.WantJS(t, p, `version.value`, "3")
	})
}

func TestK5_PasswordThatAWidgetHidesIsNotStoredForASignIn(t *testing.T) {
	form := fixture.Within(views.Form(fixture.SaveOrder, "/order"), `<input id="title" name="title"><input id="pin" type="password" name="city"><button id="save">Save</button>`)
	s, p := fixture.NewSite(t, fixture.Within(views.Object(fixture.Desks.Ref("a")), form, fixture.LaterTicksView)), fixture.InChromium(t)
	s.Open(p)
	s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		if fixture.IsSubmit(r) {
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
	fixture.WantJS(t, p, `["public", "private"].map((text) => `+storedDrafts+`.includes(text))`, "true,false")
}
