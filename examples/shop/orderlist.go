package main

import (
	"context"
	"database/sql"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
)

// The back office lists and sums orders with SQL. Each order writes its row of the table "orders" in the transaction that commits its
// state, and two live queries follow that table.
var (
	SaveOrder = actors.CommitAction(Orders, "save_order", saveOrder)

	LatestOrders = livequery.New("latest_orders", latestOrders, "orders")
	Totals       = livequery.New("order_totals", orderTotals, "orders")
)

var orderListRules = []actors.Rule{
	LatestOrders.Readers(staffMayRead),
	Totals.Readers(staffMayRead),
}

// listedOrders is the number of orders that the back office shows.
const listedOrders = 60

// OrderRow is one row of the table "orders".
type OrderRow struct {
	ID       string      `json:"id"`
	Customer string      `json:"customer"`
	Pieces   int         `json:"pieces"`
	Total    Money       `json:"total"`
	Status   OrderStatus `json:"status"`
	At       time.Time   `json:"at,omitzero"`
}

// Key identifies a row of the list.
func (r OrderRow) Key() string { return r.ID }

// OrderTotals are the numbers at the top of the back office.
type OrderTotals struct {
	Revenue Money // of all paid orders; without a currency until the first order is placed
	Paid    int
	Open    int // orders that have not ended
}

// saveOrder performs SaveOrder. Only the status of an order changes after it was placed.
func saveOrder(ctx context.Context, tx *sql.Tx, c actors.Committing[OrderRow]) (actors.None, error) {
	r := c.In
	_, err := tx.ExecContext(ctx, `
		INSERT INTO orders (id, customer, pieces, total, currency, status, placed_at) VALUES (?, ?, ?, ?, ?, ?, ?)
		ON CONFLICT (id) DO UPDATE SET status = excluded.status`,
		r.ID, r.Customer, r.Pieces, r.Total.Minor, r.Total.Currency, r.Status, r.At.UnixMicro())
	return actors.None{}, err
}

// latestOrders returns the last orders, the newest first.
func latestOrders(ctx context.Context, tx *sql.Tx, limit int) (list []OrderRow, err error) {
	rows, err := tx.QueryContext(ctx, `
		SELECT id, customer, pieces, total, currency, status, placed_at FROM orders ORDER BY placed_at DESC, id DESC LIMIT ?`, limit)
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	for rows.Next() {
		var r OrderRow
		var placed int64
		if err := rows.Scan(&r.ID, &r.Customer, &r.Pieces, &r.Total.Minor, &r.Total.Currency, &r.Status, &placed); err != nil {
			return nil, err
		}
		r.At = time.UnixMicro(placed).UTC()
		list = append(list, r)
	}
	return list, rows.Err()
}

// orderTotals sums all orders. The catalogue has only one currency.
func orderTotals(ctx context.Context, tx *sql.Tx, _ struct{}) (t OrderTotals, err error) {
	err = tx.QueryRowContext(ctx, `
		SELECT coalesce(sum(total) FILTER (WHERE status = 'paid'), 0), coalesce(max(currency), ''),
			count(*) FILTER (WHERE status = 'paid'), count(*) FILTER (WHERE status IN ('reserving', 'paying'))
		FROM orders`).Scan(&t.Revenue.Minor, &t.Revenue.Currency, &t.Paid, &t.Open)
	return t, err
}
