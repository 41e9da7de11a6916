package fields_test

import (
	"cmp"
	"context"
	"fmt"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

// linesForm has no button that renders it again. The script addsLines adds its rows.
func linesForm(o fixture.Order) templ.Component {
	return fixture.Within(views.Form(fixture.SaveOrder, "/order"), func(ctx context.Context) templ.Component {
		all := []any{`<input id="title"`, views.Field(ctx, "title", o.Title), `>`, views.FieldError("title"), `<select id="city" name="city"><option></option>`}
		if city := cmp.Or(views.Was(ctx, "city"), o.City); city != "" {
			all = append(all, `<option selected>`, city, `</option>`)
		}
		all = append(all, `</select><div id="lines">`)
		for row, line := range views.Rows(ctx, "lines", o.Lines) {
			all = append(all, `<p><input`, views.Field(ctx, row.Name("item"), line.Item), `>`, views.FieldError(row.Name("item")), `</p>`)
		}
		return fixture.Parts(append(all, `</div><button id="more" type="button">More</button><button id="save">Save</button>`)...)
	})
}

var linesView = views.Component1("added_lines", fixture.WholeDesk, func(d fixture.Desk) templ.Component {
	return fixture.Parts(`<div><i id="ticks">`, d.Ticks, `</i>`, linesForm(d.Order), `</div>`)
})

const (
	defineAdd  = `window.add = (parent, tag, properties) => parent.appendChild(Object.assign(document.createElement(tag), properties));`
	addsLines  = defineAdd + `more.onclick = () => { add(add(lines, "p"), "input", {name: "lines." + (lines.children.length - 1) + ".item"}) }`
	shownLines = `[...lines.children].map((row) => row.firstChild.name + "=" + row.firstChild.value)`
)

func TestK5_RowsAndOptionsOfAScriptAreNotDoubled(t *testing.T) {
	p := fixture.InChromium(t)
	for name, body := range map[string]templ.Component{
		"outside of components": fixture.Within(views.Object(fixture.Desks.Ref("a")), linesForm(fixture.Order{}), fixture.LaterTicksView),
		"merged":                fixture.Parts(`<div data-ls-merge>`, fixture.Within(views.Object(fixture.Desks.Ref("a")), linesView, fixture.LaterTicksView), `</div>`),
	} {
		t.Run(name, func(t *testing.T) {
			s := fixture.NewSite(t, body)
			s.Tick("a")
			s.Open(p)
			p.Eval(addsLines, nil)
			p.Eval(`add(city, "option", {text: "Graz"}).selected = true`, nil)
			p.Click("#more")
			p.Type("#lines input", "nails")
			arrived, release := s.HoldFirst(fixture.IsSubmit)
			p.Click("#save")
			arrived()
			p.Click("#lines input")
			p.Keys("!")
			release()
			fixture.WantOutcomes(t, p, "refused")
			fixture.WantJS(t, p, shownLines, "lines.0.item=nails!")
			fixture.WantJS(t, p, `[lines.contains(document.activeElement), city.length, city.value]`, "true,2,Graz")
			s.Deliver(p, fixture.Order{Title: "abc"})
			fixture.WantJS(t, p, shownLines, "lines.0.item=nails!")

			fixture.Enter(p, "#title", "mine")
			p.Click("#save")
			fixture.WantOutcomes(t, p, "accepted")
			s.WantStored("MINE,Graz,")
			if got := fmt.Sprint(s.Desk("a").Order.Lines); got != "[{nails!}]" {
				t.Errorf("the stored lines are %s", got)
			}
			if name == "merged" {
				p.Click("#more")
				p.Type("#lines p:last-child input", "glue")
				p.Click("#save")
				fixture.WantOutcomes(t, p, "accepted")
				fixture.WantJS(t, p, shownLines, "lines.0.item=nails!,lines.1.item=glue")
			}
		})
	}
}

func TestK5_AcceptanceRemovesHiddenInputsThatTheUserHasAdded(t *testing.T) {
	s, p := fixture.NewSite(t, fixture.Within(views.Object(fixture.Desks.Ref("a")), linesForm(fixture.Order{}), fixture.LaterTicksView)), fixture.InChromium(t)
	s.Open(p)
	p.Eval(defineAdd+`add(save.form, "input", {type: "hidden", name: "country", value: "Vienna"})
		more.onclick = () => { add(add(lines, "p", {textContent: "Graz"}), "input", {type: "hidden", name: "password", value: "Graz"}) }`, nil)
	p.Type("#title", "abc")
	p.Click("#more")
	p.Click("#save")
	fixture.WantOutcomes(t, p, "accepted")
	s.WantStored("ABC,,Vienna")
	fixture.WantJS(t, p, `[lines.textContent, new FormData(save.form).has("password"), save.form.country.value]`, ",false,Vienna")
}

// recordSent lists what each submit has sent for a name in window.sent.
func recordSent(name string) string {
	return fmt.Sprintf(`window.sent = []; addEventListener("submit", ({target}) => sent.push(new FormData(target).getAll(%q).join("+")));`, name)
}

func TestK5_RefusalRemovesTheTokenThatAScriptAddsToEachSubmit(t *testing.T) {
	s, p := fixture.NewSite(t, fixture.Within(views.Object(fixture.Desks.Ref("a")), linesForm(fixture.Order{}), fixture.LaterTicksView)), fixture.InChromium(t)
	s.Open(p)
	p.Eval(defineAdd+recordSent("password")+`let count = 0
		const addToken = () => add(save.form, "input", {type: "hidden", name: "password", value: ++count})
		more.onclick = () => { add(save.form, "input", {type: "hidden", name: "country", value: "at"}) }
		save.form.onsubmit = () => { addToken() }
		window.askProvider = () => {
			save.form.onsubmit = null
			save.onclick = (event) => { event.preventDefault(); setTimeout(() => { addToken(); save.form.requestSubmit() }) }
		}`, nil)
	p.Click("#more")
	p.Click("#save")
	fixture.WantOutcomes(t, p, "refused")
	p.Eval(`askProvider()`, nil)
	p.Click("#save")
	fixture.WantOutcomes(t, p, "refused")
	p.Type("#title", "abc")
	p.Click("#save")
	fixture.WantOutcomes(t, p, "accepted")
	fixture.WantJS(t, p, `sent`, "1,2,3")
	s.WantStored("ABC,,at")
}

// addsProducts adds up to two rows, each with an item and a hidden value.
const addsProducts = defineAdd + `more.onclick = () => {
	const index = lines.children.length, row = add(lines, "p")
	add(row, "input", {name: "lines." + index + ".item", defaultValue: "nails"})
	add(row, "input", {name: ["country", "password"][index], type: "hidden", value: "box"})
}`

func TestK5_AcceptanceRemovesRowsThatTheUserHasAdded(t *testing.T) {
	s, p := fixture.NewSite(t, fixture.Within(views.Object(fixture.Desks.Ref("a")), linesForm(fixture.Order{}), fixture.LaterTicksView)), fixture.InChromium(t)
	s.Open(p)
	p.Eval(addsProducts, nil)
	p.Type("#title", "abc")
	p.Click("#more")
	p.Click("#more")
	arrived, release := s.HoldFirst(fixture.IsSubmit)
	p.Click("#save")
	arrived()
	fixture.Enter(p, "#lines p:last-child input", "glue")
	release()
	fixture.WantOutcomes(t, p, "accepted")
	fixture.WantJS(t, p, shownLines, "lines.1.item=glue")
}

var productsView = views.Component1("added_products", fixture.WholeDesk, func(d fixture.Desk) templ.Component {
	all := []any{`<div id="lines">`}
	for i, line := range d.Order.Lines {
		all = append(all, `<p><input name="lines.`, i, `.item" value="`, line.Item, `"><input name="lines.`, i, `.unit" type="hidden" value="box"></p>`)
	}
	return fixture.Parts(`<div>`, fixture.Within(views.Form(fixture.SaveOrder, "/order"), append(all, `</div><button id="more" type="button">More</button>`)...), `</div>`)
})

func TestK5_RowOfAnotherUserDoesNotReplaceThatOfAScript(t *testing.T) {
	s, p := fixture.NewSite(t, `<div data-ls-merge>`, fixture.Within(views.Object(fixture.Desks.Ref("a")), productsView, fixture.LaterTicksView), `</div>`), fixture.InChromium(t)
	s.Tick("a")
	s.Open(p)
	p.Eval(addsProducts, nil)
	p.Click("#more")
	p.Eval(`lines.firstChild.lastChild.name = "lines.0.unit"`, nil)
	fixture.Enter(p, "#lines input", "mine")
	s.Deliver(p, fixture.Order{Title: "abc", Lines: []fixture.OrderLine{{Item: "theirs"}}})
	fixture.WantJS(t, p, `[...lines.children].map((row) => row.firstChild.value + " " + row.lastChild.value).sort()`, "mine box,theirs box")
}

func TestK5_FileInARowOfAScriptSurvivesARefusal(t *testing.T) {
	form := fixture.Within(views.Form(fixture.Attach, "/attach/a"), func(ctx context.Context) templ.Component {
		all := []any{`<div id="lines">`}
		if views.Was(ctx, "text") != "" {
			all = append(all, `<p><input`, views.Field(ctx, "text", ""), `><input type="file" name="file"></p>`)
		}
		return fixture.Parts(append(all, `</div><button id="save">Save</button>`)...)
	})
	s, p := fixture.NewSite(t, fixture.Within(views.Object(fixture.Desks.Ref("a")), form, fixture.LaterTicksView)), fixture.InChromium(t)
	s.Open(p)
	p.Eval(defineAdd+`const row = add(lines, "p"), choice = new DataTransfer()
		choice.items.add(new File(["text"], "a.txt"))
		add(row, "input", {name: "text"})
		add(row, "input", {name: "file", type: "file"}).files = choice.files`, nil)
	p.Type("#lines input", "bad")
	p.Click("#save")
	fixture.WantOutcomes(t, p, "refused")
	fixture.WantJS(t, p, `lines.children.length`, "1")
	fixture.Enter(p, "#lines input", "good")
	p.Click("#save")
	fixture.WantOutcomes(t, p, "accepted")
	s.WantNotes("a", "good:a.txt")
}

// detailView has one form element for the record that the stored city names.
var detailView = views.Component1("added_detail", fixture.WholeDesk, func(d fixture.Desk) templ.Component {
	return fixture.Parts(`<div><form id="detail" method="post" action="/`, d.Order.City, `"><x-note id="note" name="note" value=""></x-note>`,
		`<div id="lines"></div><button id="more" type="button">More</button></form></div>`)
})

func TestK2_EntriesOfScriptsDoNotPassToAnotherAction(t *testing.T) {
	s, p := fixture.NewSite(t, `<div data-ls-merge>`, fixture.Within(views.Object(fixture.Desks.Ref("a")), detailView, fixture.LaterTicksView), `</div>`), fixture.InChromium(t)
	s.StoreOrder(fixture.Order{Title: "abc", City: "one"})
	s.Open(p)
	p.Eval(addsProducts+`
		add(detail, "input", {type: "hidden", name: "zone", value: "Vienna"})
		customElements.define("x-note", class extends HTMLElement { value = "" })
		note.textContent = "Note"
		note.onclick = () => { note.value = "mine" }`, nil)
	p.Click("#note")
	p.Click("#more")
	const values = `[note.value, ...new FormData(detail).values()]`
	s.Deliver(p, fixture.Order{Title: "new", City: "one"})
	fixture.WantJS(t, p, values, "mine,nails,box,Vienna")
	s.Deliver(p, fixture.Order{Title: "new", City: "two"})
	fixture.WantJS(t, p, values, ",Vienna")

	p.Eval(`detail.action = "/three"`, nil) // the entries that follow are made for this address
	p.Click("#note")
	p.Click("#more")
	s.Deliver(p, fixture.Order{Title: "new", City: "three"})
	fixture.WantJS(t, p, values, "mine,nails,box,Vienna")
}

// sizeView has a widget in one form element for the record that the stored city names.
var sizeView = views.Component1("added_size", fixture.WholeDesk, func(d fixture.Desk) templ.Component {
	return fixture.Parts(`<div><form id="detail" method="post" action="/`, d.Order.City, `"><div data-ls-whole>`,
		`<select id="size" name="size"><option>small</option><option>large</option></select></div></form></div>`)
})

func TestK3_WidgetShowsNoChoiceThatWasMadeForAnotherAction(t *testing.T) {
	fixture.InBothModes(t, func(t *testing.T, p fixture.Window, attribute string) {
		s := fixture.NewSite(t, `<div `+attribute+`>`, fixture.Within(views.Object(fixture.Desks.Ref("a")), sizeView, fixture.LaterTicksView), `</div>`)
		s.StoreOrder(fixture.Order{Title: "abc", City: "one"})
		s.Open(p)
		p.Eval(defineAdd+`void Lockstep.watch("#size", (select) => {
			const picker = add(select.parentNode, "button", {id: "picker", type: "button", textContent: select.value})
			picker.onclick = () => { picker.textContent = select.value = "large" }
		})`, nil)
		p.Click("#picker")
		s.Deliver(p, fixture.Order{Title: "new", City: "one"})
		fixture.WantJS(t, p, `[picker.textContent, size.value]`, "large,large")
		s.Deliver(p, fixture.Order{Title: "new", City: "two"})
		fixture.WantJS(t, p, `[picker.textContent, size.value]`, "small,small")
	})
}

func TestK5_RefusalEnablesWhatAScriptHasDisabledForTheSubmit(t *testing.T) {
	form := fixture.Within(views.Form(fixture.SaveOrder, "/order"), `<fieldset id="set"><input id="title" name="title"><input id="city" name="city"><button id="save">Save</button></fieldset>`)
	s, p := fixture.NewSite(t, fixture.Within(views.Object(fixture.Desks.Ref("a")), form, fixture.LaterTicksView)), fixture.InChromium(t)
	s.Open(p)
	p.Eval(`city.readOnly = true // as a date picker does
		save.form.onsubmit = () => { setTimeout(() => { set.disabled = title.readOnly = save.form.inert = true; save.form.className = "loading" }) }`, nil)
	arrived, release := s.HoldFirst(fixture.IsSubmit)
	p.Click("#save")
	arrived()
	p.WaitFor(`set.disabled`)
	release()
	fixture.WantOutcomes(t, p, "refused")
	fixture.WantJS(t, p, `[set.disabled, title.readOnly, save.form.inert, city.readOnly, save.form.className]`, "false,false,false,true,")
}

// cartView has a row with a hidden input once the order has a city.
var cartView = views.Component1("added_cart", fixture.WholeDesk, func(d fixture.Desk) templ.Component {
	if d.Order.City == "" {
		return fixture.Parts(`<div id="cart"></div>`)
	}
	return fixture.Parts(`<div id="cart"><p><input type="hidden" name="city" value="`, d.Order.City, `">`, d.Order.City, `</p></div>`)
})

func TestK5_AcceptanceKeepsTheRowsOfAComponentInTheForm(t *testing.T) {
	form := fixture.Within(views.Form(fixture.SaveOrder, "/order"), `<input id="title" name="title">`, cartView, `<button id="save">Save</button>`)
	s, p := fixture.NewSite(t, fixture.Within(views.Object(fixture.Desks.Ref("a")), form, fixture.LaterTicksView)), fixture.InChromium(t)
	s.Open(p)
	p.Type("#title", "abc")
	s.Deliver(p, fixture.Order{Title: "new", City: "Graz"})
	p.Eval(`window.row = cart.firstChild; null`, nil)
	p.Click("#save")
	fixture.WantOutcomes(t, p, "accepted")
	s.WantStored("ABC,Graz,")
	fixture.WantJS(t, p, `[cart.textContent, row.isConnected]`, "Graz,true")
}
