package editform

import (
	"maps"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/internal/form"
	"github.com/lockstep-go/lockstep/internal/form/edit"
	"github.com/lockstep-go/lockstep/internal/form/member"
)

// Content is what a template has rendered in a form, with the values of the template and not the entries of a request.
type Content struct {
	Actions   []string // of the form, and then of its buttons
	Controls  []Control
	Values    map[string]any  // that views.Field was given, by name
	Lists     map[string]List // that views.Rows was given, by name
	Resized   map[string]bool // the lists that have a button to add or remove a row
	Removable map[string]bool // the rows that have a button to remove them
	Language  string
	Place
}

// List is a call of views.Rows.
type List struct {
	Items reflect.Value
	Keys  []string // of the items
	Rows  []form.ShownRow
}

// Rendering is a form with a description of each of its fields.
type Rendering struct {
	// Mistake names a list whose rows do not come from views.Rows with the record's items, or is "". Such a list has no token.
	Mistake string
	// IsResolved is false if the form has a relative action and no page, so that its tokens are valid for other records too.
	IsResolved bool

	form        Form
	content     Content
	controls    group[Control]
	destination destination
	fields      map[string]*seen
	rows        []rowToken                // all that are rendered
	disputes    map[string][]edit.Dispute // by list, once they were needed
}

// Render describes the fields of a form.
func (f Form) Render(content Content) *Rendering {
	r := &Rendering{form: f, content: content, controls: group[Control]{}, disputes: map[string][]edit.Dispute{}}
	for name, list := range content.Lists {
		r.controls.at(f.Record, name)
		for _, row := range list.Rows {
			r.controls.at(f.Record, rowName(name, row.Index))
		}
	}
	for _, c := range content.Controls {
		if n := r.controls.at(f.Record, c.Name); n != nil {
			n.values = append(n.values, c)
		}
	}
	r.destination, r.IsResolved = f.destinationOf(content.Actions, r.hiddenID(), content.Place)
	r.fields = r.describeGroup("", f.Record, r.controls, reflect.Value{})
	return r
}

// hiddenID returns the id of the record if the form has it in a hidden input, and otherwise "".
func (r *Rendering) hiddenID() string {
	if id := edit.FieldsOf(r.form.Record).ID(); id != nil && r.controls[id.Name] != nil {
		if controls := r.controls[id.Name].values; len(controls) > 0 && controls[0].Kind == "hidden" && !controls[0].IsDisabled {
			return comparableText(controls[0].Value)
		}
	}
	return ""
}

// describeGroup describes the fields of the record, or those of a row. The item is valid for a row.
func (r *Rendering) describeGroup(prefix string, typ reflect.Type, controls group[Control], item reflect.Value) map[string]*seen {
	all := map[string]*seen{}
	for _, f := range controls.fields(typ) {
		name, n := prefix+f.Name, controls[f.Name]
		var s *seen
		switch {
		case f.Row != nil:
			s = r.describeList(name, f, n, item.IsValid())
		case len(n.values) > 0:
			s = r.describeField(name, f, n, item)
		}
		if s == nil {
			continue
		}
		if item.IsValid() { // the sum of the row is made from these
			s.Base = new(edit.Precision{}.BaseOf(f, f.Get(item)))
		}
		for way := range readings {
			if hash := n.hash(way.sent); !s.Untouched.has(hash) {
				s.Untouched += hash
			}
		}
		all[f.Name] = s
	}
	return all
}

