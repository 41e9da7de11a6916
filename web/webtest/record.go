package webtest

import (
	"slices"
	"strings"

	"golang.org/x/net/html"
)

// This file decides which record a form is for (S46). A form with another record is another form, and no entry passes to it.

const (
	recordAttr  = "data-ls-record"
	aboutAttr   = "data-ls-about"
	watchedAttr = "data-ls-watched"
	idField     = "id"

	formChanged = "This form has changed. Please check it before you send it."
)

// formRef identifies a views.Form. Its id can pass to a form for another record, for example if the rows of a loop move. So the id only
// tells apart forms for one record, such as one in a component and one beside it.
type formRef struct{ id, record string }

func (r formRef) String() string { return r.record + " " + r.id }

// refOf returns what identifies a form.
func refOf(form *html.Node) formRef { return formRef{attr(form, formAttr), attr(form, recordAttr)} }

// becomes reports whether a later rendering is for the same record. That is also so if an empty hidden id has got a value.
func (r formRef) becomes(later formRef) bool {
	isCreated := strings.HasSuffix(r.record, ".") && strings.HasPrefix(later.record, r.record)
	return r.record == later.record || r.id == later.id && isCreated
}

// isSameForm reports whether a later rendering has the same id, and is for the same record.
func (r formRef) isSameForm(later formRef) bool { return r.id == later.id && r.becomes(later) }

// in returns the form for the same record at or below a node, or nil. It does not take one of the forms that were shown beside it.
func (r formRef) in(root *html.Node, beside []formRef) *html.Node {
	var found *html.Node
	for n := range below(root) {
		later := refOf(n)
		isOther := func(other formRef) bool {
			return other == later || other.record == later.record && other.record != r.record
		}
		switch {
		case !has(n, formAttr):
		case later == r:
			return n
		case r.becomes(later) && !slices.ContainsFunc(beside, isOther) && (found == nil || later.record == r.record):
			found = n
		}
	}
	return found
}

// exactlyIn returns a form with exactly this record, or nil. It prefers the one with the same id. Unlike in, it does not assume that a
// stored record is the one that a blank form has created.
func (r formRef) exactlyIn(root *html.Node) *html.Node {
	forms := elements(root, func(n *html.Node) bool { return has(n, formAttr) && refOf(n).record == r.record })
	if len(forms) == 0 {
		return nil
	}
	return forms[max(0, slices.IndexFunc(forms, func(n *html.Node) bool { return refOf(n) == r }))]
}

// formsIn returns what identifies the forms at or below a node.
func formsIn(root *html.Node) (all []formRef) {
	for n := range below(root) {
		if has(n, formAttr) {
			all = append(all, refOf(n))
		}
	}
	return all
}

// formIn returns the form of a submit in a document, or nil.
func (s *submit) formIn(doc *html.Node) *html.Node { return s.form.in(doc, s.beside) }

// takeRecord gives the form of an answer the record and the hidden id of the shown one. The server puts the entries into the form with
// the submitted id, which can be for another record by then.
func takeRecord(answer, shown *html.Node) {
	if refOf(answer) == refOf(shown) {
		return
	}
	copyAttr(shown, answer, formAttr, recordAttr, aboutAttr, watchedAttr)
	for _, name := range []string{idField, formField} {
		takeControls(answer, name, slices.DeleteFunc(controlsNamed(shown, name), func(n *html.Node) bool { return !isHidden(n) }))
	}
}

// isAboutOther reports whether a rendering has other values for the hidden inputs that can say what a form is about. Such an input can
// also be a version. A hidden id that gets its first value counts too, because another visitor can have stored that record. An input with
// an entry or in a data-ls-whole belongs to a widget.
func (s *formState) isAboutOther(earlier, fresh *html.Node) bool {
	return s.changesHidden(earlier, fresh, strings.Fields(attr(earlier, aboutAttr)+" "+attr(fresh, aboutAttr)))
}

// changesWatched is the same for the hidden fields of an edit form's record, whose change only causes an alert. A field counts only if
// both renderings have it.
func (s *formState) changesWatched(earlier, fresh *html.Node) bool {
	later := strings.Fields(attr(fresh, watchedAttr))
	isGone := func(name string) bool { return !slices.Contains(later, name) }
	return s.changesHidden(earlier, fresh, slices.DeleteFunc(strings.Fields(attr(earlier, watchedAttr)), isGone))
}

func (s *formState) changesHidden(earlier, fresh *html.Node, names []string) bool {
	before, after := hiddenValues(earlier), hiddenValues(fresh)
	return slices.ContainsFunc(names, func(name string) bool {
		name = strings.ReplaceAll(name, "%20", " ")
		inputs := slices.Concat(controlsNamed(earlier, name), controlsNamed(fresh, name))
		return !s.entries.Has(name) && before[name] != after[name] && !slices.ContainsFunc(inputs, isInWidget)
	})
}

// isInWidget reports whether an input has or is in a data-ls-whole within its form.
func isInWidget(input *html.Node) bool {
	for n := input; n != nil && !has(n, formAttr); n = n.Parent {
		if has(n, "data-ls-whole") {
			return true
		}
	}
	return false
}

// isSubmitting reports whether a form has a submit that has not ended; p.mu is held.
func (p *Page) isSubmitting(form *html.Node) bool {
	return slices.ContainsFunc(p.attempts, func(a *attempt) bool { return a.form.becomes(refOf(form)) })
}
