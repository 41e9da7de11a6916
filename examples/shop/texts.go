package main

import (
	"cmp"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/web"
)

// Title returns the product's name. Until the stock has answered, it is made from the SKU.
func (l Line) Title() string {
	if l.Name != "" || l.SKU == "" {
		return l.Name
	}
	name := strings.ReplaceAll(l.SKU, "-", " ")
	return strings.ToUpper(name[:1]) + name[1:]
}

// Label returns the state of the line's reservation.
func (l Line) Label() string {
	switch l.State {
	case LinePending:
		return "Reserving…"
	case LineHeld:
		return "Reserved until " + l.Until.Local().Format("15:04")
	case LineRefused:
		return "Not available"
	case LineExpired:
		return "Reservation expired"
	}
	return ""
}

// line returns the basket's line for a product, or the zero Line.
func (b Basket) line(sku string) Line {
	for _, l := range b.Lines {
		if l.SKU == sku {
			return l
		}
	}
	return Line{}
}

// Label returns the status as lists show it.
func (s OrderStatus) Label() string {
	return cmp.Or(map[OrderStatus]string{
		OrderPaying: "Paying", OrderPaid: "Paid", OrderDeclined: "Declined", OrderFailed: "Failed",
	}[s], "Reserving")
}

// Title returns the status as the heading of the order's page.
func (s OrderStatus) Title() string {
	return cmp.Or(map[OrderStatus]string{
		OrderPaying:   "Waiting for the payment",
		OrderPaid:     "Paid. Thank you!",
		OrderDeclined: "Your card was declined",
		OrderFailed:   "Your order could not be completed",
	}[s], "Preparing your order")
}

// Explanation returns the text below the heading of the order's page.
func (o Order) Explanation() string {
	switch o.Status {
	case OrderPaying:
		return "This page updates itself. You can also close it and come back later."
	case OrderPaid:
		return "We will send an e-mail to " + o.To.Email + " when your parcel leaves."
	case OrderDeclined, OrderFailed:
		return o.Why + " The products are still in your cart, but no longer reserved."
	}
	return "We are reserving the products for your order."
}

func pieces(n int) string {
	if n == 1 {
		return "1 piece"
	}
	return fmt.Sprint(n, " pieces")
}

func leftText(n int) string {
	if n == 0 {
		return "sold out"
	}
	return fmt.Sprint(n, " left")
}

// dateTime formats a time in the time zone of the shop.
func dateTime(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return t.Local().Format("2 January, 15:04")
}

// historyText describes how the number of free pieces changed.
func historyText(history []int) string {
	n := len(history)
	if n < 2 {
		return "The stock has not changed yet."
	}
	if n == 2 {
		return fmt.Sprintf("Last change: from %d to %d left.", history[0], history[1])
	}
	return fmt.Sprintf("Last %d changes: from %d to %d left.", n-1, history[0], history[n-1])
}

// errorText returns the library's text for an error, or one that names the shop's limit.
func errorText(_ *http.Request, e *web.Error) string {
	if e.Code == web.CodeTooLarge {
		return fmt.Sprintf("A form has at most %d KiB.", maxForm>>10)
	}
	return e.Text
}

func errorTitle(status int) string {
	switch status {
	case http.StatusNotFound:
		return "Page not found"
	case http.StatusForbidden:
		return "You do not have access to this page"
	case http.StatusServiceUnavailable:
		return "The shop is not available right now"
	case http.StatusTooManyRequests:
		return "Too many attempts"
	case http.StatusUnprocessableEntity:
		return "Please check your input"
	}
	return "Something went wrong"
}
