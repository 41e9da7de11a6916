package gormshop

import (
	"context"
	"database/sql"

	"gorm.io/gorm"

	"github.com/lockstep-go/lockstep/actors"
)

// Supplier counts its deliveries.
type Supplier struct {
	Deliveries int `json:"deliveries"`
}

// Delivery is a quantity of one product.
type Delivery struct {
	Code     string `json:"code"`
	Quantity int    `json:"quantity"`
}

// The actor type, its message, and the commit action that writes the table products.
var (
	Suppliers = actors.Define("supplier", func() Supplier { return Supplier{} })
	Deliver   = actors.Command(Suppliers, "deliver", (*Supplier).Deliver)
	Restock   = actors.CommitAction(Suppliers, "restock", restock)
)

// Deliver counts a delivery and adds it to the stock, in one transaction.
func (s *Supplier) Deliver(t *actors.Turn[Supplier], in Delivery) error {
	s.Deliveries++
	Restock.Stage(t, in)
	return nil
}

func restock(ctx context.Context, tx *sql.Tx, c actors.Committing[Delivery]) (actors.None, error) {
	product := Product{Code: c.In.Code}
	err := onTx(ctx, tx).Model(&product).Update("stock", gorm.Expr("stock + ?", c.In.Quantity)).Error
	return actors.None{}, err
}
