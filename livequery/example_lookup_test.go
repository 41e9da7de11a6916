package livequery_test

import (
	"context"
	"database/sql"
	"fmt"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/realtime"
)

// paidRule lets only teams that have paid see their orders.
func paidRule(db *sql.DB) func(context.Context, int64) error {
	hasPaid := realtime.NewLookup(func(ctx context.Context, teams []int64) (map[int64]bool, error) {
		rows, err := db.QueryContext(ctx, `SELECT id FROM teams WHERE paid AND id = ANY ($1)`, teams)
		if err != nil {
			return nil, err
		}
		defer func() { _ = rows.Close() }()
		found := map[int64]bool{}
		for rows.Next() {
			var team int64
			if err := rows.Scan(&team); err != nil {
				return nil, err
			}
			found[team] = true
		}
		return found, rows.Err()
	})
	return func(ctx context.Context, team int64) error {
		paid, err := hasPaid.Get(ctx, team)
		if err != nil {
			return fmt.Errorf("%w: %w", actors.ErrUndecided, err)
		}
		return actors.AllowIf(paid)
	}
}

// On PostgreSQL, the regular checks of all open pages share the statements of this rule.
func ExampleQuery_Readers_lookup() {
	var db *sql.DB // of the application
	_ = actors.Rules(TeamOrders.Readers(paidRule(db)))
}
