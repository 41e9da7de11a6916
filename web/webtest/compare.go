package webtest

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"
)

// withLazyContent marks a request in the background for a page on which each views.LazyObject has its content. No form has this id.
var withLazyContent = http.Header{"Lockstep-Background": {"1"}, "Lockstep-Form": {"*"}}

// Equal waits until everything live on the page equals what a new GET by the same visitor returns, and fails the test if that does not
// happen. It does not compare what is different each time (tokens and keys of forms), elements that updates do not touch, and what
// only this page has: the entries, errors, conflicts, alerts and added rows of its forms. It leaves a flash message for the visitor's next page.
// While other goroutines commit changes, it can wait for them to finish.
func (p *Page) Equal() {
	p.t.Helper()
	deadline := time.NewTimer(patience)
	defer deadline.Stop()
	tick := time.NewTicker(50 * time.Millisecond)
	defer tick.Stop()
	for {
		p.mu.Lock()
		changed := p.changed
		p.mu.Unlock()
		difference := p.Differs()
		if difference == "" {
			return
		}
		select {
		case <-changed:
		case <-tick.C:
		case <-deadline.C:
			p.t.Fatalf("webtest: after %v %s (status of the page: %q)", patience, difference, p.Status())
		}
	}
}

// Differs compares the page with a new GET once, like Equal. It returns a description of the first difference, or "".
func (p *Page) Differs() string {
	p.t.Helper()
	p.mu.Lock()
	address := p.address
	p.mu.Unlock()
	text, _, err := p.visitor.get(p.t.Context(), p.visitor.client, address.String(), withLazyContent)
	if err != nil {
		return fmt.Sprintf("%s cannot be compared: %v", address.RequestURI(), err)
	}
	want := liveHTML(parsePage(text))
	p.mu.Lock()
	got := liveHTML(p.asRendered())
	p.mu.Unlock()
	for i := range max(len(got), len(want)) {
		switch {
		case i >= len(got):
			return fmt.Sprintf("%s does not show\n\t%s\nwhich a new GET has", address.RequestURI(), want[i])
		case i >= len(want):
			return fmt.Sprintf("%s shows\n\t%s\nwhich a new GET does not have", address.RequestURI(), got[i])
		case got[i] != want[i]:
			return fmt.Sprintf("%s shows\n\t%s\na new GET has\n\t%s", address.RequestURI(), got[i], want[i])
		}
	}
	return ""
}

// liveHTML returns the HTML of each place in a scope.
func liveHTML(doc *html.Node) (all []string) {
	for _, n := range elements(doc, isTarget) {
		if scopeAround(n) != nil {
			all = append(all, essence(n))
		}
	}
	return all
}

// misplaced describes the components that are in a views.Object in the HTML, but not in the document that browsers make of it. They move
// what HTML does not allow at that place: a <div> in a <p> comes after it, and a <div> in a <table> before it. Such a component is never updated.
func misplaced(text string, doc *html.Node) (mistakes []string) {
	type place struct{ scope, target string }
	there := map[place]int{}
	for _, n := range elements(doc, isTarget) {
		if scope := scopeAround(n); scope != nil {
			there[place{attr(scope, scopeAttr), attr(n, targetAttr)}]++
		}
	}
	var open []*html.Node // the elements around the current tag, as they are written
	for z := html.NewTokenizer(strings.NewReader(text)); ; {
		kind := z.Next()
		if kind == html.ErrorToken {
			return mistakes
		}
		token := z.Token()
		n := &html.Node{Type: html.ElementNode, Data: token.Data, DataAtom: token.DataAtom, Attr: token.Attr}
		switch kind {
		case html.EndTagToken:
			for i, o := range slices.Backward(open) {
				if o.Data == n.Data {
					open = open[:i]
					break
				}
			}
		case html.StartTagToken, html.SelfClosingTagToken:
			inside := append(slices.Clone(open), n)
			if kind == html.StartTagToken && !isVoid[n.DataAtom] {
				open = inside
			}
			if !isTarget(n) || slices.ContainsFunc(inside[:len(inside)-1], func(o *html.Node) bool { return o.DataAtom == atom.Template }) {
				continue
			}
			i := len(inside) - 1
			for i >= 0 && !isScope(inside[i]) {
				i--
			}
			if i < 0 {
				continue
			}
			at := place{attr(inside[i], scopeAttr), attr(n, targetAttr)}
			if there[at]--; there[at] < 0 {
				mistakes = append(mistakes, fmt.Sprintf("browsers move %s out of its views.Object, so it is never updated: "+
					"HTML does not allow these elements inside each other: %s. Use others, for example a <div> in place of a <p>",
					describe(n), path(inside[max(i-1, 0):])))
			}
		}
	}
}

// describe returns the start tag of a target as a developer knows it.
func describe(n *html.Node) string {
	var b strings.Builder
	b.WriteString("<" + n.Data)
	for _, a := range n.Attr {
		if a.Key == "class" || a.Key == "id" || a.Key == targetAttr {
			b.WriteString(fmt.Sprintf(" %s=%q", a.Key, a.Val))
		}
	}
	return b.String() + ">"
}

func path(nodes []*html.Node) string {
	names := make([]string, len(nodes))
	for i, n := range nodes {
		names[i] = "<" + n.Data + ">"
	}
	return strings.Join(names, " ")
}

// isVoid has the elements without an end tag.
var isVoid = map[atom.Atom]bool{
	atom.Area: true, atom.Base: true, atom.Br: true, atom.Col: true, atom.Embed: true, atom.Hr: true, atom.Img: true, atom.Input: true,
	atom.Link: true, atom.Meta: true, atom.Source: true, atom.Track: true, atom.Wbr: true,
}
