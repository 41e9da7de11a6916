package views_test

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/viewserver"
	"github.com/lockstep-go/lockstep/internal/wire"
	"github.com/lockstep-go/lockstep/views"
	. "github.com/lockstep-go/lockstep/views/testdata/fixture"
)

var oddity = actors.Address{Type: "odd", ID: "o"}

func TestR30_PanicIsAnErrorOfThatComponentAndViewer(t *testing.T) {
	s := oddities(Odd{Boom: true})
	r := pusher(t, s)
	_, err := push(t, r, s, oddity, wire.Target{Component: "grumpy"}, Viewer{Name: "X"})
	p, ok := errors.AsType[*actors.Panicked](err)
	if !ok || !strings.Contains(err.Error(), "odd.grumpy") || p.Value != "I do not like X" || p.Stack == "" {
		t.Errorf("for X: %v", err)
	}
	if f, err := push(t, r, s, oddity, wire.Target{Component: "grumpy"}, Viewer{Name: "Y"}); err != nil || !strings.Contains(f.HTML, ">Y<") {
		t.Errorf("for Y: %s, %v", f.HTML, err)
	}
	for _, target := range []string{"explodes", "=bomb"} {
		if _, err := push(t, r, s, oddity, wire.Target{Component: target}, Viewer{}); err == nil {
			t.Errorf("%s: no error", target)
		}
	}
	for _, c := range []templ.Component{Explodes, views.Value(Bomb), templ.ComponentFunc(nil)} {
		if text, err := inside(t, s, Oddities.Ref("o"), templ.Raw("<p>before</p>"), c); err == nil || text != "" {
			t.Errorf("a page with a panic is %q, %v", text, err)
		} else if _, ok := errors.AsType[*actors.Panicked](err); !ok {
			t.Errorf("a page with a panic: %v, want *actors.Panicked", err)
		}
	}
}

func TestR58_ComponentIsOneElement(t *testing.T) {
	for _, test := range []struct {
		html string
		want string // the target, without its name
		err  string
	}{
		{html: `<p>one</p>`, want: `<p>one</p>`},
		{html: "<!-- a > b --> \n\t<p>comment first</p>\n<!-- last -->\n", want: `<p>comment first</p>`},
		{html: "\n\n <p>white space first</p>", want: `<p>white space first</p>`},
		{html: `<!--><p>short comment</p>`, want: `<p>short comment</p>`},
		{html: "", want: `<template></template>`},
		{html: " <!-- only a comment -->\n", want: `<template></template>`},
		{html: `<input name="a">`, want: `<input name="a">`},
		{html: `<input name="a > b"/>`, want: `<input name="a > b"/>`},
		{html: `<svg><path d=""/><circle/></svg>`, want: `<svg><path d=""/><circle/></svg>`},
		{html: `<circle r="1"/>`, want: `<circle r="1"/>`},
		{html: `<g><circle/><g/></g>`, want: `<g><circle/><g/></g>`},
		{html: `<ul><li>a<li>b</ul>`, want: `<ul><li>a<li>b</ul>`},
		{html: `<tr><td>1</td></tr>`, want: `<tr><td>1</td></tr>`},
		{html: `<div><textarea></div></textarea></div>`, want: `<div><textarea></div></textarea></div>`},
		{html: `<P>upper</P>`, want: `<P>upper</P>`},
		{html: `text`, want: `<lockstep-part>text</lockstep-part>`},
		{html: ` text <p>first</p> `, want: `<lockstep-part>text <p>first</p></lockstep-part>`},
		{html: `<p>last</p> text`, want: `<lockstep-part><p>last</p> text</lockstep-part>`},
		{html: `<p>a</p><b>b</b>`, want: `<lockstep-part><p>a</p><b>b</b></lockstep-part>`},
		{html: `<br><p>b</p>`, want: `<lockstep-part><br><p>b</p></lockstep-part>`},
		{html: `<li>a</li><li>b</li>`, want: `<lockstep-part><li>a</li><li>b</li></lockstep-part>`},
		{html: `<td>a</td><td>b</td>`, err: "put a <tr> around it"},
		{html: `<circle r="1"/><circle r="2"/>`, err: "put a <g> around it"},
		{html: `<p>a</p></div>`, err: "an end tag has no start tag"},
		{html: `</p>`, err: "an end tag has no start tag"},
		{html: `<b>a</b><p>open`, err: "not closed"},
		{html: `<p>open`, err: "not closed"},
		{html: `<div/>`, err: "not closed"},
		{html: `text <!-- open`, err: "not closed"},
		{html: `<!-- open <p></p>`, err: "not closed"},
	} {
		s := oddities(Odd{HTML: test.html})
		f, err := push(t, pusher(t, s), s, oddity, wire.Target{Component: "shape"}, Viewer{})
		if test.err != "" {
			if err == nil || !strings.Contains(err.Error(), test.err) || !strings.Contains(err.Error(), "component odd.shape") {
				t.Errorf("%q: %v, want an error of the component with %q", test.html, err, test.err)
			}
			continue
		}
		name := ` data-ls="` + (wire.Target{Component: "shape"}).Name(oddity) + `"`
		if got := strings.Replace(f.HTML, name, "", 1); err != nil || got != test.want || got == f.HTML {
			t.Errorf("%q is pushed as %s, %v; want %s with its name", test.html, f.HTML, err, test.want)
		}
		if page, err := inside(t, s, Oddities.Ref("o"), templ.Raw("<hr>"), Shape); err != nil || !strings.Contains(page, f.HTML) {
			t.Errorf("%q is on the page as %s, %v; want %s", test.html, page, err, f.HTML)
		}
	}
}

