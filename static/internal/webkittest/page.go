package webkittest

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"
)

const (
	// deadline is how long a wait lasts before it fails. It is long, because tests must pass on a busy machine.
	deadline = 30 * time.Second
	// interval is the time between two evaluations of an expression that a test waits for.
	interval = 15 * time.Millisecond
	// firstTry is how long a wait waits for the answer to one evaluation. It doubles after each one without an answer.
	firstTry = 2 * time.Second
	// lateTries is how many evaluations after the deadline may stay without an answer before a wait fails.
	lateTries = 3
)

// Page is one visitor's window.
type Page struct {
	t       testing.TB
	session string // the URL of the WebDriver session
	proxy   *proxy
}

// must sends a command and fails the test if the driver returns an error.
func (p *Page) must(command string, params map[string]any) {
	p.t.Helper()
	if err := call(context.Background(), p.session+"/"+command, params, nil); err != nil {
		p.fatalf("%s: %v", command, err)
	}
}

// Goto opens an address and returns after the page's load event.
func (p *Page) Goto(url string) {
	p.t.Helper()
	p.must("url", map[string]any{"url": url})
	p.WaitFor(`document.readyState === "complete"`)
}

// Eval evaluates JavaScript in the page, awaits it if it is a promise, and decodes its value as JSON into `into`, which may be nil. An
// exception fails the test. Declarations are local to the script: what later scripts need must be a property of window.
func (p *Page) Eval(js string, into any) {
	p.t.Helper()
	if err := p.eval(js, into); err != nil {
		p.fatalf("evaluate %s: %v", js, err)
	}
}

func (p *Page) eval(js string, into any) error {
	ctx, cancel := context.WithTimeout(context.Background(), 2*deadline) // the driver reports its own timeout first
	defer cancel()
	err := p.evalContext(ctx, js, into)
	if err != nil && ctx.Err() != nil {
		return fmt.Errorf("no answer, which happens if Back or Forward replaces the page during a script: wait for that page with WaitFor: %w", err)
	}
	return err
}

func (p *Page) evalContext(ctx context.Context, js string, into any) error {
	body, err := functionBody(js)
	if err != nil {
		return err
	}
	var doc string
	err = call(ctx, p.session+"/execute/sync", map[string]any{"script": body, "args": []any{}}, &doc)
	if err != nil || into == nil {
		return err
	}
	return json.Unmarshal([]byte(doc), into)
}

// String returns the value of a JavaScript expression as a string.
func (p *Page) String(js string) string {
	p.t.Helper()
	var s string
	p.Eval("String("+js+")", &s)
	return s
}

// Bool reports whether a JavaScript expression is truthy.
func (p *Page) Bool(js string) bool {
	p.t.Helper()
	var b bool
	p.Eval("Boolean("+js+")", &b)
	return b
}

// Text returns the text content of the first element that matches. It fails the test if there is none.
func (p *Page) Text(selector string) string {
	p.t.Helper()
	return p.String(query(selector) + ".textContent.trim()")
}

// WaitFor waits until a JavaScript expression is truthy.
func (p *Page) WaitFor(js string) {
	p.t.Helper()
	var last error
	p.wait(func(ctx context.Context) bool {
		var ok bool
		last = p.evalContext(ctx, "(async () => Boolean(await ("+js+")))()", &ok) // it fails while another page is loaded, and before the elements in js exist
		return last == nil && ok
	}, func() string { return fmt.Sprintf("never true: %s (last error: %v)", js, last) })
}

// WaitText waits until the first element that matches has this text.
func (p *Page) WaitText(selector, want string) {
	p.t.Helper()
	got := "no such element"
	p.wait(func(ctx context.Context) bool {
		return p.evalContext(ctx, query(selector)+"?.textContent.trim() ?? 'no such element'", &got) == nil && got == want
	}, func() string { return fmt.Sprintf("text of %s = %q, want %q", selector, got, want) })
}

// wait calls done until it returns true. It fails the test with the text that failure returns if a try that began after the deadline is
// answered and returns false, or if lateTries of them get no answer.
//
// A try without an answer is given up and repeated. The driver never answers a script that is running when Back or Forward
// replaces the page.
func (p *Page) wait(done func(context.Context) bool, failure func() string) {
	p.t.Helper()
	end, limit, late := time.Now().Add(deadline), firstTry, 0
	for ; ; time.Sleep(interval) {
		if time.Now().After(end) {
			late++
		}
		ctx, cancel := context.WithTimeout(context.Background(), limit)
		isDone := done(ctx)
		isAnswered := ctx.Err() == nil
		cancel()
		switch {
		case isDone:
			return
		case late > 0 && isAnswered, late == lateTries:
			p.fatalf("after %s: %s", deadline, failure())
		case !isAnswered:
			limit = min(2*limit, deadline)
		}
	}
}

// fatalf fails the test and adds the page's HTML and reports to the text.
func (p *Page) fatalf(format string, args ...any) {
	p.t.Helper()
	var url, html string
	_ = p.eval("location.href", &url)
	_ = p.eval("document.documentElement.outerHTML", &html)
	if len(html) > 8000 {
		html = html[:8000] + "…"
	}
	p.t.Fatalf("%s\npage: %s\nreports: %v\n%s", fmt.Sprintf(format, args...), url, p.reports(), html)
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

// query returns the JavaScript for the first element that matches a selector.
func query(selector string) string {
	quoted, err := json.Marshal(strings.TrimSpace(selector))
	if err != nil {
		panic(err) // a string can always be encoded
	}
	return "document.querySelector(" + string(quoted) + ")"
}
