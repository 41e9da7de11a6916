package main

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
)

// Order is one purchase. It begins when the shopper submits the checkout form.
type Order struct {
	Cart    string      `json:"cart"`
	Status  OrderStatus `json:"status"` // "" until Place was handled
	Lines   []OrderLine `json:"lines"`
	Total   Money       `json:"total"`
	To      Checkout    `json:"to"`
	Placed  time.Time   `json:"placed,omitzero"`
	Settled time.Time   `json:"settled,omitzero"`
	Receipt Receipt     `json:"receipt"`
	Why     string      `json:"why"` // why the order failed
}

// OrderLine is one product of an order, with its price at the time of the order.
type OrderLine struct {
	SKU   string `json:"sku"`
	Name  string `json:"name"`
	Price Money  `json:"price"`
	Qty   int    `json:"qty"`
	Kept  bool   `json:"kept"` // the stock has reserved the goods for this order
	Gone  bool   `json:"gone"` // the stock could not
}

// OrderStatus is the progress of an order. The last three are final.
type OrderStatus string

const (
	OrderReserving OrderStatus = "reserving" // waiting for the stocks
	OrderPaying    OrderStatus = "paying"    // waiting for the payment service
	OrderPaid      OrderStatus = "paid"
	OrderDeclined  OrderStatus = "declined" // by the bank
	OrderFailed    OrderStatus = "failed"   // no goods left, or no answer from the payment service
)

// Final reports whether the order has ended.
func (s OrderStatus) Final() bool {
	return s == OrderPaid || s == OrderDeclined || s == OrderFailed
}

type (
	// PlaceOrder is what a cart sends to its new order.
	PlaceOrder struct {
		Cart  string      `json:"cart"`
		Lines []OrderLine `json:"lines"`
		Total Money       `json:"total"`
		To    Checkout    `json:"to"`
	}
	// StockAnswer says which stock has reserved its goods, or could not.
	StockAnswer struct {
		SKU string `json:"sku"`
	}
	// ChargeCard asks the payment service for money. The id of the effect is the idempotency key.
	ChargeCard struct {
		Order  string `json:"order"`
		Amount Money  `json:"amount"`
		Card   string `json:"card"`
	}
	// Receipt is the payment service's proof of a charge.
	Receipt struct {
		ID     string    `json:"id"`
		Amount Money     `json:"amount"`
		At     time.Time `json:"at,omitzero"`
	}
	// VoidCharge cancels a charge, also one that the payment service has not received yet.
	VoidCharge struct {
		Charge string `json:"charge"` // the charge's idempotency key
	}
)

var (
	Orders = actors.Define("order", func() Order { return Order{} })

	Place   = actors.Workflow[PlaceOrder, actors.None](Orders, "place")
	Kept    = actors.Command(Orders, "kept", (*Order).Kept)
	Gone    = actors.Command(Orders, "gone", (*Order).Gone)
	Confirm = actors.Command(Orders, "confirm", (*Order).Confirm) // from the payment service's own notices

	Charge = actors.Effect[ChargeCard, Receipt](Orders, "charge_card")
	Void   = actors.Effect[VoidCharge, actors.None](Orders, "void_charge")

	Progress = actors.Observable(Orders, "progress", func(o Order) Order { return o })
)

func init() {
	Place.Handle((*Order).Place)
	Charge.MaxAttempts(5) // a customer waits, and the goods are reserved
}

// orderRules have no senders: only other actors and the shop itself send messages to an order.
var orderRules = []actors.Rule{Orders.Readers(mayReadOrder)}

// mayReadOrder allows administrators, and the visitor whose cart has placed the order.
func mayReadOrder(ctx context.Context, id string) error {
	visitor := visitorOf(ctx)
	isOwn := visitor.Cart != "" && strings.HasPrefix(id, orderPrefix(visitor.Cart))
	return actors.AllowIf(isOwn || visitor.IsStaff())
}

// Place is the life of an order: it reserves the goods, charges the card and sells the goods.
func (o *Order) Place(run *actors.Run[Order], in PlaceOrder) (actors.None, error) {
	o.Cart, o.Lines, o.Total, o.To, o.Placed = in.Cart, in.Lines, in.Total, in.To, run.Now()
	for _, l := range o.Lines { // so that no reservation expires during the payment
		Keep.Send(run, Stocks.Ref(l.SKU), KeepItem{Order: run.ID(), Cart: o.Cart, Qty: l.Qty})
	}
	o.enter(run.Turn, OrderReserving)
	return o.complete(run)
}

const paymentUnanswered = "The payment service did not answer. If your card was charged, you will get the money back."

