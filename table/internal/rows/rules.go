package rows

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"

	"github.com/lockstep-go/lockstep/table/internal/statement"
	"github.com/lockstep-go/lockstep/table/internal/visibility"
)

// Access has the parts of table.Def and table.Scope that say who sees the rows, and who writes them.
type Access struct {
	Readers []string
	Visible map[string]string
	Follows []string
	Reads   map[string]string
	History bool

	Users    Users
	Registry *Registry
	Rules    *visibility.Rules // is nil if the scope has no roles
}

// checkAccess finds the slips with which a rule would not hold.
func (t *Table) checkAccess() error {
	a := t.def.Access
	hasRule := a.Readers != nil || len(a.Visible)+len(a.Follows) > 0
	switch {
	case t.def.ParentColumn != "" && (hasRule || a.History):
		return errors.New("lines are seen and recorded with their parent, so their Def has no Readers, Visible, Follows or History")
	case hasRule && a.Rules == nil:
		return errors.New("the Def has Readers, Visible or Follows, which need a Scope with Roles")
	case a.History && t.IsExisting():
		return errors.New("an Existing table can have no History, because other programs change it too")
	case a.History && (a.Users.Of == nil || a.Users.Table == "" || a.Users.Name == ""):
		return errors.New("History needs a Scope with all fields of Users")
	}
	for _, role := range slices.Sorted(maps.Keys(a.Visible)) {
		condition := a.Visible[role]
		marks := statement.CountMarks(condition)
		switch err := statement.CheckMarks(condition, marks); {
		case role == "" || condition == "":
			return fmt.Errorf("Def.Visible has the role %q with the condition %q, and neither may be empty", role, condition)
		case a.Readers != nil && !slices.Contains(a.Readers, role):
			return fmt.Errorf("Def.Visible has the role %q, which is not among its Readers %q", role, a.Readers)
		case err != nil:
			return fmt.Errorf("Def.Visible: %w", err)
		case marks > 0 && a.Users.Of == nil:
			return errors.New("a ? in Visible is the id of the user, so the Scope needs Users.Of")
		}
	}
	for _, name := range a.Follows {
		if _, isTags := t.def.Tags[name]; isTags || t.def.References[name] == nil {
			return fmt.Errorf("the Def Follows %q, which is not among its References", name)
		}
	}
	return nil
}

// addRule tells the other tables of the scope who sees these rows. Lines and the links to tags follow their row.
func (t *Table) addRule() error {
	a := t.def.Access
	if a.Rules == nil {
		return nil
	}
	rule := visibility.Rule{Table: t.def.Name, Alias: t.def.Alias, ScopeColumn: t.scopeColumn, Readers: a.Readers, Visible: a.Visible, Reads: a.Reads}
	for _, name := range a.Follows {
		c, _ := t.Column(name)
		source := t.def.References[name]
		rule.Follows = append(rule.Follows, visibility.Parent{Column: c.DB, Table: source.Table, Key: source.keyColumn()})
	}
	problems := []error{a.Rules.Add(rule)}
	follow := func(table, alias, column string) {
		parent := visibility.Parent{Column: column, Table: t.def.Name, Key: "id"}
		problems = append(problems, a.Rules.Add(visibility.Rule{Table: table, Alias: alias, ScopeColumn: t.scopeColumn, Follows: []visibility.Parent{parent}}))
	}
	for _, field := range t.lines {
		follow(field.table.def.Name, field.table.def.Alias, field.table.def.ParentColumn)
	}
	for _, f := range t.tags {
		follow(f.Name, "link", f.RowColumn)
	}
	return errors.Join(problems...)
}

// defineLogs defines the tables in which a history is kept, for the scope of this one. A row without a history is kept there too
// if it is deleted with one that has.
func (t *Table) defineLogs() (err error) {
	if t.def.Users.Of == nil {
		return nil
	}
	if t.history, err = New(Def{Row: reflect.TypeFor[historyEntry](), Name: "row_history", Alias: "h"}, t.scopeColumn, t.locale); err != nil {
		return err
	}
	t.deleted, err = New(Def{Row: reflect.TypeFor[deletedEntry](), Name: "deleted_rows", Alias: "d"}, t.scopeColumn, t.locale)
	return err
}

// hasLogs reports whether the scope of the table, or of the parent of these lines, can keep a history.
func (t *Table) hasLogs() bool {
	return cmp.Or(t.parent, t).deleted != nil
}
