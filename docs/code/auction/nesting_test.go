package auction

import (
	"context"
	"io"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/views"
)

// inside returns parent with children, as `@parent { children }` does in a template.
func inside(parent templ.Component, children ...templ.Component) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		return parent.Render(templ.WithChildren(ctx, templ.Join(children...)), w)
	})
}

// ifUser returns `if allowed(user) { @content }`.
func ifUser(allowed func(User) bool, content templ.Component) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		if !allowed(userOf(ctx)) {
			return nil
		}
		return content.Render(ctx, w)
	})
}

// serve adds the page /other to the auction.
func (a *auction) serve(body ...templ.Component) {
	page := templ.Join(templ.Raw("<!DOCTYPE html><html><head>"), views.Script(), templ.Raw("</head><body>"), templ.Join(body...), templ.Raw("</body></html>"))
	a.routes.Get("/other", a.live.Page(func(*http.Request) (templ.Component, error) { return page, nil }))
}

func TestIfInTheTemplateOfThePageDoesNotEndUpdates(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := openAuction(t)
		a.serve(inside(views.Object(vase), ifUser(func(u User) bool { return u.Staff }, views.Value(Price))))
		page := a.visitor("sam").Get("/other")
		a.check(a.users.Demote(t.Context(), "sam"))
		a.check(a.live.Revoke(t.Context(), actors.Revocation{Principal: "sam"}))
		time.Sleep(time.Minute)
		a.bid("ada", 4711)
		page.WaitText("span", "4711")
	})
}

var sharedWithBidders = views.Component1("shared_with_bidders", Price, func(int) templ.Component {
	return templ.Join(templ.Raw(`<div id="outer">`), Bidders, templ.Raw("</div>"))
})

var ownWithBidders = views.Component1("own_with_bidders", Price, func(int) templ.Component {
	return templ.Join(templ.Raw(`<div id="own">`), Bidders, templ.Raw("</div>"))
}).PerViewer()

func TestRefusedPartRemovesASharedComponentButNotAPerViewerOne(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := openAuction(t)
		a.serve(inside(views.Object(vase), sharedWithBidders, ownWithBidders))
		a.visitor("sam").Get("/other").Wait("#outer #bidders")
		page := a.visitor("ada").Get("/other")
		page.Wait("#own")
		page.WaitNone("#outer, #bidders")
	})
}

var otherLot = Lots.Ref("clock")

var sellersOtherLot = views.Component1("sellers_other_lot", LotTerms, func(terms Terms) templ.Component {
	return templ.Join(templ.Raw("<div>"),
		ifUser(func(u User) bool { return u.Name == terms.Seller }, inside(views.Object(otherLot), views.Value(Price))), templ.Raw("</div>"))
}).PerViewer()

// The page keeps the token of the nested Object if it does not apply the update that removes it.
func TestIfAroundANestedObjectDoesNotEndUpdates(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := openAuction(t)
		a.serve(inside(views.Object(vase), sellersOtherLot))
		a.setTerms(Terms{Seller: "ada"})
		ada := a.visitor("ada")
		page := ada.Get("/other")
		page.DropNext(1)
		a.setTerms(Terms{Seller: "bob"})
		time.Sleep(time.Second)
		err := PlaceBid.Ask(withUser(t.Context(), User{Name: "bob"}), a.rt, otherLot, Bid{"bob", 47114711})
		a.check(err)
		time.Sleep(time.Second)
		if !strings.Contains(ada.Received(), "47114711") {
			t.Error("the nested Object got no update: the guide warns of this needlessly")
		}
	})
}
