package main

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"log/slog"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"golang.org/x/net/html"

	"github.com/lockstep-go/lockstep/internal/testing/processtest"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/firefoxtest"
)

func TestMain(m *testing.M) {
	shop := func() {
		slowAnswer = time.Hour // a shop in a process of its own is killed while it waits
		main()
	}
	os.Exit(processtest.Main(shop, func() int {
		return firefoxtest.Main(func() int { return chromiumtest.Main(m) })
	}))
}

const (
	password  = "the back door"
	waitLimit = 20 * time.Second // for conditions that tests poll; long, because the machine may be busy
)

// testShop is a complete shop, started as main does it.
type testShop struct {
	URL   string
	DB    string
	log   *processtest.Output
	close func()
}

// openShop opens a shop. Its database is a new file unless cfg names one.
func openShop(t *testing.T, cfg config) *testShop {
	t.Helper()
	if cfg.db == "" {
		cfg.db = "sqlite:" + filepath.Join(t.TempDir(), "shop.db")
	}
	if cfg.addr == "" {
		cfg.addr = "127.0.0.1:0"
	}
	cfg.password = password
	ctx, stop := context.WithCancel(context.Background())
	out, log := &processtest.Output{}, &processtest.Output{}
	ended := make(chan error, 1)
	go func() { ended <- run(ctx, cfg, out, slog.New(slog.NewTextHandler(log, nil))) }()
	var once sync.Once
	s := &testShop{DB: strings.TrimPrefix(cfg.db, "sqlite:"), log: log, close: func() {
		once.Do(func() {
			stop()
			if err := <-ended; err != nil {
				t.Errorf("the shop stopped: %v", err)
			}
		})
	}}
	t.Cleanup(s.close)
	s.URL = printedAddress(t, out, ended)
	s.waitUntilReady(t)
	return s
}

// waitUntilReady waits until the shop processes messages. It listens a moment earlier.
func (s *testShop) waitUntilReady(t *testing.T) {
	t.Helper()
	for end := time.Now().Add(waitLimit); time.Now().Before(end); time.Sleep(5 * time.Millisecond) {
		resp, err := http.Get(s.URL + "/healthz")
		if err != nil {
			continue
		}
		resp.Body.Close()
		if resp.StatusCode == http.StatusOK {
			return
		}
	}
	t.Fatalf("the shop is not ready after %v", waitLimit)
}

// printedAddress waits until the shop prints its address, and returns it.
func printedAddress(t *testing.T, out *processtest.Output, ended <-chan error) string {
	t.Helper()
	const line = "listening on "
	for end := time.Now().Add(waitLimit); time.Now().Before(end); time.Sleep(5 * time.Millisecond) {
		if _, rest, ok := strings.Cut(out.String(), line); ok && strings.Contains(rest, "\n") {
			url, _, _ := strings.Cut(rest, "\n")
			return url
		}
		select {
		case err := <-ended:
			t.Fatalf("the shop did not open: %v\n%s", err, out)
		default:
		}
	}
	t.Fatalf("the shop did not print its address:\n%s", out)
	return ""
}

// charges returns the successful charges in the ledger of the payment service.
func (s *testShop) charges(t *testing.T) []Entry {
	t.Helper()
	ledger, err := os.ReadFile(s.DB + ".payments")
	if err != nil {
		t.Fatal(err)
	}
	last := map[string]Entry{}
	for line := range strings.Lines(string(ledger)) {
		var e Entry
		if err := json.Unmarshal([]byte(line), &e); err != nil {
			t.Fatalf("invalid line %q in the ledger: %v", line, err)
		}
		last[e.Key] = e
	}
	var all []Entry
	for _, e := range last {
		if e.Outcome == charged {
			all = append(all, e)
		}
	}
	return all
}

// guest is a visitor with a browser without JavaScript: it follows links, submits forms and keeps cookies.
type guest struct {
	t      *testing.T
	shop   string
	client *http.Client

	path   string // of the current page
	status int
	body   string
	doc    *html.Node
}

func (s *testShop) guest(t *testing.T) *guest {
	t.Helper()
	jar, err := cookiejar.New(nil)
	if err != nil {
		t.Fatal(err)
	}
	return &guest{t: t, shop: s.URL, client: &http.Client{Jar: jar, Timeout: waitLimit}}
}

// get opens a page and follows redirects.
func (g *guest) get(path string) *guest {
	g.t.Helper()
	req, err := http.NewRequest(http.MethodGet, g.shop+path, nil)
	if err != nil {
		g.t.Fatal(err)
	}
	return g.do(req)
}

// post submits form to path as if it was on the current page.
func (g *guest) post(path string, form url.Values) *guest {
	g.t.Helper()
	req, err := http.NewRequest(http.MethodPost, g.shop+path, strings.NewReader(form.Encode()))
	if err != nil {
		g.t.Fatal(err)
	}
	req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	req.Header.Set("Origin", g.shop)
	req.Header.Set("Referer", g.shop+g.path)
	return g.do(req)
}

