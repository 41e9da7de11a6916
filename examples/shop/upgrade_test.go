package main

import (
	"bytes"
	"cmp"
	"database/sql"
	"encoding/json"
	"errors"
	"log/slog"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/testing/releasetest"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
)

// oldVisitors have used the shop of a release. Each has left another kind of data or of unfinished work.
type oldVisitors struct {
	paid, declined, holding, expiring *guest
	asking, answered, refused         *guest // a message between cart and stock waits in a mailbox
	reserving, charging, declining    *guest // the order is not finished
	paused                            []string
}

// useRelease lets visitors use the shop of a release, and kills it in the middle of their work. Paused actors keep their
// messages in the mailbox.
func useRelease(t *testing.T, old *releasedShop) (v oldVisitors) {
	t.Helper()
	reserve := func(sku, qty string) *guest { return old.guest(t).add(sku, qty).until("/cart", "Reserved until") }
	pause := func(actor string) {
		old.admin(t, "pause", actor)
		v.paused = append(v.paused, actor)
	}
	boss := old.guest(t).signIn().get("/admin")
	boss.submit("/admin/restock/morning-mug", boss.form("/admin/restock/morning-mug"), "qty", "4")
	v.paid = reserve("morning-mug", "2").checkout("name", "Paula Paid").until("/orders/latest", "Paid. Thank you!")
	v.declined = reserve("carafe", "1").checkout("name", "Dora Declined", "card", declinedCard).until("/cart", "Reserve again")
	v.holding = reserve("morning-mug", "3")
	v.expiring = reserve("salad-bowl", "1")
	v.reserving = reserve("tea-pot", "1")
	v.charging, v.declining = reserve("hanging-planter", "1"), reserve("desk-lamp", "1")
	boss.get("/admin").submit("/admin/payments", boss.form("/admin/payments"), "mode", string(PaymentsSlow))
	old.waitForSQL(t, "SELECT count(*) = 0 FROM lockstep_effects WHERE state = 'pending'") // the payment service has its new mode
	pause("office/main")

	old.admin(t, "pause", "stock/folding-stool")
	v.answered, v.refused = old.guest(t).add("folding-stool", "3"), old.guest(t).add("folding-stool", "4")
	for _, id := range old.waitForSQL(t, "SELECT group_concat(actor_id, ' ') FROM lockstep_instances WHERE actor_type = 'cart' AND state LIKE '%folding-stool%'") {
		pause("cart/" + id)
	}
	old.admin(t, "resume", "stock/folding-stool")
	old.guest(t).until("/product/folding-stool", "Sold out")

	pause("stock/tea-pot")
	v.asking = old.guest(t).add("tea-pot", "2")
	v.reserving.checkout("name", "Rita Reserving")
	boss.until(v.reserving.path, "Round teapot")
	v.declining.checkout("name", "Dirk Declining", "card", declinedCard)
	v.charging.checkout("name", "Carl Charging")
	for end := time.Now().Add(waitLimit); len(old.charges(t)) < 2; time.Sleep(5 * time.Millisecond) {
		if time.Now().After(end) {
			t.Fatal("the card was not charged")
		}
	}
	old.kill() // the card is charged, but the shop does not know it yet

	// The reservation of the salad bowl ends while the shop is down.
	old.execSQL(t, `UPDATE lockstep_reminders SET next_at = 1, due_at = 1
		WHERE instance_id IN (SELECT id FROM lockstep_instances WHERE actor_id = 'salad-bowl')`)
	return v
}

// waitForSQL repeats a query of one value until that is neither NULL nor 0, and returns the words of the value.
func (s *testShop) waitForSQL(t *testing.T, query string) []string {
	t.Helper()
	db, err := sql.Open("sqlite", s.DB+"?_pragma=busy_timeout(5000)")
	if err != nil {
		t.Fatal(err)
	}
	defer func() {
		if err := db.Close(); err != nil {
			t.Error(err)
		}
	}()
	for end := time.Now().Add(waitLimit); time.Now().Before(end); time.Sleep(10 * time.Millisecond) {
		var value sql.NullString
		if err := db.QueryRowContext(t.Context(), query).Scan(&value); err != nil {
			t.Fatal(err)
		}
		if value.Valid && value.String != "0" {
			return strings.Fields(value.String)
		}
	}
	t.Fatalf("no result of %s", query)
	return nil
}

