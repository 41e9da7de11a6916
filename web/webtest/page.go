package webtest

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/andybalholm/cascadia"
	"golang.org/x/net/html"
)

// patience is how long a page waits for what a test expects. A busy machine may need much of it.
const patience = 20 * time.Second

// Page is an open page. Its methods are for one goroutine at a time. They fail the test if something goes wrong.
type Page struct {
	t       testing.TB
	visitor *Visitor
	random  *rand.Rand // for waits; the same numbers in every run
	polls   bool
	diffs   bool

	mu      sync.Mutex
	changed chan struct{} // closed and replaced after each change
	address *url.URL
	base    *url.URL // BASE of docs/internals/protocol.md, or nil if the page does not load the client
	doc     *html.Node
	client  *client // nil before Connect and after Close
	updates int
	scripts bool // the browser runs scripts: from Connect until Close

	forms     map[string]*formState // by Page.idOf
	drafts    []draft               // of earlier pages
	formUsers map[string]string     // for the keys of forms that were refused because another user has signed in
	attempts  []*attempt            // that have not ended, oldest first
	unknown   []*submit             // whose key the next attempt must have, oldest first

	outdatedBy  string   // the reason with which the server asked the page to load again, or ""
	reloadedFor []string // the reasons for which it did

	reloadedHiddenAt time.Time
}

// Option changes how a page behaves.
type Option func(*Page)

// LongPolling makes a page follow by long polling, as browsers do if WebSockets do not get through.
func LongPolling() Option { return func(p *Page) { p.polls = true } }

// Differences makes a page ask for differences instead of whole components, as browsers do on a WebSocket. It shows the same either way.
// Visitor.Received then also has the HTML that each difference stands for, so that a search in it misses nothing.
func Differences() Option { return func(p *Page) { p.diffs = true } }

// Get opens a page, and returns when the server has answered each views.Object in it. A status other than 200 fails the test.
// It does not wait for a views.LazyObject: use WaitText or Equal. A page has no window, so those with views.LazyWhenVisible load at once.
func (v *Visitor) Get(path string, options ...Option) *Page {
	v.site.t.Helper()
	p := v.Load(path, options...)
	p.Connect()
	return p
}

// Load opens a page like a browser without JavaScript: it stays as it was rendered. Connect changes that.
func (v *Visitor) Load(path string, options ...Option) *Page {
	v.site.t.Helper()
	p := &Page{t: v.site.t, visitor: v, changed: make(chan struct{})}
	p.random = rand.New(rand.NewPCG(0, v.site.pages.Add(1)))
	for _, o := range options {
		o(p)
	}
	p.load(v.site.URL(path))
	p.t.Cleanup(p.Close)
	return p
}

func (p *Page) load(address string) {
	p.t.Helper()
	text, at, err := p.visitor.get(p.t.Context(), p.visitor.client, address, nil)
	if err != nil {
		p.t.Fatalf("webtest: %v", err)
	}
	p.open(text, at)
}

// badStatus is the error of a page whose status is not 200.
type badStatus struct {
	method, path string
	code         int
	text         string
}

func (e *badStatus) Error() string {
	return fmt.Sprintf("%s %s: status %d %s: %s", e.method, e.path, e.code, http.StatusText(e.code), excerpt(e.text))
}

// inBackground marks the request for a page that the visitor will not see, so that it takes no flash message.
var inBackground = http.Header{"Lockstep-Background": {"1"}}

// get returns the HTML of a page, and its address after redirects.
func (v *Visitor) get(ctx context.Context, client *http.Client, address string, header http.Header) (string, *url.URL, error) {
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, address, nil)
	if err != nil {
		return "", nil, err
	}
	r.Header.Set("Accept", "text/html")
	maps.Copy(r.Header, header)
	response, err := client.Do(r)
	if err != nil {
		return "", nil, err
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if err == nil && response.StatusCode != http.StatusOK {
		err = &badStatus{r.Method, r.URL.Path, response.StatusCode, string(text)}
	}
	return string(text), response.Request.URL, err
}

func excerpt(text string) string {
	if len(text) > 300 {
		text = strings.ToValidUTF8(text[:300], "") + "…"
	}
	return strings.TrimSpace(text)
}

