// Package codesize_test limits the generic code that an application compiles again at each edit.
package codesize_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"runtime/debug"
	"strconv"
	"strings"
	"testing"
)

// limits has the most bytes of machine code for each type of package probe. Each is about a fifth above what Go 1.26 makes.
var limits = []struct {
	name  string
	bytes int
}{
	{"OneForm", 7_500},
	{"OneEdit", 11_000},
	{"OneJob", 9_500},
	{"OneQuery", 21_000},
	{"OneMessage", 18_500},
	{"OneCommand", 27_000},
	{"OneRead", 4_000},
	{"OneEffect", 7_000},
	{"OneList", 4_200},
	{"OneTable", 77_000}, // with its two live queries,
}

// function matches the line with which a function begins in the compiler's assembly listing.
var function = regexp.MustCompile(`(?m)^(\S.*) STEXT .*?\bsize=(\d+) `)

func TestCodeForOneMoreTypeIsSmall(t *testing.T) {
	if runtime.GOARCH != "amd64" {
		t.Skip("the limits are for amd64")
	}
	functions := function.FindAllStringSubmatch(compileProbe(t), -1)
	for _, limit := range limits {
		t.Run(limit.name, func(t *testing.T) {
			var bytes int
			var list strings.Builder
			for _, f := range functions {
				if name := f[1]; strings.Contains(name, limit.name) {
					size, _ := strconv.Atoi(f[2]) // it has only digits
					bytes += size
					fmt.Fprintf(&list, "%6d %s\n", size, name)
				}
			}
			t.Logf("%d bytes", bytes)
			if bytes == 0 || bytes > limit.bytes {
				t.Errorf("want 1 to %d bytes: move the work of generic functions into plain ones\n%s", limit.bytes, &list)
			}
		})
	}
}

// compileProbe returns the assembly listing of package probe. It calls the compiler itself, so that no flag of the caller applies. It turns
// inlining off, because the flags of the imported packages decide which of their functions can be inlined.
func compileProbe(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	config := filepath.Join(dir, "importcfg")
	if err := os.WriteFile(config, []byte(importConfig(t)), 0o600); err != nil {
		t.Fatal(err)
	}
	return runGo(t, "tool", "compile", "-p=probe", "-l", "-S", "-dwarf=false", "-importcfg="+config, "-o="+filepath.Join(dir, "probe.o"),
		filepath.Join("testdata", "probe", "probe.go"))
}

// importConfig returns the file that tells the compiler where the imports of package probe are. They are built with the flags of this
// test, so the build cache has them.
func importConfig(t *testing.T) string {
	t.Helper()
	args := append([]string{"list", "-export", "-deps", "-f={{.ImportPath}}={{.Export}}\t{{.Dir}}"}, buildFlags()...)
	var config strings.Builder
	for line := range strings.Lines(runGo(t, append(args, "./testdata/probe")...)) {
		entry, dir, _ := strings.Cut(strings.TrimSpace(line), "\t")
		if !strings.HasSuffix(entry, "=") { // package unsafe has no file
			fmt.Fprintln(&config, "packagefile", entry)
		}
		// The go command reuses the result of a test until something changes that the test's own process has read.
		if _, err := os.ReadDir(dir); err != nil {
			t.Fatal(err)
		}
	}
	return config.String()
}

// buildFlags returns the flags with which this test was built, because GOFLAGS lacks those of the command line.
func buildFlags() []string {
	flags := []string{"-cover=false"} // counters would be a part of the generic code
	if info, ok := debug.ReadBuildInfo(); ok {
		for _, s := range info.Settings {
			switch s.Key {
			case "-asan", "-msan", "-race", "-gcflags", "-tags", "-trimpath":
				flags = append(flags, s.Key+"="+s.Value)
			}
		}
	}
	return flags
}

func runGo(t *testing.T, args ...string) string {
	t.Helper()
	var stderr strings.Builder
	cmd := exec.CommandContext(t.Context(), "go", args...)
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%s: %v\n%s%s", cmd, err, &stderr, out)
	}
	return string(out)
}
