package main

import (
	"context"
	"fmt"

	"github.com/lockstep-go/lockstep/actors"
)

// seed introduces new and changed products of the catalogue to their stocks before the shop opens.
func seed(ctx context.Context, rt actors.Client, c *Catalogue) error {
	for _, p := range c.Products {
		ref := Stocks.Ref(p.SKU)
		stock, err := ref.Snapshot(actors.AsServer(ctx), rt)
		if err != nil {
			return fmt.Errorf("read stock of %s: %w", p.SKU, err)
		}
		if stock.Name == p.Name && stock.Price == p.Price {
			continue
		}
		in := Introduction{Name: p.Name, Price: p.Price, Quantity: p.Quantity}
		if err := Introduce.Ask(actors.AsServer(ctx), rt, ref, in); err != nil {
			return fmt.Errorf("introduce %s: %w", p.SKU, err)
		}
	}
	return nil
}

// setPayments stores the chosen behavior of the payment service and returns it. If chosen is "", it returns the behavior
// that was set in the back office.
func setPayments(ctx context.Context, rt actors.Client, chosen PaymentMode) (PaymentMode, error) {
	if chosen != "" {
		if err := SetPayments.Ask(actors.AsServer(ctx), rt, office, PaymentChoice{Mode: chosen}); err != nil {
			return "", fmt.Errorf("set payments: %w", err)
		}
		return chosen, nil
	}
	state, err := office.Snapshot(actors.AsServer(ctx), rt)
	if err != nil {
		return "", fmt.Errorf("read the back office: %w", err)
	}
	return state.Payments, nil
}
