package mistake

import (
	"fmt"
	"iter"
	"runtime"
	"slices"
	"strings"
)

// Stack is a chain of calls, beginning with the innermost.
type Stack []uintptr

// Here returns the calls that have led to its caller.
func Here() Stack {
	var calls [32]uintptr
	return slices.Clone(calls[:runtime.Callers(2, calls[:])])
}

func (s Stack) frames() iter.Seq[runtime.Frame] {
	return func(yield func(runtime.Frame) bool) {
		frames := runtime.CallersFrames(s)
		for more := len(s) > 0; more; {
			var frame runtime.Frame
			if frame, more = frames.Next(); !yield(frame) {
				return
			}
		}
	}
}

// lines returns "file:line" for the calls outside of Lockstep, templ and Go's runtime. It also leaves out generic functions: those serve many
// queries or forms, and only their caller names the one with the mistake.
func (s Stack) lines() (lines []string) {
	for frame := range s.frames() {
		name := frame.Function
		isHelper := strings.Contains(name, "[...]") || strings.HasPrefix(name, "runtime.") || strings.Contains(frame.File, "github.com/a-h/templ")
		if !isHelper && libraryFolder(frame.File) == "" {
			lines = append(lines, fmt.Sprintf("%s:%d", frame.File, frame.Line))
		}
	}
	return lines
}

// isFromLibrary reports whether Lockstep itself has called the package actors or livequery. Package table defines its live queries for
// the application.
func (s Stack) isFromLibrary() bool {
	for frame := range s.frames() {
		if folder := libraryFolder(frame.File); !slices.Contains([]string{"internal", "actors", "livequery", "table"}, folder) {
			return folder != ""
		}
	}
	return false
}

// libraryRoot is how the names of Lockstep's files begin in this program.
var libraryRoot = func() string {
	_, file, _, _ := runtime.Caller(0)
	return strings.TrimSuffix(file, "internal/mistake/stack.go")
}()

// libraryFolder returns the top folder of a file of the library, or "" for other files. Examples and tests count as applications.
func libraryFolder(file string) string {
	name, ok := strings.CutPrefix(file, libraryRoot)
	if !ok || strings.HasSuffix(name, "_test.go") {
		return ""
	}
	switch folder, _, _ := strings.Cut(name, "/"); folder {
	case "actors", "internal", "livequery", "realtime", "runtime", "table", "views", "web":
		return folder
	}
	return ""
}
