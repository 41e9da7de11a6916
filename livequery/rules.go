package livequery

import (
	"context"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/rule"
)

// Readers returns the rule for who may see the result of the query and its updates, for actors.Rules. The function gets the parameters. All
// viewers with equal parameters share one result, so the parameters must contain what the right depends on, such as the owner or the tenant.
func (q *Query[P, T]) Readers(allow func(ctx context.Context, parameters P) error) actors.Rule {
	if allow == nil {
		return rule.New(q.readers(), nil)
	}
	return rule.New(q.readers(), rule.ByInput(func(ctx context.Context, _ string, parameters P) error { return allow(ctx, parameters) }))
}

// Public returns a rule that lets every visitor see the query, with all parameters that a page gives it.
func (q *Query[P, T]) Public() actors.Rule { return rule.New(q.readers(), rule.Allow) }

func (q *Query[P, T]) readers() rule.Subject { return rule.Subject{Right: rule.Read, Type: q.Name()} }
