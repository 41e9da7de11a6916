package webtest

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/andybalholm/cascadia"
	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"
)

// part is one value that a form sends. That of a file field has a file, whose name is the value.
type part struct {
	name, value string
	file        *File
}

// controlsOf returns the enabled fields and buttons of a form in document order, including those that name it in their form attribute.
func controlsOf(form *html.Node) []*html.Node {
	around := form
	for attr(form, "id") != "" && around.Parent != nil {
		around = around.Parent
	}
	return elements(around, func(n *html.Node) bool {
		switch {
		case !slices.Contains([]atom.Atom{atom.Input, atom.Select, atom.Textarea, atom.Button}, n.DataAtom), isDisabled(n):
			return false
		case has(n, "form"):
			return attr(n, "form") == attr(form, "id")
		}
		return contains(form, n)
	})
}

// controlsNamed returns the enabled fields of a form that have a name.
func controlsNamed(form *html.Node, name string) []*html.Node {
	return slices.DeleteFunc(controlsOf(form), func(n *html.Node) bool { return isButton(n) || attr(n, "name") != name })
}

// isOfLibrary reports whether a name is that of a field which the library adds to forms.
func isOfLibrary(name string) bool { return strings.HasPrefix(name, "_ls_") }

// isDisabled reports whether a control or a fieldset around it is disabled. That does not apply to the controls in its legend.
func isDisabled(n *html.Node) bool {
	for inner := n; inner.Parent != nil; inner = inner.Parent {
		if inner.Parent.DataAtom == atom.Fieldset && has(inner.Parent, "disabled") && inner.DataAtom != atom.Legend {
			return true
		}
	}
	return has(n, "disabled")
}

// typeOf returns the type of an input or a button, or the name of another element.
func typeOf(n *html.Node) string {
	switch n.DataAtom {
	case atom.Input:
		return cmp.Or(strings.ToLower(attr(n, "type")), "text")
	case atom.Button:
		return cmp.Or(strings.ToLower(attr(n, "type")), "submit")
	}
	return n.Data
}

func isSubmitButton(n *html.Node) bool { return typeOf(n) == "submit" || typeOf(n) == "image" }
func isTick(n *html.Node) bool         { return typeOf(n) == "checkbox" || typeOf(n) == "radio" }
func isHidden(n *html.Node) bool       { return typeOf(n) == "hidden" }

func isButton(n *html.Node) bool {
	return n.DataAtom == atom.Button || isSubmitButton(n) || typeOf(n) == "button" || typeOf(n) == "reset"
}

// labelOf describes a button in the message of a failed test.
func labelOf(n *html.Node) string {
	label := fmt.Sprintf("%q", cmp.Or(visibleText(n), attr(n, "aria-label"), attr(n, "alt"), attr(n, "value")))
	if n.DataAtom == atom.Button && has(n, "value") {
		label += fmt.Sprintf(" with the value %q", attr(n, "value"))
	}
	return label
}

// matching returns the nodes that match a selector, and none if the text is not one.
func matching(nodes []*html.Node, css string) []*html.Node {
	selector, err := cascadia.ParseGroup(css)
	if err != nil {
		return nil
	}
	return cascadia.Filter(nodes, selector)
}

