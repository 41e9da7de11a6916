package main

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
)

// withOrder runs a test with an order of alice for two mugs and a spoon. The order waits for the payment.
func withOrder(t *testing.T, test func(t *testing.T, a *testActors, id string)) {
	t.Helper()
	withActors(t, func(t *testing.T, a *testActors) {
		a.fillCart()
		test(t, a, mustSend(a, CheckOut, "alice", validCheckout()))
		a.NoDeadLetters(t)
	})
}

func (a *testActors) fillCart() {
	a.t.Helper()
	a.addProduct("mug", 5)
	a.addProduct("spoon", 1)
	mustSend(a, Add, "alice", AddItem{SKU: "mug", Qty: 2})
	mustSend(a, Add, "alice", AddItem{SKU: "spoon", Qty: 1})
}

var receipt = Receipt{ID: "rcpt_1", Amount: Money{3750, "EUR"}}

func TestPaidOrderSellsGoodsAndEmptiesTheCart(t *testing.T) {
	withOrder(t, func(t *testing.T, a *testActors, id string) {
		if o := stateOf(a, Orders, id); o.Status != OrderPaying || o.Total.String() != "€37.50" || o.Pieces() != 3 {
			t.Fatalf("the order is %s over %v with %d pieces, want paying, €37.50, 3", o.Status, o.Total, o.Pieces())
		}
		a.charge().Succeed(receipt)
		if o := stateOf(a, Orders, id); o.Status != OrderPaid || o.Receipt.ID != "rcpt_1" {
			t.Errorf("the order is %s with receipt %q, want paid with rcpt_1", o.Status, o.Receipt.ID)
		}
		if s := stateOf(a, Stocks, "mug"); s.Sold != 2 || s.OnHand != 3 || s.Free() != 3 {
			t.Errorf("mugs sold %d, on hand %d, free %d; want 2, 3, 3", s.Sold, s.OnHand, s.Free())
		}
		c := stateOf(a, Carts, "alice")
		if len(c.Lines) != 0 || c.Paying != "" || c.Orders[0].Status != OrderPaid {
			t.Errorf("the cart is %+v, want no lines and a paid order", c)
		}
		if got := a.totals(); got.Revenue.String() != "€37.50" || got.Paid != 1 || got.Open != 0 {
			t.Errorf("totals = %+v", got)
		}
	})
}

func TestSecondCheckoutBuysNothing(t *testing.T) {
	withOrder(t, func(t *testing.T, a *testActors, id string) {
		_, err := send(a, CheckOut, "alice", validCheckout())
		wantCode(t, err, "paying")
		a.charge().Succeed(receipt)
		_, err = send(a, CheckOut, "alice", validCheckout())
		wantCode(t, err, "cart_empty")
		if orders := stateOf(a, Carts, "alice").Orders; len(orders) != 1 || orders[0].ID != id {
			t.Errorf("orders = %v, want one", orders)
		}
	})
}

func TestRepeatedPaymentAnswersCountOnce(t *testing.T) {
	withOrder(t, func(t *testing.T, a *testActors, id string) {
		charge := a.charge()
		mustSend(a, Confirm, id, receipt)
		charge.Succeed(receipt)
		mustSend(a, Confirm, id, receipt)
		if s := stateOf(a, Stocks, "mug"); s.Sold != 2 || s.OnHand != 3 {
			t.Errorf("mugs sold %d, on hand %d; want 2 and 3", s.Sold, s.OnHand)
		}
		if got := a.totals(); got.Paid != 1 || got.Revenue.Minor != 3750 {
			t.Errorf("the office counts %d orders over %v, want 1 over €37.50", got.Paid, got.Revenue)
		}
	})
}

func TestReceiptMustHaveTheAmountOfTheOrder(t *testing.T) {
	withOrder(t, func(t *testing.T, a *testActors, id string) {
		_, err := send(a, Confirm, id, Receipt{ID: "rcpt_1", Amount: Money{1, "EUR"}})
		wantCode(t, err, "amount")
		if o := stateOf(a, Orders, id); o.Status != OrderPaying {
			t.Errorf("the order is %s, want paying", o.Status)
		}
	})
}

