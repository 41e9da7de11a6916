package store

import (
	"encoding/json"
	"errors"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/document"
	"github.com/lockstep-go/lockstep/internal/untyped"
)

// Answer returns the message that reports how a call of m has ended to the run that waits for it (F14). It has no id yet.
func Answer(m *Message, caller, result json.RawMessage, end error) (Send, error) {
	c, err := answerCall(caller, result, end)
	return Send{
		To:      Key{Type: c.Type, ID: c.ID},
		Message: Message{Operation: c.Operation, Arguments: c.Arguments, MaxAttempts: m.MaxAttempts, Meta: m.Meta, Priority: m.Priority},
	}, err
}

// answerCall returns the message that reports the end of a call to the run that made it: a result, or the error. from is Call.Caller.
func answerCall(from, result json.RawMessage, end error) (untyped.Call, error) {
	var c untyped.Caller
	if err := document.Decode("caller of a message", from, &c); err != nil {
		return untyped.Call{}, err
	}
	operation, o := c.Done, untyped.Outcome{EffectID: c.Step, Result: result}
	if end != nil {
		operation, o.Result, o.Code = untyped.OpFailed, nil, untyped.CodeFailed
		if rejected, ok := errors.AsType[*actors.Rejected](end); ok {
			o.Code, o.Message, o.Details = rejected.Code, rejected.Message, rejected.Details
		}
		for code, err := range untyped.Endings {
			if errors.Is(end, err) {
				o.Code = code
			}
		}
	}
	doc, err := untyped.EncodeOutcome(o)
	return untyped.Call{Type: c.Type, ID: c.ID, Operation: operation, Arguments: doc}, err
}