func TestComponentThatIsOnlyAnotherComponentHasItsOwnElement(t *testing.T) {
	for _, c := range []templ.Component{Wrapped, MineIsObject} {
		text, err := inside(t, oddities(Odd{}), Oddities.Ref("o"), templ.Raw("<hr>"), c)
		if _, part, found := strings.Cut(text, `<lockstep-part data-ls="`); err != nil || !found || !strings.HasSuffix(text, "</lockstep-part></lockstep-scope>") || !strings.Contains(part, "data-ls") {
			t.Errorf("%s: %s, %v; want an element for the component, and the inner one in it", c, text, err)
		}
	}
}

func TestR59_EqualTargetsShareANameAndDifferentKeysDoNot(t *testing.T) {
	s := carts("a", Cart{Lines: map[string]int{"mug": 1}})
	keys := []string{"", "a", "A", "a ", "\x00", "é", "e\u0301", "a|b", "🚀", strings.Repeat("k", 5000)}
	var all []templ.Component
	for _, key := range keys {
		all = append(all, Line.Each(key, LineParams{SKU: "mug"}))
	}
	text, err := inside(t, s, Carts.Ref("a"), append(append(all, all...), Summary, Summary)...)
	if err != nil {
		t.Fatal(err)
	}
	found, token := targets(t, text), tokenOf(t, text, 0)
	if len(found) != len(keys)+1 || len(token.Targets) != len(keys)+1 {
		t.Errorf("%d names and %d targets, want %d", len(found), len(token.Targets), len(keys)+1)
	}
	for name, places := range found {
		if len(places) != 2 || places[0] != places[1] {
			t.Errorf("target %s has the places %q, want two equal ones", name, places)
		}
	}
	for i, target := range token.Targets[:len(keys)] {
		if target.Key != keys[i] {
			t.Errorf("the token has key %q, want %q", target.Key, keys[i])
		}
	}
	if _, err := inside(t, s, Carts.Ref("a"), Line.Each("\xff", LineParams{})); err == nil || !strings.Contains(err.Error(), "cart.line: its key is not valid UTF-8") {
		t.Errorf("a key that is not text: %v", err)
	}
}

