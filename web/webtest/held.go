package webtest

import (
	"slices"

	"golang.org/x/net/html"
)

// This file keeps a plain form with entries as it is if an update changes its hidden values (S46), like static/src/forms/held.js.

const (
	showNewVersion = "Show the new version"
	newerAttr      = "data-ls-newer"
)

// hold decides whether a plain form stays as it is, given its newest rendering. The entries of an open submit count, because it can be
// refused, but they cause no alert yet.
func (s *formState) hold(shown, fresh *html.Node, hasUnsent bool) {
	seen := s.pristine(shown)
	if s.isHeld { // its pristine rendering is one that the visitor has not seen
		seen = s.heldAt
	}
	wasHeld := s.isHeld
	s.isHeld, s.heldAt = s.hasUnsent() && s.isAboutOther(seen, fresh), seen
	switch {
	case s.isHeld && hasUnsent && !slices.ContainsFunc(elements(shown, isAlert), isChangeAlert):
		addAlert(shown, formChanged)
	case wasHeld && !s.isHeld:
		removeAlert(shown, formChanged)
	}
}

func isChangeAlert(alert *html.Node) bool { return content(alert) == formChanged }

// addLastAlert puts an alert behind the other alerts of a form.
func addLastAlert(form *html.Node, text string) {
	removeAlert(form, text)
	if others := elements(form, isAlert); len(others) > 0 {
		last := others[len(others)-1]
		last.Parent.InsertBefore(newAlert(text), last.NextSibling)
	} else {
		addAlert(form, text)
	}
}

// showNewVersion gives a held form its newest rendering, and quotes its texts. It reports whether the form was held.
func (f *Form) showNewVersion() bool {
	p := f.page
	p.t.Helper()
	p.mu.Lock()
	defer p.mu.Unlock()
	form := f.reachable()
	state := p.stateOf(form)
	if !state.isHeld {
		return false
	}
	texts := state.unsentTexts(form)
	takeContent(form, state.rendered)
	copyAttr(state.rendered, form, aboutAttr)
	delete(p.forms, p.idOf(form))
	p.quote(form, texts)
	return true
}
