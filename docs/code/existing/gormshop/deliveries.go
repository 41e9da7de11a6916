package gormshop

import (
	"context"
	"database/sql"

	"github.com/jackc/pgx/v5"
	"gorm.io/gorm"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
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
	Restock   = actors.CommitAction[Delivery](Suppliers, "restock")
)

// Deliver counts a delivery and adds it to the stock, in one transaction.
func (s *Supplier) Deliver(t *actors.Turn[Supplier], in Delivery) error {
	s.Deliveries++
	Restock.Stage(t, in)
	return nil
}

func restock(ctx context.Context, tx *sql.Tx, c actors.Committing[Delivery]) error {
	product := Product{Code: c.In.Code}
	return onTx(ctx, tx).Model(&product).Update("stock", gorm.Expr("stock + ?", c.In.Quantity)).Error
}

func restockOnPostgres(ctx context.Context, tx pgx.Tx, c actors.Committing[Delivery]) error {
	return postgres.WithSQL(ctx, tx, func(tx *sql.Tx) error { return restock(ctx, tx, c) })
}
