package views_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/internal/viewserver"
	"github.com/lockstep-go/lockstep/internal/wire"
	"github.com/lockstep-go/lockstep/views"
	. "github.com/lockstep-go/lockstep/views/testdata/fixture"
)

var (
	cartA      = actors.Address{Type: "cart", ID: "a"}
	rowsTarget = wire.Target{Component: "rows"}
)

// table returns a page of one cart with lists in a table.
func table(lists ...templ.Component) templ.Component {
	return cart("a", templ.Raw("<table>"), templ.Join(lists...), templ.Raw("</table>"))
}

// The keys are those that a careless encoding would confuse.
func TestR11_PushedListEqualsThePage(t *testing.T) {
	keys := map[string]int{"mug": 1, "a b": 2, "a_b": 3, "a/b": 4, "": 5, "<b>\"'": 6, "\nnew": 7, "🚀": 8,
		"é": 9, "e\u0301": 10, strings.Repeat("long ", 20000): 11, strings.Repeat("long ", 20000) + "er": 12}
	s := carts("a", Cart{Lines: keys})
	text := render(t, s, Viewer{}, table(Rows))
	f, err := push(t, pusher(t, s), s, cartA, rowsTarget, Viewer{})
	if err != nil {
		t.Fatal(err)
	}
	name := rowsTarget.Name(cartA)
	if !strings.Contains(text, `data-ls-list="`+f.List.Version+`"`) {
		t.Errorf("the page shows another version of the list than %s", f.List.Version)
	}
	if page, pushed := targets(t, text)[name], targets(t, "<table>"+f.List.HTML()+"</table>")[name]; len(page) != 1 || !slices.Equal(page, pushed) {
		t.Errorf("pushed:\n%s\non the page:\n%s", pushed, page)
	}
	if want := `<tbody data-ls="` + name + `" class="rows"></tbody>`; f.List.Frame != want || f.HTML != "" {
		t.Errorf("the frame is %s, want %s, and the HTML %q, want none", f.List.Frame, want, f.HTML)
	}
	names := map[string]bool{}
	for _, item := range f.List.Items {
		if !strings.HasPrefix(item.HTML, `<tr data-ls-item="`+item.Name+`">`) {
			t.Errorf("item %q is %s", item.Name, item.HTML)
		}
		names[item.Name] = true
	}
	if len(names) != len(keys) {
		t.Errorf("%d items have %d names", len(keys), len(names))
	}
	if len(f.Nested) != 1 || f.Nested[0].Component != "=count" || !slices.Equal(f.Operations, []string{"count"}) {
		t.Errorf("nested: %+v, operations %q; want the count", f.Nested, f.Operations)
	}
}

func TestPushOfAListRendersOnlyChangedItems(t *testing.T) {
	var rendered []string
	ul := func() templ.Component {
		return markup("<ul>@Items</ul>", map[string]templ.Component{"Items": children})
	}
	li := func(i Item) templ.Component {
		rendered = append(rendered, i.SKU)
		return templ.Raw(fmt.Sprintf("<li>%s: %d</li>", i.SKU, i.Qty))
	}
	list := views.List(fresh("counted"), Items, Item.Key, ul, li)
	views.List(fresh("counted_by_group"), Items, Item.Key, ul, li).By(Role)
	target := wire.Target{Component: strings.TrimPrefix(list.String(), "component cart.")}
	s := carts("a", Cart{Lines: map[string]int{"a": 1, "b": 2, "c": 3}})
	r := pusher(t, s)
	for _, step := range []struct {
		change func(lines map[string]int)
		want   []string
	}{
		{func(map[string]int) {}, []string{"a", "b", "c"}},
		{func(map[string]int) {}, nil},
		{func(lines map[string]int) { lines["b"] = 5 }, []string{"b"}},
		{func(lines map[string]int) { lines["bb"] = 1 }, []string{"bb"}},
		{func(lines map[string]int) { delete(lines, "a") }, nil},
		{func(lines map[string]int) { lines["a"] = 1 }, []string{"a"}},
	} {
		s.bump++
		step.change(s.states[cartA].(Cart).Lines)
		rendered = nil
		f, err := push(t, r, s, cartA, target, Viewer{})
		if err != nil || !slices.Equal(rendered, step.want) {
			t.Errorf("rendered %q, want %q; %v", rendered, step.want, err)
		}
		if fresh, err := push(t, pusher(t, s), s, cartA, target, Viewer{}); err != nil || !reflect.DeepEqual(f, fresh) {
			t.Errorf("pushed %+v, %v; a new renderer returns %+v", f.List, err, fresh.List)
		}
	}
}

