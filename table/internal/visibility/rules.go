// Package visibility decides which rows a viewer sees.
//
// The [Rules] of a scope have one [Rule] for each table. The [Restrictions] of a viewer apply them to any SELECT: they replace each table that it
// names with the rows of it that the viewer sees. So a join, a subquery, a search and an order need no condition of their own.
package visibility

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/lockstep-go/lockstep/table/internal/statement"
)

// Viewer is table.Viewer. One without a role sees no row of a table with Readers or conditions.
type Viewer struct {
	SeesAll bool   `json:"all,omitzero"`
	Role    string `json:"role,omitzero"`
	User    string `json:"user,omitzero"`
}

// Rule says who sees the rows of a table.
type Rule struct {
	Table, Alias, ScopeColumn string

	Readers []string          // nil for each role
	Visible map[string]string // conditions by role, in which each ? is the user
	Follows []Parent
	Reads   map[string]string // the further tables that the conditions may read, each with its column for the scope, or ""

	IsDefault bool // it holds only while the table has no other rule, not even an empty one
}

// Parent is a table whose row must be visible for a row that refers to it to be visible.
type Parent struct {
	Column     string // of the row that refers
	Table, Key string
}

// IsEmpty reports whether the rule lets each role see each row.
func (r Rule) IsEmpty() bool {
	return !r.namesRoles() && len(r.Follows) == 0
}

func (r Rule) namesRoles() bool {
	return r.Readers != nil || len(r.Visible) > 0
}

// Rules has the rules of a scope. It is safe for concurrent use, and nil has no rules.
type Rules struct {
	mu        sync.RWMutex
	byTable   map[string]Rule
	listeners []func()
}

// Add notes the rule of a table. Only one of the rules of a table can name roles, and its rows follow the parents of all.
func (s *Rules) Add(rule Rule) error {
	listeners, err := s.add(rule)
	for _, notify := range listeners {
		notify()
	}
	return err
}

func (s *Rules) add(rule Rule) (listeners []func(), err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	known, isKnown := s.byTable[rule.Table]
	switch {
	case isKnown && rule.IsDefault:
		return nil, nil
	case s.leadsTo(rule, rule.Table):
		return nil, errors.New("Def.Follows leads back to this table: write that rule as a condition in Visible")
	case !isKnown || known.IsDefault:
	case known.namesRoles() && rule.namesRoles():
		return nil, errors.New("another Def of this table says who sees its rows, so leave out Readers and Visible here")
	default:
		follows := slices.Concat(known.Follows, rule.Follows)
		if known.namesRoles() {
			rule = known
		}
		rule.Follows = follows
	}
	if s.byTable == nil {
		s.byTable = map[string]Rule{}
	}
	s.byTable[rule.Table] = rule
	return s.listeners, nil
}

func (s *Rules) leadsTo(from Rule, table string) bool {
	return slices.ContainsFunc(from.Follows, func(p Parent) bool { return p.Table == table || s.leadsTo(s.byTable[p.Table], table) })
}

// Watch calls a function now, and after each new rule. Packages define their tables in any order.
func (s *Rules) Watch(notify func()) {
	if s == nil {
		return
	}
	s.mu.Lock()
	s.listeners = append(slices.Clip(s.listeners), notify)
	s.mu.Unlock()
	notify()
}

// EachRead calls add for each table that the rules of some tables read, with its column for the scope, or "".
func (s *Rules) EachRead(tables []string, add func(table, column string)) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	for _, table := range tables {
		s.eachRead(s.byTable[table], add)
	}
}

func (s *Rules) eachRead(rule Rule, add func(table, column string)) {
	for condition := range maps.Values(rule.Visible) {
		for table, other := range s.byTable {
			if statement.Mentions(condition, table) {
				add(table, other.ScopeColumn)
			}
		}
		for table, column := range rule.Reads {
			add(table, column)
		}
	}
	for _, p := range rule.Follows {
		if parent := s.byTable[p.Table]; !parent.IsEmpty() {
			add(p.Table, parent.ScopeColumn)
			s.eachRead(parent, add)
		}
	}
}

// Concern reports whether one of the tables has a rule that is not empty.
func (s *Rules) Concern(tables []string) bool {
	if s == nil {
		return false
	}
	s.mu.RLock()
	defer s.mu.RUnlock()
	return slices.ContainsFunc(tables, func(table string) bool { return !s.byTable[table].IsEmpty() })
}

// HideMoreOf reports whether a role can see all rows of a known table, and not all of another one. The other "" stands for any table.
func (s *Rules) HideMoreOf(other, known string) bool {
	if s == nil {
		return false
	}
	s.mu.RLock()
	defer s.mu.RUnlock()
	roles := []string{"\x00"} // stands for the roles that no rule names
	for _, rule := range s.byTable {
		roles = slices.AppendSeq(append(roles, rule.Readers...), maps.Keys(rule.Visible))
	}
	for _, role := range slices.Compact(slices.Sorted(slices.Values(roles))) {
		if s.condition(s.byTable[known], role) != "" {
			continue
		}
		for table, rule := range s.byTable {
			if (other == "" || other == table) && s.condition(rule, role) != "" {
				return true
			}
		}
	}
	return false
}

// condition returns the SQL for the rows of a table that a role sees, or "" for all rows. It reads other tables without their rules.
func (s *Rules) condition(rule Rule, role string) string {
	if role == "" && rule.namesRoles() || rule.Readers != nil && !slices.Contains(rule.Readers, role) {
		return "FALSE"
	}
	var parts []string
	if own := rule.Visible[role]; own != "" {
		parts = append(parts, "("+own+"\n)") // a comment ends with its line
	}
	for _, p := range rule.Follows {
		parent := s.byTable[p.Table]
		if seen := s.condition(parent, role); seen != "" {
			// The inner SELECT keeps the aliases of the two tables apart, which may be equal.
			const follows = `(%[1]s IS NULL OR EXISTS (
				SELECT 1 FROM (SELECT %[2]s.%[3]s AS seen_key FROM %[4]s AS %[2]s WHERE %[5]s) AS seen_parent WHERE seen_parent.seen_key = %[1]s))`
			column := rule.Alias + "." + statement.Quote(p.Column)
			parts = append(parts, fmt.Sprintf(follows, column, parent.Alias, statement.Quote(p.Key), statement.Quote(p.Table), seen))
		}
	}
	return strings.Join(parts, " AND ")
}
