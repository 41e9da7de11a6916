package webtest

import (
	"maps"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/net/html"
)

// This file keeps entries from vanishing silently (S47). They return after a sign-in and after the client's own reload, and the texts
// that lose their form are quoted.

// draft is a form with entries that has left with its page.
type draft struct {
	address, user string
	state         *formState
	hadFiles      bool // which it does not keep
}

const fileLost = "A file that you had chosen could not be kept. Please choose it again."

// secretHint matches the attribute autocomplete of a field whose entry is never kept. It equals SECRET_HINT in static/src/fields/entries.js.
var secretHint = regexp.MustCompile(`(?i)password|cc-|one-time-code`)

func isSecret(n *html.Node) bool {
	return typeOf(n) == "password" || typeOf(n) == "file" || secretHint.MatchString(attr(n, "autocomplete"))
}

// userOf returns the tag of the user for whom a page was rendered, or "".
func userOf(doc *html.Node) string {
	if script := first(doc, userAttr); script != nil {
		return attr(script, userAttr)
	}
	return ""
}

// keepDrafts keeps the entries of a page that is about to be left, although its visitor has not chosen that.
func (p *Page) keepDrafts() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.addDrafts(p.address, func(*html.Node) bool { return true })
}

// addDrafts keeps the entries of some forms for the page at an address; p.mu is held.
func (p *Page) addDrafts(at *url.URL, isKept func(form *html.Node) bool) {
	for _, form := range elements(p.doc, func(n *html.Node) bool { return has(n, formAttr) }) {
		old := p.forms[p.idOf(form)]
		if old == nil || !isKept(form) || userOf(p.doc) == "" && isWithheld(form) { // the next visitor would get that draft
			continue
		}
		state := newFormState()
		state.shown, state.bases = cloneWithFields(form), old.bases
		for name, values := range old.entries {
			if fields := controlsNamed(form, name); !slices.ContainsFunc(fields, isSecret) && slices.ContainsFunc(fields, isShownField) {
				state.entries[name] = values
			}
		}
		if len(state.entries) > 0 || old.hasFiles() {
			p.drafts = append(p.drafts, draft{at.RequestURI(), userOf(p.doc), state, old.hasFiles()})
		}
	}
}

// cloneWithFields returns a copy of a form that also contains the fields which name it in their attribute form.
func cloneWithFields(form *html.Node) *html.Node {
	whole := clone(form)
	for _, field := range controlsOf(form) {
		if !contains(form, field) {
			whole.AppendChild(clone(field))
		}
	}
	return whole
}

func isShownField(n *html.Node) bool { return !isHidden(n) }

// returnDrafts gives a page that has loaded its drafts, and deletes those of other users; p.mu is held. A guest's draft belongs to the
// user who signs in.
func (p *Page) returnDrafts() {
	user := userOf(p.doc)
	p.drafts = slices.DeleteFunc(p.drafts, func(d draft) bool {
		if d.user != "" && d.user != user {
			return user != ""
		}
		if d.address != p.address.RequestURI() {
			return false
		}
		lost := d.state.unsentTexts(d.state.shown)
		form := refOf(d.state.shown).exactlyIn(p.doc)
		if form != nil && !d.state.isAboutOther(d.state.shown, form) {
			if d.state.changesWatched(d.state.shown, form) {
				addAlert(form, formChanged)
			}
			d.state.followItems(d.state.shown, form)
			forgetAbsent(form, d.state)
			for _, b := range d.state.bases {
				b.verdict = verdict{} // it can be about rows that have not returned
			}
			d.state.shown, p.forms[p.idOf(form)] = form, d.state
			placed := slices.Concat(slices.Collect(maps.Values(d.state.entries))...)
			lost = slices.DeleteFunc(lost, func(text string) bool { return slices.Contains(placed, text) })
			if d.hadFiles {
				addAlert(form, fileLost)
			}
		}
		p.quote(form, lost)
		return true
	})
}

// unsentTexts returns what the visitor has typed into a form and not saved, without secrets.
func (s *formState) unsentTexts(form *html.Node) (texts []string) {
	stored := defaultsOf(s.pristine(form))
	for _, b := range s.bases {
		maps.Copy(stored, b.values)
	}
	for _, n := range controlsOf(form) {
		if isSecret(n) || isHidden(n) || isTick(n) || isButton(n) || n.Data == "select" {
			continue
		}
		for _, text := range s.entries[attr(n, "name")] {
			if strings.TrimSpace(text) != "" && !slices.Contains(stored[attr(n, "name")], text) && !slices.Contains(texts, text) {
				texts = append(texts, text)
			}
		}
	}
	return texts
}
