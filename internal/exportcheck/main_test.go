package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

const release = `
// Call is for the runtime.
type Call struct{ ID string }

func (Call) IsJob() bool

type Turn[S any] struct{}

func Define()
`

func writePackage(t *testing.T, declarations string) (folder string) {
	t.Helper()
	folder = t.TempDir()
	if err := os.WriteFile(filepath.Join(folder, "actors.go"), []byte("package actors\n\n"+declarations), 0o600); err != nil {
		t.Fatal(err)
	}
	return folder
}

func TestOnlyNewExportsForTheRuntimeAreRefused(t *testing.T) {
	released := writePackage(t, release)
	for _, c := range []struct{ name, code, want string }{
		{"no change", release, ""},
		{"new field", "// Call is for the runtime.\ntype Call struct {\nKey string // for the runtime\n}", ""},
		{"new comment on a released name", "// Define is for the runtime.\nfunc Define()", ""},
		{"unexported names", "// a is for the runtime.\ntype a int\nfunc (a) String() string\n// For the runtime.\nconst b = 1", ""},
		{"name for applications", "// A is for runtime.Config.Jobs, for a runtime.Config or for the runtime's log.\nfunc A()", ""},
		{"method for applications", release + "func (*Turn[S]) A()", ""},

		{"function", "// A does it. It is for the runtime.\nfunc A()", "A"},
		{"constructor", release + "// A is for the runtime: it makes a call.\nfunc A() Call", "A"},
		{"line break", "// A does it. It is for\n// the\n// runtime. It is fast.\nfunc A()", "A"},
		{"type", "// A is for the runtime.\ntype A struct{ B int }", "A"},
		{"method named like another", release + "// IsJob is for the runtime.\nfunc (*Turn[S]) IsJob()", "Turn.IsJob"},
		{"method of a type for the runtime", release + "func (Call) A()", "Call.A"},
		{"method of an interface", "type A interface {\nB() // for the runtime\nC()\n}", "A.B"},
		{"group of constants", "// These are for the runtime.\nconst (\nA, b = 1, 2\n// C is three.\nC = 3\n)", "A C"},
		{"group of types", "// These are for the runtime.\ntype (\nA int\n// B is a number.\nB int\n)", "A B"},
		{"members of a group", release + "var (\n// A is for the runtime.\nA Call\nB Call\nC Call // for the runtime\n)", "A C"},
		{"for the engine", "// A is exported for the engine.\nfunc A()", "A"},
		{"only by the runtime", "// A is called only by package runtime.\nfunc A()", "A"},
		{"only the runtime", "// Only the runtime calls A.\nfunc A()", "A"},
		{"not needed", "// Applications do not need it.\nfunc A()", "A"},
		{"not for applications", "// A is not for applications.\nfunc A()", "A"},
		{"internal use", "// A is for internal use.\nfunc A()", "A"},
	} {
		t.Run(c.name, func(t *testing.T) {
			added, err := addedForRuntime(released, writePackage(t, c.code))
			if got := strings.Join(added, " "); err != nil || got != c.want {
				t.Errorf("refused %q with the error %v, want %q", got, err, c.want)
			}
		})
	}
}

func TestUnreadablePackageIsAnError(t *testing.T) {
	released := writePackage(t, release)
	for _, folder := range []string{filepath.Join(released, "missing"), writePackage(t, "func {")} {
		if _, err := addedForRuntime(released, folder); err == nil {
			t.Errorf("%s was accepted", folder)
		}
	}
}
