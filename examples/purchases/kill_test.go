package main

import (
	"context"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/internal/testing/processtest"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
)

func TestMain(m *testing.M) {
	os.Exit(processtest.Main(main, func() int { return chromiumtest.Main(m) }))
}

func TestPurchaseIsPaidOnceAlthoughTheServerIsKilled(t *testing.T) {
	page := chromiumtest.Open(t).Visitor(t)
	server := processtest.NewServer(t)
	server.Dir = t.TempDir() // for the database
	if err := server.Start(); err != nil {
		t.Fatal(err)
	}
	open(page, server)
	stop := killRepeatedly(t, server)
	buy(page, "Workstation", ".waiting")
	waitForRestart(t, server) // while the purchase waits for its approval
	press(page, "button[value=approve]", ".ordered")
	stop()

	var shown []Status
	page.Eval("shown", &shown)
	order := []Status{Asking, Waiting, Paying, Ordering, Ordered}
	if !slices.Contains(shown, Ordered) || !slices.IsSortedFunc(shown, func(a, b Status) int { return slices.Index(order, a) - slices.Index(order, b) }) {
		t.Errorf("the page has shown %s, want each of %s at most once, in this order", shown, order)
	}
	if offers := page.String(`document.querySelectorAll("tbody tr").length`); offers != fmt.Sprint(len(suppliers)) {
		t.Errorf("the page shows %s offers, want one from each of %d suppliers", offers, len(suppliers))
	}
	payments := regexp.MustCompile(`payment .*`).FindAllString(server.Output.String(), -1)
	if len(slices.Compact(payments)) != 1 {
		t.Errorf("the bank got %q, want payments with one key", payments)
	}
	open(page, server)
	buy(page, "Server rack", ".failed")
	page.WaitText(".failed", "The best offer is €14000, and the team has only €7408 left.") // €10000 before the workstation for €2592
}

// waitForRestart waits until the server has been killed and started again.
func waitForRestart(t *testing.T, server *processtest.Server) {
	starts := func() int { return strings.Count(server.Output.String(), "open http://") }
	before := starts()
	for end := time.Now().Add(time.Minute); starts() == before; time.Sleep(10 * time.Millisecond) {
		if time.Now().After(end) {
			t.Fatal("the server was not started again")
		}
	}
}

// killRepeatedly kills the server every two seconds and while it pays, and starts it again, until stop is called. Each process lives a bit longer than the one
// before, so that the purchase also ends on a busy machine.
func killRepeatedly(t *testing.T, server *processtest.Server) (stop func()) {
	ctx, cancel := context.WithCancel(t.Context())
	var killer sync.WaitGroup
	killer.Go(func() {
		paying := false
		for life := 2 * time.Second; ctx.Err() == nil; life += life / 8 {
			for end := time.Now().Add(life); ctx.Err() == nil && time.Now().Before(end); time.Sleep(10 * time.Millisecond) {
				if !paying && strings.Contains(server.Output.String(), "payment") {
					paying = true
					break
				}
			}
			server.Kill()
			if err := server.Start(); err != nil {
				t.Error(err)
				return
			}
		}
	})
	stop = func() {
		cancel()
		killer.Wait()
	}
	t.Cleanup(stop)
	return stop
}

// open shows the form for a new purchase. From then on, the page records each status that it shows, and reconnects without the delay that grows with each kill.
func open(page *chromiumtest.Page, server *processtest.Server) {
	page.Goto("http://" + server.Addr)
	page.Eval(`
		window.shown = []
		new MutationObserver(() => {
			const status = document.querySelector("section [role=status]")
			if (status.checkVisibility() && shown.at(-1) !== status.className) shown.push(status.className)
		}).observe(document.body, {subtree: true, childList: true, characterData: true, attributes: true})
		setInterval(() => dispatchEvent(new Event("online")), 500)`, nil)
}

// buy orders something and waits until the page shows an element that matches next.
func buy(page *chromiumtest.Page, item, next string) {
	page.Eval(`document.querySelector("#item").value = "`+item+`"`, nil)
	press(page, "select ~ button", next)
}

// press clicks a button, and again every second if the page still offers it, as visitors do. It waits until the page shows an element that matches next.
func press(page *chromiumtest.Page, button, next string) {
	page.Click(button)
	shown := `document.querySelector("` + next + `")`
	for end := time.Now().Add(2 * time.Minute); !page.Bool(shown) && time.Now().Before(end); {
		time.Sleep(time.Second)
		page.Eval(`if (!`+shown+`) document.querySelector("`+button+`")?.click()`, nil) // after a failure, the button would buy again
	}
	page.WaitFor(shown)
}
