package views

import (
	"cmp"
	"context"
	"fmt"
	"reflect"
	"slices"

	"github.com/lockstep-go/lockstep/internal/form"
	"github.com/lockstep-go/lockstep/internal/form/edit"
)

// typingAttribute marks a form or a field whose input renders the form again.
const typingAttribute = rerenderAttribute + `="input"`

// FormRendersWhileTyping makes the server render the form again with web.Answer.Again while the user types or chooses, for example to
// show a total or a preview. The template reads the input with [Entered]. Nothing is submitted or validated, and the focus, the caret,
// the undo history and all entries stay. Only the content of the form changes.
//
// It needs JavaScript: put a [Rerender] button into a <noscript> for other visitors.
func FormRendersWhileTyping() FormOption {
	return func(f *formTag) { f.behavior += " " + typingAttribute }
}

// Entered returns the input of the form around ctx as its handler would get it: decoded in the visitor's language and zone, and with what
// the fill functions have set. It is not validated. The name is "" for the whole input, or that of a field, a nested struct, a list or a
// [Row]:
//
//	order, ok := views.Entered(ctx, "", stored)
//	line, ok := views.Entered(ctx, row.Name(""), storedLine)
//	quantity, ok := views.Entered(ctx, "quantity", stored.Quantity)
//
// The form has an input if it was refused or is rendered again. Otherwise, as on a new page, in pushes and outside of a form, Entered
// returns initial and true. So it does for a row that is being added.
//
// The second result is false if a field in that part could not be decoded, such as a number that is blank or "1 0x". That field is zero.
// Files do not count, and are zero unless the form was submitted with them.
//
// In an edit form, pass the stored record or its part. The result has the user's changes, also those that are in conflict.
//
// Use the result only for what the template computes, and do not modify it. [Field] and [Rows] still get the initial values. Entered panics
// if the form's input has no part with that name and the type T.
func Entered[T any](ctx context.Context, name string, initial T) (value T, ok bool) {
	value = initial
	ok = readEntered(ctx, name, &value)
	return value, ok
}

// readEntered is Entered. It replaces the initial value that into points to.
func readEntered(ctx context.Context, name string, into any) (ok bool) {
	f := frameOf(ctx)
	if f.form == "" || f.page.form == nil {
		return true
	}
	schema := f.page.form.input
	var decoded form.Result
	if o := f.outcome(); o != nil {
		decoded = o.Decoded
	}
	if decoded.Input != nil && !schema.IsOf(recordOf(decoded.Input)) { // a button has sent the form to a handler with another input
		decoded = form.Result{}
	}
	path, found := schema.PathTo(name, decoded)
	if !found {
		panic(fmt.Sprintf("views.Entered: the form's input has no field %q: fields have the names of the input's JSON", name))
	}
	part := reflect.ValueOf(into).Elem()
	if path.Type != part.Type() {
		panic(fmt.Sprintf("views.Entered: the initial value for %q must have the type %s, and has %s", name, path.Type, part.Type()))
	}
	if decoded.Input == nil {
		return true
	}

	switch changes, record := edit.Of(decoded.Input); {
	case record == nil:
		readInput(part, path, reflect.ValueOf(decoded.Input))
	case f.page.form.lacksItemFor(name):
		readInput(part, path, sentRecord(changes, record))
	default:
		readChanges(part, path, changes, record)
	}
	return !slices.ContainsFunc(decoded.Problems, func(p form.Problem) bool {
		field, _ := schema.Field(p.Field)
		return form.IsWithin(p.Field, name) && !field.IsFile
	})
}

// recordOf returns the type whose fields a form for an input has.
func recordOf(input any) reflect.Type {
	return cmp.Or(edit.RecordOf(reflect.TypeOf(input)), reflect.TypeOf(input))
}

// readInput sets part to the value at a path in an input, unless that lacks a row of the path.
func readInput(part reflect.Value, path form.Path, input reflect.Value) {
	for _, row := range path.Rows {
		var ok bool
		if input, ok = row.Read(input); !ok {
			return
		}
	}
	part.Set(path.Read(input))
}

// lacksItemFor reports whether a name belongs to a row that the user has added or whose item is gone.
func (f *openForm) lacksItemFor(name string) bool {
	row, _, _ := cutRow(name + ".")
	return f.bareRows[row]
}

// sentRecord returns a record with the values of an edit.
func sentRecord(changes edit.Edit, record reflect.Type) reflect.Value {
	sent := reflect.New(record).Elem()
	changes.Fill(sent)
	return sent
}

// readChanges applies the changes of an edit to part, which has the stored value at a path.
func readChanges(part reflect.Value, path form.Path, changes edit.Edit, record reflect.Type) {
	sent := sentRecord(changes, record)
	for i, row := range path.Rows {
		change, isChanged := changes.Changes[row.List]
		value, isSent := row.Read(sent)
		if !isChanged || !isSent {
			return
		}
		if change.List == nil || change.List.Rows[row.Position].Item == nil { // the row has no stored item
			path.Rows = path.Rows[i:]
			readInput(part, path, sent)
			return
		}
		sent, changes = value, changesIn(change.List.Rows[row.Position], value)
	}
	merged := reflect.New(sent.Type()).Elem()
	path.In(merged).Set(part)
	part.Set(path.Read(keepMine(changes, merged)))
}

// changesIn returns the changes of one row as an edit of its item.
func changesIn(row edit.Row, sent reflect.Value) edit.Edit {
	changes := edit.New()
	for name, list := range row.Changed {
		changes.Values[name] = edit.FieldsOf(reflect.Indirect(sent).Type()).Named(name).Get(sent)
		changes.Changes[name] = edit.Change{Base: &edit.Base{}, List: list}
	}
	return changes
}

// keepMine returns a copy of a record or a row with the changes of an edit, as if the user had chosen "Keep mine" for each conflict.
func keepMine(changes edit.Edit, stored reflect.Value) reflect.Value {
	merged := reflect.New(stored.Type()).Elem()
	if stored.Kind() == reflect.Pointer { // a list can have pointers to its rows
		if !stored.IsNil() {
			merged.Set(keepMine(changes, stored.Elem()).Addr())
		}
		return merged
	}
	merged.Set(stored)
	changes.Overrule(merged)
	return merged
}
