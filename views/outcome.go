package views

import (
	"cmp"
	"context"
	"encoding/json"
	"html"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/texts"
	"github.com/lockstep-go/lockstep/internal/viewserver"
)

// Outcome is the reason why a submitted form was refused, or the request to render it again. The form with its id shows it.
type Outcome struct {
	Form    string // id of the form, or "" if Form did not create it
	Code    string
	Text    string
	Field   string              // the field that caused it, if it was one; the first one, if there were several
	Details json.RawMessage     // of an actors.RejectWith
	Values  map[string][]string // as submitted

	Problems []actors.Problem      // all wrong fields
	Files    map[string][]KeptFile // by field
	// Rerender names the button or the field that has asked for the form to be rendered again. Nothing was submitted then, and Code and
	// Text are empty. It is "" after a refusal.
	Rerender string
	Step     string // the [Step] that the form showed when it was sent
}

// OutcomeOf returns why the form around ctx was refused or rendered again, if it was. Use it for what the form's alert and [FieldError]
// do not say. Pushes never have an outcome.
func OutcomeOf(ctx context.Context) (Outcome, bool) {
	o := frameOf(ctx).outcome()
	if o == nil {
		return Outcome{}, false
	}
	o.WasRead = true
	files := make(map[string][]KeptFile, len(o.Files))
	for field, kept := range o.Files {
		for _, file := range kept {
			files[field] = append(files[field], KeptFile(file))
		}
	}
	return Outcome{
		Form: o.Form, Code: o.Code, Text: o.Text, Field: o.Field, Details: o.Details, Values: o.Values,
		Problems: o.Problems, Files: files, Rerender: o.Rerender, Step: o.Step,
	}, true
}

// Was returns what the user had entered into a field of the form around ctx, if that form was refused or is rendered again. Otherwise,
// and in pushes, it returns "". [Entered] returns the decoded value.
func Was(ctx context.Context, field string) string { return first(WasAll(ctx, field)) }

// WasAll is Was for a field that the form has several times.
func WasAll(ctx context.Context, field string) []string {
	if o := frameOf(ctx).outcome(); o != nil {
		return o.Values[field]
	}
	return nil
}

// formOutcome is the outcome that the server has given to a page, with the methods that show it.
type formOutcome viewserver.Outcome

// outcome returns the outcome of the form around the frame, or nil.
func (f frame) outcome() *formOutcome {
	if f.page == nil || f.page.Outcome == nil || f.form != f.page.Outcome.Form {
		return nil
	}
	return (*formOutcome)(f.page.Outcome)
}

// problem returns the problem of a field. The receiver may be nil.
func (o *formOutcome) problem(field string) (actors.Problem, bool) {
	if o != nil {
		if i := slices.IndexFunc(o.Problems, func(p actors.Problem) bool { return p.Field == field }); i >= 0 {
			return o.Problems[i], true
		}
	}
	return actors.Problem{}, false
}

// alert returns the HTML of the reason and of a notice, without the problems that are shown at the named places. It is "" if nothing
// is left.
func (o *formOutcome) alert(errorPlaces []string, notice string) string {
	var sentences []string
	switch {
	case o == nil, o.Rerender != "":
	case len(o.Problems) == 0:
		sentences = append(sentences, o.Text)
	default:
		for _, p := range o.Problems {
			if !slices.Contains(errorPlaces, p.Field) {
				sentences = append(sentences, p.Message)
			}
		}
	}
	if notice != "" {
		sentences = append(sentences, notice)
	}
	if len(sentences) == 0 {
		return ""
	}
	return `<p role="alert" data-ls-outcome>` + html.EscapeString(strings.ToValidUTF8(strings.Join(sentences, " "), "\uFFFD")) + `</p>`
}

var textUnread = texts.New("A file was refused, and the fields after it could not be read. Please enter your changes there again.")

// unreadNotice returns what the user is told if the content of the form has fields that the server has not read, or "". The receiver
// may be nil.
func (o *formOutcome) unreadNotice(ctx context.Context, content []byte) string {
	if o == nil || o.UnreadAfter == "" {
		return ""
	}
	files, isLast := 0, false // the inputs with the name of the refused file, and whether no other field follows them
	for c := range controls(content) {
		if c.name == o.UnreadAfter {
			files++
			isLast = files == 1
		} else if c.kind != "hidden" {
			isLast = false
		}
	}
	if isLast {
		return ""
	}
	return Translate(ctx, textUnread)
}

// Reveal opens the dialog and the details around the form, and moves the focus to the first wrong field. If the page lacks the form, it
// adds the reason at the start of the body.
func (engine) Reveal(outcome *viewserver.Outcome, page []byte) (revealed []byte, hasForm bool, absent []string) {
	o := (*formOutcome)(outcome)
	e := editor{text: page}
	found := o.find(page)
	if !found.hasForm {
		if o.WasRead || strings.Contains(string(page), html.EscapeString(o.Text)) && o.Form == "" { // the application has written the form
			return page, true, nil
		}
		e.replace(found.body, found.body, o.alert(nil, ""))
		return e.result(), false, nil
	}
	for _, t := range found.around {
		e.change(t, " open", "open")
	}
	focus := slices.IndexFunc(found.fields, func(t tag) bool {
		name, _ := t.attribute(page, "name")
		kind, _ := t.attribute(page, "type")
		_, isWrong := o.problem(name)
		return isWrong && name != "" && kind != "hidden"
	})
	for i, t := range found.fields[:focus+1] {
		e.change(t, flag(" autofocus", i == focus), "autofocus")
	}
	for _, p := range o.Problems {
		if p.Field != "" && !slices.Contains(found.names, p.Field) && !joinsForm(page, p.Field, found.id) {
			absent = append(absent, p.Field)
		}
	}
	return e.result(), true, absent
}

// joinsForm reports whether a page has a field with a name whose attribute form is an id.
func joinsForm(page []byte, name, id string) bool {
	for t := range tags(page) {
		if form, ok := t.attribute(page, "form"); ok && form == id {
			if own, _ := t.attribute(page, "name"); own == name {
				return true
			}
		}
	}
	return false
}

// formInPage is where a page has the form of an outcome.
type formInPage struct {
	hasForm bool
	id      string   // its attribute
	body    int      // the index at which the content of the body begins
	around  []tag    // dialogs and details
	fields  []tag    // inputs, selects and textareas
	names   []string // of fields and places for errors
}

// find returns the first form in a page that shows the outcome.
func (o *formOutcome) find(page []byte) (found formInPage) {
	for t := range tags(page) {
		switch name := string(t.name); {
		case found.hasForm && name == "form" && t.closing:
			return found
		case found.hasForm && !t.closing:
			fieldName, _ := t.attribute(page, "name")
			errorName, _ := t.attribute(page, errorAttribute)
			if name := cmp.Or(errorName, fieldName); name != "" {
				found.names = append(found.names, name)
			}
			if name == "input" || name == "select" || name == "textarea" {
				found.fields = append(found.fields, t)
			}
		case found.hasForm:
		case name == "body" && !t.closing:
			found.body = t.end
		case (name == "dialog" || name == "details") && t.closing:
			found.around = found.around[:max(0, len(found.around)-1)]
		case name == "dialog" || name == "details":
			found.around = append(found.around, t)
		case name == "form" && !t.closing:
			id, ok := t.attribute(page, "data-ls-form")
			found.hasForm = ok && id == o.Form
			found.id, _ = t.attribute(page, "id")
		}
	}
	return found
}
