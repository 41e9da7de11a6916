package app

import (
	"context"
	"database/sql"
	"fmt"
	"time"

	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/runtime"
)

// What format 2 can store with migration 4: the triggers and counters of exact keys.

// SalesWithID counts the sales with one id. Only the triggers of its key make it read them again.
var SalesWithID = livequery.New("sales_with_id", countSalesWithID, "sales").Key("sales", "id").Every(time.Hour)

// CountKeys leaves changes of the ids 3 and 4 in the counters, and no sale.
const CountKeys = "INSERT INTO sales VALUES (3), (4); DELETE FROM sales"

// AddExactKeys adds the live query of this file to a configuration.
func AddExactKeys(cfg *runtime.Config) {
	cfg.Types = append(cfg.Types, SalesWithID)
}

func countSalesWithID(ctx context.Context, tx *sql.Tx, id int) (n int, err error) {
	err = tx.QueryRowContext(ctx, fmt.Sprint("SELECT count(*) FROM sales WHERE id = ", id)).Scan(&n)
	return n, err
}
