package untyped

import "slices"

// maxResultsBytes limits the arguments of a message with several results.
const maxResultsBytes = 64 << 10

// JoinResults returns one message with the results of two that follow each other in a mailbox, for an engine. It returns false unless both report
// that steps have succeeded, and they are small enough together. A run needs a commit for each message, so a fan-out ends much sooner this way.
//
// first may be the result of an earlier call, whose memory is used again.
func JoinResults(first, next Call) (Call, bool) {
	if next.Operation != OpDone || len(first.Arguments)+len(next.Arguments) > maxResultsBytes {
		return Call{}, false
	}
	var list []byte // without its closing bracket
	switch first.Operation {
	case OpDone:
		list = slices.Concat([]byte("["), first.Arguments)
	case OpResults:
		list = first.Arguments[:len(first.Arguments)-1]
	default:
		return Call{}, false
	}
	list = append(append(append(list, ','), next.Arguments...), ']')
	return Call{Operation: OpResults, Arguments: list}, true
}
