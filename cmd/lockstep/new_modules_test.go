package main

import (
	"io"
	"slices"
	"strings"
	"testing"
)

// The driver's documentation asks for exactly the version of libc that it requires. Any module of the starter can raise that version.
func TestNewApplicationHasTheCRuntimeOfItsSQLiteDriver(t *testing.T) {
	t.Parallel()
	folder := t.TempDir()
	must(t, runNew(t.Context(), []string{"example.com/myapp", folder}, io.Discard, t.Output()))
	lines := func(args ...string) []string {
		out, err := goCommand(t.Context(), folder, args...).Output()
		must(t, err)
		return strings.Split(string(out), "\n")
	}
	selected := lines("list", "-m", "-f", "{{.Path}}@{{.Version}}", "modernc.org/sqlite", "modernc.org/libc")
	driver, libc := selected[0], selected[1]
	requirements := slices.DeleteFunc(lines("mod", "graph"), func(line string) bool { return !strings.Contains(line, " modernc.org/libc@") })
	if !slices.Contains(requirements, driver+" "+libc) {
		t.Errorf("the application has %s, which %s does not require. Choose an earlier version of the module that raises it:\n%s",
			libc, driver, strings.Join(requirements, "\n"))
	}
}
