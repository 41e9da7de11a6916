package rows

import (
	"cmp"
	"fmt"
	"slices"
	"sync"
)

// Registry has the Defs of a database by the names of their tables. It is safe for concurrent use, and nil has none.
type Registry struct {
	mu     sync.RWMutex
	byName map[string][]*Table
}

func (g *Registry) add(t *Table) {
	if g == nil {
		return
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.byName == nil {
		g.byName = map[string][]*Table{}
	}
	g.byName[t.def.Name] = append(slices.Clip(g.byName[t.def.Name]), t)
}

func (g *Registry) named(name string) []*Table {
	if g == nil {
		return nil
	}
	g.mu.RLock()
	defer g.mu.RUnlock()
	return g.byName[name]
}

// writerOf returns the Def through which a table is written. If several can be, it prefers that of the struct with a name. It returns nil
// if the table has no Def whose rows can be restored.
func (g *Registry) writerOf(name, structName string) *Table {
	defs := slices.DeleteFunc(slices.Clone(g.named(name)), func(t *Table) bool { return t.parent != nil || !t.hasLogs() })
	if len(defs) == 0 {
		return nil
	}
	i := slices.IndexFunc(defs, (*Table).isObserved)
	if i < 0 {
		i = slices.IndexFunc(defs, func(t *Table) bool { return t.def.Row.String() == structName })
	}
	return defs[max(i, 0)]
}

// checkWritable returns an error if a write would miss the hook or the history of another Def, or if the user's role is unknown.
func (r *Rows) checkWritable() error {
	for _, other := range r.def.Registry.named(r.def.Name) {
		if other = cmp.Or(other.parent, other); other != r.Table && (other.isObserved() || len(other.actorTypes) > 0) {
			return fmt.Errorf("write %s: the Def for %s has a History or a function of OnWrite, or its rows have actors, so write only through that one; "+
				"if it is for another database or another test, give each Scope its own table.Schema", r.def.Name, other.def.Row)
		}
	}
	return r.fault
}
