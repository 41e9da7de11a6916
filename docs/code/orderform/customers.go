package orderform

import (
	"context"
	"database/sql"

	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/views"
)

// customers are the records of the combobox.
type customers struct{}

func (customers) First(ctx context.Context, limit int) ([]views.Choice, error) {
	return views.Read(ctx, Customers.With(Search{Limit: limit}))
}

func (customers) Search(ctx context.Context, text string, limit int) ([]views.Choice, error) {
	return views.Read(ctx, Customers.With(Search{Text: text, Limit: limit}))
}

func (customers) Label(ctx context.Context, id string) (string, error) {
	return views.Read(ctx, CustomerName.With(id))
}

// Search selects the customers whose name contains a text.
type Search struct {
	Text  string `json:"text"`
	Limit int    `json:"limit"`
}

// The queries of the combobox.
var (
	Customers    = livequery.New("customers", findCustomers, "customers")
	CustomerName = livequery.New("customer_name", readCustomerName, "customers")
)

func findCustomers(ctx context.Context, tx *sql.Tx, search Search) ([]views.Choice, error) {
	const query = `SELECT id, name FROM customers WHERE instr(lower(name), lower(?)) > 0 ORDER BY name LIMIT ?`
	rows, err := tx.QueryContext(ctx, query, search.Text, search.Limit)
	if err != nil {
		return nil, err
	}
	defer func() { _ = rows.Close() }()
	var found []views.Choice
	for rows.Next() {
		var choice views.Choice
		if err := rows.Scan(&choice.ID, &choice.Label); err != nil {
			return nil, err
		}
		found = append(found, choice)
	}
	return found, rows.Err()
}

func readCustomerName(ctx context.Context, tx *sql.Tx, id string) (string, error) {
	var name string
	err := tx.QueryRowContext(ctx, `SELECT name FROM customers WHERE id = ?`, id).Scan(&name)
	return name, err
}
