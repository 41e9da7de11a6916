package chromiumtest

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/cdproto"
	"github.com/chromedp/cdproto/browser"
	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

const (
	// deadline limits each wait. It is long, so that tests also pass on a busy machine.
	deadline = 20 * time.Second
	// interval is the time between two evaluations of an expression that a test waits for.
	interval = 15 * time.Millisecond
	// firstTry is how long a wait waits for the answer to one evaluation. It doubles after each one without an answer.
	firstTry = 2 * time.Second
	// lateTries is how many evaluations after the deadline may stay without an answer before a wait fails.
	lateTries = 3
)

// Page is one visitor's window.
type Page struct {
	t    testing.TB
	ctx  context.Context
	noJS bool

	mu      sync.Mutex
	reports []Report
	dialogs dialogs
}

// Visitor opens an empty window with its own cookies. It requests downloads, and does not save them. It is closed when the test ends.
func (b *Browser) Visitor(t testing.TB) *Page {
	t.Helper()
	p := &Page{t: t}
	ctx, cancel := chromedp.NewContext(b.ctx, chromedp.WithNewBrowserContext(), chromedp.WithListener(p.listen))
	t.Cleanup(cancel)
	p.ctx = ctx
	if err := chromedp.Do(ctx, chromedp.Func(discardDownloads)); err != nil {
		t.Fatalf("open a window: %v", err)
	}
	return p
}

// discardDownloads replaces the default of the headless shell, which does not even request a link with the attribute download.
func discardDownloads(ctx context.Context, _ *chromedp.Target) error {
	c := chromedp.FromContext(ctx)
	_, err := cdp.Call(ctx, c.Browser, browser.SetDownloadBehavior, browser.SetDownloadBehaviorParams{
		Behavior: browser.SetDownloadBehaviorBehaviorDeny, BrowserContextID: c.BrowserContextID,
	})
	return err
}

// Tab opens another empty window of the same visitor, with the same cookies and connections. It is closed when the test ends.
func (p *Page) Tab() *Page {
	p.t.Helper()
	q := &Page{t: p.t}
	ctx, cancel := chromedp.NewContext(p.ctx, chromedp.WithListener(q.listen))
	p.t.Cleanup(cancel)
	q.ctx = ctx
	if err := chromedp.Do(ctx); err != nil {
		p.t.Fatalf("open a window: %v", err)
	}
	return q
}

// Do runs chromedp steps.
func (p *Page) Do(steps ...chromedp.Action[chromedp.Void]) {
	p.t.Helper()
	ctx, cancel := context.WithTimeout(p.ctx, deadline)
	defer cancel()
	if err := chromedp.Do(ctx, steps...); err != nil {
		p.fatalf("%v", err)
	}
}

// Goto opens a URL and returns after the page's load event.
func (p *Page) Goto(url string) {
	p.t.Helper()
	var before float64
	isKnown := p.eval(`performance.timeOrigin`, &before) == nil
	p.Do(chromedp.Navigate(url))
	// Navigate can return at a late event of the page before. An address with a fragment can keep the document.
	if isKnown && !strings.Contains(url, "#") {
		p.WaitFor(fmt.Sprintf(`performance.timeOrigin !== %v && document.readyState === "complete"`, before))
	}
}

// Eval evaluates JavaScript in the page, awaits it if it is a promise, and decodes its value as JSON into `into`,
// which may be nil. An exception fails the test. With nil, the script may leave the page, as history.back() does.
func (p *Page) Eval(js string, into any) {
	p.t.Helper()
	if err := p.eval(js, into); err != nil && (into != nil || !hasLeftPage(err)) {
		p.fatalf("evaluate %s: %v", js, err)
	}
}

// hasLeftPage reports whether the next page has arrived before the answer to a command.
func hasLeftPage(err error) bool {
	refusal, ok := errors.AsType[*cdproto.Error](err)
	return ok && refusal.Message == "Inspected target navigated or closed"
}