func (r *Rendering) describeField(name string, f *edit.Field, n *node[Control], item reflect.Value) *seen {
	s := &seen{IsFixed: isFixed(f, n.values), IsSecret: slices.ContainsFunc(n.values, Control.isSecret)}
	s.CanVanish = slices.ContainsFunc(n.values, func(c Control) bool {
		return !c.IsDisabled && (c.isChoice() || f.IsMany && !c.isSecret() && !c.isButton() && c.Kind != "radio")
	})
	if !s.IsFixed {
		s.Locked = lockedChoices(n.values)
	}
	if slices.ContainsFunc(n.values, func(c Control) bool { return c.ShowsFile }) {
		stored, isGiven := r.givenValue(name, f)
		if !isGiven { // that means no stored file, so replacing one is a conflict
			stored = reflect.Zero(f.Type)
		}
		s.ShowsFile, s.Base = true, new(edit.Precision{}.BaseOf(f, stored))
		return s
	}
	if !slices.ContainsFunc(n.values, func(c Control) bool { return !c.isSecret() && !c.isButton() }) {
		return s
	}
	value, precision := r.shownValue(name, f, n.values)
	if !item.IsValid() && !s.IsSecret {
		s.Base, s.Set = new(precision.BaseOf(f, value)), edit.SetOf(f, value)
	}
	s.Unoffered = unoffered(f, value, n.values)
	return s
}

// isFixed reports whether the user cannot change a field. A script can change a hidden input, unless that is the id or accompanies
// another control.
func isFixed(f *edit.Field, controls []Control) bool {
	visible := slices.DeleteFunc(slices.Clone(controls), func(c Control) bool { return c.Kind == "hidden" })
	if len(visible) == 0 && f.IsID {
		return true
	}
	if len(visible) > 0 {
		controls = visible
	}
	return !slices.ContainsFunc(controls, func(c Control) bool { return !c.isLocked() })
}

// givenValue returns the value that the template has given a field, and reports whether that has the field's type, apart from a pointer.
func (r *Rendering) givenValue(name string, f *edit.Field) (reflect.Value, bool) {
	switch given := reflect.ValueOf(r.content.Values[name]); {
	case !given.IsValid():
	case given.Type() == f.Type:
		return given, true
	case given.Type() == reflect.PointerTo(f.Type) && !given.IsNil():
		return given.Elem(), true
	case reflect.PointerTo(given.Type()) == f.Type:
		pointer := reflect.New(given.Type())
		pointer.Elem().Set(given)
		return pointer, true
	}
	return reflect.Value{}, false
}

// shownValue returns the value of a field. If the template has given another type or nothing, it is read from the text.
func (r *Rendering) shownValue(name string, f *edit.Field, controls []Control) (reflect.Value, edit.Precision) {
	if value, ok := r.givenValue(name, f); ok {
		return value, edit.Precision{}
	}
	given := reflect.ValueOf(r.content.Values[name])
	var texts []string
	_, isSlice := form.At(r.content.Values[name], 0)
	if given.IsValid() && isSlice == f.IsMany && (given.Kind() != reflect.Bool || controls[0].Kind != "radio") {
		texts = form.Element{Type: "hidden"}.Format(given.Interface())
	} else {
		enabled := slices.Clone(controls)
		for i := range enabled {
			enabled[i].IsDisabled = false
		}
		texts = asWritten.sent(enabled)
	}
	value := form.Of(r.form.Record).Parse(name, texts, form.Options{Language: r.content.Language})
	if !value.IsValid() || !value.CanConvert(f.Type) {
		return reflect.Zero(f.Type), edit.Precision{}
	}
	return value.Convert(f.Type), precisionOf(reflect.Indirect(value), texts[0])
}

// timeLayouts are the ways to write a time without an offset that a form can read.
var timeLayouts = []string{
	time.DateOnly, time.DateTime, time.TimeOnly, "2006-01-02T15:04", "2006-01-02T15:04:05", "2006-01-02 15:04", "2006-01", "15:04",
	"02.01.2006", "2.1.2006", "02.01.2006 15:04",
}

// precisionOf returns the precision of a value that a template has written as text. A number with less than two decimals counts as exact:
// it is more likely the shortest spelling than a rounded one, and a change from 2 to 2.4 must be a conflict.
func precisionOf(value reflect.Value, text string) edit.Precision {
	if !value.IsValid() {
		return edit.Precision{}
	}
	if t, isTime := reflect.TypeAssert[time.Time](value); isTime {
		if i := slices.IndexFunc(timeLayouts, func(layout string) bool { return t.Format(layout) == text }); i >= 0 {
			return edit.Precision{Layout: timeLayouts[i]}
		}
	}
	if mark := strings.LastIndexAny(text, ".,"); value.CanFloat() && mark >= 0 {
		if decimals := text[mark+1:]; len(decimals) >= 2 && strings.Trim(decimals, "0123456789") == "" {
			return edit.Precision{Decimals: min(len(decimals), edit.MaxDecimals)}
		}
	}
	return edit.Precision{}
}

