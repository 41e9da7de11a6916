package purge

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/table/internal/foreignkey"
	"github.com/lockstep-go/lockstep/table/internal/statement"
)

// plan knows the rows that ON DELETE CASCADE would delete with a root. It has the names of tables as SQL needs them.
type plan struct {
	root  Root
	keys  []*foreignkey.Key          // those that lead to the root's table, or to one of paths
	paths map[string]*foreignkey.Key // by table, the first key of the shortest cascade that leads from it to the root's table
}

// step deletes the root's rows of a table. If it has a column, it only sets that to NULL.
type step struct {
	table, column string
	rows          statement.Query
}

// newPlan finds the tables by their foreign keys. It leaves out those from which the application may not delete.
func newPlan(ctx context.Context, db statement.Querier, root Root) (*plan, error) {
	keys, err := foreignkey.All(ctx, db)
	if err != nil {
		return nil, err
	}
	keys = slices.DeleteFunc(keys, func(k *foreignkey.Key) bool { return !k.MayDelete })
	p := &plan{root: root, keys: keys, paths: map[string]*foreignkey.Key{}}
	for {
		next := map[string]*foreignkey.Key{}
		for _, k := range keys {
			if p.paths[k.Child] == nil && p.cascadesFromRoot(k) {
				next[k.Child] = k
			}
		}
		if len(next) == 0 { // the other keys can be thousands, of other schemas
			p.keys = slices.DeleteFunc(keys, func(k *foreignkey.Key) bool { return p.paths[k.Parent] == nil && !p.isRoot(k.Parent) })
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
func (p *plan) cascadesFromRoot(k *foreignkey.Key) bool {
	if !k.Cascades() || p.isRoot(k.Child) || k.Child == k.Parent {
		return false
	}
	if p.isRoot(k.Parent) {
		return k.LeadsToID()
	}
	return p.paths[k.Parent] != nil
}

// staysBelowRoot reports whether a key includes the root of both tables, as the keys of "lockstep generate" include the team.
func (p *plan) staysBelowRoot(k *foreignkey.Key) bool {
	child, parent := p.paths[k.Child], p.paths[k.Parent]
	return child != nil && parent != nil && p.isRoot(child.Parent) && p.isRoot(parent.Parent) &&
		slices.ContainsFunc(k.Columns, func(c foreignkey.Column) bool { return child.Has(c.Name) && parent.Has(c.Referred) })
}

// owners returns the keys through which rows of a table are deleted with the root. The root itself has its id as such a key.
func (p *plan) owners(table string) []*foreignkey.Key {
	if p.isRoot(table) {
		return []*foreignkey.Key{{Child: table, Parent: table, Columns: []foreignkey.Column{{Name: "id"}}}}
	}
	return slices.DeleteFunc(slices.Clone(p.keys), func(k *foreignkey.Key) bool {
		return k.Child != table || !p.cascadesFromRoot(k) || p.staysBelowRoot(k)
	})
}

// rowsOf selects the rows whose key refers to the root, or to one of its rows.
func (p *plan) rowsOf(k *foreignkey.Key) statement.Query {
	id := cmp.Or(k.RowID, statement.Quote(k.Columns[0].Name))
	q := statement.Query{Select: id, From: k.Child, ID: id}
	q.Where(p.refersToRoot(k), p.root.ID)
	return q
}

func (p *plan) refersToRoot(k *foreignkey.Key) string {
	if p.isRoot(k.Parent) {
		return k.Child + "." + statement.Quote(k.Columns[0].Name) + " = ?"
	}
	return "EXISTS (SELECT 1 FROM " + k.Parent + " WHERE " + k.Join(k.Child, k.Parent) + " AND " + p.refersToRoot(p.paths[k.Parent]) + ")"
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
		if k.Parent != table || slices.Contains(emptied, k.Child) {
			continue
		}
		for _, owner := range p.owners(k.Child) {
			clearing := step{table: k.Child, column: p.clearable(k), rows: p.rowsOf(owner)}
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
func (p *plan) clearable(k *foreignkey.Key) string {
	for _, c := range k.Columns {
		if c.IsClearable && !slices.ContainsFunc(p.owners(k.Child), func(owner *foreignkey.Key) bool { return owner.Has(c.Name) }) {
			return statement.Quote(c.Name)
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