func (p *Page) eval(js string, into any) error {
	ctx, cancel := context.WithTimeout(p.ctx, 6*deadline) // a script such as axe-core computes for seconds on an idle machine
	defer cancel()
	return p.evalContext(ctx, js, into)
}

func (p *Page) evalContext(ctx context.Context, js string, into any) error {
	value, err := chromedp.Run(ctx, func(ctx context.Context, t *chromedp.Target) ([]byte, error) {
		yes, await := true, !p.noJS // without scripts, promises are never settled
		r, err := cdp.Call(ctx, t, runtime.Evaluate, runtime.EvaluateParams{
			Expression: js, ReturnByValue: &yes, AwaitPromise: &await, UserGesture: &yes,
		})
		if err != nil {
			return nil, err
		}
		if d := r.ExceptionDetails; d != nil {
			if d.Exception != nil && d.Exception.Description != "" {
				return nil, fmt.Errorf("%s", d.Exception.Description)
			}
			return nil, fmt.Errorf("%s", d.Text)
		}
		return []byte(r.Result.Value), nil
	})
	if err != nil || into == nil {
		return err
	}
	if len(value) == 0 { // undefined
		value = []byte("null")
	}
	return json.Unmarshal(value, into)
}

// String returns the value of a JavaScript expression as a string.
func (p *Page) String(js string) string {
	p.t.Helper()
	var s string
	p.Eval("String("+js+")", &s)
	return s
}

// Bool reports whether a JavaScript expression is truthy. It awaits promises.
func (p *Page) Bool(js string) bool {
	p.t.Helper()
	var b bool
	p.Eval(p.truth(js), &b)
	return b
}

// truth returns an expression that converts the value of another one, or the value of its promise, to a boolean.
func (p *Page) truth(js string) string {
	if p.noJS { // promises are never settled
		return "Boolean(" + js + ")"
	}
	return "Promise.resolve(" + js + ").then(Boolean)"
}

// Text returns the trimmed text content of the first element that matches. The element must exist.
func (p *Page) Text(selector string) string {
	p.t.Helper()
	return p.String(query(selector) + ".textContent.trim()")
}