func TestChargeIsRetriedWithTheSameKey(t *testing.T) {
	withOrder(t, func(t *testing.T, a *testActors, id string) {
		key := a.charge().ID
		for range 2 {
			a.charge().FailOnce(errors.New("no route to the bank"))
			a.AdvanceToNext(t)
		}
		if third := a.charge(); third.Attempt != 3 || third.ID != key {
			t.Errorf("attempt %d has the key %q, want the third with %q", third.Attempt, third.ID, key)
		}
		a.charge().Succeed(receipt)
		if o := stateOf(a, Orders, id); o.Status != OrderPaid {
			t.Errorf("the order is %s, want paid", o.Status)
		}
	})
}

func TestOrderFailsAfterFiveFailedCharges(t *testing.T) {
	withOrder(t, func(t *testing.T, a *testActors, id string) {
		for range 4 {
			a.charge().FailOnce(errors.New("no route to the bank"))
			a.AdvanceToNext(t)
		}
		a.charge().FailOnce(errors.New("no route to the bank"))
		if o := stateOf(a, Orders, id); o.Status != OrderFailed {
			t.Errorf("the order is %s, want failed", o.Status)
		}
		if free := stateOf(a, Stocks, "spoon").Free(); free != 1 {
			t.Errorf("free = %d, want 1", free)
		}
	})
}

func TestDeclinedCardReturnsGoodsAndKeepsTheCart(t *testing.T) {
	withOrder(t, func(t *testing.T, a *testActors, id string) {
		a.charge().Fail(actors.Reject(codeDeclined, "Your bank declined the card. You were not charged."))
		if o := stateOf(a, Orders, id); o.Status != OrderDeclined {
			t.Errorf("the order is %s, want declined", o.Status)
		}
		if s := stateOf(a, Stocks, "spoon"); s.Free() != 1 || len(s.Kept) != 0 {
			t.Errorf("spoons free %d, kept %d; want 1 and 0", s.Free(), len(s.Kept))
		}
		b := stateOf(a, Carts, "alice").Contents()
		if b.Paying != "" || !b.Expired || !strings.Contains(b.Notice, "declined") {
			t.Fatalf("the cart is %+v, want a notice and expired lines", b)
		}
		if b.Total.String() != "€0.00" {
			t.Errorf("the total is %v, want €0.00 because nothing is reserved", b.Total)
		}
		mustSend(a, Renew, "alice", actors.None{})
		if b := stateOf(a, Carts, "alice").Contents(); b.Notice != "" {
			t.Errorf("the notice is still there after the renewal: %q", b.Notice)
		}
		if again := mustSend(a, CheckOut, "alice", validCheckout()); again == id {
			t.Error("the second checkout returned the first order")
		}
	})
}

func TestCartCanHoldGoodsOfItsFailedOrderAgain(t *testing.T) {
	withActors(t, func(t *testing.T, a *testActors) {
		a.addProduct("spoon", 1)
		mustSend(a, Hold, "spoon", HoldItem{Cart: "alice", Qty: 1, Request: 1})
		mustSend(a, Keep, "spoon", KeepItem{Order: "o1", Cart: "alice", Qty: 1})
		// The order has failed. The message of the cart arrives before that of the order.
		mustSend(a, Hold, "spoon", HoldItem{Cart: "alice", Qty: 1, Request: 2, FailedOrder: "o1"})
		mustSend(a, GiveBack, "spoon", OrderItem{Order: "o1"})
		if s := stateOf(a, Stocks, "spoon"); s.Free() != 0 || s.Held["alice"].Qty != 1 {
			t.Errorf("spoons free %d, held %d; want 0 and 1, because the spoon was kept for alice's own order", s.Free(), s.Held["alice"].Qty)
		}
	})
}

