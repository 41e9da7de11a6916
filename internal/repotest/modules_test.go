package repotest

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"golang.org/x/mod/modfile"
)

// keptOut are modules that only tests, tools, examples or the starter need. A requirement in the library's go.mod would upgrade them in
// every application.
var keptOut = []string{
	"github.com/alexedwards/scs",
	"github.com/anishathalye/porcupine",
	"github.com/evanw/esbuild",
	"github.com/go-playground/validator",
	"github.com/yuin/goldmark",
	"go.opentelemetry.io/otel/sdk",
	"pgregory.net/rapid",
}

func libraryModule(t *testing.T) *modfile.File {
	t.Helper()
	text, err := os.ReadFile("go.mod")
	if err != nil {
		t.Fatal(err)
	}
	file, err := modfile.Parse("go.mod", text, nil)
	if err != nil {
		t.Fatal(err)
	}
	return file
}

// goList returns the lines that "go list" prints in a folder.
func goList(t *testing.T, folder string, args ...string) []string {
	t.Helper()
	var stderr strings.Builder
	cmd := exec.CommandContext(t.Context(), "go", append([]string{"list"}, args...)...)
	cmd.Dir, cmd.Stderr = folder, &stderr
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("go list %s in %s: %v\n%s", strings.Join(args, " "), folder, err, &stderr)
	}
	return strings.Split(strings.TrimSpace(string(out)), "\n")
}

func TestLibraryRequiresNothingForTestsAndExamplesAlone(t *testing.T) {
	t.Chdir(mainFolder)
	// Without -test, go list prints what the packages that applications can import need.
	needed := goList(t, ".", "-deps", "-f", "{{with .Module}}{{.Path}}{{end}}", "./...")
	for _, r := range libraryModule(t).Require {
		isKeptOut := slices.ContainsFunc(keptOut, func(path string) bool { return within(r.Mod.Path, path) })
		if isKeptOut || !r.Indirect && !slices.Contains(needed, r.Mod.Path) {
			t.Errorf("go.mod requires %s: move the code that imports it to one of the other modules in go.work", r.Mod.Path)
		}
	}
}

// The go command refuses "go run .../cmd/lockstep@latest" if the module has such a directive.
func TestLibraryHasNoReplaceOrExclude(t *testing.T) {
	t.Chdir(mainFolder)
	if file := libraryModule(t); len(file.Replace)+len(file.Exclude) > 0 {
		t.Errorf("go.mod has %d replace and %d exclude directives, want none", len(file.Replace), len(file.Exclude))
	}
}

// A workspace selects the highest version that one of its modules requires. That must not hide a failure with the oldest version.
func TestWorkspaceUsesTheVersionsThatTheLibraryRequires(t *testing.T) {
	t.Chdir(mainFolder)
	required := libraryModule(t).Require
	args := []string{"-m", "-f", "{{.Version}}"}
	for _, r := range required {
		args = append(args, r.Mod.Path)
	}
	for i, selected := range goList(t, ".", args...) {
		if m := required[i].Mod; selected != m.Version {
			t.Errorf("go.mod requires %s, but the tests run with %s: lower it in the other modules of go.work", m, selected)
		}
	}
}

// The Makefile tests, vets and generates by workspace. The modules in .ci only pin tools.
func TestEachModuleIsInAWorkspace(t *testing.T) {
	t.Chdir(mainFolder)
	err := filepath.WalkDir(".", func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		name := d.Name()
		if d.IsDir() && path != "." && (name[0] == '.' || name[0] == '_' || name == "testdata" || name == "node_modules") {
			return fs.SkipDir
		}
		if name != "go.mod" {
			return nil
		}
		file, err := filepath.Abs(path)
		if err != nil {
			return err
		}
		if !slices.Contains(goList(t, filepath.Dir(path), "-m", "-f", "{{.GoMod}}"), file) {
			t.Errorf("no workspace has %s: add its folder to go.work, or give it a go.work of its own", path)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}
