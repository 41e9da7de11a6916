package untyped

// Submit is what the runtime reports to package web about the Ask of a form.
type Submit struct{ Outcome SubmitOutcome }

// SubmitOutcome is what a call has stored.
type SubmitOutcome int

// The outcomes. If a wrapper of the runtime repeats the call, the highest one counts.
const (
	NotReported SubmitOutcome = iota // the call has not reached the runtime
	NotStored                        // the message is not stored, and never will be
	Repeated                         // an earlier request with the same key has stored it
	MayBeStored                      // this call has stored the message, or may have
)

// Report records an outcome. The receiver may be nil.
func (s *Submit) Report(o SubmitOutcome) {
	if s != nil {
		s.Outcome = max(s.Outcome, o)
	}
}
