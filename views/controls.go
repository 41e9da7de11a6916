package views

import (
	"bytes"
	"html"
	"strings"

	"github.com/lockstep-go/lockstep/internal/editform"
)

// readControls adds the controls in the content of a form to shown, with the actions of its buttons and the lists that they change.
func readControls(content []byte, inObject bool, shown *editform.Content) {
	var disabled disabledArea
	var inSelect, inDisabledGroup bool
	for t := range tags(content) {
		disabled.pass(content, t)
		has := func(name string) bool { _, ok := t.attribute(content, name); return ok }
		switch element := string(t.name); {
		case element == "optgroup":
			inDisabledGroup = !t.closing && has("disabled")
		case t.closing:
			inSelect = inSelect && element != "select"
		case element == "option" && inSelect:
			label, _, _ := bytes.Cut(content[t.end:], []byte("<"))
			c := &shown.Controls[len(shown.Controls)-1]
			c.Options = append(c.Options, editform.Option{
				Value: optionValue(content, t), Label: strings.TrimSpace(html.UnescapeString(string(label))),
				IsSelected: has("selected"), IsDisabled: has("disabled") || inDisabledGroup,
			})
		default:
			c, ok := controlAt(content, t)
			if !ok {
				continue
			}
			if c.Kind == "textarea" && !inObject { // browsers drop the first line end; in an Object, scope.finish doubles it
				c.Value = strings.TrimPrefix(c.Value, "\n")
			}
			c.IsDisabled = disabled.includes(content, t)
			inSelect, inDisabledGroup = c.Kind == "select", false
			shown.Controls = append(shown.Controls, c)
			if action, ok := t.attribute(content, "formaction"); ok {
				shown.Actions = append(shown.Actions, action)
			}
			if c.Name == FieldRerender && !c.IsDisabled {
				shown.Resized[resizedList(c.Value)] = true
			}
		}
	}
}

// resizedList returns the list to which a button with a value adds a row, or from which it removes one. It returns "" for other buttons.
func resizedList(value string) string {
	if row, ok := strings.CutPrefix(value, removeRow); ok {
		return row[:max(0, strings.LastIndexByte(row, '.'))]
	}
	if list, ok := strings.CutPrefix(value, addRow); ok {
		return list
	}
	return ""
}

// controlAt returns the control that begins with a tag, without its options, and reports whether a browser can send that element.
func controlAt(content []byte, t tag) (c editform.Control, ok bool) {
	c.Kind = kindOf(content, t)
	texts := map[string]*string{"name": &c.Name, "value": &c.Value, "min": &c.Min, "max": &c.Max, "step": &c.Step, "size": &c.Size}
	switch element := string(t.name); {
	case submits(content, t):
		c.Kind = "submit"
	case c.Kind == selectMultiple:
		c.Kind = "select"
	case c.Kind == "" && (strings.HasSuffix(element, "-checkbox") || strings.HasSuffix(element, "-switch")):
		c.Kind = "checkbox"
	case c.Kind == "" && strings.Contains(element, "-"):
		c.Kind = "custom"
	case c.Kind == "", c.Kind == "button", c.Kind == "reset":
		return c, false
	}
	for name, text := range texts {
		*text, _ = t.attribute(content, name)
	}
	_, c.IsChecked = t.attribute(content, "checked")
	_, c.IsReadOnly = t.attribute(content, "readonly")
	_, c.IsMultiple = t.attribute(content, "multiple")
	switch c.Kind {
	case "checkbox", "radio":
		c.Value = boxValue(content, t)
	case "textarea":
		c.Value = html.UnescapeString(string(content[t.end : t.end+textLength(content[t.end:], t.name)]))
	}
	return c, true
}