func TestRenewAfterADeclinedCardHoldsEverything(t *testing.T) {
	withOrder(t, func(t *testing.T, a *testActors, _ string) {
		a.charge().Fail(actors.Reject(codeDeclined, "Declined."))
		mustSend(a, Renew, "alice", actors.None{})
		if b := stateOf(a, Carts, "alice").Contents(); !b.Ready {
			t.Errorf("the cart is %+v, want everything held", b)
		}
	})
}

func TestUnansweredChargeIsCanceled(t *testing.T) {
	withOrder(t, func(t *testing.T, a *testActors, id string) {
		charge := a.charge()
		charge.Fail(errors.New("no answer"))
		if o := stateOf(a, Orders, id); o.Status != OrderFailed || !strings.Contains(o.Why, "did not answer") {
			t.Fatalf("the order is %s (%s), want failed", o.Status, o.Why)
		}
		void := a.void()
		if void.In.Charge != charge.ID {
			t.Errorf("the order cancels charge %s, want %s", void.In.Charge, charge.ID)
		}
		void.Fail(errors.New("no answer"))
		a.Advance(t, time.Minute)
		if again := a.void(); again.In.Charge != charge.ID || again.ID == void.ID {
			t.Errorf("a minute later %+v, want a new effect that cancels %s", again.EffectCall, charge.ID)
		}
		mustSend(a, Confirm, id, Receipt{ID: "late", Amount: Money{3750, "EUR"}})
		if s := stateOf(a, Stocks, "mug"); s.Sold != 0 || s.Free() != 5 {
			t.Errorf("mugs sold %d, free %d; want 0 and 5", s.Sold, s.Free())
		}
	})
}

func TestOrderFailsIfAReservationExpiresDuringCheckout(t *testing.T) {
	withActors(t, func(t *testing.T, a *testActors) {
		a.fillCart()
		resume := a.pause("spoon") // the hold expires and bob takes the spoon before the order's message arrives
		enqueue(a, Expire, "spoon", ExpireItem{Cart: "alice", Request: 2})
		enqueue(a, Hold, "spoon", HoldItem{Cart: "bob", Qty: 1, Request: 1})
		id := mustSend(a, CheckOut, "alice", validCheckout())
		resume()
		if o := stateOf(a, Orders, id); o.Status != OrderFailed || !strings.Contains(o.Why, "The spoon") || !strings.Contains(o.Why, "You were not charged") {
			t.Errorf("the order is %s (%s), want failed because of the spoon", o.Status, o.Why)
		}
		runtimetest.Staged(a.Runtime, Charge).None(t)
		if s := stateOf(a, Stocks, "mug"); s.Free() != 5 || len(s.Kept) != 0 {
			t.Errorf("mugs free %d, kept %d; want 5 and 0", s.Free(), len(s.Kept))
		}
	})
}

func TestExpiredButFreeGoodsAreSold(t *testing.T) {
	withActors(t, func(t *testing.T, a *testActors) {
		a.addProduct("mug", 5)
		mustSend(a, Add, "alice", AddItem{SKU: "mug", Qty: 2})
		resume := a.pause("mug")
		enqueue(a, Expire, "mug", ExpireItem{Cart: "alice", Request: 1})
		id := mustSend(a, CheckOut, "alice", validCheckout())
		resume()
		if o := stateOf(a, Orders, id); o.Status != OrderPaying {
			t.Errorf("the order is %s, want paying", o.Status)
		}
	})
}

func TestOrderIDBelongsToItsCartWithoutNamingIt(t *testing.T) {
	id := newOrderID("alice")
	if !strings.HasPrefix(id, orderPrefix("alice")) || strings.HasPrefix(id, orderPrefix("bob")) {
		t.Errorf("%s does not begin with the prefix of its cart", id)
	}
	if strings.Contains(id, "alice") || id == newOrderID("alice") {
		t.Errorf("%s contains the cart's id, or is not unique", id)
	}
}
