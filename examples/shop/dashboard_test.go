package main

import (
	"cmp"
	"net/http"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
)

func TestOnlyTheAdministratorHasTheDashboard(t *testing.T) {
	shop := openShop(t, config{})
	ada, boss := shop.guest(t), shop.guest(t)
	ada.get("/ops/").wants(http.StatusOK, "Password")
	ada.get("/demo/").wants(http.StatusNotFound)
	ada.post("/kill-worker", nil).wants(http.StatusNotFound)

	boss.signIn().get("/ops").wants(http.StatusOK, "Nothing needs attention")
	const pause = "/ops/actors/stock/morning-mug/pause"
	boss.get(pause).submit(pause, boss.form(pause), "reason", "Counting the shelf")
	boss.get("/ops/audit").wants(http.StatusOK, "administrator", "Counting the shelf")
}

func TestVisitorOfTheDemoKillsAWorker(t *testing.T) {
	t.Parallel()
	shop := startKillable(t, "-demo")
	ada := shop.guest(t)
	ada.until("/demo/", "3 processes")
	// A process that is killed before it calls Run has only stopped.
	shop.waitForSQL(t, `SELECT count(*) = 3 FROM lockstep_processes WHERE metadata LIKE '%"run":"running"%'`)
	ada.get("/demo/actors").wants(http.StatusNotFound)
	ada.get("/demo/kill").submit("/kill-worker", ada.form("/kill-worker")).wants(http.StatusOK, "Processes")
	ada.until("/demo/processes", "crashed")
	ada.add("morning-mug", "1").until("/cart", "Reserved until")
	if err := shop.Stop(); err != nil { // waits for the workers, too
		t.Error(err)
	}
}

// For the README (make screenshot), the shop is busy for some minutes first, so that the graphs show something.
func TestScreenshotOfTheDashboard(t *testing.T) {
	seedtest.Slow(t)
	folder, busy := os.Getenv("LOCKSTEP_SCREENSHOT"), time.Duration(0)
	if folder != "" {
		busy = 6 * time.Minute
	}
	b, shop := chromiumtest.Open(t), startKillable(t, "-demo")
	boss := shop.guest(t).signIn()
	shop.visit(b.Visitor(t), "/")
	time.Sleep(busy)
	shop.guest(t).add("espresso-cup", "1").until("/cart", "Reserved until").checkout().until("/orders/latest", "Paid. Thank you!")
	const stop = "/ops/queues/charge_card/stop"
	boss.get(stop).submit(stop, boss.form(stop), "reason", "Maintenance at the payment service")
	p := boss.window(b)
	p.Viewport(1300, 900)
	p.SetScheme("light")
	shop.visit(p, "/ops/")
	shows(p, ".notes", "Queue charge_card is stopped")
	time.Sleep(min(busy, 6*time.Second)) // until the workers have reported
	p.Screenshot(filepath.Join(cmp.Or(folder, t.TempDir()), "dashboard.png"))
	if err := shop.Stop(); err != nil {
		t.Error(err)
	}
}
