package views

import (
	"context"
	"fmt"
	"html"
	"io"
	"strconv"
	"strings"
	"testing"

	"github.com/a-h/templ"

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
// options. With a nil value, the element stays as the template has written it. A password is never written. A file input gets the
// attribute accept from the tag of that name, unless it has one. In an edit form, give it the stored actors.File: the user is asked before
// their file replaces any other one. There, nil means that no file is stored.
//
// A value that the user does not touch comes back the same, at the precision of the element. An input for times that has the attribute min
// shows whole steps, by default minutes. An input for numbers gets step="any" if its value has decimals and it has no step. A time is
// shown in its own location, and one that the user enters is read in web.Config.Location, so convert one from the database with Time.In.
//
// After a refusal, the element shows what the user had entered. If that was wrong, it has aria-invalid, and aria-describedby names its
// [FieldError]. The first such element gets the focus. A field that the form did not have before, or that the server has not read, shows
// the value.
//
// If the form's input has no field of that name, the render fails in tests, and a program logs a warning. Outside of a Form, Field
// returns only a name and a value.
func Field(ctx context.Context, name string, value any) templ.Attributes {
	f := frameOf(ctx)
	if f.page == nil || f.form == "" && f.within == nil { // an update renders a component without the form around it
		return templ.Attributes{"name": name, "value": first(form.Element{Type: "hidden", Language: Language(ctx)}.Format(value))}
	}
	f.page.noteLine(name)
	f.page.fields = append(f.page.fields, field{
		name: name, value: value, language: Language(ctx), sent: f.sent(), form: f.page.form, inObject: f.scope != nil,
		isUpdatedAlone: f.isUpdatedAlone(),
	})
	return templ.Attributes{"name": name, fieldMarker: strconv.Itoa(len(f.page.fields) - 1)}
}

// isUpdatedAlone reports whether the frame is in a component that updates render without the form around it.
func (f frame) isUpdatedAlone() bool {
	return f.target != "" && (f.page.form == nil || !f.page.form.inComponent || f.page.form.scope != f.scope)
}

// FieldError is the place in a [Form] for the error of a field. It is an empty <span data-ls-error> while there is none. The name can
// also be that of a list of rows or of a nested struct. Errors that have no such place are shown in the form's alert.
func FieldError(name string) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		f := frameOf(ctx)
		id, text := "", ""
		if f.page != nil {
			f.page.noteLine(name)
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
	p.reportField("a form names a field that its input does not have: fields have the names of the input's JSON", what, unknown[0])
	return nil
}
