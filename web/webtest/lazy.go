package webtest

import (
	"cmp"
	"encoding/json"

	"golang.org/x/net/html"

	"github.com/lockstep-go/lockstep/internal/wire"
)

// lazyAttr marks the scope of a views.LazyObject. A Page has no window, so it subscribes all of them at once.
const lazyAttr = "data-ls-lazy"

// removeLazyLinks removes the noscript after each placeholder. The parser takes its content for text, which no browser shows.
func removeLazyLinks(doc *html.Node) {
	for _, n := range elements(doc, isPlaceholder) {
		if next := n.NextSibling; next != nil && next.Data == "noscript" {
			n.Parent.RemoveChild(next)
		}
	}
}

func isPlaceholder(n *html.Node) bool { return n.Data == "lockstep-placeholder" }

// isPending reports whether a scope waits for its answer, and the page waits with it.
func (s *scope) isPending() bool {
	return !s.answered && !s.ended && (!has(s.node, lazyAttr) || s.isSubmitting())
}

// isSubmitting reports whether a form of the scope has a submit that has not ended.
func (s *scope) isSubmitting() bool {
	p := s.client.page
	for _, a := range p.attempts {
		if form := a.formIn(p.doc); form != nil && contains(s.node, form) {
			return true
		}
	}
	return false
}

// lazyInSync returns the lazy scopes that a sync must wait for.
func (c *client) lazyInSync() (named []wire.Subscribe) {
	for _, s := range c.scopes {
		if has(s.node, lazyAttr) && s.isSubmitting() {
			named = append(named, wire.Subscribe{Scope: s.name})
		}
	}
	return named
}

// showFailure shows in the placeholder of a lazy scope why an "ok" or "no" frame has brought no content.
func (s *scope) showFailure(f *wire.Frame) {
	if !has(s.node, lazyAttr) {
		return
	}
	text := "This part could not be loaded."
	switch {
	case f.Missing:
		text = "This part was not found."
	case f.Reason == wire.Denied:
		text = "You may not see this part."
	case f.Reason == wire.Later, f.Reason == wire.Stale:
		return
	}
	for _, n := range elements(s.node, func(n *html.Node) bool { return isPlaceholder(n) && scopeAround(n) == s.node }) {
		for n.FirstChild != nil {
			n.RemoveChild(n.FirstChild)
		}
		n.AppendChild(&html.Node{Type: html.TextNode, Data: s.client.page.clientText(text)})
		if !f.Behind { // the whole Object has failed, which its first placeholder says
			break
		}
	}
}

// clientText returns a text of the client in the page's language.
func (p *Page) clientText(english string) string {
	var translations map[string]string
	for _, n := range elements(p.doc, func(n *html.Node) bool { return n.Data == "meta" && has(n, "data-ls-texts") }) {
		_ = json.Unmarshal([]byte(attr(n, "data-ls-texts")), &translations) // views.Script has written it
	}
	return cmp.Or(translations[english], english)
}
