package webtest

import (
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"
)

const (
	errorPrefix = "ls-" // of the id of an element that shows a field's error
	maxExcerpt  = 500   // characters
)

// formState is what only the page knows about a form. It ends when the form is accepted or leaves the page.
type formState struct {
	shown     *html.Node // the form as the page had it last
	entries   url.Values
	files     map[string][]File
	errors    map[string]string // by field
	refusals  map[string]string // errors of the last submit that validation does not find; each stays until its field changes
	submitted bool              // validation then shows all errors, and not only those of fields with entries

	// While the page shows the form of an answer, rendered is the form of the last GET or update. Otherwise it is nil.
	rendered *html.Node
	heldAt   *html.Node // the rendering that a held form shows
	isHeld   bool       // an update has other hidden values than the entries were made under, and has left the form as it is
	reshaped bool       // the form was rendered again or has kept a removed row, so updates do not replace it

	bases   map[string]*base // of the fields of an edit form that the visitor has begun to edit
	newest  *html.Node       // the last rendering of an edit form from an update or after a conflict, or nil
	choices int              // how often the visitor has resolved a conflict
}

func newFormState() *formState {
	return &formState{entries: url.Values{}, files: map[string][]File{}, bases: map[string]*base{}}
}

// refuse notes the errors of a submit.
func (s *formState) refuse(errors map[string]string) {
	s.errors, s.refusals, s.submitted = errors, maps.Clone(errors), len(errors) > 0 || s.submitted
}

// clearError removes the error of a field that the visitor has changed.
func (s *formState) clearError(form *html.Node, name string) {
	if _, ok := s.errors[name]; ok {
		delete(s.errors, name)
		delete(s.refusals, name)
		showErrors(form, s.errors)
	}
}

// stateOf returns the state of a form; p.mu is held.
func (p *Page) stateOf(form *html.Node) *formState {
	id := p.idOf(form)
	if p.forms[id] == nil {
		p.forms[id] = newFormState()
	}
	p.forms[id].shown = form
	return p.forms[id]
}

// idOf returns the key of the state of a form: the record and the id of a views.Form, or its place among the other forms with its action.
func (p *Page) idOf(form *html.Node) string {
	if has(form, formAttr) {
		return refOf(form).String()
	}
	alike := elements(p.doc, func(n *html.Node) bool { return isForm(n) && attr(n, "action") == attr(form, "action") })
	return fmt.Sprint(slices.Index(alike, form), " ", attr(form, "action"))
}

func isForm(n *html.Node) bool { return n.DataAtom == atom.Form }

// formOf returns the views.Form with an id, or nil.
func formOf(doc *html.Node, id string) *html.Node {
	for n := range below(doc) {
		if has(n, formAttr) && attr(n, formAttr) == id {
			return n
		}
	}
	return nil
}

// adoptErrors begins the states of a page that was loaded, which can be the answer to a refused form.
func (p *Page) adoptErrors() {
	p.forms = map[string]*formState{}
	for _, form := range elements(p.doc, isForm) {
		if errors := errorsIn(form); len(errors) > 0 {
			p.stateOf(form).refuse(errors)
		}
	}
}

// restoreErrors shows the errors and conflicts of forms again after an update, and quotes and forgets the forms that have left
// the page.
func (p *Page) restoreErrors() {
	if len(p.forms) == 0 {
		return
	}
	present := map[string]*formState{}
	for _, form := range elements(p.doc, isForm) {
		id := p.idOf(form)
		if state := p.forms[id]; state != nil {
			present[id], state.shown = state, form
			if len(state.errors) > 0 {
				showErrors(form, state.errors)
			}
			p.showConflicts(form, state)
			p.askForDisputes(form, state)
		}
	}
	for _, id := range slices.Sorted(maps.Keys(p.forms)) {
		if state := p.forms[id]; present[id] == nil && state.shown != nil && has(state.shown, formAttr) && !p.isSubmitting(state.shown) {
			p.quote(refOf(state.shown).exactlyIn(p.doc), state.unsentTexts(state.shown))
		}
	}
	p.forms = present
}

