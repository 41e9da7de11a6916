package generate

import (
	"bytes"
	"fmt"
	"slices"
)

// migration returns the SQL that creates the resource's table on SQLite and on PostgreSQL.
func (r *resource) migration() []byte {
	var b bytes.Buffer
	b.WriteString("-- +goose Up\n")
	if slices.ContainsFunc(r.Fields, (*field).IsNumber) {
		b.WriteString("-- Without CHECK, SQLite would store a value of another type, which the list could not read.\n")
	}
	fmt.Fprintf(&b, "CREATE TABLE %s (\n", r.Many)
	r.writeColumns(&b)
	b.WriteString(");\n\n-- Each change reads each open list again, so these indexes serve its orders and filters.\n")
	r.writeIndexes(&b)
	return b.Bytes()
}

func (r *resource) writeColumns(b *bytes.Buffer) {
	width := len("created")
	for _, f := range r.Fields {
		width = max(width, len(f.Column()))
	}
	write := func(column name, rest string) { fmt.Fprintf(b, "\t%-*s %s\n", width, column, rest) }

	write("id", "text PRIMARY KEY,")
	if r.IsOwned() {
		write("owner", "text NOT NULL REFERENCES users ON DELETE CASCADE,")
	}
	write("created", "bigint NOT NULL, -- Unix microseconds")
	for i, f := range r.Fields {
		rest := f.definition()
		if i < len(r.Fields)-1 {
			rest += ","
		}
		if f.Is("money") {
			rest += " -- cents"
		}
		write(f.Column(), rest)
	}
}

func (r *resource) writeIndexes(b *bytes.Buffer) {
	var owner name
	if r.IsOwned() {
		owner = "owner, "
	}
	write := func(suffix, columns name) {
		fmt.Fprintf(b, "CREATE INDEX %s_%s ON %[1]s (%[3]s);\n", r.Many, suffix, columns)
	}

	write("by_created", owner+"created, id")
	for _, f := range r.Sorted() {
		switch {
		case f.Is("references"): // for deletes in the other table
			write("by_"+f.Name, f.Column())
		case f.Is("string"):
			write("by_"+f.Name, owner+"lower("+f.Name+"), created, id")
		default:
			write("by_"+f.Name, owner+f.Name+", created, id")
		}
	}
}
