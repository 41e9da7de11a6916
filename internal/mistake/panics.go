package mistake

import (
	"path"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
)

// call is a frame of a stack that has become text.
type call struct {
	function string // with the path of its package
	file     string
	line     string
}

// FirstOwnCall returns the innermost call of the application in the stack of an actors.Panicked, like "main.sendMail (mail.go:12)". If the main
// module has no call in the stack, that is the innermost one outside of Go and Lockstep. If there is none either, it returns "".
func FirstOwnCall(stack string) string {
	calls := slices.DeleteFunc(parseCalls(stack), func(c call) bool { return libraryFolder(c.file) != "" })
	i := slices.IndexFunc(calls, func(c call) bool { return c.isIn("main") || c.isIn(mainModule()) })
	if i < 0 {
		i = slices.IndexFunc(calls, call.hasDomain)
	}
	if i < 0 {
		return ""
	}
	return path.Base(calls[i].function) + " (" + path.Base(calls[i].file) + ":" + calls[i].line + ")"
}

// parseCalls reads pairs of lines: a function, and then its file and line. It leaves out a pair that is cut off.
func parseCalls(stack string) (calls []call) {
	for lines := strings.Split(stack, "\n"); len(lines) > 2; lines = lines[2:] {
		place := strings.TrimSpace(lines[1])
		if colon := strings.LastIndexByte(place, ':'); colon >= 0 {
			calls = append(calls, call{lines[0], place[:colon], place[colon+1:]})
		}
	}
	return calls
}

// isIn reports whether the function belongs to the package with this path, or to one below it.
func (c call) isIn(packagePath string) bool {
	return strings.HasPrefix(c.function, packagePath+".") || strings.HasPrefix(c.function, packagePath+"/")
}

// hasDomain reports whether the path of the function's package begins with a domain, which those of the standard library do not.
func (c call) hasDomain() bool {
	first, _, isPath := strings.Cut(c.function, "/")
	return isPath && strings.Contains(first, ".")
}

// mainModule returns the path of the program's module, or "" if that is unknown.
var mainModule = sync.OnceValue(func() string {
	if info, ok := debug.ReadBuildInfo(); ok {
		return info.Main.Path
	}
	return ""
})