// partsOf returns what a form sends if a button is pressed, which may be nil. Fields without an entry have the value of their HTML.
func partsOf(form, submitter *html.Node, state *formState) (parts []part) {
	controls := controlsOf(form)
	seen := map[string]int{} // text fields and file fields by name: several with one name share its entries
	for _, n := range controls {
		name := attr(n, "name")
		add := func(values ...string) {
			for _, value := range values {
				parts = append(parts, part{name: name, value: value})
			}
		}
		entries, isEntered := state.entries[name]
		switch {
		case n == submitter && typeOf(n) == "image":
			prefix := strings.TrimPrefix(name+".", ".")
			parts = append(parts, part{name: prefix + "x", value: "0"}, part{name: prefix + "y", value: "0"})
		case name == "", isButton(n) && n != submitter:
		case n == submitter, isHidden(n) && slices.ContainsFunc(controls, func(o *html.Node) bool { return attr(o, "name") == name && !isHidden(o) }):
			add(attr(n, "value"))
		case typeOf(n) == "file":
			for _, file := range filesOf(n, state.files[name], seen[name]) {
				parts = append(parts, part{name, file.Name, &file})
			}
			seen[name]++
		case n.DataAtom == atom.Select:
			add(chosenOf(n, entries, isEntered)...)
		case isTick(n):
			if own := choicesOf(n)[0]; isEntered && slices.Contains(entries, own) || !isEntered && has(n, "checked") {
				add(own)
			}
		case isEntered:
			add(append(slices.Clone(entries), "")[min(seen[name], len(entries))])
			seen[name]++
		case n.DataAtom == atom.Textarea:
			add(content(n))
		default:
			add(attr(n, "value"))
		}
	}
	return parts
}

// filesOf returns what the nth file field of a name sends. A field without a file sends one without a name.
func filesOf(field *html.Node, chosen []File, nth int) []File {
	switch {
	case nth == 0 && len(chosen) > 0 && has(field, "multiple"):
		return chosen
	case nth < len(chosen) && !has(field, "multiple"):
		return chosen[nth : nth+1]
	}
	return []File{{}}
}

func optionsOf(n *html.Node) []*html.Node {
	return elements(n, func(o *html.Node) bool {
		return o.DataAtom == atom.Option && !has(o, "disabled") && (o.Parent.DataAtom != atom.Optgroup || !has(o.Parent, "disabled"))
	})
}

// choicesOf returns the values of a select's options, or the value of an option, a checkbox or a radio button.
func choicesOf(n *html.Node) (values []string) {
	switch {
	case n.DataAtom == atom.Select:
		for _, o := range optionsOf(n) {
			values = append(values, choicesOf(o)...)
		}
		return values
	case has(n, "value"):
		return []string{attr(n, "value")}
	case n.DataAtom == atom.Option:
		return []string{visibleText(n)}
	}
	return []string{"on"}
}

// chosenOf returns the values that a <select> has. Entries count while it has their options. Without a selected option, browsers select
// the first one, unless several can be.
func chosenOf(n *html.Node, entries []string, isEntered bool) []string {
	choices := choicesOf(n)
	values := slices.DeleteFunc(slices.Clone(choices), func(value string) bool { return !slices.Contains(entries, value) })
	if !isEntered || len(values) == 0 && len(entries) > 0 {
		for i, o := range optionsOf(n) {
			if has(o, "selected") {
				values = append(values, choices[i])
			}
		}
	}
	switch {
	case has(n, "multiple"):
		return values
	case len(values) > 0:
		return values[len(values)-1:]
	}
	return append(choices, "")[:1]
}

// checkEntry returns why a visitor cannot enter values into the fields of one name, or "".
func checkEntry(fields []*html.Node, values []string) string {
	if visible := slices.DeleteFunc(slices.Clone(fields), isHidden); len(visible) > 0 {
		fields = visible
	}
	var choices []string
	most := len(fields)
	for _, n := range fields {
		switch {
		case typeOf(n) == "file":
			return "is for a file: choose one with Form.Attach"
		case has(n, "readonly"):
			return "is read-only"
		case typeOf(n) == "radio":
			most = 1
		case n.DataAtom == atom.Select && has(n, "multiple"):
			most = len(optionsOf(n))
		}
		if n.DataAtom == atom.Select || isTick(n) {
			choices = append(choices, choicesOf(n)...)
		}
	}
	if len(values) > most {
		return fmt.Sprintf("takes at most %d values, not %d", most, len(values))
	}
	for _, value := range values {
		if (fields[0].DataAtom == atom.Select || isTick(fields[0])) && !slices.Contains(choices, value) {
			return fmt.Sprintf("has the choices %q, not %q", choices, value)
		}
	}
	return ""
}
