package runtime

// This file has what the runtime does for actors that belong to the rows of a table. Package table knows those rows.

import (
	"context"
	"errors"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/rule"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
)

var errNoRowHost = errors.New("actors of table.NewActor need a table.Engine: give its Jobs to the runtime, and call its method Attach before Run")

// AttachRows gives the runtime the engine of package table. Call it before Run, and before any other call.
func (rt engine) AttachRows(host untyped.RowHost) { rt.rows = host }

// RowTypes returns the actor types that belong to rows.
func (rt engine) RowTypes() (types []*actors.Definition) {
	for _, name := range rt.program.TypeNames {
		if def := rt.rowType(name); def != nil {
			types = append(types, def)
		}
	}
	return types
}

// rowType returns an actor type if it belongs to rows, and otherwise nil.
func (rt *Runtime) rowType(name string) *actors.Definition {
	if def := rt.program.Types[name]; def != nil && def.Row != nil {
		return def
	}
	return nil
}

// RowActors lists up to limit actors of a type, behind an id.
func (rt engine) RowActors(ctx context.Context, typ, after string, limit int) ([]store.Instance, error) {
	return rt.store.Instances(ctx, typ, after, limit)
}

// DestroyRowActor removes an actor with the transaction of ctx. It asks no policy.
func (rt engine) DestroyRowActor(ctx context.Context, a actors.Address) (store.Destroyed, error) {
	return rt.destroyInTx(ctx, untyped.TransactionIn(ctx), a)
}

// startRows is the part of Run that gives rows from before a deploy their runs.
func (rt *Runtime) startRows(ctx context.Context) error {
	if err := rt.rows.Start(ctx); err != nil {
		return err
	}
	<-ctx.Done()
	return nil
}

// admit denies a visitor the actor of a row that they may not read. It returns the ctx for the actor's own rules.
func (rt *Runtime) admit(ctx context.Context, r actors.Request) (context.Context, error) {
	switch def := rt.rowType(r.Type); {
	case def == nil || rule.IsServer(ctx):
		return ctx, nil
	case rt.rows == nil:
		return nil, &rule.Missing{Advice: errNoRowHost.Error()}
	default:
		return rt.rows.Admit(ctx, def, r.ID)
	}
}

// visitorOf returns the user who makes a call to the actor of a row. It is "" for other actors, and for the server.
func (rt *Runtime) visitorOf(ctx context.Context, c actors.Call) string {
	def := rt.rowType(c.Type)
	if def == nil || rt.rows == nil || rule.IsServer(ctx) || isOwnCall(ctx, c) {
		return ""
	}
	return rt.rows.UserOf(ctx, def)
}

// ActFor implements actor.Host.
func (h actionHost) ActFor(turn context.Context, a actors.Address, user string) (context.Context, error) {
	if h.rows == nil {
		return nil, errNoRowHost
	}
	ctx, cancel := h.withDeadline(context.Background()) // with the values of the turn, the action could send nothing
	defer cancel()
	defer context.AfterFunc(turn, cancel)()
	values, err := h.rows.ActFor(ctx, h.rowType(a.Type), a.ID, user)
	if err != nil {
		return nil, err
	}
	return context.WithoutCancel(values), nil
}
