package runtime

import (
	"context"
	"encoding/json"
	"reflect"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/document"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
)

// Tell stores a message for an actor, which it creates if it is missing, and returns the message's id. After Policy.Administer, it asks
// Policy.Message like any other call, or Policy.Query about a query. The audit log gets the arguments without hidden fields.
//
// The error is an *actors.InvalidDocument if the arguments do not fit the operation's input, or have a key that it lacks. Empty arguments
// are the input's zero value.
func (a Admin) Tell(ctx context.Context, actor actors.Address, operation string, arguments json.RawMessage) (id string, err error) {
	call, invalid := a.newCall(actor, operation, arguments)
	x := action[string]{
		name: "tell", resource: "instance", id: actor.Type + "/" + actor.ID, invalid: invalid, detail: describeFilter("message", operation),
		arguments: a.rt.program.VisibleArguments(actor.Type, operation, call.Arguments), input: []any{operation, call.Arguments},
	}
	return act(ctx, a, x, func() (string, error) {
		e, err := a.rt.message(ctx, call)
		if err != nil {
			return "", err
		}
		ctx, cancel := a.rt.withDeadline(ctx)
		defer cancel()
		e.Message.Origin = store.FromOperator
		if err := a.rt.enqueue(ctx, e, nil); err != nil {
			return "", err
		}
		return e.Message.ID, nil
	})
}

// newCall checks what an operator has written, and returns the call that a program would make of it.
func (a Admin) newCall(actor actors.Address, name string, arguments json.RawMessage) (call actors.Call, err error) {
	if err := a.checkAddress(actor); err != nil {
		return call, err
	}
	operation := a.rt.program.Types[actor.Type].Operation(name)
	if operation == nil || untyped.IsInternal(name) || operation.IsReport {
		return call, &actors.UnknownOperation{Type: actor.Type, Operation: name}
	}
	input := reflect.New(operation.Input().Type)
	if len(arguments) > 0 {
		if err := actors.DecodeStrict("arguments", arguments, input.Interface(), a.rt.cfg.PayloadBytes); err != nil {
			return call, err
		}
	}
	call = actors.Call{Type: actor.Type, ID: actor.ID, Operation: name, Input: input.Elem().Interface()}
	call.Arguments, err = document.Encode("arguments", input.Interface(), a.rt.cfg.PayloadBytes)
	return call, err
}

// Destroy removes an actor as actors.Ref.Destroy does, with its state, messages, reminders, effects, dead letters and journal. It reports
// whether the actor existed. Policy.Administer decides, not Policy.Destroy. To cancel jobs, use CancelJobs.
func (a Admin) Destroy(ctx context.Context, actor actors.Address) (found bool, err error) {
	return a.actOnActor(ctx, "destroy", "instance", actor, func() (bool, error) { return a.rt.destroy(ctx, actor) })
}
