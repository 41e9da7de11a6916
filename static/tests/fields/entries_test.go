package fields_test

import (
	"context"
	"net/http"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

func TestWebComponentWithPropertiesOfAFieldCausesNoException(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		s := fixture.NewSite(t, `<div data-ls-visit="/">`, fixture.Within(views.Object(fixture.Desks.Ref("a")), fixture.OrderView), `<form id="filter" data-ls-typing></form></div>`)
		s.Open(p)
		p.Click("#add")
		p.WaitFor(`document.activeElement.name === "lines.0.item"`)
		p.Eval(fixture.DefineComponent+`
			window.problems = []
			addEventListener("error", (event) => problems.push(event.message))
			addEventListener("unhandledrejection", (event) => problems.push(String(event.reason)))`, nil)
		// Typing in the filter starts a visit after 150 ms, which removes the component. It waits for the end of the loop.
		p.Eval(`window.held = []
			window.later = setTimeout.bind(window)
			window.setTimeout = (f, ms) => ms === 150 ? void held.push(f) : later(f, ms)`, nil)
		for _, parent := range []string{"title.form", "filter", "document.body"} {
			for _, form := range []string{"", "filter"} {
				p.Eval(`void `+parent+`.append(Object.assign(document.createElement("x-input"), {form: "`+form+`"}))`, nil)
				p.Click("x-input")
				p.Keys("ab\r")
				fixture.WantJS(t, p, `document.querySelector("x-input").shadowRoot.firstChild.value`, "ab")
				p.Click("#password")
				p.Eval(`{
					const component = document.querySelector("x-input")
					for (const type of ["change", "reset"]) component.dispatchEvent(new Event(type, {bubbles: true}))
					component.remove()
				}`, nil)
			}
		}
		p.Eval(`addEventListener("lockstep:visit", () => { window.isVisited = true })
			window.setTimeout = later
			held.forEach((f) => f())`, nil)
		p.WaitFor(`window.isVisited`)
		fixture.Enter(p, "#title", "long")
		p.Type(".row input", "tea\r")
		fixture.WantOutcomes(t, p, "accepted")
		fixture.WantJS(t, p, `problems.join()`, "")
		p.Quiet()
	})
}

func TestS14_RestoredValueHasNoErrorUntilTheUserLeavesItsField(t *testing.T) {
	s, p := fixture.OrderSite(t), fixture.InChromium(t)
	// A browser restores values before the client starts, and Chromium sends events for them afterwards. Timers fire at
	// once, so that a check would be counted before the test goes on.
	p.BeforeEveryPage(`{
		document.addEventListener("readystatechange", () => { if (document.readyState === "interactive") title.value = "x" })
		addEventListener("load", () => ["input", "change"].forEach((type) => title.dispatchEvent(new Event(type, {bubbles: true}))))
		const later = setTimeout, send = fetch
		window.setTimeout = (f, ms) => later(f, ms === 300 ? 0 : ms)
		window.checks = 0
		window.fetch = (url, options) => (checks += options?.method === "POST", send(url, options))
	}`)
	s.Open(p)
	p.WaitFor(`document.readyState === "complete"`)
	s.Push(p)
	fixture.WantJS(t, p, `[title.value, checks, `+fixture.ShownErrors+`]`, "x,0,")
	p.Click("#title")
	p.Click("#password")
	fixture.WaitJS(p, fixture.ShownErrors, "title: Enter <3> letters.")
}

const (
	storedDrafts = `sessionStorage["lockstep:drafts"]`
	noteValues   = `[...document.querySelectorAll("form :is(input,select):not([type=hidden])")].map((f) => f.type === "checkbox" ? f.checked : f.value)`
)

// newNoteForm serves a form with these fields. Its submits lead to a sign-in page.
func newNoteForm(t *testing.T, fields string) *fixture.Site {
	s := fixture.NewSite(t, fixture.Within(views.Object(fixture.Desks.Ref("a")), fixture.Within(views.Form(fixture.AddNote, "/note/a"), fields, `<button id="send">Send</button>`)))
	s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		if fixture.IsSubmit(r) {
			http.Redirect(w, r, "/plain", http.StatusSeeOther)
		} else {
			next.ServeHTTP(w, r)
		}
	})
	return s
}

// openNoteForm opens the page of newNoteForm.
func openNoteForm(t *testing.T, fields string) (*fixture.Site, fixture.Window) {
	s, p := newNoteForm(t, fields), fixture.InChromium(t)
	s.Open(p)
	return s, p
}

