package views

import (
	"bytes"
	"context"
	"html"
	"io"
	"slices"
	"strings"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/form"
	"github.com/lockstep-go/lockstep/internal/viewserver"
)

// stepAttribute names the step that an element is.
const stepAttribute = "data-ls-step"

// Step is a <div> with a part of a [Form] that the user fills in before the next one:
//
//	@views.Step("person") {
//		…
//		<button { views.NextStep("tickets")... }>Next</button>
//	}
//	@views.Step("tickets") {
//		…
//		<button { views.Rerender("person")... }>Back</button>
//		<button>Register</button>
//	}
//
// The form always has all steps and hides all but one, so it keeps entries and files until its one submit. It begins with the first step.
// [NextStep] and [Rerender] show the step that they name, and a refusal shows the first one with an error. This needs web.Answer.Again.
// Steps cannot be nested.
//
// The browser validates only the step that is shown, and Enter presses its NextStep or submit button. Without JavaScript, each change of
// the step empties passwords, so put them into the last one.
func Step(name string) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		if _, err := io.WriteString(w, `<div `+stepAttribute+`="`+html.EscapeString(name)+`">`); err != nil {
			return err
		}
		if err := templ.GetChildren(ctx).Render(templ.ClearChildren(ctx), w); err != nil {
			return err
		}
		_, err := io.WriteString(w, "</div>")
		return err
	})
}

// NextStep returns the attributes of a button that shows a [Step] if the fields before that step are valid, and their errors otherwise.
// The server runs the fill functions, the form's rule, Validate and web.Answer.Check with the whole input, and stores nothing.
func NextStep(name string) templ.Attributes {
	return templ.Attributes{"name": FieldRerender, "value": form.NextStep + name}
}

// formPart is a step of a rendered form, or what stands between two steps.
type formPart struct {
	isStep   bool
	name     string
	start    tag
	controls []tag    // fields and buttons
	names    []string // of fields and places for errors
}

// partsOf divides the content of a form at its steps.
func partsOf(content []byte) []formPart {
	parts, depth := []formPart{{}}, 0 // of the divs in a step
	for t := range tags(content) {
		part, element := &parts[len(parts)-1], string(t.name)
		if t.closing {
			if element == "div" && part.isStep {
				if depth--; depth == 0 {
					parts = append(parts, formPart{})
				}
			}
			continue
		}
		if name, ok := t.attribute(content, errorAttribute); ok {
			part.names = append(part.names, name)
		}
		switch element {
		case "div":
			if part.isStep {
				depth++
			} else if name, ok := t.attribute(content, stepAttribute); ok {
				parts, depth = append(parts, formPart{isStep: true, name: name, start: t}), 1
			}
		case "input", "select", "textarea", "button":
			part.controls = append(part.controls, t)
			if name, ok := t.attribute(content, "name"); ok && !submits(content, t) {
				part.names = append(part.names, name)
			}
		}
	}
	return parts
}

// submits reports whether an element is a submit button.
func submits(content []byte, t tag) bool {
	kind, _ := t.attribute(content, "type")
	kind = strings.ToLower(kind)
	return kind == "submit" || kind == "image" || string(t.name) == "button" && kind != "button" && kind != "reset"
}

// showStep hides all steps in the content of a form except one. The receiver may be nil.
func (o *formOutcome) showStep(content []byte) []byte {
	if !bytes.Contains(content, []byte(stepAttribute)) {
		return content
	}
	parts := partsOf(content)
	shown := o.chooseStep(parts)
	if shown < 0 {
		return content
	}
	e := editor{text: content}
	var visible []tag
	for i, part := range parts {
		if part.isStep && i != shown {
			e.hideStep(part)
		} else {
			visible = append(visible, part.controls...)
		}
	}
	// A browser would restore the step of an earlier visit into a field without autocomplete="off".
	state := `<input type="hidden" name="` + form.FieldStep + `" value="` + html.EscapeString(parts[shown].name) + `" autocomplete="off">`
	return append([]byte(state+defaultButton(content, visible)), e.result()...)
}

// chooseStep returns the index of the step to show, or -1 if there is none. It notes what is before the step that NextStep asks for.
func (o *formOutcome) chooseStep(parts []formPart) int {
	find := func(fits func(formPart) bool) int {
		return slices.IndexFunc(parts, func(part formPart) bool { return part.isStep && fits(part) })
	}
	first := find(func(formPart) bool { return true })
	if o == nil {
		return first
	}
	name := strings.TrimPrefix(o.Rerender, form.NextStep)
	asked := find(func(part formPart) bool { return name != "" && part.name == name })
	for _, part := range parts[:max(asked, 0)] {
		o.Passed = append(o.Passed, part.names...)
	}
	wrong := find(func(part formPart) bool {
		return slices.ContainsFunc(o.Problems, func(p actors.Problem) bool { return viewserver.BelongsTo(part.names, p.Field) })
	})
	for _, i := range []int{wrong, asked, find(func(part formPart) bool { return part.name == o.Step })} {
		if i >= 0 {
			return i
		}
	}
	return first
}

// hideStep hides a step. A browser refuses a submit without a message if a hidden field is invalid, and Enter presses hidden buttons too.
// So the fields are exempt from its validation, and the buttons do not submit.
func (e *editor) hideStep(step formPart) {
	e.change(step.start, " hidden")
	for _, t := range step.controls {
		switch name := string(t.name); {
		case submits(e.text, t):
			e.change(t, ` type="button"`, "type")
		case name == "select":
			e.change(t, "", "required")
		case name != "button":
			e.change(t, " readonly", "required", "readonly")
		}
	}
}

// defaultButton returns a hidden copy of the first button that leads on, if Enter would press one before it, such as Back.
func defaultButton(content []byte, controls []tag) string {
	buttons := slices.DeleteFunc(controls, func(t tag) bool { return !submits(content, t) })
	forward := slices.IndexFunc(buttons, func(t tag) bool {
		name, _ := t.attribute(content, "name")
		value, _ := t.attribute(content, "value")
		return name != FieldRerender || strings.HasPrefix(value, form.NextStep)
	})
	if forward <= 0 {
		return ""
	}
	var copied strings.Builder
	copied.WriteString("<button hidden")
	for a := range buttons[forward].attributes(content) {
		if a.name == "name" || a.name == "value" || a.name == "disabled" || strings.HasPrefix(a.name, "form") {
			copied.WriteString(" " + string(content[a.start:a.end]))
		}
	}
	return copied.String() + "></button>"
}
