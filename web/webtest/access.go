package webtest

import (
	"errors"
	"net/http"
	"slices"

	"golang.org/x/net/html"
)

// This file hides what the visitor may no longer see, as static/src/connection/access.js and lockstep.css do.

const (
	withdrawnAttr = "data-ls-withdrawn"
	accessEnded   = "Your access to this page has ended."
)

// pageCopy is the answer to a GET of the page's own address.
type pageCopy struct {
	text   string
	status int // 0 if there was no answer
}

func (c pageCopy) hasFailed() bool {
	return c.status == 0 || c.status >= http.StatusInternalServerError
}

// fetchCopy gets the page's address again, and hides the page if the answer shows that its visitor has gone. The page's lock is not held.
func (c *client) fetchCopy() pageCopy {
	p := c.page
	p.mu.Lock()
	address, own, wasTurnedAway := p.address.String(), userOf(p.doc), c.over == "denied"
	p.mu.Unlock()
	text, _, err := p.visitor.get(c.ctx, p.visitor.direct, address, inBackground)
	fresh := pageCopy{text, http.StatusOK}
	if refused, ok := errors.AsType[*badStatus](err); ok {
		fresh.status = refused.code
	} else if err != nil {
		return pageCopy{}
	}
	hasEnded := mustSignIn(fresh.status) && (own != "" || wasTurnedAway)
	if own != "" && !hasEnded {
		doc := parsePage(text)
		now := userOf(doc)
		if err != nil || buildOf(doc) == "" {
			now = c.askForUser(own)
		}
		hasEnded = now != own && (now != "" || !fresh.hasFailed())
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if hasEnded && c.ctx.Err() == nil {
		c.withdraw()
	}
	return fresh
}

// askForUser returns the tag of the visitor's user, "" if there is none, or fallback if that is unknown. The page's lock is not held.
func (c *client) askForUser(fallback string) string {
	r, err := http.NewRequestWithContext(c.ctx, http.MethodHead, c.page.base.JoinPath("poll").String(), nil)
	if err != nil {
		return fallback
	}
	response, err := c.page.visitor.direct.Do(r)
	if err != nil {
		return fallback
	}
	_ = response.Body.Close() // it is empty
	switch tag := response.Header.Get("Lockstep-User"); {
	case mustSignIn(response.StatusCode), tag == "-":
		return ""
	case tag != "":
		return tag
	}
	return fallback
}

// checkAccess begins to find out whether the page's visitor has gone.
func (c *client) checkAccess() {
	own, wasTurnedAway := userOf(c.page.doc), c.over == "denied"
	c.work.Go(func() {
		if wasTurnedAway || own != "" && c.askForUser(own) != own {
			c.fetchCopy()
		}
	})
}

// withdraw hides the page. It loads again unless it has unsent entries.
func (c *client) withdraw() {
	p := c.page
	setAttr(p.root(), withdrawnAttr, "")
	for _, title := range elements(p.doc, func(n *html.Node) bool { return n.Data == "title" && n.Parent.Data == "head" }) {
		removeChildren(title)
		title.AppendChild(&html.Node{Type: html.TextNode, Data: p.clientText(accessEnded)})
	}
	if !p.hasUnsentIn(p.doc) {
		p.outdatedBy = withdrawnAttr
	}
	c.finish("denied", "denied")
	c.cut(c.conn)
}

// reloadHidden loads a hidden page again. If its address refuses the visitor, the page stays as it is.
func (p *Page) reloadHidden() {
	p.t.Helper()
	if text, at, err := p.visitor.get(p.t.Context(), p.visitor.client, p.visitor.site.URL(p.URL()), nil); err == nil {
		p.open(text, at)
		p.Connect()
	}
}

func (p *Page) isWithdrawn() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return has(p.root(), withdrawnAttr)
}

// hasUnsentIn reports whether a form in an element has unsent entries; p.mu is held.
func (p *Page) hasUnsentIn(root *html.Node) bool {
	return slices.ContainsFunc(elements(root, func(n *html.Node) bool { return has(n, formAttr) }), func(form *html.Node) bool {
		state := p.forms[p.idOf(form)]
		return state != nil && state.hasUnsent()
	})
}

// deny ends a scope that a rule has refused, and removes its content unless that has unsent entries.
func (s *scope) deny() {
	s.end("denied")
	if !showsOnlyPlaceholder(s.node) && !s.client.page.hasUnsentIn(s.node) {
		removeChildren(s.node)
		setAttr(s.node, versionAttr, "")
		setShown(s.node, 0)
	}
	s.client.checkAccess()
}

// showsOnlyPlaceholder reports whether a scope is lazy and has never had content.
func showsOnlyPlaceholder(scope *html.Node) bool {
	return has(scope, lazyAttr) && attr(scope, versionAttr) == "" &&
		len(elements(scope, func(n *html.Node) bool { return isPlaceholder(n) && scopeAround(n) == scope })) > 0
}

// hidesContent reports whether an element is a denied scope, or the body of a hidden page.
func hidesContent(n *html.Node) bool {
	return isScope(n) && attr(n, statusAttr) == "denied" && !showsOnlyPlaceholder(n) ||
		n.Data == "body" && n.Parent != nil && has(n.Parent, withdrawnAttr)
}

// isWithheld reports whether an element is hidden because the visitor may no longer see it.
func isWithheld(n *html.Node) bool {
	return hidesContent(n) || slices.ContainsFunc(slices.Collect(n.Ancestors()), hidesContent)
}

// permittedText is visibleText without what the visitor may no longer see.
func permittedText(n *html.Node) string {
	if isWithheld(n) {
		return ""
	}
	if len(elements(n, hidesContent)) > 0 {
		n = clone(n)
		for _, hidden := range elements(n, hidesContent) {
			removeChildren(hidden)
		}
	}
	return visibleText(n)
}
