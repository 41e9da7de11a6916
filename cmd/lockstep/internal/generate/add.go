package generate

// With --add, the command renders a resource twice: as its record defines it, and with the new fields. It merges the difference into the
// owner's files, and writes them only if they compile (compile.go). Both renderings are today's, so the difference is only the new fields.

import (
	"errors"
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
	stepsByHand  = `Lockstep's docs/reference/generate.md has the steps, under "Change a field or a flag"`
	adviceToTest = `Run "make test": the compiler does not check your own SQL, and your own tests may need the new fields.`
)

// extension is a resource before and after it gets some fields.
type extension struct {
	*resource // with the new fields
	fields    []*field
	before    []file
	after     []file
	migration file
}

// planFields returns what adds fields to a resource.
func (app *application) planFields(request request, compile compiler) (addition, error) {
	e, err := app.extend(request)
	if err != nil {
		return addition{}, err
	}
	changed, notes, err := e.mergeInto(app.filesIn(e.folder()))
	if err == nil {
		err = compile(app, changed)
	}
	if err != nil {
		return addition{}, e.errorWithLines(err)
	}
	record, err := app.recordFields(e)
	if err != nil {
		return addition{}, err
	}
	notes = slices.Concat(notes, e.notesOnStoredRows(), e.notesOnFields(e.fields), []string{adviceToTest})
	return addition{
		files: []file{e.migration}, changed: changed, record: record, feature: e.goPackage, path: e.wayTo(e.Path(), e.Many), notes: notes,
	}, nil
}

// extend renders the resource of a request without and with its fields.
func (app *application) extend(request request) (extension, error) {
	definition, err := app.definitionToExtend(request.name)
	if err != nil {
		return extension{}, err
	}
	m, err := app.readTables(app.hasTeams())
	if err != nil {
		return extension{}, err
	}
	if err := app.checkRecord(definition, m.tables); err != nil {
		return extension{}, fmt.Errorf("nothing has changed, because %w", err)
	}
	old, before, err := app.renderAgain(definition, m.tables, nil)
	if err != nil {
		return extension{}, fmt.Errorf("correct %s: %w", definitionFile(definition.name), err)
	}
	if err := app.checkNewFields(definition, request.fields, m.tables); err != nil {
		return extension{}, err
	}
	definition.added = slices.Concat(definition.added, request.fields)
	e := extension{before: before}
	if e.resource, e.after, err = app.renderAgain(definition, m.tables, nil); err != nil {
		return extension{}, err
	}
	e.fields = slices.DeleteFunc(e.allFields(), func(f *field) bool { return old.fieldLike(f) != nil })
	if err := app.checkNames(e.after, before); err != nil {
		return extension{}, err
	}
	script, err := m.names.avoidTakenNames(e.migrationOf(e.fields, m.tables))
	subject := "add_" + e.fields[0].Name + name(textIf(len(e.fields) > 1, "_and_more")) + "_to_" + e.Many
	e.migration = file{m.nextFile(subject, app.appliesLate), script}
	return e, err
}

// definitionToExtend returns the definition of a resource that can get fields.
func (app *application) definitionToExtend(resource name) (request, error) {
	definition, exists := app.records[resource]
	recorded := each(slices.Sorted(maps.Keys(app.records)), func(n name) string { return string(n) })
	folder := app.packageFor(resource).folder()
	_, hasCode := app.titles[string(resource)]
	switch meant := closest(string(resource), recorded); {
	case exists && definition.table != "":
		return request{}, fmt.Errorf("--add writes a migration, and %s shows the table %s, which no migration of this command has created. %s",
			resource, definition.table, stepsByHand)
	case exists && len(app.filesIn(folder)) == 0:
		return request{}, fmt.Errorf("the code of %s is not in %s: move it back there, or add the field by hand", resource, folder)
	case exists:
		return definition, nil
	case hasCode:
		return request{}, fmt.Errorf("%s has no record in %s, so the command cannot tell your edits from generated code. "+
			`Lockstep's docs/reference/generate.md says how it gets one, under "The record"`, resource, recordsFolder)
	case meant != "":
		return request{}, fmt.Errorf("there is no resource %s: write --add %s", resource, meant)
	}
	return request{}, fmt.Errorf("there is no resource %s%s. To create it, leave out --add",
		resource, textIf(recorded != nil, "; those with a record are "+strings.Join(recorded, ", ")))
}

