package webtest

import (
	"cmp"
	"maps"
	"net/url"
	"slices"
	"strings"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"
)

// This file has the dialog that belongs to an address, and the forms behind it.

const (
	modalAttr  = "data-ls-modal"
	visitAttr  = "data-ls-visit"
	closesAttr = "data-ls-closes"
)

// CloseDialog closes the page's <dialog open data-ls-modal>, as Escape or its Cancel link does, and returns when the page behind it is
// shown. The visitor agrees to the question of views.FormWarnsUnsaved. If the page has no such dialog, the test fails.
func (p *Page) CloseDialog() {
	p.t.Helper()
	p.mu.Lock()
	dialog, behind := modalOf(p.doc), addressBehind(p.doc, p.address)
	p.mu.Unlock()
	if dialog == nil {
		p.t.Fatalf("webtest: %s has no <dialog open %s>", p.URL(), modalAttr)
	}
	p.load(p.visitor.site.URL(behind.RequestURI()))
	p.runScript()
}

func isModal(n *html.Node) bool {
	return n.DataAtom == atom.Dialog && has(n, "open") && has(n, modalAttr)
}

func isInModal(n *html.Node) bool { return slices.ContainsFunc(slices.Collect(n.Ancestors()), isModal) }

// modalOf returns the dialog of a page, or nil.
func modalOf(doc *html.Node) *html.Node { return cmp.Or(elements(doc, isModal)...) }

// addressBehind returns the address that a page has without its dialog.
func addressBehind(doc *html.Node, at *url.URL) *url.URL {
	if dialog := modalOf(doc); dialog != nil {
		return resolve(at, cmp.Or(attr(dialog, modalAttr), at.EscapedPath()))
	}
	return at
}

// resolve returns the address that an attribute of a page stands for, or that of the page if the attribute is malformed.
func resolve(at *url.URL, attribute string) *url.URL {
	address, err := at.Parse(attribute)
	if err != nil {
		return at
	}
	return address
}

// reachable returns the form, and fails the test if a modal dialog covers it; the page's lock is held.
func (f *Form) reachable() *html.Node {
	p := f.page
	p.t.Helper()
	form := f.element()
	if p.client != nil && modalOf(p.doc) != nil && !isInModal(form) {
		p.t.Fatalf("webtest: the dialog on %s covers %s: begin the selector with \"dialog\", or call Page.CloseDialog", p.address.RequestURI(), f.css)
	}
	return form
}

// togglesModal reports whether the client would show a new page by opening or closing a dialog; p.mu is held.
func (p *Page) togglesModal(doc *html.Node, at *url.URL) bool {
	if !p.scripts || p.base == nil || first(p.doc, visitAttr) == nil {
		return false
	}
	isListed := func(path string) bool { return strings.HasPrefix(at.Path+"/", strings.TrimSuffix(path, "/")+"/") }
	isVisit := at.Path == p.address.Path || slices.ContainsFunc(strings.Fields(attr(first(p.doc, visitAttr), visitAttr)), isListed)
	from, to := addressBehind(p.doc, p.address), addressBehind(doc, at)
	closes := modalOf(p.doc) != nil && filledQuery(from) == filledQuery(to)
	return isVisit && from.Path == to.Path && (modalOf(doc) != nil || closes)
}

// filledQuery returns the sorted parameters of an address that have a value.
func filledQuery(address *url.URL) string {
	query := address.Query()
	maps.DeleteFunc(query, func(_ string, values []string) bool { return strings.Join(values, "") == "" })
	return query.Encode()
}

// keepBehindModal passes the entries behind a dialog to the page that opens or closes it; p.mu is held.
func (p *Page) keepBehindModal(doc *html.Node, at *url.URL) {
	if !p.togglesModal(doc, at) {
		return
	}
	p.addDrafts(at, func(form *html.Node) bool {
		action := attr(form, "action")
		return !isInModal(form) && resolve(p.address, action).RequestURI() == resolve(at, action).RequestURI()
	})
}

// closeWithFlash closes the dialog of an accepted form of views.FormClosesDialog, and keeps its message.
func (p *Page) closeWithFlash(flash string) {
	p.t.Helper()
	p.CloseDialog()
	p.mu.Lock()
	defer p.mu.Unlock()
	showFlash(p.doc, flash)
}
