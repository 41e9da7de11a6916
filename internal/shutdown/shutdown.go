// Package shutdown tells the runtime when the shutdown of its process began. A server stops the runtime only after its requests have
// finished, but a platform counts the time until it kills the process from the signal.
package shutdown

import (
	"context"
	"sync/atomic"
	"time"
)

type beganKey struct{}

// WithClock returns a context for which Elapsed counts from the first call of begin.
func WithClock(parent context.Context) (ctx context.Context, begin func()) {
	began := new(atomic.Pointer[time.Time])
	return context.WithValue(parent, beganKey{}, began), func() { began.CompareAndSwap(nil, new(time.Now())) }
}

// Restart makes Elapsed count from now, if the shutdown has begun. Work that starts while requests finish then has its whole time.
func Restart(ctx context.Context) {
	if began, ok := ctx.Value(beganKey{}).(*atomic.Pointer[time.Time]); ok && began.Load() != nil {
		began.Store(new(time.Now()))
	}
}

// Elapsed returns how long ago the shutdown began. It returns 0 if ctx has no clock, or the shutdown has not begun.
func Elapsed(ctx context.Context) time.Duration {
	began, ok := ctx.Value(beganKey{}).(*atomic.Pointer[time.Time])
	if !ok || began.Load() == nil {
		return 0
	}
	return time.Since(*began.Load())
}
