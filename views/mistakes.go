package views

import (
	"context"

	"github.com/lockstep-go/lockstep/internal/mistake"
)

// reportMistake reports a mistake in the component or form that is being rendered, with the line of the template. kind is the key of its name.
func (p *rendering) reportMistake(text, kind, name string, attrs ...any) {
	mistake.Report(context.Background(), p.logger(), mistake.Mistake{
		Text: text, Subject: name, Attrs: append([]any{kind, name}, attrs...), Stack: mistake.Here(),
	})
}

// reportField reports a mistake in a field of a form, with the line of the field if noteLine has recorded it, or else that of the form.
func (p *rendering) reportField(text, form, name string) {
	stack := p.fieldLines[name]
	if stack == nil {
		stack = mistake.Here()
	}
	mistake.Report(context.Background(), p.logger(), mistake.Mistake{
		Text: text, Subject: form, Attrs: []any{"form", form, "field", name}, Stack: stack, Literal: name,
	})
}

// noteLine records where a template names a field. That would slow down a deployed program.
func (p *rendering) noteLine(name string) {
	if !mistake.UnderDev() {
		return
	}
	if p.fieldLines == nil {
		p.fieldLines = map[string]mistake.Stack{}
	}
	p.fieldLines[name] = mistake.Here()
}
