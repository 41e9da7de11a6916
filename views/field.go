package views

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"html"
	"io"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/internal/filetype"
	"github.com/lockstep-go/lockstep/internal/form"
)

const (
	// fieldMarker is the attribute by which fillFields finds the element of a Field. It never reaches a browser.
	fieldMarker = "data-ls-field"
	// errorAttribute names the field whose error an element shows.
	errorAttribute = "data-ls-error"
)

// Field returns the attributes of an input, a select or a textarea in a [Form]:
//
//	<input type="date" { views.Field(ctx, "due", card.Due)... }/>
//	<input type="checkbox" value="bug" { views.Field(ctx, "labels", card.Labels)... }/>
//	<select { views.Field(ctx, "column", card.Column)... }><option>open</option><option>done</option></select>
//	<textarea { views.Field(ctx, "notes", card.Notes)... }></textarea>
//
// The element gets the name and shows the value in the way of its type: as its value, as its text, by being checked, or by selecting
// options. With a nil value, the element stays as the template has written it. A password is never written. A time is shown in its own
// location and read in web.Config.Location, so convert one from the database with Time.In. A file input gets the attribute accept from
// the tag of that name.
//
// After a refusal, the element shows what the user had entered. If that was wrong, it has aria-invalid, and aria-describedby names its
// [FieldError]. The first such element gets the focus.
//
// If the form's input has no field of that name, the render fails in tests, and a program logs a warning. Outside of a Form, Field
// returns only a name and a value.
func Field(ctx context.Context, name string, value any) templ.Attributes {
	f := frameOf(ctx)
	if f.page == nil || f.form == "" && f.within == nil { // an update renders a component without the form around it
		return templ.Attributes{"name": name, "value": first(form.Format(value, "hidden", Language(ctx)))}
	}
	f.page.fields = append(f.page.fields, field{
		name: name, value: value, language: Language(ctx), outcome: f.outcome(), inObject: f.scope != nil,
	})
	return templ.Attributes{"name": name, fieldMarker: strconv.Itoa(len(f.page.fields) - 1)}
}

// FieldError is the place in a [Form] for the error of a field. It is an empty <span data-ls-error> while there is none. The name can
// also be that of a list of rows or of a nested struct. Errors that have no such place are shown in the form's alert.
func FieldError(name string) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		f := frameOf(ctx)
		id, text := "", ""
		if f.page != nil {
			f.page.errorPlaces = append(f.page.errorPlaces, name)
		}
		if problem, ok := f.outcome().problem(name); ok {
			id, text = ` id="`+html.EscapeString(errorID(f.form, name))+`"`, html.EscapeString(problem.Message)
		}
		_, err := io.WriteString(w, `<span `+errorAttribute+`="`+html.EscapeString(name)+`"`+id+`>`+text+`</span>`)
		return err
	})
}

// errorID returns the id of the element that shows a field's error. The client makes the same one.
func errorID(formID, name string) string {
	return "ls-" + formID + "-" + strings.ReplaceAll(name, " ", "%20")
}

// field is a call of Field. How its value is written depends on the element, which is known only after the template has written it.
type field struct {
	name     string
	value    any
	language string
	outcome  *Outcome // of its form, or nil
	inObject bool
	accept   string // the types of files that it takes
}

// values returns what an element of a type shows, or false if it stays as it is. Browsers send nothing for a choice that is empty.
func (f field) values(inputType string, isChoice bool) (values []string, ok bool) {
	if f.outcome != nil {
		if values, ok = f.outcome.Values[f.name]; ok || isChoice && !f.outcome.isNewRow(f.name) {
			return values, true
		}
	}
	return form.Format(f.value, inputType, f.language), f.value != nil
}

// state returns the attributes that report the field's error.
func (f field) state() string {
	if _, ok := f.outcome.problem(f.name); !ok {
		return ""
	}
	return ` aria-invalid="true" aria-describedby="` + html.EscapeString(errorID(f.outcome.Form, f.name)) + `"`
}

// acceptOf returns the tag accept of a field for files, as the attribute of that name.
func acceptOf(input *form.Schema, name string) string {
	if len(input.Files()) == 0 {
		return ""
	}
	f, _ := input.Field(name)
	accept, _ := filetype.ParseAccept(f.Tag.Get("accept")) // the form's handler reports a mistake
	return accept.Attribute()
}

