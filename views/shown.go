package views

import (
	"cmp"
	"html"
	"iter"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/lockstep-go/lockstep/internal/form"
)

// A form that is rendered again must tell a field that the user has emptied from one that it did not have, or that the server has not
// read. A request does not show that, so each form has a record of what it shows. openForm writes it, and sentForm reads it.

// openForm is a Form while its content is rendered.
type openForm struct {
	input        *form.Schema
	inComponent  bool
	scope        *scope // around the form
	lists        []*rowList
	bareRows     map[string]bool // the names of their rows that have no item
	times        map[int][]byte  // marks by offset
	emptySelects map[string]bool // of an edit form: the names of the selects for which a browser may send nothing
	replacedID   *string         // the hidden id that Field was given, if the form shows the sent one
	derived      []form.Mark     // of a plain form: the hidden values that follow from its entries
}

// addList records a list that the form shows.
func (f *openForm) addList(l *rowList) {
	f.lists = append(f.lists, l)
	for _, row := range l.rows {
		if row.Position != noItem {
			continue
		}
		if f.bareRows == nil {
			f.bareRows = map[string]bool{}
		}
		f.bareRows[l.rowName(row.Index)] = true
	}
}

// addTime records the offset of a time that the form shows.
func (f *openForm) addTime(mark form.Mark, offset int) {
	if f.times == nil {
		f.times = map[int][]byte{}
	}
	f.times[offset] = append(f.times[offset], mark...)
}

// record returns the hidden field with the record of the form's content. It must precede all files. typed is the result of typedMarks.
func (f *openForm) record(content []byte, typed string) string {
	var marks strings.Builder
	slices.Sort(f.derived)
	for _, mark := range f.derived {
		marks.WriteString(string(mark))
	}
	var hidden []control
	sending := map[string]int{} // by name: the fields for which a browser sends a value in any case
	for c := range controls(content) {
		switch c.kind {
		case "radio":
		case "checkbox", selectMultiple:
			marks.WriteString(string(boxMark(c.name, c.value)))
		case "file":
			marks.WriteString(string(fileMark(c.name)))
			sending[c.name]++
		default:
			if position := sending[c.name]; position > 0 {
				marks.WriteString(string(positionMark(c.name, position)))
			}
			sending[c.name]++
			if c.kind == "hidden" {
				hidden = append(hidden, c)
			}
		}
	}
	maps.DeleteFunc(sending, func(name string, _ int) bool { return f.emptySelects[name] })
	shown := form.Shown{Fields: form.Marks(marks.String() + typed), Lists: f.recordLists(hidden, sending), Times: map[int]form.Marks{}}
	for offset, times := range f.times {
		shown.Times[offset] = form.Marks(times)
	}
	// A browser would restore the record of an earlier visit into a field without autocomplete="off".
	return `<input type="hidden" name="` + form.FieldShown + `" value="` + html.EscapeString(shown.String()) + `" autocomplete="off">`
}

// recordLists returns the records of the lists. A list without items and rows needs none: it shows the items that it gets later.
func (f *openForm) recordLists(hidden []control, sending map[string]int) map[string]form.ShownList {
	if len(f.lists) == 0 {
		return nil
	}
	byRow := hiddenByRow(hidden)
	lists, names := map[string]form.ShownList{}, form.NamesOf(sending)
	for _, l := range f.lists {
		if _, isRepeated := lists[l.name]; !isRepeated && l.items.count()+len(l.rows) > 0 {
			lists[l.name] = l.record(byRow, names)
		}
	}
	return lists
}

// hiddenByRow returns the hidden inputs among controls by the name of their row, with their names in the row.
func hiddenByRow(all []control) map[string][]control {
	byRow := map[string][]control{}
	for _, c := range all {
		if row, field, ok := cutRow(c.name); ok && c.kind == "hidden" {
			c.name = field
			byRow[row] = append(byRow[row], c)
		}
	}
	return byRow
}

// cutRow divides the name of a field into that of its innermost row and the rest.
func cutRow(name string) (row, field string, ok bool) {
	for end := strings.LastIndexByte(name, '.'); end > 0; {
		start := strings.LastIndexByte(name[:end], '.')
		if _, err := strconv.Atoi(name[start+1 : end]); err == nil {
			return name[:end], name[end+1:], true
		}
		end = start
	}
	return "", "", false
}

// Marks of a checkbox or a select with several choices, of a derived hidden value, of a file input, and of a further field with the same name.
func boxMark(name, value string) form.Mark { return form.MarkOf(name, "="+value) }
func derivedMark(name string) form.Mark    { return form.MarkOf(name, "derived") }
func fileMark(name string) form.Mark       { return form.MarkOf(name, "file") }
func positionMark(name string, position int) form.Mark {
	return form.MarkOf(name, strconv.Itoa(position))
}

// control is a field of a form that a browser can send.
type control struct {
	name  string
	kind  string // see kindOf
	value string // of a checkbox or a hidden input
}

const selectMultiple = "select-multiple"

