package generate

// This file writes the declaration of a resource. Each item has a line of its own, so that a merge of an added field touches no other.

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

// Area returns the code for whose the rows are.
func (r *resource) Area() string {
	if s := r.Scope(); s != nil {
		return s.area
	}
	return "resource.SharedByAll"
}

// Def returns the resource.Def.
func (r *resource) Def() string {
	right := "resource.SignedIn"
	if r.IsTeam {
		right = "site.ByRole{site.RoleOwner, site.RoleMember}"
	} else if r.IsAdmin {
		right = "resource.Admins"
	}
	return literal("resource.Def",
		fmt.Sprintf("Singular: %q", r.One),
		textIf(r.Many != r.TableName(), fmt.Sprintf("Plural: %q", r.Many)),
		"Read: "+right, textIf(r.CanAdd(), "Add: "+right), "Change: "+right, "Delete: "+right,
		"Table: "+r.tableDef(),
	)
}

func (r *resource) tableDef() string {
	return literal("table.Def",
		fmt.Sprintf("Name: %q", r.TableName()),
		fmt.Sprintf("Alias: %q", r.Alias()),
		textIf(r.HasHistory, "History: true"),
		r.existingField(),
		listField("References", "table.References", each(r.References(), func(f *field) string { return fmt.Sprintf("%q: %s", f.Column(), f.source()) })),
		textIf(r.treeParent() != "", fmt.Sprintf("Parent: %q", r.treeParent())),
		listField("Enums", "table.Enums", each(r.Enums(), func(f *field) string { return fmt.Sprintf("%q: %s", f.Column(), f.Variable()) })),
		listField("Lines", "table.Lines", each(r.Lines, func(l *resource) string {
			return fmt.Sprintf("%q: table.NewLines[%s](%q, %s)", l.Slice, l.RowType(), l.ParentColumn(), l.tableDef())
		})),
		listField("Tags", "table.Tags", each(r.Tags(), (*field).tagTable)),
	)
}

// Pages returns the resource.Pages.
func (r *resource) Pages() string {
	initial := each(r.Fields, func(f *field) string { return textIf(f.initial() != "", f.Name.Exported()+": "+f.initial()) })
	parts := slices.Concat(
		[]string{`resource.Menu("table")`, textIf(r.HasPage, "resource.RowPage"), textIf(r.CanAdd(), "resource.Import"), "resource.Export"},
		each(r.Under(), (*field).underPart),
		each(r.Lines, func(l *resource) string {
			return fmt.Sprintf("resource.Lines(%q, %q, %s)", l.Slice.Label(), l.Slice, l.OfLine("Cells"))
		}),
	)
	return literal("resource.Pages[Row]",
		"Cells: cells",
		"Fields: fields",
		textIf(r.HiddenTitle() != nil, "Title: titleOf"),
		textIf(r.One.hasInitialism() || r.Many.hasInitialism(), fmt.Sprintf("Texts: resource.Texts{One: %q, Many: %q}", r.One.Words(), r.Many.Words())),
		textIf(strings.Join(initial, "") != "", "NewRow: "+literal("Row", initial...)),
		"With: "+literal("[]resource.Part", parts...),
	)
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

// choiceType returns the type of the labels that the field offers.
func (f *field) choiceType() string {
	return cmp.Or(textIf(f.IsTags(), "string"), f.Target.LabelType())
}

// membersItems are those of the starter's resource.Members.
const membersItems = `Table: "users", Label: "name"`

// source returns the table.Source of a reference or of tags. The live queries of the resource follow its tables too.
func (f *field) source() string {
	t, own := f.Target, f.of.Scope()
	label := strconv.Quote(t.Label())
	if f.IsTags() {
		label = strconv.Quote(t.text())
	} else if strings.Contains(label, `\"`) {
		label = "`" + t.Label() + "`"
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
		items = append(items, fmt.Sprintf("Parent: %q", t.parent.text()))
	}
	switch {
	case t.existing != nil:
		items = append(items, fmt.Sprintf("KeyColumn: %q", t.existing.referred.Name), "Key: "+keyTypeOf(t.existing.referred))
	case f.IsMember() && strings.Join(items, ", ") == membersItems:
		return "resource.Members"
	case f.IsMember():
		items = append(items, "Detail: resource.Members.Detail", "Where: resource.Members.Where")
		reads["memberships"] = own.Column
	case t.Scope != own:
		items = append(items, "IsShared: true")
	}
	if f.Page != nil && f.of.IsTeam && t.Table != f.of.TableName() { // the rows of a tree do not follow their parents
		items = append(items, "Follows: true")
	}
	if other, column := f.narrowing(); other != nil {
		items = append(items, fmt.Sprintf("NarrowedBy: %q", other.Column())+textIf(column != string(other.Column()), fmt.Sprintf(", NarrowedColumn: %q", column)))
	}
	if len(reads) > 0 || t.existing != nil {
		return literal("table.Source", append(items, mapField("Reads", reads))...)
	}
	return "table.Source{" + strings.Join(items, ", ") + "}"
}
