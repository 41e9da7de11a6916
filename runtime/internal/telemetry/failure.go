package telemetry

import (
	"errors"
	"fmt"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/usererror"
)

// Failure is an error as dead letters, events and the log describe it.
type Failure struct {
	Kind  string // the Go type of the innermost error, or "panic"
	Text  string
	Stack string // of a panic

	isDiskFull bool
}

// FailureOf describes an error. The methods of an error may be application code, which can panic or end its goroutine: never call
// it on a goroutine of the group commit for an error that the application returned.
func FailureOf(err error) Failure {
	if err == nil {
		return Failure{}
	}
	f := Failure{Kind: errorKind(err), Text: usererror.CleanText(errorText(err), 8<<10), isDiskFull: errors.Is(err, store.ErrDiskFull)}
	if p, ok := errors.AsType[*actors.Panicked](err); ok {
		f.Stack = p.Stack
	}
	return f
}

// errorKind returns the Go type of the innermost error, or "panic".
func errorKind(err error) string {
	if _, ok := errors.AsType[*actors.Panicked](err); ok {
		return "panic"
	}
	for {
		inner := errors.Unwrap(err)
		if inner == nil {
			return fmt.Sprintf("%T", err)
		}
		err = inner
	}
}

// errorText returns err.Error(), also if that panics.
func errorText(err error) (text string) {
	defer func() {
		if recover() != nil {
			text = fmt.Sprintf("a %T whose text panics", err)
		}
	}()
	return err.Error()
}