// checkKeptItems pushes a list of two elements three times: with first, with an equal value, and with second in its place. The observable
// returns the same slice each time.
func checkKeptItems[T any](t *testing.T, first func() T, second, other T) {
	t.Helper()
	elements := []T{first(), other}
	typ := actors.Define(fresh("kept"), func() Cart { return Cart{} })
	renders := 0
	views.List("elements", actors.Observable(typ, "elements", func(Cart) []T { return elements }),
		func(v T) string { return fmt.Sprint(reflect.DeepEqual(v, other)) },
		func() templ.Component {
			return markup("<ul>@Items</ul>", map[string]templ.Component{"Items": children})
		},
		func(T) templ.Component {
			renders++
			return templ.Raw("<li></li>")
		})
	s := carts("a", Cart{})
	s.typ = typ
	r, err := viewserver.Views.NewRenderer(page(t, s))
	if err != nil {
		t.Fatal(err)
	}
	for i, step := range []struct {
		value   T
		renders int
	}{{first(), 2}, {first(), 0}, {second, 1}} {
		s.bump++
		elements[0], renders = step.value, 0
		_, err := r.Render(t.Context(), wire.RenderRequest{
			Actor: actors.Address{Type: typ.Name(), ID: "a"}, Target: wire.Target{Component: "elements"}, Snapshot: s.snapshot("cart", "a"),
		})
		if err != nil || renders != step.renders {
			t.Errorf("push %d of a %T rendered %d items, want %d; %v", i+1, elements, renders, step.renders, err)
		}
	}
}

func TestListComparesItsItemsByContent(t *testing.T) {
	checkKeptItems(t, func() int { return 1 }, 2, 0)
	checkKeptItems(t, func() *int { return new(1) }, new(2), nil)
	checkKeptItems[any](t, func() any { return []int{1} }, "another type", nil)
	checkKeptItems[any](t, func() any { return nil }, 1, 0)
}

// Otherwise the lists of pages that have left would stay in memory.
func TestRendererForgetsListsThatAreNoLongerPushed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		renders := 0
		ul := func() templ.Component {
			return markup("<ul>@Items</ul>", map[string]templ.Component{"Items": children})
		}
		list := views.List(fresh("forgotten"), Items, Item.Key, ul, func(Item) templ.Component {
			renders++
			return templ.Raw("<li></li>")
		})
		left := wire.Target{Component: strings.TrimPrefix(list.String(), "component cart.")}
		s := carts("a", Cart{Lines: map[string]int{"mug": 1}})
		r := pusher(t, s)
		pushOften := func(target wire.Target) {
			for range 10 {
				if _, err := push(t, r, s, cartA, target, Viewer{}); err != nil {
					t.Fatal(err)
				}
				time.Sleep(30 * time.Second)
			}
		}
		if pushOften(left); renders != 1 {
			t.Errorf("a list that is in use had its item rendered %d times, want 1", renders)
		}
		pushOften(rowsTarget)
		if pushOften(left); renders != 2 {
			t.Errorf("after five minutes without a push, the item was rendered %d times in all, want 2", renders)
		}
	})
}

// children renders what templ calls { children... }.
var children = templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
	return templ.GetChildren(ctx).Render(templ.ClearChildren(ctx), w)
})

func TestRepeatedPushesOfListsEqualNewRenders(t *testing.T) {
	rng := rand.New(rand.NewPCG(seedtest.Seed(t), 0))
	lines := map[string]int{}
	s := carts("a", Cart{Lines: lines})
	r := pusher(t, s)
	for range 300 {
		s.bump++
		for range rng.IntN(3) {
			sku := string(rune('a' + rng.IntN(8)))
			if lines[sku] = rng.IntN(4); lines[sku] == 0 {
				delete(lines, sku)
			}
		}
		for _, v := range []Viewer{{Name: "Ada", Role: "clerk"}, {Name: "Bob", Role: "guest"}} {
			for _, component := range []string{"rows", "our_rows", "my_rows"} {
				target := wire.Target{Component: component}
				got, err := push(t, r, s, cartA, target, v)
				if err != nil {
					t.Fatal(err)
				}
				want, err := push(t, pusher(t, s), s, cartA, target, v)
				if err != nil || !reflect.DeepEqual(got.List.Items, want.List.Items) {
					t.Fatalf("%s for %s: %+v, %v; a new renderer returns %+v", component, v.Name, got.List, err, want.List)
				}
			}
		}
	}
}

