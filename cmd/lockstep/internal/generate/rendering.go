package generate

// A record keeps what the generator has rendered, because no later generator can render it again. These files are zip archives, because a
// search and replace over the whole application would change a text too, and the next update would then undo that replacement.

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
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

// The entries of an archive. In addedArchive, the same names after beforeEntry have the resource without the new fields.
const (
	definitionEntry = "definition"
	filesEntry      = "files/"
	catalogEntry    = "catalog.json" // only with --table
	beforeEntry     = "before/"
)

// rendering is the code of a resource without the owner's edits, and the definition from which it was made.
type rendering struct {
	definition []byte
	files      merge.Files
}

// step is what one command has rendered. The first one has nothing before it.
type step struct{ before, after rendering }

// filesAfter returns what the owner would have if they had only run the commands. It merges each step, as its command has merged it into
// the owner's files. So it also has the fields that two branches have added, which no command has seen together.
func filesAfter(steps []step) merge.Files {
	files := merge.Files{}
	for _, s := range steps {
		for name, after := range s.after.files {
			files[name] = []byte(merge.PreferOwn(string(s.before.files[name]), string(files[name]), string(after)))
		}
	}
	return files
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

// entries returns the rendering as a part of an archive.
func (r rendering) entries(prefix string) map[string][]byte {
	entries := map[string][]byte{prefix + definitionEntry: r.definition}
	for name, content := range r.files {
		entries[prefix+filesEntry+name] = content
	}
	return entries
}

func renderingIn(entries map[string][]byte, prefix string) rendering {
	r := rendering{entries[prefix+definitionEntry], merge.Files{}}
	for entry, content := range entries {
		if name, isFile := strings.CutPrefix(entry, prefix+filesEntry); isFile {
			r.files[name] = content
		}
	}
	return r
}

// archive returns the archive of one --add.
func (e extension) archive() (file, error) {
	entries := rendering{e.definition(), sourcesOf(e.after)}.entries("")
	maps.Copy(entries, rendering{e.earlier.definition(), sourcesOf(e.before)}.entries(beforeEntry))
	content, err := starter.Archive(entries)
	return file{path.Join(recordFolder(e.Many), addedArchive+strings.TrimSuffix(path.Base(e.migration.name), ".sql")), content}, err
}

// replaceRenderings returns the archive of a resource's files, and a file without content for each other archive, which must go.
func (app *application) replaceRenderings(r *resource, files []file) (record []file, err error) {
	entries := rendering{r.definition(), sourcesOf(files)}.entries("")
	if e := r.Existing; e != nil {
		if entries[catalogEntry], err = e.db.Save(reachedFrom(e.table)); err != nil {
			return nil, err
		}
	}
	content, err := starter.Archive(entries)
	record = each(app.archivesOfAdded(r.Many), func(name string) file { return file{name: name} })
	return append(record, file{path.Join(recordFolder(r.Many), renderedArchive), content}), err
}

// archivesOfAdded returns the paths of the archives of --add, in the order of their migrations.
func (app *application) archivesOfAdded(resource name) []string {
	names, _ := fs.Glob(os.DirFS(app.folder), path.Join(recordFolder(resource), addedArchive+"*")) // the pattern is valid
	return slices.DeleteFunc(names, func(name string) bool { return path.Ext(name) != "" })        // an editor or Git can leave a copy
}

// readSteps returns the renderings of a record, and its catalog.
func (app *application) readSteps(resource name) (steps []step, savedCatalog []byte, err error) {
	for _, archive := range append([]string{path.Join(recordFolder(resource), renderedArchive)}, app.archivesOfAdded(resource)...) {
		content, err := os.ReadFile(filepath.Join(app.folder, archive))
		entries, readErr := starter.ReadArchive(content)
		if errors.Join(err, readErr) != nil {
			return nil, nil, fmt.Errorf("%s is missing or damaged: restore it from the history of Git", archive)
		}
		steps = append(steps, step{renderingIn(entries, beforeEntry), renderingIn(entries, "")})
		savedCatalog = append(savedCatalog, entries[catalogEntry]...)
	}
	return steps, savedCatalog, nil
}
