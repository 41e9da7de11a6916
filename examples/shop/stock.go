package main

import (
	"time"

	"github.com/lockstep-go/lockstep/actors"
)

// Stock is the inventory of one product. Its id is the product's SKU. It alone decides who gets the last piece: carts and
// orders send it messages and wait for its answers.
type Stock struct {
	Name     string           `json:"name"` // "" until the catalogue has introduced the product
	Price    Money            `json:"price"`
	OnHand   int              `json:"on_hand"`
	Held     map[string]Claim `json:"held"` // by cart; expires
	Kept     map[string]int   `json:"kept"` // by order; until the order is paid or has failed
	Sold     int              `json:"sold"`
	Reported int              `json:"reported"` // free pieces that the back office knows of, at most lowStock+1
	History  []int            `json:"history"`  // free pieces after each of the last changes, oldest first
}

// Claim is what one cart holds.
type Claim struct {
	Qty     int `json:"qty"`
	Request int `json:"request"` // the cart's number of its request
}

const (
	holdFor     = 30 * time.Minute // how long a cart holds goods
	lowStock    = 3                // the back office lists products with so few free pieces
	maxDelivery = 100_000          // pieces in one delivery
	maxHistory  = 40
)

type (
	// Introduction describes a product of the catalogue to its stock.
	Introduction struct {
		Name     string `json:"name"`
		Price    Money  `json:"price"`
		Quantity int    `json:"quantity"`
	}
	// Delivery adds new goods.
	Delivery struct {
		Qty int `json:"qty" label:"Delivery"`
	}
	// HoldItem asks for Qty pieces for a cart. They replace those that the cart already holds.
	HoldItem struct {
		Cart        string `json:"cart"`
		Qty         int    `json:"qty"`
		Request     int    `json:"request"`
		FailedOrder string `json:"failed_order,omitempty"` // the cart's last order, if it failed: its goods are free again
	}
	// ReleaseItem returns what a cart holds.
	ReleaseItem struct {
		Cart string `json:"cart"`
	}
	// ExpireItem ends a hold after holdFor.
	ExpireItem struct {
		Cart    string `json:"cart"`
		Request int    `json:"request"`
	}
	// KeepItem moves goods from a cart to its order. There they do not expire.
	KeepItem struct {
		Order string `json:"order"`
		Cart  string `json:"cart"`
		Qty   int    `json:"qty"`
	}
	// OrderItem names an order whose goods are sold or returned.
	OrderItem struct {
		Order string `json:"order"`
	}
)

var (
	Stocks = actors.Define("stock", func() Stock {
		return Stock{Held: map[string]Claim{}, Kept: map[string]int{}, Reported: lowStock + 1}
	})

	Introduce = actors.Command(Stocks, "introduce", (*Stock).Introduce)
	Restock   = actors.Message[Delivery, int](Stocks, "restock")
	Hold      = actors.Message[HoldItem, int](Stocks, "hold")
	Release   = actors.Command(Stocks, "release", (*Stock).Release)
	Expire    = actors.Command(Stocks, "expire", (*Stock).Expire)
	Keep      = actors.Command(Stocks, "keep", (*Stock).Keep)
	GiveBack  = actors.Command(Stocks, "give_back", (*Stock).GiveBack)
	Sell      = actors.Command(Stocks, "sell", (*Stock).Sell)

	Free    = actors.Shared(Stocks, "free", Stock.Free)         // public: the value itself may be sent to other processes
	Levels  = actors.Observable(Stocks, "levels", Stock.Levels) // for administrators: other processes read it from the database
	History = actors.Observable(Stocks, "history", func(s Stock) []int { return s.History })
)

func init() {
	Restock.Handle((*Stock).Restock)
	Hold.Handle((*Stock).Hold)
}

// stockRules let all visitors see the stock. Only administrators see how much of it is in carts and orders, and add deliveries.
var stockRules = []actors.Rule{
	Stocks.Public(),
	StockLevels.Readers(staffMayRead),
	Restock.Senders(fromStaff),
}

// Free returns how many pieces can still be put into a cart.
func (s Stock) Free() int { return s.OnHand - s.held() - s.kept() }

func (s Stock) held() (n int) {
	for _, claim := range s.Held {
		n += claim.Qty
	}
	return n
}

func (s Stock) kept() (n int) {
	for _, qty := range s.Kept {
		n += qty
	}
	return n
}

// Level is a stock as the back office shows it.
type Level struct {
	OnHand, Held, Kept, Free, Sold int
}

// Levels returns the numbers for the back office.
func (s Stock) Levels() Level {
	return Level{OnHand: s.OnHand, Held: s.held(), Kept: s.kept(), Free: s.Free(), Sold: s.Sold}
}

