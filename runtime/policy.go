package runtime

import (
	"context"
	"errors"
	"fmt"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/rule"
	"github.com/lockstep-go/lockstep/internal/usererror"
	"github.com/lockstep-go/lockstep/runtime/internal/telemetry"
)

// allowed asks the Message policy, or the Query policy about an operation that only reads.
func (rt *Runtime) allowed(ctx context.Context, reads bool, r actors.Request) error {
	if reads {
		return rt.MayQuery(ctx, r)
	}
	return rt.MayMessage(ctx, r)
}

// MayMessage asks the Message policy.
func (rt engine) MayMessage(ctx context.Context, r actors.Request) error {
	return rt.ask(ctx, "Message", rt.cfg.Policy.Message, r)
}

// MaySubscribe asks the Subscribe policy.
func (rt engine) MaySubscribe(ctx context.Context, r actors.Request) error {
	return rt.askToRead(ctx, "Subscribe", rt.cfg.Policy.Subscribe, r)
}

// MayQuery asks the Query policy.
func (rt engine) MayQuery(ctx context.Context, r actors.Request) error {
	return rt.askToRead(ctx, "Query", rt.cfg.Policy.Query, r)
}

// askToRead is ask for a request that may be about a live query. It adds the query's parameters, and prefers the policy of its group.
func (rt *Runtime) askToRead(ctx context.Context, name string, policy func(context.Context, actors.Request) error, r actors.Request) (err error) {
	if q := rt.queries.Find(r.Type); q != nil {
		if r.Input, err = rt.queries.Parameters(q, r.ID); err != nil {
			return err
		}
		if q.Policy != nil {
			policy = q.Policy
		}
	}
	rule.NotePolicy(ctx, policy)
	return rt.ask(ctx, name, policy, r)
}

// ask asks the function of actors.Policy that has this name. A function that is nil or panics denies access. The error
// wraps ErrUnauthorized and the policy's own error.
func (rt *Runtime) ask(ctx context.Context, name string, policy func(context.Context, actors.Request) error, r actors.Request) (err error) {
	hasUnusedRule := rt.reportUnusedRule(ctx, name, r)
	if policy == nil {
		showDenial(r, "access was denied because actors.Policy."+name+" is not set: set Policy in runtime.Config to the result of actors.Rules")
		rt.emit.AccessDenied(ctx, telemetry.PolicyMissing, name, r, telemetry.Failure{})
		return actors.ErrUnauthorized
	}
	defer func() {
		if p := recover(); p != nil {
			rt.emit.AccessDenied(ctx, telemetry.PolicyPanicked, name, r, telemetry.FailureOf(usererror.NewPanicked(p)))
			err = actors.ErrUnauthorized
		}
	}()
	admitted, err := rt.admit(ctx, r)
	if err == nil {
		err = policy(admitted, r)
	}
	if err = usererror.Checked(err); err == nil {
		return nil
	}
	if missing, ok := errors.AsType[*rule.Missing](err); ok {
		rt.emit.AccessDenied(ctx, telemetry.RuleMissing, name, r, telemetry.Failure{Text: missing.Advice})
		if !hasUnusedRule {
			showDenial(r, "access was denied because the policy has no rule for this: "+missing.Advice)
		}
	} else if _, ok := errors.AsType[*usererror.Broken](err); ok {
		rt.emit.AccessDenied(ctx, telemetry.PolicyPanicked, name, r, telemetry.FailureOf(err))
	} else if ctx.Err() == nil { // otherwise the caller left before the policy could decide
		rt.emit.AccessDenied(ctx, telemetry.PolicyRefused, name, r, telemetry.Failure{})
	}
	if errors.Is(err, actors.ErrUnauthorized) {
		return err
	}
	return fmt.Errorf("%w: %w", actors.ErrUnauthorized, err)
}
