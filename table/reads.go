package table

import (
	"maps"
	"reflect"
	"slices"
	"strings"
)

// reads has the tables of a live query, each with its column for the scope's id, or "".
type reads map[string]string

// add keeps a column only if all readers of a table agree on it. A wrong one would hide changes, and a missing one only costs reads.
func (r reads) add(more map[string]string) {
	for table, column := range more {
		if known, ok := r[table]; ok && known != column {
			column = ""
		}
		r[table] = column
	}
}

func (r reads) tables() []string {
	return slices.Sorted(maps.Keys(r))
}

// listReads returns the tables that a list of a struct reads. It has those of the lines, because an expression may add them up. It leaves
// out a reference whose label is stored in the row, so that a change of a large shared table reads no list again.
func (d Def) listReads(row reflect.Type, scopeColumn string) reads {
	all := reads{d.Name: scopeColumn}
	all.add(d.Reads)
	for lines := range maps.Values(d.Lines) {
		all.add(reads{lines.def.Name: scopeColumn})
	}
	for tags := range maps.Values(d.Tags) {
		all.add(reads{tags.Name: scopeColumn})
		all.add(tags.Choices.untyped().reads)
	}
	for _, choices := range d.allReferences() {
		if c := choices.untyped(); d.mentions(row, c.source.Table) {
			all.add(c.reads)
		}
	}
	return all
}

// rowReads returns the tables that one row reads with its lines.
func (d Def) rowReads(row reflect.Type, scopeColumn string) reads {
	all := d.listReads(row, scopeColumn)
	for lines := range maps.Values(d.Lines) {
		all.add(lines.def.listReads(lines.row, scopeColumn))
	}
	return all
}

// allReads is rowReads with the tables of all references, which a history and a write read too.
func (d Def) allReads(row reflect.Type, scopeColumn string) reads {
	all := d.rowReads(row, scopeColumn)
	for _, choices := range d.allReferences() {
		all.add(choices.untyped().reads)
	}
	return all
}

// allReferences returns the references of the table and of its lines.
func (d Def) allReferences() []AnyChoices {
	references := slices.Collect(maps.Values(d.References))
	for lines := range maps.Values(d.Lines) {
		references = append(references, lines.def.allReferences()...)
	}
	return references
}

// mentions reports whether the joins or the tags of a struct have the name of a table. If it errs, it is true, which only costs reads.
func (d Def) mentions(row reflect.Type, table string) bool {
	parts := slices.Clone(d.Joins)
	for _, field := range reflect.VisibleFields(row) {
		parts = append(parts, field.Tag.Get("db"), field.Tag.Get("order"))
	}
	return strings.Contains(strings.ToLower(strings.Join(parts, " ")), strings.ToLower(table))
}
