package main

import (
	"bytes"
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
)

// withoutSockets puts a proxy before the shop that lets no WebSocket through, so that pages use long polling. The function response
// can change the shop's responses.
func (s *testShop) withoutSockets(t *testing.T, response func(*http.Response) error) *testShop {
	t.Helper()
	proxy := s.proxy(t, func(r *http.Request) { r.Header.Del("Upgrade") }, response)
	t.Cleanup(proxy.CloseClientConnections)
	return &testShop{URL: proxy.URL, DB: s.DB, log: s.log, close: s.close}
}

// buffer reads a whole response before the visitor gets the first byte.
func buffer(r *http.Response) error {
	body, err := io.ReadAll(r.Body)
	r.Body = io.NopCloser(bytes.NewReader(body))
	return err
}

func TestPagesFollowChangesWithoutWebSockets(t *testing.T) {
	t.Parallel()
	for name, response := range map[string]func(*http.Response) error{"the proxy removes Upgrade": nil, "the proxy buffers responses": buffer} {
		t.Run(name, func(t *testing.T) {
			shop, b := openShop(t, config{}), chromiumtest.Open(t)
			proxy := shop.withoutSockets(t, response)
			p := proxy.guest(t).window(b)
			proxy.visit(p, "/")
			p.Click(`.card button[aria-label="Add to cart: Morning mug"]`)
			shows(p, ".card:has([aria-label='Add to cart: Morning mug']) .in-cart", "1 in your cart")
			shop.guest(t).add("morning-mug", "2").until("/cart", "Reserved until")
			shows(p, ".card:has([aria-label='Add to cart: Morning mug']) .left", "33 left")
			proxy.visit(p, "/cart")
			p.Click(`button[aria-label="Remove Morning mug"]`)
			shows(p, ".nothing", "Your cart is empty.")
			same(p)
			p.Quiet()
		})
	}
}

func TestPollingPageContinuesAfterARestart(t *testing.T) {
	shop, b := openShop(t, config{}), chromiumtest.Open(t)
	proxy := shop.withoutSockets(t, nil)
	p := proxy.guest(t).window(b)
	proxy.visit(p, "/")
	p.Eval("window.notReloaded = true", nil)
	shop.close()
	again := openShop(t, config{addr: strings.TrimPrefix(shop.URL, "http://"), db: "sqlite:" + shop.DB})
	again.guest(t).add("morning-mug", "1").until("/cart", "Reserved until")
	shows(p, ".card:has([aria-label='Add to cart: Morning mug']) .left", "35 left")
	p.WaitFor(connected)
	same(p)
	if !p.Bool("window.notReloaded") {
		t.Error("the page was loaded again")
	}
	p.Quiet()
}

// Over HTTP/1.1 all tabs of a site share six connections. Tabs that wait for news must not use all of them for long.
func TestR10_SixPollingTabsDoNotBlockTheShop(t *testing.T) {
	seedtest.Slow(t)
	t.Parallel()
	shop, b := openShop(t, config{}), chromiumtest.Open(t)
	proxy := shop.withoutSockets(t, nil)
	first := proxy.guest(t).window(b)
	proxy.visit(first, "/")
	if got := first.String(`performance.getEntriesByType("navigation")[0].nextHopProtocol`); got != "http/1.1" {
		t.Fatalf("the page came by %s", got)
	}
	tabs := []*chromiumtest.Page{first}
	for len(tabs) < 6 {
		tab := first.Tab()
		proxy.visit(tab, "/")
		tabs = append(tabs, tab)
	}
	tabs[5].Click(`.card button[aria-label="Add to cart: Morning mug"]`)
	for _, tab := range tabs {
		tab.WaitText(".count span", "1")
		same(tab)
		tab.Quiet()
	}
}