// complete waits for the goods, charges the card and ends the order.
func (o *Order) complete(run *actors.Run[Order]) (actors.None, error) {
	if err := run.Await("goods", o.answered); err != nil {
		return actors.None{}, err
	}
	if i := slices.IndexFunc(o.Lines, func(l OrderLine) bool { return l.Gone }); i >= 0 {
		o.fail(run.Turn, OrderFailed, "The reservation of “"+o.Lines[i].Name+"” had expired, and another customer took the last one. You were not charged.")
		return actors.None{}, nil
	}

	o.enter(run.Turn, OrderPaying)
	charge := Charge.Start(run, ChargeCard{Order: run.ID(), Amount: o.Total, Card: o.To.Card})
	if err := run.Await("payment", func() bool { return o.Receipt.ID != "" || charge.IsReady() }); err != nil {
		return actors.None{}, err
	}
	if o.Receipt.ID == "" { // no notice was faster
		receipt, err := charge.Get()
		if declined, ok := errors.AsType[*actors.Rejected](err); ok && declined.Code == codeDeclined {
			o.fail(run.Turn, OrderDeclined, declined.Message)
			return actors.None{}, nil
		}
		if err != nil {
			o.fail(run.Turn, OrderFailed, paymentUnanswered)
			return actors.None{}, o.void(run, VoidCharge{Charge: charge.ID()})
		}
		o.Receipt = receipt
	}
	o.sell(run.Turn)
	return actors.None{}, nil
}

// answered reports whether the stocks have kept all goods, or one of them could not.
func (o *Order) answered() bool {
	kept := 0
	for _, l := range o.Lines {
		if l.Gone {
			return true
		}
		if l.Kept {
			kept++
		}
	}
	return kept == len(o.Lines)
}

// void cancels a charge whose outcome is not known. It tries until the payment service answers.
func (o *Order) void(run *actors.Run[Order], charge VoidCharge) error {
	for {
		if _, err := Void.Call(run, charge); err == nil {
			return nil
		}
		if err := run.Sleep("pause before the next try", time.Minute); err != nil {
			return err
		}
	}
}

// Kept handles a stock's answer that the goods are reserved.
func (o *Order) Kept(t *actors.Turn[Order], in StockAnswer) error {
	if o.Status.Final() { // the order ended before this answer arrived
		GiveBack.Send(t, Stocks.Ref(in.SKU), OrderItem{Order: t.ID()})
		return nil
	}
	for i := range o.Lines {
		o.Lines[i].Kept = o.Lines[i].Kept || o.Lines[i].SKU == in.SKU
	}
	return nil
}

// Gone handles a stock's answer that the goods are sold out. This happens if the reservation expired just before.
func (o *Order) Gone(_ *actors.Turn[Order], in StockAnswer) error {
	for i := range o.Lines {
		o.Lines[i].Gone = o.Lines[i].Gone || o.Lines[i].SKU == in.SKU
	}
	return nil
}

// Confirm handles a notice of the payment service about a charge. The same notice may arrive several times, and before the answer to the
// charge.
func (o *Order) Confirm(_ *actors.Turn[Order], in Receipt) error {
	if in.Amount != o.Total {
		return actors.Reject("amount", "The amount of the receipt is not that of the order.")
	}
	if o.Status == OrderPaying {
		o.Receipt = in
	}
	return nil
}

// sell ends the order after its payment.
func (o *Order) sell(t *actors.Turn[Order]) {
	for _, l := range o.Lines {
		Sell.Send(t, Stocks.Ref(l.SKU), OrderItem{Order: t.ID()})
	}
	o.end(t, OrderPaid, "")
}

// fail ends the order without a payment.
func (o *Order) fail(t *actors.Turn[Order], status OrderStatus, why string) {
	for _, l := range o.Lines {
		if l.Kept {
			GiveBack.Send(t, Stocks.Ref(l.SKU), OrderItem{Order: t.ID()})
		}
	}
	o.end(t, status, why)
}

func (o *Order) end(t *actors.Turn[Order], status OrderStatus, why string) {
	o.Why, o.Settled = why, t.Now()
	Ended.Send(t, Carts.Ref(o.Cart), OrderEnd{Order: t.ID(), Status: status, Text: why})
	o.enter(t, status)
}

// enter changes the status, and saves the order's row for the back office.
func (o *Order) enter(t *actors.Turn[Order], status OrderStatus) {
	o.Status = status
	SaveOrder.Stage(t, OrderRow{
		ID: t.ID(), Customer: o.To.Name, Pieces: o.Pieces(), Total: o.Total, Status: o.Status, At: o.Placed,
	})
}

// Pieces returns how many pieces were ordered.
func (o Order) Pieces() (n int) {
	for _, l := range o.Lines {
		n += l.Qty
	}
	return n
}
