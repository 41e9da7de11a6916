package hub

import (
	"context"
	"errors"
	"log/slog"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/hub/guard"
	"github.com/lockstep-go/lockstep/internal/rule"
	"github.com/lockstep-go/lockstep/internal/wire"
	"github.com/lockstep-go/lockstep/realtime"
)

// access asks the application what a viewer may see.
type access struct {
	source    Source
	log       *slog.Logger
	subscribe realtime.SubscribeFunc // all middleware around the policies
	wrapped   bool                   // there is middleware
}

func newAccess(c Config) access {
	a := access{source: c.Source, log: c.Logger, wrapped: len(c.Subscribe) > 0}
	a.subscribe = a.askPolicies
	for i := len(c.Subscribe) - 1; i >= 0; i-- {
		a.subscribe = c.Subscribe[i](a.subscribe)
	}
	return a
}

// askPolicies is the innermost SubscribeFunc.
func (a *access) askPolicies(ctx context.Context, r actors.Request) error {
	ctx = rule.AsVisitor(ctx)
	check := new(rule.Check)
	if seen, ok := ctx.Value(seenKey{}).(*seenByPolicies); ok {
		seen.ctx, seen.check = ctx, check
	}
	if err := a.source.MaySubscribe(check.Context(ctx), r); err != nil {
		return err
	}
	r.Operation = actors.SnapshotOp
	return a.source.MayQuery(check.Context(ctx), r)
}

// seenKey is the key of a *seenByPolicies.
type seenKey struct{}

// seenByPolicies is how askPolicies has asked.
type seenByPolicies struct {
	ctx   context.Context
	check *rule.Check
}

// beginCheck asks whether the viewer in ctx may follow an actor. The context that it returns is the viewer's, with the values that the
// middleware added. An error or a panic refuses. A caller that asks about the actor's components right afterwards passes the check to query.
func (a *access) beginCheck(ctx context.Context, actor actors.Address) (context.Context, *rule.Check, error) {
	var seen seenByPolicies
	err := a.ask(context.WithValue(ctx, seenKey{}, &seen), actors.Request{Type: actor.Type, ID: actor.ID}, a.subscribe)
	check := seen.check
	seen.check = nil // the context lives as long as the subscription
	if !a.wrapped {
		return ctx, check, err
	}
	if err == nil && seen.ctx == nil {
		err = errors.New("middleware of Config.Subscribe must pass on a context that is made from its own")
		a.log.Error("a subscribe was refused", "type", actor.Type, "error", err)
	} else if errors.Is(err, actors.ErrUnauthorized) && seen.ctx == nil { // the runtime logs what the policies refuse
		a.log.Info("a subscribe was refused by middleware of Config.Subscribe", "type", actor.Type)
	}
	if err != nil {
		return nil, nil, err
	}
	return withValues{ctx, context.WithoutCancel(seen.ctx)}, check, nil
}

// query asks whether the viewer in ctx may see a component or value. The check may be nil.
func (a *access) query(ctx context.Context, check *rule.Check, actor actors.Address, operation string) error {
	return a.ask(ctx, actors.Request{Type: actor.Type, ID: actor.ID, Operation: operation}, func(ctx context.Context, r actors.Request) error {
		return a.source.MayQuery(check.Context(ctx), r)
	})
}

func (a *access) ask(ctx context.Context, r actors.Request, f realtime.SubscribeFunc) error {
	err := guard.Call(rule.AsVisitor(ctx), callTimeout, func(ctx context.Context) error { return f(ctx, r) })
	if err != nil && !errors.Is(err, actors.ErrUnauthorized) && ctx.Err() == nil {
		guard.Log(a.log, "a policy failed, which refuses", err, "type", r.Type, "operation", r.Operation)
	}
	return err
}

// refusalFor returns the reason with which a scope is refused after an error of a policy.
func refusalFor(err error) wire.Reason {
	if errors.Is(err, actors.ErrUndecided) {
		return wire.Undecided
	}
	return wire.Denied
}

// withValues is a context that ends like one and has the values of another.
type withValues struct {
	context.Context
	values context.Context
}

func (c withValues) Value(key any) any { return c.values.Value(key) }
