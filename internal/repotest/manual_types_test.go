package repotest

import (
	"errors"
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/internal/testing/manualtest"
)

// checkTypes returns the errors that the compiler would find in the packages below a folder. It compiles only their imports, because each
// program would spend seconds on the code of the library's generic types.
func checkTypes(t *testing.T, dir string) error {
	t.Helper()
	packages, args := describePackages(t, dir, "./..."), []string{"-export"}
	for _, p := range packages {
		args = append(args, p.Imports...)
	}
	exports := map[string]string{}
	for _, p := range describePackages(t, dir, args...) {
		exports[p.ImportPath] = p.Export
	}

	fset := token.NewFileSet()
	openExport := func(path string) (io.ReadCloser, error) { return os.Open(exports[path]) }
	config := types.Config{Importer: importer.ForCompiler(fset, "gc", openExport)}
	var problems []error
	for _, p := range packages {
		var files []*ast.File
		for _, name := range p.GoFiles {
			file, err := parser.ParseFile(fset, filepath.Join(p.Dir, name), nil, parser.SkipObjectResolution)
			if err != nil {
				return err
			}
			files = append(files, file)
		}
		_, err := config.Check(p.ImportPath, fset, files, nil)
		problems = append(problems, err)
	}
	return errors.Join(problems...)
}

func TestMistakesInEachSectionOfAProgramAreFound(t *testing.T) {
	t.Chdir(mainFolder)
	const head = "package main\n\nimport \"" + module + "/actors\"\n\n"
	dir := newWorkspace(t)
	must(t, manualtest.Files{
		"1/main.go": head + "func main() {}",
		"2/main.go": head + "func main() { actors.Replace(7) }",
		"3/main.go": head + `func main() { key := actors.Replace("a") }`,
	}.Write(dir))
	err := checkTypes(t, dir)
	for _, want := range []string{"imported and not used", "cannot use 7", "declared and not used: key"} {
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got the error %v, want %q", err, want)
		}
	}
}
