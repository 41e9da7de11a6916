package generate

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
)

// migration returns the SQL that creates the resource's tables on SQLite and on PostgreSQL.
func (r *resource) migration() []byte {
	var b bytes.Buffer
	b.WriteString("-- +goose Up\n")
	r.writeTable(&b)
	r.writeIndexes(&b, r.Columns(), r.index("by_created", ""))
	writeLinkTables(&b, r.Fields)
	for _, lines := range r.Lines {
		b.WriteString("\n")
		lines.writeTable(&b)
		lines.writeIndexesOfLines(&b)
	}
	return b.Bytes()
}

func (r *resource) writeTable(b *bytes.Buffer) {
	if slices.ContainsFunc(r.Fields, func(f *field) bool { return strings.HasPrefix(f.kind.sqlRest, "CHECK") }) {
		b.WriteString("-- Without CHECK, SQLite would store a value of another type, which the list could not read.\n")
	}
	fmt.Fprintf(b, "CREATE TABLE %s (\n", r.Many)
	r.writeColumns(b)
	if r.IsTeam {
		r.writeTeamKeys(b)
	}
	b.WriteString(");\n")
	writeIndexesOfValues(b, r.Fields)
}

// writeIndexesOfValues writes the indexes of unique fields and of files.
func writeIndexesOfValues(b *bytes.Buffer, fields []*field) {
	for _, f := range fields {
		if r := f.of; f.IsUnique {
			onlyFilled := textIf((f.IsOptional || f.IsAdded) && f.kind.empty == emptyText, " WHERE $column <> ''")
			b.WriteString(f.expand(fmt.Sprintf("CREATE UNIQUE INDEX %s_unique_$column ON %[1]s (%s%s)%s;\n", r.Many, r.scopeKey(), f.kind.unique, onlyFilled)))
		}
	}
	for _, f := range fields {
		if f.IsFile() {
			b.WriteString(f.expand(fmt.Sprintf("CREATE INDEX %s_by_$column ON %[1]s ($column); -- finds out whether a row still has a file\n", f.of.Many)))
		}
	}
}

func (r *resource) writeColumns(b *bytes.Buffer) {
	width := len("created")
	if r.parent != nil {
		width = max(len("position"), len(r.ParentColumn()))
	}
	columns := r.Columns()
	for _, f := range columns {
		width = max(width, len(f.Column()))
	}
	write := func(column name, rest string) { fmt.Fprintf(b, "\t%-*s %s\n", width, column, rest) }

	write("id", "text PRIMARY KEY,")
	if s := r.Scope(); s != nil {
		write(name(s.Column), "text NOT NULL REFERENCES "+s.table+" ON DELETE CASCADE,")
	}
	write("created", "bigint NOT NULL, -- Unix microseconds")
	if r.parent != nil {
		write(r.ParentColumn(), "text NOT NULL"+textIf(!r.IsTeam, " REFERENCES "+string(r.parent.Many)+" ON DELETE CASCADE")+",")
		write("position", "bigint NOT NULL,")
	}
	for i, f := range columns {
		rest := f.definition()
		if i < len(columns)-1 || r.IsTeam {
			rest += ","
		}
		if f.kind.unit != "" {
			rest += " -- " + f.kind.unit
		}
		write(f.Column(), rest)
	}
}

func (r *resource) writeTeamKeys(b *bytes.Buffer) {
	b.WriteString("\n\t-- A foreign key includes the team, so that the database refuses a reference to another team's row.\n")
	keys := []string{"UNIQUE (team_id, id)"}
	if r.parent != nil {
		keys = append(keys, fmt.Sprintf("FOREIGN KEY (team_id, %s) REFERENCES %s (team_id, id) ON DELETE CASCADE", r.ParentColumn(), r.parent.Many))
	}
	for _, f := range r.References() {
		if f.StaysInTeam() {
			keys = append(keys, f.teamKey())
		}
	}
	b.WriteString("\t" + strings.Join(keys, ",\n\t") + "\n")
}

