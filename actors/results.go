package actors

import "slices"

// maxResultsBytes limits the arguments of a message with several results.
const maxResultsBytes = 64 << 10

// doneOperation returns the operation that receives the results of the run's steps. Results are not joined for an actor with commit actions.
// Each result may stage one, and all actions of a turn share one time limit, which they could exceed in every attempt.
func (r *run) doneOperation() string {
	if len(r.workflow.actor.actions) > 0 {
		return opDoneAlone
	}
	return opDone
}

// JoinResults returns one message with the results of two that follow each other in a mailbox, for an engine. It returns false unless both report
// that steps have succeeded, and they are small enough together. A run needs a commit for each message, so a fan-out ends much sooner this way.
//
// first may be the result of an earlier call, whose memory is used again. It is for the runtime.
func JoinResults(first, next Call) (Call, bool) {
	if next.Operation != opDone || len(first.Arguments)+len(next.Arguments) > maxResultsBytes {
		return Call{}, false
	}
	var list []byte // without its closing bracket
	switch first.Operation {
	case opDone:
		list = slices.Concat([]byte("["), first.Arguments)
	case opResults:
		list = first.Arguments[:len(first.Arguments)-1]
	default:
		return Call{}, false
	}
	list = append(append(append(list, ','), next.Arguments...), ']')
	return Call{Operation: opResults, Arguments: list}, true
}
