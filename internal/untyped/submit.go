package untyped

// Submit is the Ask of a form that the Message policy has allowed, so the runtime does not ask again.
type Submit struct {
	Outcome SubmitOutcome // set by the runtime

	to        Address
	operation string
}

// Allow marks the call as a submit.
func (c *Call) Allow() *Submit {
	c.submit = &Submit{to: Address{c.Type, c.ID}, operation: c.Operation}
	return c.submit
}

// Submit returns the result of Allow, or nil. It is also nil if a wrapper of the runtime has since given the call another target.
func (c Call) Submit() *Submit {
	if c.submit == nil || c.submit.to != (Address{c.Type, c.ID}) || c.submit.operation != c.Operation {
		return nil
	}
	return c.submit
}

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