// kindOf returns the type of an input in lower case, "select", selectMultiple or "textarea". It is "" for other elements.
func kindOf(text []byte, t tag) string {
	switch string(t.name) {
	case "input":
		kind, _ := t.attribute(text, "type")
		return cmp.Or(strings.ToLower(kind), "text")
	case "select":
		if _, isMultiple := t.attribute(text, "multiple"); isMultiple {
			return selectMultiple
		}
		return "select"
	case "textarea":
		return "textarea"
	}
	return ""
}

// boxValue returns what a browser sends for a checkbox or a radio button that is checked.
func boxValue(text []byte, t tag) string {
	if value, ok := t.attribute(text, "value"); ok {
		return value
	}
	return "on"
}

// controls returns the fields in the content of a form that have a name and are not disabled.
func controls(content []byte) iter.Seq[control] {
	return func(yield func(control) bool) {
		var disabled disabledArea
		for t := range tags(content) {
			if disabled.pass(content, t); t.closing {
				continue
			}
			c := control{kind: kindOf(content, t)}
			switch c.kind {
			case "", "submit", "image", "button", "reset":
				continue
			case "checkbox":
				c.value = boxValue(content, t)
			case "hidden":
				c.value, _ = t.attribute(content, "value")
			}
			c.name, _ = t.attribute(content, "name")
			if c.name != "" && c.name != form.FieldBox && !disabled.includes(content, t) && !yield(c) {
				return
			}
		}
	}
}

// disabledArea follows the fieldsets around the tags of a text.
type disabledArea struct {
	depth    int  // the fieldsets from the outermost disabled one inwards
	inLegend bool // of that one, whose fields stay enabled
}

// pass must be called for each tag.
func (a *disabledArea) pass(text []byte, t tag) {
	switch name := string(t.name); {
	case name == "legend":
		a.inLegend = a.depth == 1 && !t.closing
	case name != "fieldset":
	case t.closing:
		a.depth = max(0, a.depth-1)
	default:
		if _, isDisabled := t.attribute(text, "disabled"); isDisabled || a.depth > 0 {
			a.depth++
		}
	}
}

// includes reports whether the field at the current tag is disabled.
func (a *disabledArea) includes(text []byte, t tag) bool {
	_, isDisabled := t.attribute(text, "disabled")
	return isDisabled || a.depth > 0 && !a.inLegend
}

// maxUnsentRows limits the rows that a record can add to those that were sent, because a visitor can write any record.
const maxUnsentRows = 10_000

// sentForm is the request of an Outcome, indexed so that rendering the form again is linear in its fields.
type sentForm struct {
	*formOutcome
	shown   form.Shown
	names   form.Names
	arrived map[form.Mark]bool // the fields of the record that were in the part of the request that was read
	offsets map[form.Mark]int
	entries map[[2]string]bool // names with each of their values

	addedRow   string // the name of the row that this render adds, with a dot, or ""
	unsentRows int    // rendered so far
}

// sent returns what the form around the frame has sent, or nil if it has no outcome.
func (f frame) sent() *sentForm {
	o := f.outcome()
	if o == nil {
		return nil
	}
	if f.page.sent == nil {
		f.page.sent = newSentForm(o)
	}
	return f.page.sent
}

func newSentForm(o *formOutcome) *sentForm {
	s := &sentForm{formOutcome: o, names: form.NamesOf(o.Values), arrived: map[form.Mark]bool{}, entries: map[[2]string]bool{}}
	s.shown = form.ParseShown(o.Shown)
	s.offsets = s.shown.Offsets()
	refusedFile := fileMark(o.UnreadAfter)
	for mark := range s.shown.Fields.All() {
		if mark == refusedFile {
			break
		}
		s.arrived[mark] = true
	}
	for _, mark := range o.ShownBoxes {
		s.arrived[form.Mark(mark)] = true
	}
	for name, values := range o.Values {
		for _, value := range values {
			s.entries[[2]string{name, value}] = true
		}
	}
	return s
}

// valuesOf returns the values that were sent with a name. The receiver may be nil.
func (s *sentForm) valuesOf(name string) []string {
	if s == nil {
		return nil
	}
	return s.Values[name]
}

// has reports whether a value was sent with a name.
func (s *sentForm) has(name, value string) bool { return s.entries[[2]string{name, value}] }

// wasRead reports whether the form had a field and the server has read its place in the request. The field is then empty if it has no
// value. The receiver may be nil.
func (s *sentForm) wasRead(name string, mark form.Mark) bool {
	switch {
	case s == nil:
		return false
	case s.hasRecord():
		return s.arrived[mark]
	}
	return s.UnreadAfter == "" && !s.isInAddedRow(name)
}

// hasRecord reports whether the request says which fields the form had. A form element that is written by hand, without Form, does not.
func (s *sentForm) hasRecord() bool { return s.Shown != "" }

func (s *sentForm) isInAddedRow(name string) bool {
	return s.addedRow != "" && strings.HasPrefix(name, s.addedRow)
}
