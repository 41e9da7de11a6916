package chromiumtest

import (
	"slices"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
)

// dialogs are the browser's own dialogs in a window.
type dialogs struct {
	asked  []string // their texts
	isOpen bool     // the last one is
	accept *bool    // the answer, or nil if they stay open
}

// AnswerDialogs accepts or dismisses the browser's own dialogs from now on, such as the question of views.FormConfirms. Call it before the
// click: a page with an open dialog runs no script, and so answers no other method.
func (p *Page) AnswerDialogs(accept bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.dialogs.accept = &accept
}

// Dialogs returns the texts of the dialogs that this window has shown, oldest first. The question before a page is left has no text.
func (p *Page) Dialogs() []string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.Clone(p.dialogs.asked)
}

// openDialog returns the text of the dialog that is open, and whether there is one.
func (p *Page) openDialog() (text string, isOpen bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.dialogs.isOpen {
		return "", false
	}
	return p.dialogs.asked[len(p.dialogs.asked)-1], true
}

// followDialogs receives all events of the window in order. It must not wait for the browser.
func (p *Page) followDialogs(event any) {
	p.mu.Lock()
	defer p.mu.Unlock()
	switch e := event.(type) {
	case *page.EventJavascriptDialogClosed:
		p.dialogs.isOpen = false
	case *page.EventJavascriptDialogOpening:
		p.dialogs.asked, p.dialogs.isOpen = append(p.dialogs.asked, e.Message), true
		if p.dialogs.accept != nil {
			answer := command(page.HandleJavaScriptDialog, page.HandleJavaScriptDialogParams{Accept: *p.dialogs.accept})
			go func() { _ = chromedp.Do(p.ctx, answer) }() // it fails only if the dialog or the window is gone
		}
	}
}
