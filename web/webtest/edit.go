package webtest

import (
	"maps"
	"net/url"
	"slices"
	"strings"

	"golang.org/x/net/html"
)

// This file chooses the tokens that the client sends for the fields of an edit form. A token names the stored value on which an edit
// is based. docs/internals/protocol.md describes it.

const (
	editAttr   = "data-ls-edit"
	basePrefix = "_ls_base:" // of the name of the hidden input with a field's token
)

// base is what the visitor's edit of one field is based on. The field is sent with its token, whatever the form's HTML has by then.
type base struct {
	token  string
	values url.Values // that the field's controls have if it is unchanged
	passed []string   // stored values that are no conflict, because the visitor has saved or kept their own value in place of them
	found  string     // the token of the value that the server has found at a conflict, or ""
}

// storedIn returns the part of a token that identifies the stored value.
func storedIn(token string) string {
	stored, _, _ := strings.Cut(token, ".")
	return stored
}

// knows reports whether a token is about a stored value that the edit has taken into account.
func (b *base) knows(token string) bool {
	return storedIn(token) == storedIn(b.token) || slices.Contains(b.passed, storedIn(token))
}

// tokensIn returns the tokens in the HTML of a form, by field.
func tokensIn(form *html.Node) map[string]string {
	tokens := map[string]string{}
	for name, value := range hiddenValues(form) {
		if field, ok := strings.CutPrefix(name, basePrefix); ok {
			tokens[field] = value
		}
	}
	return tokens
}

// belongsTo reports whether the name of a control is that of a field, or of something in it, such as a row of a list.
func belongsTo(name, field string) bool { return name == field || strings.HasPrefix(name, field+".") }

// only returns the values that belong to a field.
func only(values url.Values, field string) url.Values {
	values = maps.Clone(values)
	maps.DeleteFunc(values, func(name string, _ []string) bool { return !belongsTo(name, field) })
	return values
}

// isSame reports whether two sets of values are equal, apart from surrounding white space.
func isSame(a, b url.Values) bool {
	isSameText := func(a, b string) bool { return strings.TrimSpace(a) == strings.TrimSpace(b) }
	return maps.EqualFunc(a, b, func(a, b []string) bool { return slices.EqualFunc(a, b, isSameText) })
}

// defaultsOf returns what a form sends if it has no entries.
func defaultsOf(form *html.Node) url.Values { return valuesOf(partsOf(form, nil, &formState{})) }

// values returns what the form sends with its entries.
func (s *formState) values(form *html.Node) url.Values { return valuesOf(partsOf(form, nil, s)) }

// beginEdit holds the token of the field to which a control belongs, unless the visitor has begun to edit that field before.
func (s *formState) beginEdit(form *html.Node, name string) {
	for field, token := range tokensIn(form) {
		if belongsTo(name, field) && s.bases[field] == nil {
			s.bases[field] = &base{token: token, values: only(s.values(form), field)}
		}
	}
}

// endEdit forgets the entries and the base of a field, so that it follows its HTML again.
func (s *formState) endEdit(field string) {
	delete(s.bases, field)
	maps.DeleteFunc(s.entries, func(name string, _ []string) bool { return belongsTo(name, field) })
}

// noteRendering notes a rendering of an edit form that has only stored values. A field that the visitor has changed back follows it.
func (s *formState) noteRendering(shown, fresh *html.Node) {
	if !has(fresh, editAttr) {
		return
	}
	s.newest = clone(fresh)
	values, tokens := s.values(shown), tokensIn(fresh)
	for field, b := range s.bases {
		isSameBase := storedIn(tokens[field]) == storedIn(b.token)
		if isSameBase && !s.reshaped && !s.isEntryLocked(fresh, field) { // other choices can be disabled now
			b.token = tokens[field]
		}
		isArrived := len(b.passed) > 0 && isSameBase
		if (isArrived || !b.knows(tokens[field])) && b.found == "" && !s.reshaped && isSame(only(values, field), b.values) {
			s.endEdit(field)
		} else if isArrived {
			b.passed = nil
		}
	}
}

// isEntryLocked reports whether a rendering disables a control of a field that the visitor has changed, or makes it readonly.
func (s *formState) isEntryLocked(fresh *html.Node, field string) bool {
	return len(elements(fresh, func(n *html.Node) bool {
		entry, isEntered := s.entries[attr(n, "name")]
		isChanged := isEntered && (!isTick(n) || slices.Contains(entry, choicesOf(n)[0]) != has(n, "checked"))
		return isChanged && belongsTo(attr(n, "name"), field) && (isDisabled(n) || has(n, "readonly"))
	})) > 0
}

// passBases bases the submits of a form that wait for a stored one on its values; the page's lock is held.
func (a *attempt) passBases(tokens map[string]string) {
	sent := a.values()
	for _, later := range a.page.attempts {
		if !a.form.isSameForm(later.form) || !slices.Contains(later.before, a) || later.mayBeStored {
			continue
		}
		for field, token := range tokens {
			if name := basePrefix + field; storedIn(later.values().Get(name)) == storedIn(sent.Get(name)) {
				later.set(name, token)
			}
		}
	}
}

// adoptSent makes the value that Page.Submit has sent for a field an entry, unless the visitor has begun to edit the field.
func (s *formState) adoptSent(rendered *html.Node, sent url.Values, field string) {
	if s.bases[field] == nil {
		s.bases[field] = &base{token: sent.Get(basePrefix + field), values: only(defaultsOf(rendered), field)}
		maps.Copy(s.entries, only(sent, field))
	}
}

// takeBases bases the next edits in a form on the values that an accepted submit has sent.
func (s *formState) takeBases(form *html.Node, sent url.Values, tokens map[string]string) {
	for field, token := range tokens {
		old := sent.Get(basePrefix + field)
		if tokensIn(form)[field] == old {
			s.adoptSent(form, sent, field)
		}
		if b := s.bases[field]; b != nil && storedIn(b.token) == storedIn(old) { // otherwise an update has brought the value
			s.bases[field] = &base{token: token, values: only(sent, field), passed: append(b.passed, storedIn(b.token))}
		}
	}
}

// awaitSaved returns the state of an accepted form whose HTML is older than the submit. Each saved field keeps its value and its base
// until an update brings them, so that the visitor's next edit is no conflict with their own save.
func (s *formState) awaitSaved(form *html.Node) *formState {
	next, tokens := newFormState(), tokensIn(form)
	for field, b := range s.bases {
		if storedIn(tokens[field]) != storedIn(b.token) && b.knows(tokens[field]) {
			next.bases[field] = b
			maps.Copy(next.entries, b.values)
		}
	}
	return next
}