// WaitFor waits until a JavaScript expression is truthy. It awaits promises.
func (p *Page) WaitFor(js string) {
	p.t.Helper()
	var last error
	p.wait(func(ctx context.Context) bool {
		var ok bool
		last = p.evalContext(ctx, p.truth(js), &ok) // it can fail while the page is loading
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
// A try without an answer is given up and repeated. A browser can lose a command while it replaces the page.
func (p *Page) wait(done func(context.Context) bool, failure func() string) {
	p.t.Helper()
	end, limit, late := time.Now().Add(deadline), firstTry, 0
	for ; ; time.Sleep(interval) {
		if time.Now().After(end) {
			late++
		}
		ctx, cancel := context.WithTimeout(p.ctx, limit)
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

// fatalf fails the test and prints the page and its reports.
func (p *Page) fatalf(format string, args ...any) {
	p.t.Helper()
	if text, isOpen := p.openDialog(); isOpen {
		p.t.Fatalf("%s\nthe page waits for an answer to the dialog %q: call AnswerDialogs before", fmt.Sprintf(format, args...), text)
	}
	var url, html string
	_ = p.eval("location.href", &url)
	_ = p.eval("document.documentElement.outerHTML", &html)
	if len(html) > 8000 {
		html = html[:8000] + "…"
	}
	p.t.Fatalf("%s\npage: %s\nreports: %v\n%s", fmt.Sprintf(format, args...), url, p.all(), html)
}

// Click moves the mouse to the middle of the first element that matches and clicks.
func (p *Page) Click(selector string) {
	p.t.Helper()
	p.Press(selector)
	p.Release(selector)
}

// Press moves the mouse over the first element that matches and presses the left button.
func (p *Page) Press(selector string) {
	p.t.Helper()
	p.mouse(selector, 0, input.DispatchMouseEventTypeMousePressed)
}

// Release moves the mouse over the first element that matches and releases the left button.
func (p *Page) Release(selector string) {
	p.t.Helper()
	p.mouse(selector, 1, input.DispatchMouseEventTypeMouseReleased)
}

// mouse moves the mouse to an element, with the left button pressed (down is 1) or not, and then sends an event of that button.
func (p *Page) mouse(selector string, down int64, event input.DispatchMouseEventType) {
	p.t.Helper()
	var at struct{ X, Y float64 }
	p.Eval(`(() => {
		const e = `+query(selector)+`
		let r = e.getBoundingClientRect()
		if (r.top < 0 || r.left < 0 || r.bottom > innerHeight || r.right > innerWidth) {
			e.scrollIntoView({block: "center", inline: "center", behavior: "instant"})
			r = e.getBoundingClientRect()
		}
		return {x: r.x + r.width / 2, y: r.y + r.height / 2}
	})()`, &at)
	button := input.MouseButtonNone
	if down == 1 {
		button = input.MouseButtonLeft
	}
	p.Do(
		command(input.DispatchMouseEvent, input.DispatchMouseEventParams{
			Type: input.DispatchMouseEventTypeMouseMoved, X: at.X, Y: at.Y, Button: button, Buttons: down,
		}),
		chromedp.MouseEvent(event, at.X, at.Y, chromedp.ButtonLeft, chromedp.ClickCount(1)),
	)
}

// Type types text into the first element that matches, key by key. If the element does not have the focus, Type focuses it and
// puts the caret at the end of its text.
func (p *Page) Type(selector, text string) {
	p.t.Helper()
	p.Eval(`(e => {
		if (document.activeElement === e) return
		e.scrollIntoView({block: "nearest", behavior: "instant"}) // focus may scroll smoothly, and the next click would miss
		e.focus()
		if (e.isContentEditable) getSelection().selectAllChildren(e), getSelection().collapseToEnd()
		else try { e.setSelectionRange(e.value.length, e.value.length) } catch {} // number fields do not support it
	})(`+query(selector)+`)`, nil)
	p.Keys(text)
}

// Keys types text into the focused element. chromedp's kb package contains the special keys. As on a keyboard, a key whose keydown
// event is prevented types nothing and submits no form.
func (p *Page) Keys(keys string) {
	p.t.Helper()
	var steps []chromedp.Action[chromedp.Void]
	for _, key := range keys {
		// The browser would handle an event of its own for the character, whatever has happened to the first one.
		events := kb.Encode(key)
		down, up := *events[0], *events[len(events)-1]
		down.Text, down.UnmodifiedText = events[1].Text, events[1].UnmodifiedText
		steps = append(steps, command(input.DispatchKeyEvent, down), command(input.DispatchKeyEvent, up))
	}
	p.Do(steps...)
}

// Screenshot writes a PNG file of the window.
func (p *Page) Screenshot(path string) {
	p.t.Helper()
	ctx, cancel := context.WithTimeout(p.ctx, deadline)
	defer cancel()
	png, err := chromedp.Run(ctx, chromedp.CaptureScreenshot())
	if err == nil {
		err = os.MkdirAll(filepath.Dir(path), 0o755)
	}
	if err == nil {
		err = os.WriteFile(path, png, 0o644)
	}
	if err != nil {
		p.fatalf("screenshot: %v", err)
	}
}

// BeforeEveryPage registers JavaScript that runs in each page that is opened later, before the page's own scripts.
func (p *Page) BeforeEveryPage(js string) {
	p.t.Helper()
	p.Do(chromedp.Func(func(ctx context.Context, t *chromedp.Target) error {
		_, err := cdp.Call(ctx, t, page.AddScriptToEvaluateOnNewDocument,
			page.AddScriptToEvaluateOnNewDocumentParams{Source: js})
		return err
	}))
}

// query returns JavaScript that finds the first element that matches a selector.
func query(selector string) string {
	quoted, err := json.Marshal(strings.TrimSpace(selector))
	if err != nil {
		panic(err) // a string can always be encoded
	}
	return "document.querySelector(" + string(quoted) + ")"
}
