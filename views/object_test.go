package views_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"regexp"
	"strings"
	"testing"

	"github.com/a-h/templ"
	"golang.org/x/net/html"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/viewserver"
	"github.com/lockstep-go/lockstep/internal/wire"
	"github.com/lockstep-go/lockstep/views"
	. "github.com/lockstep-go/lockstep/views/testdata/fixture"
)

const scopeStart = ` data-ls-scope="TOKEN" data-ls-instance="inst-a" data-ls-revision="7" data-ls-version="VERSION"`

// markup returns a page with the HTML as it is, except that @Name is replaced by a component.
func markup(text string, components map[string]templ.Component) templ.Component {
	var parts []templ.Component
	for {
		at := regexp.MustCompile(`@\w+`).FindStringIndex(text)
		if at == nil {
			return templ.Join(append(parts, templ.Raw(text))...)
		}
		parts = append(parts, templ.Raw(text[:at[0]]), components[text[at[0]+1:at[1]]])
		text = text[at[1]:]
	}
}

func TestOnlyElementOfAnObjectIsTheScope(t *testing.T) {
	s := carts("a", Cart{Lines: map[string]int{"mug": 2}})
	s.states[actors.Address{Type: "stock", ID: "a"}] = Stock{}
	inner := templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		return views.Object(Stocks.Ref("a")).Render(templ.WithChildren(ctx, templ.Raw("<b></b>")), w)
	})
	components := map[string]templ.Component{"Empty": Empty, "Value": views.Value(Count), "Inner": inner}
	for _, test := range []struct{ content, want string }{
		{`<tr class="a"><td>1</td></tr>`, `<tr` + scopeStart + ` class="a"><td>1</td></tr>`},
		{" <!-- <p> --> <p>1</p>\n", ` <!-- <p> --> <p` + scopeStart + `>1</p>` + "\n"},
		{`<input>`, `<input` + scopeStart + `>`},
		{`<DIV><div></div></DIV>`, `<DIV` + scopeStart + `><div></div></DIV>`},
		{`@Value`, `<span` + scopeStart + ` data-ls="NAME">2</span>`},
		{`@Empty`, `<template` + scopeStart + ` data-ls="NAME"></template>`},
		{`@Inner`, `<lockstep-scope` + scopeStart + `><b` + scopeStart + `></b></lockstep-scope>`},
		{`<p></p><p></p>`, `<lockstep-scope` + scopeStart + `><p></p><p></p></lockstep-scope>`},
		{`<p></p> text`, `<lockstep-scope` + scopeStart + `><p></p> text</lockstep-scope>`},
		{`text`, `<lockstep-scope` + scopeStart + `>text</lockstep-scope>`},
		{``, `<lockstep-scope` + scopeStart + `></lockstep-scope>`},
	} {
		text, err := inside(t, s, Carts.Ref("a"), markup(test.content, components))
		if err != nil {
			t.Errorf("%s: %v", test.content, err)
		}
		for attribute, name := range map[string]string{"scope": "TOKEN", "version": "VERSION"} {
			text = regexp.MustCompile(`(data-ls-`+attribute+`)="[^"]+"`).ReplaceAllString(text, `$1="`+name+`"`)
		}
		if text = regexp.MustCompile(`(data-ls)="[^"]+"`).ReplaceAllString(text, `$1="NAME"`); text != test.want {
			t.Errorf("%s:\n got %s\nwant %s", test.content, text, test.want)
		}
	}
}

