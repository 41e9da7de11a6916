package generate

// A record keeps what the generator has rendered, because no later generator can render it again. These files are zip archives, because a
// search and replace over the whole application would change a text too, and the next update would then undo that replacement.

import (
	"bytes"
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
type step struct {
	archive       string // its path
	before, after rendering
	catalog       []byte
}

// filesAfter returns what the owner would have if they had only run the commands. It merges each step, as its command has merged it into
// the owner's files. So it also has the fields that two branches have added, which no command has seen together.
// The files get the name of a package, because the owner may have renamed the resource.
func filesAfter(steps []step, packageName string) merge.Files {
	files := merge.Files{}
	for _, s := range steps {
		for name, after := range s.after.files {
			today := packageName + name[strings.IndexAny(name, "_."):]
			files[today] = []byte(merge.PreferOwn(string(s.before.files[name]), string(files[today]), string(after)))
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

// file returns the archive of the step.
func (s step) file() (file, error) {
	entries := s.after.entries("")
	if s.before.definition != nil {
		maps.Copy(entries, s.before.entries(beforeEntry))
	}
	if s.catalog != nil {
		entries[catalogEntry] = s.catalog
	}
	content, err := starter.Archive(entries)
	return file{s.archive, content}, err
}

// step returns the step of one --add.
func (e extension) step() step {
	return step{
		archive: path.Join(recordFolder(e.Many), addedArchive+strings.TrimSuffix(path.Base(e.migration.name), ".sql")),
		before:  rendering{e.earlier.definition(), sourcesOf(e.before)},
		after:   rendering{e.definition(), sourcesOf(e.after)},
	}
}

// replaceRenderings returns the archive of a resource's files, and a file without content for each other archive, which must go.
func (app *application) replaceRenderings(r *resource, files []file) (record []file, err error) {
	first := step{archive: path.Join(recordFolder(r.Many), renderedArchive), after: rendering{r.definition(), sourcesOf(files)}}
	if e := r.Existing; e != nil {
		if first.catalog, err = e.db.Save(reachedFrom(e.table)); err != nil {
			return nil, err
		}
	}
	archive, err := first.file()
	return append(each(app.archivesOfAdded(r.Many), func(name string) file { return file{name: name} }), archive), err
}

// archivesOfAdded returns the paths of the archives of --add, in the order of their migrations.
func (app *application) archivesOfAdded(resource name) []string {
	names, _ := fs.Glob(os.DirFS(app.folder), path.Join(recordFolder(resource), addedArchive+"*")) // the pattern is valid
	return slices.DeleteFunc(names, func(name string) bool { return path.Ext(name) != "" })        // an editor or Git can leave a copy
}

// readSteps returns the steps of a record.
func (app *application) readSteps(resource name) ([]step, error) {
	var steps []step
	for _, archive := range append([]string{path.Join(recordFolder(resource), renderedArchive)}, app.archivesOfAdded(resource)...) {
		content, err := os.ReadFile(filepath.Join(app.folder, archive))
		entries, readErr := starter.ReadArchive(content)
		if errors.Join(err, readErr) != nil {
			return nil, fmt.Errorf("%s is missing or damaged: restore it from the history of Git", archive)
		}
		steps = append(steps, step{archive, renderingIn(entries, beforeEntry), renderingIn(entries, ""), entries[catalogEntry]})
	}
	return steps, nil
}

// sortSteps gives the steps of two branches the order in which a definition has their fields. A step whose fields it lacks follows the
// one before it.
func sortSteps(steps []step, definition []byte) {
	lines, places, place := slices.Collect(bytes.Lines(definition)), map[string]int{}, 0
	for _, s := range steps[1:] {
		isOfStep := func(line []byte) bool {
			return bytes.Contains(s.after.definition, line) && !bytes.Contains(s.before.definition, line)
		}
		if i := slices.IndexFunc(lines, isOfStep); i >= 0 {
			place = i
		}
		places[s.archive] = place
	}
	slices.SortStableFunc(steps, func(a, b step) int { return places[a.archive] - places[b.archive] })
}
