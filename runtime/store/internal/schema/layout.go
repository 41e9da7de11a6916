package schema

import (
	"maps"
	"slices"
	"strings"
)

// layout describes tables by the names of their columns and indexes. Names have no prefix.
type layout map[string]table

type table struct {
	columns map[string]bool // true if an INSERT must give a value; known only from a catalog
	indexes map[string]bool
}

// table returns a table, and adds it first if it is missing.
func (l layout) table(name string) table {
	if _, ok := l[name]; !ok {
		l[name] = table{map[string]bool{}, map[string]bool{}}
	}
	return l[name]
}

func (l layout) has(name string) bool {
	_, ok := l[name]
	return ok
}

// catalogLayout returns the layout that the rows of Conn.Catalog describe.
func catalogLayout(rows [][]string, prefix string) layout {
	l := layout{}
	for _, r := range rows {
		name, ours := strings.CutPrefix(r[0], prefix)
		switch {
		case !ours:
		case r[2] == "index":
			l.table(name).indexes[strings.TrimPrefix(r[1], prefix)] = true
		default:
			l.table(name).columns[r[1]] = r[2] == "required"
		}
	}
	// A catalog need not be a snapshot: it may list the indexes of a table that was created after it listed the columns.
	maps.DeleteFunc(l, func(_ string, t table) bool { return len(t.columns) == 0 })
	return l
}

// listedLayout returns the layout of a text with lines like "table: column column".
func listedLayout(text string) layout {
	l := layout{}
	for line := range strings.Lines(text) {
		if name, columns, ok := strings.Cut(line, ":"); ok && !strings.HasPrefix(line, "#") {
			for column := range strings.FieldsSeq(columns) {
				l.table(name).columns[column] = false
			}
		}
	}
	return l
}

// add adds the columns and unique indexes that a migration creates, and optionally its other indexes. It relies on the style of
// those files: each column or key of a table is on its own line, and the name of a column is in lower case.
func (l layout) add(script string, allIndexes bool) {
	for _, statement := range statements(script) {
		head, body, _ := strings.Cut(statement, "\n")
		words := strings.Fields(strings.Replace(head, " IF NOT EXISTS", "", 1))
		switch on := slices.Index(words, "ON"); {
		case strings.HasPrefix(head, "CREATE TABLE "):
			l.table(unprefixed(words[2])).addDefinitions(body, allIndexes)
		case strings.HasPrefix(head, "CREATE UNIQUE INDEX "), strings.HasPrefix(head, "CREATE INDEX ") && allIndexes:
			l.table(unprefixed(words[on+1])).indexes[unprefixed(words[on-1])] = true
		case strings.HasPrefix(head, "ALTER TABLE ") && strings.Contains(head, " ADD COLUMN "):
			l.table(unprefixed(words[2])).columns[words[5]] = false
		}
	}
}

// addDefinitions adds what the lines between the parentheses of CREATE TABLE define.
func (t table) addDefinitions(body string, allIndexes bool) {
	for line := range strings.Lines(body) {
		switch words := strings.Fields(line); {
		case len(words) < 2:
		case words[0] == "UNIQUE" && words[1] == "KEY":
			t.indexes[unprefixed(words[2])] = true
		case words[0] == "KEY" && allIndexes:
			t.indexes[unprefixed(words[1])] = true
		case words[0][0] >= 'a' && words[0][0] <= 'z':
			t.columns[words[0]] = false
		}
	}
}

// unprefixed returns a name in a migration without its schema and prefix.
func unprefixed(name string) string {
	return strings.TrimPrefix(strings.TrimPrefix(name, "lockstep."), "lockstep_")
}

// strictness says which further columns a table may have.
type strictness int

const (
	exactly strictness = iota // none
	atLeast                   // those that an INSERT can leave out, which a later release may have added
)

// compare returns what found lacks, and which of its columns are too many. It ignores other tables.
func (l layout) compare(found layout, prefix string, s strictness) (differences []string) {
	for _, name := range slices.Sorted(maps.Keys(l)) {
		want, have, subject := l[name], found[name], "table "+prefix+name
		if have.columns == nil {
			differences = append(differences, subject+" is missing")
			continue
		}
		for _, column := range slices.Sorted(maps.Keys(want.columns)) {
			if _, ok := have.columns[column]; !ok {
				differences = append(differences, subject+" lacks the column "+column)
			}
		}
		for _, column := range slices.Sorted(maps.Keys(have.columns)) {
			if _, known := want.columns[column]; !known && (s == exactly || have.columns[column]) {
				differences = append(differences, subject+" has the unknown column "+column)
			}
		}
		for _, index := range slices.Sorted(maps.Keys(want.indexes)) {
			if !have.indexes[index] {
				differences = append(differences, subject+" lacks the index "+prefix+index)
			}
		}
	}
	return differences
}

// statements splits a script at the semicolons that end a line, except in the body of a function. It removes the comments.
func statements(script string) (list []string) {
	var statement strings.Builder
	inFunction := false
	for line := range strings.Lines(script) {
		line, _, _ = strings.Cut(line, "--")
		if line = strings.TrimRight(line, " \t\r\n"); line == "" {
			continue
		}
		if strings.Count(line, "$body$")%2 == 1 {
			inFunction = !inFunction
		}
		if last, ends := strings.CutSuffix(line, ";"); ends && !inFunction {
			list = append(list, statement.String()+last)
			statement.Reset()
		} else {
			statement.WriteString(line + "\n")
		}
	}
	return list
}
