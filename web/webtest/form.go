package webtest

import (
	"cmp"
	"maps"
	"net/url"
	"slices"
	"strings"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"
)

const autosavesAttr = "data-ls-autosaves"

// Answer is the server's answer to a form.
type Answer struct {
	Status int    // 0 if there was none
	Next   string // the page that follows, if the submit was accepted; the form's own page if that stays
	Text   string // the body; of a refusal in JSON, the page in it or else the reason
	File   *File  // that the browser saves, or nil; the page then stays, and the form keeps its entries
}

// Form is a form of a page, as a visitor uses it. It finds its element again for each call, so it outlasts updates and loads of the page.
//
// A views.Form on a connected page is sent by the page's client. If the submit is refused, the form shows why and keeps its entries, also
// across updates. Other forms, and all forms of a page from Visitor.Load, are sent as a browser does, and the page then shows the answer.
// Attributes such as required are not checked, so a test reaches the server's own validation.
type Form struct {
	page *Page
	css  string
}

// File is a file that a visitor chooses or downloads.
type File struct {
	Name    string
	Type    string // that its sender claims; "" is application/octet-stream
	Content []byte
}

// Form returns the first form that matches a selector. If there is none, the test fails.
func (p *Page) Form(css string) *Form {
	p.t.Helper()
	p.mu.Lock()
	defer p.mu.Unlock()
	f := &Form{p, css}
	f.element()
	return f
}

// element returns the form as the page has it now; the page's lock is held.
func (f *Form) element() *html.Node {
	p := f.page
	p.t.Helper()
	found := p.find(f.css)
	if len(found) == 0 || found[0].DataAtom != atom.Form {
		p.t.Fatalf("webtest: no form on %s matches %s", p.address.RequestURI(), f.css)
	}
	return found[0]
}

// Fill enters a value into the field with a name, and leaves the field. For a select, radio buttons and checkboxes, the values are those
// to choose, and all others are cleared. The test fails if a visitor could not enter them. The value of a hidden input stays until
// an update changes that input or the form is accepted.
//
// On a connected page, Fill returns when the form shows the result of views.FormValidates, views.FormRendersWhileTyping,
// views.RerenderOnChange or views.FormAutosaves. [Form.Errors] and [Form.Alert] then have the reason if such a save was refused.
func (f *Form) Fill(name string, values ...string) *Form {
	f.page.t.Helper()
	if s := f.enter(name, values); s != nil {
		s.send()
	}
	f.autosave()
	return f
}

// autosave sends a form of views.FormAutosaves, if the page has a client.
func (f *Form) autosave() {
	p := f.page
	p.t.Helper()
	p.mu.Lock()
	found := p.find(f.css)
	saves := p.client != nil && len(found) > 0 && has(found[0], autosavesAttr)
	p.mu.Unlock()
	if saves {
		s := f.prepare("", nil)
		s.isAutomatic, s.counts = true, true
		s.send()
	}
}

// enter notes an entry, and returns the request that the client makes because of it, or nil.
func (f *Form) enter(name string, values []string) *submit {
	p := f.page
	p.t.Helper()
	p.mu.Lock()
	defer p.mu.Unlock()
	form := f.reachable()
	fields := f.fields(form, name)
	if mistake := checkEntry(fields, values); mistake != "" {
		p.t.Fatalf("webtest: field %q of %s %s", name, f.css, mistake)
	}
	state := p.stateOf(form)
	state.beginEdit(form, name)
	state.entries[name] = slices.Clone(values)
	s := p.newSubmit(form, nil)
	if !s.live {
		return nil
	}
	state.clearError(form, name)
	switch {
	case slices.ContainsFunc(fields, func(n *html.Node) bool { return has(n, rerenderAttr) }):
		s.purpose, s.parts = rerendering, append(s.parts, part{name: rerenderField, value: name})
	case has(form, rerenderAttr):
		s.purpose, s.parts = rerendering, append(s.parts, part{name: rerenderField, value: "input:" + name})
	case has(form, validatesAttr):
		s.purpose = validating
	default:
		return nil
	}
	return s
}

// Attach chooses the files of the file field with a name. Without files it clears the field. In an edit form, a field that
// was rendered with its stored file can then get a conflict: see [Form.Conflicts].
func (f *Form) Attach(name string, files ...File) *Form {
	p := f.page
	p.t.Helper()
	p.mu.Lock()
	defer p.mu.Unlock()
	form := f.reachable()
	fields := slices.DeleteFunc(f.fields(form, name), func(n *html.Node) bool { return typeOf(n) != "file" })
	switch {
	case len(fields) == 0:
		p.t.Fatalf("webtest: field %q of %s is not for files", name, f.css)
	case len(files) > len(fields) && !has(fields[0], "multiple"):
		p.t.Fatalf("webtest: field %q of %s lacks the attribute multiple, so it cannot take %d files", name, f.css, len(files))
	}
	state := p.stateOf(form)
	if len(files) == 0 {
		delete(state.bases, name)
	} else if has(fields[0], fileAttr) || isInRow(form, name) {
		state.beginEdit(form, name)
	}
	state.files[name] = slices.Clone(files)
	if p.client != nil {
		state.clearError(form, name)
	}
	return f
}

// fields returns the enabled fields with a name. If there are none, the test fails.
func (f *Form) fields(form *html.Node, name string) []*html.Node {
	f.page.t.Helper()
	fields := controlsNamed(form, name)
	if len(fields) == 0 {
		f.page.t.Fatalf("webtest: %s has no enabled field %q", f.css, name)
	}
	return fields
}

