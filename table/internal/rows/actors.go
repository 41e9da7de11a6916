package rows

// This file notifies the actors of rows about writes, and finds the row of an actor. Such an actor has the id of its row, and no scope.

import (
	"cmp"
	"context"
	"database/sql"
	"fmt"
	"log/slog"
	"slices"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/internal/usererror"
	"github.com/lockstep-go/lockstep/internal/writeclient"
	"github.com/lockstep-go/lockstep/table/internal/statement"
)

// ActorType is an actor type that belongs to the rows of a table. It does not change after the program has initialized.
type ActorType struct {
	*actors.Definition
	Table *Table
	// Condition is that of table.RunWhile, or nil. It gets a pointer to a row.
	Condition func(row any) bool
}

// AddActorType must be called while the program initializes.
func (t *Table) AddActorType(def *actors.Definition) *ActorType {
	a := &ActorType{Definition: def, Table: t}
	t.actorTypes = append(t.actorTypes, a)
	return a
}

// hasConditions reports whether each write can start or cancel a run.
func (t *Table) hasConditions() bool {
	return slices.ContainsFunc(t.actorTypes, func(a *ActorType) bool { return a.Condition != nil })
}

// Meets reports whether a row meets the condition. That sees the row as a list has it, without its lines.
func (a *ActorType) Meets(row any) bool {
	row = CopyOf(row)
	for _, lines := range a.Table.lines {
		lines.In(row).SetZero()
	}
	return a.Condition(row)
}

// TryMeets is Meets that returns a panic as an error. One stored row must not stop a job, or the write that repairs it.
func (a *ActorType) TryMeets(row any) (isMet bool, err error) {
	defer usererror.Catch(&err)
	return a.Meets(row), nil
}

func (a *ActorType) address(id string) actors.Address { return actors.Address{Type: a.Name, ID: id} }

// notify sends notices with the transaction of ctx.
func (a *ActorType) notify(ctx context.Context, notices []actors.Call, options ...actors.CallOption) error {
	var calls []actors.Call
	for _, call := range notices {
		if err := actors.CheckID(call.ID); err != nil { // the key of an existing table
			slog.ErrorContext(ctx, "a row has no actor, because its id is too long for one", "table", a.Table.def.Name, "type", a.Name, "error", err)
			continue
		}
		for _, option := range options {
			option(&call)
		}
		calls = append(calls, call)
	}
	if len(calls) == 0 {
		return nil
	}
	told, err := writeclient.Of(ctx).TellManyCall(ctx, calls)
	for _, one := range told {
		err = cmp.Or(err, one.Err)
	}
	if err != nil {
		return fmt.Errorf("notify the actor %s of a row of %s: %w", a.Name, a.Table.def.Name, err)
	}
	return nil
}

// End cancels the runs and the reminders of actors whose rows are gone.
func (a *ActorType) End(ctx context.Context, tx *sql.Tx, ids ...string) error {
	if err := a.EndPeriods(ctx, tx, ids...); err != nil {
		return err
	}
	notices := make([]actors.Call, len(ids))
	for i, id := range ids {
		notices[i] = untyped.RowNotice{Change: untyped.RowDeleted}.Call(a.address(id))
	}
	if ctx.Value(writtenKey{}) != nil { // as in the undo of an import
		return a.notify(ctx, notices, actors.LowPriority())
	}
	return a.notify(ctx, notices)
}

// notifyActors runs after a row was stored. Of writes that hooks nest for one row, only the outermost counts.
func (w *write) notifyActors(ctx context.Context, tx *sql.Tx) error {
	t := w.all.Table
	if len(t.actorTypes) == 0 || w.isWithin(ctx, func(*write) bool { return true }) {
		return nil
	}
	for _, a := range t.actorTypes {
		if w.kind != Update || a.Condition == nil {
			continue
		}
		// Other SQL or an earlier build may have made the row leave the condition, and this write must begin a new period then.
		if wasMet, err := a.TryMeets(w.before); err == nil && !wasMet && a.Meets(w.row) {
			if err := a.Follow(ctx, tx, []any{w.before}); err != nil {
				return err
			}
		}
	}
	return w.all.followWritten(ctx, tx, []string{w.id})
}

// destroyEarlierActors runs after an insert. In an existing table, its key can have been that of a deleted row, even of another scope.
func (t *Table) destroyEarlierActors(ctx context.Context, tx *sql.Tx, id string) error {
	if !t.IsExisting() {
		return nil
	}
	for _, a := range t.actorTypes {
		if _, err := writeclient.ForHook(ctx).DestroyCall(ctx, a.Name, id); err != nil {
			return err
		}
		if err := a.EndPeriods(ctx, tx, id); err != nil {
			return err
		}
	}
	return nil
}

// followWritten compares rows that the transaction has written with the conditions. It reads them, because the database knows their
// defaults, sums and expressions.
func (r *Rows) followWritten(ctx context.Context, tx *sql.Tx, ids []string, options ...actors.CallOption) error {
	if !r.hasConditions() {
		return nil
	}
	if later, ok := ctx.Value(writtenKey{}).(written); ok {
		key := scopeOfTable{r.Table, r.scope}
		later[key] = append(later[key], ids...)
		return nil
	}
	var stored []any
	if err := r.EachAmong(ctx, tx, ids, func(_ string, row any) { stored = append(stored, row) }); err != nil {
		return err
	}
	for _, a := range r.actorTypes {
		if a.Condition != nil {
			if err := a.Follow(ctx, tx, stored, options...); err != nil {
				return err
			}
		}
	}
	return nil
}

