package webkittest

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"testing"

	"github.com/lockstep-go/lockstep/static/internal/webdriver"
)

// Page is one visitor's window. Declarations in a script of Eval are local to it: what later scripts need must be a property of window.
type Page struct {
	*webdriver.Page

	t       testing.TB
	session string // the URL of the WebDriver session
	proxy   *proxy
}

// must sends a command and fails the test if the driver returns an error.
func (p *Page) must(command string, params map[string]any) {
	p.t.Helper()
	if err := call(context.Background(), p.session+"/"+command, params, nil); err != nil {
		p.Fatalf("%s: %v", command, err)
	}
}

// Goto opens an address and returns after the page's load event.
func (p *Page) Goto(url string) {
	p.t.Helper()
	p.must("url", map[string]any{"url": url})
	p.WaitFor(`document.readyState === "complete"`)
}

// BeforeEveryPage registers JavaScript that runs in each page opened from now on, before the page's own scripts.
func (p *Page) BeforeEveryPage(js string) {
	p.proxy.mu.Lock()
	defer p.proxy.mu.Unlock()
	p.proxy.scripts = append(p.proxy.scripts, "(() => {"+js+"\n})();")
}

// Quiet fails the test if a page of this window has called console.error, has not handled an exception or a rejected promise, or has
// violated its Content-Security-Policy.
func (p *Page) Quiet() {
	p.t.Helper()
	for _, report := range p.reports() {
		p.t.Errorf("the page reported %s", report)
	}
}

func (p *Page) reports() []string {
	p.proxy.mu.Lock()
	defer p.proxy.mu.Unlock()
	return slices.Clone(p.proxy.reports)
}

// pageDriver implements webdriver.Driver.
type pageDriver struct{ page *Page }

func (d pageDriver) Eval(js string, into any) error {
	ctx, cancel := context.WithTimeout(context.Background(), 2*webdriver.Deadline) // the driver reports its own timeout first
	defer cancel()
	err := d.EvalContext(ctx, js, into)
	if err != nil && ctx.Err() != nil {
		return fmt.Errorf("no answer, which happens if Back or Forward replaces the page during a script: wait for that page with WaitFor: %w", err)
	}
	return err
}

func (d pageDriver) EvalContext(ctx context.Context, js string, into any) error {
	body, err := functionBody(js)
	if err != nil {
		return err
	}
	var doc string
	err = call(ctx, d.page.session+"/execute/sync", map[string]any{"script": body, "args": []any{}}, &doc)
	if err != nil || into == nil {
		return err
	}
	return json.Unmarshal([]byte(doc), into)
}

func (d pageDriver) PerformActions(params map[string]any) {
	d.page.t.Helper()
	d.page.must("actions", params)
}

func (d pageDriver) Reports() string { return fmt.Sprint(d.page.reports()) }
