package generate

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
)

// relations are the tables, views and indexes that migrations have ever had, by their names. A database can have each name only once.
type relations map[string]relation

type relation struct {
	kind   string // "table", "view" or "index"; "" after it was renamed or dropped
	table  string // of an index
	source string // the statement that has created an index, if that is one line
}

// These expressions match the results of statementsOf.
var (
	createRelation = regexp.MustCompile(`^create (?:\w+ )*?(table|view|index) (?:concurrently )?(?:if not exists )?(?:\w+\.)?(\w+)(?: on (?:\w+\.)?(\w+))?`)
	dropRelation   = regexp.MustCompile(`^drop (?:\w+ )?(?:table|view|index) (?:concurrently )?(?:if exists )?(?:\w+\.)?(\w+)`)
	renameRelation = regexp.MustCompile(`^alter (?:\w+ )?(?:table|view|index) (?:if exists )?(?:only )?(?:\w+\.)?(\w+) rename to (\w+)`)
)

// indexLine matches a CREATE INDEX as the command writes it. Its groups are the start, the name and the rest after the table.
var indexLine = regexp.MustCompile(`(?m)^((?:-- postgres: )?CREATE (?:UNIQUE )?INDEX) (?:CONCURRENTLY |IF NOT EXISTS )?(\w+) ON \w+ (.*?;)`)

// apply follows the statements of a migration.
func (rs relations) apply(script string) {
	sources := map[string]string{}
	for _, m := range indexLine.FindAllStringSubmatch(downSection.ReplaceAllString(script, ""), -1) {
		sources[m[2]] = m[0]
	}
	for _, statement := range statementsOf(script) {
		if m := createRelation.FindStringSubmatch(statement); m != nil {
			rs[m[2]] = relation{kind: m[1], table: m[3], source: sources[m[2]]}
		} else if m := renameRelation.FindStringSubmatch(statement); m != nil {
			rs[m[2]], rs[m[1]] = rs[m[1]], relation{}
			for _, name := range rs.indexesOf(m[1]) {
				rs[name] = relation{kind: "index", table: m[2], source: rs[name].source}
			}
		} else if m := dropRelation.FindStringSubmatch(statement); m != nil {
			for _, name := range append(rs.indexesOf(m[1]), m[1]) {
				rs[name] = relation{}
			}
		}
	}
}

func (rs relations) indexesOf(table string) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(rs)), func(name string) bool { return rs[name].table != table })
}

// hasHadAnyOf reports whether a name of other is or was in use.
func (rs relations) hasHadAnyOf(other relations) bool {
	for name := range other {
		if _, found := rs[name]; found {
			return true
		}
	}
	return false
}

// takenAmong returns the names of other that are in use.
func (rs relations) takenAmong(other relations) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(other)), func(name string) bool { return rs[name].kind == "" })
}

// renaming returns the lines of a migration for both databases that puts a prefix before some names. The unique indexes of a table get it
// too, because the starter finds the field for their error by the name TABLE_unique_COLUMN.
func (rs relations) renaming(names []string, prefix string) []string {
	var lines, others []string
	renamed := map[string]string{}
	for _, name := range names {
		if rs[name].kind != "table" {
			others = append(others, name)
			continue
		}
		renamed[name] = prefix + name
		lines = append(lines, fmt.Sprintf("ALTER TABLE %s RENAME TO %s;", name, renamed[name]))
		for _, index := range rs.indexesOf(name) {
			if strings.HasPrefix(index, name+"_unique_") {
				others = append(others, index)
			}
		}
	}
	for _, name := range others { // SQLite can rename only tables
		r := rs[name]
		lines = append(lines, fmt.Sprintf("DROP %s IF EXISTS %s;", strings.ToUpper(r.kind), name))
		if m := indexLine.FindStringSubmatch(r.source); m != nil {
			lines = append(lines, fmt.Sprintf("%s %s ON %s %s", m[1], prefix+name, cmp.Or(renamed[r.table], r.table), m[3]))
		} else {
			lines = append(lines, fmt.Sprintf("-- Create this %s again here, as %s.", r.kind, prefix+name))
		}
	}
	return lines
}
