package main

import (
	"context"

	"github.com/lockstep-go/lockstep/actors"
)

// The ways in which an open page can lose a right. Their rule looks up one row by its primary key.
const (
	atRecheck     = "only the recheck"
	withRuleReads = "RuleReads"
	withBy        = "By on the component"
)

// rightsDesigns replace the designs with -rights.
var rightsDesigns = []design{{withRuleReads, followSocket, nil}, {atRecheck, followSocket, nil}, {withBy, followSocket, nil}}

// guard prepares the live query for a design, and returns its policy.
func (s *server) guard(ctx context.Context, design string) actors.Policy {
	switch design {
	case withRuleReads:
		orders.RuleReads("members").Key("members", "filter")
	case withBy:
		orderRows = orderRows.By(func(context.Context) string { return "" })
	case atRecheck:
	default:
		return actors.InsecureAllowAll()
	}
	must(s.pool.Exec(ctx, `CREATE TABLE members (filter int PRIMARY KEY)`))
	must(s.pool.Exec(ctx, `INSERT INTO members SELECT DISTINCT filter FROM orders`))
	return actors.Rules(orders.Readers(func(ctx context.Context, filter int) error {
		queries.Add(1)
		return s.pool.QueryRow(ctx, `SELECT filter FROM members WHERE filter = $1`, filter).Scan(&filter)
	}))
}
