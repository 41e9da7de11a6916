package views

import (
	"bytes"
	"html"
	"reflect"
	"strconv"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/internal/filetype"
	"github.com/lockstep-go/lockstep/internal/form"
)

// field is a call of Field. How its value is written depends on the element, which is known only after the template has written it.
type field struct {
	name           string
	value          any
	language       string
	sent           *sentForm // nil if its form has no outcome
	form           *openForm // nil in an update of a component without the form around it
	inObject       bool
	isUpdatedAlone bool // such updates render it, and the page must not differ from them
	isOvertaken    bool // its entry in an edit form is about an earlier stored value than its own
}

// declared returns the field of the form's input, or nil if that is not known.
func (f field) declared() *form.Field {
	if f.form != nil {
		if declared, ok := f.form.input.Field(f.name); ok {
			return &declared
		}
	}
	return nil
}

// state returns the attributes that report the field's error.
func (f field) state() string {
	if f.sent == nil {
		return ""
	}
	if _, ok := f.sent.problem(f.name); !ok {
		return ""
	}
	return ` aria-invalid="true" aria-describedby="` + html.EscapeString(errorID(f.sent.Form, f.name)) + `"`
}

// accept returns the tag accept of a field for files, as the attribute of that name.
func (f field) accept() string {
	declared := f.declared()
	if declared == nil || f.isUpdatedAlone {
		return ""
	}
	accept, _ := filetype.ParseAccept(declared.Tag.Get("accept")) // the form's handler reports a mistake
	return accept.Attribute()
}

// fillComponent completes the fields in the HTML of a component. It leaves them to an edit form around it that answers a request, because
// that must first read them without the entries.
func (f frame) fillComponent(text []byte) []byte {
	if f.page.edit != nil && f.form != "" && f.outcome() != nil {
		return text
	}
	return f.page.fillFields(text)
}

// fillFields completes the elements in text that have the attributes of Field.
func (p *rendering) fillFields(text []byte) []byte {
	if len(p.fields) == 0 || !bytes.Contains(text, []byte(fieldMarker)) {
		return text
	}
	w := fieldWriter{editor: editor{text: text}, shown: map[string]int{}, sending: map[string]int{}, choices: map[sliceID]map[string]bool{}}
	for t := range tags(text) {
		name := string(t.name)
		switch name {
		case "select":
			w.isSelected = nil
		case "form":
			w.inOwnForm = !t.closing
		}
		if w.disabled.pass(text, t); t.closing {
			continue
		}
		if name == "option" && w.isSelected != nil {
			w.writeOption(t)
		} else if marker, ok := t.attribute(text, fieldMarker); ok {
			if i, err := strconv.Atoi(marker); err == nil && i >= 0 && i < len(p.fields) {
				w.writeField(t, p.fields[i])
			}
		}
	}
	return w.result()
}

// fieldWriter writes the values of fields into their elements.
type fieldWriter struct {
	editor
	disabled   disabledArea
	inOwnForm  bool                        // the text has a form element around the current tag
	shown      map[string]int              // by name: the fields so far that show one value of a slice each
	sending    map[string]int              // those of them that are not disabled
	choices    map[sliceID]map[string]bool // the texts of the slices that groups of boxes show
	isSelected func(value string) bool     // of the options of the current select; nil if they stay as they are
}

// sliceID is equal for slices with the same elements in memory.
type sliceID struct {
	typ    reflect.Type
	start  uintptr
	length int
}

func (w *fieldWriter) writeField(t tag, f field) {
	add, remove := f.state(), []string{fieldMarker}
	if add != "" {
		if hint, ok := t.attribute(w.text, "aria-describedby"); ok {
			add = strings.TrimSuffix(add, `"`) + " " + html.EscapeString(hint) + `"`
		}
		remove = append(remove, "aria-invalid", "aria-describedby")
	}
	switch kind := kindOf(w.text, t); kind {
	case "select":
		w.isSelected = w.chooseOption(t, f)
	case selectMultiple:
		w.isSelected = w.chooseOptions(f)
		w.recordBox(t, f, "")
	case "textarea":
		w.change(t, add, remove...)
		w.writeTextarea(t, f)
		return
	case "password":
	case "file":
		if stored := storedFileAttribute(f.value); stored != "" {
			add, remove = add+stored, append(remove, fileAttribute)
		}
		if _, own := t.attribute(w.text, "accept"); !own && f.accept() != "" {
			add += ` accept="` + html.EscapeString(f.accept()) + `"`
		}
	case "checkbox", "radio":
		if checked, ok := w.isChecked(t, f, kind); ok {
			remove = append(remove, "checked")
			add += flag(" checked", checked)
		}
		if kind == "checkbox" && w.isCheckedAtFirst(t, f) {
			w.recordBox(t, f, boxValue(w.text, t))
		}
	default:
		if c := w.nextContent(t, f, kind); !c.isKept {
			remove = append(remove, "value")
			add += flag(` step="any"`, w.needsAnyStep(t, kind, c.initial)) + ` value="` + html.EscapeString(c.text) + `"`
			if kind == "datetime-local" {
				f.recordOffset(c)
			}
			if kind == "hidden" && c.isEntry {
				w.recordID(t, f, c)
			}
		}
	}
	w.change(t, add, remove...)
}

