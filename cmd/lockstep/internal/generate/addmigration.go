package generate

// The migration of --add meets rows, and the previous build inserts more of them without the new columns while a deploy lasts. So each
// column has a default or can be NULL, and stays so. Only Validate requires a value.

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// migrationOf returns the SQL that adds some fields to the stored tables. It creates the tables of lines and tags that are new.
func (r *resource) migrationOf(fields []*field, stored schema) []byte {
	var b bytes.Buffer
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
		writeIndexesOfValues(&b, added)
		if part.parent == nil {
			part.writeIndexes(&b, added)
		} else {
			writeIndexesOfReferences(&b, added)
		}
	}
	writeLinkTables(&b, fields)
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
