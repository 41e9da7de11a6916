package generate

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// target is the table to which a field refers.
type target struct {
	Table   name
	Alias   string // in the resource's SELECT
	IsOwned bool
	label   column // stands for a row in the list and in the combobox
}

// resolve completes the target of a reference. The schema includes the resource's own table.
func (f *field) resolve(tables schema) error {
	t := &f.Target
	columns, exists := tables[string(t.Table)]
	if !exists {
		names := slices.Sorted(maps.Keys(tables))
		if meant := closest(string(t.Table), names); meant != "" {
			return fmt.Errorf("no migration creates the table %q: generate it first, or write %s:references:%s", t.Table, f.Name, meant)
		}
		return fmt.Errorf("no migration creates the table %q: generate it first, or write %s:references:TABLE with one of %s",
			t.Table, f.Name, strings.Join(names, ", "))
	}
	id, _ := columns.find("id")
	_, t.IsOwned = columns.find("owner")
	t.label = columns.label()
	switch {
	case !id.isText():
		return fmt.Errorf("the table %s needs a column id of the type text to be referred to", t.Table)
	case t.label.name == "":
		return fmt.Errorf("the table %s has no column by which users could choose a row: give it a column name", t.Table)
	case t.Table == f.of.Many && !f.IsOptional:
		return fmt.Errorf("the first row would have nothing to refer to: write '%s:references:%s?'", f.Name, t.Table)
	case t.IsOwned && !f.of.IsOwned():
		return fmt.Errorf("each row of %s is private to its owner, and shared %s would show it to others: "+
			"leave out --shared and --admin, or generate %[1]s with one of them", t.Table, f.of.Many)
	}
	t.Alias = f.of.freeAlias(string(f.Name[:1]))
	return nil
}

// Label returns the SQL for the text of a row. The prefix is an alias with its dot, or "".
func (t target) Label(prefix string) string {
	if t.label.isText() {
		return prefix + t.label.name
	}
	return "CAST(" + prefix + t.label.name + " AS text)"
}

func (t target) sort() string {
	if t.label.isText() {
		return "lower(" + t.Alias + "." + t.label.name + ")"
	}
	return t.Alias + "." + t.label.name
}

// label returns the column that stands for a row: name or title, or else the first required string, or else the first that has a text, a
// number or a time. It is zero if there is none.
func (cs columns) label() column {
	candidates := slices.DeleteFunc(slices.Clone(cs), func(c column) bool {
		return slices.Contains(standardColumns, c.name) || c.refersTo != "" || strings.HasPrefix(c.sqlType, "bool")
	})
	for _, c := range candidates {
		if c.name == "name" || c.name == "title" {
			return c
		}
	}
	for _, c := range candidates {
		if c.isString && c.isRequired {
			return c
		}
	}
	if len(candidates) == 0 {
		return column{}
	}
	return candidates[0]
}