func (f *field) teamKey() string {
	return f.expand("FOREIGN KEY (team_id, $column) REFERENCES $target (team_id, id)")
}

// definition returns what follows the column's name in CREATE TABLE.
func (f *field) definition() string {
	definition := f.kind.sqlType
	switch {
	case !f.IsOptional && !f.IsFile(): // an imported row has no file
		definition += " NOT NULL"
	case f.kind.empty == emptyText:
		definition += " NOT NULL DEFAULT ''"
	}
	if f.StaysInTeam() { // writeTeamKeys adds its foreign key
		return definition
	}
	return strings.TrimSpace(definition + " " + f.expand(f.kind.sqlRest))
}

// scopeKey returns the start of an index.
func (r *resource) scopeKey() string {
	if s := r.Scope(); s != nil {
		return s.Column + ", "
	}
	return ""
}

// index returns the statement for an index that serves an order of the list.
func (r *resource) index(suffix name, key string) string {
	return fmt.Sprintf("CREATE INDEX %s_%s ON %[1]s (%[3]s%screated, id);\n", r.Many, suffix, r.scopeKey(), textIf(key != "", key+", "))
}

// writeIndexes writes some statements for both databases, and the indexes with which the list sorts and filters by some fields.
func (r *resource) writeIndexes(b *bytes.Buffer, fields []*field, both ...string) {
	var postgres []string
	for _, f := range fields {
		if !f.IsSorted() {
			continue
		}
		key := f.expand(f.kind.order.key)
		switch {
		case f.IsReference():
			both = append(both, f.referenceIndex())
			continue
		case f.kind.order.isPostgresOnly:
			postgres = append(postgres, r.index("by_"+f.Name, key))
		default:
			both = append(both, r.index("by_"+f.Name, key))
		}
		if f.IsFilter() && f.kind.order != byValue {
			both = append(both, r.index("with_"+f.Name, string(f.Column())))
		}
		if f.isPointer() || f.kind.empty != nullPointer { // its type in Go can be empty
			postgres = append(postgres, r.index("desc_"+f.Name, key+" NULLS FIRST"))
		}
	}
	b.WriteString(textIf(both != nil, "\n-- Each change reads each open list again, so these indexes serve its orders and filters.\n") + strings.Join(both, ""))
	if len(postgres) > 0 {
		b.WriteString("\n-- Only PostgreSQL runs these lines. It can index the order of texts, and needs a second index to descend with empty cells last.\n")
	}
	for _, statement := range postgres {
		b.WriteString("-- postgres: " + statement)
	}
}

// referenceIndex returns the indexes for deletes in the other table, for the filter, and for the list on the page of that table's rows. In
// a team, a delete needs both columns of the foreign key, because SQLite may otherwise take an index that begins with team_id, and read
// all rows of the team.
func (f *field) referenceIndex() string {
	index := func(word, rest string) string {
		return fmt.Sprintf("CREATE INDEX %s_%s_%s ON %[1]s (%[4]s%s);\n", f.of.Many, word, f.Name, f.Column(), rest)
	}
	switch {
	case f.Page != nil:
		return index("by", ", created, id") + textIf(f.StaysInTeam(), index("of", ", team_id"))
	case f.IsFilter():
		return index("by", ", "+f.of.scopeKey()+"created, id")
	}
	return index("by", textIf(f.StaysInTeam(), ", team_id"))
}

func (r *resource) writeIndexesOfLines(b *bytes.Buffer) {
	fmt.Fprintf(b, "CREATE INDEX %s_in_order ON %[1]s (%s, position);\n", r.Many, r.ParentColumn())
	if r.IsOwned() { // for the deletion of a user
		fmt.Fprintf(b, "CREATE INDEX %s_of_owner ON %[1]s (owner);\n", r.Many)
	}
	writeIndexesOfReferences(b, r.Fields)
}

func writeIndexesOfReferences(b *bytes.Buffer, fields []*field) {
	for _, f := range fields {
		if f.IsReference() {
			b.WriteString(f.referenceIndex())
		}
	}
}
