package generate

import (
	"fmt"
	"slices"
	"strings"
)

// notesOnFields tells the developer what some fields show to users, and what they need or cost.
func (r *resource) notesOnFields(fields []*field) []string {
	var notes []string
	references := slices.DeleteFunc(slices.Clone(fields), func(f *field) bool { return !f.HasChoices() })
	for _, f := range references {
		label := name(strings.TrimSuffix(f.Target.label[0].name, "_id"))
		notes = append(notes, fmt.Sprintf("The field %s shows them the %s of %s.", f.Name, label.Words(), f.offered()))
	}
	for _, f := range r.allFields() {
		if other, _ := f.narrowing(); other != nil && (slices.Contains(fields, f) || slices.Contains(fields, other)) {
			notes = append(notes, fmt.Sprintf("The field %s accepts only those of the row's %s. To accept any, remove NarrowedBy.", f.Name, other.Name.Words()))
		}
	}
	if !r.IsTeam && r.tables.hasTeams() {
		notes = append(notes, "Without --team, these rows belong to no team.")
	}
	notes = append(notes, r.notesOnTablesWithoutKey(references)...)
	if slices.ContainsFunc(fields, (*field).IsFile) {
		notes = append(notes, "Files are kept in the folder data/files. FILE_STORE names another one or a bucket, and a deployed site on PostgreSQL needs it.")
	}
	return notes
}

// tablesOf returns the resource's own tables, and those that the labels of some references read, each once.
func (r *resource) tablesOf(references []*field) []target {
	var followed []target
	for _, own := range r.withLines() {
		followed = append(followed, target{Table: own.TableName(), Scope: r.Scope()})
	}
	for _, f := range references {
		for _, table := range append([]string{string(f.Target.Table)}, f.Target.reads()...) {
			if !slices.ContainsFunc(followed, func(t target) bool { return t.Table == name(table) }) {
				followed = append(followed, target{Table: name(table), Scope: r.tables[table].scope()})
			}
		}
	}
	return followed
}

// notesOnTablesWithoutKey tells the developer which tables cause reads for all owners or teams, and how to avoid those reads.
func (r *resource) notesOnTablesWithoutKey(references []*field) []string {
	if r.Scope() == nil {
		return nil
	}
	group := "owner"
	if r.IsTeam {
		group = "team"
	}
	var notes []string
	for _, t := range r.tablesOf(references) {
		if t.Scope != nil {
			continue
		}
		change := "Each change of the table " + string(t.Table)
		remedy := fmt.Sprintf("give each %s separate %s, or store the label", group, t.Table.Words())
		if t.Table == "users" {
			change += ", such as a registration,"
			remedy = "store the user's name"
		}
		parts := "lists"
		if !slices.ContainsFunc(r.tablesOf(r.Chosen()), func(listed target) bool { return listed.Table == t.Table }) {
			parts = "dialogs"
		}
		notes = append(notes,
			fmt.Sprintf("%s reads the open %s of %s again for ALL %ss.", change, parts, r.Many.Words(), group),
			fmt.Sprintf("  If that happens often, %s in each %s.", remedy, r.One.Words()))
	}
	if notes == nil {
		return nil
	}
	return append(notes, `  Lockstep's docs/reference/table.md has the steps, under "Tables without a key".`)
}
