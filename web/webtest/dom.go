package webtest

import (
	"bytes"
	"cmp"
	"iter"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"
)

// What the server writes into a page. docs/internals/protocol.md describes it.
const (
	targetAttr    = "data-ls"
	scopeAttr     = "data-ls-scope"
	instanceAttr  = "data-ls-instance"
	revisionAttr  = "data-ls-revision"
	versionAttr   = "data-ls-version"
	listAttr      = "data-ls-list"
	itemAttr      = "data-ls-item"
	dataAttr      = "data-ls-data"
	formAttr      = "data-ls-form"
	outcomeAttr   = "data-ls-outcome"
	keptAttr      = "data-ls-kept"
	keepAttr      = "data-ls-keep"
	errorAttr     = "data-ls-error"
	flashAttr     = "data-ls-flash"
	userAttr      = "data-ls-user"
	validatesAttr = "data-ls-validates"
	eachClickAttr = "data-ls-each-click"
	rerenderAttr  = "data-ls-rerender"
	formField     = "_ls_form"
	keyField      = "_ls_key"
	sealField     = "_ls_fields"
	rerenderField = "ls:render"
	stepAttr      = "data-ls-step"
)

// What the client writes into a page.
const (
	statusAttr = "data-ls-status"
	shownAttr  = "shown revision" // of the HTML in a place. No HTML has an attribute with a space, so Element leaves it out.
)

// ofScope has the attributes that make an element a scope.
var ofScope = []string{scopeAttr, instanceAttr, revisionAttr, versionAttr, statusAttr, "data-ls-lazy"}

// below yields n, if it is an element, and the elements below it in document order. It skips the content of templates, which browsers
// do not show. The caller must not change the tree meanwhile.
func below(n *html.Node) iter.Seq[*html.Node] {
	return func(yield func(*html.Node) bool) { walk(n, yield) }
}

func walk(n *html.Node, yield func(*html.Node) bool) bool {
	if n.Type == html.ElementNode && !yield(n) {
		return false
	}
	if n.DataAtom == atom.Template {
		return true
	}
	for c := n.FirstChild; c != nil; c = c.NextSibling {
		if !walk(c, yield) {
			return false
		}
	}
	return true
}

// elements returns those of below(n) that match.
func elements(n *html.Node, match func(*html.Node) bool) (all []*html.Node) {
	for e := range below(n) {
		if match(e) {
			all = append(all, e)
		}
	}
	return all
}

// first returns the first element at or below n that has an attribute, or nil.
func first(n *html.Node, attribute string) *html.Node {
	for e := range below(n) {
		if has(e, attribute) {
			return e
		}
	}
	return nil
}

// textOf returns the text of the first element that has an attribute, or "".
func textOf(n *html.Node, attribute string) string {
	if e := first(n, attribute); e != nil {
		return visibleText(e)
	}
	return ""
}

// languageElement returns the element in which views.Script names the language of a page, or nil.
func languageElement(doc *html.Node) *html.Node { return metaElement(doc, "lockstep-language") }

// buildOf returns the build that has rendered a page, or "".
func buildOf(doc *html.Node) string {
	if meta := metaElement(doc, "lockstep-build"); meta != nil {
		return attr(meta, "content")
	}
	return ""
}

// metaElement returns the first meta element with a name, or nil.
func metaElement(doc *html.Node, name string) *html.Node {
	for n := range below(doc) {
		if n.DataAtom == atom.Meta && attr(n, "name") == name {
			return n
		}
	}
	return nil
}

// languageOf returns the language of a page, or "".
func languageOf(doc *html.Node) string {
	if meta := languageElement(doc); meta != nil {
		return attr(meta, "content")
	}
	return ""
}

func isScope(n *html.Node) bool  { return has(n, scopeAttr) }
func isTarget(n *html.Node) bool { return has(n, targetAttr) }

// scopeAround returns the nearest scope at or above n, or nil.
func scopeAround(n *html.Node) *html.Node {
	for ; n != nil; n = n.Parent {
		if isScope(n) {
			return n
		}
	}
	return nil
}

// placesIn returns the places at and below n that belong to the same scope as n.
func placesIn(n *html.Node) []*html.Node {
	scope := scopeAround(n)
	return elements(n, func(e *html.Node) bool { return isTarget(e) && scopeAround(e) == scope })
}

func contains(outer, n *html.Node) bool {
	for ; n != nil; n = n.Parent {
		if n == outer {
			return true
		}
	}
	return false
}

func attr(n *html.Node, name string) string {
	for _, a := range n.Attr {
		if a.Key == name {
			return a.Val
		}
	}
	return ""
}