// open shows new HTML instead of what the page showed before.
func (p *Page) open(text string, at *url.URL) {
	p.t.Helper()
	p.disconnect()
	doc := parsePage(text)
	for _, mistake := range misplaced(text, doc) {
		p.t.Errorf("webtest: on %s %s", at.RequestURI(), mistake)
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.keepBehindModal(doc, at)
	p.doc, p.address, p.base, p.outdatedBy = doc, at, nil, ""
	p.formUsers, p.unknown = map[string]string{}, nil
	p.adoptErrors()
	p.returnDrafts()
	for _, n := range elements(doc, func(n *html.Node) bool { return n.Data == "script" && attr(n, "type") == "module" }) {
		if script, err := at.Parse(attr(n, "src")); err == nil && strings.HasSuffix(script.Path, "/lockstep.js") {
			p.base, _ = script.Parse("../../") // a valid path
		}
	}
	p.notify()
}

// parsePage returns the document that a browser makes of HTML. Each place has the revision from which its scope was rendered.
func parsePage(text string) *html.Node {
	doc, err := html.Parse(strings.NewReader(text))
	if err != nil {
		panic("webtest: parse a string: " + err.Error()) // only reading can fail
	}
	setRevisions(doc)
	removeLazyLinks(doc)
	return doc
}

func setRevisions(n *html.Node) {
	for _, place := range elements(n, isTarget) {
		if scope := scopeAround(place); scope != nil {
			setShown(place, revisionOf(scope, revisionAttr))
		}
	}
}

// Connect does what the client in the page's script does: it follows the page's actors. It returns when the server has answered each
// views.Object. A page without views.Script stays as it is. The pages to which its forms lead connect too.
func (p *Page) Connect() {
	p.t.Helper()
	p.mu.Lock()
	p.scripts = true
	if p.base == nil || p.client != nil {
		p.mu.Unlock()
		return
	}
	c := &client{page: p, wake: make(chan struct{}, 1)}
	c.ctx, c.end = context.WithCancel(context.WithoutCancel(p.t.Context()))
	p.client = c
	c.settle()
	p.mu.Unlock()
	c.work.Go(c.run)
	p.waitUntil(func() string {
		for _, s := range c.scopes {
			if s.isPending() {
				return "a views.Object has status " + attr(s.node, statusAttr)
			}
		}
		return ""
	})
}

// runScript connects a page that a form has led to, unless the browser runs no scripts.
func (p *Page) runScript() {
	p.t.Helper()
	p.mu.Lock()
	scripts := p.scripts
	p.mu.Unlock()
	if scripts {
		p.Connect()
	}
}

// Close leaves the page. What it showed last can still be read.
func (p *Page) Close() {
	p.disconnect()
	p.mu.Lock()
	defer p.mu.Unlock()
	p.scripts = false
}

func (p *Page) disconnect() {
	p.mu.Lock()
	c := p.client
	p.client = nil
	if c != nil {
		c.end()
		c.cut(c.conn)
	}
	p.mu.Unlock()
	if c != nil {
		c.work.Wait()
	}
}

// Reload loads the page again. A page that is hidden because its user has gone keeps its entries as drafts for that user.
func (p *Page) Reload() {
	p.t.Helper()
	if p.isWithdrawn() {
		p.keepDrafts()
	}
	p.Goto(p.URL())
}

// Goto opens another page of the site in the place of this one.
func (p *Page) Goto(path string) {
	p.t.Helper()
	p.load(p.visitor.site.URL(path))
	p.Connect()
}

// URL returns the path and query of the page.
func (p *Page) URL() string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.address.RequestURI()
}

// Status returns the status of the page: connecting, connected, reconnecting, denied or outdated. It is "" for a page without a
// views.Object or views.Script. A selector finds the status of one object: [data-ls-scope][data-ls-status=denied]. Browsers show
// "reconnecting" only after a second without a connection, and a Page shows it immediately.
func (p *Page) Status() string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return attr(p.root(), statusAttr)
}

func (p *Page) showStatus(status string) { setAttr(p.root(), statusAttr, status) }

// root returns the <html> element, which every parsed document has.
func (p *Page) root() *html.Node {
	for n := range below(p.doc) {
		return n
	}
	panic("webtest: a document without elements")
}

// notify wakes those who wait for a change; p.mu is held.
func (p *Page) notify() {
	close(p.changed)
	p.changed = make(chan struct{})
}

// backoff returns how long to wait before attempt n; p.mu is held.
func (p *Page) backoff(n int) time.Duration {
	limit := min(30*time.Second, 500*time.Millisecond<<min(n, 10))
	return time.Duration((1 - p.random.Float64()) * float64(limit))
}

// Element is a copy of an element of a page.
type Element struct {
	node       *html.Node
	isWithheld bool
}

