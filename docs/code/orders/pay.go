package main

import (
	"net/http"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/views"
)

// Payment is the input of the form PayOrder.
type Payment struct {
	ID int64 `json:"id"`
}

// PayOrder is the form that marks an order as paid.
var PayOrder = views.DefineForm[Payment]("pay_order")

func payOrder(r *http.Request, tx pgx.Tx, in Payment) error {
	_, err := tx.Exec(r.Context(), `UPDATE orders SET status = 'paid' WHERE id = $1`, in.ID)
	return err
}
