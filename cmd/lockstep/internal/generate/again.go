package generate

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// A resource whose code was deleted can be generated again on its table. Its users then get rights to the
// stored rows. So the table must come from this command, and the new code must fit it as it is.

// withAddedOf returns the request with those of its fields as added ones that an earlier definition has added. Their columns allow more.
func (r request) withAddedOf(earlier request) request {
	nameOf := func(typed string) string {
		slice, rest, _ := cutLines(typed)
		f, err := parseField(rest)
		if err != nil {
			return typed // define reports the error
		}
		return slice + "." + string(f.Name)
	}
	added, all := each(earlier.added, nameOf), r.fields
	r.fields = nil
	for _, typed := range all {
		if slices.Contains(added, nameOf(typed)) {
			r.added = append(r.added, typed)
		} else {
			r.fields = append(r.fields, typed)
		}
	}
	return r
}

// checkStored returns an error if the migrations have a table of the resource, and it cannot be generated again.
func (r *resource) checkStored(m migrations) error {
	_, hasTable := m.tables[string(r.Many)]
	isGenerated := slices.Contains(m.subjects, string(r.Many)) && !slices.Contains(accountTables, string(r.Many))
	for _, part := range slices.Concat(each(r.withLines(), func(part *resource) name { return part.Many }), each(r.Tags(), (*field).LinkTable)) {
		table := string(part)
		stored, exists := m.tables[table]
		difference := stored.differenceFrom(r.tables[table])
		switch {
		case exists && (!hasTable || !isGenerated):
			return fmt.Errorf("a migration already creates the table %s: choose another name, or change that table with a new migration", table)
		case !exists && hasTable:
			return fmt.Errorf("a migration already creates the table %s, but none creates %s: leave out its fields, or choose another name", r.Many, table)
		case exists && difference != "":
			return r.errorOfStored(table, difference)
		}
	}
	for index := range relationsOf([]file{{"migrations/", r.migration()}}) {
		if hasTable && strings.HasPrefix(index, string(r.Many)+"_unique_") && m.names[index].kind == "" {
			return r.errorOfStored(string(r.Many), "lacks the index "+index)
		}
	}
	return nil
}

// notesOnStored says what the new code does with the stored table.
func (r *resource) notesOnStored(m migrations) []string {
	notes := []string{fmt.Sprintf("The table %s exists, so there is no new migration. THESE RIGHTS NOW HOLD FOR ITS STORED ROWS.", r.Many)}
	var unused []string
	for _, table := range slices.Sorted(maps.Keys(m.tables)) {
		isPart := table == string(r.Many) || slices.ContainsFunc(r.Lines, func(lines *resource) bool { return string(lines.Many) == table })
		if stored := m.tables[table]; !isPart && strings.HasPrefix(table, string(r.One)+"_") && stored.has("position") && stored.has(string(r.One)+"_id") {
			unused = append(unused, table)
		}
		for _, c := range m.tables[table] {
			if isPart && !r.tables[table].has(c.name) {
				unused = append(unused, table+"."+c.name)
			}
		}
	}
	if len(unused) > 0 {
		notes = append(notes, "The new code neither shows nor changes: "+strings.Join(unused, ", "))
	}
	if lines := r.missingIndexes(m.names); len(lines) > 0 {
		notes = append(notes, "Its lists sort and filter many rows quickly only with these indexes. Add them in "+m.nextFile(r.Many+"_indexes")+":",
			"", "-- +goose Up", strings.Join(lines, "\n"), "")
	}
	return notes
}

// missingIndexes returns the statements for the indexes that a new table would get, and that the stored one lacks or has in another form.
func (r *resource) missingIndexes(stored relations) []string {
	var lines []string
	wanted := relationsOf([]file{{"migrations/", r.migration()}})
	for _, index := range slices.Sorted(maps.Keys(wanted)) {
		if source := wanted[index].source; strings.Contains(source, "CREATE INDEX") && source != stored[index].source {
			lines = append(lines, textIf(stored[index].kind != "", "DROP INDEX IF EXISTS "+index+";\n")+source)
		}
	}
	return lines
}

func (r *resource) errorOfStored(table, difference string) error {
	return fmt.Errorf("a migration already creates the table %s, which %s: choose another name, "+
		"or, to write the code of %s again, repeat its first command with the fields that --add has added", table, difference, r.Many)
}

// differenceFrom completes a sentence about a stored table if code for the wanted columns cannot use it. Otherwise it returns "".
func (cs columns) differenceFrom(wanted columns) string {
	var lacking, further []string
	for _, c := range wanted {
		isSame := func(other column) bool {
			return other.name == c.name && other.sqlType == c.sqlType && other.refersTo == c.refersTo && (other.isNullable == c.isNullable || c.isAdded) &&
				(other.unit == c.unit || other.unit == "") // a column that was added by hand names no unit
		}
		if !slices.ContainsFunc(cs, isSame) {
			lacking = append(lacking, strconv.Quote(c.name+" "+c.sqlType+textIf(!c.isNullable, " NOT NULL")+textIf(c.refersTo != "", " REFERENCES "+c.refersTo)))
		}
	}
	for _, c := range cs {
		isOfScope := c.name == ownerScope.Column || c.isTeam
		if !wanted.has(c.name) && (c.isRequired || isOfScope) {
			further = append(further, c.name)
		}
	}
	switch {
	case len(lacking) > 0:
		return "has no column that fits " + strings.Join(lacking, ", ")
	case len(further) > 0:
		return "also has the columns " + strings.Join(further, ", ")
	}
	return ""
}
