package generate

import (
	"cmp"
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
	label   columns // as schema.label returns it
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
	t.IsOwned = columns.has("owner")
	t.label = tables.label(string(t.Table))
	switch {
	case !id.isText():
		return fmt.Errorf("the table %s needs a column id of the type text to be referred to", t.Table)
	case t.label == nil || t.shown().isBool():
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

// shown returns the column whose value stands for a row.
func (t target) shown() column { return t.label[len(t.label)-1] }

// Label returns the SQL for the label of a row. The prefix is an alias with its dot, or "".
func (t target) Label(prefix string) string {
	if next := t.label[0]; next.refersTo != "" {
		inner := target{Table: name(next.refersTo), label: t.label[1:]}
		return fmt.Sprintf("(SELECT %s FROM %s WHERE id = %s%s)", inner.Label(""), inner.Table, cmp.Or(prefix, string(t.Table)+"."), next.name)
	}
	if _, isKnown := t.shown().kind(); isKnown || t.shown().isText() {
		return prefix + t.shown().name
	}
	return "CAST(" + prefix + t.shown().name + " AS text)"
}

// Reads returns the tables of the subqueries in Label.
func (t target) Reads() []string {
	var tables []string
	for _, c := range t.label[:len(t.label)-1] {
		tables = append(tables, c.refersTo)
	}
	return tables
}

// LabelType returns the type of Label in Go.
func (t target) LabelType() string {
	if t.shown().isEnum {
		return "value.Enum"
	}
	k, _ := t.shown().kind()
	return cmp.Or(k.goType, "string")
}

// optionalLabelType is a LabelType that can hold NULL.
func (t target) optionalLabelType() string {
	k, _ := t.shown().kind()
	return textIf(k.empty == nullPointer, "*") + t.LabelType()
}
