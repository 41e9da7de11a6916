package views

import (
	"bytes"
	"context"
	"fmt"
	"html"
	"slices"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/internal/editform"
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
func (e editForm) complete(ctx context.Context, content []byte, firstField int) (filled []byte, hidden string, _ error) {
	page := e.frame.page
	rendering, filled := e.describe(content, firstField)
	if err := e.check(rendering, page.fields[firstField:]); err != nil {
		return nil, "", err
	}
	if e.frame.outcome() == nil || page.edit == nil {
		if e.frame.outcome() != nil {
			filled = page.fillFields(content)
		}
		return filled, hiddenInputs(rendering.Tokens()), nil
	}
	stored := rendering
	if page.edit.NeedsStoredRows() {
		var err error
		if stored, err = e.describeStored(ctx); err != nil {
			return nil, "", err
		}
	}
	again := rendering.Again(page.edit, stored, page.translate)
	for i := firstField; i < len(page.fields); i++ {
		if again.Fresh[e.tokens.FieldOf(page.fields[i].name)] {
			page.fields[i].sent = nil
		}
	}
	return e.showConflicts(page.fillFields(content), again.Conflicts), hiddenInputs(again.Hidden), nil
}

// describe returns what the form shows without the entries of a request, and that content.
func (e editForm) describe(content []byte, firstField int) (*editform.Rendering, []byte) {
	page := e.frame.page
	shown := editform.Content{
		Actions: []string{e.action}, Values: map[string]any{}, Lists: map[string]editform.List{}, Resized: map[string]bool{}, Language: page.Language,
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
	byRow := hiddenByRow(slices.Collect(controls(filled)))
	for _, l := range page.form.lists {
		paths, _ := l.items.chooseKey(l.hiddenInputs(byRow), l.isUpdatedAlone)
		shown.Lists[l.name] = editform.List{Items: l.items.slice, Keys: l.items.keysBy(paths), Rows: l.rows}
	}
	return e.tokens.Render(shown), filled
}

// describeStored renders the content of the form a second time, with the stored rows in place of the user's.
func (e editForm) describeStored(ctx context.Context) (*editform.Rendering, error) {
	page := *e.frame.page
	page.Outcome, page.fields, page.errorPlaces = nil, nil, nil
	page.form = &openForm{input: e.input, inComponent: page.form.inComponent, scope: page.form.scope}
	e.frame.page = &page
	var content bytes.Buffer
	if err := e.children.Render(e.frame.in(templ.ClearChildren(ctx)), &content); err != nil {
		return nil, err
	}
	stored, _ := e.describe(content.Bytes(), 0)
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
	if _, logged := loggedNames.LoadOrStore(e.what, true); !logged {
		e.frame.page.logger().Warn(mistake, "form", e.what, "field", name)
	}
	return nil
}

// hiddenInputs returns the HTML of tokens. A browser would restore those of an earlier visit into fields without autocomplete="off".
func hiddenInputs(inputs []editform.Hidden) string {
	var b strings.Builder
	for _, input := range inputs {
		b.WriteString(`<input type="hidden" name="` + html.EscapeString(input.Name) + `" value="` + html.EscapeString(input.Value) + `" autocomplete="off">`)
	}
	return b.String()
}
