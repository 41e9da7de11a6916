package generate

import (
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"maps"
	"os"
	"path"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/starter"
)

// checkStarter returns an error that lists the names that new files use of today's starter, and that the application lacks. To find them,
// it resolves the files' identifiers twice: as a part of the starter, and as a part of the application.
func (app *application) checkStarter(today fs.FS, files []file) error {
	positions := token.NewFileSet()
	var code []*ast.File
	for _, f := range files {
		if !isSource(f.name) {
			continue
		}
		parsed, err := f.parse(positions)
		if err != nil {
			return err
		}
		code = append(code, parsed)
	}
	endOfCode := token.Pos(positions.Base()) // what the starter declares has later positions
	inStarter, err := resolve(positions, today, code, app.module, starter.Module)
	if err != nil {
		return err
	}
	inApplication, readErr := resolve(positions, os.DirFS(app.folder), code, app.module)

	missing := map[string][]string{} // by the starter's file
	for _, parsed := range code {
		for node := range ast.Preorder(parsed) {
			id, _ := node.(*ast.Ident)
			if needed := inStarter[id]; needed != nil && needed.Pos() >= endOfCode && inApplication[id] == nil {
				source := positions.File(needed.Pos()).Name()
				missing[source] = append(missing[source], id.Name)
			}
		}
	}
	if app.features.name == "" {
		missing["app.go"] = append(missing["app.go"], "features")
	}
	if len(missing) == 0 {
		return nil
	}
	if readErr != nil {
		return fmt.Errorf("read the application's code: %w", readErr)
	}
	var list strings.Builder
	for _, source := range slices.Sorted(maps.Keys(missing)) {
		slices.Sort(missing[source])
		fmt.Fprintf(&list, "  %s: %s\n", source, strings.Join(slices.Compact(missing[source]), ", "))
	}
	return fmt.Errorf("the new code uses these names of the starter, which this application lacks:\n%s%s", &list, app.howToGet(today))
}

// howToGet says how the application gets missing parts of today's starter.
func (app *application) howToGet(today fs.FS) string {
	own, err := starter.Of(os.DirFS(app.folder))
	if errors.Is(err, starter.ErrUnknown) {
		return fmt.Sprintf(`"go tool lockstep new %s ../next" creates them, and Lockstep's docs/reference/generate.md has the steps`, app.module)
	}
	if latest, err := starter.Load(today); err == nil && own.Revision >= latest.Revision {
		return fmt.Sprintf(`They were deleted or renamed. "go tool lockstep new %s ../next" creates files from which you can copy them`, app.module)
	}
	return `The application has an earlier starter. Run "go tool lockstep update" first`
}

// resolve returns what each identifier refers to, if code is added to the package main of a module with one of these paths. It reads no
// other module, so it needs no compiler, and leaves the names of other modules unresolved. The error names the files that it has left out.
func resolve(positions *token.FileSet, module fs.FS, code []*ast.File, paths ...string) (map[*ast.Ident]types.Object, error) {
	s := &sourceImporter{positions: positions, module: module, paths: paths, packages: map[string]*types.Package{}}
	info := &types.Info{Uses: map[*ast.Ident]types.Object{}}
	s.check(".", code, info)
	return info.Uses, s.err
}

// sourceImporter imports the packages of one module from their Go files and templates.
type sourceImporter struct {
	positions *token.FileSet
	module    fs.FS
	paths     []string
	packages  map[string]*types.Package // by folder
	err       error
}

// Import implements types.Importer.
func (s *sourceImporter) Import(importPath string) (*types.Package, error) {
	for _, modulePath := range s.paths {
		folder, isInside := strings.CutPrefix(importPath, modulePath+"/")
		if !isInside {
			continue
		}
		if _, isKnown := s.packages[folder]; !isKnown {
			s.packages[folder] = nil // ends a cycle of imports
			s.packages[folder] = s.check(folder, nil, nil)
		}
		return s.packages[folder], nil
	}
	return nil, fs.ErrNotExist
}

func (s *sourceImporter) check(folder string, code []*ast.File, info *types.Info) *types.Package {
	entries, _ := fs.ReadDir(s.module, folder) // a missing folder declares nothing
	for _, entry := range entries {
		isImportedTest := folder != "." && strings.HasSuffix(entry.Name(), "_test.go")
		if entry.IsDir() || !isSource(entry.Name()) || isImportedTest {
			continue
		}
		parsed, err := s.parse(path.Join(folder, entry.Name()))
		s.err = errors.Join(s.err, err)
		if err == nil && (folder == ".") == (parsed.Name.Name == "main") { // a package can have a program for go:generate beside it
			code = append(slices.Clip(code), parsed)
		}
	}
	config := types.Config{Importer: s, IgnoreFuncBodies: info == nil, Error: func(error) {}}
	checked, _ := config.Check(folder, s.positions, code, info) // each import of another module is an error
	return checked
}

func (s *sourceImporter) parse(name string) (*ast.File, error) {
	content, err := fs.ReadFile(s.module, name)
	if err != nil {
		return nil, err
	}
	return file{name, content}.parse(s.positions)
}

// parse returns the syntax of a Go file, or of the code of a template.
func (f file) parse(positions *token.FileSet) (*ast.File, error) {
	code, err := f.goCode()
	if err != nil {
		return nil, err
	}
	return parser.ParseFile(positions, f.name, code, parser.SkipObjectResolution)
}
