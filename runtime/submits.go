package runtime

import (
	"context"
	"errors"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/runtime/internal/ids"
)

// This file has what web.Action needs of a runtime, beyond actors.Client.

// FindKey reports whether the actor of a call has a message with the call's idempotency key, and whether that message has the same
// operation and arguments. It stores nothing and asks no policy. Applications use web.Action.
func (rt engine) FindKey(ctx context.Context, c actors.Call) (isUsed, isEqual bool, err error) {
	if err := rt.check(ctx, true); err != nil {
		return false, false, err
	}
	ctx, cancel := rt.withDeadline(ctx)
	defer cancel()
	stored, isUsed, err := rt.store.FindKey(ctx, store.Key{Type: c.Type, ID: c.ID}, c.IdempotencyKey)
	if !isUsed {
		return false, false, err
	}
	own, invalid := ids.Fingerprint(c.Operation, c.Arguments)
	return true, invalid == nil && own == stored, nil
}

// submitOutcome returns what the enqueue of the message with this id has stored.
func submitOutcome(id string, e *store.Enqueue, err error) untyped.SubmitOutcome {
	switch {
	case errors.Is(err, actors.ErrOutcomeUnknown):
		return untyped.MayBeStored
	case err != nil:
		return untyped.NotStored
	case e.Message.ID != id: // a flush that was sent again finds its own message
		return untyped.Repeated
	}
	return untyped.MayBeStored
}
