// Package webdriver has what the test drivers for Firefox and WebKit share: reading values from a page, waiting for them, and the user's
// input. Firefox speaks WebDriver BiDi and WebKit speaks classic WebDriver, which describe input in the same way.
package webdriver

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"
)

const (
	// Deadline is how long a wait lasts before it fails. It is long, because tests must pass on a busy machine.
	Deadline = 30 * time.Second
	// Interval is the time between two evaluations of an expression that a test waits for.
	Interval = 15 * time.Millisecond
	// firstTry is how long a wait waits for the answer to one evaluation. It doubles after each one without an answer.
	firstTry = 2 * time.Second
	// lateTries is how many evaluations after the deadline may stay without an answer before a wait fails.
	lateTries = 3
)

// Driver sends commands to one window, in the protocol of its browser.
type Driver interface {
	// EvalContext evaluates JavaScript, awaits it if it is a promise, and decodes its value as JSON into `into`, which may be nil.
	EvalContext(ctx context.Context, js string, into any) error
	// Eval is EvalContext with the driver's own time limit.
	Eval(js string, into any) error
	// PerformActions sends WebDriver's command of that name. An error fails the test.
	PerformActions(params map[string]any)
	// Reports describes the errors that the window's pages have reported.
	Reports() string
}

// Page is one visitor's window. Only one goroutine may use it.
type Page struct {
	t      testing.TB
	driver Driver
}

// NewPage returns the window of a driver. Its methods fail t if a command fails.
func NewPage(t testing.TB, driver Driver) *Page { return &Page{t, driver} }

// Eval evaluates JavaScript in the page, awaits it if it is a promise, and decodes its value as JSON into `into`,
// which may be nil. An exception fails the test.
func (p *Page) Eval(js string, into any) {
	p.t.Helper()
	if err := p.driver.Eval(js, into); err != nil {
		p.Fatalf("evaluate %s: %v", js, err)
	}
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
	p.Wait(func(ctx context.Context) bool {
		var ok bool
		last = p.driver.EvalContext(ctx, "(async () => Boolean(await ("+js+")))()", &ok) // it fails while another page is loaded, and before the elements in js exist
		return last == nil && ok
	}, func() string { return fmt.Sprintf("never true: %s (last error: %v)", js, last) })
}

// WaitText waits until the first element that matches has this text.
func (p *Page) WaitText(selector, want string) {
	p.t.Helper()
	got := "no such element"
	p.Wait(func(ctx context.Context) bool {
		return p.driver.EvalContext(ctx, query(selector)+"?.textContent.trim() ?? 'no such element'", &got) == nil && got == want
	}, func() string { return fmt.Sprintf("text of %s = %q, want %q", selector, got, want) })
}

// Wait calls done until it returns true. It fails the test with the text that failure returns if a try that began after the deadline is
// answered and returns false, or if lateTries of them get no answer.
//
// A try without an answer is given up and repeated. Firefox can lose a command while it replaces the page, and WebKit never answers
// a script that is running when Back or Forward replaces the page.
func (p *Page) Wait(done func(context.Context) bool, failure func() string) {
	p.t.Helper()
	end, limit, late := time.Now().Add(Deadline), firstTry, 0
	for ; ; time.Sleep(Interval) {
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
			p.Fatalf("after %s: %s", Deadline, failure())
		case !isAnswered:
			limit = min(2*limit, Deadline)
		}
	}
}

// Fatalf fails the test and adds the page's HTML and reports to the text.
func (p *Page) Fatalf(format string, args ...any) {
	p.t.Helper()
	var url, html string
	_ = p.driver.Eval("location.href", &url)
	_ = p.driver.Eval("document.documentElement.outerHTML", &html)
	if len(html) > 8000 {
		html = html[:8000] + "…"
	}
	p.t.Fatalf("%s\npage: %s\nreports: %s\n%s", fmt.Sprintf(format, args...), url, p.driver.Reports(), html)
}

// query returns the JavaScript for the first element that matches a selector.
func query(selector string) string {
	quoted, err := json.Marshal(strings.TrimSpace(selector))
	if err != nil {
		panic(err) // a string can always be encoded
	}
	return "document.querySelector(" + string(quoted) + ")"
}
