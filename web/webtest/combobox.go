package webtest

import (
	"net/url"

	"github.com/lockstep-go/lockstep/internal/form"
)

// Choose searches for a text in the views.Combobox with a name, and chooses the first result that has a label. The test fails if there is
// none. It works with and without JavaScript. With an empty text, it chooses one of views.FirstChoices. To choose nothing,
// call Fill(name, ""). In a views.Picker, it checks that box, and the others stay as they are.
func (f *Form) Choose(name, text, label string) *Form {
	f.page.t.Helper()
	f.prepare("", url.Values{form.ComboboxSearch + name: {text}, rerenderField: {"search:" + name}}).send()
	if id, isPicker := f.findBox(name, label); isPicker {
		return f.Fill(name, append(f.Values()[name], id)...)
	}
	return f.Fill(name, f.findResult(name, text, label))
}

// findBox returns the value of the box with a label, and reports whether the field has boxes. If none has the label, the test fails.
func (f *Form) findBox(name, label string) (id string, isPicker bool) {
	p := f.page
	p.t.Helper()
	p.mu.Lock()
	defer p.mu.Unlock()
	var labels []string
	for _, box := range f.fields(f.element(), name) {
		if attr(box, "type") != "checkbox" {
			return "", false
		}
		if visibleText(box.Parent) == label {
			return attr(box, "value"), true
		}
		labels = append(labels, visibleText(box.Parent))
	}
	p.t.Fatalf("webtest: picker %q of %s does not offer %q: it has %q", name, f.css, label, labels)
	return "", false
}

// findResult returns the id of the option with a label among those that are offered for a text. If there is none, the test fails.
func (f *Form) findResult(name, text, label string) string {
	p := f.page
	p.t.Helper()
	p.mu.Lock()
	defer p.mu.Unlock()
	var labels []string
	for _, option := range optionsOf(f.fields(f.element(), name)[0]) {
		if attr(option, "value") == "" || text != "" && !has(option, "data-ls-found") {
			continue
		}
		if visibleText(option) == label {
			return attr(option, "value")
		}
		labels = append(labels, visibleText(option))
	}
	p.t.Fatalf("webtest: combobox %q of %s does not offer %q: its results are %q. It gets none unless the handler has an Answer.Again", name, f.css, label, labels)
	return ""
}