// Press presses the button that has this text, aria-label or value, or else matches this selector. The button's name and value are sent,
// and its formaction, formmethod and formenctype apply. A button of views.Rerender, views.NextStep, views.AddRow or Row.Remove renders the
// form again. The test fails unless exactly one enabled submit button fits. The visitor agrees to the question of views.Confirm or
// views.FormConfirms. A form of views.FormAutosaves is saved after it has got or lost a row.
//
// If the page stays, Press returns when it shows the commit, or after 10 seconds without that. If the server cannot be reached, the form
// reports that. The next submit with the same button then has the same key. If the first one was stored and other submits have passed it,
// the form's alert reports that, and no flash or next page follows. With views.FormCountsEachClick, the next submit has a key of its own,
// and the first one is sent again before it.
//
// "Show the new version" presses that button in the alert "This form has changed". It sends nothing, and returns the zero Answer.
func (f *Form) Press(button string) Answer {
	f.page.t.Helper()
	if button == showNewVersion && f.showNewVersion() {
		return Answer{}
	}
	s := f.prepare(button, nil)
	answer := s.send()
	if rowButton.MatchString(s.values().Get(rerenderField)) {
		f.autosave()
	}
	return answer
}

// Submit is like Press, without a button.
func (f *Form) Submit() Answer {
	f.page.t.Helper()
	return f.prepare("", nil).send()
}

// Submit submits the first form that matches a selector, like [Form.Submit]. The values in fields take the place of the form's own for
// this submit, also if the form has no such field. A nil value removes a field. It returns at the server's first
// answer, which can be before the page shows the commit. For buttons and files, use [Page.Form].
func (p *Page) Submit(css string, fields url.Values) Answer {
	p.t.Helper()
	s := (&Form{p, css}).prepare("", fields)
	s.waits = false
	return s.send()
}

// prepare returns a submit with the form's present values.
func (f *Form) prepare(button string, fields url.Values) *submit {
	p := f.page
	p.t.Helper()
	p.mu.Lock()
	defer p.mu.Unlock()
	form := f.reachable()
	for _, n := range controlsOf(form) {
		if name := attr(n, "name"); typeOf(n) == "file" && strings.Join(fields[name], "") != "" {
			p.t.Fatalf("webtest: field %q of %s is for a file: choose one with Form.Attach", name, f.css)
		}
	}
	var submitter *html.Node
	if button != "" {
		submitter = f.button(form, button)
	}
	if submitter != nil && attr(submitter, "name") == rerenderField {
		if list := rowButton.FindStringSubmatch(attr(submitter, "value")); list != nil {
			p.stateOf(form).beginEdit(form, list[1])
		}
	}
	p.endActivities(form)
	s := p.newSubmit(form, submitter)
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		s.set(name, fields[name]...)
	}
	if s.values().Has(rerenderField) {
		s.purpose = rerendering
	}
	return s
}

// button returns the submit button that a test names.
func (f *Form) button(form *html.Node, name string) *html.Node {
	f.page.t.Helper()
	var found []*html.Node
	var labels []string
	buttons := slices.DeleteFunc(controlsOf(form), func(n *html.Node) bool { return !isSubmitButton(n) })
	for _, n := range buttons {
		labels = append(labels, labelOf(n))
		if slices.Contains([]string{visibleText(n), attr(n, "aria-label"), attr(n, "value"), attr(n, "alt")}, name) {
			found = append(found, n)
		}
	}
	if len(found) == 0 {
		found = matching(buttons, name)
	}
	if len(found) != 1 {
		f.page.t.Fatalf("webtest: %d enabled buttons of %s fit %q, want 1: it has %s", len(found), f.css, name, strings.Join(labels, ", "))
	}
	return found[0]
}

// Values returns what the form's fields contain, without the library's hidden fields. A chosen file is there with its name.
func (f *Form) Values() url.Values {
	p := f.page
	p.t.Helper()
	p.mu.Lock()
	defer p.mu.Unlock()
	values := p.newSubmit(f.element(), nil).values()
	maps.DeleteFunc(values, func(name string, _ []string) bool { return isOfLibrary(name) })
	return values
}

// Errors returns the texts that the form's views.FieldError places show, by the name of their field. Empty places are left out.
func (f *Form) Errors() map[string]string {
	f.page.t.Helper()
	f.page.mu.Lock()
	defer f.page.mu.Unlock()
	return errorsIn(f.element())
}

// Alert returns the text of the form's newest alert, or "". It has the reason of a refusal, apart from the errors that are shown at their
// fields, or the quote of texts that the form has lost.
func (f *Form) Alert() string {
	f.page.t.Helper()
	f.page.mu.Lock()
	defer f.page.mu.Unlock()
	return textOf(f.element(), outcomeAttr)
}

// Flash returns the message that views.Flash shows. Without a message, it returns the quotes of lost texts that are shown there, or "".
// The selector "lockstep-quotes p" finds those quotes in either case, and also on a page without views.Flash.
func (p *Page) Flash() string {
	p.mu.Lock()
	defer p.mu.Unlock()
	place := first(p.doc, flashAttr)
	if place == nil {
		return ""
	}
	place = clone(place)
	var quotes []string
	for _, box := range elements(place, isQuoteBox) {
		for _, quote := range elements(box, isAlert) {
			quotes = append(quotes, visibleText(quote))
		}
		box.Parent.RemoveChild(box)
	}
	return cmp.Or(visibleText(place), strings.Join(quotes, " "))
}
