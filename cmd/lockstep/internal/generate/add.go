package generate

// With --add, the command renders a resource twice: as its record defines it, and with the new fields. It merges the difference into the
// owner's files, and writes them only if they compile (compile.go). Both renderings are today's, so the difference is only the new fields.

import (
	"fmt"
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

const (
	stepsByHand    = `Lockstep's docs/reference/generate.md has the steps, under "Change a field or a flag"`
	adviceToTest   = `Read "git diff", and run "make test": the compiler does not check your own SQL, and your own tests may need the new fields.`
	adviceToFinish = `Correct that, and run "make test". A conflict has your lines after "<<<<<<<", and the new ones before ">>>>>>>".`
)

// extension is a resource before and after it gets some fields.
type extension struct {
	*resource // with the new fields
	fields    []*field
	before    []file
	after     []file
	migration file
	indexes   file // a second migration; it has no content if no stored table gets an index
}

// planFields returns what adds fields to a resource.
func (app *application) planFields(request request, compile compiler) (addition, error) {
	e, err := app.extend(request)
	if err != nil {
		return addition{}, err
	}
	changed, notes, problem := e.mergeInto(app.filesIn(e.folder()))
	if problem == nil {
		problem = compile(app, changed)
	}
	if problem != nil && !request.isForced {
		return addition{}, e.errorWithLines(problem)
	}
	record, err := app.recordFields(e)
	if err != nil {
		return addition{}, err
	}
	notes = slices.Concat(notes, e.notesOnStoredRows(), e.notesOnFields(e.fields), []string{adviceToTest})
	added := addition{changed: changed, record: record, feature: e.goPackage, path: e.wayTo(e.Path(), e.Many), notes: notes}
	added.files = e.migrations()
	if problem != nil {
		added.unfinished = fmt.Errorf("the files are written, but %w\n%s", problem, adviceToFinish)
	}
	return added, nil
}

// extend renders the resource of a request without and with its fields.
func (app *application) extend(request request) (extension, error) {
	m, err := app.readTables(app.hasTeams())
	if err != nil {
		return extension{}, err
	}
	definition, err := app.definitionToExtend(request.name, m.tables)
	if err != nil {
		return extension{}, err
	}
	if err := app.checkRecord(definition, m.tables); err != nil {
		return extension{}, fmt.Errorf("nothing has changed, because %w", err)
	}
	old, before, err := app.renderAgain(definition, m.tables)
	if err != nil {
		return extension{}, fmt.Errorf("correct %s: %w", definitionFile(definition.name), err)
	}
	if err := app.checkNewFields(definition, request.fields, m.tables); err != nil {
		return extension{}, err
	}
	definition.added = slices.Concat(definition.added, request.fields)
	e := extension{before: before}
	if e.resource, e.after, err = app.renderAgain(definition, m.tables); err != nil {
		return extension{}, err
	}
	e.fields = slices.DeleteFunc(e.allFields(), func(f *field) bool { return old.fieldLike(f) != nil })
	if err := e.checkUsersOffered(e.fields); err != nil {
		return extension{}, err
	}
	if err := app.checkNames(e.after, before); err != nil {
		return extension{}, err
	}
	columns, indexes := e.migrationsOf(e.fields, m.tables)
	if columns, err = m.names.avoidTakenNames(columns); err != nil {
		return extension{}, err
	}
	subject := "add_" + e.fields[0].Name + name(textIf(len(e.fields) > 1, "_and_more")) + "_to_" + e.Many
	e.migration = file{m.nextFile(subject), columns}
	if indexes, err = m.names.avoidTakenNames(indexes); len(indexes) > 0 {
		m.last, _, _ = strings.Cut(path.Base(e.migration.name), "_")
		e.indexes = file{m.nextFile(subject + "_indexes"), withoutLocks(indexes)}
	}
	return e, err
}

// renderAgain returns a resource that the application has, and its files as the generator writes them today.
func (app *application) renderAgain(definition request, tables schema) (*resource, []file, error) {
	r := app.resourceFor(definition, maps.Clone(tables))
	r.isRecorded = true
	if err := r.define(app, definition); err != nil {
		return nil, nil, err
	}
	files, err := r.files()
	return r, files, err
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

// migrations returns none if the new fields are all sums.
func (e extension) migrations() []file {
	switch {
	case e.indexes.content != nil:
		return []file{e.migration, e.indexes}
	case slices.ContainsFunc(e.fields, func(f *field) bool { return !f.IsSum() }):
		return []file{e.migration}
	}
	return nil
}

// filesIn returns the code that people write in a folder, by the names there.
func (app *application) filesIn(folder string) merge.Files {
	files := merge.Files{}
	for _, s := range app.sources {
		if path.Dir(s.name) == folder {
			files[path.Base(s.name)] = s.content
		}
	}
	return files
}

// mergeInto returns those of the owner's files that get the new fields, each template after its code. If there is a problem, it still
// returns them, with markers around each conflict.
func (e extension) mergeInto(own merge.Files) (changed []file, notes []string, problem error) {
	var conflicts []string
	for _, merged := range merge.Package(sourcesOf(e.before), own, sourcesOf(e.after)) {
		f := file{path.Join(e.folder(), merged.Name), merged.Content}
		for _, declaration := range slices.Compact(merged.Conflicts) {
			conflicts = append(conflicts, f.name+": "+declaration)
		}
		switch {
		case f.content == nil && f.isTest():
			notes = append(notes, fmt.Sprintf("You have deleted %s, so no test has the new fields.", f.name))
		case f.content == nil:
			conflicts = append(conflicts, f.name+": you have deleted this file, which needs:\n"+
				merge.Diff(f.name, string(sourcesOf(e.before)[merged.Name]), string(sourcesOf(e.after)[merged.Name])))
		case merged.Conflicts != nil || !templcode.IsTemplate(f.name):
			changed = append(changed, f)
		default:
			if code, err := f.goCode(); err != nil {
				problem = fmt.Errorf("the merged template is not valid:\n%w", err)
			} else {
				changed = append(changed, file{templcode.FileOf(f.name), code})
			}
			changed = append(changed, f)
		}
	}
	if conflicts != nil {
		problem = fmt.Errorf("your edits conflict with the new lines in:\n  %s", strings.Join(conflicts, "\n  "))
	}
	return changed, notes, problem
}

// errorWithLines returns an error that has the lines to add, and then the problem, where it is the last thing on the screen.
func (e extension) errorWithLines(problem error) error {
	var lines strings.Builder
	before, after := sourcesOf(e.before), sourcesOf(e.after)
	for _, name := range slices.Sorted(maps.Keys(after)) {
		lines.WriteString(merge.Diff(path.Join(e.folder(), name), string(before[name]), string(after[name])))
	}
	for _, migration := range e.migrations() {
		lines.WriteString(merge.Diff(migration.name, "", string(migration.content)))
	}
	lines.WriteString(merge.Diff(definitionFile(e.Many), "", definitionOf(e.fields)))
	return fmt.Errorf("the new fields need these lines, shown in the code as it was generated:\n\n%s\nNothing has changed, because %w\n"+
		"Change your code and try again. Or repeat the command with --force, which writes all these lines, and leaves the rest to you", &lines, problem)
}

// recordFields returns the definition with the new fields. It keeps the owner's comments.
func (app *application) recordFields(e extension) ([]file, error) {
	definition, err := os.ReadFile(filepath.Join(app.folder, definitionFile(e.Many)))
	if err != nil {
		return nil, err
	}
	lines := strings.TrimRight(string(starter.WithUnixLines(definition)), "\n") + "\n" + definitionOf(e.fields)
	return []file{{definitionFile(e.Many), starter.WithLineEndsOf(definition, []byte(lines))}}, nil
}

// notesOnStoredRows says what the rows that exist have in each required field.
func (e extension) notesOnStoredRows() []string {
	var notes []string
	for _, f := range e.fields {
		switch value := f.valueOfStoredRows(); {
		case f.IsOptional || f.IsSum() || !e.altersTableOf(f):
		case value == "" || value == "''":
			notes = append(notes, fmt.Sprintf("In stored %s, %s is empty. Users can still save them, and must fill it in for a new one.", f.of.Many.Words(), f.Name))
		default:
			notes = append(notes, fmt.Sprintf("In stored %s, %s is %s.", f.of.Many.Words(), f.Name, value))
		}
	}
	return notes
}

func (e extension) altersTableOf(f *field) bool {
	return slices.ContainsFunc(f.of.Fields, func(other *field) bool { return !slices.Contains(e.fields, other) })
}
