// Package orderform is the order form that the guides quote for a total that follows the user's typing, a combobox, and times.
package orderform

import (
	"context"
	"database/sql"
	"fmt"
	"net/http"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/views"
)

const schema = `
CREATE TABLE IF NOT EXISTS customers (id INTEGER PRIMARY KEY, name TEXT NOT NULL);
CREATE TABLE IF NOT EXISTS orders (
	id       INTEGER PRIMARY KEY,
	customer INTEGER NOT NULL REFERENCES customers,
	quantity INTEGER NOT NULL,
	placed   INTEGER NOT NULL -- seconds since 1970
)`

const unitCents = 1999

// Order is the input of the form PlaceOrder.
type Order struct {
	Customer *int64 `json:"customer"` // nil if none is chosen
	Quantity int    `json:"quantity"`
}

// Validate refuses an order without a customer, or with a quantity that is out of range.
func (o Order) Validate(p *actors.Problems) {
	p.Check("customer", o.Customer != nil, "no_customer", "Choose a customer.")
	p.Check("quantity", o.Quantity >= 1 && o.Quantity <= 100_000, "bad_quantity", "Enter a quantity from 1 to 100,000.")
}

// Total returns the price of the order, with two decimals.
func (o Order) Total() string { return fmt.Sprintf("%.2f", float64(o.Quantity)*unitCents/100) }

// PlaceOrder is a form that adds an order.
var PlaceOrder = views.DefineForm[Order]("place_order")

func insertOrder(r *http.Request, tx *sql.Tx, in Order) error {
	const insert = `INSERT INTO orders (customer, quantity, placed) SELECT id, ?, unixepoch() FROM customers WHERE id = ?`
	result, err := tx.ExecContext(r.Context(), insert, in.Quantity, in.Customer)
	if err != nil {
		return err
	}
	inserted, err := result.RowsAffected()
	if err == nil && inserted == 0 {
		return actors.RejectField("customer", "gone", "This customer has been deleted.")
	}
	return err
}

// Placed is a stored order.
type Placed struct {
	Order
	Name string // of the customer
	At   time.Time
}

// Latest reads as many of the newest orders as its parameter says.
var Latest = livequery.New("latest_orders", readLatest, "orders", "customers")

func readLatest(ctx context.Context, tx *sql.Tx, limit int) ([]Placed, error) {
	const query = `SELECT name, quantity, placed FROM orders JOIN customers ON customers.id = customer ORDER BY orders.id DESC LIMIT ?`
	rows, err := tx.QueryContext(ctx, query, limit)
	if err != nil {
		return nil, err
	}
	defer func() { _ = rows.Close() }()
	var orders []Placed
	for rows.Next() {
		var order Placed
		var seconds int64
		if err := rows.Scan(&order.Name, &order.Quantity, &seconds); err != nil {
			return nil, err
		}
		order.At = time.Unix(seconds, 0).UTC()
		orders = append(orders, order)
	}
	return orders, rows.Err()
}
