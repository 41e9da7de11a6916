package generate

// Each resource has a record, which is a folder below recordsFolder. Each later release must be able to read it.
//
//	definition   the arguments of the resource's commands, one on each line, which the owner corrects after a rename
//	rendered     the files as the first command or the last update has rendered them (rendering.go)
//	added_NAME   the files before and after one --add, named after its migration
//
// A command on one branch thus only appends lines to a text and creates a file, which Git merges with those of another branch.

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
)

const recordsFolder = ".lockstep/resources"

var recordAttributes = file{recordsFolder + "/.gitattributes", []byte(`# Git keeps the lines that two branches add to a definition. The other files are zip archives.
definition merge=union
rendered binary
added_* binary
`)}

const definitionHead = `# The arguments of "lockstep generate" for this resource. "generate --add" and "lockstep update" render its code from them.
# If you rename or remove a field by hand, do the same here.
`

// addFlag begins the line of a field that a later command has added.
const addFlag = "--add "

func recordFolder(resource name) string   { return path.Join(recordsFolder, string(resource)) }
func definitionFile(resource name) string { return path.Join(recordFolder(resource), "definition") }

// definition returns the text from which parseDefinition makes a request for the resource.
func (r *resource) definition() []byte {
	lines := []string{
		textIf(r.IsTeam, "--team"), textIf(r.IsShared, "--shared"), textIf(r.IsAdmin, "--admin"),
		textIf(r.HasPage && !r.HasHistory, "--page"), textIf(r.HasHistory, "--history"),
		textIf(r.Existing != nil, "--table="+string(r.TableName())), "--singular=" + string(r.One),
	}
	lines = slices.Concat(lines, each(r.Under(), func(f *field) string { return "--under=" + string(f.Name) }), []string{string(r.Many)})
	lines = slices.DeleteFunc(lines, func(line string) bool { return line == "" })
	head := definitionHead + strings.Join(lines, "\n") + "\n"
	if r.Existing != nil {
		return []byte(head + strings.Join(each(r.Existing.named, func(column string) string { return column + "\n" }), ""))
	}
	return []byte(head + definitionOf(r.allFields()))
}

// definitionOf returns the lines of some fields.
func definitionOf(fields []*field) string {
	return strings.Join(each(fields, func(f *field) string { return textIf(f.IsAdded, addFlag) + f.argument() + "\n" }), "")
}

// parseDefinition ignores a line that is there twice, as it can be after a merge.
func parseDefinition(text []byte) (request, error) {
	var args, added []string
	for line := range strings.Lines(strings.TrimPrefix(string(text), "\uFEFF")) {
		line = strings.TrimSpace(line)
		if strings.HasPrefix(line, "<<<<<<<") {
			return request{}, errors.New("it has a conflict of Git: keep the lines of both sides, and delete the markers")
		}
		if typed, isAdded := strings.CutPrefix(line, addFlag); isAdded {
			added = appendNew(added, strings.Trim(typed, " \t'\""))
		} else if line != "" && !strings.HasPrefix(line+" ", "# ") {
			args = appendNew(args, line)
		}
	}
	r, err := parseArguments(args)
	if err != nil {
		problem, _, _ := strings.Cut(err.Error(), "\n") // the usage follows
		return request{}, errors.New(problem)
	}
	r.added = added
	return r, nil
}

func appendNew(all []string, one string) []string {
	if slices.Contains(all, one) {
		return all
	}
	return append(all, one)
}

// readDefinitions returns the definitions of all records, by the names of their resources.
func readDefinitions(folder string) (map[name]request, error) {
	entries, err := os.ReadDir(filepath.Join(folder, recordsFolder))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	definitions := map[name]request{}
	for _, entry := range entries {
		resource := name(entry.Name())
		text, err := os.ReadFile(filepath.Join(folder, definitionFile(resource)))
		if !entry.IsDir() || errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if err != nil {
			return nil, err
		}
		definition, err := parseDefinition(text)
		if err == nil && definition.name != resource {
			err = fmt.Errorf("it defines %s, so its folder must have that name", definition.name)
		}
		if err != nil {
			return nil, fmt.Errorf("correct %s: %w", definitionFile(resource), err)
		}
		definitions[resource] = definition
	}
	return definitions, nil
}

// newRecord returns the files of a resource's first record. It takes the place of one that is left from a deleted resource.
func (app *application) newRecord(r *resource, files []file) ([]file, error) {
	record, err := app.replaceRenderings(r, files)
	record = append(record, file{definitionFile(r.Many), r.definition()})
	if _, statErr := os.Lstat(filepath.Join(app.folder, recordAttributes.name)); statErr != nil {
		record = append(record, recordAttributes)
	}
	return record, err
}

