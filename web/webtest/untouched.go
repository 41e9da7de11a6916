package webtest

import (
	"maps"
	"slices"

	"golang.org/x/net/html"
)

// This file lets the fields that the visitor has not touched follow updates while a form shows the HTML of an answer.

// pristine returns the form as the last GET or update has rendered it.
func (s *formState) pristine(shown *html.Node) *html.Node {
	if s.rendered != nil {
		return s.rendered
	}
	return shown
}

// followUntouched gives each field that still has its value of an earlier rendering the value of the last one, and its token. A list of an
// edit form has one token for all rows, so it stays as it is, and is sent as unchanged.
func (s *formState) followUntouched(shown, earlier *html.Node) {
	own, before, newest := s.values(shown), defaultsOf(earlier), defaultsOf(s.rendered)
	rowsBefore, newestRows := renameRows(shown, earlier), renameRows(shown, s.rendered)
	for name := range namesIn(shown) {
		isUntouched := !s.entries.Has(name) && slices.Equal(own[name], before[rowsBefore.rename(name)])
		newName := newestRows.rename(name)
		if !isUntouched || slices.Equal(own[name], newest[newName]) || has(shown, editAttr) && isInRow(shown, name) {
			continue
		}
		if takeControls(shown, name, controlsNamed(s.rendered, newName)) {
			takeToken(shown, s.rendered, name)
		}
	}
}

// namesIn returns the names of the application's fields in a form.
func namesIn(shown *html.Node) map[string]bool {
	names := map[string]bool{}
	for _, n := range controlsOf(shown) {
		if name := attr(n, "name"); name != "" && !isButton(n) && !isOfLibrary(name) {
			names[name] = true
		}
	}
	return names
}

// forgetReplacedHidden forgets the entry of each hidden input whose value the server has changed. In an edit form that is a conflict.
func (s *formState) forgetReplacedHidden(fresh *html.Node, earlier map[string]string) {
	for name, value := range hiddenValues(fresh) {
		before, wasHidden := earlier[name]
		isEditField := slices.ContainsFunc(slices.Collect(maps.Keys(s.bases)), func(field string) bool { return belongsTo(name, field) })
		if wasHidden && before != value && !isEditField && len(controlsNamed(fresh, name)) == 1 {
			delete(s.entries, name)
		}
	}
}

// takeControls replaces the controls of a name with copies of others. It changes nothing and returns false if their numbers differ.
func takeControls(shown *html.Node, name string, others []*html.Node) bool {
	old := controlsNamed(shown, name)
	if len(old) != len(others) || len(old) == 0 {
		return false
	}
	for i, n := range old {
		fresh := clone(others[i])
		copyAttr(n, fresh, "name", "id")
		replace(n, fresh)
	}
	return true
}

// takeToken gives a field of an edit form its token from another rendering.
func takeToken(shown, from *html.Node, field string) {
	takeControls(shown, basePrefix+field, controlsNamed(from, basePrefix+field))
}
