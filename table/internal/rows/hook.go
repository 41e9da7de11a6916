package rows

import (
	"cmp"
	"context"
	"database/sql"
	"fmt"
	"slices"
)

// maxHookDepth ends hooks that call each other without end.
const maxHookDepth = 100

// Write is table.Write with pointers to rows.
type Write struct {
	Kind          Kind
	Scope, User   string
	Before, After any
	Store         func() error
}

// Hook is a function of table.Table.OnWrite.
type Hook func(context.Context, *sql.Tx, Write) error

// AddHook makes a hook run after the earlier ones.
func (t *Table) AddHook(hook Hook) {
	t.addingHook.Lock()
	defer t.addingHook.Unlock()
	var hooks []Hook
	if earlier := t.hooks.Load(); earlier != nil {
		hooks = slices.Clip(*earlier)
	}
	t.hooks.Store(new(append(hooks, hook)))
}

// isObserved reports whether a write needs the row as it was before.
func (t *Table) isObserved() bool {
	return t.def.History || t.seesEachRow()
}

// seesEachRow reports whether a hook or a condition must see each written row.
func (t *Table) seesEachRow() bool {
	return t.hooks.Load() != nil || t.hasConditions()
}

// outerWritesKey is the key of the writes whose hooks are running, from the outermost.
type outerWritesKey struct{}

func outerWrites(ctx context.Context) []*write {
	writes, _ := ctx.Value(outerWritesKey{}).([]*write)
	return writes
}

func withOuterWrite(ctx context.Context, w *write) context.Context {
	return context.WithValue(ctx, outerWritesKey{}, append(slices.Clip(outerWrites(ctx)), w))
}

// isWithin reports whether a write of the same row has led to this one, and meets a condition.
func (w *write) isWithin(ctx context.Context, condition func(outer *write) bool) bool {
	return slices.ContainsFunc(outerWrites(ctx), func(outer *write) bool {
		return outer.all.Table == w.all.Table && outer.id == w.id && condition(outer)
	})
}

// meetsAbsentRow reports whether the row is being deleted, or is not quite back. Neither its hook nor its history sees such a write,
// because the deletion and the restore each count the row as a whole.
func (w *write) meetsAbsentRow(ctx context.Context) bool {
	return w.isWithin(ctx, func(outer *write) bool { return outer.isAbsent })
}

// forMessages returns the rows that a message may name. A write reaches all rows, but its errors go to the user who has begun it.
func (r *Rows) forMessages(ctx context.Context) *Rows {
	named := *r
	named.restrictions = cmp.Or(r.restrictions, r.ofUser)
	if outer := outerWrites(ctx); len(outer) > 0 {
		named.restrictions = cmp.Or(named.restrictions, outer[0].all.ofUser)
	}
	return &named
}

func (w *write) callHook(ctx context.Context, tx *sql.Tx, store func() error) error {
	hooks := w.all.hooks.Load()
	if hooks == nil || w.meetsAbsentRow(ctx) {
		return nil
	}
	if depth := len(outerWrites(ctx)); depth >= maxHookDepth {
		return fmt.Errorf("write %s: functions of OnWrite have called each other %d times; to change its own row, such a function sets Write.After", w.all.def.Name, depth)
	}
	for _, hook := range *hooks {
		before := CopyOf(w.before) // the history and the next hook need it as it was
		w.all.Detach(before)
		seen := Write{Kind: w.kind, Scope: w.all.scope, User: w.all.writer(ctx), Before: before, After: w.row, Store: store}
		if err := hook(withOuterWrite(ctx, w), tx, seen); err != nil {
			return err
		}
	}
	return nil
}
