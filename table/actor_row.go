package table

// This file has the parts of a row's actor that need no type parameter: who may reach it, and how it changes its row.

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"reflect"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/rule"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/table/internal/rows"
	"github.com/lockstep-go/lockstep/web"
)

// rowOwner is the table of an actor type.
type rowOwner struct {
	*rows.ActorType
	table      *untypedTable
	query      string // the One whose rule decides who reads a row
	row, scope reflect.Type
}

func newRowOwner(def *actors.Definition, t *untypedTable, one *actors.Definition, row, scope reflect.Type) {
	def.BelongTo(&rowOwner{t.AddActorType(def), t, one.Name, row, scope}, one)
}

// ownerOf panics unless the actors belong to rows of this struct, with this type of scope. Either type may be nil.
func ownerOf(def *actors.Definition, caller string, row, scope reflect.Type) *rowOwner {
	if def.Row == nil {
		panic(fmt.Sprintf("table.%s: the actors of %s belong to no row: define them with table.NewActor", caller, def.Name))
	}
	o := def.Row.Table.(*rowOwner)
	if row != nil && row != o.row || scope != nil && scope != o.scope {
		panic(fmt.Sprintf("table.%s: the actors of %s belong to a %v in a scope of the type %v, so its function must take those", caller, def.Name, o.row, o.scope))
	}
	return o
}

func (o *rowOwner) runWhile(workflow string, isNil bool, condition func(row any) bool) {
	if isNil || o.Condition != nil {
		panic("table.RunWhile: the actors of " + o.Name + " can have one condition, which must not be nil: define a second actor for another")
	}
	o.Row.Workflow, o.Condition = workflow, condition
}

// update is the commit action of NewUpdate.
func (o *rowOwner) update(ctx context.Context, tx *sql.Tx, change rows.Hook) error {
	action := untyped.AttemptIn(ctx)
	step, id := action.Step, action.Actor.ID
	if action.IsOfRun && step == nil { // a refusal would block the run, and with it the notice that cancels it
		return actors.Permanent(fmt.Errorf("a workflow has staged the update %s: use its method Call there", action.Name))
	}
	scope, exists, err := o.table.ScopeOf(ctx, tx, id)
	if err != nil {
		return err
	}
	w := rows.Write{Kind: rows.Update, User: action.User, Before: o.table.NewRow(), After: o.table.NewRow(), Store: refuseStore}
	if exists {
		seen, isLocked := o.table.In(scope), false
		if action.User != "" {
			seen = o.table.ofUser(ctx, scope)
		}
		err := seen.Update(ctx, tx, id, w.After, func() error {
			if isLocked = true; step != nil && !step.Compensates {
				if err := o.CheckStep(ctx, tx, id, step.Period, w.After); err != nil {
					return err
				}
			}
			w.Scope, w.Before = scope, rows.CopyOf(w.After)
			seen.Detach(w.Before)
			return change(ctx, tx, w)
		})
		if _, isGone := errors.AsType[*web.Error](err); isLocked || !isGone {
			return asRejection(err)
		}
	}
	switch {
	case step == nil:
		return o.table.RejectDeleted()
	case step.Compensates:
		return asRejection(change(ctx, tx, w))
	}
	return o.CheckStep(ctx, tx, id, step.Period, nil)
}

func refuseStore() error {
	return errors.New("the function of NewUpdate cannot call Write.Store: the row is stored when the function returns")
}

// asRejection turns what a form would show to its user into a rejection, because another attempt would end alike.
func asRejection(err error) error {
	if failure, ok := errors.AsType[*web.Error](err); ok && failure.Status < http.StatusInternalServerError {
		return actors.Reject(failure.Code, failure.Text)
	}
	if errors.Is(err, actors.ErrUnauthorized) && !errors.Is(err, actors.ErrUndecided) {
		return actors.Reject(web.CodeForbidden, "You do not have permission to do this.") // package web translates that
	}
	return err
}

