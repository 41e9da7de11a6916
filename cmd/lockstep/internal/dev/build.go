package dev

import (
	"cmp"
	"context"
	"errors"
	"os"
	"os/exec"
	"regexp"
	"strings"
)

// quickCompile is the flag for the application's own packages: no optimizations, no inlining and no tables for debuggers. The pattern "work"
// matches the packages of the main module, or of the workspace's modules. It compares modules and not prefixes of paths, so each dependency
// keeps its flags and its place in the build cache.
const quickCompile = "-gcflags=work=-N -l -dwarf=false"

// goFlag matches one flag in GOFLAGS. One of the groups has it without its quotes.
var goFlag = regexp.MustCompile(`"([^"]*)"|'([^']*)'|(\S+)`)

// build is one run of "go build".
type build struct {
	binary  string
	cancel  context.CancelFunc
	done    chan struct{} // is closed when the go command has ended
	failure string        // its errors, or "" if binary is complete; valid after done is closed
}

// userFlags returns GOFLAGS, from the environment or from "go env -w".
func userFlags(ctx context.Context, root string) string {
	cmd := exec.CommandContext(ctx, "go", "env", "GOFLAGS")
	cmd.Dir = root
	flags, err := cmd.Output()
	if err != nil { // the build reports the cause
		return os.Getenv("GOFLAGS")
	}
	return string(flags)
}

// buildFlags returns the flags for "go build", given the user's GOFLAGS.
//
// A package gets only the last -gcflags that matches it, and those of GOFLAGS count as the first. So they are repeated after quickCompile.
// The user's flags for all packages add to it, and those for certain packages replace it there.
func buildFlags(goflags string) []string {
	flags := []string{"-trimpath=false", "-buildvcs=false", quickCompile}
	hasLinkerFlags := false
	for _, match := range goFlag.FindAllStringSubmatch(goflags, -1) {
		name, value, _ := strings.Cut(cmp.Or(match[1:]...), "=")
		switch strings.TrimLeft(name, "-") {
		case "ldflags":
			hasLinkerFlags = true
		case "gcflags":
			flags = append(flags, "-gcflags="+value)
			if forAll, ok := strings.CutPrefix(value, "all="); ok {
				flags = append(flags, quickCompile+" "+forAll)
			}
		}
	}
	if !hasLinkerFlags {
		flags = append(flags, "-ldflags=-s -w") // links faster; stacks do not need the tables for debuggers
	}
	return flags
}

// goBuild runs "go build" in the folder root, and returns its output as the error if it fails. When ctx ends, it kills the go command and
// the compilers. They cannot remove their temporary files then, so those are in a folder of their own in scratch.
func goBuild(ctx context.Context, root, scratch string, args []string) error {
	temporary, err := os.MkdirTemp(scratch, "build-")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(temporary) }() // scratch is removed at the end
	cmd := exec.CommandContext(ctx, "go", append([]string{"build"}, args...)...)
	cmd.Dir = root
	cmd.Env = append(cmd.Environ(), "GOTMPDIR="+temporary, "TMPDIR="+temporary) // the second is for the linker and the C compiler
	isolate(cmd)
	cmd.Cancel = func() error {
		_ = interrupt(cmd.Process) // on Windows, only this reaches the compilers
		return kill(cmd.Process)
	}
	if out, err := cmd.CombinedOutput(); err != nil {
		return errors.New(cmp.Or(string(out), err.Error()))
	}
	return nil
}
