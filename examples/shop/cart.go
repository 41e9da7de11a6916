package main

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/actors"
)

// Cart is one shopper's cart. Its id is a random string in the shopper's session. A cart asks the stock of each product for
// goods, and shows them as reserved only after the stock has said yes.
type Cart struct {
	Lines       []Line     `json:"lines"`
	Requests    int        `json:"requests"`     // number of the last request to a stock
	Paying      string     `json:"paying"`       // the order that is being paid, or ""
	Notice      string     `json:"notice"`       // why the last order failed, or ""
	FailedOrder string     `json:"failed_order"` // the id of that order
	Orders      []Purchase `json:"orders"`       // newest first
}

// Line is one product in a cart.
type Line struct {
	SKU     string    `json:"sku"`
	Name    string    `json:"name"`  // known after the stock's first answer
	Price   Money     `json:"price"` // known after the stock's first answer
	Qty     int       `json:"qty"`   // wanted by the shopper
	State   LineState `json:"state"`
	Note    string    `json:"note"`    // a message for the shopper
	Request int       `json:"request"` // the newest request; answers to older ones are ignored
	Until   time.Time `json:"until"`   // end of the reservation
}

// LineState is the state of a line's reservation.
type LineState string

const (
	LinePending LineState = "pending" // waiting for the stock's answer
	LineHeld    LineState = "held"
	LineRefused LineState = "refused"
	LineExpired LineState = "expired"
)

// Purchase is one order in the shopper's list.
type Purchase struct {
	ID     string      `json:"id"`
	Total  Money       `json:"total"`
	Pieces int         `json:"pieces"`
	Status OrderStatus `json:"status"`
	At     time.Time   `json:"at"`
}

const (
	maxLines     = 40
	maxPurchases = 50
)

type (
	// AddItem adds Qty pieces of a product.
	AddItem struct {
		SKU string `json:"sku"`
		Qty int    `json:"qty" label:"Quantity"`
	}
	// ChangeItem sets the quantity to Qty. It also repeats a request that was refused.
	ChangeItem struct {
		SKU string `json:"sku"`
		Qty int    `json:"qty" label:"Quantity"`
	}
	// RemoveItem removes a product.
	RemoveItem struct {
		SKU string `json:"sku"`
	}
	// HeldItem is a stock's answer: the goods are reserved.
	HeldItem struct {
		SKU     string    `json:"sku"`
		Request int       `json:"request"`
		Name    string    `json:"name"`
		Price   Money     `json:"price"`
		Qty     int       `json:"qty"`
		Until   time.Time `json:"until"`
	}
	// Refusal is a stock's answer: there are too few pieces.
	Refusal struct {
		SKU     string `json:"sku"`
		Request int    `json:"request"`
		Holds   Claim  `json:"holds"` // what the cart held before and still holds
		Left    int    `json:"left"`  // the highest quantity that the cart could have
	}
	// ExpiredItem says that a reservation has ended.
	ExpiredItem struct {
		SKU     string `json:"sku"`
		Request int    `json:"request"`
	}
	// OrderEnd says how an order of this cart ended.
	OrderEnd struct {
		Order  string      `json:"order"`
		Status OrderStatus `json:"status"`
		Text   string      `json:"text"`
	}
)

var (
	Carts = actors.Define("cart", func() Cart { return Cart{} })

	// Shoppers send these messages.
	Add      = actors.Message[AddItem, int](Carts, "add")
	Change   = actors.Message[ChangeItem, int](Carts, "change")
	Remove   = actors.Message[RemoveItem, int](Carts, "remove")
	Renew    = actors.BareCommand(Carts, "renew", (*Cart).Renew)
	CheckOut = actors.Message[Checkout, string](Carts, "check_out")

	// Stocks and orders send these.
	Held    = actors.Command(Carts, "held", (*Cart).Held)
	SoldOut = actors.Command(Carts, "sold_out", (*Cart).SoldOut)
	Expired = actors.Command(Carts, "expired", (*Cart).Expired)
	Ended   = actors.Command(Carts, "ended", (*Cart).Ended)

	Count     = actors.Shared(Carts, "count", Cart.Count)
	Contents  = actors.Observable(Carts, "contents", Cart.Contents)
	CartRows  = actors.Observable(Carts, "rows", Cart.Rows)
	Purchases = actors.Observable(Carts, "purchases", func(c Cart) []Purchase { return c.Orders })
)