// admin runs an operator's command and returns its output.
func (s *testShop) admin(t *testing.T, args ...string) string {
	t.Helper()
	var out bytes.Buffer
	if code, err := runAdmin(t.Context(), config{db: "sqlite:" + s.DB, admin: args}, &out, &out, slog.New(slog.DiscardHandler)); code != 0 || err != nil {
		t.Fatalf("admin %v ended with %d, %v: %s", args, code, err, &out)
	}
	return out.String()
}

func TestU7_ShopContinuesOnTheDatabaseOfEachRelease(t *testing.T) {
	t.Parallel()
	later := releasetest.Sample(
		releasetest.Release02, releasetest.Release03, releasetest.Release04, releasetest.Release05, releasetest.Release06, releasetest.Release07)
	for _, release := range append([]string{releasetest.Release01}, later...) {
		t.Run(release, func(t *testing.T) {
			old := startRelease(t, release)
			v := useRelease(t, old)
			shop := old.upgrade(t)
			for _, actor := range v.paused {
				shop.admin(t, "resume", actor)
			}

			// Visitors find their carts and orders with their old cookies.
			v.holding.get("/ops") // a page that starts a session without a cart
			v.holding.get("/cart").wants(200, "Morning mug", "3 × €19.00", "Reserved until")
			v.paid.get("/orders").wants(200, "€38.00", "Paid")
			v.paid.get("/orders/latest").wants(200, "Paid. Thank you!", "Morning mug", "Paula Paid", "rcpt_")
			v.holding.get(v.paid.path).wants(403)
			v.declined.get("/cart").wants(200, "Your bank declined the card.", "Water carafe", "Reservation expired")
			v.holding.get("/product/morning-mug").wants(200, "35 left", "Last 3 changes: from 36 to 35 left.")

			// Unfinished work ends.
			v.expiring.until("/cart", "Reservation expired")
			v.asking.until("/cart", "Reserved until")
			v.answered.until("/cart", "Reserved until")
			v.refused.until("/cart", "Not available")
			v.reserving.until("/orders/latest", "Paid. Thank you!").until("/cart", "Your cart is empty.")
			v.charging.until("/orders/latest", "Paid. Thank you!").until("/cart", "Your cart is empty.")
			v.declining.until("/orders/latest", "Your card was declined").until("/product/desk-lamp", "5 left")
			if got := shop.charges(t); len(got) != 3 {
				t.Errorf("charges = %+v, want one for each of the 3 paid orders", got)
			}

			boss := shop.guest(t).signIn().until("/admin", "Revenue €145.50 Orders paid 3 Open orders 0")
			boss.until("/admin", "Low stock Folding stool sold out Hanging planter sold out Payment service")
			boss.wants(200, "Paula Paid 2 €38.00 Paid", "Dora Declined 1 €38.00 Declined", "Rita Reserving 1 €68.00 Paid",
				"Carl Charging 1 €39.50 Paid", "Dirk Declining 1 €129.00 Declined", "Current: slow")
			if folder := os.Getenv("LOCKSTEP_UPGRADE_SCREENSHOTS"); folder != "" {
				for name, g := range map[string]*guest{
					"office": boss, "dashboard": shop.guest(t).signIn().get("/ops"), "cart": v.holding.get("/cart"),
					"declined": v.declined.get("/cart"), "order": v.charging.get("/orders/latest"),
				} {
					p := g.window(chromiumtest.Open(t))
					p.Viewport(1200, 1000)
					p.Goto(shop.URL + g.path)
					p.WaitFor(allLive)
					p.Screenshot(filepath.Join(folder, "shop-"+release+"-"+name+".png"))
				}
			}

			// The old carts can be changed.
			v.declined.get("/cart").submit("/cart/renew", v.declined.form("/cart/renew")).until("/cart", "Reserved until")
			v.holding.add("morning-mug", "1").until("/product/morning-mug", "34 left")
			shop.waitForSQL(t, "SELECT count(*) = 0 FROM lockstep_messages WHERE status NOT IN ('completed', 'rejected')")
			if log := shop.log.String(); strings.Contains(log, "level=ERROR") {
				t.Errorf("the shop logged errors:\n%s", log)
			}
		})
	}
}

