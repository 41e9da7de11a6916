package rows

import (
	"reflect"
	"regexp"
	"strings"

	"github.com/lockstep-go/lockstep/table/internal/statement"
)

// Join returns the clause that finds the row to which a column refers, under an alias, and the SQL for the label of that row. The column
// is the tag db of a field in a table with a name and an alias.
func (s *Source) Join(alias, table, tableAlias, column string) (join, label string) {
	condition := func(alias string) string {
		found := alias + "." + statement.Quote(s.keyColumn()) + " = " + tableAlias + "." + statement.Quote(strings.Trim(column, `"`))
		if s.ScopeColumn == "" {
			return found
		}
		// A foreign key can lead to another scope. With the concatenation, PostgreSQL does not read all rows of the scope by its index.
		scope := statement.Quote(s.ScopeColumn)
		return found + " AND " + alias + "." + scope + " || '' = " + tableAlias + "." + scope
	}
	source := statement.Quote(s.Table)
	join, label = "LEFT JOIN "+source+" AS "+alias+" ON "+condition(alias), s.Label
	// With the parent, an import finds each row of an export. The parent in a tree stays plain, because it can be a row of the same file.
	if s.Parent != "" && s.LabelType == reflect.TypeFor[string]() && s.Table != table {
		if parent, ok := s.parentUnder(alias); ok && columnName.MatchString(label) {
			return join, withParent(alias+"."+label, parent) // PostgreSQL sorts by this twice as fast as by the SELECT below
		}
		label = withParent(label, s.Parent)
	}
	if columnName.MatchString(label) || quotedName.MatchString(label) {
		return join, alias + "." + label
	}
	// The label names its columns without an alias, so it needs a SELECT of its own. The databases skip the join if nothing else uses it.
	return join, "(SELECT " + label + " FROM " + source + " WHERE " + condition(source) + ")"
}

func withParent(label, parent string) string {
	return "nullif(" + label + ", '') || coalesce(' (' || nullif(" + parent + ", '') || ')', '')"
}

// plainLookup matches SQL that reads one column of the row that some qualified columns identify. Its group is that row's table.
var plainLookup = regexp.MustCompile(`^\(SELECT \w+ FROM (\w+) WHERE (?:\w+(?: \|\| '')? = \w+\.\w+(?: AND )?)+\)$`)

// parentUnder returns Parent for a row of the source that has an alias, and reports whether its SQL is plain enough for that.
func (s *Source) parentUnder(alias string) (string, bool) {
	found := plainLookup.FindStringSubmatch(s.Parent)
	return strings.ReplaceAll(s.Parent, " = "+s.Table+".", " = "+alias+"."),
		found != nil && !strings.EqualFold(found[1], s.Table) && strings.Count(s.Parent, ".") == strings.Count(s.Parent, " = "+s.Table+".")
}