// ActorType implements rowcheck.Host.
func (h *host) ActorType(name string) *rows.ActorType {
	if def := h.Runtime().Definition(name); def != nil && def.Row != nil {
		return def.Row.Table.(*rowOwner).ActorType
	}
	return nil
}

// Start implements untyped.RowHost.
func (h *host) Start(ctx context.Context) error { return h.checks.Begin(ctx) }

// UserOf implements untyped.RowHost.
func (h *host) UserOf(ctx context.Context, d *actors.Definition) string {
	return d.Row.Table.(*rowOwner).table.scope.users.idIn(ctx)
}

// Admit implements untyped.RowHost.
func (h *host) Admit(ctx context.Context, d *actors.Definition, id string) (context.Context, error) {
	o := d.Row.Table.(*rowOwner)
	if !h.Runtime().IsQuery(o.query) {
		return nil, &rule.Missing{Advice: "add a rule for the readers of " + o.query + ", because the actors of " + d.Name + " belong to its rows"}
	}
	scope, exists, err := h.scopeOf(ctx, o.table, id)
	if err != nil || !exists {
		return nil, errors.Join(actors.ErrUnauthorized, err)
	}
	ctx, whole, err := o.table.viewers.withRole(ctx, scope)
	if err != nil {
		return nil, err
	}
	_, viewer, _ := o.table.viewers.least(ctx, scope)                            // ctx knows the role
	ref, _ := json.Marshal(RowRef[string]{Scope: scope, Viewer: viewer, ID: id}) // strings can always be encoded
	if err := h.Runtime().MayQuery(ctx, actors.Request{Type: o.query, ID: string(ref), Operation: actors.SnapshotOp}); err != nil {
		return nil, err
	}
	if o.table.scope.rules().RestrictionsOf(whole).Narrows(o.table.def.Name) {
		var visible map[string]bool
		err := h.read(ctx, func(db Querier) (err error) {
			visible, err = o.table.In(scope).SeenBy(whole, nil).VisibleAmong(ctx, db, []string{id})
			return err
		})
		if err != nil || !visible[id] {
			return nil, errors.Join(actors.ErrUnauthorized, err)
		}
	}
	return untyped.WithAdmitted(ctx, actors.Address{Type: d.Name, ID: id}, scope), nil
}

// ActFor implements untyped.RowHost.
func (h *host) ActFor(ctx context.Context, d *actors.Definition, id, user string) (context.Context, error) {
	t := d.Row.Table.(*rowOwner).table
	if h.cfg.AsUser == nil {
		return nil, actors.Permanent(fmt.Errorf("a handler of %s writes for a visitor, so table.Config needs AsUser", d.Name))
	}
	ctx, err := h.cfg.AsUser(ctx, user)
	if err != nil {
		return nil, asRejection(err)
	}
	scope, exists, err := h.scopeOf(ctx, t, id)
	if err != nil || !exists {
		return ctx, err
	}
	ctx, _, err = t.viewers.withRole(ctx, scope)
	return ctx, asRejection(err)
}

func (h *host) scopeOf(ctx context.Context, t *untypedTable, id string) (scope string, exists bool, err error) {
	err = h.read(ctx, func(db Querier) (err error) {
		scope, exists, err = t.ScopeOf(ctx, db, id)
		return err
	})
	return scope, exists, err
}

// read uses the transaction of ctx if it has one. That may have inserted the row, and all other connections may be waiting for it.
func (h *host) read(ctx context.Context, read func(Querier) error) (err error) {
	if tx := untyped.TransactionIn(ctx); tx != nil {
		err = untyped.LendSQL(ctx, tx, func(tx *sql.Tx) error { return read(tx) })
	} else {
		err = read(h.cfg.DB)
	}
	if err != nil {
		return fmt.Errorf("%w: read the row of an actor: %w", actors.ErrUndecided, err)
	}
	return nil
}
