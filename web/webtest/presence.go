package webtest

import (
	"slices"
	"time"

	"golang.org/x/net/html"

	"github.com/lockstep-go/lockstep/internal/wire"
)

const (
	doingAttr   = "data-ls-doing"
	reportEvery = 2 * time.Second // at most, for one place
)

// Type presses a key in the first field that matches a selector. The page reports the activity that data-ls-doing names to the nearest
// views.Presence, at most once in 2 seconds. Submitting the field's form ends the activity. The value of the field does not change.
func (p *Page) Type(css string) {
	p.t.Helper()
	p.mu.Lock()
	defer p.mu.Unlock()
	found := p.find(css)
	if len(found) == 0 || activityOf(found[0]) == "" {
		p.t.Fatalf("webtest: no field with %s on %s matches %s", doingAttr, p.address.RequestURI(), css)
	}
	if p.client == nil {
		return
	}
	field := found[0]
	places := presenceNear(field)
	for _, s := range p.client.scopes {
		if s.answered && slices.Contains(places, s.node) && time.Since(s.reportedAt) >= reportEvery {
			s.reportedAt, s.reportedForm = time.Now(), formAround(field)
			p.client.send(wire.Command{Type: "do", Scope: s.name, Doing: activityOf(field)})
		}
	}
}

// endActivities ends the activities of the fields in a form; p.mu is held.
func (p *Page) endActivities(form *html.Node) {
	if p.client == nil {
		return
	}
	for _, s := range p.client.scopes {
		if s.reportedForm == form {
			s.reportedForm = nil
			p.client.send(wire.Command{Type: "do", Scope: s.name})
		}
	}
}

// activityOf returns the activity that a field or an element around it names, or "".
func activityOf(field *html.Node) string {
	for n := field; n != nil; n = n.Parent {
		if has(n, doingAttr) {
			return attr(n, doingAttr)
		}
	}
	return ""
}

// formAround returns the form that contains a field, or nil.
func formAround(field *html.Node) *html.Node {
	for n := range field.Ancestors() {
		if n.Data == "form" {
			return n
		}
	}
	return nil
}

// presenceNear returns the lists of people in the smallest element that contains both a field and such a list.
func presenceNear(field *html.Node) []*html.Node {
	for around := range field.Ancestors() {
		if found := elements(around, func(n *html.Node) bool { return n.Data == "lockstep-presence" }); len(found) > 0 {
			return found
		}
	}
	return nil
}
