package main

import (
	"io"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/internal/testing/processtest"
)

// The driver's documentation asks for exactly the version of libc that it requires. Any module of the starter can raise that version.
func TestNewApplicationHasTheCRuntimeOfItsSQLiteDriver(t *testing.T) {
	t.Parallel()
	folder := t.TempDir()
	must(t, runNew(t.Context(), []string{"shop", folder}, io.Discard, t.Output()))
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

// The other tests build the command with -trimpath, and then it finds the checkout only from inside.
func TestNewFindsItsCheckoutFromAnyFolder(t *testing.T) {
	t.Parallel()
	command := exec.Command(processtest.Build(t, "../..", "./cmd/lockstep", "-trimpath=false"), "new", "example.com/myapp")
	command.Dir = t.TempDir()
	out, err := command.CombinedOutput()
	checkout, _ := filepath.Abs("../..")
	if err != nil || !strings.Contains(readFile(t, command.Dir, "myapp", "go.mod"), checkout) {
		t.Errorf("the application does not use the checkout; the command ends with %v:\n%s", err, out)
	}
}
