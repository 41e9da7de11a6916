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
	keptPrefix   = "_ls_kept."   // of the name of the box of a views.KeptFile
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
// the visitor reads, such as the label of an option, the name of a file, or "(empty)".
// A field has a conflict if another person has changed it since the visitor began to
// edit it. A form shows that after a refused submit, and in a live component also when the update arrives. To wait for that update, call
// [Page.Wait] with the selector [data-ls-conflict].
//
// A list whose rows show ids has a conflict only if both have changed the same cell or added an equal row, or if one has changed a row that
// the other has removed. Its key is the name of the list, and its value is the whole message, with one space between the sentences:
//
//	Someone else has saved “Count” in row 1 (Tea): 7 Someone else has removed row 2 (Milk), which you have changed.
func (f *Form) Conflicts() map[string]string {
	f.page.t.Helper()
	f.page.mu.Lock()
	defer f.page.mu.Unlock()
	conflicts := map[string]string{}
	for _, n := range elements(f.element(), isConflict) {
		if has(n, partsAttr) {
			conflicts[attr(n, conflictAttr)] = visibleText(n.FirstChild)
			continue
		}
		conflicts[attr(n, conflictAttr)] = emptyValue
		for _, quote := range elements(n, func(e *html.Node) bool { return e.DataAtom == atom.Q }) {
			conflicts[attr(n, conflictAttr)] = visibleText(quote)
		}
	}
	return conflicts
}

// KeepMine chooses "Keep mine" at the conflict of a field, so that the next submit replaces the stored value.
// For a list whose rows show ids, name is that of the list, and the choice concerns only the cells and rows that the conflict names.
// The test fails if the field shows no conflict.
func (f *Form) KeepMine(name string) *Form {
	f.page.t.Helper()
	f.resolve(name, "mine")
	return f
}

// UseSaved chooses "Use the saved value" at the conflict of a field, so that the next submit leaves the stored value.
// On a connected page the field then has that value, and a file field has no chosen file. For a list whose rows show ids, name is that of
// the list, and the visitor keeps the changes that the conflict does not name. The test fails if the field shows no conflict.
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
	state.choices++
	switch b := state.bases[field]; {
	case choice == "mine":
		state.keepMine(field)
	case len(b.disputes) > 0, b.verdict.token != "":
		s = p.useSavedCells(form, field)
	default:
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
	b, next := s.bases[field], s.newestBase(field)
	switch {
	case len(b.disputes) > 0:
	case b.verdict.token != "":
		next = b.overrule(b.verdict.token)
	case b.found != "" && b.knows(next.token):
		next.token, next.passed = b.found, []string{storedIn(next.token)}
	}
	s.bases[field] = next
}

// useSaved makes a field show the stored value; p.mu is held. If the visitor has changed the form's shape and the field needs other
// controls, it returns the request with which the server renders those.
func (p *Page) useSaved(shown *html.Node, field string) *submit {
	state := p.stateOf(shown)
	state.endEdit(field)
	removeKept(shown, field)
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
	for name, values := range only(sentWithoutEntries(state.newest), field) {
		s.set(name, values...)
	}
	s.set(basePrefix+field, tokensIn(state.newest)[field])
	s.set(form.FieldShown, mixShown(shown, state.newest, field))
	s.set(rerenderField, "update")
	return s
}

