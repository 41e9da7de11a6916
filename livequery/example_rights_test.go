package livequery_test

import (
	"context"
	"database/sql"
	"fmt"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/runtime"
)

var TeamOrders = livequery.New("team_orders", countTeamOrders, "orders").
	RuleReads("memberships").Key("memberships", "team_id")

func countTeamOrders(ctx context.Context, tx *sql.Tx, team int64) (n int, err error) {
	err = tx.QueryRowContext(ctx, "SELECT count(*) FROM orders WHERE team_id = $1", team).Scan(&n)
	return n, err
}

// When any program deletes a membership, that user's open pages of the team get no further result.
func ExampleQuery_RuleReads() {
	var db *sql.DB // the application's pool
	isMember := func(ctx context.Context, team int64) error {
		const find = "SELECT EXISTS (SELECT 1 FROM memberships WHERE team_id = $1 AND user_id = $2)"
		var found bool
		if err := db.QueryRowContext(ctx, find, team, customerOf(ctx)).Scan(&found); err != nil {
			return fmt.Errorf("%w: %w", actors.ErrUndecided, err)
		}
		return actors.AllowIf(found)
	}
	_ = runtime.Config{Policy: actors.Rules(TeamOrders.Readers(isMember)), InstallTriggers: true}
}