func TestObjectInsideATableKeepsItsTargets(t *testing.T) {
	s := carts("a", Cart{Lines: map[string]int{"mug": 2}})
	row := views.Component1(fresh("table_row"), Count, func(n int) templ.Component { return templ.Raw(fmt.Sprintf("<tr><td>%d</td></tr>", n)) })
	for _, content := range []templ.Component{
		row,
		templ.Join(templ.Raw("<tr><td>"), views.Value(Count), templ.Raw("</td></tr>")),
	} {
		text := render(t, s, Viewer{}, templ.Join(templ.Raw("<table><tbody>"), cart("a", content), templ.Raw("</tbody></table>")))
		doc, err := html.Parse(strings.NewReader(text))
		if err != nil {
			t.Fatal(err)
		}
		found := 0
		for n := range doc.Descendants() {
			if attribute(n, "data-ls") == "" {
				continue
			}
			found++
			scope := n
			for scope != nil && attribute(scope, "data-ls-scope") == "" {
				scope = scope.Parent
			}
			if scope == nil || scope.Data != "tr" || scope.Parent.Data != "tbody" {
				t.Errorf("a browser puts the target outside of its scope: %s", text)
			}
		}
		if found != 1 {
			t.Errorf("the page has %d targets, want 1: %s", found, text)
		}
	}
}

func attribute(n *html.Node, name string) string {
	for _, a := range n.Attr {
		if a.Key == name {
			return a.Val
		}
	}
	return ""
}

// cart returns the Object of a cart with that content.
func cart(id string, content ...templ.Component) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		return views.Object(Carts.Ref(id)).Render(templ.WithChildren(ctx, templ.Join(content...)), w)
	})
}

func TestContentThatNeedsOneElementNamesTheFix(t *testing.T) {
	s := carts("a", Cart{})
	components := map[string]templ.Component{"Empty": Empty, "Summary": Summary, "Cart": cart("a", templ.Raw("<tr></tr>"))}
	for content, want := range map[string]string{
		"<tr></tr><tr></tr>":                 "put a <tbody> around it",
		"<!-- rows --><TR></TR> <tr></tr>":   "put a <tbody> around it",
		"<td></td><td></td>":                 "put a <tr> around it",
		"<tbody></tbody><tbody></tbody>":     "put a <table> around it",
		"<option></option><option></option>": "put a <select> around it",
		"@Cart":                              "put a <tbody> around it",
		"<html><body></body></html>":         "put it inside of the <body>",
	} {
		text, err := inside(t, s, Carts.Ref("a"), markup(content, components))
		if err == nil || text != "" || !strings.Contains(err.Error(), "views.Object of a cart: ") || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %q, %v, want an error with %q", content, text, err, want)
		}
	}
	s = carts("a", Cart{Lines: map[string]int{"mug": 2}})
	if _, err := inside(t, s, Carts.Ref("a"), markup("@Empty<tr></tr>", components)); err == nil || !strings.Contains(err.Error(), "<tbody>") {
		t.Errorf("a row after a component that shows nothing: %v", err)
	}
}

func TestTokenIsForTheViewerAndNamesAllTargets(t *testing.T) {
	s := carts("a", Cart{Status: "open"})
	text := render(t, s, Viewer{}, CartPage(Carts.Ref("a"), "mug"))
	token := tokenOf(t, text, 0)
	if want := (actors.Address{Type: "cart", ID: "a"}); token.Actor != want || token.Viewer != "v1" {
		t.Errorf("the token is for %v and viewer %q, want %v and v1", token.Actor, token.Viewer, want)
	}
	found := targets(t, text)
	for _, target := range token.Targets {
		if len(found[target.Name(token.Actor)]) == 0 {
			t.Errorf("the token names %+v, which the page does not have", target)
		}
	}
	const nested = 2 // a value and a line in the box
	if len(found)-nested != len(token.Targets) {
		t.Errorf("the page has %d targets outside of components, its token names %d", len(found)-nested, len(token.Targets))
	}
}

func TestVersionIsThatOfSnapshotAndBuild(t *testing.T) {
	s := carts("a", Cart{})
	text := render(t, s, Viewer{}, cart("a"))
	if want := wire.Version(s.snapshot("cart", "a").Stamp, "b1"); !strings.Contains(text, ` data-ls-version="`+want+`"`) {
		t.Errorf("the scope has another version than %s: %s", want, text)
	}
	if text := render(t, &store{}, Viewer{}, cart("new")); !strings.Contains(text, ` data-ls-instance="" data-ls-revision="0"`) {
		t.Errorf("an actor without a row does not have instance \"\" and revision 0: %s", text)
	}
}

