package forms_test

import (
	"fmt"
	"net/http"
	"testing"

	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/static"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

// countWork counts in window.work each use of the DOM, and each element that a query or a search in an array visits.
const countWork = `{
	window.work = 0
	const byTagName = Element.prototype.getElementsByTagName
	const sizeOf = (root) => byTagName.call(root instanceof Document ? root.documentElement : root, "*").length
	const types = [Node, Element, HTMLElement, HTMLInputElement, HTMLSelectElement, HTMLFormElement, Document, TreeWalker]
	for (const {prototype} of types) {
		for (const [name, property] of Object.entries(Object.getOwnPropertyDescriptors(prototype))) {
			const part = property.get ? "get" : "value", real = property[part]
			if (typeof real !== "function" || name === "constructor" || !property.configurable) continue
			property[part] = function (...values) {
				const result = real.apply(this, values)
				work += 1 + (name === "querySelectorAll" || name === "querySelector" && !result ? sizeOf(this) : 0)
				return result
			}
			Object.defineProperty(prototype, name, property)
		}
	}
	for (const name of ["find", "findIndex", "some", "every", "filter"]) {
		const real = Array.prototype[name]
		Array.prototype[name] = function (test) { return real.call(this, (...values) => (work++, test(...values))) }
	}
	const indexOf = Array.prototype.indexOf
	for (const name of ["includes", "indexOf"]) {
		const real = Array.prototype[name]
		Array.prototype[name] = function (...values) {
			work += indexOf.apply(this, values) + 1 || this.length
			return real.apply(this, values)
		}
	}
}`

// longFormSteps defines the steps of a user in a long form. Each returns a promise of its end. No step polls, because that would count.
const longFormSteps = `{
	const event = (type) => new Promise((resolve) => addEventListener("lockstep:" + type, resolve, {once: true, capture: true}))
	const until = (isDone) => new Promise((resolve) => {
		const observer = new MutationObserver(() => isDone() && resolve(observer.disconnect()))
		observer.observe(document.body, {subtree: true, childList: true, attributes: true, characterData: true})
	})
	const items = () => [...document.querySelectorAll(".row input")]
	const fill = (text) => items().forEach((field, i) => { field.value = text(i) })
	const type = (field) => field.dispatchEvent(new Event("input", {bubbles: true}))
	window.steps = {
		refusal() {
			fill((i) => i % 2 ? "typed " + i : "")
			save.click()
			return event("refused")
		},
		validation() {
			fill((i) => i % 2 ? "" : "typed " + i)
			const second = items()[1]
			type(second)
			return until(() => second.ariaInvalid)
		},
		async update() {
			const before = ticks.textContent, shown = until(() => ticks.textContent !== before)
			await fetch("/tick")
			return shown
		},
		async visit() {
			away.click()
			await event("visit")
			history.back()
			await event("visit")
			if (items()[0].value !== "typed 0") throw new Error("the entries are lost")
		},
		"rendering again"() {
			const count = items().length
			document.querySelector(".row button").click()
			return until(() => items().length < count)
		},
		acceptance() {
			fill((i) => "saved " + i)
			save.click()
			return event("accepted")
		},
		async "update of a plain form"() {
			const {morph, parsePage} = await import(client)
			const each = (html) => items().map((_, i) => html.replaceAll("#", i)).join("")
			const render = (version) => parsePage("<div><form method=post>" +
				each("<p>Row #<input type=hidden name=id value=#><input name=note><input type=radio name=r# value=a>" +
					"<input type=radio name=r# value=b>" + version + "</p>") +
				"</form>" + each("<form data-ls-form=f# data-ls-record=f#.>" + version + "</form>") + "</div>").body.firstChild
			const root = document.body.appendChild(document.importNode(render("old"), true))
			for (const field of root.querySelectorAll("[name=note],[value=b]")) field.type === "radio" ? field.checked = true : field.value = "typed"
			morph(root, render("new"))
		},
	}
}`

var longFormStepNames = []string{"refusal", "validation", "update", "visit", "rendering again", "acceptance", "update of a plain form"}

// openLongForm opens OrderForm with a number of rows, on a page with visits.
func openLongForm(t *testing.T, rows int) fixture.Window {
	s := fixture.NewSite(t, `<div data-ls-visit="/"><a id="away" href="/thanks">Away</a>`, fixture.Within(views.Object(fixture.Desks.Ref("a")), fixture.OrderView), `</div>`)
	stored := fixture.Order{Title: "long"}
	for i := range rows {
		stored.Lines = append(stored.Lines, fixture.OrderLine{Item: fmt.Sprint("item ", i)})
	}
	if _, err := fixture.SaveOrder.Ask(t.Context(), s.Runtime, fixture.Desks.Ref("a"), stored); err != nil {
		t.Fatal(err)
	}
	s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		if r.URL.Path != "/tick" {
			next.ServeHTTP(w, r)
		} else if _, err := fixture.TickDesk.Ask(r.Context(), s.Runtime, fixture.Desks.Ref("a"), 1); err != nil {
			t.Error(err)
		}
	})
	p := fixture.InChromium(t)
	s.Open(p)
	p.Eval(`window.client = "/lockstep/static/`+static.Digest()+`/lockstep.js";`+longFormSteps, nil)
	return p
}

func TestWorkForAFormIsLinearInItsRows(t *testing.T) {
	seedtest.Slow(t)
	const few, factor = 40, 8
	work := map[string][]int{}
	for _, rows := range []int{few, few * factor} {
		p := openLongForm(t, rows)
		p.Eval(countWork, nil)
		for _, step := range longFormStepNames {
			var count int
			p.Eval(fmt.Sprintf(`(work = 0, steps[%q]().then(() => work))`, step), &count)
			work[step] = append(work[step], count)
		}
	}
	for step, counts := range work {
		t.Logf("%s: %d", step, counts)
		if counts[1] > counts[0]*factor*3/2 {
			t.Errorf("%s: %d operations for %d rows, and %d for %d times as many", step, counts[0], few, counts[1], factor)
		}
	}
}
