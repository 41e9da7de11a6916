package main

import (
	"context"
	"database/sql"
	"errors"
	"log/slog"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
)

// openRuntime runs the shop's actors and live queries on an empty database with the shop's tables. Effects do not run.
func openRuntime(t *testing.T, policy actors.Policy) *runtimetest.Runtime {
	t.Helper()
	cfg := runtimeConfig(newPaymentClient("", ""), slog.New(slog.NewTextHandler(t.Output(), nil)))
	cfg.Types, cfg.Effects, cfg.Policy = cfg.Policy.Types, nil, policy
	rt := runtimetest.OpenConfig(t, cfg)
	err := rt.DB.Write(t.Context(), func(ctx context.Context, tx *sql.Tx) error {
		_, err := tx.ExecContext(ctx, tables)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return rt
}

// startRuntime runs the shop's actors with the shop's policy and catalogue. Effects do not run.
func startRuntime(t *testing.T) *runtimetest.Runtime {
	t.Helper()
	c, err := openCatalogue("")
	if err != nil {
		t.Fatal(err)
	}
	rt := openRuntime(t, policy)
	if err := seed(t.Context(), rt, c); err != nil {
		t.Fatal(err)
	}
	return rt
}

// shopper returns the context of a visitor with a cart.
func shopper(t *testing.T, id string) context.Context {
	return withVisitor(t.Context(), Visitor{Cart: id})
}

func snapshot[S any](t *testing.T, ctx context.Context, rt actors.Client, ref actors.Ref[S]) S {
	t.Helper()
	state, err := ref.Snapshot(ctx, rt)
	if err != nil {
		t.Fatal(err)
	}
	return state
}

// addToCart adds a product to a shopper's cart and waits until all messages are handled.
func addToCart(t *testing.T, rt *runtimetest.Runtime, id, sku string, qty int) {
	t.Helper()
	if _, err := Add.Ask(shopper(t, id), rt, Carts.Ref(id), AddItem{SKU: sku, Qty: qty}); err != nil {
		t.Fatal(err)
	}
	rt.Drain(t)
}

func TestHoldExpiresAfterHalfAnHour(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rt := startRuntime(t)
		addToCart(t, rt, "alice", "morning-mug", 2)
		if free := snapshot(t, t.Context(), rt, Stocks.Ref("morning-mug")).Free(); free != 34 {
			t.Fatalf("free = %d, want 34", free)
		}
		rt.Advance(t, 31*time.Minute)
		if free := snapshot(t, t.Context(), rt, Stocks.Ref("morning-mug")).Free(); free != 36 {
			t.Errorf("half an hour later %d are free, want 36", free)
		}
		if l := snapshot(t, shopper(t, "alice"), rt, Carts.Ref("alice")).Lines[0]; l.State != LineExpired {
			t.Errorf("half an hour later the line is %s, want expired", l.State)
		}
	})
}

func TestOnlyAsManyCartsAsPiecesAreServed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rt := startRuntime(t)
		buyers := []string{"ann", "ben", "cem", "dora", "eli", "fay", "gus", "hana"}
		for _, id := range buyers { // there are three stools
			go func() {
				if _, err := Add.Ask(shopper(t, id), rt, Carts.Ref(id), AddItem{SKU: "folding-stool", Qty: 1}); err != nil {
					t.Error(err)
				}
			}()
		}
		rt.Drain(t)
		states := map[LineState]int{}
		for _, id := range buyers {
			states[snapshot(t, shopper(t, id), rt, Carts.Ref(id)).Lines[0].State]++
		}
		if states[LineHeld] != 3 || states[LineRefused] != 5 {
			t.Errorf("lines = %v, want 3 held and 5 refused", states)
		}
	})
}

func TestSeedChangesOnlyNewAndRenamedProducts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rt := startRuntime(t)
		addToCart(t, rt, "alice", "morning-mug", 2)
		_, before, err := Stocks.Ref("morning-mug").SnapshotStamp(t.Context(), rt)
		if err != nil {
			t.Fatal(err)
		}
		c, err := openCatalogue("")
		if err != nil {
			t.Fatal(err)
		}
		c.Products[0].Name = "A renamed pan"
		fresh := c.Products[0]
		fresh.SKU, fresh.Quantity = "brand-new", 12
		c.Products = append(c.Products, fresh)
		if err := seed(t.Context(), rt, c); err != nil {
			t.Fatal(err)
		}
		rt.Drain(t)
		if _, after, err := Stocks.Ref("morning-mug").SnapshotStamp(t.Context(), rt); err != nil || after != before {
			t.Errorf("the second seed changed the stock of the mug: %v, before %v (%v)", after, before, err)
		}
		if s := snapshot(t, t.Context(), rt, Stocks.Ref(c.Products[0].SKU)); s.Name != "A renamed pan" || s.OnHand != 14 {
			t.Errorf("the pan is %q with %d, want the new name and 14 pieces", s.Name, s.OnHand)
		}
		if s := snapshot(t, t.Context(), rt, Stocks.Ref("brand-new")); s.OnHand != 12 {
			t.Errorf("the new product has %d pieces, want 12", s.OnHand)
		}
	})
}

func TestPolicyDeniesWhatIsNotForShoppers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rt := startRuntime(t)
		eve := shopper(t, "eve")
		for name, try := range map[string]func() error{
			"adding to the cart of another visitor": func() error {
				_, err := Add.Ask(eve, rt, Carts.Ref("alice"), AddItem{SKU: "morning-mug", Qty: 1})
				return err
			},
			"sending an answer of a stock": func() error {
				return Held.Ask(eve, rt, Carts.Ref("eve"), HeldItem{SKU: "morning-mug", Qty: 9})
			},
			"confirming the payment of her order": func() error {
				return Confirm.Ask(eve, rt, Orders.Ref(newOrderID("eve")), Receipt{})
			},
			"holding goods without a cart": func() error {
				_, err := Hold.Ask(eve, rt, Stocks.Ref("morning-mug"), HoldItem{Cart: "eve", Qty: 9})
				return err
			},
			"restocking": func() error {
				_, err := Restock.Ask(eve, rt, Stocks.Ref("morning-mug"), Delivery{Qty: 9})
				return err
			},
			"reading the cart of another visitor":  func() error { _, err := Carts.Ref("alice").Snapshot(eve, rt); return err },
			"reading the order of another visitor": func() error { _, err := Orders.Ref(newOrderID("alice")).Snapshot(eve, rt); return err },
			"seeing how much is in carts and orders": func() error {
				return rt.MayQuery(eve, actors.Request{Type: Stocks.Name(), ID: "morning-mug", Operation: "levels"})
			},
			"reading the back office":            func() error { _, err := office.Snapshot(eve, rt); return err },
			"destroying her cart":                func() error { _, err := Carts.Ref("eve").Destroy(eve, rt); return err },
			"reading an order without a session": func() error { _, err := Orders.Ref(newOrderID("")).Snapshot(t.Context(), rt); return err },
		} {
			if err := try(); !errors.Is(err, actors.ErrUnauthorized) {
				t.Errorf("%s: %v, want %v", name, err, actors.ErrUnauthorized)
			}
		}
	})
}
