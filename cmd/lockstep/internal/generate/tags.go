package generate

// A field of the type tags has no column. It refers to any number of rows of another table, and a third table has a link for each.

import (
	"bytes"
	"cmp"
	"fmt"
	"strings"
)

const tagsKind = "tags"

// IsTags reports whether the field holds the ids of any number of rows.
func (f *field) IsTags() bool { return f.kind.name == tagsKind }

// Tags returns the fields of the type tags.
func (r *resource) Tags() []*field { return r.fieldsWhere((*field).IsTags) }

// goName returns the name in Go of the field that a form sends: CustomerID, or TagIDs.
func (f *field) goName() string {
	if f.IsTags() {
		return f.Name.singular().Exported() + "IDs"
	}
	return f.Column().Exported()
}

func (f *field) parseTags(typed string) (err error) {
	if strings.Contains(typed, ",") {
		return fmt.Errorf("users add tags as rows of a table: generate one with the field name:string:unique, and write %s:tags:TABLE", f.Name)
	}
	f.Target.Table, err = parseName(cmp.Or(typed, string(f.Name)))
	return err
}

// LinkTable returns the name of the table with the links: order_tags.
func (f *field) LinkTable() name { return f.of.One + "_" + f.Name }

// RowColumn returns the column in which a link has the id of its row: order_id.
func (f *field) RowColumn() name { return f.of.One + "_id" }

// TagColumn returns the column in which a link has the id of its tag: tag_id.
func (f *field) TagColumn() name { return f.Name.singular() + "_id" }

// checkTags refuses tags that package table cannot have. Their target is resolved.
func (f *field) checkTags() error {
	switch t := f.Target; {
	case t.Table == f.of.Many:
		return fmt.Errorf("tags must be the rows of another table: to connect %s with each other, write links.%s:references", t.Table, f.of.One)
	case f.TagColumn() == f.RowColumn() || string(f.TagColumn()) == teamScope.Column:
		return fmt.Errorf("the table %s would have the column %s twice: choose another name for the field", f.LinkTable(), f.TagColumn())
	case t.text() == "":
		return fmt.Errorf("the title of %s is its %s, and that of a tag must be a text, a whole number or a date: give %[1]s another title", t.Table, t.shown().name)
	}
	return nil
}

func (f *field) tagsDeclaration() string {
	return fmt.Sprintf("%s []string `json:%q db:\"-\" fieldtag:\"filter\" merge:\"set\" label:%q`\n", f.goName(), f.Column(), f.Label()) +
		declare(f.Name, "[]views.Choice", "-", f.shownTags()+` form:"server"`)
}

// tagTable returns the field's entry in table.Tags.
func (f *field) tagTable() string {
	names := fmt.Sprintf("Name: %q, RowColumn: %q, TagColumn: %q, Labels: %q", f.LinkTable(), f.RowColumn(), f.TagColumn(), f.Name)
	return fmt.Sprintf("%q: %s", f.Column(), literal("", names, "Choices: "+f.source()))
}

// writeLinkTables creates the tables of those fields that are tags.
func writeLinkTables(b *bytes.Buffer, fields []*field) {
	for _, f := range fields {
		if f.IsTags() {
			f.writeLinkTable(b)
		}
	}
}

func (f *field) writeLinkTable(b *bytes.Buffer) {
	r, link, row, tag := f.of, f.LinkTable(), f.RowColumn(), f.TagColumn()
	var lines []string
	add := func(column name, rest string) {
		lines = append(lines, fmt.Sprintf("%-*s text NOT NULL%s", max(len(row), len(tag), len(teamScope.Column)), column, rest))
	}
	if s := r.Scope(); s != nil {
		add(name(s.Column), " REFERENCES "+s.table+" ON DELETE CASCADE")
	}
	add(row, textIf(!r.IsTeam, " REFERENCES "+string(r.Many)+" ON DELETE CASCADE"))
	add(tag, textIf(!f.StaysInTeam(), " REFERENCES "+string(f.Target.Table)))
	lines = append(lines, fmt.Sprintf("PRIMARY KEY (%s, %s)", row, tag))
	if r.IsTeam {
		lines = append(lines, fmt.Sprintf("FOREIGN KEY (team_id, %s) REFERENCES %s (team_id, id) ON DELETE CASCADE", row, r.Many))
	}
	if f.StaysInTeam() {
		lines = append(lines, fmt.Sprintf("FOREIGN KEY (team_id, %s) REFERENCES %s (team_id, id)", tag, f.Target.Table))
	}
	fmt.Fprintf(b, "\nCREATE TABLE %s (\n\t%s\n);\n", link, strings.Join(lines, ",\n\t"))
	fmt.Fprintf(b, "CREATE INDEX %s_by_tag ON %[1]s (%s, %s%s);\n", link, tag, r.scopeKey(), row)
	if r.Scope() != nil { // for the deletion of a user or a team
		fmt.Fprintf(b, "CREATE INDEX %s_by_row ON %[1]s (%s%s);\n", link, r.scopeKey(), row)
	}
}