func TestOldCookieOpensACartOnlyIfItIsAuthenticAndRecent(t *testing.T) {
	old := startRelease(t, releasetest.Release01)
	home, err := url.Parse(old.URL)
	if err != nil {
		t.Fatal(err)
	}
	cookie := old.guest(t).get("/cart").wants(http.StatusOK).client.Jar.Cookies(home)[0]
	secret, err := os.ReadFile(old.DB + ".key")
	if err != nil {
		t.Fatal(err)
	}
	open := func(secret, database string) oldCookieKey {
		key, err := openOldCookieKey(secret, database)
		if err != nil {
			t.Fatal(err)
		}
		return key
	}
	key, now := open("", old.DB), time.Now()
	cart := key.cart(cookie.Name, cookie.Value, now)
	if cart == "" || open(string(secret), "missing").cart(cookie.Name, cookie.Value, now.Add(89*24*time.Hour)) != cart {
		t.Fatalf("the cookie names the cart %q, want the same one with the secret from the file and from the environment", cart)
	}
	changed := []byte(cookie.Value)
	changed[30] = cmp.Or(map[byte]byte{'A': 'B'}[changed[30]], 'A')
	for name, got := range map[string]string{
		"after 91 days":       key.cart(cookie.Name, cookie.Value, now.Add(91*24*time.Hour)),
		"after a change":      key.cart(cookie.Name, string(changed), now),
		"without its end":     key.cart(cookie.Name, cookie.Value[:16], now),
		"with another secret": open(strings.Repeat("ab", 32), old.DB).cart(cookie.Name, cookie.Value, now),
		"without a secret":    open("", "missing").cart(cookie.Name, cookie.Value, now),
	} {
		if got != "" {
			t.Errorf("%s, the cookie opens the cart %q", name, got)
		}
	}
	if _, err := openOldCookieKey("abcd", old.DB); err == nil || !strings.Contains(err.Error(), "$SHOP_KEY must contain at least 32 bytes") {
		t.Errorf("a short secret gives the error %v", err)
	}
}

func TestOldFieldsCountUntilTheNewOnesHaveValues(t *testing.T) {
	for doc, want := range map[string]any{
		`{"asks":7,"over":"A","requests":0,"failed_order":""}`:   &Cart{Requests: 7, FailedOrder: "A"},
		`{"asks":7,"over":"A","requests":8,"failed_order":"B"}`:  &Cart{Requests: 8, FailedOrder: "B"},
		`{"told":0,"past":[1,0],"reported":4,"history":null}`:    &Stock{History: []int{1, 0}},
		`{"told":0,"past":[1,0],"reported":4,"history":[1,0,9]}`: &Stock{Reported: 4, History: []int{1, 0, 9}},
		`{"cart":"c","qty":1,"ask":2,"over":"A"}`:                &HoldItem{Cart: "c", Qty: 1, Request: 2, FailedOrder: "A"},
		`{"lines":[{"ask":2,"state":"lapsed"}]}`:                 &Cart{Lines: []Line{{Request: 2, State: LineExpired}}},
		`{"ask":3,"holds":{"qty":1,"ask":2}}`:                    &Refusal{Request: 3, Holds: Claim{Qty: 1, Request: 2}},
		`{"ask":2}`:                                              &HeldItem{Request: 2},
	} {
		got := reflect.New(reflect.TypeOf(want).Elem()).Interface()
		if err := json.Unmarshal([]byte(doc), got); err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("%s is read as %+v, %v; want %+v", doc, got, err, want)
		}
	}
}

func TestCatalogueOfTheFirstReleaseIsValid(t *testing.T) {
	c, err := openCatalogue(filepath.Join(releasetest.Tree(t, releasetest.Release01), "examples", "shop", "catalogue.json"))
	if err != nil {
		t.Fatal(err)
	}
	if svg := c.Products[0].Picture.SVG(); !strings.Contains(svg, "#2f5d7c") {
		t.Errorf("the first picture lacks its main color: %s", svg)
	}
}

func TestOldChargeWithoutAnAnswerIsCancelledUntilThatSucceeds(t *testing.T) {
	withOrder(t, func(t *testing.T, a *testActors, id string) {
		mustSend(a, oldChargeFailed, id, actors.Failed[ChargeCard]{EffectID: "old charge", Code: "failed"})
		if o, free := stateOf(a, Orders, id), stateOf(a, Stocks, "spoon").Free(); o.Status != OrderFailed || free != 1 {
			t.Errorf("the order is %s and %d spoons are free, want failed and 1", o.Status, free)
		}
		a.void().Fail(errors.New("no route to the bank"))
		a.Advance(t, time.Minute)
		if again := a.void(); again.In.Charge != "old charge" {
			t.Errorf("the second try cancels %q, want the old charge", again.In.Charge)
		}
	})
}
