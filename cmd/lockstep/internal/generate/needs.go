package generate

import (
	"errors"
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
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
	for _, s := range code {
		for node := range ast.Preorder(s.syntax) {
			id, _ := node.(*ast.Ident)
			if needed := inStarter[id]; needed != nil && needed.Pos() >= endOfCode && inApplication[id] == nil {
				declaring := positions.File(needed.Pos()).Name()
				missing[declaring] = append(missing[declaring], id.Name)
			}
		}
	}
	if len(missing) == 0 {
		return nil
	}
	if readErr != nil {
		return fmt.Errorf("read the application's code: %w", readErr)
	}
	var list strings.Builder
	advice := app.howToGetTeams(starters.Teams)
	for _, declaring := range slices.Sorted(maps.Keys(missing)) {
		slices.Sort(missing[declaring])
		fmt.Fprintf(&list, "  %s: %s\n", declaring, strings.Join(slices.Compact(missing[declaring]), ", "))
		if starters.Teams.Files[declaring] == nil {
			advice = app.howToGet(starters.Main)
		}
	}
	return fmt.Errorf("the new code uses these names of the starter, which this application lacks:\n%s%s", &list, advice)
}

// checkLayout returns an error if the application has no package site.
func (app *application) checkLayout() error {
	if _, err := os.Stat(filepath.Join(app.folder, siteFolder)); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return fmt.Errorf("the new code needs the starter's packages, such as %s.\n"+
		`An application of 0.5 or 0.6 gets them from "go tool lockstep update" of Lockstep 0.7 (commit d7421393).`+"\nFor any other, %s",
		siteFolder, app.howToStartAgain())
}

func (app *application) howToStartAgain() string {
	return fmt.Sprintf(`"go tool lockstep new %s ../next" creates them, and Lockstep's docs/reference/generate.md has the steps`, app.module)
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
		return app.howToStartAgain()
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
	return fmt.Sprintf(`They were deleted or renamed. "unzip -p %s files/%s/team.go" prints a file as you got it.`+"\n"+
		"If you have deleted all files of teams to begin again, delete %[1]s too", starter.TeamsRecordFile, siteFolder)
}

// resolve returns what each identifier of some code refers to, if that is added to a module with one of these paths. It reads no
// other module, so it needs no compiler, and leaves the names of other modules unresolved. The error names the files that it has left out.
func resolve(positions *token.FileSet, module fs.FS, code []source, paths ...string) (map[*ast.Ident]types.Object, error) {
	s := &sourceImporter{positions: positions, module: module, added: code, paths: paths, packages: map[string]*types.Package{}}
	info := &types.Info{Uses: map[*ast.Ident]types.Object{}}
	isChecked := map[[2]string]bool{}
	for _, added := range code {
		folder, packageName := path.Dir(added.name), added.syntax.Name.Name
		if key := [2]string{folder, packageName}; !isChecked[key] {
			isChecked[key] = true
			s.check(folder, func(other source) bool { return other.syntax.Name.Name == packageName }, info)
		}
	}
	return info.Uses, s.err
}

// sourceImporter imports the packages of one module from their Go files and templates.
type sourceImporter struct {
	positions *token.FileSet
	module    fs.FS
	added     []source // count as files of the module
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
			s.packages[folder] = s.check(folder, source.isImported, nil)
		}
		return s.packages[folder], nil
	}
	return nil, fs.ErrNotExist
}

// check returns the package that some files of a folder make. Without info, it skips the bodies of functions.
func (s *sourceImporter) check(folder string, belongs func(source) bool, info *types.Info) *types.Package {
	stored, err := readSources(s.positions, s.module, folder)
	s.err = errors.Join(s.err, err)
	var code []*ast.File
	for _, each := range slices.Concat(s.added, stored) {
		if path.Dir(each.name) == folder && belongs(each) {
			code = append(code, each.syntax)
		}
	}
	config := types.Config{Importer: s, IgnoreFuncBodies: info == nil, Error: func(error) {}}
	checked, _ := config.Check(folder, s.positions, code, info) // each import of another module is an error
	return checked
}
