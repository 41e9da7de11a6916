package generate

import (
	"bytes"
	"errors"
	"fmt"
	"go/token"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/mod/modfile"
)

// These folders of an application have its code, besides the main one.
const (
	featuresFolder = "features"
	siteFolder     = "internal/site"
)

// application is the module in a folder.
type application struct {
	folder      string
	module      string
	sources     []source
	claims      map[claim]string      // the file that makes each
	identifiers map[identifier]string // the file that declares each
	titles      map[string]string     // the column that names the rows, by table
	existing    map[string]string     // the table of each resource that --table has written, by the exported name of one row
	definitions []byte                // the content of definitionsFile; nil if there is none

	records map[name]request // the definition of each resource that has one

	pending []file // those of teams, if this command adds them
	changed []file // the sources that this command changes, with their new contents
}

func readApplication(folder string) (*application, error) {
	goMod, err := os.ReadFile(filepath.Join(folder, "go.mod"))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, errors.New(`this folder has no go.mod: run the command in the main folder of an application that "lockstep new" has created`)
	}
	if err != nil {
		return nil, err
	}
	app := &application{
		folder:      folder,
		module:      modfile.ModulePath(goMod),
		claims:      map[claim]string{},
		identifiers: map[identifier]string{},
		titles:      map[string]string{},
		existing:    map[string]string{},
	}
	if err := app.checkLayout(); err != nil {
		return nil, err
	}
	if app.definitions, err = os.ReadFile(filepath.Join(folder, definitionsFile)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	if app.records, err = readDefinitions(folder); err != nil {
		return nil, err
	}
	if err := app.readCode(); err != nil {
		return nil, fmt.Errorf("read the application's code: %w", err)
	}
	return app, nil
}

// readCode reads the main package, package site, all features, and each package of the module that one of these imports.
func (app *application) readCode() error {
	module := os.DirFS(app.folder)
	folders := append([]string{".", siteFolder}, foldersIn(module, featuresFolder)...)
	for i := 0; i < len(folders); i++ {
		code, err := readSources(token.NewFileSet(), module, folders[i])
		if err != nil {
			return err
		}
		for _, s := range code {
			app.learn(s)
			for _, spec := range s.syntax.Imports {
				if folder, isOwn := strings.CutPrefix(importedPath(spec), app.module+"/"); isOwn && !slices.Contains(folders, folder) {
					folders = append(folders, folder)
				}
			}
		}
	}
	app.learnRowPages()
	return nil
}

// foldersIn returns a folder, and all below it that can have a package.
func foldersIn(module fs.FS, folder string) []string {
	folders := []string{folder}
	entries, _ := fs.ReadDir(module, folder) // readSources reports the error
	for _, entry := range entries {
		if entry.IsDir() && !isIgnored(entry.Name()) {
			folders = append(folders, foldersIn(module, path.Join(folder, entry.Name()))...)
		}
	}
	return folders
}

// learn makes a file a part of the application.
func (app *application) learn(s source) {
	app.sources = append(app.sources, s)
	for _, id := range s.identifiers() {
		app.identifiers[id] = s.name
	}
	folder := path.Dir(s.name)
	hasSiteRouter := folder == "." || folder == siteFolder || strings.HasPrefix(folder, featuresFolder+"/")
	for _, c := range s.claims() {
		if hasSiteRouter || !c.isRoute() { // the paths of other packages are below a prefix, or those of a client
			app.claims[c] = s.name
		}
	}
	if !s.isTest() {
		maps.Copy(app.titles, titlesIn(s.syntax))
		maps.Copy(app.existing, existingTablesIn(s.syntax))
	}
}

// mentions reports whether a text is in the code of the program.
func (app *application) mentions(text string) bool {
	return slices.ContainsFunc(app.sources, func(s source) bool { return !s.isTest() && bytes.Contains(s.content, []byte(text)) })
}

func (app *application) siteDeclares(name string) bool {
	return app.identifiers[identifier{siteFolder, name}] != ""
}

// current returns a source with the changes that the command has planned so far.
func (app *application) current(name string) file {
	if i := slices.IndexFunc(app.changed, func(f file) bool { return f.name == name }); i >= 0 {
		return app.changed[i]
	}
	return app.sources[slices.IndexFunc(app.sources, func(s source) bool { return s.name == name })].file
}

// change plans a new content for a source.
func (app *application) change(next file) {
	if !bytes.Equal(app.current(next.name).content, next.content) {
		app.changed = append(slices.DeleteFunc(app.changed, func(f file) bool { return f.name == next.name }), next)
	}
}

// checkCollisions returns an error if a feature's folder has code, if one of its files exists, or if it takes a name that is taken.
func (app *application) checkCollisions(added addition) error {
	folder := added.feature.folder()
	if slices.ContainsFunc(app.sources, func(s source) bool { return path.Dir(s.name) == folder }) {
		return fmt.Errorf("the folder %s has a feature already: rename it, or choose another name", folder)
	}
	for _, f := range added.files {
		if _, err := os.Lstat(filepath.Join(app.folder, f.name)); err == nil {
			return fmt.Errorf("the file %s exists: rename it, or choose another name", f.name)
		}
	}
	return app.checkNames(added.files, nil)
}

// claimsOf returns the names that some files register, and those that they declare outside of tests.
func claimsOf(files []file) ([]claim, error) {
	code, err := parseSources(token.NewFileSet(), files)
	var claims []claim
	for _, s := range code {
		claims = append(claims, s.claims()...)
		if !s.isTest() { // a test is a package of its own
			claims = append(claims, each(s.identifiers(), func(id identifier) claim { return claim("the identifier " + id.name) })...)
		}
	}
	return claims, err
}

// checkNames returns an error if some files take a name twice, or one that the application has. earlier are the files that they replace.
func (app *application) checkNames(files, earlier []file) error {
	claims, err := claimsOf(files)
	own, earlierErr := claimsOf(earlier)
	for i, c := range claims {
		if other := app.claims[c]; other != "" && !slices.Contains(own, c) {
			return fmt.Errorf("the new code needs %s, which %s already has: rename it there, or choose another name", c, other)
		}
		if slices.Contains(claims[:i], c) { // as with the fields line_unit and lines.unit
			return fmt.Errorf("the new code would have %s twice: choose another name", c)
		}
	}
	return errors.Join(err, earlierErr)
}
