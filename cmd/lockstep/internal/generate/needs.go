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
	starters, err := starter.LoadSet(today)
	if err != nil {
		return err
	}
	positions := token.NewFileSet()
	code, err := parseSources(positions, files)
	if err != nil {
		return err
	}
	endOfCode := token.Pos(positions.Base()) // what the starter declares has later positions
	teams, err := parseSources(positions, app.filesGotFrom(starters.Teams))
	if err != nil {
		return err
	}
	inStarter, err := resolve(positions, starter.MainFiles(today), slices.Concat(code, teams), app.module, starter.Module)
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
	advice := app.howToGetTeams(starters.Teams)
	for _, source := range slices.Sorted(maps.Keys(missing)) {
		slices.Sort(missing[source])
		fmt.Fprintf(&list, "  %s: %s\n", source, strings.Join(slices.Compact(missing[source]), ", "))
		if starters.Teams.Files[source] == nil {
			advice = app.howToGet(starters.Main)
		}
	}
	return fmt.Errorf("the new code uses these names of the starter, which this application lacks:\n%s%s", &list, advice)
}

// filesGotFrom returns today's files of teams, if an earlier command has added teams to the application.
func (app *application) filesGotFrom(teams starter.Starter) []file {
	if app.lacksTeams() {
		return nil
	}
	var files []file
	for name, content := range teams.Files {
		files = append(files, file{name, content})
	}
	return files
}

// howToGet says how the application gets missing parts of today's starter.
func (app *application) howToGet(today starter.Starter) string {
	own, err := starter.Of(os.DirFS(app.folder))
	if errors.Is(err, starter.ErrUnknown) {
		return fmt.Sprintf(`"go tool lockstep new %s ../next" creates them, and Lockstep's docs/reference/generate.md has the steps`, app.module)
	}
	if own.Revision >= today.Revision {
		return fmt.Sprintf(`They were deleted or renamed. "go tool lockstep new %s ../next" creates files from which you can copy them`, app.module)
	}
	return `The application has an earlier starter. Run "go tool lockstep update" first`
}

// howToGetTeams says how the application gets missing parts of today's files of teams.
func (app *application) howToGetTeams(today starter.Starter) string {
	if own, err := starter.TeamsOf(os.DirFS(app.folder)); err != nil || own.Revision < today.Revision {
		return `The application has earlier files of teams. Run "go tool lockstep update" first`
	}
	return fmt.Sprintf(`They were deleted or renamed. "unzip -p %s files/team.go" prints a file as you got it.`+"\n"+
		"If you have deleted all files of teams to begin again, delete %[1]s too", starter.TeamsRecordFile)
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

// parseSources returns the syntax of those files that have code that people write.
func parseSources(positions *token.FileSet, files []file) ([]*ast.File, error) {
	var code []*ast.File
	for _, f := range files {
		if !isSource(f.name) {
			continue
		}
		parsed, err := f.parse(positions)
		if err != nil {
			return nil, err
		}
		code = append(code, parsed)
	}
	return code, nil
}

// parse returns the syntax of a Go file, or of the code of a template.
func (f file) parse(positions *token.FileSet) (*ast.File, error) {
	code, err := f.goCode()
	if err != nil {
		return nil, err
	}
	return parser.ParseFile(positions, f.name, code, parser.SkipObjectResolution)
}