// recordID records the value of a hidden id that an entry replaces.
func (w *fieldWriter) recordID(t tag, f field, c content) {
	if f.name != form.FieldID || f.form == nil {
		return
	}
	id := c.initial
	if f.value == nil {
		id, _ = t.attribute(w.text, "value")
	}
	f.form.replacedID = &id
}

// recordBox writes form.FieldBox before a box or a select with several choices, if updates render it without its form's record.
func (w *fieldWriter) recordBox(t tag, f field, value string) {
	if f.isUpdatedAlone && !w.inOwnForm && !w.disabled.includes(w.text, t) {
		w.replace(t.start, t.start, `<input type="hidden" name="`+form.FieldBox+`" value="`+string(boxMark(f.name, value))+`" autocomplete="off">`)
	}
}

// isCheckedAtFirst reports whether a checkbox is checked in a form without an outcome.
func (w *fieldWriter) isCheckedAtFirst(t tag, f field) bool {
	f.sent = nil
	checked, ok := w.isChecked(t, f, "checkbox")
	if !ok {
		_, checked = t.attribute(w.text, "checked")
	}
	return checked
}

// content is what a field with one value shows.
type content struct {
	text     string
	value    any    // that the template gives it
	initial  string // the text of that value
	position int    // among the values that a browser sends with its name
	isEntry  bool   // the text is the user's
	isKept   bool   // the element stays as the template has written it
}

// nextContent returns the content of a text field or a select. If several have the same name, each shows one value of a slice.
func (w *fieldWriter) nextContent(t tag, f field, kind string) content {
	element := form.Element{Type: kind, Language: f.language}
	if kind == "time" || kind == "datetime-local" {
		element.Min, _ = t.attribute(w.text, "min")
		element.Step, _ = t.attribute(w.text, "step")
	}
	declared := f.declared()
	if !f.isUpdatedAlone {
		element.Field = declared
	}
	value, isSlice := form.At(f.value, w.shown[f.name])
	c := content{value: value, initial: first(element.Format(value))}
	entries := f.sent.valuesOf(f.name)
	if isSlice || len(entries) > 1 || declared != nil && declared.Many {
		c.position = w.sending[f.name]
		w.shown[f.name]++
		if w.disabled.includes(w.text, t) { // the entries are those of the other fields
			entries = nil
		} else {
			w.sending[f.name]++
		}
	}
	switch {
	case c.position < len(entries):
		c.text, c.isEntry = entries[c.position], true
	case len(entries) > 0 && f.sent.wasRead(f.name, positionMark(f.name, c.position)): // the application's script has removed a field
		c.isEntry = true
	default:
		c.text, c.isKept = c.initial, f.value == nil
	}
	return c
}

// needsAnyStep reports whether an input would refuse or round its value, because that has decimals and the default step is 1.
func (w *fieldWriter) needsAnyStep(t tag, kind, value string) bool {
	if kind != "number" && kind != "range" {
		return false
	}
	_, hasStep := t.attribute(w.text, "step")
	return !hasStep && (strings.Contains(value, ".") || strings.Contains(value, "e-"))
}

// recordOffset records the offset of the time in a datetime-local, which has none in its text. An entry keeps the one that it had.
func (f field) recordOffset(c content) {
	if f.form == nil || c.text == "" {
		return
	}
	mark := form.TimeMark(f.name, c.position, c.text)
	if c.isEntry {
		if offset, ok := f.sent.offsets[mark]; ok {
			f.form.addTime(mark, offset)
			return
		}
	}
	if c.text != c.initial { // the user has changed it
		return
	}
	if t, ok := reflect.TypeAssert[time.Time](reflect.Indirect(reflect.ValueOf(c.value))); ok {
		_, offset := t.Zone()
		f.form.addTime(mark, offset)
	}
}

