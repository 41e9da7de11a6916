package webtest

import (
	"slices"
	"strings"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"
)

// This file shows the texts that have lost their field, so that the visitor can copy them (S47).

const (
	youHadEntered = "You had entered: "
	quoteBoxName  = "lockstep-quotes"
	quoteBoxHTML  = `<lockstep-quotes popover="manual"><div tabindex="0"></div><button type="button" aria-label="Dismiss"></button></lockstep-quotes>`
)

// quote shows texts in the form of their own record. If that form is nil or not visible, they go into the page's box of quotes, which stays
// until the next load; p.mu is held.
func (p *Page) quote(form *html.Node, texts []string) {
	if len(texts) == 0 {
		return
	}
	sentence := youHadEntered + strings.Join(texts, " · ")
	if form != nil && isVisible(form) {
		addAlert(form, sentence)
		return
	}
	list := quoteBox(p.doc).FirstChild
	removeAlert(list, sentence)
	list.AppendChild(newAlert(sentence))
}

// quoteBox returns the box of quotes. If the page has none yet, it adds one to the flash region, or else to the body.
func quoteBox(doc *html.Node) *html.Node {
	if boxes := elements(doc, isQuoteBox); len(boxes) > 0 {
		return boxes[0]
	}
	parent := first(doc, flashAttr)
	if parent == nil || !isVisible(parent) {
		parent = elements(doc, func(n *html.Node) bool { return n.DataAtom == atom.Body })[0]
	}
	box := parseElements(quoteBoxHTML)[0]
	parent.AppendChild(box)
	return box
}

func isQuoteBox(n *html.Node) bool { return n.Type == html.ElementNode && n.Data == quoteBoxName }

// isVisible reports whether the HTML shows an element. A Page knows no style sheets, and does not open dialogs or popovers.
func isVisible(n *html.Node) bool {
	return !slices.ContainsFunc(append(slices.Collect(n.Ancestors()), n), func(e *html.Node) bool {
		isClosed := (e.DataAtom == atom.Dialog || e.DataAtom == atom.Details) && !has(e, "open")
		return isClosed || has(e, "hidden") || has(e, "popover")
	})
}
