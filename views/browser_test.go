package views_test

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"net/url"
	"slices"
	"strings"
	"testing"

	"github.com/a-h/templ"
	templruntime "github.com/a-h/templ/runtime"
	"golang.org/x/net/html"

	"github.com/lockstep-go/lockstep/internal/form"
	"github.com/lockstep-go/lockstep/internal/viewserver"
	"github.com/lockstep-go/lockstep/views"
)

// This file renders forms, and sends them as a browser and package web do.

// template writes the content of a form with put: attributes as templ does, and anything else as HTML.
type template func(ctx context.Context, put func(parts ...any))

func (c template) Render(ctx context.Context, w io.Writer) (err error) {
	c(ctx, func(parts ...any) {
		for _, part := range parts {
			if attributes, ok := part.(templ.Attributes); ok {
				err = cmp.Or(err, templruntime.RenderAttributes(ctx, w, io.Discard, "input", attributes))
			} else {
				_, _ = fmt.Fprint(w, part) // it is a buffer
			}
		}
	})
	return err
}

func renderForm[In any](t testing.TB, typ *views.FormType[In], p viewserver.Page, content template) string {
	t.Helper()
	var out strings.Builder
	if err := typ.Form("/").Render(templ.WithChildren(viewserver.Views.WithPage(t.Context(), p), content), &out); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

// request has the names and values that a form sends, in their order.
type request [][2]string

func attributeOf(n *html.Node, name string) (string, bool) {
	i := slices.IndexFunc(n.Attr, func(a html.Attribute) bool { return a.Key == name })
	if i < 0 {
		return "", false
	}
	return n.Attr[i].Val, true
}

func hasAttribute(n *html.Node, name string) bool { _, ok := attributeOf(n, name); return ok }

// requestOf returns what a browser sends for a form that the user has not touched.
func requestOf(t testing.TB, text string) (r request) {
	t.Helper()
	doc, err := html.Parse(strings.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	for n := range doc.Descendants() {
		isDisabled := func(n *html.Node) bool { return hasAttribute(n, "disabled") }
		if name, ok := attributeOf(n, "name"); ok && !isDisabled(n) && !slices.ContainsFunc(slices.Collect(n.Ancestors()), isDisabled) {
			for _, value := range valuesOf(n) {
				r = append(r, [2]string{name, value})
			}
		}
	}
	return r
}

func valuesOf(n *html.Node) (values []string) {
	kind, _ := attributeOf(n, "type")
	value, hasValue := attributeOf(n, "value")
	switch {
	case n.Data == "button":
		return nil
	case n.Data == "textarea" && n.FirstChild != nil:
		value = n.FirstChild.Data
	case n.Data == "select":
		options := slices.Collect(n.ChildNodes())
		selected := slices.DeleteFunc(slices.Clone(options), func(option *html.Node) bool { return !hasAttribute(option, "selected") })
		if !hasAttribute(n, "multiple") {
			selected = append(options[:1], selected...)[len(selected):]
		}
		for _, option := range selected {
			value, _ = attributeOf(option, "value")
			values = append(values, value)
		}
		return values
	case kind == "checkbox", kind == "radio":
		if !hasAttribute(n, "checked") {
			return nil
		} else if !hasValue {
			value = "on"
		}
	}
	return []string{value}
}

// with replaces the values of a name. Without values, it unchecks a box.
func (r request) with(name string, values ...string) request {
	r = slices.DeleteFunc(slices.Clone(r), func(pair [2]string) bool { return pair[0] == name })
	for _, value := range values {
		r = append(r, [2]string{name, value})
	}
	return r
}

func (r request) values() url.Values {
	values := url.Values{}
	for _, pair := range r {
		values.Add(pair[0], pair[1])
	}
	return values
}

// String returns the entries without the library's fields, sorted by name.
func (r request) String() string {
	r = slices.DeleteFunc(slices.Clone(r), func(pair [2]string) bool { return strings.HasPrefix(pair[0], "_ls_") })
	text, _ := url.QueryUnescape(strings.ReplaceAll(r.values().Encode(), "&", " "))
	return text
}

// press returns the page for a request to render the form again, or for a refusal if button is "".
func (r request) press(button string) viewserver.Page {
	values := r.values()
	o := &viewserver.Outcome{Form: values.Get(viewserver.FieldForm), Shown: values.Get(form.FieldShown), Rerender: button, Values: values}
	o.ShownBoxes = values[form.FieldBox]
	if button == "" {
		o.Text = "No."
	}
	for _, name := range []string{viewserver.FieldForm, viewserver.FieldKey, form.FieldShown, form.FieldBox} {
		values.Del(name)
	}
	return viewserver.Page{Outcome: o}
}

// cutAt returns the page for a refusal of a file, behind which the server has read nothing.
func (r request) cutAt(file string) viewserver.Page {
	p := r[:slices.IndexFunc(r, func(pair [2]string) bool { return pair[0] == file })+1].press("")
	p.Outcome.UnreadAfter = file
	return p
}