// keepForms prepares the HTML of an update. Forms keep their alerts, which stay until the next submit, and the shape that their visitor
// has given them.
func (p *Page) keepForms(shown, fresh *html.Node) {
	beside := formsIn(shown)
	for _, old := range elements(shown, func(n *html.Node) bool { return has(n, formAttr) }) {
		form := refOf(old).in(fresh, beside)
		if form == nil {
			continue
		}
		state := p.passState(old, form)
		if state != nil {
			state.noteRendering(old, form)
			state.reshaped = state.reshaped || state.losesEditedRow(old, form)
		}
		switch {
		case state != nil && state.isHeld:
			state.rendered = clone(form)
			takeContent(form, old)
			copyAttr(old, form, aboutAttr)
			continue
		case state != nil && state.reshaped:
			earlier := state.pristine(old)
			state.rendered = clone(form)
			state.followUntouched(old, earlier)
			takeContent(form, old)
			continue
		case state != nil:
			earlier := hiddenValues(state.pristine(old))
			rows := state.followItems(old, form)
			state.rendered = nil
			state.forgetReplacedHidden(form, renameAll(earlier, rows))
		}
		keepAlerts(old, form)
	}
}

// passState returns the state that a form passes to its new rendering, or nil. If entries were made under other hidden values, the form
// shows an alert, and a plain form is held. One that saves itself cannot wait for a check, so its texts are quoted.
func (p *Page) passState(old, fresh *html.Node) *formState {
	state := p.forms[p.idOf(old)]
	if state == nil {
		return nil
	}
	delete(p.forms, p.idOf(old))
	hasUnsent := state.hasUnsent() && !p.isSubmitting(old)
	if !has(old, editAttr) && !has(old, autosavesAttr) {
		state.hold(old, fresh, hasUnsent)
	} else if hasUnsent && state.isAboutOther(state.pristine(old), fresh) {
		if has(old, autosavesAttr) {
			showAlert(old, "")
			own := old // its alerts pass to the rendering
			if refOf(old).record != refOf(fresh).record {
				own = nil
			}
			p.quote(own, state.unsentTexts(old))
			return nil
		}
		addAlert(old, formChanged)
	} else if hasUnsent && state.changesWatched(state.pristine(old), fresh) {
		addAlert(old, formChanged)
	}
	p.forms[p.idOf(fresh)] = state
	return state
}

// hasUnsent reports whether a form has entries other than the saved values that an edit form keeps until their update arrives.
func (s *formState) hasUnsent() bool {
	unsent := maps.Clone(s.entries)
	for _, b := range s.bases {
		maps.DeleteFunc(unsent, func(name string, values []string) bool {
			return b.values.Has(name) && slices.Equal(values, b.values[name])
		})
	}
	return len(unsent) > 0 || s.hasFiles()
}

// hasFiles reports whether the visitor has chosen a file.
func (s *formState) hasFiles() bool {
	return slices.ContainsFunc(slices.Collect(maps.Values(s.files)), func(files []File) bool { return len(files) > 0 })
}

func keepAlerts(shown, fresh *html.Node) {
	for _, alert := range slices.Backward(elements(shown, isAlert)) {
		fresh.InsertBefore(clone(alert), fresh.FirstChild)
	}
}

// takeContent gives a form a copy of another one's content. The components in it stay as they are, because updates keep them current.
func takeContent(form, from *html.Node) {
	from = clone(from)
	current := elements(form, isTarget)
	for _, place := range elements(from, isTarget) {
		i := slices.IndexFunc(current, func(n *html.Node) bool { return attr(n, targetAttr) == attr(place, targetAttr) })
		if i >= 0 && place != from {
			replace(place, clone(current[i]))
		}
	}
	removeChildren(form)
	for child := from.FirstChild; child != nil; child = from.FirstChild {
		from.RemoveChild(child)
		form.AppendChild(child)
	}
}

