package generate

// The migrations say which columns a table has, and its record what they mean. This file joins both, and finds where they disagree.

import (
	"fmt"
	"slices"
	"strings"
)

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
		r.markParents(definition.under)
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
				c.isDemanded = !f.IsOptional
				c.hasTeamKey = c.hasTeamKey || f.StaysInTeam() // package table checks it if SQLite cannot
			}
		})
	}
}

// fits reports whether a column has the field's type, and refers to no other table than the field does.
func (f *field) fits(c column) bool {
	sqlType, _, _ := strings.Cut(f.kind.sqlType, " ")
	isOfType := sqlType == c.standardType() || f.kind.sqlType == "text" && c.isText()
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
	case f.IsTags() && f.of.tables[string(f.LinkTable())] == nil:
		return fmt.Sprintf("there is no table %s", f.LinkTable())
	case !f.hasOwnColumn():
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
