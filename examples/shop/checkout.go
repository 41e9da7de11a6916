package main

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/base32"
	"fmt"
	"net/mail"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/lockstep-go/lockstep/actors"
)

// Checkout is the form with the delivery address and the card.
type Checkout struct {
	Name     string `json:"name"`
	Email    string `json:"email"`
	Street   string `json:"street"`
	Postcode string `json:"postcode"`
	City     string `json:"city"`
	Country  string `json:"country"`
	Card     string `json:"card"` // a token of the payment service, never a card number
}

// Card is a card that the payment service knows by a token.
type Card struct{ Token, Label string }

// cards are test cards.
var cards = []Card{
	{"tok_visa_4242", "Visa ending in 4242 (accepted)"},
	{"tok_mastercard_5100", "Mastercard ending in 5100 (accepted)"},
	{declinedCard, "Visa ending in 0002 (declined)"},
}

const declinedCard = "tok_visa_0002"

var countries = []string{"Austria", "Belgium", "Denmark", "Finland", "France", "Germany", "Ireland", "Italy",
	"Luxembourg", "Netherlands", "Portugal", "Spain", "Sweden"}

// wrongAddress is the code of all problems of a Checkout.
const wrongAddress = "address"

// trimmed returns the form without white space around its values.
func (c Checkout) trimmed() Checkout {
	for _, field := range []*string{&c.Name, &c.Email, &c.Street, &c.Postcode, &c.City, &c.Country, &c.Card} {
		*field = strings.TrimSpace(*field)
	}
	return c
}

// Validate finds the mistakes in the form. It runs while the shopper types, and again before the message is stored.
func (c Checkout) Validate(p *actors.Problems) {
	c = c.trimmed()
	checkText := func(field, value string, longest int, ok bool, text string) {
		n := utf8.RuneCountInString(value)
		p.Check(field, n <= longest, wrongAddress, fmt.Sprintf("Shorten the %s from %d to %d characters.", field, n, longest))
		p.Check(field, ok, wrongAddress, text)
	}
	address, err := mail.ParseAddress(c.Email)
	checkText("name", c.Name, 80, c.Name != "", "Enter a name.")
	checkText("email", c.Email, 120, err == nil && address.Address == c.Email, "Enter an e-mail address like ada@example.org.")
	checkText("street", c.Street, 120, c.Street != "", "Enter a street and a house number.")
	checkText("postcode", c.Postcode, 12, c.Postcode != "", "Enter a postcode.")
	checkText("city", c.City, 80, c.City != "", "Enter a city.")
	p.Check("country", slices.Contains(countries, c.Country), wrongAddress, "Choose a country from the list.")
	p.Check("card", slices.ContainsFunc(cards, func(card Card) bool { return card.Token == c.Card }), wrongAddress, "Choose a card from the list.")
}

// CheckOut turns the cart into an order and returns the order's id. All goods must be reserved. The cart cannot be changed
// until the order has ended, so a second click buys nothing.
func (c *Cart) CheckOut(t *actors.Turn[Cart], in Checkout) (string, error) {
	basket := c.Contents()
	switch {
	case c.Paying != "":
		return "", errPaying
	case len(c.Lines) == 0:
		return "", actors.Reject("cart_empty", "Your cart is empty.")
	case !basket.Ready:
		return "", actors.Reject("not_held", "Some products in your cart are not reserved. Please check your cart.")
	}
	if err := actors.Validate(in); err != nil { // an earlier release may have stored the message unchecked
		return "", err
	}
	order := PlaceOrder{Cart: t.ID(), Total: basket.Total, To: in.trimmed()}
	for _, l := range c.Lines {
		order.Lines = append(order.Lines, OrderLine{SKU: l.SKU, Name: l.Name, Price: l.Price, Qty: l.Qty})
	}
	id := newOrderID(t.ID())
	Place.Send(t, Orders.Ref(id), order)
	c.Paying, c.Notice = id, ""
	c.Orders = slices.Insert(c.Orders, 0, Purchase{ID: id, Total: basket.Total, Pieces: basket.Pieces, Status: OrderReserving, At: t.Now()})
	c.Orders = c.Orders[:min(len(c.Orders), maxPurchases)]
	return id, nil
}

// Ended handles the end of an order. If it was paid, the cart is emptied. Otherwise the goods are free again, and the
// shopper can reserve them once more.
func (c *Cart) Ended(t *actors.Turn[Cart], in OrderEnd) error {
	for i := range c.Orders {
		if c.Orders[i].ID == in.Order {
			c.Orders[i].Status = in.Status
		}
	}
	if c.Paying != in.Order {
		return nil
	}
	c.Paying = ""
	if in.Status == OrderPaid {
		c.Lines = nil
		return nil
	}
	c.Notice, c.FailedOrder = in.Text, in.Order
	for i := range c.Lines {
		l := &c.Lines[i]
		l.State, l.Note = LineExpired, "The reservation ended with the order."
	}
	return nil
}

// newOrderID returns a random id that begins with orderPrefix.
func newOrderID(cart string) string {
	var random [10]byte
	rand.Read(random[:]) // never fails
	return orderPrefix(cart) + base32.StdEncoding.EncodeToString(random[:])
}

// orderPrefix returns the start of the ids of a cart's orders. It is a hash of the cart's id, so mayReadOrder knows from an
// order's id whose order it is, and the order's address does not reveal the cart's id.
func orderPrefix(cart string) string {
	sum := sha256.Sum256([]byte("orders of " + cart))
	return strings.ToLower(base32.HexEncoding.EncodeToString(sum[:15])) + "-"
}

// orderNumber returns the short form of an order's id that people read and say.
func orderNumber(id string) string {
	_, number, _ := strings.Cut(id, "-")
	if len(number) < 8 {
		return id
	}
	return fmt.Sprintf("%s-%s", number[:4], number[4:8])
}
