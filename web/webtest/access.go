package webtest

import (
	"errors"
	"net/http"
	"slices"
	"strings"
	"time"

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
	return c.status == 0 || c.status >= http.StatusInternalServerError || c.status == http.StatusTooManyRequests
}

// fetchCopy gets the page's address again. It hides the page if the answer shows that its user has gone, and shows it if they are back.
// The page's lock is not held.
func (c *client) fetchCopy() pageCopy {
	p := c.page
	p.mu.Lock()
	address, own, wasTurnedAway, wasHidden := p.address.String(), userOf(p.doc), c.over == "denied", c.isHidden()
	p.mu.Unlock()
	text, _, err := p.visitor.get(c.ctx, p.visitor.direct, address, inBackground)
	fresh := pageCopy{text, http.StatusOK}
	if refused, ok := errors.AsType[*badStatus](err); ok {
		fresh.status = refused.code
	} else if err != nil {
		return pageCopy{}
	}
	doc := parsePage(text)
	now, isKnown := userOf(doc), err == nil && buildOf(doc) != ""
	if !isKnown && own != "" {
		now, isKnown, _ = c.askForUser()
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	switch {
	case c.ctx.Err() != nil:
	case mustSignIn(fresh.status) && (own != "" || wasTurnedAway):
		c.hide()
	case !isKnown:
	case own == "":
		if now != "" && !c.isHidden() {
			noteUser(p.doc, now)
		}
	case now == own:
		if wasHidden && !fresh.hasFailed() {
			c.show()
		}
	case now != "" || !fresh.hasFailed():
		c.hide()
	}
	return fresh
}

// noteUser gives a guest's page the user who has signed in. Its entries belong to that user from now on.
func noteUser(doc *html.Node, user string) {
	isClient := func(n *html.Node) bool {
		return n.Data == "script" && strings.HasSuffix(attr(n, "src"), "/lockstep.js")
	}
	for _, script := range elements(doc, isClient) {
		setAttr(script, userAttr, user)
	}
}

// askForUser returns the tag of the visitor's user, or "" if there is none. isAdmitted reports whether the page could connect. The page's
// lock is not held.
func (c *client) askForUser() (user string, isKnown, isAdmitted bool) {
	r, err := http.NewRequestWithContext(c.ctx, http.MethodHead, c.page.base.JoinPath("poll").String(), nil)
	if err != nil {
		return "", false, false
	}
	response, err := c.page.visitor.direct.Do(r)
	if err != nil {
		return "", false, false
	}
	_ = response.Body.Close() // it is empty
	if mustSignIn(response.StatusCode) {
		return "", true, false
	}
	user = response.Header.Get("Lockstep-User")
	if user == "-" {
		return "", true, true
	}
	return user, user != "", response.StatusCode == http.StatusNoContent
}

// checkAccess begins to hide, show or reconnect the page, according to who is there. A page that was turned away keeps asking.
func (c *client) checkAccess() {
	if c.checking {
		return
	}
	c.checking = true
	c.work.Go(func() {
		for pause := time.Second; c.checkOnce(); pause = min(2*pause, 30*time.Second) {
			select {
			case <-time.After(pause):
			case <-c.ctx.Done():
				return
			}
		}
	})
}

// checkOnce is one step of checkAccess, and reports whether another must follow. The page's lock is not held.
func (c *client) checkOnce() bool {
	p := c.page
	now, isKnown, isAdmitted := c.askForUser()
	isOwn := func() bool { return !isKnown || now == userOf(p.doc) }
	p.mu.Lock()
	defer p.mu.Unlock()
	wasGuest := userOf(p.doc) == ""
	if c.isHidden() && isOwn() || !c.isHidden() && (c.over == "denied" || !isOwn()) {
		p.mu.Unlock()
		c.fetchCopy()
		p.mu.Lock()
	}
	switch {
	case userOf(p.doc) == "" || c.isHidden() || c.ctx.Err() != nil:
	case c.over == "denied" && isAdmitted && isOwn():
		c.resume()
	case wasGuest: // its Objects are still the guest's
		c.cut(c.conn)
	}
	c.checking = c.over == "denied" && (!c.isHidden() || userOf(p.doc) != "")
	return c.checking
}

func (c *client) isHidden() bool { return has(c.page.root(), withdrawnAttr) }

// hide hides the page. It loads again unless it has unsent entries.
func (c *client) hide() {
	if c.isHidden() {
		return
	}
	p := c.page
	setAttr(p.root(), withdrawnAttr, "")
	c.titles = map[*html.Node]string{}
	for _, title := range elements(p.doc, func(n *html.Node) bool { return n.Data == "title" && n.Parent.Data == "head" }) {
		c.titles[title] = replaceText(title, p.clientText(accessEnded))
	}
	if !p.hasUnsentIn(p.doc) {
		p.outdatedBy = withdrawnAttr
	}
	c.finish("denied", "denied")
	c.cut(c.conn)
	c.checkAccess()
}

// show shows a hidden page again, and reconnects it.
func (c *client) show() {
	if !c.isHidden() {
		return
	}
	p := c.page
	p.root().Attr = slices.DeleteFunc(p.root().Attr, func(a html.Attribute) bool { return a.Key == withdrawnAttr })
	for title, text := range c.titles {
		replaceText(title, text)
	}
	p.outdatedBy = ""
	c.resume()
}

// resume takes finish back. The rules then decide about each scope again.
func (c *client) resume() {
	c.over = ""
	c.page.showStatus("connecting")
	for _, s := range c.scopes {
		s.stale, s.renewed, s.tries = false, false, 0
		if s.denied == nil {
			s.show("connecting")
		}
		s.ask()
	}
	c.settle()
}

// replaceText gives an element that has only text another one, and returns the old one.
func replaceText(n *html.Node, text string) (old string) {
	if n.FirstChild != nil {
		old = n.FirstChild.Data
	}
	removeChildren(n)
	n.AppendChild(&html.Node{Type: html.TextNode, Data: text})
	return old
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
	if s.denied == nil {
		s.denied = clone(s.node)
	}
	if !showsOnlyPlaceholder(s.node) && !s.client.page.hasUnsentIn(s.node) {
		removeChildren(s.node)
		setAttr(s.node, versionAttr, "")
		setShown(s.node, 0)
	}
	s.client.checkAccess()
}

// admit takes deny back, so that an answer finds its places.
func (s *scope) admit() {
	if s.denied != nil && s.node.FirstChild == nil {
		replace(s.node, s.denied)
		s.node = s.denied
	}
	s.denied = nil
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