func TestListOfAGroupIsTheSameForAllOfIt(t *testing.T) {
	s := carts("a", Cart{Lines: map[string]int{"mug": 1, "pen": 2}})
	target := wire.Target{Component: "our_rows"}
	r := pusher(t, s)
	var first []wire.Item
	for _, v := range []Viewer{{Name: "Ada", Role: "clerk"}, {Name: "Bob", Role: "clerk"}, {Name: "Eve", Role: "guest"}} {
		text := render(t, s, v, table(OurRows))
		f, err := push(t, r, s, cartA, target, v)
		if err != nil || len(f.List.Items) != 2 {
			t.Fatalf("pushed to %s: %+v, %v", v.Name, f.List, err)
		}
		html := f.List.HTML()
		if page, pushed := targets(t, text)[target.Name(cartA)], targets(t, "<table>"+html+"</table>")[target.Name(cartA)]; len(page) != 1 || !slices.Equal(page, pushed) {
			t.Errorf("pushed to %s:\n%s\non the page:\n%s", v.Name, pushed, page)
		}
		if !strings.Contains(html, "pen of the "+v.Role+"s,") || strings.Contains(html, v.Name) {
			t.Errorf("%s, a %s, gets %s", v.Name, v.Role, html)
		}
		if first == nil {
			first = f.List.Items
		}
		if same := slices.Equal(first, f.List.Items); same != (v.Role == "clerk") {
			t.Errorf("the items of %s are those of the clerk's list: %v", v.Name, same)
		}
	}
}

func TestListHasAnyNumberOfItems(t *testing.T) {
	for _, n := range []int{0, 2000} {
		s, _ := cartOf(n)
		text := render(t, s, Viewer{Name: "Ada"}, table(Rows, MyRows))
		if got := len(regexp.MustCompile(`<tr data-ls-item="[\w-]{16}">`).FindAllString(text, -1)); got != 2*n {
			t.Errorf("%d items on the page, want %d", got, 2*n)
		}
		f, err := push(t, pusher(t, s), s, cartA, wire.Target{Component: "my_rows"}, Viewer{Name: "Ada"})
		if err != nil || len(f.List.Items) != n || strings.Count(f.List.HTML(), "of Ada") != n {
			t.Errorf("pushed to Ada: %d items, %v", len(f.List.Items), err)
		}
	}
}

func TestMistakesInListsNameTheFix(t *testing.T) {
	type twin struct{ Rows []string }
	twins := actors.Define("twin", func() twin { return twin{[]string{"a", "b", "a"}} })
	of := actors.Observable(twins, "rows", func(s twin) []string { return s.Rows })
	key := func(s string) string { return s }
	li := func(s string) templ.Component { return templ.Raw("<li>" + s + "</li>") }
	for i, test := range []struct {
		frame string
		item  func(string) templ.Component
		want  string
	}{
		{"<ul>@Items</ul>", li, "its items 1 and 3 have the same key"},
		{"<div><ul>@Items</ul></div>", li, "nothing else in it"},
		{"<ul><li>first</li>@Items</ul>", li, "nothing else in it"},
		{"@Items", li, "nothing else in it"},
		{"<table>@Items</table>", li, "make the tbody the frame"},
		{"<ul>@Items</ul>", func(string) templ.Component { return templ.NopComponent }, "item 1: it shows nothing"},
		{"<ul>@Items</ul>", func(string) templ.Component { return templ.Raw("<li>a</li><li>b</li>") }, "item 1: it has two root elements"},
	} {
		frame := func() templ.Component { return markup(test.frame, map[string]templ.Component{"Items": children}) }
		c := views.List(fmt.Sprint("mistake", i), of, key, frame, test.item)
		text, err := inside(t, &store{}, twins.Ref("x"), c)
		if err == nil || !strings.Contains(err.Error(), test.want) || text != "" {
			t.Errorf("%s: %v, want %q; written: %q", test.frame, err, test.want, text)
		}
		if d, ok := errors.AsType[*views.DuplicateItem](err); ok != (i == 0) || ok && *d != (views.DuplicateItem{First: 1, Second: 3}) {
			t.Errorf("%s: %+v, want a *DuplicateItem for equal keys only", test.frame, d)
		}
	}
}