// written has the ids of the rows that InBulk has yet to follow. A savepoint may have undone their writes.
type written map[scopeOfTable][]string

type (
	writtenKey   struct{}
	scopeOfTable struct {
		table *Table
		scope string
	}
)

// InBulk calls work, which writes many rows, and then starts and cancels their runs with few statements. Those wait behind all other messages.
func InBulk(ctx context.Context, tx *sql.Tx, work func(context.Context) error) error {
	all := written{}
	if err := work(context.WithValue(ctx, writtenKey{}, all)); err != nil {
		return err
	}
	for of, ids := range all {
		if err := of.table.In(of.scope).followWritten(ctx, tx, slices.Compact(slices.Sorted(slices.Values(ids))), actors.LowPriority()); err != nil {
			return err
		}
	}
	return nil
}

// notifyDeleted runs after rows were deleted.
func (t *Table) notifyDeleted(ctx context.Context, tx *sql.Tx, ids []string) error {
	for _, a := range t.actorTypes {
		if err := a.End(ctx, tx, ids...); err != nil {
			return err
		}
	}
	return nil
}

// inAllScopes selects some SQL of all rows of the table.
func (t *Table) inAllScopes(selected string) statement.Query {
	return statement.Query{Select: selected, From: t.aliased() + " " + t.def.Joins + "\n", ID: t.id.SQL(t.def.Alias)}
}

// ScopeOf returns the scope of a row, and reports whether the row exists.
func (t *Table) ScopeOf(ctx context.Context, db statement.Querier, id string) (scope string, exists bool, err error) {
	q := t.inAllScopes("''")
	if t.scopeColumn != "" {
		q.Select = "COALESCE(CAST(" + t.def.Alias + "." + statement.Quote(t.scopeColumn) + " AS text), '')"
	}
	q.WhereKey(t.keyType(), id)
	found, err := statement.Values[string](ctx, db, q, "")
	if err != nil || len(found) == 0 {
		return "", false, err
	}
	return found[0], true, nil
}

// EachAfter calls visit for up to limit rows of all scopes, in the order of their keys. It begins behind an id, unless that is "".
func (t *Table) EachAfter(ctx context.Context, db statement.Querier, id string, limit int, visit func(id string, row any)) error {
	q := t.inAllScopes(t.selected)
	if q.Order = " ORDER BY " + q.ID; id != "" {
		key, _ := t.keyType().Stored(id)
		q.Where(q.ID+" > ?", key)
	}
	return q.Each(ctx, db, statement.Limit(limit, 0), func(result *sql.Rows) error {
		row := t.NewRow()
		if err := scan(result, t.columns, row); err != nil {
			return err
		}
		visit(t.IDOf(row), row)
		return nil
	})
}

// LockInAnyScope locks a row and reads it without its lines. It returns nil if there is none.
func (t *Table) LockInAnyScope(ctx context.Context, tx *sql.Tx, id string) (row any, err error) {
	scope, exists, err := t.ScopeOf(ctx, tx, id)
	if err != nil || !exists {
		return nil, err
	}
	r := t.In(scope)
	if err := r.lock(ctx, tx, []string{id}); err != nil {
		return nil, err
	}
	err = r.EachAmong(ctx, tx, []string{id}, func(_ string, found any) { row = found })
	return row, err
}

// Presence says whether a row exists.
type Presence int

// The values of a Presence.
const (
	Gone Presence = iota
	Restorable
	Present
)

// PresenceOf finds rows of all scopes. It takes one statement, because a restore moves a row from one table to the other.
func (t *Table) PresenceOf(ctx context.Context, db statement.Querier, ids []string) (map[string]Presence, error) {
	present := t.inAllScopes("")
	present.WhereKey(t.keyType(), ids...)
	text := fmt.Sprintf("SELECT CAST(%s AS text) AS row_key, %d AS presence FROM %s WHERE %s", present.ID, Present, t.aliased(), present.Condition())
	q := statement.Query{Select: "row_key, presence", Args: present.Args}
	if t.hasLogs() {
		text += fmt.Sprintf(" UNION ALL SELECT row_id, %d FROM deleted_rows WHERE %s AND row_id IN %s", Restorable, q.Bind("table_name = ?", t.def.Name), q.BindIDs(0, ids...))
	}
	q.From = "(" + text + ") found"
	found := map[string]Presence{}
	err := q.Each(ctx, db, "", func(result *sql.Rows) error {
		var id string
		var p Presence
		err := result.Scan(&id, &p)
		if p == Present {
			id = t.keyType().IDOf(id)
		}
		found[id] = max(found[id], p)
		return err
	})
	return found, err
}

// RejectDeleted returns the rejection of a message whose row is gone.
func (t *Table) RejectDeleted() error { return actors.Reject("deleted", t.locale.Say(textDeleted)) }
