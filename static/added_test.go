package static_test

import (
	"cmp"
	"context"
	"fmt"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/views"
)

// linesForm has no button that renders it again. The script addsLines adds its rows.
func linesForm(o order) templ.Component {
	return within(views.Form(saveOrder, "/order"), func(ctx context.Context) templ.Component {
		all := []any{`<input id="title"`, views.Field(ctx, "title", o.Title), `>`, views.FieldError("title"), `<select id="city" name="city"><option></option>`}
		if city := cmp.Or(views.Was(ctx, "city"), o.City); city != "" {
			all = append(all, `<option selected>`, city, `</option>`)
		}
		all = append(all, `</select><div id="lines">`)
		for row, line := range views.Rows(ctx, "lines", o.Lines) {
			all = append(all, `<p><input`, views.Field(ctx, row.Name("item"), line.Item), `>`, views.FieldError(row.Name("item")), `</p>`)
		}
		return parts(append(all, `</div><button id="more" type="button">More</button><button id="save">Save</button>`)...)
	})
}

var linesView = views.Component1("added_lines", wholeDesk, func(d desk) templ.Component {
	return parts(`<div><i id="ticks">`, d.Ticks, `</i>`, linesForm(d.Order), `</div>`)
})

const (
	defineAdd  = `window.add = (parent, tag, properties) => parent.appendChild(Object.assign(document.createElement(tag), properties));`
	addsLines  = defineAdd + `more.onclick = () => { add(add(lines, "p"), "input", {name: "lines." + (lines.children.length - 1) + ".item"}) }`
	shownLines = `[...lines.children].map((row) => row.firstChild.name + "=" + row.firstChild.value)`
)

func TestK5_RowsAndOptionsOfAScriptAreNotDoubled(t *testing.T) {
	p := inChromium(t)
	for name, body := range map[string]templ.Component{
		"outside of components": within(views.Object(desks.Ref("a")), linesForm(order{}), laterTicksView),
		"merged":                parts(`<div data-ls-merge>`, within(views.Object(desks.Ref("a")), linesView, laterTicksView), `</div>`),
	} {
		t.Run(name, func(t *testing.T) {
			s := newSite(t, body)
			s.tick("a")
			s.open(p)
			p.Eval(addsLines, nil)
			p.Eval(`add(city, "option", {text: "Graz"}).selected = true`, nil)
			p.Click("#more")
			p.Type("#lines input", "nails")
			arrived, release := s.holdFirst(isSubmit)
			p.Click("#save")
			arrived()
			p.Click("#lines input")
			p.Keys("!")
			release()
			wantOutcomes(t, p, "refused")
			wantJS(t, p, shownLines, "lines.0.item=nails!")
			wantJS(t, p, `[lines.contains(document.activeElement), city.length, city.value]`, "true,2,Graz")
			s.deliver(p, order{Title: "abc"})
			wantJS(t, p, shownLines, "lines.0.item=nails!")

			enter(p, "#title", "mine")
			p.Click("#save")
			wantOutcomes(t, p, "accepted")
			s.wantStored("MINE,Graz,")
			if got := fmt.Sprint(s.desk("a").Order.Lines); got != "[{nails!}]" {
				t.Errorf("the stored lines are %s", got)
			}
			if name == "merged" {
				p.Click("#more")
				p.Type("#lines p:last-child input", "glue")
				p.Click("#save")
				wantOutcomes(t, p, "accepted")
				wantJS(t, p, shownLines, "lines.0.item=nails!,lines.1.item=glue")
			}
		})
	}
}

func TestK5_AcceptanceRemovesHiddenInputsThatTheUserHasAdded(t *testing.T) {
	s, p := newSite(t, within(views.Object(desks.Ref("a")), linesForm(order{}), laterTicksView)), inChromium(t)
	s.open(p)
	p.Eval(defineAdd+`add(save.form, "input", {type: "hidden", name: "country", value: "Vienna"})
		more.onclick = () => { add(add(lines, "p", {textContent: "Graz"}), "input", {type: "hidden", name: "password", value: "Graz"}) }`, nil)
	p.Type("#title", "abc")
	p.Click("#more")
	p.Click("#save")
	wantOutcomes(t, p, "accepted")
	s.wantStored("ABC,,Vienna")
	wantJS(t, p, `[lines.textContent, new FormData(save.form).has("password"), save.form.country.value]`, ",false,Vienna")
}