// removeKept removes the boxes with which a form would send the files of a field or a cell again.
func removeKept(shown *html.Node, field string) {
	for _, label := range elements(shown, func(n *html.Node) bool { return has(n, keptAttr) }) {
		if belongsTo(attr(label.FirstChild, "name"), keptPrefix+field) {
			label.Parent.RemoveChild(label)
		}
	}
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
// the visitor's own, or if it is a merged list without a disputed cell, the edit is based on it from now on.
func (p *Page) showConflicts(form *html.Node, state *formState) {
	if state.newest == nil {
		return
	}
	removeConflicts(form)
	own, saved, tokens := state.values(form), defaultsOf(state.newest), tokensIn(state.newest)
	for _, field := range slices.Sorted(maps.Keys(state.bases)) {
		b, values := state.bases[field], only(saved, field)
		token, isRendered := tokens[field]
		isCompared := false
		if b.disputes = nil; !p.awaitsAnswer(form) { // otherwise the rendering can be from before or after that submit
			b.disputes, isCompared = b.findDisputes(field, token, own, values)
		}
		switch {
		case isRendered && !b.knows(token) && (isSame(only(own, field), values) || p.mayHaveSaved(form, field, b.token, values)),
			isCompared && len(b.disputes) == 0:
			state.bases[field] = state.newestBase(field)
		case isCompared:
			insertConflict(form, field, conflictElement(field, state.describeDisputes(form, field), true))
		case b.verdict.message != "":
			insertConflict(form, field, conflictElement(field, b.verdict.message, true))
		case !isRendered, b.knows(token) && b.found == "", b.merges() && idMark.MatchString(token) && !b.isRefused:
		default:
			message := strings.Replace(savedByOther, "{value}", quoteValue(describeValue(state.newest, field)), 1)
			insertConflict(form, field, conflictElement(field, message, false))
		}
	}
}

// awaitsAnswer reports whether a submit of a form is on its way.
func (p *Page) awaitsAnswer(form *html.Node) bool {
	return slices.ContainsFunc(p.attempts, func(a *attempt) bool { return a.status == "" && a.formIn(p.doc) == form })
}

// mayHaveSaved reports whether a submit of a form whose outcome is not known yet has changed a field from a token to these values.
func (p *Page) mayHaveSaved(form *html.Node, field, token string, values url.Values) bool {
	submits := slices.Clone(p.unknown)
	for _, a := range p.attempts {
		if a.status == "" {
			submits = append(submits, a.submit)
		}
	}
	return slices.ContainsFunc(submits, func(s *submit) bool {
		sent := s.values()
		return s.formIn(p.doc) == form && storedIn(sent.Get(basePrefix+field)) == storedIn(token) && isSame(only(sent, field), values)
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
		hasParts := false
		for _, p := range problems {
			state.adoptSent(s.rendered, sent, p.Field)
			b := state.bases[p.Field]
			b.found, b.isRefused = p.Base, true
			if idMark.MatchString(p.Base) {
				b.verdict.token, hasParts = cmp.Or(b.verdict.token, p.Base), true
			}
		}
		if hasParts && !isInComponent(form) { // the form gets no updates, so this is one
			s.page.keepForms(form, fresh)
			takeContent(form, fresh)
			showErrors(form, state.errors)
		}
		s.page.showConflicts(form, state)
	})
}

// conflictElement returns the element in which the client shows the HTML of a message.
func conflictElement(field, message string, hasParts bool) *html.Node {
	const markup = `<span data-ls-conflict="%s" role="group"><span role="alert">%s</span> ` +
		`<button type="button" data-ls-choice="mine">%s</button> <button type="button" data-ls-choice="saved">%s</button></span>`
	n := parseElements(fmt.Sprintf(markup, html.EscapeString(field), message, keepMineLabel, useSavedLabel))[0]
	if hasParts {
		setAttr(n, partsAttr, "")
	}
	return n
}

// quoteValue returns the HTML of a stored value in a message.
func quoteValue(value string) string {
	if value == "" {
		return emptyValue
	}
	return "<q>" + html.EscapeString(value) + "</q>"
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
	case has(n, fileAttr):
		_, names, _ := strings.Cut(attr(n, fileAttr), " ")
		return []string{names}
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
			label := clone(n)
			for _, inner := range elements(label, isOtherThanLabel) {
				inner.Parent.RemoveChild(inner)
			}
			return visibleText(label)
		}
	}
	return ""
}

// isOtherThanLabel reports whether the text of an element in a label is no part of that label.
func isOtherThanLabel(n *html.Node) bool {
	return slices.Contains([]atom.Atom{atom.Select, atom.Textarea, atom.Button}, n.DataAtom) || has(n, errorAttr) || isConflict(n)
}
