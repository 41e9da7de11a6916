// Package lookups lets the choices of package table answer all comboboxes of a render with a few statements. Package views calls a
// combobox's choices for one id at a time, and through whatever the application has wrapped around them. So the rest goes in the context.
package lookups

import "context"

// MaxBytes limits the JSON of Parameters.
const MaxBytes = 1 << 20

// Parameters are those of a live query that only views.Read reads. No token contains them, so untyped.MaxParameterBytes does not apply.
type Parameters interface {
	AreInNoToken()
}

// Render is what a field knows about the render in which it stands. One goroutine uses it.
type Render struct {
	// Answers lasts as long as the render. Its keys must have a type of the package that stores them.
	Answers map[any]any
	// IDs returns those whose labels this field, and the same field in the other rows of its list, are going to ask for.
	IDs func() []string
}

type key struct{}

// With returns the context for the choices of a field.
func With(ctx context.Context, r Render) context.Context {
	return context.WithValue(ctx, key{}, r)
}

// Of returns the Render in a context. Without one, it returns a Render that remembers nothing and knows no ids.
func Of(ctx context.Context) Render {
	if r, ok := ctx.Value(key{}).(Render); ok {
		return r
	}
	return Render{Answers: map[any]any{}, IDs: func() []string { return nil }}
}
