package views

import (
	"context"
	"fmt"
	"html"
	"slices"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/internal/form"
	"github.com/lockstep-go/lockstep/internal/form/editform"
)

// editForm is a form whose input is an actors.Edit, while it is rendered.
type editForm struct {
	*formComponent
	tokens   editform.Form
	frame    frame
	children templ.Component
}

func (c *formComponent) editIn(f frame, children templ.Component) editForm {
	e := editForm{formComponent: c, children: children, tokens: editform.Form{Name: c.name, Record: c.record, Keys: [][]byte{nil}}, frame: f}
	if c.def != nil {
		e.tokens.Name = c.def.Name + "." + c.name
	}
	if f.page.Sealer != nil { // a preview has none
		e.tokens.Keys = f.page.Sealer.FormKeys()
	}
	return e
}

// complete fills the fields of the form's content, which are those of the page from an index on. It returns the content, and the hidden
// inputs that precede it.
func (e editForm) complete(ctx context.Context, content []byte, firstField int) (filled []byte, hidden []editform.Hidden, _ error) {
	page := e.frame.page
	content, rendering, filled := e.describeWithOptions(content, firstField)
	if err := e.check(rendering, page.fields[firstField:]); err != nil {
		return nil, nil, err
	}
	if !rendering.IsResolved && page.form.inComponent {
		e.warnAboutAction()
	}
	if e.frame.outcome() == nil || page.edit == nil {
		if e.frame.outcome() != nil {
			filled = page.fillFields(content)
		}
		return settleValues(filled), rendering.Tokens(), nil
	}
	stored := rendering
	if rendering.NeedsStored(page.edit) {
		var err error
		if stored, err = e.describeStored(ctx); err != nil {
			return nil, nil, err
		}
	}
	again := rendering.Again(page.edit, stored, page.translate)
	for i := firstField; i < len(page.fields); i++ {
		f := &page.fields[i]
		if f.isOvertaken = again.Overtaken[f.name]; again.Fresh[e.tokens.FieldOf(f.name)] || page.edit.IsReset(f.name) {
			f.sent = nil
		}
	}
	return e.showConflicts(settleValues(page.fillFields(content)), again.Conflicts), again.Hidden, nil
}

// describeWithOptions is describe after each select has got an option for its stored value, and each file input a base. It first returns the
// content with these.
func (e editForm) describeWithOptions(content []byte, firstField int) ([]byte, *editform.Rendering, []byte) {
	content = e.markFileInputs(content)
	rendering, filled := e.describe(content, firstField)
	if names := rendering.SelectsWithoutValue(); len(names) > 0 {
		content = withEmptyOptions(content, names)
		rendering, filled = e.describe(content, firstField)
	}
	return content, rendering, filled
}

// describe returns what the form shows without the entries of a request, and that content.
func (e editForm) describe(content []byte, firstField int) (*editform.Rendering, []byte) {
	page := e.frame.page
	shown := editform.Content{
		Actions: []string{e.action}, Values: map[string]any{}, Lists: map[string]editform.List{}, Language: page.Language,
		Resized: map[string]bool{}, Removable: map[string]bool{}, Place: e.place(),
	}
	pristine := &rendering{fields: page.fields}
	if e.frame.outcome() != nil {
		pristine.fields = slices.Clone(page.fields)
	}
	for i := firstField; i < len(page.fields); i++ {
		f := &pristine.fields[i]
		if shown.Values[f.name] == nil {
			shown.Values[f.name] = f.value
		}
		if f.sent != nil { // only the rendering that is sent records its times
			f.sent, f.form = nil, &openForm{input: e.input}
		}
	}
	filled := pristine.fillFields(content)
	readControls(filled, e.frame.scope != nil, &shown)
	page.form.emptySelects = map[string]bool{}
	for _, c := range shown.Controls {
		if c.IsEmptySelect() {
			page.form.emptySelects[c.Name] = true
		}
	}
	byRow := hiddenByRow(slices.Collect(controls(filled)))
	for _, l := range page.form.lists {
		paths, _ := l.items.chooseKey(l.hiddenInputs(byRow), l.isUpdatedAlone)
		shown.Lists[l.name] = editform.List{Items: l.items.slice, Keys: l.items.keysBy(paths), Rows: l.rows}
	}
	return e.tokens.Render(shown), filled
}

// place returns where the form is. Updates render a component without its page, and the page must not differ from them.
func (e editForm) place() editform.Place {
	page := e.frame.page
	at := editform.Place{Post: editform.Post{Address: page.posted, Edit: page.edit}}
	if !page.form.inComponent {
		at.Page = page.Address
	}
	if e.def != nil {
		at.Actor = e.frame.scope.actor.ID
	}
	return at
}

// describeStored renders the content of the form a second time, without the rows and the entries of the request.
func (e editForm) describeStored(ctx context.Context) (*editform.Rendering, error) {
	pristine, content, err := e.frame.renderWithoutOutcome(ctx, e.children)
	if err != nil {
		return nil, err
	}
	e.frame = pristine
	_, stored, _ := e.describeWithOptions(content, 0)
	return stored, nil
}

// check finds the fields whose tokens would be missing or out of date. In tests it returns a mistake as an error. In a program it logs one for
// each form, because the other fields still work.
func (e editForm) check(rendering *editform.Rendering, fields []field) error {
	name, mistake := rendering.Mistake, "the rows of a list in an edit form must come from views.Rows, with the slice that the record has"
	if i := slices.IndexFunc(fields, func(f field) bool { return f.isUpdatedAlone }); i >= 0 {
		name, mistake = fields[i].name, "a field of an edit form is in a component that is updated without the form: put the whole form into it"
	}
	if name == "" {
		return nil
	}
	if testing.Testing() {
		return fmt.Errorf("field %q: %s", name, mistake)
	}
	e.frame.page.reportField(mistake, e.what, name)
	return nil
}

func (e editForm) warnAboutAction() {
	e.frame.page.reportMistake("an edit form in a component has a relative action, so a visitor can use its fields to change other records: "+
		"the action must name the record, and begin with a slash", "form", e.what)
}

// withTokens adds the tokens to the start of a form, which ends with its hidden fields.
//
// After Back, Chromium restores what the user had typed into the page that it has loaded again. That would give the entries the tokens of a
// record that the user has not seen. It knows a form by the names of its first two fields, so the first name changes with the tokens.
func withTokens(start string, tokens []editform.Hidden) string {
	inputs := hiddenInputs(tokens)
	first := strings.LastIndex(start, formIDField)
	return start[:first] + hiddenInputs([]editform.Hidden{{Name: fieldRendering + string(form.MarkOf(inputs, ""))}}) + start[first:] + inputs
}

// fieldRendering begins the name of the first field of an edit form. Nothing reads its value.
const fieldRendering = "_ls_rendering:"

// hiddenInputs returns the HTML of tokens. A browser would restore those of an earlier visit into fields without autocomplete="off".
func hiddenInputs(inputs []editform.Hidden) string {
	var b strings.Builder
	for _, input := range inputs {
		b.WriteString(`<input type="hidden" name="` + html.EscapeString(input.Name) + `" value="` + html.EscapeString(input.Value) + `" autocomplete="off">`)
	}
	return b.String()
}
