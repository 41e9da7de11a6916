package main

import (
	"context"
	"slices"

	"github.com/lockstep-go/lockstep/actors"
)

// policy joins the rules, which stand beside what they protect. All visitors see the stock, use their own cart, and see their own orders.
// Administrators also use the back office and the dashboard. What has no rule is denied.
//
// Messages between actors need no rule. Neither do the calls that the shop makes with actors.AsServer: at its start, and for a notice of the
// payment service.
var policy = actors.Rules(slices.Concat(stockRules, cartRules, orderRules, orderListRules, officeRules, signInRules, operatorRules)...)

// operatorRules let administrators use the dashboard, and operators "shop admin". All visitors may see the page of the public demo.
var operatorRules = []actors.Rule{
	actors.Operators(func(ctx context.Context, r actors.AdminRequest) error {
		return actors.AllowIf(visitorOf(ctx).IsStaff() || isOperator(ctx) || r == showDemo)
	}),
}

type operatorKey struct{}

// asOperator returns the context for "shop admin". With actors.AsServer, the command "tell" could send every message, such as the
// confirmation of a payment.
func asOperator(ctx context.Context) context.Context {
	return context.WithValue(ctx, operatorKey{}, true)
}

func isOperator(ctx context.Context) bool { return ctx.Value(operatorKey{}) != nil }

// staffMayRead is the rule for the actors, components and live queries that only administrators see.
func staffMayRead[ID any](ctx context.Context, _ ID) error {
	return actors.AllowIf(visitorOf(ctx).IsStaff())
}

// fromStaff is the rule for the messages that only administrators send.
func fromStaff[In any](ctx context.Context, _ string, _ In) error {
	return actors.AllowIf(visitorOf(ctx).IsStaff())
}
