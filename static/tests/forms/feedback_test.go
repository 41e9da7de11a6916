package forms_test

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

const (
	rowEntries = `[...document.querySelectorAll(".row input")].map(f => f.value).join("|")`
	// equalsFreshGET is true if the form equals that of a fresh load except for its key, and otherwise the HTML of both.
	equalsFreshGET = `(() => {
		const request = new XMLHttpRequest()
		request.open("GET", "/", false)
		request.send()
		window.parser ??= window.trustedTypes?.createPolicy("test", {createHTML: s => s}) ?? {createHTML: s => s}
		const forms = [document, new DOMParser().parseFromString(parser.createHTML(request.responseText), "text/html")].map(d => d.querySelector("form").cloneNode(true))
		forms.forEach(f => f.querySelector("[name=_ls_key]")?.remove())
		return forms[0].isEqualNode(forms[1]) || forms.map(f => f.outerHTML).join("\n")
	})()`
)

func TestS13_ErrorsSurvivePushesUntilTheirFieldIsValid(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		s := fixture.OrderSite(t)
		s.Open(p)
		p.Type("#title", "taken")
		p.Type("#password", "secret")
		p.Click("#save")
		fixture.WantOutcomes(t, p, "refused")
		s.Push(p)
		fixture.WantJS(t, p, fixture.ShownErrors, "title: This title is taken.")
		fixture.WantJS(t, p, `[document.activeElement.id, title.value, password.value, document.querySelectorAll("[data-ls-outcome]").length]`, "title,taken,secret,0")

		fixture.Enter(p, "#title", "x")
		fixture.WaitJS(p, fixture.ShownErrors, "title: Enter <3> letters.")
		p.Click("#undo")
		fixture.WantJS(t, p, fixture.ShownErrors+` + title.value`, "")

		fixture.Enter(p, "#title", "x\r") // the field has the focus already, so its error is an alert
		fixture.WantOutcomes(t, p, "refused")
		s.Push(p)
		fixture.WantJS(t, p, `document.querySelector("[role=alert]").textContent`, "Enter <3> letters.")
		p.Keys("yz")
		fixture.WaitJS(p, fixture.ShownErrors, "")

		// S19, S20: the page shows the commit when the event fires.
		p.Eval(`addEventListener("lockstep:accepted", () => window.atEvent = [stored.textContent, title.value, password.value, title.form.ariaBusy].join())`, nil)
		p.Keys("\r")
		fixture.WantOutcomes(t, p, "accepted")
		fixture.WantJS(t, p, `atEvent`, "XYZ,XYZ,,")
		s.Push(p)
		fixture.WantJS(t, p, `document.querySelector("[data-ls-flash]").textContent`, "Saved <now>.")
		p.Quiet()
	})
}

func TestS13_ErrorsThatCameWithThePageSurvivePushes(t *testing.T) {
	s, p := fixture.OrderSite(t), fixture.InChromium(t)
	s.Open(p)
	p.Eval(`title.value = "x"; void setTimeout(() => title.form.submit())`, nil)
	p.WaitFor(`location.pathname === "/order"`)
	s.Push(p)
	fixture.WantJS(t, p, fixture.ShownErrors, "title: Enter <3> letters.")
}

func TestS14_ValidationShowsErrorsAtFieldsThatTheUserHasLeft(t *testing.T) {
	s, p := fixture.OrderSite(t), fixture.InChromium(t)
	s.Open(p)
	p.Click("#add")
	p.WaitFor(`document.activeElement.name === "lines.0.item"`)
	p.Click("#ticks") // a click elsewhere leaves no untouched field
	s.TakePosts()

	// The error arrives while a button is pressed, and must not move it.
	p.Type("#title", "x")
	p.Eval(`const json = Response.prototype.json
		Response.prototype.json = async function () { const value = await json.call(this); setTimeout(() => window.answers = (window.answers ?? 0) + 1); return value }`, nil)
	p.Press("#password")
	p.WaitFor(`window.answers`)
	fixture.WantJS(t, p, fixture.ShownErrors, "")
	p.Release("#password")
	fixture.WaitJS(p, fixture.ShownErrors, "title: Enter <3> letters.")
	fixture.WantJS(t, p, `document.querySelector("[role=alert]").textContent`, "Enter <3> letters.")

	// The answer for "xy" is held until that for "xyz" is shown.
	arrived, release := s.HoldFirst(fixture.IsCheck)
	p.Eval(`const real = fetch; window.checks = []; window.fetch = (...a) => { const answer = real(...a); checks.push(answer); return answer }`, nil)
	p.Type("#title", "y")
	arrived()
	p.Keys("z")
	fixture.WaitJS(p, fixture.ShownErrors, "")
	release()
	p.Eval(`Promise.allSettled(checks).then(() => true)`, nil)
	if got := s.TakePosts(); got != "" || s.Desk("a").Order.Title != "" {
		t.Errorf("validation has sent the submits %q", got)
	}
	s.Push(p)
	fixture.WantJS(t, p, fixture.ShownErrors+` + title.value`, "xyz")
	p.Quiet()
}

