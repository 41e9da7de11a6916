package form

import "context"

// FieldID is the hidden input whose value names a form's record.
const FieldID = "id"

// NamesRecord reports whether a hidden id is that of a stored record. Before a record is stored, its id is the zero value of a string,
// a number or a UUID.
func NamesRecord(id string) bool {
	return id != "" && id != "0" && id != "00000000-0000-0000-0000-000000000000"
}

type givenIDKey struct{}

// WithGivenID returns a context for the page of a refusal. Package views writes to id which hidden id the template has given the form
// that was sent, before the sent id has replaced it.
func WithGivenID(ctx context.Context, id *string) context.Context {
	return context.WithValue(ctx, givenIDKey{}, id)
}

// GivenIDOf returns the pointer of WithGivenID, or nil.
func GivenIDOf(ctx context.Context) *string {
	id, _ := ctx.Value(givenIDKey{}).(*string)
	return id
}
