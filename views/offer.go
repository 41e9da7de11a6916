package views

import (
	"bytes"
	"cmp"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/internal/form"
	"github.com/lockstep-go/lockstep/internal/form/editform"
)

// sealOffer returns the hidden field with the names that a form can send, or "" if no handler needs it. It has no user and no time, so
// viewers can share it. An edit form has tokens for its own handler, and needs it only for the other handlers of its buttons.
func (e editForm) sealOffer(start string, content []byte) string {
	var r offerReader
	r.read([]byte(start))
	r.read(content)
	offer := r.offers()[0]
	hasOthers := len(offer.Others) > 0
	offer.Form, offer.Names = e.tokens.Name, e.input.Patterns(offer.Names, hasOthers)
	if len(offer.Names) == 0 || e.record != nil && !hasOthers {
		return ""
	}
	return hiddenInputs([]editform.Hidden{{Name: form.FieldOffer, Value: editform.SealOffer(e.tokens.Keys[0], offer, e.place())}})
}

// Offers returns those of all form elements in a page.
func (engine) Offers(page []byte, rendered form.Page) []form.Offer {
	names := make(map[string]string, len(rendered))
	for _, f := range rendered {
		names[f.Form] = f.Name
	}
	var r offerReader
	r.read(page)
	offers := r.offers()
	for i, f := range r.forms {
		offers[i].ID, offers[i].Form = f.libraryID, names[f.libraryID]
	}
	return offers
}

// offerReader finds the forms in HTML with their controls. It is ready for use as it is.
type offerReader struct {
	forms    []formElement
	controls []offeredControl
	inForm   bool // in the last of forms
	disabled disabledArea
}

// formElement is the start tag of a form.
type formElement struct {
	id, libraryID  string
	action, method string
	htmxPost       []string
}

// offeredControl is a field or a button that is not disabled.
type offeredControl struct {
	names []string

	around   int    // the index of the form around it, or -1
	joins    string // its attribute form, which counts in place of that
	hasJoins bool

	action    string // its attribute formaction
	hasAction bool
	method    string // its attribute formmethod
	htmxPost  []string
}

// read reads the next part of the HTML.
func (r *offerReader) read(text []byte) {
	for t := range tags(text) {
		r.disabled.pass(text, t)
		switch element := string(t.name); {
		case t.closing:
			r.inForm = r.inForm && element != "form"
		case element == "form" && !r.inForm: // browsers ignore an inner one
			get := func(name string) string { value, _ := t.attribute(text, name); return value }
			r.forms, r.inForm = append(r.forms, formElement{get("id"), get("data-ls-form"), get("action"), get("method"), htmxPost(text, t)}), true
		case element == "noscript":
			r.read(text[t.end : t.end+textLength(text[t.end:], t.name)])
		case element == "input", element == "select", element == "textarea", element == "button", strings.Contains(element, "-"):
			if !r.disabled.includes(text, t) {
				r.addControl(text, t)
			}
		}
	}
}

func (r *offerReader) addControl(text []byte, t tag) {
	c := offeredControl{around: -1, htmxPost: htmxPost(text, t)}
	if r.inForm {
		c.around = len(r.forms) - 1
	}
	var name, kind string
	for a := range t.attributes(text) {
		switch a.name {
		case "name":
			name, _ = t.attribute(text, a.name)
		case "type":
			kind, _ = t.attribute(text, a.name)
		case "dirname":
			direction, _ := t.attribute(text, a.name)
			c.names = append(c.names, direction)
		case "form":
			c.joins, c.hasJoins = t.attribute(text, a.name)
		case "formaction":
			c.action, c.hasAction = t.attribute(text, a.name)
		case "formmethod":
			c.method, _ = t.attribute(text, a.name)
		}
	}
	switch kind = strings.ToLower(kind); {
	case (kind == "button" || kind == "reset") && c.htmxPost == nil:
		return
	case kind == "image":
		c.names = append(c.names, strings.TrimPrefix(name+".x", "."), strings.TrimPrefix(name+".y", "."))
	}
	if name != "" && !strings.HasPrefix(name, "_ls_") && name != FieldRerender {
		c.names = append(c.names, name)
	}
	r.controls = append(r.controls, c)
}

// htmxPost returns the address to which htmx posts the form of an element, or nil.
func htmxPost(text []byte, t tag) []string {
	if bytes.Contains(text[t.start:t.end], []byte("hx-post")) {
		for _, name := range []string{"hx-post", "data-hx-post"} {
			if address, ok := t.attribute(text, name); ok {
				return []string{address}
			}
		}
	}
	return nil
}

// offers returns one for each of the forms, without its name.
func (r *offerReader) offers() []form.Offer {
	offers, byID := make([]form.Offer, len(r.forms)), map[string]int{}
	for i, f := range slices.Backward(r.forms) { // the first element with an id counts
		if offers[i].Others = f.htmxPost; strings.EqualFold(f.method, "post") {
			offers[i].Actions = []string{f.action}
		}
		if f.id != "" {
			byID[f.id] = i
		}
	}
	for _, c := range r.controls {
		i, hasForm := c.around, c.around >= 0
		if c.hasJoins {
			i, hasForm = byID[c.joins]
		}
		if !hasForm {
			continue
		}
		f, o := r.forms[i], &offers[i]
		o.Names, o.Others = append(o.Names, c.names...), append(o.Others, c.htmxPost...)
		switch {
		case !strings.EqualFold(cmp.Or(c.method, f.method), "post"):
		case c.hasAction:
			o.Others = append(o.Others, c.action)
		case o.Actions == nil:
			o.Actions = []string{f.action}
		}
	}
	return offers
}