func TestS10_DraftForASignInHasNoSecretsAndNoHiddenValues(t *testing.T) {
	s, p := openNoteForm(t, `<input type="hidden" name="id" value="private 1"><input id="text" name="text">
		<p>Ann <input type="hidden" name="who" value="private 2"><input name="tag"></p>
		<p>Bob <input type="hidden" name="who" value="private 3"><input id="bob" name="tag"></p>
		<input type="hidden" name="rows.0.id" value="private 4"><input id="row" name="rows.0.qty">
		<input id="word" name="word" type="password"><input id="shown" name="shown" type="password">
		<input id="card" name="card" autocomplete="cc-number"><input id="code" name="code" autocomplete="one-time-code">`)
	for _, id := range []string{"word", "shown", "card", "code"} {
		p.Type("#"+id, "private")
	}
	p.Eval(`shown.type = "text"`, nil)
	for _, id := range []string{"text", "bob", "row"} {
		p.Type("#"+id, id)
	}
	p.Click("#send")
	p.WaitFor(`document.title === "Plain"`)
	if draft := p.String(storedDrafts); strings.Contains(draft, "private") {
		t.Errorf("the tab has stored %s", draft)
	}
	s.Open(p)
	fixture.WantJS(t, p, noteValues, "text,,bob,row,,,,")
}

func TestU6_DraftOfASignInPassesBetweenTheLastReleaseAndThisBuild(t *testing.T) {
	released, current := fixture.EntryOfLastRelease(t), fixture.Path("static/dist/lockstep.js")
	for name, c := range map[string]struct{ writer, reader string }{"deploy": {released, current}, "rollback": {current, released}} {
		t.Run(name, func(t *testing.T) {
			s, p := newNoteForm(t, `<input type="hidden" name="id" value="7"><input id="text" name="text">
				<input type="hidden" name="rows.0.id" value="3"><input id="row" name="rows.0.qty">`), fixture.InChromium(t)
			s.Set(func() { s.Entry = c.writer })
			s.Open(p)
			p.Type("#text", "hello")
			p.Type("#row", "12")
			p.Click("#send")
			p.WaitFor(`document.title === "Plain"`)

			s.Set(func() { s.Entry = c.reader })
			s.Open(p)
			fixture.WantJS(t, p, noteValues, "hello,12")
			fixture.WantJS(t, p, `document.forms[0].innerText.includes("This form may not have been sent.")`, "true")
			s.Open(p) // a draft returns once
			fixture.WantJS(t, p, noteValues, ",")
		})
	}
}

func TestS29_EntriesReturnToTheirRowsAfterBack(t *testing.T) {
	names := []string{"Ann", "Bob", "Cy"}
	var s *fixture.Site
	s = fixture.NewSite(t, `<div data-ls-visit="/"><a id="away" href="/thanks">Away</a>`, fixture.Within(views.Object(fixture.Desks.Ref("a"))),
		func(context.Context) templ.Component {
			var alike, indexed []any
			s.Set(func() {
				for i, name := range names {
					alike = append(alike, `<p>`, name, `<input class="`, name, `" name="note"></p>`)
					indexed = append(indexed, `<input type="hidden" name="rows.`, i, `.id" value="`, name, `">`,
						`<input class="row-`, name, `" id="qty`, i, `" name="rows.`, i, `.qty">`)
				}
			})
			return fixture.Parts(`<form method="post">`, fixture.Parts(alike...), `</form><form method="post">`, fixture.Parts(indexed...), `</form>`)
		}, `</div>`)
	p := fixture.InChromium(t)
	p.Goto(s.URL)
	p.Eval(`window.visits = 0; addEventListener("lockstep:visit", () => visits++)`, nil)
	for _, field := range []string{"Ann", "Cy", "row-Ann", "row-Cy"} {
		p.Type("."+field, field)
	}
	p.Click("#away")
	p.WaitFor(`visits === 1`)
	s.Set(func() { names = []string{"Cy", "Dan", "Bob"} })
	p.Eval(fixture.GoBack, nil)
	p.WaitFor(`visits === 2`)
	fixture.WantJS(t, p, noteValues, "Cy,,,row-Cy,,")
}