// Introduce sets name and price. Only the first call adds the quantity, so the shop can introduce its products at every
// start.
func (s *Stock) Introduce(t *actors.Turn[Stock], in Introduction) error {
	if s.Name == "" {
		s.OnHand += in.Quantity
	}
	s.Name, s.Price = in.Name, in.Price
	s.changed(t)
	return nil
}

// Restock adds delivered goods and returns how many pieces are free now.
func (s *Stock) Restock(t *actors.Turn[Stock], in Delivery) (int, error) {
	switch {
	case s.Name == "":
		return 0, actors.Reject("unknown_product", "This product is not in the catalogue.")
	case in.Qty < 1 || in.Qty > maxDelivery:
		return 0, actors.Reject("quantity", "Enter a quantity from 1 to 100,000.")
	}
	s.OnHand += in.Qty
	s.changed(t)
	return s.Free(), nil
}

// Hold reserves goods for a cart for half an hour and returns how many are free then. If there are too few, the cart keeps
// what it had. Either way the stock sends the cart an answer.
func (s *Stock) Hold(t *actors.Turn[Stock], in HoldItem) (int, error) {
	delete(s.Kept, in.FailedOrder) // this message may arrive before the order's own GiveBack
	had := s.Held[in.Cart]
	if s.Name == "" || in.Qty < 1 || in.Qty-had.Qty > s.Free() {
		// A message, not a Reject: the cart used Send, and only callers of Ask get to see a Reject.
		SoldOut.Send(t, Carts.Ref(in.Cart), Refusal{SKU: t.ID(), Request: in.Request, Holds: had, Left: s.Free() + had.Qty})
		return s.Free(), nil
	}
	s.Held[in.Cart] = Claim{Qty: in.Qty, Request: in.Request}
	// The key makes this the only reminder for the cart: it replaces an earlier one.
	Expire.Schedule(t, actors.In(holdFor), ExpireItem{Cart: in.Cart, Request: in.Request}, actors.Key(in.Cart))
	Held.Send(t, Carts.Ref(in.Cart), HeldItem{
		SKU: t.ID(), Request: in.Request, Name: s.Name, Price: s.Price, Qty: in.Qty, Until: t.Now().Add(holdFor),
	})
	s.changed(t)
	return s.Free(), nil
}

// Release returns what a cart holds.
func (s *Stock) Release(t *actors.Turn[Stock], in ReleaseItem) error {
	delete(s.Held, in.Cart)
	Expire.Cancel(t, actors.Key(in.Cart))
	s.changed(t)
	return nil
}

// Expire returns what a cart has held for half an hour. It ignores reminders of holds that were renewed since.
func (s *Stock) Expire(t *actors.Turn[Stock], in ExpireItem) error {
	if claim, ok := s.Held[in.Cart]; !ok || claim.Request != in.Request {
		return nil
	}
	delete(s.Held, in.Cart)
	Expired.Send(t, Carts.Ref(in.Cart), ExpiredItem{SKU: t.ID(), Request: in.Request})
	s.changed(t)
	return nil
}

// Keep moves goods from a cart to its order. It also succeeds if the hold has just expired and the goods are still free.
func (s *Stock) Keep(t *actors.Turn[Stock], in KeepItem) error {
	if _, again := s.Kept[in.Order]; again {
		return nil
	}
	if in.Qty < 1 || in.Qty > s.Held[in.Cart].Qty+s.Free() {
		Gone.Send(t, Orders.Ref(in.Order), StockAnswer{SKU: t.ID()})
		return nil
	}
	delete(s.Held, in.Cart)
	Expire.Cancel(t, actors.Key(in.Cart))
	s.Kept[in.Order] = in.Qty
	Kept.Send(t, Orders.Ref(in.Order), StockAnswer{SKU: t.ID()})
	s.changed(t)
	return nil
}

// GiveBack returns an order's goods.
func (s *Stock) GiveBack(t *actors.Turn[Stock], in OrderItem) error {
	delete(s.Kept, in.Order)
	s.changed(t)
	return nil
}

// Sell removes an order's goods from the stock. A second call finds nothing to remove.
func (s *Stock) Sell(t *actors.Turn[Stock], in OrderItem) error {
	qty := s.Kept[in.Order]
	delete(s.Kept, in.Order)
	s.OnHand -= qty
	s.Sold += qty
	s.changed(t)
	return nil
}

// changed adds the number of free pieces to the history. It reports low stock to the back office, and also its end.
func (s *Stock) changed(t *actors.Turn[Stock]) {
	if n := len(s.History); n == 0 || s.History[n-1] != s.Free() {
		s.History = append(s.History, s.Free())
		s.History = s.History[max(0, len(s.History)-maxHistory):]
	}
	left := min(s.Free(), lowStock+1)
	if left == s.Reported {
		return
	}
	s.Reported = left
	StockChanged.Send(t, office, StockReport{SKU: t.ID(), Name: s.Name, Left: left})
}