func init() {
	Add.Handle((*Cart).Add)
	Change.Handle((*Cart).Change)
	Remove.Handle((*Cart).Remove)
	CheckOut.Handle((*Cart).CheckOut)
}

// cartRules let visitors see and change their own cart. The messages of stocks and orders have no rule, so a visitor cannot send them.
var cartRules = []actors.Rule{
	Carts.Readers(ownsCart),
	Add.Senders(fromCartOwner),
	Change.Senders(fromCartOwner),
	Remove.Senders(fromCartOwner),
	Renew.Senders(ownsCart),
	CheckOut.Senders(fromCartOwner),
}

func ownsCart(ctx context.Context, id string) error {
	cart := visitorOf(ctx).Cart
	return actors.AllowIf(cart != "" && cart == id)
}

func fromCartOwner[In any](ctx context.Context, id string, _ In) error { return ownsCart(ctx, id) }

// Count returns the number of pieces in the cart, without those that the shop does not have.
func (c Cart) Count() (n int) {
	for _, l := range c.Lines {
		if l.State != LineRefused {
			n += l.Qty
		}
	}
	return n
}

// Basket is a cart as the pages show it.
type Basket struct {
	Lines   []Line
	Total   Money // of the lines that are held or pending
	Pieces  int   // of the same lines
	Expired bool  // at least one reservation has expired
	Ready   bool  // everything is held, so the shopper can pay
	Paying  string
	Notice  string
}

// Contents returns the cart as the pages show it.
func (c Cart) Contents() Basket {
	b := Basket{Lines: c.Lines, Ready: len(c.Lines) > 0, Paying: c.Paying, Notice: c.Notice}
	for _, l := range c.Lines {
		b.Total = b.Total.Plus(l.Price.Times(0)) // sets the currency, even if nothing is held
		switch l.State {
		case LineHeld, LinePending:
			b.Total = b.Total.Plus(l.Price.Times(l.Qty))
			b.Pieces += l.Qty
		case LineExpired:
			b.Expired = true
		}
		b.Ready = b.Ready && l.State == LineHeld
	}
	return b
}

// CartRow is one line of the cart's page.
type CartRow struct {
	Line   Line
	Paying bool // the line cannot be changed now
}

// Key identifies a row of the list.
func (r CartRow) Key() string { return r.Line.SKU }

// Rows returns the lines of the cart's page.
func (c Cart) Rows() []CartRow {
	rows := make([]CartRow, len(c.Lines))
	for i, l := range c.Lines {
		rows[i] = CartRow{l, c.Paying != ""}
	}
	return rows
}

// Add asks the stock of a product for more pieces and returns how many pieces the cart wants then.
func (c *Cart) Add(t *actors.Turn[Cart], in AddItem) (int, error) {
	if err := c.checkChange(in.SKU, in.Qty); err != nil {
		return 0, err
	}
	i := c.find(in.SKU)
	switch {
	case i < 0 && len(c.Lines) == maxLines:
		return 0, actors.Reject("cart_full", fmt.Sprintf("A cart can contain at most %d different products.", maxLines))
	case i < 0:
		c.Lines = append(c.Lines, Line{SKU: in.SKU})
		i = len(c.Lines) - 1
	case c.Lines[i].State == LineRefused || c.Lines[i].State == LineExpired:
		c.Lines[i].Qty = 0
	}
	l := &c.Lines[i]
	if l.Qty+in.Qty > maxQuantity {
		return 0, actors.Reject("quantity", fmt.Sprintf("You can buy at most %d of one product. Your cart already has %d.", maxQuantity, l.Qty))
	}
	c.request(t, l, l.Qty+in.Qty)
	return c.Count(), nil
}

// Change asks the stock for another quantity.
func (c *Cart) Change(t *actors.Turn[Cart], in ChangeItem) (int, error) {
	if err := c.checkChange(in.SKU, in.Qty); err != nil {
		return 0, err
	}
	i := c.find(in.SKU)
	if i < 0 {
		return 0, actors.Reject("not_in_cart", "This product is no longer in your cart.")
	}
	if l := &c.Lines[i]; l.Qty != in.Qty || l.State != LineHeld || l.Note != "" {
		c.request(t, l, in.Qty)
	}
	return c.Count(), nil
}