func TestMistakesNameTheFix(t *testing.T) {
	s := carts("a", Cart{})
	s.states[actors.Address{Type: "stock", ID: "mug"}] = Stock{}
	s.states[oddity] = oddities(Odd{}).states[oddity]
	onPage := viewserver.Views.WithPage(t.Context(), page(t, s))
	try := func(ctx context.Context, c templ.Component) error { _, err := renderIn(ctx, c); return err }
	inStock := func(c templ.Component) error { _, err := insideOf(onPage, Stocks.Ref("mug"), c); return err }
	inCart := func(c templ.Component) error { _, err := inside(t, s, Carts.Ref("a"), c); return err }
	inOddity := func(c templ.Component) error { _, err := inside(t, s, Oddities.Ref("o"), c); return err }
	for _, test := range []struct {
		err  error
		want string
	}{
		{inStock(Summary), "component cart.summary inside the views.Object of a stock: it shows a cart"},
		{inStock(views.Value(Count)), "value cart.count inside the views.Object of a stock: it shows a cart"},
		{inStock(Line.Each("k", LineParams{})), "component cart.line inside the views.Object of a stock"},
		{inStock(views.Form(Add, "/x")), "form of cart.add inside the views.Object of a stock"},
		{try(onPage, Summary), "component cart.summary outside of any views.Object: it shows a cart"},
		{try(onPage, views.Value(Count)), "value cart.count outside of any views.Object"},
		{try(onPage, views.Form(Add, "/x")), "form of cart.add outside of any views.Object"},
		{try(t.Context(), Summary), "component cart.summary on a page without the middleware"},
		{try(t.Context(), views.Value(Count)), "value cart.count on a page without the middleware"},
		{try(t.Context(), views.Object(Carts.Ref("a"))), "views.Object of a cart on a page without the middleware"},
		{inCart(views.Form(Add, "/x", views.FormAttrs(templ.Attributes{"Method": "get"}))), "attribute method is set by views.Form"},
		{inOddity(SharedWithMine), "component odd.grumpy depends on the viewer, but is inside component odd.shared_with_mine, whose HTML viewers share: make that one PerViewer"},
		{inOddity(SharedWithObject), "views.Object of a stock inside component odd.shared_with_object: viewers share the HTML of that component, and some may not see the object. Make the component PerViewer"},
		{inOddity(Itself), "does one contain itself?"},
	} {
		if test.err == nil || !strings.Contains(test.err.Error(), test.want) {
			t.Errorf("got %v, want %q", test.err, test.want)
		}
	}
}

func TestG13_ComponentThatChangesTheStateFailsEachTime(t *testing.T) {
	s := oddities(Odd{Words: []string{"b", "a"}})
	r := pusher(t, s)
	for range 5 {
		_, err := push(t, r, s, oddity, wire.Target{Component: "sorts"}, Viewer{})
		if changed, ok := errors.AsType[*actors.QueryChangedState](err); !ok || changed.Operation != "sorts" || changed.Type != "odd" {
			t.Errorf("push: %v, want a *QueryChangedState that names the component", err)
		}
		_, err = inside(t, s, Oddities.Ref("o"), Sorts)
		if changed, ok := errors.AsType[*actors.QueryChangedState](err); !ok || changed.Operation != "sorts" {
			t.Errorf("page: %v, want a *QueryChangedState that names the component", err)
		}
	}
	if _, err := inside(t, s, Oddities.Ref("o"), Fine); err != nil {
		t.Errorf("a component that only reads: %v", err)
	}
}

func TestG29_PagesShowFreshValuesOfFieldsThatAnOlderBuildDoesNotHave(t *testing.T) {
	cart := actors.Address{Type: "cart", ID: "a"}
	s := &store{states: map[actors.Address]any{cart: json.RawMessage(`{"lines":{"mug":1}}`)}}
	text, err := inside(t, s, Carts.Ref("a"), Box)
	if err != nil || !strings.Contains(text, ">open<") {
		t.Errorf("a page shows %s, %v; want the status open", text, err)
	}
	f, err := push(t, pusher(t, s), s, cart, wire.Target{Component: "box"}, Viewer{})
	if err != nil || !strings.Contains(f.HTML, ">open<") {
		t.Errorf("an update shows %s, %v; want the status open", f.HTML, err)
	}
}

func TestStateOfANewerBuildIsAnError(t *testing.T) {
	s := newer{}
	ctx := viewserver.Views.WithPage(t.Context(), viewserver.Page{Reader: s, Sealer: sealer(t)})
	if _, err := renderIn(ctx, views.Object(Carts.Ref("a"))); !isNewer(err) {
		t.Errorf("page: %v, want *actors.StateTooNew", err)
	}
	snap, _ := s.ReadCall(t.Context(), "cart", "a")
	_, err := pusher(t, &store{}).Render(t.Context(), wire.RenderRequest{
		Actor: actors.Address{Type: "cart", ID: "a"}, Target: wire.Target{Component: "summary"}, Snapshot: snap,
	})
	if !isNewer(err) {
		t.Errorf("push: %v, want *actors.StateTooNew", err)
	}
}

