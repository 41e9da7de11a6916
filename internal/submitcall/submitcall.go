// Package submitcall carries what package web and the runtime tell each other about the Ask of a form, which actors.Client has no place for:
//
//	submit := &submitcall.Submit{Type: call.Type, ID: call.ID, Operation: call.Operation}
//	result, err := rt.AskCall(submitcall.With(ctx, submit), call)
//	if submit.Outcome == submitcall.Repeated {
package submitcall

import "context"

// Submit names a call that the Message policy has already allowed, so the runtime does not ask again.
type Submit struct {
	Type, ID, Operation string

	Outcome Outcome // set by the runtime
}

// Outcome is what a call has stored.
type Outcome int

// The outcomes. If a wrapper of the runtime repeats the call, the highest one counts.
const (
	NotReported Outcome = iota // the Runtime is not that of package runtime
	NotStored                  // the message is not stored, and never will be
	Repeated                   // an earlier request with the same key has stored it
	MayBeStored                // this call has stored the message, or may have
)

type contextKey struct{}

// With returns a context for the call of a submit.
func With(ctx context.Context, s *Submit) context.Context {
	return context.WithValue(ctx, contextKey{}, s)
}

// Of returns the submit in ctx if it names this call, or nil. A wrapper of the runtime can make other calls with the same context.
func Of(ctx context.Context, typ, id, operation string) *Submit {
	s, _ := ctx.Value(contextKey{}).(*Submit)
	if s == nil || s.Type != typ || s.ID != id || s.Operation != operation {
		return nil
	}
	return s
}

// Report records an outcome. The receiver may be nil.
func (s *Submit) Report(o Outcome) {
	if s != nil {
		s.Outcome = max(s.Outcome, o)
	}
}