// declare returns the resource of a record, without following its references.
func (app *application) declare(definition request, tables schema) (*resource, error) {
	r := app.resourceFor(definition, tables)
	r.isRecorded = true
	_, err := r.addFields(definition.fields, false)
	if err == nil {
		_, err = r.addFields(definition.added, true)
	}
	if err != nil {
		return nil, fmt.Errorf("correct %s: %w", definitionFile(r.Many), err)
	}
	return r, nil
}

// readTables returns the migrations, with what the records and the code say about their columns.
func (app *application) readTables(hasTeams bool) (migrations, error) {
	m, err := readMigrations(app.folder, app.pending...)
	if err != nil {
		return migrations{}, err
	}
	if hasTeams {
		m.tables.markTeams()
	}
	for _, definition := range app.records {
		if definition.table != "" {
			continue
		}
		r, err := app.declare(definition, m.tables)
		if err != nil {
			return migrations{}, err
		}
		r.describeColumns()
	}
	for table, title := range app.titles {
		m.tables[table].change(title, func(c *column) { c.isTitle = true })
	}
	return m, nil
}

// describeColumns replaces what the schema has guessed from indexes and comments by what the fields say.
func (r *resource) describeColumns() {
	for _, f := range r.allFields() {
		r.tables[string(f.of.Many)].change(string(f.Column()), func(c *column) {
			if f.fits(*c) {
				c.isString, c.isEnum, c.unit, c.isAdded = f.kind.order == byText, f.Values != nil, f.kind.unit, f.IsAdded
				c.hasTeamKey = c.hasTeamKey || f.StaysInTeam() // package table checks it if SQLite cannot
			}
		})
	}
}

// fits reports whether a column has the field's type, and refers to no other table than the field does.
func (f *field) fits(c column) bool {
	isOfType := strings.Fields(f.kind.sqlType)[0] == c.standardType() || f.kind.sqlType == "text" && c.isText()
	return isOfType && (!f.IsReference() || c.refersTo == "" || c.refersTo == string(f.Target.Table))
}

// checkRecord returns an error if a field of a resource's definition has no such column in the migrations. They may have further columns,
// which are the owner's.
func (app *application) checkRecord(definition request, tables schema) error {
	r, err := app.declare(definition, tables)
	if err != nil {
		return err
	}
	if tables[string(r.Many)] == nil {
		return fmt.Errorf("no migration creates the table %s, or one renames or drops it. If you have renamed it, write its new name in %s, "+
			"and give that name to the folders %s and %s. Otherwise delete the first of these", r.Many, definitionFile(r.Many), recordFolder(r.Many), r.folder())
	}
	var differences []string
	for _, f := range r.allFields() {
		if difference := f.differenceFrom(tables[string(f.of.Many)]); difference != "" {
			differences = append(differences, fmt.Sprintf("  %s: %s\n", f.typed, difference))
		}
	}
	if differences == nil {
		return nil
	}
	return fmt.Errorf("the migrations disagree with these lines of %s:\n%s"+
		"In that file, give each field the name and the type that it has today, or delete its line if you have removed the field",
		definitionFile(r.Many), strings.Join(differences, ""))
}

// differenceFrom says why the stored table has no column for the field, or returns "".
func (f *field) differenceFrom(stored columns) string {
	c, exists := stored.find(string(f.Column()))
	switch {
	case stored == nil:
		return fmt.Sprintf("there is no table %s", f.of.Many)
	case !exists:
		unknown := slices.DeleteFunc(each(stored, func(c column) string { return c.name }), f.of.hasColumn)
		return fmt.Sprintf("%s has no column %s", f.of.Many, f.Column()) + textIf(len(unknown) > 0, "; the definition lacks "+strings.Join(unknown, ", "))
	case !f.fits(c):
		return fmt.Sprintf("the column %s has the type %s", c.name, c.sqlType) + textIf(c.refersTo != "", ", and refers to "+c.refersTo)
	}
	return ""
}

// hasColumn reports whether a column is that of a field, or one that the command manages.
func (r *resource) hasColumn(column string) bool {
	isOfLine := r.parent != nil && (slices.Contains(lineColumns, column) || name(column) == r.ParentColumn())
	return isOfLine || slices.Contains(standardColumns, column) || column == teamScope.Column ||
		slices.ContainsFunc(r.Fields, func(f *field) bool { return f.Column() == name(column) })
}
