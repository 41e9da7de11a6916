package views

import (
	"bytes"
	"context"
	"encoding/json"
	"html"
	"maps"
	"net/url"
	"slices"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/internal/form"
	"github.com/lockstep-go/lockstep/internal/texts"
)

// A hidden value of a plain form can be a version, or name what the entries were made for. A form that is rendered again with its
// entries therefore keeps the hidden values that were sent with them (S46). static/src/forms/held.js does the same for updates.

var (
	textChanged = texts.New("This form has changed. Please check it before you send it.")
	textShowNew = texts.New("Show the new version")
)

// keepSentHidden returns the filled content of a plain form with the sent values in its hidden inputs, except in those whose value the
// template derives from the entries. The fields are the calls of Field in that content.
//
// A value is derived if it differs from the one that the template renders without entries. Later entries can make the two equal again, so
// the form's record remembers that.
func (c *formComponent) keepSentHidden(ctx context.Context, f frame, children templ.Component, content []byte, fields []field) ([]byte, error) {
	sent := f.sent()
	if sent == nil || !takesEntries(content) {
		return content, nil
	}
	newer, derived := c.singleHidden(content), &f.page.form.derived
	maps.DeleteFunc(newer, func(name, _ string) bool {
		if sent.arrived[derivedMark(name)] {
			*derived = append(*derived, derivedMark(name))
		}
		return sent.arrived[derivedMark(name)]
	})
	for _, field := range fields {
		if _, isHidden := newer[field.name]; isHidden && field.value != nil { // it shows the sent value already
			newer[field.name] = first(form.Element{Type: "hidden", Language: field.language, Field: field.declared()}.Format(field.value))
		}
	}
	maps.DeleteFunc(newer, func(name, value string) bool { return len(sent.Values[name]) != 1 || sent.has(name, value) })
	if len(newer) == 0 {
		return content, nil
	}
	pristine, stored, err := f.renderWithoutOutcome(ctx, children)
	if err != nil {
		return nil, err
	}
	storedValues := c.singleHidden(pristine.page.fillFields(stored))
	maps.DeleteFunc(newer, func(name, value string) bool {
		storedValue, ok := storedValues[name]
		isDerived := !ok || storedValue != value
		if isDerived {
			*derived = append(*derived, derivedMark(name))
		}
		return isDerived
	})
	if len(newer) == 0 {
		return content, nil
	}
	e := editor{text: content}
	e.replace(0, 0, changeNotice(ctx, f.page.Address, sent.Values, newer))
	for t := range tags(content) {
		name, _ := t.attribute(content, "name")
		if _, isNewer := newer[name]; isNewer && kindOf(content, t) == "hidden" {
			e.change(t, ` value="`+html.EscapeString(sent.Values[name][0])+`"`, "value")
		}
	}
	return e.result(), nil
}

// takesEntries reports whether the content of a form has a control that the visitor can change.
func takesEntries(content []byte) bool {
	for c := range controls(content) {
		if c.kind != "hidden" {
			return true
		}
	}
	return false
}

// singleHidden returns the values of the hidden inputs that can say what a form is about, and that share their name with no other control.
// It leaves out those of widgets, and the id, which decides in which form an outcome is shown.
func (c *formComponent) singleHidden(content []byte) map[string]string {
	values, isSeen := map[string]string{}, namesInWidgets(content)
	for control := range controls(content) {
		switch name := control.name; {
		case isSeen[name]:
			delete(values, name)
		case control.kind == "hidden" && name != form.FieldID && c.canBeAbout(name) && !form.IsPerRequestName(name):
			values[name] = control.value
		}
		isSeen[control.name] = true
	}
	return values
}

// namesInWidgets returns the names of the elements that have the attribute data-ls-whole, or are in such an element.
func namesInWidgets(content []byte) map[string]bool {
	names := map[string]bool{}
	var open openElements // from the wrapper inwards
	for t := range tags(content) {
		if _, isWrapper := t.attribute(content, "data-ls-whole"); len(open) == 0 && !isWrapper {
			continue
		}
		var isInside bool
		if open, isInside = open.after(t); !isInside { // a wrapper without an end tag ends with its parent
			open = nil
		}
		if name, ok := t.attribute(content, "name"); ok {
			names[name] = true
		}
	}
	return names
}

// changeNotice tells a visitor without JavaScript that a form has newer hidden values. Its link opens another tab, so the entries stay.
// The client reads the values, and shows its own alert.
func changeNotice(ctx context.Context, page string, sent url.Values, newer map[string]string) string {
	var alert string
	if hasChanged(page, sent, newer) {
		alert = `<p role="alert">` + html.EscapeString(Translate(ctx, textChanged)) + ` <a href="` + html.EscapeString(string(templ.URL(page))) +
			`" target="_blank">` + html.EscapeString(Translate(ctx, textShowNew)) + `</a></p>`
	}
	values, _ := json.Marshal(newer) // it has only strings
	return `<noscript data-ls-newer="` + html.EscapeString(string(values)) + `">` + alert + `</noscript>`
}

// hasChanged reports whether the page would now have other hidden values than the sent ones. The newer ones were rendered for the POST,
// which lacks what the page has taken from its own request. So a value that is missing is no change, and neither is one that the page's query
// has under the same name. The client needs no such rule, because it fetches the page.
func hasChanged(page string, sent url.Values, newer map[string]string) bool {
	var query url.Values
	if address, err := url.Parse(page); err == nil {
		query = address.Query()
	}
	for name, value := range newer {
		if value != "" && !slices.Contains(query[name], sent.Get(name)) {
			return true
		}
	}
	return false
}

// renderWithoutOutcome renders the content of the open form a second time, without the rows and the entries of the request. It also returns
// the frame that has the fields of that content.
func (f frame) renderWithoutOutcome(ctx context.Context, children templ.Component) (frame, []byte, error) {
	page := *f.page
	page.Outcome, page.fields, page.errorPlaces = nil, nil, nil
	page.form = &openForm{input: page.form.input, inComponent: page.form.inComponent, scope: page.form.scope}
	f.page = &page
	var content bytes.Buffer
	err := children.Render(f.in(templ.ClearChildren(ctx)), &content)
	return f, content.Bytes(), err
}