func has(n *html.Node, name string) bool {
	return slices.ContainsFunc(n.Attr, func(a html.Attribute) bool { return a.Key == name })
}

func setAttr(n *html.Node, name, value string) {
	removeAttr(n, name)
	n.Attr = append(n.Attr, html.Attribute{Key: name, Val: value})
}

func removeAttr(n *html.Node, names ...string) {
	n.Attr = slices.DeleteFunc(n.Attr, func(a html.Attribute) bool { return slices.Contains(names, a.Key) })
}

// copyAttr makes the named attributes of one element those of another.
func copyAttr(from, to *html.Node, names ...string) {
	removeAttr(to, names...)
	for _, a := range from.Attr {
		if slices.Contains(names, a.Key) {
			to.Attr = append(to.Attr, a)
		}
	}
}

// revisionOf returns the number in an attribute, or 0.
func revisionOf(n *html.Node, name string) int64 { return parseRevision(attr(n, name)) }

func parseRevision(text string) int64 {
	r, err := strconv.ParseInt(text, 10, 64)
	if err != nil {
		return 0
	}
	return r
}

func setShown(place *html.Node, revision int64) {
	setAttr(place, shownAttr, strconv.FormatInt(revision, 10))
}

// parseElement returns the elements of a fragment, which can be any, also rows and items of lists.
func parseElements(text string) (all []*html.Node) {
	nodes, err := html.ParseFragment(strings.NewReader(text), &html.Node{Type: html.ElementNode, Data: "template", DataAtom: atom.Template})
	if err != nil {
		return nil // a strings.Reader does not fail
	}
	for _, n := range nodes {
		if n.Type == html.ElementNode {
			all = append(all, n)
		}
	}
	return all
}

// replace puts a node in the place of another.
func replace(old, fresh *html.Node) {
	old.Parent.InsertBefore(fresh, old)
	old.Parent.RemoveChild(old)
}

func removeChildren(n *html.Node) {
	for n.FirstChild != nil {
		n.RemoveChild(n.FirstChild)
	}
}

func clone(n *html.Node) *html.Node {
	c := &html.Node{Type: n.Type, DataAtom: n.DataAtom, Data: n.Data, Namespace: n.Namespace, Attr: slices.Clone(n.Attr)}
	for child := n.FirstChild; child != nil; child = child.NextSibling {
		c.AppendChild(clone(child))
	}
	return c
}

// essence returns the HTML of a node without what may differ between two equal renderings: tokens and versions, the keys, seals, alerts,
// errors and conflicts of forms, and the content of elements that updates do not touch.
func essence(n *html.Node) string {
	c := clone(n)
	reduce(c)
	return render(c)
}

func reduce(n *html.Node) {
	clearError(n)
	removeAttr(n, append([]string{shownAttr, listAttr, "nonce"}, ofScope...)...)
	slices.SortFunc(n.Attr, func(a, b html.Attribute) int { return cmp.Compare(a.Namespace+a.Key, b.Namespace+b.Key) })
	for child := n.FirstChild; child != nil; {
		next := child.NextSibling
		switch {
		case child.Type != html.ElementNode:
		case has(child, outcomeAttr), isConflict(child), child.DataAtom == atom.Input && slices.Contains([]string{keyField, sealField}, attr(child, "name")):
			n.RemoveChild(child)
		case has(child, keepAttr):
			replace(child, &html.Node{Type: html.ElementNode, Data: child.Data, DataAtom: child.DataAtom})
		default:
			reduce(child)
		}
		child = next
	}
}

func render(n *html.Node) string {
	var b bytes.Buffer
	if err := html.Render(&b, n); err != nil {
		return "cannot be written as HTML: " + err.Error()
	}
	return b.String()
}

// visibleText returns the text that a browser shows of a node, with white space collapsed.
func visibleText(n *html.Node) string {
	var b strings.Builder
	collect(&b, n)
	return strings.Join(strings.Fields(b.String()), " ")
}

func collect(b *strings.Builder, n *html.Node) {
	switch {
	case n.Type == html.TextNode:
		b.WriteString(n.Data)
	case n.DataAtom == atom.Template, n.DataAtom == atom.Script, n.DataAtom == atom.Style:
		return
	}
	for c := n.FirstChild; c != nil; c = c.NextSibling {
		collect(b, c)
	}
}

// content returns the text in a node as it is.
func content(n *html.Node) string {
	var b strings.Builder
	for d := range n.Descendants() {
		if d.Type == html.TextNode {
			b.WriteString(d.Data)
		}
	}
	return b.String()
}
