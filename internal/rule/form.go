package rule

import "context"

// Submit is what the rule of a form needs beside an actors.Request, which has no place for it.
type Submit struct {
	Form    any // the *views.FormType; unlike its name, it is unique
	Request any // the *http.Request
}

type submitKey struct{}

// WithSubmit returns the context with which package web asks the policy about a form.
func WithSubmit(ctx context.Context, s Submit) context.Context {
	return context.WithValue(ctx, submitKey{}, s)
}

// SubmitOf returns the submit in ctx, or the zero value if the policy was not asked by package web.
func SubmitOf(ctx context.Context) Submit {
	s, _ := ctx.Value(submitKey{}).(Submit)
	return s
}

// ForForm returns a Func that calls decide, or nil if that is nil. It refuses the submits of other forms that have the same name.
func ForForm(form any, decide Func) Func {
	if decide == nil {
		return nil
	}
	return func(ctx context.Context, id string, input any) error {
		if sent := SubmitOf(ctx).Form; sent != nil && sent != form {
			return &Missing{Advice: "the rule with this name is for another form: give each form a name and a rule of its own"}
		}
		return decide(ctx, id, input)
	}
}
