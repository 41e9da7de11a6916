package webtest

import (
	"cmp"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"

	"github.com/lockstep-go/lockstep/internal/form"
)

const (
	conflictAttr = "data-ls-conflict"
	conflictCode = "conflict"    // of a wrong field
	choicePrefix = "_ls_choice:" // of the name of the radio buttons that resolve a conflict without JavaScript
)

// What the client shows at a conflict.
const (
	savedByOther  = "Someone else has saved: {value}"
	keepMineLabel = "Keep mine"
	useSavedLabel = "Use the saved value"
	emptyValue    = "(empty)"
	tickedValue   = "Yes"
	untickedValue = "No"
)

// Conflicts returns the stored values that an edit form shows beside the visitor's own, by the name of their field. Each is the text that
// the visitor reads, such as the label of an option, or "(empty)".
// A field has a conflict if another person has changed it since the visitor began to
// edit it. A form shows that after a refused submit, and in a live component also when the update arrives. To wait for that update, call
// [Page.Wait] with the selector [data-ls-conflict].
func (f *Form) Conflicts() map[string]string {
	f.page.t.Helper()
	f.page.mu.Lock()
	defer f.page.mu.Unlock()
	conflicts := map[string]string{}
	for _, n := range elements(f.element(), isConflict) {
		conflicts[attr(n, conflictAttr)] = emptyValue
		for _, quote := range elements(n, func(e *html.Node) bool { return e.DataAtom == atom.Q }) {
			conflicts[attr(n, conflictAttr)] = visibleText(quote)
		}
	}
	return conflicts
}

// KeepMine chooses "Keep mine" at the conflict of a field, so that the next submit replaces the stored value.
// The test fails if the field shows no conflict.
func (f *Form) KeepMine(name string) *Form {
	f.page.t.Helper()
	f.resolve(name, "mine")
	return f
}

// UseSaved chooses "Use the saved value" at the conflict of a field, so that the next submit leaves the stored value.
// On a connected page the field then has that value. The test fails if the field shows no conflict.
func (f *Form) UseSaved(name string) *Form {
	f.page.t.Helper()
	if s := f.resolve(name, "saved"); s != nil {
		s.send()
	}
	return f
}

// resolve notes a choice, and returns the request that the client makes because of it, or nil.
func (f *Form) resolve(field, choice string) (s *submit) {
	p := f.page
	p.t.Helper()
	p.mu.Lock()
	defer p.mu.Unlock()
	form := f.element()
	if !slices.ContainsFunc(elements(form, isConflict), func(n *html.Node) bool { return attr(n, conflictAttr) == field }) {
		p.t.Fatalf("webtest: field %q of %s shows no conflict", field, f.css)
	}
	state := p.stateOf(form)
	if len(controlsNamed(form, choicePrefix+field)) > 0 {
		state.entries.Set(choicePrefix+field, choice)
		return nil
	}
	if choice == "mine" {
		state.keepMine(field)
	} else {
		s = p.useSaved(form, field)
	}
	delete(state.errors, field)
	delete(state.refusals, field)
	showErrors(form, state.errors)
	p.showConflicts(form, state)
	return s
}

// keepMine bases the edit of a field on the stored value that its conflict shows. If the rendering has not changed, the template shows a
// transformed value, and only the server's token stands for the stored one.
func (s *formState) keepMine(field string) {
	b, token := s.bases[field], tokensIn(s.newest)[field]
	next := &base{token: token, values: only(defaultsOf(s.newest), field)}
	if b.found != "" && b.knows(token) {
		next.token, next.passed = b.found, []string{storedIn(token)}
	}
	s.bases[field] = next
}

// useSaved makes a field show the stored value; p.mu is held. If the visitor has changed the form's shape and the field needs other
// controls, it returns the request with which the server renders those.
func (p *Page) useSaved(shown *html.Node, field string) *submit {
	state := p.stateOf(shown)
	state.endEdit(field)
	if !isInRow(shown, field) && takeControls(shown, field, controlsNamed(state.newest, field)) {
		takeToken(shown, state.newest, field)
		return nil
	}
	if !state.reshaped {
		state.followItems(shown, state.newest)
		takeContent(shown, state.newest)
		return nil
	}
	s := p.newSubmit(shown, nil)
	s.purpose = rerendering
	s.parts = slices.DeleteFunc(s.parts, func(one part) bool { return belongsTo(one.name, field) })
	for name, values := range only(defaultsOf(state.newest), field) {
		s.set(name, values...)
	}
	s.set(basePrefix+field, tokensIn(state.newest)[field])
	s.set(form.FieldShown, mixShown(shown, state.newest, field))
	s.set(rerenderField, "update")
	return s
}

// mixShown returns a form's record of what it shows, with the lists of one field from another rendering.
func mixShown(shown, other *html.Node, field string) string {
	own, others := shownIn(shown), shownIn(other)
	lists := map[string]form.ShownList{}
	for name, list := range own.Lists {
		if !belongsTo(name, field) {
			lists[name] = list
		}
	}
	for name, list := range others.Lists {
		if belongsTo(name, field) {
			lists[name] = list
		}
	}
	own.Lists = lists
	return own.String()
}

func isConflict(n *html.Node) bool { return has(n, conflictAttr) }

func removeConflicts(form *html.Node) {
	for _, n := range elements(form, isConflict) {
		n.Parent.RemoveChild(n)
	}
}