func (g *guest) do(req *http.Request) *guest {
	g.t.Helper()
	req.Header.Set("Accept", "text/html")
	resp, err := g.client.Do(req)
	if err != nil {
		g.t.Fatal(err)
	}
	defer resp.Body.Close()
	body, err := io.ReadAll(resp.Body)
	if err != nil {
		g.t.Fatal(err)
	}
	g.path, g.status, g.body = resp.Request.URL.RequestURI(), resp.StatusCode, string(body)
	if g.doc, err = html.Parse(bytes.NewReader(body)); err != nil {
		g.t.Fatal(err)
	}
	return g
}

// form returns the fields of the form with an action. If there are several, field names a field and its value in the wanted
// one, as in form("/cart/add", "sku", "morning-mug").
func (g *guest) form(action string, field ...string) url.Values {
	g.t.Helper()
	for n := range g.doc.Descendants() {
		if n.Data != "form" || attr(n, "action") != action {
			continue
		}
		values := url.Values{}
		for c := range n.Descendants() {
			name := attr(c, "name")
			switch {
			case c.Data == "input" && attr(c, "type") == "radio" && !has(c, "checked"):
			case c.Data == "input" && name != "":
				values.Set(name, attr(c, "value"))
			case c.Data == "select":
				values.Set(name, chosen(c))
			}
		}
		if len(field) == 0 || values.Get(field[0]) == field[1] {
			return values
		}
	}
	g.t.Fatalf("%s does not contain the form %s %v", g.path, action, field)
	return nil
}

// submit fills fields of a form (name, value, name, value, …) and submits it.
func (g *guest) submit(action string, form url.Values, fields ...string) *guest {
	g.t.Helper()
	for i := 0; i < len(fields); i += 2 {
		form.Set(fields[i], fields[i+1])
	}
	return g.post(action, form)
}

// add puts a product into the cart from the product's page.
func (g *guest) add(sku string, qty string) *guest {
	g.t.Helper()
	g.get("/product/" + sku)
	return g.submit("/cart/add", g.form("/cart/add", "sku", sku), "qty", qty)
}

// text returns the text of the page's main part in one line.
func (g *guest) text() string {
	g.t.Helper()
	for n := range g.doc.Descendants() {
		if n.Data == "main" {
			var words strings.Builder
			for c := range n.Descendants() {
				if c.Type == html.TextNode && !isInTemplate(c) {
					words.WriteString(c.Data + " ")
				}
			}
			return strings.Join(strings.Fields(words.String()), " ")
		}
	}
	return ""
}

// wants fails the test unless the page has the status and contains all texts.
func (g *guest) wants(status int, texts ...string) *guest {
	g.t.Helper()
	if g.status != status {
		g.t.Fatalf("%s has status %d, want %d: %.600s", g.path, g.status, status, g.text())
	}
	for _, want := range texts {
		if !strings.Contains(g.text(), want) {
			g.t.Fatalf("%s does not contain %q: %.600s", g.path, want, g.text())
		}
	}
	return g
}

// until reloads a page until it contains a text.
func (g *guest) until(path, text string) *guest {
	g.t.Helper()
	for end := time.Now().Add(waitLimit); ; time.Sleep(20 * time.Millisecond) {
		if g.get(path); strings.Contains(g.text(), text) {
			return g
		}
		if time.Now().After(end) {
			g.t.Fatalf("%s still does not contain %q: %.600s", g.path, text, g.text())
		}
	}
}

// checkout submits the checkout form. Fields override the values of a valid form.
func (g *guest) checkout(fields ...string) *guest {
	g.t.Helper()
	g.get("/checkout")
	all := append([]string{"name", "Ada Lovelace", "email", "ada@example.org", "street", "Rue du Pont 12", "postcode", "1000",
		"city", "Brussels", "country", "Belgium"}, fields...)
	return g.submit("/checkout", g.form("/checkout"), all...)
}

// signIn signs the guest in to the back office.
func (g *guest) signIn() *guest {
	g.t.Helper()
	return g.post("/sign-in", url.Values{"password": {password}})
}

// isInTemplate reports whether a node is in a template element, which browsers do not show.
func isInTemplate(n *html.Node) bool {
	return n != nil && (n.Type == html.ElementNode && n.Data == "template" || isInTemplate(n.Parent))
}

func attr(n *html.Node, name string) string {
	for _, a := range n.Attr {
		if a.Key == name {
			return a.Val
		}
	}
	return ""
}

func has(n *html.Node, name string) bool {
	for _, a := range n.Attr {
		if a.Key == name {
			return true
		}
	}
	return false
}

// chosen returns the value that a browser submits for a select element.
func chosen(sel *html.Node) string {
	value := ""
	for n := range sel.Descendants() {
		if n.Data != "option" || value != "" && !has(n, "selected") {
			continue
		}
		if value = attr(n, "value"); !has(n, "value") && n.FirstChild != nil {
			value = n.FirstChild.Data
		}
	}
	return value
}
