package generate

import (
	"bytes"
	"errors"
	"fmt"
	"go/ast"
	"go/token"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"strings"

	"golang.org/x/mod/modfile"
)

// application is the package main in a folder.
type application struct {
	folder   string
	module   string
	claims   map[claim]string  // the file that makes each
	titles   map[string]string // the column that names the rows, by table
	existing map[string]string // the table of each struct that --table has written
	features featureList
	sources  []file
	pending  []file // those of teams, if this command adds them
	// appliesLate is true if the application applies a migration whose number is lower than that of an applied one.
	appliesLate bool
	definitions []byte // the content of definitionsFile; nil if there is none
}

func readApplication(folder string) (*application, error) {
	goMod, err := os.ReadFile(filepath.Join(folder, "go.mod"))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, errors.New(`this folder has no go.mod: run the command in the main folder of an application that "lockstep new" has created`)
	}
	if err != nil {
		return nil, err
	}
	app := &application{folder: folder, module: modfile.ModulePath(goMod), claims: map[claim]string{}, titles: map[string]string{}}
	app.existing = map[string]string{}
	if app.definitions, err = os.ReadFile(filepath.Join(folder, definitionsFile)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	entries, err := os.ReadDir(folder)
	if err != nil {
		return nil, err
	}
	for _, entry := range entries {
		if entry.IsDir() || !isSource(entry.Name()) {
			continue
		}
		if err := app.readSource(entry.Name()); err != nil {
			return nil, fmt.Errorf("read the application's code: %w", err)
		}
	}
	return app, nil
}

// isSource reports whether a file has code that people write. What templ has generated may be out of date.
func isSource(name string) bool {
	isIgnored := strings.HasPrefix(name, ".") || strings.HasPrefix(name, "_") || strings.HasSuffix(name, "_templ.go")
	return !isIgnored && (strings.HasSuffix(name, ".go") || strings.HasSuffix(name, ".templ"))
}

func (app *application) readSource(name string) error {
	content, err := os.ReadFile(filepath.Join(app.folder, name))
	if err != nil {
		return err
	}
	app.appliesLate = app.appliesLate || bytes.Contains(content, []byte("WithAllowOutofOrder(true)"))
	source := file{name, content}
	app.sources = append(app.sources, source)
	parsed, err := source.parse(token.NewFileSet())
	if err != nil {
		return err
	}
	maps.Copy(app.titles, titlesIn(parsed))
	maps.Copy(app.existing, existingTablesIn(parsed))
	for _, c := range claimsOf(parsed) {
		app.claims[c] = name
		if c == identifier("features") {
			app.features = featureList(source)
		}
	}
	return nil
}

// claimsOf returns the names that a Go file or a template takes.
func claimsOf(source *ast.File) []claim {
	return append(declarations(source), registrations(source)...)
}

// checkCollisions returns an error if one of the files exists, or takes a name that is taken.
func (app *application) checkCollisions(files []file) error {
	for _, f := range files {
		if _, err := os.Lstat(filepath.Join(app.folder, f.name)); err == nil {
			return fmt.Errorf("the file %s exists: rename it, or choose another name", f.name)
		}
	}
	if err := app.checkPendingNames(files); err != nil {
		return err
	}
	added := map[claim]bool{}
	for _, f := range files {
		if !isSource(f.name) {
			continue
		}
		parsed, err := f.parse(token.NewFileSet())
		if err != nil {
			return err
		}
		for _, c := range claimsOf(parsed) {
			if other := app.claims[c]; other != "" {
				return fmt.Errorf("the new code needs %s, which %s already has: rename it there, or choose another name", c, other)
			}
			if added[c] {
				return fmt.Errorf("the new code would have %s twice: choose another name", c)
			}
			added[c] = true
		}
	}
	return nil
}
