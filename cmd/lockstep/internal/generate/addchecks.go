package generate

// This file decides whether a resource can get the fields of --add.

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
)

// definitionToExtend returns the definition of a resource that can get fields.
func (app *application) definitionToExtend(resource name, tables schema) (request, error) {
	definition, exists := app.records[resource]
	recorded := each(slices.Sorted(maps.Keys(app.records)), func(n name) string { return string(n) })
	folder := app.packageFor(resource).folder()
	_, hasCode := app.titles[string(resource)]
	lines := app.linesIn(resource, tables)
	switch meant := closest(string(resource), recorded); {
	case exists && definition.table != "":
		return request{}, fmt.Errorf("--add writes a migration, and %s shows the table %s, which no migration of this command has created. %s",
			resource, definition.table, stepsByHand)
	case exists && len(app.filesIn(folder)) == 0:
		return request{}, fmt.Errorf("the code of %s is not in %s: move it back there, or add the field by hand", resource, folder)
	case exists && !isDeclaredIn(app.folder, folder):
		return request{}, fmt.Errorf("%s has no resource.New, so add the field by hand, or convert the feature first. %s\n  %s",
			folder, howToConvert, definition.command())
	case exists:
		return definition, nil
	case lines != nil:
		return request{}, fmt.Errorf("%s are the lines of %s: write --add %[2]s %s.FIELD:TYPE", resource, lines.parent.Many, lines.Slice)
	case hasCode || tables[string(resource)] != nil:
		return request{}, fmt.Errorf("%s has no record in %s, so add the field by hand. "+
			`Lockstep's docs/reference/generate.md says how a generated resource gets one, under "The record"`, resource, recordsFolder)
	case meant != "":
		return request{}, fmt.Errorf("there is no resource %s: write --add %s", resource, meant)
	}
	return request{}, fmt.Errorf("there is no resource %s%s. To create it, leave out --add",
		resource, textIf(recorded != nil, "; those with a record are "+strings.Join(recorded, ", ")))
}

// linesIn returns the lines of a recorded resource that have a table, or nil.
func (app *application) linesIn(table name, tables schema) *resource {
	for _, definition := range app.records {
		if r, err := app.declare(definition, tables); err == nil { // it fails for the columns of --table
			if i := slices.IndexFunc(r.Lines, func(lines *resource) bool { return lines.Many == table }); i >= 0 {
				return r.Lines[i]
			}
		}
	}
	return nil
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
		case f.IsTags() && tables[string(f.LinkTable())] != nil:
			err = fmt.Errorf("a migration already creates the table %s: choose another name", f.LinkTable())
		case app.hasJSONName(f) && !stored.has(string(f.Column())):
			err = fmt.Errorf("the struct %s already has a field with that name in its tag json: choose another name", f.of.RowType())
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

// hasJSONName reports whether the owner has given the struct of a field another one with the same name in forms. That would compile.
func (app *application) hasJSONName(f *field) bool {
	tags := app.tagsOf(f.of.Root().folder(), f.of.RowType())
	return slices.ContainsFunc(tags, func(tag reflect.StructTag) bool {
		taken, _, _ := strings.Cut(tag.Get("json"), ",")
		return name(taken) == f.Name || name(taken) == f.Column()
	})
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
