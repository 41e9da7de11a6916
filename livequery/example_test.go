package livequery_test

import (
	"context"
	"database/sql"
	"fmt"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
)

var MyOrders = livequery.New("my_orders", countOrders, "orders").Key("orders", "customer_id")

func countOrders(ctx context.Context, tx *sql.Tx, customer int64) (n int, err error) {
	err = tx.QueryRowContext(ctx, "SELECT count(*) FROM orders WHERE customer_id = $1", customer).Scan(&n)
	return n, err
}

// customerOf stands for the application's lookup of the session.
func customerOf(context.Context) int64 { return 7 }

// Customers see their own orders only.
var policy = actors.Rules(
	MyOrders.Readers(func(ctx context.Context, customer int64) error { return actors.AllowIf(customer == customerOf(ctx)) }),
)

// The rule gets the parameters that a page passes to MyOrders.With. An application does not call the policy itself: this example does so
// in place of the runtime.
func Example_policy() {
	for _, customer := range []int64{7, 8} {
		fmt.Println(customer, policy.Query(context.Background(), actors.Request{Type: "my_orders", Input: customer}))
	}
	// Output:
	// 7 <nil>
	// 8 not allowed
}
