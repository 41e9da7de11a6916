package usererror

import (
	"fmt"
	"runtime"
	"strings"

	actorerrors "github.com/lockstep-go/lockstep/internal/actorerrors"
)

// NewPanicked returns the error for a recovered panic. Call it in the deferred function that recovered: the stack is
// that of the panic. A nil value stands for runtime.Goexit, since a recovered panic(nil) is not nil.
func NewPanicked(value any) *actorerrors.Panicked {
	text := "runtime.Goexit"
	if value != nil {
		text = PanicText(value)
	}
	return &actorerrors.Panicked{Value: CleanText(text, 8<<10), Stack: CleanText(panicStack(), 8<<10)}
}

// panicStack formats the stack from the function that panicked, or called runtime.Goexit, outwards.
func panicStack() string {
	callers := make([]uintptr, 64)
	frames := runtime.CallersFrames(callers[:runtime.Callers(2, callers)])
	var stack strings.Builder
	recovery := true // the first frames are those of the deferred function that recovers
	for more := true; more; {
		var frame runtime.Frame
		frame, more = frames.Next()
		switch {
		case recovery:
			recovery = frame.Function != "runtime.gopanic" && frame.Function != "runtime.Goexit"
		case strings.HasPrefix(frame.Function, "runtime."): // panicmem, goexit and the like
		default:
			fmt.Fprintf(&stack, "%s\n\t%s:%d\n", frame.Function, frame.File, frame.Line)
		}
	}
	return stack.String()
}

// RunIsolated runs work on its own goroutine, so that a runtime.Goexit in application code cannot end the caller's.
func RunIsolated(work func() (any, error)) (out any, err error) {
	done := make(chan struct{})
	finished := false
	go func() {
		defer close(done)
		defer func() {
			if p := recover(); p != nil {
				err = NewPanicked(p)
			} else if !finished {
				err = NewPanicked(nil)
			}
		}()
		out, err = work()
		err = Checked(err)
		finished = true
	}()
	<-done
	return out, err
}

// Catch, if deferred, turns a panic into an error, and replaces an error that cannot be examined.
func Catch(err *error) {
	if p := recover(); p != nil {
		*err = NewPanicked(p)
	}
	*err = Checked(*err)
}

// CleanText makes any text storable everywhere: valid UTF-8, no control characters but newline and tab, at most limit
// bytes.
func CleanText(s string, limit int) string {
	s = strings.ToValidUTF8(s, "\uFFFD")
	s = strings.Map(func(r rune) rune {
		if r < ' ' && r != '\n' && r != '\t' || r == 0x7f {
			return '\uFFFD'
		}
		return r
	}, s)
	if len(s) > limit {
		s = strings.ToValidUTF8(s[:limit], "")
	}
	return s
}