func TestRefusedReadWritesNothing(t *testing.T) {
	s := carts("a", Cart{Note: "secret"})
	s.refuse = actors.ErrUnauthorized
	if text, err := inside(t, s, Carts.Ref("a"), Notes); !errors.Is(err, actors.ErrUnauthorized) || text != "" {
		t.Errorf("a refused read returns %q, %v", text, err)
	}
}

func TestServerCanRefuseAToken(t *testing.T) {
	p := page(t, carts("a", Cart{}))
	p.Sealed = func() error { return errors.New("the response is public") }
	text, err := renderIn(viewserver.Views.WithPage(t.Context(), p), cart("a"))
	if err == nil || text != "" {
		t.Errorf("a token was written: %q, %v", text, err)
	}
}

func TestPageShowsUpToMaxScopesObjects(t *testing.T) {
	s := &store{}
	objects := func(n int) (all []templ.Component) {
		for i := range n {
			all = append(all, cart(fmt.Sprint(i), views.Value(Count)))
		}
		return all
	}
	text := render(t, s, Viewer{}, templ.Join(objects(wire.MaxScopes)...))
	if n := strings.Count(text, "data-ls-scope="); n != wire.MaxScopes {
		t.Errorf("the page has %d scopes, want %d", n, wire.MaxScopes)
	}
	_, err := renderIn(viewserver.Views.WithPage(t.Context(), page(t, s)), templ.Join(objects(wire.MaxScopes+1)...))
	if e, ok := errors.AsType[*wire.PageTooLarge](err); !ok || e.Max != wire.MaxScopes || !strings.Contains(err.Error(), "the limit is 1000") {
		t.Errorf("one more: %v, want a *wire.PageTooLarge with the limit", err)
	}
}

func TestR34_ObjectThatIsTooLargeNamesTheLimit(t *testing.T) {
	rows := func(n int) (all []templ.Component) {
		for i := range n {
			all = append(all, Line.Each(fmt.Sprint(i), LineParams{}))
		}
		return all
	}
	s := carts("a", Cart{})
	if _, err := inside(t, s, Carts.Ref("a"), rows(wire.MaxTargets)...); err != nil {
		t.Errorf("the largest number of targets: %v", err)
	}
	_, err := inside(t, s, Carts.Ref("a"), rows(wire.MaxTargets+1)...)
	if e, ok := errors.AsType[*wire.PageTooLarge](err); !ok || e.Count != wire.MaxTargets+1 || e.Max != wire.MaxTargets {
		t.Errorf("one target more: %v, want a *wire.PageTooLarge with both numbers", err)
	}
	var random []templ.Component
	for i := range 900 {
		random = append(random, Line.Each(fmt.Sprintf("%x", noise(i)), LineParams{}))
	}
	_, err = inside(t, s, Carts.Ref("a"), random...)
	if e, ok := errors.AsType[*wire.PageTooLarge](err); !ok || e.Count <= e.Max || e.Max != wire.MaxTokenBytes {
		t.Errorf("a token too large: %v, want a *wire.PageTooLarge with both sizes", err)
	}
}

// noise returns 60 bytes that do not compress.
func noise(seed int) []byte {
	out := make([]byte, 60)
	x := uint32(seed)*2654435761 + 1
	for i := range out {
		x ^= x << 13
		x ^= x >> 17
		x ^= x << 5
		out[i] = byte(x)
	}
	return out
}

func TestD02_D03_ActorIDsSurviveInTokens(t *testing.T) {
	names := map[string]string{}
	for _, id := range []string{" ", strings.Repeat("x", 191), "a\u202eb", "../../x", "http://h/p?q=1#f", "%2F", "x|y", "x||y", "x/y", "x%y", "x_y", "xzy", "b:c", strings.Repeat("f", 180)} {
		text, err := inside(t, carts(id, Cart{}), Carts.Ref(id), Summary)
		if err != nil {
			t.Fatalf("%q: %v", id, err)
		}
		token := tokenOf(t, text, 0)
		if token.Actor.ID != id {
			t.Errorf("the token has id %q, want %q", token.Actor.ID, id)
		}
		name := token.Targets[0].Name(token.Actor)
		if other, taken := names[name]; taken {
			t.Errorf("ids %q and %q have the same target %s", id, other, name)
		}
		names[name] = id
	}
	for _, id := range []string{"", strings.Repeat("x", 192), strings.Repeat("🚀", 48), "a\x00b", "\xff", "a\nb"} {
		s := &store{}
		_, err := inside(t, s, Carts.Ref(id), Summary)
		if bad, ok := errors.AsType[*actors.InvalidID](err); !ok || bad.Bytes != len(id) || s.reads != 0 {
			t.Errorf("id of %d bytes: %v after %d reads, want *actors.InvalidID before any", len(id), err, s.reads)
		}
	}
}