func TestS32_RowsAreAddedAndRemovedWithoutASubmit(t *testing.T) {
	fixture.InEachBrowser(t, func(t *testing.T, p fixture.Window) {
		s := fixture.OrderSite(t)
		s.Open(p)
		p.Type("#password", "secret")
		p.Click("#add")
		p.WaitFor(`document.activeElement.name === "lines.0.item"`)
		p.Keys("a")

		// Two clicks add two rows, and what the user types or deletes meanwhile stays.
		p.Type("#title", "gone")
		arrived, release := s.HoldFirst(fixture.IsSubmit)
		p.Click("#add")
		arrived()
		p.Eval(`add.click()`, nil) // a second click of the mouse can be part of a double click
		p.Type("#title", "\b\b\b\b")
		p.Type(".row input", "b")
		release()
		fixture.WaitJS(p, rowEntries, "ab||")
		s.Push(p)
		fixture.WantJS(t, p, `[`+rowEntries+`, title.value, password.value, document.activeElement.name]`, "ab||,,secret,lines.0.item")

		p.Type(`[name="lines.2.item"]`, "c")
		p.Click(`[value="remove:lines.1"]`)
		fixture.WaitJS(p, rowEntries, "ab|c")
		fixture.WantJS(t, p, `document.activeElement.name`, "lines.2.item")
		p.Eval(`country.value = "de"; country.dispatchEvent(new Event("change", {bubbles: true}))`, nil)
		fixture.WaitJS(p, `city.value`, "Berlin")
		if got := s.Desk("a").Order; got.Lines != nil {
			t.Errorf("stored without a submit: %+v", got)
		}

		p.Type("#title", "tea\r") // the first button is "Remove"
		fixture.WantOutcomes(t, p, "accepted")
		if got := fmt.Sprint(s.Desk("a").Order); got != "{TEA secret de Berlin [{ab} {c}]}" {
			t.Errorf("stored %s", got)
		}
		fixture.WantJS(t, p, `[`+rowEntries+`, title.value, country.value, city.value]`, "ab|c,TEA,de,Berlin")
		fixture.WantJS(t, p, equalsFreshGET, "true")

		p.Click("#add")
		fixture.WaitJS(p, rowEntries, "ab|c|")
		p.Click("#undo")
		fixture.WaitJS(p, rowEntries, "ab|c")
		fixture.WantJS(t, p, equalsFreshGET, "true")
		p.Quiet()
	})
}

func TestS19_DialogClosesWhenThePageShowsTheCommit(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		s := fixture.NewSite(t, fixture.Within(views.Object(fixture.Desks.Ref("a")), dialogView))
		s.Open(p)
		p.Eval(`const dialog = document.querySelector("dialog")
			document.querySelector("#open").focus()
			dialog.showModal()
			new MutationObserver(() => dialog.open || (window.atClose = notes.textContent)).observe(dialog, {attributeFilter: ["open"]})`, nil)
		fixture.Enter(p, "#d", "bad\r")
		fixture.WantOutcomes(t, p, "refused")
		fixture.WantJS(t, p, `document.querySelector("dialog[open] [role=alert]").textContent`, "Not this note.")
		fixture.Enter(p, "#d", "good\r")
		fixture.WantOutcomes(t, p, "accepted")
		p.WaitFor(`window.atClose !== undefined`)
		fixture.WantJS(t, p, `[atClose, d.value, document.activeElement.id]`, "good,,open")
		p.Quiet()
	})
}

func TestS19_FormOutsideOfComponentsShowsTheStoredValues(t *testing.T) {
	var s *fixture.Site
	s = fixture.NewSite(t, fixture.Within(views.Object(fixture.Desks.Ref("a")), "<h1>Order</h1>", func(context.Context) templ.Component { return fixture.OrderForm(s.Desk("a").Order) }))
	p := fixture.InChromium(t)
	s.Open(p)
	p.Type("#title", "tea\r")
	fixture.WantOutcomes(t, p, "accepted")
	fixture.WantJS(t, p, `[title.value, `+equalsFreshGET+`]`, "TEA,true")

	// The answer that fills a select arrives while the form is sent.
	arrived, release := s.HoldFirst(func(r *http.Request) bool {
		body, _ := io.ReadAll(r.Body) // the server gets what was read
		r.Body = io.NopCloser(bytes.NewReader(body))
		return fixture.IsSubmit(r) && !bytes.Contains(body, []byte("render="))
	})
	p.Type("#title", "pot")
	p.Eval(`const json = Response.prototype.json
		Response.prototype.json = async function () { const value = await json.call(this); setTimeout(() => window.rendered ||= value.page); return value }
		country.value = "de"; country.dispatchEvent(new Event("change", {bubbles: true})); save.click()`, nil)
	arrived()
	p.WaitFor(`window.rendered`)
	release()
	fixture.WantOutcomes(t, p, "accepted")
	fixture.WantJS(t, p, `[title.value, `+equalsFreshGET+`]`, "TEAPOT,true")
}

var (
	dialogView = views.Component1("dialog", fixture.WholeDesk, func(d fixture.Desk) templ.Component {
		return fixture.Parts(`<div><b id="notes">`, strings.Join(d.Notes, ","), `</b><button id="open">Open</button><dialog>`,
			fixture.Within(views.Form(fixture.AddNote, "/note/a", views.FormClosesDialog()), fixture.NoteFields("d")), `</dialog></div>`)
	})
)
