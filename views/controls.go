package views

import (
	"bytes"
	"cmp"
	"html"
	"strings"

	"github.com/lockstep-go/lockstep/internal/form/editform"
)

// readControls adds the controls in the content of a form to shown, with the actions of its buttons and the lists that they change.
func readControls(content []byte, inObject bool, shown *editform.Content) {
	var disabled disabledArea
	var inSelect, inDisabledGroup bool
	labels := labelsOfBoxes(content)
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
			c.Label, c.IsDisabled = labels[t.start], disabled.includes(content, t)
			inSelect, inDisabledGroup = c.Kind == "select", false
			shown.Controls = append(shown.Controls, c)
			if action, ok := t.attribute(content, "formaction"); ok {
				shown.Actions = append(shown.Actions, action)
			}
			if c.Name == FieldRerender && !c.IsDisabled {
				shown.Resized[resizedList(c.Value)] = true
				if row, ok := strings.CutPrefix(c.Value, removeRow); ok {
					shown.Removable[row] = true
				}
			}
		}
	}
}

// labelsOfBoxes returns the labels of the checkboxes and radio buttons in the content of a form, by the index at which their tag begins.
func labelsOfBoxes(content []byte) map[int]string {
	labels, byID, ids := map[int]string{}, map[string]string{}, map[int]string{}
	var label struct {
		isOpen bool
		target string // its attribute for
		text   []byte
		boxes  []int
	}
	last := 0
	for t := range tags(content) {
		if label.isOpen {
			label.text = append(label.text, content[last:t.start]...)
		}
		last = t.end
		switch kind := kindOf(content, t); {
		case string(t.name) == "label" && t.closing:
			text := strings.Join(strings.Fields(html.UnescapeString(string(label.text))), " ")
			for _, at := range label.boxes {
				labels[at] = cmp.Or(labels[at], text)
			}
			label.isOpen, byID[label.target] = false, text
		case string(t.name) == "label":
			label.target, _ = t.attribute(content, "for")
			label.isOpen, label.text, label.boxes = true, nil, nil
		case kind == "checkbox", kind == "radio":
			labels[t.start], _ = t.attribute(content, "aria-label")
			ids[t.start], _ = t.attribute(content, "id")
			label.boxes = append(label.boxes, t.start)
		}
	}
	for at, id := range ids {
		if id != "" {
			labels[at] = cmp.Or(labels[at], byID[id])
		}
	}
	return labels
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
	c.Name, _ = t.attribute(content, "name")
	c.Value, _ = t.attribute(content, "value")
	_, c.IsChecked = t.attribute(content, "checked")
	_, c.IsReadOnly = t.attribute(content, "readonly")
	_, c.IsMultiple = t.attribute(content, "multiple")
	switch c.Kind {
	case "range":
		c.Min, _ = t.attribute(content, "min")
		c.Max, _ = t.attribute(content, "max")
		c.Step, _ = t.attribute(content, "step")
	case "file":
		var stored string
		stored, c.ShowsFile = t.attribute(content, fileAttribute)
		_, c.File, _ = strings.Cut(stored, " ")
	case "select":
		c.Size, _ = t.attribute(content, "size")
	case "checkbox", "radio":
		c.Value = boxValue(content, t)
	case "textarea":
		c.Value = html.UnescapeString(string(content[t.end : t.end+textLength(content[t.end:], t.name)]))
	}
	return c, true
}

// settleValues gives the colors and ranges in the content of an edit form values that all browsers send as they are.
func settleValues(content []byte) []byte {
	e := editor{text: content}
	for t := range tags(content) {
		if kind := kindOf(content, t); t.closing || kind != "color" && kind != "range" {
			continue
		}
		if c, _ := controlAt(content, t); c.Name != "" {
			e.change(t, ` value="`+c.SettledValue()+`"`, "value")
		}
	}
	return e.result()
}

// withEmptyOptions makes an empty option the first one of the selects that have one of the names.
func withEmptyOptions(content []byte, names map[string]bool) []byte {
	e := editor{text: content}
	for t := range tags(content) {
		if name, _ := t.attribute(content, "name"); !t.closing && string(t.name) == "select" && names[name] {
			e.replace(t.end, t.end, `<option value=""></option>`)
		}
	}
	return e.result()
}
