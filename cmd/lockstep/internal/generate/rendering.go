package generate

// A record keeps what the generator has rendered, because no later generator can render it again. These files are zip archives, because a
// search and replace over the whole application would change a text too, and the next update would then undo that replacement.

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/merge"
	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/starter"
	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/templcode"
)

// The names of the archives in a record.
const (
	renderedArchive = "rendered"
	addedArchive    = "added_"
)

// The entries of an archive.
const (
	definitionEntry = "definition"   // in addedArchive, only the lines that it adds
	catalogEntry    = "catalog.json" // only with --table
	filesEntry      = "files/"
	beforeEntry     = "before/" // only in addedArchive
)

// rendering is the code of a resource without the owner's edits, and all from which it was made besides the application's other tables.
type rendering struct {
	definition []byte
	catalog    []byte
	files      merge.Files
}

// sourcesOf returns the files that people edit, by their names in their folder.
func sourcesOf(files []file) merge.Files {
	sources := merge.Files{}
	for _, f := range files {
		if !templcode.IsGenerated(f.name) {
			sources[path.Base(f.name)] = f.content
		}
	}
	return sources
}

func archiveOf(name string, entries map[string][]byte, folders map[string][]file) (file, error) {
	for folder, files := range folders {
		for name, content := range sourcesOf(files) {
			entries[folder+name] = content
		}
	}
	content, err := starter.Archive(entries)
	return file{name, content}, err
}

// archive returns the archive of one --add.
func (e extension) archive() (file, error) {
	name := path.Join(recordFolder(e.Many), addedArchive+strings.TrimSuffix(path.Base(e.migration.name), ".sql"))
	entries := map[string][]byte{definitionEntry: []byte(definitionOf(e.fields))}
	return archiveOf(name, entries, map[string][]file{beforeEntry: e.before, filesEntry: e.after})
}

// replaceRenderings returns the archive of a resource's files, and a file without content for each other archive, which must go.
func (app *application) replaceRenderings(r *resource, files []file) ([]file, error) {
	entries := map[string][]byte{definitionEntry: r.definition()}
	if e := r.Existing; e != nil {
		var err error
		if entries[catalogEntry], err = e.db.Save(reachedFrom(e.table)); err != nil {
			return nil, err
		}
	}
	archive, err := archiveOf(path.Join(recordFolder(r.Many), renderedArchive), entries, map[string][]file{filesEntry: files})
	return append(each(app.archivesOfAdded(r.Many), func(name string) file { return file{name: name} }), archive), err
}

// archivesOfAdded returns the paths of the archives of --add, in the order of their migrations.
func (app *application) archivesOfAdded(resource name) []string {
	names, _ := fs.Glob(os.DirFS(app.folder), path.Join(recordFolder(resource), addedArchive+"*")) // the pattern is valid
	return slices.DeleteFunc(names, func(name string) bool { return path.Ext(name) != "" })        // an editor or Git can leave a copy
}

// readRendering returns what the owner would have if they had only run the commands. It merges each --add into the first rendering, as that
// command has merged it into the owner's files. So it also has the fields that two branches have added, which no command has seen together.
func (app *application) readRendering(resource name) (rendering, error) {
	r := rendering{files: merge.Files{}}
	for _, archive := range append([]string{path.Join(recordFolder(resource), renderedArchive)}, app.archivesOfAdded(resource)...) {
		content, err := os.ReadFile(filepath.Join(app.folder, archive))
		entries, readErr := starter.ReadArchive(content)
		if errors.Join(err, readErr) != nil {
			return rendering{}, fmt.Errorf("%s is missing or damaged: restore it from the history of Git", archive)
		}
		r.definition = append(r.definition, entries[definitionEntry]...)
		r.catalog = append(r.catalog, entries[catalogEntry]...)
		for entry, after := range entries {
			if name, isFile := strings.CutPrefix(entry, filesEntry); isFile {
				r.files[name] = []byte(merge.PreferOwn(string(entries[beforeEntry+name]), string(r.files[name]), string(after)))
			}
		}
	}
	return r, nil
}
