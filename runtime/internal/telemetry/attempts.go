package telemetry

import (
	"context"
	"time"

	"github.com/lockstep-go/lockstep/runtime/store"
)

// EffectHung logs that an executor still runs long after its time limit.
func (e *Emitter) EffectHung(effect *store.Effect, ran, limit time.Duration) {
	e.log.Error("an attempt ignores its timeout: make its function return when its context ends",
		"effect", effect.Name, "attempt", effect.Attempt, "ran", ran.Round(time.Second), "timeout", limit)
}

// AttemptsAwaited logs that a process which shuts down lets attempts go on for a time.
func (e *Emitter) AttemptsAwaited(ctx context.Context, attempts int, grace time.Duration) {
	e.log.InfoContext(ctx, "shutting down: waiting for running jobs and effects", "attempts", attempts, "limit", grace)
}
