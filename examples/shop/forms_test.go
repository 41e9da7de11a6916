package main

import (
	"encoding/json"
	"errors"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
)

// wrongFields is JavaScript for the names of the fields that are marked as wrong and described by a visible error.
const wrongFields = `[...document.querySelectorAll("[aria-invalid=true]")]
	.filter(e => document.getElementById(e.getAttribute("aria-describedby")).checkVisibility()).map(e => e.name).join(" ")`

func TestCheckoutShowsErrorsAtItsFields(t *testing.T) {
	shop, b := openShop(t, config{}), chromiumtest.Open(t)
	ada := shop.guest(t)
	ada.add("morning-mug", "1").until("/cart", "Reserved until")
	p := ada.window(b)
	shop.visit(p, "/checkout")

	p.Type("#email", "ada at")
	p.Keys("\t")
	shows(p, "[data-ls-error=email]", "Enter an e-mail address like")
	p.WaitFor(wrongFields + ` === "email"`) // not the fields that the shopper has yet to fill in

	p.Click(".pay")
	p.WaitFor(wrongFields + ` === "name email street postcode city" && document.activeElement.id === "name"`)
	p.Keys("Ada Lovelace")
	p.WaitFor(wrongFields + ` === "email street postcode city"`)

	ada.add("espresso-cup", "1")
	shows(p, ".pay", "€33.00")
	if got := p.String(wrongFields + ` + ", " + document.querySelector("#email").value`); got != "email street postcode city, ada at" {
		t.Errorf("after an update, the wrong fields and the e-mail address are: %s", got)
	}
	p.Quiet()
}

// slowLink is JavaScript that delays each POST until the test calls arrive().
const slowLink = `{
	const send = fetch, waiting = []
	window.fetch = async (url, options) => {
		if (options?.method === "POST") await new Promise(resolve => waiting.push(resolve))
		return send(url, options)
	}
	window.arrive = () => waiting[0] && (waiting.shift()(), true)
}`

func TestCartChangesBeforeTheAnswer(t *testing.T) {
	shop, b := openShop(t, config{}), chromiumtest.Open(t)
	p := shop.guest(t).window(b)
	p.BeforeEveryPage(slowLink)
	// sees waits until the visible text of an element matches a regular expression.
	sees := func(selector, pattern string) {
		t.Helper()
		p.WaitFor(pattern + `.test(document.querySelector(` + quoted(selector) + `).innerText.replace(/\s+/g, " "))`)
	}
	change := func(qty string) {
		t.Helper()
		p.Eval(`document.querySelector(".qty").value = `+quoted(qty), nil)
		p.Click(".change button")
		sees(".line", `/^Morning mug Reserving… … `+qty+` × €19.00/`)
		p.WaitFor(`arrive()`)
	}

	shop.visit(p, "/?q=morning+mug")
	p.Click(".quick button")
	sees(".in-cart-note", `/^Reserving…$/`)
	p.WaitFor(`arrive()`)
	sees(".in-cart-note", `/^1 in your cart$/`)
	if got := p.String(`location.search`); got != "?q=morning+mug" {
		t.Errorf("after adding a product, the page has the query %q", got)
	}

	shop.visit(p, "/cart")
	change("3")
	sees(".line", `/Reserved until \S+ €57.00 3 × /`)
	change("50")
	sees(".line", `/Your 3 are still reserved. €57.00 3 × /`)

	p.WaitFor(`!document.querySelector("[aria-busy]")`)
	p.Click(`[aria-label="Remove Morning mug"]`)
	p.WaitFor(`!document.querySelector(".line").checkVisibility()`)
	p.WaitFor(`arrive()`)
	shows(p, ".nothing", "Your cart is empty.")
	same(p)
	p.Quiet()
}

func TestStoredCheckoutWithWrongFieldsIsRejected(t *testing.T) {
	withActors(t, func(t *testing.T, a *testActors) {
		a.addProduct("mug", 5)
		mustSend(a, Add, "alice", AddItem{SKU: "mug", Qty: 2})
		form := validCheckout()
		form.City = " "
		arguments, err := json.Marshal(form)
		if err != nil {
			t.Fatal(err)
		}
		_, err = a.AskCall(t.Context(), actors.Call{Type: Carts.Name(), ID: "alice", Operation: CheckOut.Name(), Arguments: arguments})
		rejected, ok := errors.AsType[*actors.Rejected](err)
		if !ok || len(rejected.Problems()) != 1 || rejected.Problems()[0].Field != "city" {
			t.Errorf("error = %v, want a rejection of the field city", err)
		}
		if stateOf(a, Carts, "alice").Paying != "" {
			t.Error("the cart is being paid although the form was rejected")
		}
	})
}
