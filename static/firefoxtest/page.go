package firefoxtest

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"sync"
	"testing"

	"github.com/lockstep-go/lockstep/static/internal/webdriver"
)

// Page is one visitor's window.
type Page struct {
	t       testing.TB
	browser *Browser
	visitor string // the user context
	context string
	common  *webdriver.Page // not embedded, so that the documentation of Page lists all methods

	mu      sync.Mutex
	reports []Report
}

// Visitor opens an empty window with a cookie jar of its own. It is closed when the test ends.
func (b *Browser) Visitor(t testing.TB) *Page {
	t.Helper()
	var made struct {
		UserContext string `json:"userContext"`
	}
	ctx, cancel := context.WithTimeout(context.Background(), webdriver.Deadline)
	defer cancel()
	if err := b.call(ctx, "browser.createUserContext", struct{}{}, &made); err != nil {
		t.Fatalf("a new visitor: %v", err)
	}
	t.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), webdriver.Deadline)
		defer cancel()
		_ = b.call(ctx, "browser.removeUserContext", made, nil) // closes its windows; the browser may be gone
	})
	return (&Page{t: t, browser: b, visitor: made.UserContext}).Tab()
}

// Tab opens another empty window of the same visitor, with the same cookies and connections. It is closed when the test
// ends.
func (p *Page) Tab() *Page {
	p.t.Helper()
	q := &Page{t: p.t, browser: p.browser, visitor: p.visitor}
	q.common = webdriver.NewPage(q.t, pageDriver{q})
	var made struct {
		Context string `json:"context"`
	}
	// A window and not a tab, because all tabs of a window but one are hidden.
	q.must("browsingContext.create", map[string]any{"type": "window", "userContext": q.visitor}, &made)
	q.context = made.Context
	s := q.browser.session
	s.mu.Lock()
	defer s.mu.Unlock()
	s.pages[q.context] = q
	q.t.Cleanup(func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		delete(s.pages, q.context)
	})
	return q
}

// must sends a command about this page and fails the test if the browser returns an error.
func (p *Page) must(method string, params map[string]any, into any) {
	p.t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), webdriver.Deadline)
	defer cancel()
	if p.context != "" {
		params["context"] = p.context
	}
	if err := p.browser.call(ctx, method, params, into); err != nil {
		p.common.Fatalf("%v", err)
	}
}

// Goto opens an address and returns after the page's load event.
func (p *Page) Goto(url string) {
	p.t.Helper()
	p.must("browsingContext.navigate", map[string]any{"url": url, "wait": "complete"}, nil)
}

// Reload loads the page again, as the user's button does, and returns after its load event.
func (p *Page) Reload() {
	p.t.Helper()
	p.must("browsingContext.reload", map[string]any{"wait": "complete"}, nil)
}

// Back goes back in the window's history, as the user's button does, and does not wait for the page.
func (p *Page) Back() {
	p.t.Helper()
	p.must("browsingContext.traverseHistory", map[string]any{"delta": -1}, nil)
}

// SetCookie sets a cookie of the visitor for a host, which is given without a port.
func (p *Page) SetCookie(host, name, value string) {
	p.t.Helper()
	cookie := map[string]any{"domain": host, "name": name, "value": map[string]any{"type": "string", "value": value}}
	where := map[string]any{"type": "storageKey", "userContext": p.visitor}
	ctx, cancel := context.WithTimeout(context.Background(), webdriver.Deadline)
	defer cancel()
	if err := p.browser.call(ctx, "storage.setCookie", map[string]any{"cookie": cookie, "partition": where}, nil); err != nil {
		p.common.Fatalf("%v", err)
	}
}

// Eval evaluates JavaScript in the page, awaits it if it is a promise, and decodes its value as JSON into `into`,
// which may be nil. An exception fails the test.
func (p *Page) Eval(js string, into any) {
	p.t.Helper()
	p.common.Eval(js, into)
}

// String returns the value of a JavaScript expression as a string.
func (p *Page) String(js string) string {
	p.t.Helper()
	return p.common.String(js)
}

// Bool reports whether a JavaScript expression is truthy.
func (p *Page) Bool(js string) bool {
	p.t.Helper()
	return p.common.Bool(js)
}

// Text returns the text content of the first element that matches. It fails the test if there is none.
func (p *Page) Text(selector string) string {
	p.t.Helper()
	return p.common.Text(selector)
}

// WaitFor waits until a JavaScript expression is truthy.
func (p *Page) WaitFor(js string) {
	p.t.Helper()
	p.common.WaitFor(js)
}

// WaitText waits until the first element that matches has this text.
func (p *Page) WaitText(selector, want string) {
	p.t.Helper()
	p.common.WaitText(selector, want)
}

// BeforeEveryPage registers JavaScript that runs in each page opened from now on, before the page's own scripts.
func (p *Page) BeforeEveryPage(js string) {
	p.t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), webdriver.Deadline)
	defer cancel()
	err := p.browser.call(ctx, "script.addPreloadScript", map[string]any{
		"functionDeclaration": "() => {" + js + "\n}", "contexts": []string{p.context},
	}, nil)
	if err != nil {
		p.common.Fatalf("%v", err)
	}
}

// pageDriver implements webdriver.Driver.
type pageDriver struct{ page *Page }

func (d pageDriver) Eval(js string, into any) error {
	ctx, cancel := context.WithTimeout(context.Background(), webdriver.Deadline)
	defer cancel()
	return d.EvalContext(ctx, js, into)
}

func (d pageDriver) EvalContext(ctx context.Context, js string, into any) error {
	var got struct {
		Type             string
		Result           remote
		ExceptionDetails struct{ Text string }
	}
	err := d.page.browser.call(ctx, "script.evaluate", map[string]any{
		"expression": js, "target": map[string]any{"context": d.page.context}, "awaitPromise": true, "userActivation": true,
	}, &got)
	if err != nil {
		return err
	}
	if got.Type == "exception" {
		return errors.New(got.ExceptionDetails.Text)
	}
	if into == nil {
		return nil
	}
	value, err := got.Result.plain()
	if err != nil {
		return err
	}
	doc, err := json.Marshal(value)
	if err != nil {
		return err
	}
	return json.Unmarshal(doc, into)
}

func (d pageDriver) PerformActions(params map[string]any) {
	d.page.t.Helper()
	d.page.must("input.performActions", params, nil)
}

func (d pageDriver) Reports() string { return fmt.Sprint(d.page.Reports()) }
