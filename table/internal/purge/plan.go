package purge

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/table/internal/statement"
)

// plan knows the rows that ON DELETE CASCADE would delete with a root. It has the names of tables as SQL needs them.
type plan struct {
	root  Root
	keys  []foreignKey
	paths map[string]foreignKey // by table, the first key of the shortest cascade that leads from it to the root's table
}

// step deletes the root's rows of a table. If it has a column, it only sets that to NULL.
type step struct {
	table, column string
	rows          statement.Query
}

// newPlan finds the tables by their foreign keys.
func newPlan(ctx context.Context, db statement.Querier, root Root) (*plan, error) {
	keys, err := readForeignKeys(ctx, db)
	if err != nil {
		return nil, fmt.Errorf("read the foreign keys: %w", err)
	}
	p := &plan{root: root, keys: keys, paths: map[string]foreignKey{}}
	for {
		next := map[string]foreignKey{}
		for _, k := range keys {
			if p.paths[k.child()] == nil && p.cascadesFromRoot(k) {
				next[k.child()] = k
			}
		}
		if len(next) == 0 {
			return p, nil
		}
		maps.Copy(p.paths, next)
	}
}

func (p *plan) isRoot(table string) bool {
	return strings.Trim(table, `"`) == p.root.Table
}

// tableNamed returns the SQL of a table that the cascade reaches, or "".
func (p *plan) tableNamed(name string) string {
	for table := range p.paths {
		if strings.Trim(table, `"`) == name {
			return table
		}
	}
	return ""
}

// cascadesFromRoot reports whether the deletion of the root reaches another table through a key.
func (p *plan) cascadesFromRoot(k foreignKey) bool {
	if !k.cascades() || p.isRoot(k.child()) || k.child() == k.parent() {
		return false
	}
	if p.isRoot(k.parent()) {
		return len(k) == 1 && strings.Trim(k[0].Referred, `"`) == "id"
	}
	return p.paths[k.parent()] != nil
}

// staysBelowRoot reports whether a key includes the root of both tables, as the keys of "lockstep generate" include the team.
func (p *plan) staysBelowRoot(k foreignKey) bool {
	child, parent := p.paths[k.child()], p.paths[k.parent()]
	return child != nil && parent != nil && p.isRoot(child.parent()) && p.isRoot(parent.parent()) &&
		slices.ContainsFunc(k, func(c keyColumn) bool { return child.has(c.Name) && parent.has(c.Referred) })
}

// owners returns the keys through which rows of a table are deleted with the root. The root itself has its id as such a key.
func (p *plan) owners(table string) []foreignKey {
	if p.isRoot(table) {
		return []foreignKey{{{Child: table, Parent: table, Name: "id"}}}
	}
	return slices.DeleteFunc(slices.Clone(p.keys), func(k foreignKey) bool {
		return k.child() != table || !p.cascadesFromRoot(k) || p.staysBelowRoot(k)
	})
}

// rowsOf selects the rows whose key refers to the root, or to one of its rows.
func (p *plan) rowsOf(k foreignKey) statement.Query {
	id := cmp.Or(k[0].RowID, k[0].Name)
	q := statement.Query{Select: id, From: k.child(), ID: id}
	q.Where(p.refersToRoot(k), p.root.ID)
	return q
}

func (p *plan) refersToRoot(k foreignKey) string {
	if p.isRoot(k.parent()) {
		return k.child() + "." + k[0].Name + " = ?"
	}
	return "EXISTS (SELECT 1 FROM " + k.parent() + " WHERE " + k.join() + " AND " + p.refersToRoot(p.paths[k.parent()]) + ")"
}

// steps empties tables, each after those that refer to it. If rows refer to their own table, or tables to each other, it first clears those
// references. Tables that a circle of required references keeps get no step.
func (p *plan) steps(tables []string) []step {
	var steps []step
	var emptied []string
	for {
		var next []step
		for _, table := range tables {
			if some := p.stepsOf(table, emptied); some != nil && (next == nil || countOthers(some) < countOthers(next)) {
				next = some
			}
		}
		if next == nil {
			return steps
		}
		steps, emptied = append(steps, next...), append(emptied, next[len(next)-1].table)
	}
}

// stepsOf returns the steps that empty a table after some others. It returns nil if the table is among those, or if a row of the root can
// still have a required reference to it.
func (p *plan) stepsOf(table string, emptied []string) []step {
	if slices.Contains(emptied, table) {
		return nil
	}
	var steps []step
	for _, k := range p.keys {
		if k.parent() != table || slices.Contains(emptied, k.child()) {
			continue
		}
		for _, owner := range p.owners(k.child()) {
			clearing := step{table: k.child(), column: p.clearable(k), rows: p.rowsOf(owner)}
			if clearing.column == "" {
				return nil
			}
			clearing.rows.Where(clearing.column + " IS NOT NULL")
			steps = append(steps, clearing)
		}
	}
	for _, owner := range p.owners(table) {
		steps = append(steps, step{table: table, rows: p.rowsOf(owner)})
	}
	return steps
}

// clearable returns a column of a key that can be NULL while its row still belongs to the root, or "".
func (p *plan) clearable(k foreignKey) string {
	for _, c := range k {
		if c.IsNullable && !slices.ContainsFunc(p.owners(k.child()), func(owner foreignKey) bool { return owner.has(c.Name) }) {
			return c.Name
		}
	}
	return ""
}

// countOthers returns the number of steps for another table than that of the last step.
func countOthers(steps []step) int {
	count := 0
	for _, s := range steps {
		if s.table != steps[len(steps)-1].table {
			count++
		}
	}
	return count
}
