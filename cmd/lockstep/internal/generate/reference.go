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
	Table  name
	Scope  *scope
	label  columns // as schema.label returns it
	parent *target // as schema.parentOf returns it

	existing *existingTarget // takes the place of label if the resource's table exists
}

// resolve completes the target of a reference. The schema includes the resource's own table.
func (f *field) resolve(tables schema) error {
	t := &f.Target
	columns, exists := tables[string(t.Table)]
	if !exists {
		if f.IsTags() {
			return fmt.Errorf(`tags are the rows of a table, and no migration creates %q: first run "generate %s%[1]s name:string:unique", `+
				"or write %[3]s:tags:TABLE", t.Table, textIf(f.of.IsTeam, "--team ")+textIf(f.of.Scope() == nil, "--shared "), f.Name)
		}
		names := slices.Sorted(maps.Keys(tables))
		if meant := closest(string(t.Table), names); meant != "" {
			return fmt.Errorf("no migration creates the table %q: generate it first, or write %s:%s:%s", t.Table, f.Name, f.kind.name, meant)
		}
		return fmt.Errorf("no migration creates the table %q: generate it first, or write %s:%s:TABLE with one of %s",
			t.Table, f.Name, f.kind.name, strings.Join(names, ", "))
	}
	id, _ := columns.find("id")
	t.Scope = columns.scope()
	t.label = tables.label(string(t.Table))
	if err := f.checkTeam(tables); err != nil {
		return err
	}
	switch {
	case !id.isText():
		return fmt.Errorf("the table %s needs a column id of the type text to be referred to", t.Table)
	case t.label == nil || t.shown().isBool():
		return fmt.Errorf("the table %s has no column by which users could choose a row: give it a column name", t.Table)
	case (t.Table == f.of.Many && !f.IsTags() || f.closesCircle()) && !f.IsOptional:
		return fmt.Errorf("the first row would have nothing to refer to: write '%s:%s:%s?'", f.fullName(), f.kind.name, t.Table)
	case f.StaysInTeam() && !id.hasTeamKey:
		return fmt.Errorf("a reference within a team needs a key that %s lacks: "+
			`add a migration with "CREATE UNIQUE INDEX %[1]s_in_team ON %[1]s (team_id, id);"`, t.Table)
	case t.IsOwned() && !f.of.IsOwned():
		return fmt.Errorf("each row of %s is private to its owner, and shared %s would show it to others: "+
			"leave out --shared and --admin, or generate %[1]s with one of them", t.Table, f.of.Root().Many)
	}
	if t.parent = tables.parentOf(*t); f.IsTags() {
		return f.checkTags()
	}
	return nil
}

// closesCircle reports whether an added field refers to another table whose rows need one of the resource, as an invoice needs a customer.
func (f *field) closesCircle() bool {
	own := string(f.of.Root().Many)
	return f.IsAdded && f.HasChoices() && string(f.Target.Table) != own && f.of.tables.needs(string(f.Target.Table), own)
}

// needs reports whether a row of a table needs one of another, for a required field or for its label. visited are the tables that lead to it.
func (s schema) needs(table, other string, visited ...string) bool {
	return table == other || !slices.Contains(visited, table) && slices.ContainsFunc(s[table], func(c column) bool {
		return c.refersTo != "" && (c.isDemanded || s.isNeeded(table, c)) && s.needs(c.refersTo, other, append(slices.Clip(visited), table)...)
	})
}

// isNeeded reports whether a row without a value in a column cannot be stored, or cannot be chosen.
func (s schema) isNeeded(table string, c column) bool {
	label := s.label(table)
	return c.isRequired || label != nil && c.name == label[0].name
}

// checkTeam refuses a reference that would show a team's rows to others, or a user's rows to a team.
func (f *field) checkTeam(tables schema) error {
	t, r := f.Target, f.of.Root()
	switch {
	case tables.hasTeams() && slices.Contains(membershipTables, string(t.Table)):
		return fmt.Errorf("no field can refer to %s: with --team, each row belongs to a team without a field, "+
			"and member:references:users names one of its members", t.Table)
	case t.Scope == teamScope && !r.IsTeam:
		return fmt.Errorf("each row of %s belongs to a team, and %s would show it to others: generate %[2]s with --team", t.Table, r.Many)
	case r.IsTeam && tables[string(t.Table)].has(ownerScope.Column):
		return fmt.Errorf("each row of %s is private to its owner, and %s would show it to a team: "+
			"generate %[1]s with --team or --shared, or leave the field out", t.Table, r.Many)
	}
	return nil
}

// StaysInTeam reports whether the field refers from a row of a team to another row of that team.
func (f *field) StaysInTeam() bool {
	return f.of.IsTeam && (f.Target.Table == f.of.Root().Many || f.of.tables.isPerTeam(string(f.Target.Table)))
}

// HasTeamKey reports whether both databases refuse a reference to another team's row. SQLite cannot add such a key to a table.
func (f *field) HasTeamKey() bool { return f.StaysInTeam() && !f.IsAdded }

// IsMember reports whether the field names a member of its row's team.
func (f *field) IsMember() bool { return f.of.IsTeam && f.Target.Table == "users" }

// offered tells the developer which rows the combobox of a reference offers.
func (f *field) offered() string {
	switch rows := f.Target.Table.Words(); {
	case f.IsMember():
		return "their team's members"
	case f.StaysInTeam():
		return "their team's " + rows
	case f.Target.IsOwned():
		return "their own " + rows
	default:
		return "all " + rows
	}
}

// IsOwned reports whether the rows are private to users.
func (t target) IsOwned() bool { return t.Scope == ownerScope }

// shown returns the column whose value stands for a row.
func (t target) shown() column { return t.label[len(t.label)-1] }

// Label returns the SQL for the label of a row.
func (t target) Label() string {
	if t.existing != nil {
		return t.existing.label()
	}
	if next := t.label[0]; next.refersTo != "" {
		inner, outer := target{Table: name(next.refersTo), label: t.label[1:]}, string(t.Table)+"."
		// The live queries follow only one owner's rows. The concatenation keeps PostgreSQL from reading all of those by their index.
		condition := "id = " + outer + next.name + textIf(next.hasTeamKey, " AND team_id = "+outer+"team_id") +
			textIf(next.refersToOwned, " AND owner || '' = "+outer+"owner")
		return fmt.Sprintf("(SELECT %s FROM %s WHERE %s)", inner.Label(), string(inner.Table)+textIf(inner.Table == t.Table, " AS parent_row"), condition)
	}
	if _, isKnown := t.shown().kind(); isKnown || t.shown().isText() {
		return t.shown().name
	}
	return "CAST(" + t.shown().name + " AS text)"
}

// reads returns the tables of the subqueries in Label, and in that of the parent.
func (t target) reads() []string {
	if t.existing != nil {
		return t.existing.reads()
	}
	var tables []string
	for _, c := range t.label[:len(t.label)-1] {
		tables = append(tables, c.refersTo)
	}
	if t.parent != nil {
		tables = append(tables, t.parent.reads()...)
	}
	return tables
}

// LabelType returns the type of Label in Go.
func (t target) LabelType() string {
	if t.existing != nil {
		return "string"
	}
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
