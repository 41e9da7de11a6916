// Package guard calls application code: a panic becomes an error, and a call that takes too long is told to stop.
package guard

import (
	"context"
	"errors"
	"log/slog"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/usererror"
)

// Call calls f with a context that ends after the timeout. The error of a panic is an *actors.Panicked with the stack.
func Call(ctx context.Context, timeout time.Duration, f func(context.Context) error) (err error) {
	limited := &deadlineContext{parent: ctx, deadline: time.Now().Add(timeout)}
	defer limited.end()
	return Run(func() error { return f(limited) })
}

// Run calls f and returns a panic as an *actors.Panicked. It replaces an error that cannot be examined.
func Run(f func() error) (err error) {
	defer func() {
		if p := recover(); p != nil {
			err = usererror.NewPanicked(p)
		}
	}()
	return usererror.Checked(f())
}

// Log logs an error of application code, with the stack if it was a panic.
func Log(l *slog.Logger, message string, err error, attrs ...any) {
	attrs = append(attrs, "error", err)
	if p, ok := errors.AsType[*actors.Panicked](err); ok {
		attrs = append(attrs, "stack", p.Stack)
	}
	l.Error(message, attrs...)
}