// checkNewFields applies the rules for a new field to each that is typed, and refuses one that the resource or its table has.
func (app *application) checkNewFields(definition request, fields []string, tables schema) error {
	r, err := app.declare(definition, tables)
	if err != nil {
		return err
	}
	recorded, recordedLines := r.allFields(), slices.Clone(r.Lines)
	r.isRecorded = false
	for _, typed := range fields {
		f, err := r.parseOwnField(typed)
		if err != nil {
			return fmt.Errorf("%s: %w", typed, err)
		}
		stored := tables[string(f.of.Many)]
		switch other := r.fieldLike(f); {
		case slices.Contains(recorded, other):
			return fmt.Errorf("%s has the field %s already, and --add changes no field. %s", r.Many, other.typed, stepsByHand)
		case f.of != r && !slices.Contains(recordedLines, f.of) && stored != nil:
			err = fmt.Errorf("a migration already creates the table %s: choose another name before the dot", f.of.Many)
		case stored.has(string(f.Column())) && !f.of.hasColumn(string(f.Column())):
			err = fmt.Errorf("a migration already gives %s the column %s: choose another name, or write the code for that column by hand", f.of.Many, f.Column())
		default:
			err = f.of.admit(f)
		}
		if err != nil {
			return fmt.Errorf("%s: %w", typed, err)
		}
	}
	return nil
}

// fieldLike returns the field of the resource or of its lines that has the table and the name of another, or nil.
func (r *resource) fieldLike(other *field) *field {
	for _, f := range r.allFields() {
		if f.of.Many == other.of.Many && f.Name == other.Name {
			return f
		}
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

// mergeInto returns those of the owner's files that get the new fields, each template after its code.
func (e extension) mergeInto(own merge.Files) (changed []file, notes []string, err error) {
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
			conflicts = append(conflicts, f.name+": you have deleted this file")
		case merged.Conflicts != nil:
		case templcode.IsTemplate(f.name):
			code, generateErr := f.goCode()
			changed, err = append(changed, file{templcode.FileOf(f.name), code}, f), errors.Join(err, generateErr)
		default:
			changed = append(changed, f)
		}
	}
	if conflicts != nil {
		return nil, nil, fmt.Errorf("your edits conflict with the new lines in:\n  %s", strings.Join(conflicts, "\n  "))
	}
	if err != nil {
		return nil, nil, fmt.Errorf("the merged template is not valid:\n%w", err)
	}
	return changed, notes, nil
}

// errorWithLines returns an error that has all that the owner needs to add the fields by hand.
func (e extension) errorWithLines(cause error) error {
	var lines strings.Builder
	before, after := sourcesOf(e.before), sourcesOf(e.after)
	for _, name := range slices.Sorted(maps.Keys(after)) {
		lines.WriteString(merge.Diff(path.Join(e.folder(), name), string(before[name]), string(after[name])))
	}
	lines.WriteString(merge.Diff(definitionFile(e.Many), "", definitionOf(e.fields)))
	return fmt.Errorf("nothing has changed, because %w\n\n"+
		"To do this by hand, add the lines that begin with \"+\", and remove those that begin with \"-\":\n\n%s\nThen create %s:\n\n%s\n"+
		"Finish with \"make test\"", cause, &lines, e.migration.name, e.migration.content)
}

// recordFields returns the files of the record that change. The definition keeps the owner's comments.
func (app *application) recordFields(e extension) ([]file, error) {
	definition, err := os.ReadFile(filepath.Join(app.folder, definitionFile(e.Many)))
	if err != nil {
		return nil, err
	}
	lines := strings.TrimRight(string(starter.WithUnixLines(definition)), "\n") + "\n" + definitionOf(e.fields)
	archive, err := e.archive()
	return []file{archive, {definitionFile(e.Many), starter.WithLineEndsOf(definition, []byte(lines))}}, err
}

// notesOnStoredRows says what the rows that exist have in each required field.
func (e extension) notesOnStoredRows() []string {
	var notes []string
	for _, f := range e.fields {
		switch value := f.valueOfStoredRows(); {
		case f.IsOptional || !e.altersTableOf(f):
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