func (w *fieldWriter) writeTextarea(t tag, f field) {
	c := w.nextContent(t, f, "textarea")
	if c.isKept {
		return
	}
	text := lineEnds.Replace(c.text)
	if strings.HasPrefix(text, "\n") && !f.inObject {
		text = "\n" + text // browsers drop the first one; in an Object, scope.finish adds it
	}
	w.replace(t.end, t.end+textLength(w.text[t.end:], t.name), html.EscapeString(text))
}

// lineEnds does what a browser does when it reads HTML.
var lineEnds = strings.NewReplacer("\r\n", "\n", "\r", "\n")

// isChecked reports whether a checkbox or a radio button is checked. It returns false as its second result if the element stays as it is.
func (w *fieldWriter) isChecked(t tag, f field, kind string) (checked, ok bool) {
	own, isSent := boxValue(w.text, t), len(f.sent.valuesOf(f.name)) > 0
	switch v := reflect.Indirect(reflect.ValueOf(f.value)); {
	case isSent && f.sent.has(f.name, own):
		return true, true
	case kind == "radio" && isSent, kind == "checkbox" && f.sent.wasRead(f.name, boxMark(f.name, own)):
		return false, true
	case kind == "checkbox" && f.sent != nil && f.isOvertaken && !w.disabled.includes(w.text, t): // a group is one field
		return false, true
	case kind == "checkbox" && v.Kind() == reflect.Bool:
		return v.Bool(), true
	}
	return w.chosenBy(f.value)(own), f.value != nil
}

// chooseOption returns what decides about the options of a select with one choice, or nil.
func (w *fieldWriter) chooseOption(t tag, f field) func(string) bool {
	c := w.nextContent(t, f, "select")
	switch {
	case c.isKept:
		return nil
	case c.isEntry && w.hasOption(t, c.text):
		return func(option string) bool { return option == c.text }
	case f.value == nil:
		return nil
	case c.initial == "":
		return func(option string) bool { return option == "" }
	}
	return w.chosenBy(c.value)
}

// hasOption reports whether the select that begins with a tag has an option with a value.
func (w *fieldWriter) hasOption(start tag, value string) bool {
	text := w.text[start.end:]
	for t := range tags(text) {
		if string(t.name) == "select" {
			break
		}
		if string(t.name) == "option" && !t.closing && optionValue(text, t) == value {
			return true
		}
	}
	return false
}

// chooseOptions is chooseOption for a select with several choices.
func (w *fieldWriter) chooseOptions(f field) func(string) bool {
	switch {
	case len(f.sent.valuesOf(f.name)) > 0, f.sent.wasRead(f.name, boxMark(f.name, "")):
		return func(option string) bool { return f.sent.has(f.name, option) }
	case f.value == nil:
		return nil
	}
	return w.chosenBy(f.value)
}

// chosenBy returns a function that reports whether the value of an option or a box means a value, or one of its elements.
func (w *fieldWriter) chosenBy(value any) func(string) bool {
	var id sliceID // each box of a group has the whole slice, which is formatted once
	if v := reflect.ValueOf(value); v.Kind() == reflect.Slice {
		id = sliceID{v.Type(), v.Pointer(), v.Len()}
	}
	texts, isKnown := w.choices[id]
	if !isKnown {
		texts = map[string]bool{}
		for _, text := range (form.Element{Type: "select"}).Format(value) {
			texts[text] = true
		}
		if id.typ != nil {
			w.choices[id] = texts
		}
	}
	return func(choice string) bool { return texts[choice] || texts[form.Respell(choice, value)] }
}

func (w *fieldWriter) writeOption(t tag) {
	w.change(t, flag(" selected", w.isSelected(optionValue(w.text, t))), "selected")
}

// optionValue returns what a browser sends for an option.
func optionValue(text []byte, t tag) string {
	if value, ok := t.attribute(text, "value"); ok {
		return value
	}
	label, _, _ := bytes.Cut(text[t.end:], []byte("<"))
	isBlank := func(r rune) bool { return r < 0x80 && isSpace(byte(r)) }
	return strings.Join(strings.FieldsFunc(html.UnescapeString(string(label)), isBlank), " ")
}

// flag returns an attribute if it is set, and "" otherwise.
func flag(attribute string, set bool) string {
	if set {
		return attribute
	}
	return ""
}

func first(values []string) string {
	if len(values) == 0 {
		return ""
	}
	return values[0]
}
