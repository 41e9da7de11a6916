package main

import (
	"net/url"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
)

// openPurchase serves the application in a synctest bubble, where waiting takes no time, and orders something on a new page.
func openPurchase(t *testing.T, item string) (*runtimetest.Runtime, *webtest.Page) {
	t.Helper()
	rt := runtimetest.OpenConfig(t, config(time.Second))
	live, err := web.New(rt, webConfig)
	if err != nil {
		t.Fatal(err)
	}
	page := webtest.Serve(t, live, routes(live)).Visitor().Get("/")
	page.Submit(`form[action="buy"]`, url.Values{"item": {item}})
	return rt, page
}

// expectBudget compares what the team has left.
func expectBudget(t *testing.T, rt *runtimetest.Runtime, want int) {
	t.Helper()
	b, err := team.Snapshot(actors.AsServer(t.Context()), rt)
	if err != nil || b.Left != want {
		t.Errorf("the team has €%d left, want €%d (%v)", b.Left, want, err)
	}
}

func TestExpensivePurchaseWaitsForItsApproval(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rt, page := openPurchase(t, "Workstation")
		page.WaitText("[role=status]", "The best offer is above €1000. It needs an approval within three days.")
		page.Submit(`form[action="decide"]`, url.Values{"value": {"approve"}})
		page.Wait(".ordered")
		expectBudget(t, rt, 10_000-2592)
	})
}

func TestPurchaseThatFailsIsPaidBack(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rt, page := openPurchase(t, "Standing desk")
		page.Wait(".refunding")
		page.Wait(".failed")
		expectBudget(t, rt, 10_000)
	})
}

func TestPurchaseEndsWithoutAnApproval(t *testing.T) {
	for name, end := range map[string]func(*webtest.Page){
		"You have cancelled the purchase.": func(page *webtest.Page) {
			page.Submit(`form[action="cancel"]`, nil)
		},
		"The purchase was declined.": func(page *webtest.Page) {
			page.Submit(`form[action="decide"]`, url.Values{"value": {"decline"}})
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				rt, page := openPurchase(t, "Workstation")
				page.Wait(".waiting")
				end(page)
				page.WaitText(".failed", name)
				expectBudget(t, rt, 10_000)
			})
		})
	}
}

func TestPurchaseAboveTheBudgetIsRefused(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		_, page := openPurchase(t, "Server rack")
		page.WaitText(".failed", "The best offer is €14000, and the team has only €10000 left.")
	})
}

func TestPurchaseThatIsNotApprovedEnds(t *testing.T) {
	rt := runtimetest.OpenConfig(t, config(0))
	ref := Purchases.Ref("a")
	if _, err := Buy.Ask(t.Context(), rt, ref, Order{Item: "Workstation"}); err != nil {
		t.Fatal(err)
	}
	rt.Advance(t, approvalTime)
	p, err := ref.Snapshot(t.Context(), rt)
	if want := "The purchase was not approved within three days."; err != nil || p.Problem != want {
		t.Errorf("after three days the purchase has the problem %q, want %q (%v)", p.Problem, want, err)
	}
	expectBudget(t, rt, 10_000)
}
