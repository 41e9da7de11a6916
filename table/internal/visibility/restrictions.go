package visibility

import (
	"maps"
	"slices"

	"github.com/lockstep-go/lockstep/table/internal/statement"
)

// Restrictions narrow the tables of a scope to the rows that one viewer sees. nil narrows none.
type Restrictions struct {
	viewer   Viewer
	narrowed map[string]narrowedTable
}

// narrowedTable is a table of which the viewer does not see all rows.
type narrowedTable struct {
	alias, condition string
}

// RestrictionsOf returns nil if no rule narrows the viewer.
func (s *Rules) RestrictionsOf(viewer Viewer) *Restrictions {
	if s == nil || viewer.SeesAll {
		return nil
	}
	s.mu.RLock()
	defer s.mu.RUnlock()
	narrowed := map[string]narrowedTable{}
	for table, rule := range s.byTable {
		if condition := s.condition(rule, viewer.Role); condition != "" {
			narrowed[table] = narrowedTable{rule.Alias, condition}
		}
	}
	if len(narrowed) == 0 {
		return nil
	}
	return &Restrictions{viewer, narrowed}
}

// Within returns only as much of the viewer as the rows of some tables depend on. Users for whom that is equal can share a read.
func (s *Restrictions) Within(tables []string) Viewer {
	least := Viewer{SeesAll: true}
	for _, table := range tables {
		if !s.Narrows(table) {
			continue
		}
		least = Viewer{Role: s.viewer.Role}
		if statement.CountMarks(s.narrowed[table].condition) > 0 {
			return s.viewer
		}
	}
	return least
}

// Narrows reports whether the viewer may be unable to see a row of a table.
func (s *Restrictions) Narrows(table string) bool {
	return s != nil && s.narrowed[table].condition != ""
}

// Affects reports whether some SQL names a table that the restrictions narrow.
func (s *Restrictions) Affects(sql string) bool {
	return len(s.tablesIn(sql)) > 0
}

func (s *Restrictions) tablesIn(sql string) []string {
	if s == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Sorted(maps.Keys(s.narrowed)), func(table string) bool { return !statement.Mentions(sql, table) })
}

// Condition returns the SQL for the visible rows of a table that the restrictions narrow, and the alias that it needs. It adds its values to q.
func (s *Restrictions) Condition(q *statement.Query, table string) (alias, condition string) {
	t := s.narrowed[table]
	return t.alias, q.Bind(t.condition, slices.Repeat([]any{s.viewer.User}, statement.CountMarks(t.condition))...)
}

// Replacements implements statement.Restrictions.
func (s *Restrictions) Replacements(q *statement.Query, sql string) (replacements []statement.Replacement) {
	for _, table := range s.tablesIn(sql) {
		alias, condition := s.Condition(q, table)
		replacements = append(replacements, statement.Replacement{Table: table, Select: "SELECT * FROM " + statement.Quote(table) + " AS " + alias + " WHERE " + condition})
	}
	return replacements
}
