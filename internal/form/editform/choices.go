package editform

import (
	"encoding/json"
	"reflect"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/internal/form"
	"github.com/lockstep-go/lockstep/internal/form/edit"
)

// The user cannot switch on a box, a radio button, an option or a button that is disabled. A slice keeps the elements that they cannot switch off.

// choices returns the values of a control, with IsDisabled for those that the user cannot switch on.
func (c Control) choices() []Option {
	if c.Kind != "select" {
		return []Option{{Value: c.Value, IsDisabled: c.IsDisabled}}
	}
	options := slices.Clone(c.Options)
	for i := range options {
		options[i].IsDisabled = options[i].IsDisabled || c.IsDisabled
	}
	return options
}

// lockedChoices returns the sorted values that the controls of a field have only in disabled choices.
func lockedChoices(controls []Control) []string {
	isLocked := map[string]bool{}
	for _, c := range controls {
		for _, o := range c.choices() {
			if _, isKnown := isLocked[o.Value]; !o.IsDisabled || !isKnown && (c.isBox() || c.isButton() || c.Kind == "select") {
				isLocked[o.Value] = o.IsDisabled
			}
		}
	}
	var locked []string
	for value, is := range isLocked {
		if is {
			locked = append(locked, value)
		}
	}
	slices.Sort(locked)
	return locked
}

// switchesOnLocked reports whether the sent value of a field has a disabled choice that was off. It compares decoded values, because
// a visitor can spell a number or a time in many ways.
func (q *Request) switchesOnLocked(name string, f *edit.Field, was *seen, value reflect.Value) bool {
	if len(was.Locked) == 0 {
		return false
	}
	added := elementSums(f, value)
	if f.IsMany {
		for sum := range elementSums(f, was.unoffered(f)) {
			delete(added, sum)
		}
	} else if was.Base != nil {
		delete(added, was.Base.Sum)
	}
	if was.lockedSums == nil { // all added rows of a list can share was
		was.lockedSums = map[edit.Sum]bool{}
		for _, text := range was.Locked {
			if locked := form.Of(q.form.Record).Parse(name, []string{text}, q.options.Options); locked.IsValid() {
				was.lockedSums[edit.Precision{}.Sum(f, locked)] = true
			}
		}
	}
	for sum := range added {
		if was.lockedSums[sum] {
			return true
		}
	}
	return false
}

// elementSums returns the sums of the values that a field has with only one of its elements, or the sum of a value that has none.
func elementSums(f *edit.Field, value reflect.Value) map[edit.Sum]bool {
	if !f.IsMany {
		return map[edit.Sum]bool{edit.Precision{}.Sum(f, value): true}
	}
	sums := map[edit.Sum]bool{}
	for i := range value.Len() {
		sums[edit.Precision{}.Sum(f, value.Slice(i, i+1))] = true
	}
	return sums
}

// unoffered returns the JSON of the elements of a slice that the user cannot switch off, or nil.
func unoffered(f *edit.Field, slice reflect.Value, controls []Control) json.RawMessage {
	if !f.IsMany || slice.Len() == 0 {
		return nil
	}
	isOffered := map[string]bool{} // by the values that the controls have
	for _, c := range controls {
		for _, o := range c.choices() {
			for _, text := range []string{o.Value, form.Respell(o.Value, slice.Interface())} {
				isOffered[text] = isOffered[text] || !o.IsDisabled || !c.IsDisabled && !c.isChoice()
			}
		}
	}
	takesAnyValue := slices.ContainsFunc(controls, func(c Control) bool { return !c.isChoice() })
	rest := reflect.Zero(f.Type)
	for _, element := range slice.Seq2() {
		offered, isShown := isOffered[strings.Join(form.Element{Type: "select"}.Format(element.Interface()), "")]
		if !offered && (isShown || !takesAnyValue) {
			rest = reflect.Append(rest, element)
		}
	}
	if rest.Len() == 0 {
		return nil
	}
	document, _ := json.Marshal(rest.Interface()) // what JSON cannot hold is not kept
	return document
}

// unoffered returns Unoffered as a value of its field.
func (s *seen) unoffered(f *edit.Field) reflect.Value {
	kept := reflect.New(f.Type)
	if json.Unmarshal(s.Unoffered, kept.Interface()) != nil {
		return reflect.Zero(f.Type)
	}
	return kept.Elem()
}

// withUnoffered returns a slice with the elements that the user could not switch off.
func withUnoffered(f *edit.Field, slice reflect.Value, was *seen) reflect.Value {
	if was.Unoffered == nil || !f.IsMany {
		return slice
	}
	all, isSent, kept := reflect.AppendSlice(reflect.Zero(f.Type), slice), elementSums(f, slice), was.unoffered(f)
	for i := range kept.Len() {
		if !isSent[edit.Precision{}.Sum(f, kept.Slice(i, i+1))] {
			all = reflect.Append(all, kept.Index(i))
		}
	}
	return all
}

// locksAlike reports whether two renderings of a field let the user change the same.
func (s *seen) locksAlike(other *seen) bool {
	return s.IsFixed == other.IsFixed && slices.Equal(s.Locked, other.Locked)
}

// takeLocks makes the field of a request's token offer what a rendering with the request's entries offers.
func (s *seen) takeLocks(now *seen) {
	s.IsFixed = s.IsFixed && now.IsFixed
	if slices.Equal(s.Locked, now.Locked) {
		return
	}
	s.Locked = now.Locked
	if s.hasBaseOf(now) { // these describe the stored value
		s.Unoffered, s.Untouched = now.Unoffered, now.Untouched
	}
}

// entry is what a slice has in the form of a request, with its disabled choices.
type entry struct {
	field    *edit.Field
	elements map[edit.Sum]bool
}

// withoutSwitchedOff returns a field of a rendering, without keeping the stored elements that the user had switched off before the
// rendering disabled them.
func (q *Request) withoutSwitchedOff(name string, now *seen) *seen {
	e, isEntered := q.entries[name]
	if !isEntered || now.Unoffered == nil {
		return now
	}
	all, kept := now.unoffered(e.field), reflect.Zero(e.field.Type)
	for i := range all.Len() {
		if e.elements[edit.Precision{}.Sum(e.field, all.Slice(i, i+1))] {
			kept = reflect.Append(kept, all.Index(i))
		}
	}
	if kept.Len() == all.Len() {
		return now
	}
	changed := *now
	changed.Unoffered, _ = json.Marshal(kept.Interface()) // it was read from JSON
	changed.Untouched = ""
	return &changed
}