// fillFields completes the elements in text that have the attributes of Field.
func (p *rendering) fillFields(text []byte) []byte {
	if len(p.fields) == 0 || !bytes.Contains(text, []byte(fieldMarker)) {
		return text
	}
	w := fieldWriter{editor: editor{text: text}, seen: map[string]int{}}
	for t := range tags(text) {
		name := string(t.name)
		if name == "select" {
			w.inSelect = false
		}
		if t.closing {
			continue
		}
		if name == "option" && w.inSelect {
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
	seen     map[string]int // text fields by name: those of a slice show one value each
	inSelect bool           // whose options are selected according to selected
	selected []string
}

func (w *fieldWriter) writeField(t tag, f field) {
	inputType, _ := t.attribute(w.text, "type")
	inputType = cmp.Or(strings.ToLower(inputType), "text")
	add, remove := f.state(), []string{fieldMarker}
	if add != "" {
		if hint, ok := t.attribute(w.text, "aria-describedby"); ok {
			add = strings.TrimSuffix(add, `"`) + " " + html.EscapeString(hint) + `"`
		}
		remove = append(remove, "aria-invalid", "aria-describedby")
	}
	switch {
	case string(t.name) == "select":
		_, multiple := t.attribute(w.text, "multiple")
		w.selected, w.inSelect = f.values("select", multiple)
	case string(t.name) == "textarea":
		w.change(t, add, remove...)
		w.writeTextarea(t, f)
		return
	case inputType == "password":
	case inputType == "file":
		if _, own := t.attribute(w.text, "accept"); !own && f.accept != "" {
			add += ` accept="` + html.EscapeString(f.accept) + `"`
		}
	case inputType == "checkbox", inputType == "radio":
		if checked, ok := w.isChecked(t, f, inputType); ok {
			remove = append(remove, "checked")
			add += flag(" checked", checked)
		}
	default:
		if value, ok := w.nextValue(f, inputType); ok {
			remove = append(remove, "value")
			add += ` value="` + html.EscapeString(value) + `"`
		}
	}
	w.change(t, add, remove...)
}

// nextValue returns the value of a text field.
func (w *fieldWriter) nextValue(f field, inputType string) (string, bool) {
	values, ok := f.values(inputType, false)
	if reflect.ValueOf(f.value).Kind() == reflect.Slice || f.outcome != nil && len(f.outcome.Values[f.name]) > 1 {
		values = values[min(w.seen[f.name], len(values)):]
		w.seen[f.name]++
	}
	return first(values), ok
}

func (w *fieldWriter) writeTextarea(t tag, f field) {
	value, ok := w.nextValue(f, "text")
	if !ok {
		return
	}
	if strings.HasPrefix(value, "\n") && !f.inObject {
		value = "\n" + value // browsers drop the first one; in an Object, scope.finish adds it
	}
	w.replace(t.end, t.end+textLength(w.text[t.end:], t.name), html.EscapeString(value))
}

// isChecked reports whether a checkbox or a radio button is checked. It returns false as its second result if the element stays as it is.
func (w *fieldWriter) isChecked(t tag, f field, inputType string) (checked, ok bool) {
	values, ok := f.values(inputType, true)
	own, hasValue := t.attribute(w.text, "value")
	if !hasValue {
		own = "on"
	}
	isEntry := f.outcome != nil && !f.outcome.isNewRow(f.name)
	if v := reflect.Indirect(reflect.ValueOf(f.value)); v.Kind() == reflect.Bool && inputType == "checkbox" && !isEntry {
		return v.Bool(), true
	}
	return slices.Contains(values, own), ok
}

func (w *fieldWriter) writeOption(t tag) {
	value, ok := t.attribute(w.text, "value")
	if !ok {
		label, _, _ := bytes.Cut(w.text[t.end:], []byte("<"))
		isBlank := func(r rune) bool { return r < 0x80 && isSpace(byte(r)) }
		value = strings.Join(strings.FieldsFunc(html.UnescapeString(string(label)), isBlank), " ")
	}
	w.change(t, flag(" selected", slices.Contains(w.selected, value)), "selected")
}

// flag returns an attribute without a value if it is set, and "" otherwise.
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

// loggedNames has the forms about which checkNames has logged a warning.
var loggedNames sync.Map

// checkNames checks the names of a form's fields and errors against its input. In tests it returns a mistake as an error. In a program it
// logs one for each form, because the other fields of the page still work.
func (p *rendering) checkNames(what string, input *form.Schema, fields []field, errorPlaces []string) error {
	var unknown []string
	for _, f := range fields {
		if _, ok := input.Field(f.name); !ok {
			unknown = append(unknown, f.name)
		}
	}
	for _, name := range errorPlaces {
		if _, ok := input.Field(name); !ok && name != "" && input.Label(name) == "" {
			unknown = append(unknown, name)
		}
	}
	if len(unknown) == 0 {
		return nil
	}
	if testing.Testing() {
		return fmt.Errorf("its input has no field %q: fields have the names of the input's JSON", unknown[0])
	}
	if _, logged := loggedNames.LoadOrStore(what, true); !logged {
		p.logger().Warn("a form names a field that its input does not have: fields have the names of the input's JSON", "form", what, "field", unknown[0])
	}
	return nil
}
