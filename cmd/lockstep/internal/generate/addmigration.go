package generate

// The migrations of --add meet rows, and the previous build inserts more of them without the new columns while a deploy lasts. So each
// column has a default or can be NULL, and stays so. Only Validate requires a value.

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// migrationsOf returns the SQL that adds some fields to the stored tables, and creates the tables of lines and tags that are new. It
// returns the indexes of the stored tables apart, because these take long, and the first script keeps its locks until it ends.
func (r *resource) migrationsOf(fields []*field, stored schema) (columns, indexes []byte) {
	var b, later bytes.Buffer
	b.WriteString("-- +goose Up")
	for _, part := range r.withLines() {
		added := part.fieldsWhere(func(f *field) bool { return slices.Contains(fields, f) && f.hasOwnColumn() })
		if len(added) == 0 {
			continue
		}
		b.WriteString("\n")
		if stored[string(part.Many)] == nil {
			part.writeTable(&b)
			part.writeIndexesOfLines(&b)
			continue
		}
		b.WriteString("-- Stored rows have no value, and the previous build inserts none. So each column has a default, or can be NULL.\n")
		for _, f := range added {
			f.writeAddedColumn(&b)
		}
		writeIndexesOfValues(&later, added)
		if part.parent == nil {
			part.writeIndexes(&later, added)
		} else {
			writeIndexesOfReferences(&later, added)
		}
	}
	writeLinkTables(&b, fields)
	return b.Bytes(), later.Bytes()
}

const startOfIndexes = `-- +goose NO TRANSACTION
-- +goose Up
-- PostgreSQL builds each index while others use the table, and first drops what an interrupted attempt has left. SQLite runs the plain lines.
`

// withoutLocks returns a migration that creates the indexes of a script, and can be repeated after an interruption.
func withoutLocks(indexes []byte) []byte {
	b := bytes.NewBufferString(startOfIndexes)
	for _, m := range indexLine.FindAllStringSubmatch(string(indexes), -1) {
		create, isPostgresOnly := strings.CutPrefix(m[1], "-- postgres: ")
		_, rest, _ := strings.Cut(m[0], m[1]+" ")
		fmt.Fprintf(b, "\n-- postgres: DROP INDEX CONCURRENTLY IF EXISTS %s;\n-- postgres: %s CONCURRENTLY %s\n", m[2], create, rest)
		if !isPostgresOnly {
			fmt.Fprintf(b, "%s IF NOT EXISTS %s\n", create, rest)
		}
	}
	return b.Bytes()
}

func (f *field) writeAddedColumn(b *bytes.Buffer) {
	value := f.valueOfStoredRows()
	definition := strings.TrimSpace(f.kind.sqlType + textIf(value != "", " NOT NULL DEFAULT "+value) + " " + f.expand(f.kind.sqlRest))
	fmt.Fprintf(b, "ALTER TABLE %s ADD COLUMN %s %s;%s\n", f.of.Many, f.Column(), definition, textIf(f.kind.unit != "", " -- "+f.kind.unit))
	if f.StaysInTeam() {
		b.WriteString("-- SQLite cannot add a key that includes the team. There, only package table refuses a reference to another team's row.\n")
		fmt.Fprintf(b, "-- postgres: ALTER TABLE %s ADD %s;\n", f.of.Many, f.teamKey())
	}
}

// valueOfStoredRows returns the SQL of the default of an added column, or "" for NULL.
func (f *field) valueOfStoredRows() string {
	switch {
	case f.Values != nil && !f.IsOptional:
		return "'" + f.Values[0] + "'"
	case f.kind.empty == emptyText:
		return "''"
	case f.kind.empty == nullText || f.isPointer():
		return ""
	case f.kind.name == "bool":
		return "false"
	}
	return "0"
}

// avoidTakenNames gives an index of a migration a number if its name is in use, as after the rename of a column. A unique index must keep
// its name, by which its error finds the field.
func (rs relations) avoidTakenNames(script []byte) ([]byte, error) {
	wanted := relationsOf([]file{{"migrations/", script}})
	for _, taken := range slices.Sorted(maps.Keys(wanted)) {
		if rs[taken].kind == "" {
			continue
		}
		if !strings.Contains(wanted[taken].source, "CREATE INDEX") {
			return nil, fmt.Errorf("the new migration needs the name %s, which an earlier one has given to another %s: "+
				"drop or rename that in a migration, or choose another name for the field", taken, rs[taken].kind)
		}
		free := taken
		for n := 2; rs[free].kind != "" || wanted[free].kind != ""; n++ {
			free = fmt.Sprint(taken, n)
		}
		script = bytes.Replace(script, []byte("INDEX "+taken+" "), []byte("INDEX "+free+" "), 1)
	}
	return script, nil
}
