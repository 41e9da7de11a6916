package main

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strconv"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/static/chromiumtest"
)

// reportToParent is a script for a page in a frame. It sends the status of the page to the parent every 50 ms.
const reportToParent = `const id = Math.random()
setInterval(() => parent.postMessage({id, page: document.documentElement.dataset.lsStatus,
	scopes: [...document.querySelectorAll("[data-ls-scope]")].map(s => s.dataset.lsStatus),
	left: document.querySelector(".card:has([href$='hanging-planter']) .left")?.textContent}, "*"), 50)`

// proxy starts a reverse proxy for the shop that can change requests and responses.
func (s *testShop) proxy(t *testing.T, request func(*http.Request), response func(*http.Response) error) *httptest.Server {
	t.Helper()
	target, err := url.Parse(s.URL)
	if err != nil {
		t.Fatal(err)
	}
	srv := httptest.NewServer(&httputil.ReverseProxy{
		Rewrite: func(r *httputil.ProxyRequest) {
			r.SetURL(target)
			r.Out.Host = r.In.Host
			request(r.Out)
		},
		ModifyResponse: response,
	})
	t.Cleanup(srv.Close)
	return srv
}

// A browser sends no cookies to a shop in a frame of another site. The page still shows public data live. The cart is denied,
// and the page does not reload in a loop.
func TestR49EmbeddedWithoutCookies(t *testing.T) {
	shop, b := openShop(t, config{}), chromiumtest.Open(t)
	embeddable := shop.proxy(t, func(r *http.Request) { r.Header.Del("Accept-Encoding") }, func(r *http.Response) error {
		r.Header.Del("Content-Security-Policy") // the shop itself forbids frames
		if !strings.HasPrefix(r.Header.Get("Content-Type"), "text/html") {
			return nil
		}
		page, err := io.ReadAll(r.Body)
		page = bytes.Replace(page, []byte("</head>"), []byte(`<script src="/report.js"></script></head>`), 1)
		r.Body, r.ContentLength = io.NopCloser(bytes.NewReader(page)), int64(len(page))
		r.Header.Set("Content-Length", strconv.Itoa(len(page)))
		return err
	})
	inner := embeddable.Config.Handler
	embeddable.Config.Handler = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/report.js" {
			w.Header().Set("Content-Type", "text/javascript")
			io.WriteString(w, reportToParent)
			return
		}
		inner.ServeHTTP(w, r)
	})
	outer := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "text/html")
		fmt.Fprintf(w, `<!doctype html><title>outer</title><script>
			window.reported = {}; window.ids = new Set()
			addEventListener("message", e => { reported = e.data; ids.add(e.data.id) })
			</script><iframe src="%s/?category=Windowsill" width="800" height="600"></iframe>`, embeddable.URL)
	}))
	defer outer.Close()
	p := b.Visitor(t)
	p.Goto(strings.Replace(outer.URL, "127.0.0.1", "localhost", 1))
	checkWithoutCookies(t, shop, p, "reported.", "ids.size === 1")
}

// The same holds for a browser that has cookies and storage disabled.
func TestR49CookiesDisabled(t *testing.T) {
	shop, b := openShop(t, config{}), chromiumtest.Open(t)
	withoutCookies := shop.proxy(t, func(r *http.Request) { r.Header.Del("Cookie") }, func(r *http.Response) error {
		r.Header.Del("Set-Cookie")
		return nil
	})
	p := b.Visitor(t)
	p.BeforeEveryPage(`Object.defineProperty(window, "sessionStorage", {get() { throw new DOMException("no storage", "SecurityError") }})
		window.report = () => ({page: document.documentElement.dataset.lsStatus,
			scopes: [...document.querySelectorAll("[data-ls-scope]")].map(s => s.dataset.lsStatus),
			left: document.querySelector(".card:has([href$='hanging-planter']) .left")?.textContent})`)
	p.Goto(withoutCookies.URL + "/?category=Windowsill")
	p.Eval(`window.loaded = true`, nil)
	checkWithoutCookies(t, shop, p, "report().", "loaded")
}

// checkWithoutCookies waits until the cart is denied and the stocks are live. Then it takes the last planter and waits until the
// page shows that. The JavaScript expressions report and loadedOnce read the state of the page.
func checkWithoutCookies(t *testing.T, shop *testShop, p *chromiumtest.Page, report, loadedOnce string) {
	t.Helper()
	p.WaitFor(report + `page === "connected" && ` + report + `scopes.includes("denied") && ` + report + `scopes.includes("connected") &&
		` + report + `scopes.every(s => s === "denied" || s === "connected")`)
	p.WaitFor(report + `left.includes("Only 1 left")`)
	shop.guest(t).add("hanging-planter", "1")
	p.WaitFor(report + `left.includes("Sold out")`)
	if !p.Bool(loadedOnce) {
		t.Error("the page was loaded again")
	}
	p.Quiet()
}
