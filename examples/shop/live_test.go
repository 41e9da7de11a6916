package main

import (
	"database/sql"
	"net/url"
	"testing"

	"github.com/lockstep-go/lockstep/web/webtest"
)

// This test shows package webtest: it checks live pages without a browser. One visitor adds a product to the cart. The cart page
// of the same visitor and the product page of another one must update.
func TestOpenPagesFollowACart(t *testing.T) {
	site := webtest.At(t, openShop(t, config{}).URL)
	ada, eve := site.Visitor(), site.Visitor()
	product, cart, other := ada.Get("/product/morning-mug"), ada.Get("/cart"), eve.Get("/product/morning-mug")
	product.Submit("form.buy", url.Values{"qty": {"2"}})
	cart.Wait("#line-morning-mug .state")
	cart.Equal() // the open page is the same as a newly loaded one
	other.Equal()
}

func TestBackOfficeFollowsTheOrdersTable(t *testing.T) {
	shop := openShop(t, config{})
	boss := webtest.At(t, shop.URL).Visitor()
	boss.Get("/sign-in").Submit(`form[action="/sign-in"]`, url.Values{"password": {password}})
	page := boss.Get("/admin")
	shop.guest(t).add("morning-mug", "2").until("/cart", "Reserved until").checkout()
	page.Wait("tbody .badge.paid")
	page.WaitText(".numbers div:first-child dd", "€38.00")

	db, err := sql.Open("sqlite", shop.DB+"?_pragma=busy_timeout(20000)") // as another program would
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	if _, err := db.ExecContext(t.Context(), "UPDATE orders SET customer = 'Ada King', total = 3000"); err != nil {
		t.Fatal(err)
	}
	page.WaitText("tbody td:nth-child(3)", "Ada King")
	page.WaitText(".numbers div:first-child dd", "€30.00")
	page.Equal()
}
