package store

import "context"

// Handled is a message with a report of an effect that its sender does not need any more.
type Handled struct {
	Instance string
	ID       string
	Sequence int64
}

// ReportForgetter is the part of a Store that deletes reports of effects before retention would (N4).
type ReportForgetter interface {
	// ForgetReports deletes those of the messages that are completed and have no entry in the history of a run. The other messages of their
	// actors stay reachable for Timeline and Sweep. It returns those that are to be tried again: all after an error, and otherwise those of
	// actors that another transaction has locked.
	ForgetReports(ctx context.Context, messages []Handled) (left []Handled, err error)
}