// openWithVisits opens a page with these fields. The function that it returns runs a script, and waits for its visit.
func openWithVisits(t *testing.T, fields string) (fixture.Window, func(js string)) {
	s := fixture.NewSite(t, `<div data-ls-visit="/"><a id="away" href="/thanks">Away</a><a id="filter" href="/?q=1">Filter</a>`,
		fixture.Within(views.Object(fixture.Desks.Ref("a"))), `<form method="post">`, fields, `</form></div>`)
	p := fixture.InChromium(t)
	p.Goto(s.URL)
	p.Eval(`addEventListener("lockstep:visit", () => window.hasArrived = true)`, nil)
	return p, func(js string) {
		p.Eval(`window.hasArrived = false; `+js, nil)
		p.WaitFor(`hasArrived`)
	}
}

func TestS29_EmptiedSelectIsEmptyAfterBack(t *testing.T) {
	p, visit := openWithVisits(t, `<select id="tags" name="tags" multiple><option selected>a<option>b</select>`)
	visit(`tags.selectedIndex = -1; away.click()`)
	visit(fixture.GoBack)
	fixture.WantJS(t, p, `tags.selectedOptions.length`, "0")
}

func TestS29_EntryThatWasRemovedAfterBackDoesNotReturn(t *testing.T) {
	p, visit := openWithVisits(t, `<input id="text" name="text">`)
	p.Type("#text", "once")
	visit(`away.click()`)
	visit(fixture.GoBack)
	fixture.WantJS(t, p, `text.value`, "once")
	visit(`text.form.reset(); filter.click()`)
	visit(`away.click()`)
	visit(`history.go(-2)`)
	fixture.WantJS(t, p, `location.search + text.value`, "")
}

func TestR51_EntriesMadeDuringASubmitSurviveItsAcceptance(t *testing.T) {
	form := views.Form(fixture.AddNote, "/note/a", views.FormAttrs(templ.Attributes{"id": "f"}))
	s := fixture.NewSite(t, fixture.Within(views.Object(fixture.Desks.Ref("a")), fixture.Within(form, fixture.NoteFields("n"),
		`<input id="file" type="file"><select id="tags" multiple><option selected>a</select>`)), `<input id="outside" form="f">`)
	p := fixture.InChromium(t)
	s.Open(p)
	arrived, release := s.HoldFirst(fixture.IsSubmit)
	p.Type("#n", "first\r")
	arrived()
	p.Type("#outside", "second")
	p.Eval(`{
		const choice = new DataTransfer()
		choice.items.add(new File(["text"], "second.txt"))
		file.files = choice.files
		tags.selectedIndex = -1
	}`, nil)
	release()
	fixture.WantOutcomes(t, p, "accepted")
	p.WaitFor(`n.value === ""`)
	fixture.WantJS(t, p, `[outside.value, file.files[0]?.name, tags.value]`, "second,second.txt,")
}

func TestR50_WebComponentWithASelectionKeepsTheFocusWhenItMoves(t *testing.T) {
	const component, others = `<x-input id="x" tabindex="0">x</x-input>`, `<p id="a"></p><p id="b"></p>`
	p, update := openRows(t, component+others)
	p.Eval(`delete Element.prototype.moveBefore; x.selectionStart = 0; x.focus()`, nil)
	update(others + component)
	fixture.WantJS(t, p, `document.activeElement.id`, "x")
	p.Quiet()
}

func TestS39_EntryInARowWithoutHiddenValuesReturnsToItsItemAfterBack(t *testing.T) {
	s := fixture.NewSite(t, `<div data-ls-visit="/"><a id="away" href="/thanks">Away</a>`, fixture.Within(views.Object(fixture.Desks.Ref("a")), fixture.OrderView), `</div>`)
	store := func(lines ...fixture.OrderLine) {
		if _, err := fixture.SaveOrder.Ask(t.Context(), s.Runtime, fixture.Desks.Ref("a"), fixture.Order{Title: "long", Lines: lines}); err != nil {
			t.Fatal(err)
		}
	}
	store(fixture.OrderLine{Item: "tea"}, fixture.OrderLine{Item: "milk"}, fixture.OrderLine{Item: "eggs"})
	p := fixture.InChromium(t)
	s.Open(p)
	p.Eval(`window.visits = 0; addEventListener("lockstep:visit", () => visits++)`, nil)
	p.Type("[value=tea]", "1")
	p.Type("[value=eggs]", "2")
	p.Eval(`away.click()`, nil)
	p.WaitFor(`visits === 1`)
	store(fixture.OrderLine{Item: "milk"}, fixture.OrderLine{Item: "eggs"})
	p.Eval(fixture.GoBack, nil)
	p.WaitFor(`visits === 2`)
	fixture.WantJS(t, p, `[...document.querySelectorAll(".row input")].map((field) => field.value)`, "milk,eggs2")
}
