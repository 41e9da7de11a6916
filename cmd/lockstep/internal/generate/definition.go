package generate

// This file writes the values that describe a resource to package table. Each item has a line of its own, so that a diff or a merge of
// an added field touches no other.

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// literal returns a composite literal. It leaves out the items that are "".
func literal(goType string, items ...string) string {
	var body strings.Builder
	for _, item := range items {
		body.WriteString(textIf(item != "", item+",\n"))
	}
	return goType + "{" + textIf(body.Len() > 0, "\n") + body.String() + "}"
}

// listField returns a field of a struct whose value is a literal, or "" if it has no items.
func listField(field, goType string, items []string) string {
	return textIf(len(items) > 0, field+": "+literal(goType, items...))
}

// mapField is listField for a map of texts.
func mapField[V ~string](field string, values map[string]V) string {
	return listField(field, "map[string]string", each(slices.Sorted(maps.Keys(values)), func(key string) string {
		return fmt.Sprintf("%q: %q", key, values[key])
	}))
}

func each[T, U any](all []T, code func(T) U) []U {
	var pieces []U
	for _, one := range all {
		pieces = append(pieces, code(one))
	}
	return pieces
}

// ownersComment explains sameOwner in the generated code. Without the tab, gofmt would turn its two apostrophes into a quotation mark.
const ownersComment = "\t// A join compares the owners, because the live queries follow only one owner's rows. " +
	"|| '' avoids a slower index on PostgreSQL.\n"

// Def returns the resource's table.Def.
func (r *resource) Def() string {
	joins := each(r.References(), func(f *field) string {
		return "`LEFT JOIN " + f.Target.from() + " " + f.Target.Alias + " ON " + f.joinCondition() + "`"
	})
	refersToOwned := slices.ContainsFunc(r.References(), func(f *field) bool { return f.Target.IsOwned() })
	withVariable := func(f *field) string { return fmt.Sprintf("%q: %s", f.Column(), f.Variable()) }
	return literal("table.Def",
		fmt.Sprintf("Name: %q", r.TableName()),
		fmt.Sprintf("Alias: %q", r.Alias()),
		textIf(r.IsTeam && r.parent == nil, "Readers: MayRead"),
		listField("Follows", "[]string", each(r.followed(), func(f *field) string { return strconv.Quote(string(f.Column())) })),
		textIf(r.HasHistory, "History: true"),
		r.existingField(),
		textIf(refersToOwned, ownersComment)+listField("Joins", "[]string", joins),
		listField("References", "table.References", each(r.References(), withVariable)),
		textIf(r.treeParent() != "", fmt.Sprintf("Parent: %q", r.treeParent())),
		listField("Enums", "table.Enums", each(r.Enums(), withVariable)),
		listField("Lines", "table.Lines", each(r.Lines, func(l *resource) string { return fmt.Sprintf("%q: %s", l.Slice, l.OfLine("Rows")) })),
		listField("Tags", "table.Tags", each(r.Tags(), (*field).tagTable)),
	)
}

// followed returns the references of --under whose rows decide who sees a row.
func (r *resource) followed() []*field {
	return slices.DeleteFunc(r.Under(), func(f *field) bool { return !r.IsTeam || f.Target.Table == r.TableName() })
}

// existingField returns the field Existing of the Def, or "".
func (r *resource) existingField() string {
	e := r.Existing
	if e == nil {
		return ""
	}
	return "Existing: " + literal("&table.Existing",
		"Key: "+keyTypeOf(e.key),
		textIf(e.makesKeys, "MakesKeys: true"),
		mapField("Fill", e.filled),
		mapField("Constraints", r.constraints()),
	)
}

// ChoiceType returns the type of the labels that the field offers.
func (f *field) ChoiceType() string {
	return cmp.Or(textIf(f.IsTags(), "string"), f.Target.LabelType())
}

// Source returns the table.Source of a reference or of tags. The live queries of the resource follow its tables too.
func (f *field) Source() string {
	t, own := f.Target, f.of.Scope()
	label := strconv.Quote(t.Label(""))
	if f.IsTags() {
		label = strconv.Quote(t.text(""))
	} else if strings.Contains(label, `\"`) {
		label = "`" + t.Label("") + "`"
	}
	reads := map[string]string{}
	for _, table := range t.reads() {
		reads[table] = ""
		if own != nil && f.of.tables[table].scope() == own {
			reads[table] = own.Column
		}
	}
	items := []string{fmt.Sprintf("Table: %q", t.Table), "Label: " + label}
	if t.parent != nil {
		items = append(items, fmt.Sprintf("Parent: %q", t.parent.text("")))
	}
	switch {
	case t.existing != nil:
		items = append(items, fmt.Sprintf("KeyColumn: %q", t.existing.referred.Name), "Key: "+keyTypeOf(t.existing.referred))
	case f.IsMember():
		items = append(items, `Detail: "email"`, `Where: "id IN (SELECT user_id FROM memberships WHERE team_id = ?)"`)
		reads["memberships"] = own.Column
	case t.Scope != own:
		items = append(items, "IsShared: true")
	}
	return literal("table.Source", append(items, mapField("Reads", reads))...)
}

// guarded is the variable of a live query or a form, with the code for its right.
type guarded struct{ Name, May string }

// Queries returns the resource's live queries. Only the dialogs that change a row have comboboxes.
func (r *resource) Queries() []guarded {
	may := r.Right().InScope
	queries := []guarded{{"List", may.Read}, {"One", may.Read}}
	if r.HasHistory {
		queries = append(queries, guarded{"History", may.Read}, guarded{"Deleted", may.Delete})
	}
	if r.HasFilterChoices() {
		queries = append(queries, guarded{"FilterChoices", may.Read})
	}
	for _, f := range r.allReferences() {
		queries = append(queries, guarded{f.Variable(), may.Change})
	}
	return queries
}

// Forms returns the resource's forms.
func (r *resource) Forms() []guarded {
	may := r.Right().OfForms
	var forms []guarded
	if r.CanAdd() {
		forms = append(forms, guarded{"Add", may.Change})
	}
	forms = append(forms, guarded{"Edit", may.Change}, guarded{"Delete", may.Delete})
	if r.HasHistory {
		forms = append(forms, guarded{"Restore", may.Delete})
	}
	return forms
}