// Remove removes a product and releases its goods.
func (c *Cart) Remove(t *actors.Turn[Cart], in RemoveItem) (int, error) {
	if c.Paying != "" {
		return 0, errPaying
	}
	if i := c.find(in.SKU); i >= 0 {
		c.Lines = slices.Delete(c.Lines, i, i+1)
		Release.Send(t, Stocks.Ref(in.SKU), ReleaseItem{Cart: t.ID()})
	}
	return c.Count(), nil
}

// Renew reserves everything again that has expired.
func (c *Cart) Renew(t *actors.Turn[Cart]) error {
	if c.Paying != "" {
		return errPaying
	}
	for i := range c.Lines {
		if l := &c.Lines[i]; l.State == LineExpired {
			c.request(t, l, l.Qty)
		}
	}
	return nil
}

// Held handles a stock's answer that goods are reserved.
func (c *Cart) Held(t *actors.Turn[Cart], in HeldItem) error {
	if l := c.answered(in.SKU, in.Request); l != nil {
		l.Name, l.Price, l.Qty = in.Name, in.Price, in.Qty
		l.State, l.Until, l.Note = LineHeld, in.Until, ""
	}
	return nil
}

// SoldOut handles a stock's answer that there are too few pieces. The cart keeps what it held before.
func (c *Cart) SoldOut(t *actors.Turn[Cart], in Refusal) error {
	l := c.answered(in.SKU, in.Request)
	switch {
	case l == nil:
	case in.Holds.Qty > 0:
		l.State, l.Note = LineHeld, fmt.Sprintf("You wanted %d, but only %d can be reserved. Your %d are still reserved.", l.Qty, in.Left, in.Holds.Qty)
		l.Qty, l.Request = in.Holds.Qty, in.Holds.Request
	case in.Left > 0:
		l.State, l.Note = LineRefused, fmt.Sprintf("You wanted %d, but only %d can be reserved. Choose a smaller quantity.", l.Qty, in.Left)
	default:
		l.State, l.Note = LineRefused, "Sold out. Another customer has just taken the last one."
	}
	return nil
}

// Expired handles the end of a reservation.
func (c *Cart) Expired(t *actors.Turn[Cart], in ExpiredItem) error {
	if l := c.answered(in.SKU, in.Request); l != nil && c.Paying == "" {
		l.State, l.Note = LineExpired, "The reservation ended after 30 minutes."
	}
	return nil
}

var errPaying = actors.Reject("paying", "Your order is being paid. You can change the cart when the payment has finished.")

// checkChange rejects changes that the cart cannot make now or ever.
func (c *Cart) checkChange(sku string, qty int) error {
	switch {
	case c.Paying != "":
		return errPaying
	case !skuFormat.MatchString(sku):
		return actors.Reject("unknown_product", "The shop does not sell this product.")
	case qty < 1 || qty > maxQuantity:
		return actors.Reject("quantity", fmt.Sprintf("Choose a quantity from 1 to %d.", maxQuantity))
	}
	return nil
}

// find returns the index of a product's line, or -1.
func (c *Cart) find(sku string) int {
	return slices.IndexFunc(c.Lines, func(l Line) bool { return l.SKU == sku })
}

// answered returns the line that a stock's answer belongs to, or nil if the line has sent a newer request or was removed.
func (c *Cart) answered(sku string, request int) *Line {
	if i := c.find(sku); i >= 0 && c.Lines[i].Request == request {
		return &c.Lines[i]
	}
	return nil
}

// request asks the stock of a line's product for qty pieces.
func (c *Cart) request(t *actors.Turn[Cart], l *Line, qty int) {
	c.Requests++
	l.Request, l.Qty, l.State, l.Note = c.Requests, qty, LinePending, ""
	c.Notice = ""
	Hold.Send(t, Stocks.Ref(l.SKU), HoldItem{Cart: t.ID(), Qty: qty, Request: l.Request, FailedOrder: c.FailedOrder})
}