func TestR61_ObjectInAPerViewerComponentHasItsOwnToken(t *testing.T) {
	s := oddities(Odd{})
	s.states[actors.Address{Type: "stock", ID: "mug"}] = Stock{OnHand: 3}
	at := actors.Address{Type: "odd", ID: "o"}
	f, err := push(t, pusher(t, s), s, at, wire.Target{Component: "mine_with_object"}, Viewer{})
	if err != nil {
		t.Fatal(err)
	}
	if token := tokenOf(t, f.HTML, 0); token.Actor.ID != "mug" || len(token.Targets) != 2 || token.Viewer != "v1" {
		t.Errorf("the token of the inner scope is %+v", token)
	}
	if len(f.Nested) != 0 || strings.Contains(f.HTML, "data-ls-token") {
		t.Errorf("targets of another actor count as nested: %+v", f.Nested)
	}
	s.refuse = actors.ErrUnauthorized
	if _, err := push(t, pusher(t, s), s, at, wire.Target{Component: "mine_with_object"}, Viewer{}); !errors.Is(err, actors.ErrUnauthorized) {
		t.Errorf("the push of an object that the viewer may not see: %v", err)
	}
}

func TestR61_NestedObjectsOfAPageHaveValidTokens(t *testing.T) {
	s := oddities(Odd{})
	s.states[actors.Address{Type: "stock", ID: "mug"}] = Stock{OnHand: 3}
	text, err := inside(t, s, Oddities.Ref("o"), Fine, MineWithObject)
	if err != nil {
		t.Fatal(err)
	}
	for n, want := range []string{"odd", "stock"} {
		if token := tokenOf(t, text, n); token.Actor.Type != want {
			t.Errorf("the token of scope %d is for a %s, want %s", n, token.Actor.Type, want)
		}
	}
}

func TestIDIsThatOfTheActorInEveryTemplate(t *testing.T) {
	showID := templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		_, err := io.WriteString(w, "<i>"+templ.EscapeString(views.ID(ctx))+"</i>")
		return err
	})
	common := views.Component1(fresh("id_in_common"), Count, func(int) templ.Component { return showID })
	mine := views.Component1(fresh("id_in_mine"), Count, func(int) templ.Component { return showID }).PerViewer()
	rows := views.List(fresh("id_in_rows"), Items, Item.Key, func() templ.Component {
		return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
			return templ.Join(templ.Raw("<ul>"), templ.GetChildren(ctx), templ.Raw("</ul>")).Render(ctx, w)
		})
	}, func(Item) templ.Component { return showID })
	s := carts("lot 7", Cart{Lines: map[string]int{"mug": 1}})
	text := render(t, s, Viewer{}, cart("lot 7", showID, common, mine, rows))
	if n := len(regexp.MustCompile(`<i[^>]*>lot 7</i>`).FindAllString(text, -1)); n != 4 {
		t.Errorf("the id is there %d times, want 4: %s", n, text)
	}
	f, err := push(t, pusher(t, s), s, actors.Address{Type: "cart", ID: "lot 7"}, wire.Target{Component: strings.TrimPrefix(common.String(), "component cart.")}, Viewer{})
	if err != nil || !strings.HasSuffix(f.HTML, ">lot 7</i>") {
		t.Errorf("pushed: %s, %v", f.HTML, err)
	}
	if id := views.ID(t.Context()); id != "" {
		t.Errorf("outside of an Object the id is %q", id)
	}
}
