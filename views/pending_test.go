package views_test

import (
	"context"
	"fmt"
	"io"
	"os"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/views"
	. "github.com/lockstep-go/lockstep/views/testdata/fixture"
)

// around is @outer { @children }.
func around(outer templ.Component, children ...templ.Component) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		return outer.Render(templ.WithChildren(ctx, templ.Join(children...)), w)
	})
}

// A form adds an item to the list before it, and shows it at once. In a template:
//
//	@views.Pending(views.PendingAtEnd("ul")) {
//		<li>@views.PendingText("title")</li>
//	}
func ExamplePending() {
	item := around(views.Pending(views.PendingAtEnd("ul")), templ.Raw("<li>"), views.PendingText("title"), templ.Raw("</li>"))
	form := around(views.DefineForm[struct{ Title string }]("add_item").Form("/items"), item)
	var out strings.Builder
	if err := form.Render(pageContext(nil, ""), &out); err != nil {
		fmt.Fprintln(os.Stderr, err)
	}
	fmt.Println(out.String()[strings.Index(out.String(), "<template"):])
	// Output: <template data-ls-meanwhile="end" data-ls-at="ul"><li><span data-ls-entered="title"></span></li></template></form>
}

func TestS21_PendingNamesMistakes(t *testing.T) {
	inForm := func(c templ.Component) templ.Component { return around(views.Form(Add, "/cart/add"), c) }
	item := templ.Raw("<li>item</li>")
	for want, c := range map[string]templ.Component{
		"outside of any form": around(views.Pending(), item),
		"has 2 places":        inForm(around(views.Pending(views.PendingAtEnd("ul"), views.PendingAtStart("ul")), item)),
		"selector is empty":   inForm(around(views.Pending(views.PendingAtEnd(" ")), item)),
		"no element to add":   inForm(views.Pending(views.PendingAtStart("ul"))),
		"two root elements":   inForm(around(views.Pending(), item, item)),
		"a component":         inForm(around(views.Pending(), templ.Raw("<div>"), Rows, templ.Raw("</div>"))),
		"an Object":           inForm(around(views.Pending(), templ.Raw("<div>"), cart("a", item), templ.Raw("</div>"))),
	} {
		if _, err := inside(t, carts("a", Cart{}), Carts.Ref("a"), c); err == nil || !strings.Contains(err.Error(), "views.Pending") || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want an error of views.Pending with %q", err, want)
		}
	}
}

func TestS21_PendingWritesSelectorsAndNamesAsText(t *testing.T) {
	pending := around(views.Pending(views.PendingInPlaceOf(`[title="<a>"]`)), views.PendingText(`"><b>`))
	text, err := inside(t, carts("a", Cart{}), Carts.Ref("a"), around(views.Form(Add, "/cart/add"), pending))
	want := `<template data-ls-meanwhile="replace" data-ls-at="[title=&#34;&lt;a&gt;&#34;]"><span data-ls-entered="&#34;&gt;&lt;b&gt;"></span></template>`
	if err != nil || !strings.Contains(text, want) {
		t.Errorf("got %s, %v", text, err)
	}
}
