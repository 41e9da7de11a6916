package views

import (
	"errors"
	"fmt"
	"strings"

	"github.com/a-h/templ"
)

const confirmAttribute = "data-ls-confirm"

// savingStatus returns the end of a form that saves while the user types. The client writes the status into the first span, and what
// screen readers should read into the second. Updates would pair the element by its order if it had no id.
func savingStatus(formID string) string {
	return `<small id="ls-saving-` + formID + `" data-ls-saving data-ls-keep><span></span><span role="status" data-ls-subject></span></small>`
}

// FormConfirms asks the user a question before each submit of the form, in the browser's own dialog. If they decline, nothing is sent,
// also by htmx or Turbo. The question is plain text, which [Translate] can translate. An empty one is not asked.
//
// A button with [Confirm] asks its own question instead. "Send again", Lockstep.submit and buttons that only render the form again do
// not ask. Without JavaScript, the form is sent without the question, so it protects against a slip and is no access check.
func FormConfirms(question string) FormOption { return func(f *formTag) { f.question = question } }

// Confirm returns the attributes of a submit button that asks a question first, as [FormConfirms] does for a whole form. It can be a
// button that renders the form again, such as that of [Row.Remove]. With an empty question, the button skips that of its form.
func Confirm(question string) templ.Attributes { return templ.Attributes{confirmAttribute: question} }

// FormAutosaves submits the form while the user types: after a pause of 600 ms, at least every 5 seconds, and at once if they leave the
// form or the page. The handler must therefore replace a stored value, and not add one. Render the stored values with [Field], and
// make the input an actors.Edit if two people can have the form open.
//
// Such a save keeps the focus, the caret and the undo history, and neither the Flash nor the Next of web.Answer follows it. An element
// at the end of the form, [data-ls-saving], shows "Saving…", "Saved" or why not. The browser asks before the user leaves entries that
// are not saved. A submit button works as in any form, and visitors without JavaScript need one.
//
// The form gets autocomplete="off", so that Back does not restore old entries, and is left out by hx-boost and Turbo. [FormAttrs]
// overrides both. Its render fails if it has [FormConfirms], a [Step], or an input for a file or a password. It also fails if a loop
// repeats the form without a [FormKey] for each record, because an entry could then be saved to another row.
func FormAutosaves() FormOption { return func(f *formTag) { f.autosaves = true } }

// FormWarnsUnsaved asks the user before they leave the page with entries in this form that no submit has taken, or whose submit was
// refused. That covers loads, closing the tab, and visits (data-ls-visit) with their Back and Forward. On iOS, it covers only links and
// visits. It needs JavaScript.
func FormWarnsUnsaved() FormOption { return func(f *formTag) { f.behavior += " data-ls-warns" } }

// interactions returns the attributes for FormConfirms and FormAutosaves.
func (f *formTag) interactions() string {
	attributes := optionalAttribute(confirmAttribute, f.question)
	if !f.autosaves {
		return attributes
	}
	// Another library's request would not wait for the open save.
	return attributes + " data-ls-autosaves" + f.unlessSet("autocomplete", "off") + f.unlessSet("hx-boost", "false") + f.unlessSet("data-turbo", "false")
}

// unlessSet returns an attribute, or "" if FormAttrs has one with that name.
func (f *formTag) unlessSet(name, value string) string {
	for other := range f.attributes {
		if strings.EqualFold(other, name) {
			return ""
		}
	}
	return optionalAttribute(name, value)
}

// checkAutosave returns an error if a form with this content cannot be saved while the user types.
func (f *formTag) checkAutosave(content []byte) error {
	if f.question != "" {
		return errors.New("views.FormAutosaves cannot ask the question of views.FormConfirms: give it to a button with views.Confirm")
	}
	for t := range tags(content) {
		if name, ok := t.attribute(content, stepAttribute); ok {
			return fmt.Errorf("views.FormAutosaves would send the form before its step %q is complete: use a form for each step", name)
		}
		kind, _ := t.attribute(content, "type")
		if kind = strings.ToLower(kind); string(t.name) == "input" && (kind == "file" || kind == "password") {
			name, _ := t.attribute(content, "name")
			return fmt.Errorf("views.FormAutosaves would send the %s %q with each save: put that field into a form of its own", kind, name)
		}
	}
	return nil
}
