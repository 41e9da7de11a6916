package processtest

import (
	"os/exec"
	"path/filepath"
	"slices"
	"sync"
	"testing"
)

// building makes parallel tests take turns. Otherwise each of them would compile the packages that their programs share.
var building sync.Mutex

// Build compiles a main package in a folder with further flags of the go command, and returns the path of the program. The program is
// removed when the test ends.
func Build(t testing.TB, folder, pkg string, flags ...string) string {
	t.Helper()
	building.Lock()
	defer building.Unlock()
	program := filepath.Join(t.TempDir(), filepath.Base(pkg)+".exe")
	// Unlike "go build", "go run" keeps the linked program in the build cache. With -exec, it runs "cp CACHED PROGRAM".
	cmd := exec.CommandContext(t.Context(), "go", slices.Concat([]string{"run", "-exec=cp"}, flags, []string{pkg, program})...)
	cmd.Dir = folder
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("build %s in %s: %v\n%s", pkg, folder, err, out)
	}
	return program
}
