package telemetry

import (
	"context"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
)

// EffectHung reports that an executor still runs long after its time limit.
func (e *Emitter) EffectHung(effect *store.Effect, ran, limit time.Duration) {
	event := effectEvent(EffectHung, effect)
	event.Took, event.Failure.Text = ran, "the timeout is "+limit.String()
	e.Emit(context.Background(), event)
}

// AttemptsAwaited logs that a process which shuts down lets attempts go on for a time.
func (e *Emitter) AttemptsAwaited(ctx context.Context, attempts int, grace time.Duration) {
	e.log.InfoContext(ctx, "shutting down: waiting for running jobs and effects", "attempts", attempts, "limit", grace)
}