type newer struct{ *store }

func (newer) ReadCall(context.Context, string, string) (actors.Snapshot, error) {
	return actors.Snapshot{Version: 2, State: []byte(`{}`)}, nil
}

func isNewer(err error) bool {
	_, ok := errors.AsType[*actors.StateTooNew](err)
	return ok
}

func TestC5_SharedComponentsHaveNoValuesOfTheViewer(t *testing.T) {
	s := carts("a", Cart{Lines: map[string]int{"mug": 1}})
	text := render(t, s, Viewer{Name: "Ada", Role: "clerk", Language: "de"}, CartPage(Carts.Ref("a")))
	for _, want := range []string{"kinds, ; sees </p>", "Clerks of all names see 1</p>", "Hallo Ada"} {
		if !strings.Contains(text, want) {
			t.Errorf("the page lacks %q: %s", want, text)
		}
	}
	s = oddities(Odd{})
	text, err := insideOf(viewserver.Views.WithPage(WithViewer(t.Context(), Viewer{Name: "Ada", Role: "clerk"}), page(t, s)), Oddities.Ref("o"), Grouped)
	if err != nil || !strings.Contains(text, "outer=clerk/<p") || !strings.Contains(text, ">inner=/</p>") {
		t.Errorf("a shared component inside of a By component does not render as it does alone: %s, %v", text, err)
	}
}

type theme struct{}

// readsTheme reads a value that the middleware of a page added to its context.
func readsTheme([]string) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		ctx, cancel := context.WithCancel(ctx) // which reads a value, too
		defer cancel()
		_, err := fmt.Fprintf(w, "<p>%v</p>", ctx.Value(theme{}))
		return err
	})
}

func TestReadingAValueOfTheRequestThatPushesLackIsLoggedOnce(t *testing.T) {
	var log bytes.Buffer
	s := oddities(Odd{})
	p := page(t, s)
	p.Logger = slog.New(slog.NewTextHandler(&log, nil))
	r, err := viewserver.Views.NewRenderer(p)
	if err != nil {
		t.Fatal(err)
	}
	outer := views.Component1(fresh("outer"), Words, func([]string) templ.Component { return templ.Raw("<p></p>") })
	common := views.Component1(fresh("common_theme"), Words, readsTheme)
	mine := views.Component1(fresh("my_theme"), Words, readsTheme).PerViewer()
	ctx := viewserver.Views.WithPage(t.Context(), p)
	if _, err := insideOf(ctx, Oddities.Ref("o"), outer, common, mine); err != nil || log.Len() > 0 {
		t.Fatalf("without the value: %v, logged: %s", err, &log)
	}
	ctx = context.WithValue(ctx, theme{}, "dark")
	for range 2 {
		text, err := insideOf(ctx, Oddities.Ref("o"), outer, common, mine)
		if err != nil || strings.Count(text, "dark") != 1 {
			t.Fatalf("the page is %s, %v", text, err)
		}
	}
	if got := log.String(); strings.Count(got, "\n") != 1 || !strings.Contains(got, "make it PerViewer") || !strings.Contains(got, "component=odd.common_theme") || !strings.Contains(got, "key=views_test.theme") {
		t.Errorf("after the page was rendered, the log is %q", got)
	}
	log.Reset()
	target := wire.Target{Component: strings.TrimPrefix(mine.String(), "component odd.")}
	request := wire.RenderRequest{Actor: oddity, Target: target, Snapshot: s.snapshot("odd", "o"), Viewer: "another"}
	for _, viewer := range []string{"another", "v1", "v1"} {
		request.Viewer = viewer
		if _, err := r.Render(t.Context(), request); err != nil {
			t.Fatal(err)
		}
		if viewer == "another" && log.Len() > 0 {
			t.Errorf("another viewer may not have the value, but the log is %q", &log)
		}
	}
	if got := log.String(); strings.Count(got, "\n") != 1 || !strings.Contains(got, "missing in updates") || !strings.Contains(got, "component=odd.my_theme") {
		t.Errorf("after the push, the log is %q", got)
	}
}

var names int

// fresh returns a name that no other component has, so that a test can run several times.
func fresh(name string) string {
	names++
	return fmt.Sprintf("%s_%d", name, names)
}