// showConflicts shows a conflict at each edited field whose newest rendering has another person's value; p.mu is held. If that value is
// the visitor's own, the edit is based on it from now on.
func (p *Page) showConflicts(form *html.Node, state *formState) {
	if state.newest == nil {
		return
	}
	removeConflicts(form)
	own, saved, tokens := state.values(form), defaultsOf(state.newest), tokensIn(state.newest)
	for _, field := range slices.Sorted(maps.Keys(state.bases)) {
		b, values := state.bases[field], only(saved, field)
		token, isRendered := tokens[field]
		switch {
		case !isRendered, b.knows(token) && b.found == "":
		case !b.knows(token) && (isSame(only(own, field), values) || p.mayHaveSaved(form, field, values)):
			state.bases[field] = &base{token: token, values: values}
		default:
			insertConflict(form, field, conflictElement(field, describeValue(state.newest, field)))
		}
	}
}

// mayHaveSaved reports whether a submit of a form whose outcome is not known yet has these values for a field.
func (p *Page) mayHaveSaved(form *html.Node, field string, values url.Values) bool {
	submits := slices.Clone(p.unknown)
	for _, a := range p.attempts {
		if a.status == "" {
			submits = append(submits, a.submit)
		}
	}
	return slices.ContainsFunc(submits, func(s *submit) bool {
		return s.formIn(p.doc) == form && isSame(only(s.values(), field), values)
	})
}

// insertConflict puts a conflict after the place of the field's error, or else after its last control, or else at the end of the form.
func insertConflict(form *html.Node, field string, conflict *html.Node) {
	places := elements(form, func(n *html.Node) bool { return has(n, errorAttr) && attr(n, errorAttr) == field })
	if len(places) == 0 {
		places = elements(form, func(n *html.Node) bool { return belongsTo(attr(n, "name"), field) })
	}
	if len(places) == 0 {
		form.AppendChild(conflict)
		return
	}
	last := places[len(places)-1]
	last.Parent.InsertBefore(conflict, last.NextSibling)
}

// showRefusedConflicts shows the stored values of the fields that a refusal reports as conflicts. A refusal has no stored values, so they
// come from a new GET.
func (s *submit) showRefusedConflicts(problems []problem) {
	problems = slices.DeleteFunc(slices.Clone(problems), func(p problem) bool { return p.Code != conflictCode })
	if len(problems) == 0 {
		return
	}
	if s.scope != nil {
		s.page.untilCurrent() // so that no older update follows
	}
	fresh, _ := s.loadForm()
	if fresh == nil || !s.form.becomes(refOf(fresh)) {
		return
	}
	sent := s.values()
	s.change(func(form *html.Node, state *formState) {
		state.newest = clone(fresh)
		for _, p := range problems {
			state.adoptSent(s.rendered, sent, p.Field)
			state.bases[p.Field].found = p.Base
		}
		s.page.showConflicts(form, state)
	})
}

// conflictElement returns the element in which the client shows a stored value.
func conflictElement(field, value string) *html.Node {
	const markup = `<span data-ls-conflict="%s" role="group"><span role="alert">%s</span> ` +
		`<button type="button" data-ls-choice="mine">%s</button> <button type="button" data-ls-choice="saved">%s</button></span>`
	quote := emptyValue
	if value != "" {
		quote = "<q>" + html.EscapeString(value) + "</q>"
	}
	sentence := strings.Replace(savedByOther, "{value}", quote, 1)
	return parseElements(fmt.Sprintf(markup, html.EscapeString(field), sentence, keepMineLabel, useSavedLabel))[0]
}

// describeValue returns what the HTML of a form shows for a field: the labels of options and boxes, and the rows of a list.
func describeValue(form *html.Node, field string) string {
	controls := elements(form, func(n *html.Node) bool {
		return slices.Contains([]atom.Atom{atom.Input, atom.Select, atom.Textarea}, n.DataAtom) && !isButton(n) && belongsTo(attr(n, "name"), field)
	})
	if visible := slices.DeleteFunc(slices.Clone(controls), isHidden); len(visible) > 0 {
		controls = visible
	}
	if len(controls) == 1 && typeOf(controls[0]) == "checkbox" && attr(controls[0], "name") == field {
		if has(controls[0], "checked") {
			return tickedValue
		}
		return untickedValue
	}
	var text strings.Builder
	lastRow := ""
	for _, n := range controls {
		row, _, _ := strings.Cut(strings.TrimPrefix(attr(n, "name"), field+"."), ".")
		for _, word := range wordsOf(form, n) {
			switch {
			case word == "":
				continue
			case text.Len() > 0 && row != lastRow:
				text.WriteString("; ")
			case text.Len() > 0:
				text.WriteString(", ")
			}
			text.WriteString(word)
			lastRow = row
		}
	}
	return text.String()
}

// wordsOf returns what the HTML of one control shows.
func wordsOf(form, n *html.Node) (words []string) {
	switch {
	case isTick(n) && has(n, "checked"):
		return []string{cmp.Or(attr(n, "aria-label"), labelText(form, n), attr(n, "value"))}
	case isTick(n):
		return nil
	case n.DataAtom == atom.Textarea:
		return []string{visibleText(n)}
	case n.DataAtom != atom.Select:
		return []string{strings.TrimSpace(attr(n, "value"))}
	}
	chosen := chosenOf(n, nil, false)
	for _, option := range optionsOf(n) {
		if slices.Contains(chosen, choicesOf(option)[0]) {
			words = append(words, cmp.Or(attr(option, "label"), visibleText(option)))
		}
	}
	return words
}

// labelText returns the text of the label that names a control or contains it, or "".
func labelText(form, control *html.Node) string {
	for n := range below(form) {
		if n.DataAtom == atom.Label && (contains(n, control) || has(n, "for") && attr(n, "for") == attr(control, "id")) {
			return visibleText(n)
		}
	}
	return ""
}
