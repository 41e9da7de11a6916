package generate

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// addTables adds the tables of the resource to those of the application. If migrations have created them already, the resource is
// generated again, as when it moves into a folder. Its code must then fit them as they are.
func (r *resource) addTables() error {
	stored := maps.Clone(r.tables)
	r.tables.apply(string(r.migration()))
	if r.IsTeam {
		r.tables.markTeams()
	}
	_, r.hasTables = stored[string(r.Many)]
	for _, part := range slices.Concat([]*resource{r}, r.Lines) {
		table := string(part.Many)
		columns, exists := stored[table]
		switch difference := columns.differenceFrom(r.tables[table]); {
		case !exists && r.hasTables:
			return fmt.Errorf("a migration already creates the table %s, but none creates %s: leave out these lines, or choose another name", r.Many, table)
		case exists && !r.hasTables:
			return fmt.Errorf("a migration already creates the table %s: choose another name, or change that table with a new migration", table)
		case exists && difference != "":
			return fmt.Errorf("a migration already creates the table %s, which %s: choose another name, "+
				"or, to write its code again, repeat its flags and fields", table, difference)
		}
	}
	return nil
}

// differenceFrom completes a sentence about a stored table if code for the wanted columns cannot use it. Otherwise it returns "".
func (cs columns) differenceFrom(wanted columns) string {
	var lacking, further []string
	for _, c := range wanted {
		isSame := func(other column) bool {
			return other.name == c.name && other.sqlType == c.sqlType && other.refersTo == c.refersTo && other.unit == c.unit
		}
		if !slices.ContainsFunc(cs, isSame) {
			lacking = append(lacking, c.name)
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
		return "lacks " + strings.Join(lacking, ", ") + " in the form that this command needs"
	case len(further) > 0:
		return "also has the columns " + strings.Join(further, ", ")
	}
	return ""
}
