package static_test

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net/http"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/views"
)

// orderSite has orderForm in a component.
func orderSite(t *testing.T) *site {
	s := newSite(t, within(views.Object(desks.Ref("a")), orderView))
	s.tick("a")
	return s
}

const (
	// shownErrors lists the wrong fields, each with the text that describes it.
	shownErrors = `[...document.querySelectorAll("[aria-invalid=true]")].map(f => f.name + ": " + document.getElementById(f.getAttribute("aria-describedby")).textContent).join("|")`
	rowEntries  = `[...document.querySelectorAll(".row input")].map(f => f.value).join("|")`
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

func waitJS(p window, js, want string) { p.WaitFor(fmt.Sprintf("String(%s) === %q", js, want)) }

func TestS13_ErrorsSurvivePushesUntilTheirFieldIsValid(t *testing.T) {
	inEachBrowserIfFull(t, func(t *testing.T, p window) {
		s := orderSite(t)
		s.open(p)
		p.Type("#title", "taken")
		p.Type("#password", "secret")
		p.Click("#save")
		wantOutcomes(t, p, "refused")
		s.push(p)
		wantJS(t, p, shownErrors, "title: This title is taken.")
		wantJS(t, p, `[document.activeElement.id, title.value, password.value, document.querySelectorAll("[data-ls-outcome]").length]`, "title,taken,secret,0")

		enter(p, "#title", "x")
		waitJS(p, shownErrors, "title: Enter <3> letters.")
		p.Click("#undo")
		wantJS(t, p, shownErrors+` + title.value`, "")

		enter(p, "#title", "x\r") // the field has the focus already, so its error is an alert
		wantOutcomes(t, p, "refused")
		s.push(p)
		wantJS(t, p, `document.querySelector("[role=alert]").textContent`, "Enter <3> letters.")
		p.Keys("yz")
		waitJS(p, shownErrors, "")

		// S19, S20: the page shows the commit when the event fires.
		p.Eval(`addEventListener("lockstep:accepted", () => window.atEvent = [stored.textContent, title.value, password.value, title.form.ariaBusy].join())`, nil)
		p.Keys("\r")
		wantOutcomes(t, p, "accepted")
		wantJS(t, p, `atEvent`, "XYZ,XYZ,,")
		s.push(p)
		wantJS(t, p, `document.querySelector("[data-ls-flash]").textContent`, "Saved <now>.")
		p.Quiet()
	})
}

func TestS13_ErrorsThatCameWithThePageSurvivePushes(t *testing.T) {
	s, p := orderSite(t), inChromium(t)
	s.open(p)
	p.Eval(`title.value = "x"; void setTimeout(() => title.form.submit())`, nil)
	p.WaitFor(`location.pathname === "/order"`)
	s.push(p)
	wantJS(t, p, shownErrors, "title: Enter <3> letters.")
}

func TestS14_ValidationShowsErrorsAtFieldsThatTheUserHasLeft(t *testing.T) {
	s, p := orderSite(t), inChromium(t)
	s.open(p)
	p.Click("#add")
	p.WaitFor(`document.activeElement.name === "lines.0.item"`)
	p.Click("#ticks") // a click elsewhere leaves no untouched field
	s.takePosts()

	// The error arrives while a button is pressed, and must not move it.
	p.Type("#title", "x")
	p.Eval(`const json = Response.prototype.json
		Response.prototype.json = async function () { const value = await json.call(this); setTimeout(() => window.answers = (window.answers ?? 0) + 1); return value }`, nil)
	p.Press("#password")
	p.WaitFor(`window.answers`)
	wantJS(t, p, shownErrors, "")
	p.Release("#password")
	waitJS(p, shownErrors, "title: Enter <3> letters.")
	wantJS(t, p, `document.querySelector("[role=alert]").textContent`, "Enter <3> letters.")

	// The answer for "xy" is held until that for "xyz" is shown.
	arrived, release := s.holdFirst(isCheck)
	p.Eval(`const real = fetch; window.checks = []; window.fetch = (...a) => { const answer = real(...a); checks.push(answer); return answer }`, nil)
	p.Type("#title", "y")
	arrived()
	p.Keys("z")
	waitJS(p, shownErrors, "")
	release()
	p.Eval(`Promise.allSettled(checks).then(() => true)`, nil)
	if got := s.takePosts(); got != "" || s.desk("a").Order.Title != "" {
		t.Errorf("validation has sent the submits %q", got)
	}
	s.push(p)
	wantJS(t, p, shownErrors+` + title.value`, "xyz")
	p.Quiet()
}

func TestS32_RowsAreAddedAndRemovedWithoutASubmit(t *testing.T) {
	inEachBrowser(t, func(t *testing.T, p window) {
		s := orderSite(t)
		s.open(p)
		p.Type("#password", "secret")
		p.Click("#add")
		p.WaitFor(`document.activeElement.name === "lines.0.item"`)
		p.Keys("a")

		// Two clicks add two rows, and what the user types or deletes meanwhile stays.
		p.Type("#title", "gone")
		arrived, release := s.holdFirst(isSubmit)
		p.Click("#add")
		arrived()
		p.Eval(`add.click()`, nil) // a second click of the mouse can be part of a double click
		p.Type("#title", "\b\b\b\b")
		p.Type(".row input", "b")
		release()
		waitJS(p, rowEntries, "ab||")
		s.push(p)
		wantJS(t, p, `[`+rowEntries+`, title.value, password.value, document.activeElement.name]`, "ab||,,secret,lines.0.item")

		p.Type(`[name="lines.2.item"]`, "c")
		p.Click(`[value="remove:lines.1"]`)
		waitJS(p, rowEntries, "ab|c")
		wantJS(t, p, `document.activeElement.name`, "lines.2.item")
		p.Eval(`country.value = "de"; country.dispatchEvent(new Event("change", {bubbles: true}))`, nil)
		waitJS(p, `city.value`, "Berlin")
		if got := s.desk("a").Order; got.Lines != nil {
			t.Errorf("stored without a submit: %+v", got)
		}

		p.Type("#title", "tea\r") // the first button is "Remove"
		wantOutcomes(t, p, "accepted")
		if got := fmt.Sprint(s.desk("a").Order); got != "{TEA secret de Berlin [{ab} {c}]}" {
			t.Errorf("stored %s", got)
		}
		wantJS(t, p, `[`+rowEntries+`, title.value, country.value, city.value]`, "ab|c,TEA,de,Berlin")
		wantJS(t, p, equalsFreshGET, "true")

		p.Click("#add")
		waitJS(p, rowEntries, "ab|c|")
		p.Click("#undo")
		waitJS(p, rowEntries, "ab|c")
		wantJS(t, p, equalsFreshGET, "true")
		p.Quiet()
	})
}

func TestS19_DialogClosesWhenThePageShowsTheCommit(t *testing.T) {
	inEachBrowserIfFull(t, func(t *testing.T, p window) {
		s := newSite(t, within(views.Object(desks.Ref("a")), dialogView))
		s.open(p)
		p.Eval(`const dialog = document.querySelector("dialog")
			document.querySelector("#open").focus()
			dialog.showModal()
			new MutationObserver(() => dialog.open || (window.atClose = notes.textContent)).observe(dialog, {attributeFilter: ["open"]})`, nil)
		enter(p, "#d", "bad\r")
		wantOutcomes(t, p, "refused")
		wantJS(t, p, `document.querySelector("dialog[open] [role=alert]").textContent`, "Not this note.")
		enter(p, "#d", "good\r")
		wantOutcomes(t, p, "accepted")
		p.WaitFor(`window.atClose !== undefined`)
		wantJS(t, p, `[atClose, d.value, document.activeElement.id]`, "good,,open")
		p.Quiet()
	})
}

func TestS19_FormOutsideOfComponentsShowsTheStoredValues(t *testing.T) {
	var s *site
	s = newSite(t, within(views.Object(desks.Ref("a")), "<h1>Order</h1>", func(context.Context) templ.Component { return orderForm(s.desk("a").Order) }))
	p := inChromium(t)
	s.open(p)
	p.Type("#title", "tea\r")
	wantOutcomes(t, p, "accepted")
	wantJS(t, p, `[title.value, `+equalsFreshGET+`]`, "TEA,true")

	// The answer that adds a row arrives while the form is sent.
	arrived, release := s.holdFirst(func(r *http.Request) bool {
		body, _ := io.ReadAll(r.Body) // the server gets what was read
		r.Body = io.NopCloser(bytes.NewReader(body))
		return isSubmit(r) && !bytes.Contains(body, []byte("render="))
	})
	p.Type("#title", "pot")
	p.Eval(`const json = Response.prototype.json
		Response.prototype.json = async function () { const value = await json.call(this); setTimeout(() => window.rendered ||= value.page); return value }
		add.click(); save.click()`, nil)
	arrived()
	p.WaitFor(`window.rendered`)
	release()
	wantOutcomes(t, p, "accepted")
	wantJS(t, p, `[title.value, `+equalsFreshGET+`]`, "TEAPOT,true")
}
