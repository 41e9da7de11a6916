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
	basePrefix = "_ls_base:"    // of the name of the hidden input with a field's token
	fileAttr   = "data-ls-file" // of a file input that has a base: a mark of the stored files, a space and their names, or ""
)

// base is what the visitor's edit of one field is based on. The field is sent with its token, whatever the form's HTML has by then.
type base struct {
	token  string
	values url.Values // that the field's controls have if it is unchanged
	passed []string   // stored values that are no conflict, because the visitor has saved or kept their own value in place of them
	found  string     // the token of the value that the server has found at a conflict, or ""

	// Of a list that is merged by ids. Its values are nil if the server has made the token for a choice.
	shows        string    // the token of a later rendering that its unchanged cells show, or ""
	isUnanswered bool      // a submit without an answer may have stored its added rows
	isRefused    bool      // a refusal has reported a conflict
	disputes     []dispute // that the form has found itself and shows
	verdict      verdict
	asked        string // the token of the last update about which the server was asked
	echoes       int    // counts these requests and all verdicts, so that a late answer is ignored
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

// defaultsOf returns the values of a form without entries.
func defaultsOf(form *html.Node) url.Values { return (&formState{}).values(form) }

// values returns what the form sends with its entries. A file input stands for its stored files until the visitor chooses others.
func (s *formState) values(form *html.Node) url.Values {
	values := valuesOf(partsOf(form, nil, s))
	for _, n := range controlsOf(form) {
		if name := attr(n, "name"); has(n, fileAttr) && values.Get(name) == "" {
			values.Set(name, attr(n, fileAttr))
		}
	}
	return values
}

// sentWithoutEntries returns what a form sends if it has no entries.
func sentWithoutEntries(form *html.Node) url.Values {
	return valuesOf(partsOf(form, nil, &formState{}))
}

// isToken reports whether a request has a token of an edit field under a name.
func isToken(name string) bool {
	return strings.HasPrefix(name, basePrefix) || strings.HasPrefix(name, showsPrefix)
}

// setTokens gives a submit the tokens of the fields that the visitor has begun to edit.
func (s *submit) setTokens(state *formState) {
	for field, b := range state.bases {
		if !s.values().Has(basePrefix + field) {
			continue
		}
		s.set(basePrefix+field, b.token)
		if b.merges() && b.isUnanswered {
			s.set(showsPrefix+field, mayRepeat+b.shows)
		} else if b.merges() {
			s.set(showsPrefix+field, b.shows)
		}
	}
}

// repeatTokens gives a submit the tokens of an equal one that may be stored.
func (s *submit) repeatTokens(earlier *submit) {
	s.parts = slices.DeleteFunc(s.parts, func(p part) bool { return isToken(p.name) })
	for _, p := range earlier.parts {
		if isToken(p.name) {
			s.parts = append(s.parts, p)
		}
	}
}

// newestBase returns the base of an edit that begins on the newest rendering.
func (s *formState) newestBase(field string) *base {
	return &base{token: tokensIn(s.newest)[field], values: only(defaultsOf(s.newest), field)}
}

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
	s.dropEntries(field)
}

// dropEntries forgets the entries and the chosen files of a field or a cell.
func (s *formState) dropEntries(field string) {
	maps.DeleteFunc(s.entries, func(name string, _ []string) bool { return belongsTo(name, field) })
	maps.DeleteFunc(s.files, func(name string, _ []File) bool { return belongsTo(name, field) })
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
			s.bases[field] = &base{token: token, values: only(sent, field), shows: b.shows, passed: append(b.passed, storedIn(b.token))}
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