func (r *Rendering) describeList(name string, f *edit.Field, n *node[Control], isInRow bool) *seen {
	list, isKnown := r.content.Lists[name]
	if !isKnown || member.Indirect(list.Items.Type().Elem()) != f.Row {
		r.Mistake = name
		return nil
	}
	s := &seen{Base: new(edit.Precision{}.BaseOf(f, list.Items)), IsFixed: !r.content.Resized[name], CanVanish: true}
	for position, item := range list.Items.Seq2() {
		s.Rows = append(s.Rows, seenRow{Index: noRow, Key: list.Keys[position.Int()], Sum: edit.Precision{}.RowSum(f, item)})
	}
	var rendered []*seenRow
	for _, shown := range list.Rows {
		row, item := &seenRow{}, reflect.Zero(f.Row)
		if shown.Position >= 0 {
			row, item = &s.Rows[shown.Position], list.Items.Index(shown.Position)
		}
		prefix := rowName(name, shown.Index)
		row.Index, row.Cells = shown.Index, r.describeGroup(prefix+".", f.Row, n.rows[shown.Index], item)
		row.IsSkipped = len(row.Cells) == 0 && !r.content.Removable[prefix]
		for cell := range maps.Values(row.Cells) {
			s.IsFixed = s.IsFixed && cell.IsFixed
		}
		rendered = append(rendered, row)
	}
	if !isInRow {
		s.noteIDs(f, list.Items)
	}
	for i, shown := range list.Rows {
		r.rows = append(r.rows, rowToken{destination: r.destination, Name: rowName(name, shown.Index), IsAdded: shown.Position < 0, seenRow: *rendered[i]})
	}
	return s
}

// SelectsWithoutValue returns the names of the selects that have no option for their stored value, so that a browser shows another one.
// That would count as untouched, and the user could never choose it.
func (r *Rendering) SelectsWithoutValue() map[string]bool {
	names := map[string]bool{}
	r.findSelectsWithoutValue(names, "", r.form.Record, r.controls)
	return names
}

// findSelectsWithoutValue adds those of the record or of a row. It skips added rows, because all their values are stored.
func (r *Rendering) findSelectsWithoutValue(names map[string]bool, prefix string, typ reflect.Type, controls group[Control]) {
	for _, f := range controls.fields(typ) {
		name, n := prefix+f.Name, controls[f.Name]
		switch {
		case f.Row != nil:
			for _, row := range r.content.Lists[name].Rows {
				if row.Position >= 0 {
					r.findSelectsWithoutValue(names, rowName(name, row.Index)+".", f.Row, n.rows[row.Index])
				}
			}
		case len(n.values) == 1 && !n.values[0].IsDisabled && !f.IsMany:
			if shown := n.values[0].selected(asBrowser); len(shown) == 1 && !shown[0].IsSelected && shown[0].Value != "" {
				names[name] = true
			}
		}
	}
}

// Hidden is a hidden input.
type Hidden struct{ Name, Value string }

// Tokens returns the hidden inputs of a form that does not answer a request.
func (r *Rendering) Tokens() (inputs []Hidden) {
	for _, f := range r.controls.fields(r.form.Record) {
		if s := r.fields[f.Name]; s != nil {
			inputs = append(inputs, Hidden{FieldBase + f.Name, r.form.write(f.Name, token{r.destination, *s})})
		}
	}
	return inputs
}

// FieldOf returns the name of the field of the record to which a name in the form belongs, or "".
func (f Form) FieldOf(name string) string {
	if field, _ := edit.FieldsOf(f.Record).Cut(name); field != nil {
		return field.Name
	}
	return ""
}
