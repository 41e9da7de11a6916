package writeclient

import "context"

type notesKey struct{}

// WithNotes returns the context for the function of a submit. Note appends to the slice.
func WithNotes(ctx context.Context, notes *[]string) context.Context {
	return context.WithValue(ctx, notesKey{}, notes)
}

// Note adds a translated sentence to the message that the user gets if the transaction commits. It does nothing outside of a submit.
func Note(ctx context.Context, sentence string) {
	if notes, ok := ctx.Value(notesKey{}).(*[]string); ok {
		*notes = append(*notes, sentence)
	}
}
