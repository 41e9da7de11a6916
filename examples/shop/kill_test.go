package main

import (
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/internal/testing/processtest"
	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
)

// killable is a shop in a separate process. It can be killed and started again with the same address and database.
type killable struct {
	*testShop
	*processtest.Server
	t *testing.T
}

func startKillable(t *testing.T, args ...string) *killable {
	t.Helper()
	server := processtest.NewServer(t)
	k := &killable{&testShop{URL: "http://" + server.Addr, DB: filepath.Join(t.TempDir(), "shop.db")}, server, t}
	k.start(args...)
	return k
}

// start starts the process and returns when the shop is listening.
func (k *killable) start(args ...string) {
	k.t.Helper()
	if err := k.Start(append([]string{"-db", "sqlite:" + k.DB, "-admin-password", password}, args...)...); err != nil {
		k.t.Fatal(err)
	}
	k.waitUntilReady(k.t)
}

// reconnects waits until the page reports the lost connection, and starts the shop again. The page must then catch up without
// being reloaded.
func (k *killable) reconnects(p *chromiumtest.Page, args ...string) {
	k.t.Helper()
	shows(p, ".ls-notice", "Reconnecting")
	k.start(args...)
	p.WaitFor(connected)
	same(p)
	k.stillThere(p)
}

// stillThere fails the test if the page was reloaded since open.
func (k *killable) stillThere(p *chromiumtest.Page) {
	k.t.Helper()
	if !p.Bool("window.notReloaded") {
		k.t.Error("the page was reloaded")
	}
}

// open visits a page and marks it, so that stillThere can detect a reload.
func (k *killable) open(p *chromiumtest.Page, path string) {
	k.t.Helper()
	k.visit(p, path)
	p.Eval("window.notReloaded = true", nil)
}

func TestPagesOfTwoProcessesFollowOneDatabase(t *testing.T) {
	t.Parallel()
	b := chromiumtest.Open(t)
	one := startKillable(t)
	two := startKillable(t, "-db", "sqlite:"+one.DB)
	ada := one.guest(t)
	list, other := ada.window(b), b.Visitor(t)
	one.open(list, "/product/morning-mug")
	two.open(other, "/product/morning-mug")
	for bought := 1; bought <= 3; bought++ {
		before := other.Text(".left")
		list.Click(".buy button")
		list.WaitText(".count span", fmt.Sprint(bought))
		list.WaitFor(`!document.querySelector("form[aria-busy]")`) // until the answer, another click would be a double click
		other.WaitFor(fmt.Sprintf("document.querySelector('.left').textContent !== %q", before))
		same(other)
	}
	// The first process has leased the actors. After it was killed, the second process takes them over.
	one.Kill()
	before := other.Text(".left")
	other.Click(".buy button")
	other.WaitText(".count span", "1")
	other.WaitFor(fmt.Sprintf("document.querySelector('.left').textContent !== %q", before))
	same(other)
	two.stillThere(other)
	one.reconnects(list)
}

func TestCommittedCartSurvivesAKill(t *testing.T) {
	t.Parallel()
	b := chromiumtest.Open(t)
	k := startKillable(t)
	ada := k.guest(t)
	list := ada.window(b)
	k.open(list, "/?category=Table")
	list.Click(`button[aria-label="Add to cart: Morning mug"]`)
	shows(list, ".in-cart.held", "1 in your cart")
	k.Kill()
	k.reconnects(list)
	list.WaitText(".count span", "1")

	// The killed process has leased the cart. The new process must still answer the first message.
	ada.get("/product/morning-mug")
	form := ada.form("/cart/add", "sku", "morning-mug")
	k.Kill()
	k.start()
	ada.submit("/cart/add", form).wants(200, "Your cart")
	list.WaitText(".count span", "2")
	k.stillThere(list)
}

func TestClickDuringAKillCountsOnce(t *testing.T) {
	t.Parallel()
	b := chromiumtest.Open(t)
	k := startKillable(t)
	random := rand.New(rand.NewPCG(seedtest.Seed(t), 0))
	list := k.guest(t).window(b)
	k.open(list, "/?category=Windowsill")
	const button = `button[aria-label="Add to cart: Jute twine, 90 metres"]`
	const rounds = 6
	for round := range rounds {
		pause := time.Duration(random.IntN(12)) * time.Millisecond // the kill happens at a random moment between click and commit
		list.Click(button)
		time.Sleep(pause)
		k.Kill()
		k.start()
		list.Eval(`dispatchEvent(new Event("online"))`, nil) // reconnects without the delay that grows with each kill
		want := fmt.Sprint(round + 1)
		// The page repeats the message with the same key until it gets an answer. If it gives up, the visitor clicks again.
		list.WaitFor(`document.querySelector(".count span").textContent === "` + want + `" || document.querySelector("[data-ls-outcome]")`)
		if list.Bool(`document.querySelector("[data-ls-outcome]")`) {
			list.Click(button)
		}
		list.WaitText(".count span", want)
		list.WaitFor(`!document.querySelector("form[aria-busy]")`)
	}
	list.WaitFor(connected)
	same(list)
	list.WaitText(".count span", fmt.Sprint(rounds))
	k.stillThere(list)
}

func TestKillDuringAChargeChargesOnce(t *testing.T) {
	b := chromiumtest.Open(t)
	k := startKillable(t, "-payments", "slow")
	ada := k.guest(t)
	ada.add("hanging-planter", "1").until("/cart", "Reserved until")
	page := ada.window(b)
	ada.checkout()
	order := ada.path
	k.open(page, order)
	shows(page, ".progress.paying", "Waiting for the payment")
	for end := time.Now().Add(waitLimit); len(k.charges(t)) == 0; time.Sleep(5 * time.Millisecond) {
		if time.Now().After(end) {
			t.Fatal("the card was not charged")
		}
	}
	k.Kill() // the card is charged, but the shop does not know it yet
	shows(page, ".ls-notice", "Reconnecting")
	k.start("-payments", "normal")
	ada.until(order, "Paid. Thank you!")
	shows(page, ".progress.paid", "Paid. Thank you!")
	page.WaitFor(connected)
	same(page)
	k.stillThere(page)
	if got := k.charges(t); len(got) != 1 || "/orders/"+got[0].Order != order {
		t.Errorf("charges = %+v, want this order's, once", got)
	}
	k.guest(t).get("/product/hanging-planter").wants(200, "Sold out")
	ada.until("/orders", "Paid")
	if n := strings.Count(ada.body, `href="/orders/`); n != 1 {
		t.Errorf("%d orders are listed, want 1", n)
	}
}

func TestShopStopsAfterSIGTERM(t *testing.T) {
	k := startKillable(t)
	k.guest(t).get("/healthz").wants(200)
	if err := k.Stop(); err != nil {
		t.Errorf("stop the shop: %v\n%s", err, &k.Output)
	}
}

func TestRestartAddsNoGoods(t *testing.T) {
	k := startKillable(t)
	k.guest(t).get("/product/morning-mug").wants(200, "36 left")
	k.Kill()
	k.start()
	k.guest(t).get("/product/morning-mug").wants(200, "36 left")
}
