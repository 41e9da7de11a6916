package actor

import (
	"context"
	"fmt"
	"math"

	"github.com/lockstep-go/lockstep/internal/jobactor"
	"github.com/lockstep-go/lockstep/internal/untyped"
)

// IsJob reports whether the actor is a job. Most of them get no second message.
func (a *Actor) IsJob() bool { return a.def.Job != nil }

// stateLimit returns how many bytes the state may have. That of a job has no limit: it holds at most one input, which was accepted as a payload.
func (a *Actor) stateLimit() int {
	if a.IsJob() {
		return math.MaxInt
	}
	return a.cfg.StateBytes
}

// effectsOfKey returns the effects that still exist, if the actor is that of a job's key. They are read before the handler runs, so that a failed
// read costs the message no attempt: a cancellation must not become a dead letter.
func (a *Actor) effectsOfKey(ctx context.Context) ([]untyped.StoredEffect, error) {
	if !a.IsJob() {
		return nil, nil
	}
	emitted := a.state.(*untyped.JobState).Effects
	if _, hasKey := jobactor.ReplaceKey(a.Address.ID); !hasKey || len(emitted) == 0 {
		return nil, nil
	}
	rows, err := a.cfg.Store.Effects(ctx, emitted)
	if err != nil {
		return nil, fmt.Errorf("read the earlier job of a key: %w", err)
	}
	stored := make([]untyped.StoredEffect, len(rows))
	for n, e := range rows {
		// An attempt that has ended with RetryAfter is not counted, and leaves only its error.
		stored[n] = untyped.StoredEffect{ID: e.ID, Arguments: e.Arguments, Tried: e.Attempts > 0 || e.ErrorKind != "", Due: e.DueAt.UTC()}
	}
	return stored, nil
}