// Text returns the text that the element shows, with white space collapsed. A denied views.Object shows none, and neither does the body
// of a page whose user has gone.
func (e Element) Text() string {
	if e.isWithheld {
		return ""
	}
	return permittedText(e.node)
}

// Attr returns the value of an attribute, or "".
func (e Element) Attr(name string) string { return attr(e.node, name) }

// HTML returns the element and its content.
func (e Element) HTML() string { return render(e.node) }

// Find returns the elements that match a CSS selector, in document order.
func (p *Page) Find(css string) []Element {
	p.t.Helper()
	p.mu.Lock()
	defer p.mu.Unlock()
	var found []Element
	for _, n := range p.find(css) {
		withheld := isWithheld(n)
		n = clone(n)
		for e := range n.Descendants() {
			removeAttr(e, shownAttr)
		}
		removeAttr(n, shownAttr)
		found = append(found, Element{n, withheld})
	}
	return found
}

func (p *Page) find(css string) []*html.Node {
	p.t.Helper()
	selector, err := cascadia.ParseGroup(css)
	if err != nil {
		p.t.Fatalf("webtest: selector %q: %v", css, err)
	}
	return elements(p.doc, selector.Match)
}

// Text returns the text of the first element that matches a selector. If there is none, the test fails.
func (p *Page) Text(css string) string {
	p.t.Helper()
	found := p.Find(css)
	if len(found) == 0 {
		p.t.Fatalf("webtest: nothing on %s matches %s", p.URL(), css)
	}
	return found[0].Text()
}

// Data returns the value of the first views.Data component of that name, or nil if the page has none or the viewer may not see it.
func (p *Page) Data(name string) json.RawMessage {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, n := range elements(p.doc, func(n *html.Node) bool { return has(n, dataAttr) && attr(n, dataAttr) == name && !isWithheld(n) }) {
		return json.RawMessage(content(n))
	}
	return nil
}

// WaitText waits until the text of the first element that matches a selector is want.
func (p *Page) WaitText(css, want string) {
	p.t.Helper()
	p.waitUntil(func() string {
		found := p.find(css)
		if len(found) == 0 {
			return "nothing matches " + css
		}
		if got := permittedText(found[0]); got != want {
			return fmt.Sprintf("%s shows %q, want %q", css, got, want)
		}
		return ""
	})
}

// Wait waits until an element matches a selector.
func (p *Page) Wait(css string) {
	p.t.Helper()
	p.waitUntil(func() string {
		if len(p.find(css)) == 0 {
			return "nothing matches " + css
		}
		return ""
	})
}

// WaitNone waits until no element matches a selector.
func (p *Page) WaitNone(css string) {
	p.t.Helper()
	p.waitUntil(func() string {
		if n := len(p.find(css)); n > 0 {
			return fmt.Sprintf("%d elements match %s", n, css)
		}
		return ""
	})
}

// Updates returns how often the server has changed something on the page. HTML that equals what the page shows does not count.
func (p *Page) Updates() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.updates
}

// waitUntil waits until missing returns "". It is called with the lock held, after each change. Meanwhile a page that is outdated
// or hidden loads again, once for each reason, as it does in a browser.
func (p *Page) waitUntil(missing func() string) {
	p.t.Helper()
	deadline := time.NewTimer(patience)
	defer deadline.Stop()
	for {
		p.mu.Lock()
		what, changed := missing(), p.changed
		if what != "" && p.base == nil {
			what += "; the page has no views.Script, so it does not change"
		}
		p.mu.Unlock()
		if what == "" {
			return
		}
		if p.takeReload() {
			if p.isWithdrawn() {
				p.reloadHidden()
			} else {
				p.keepDrafts()
				p.Reload()
			}
			continue
		}
		select {
		case <-changed:
		case <-deadline.C:
			p.t.Fatalf("webtest: on %s after %v: %s (status of the page: %q)", p.URL(), patience, what, p.Status())
		}
	}
}

// takeReload reports whether the page must load again now, and notes that it does.
func (p *Page) takeReload() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	reason := p.outdatedBy
	p.outdatedBy = ""
	if reason == withdrawnAttr {
		isLoop := time.Since(p.reloadedHiddenAt) < time.Minute
		p.reloadedHiddenAt = time.Now()
		return !isLoop
	}
	if reason == "" || slices.Contains(p.reloadedFor, reason) {
		return false
	}
	p.reloadedFor = append(p.reloadedFor, reason)
	return true
}