// asRendered returns the document without the forms of answers, which no GET has.
func (p *Page) asRendered() *html.Node {
	doc := clone(p.doc)
	for _, form := range elements(doc, func(n *html.Node) bool { return has(n, formAttr) }) {
		if state := p.forms[p.idOf(form)]; state != nil && state.rendered != nil {
			takeContent(form, state.rendered)
		}
	}
	return doc
}

// errorsIn returns the errors that a form shows, by field.
func errorsIn(form *html.Node) map[string]string {
	errors := map[string]string{}
	for n := range below(form) {
		if has(n, errorAttr) && visibleText(n) != "" {
			errors[attr(n, errorAttr)] = visibleText(n)
		}
	}
	return errors
}

// showErrors makes a form show these errors and no others, with the markup of views.Field and views.FieldError.
func showErrors(form *html.Node, errors map[string]string) {
	for _, n := range slices.Collect(below(form)) {
		clearError(n)
		name := attr(n, "name")
		if has(n, errorAttr) {
			name = attr(n, errorAttr)
		}
		text, isWrong := errors[name]
		id := errorPrefix + attr(form, formAttr) + "-" + strings.ReplaceAll(name, " ", "%20")
		switch {
		case !isWrong:
		case has(n, errorAttr):
			setAttr(n, "id", id)
			n.AppendChild(&html.Node{Type: html.TextNode, Data: text})
		case name != "" && !isButton(n) && !isHidden(n):
			setAttr(n, "aria-invalid", "true")
			setAttr(n, "aria-describedby", strings.TrimSpace(id+" "+attr(n, "aria-describedby")))
		}
	}
}

// clearError removes what showErrors or the server has written into an element about an error.
func clearError(n *html.Node) {
	if has(n, errorAttr) {
		removeAttr(n, "id")
		removeChildren(n)
	}
	if id, others, _ := strings.Cut(attr(n, "aria-describedby"), " "); strings.HasPrefix(id, errorPrefix) && has(n, "aria-invalid") {
		removeAttr(n, "aria-invalid", "aria-describedby")
		if others != "" {
			setAttr(n, "aria-describedby", others)
		}
	}
}

func isAlert(n *html.Node) bool { return has(n, outcomeAttr) }

// showAlert replaces the alert of a form. An empty text removes it.
func showAlert(form *html.Node, text string) {
	for _, alert := range elements(form, isAlert) {
		alert.Parent.RemoveChild(alert)
	}
	if text = strings.Join(strings.Fields(text), " "); text != "" {
		addAlert(form, text)
	}
}

// excerptOf shortens a text that was not written for a form, such as the error page of a proxy.
func excerptOf(text string) string {
	all := []rune(strings.Join(strings.Fields(text), " "))
	if len(all) > maxExcerpt {
		return string(all[:maxExcerpt]) + "…"
	}
	return string(all)
}

// addAlert puts an alert before the other alerts of a form.
func addAlert(form *html.Node, text string) {
	removeAlert(form, text)
	form.InsertBefore(newAlert(text), form.FirstChild)
}

// removeAlert removes the alerts with a text.
func removeAlert(parent *html.Node, text string) {
	for _, alert := range elements(parent, func(n *html.Node) bool { return isAlert(n) && content(n) == text }) {
		alert.Parent.RemoveChild(alert)
	}
}

func newAlert(text string) *html.Node {
	alert := paragraph(text)
	alert.Attr = []html.Attribute{{Key: "role", Val: "alert"}, {Key: outcomeAttr}}
	return alert
}

// showFlash replaces the message of views.Flash, and keeps the quotes beside it. An empty text removes the message.
func showFlash(doc *html.Node, text string) {
	place := first(doc, flashAttr)
	if place == nil {
		return
	}
	for _, child := range slices.Collect(place.ChildNodes()) {
		if !isQuoteBox(child) {
			place.RemoveChild(child)
		}
	}
	if text != "" {
		place.AppendChild(paragraph(text))
	}
}

func paragraph(text string) *html.Node {
	n := &html.Node{Type: html.ElementNode, Data: "p", DataAtom: atom.P}
	n.AppendChild(&html.Node{Type: html.TextNode, Data: text})
	return n
}
