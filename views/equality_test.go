package views_test

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"math/rand/v2"
	"strings"
	"sync"
	"testing"

	"github.com/a-h/templ"
	"golang.org/x/net/html"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/internal/viewserver"
	"github.com/lockstep-go/lockstep/internal/wire"
	"github.com/lockstep-go/lockstep/views"
	. "github.com/lockstep-go/lockstep/views/testdata/fixture"
)

// push renders a target as the hub does it for this viewer.
func push(t testing.TB, r wire.Renderer, s *store, actor actors.Address, target wire.Target, v Viewer) (wire.Fragment, error) {
	t.Helper()
	d, ok := r.Describe(actor.Type, target)
	if !ok {
		t.Fatalf("the renderer does not know %+v of %s", target, actor.Type)
	}
	q := wire.RenderRequest{Actor: actor, Target: target, Snapshot: s.snapshot(actor.Type, actor.ID)}
	viewer := WithViewer(t.Context(), v)
	switch d.Audience {
	case wire.PerViewer:
		q.Viewer = "v1"
		return r.Render(viewer, q)
	case wire.ByGroup:
		q.Group = d.Group(viewer)
	}
	return r.Render(context.Background(), q)
}

func TestR11_PushEqualsThePageOfTheSameViewer(t *testing.T) {
	rng := rand.New(rand.NewPCG(seedtest.Seed(t), 0))
	words := []string{"", "plain", "<b>&amp;", "\n\nlines", "javascript:alert(1)", "https://shop.example/a?b=c&d", "\u202e", `"'`, "Füße 🚀"}
	viewers := []Viewer{{}, {Name: "Ada", Role: "clerk", Language: "de"}, {Name: "Bob <b>", Role: "guest", Language: "en"}}
	for range 50 {
		c := Cart{Lines: map[string]int{}, Status: words[rng.IntN(len(words))], Note: words[rng.IntN(len(words))]}
		for range rng.IntN(4) {
			c.Lines[words[rng.IntN(len(words))]] = rng.IntN(5)
		}
		id := []string{"plain", `<b>"&amp;`, "🚀 x", "../../x"}[rng.IntN(4)]
		s := carts(id, c)
		r := pusher(t, s)
		for _, v := range viewers {
			text := render(t, s, v, CartPage(Carts.Ref(id), words...))
			found, token := targets(t, text), tokenOf(t, text, 0)
			if again := render(t, s, v, CartPage(Carts.Ref(id), words...)); settled(again) != settled(text) {
				t.Fatal("two renders of one page differ")
			}
			for _, target := range token.Targets {
				f, err := push(t, r, s, token.Actor, target, v)
				if err != nil {
					t.Fatalf("%+v: %v", target, err)
				}
				name := target.Name(token.Actor)
				for _, on := range found[name] {
					if got := parsed(t, f.HTML); got != on {
						t.Errorf("%+v for %v:\npushed %s\npage   %s", target, v, got, on)
					}
				}
				if len(found[name]) == 0 {
					t.Errorf("%+v is not on the page", target)
				}
			}
		}
	}
}

// templ keeps a nonce for a page, and remembers what it wrote there once. A push has none of that.
func TestR11_ComponentsDoNotDependOnTheRestOfThePage(t *testing.T) {
	s := oddities(Odd{})
	ctx := templ.WithNonce(viewserver.Views.WithPage(t.Context(), page(t, s)), "n0nce")
	withChild := templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		return MyStyled.Render(templ.WithChildren(ctx, templ.Raw("child")), w)
	})
	children := templ.Join(views.Script(), styled(), Styled, MyStyled, Styled, withChild)
	text, err := insideOf(ctx, Oddities.Ref("o"), children)
	if err != nil {
		t.Fatal(err)
	}
	if got := strings.Count(text, "n0nce"); got != 4 { // script, its stylesheet, and the style and text outside components
		t.Errorf("the nonce is there %d times, want it outside of components only: %s", got, text)
	}
	r := pusher(t, s)
	token := tokenOf(t, text, 0)
	for _, target := range token.Targets {
		f, err := push(t, r, s, token.Actor, target, Viewer{})
		if err != nil {
			t.Fatal(err)
		}
		for _, on := range targets(t, text)[target.Name(token.Actor)] {
			if got := parsed(t, f.HTML); got != on || !strings.Contains(got, "<b>once</b>") || !strings.Contains(got, ".red") {
				t.Errorf("%s:\npushed %s\npage   %s", target.Component, got, on)
			}
		}
	}
}

func TestParametersSurviveInTheToken(t *testing.T) {
	s := oddities(Odd{})
	r := pusher(t, s)
	for _, params := range []any{nil, "<&>\u2028", 9007199254740993, 1.0, []any{nil, "x"}, map[string]any{"b": 1, "a": "</i>"}, struct{ private int }{3}, json.RawMessage(` {"a" : 1} `)} {
		text, err := inside(t, s, Oddities.Ref("o"), Keys.Each("k", params))
		if err != nil {
			t.Fatalf("%#v: %v", params, err)
		}
		token := tokenOf(t, text, 0)
		f, err := push(t, r, s, token.Actor, token.Targets[0], Viewer{})
		if on := targets(t, text)[token.Targets[0].Name(token.Actor)]; err != nil || len(on) != 1 || parsed(t, f.HTML) != on[0] {
			t.Errorf("%#v is pushed as %s, %v; on the page it is %v", params, f.HTML, err, on)
		}
	}
	if _, err := inside(t, s, Oddities.Ref("o"), Keys.Each("k", "\x00")); err == nil {
		t.Error("parameters that cannot be stored are accepted")
	}
}

func TestRendererIsSafeForConcurrentUse(t *testing.T) {
	s := carts("a", Cart{Lines: map[string]int{"mug": 1}, Status: "open"})
	r := pusher(t, s)
	text := render(t, s, Viewer{}, CartPage(Carts.Ref("a"), "mug", "pen"))
	token := tokenOf(t, text, 0)
	want := map[string]string{}
	for _, target := range token.Targets {
		f, err := push(t, r, s, token.Actor, target, Viewer{})
		if err != nil {
			t.Fatal(err)
		}
		want[target.Name(token.Actor)] = settled(f.HTML)
	}
	var wg sync.WaitGroup
	for range 8 {
		wg.Go(func() {
			for range 30 {
				for _, target := range token.Targets {
					f, err := push(t, r, s, token.Actor, target, Viewer{})
					if name := target.Name(token.Actor); err != nil || settled(f.HTML) != want[name] {
						t.Errorf("%+v: %q, %v; want %q", target, f.HTML, err, want[name])
						return
					}
				}
			}
		})
	}
	wg.Wait()
}

func TestPushRendersTheSnapshotOfItsRequest(t *testing.T) {
	s := carts("a", Cart{Lines: map[string]int{}})
	r := pusher(t, s)
	at := actors.Address{Type: "cart", ID: "a"}
	for n := range 100 {
		s.bump = int64(n)
		s.states[at] = Cart{Lines: map[string]int{"mug": n}}
		for range 2 {
			f, err := push(t, r, s, at, wire.Target{Component: "=count"}, Viewer{})
			if want := fmt.Sprintf(">%d</span>", n); err != nil || !strings.HasSuffix(f.HTML, want) {
				t.Fatalf("%s, %v; want %s", f.HTML, err, want)
			}
		}
	}
}

func TestDescribeKnowsTheComponentsOfAnActorType(t *testing.T) {
	r := pusher(t, &store{})
	for _, tc := range []struct {
		typ      string
		target   wire.Target
		known    bool
		audience wire.Audience
		observes string
	}{
		{"cart", wire.Target{Component: "summary"}, true, wire.AllViewers, "items status"},
		{"cart", wire.Target{Component: "greeting"}, true, wire.PerViewer, "count"},
		{"cart", wire.Target{Component: "staff"}, true, wire.ByGroup, "items"},
		{"cart", wire.Target{Component: "line", Key: "k", Params: []byte(`{}`)}, true, wire.AllViewers, "items"},
		{"cart", wire.Target{Component: "=count"}, true, wire.AllViewers, "count"},
		{"cart", wire.Target{Component: "=items"}, false, 0, ""}, // not shared
		{"cart", wire.Target{Component: "line"}, false, 0, ""},   // keyed
		{"cart", wire.Target{Component: "summary", Params: []byte(`1`)}, false, 0, ""},
		{"cart", wire.Target{Component: "shelf"}, false, 0, ""}, // a stock's
		{"stock", wire.Target{Component: "shelf"}, true, wire.AllViewers, "on_hand"},
		{"unknown", wire.Target{Component: "shelf"}, false, 0, ""},
	} {
		d, ok := r.Describe(tc.typ, tc.target)
		if got := strings.Join(d.Observes, " "); ok != tc.known || d.Audience != tc.audience || got != tc.observes {
			t.Errorf("%s %+v: %v, audience %v, observes %q; want %+v", tc.typ, tc.target, ok, d.Audience, got, tc)
		}
		if (d.Group != nil) != (tc.known && tc.audience == wire.ByGroup) {
			t.Errorf("%s %+v: has a group function: %v", tc.typ, tc.target, d.Group != nil)
		}
	}
	if !Carts.Definition().PerViewer() || Stocks.Definition().PerViewer() {
		t.Error("PerViewer and By must mark their own actor type, and no other")
	}
}

var hostile = []string{
	`</span><script>alert(1)</script>`, `" onmouseover="alert(1)`, `' onerror='alert(1)`, `</template><img src=x>`,
	`javascript:alert(1)`, `<!-- open`, `</lockstep-scope>`, `</textarea></pre></li><i>`, "a\u202eb", `{"c":"=count"}`, `&lt;b&gt;`,
}

// elements returns how many elements and attributes of each name a page has.
func elements(t *testing.T, text string) map[string]int {
	t.Helper()
	doc, err := html.Parse(strings.NewReader(scopes.ReplaceAllString(settled(text), "")))
	if err != nil {
		t.Fatal(err)
	}
	count := map[string]int{}
	for n := range doc.Descendants() {
		if n.Type == html.CommentNode {
			continue
		}
		if n.Type == html.ElementNode {
			count[n.Data]++
		}
		for _, a := range n.Attr {
			count["@"+a.Key]++
			if a.Key == "href" && strings.HasPrefix(a.Val, "javascript:") {
				t.Errorf("a javascript: link is live: %s", a.Val)
			}
		}
	}
	return count
}

func TestR46_HostileTextStaysText(t *testing.T) {
	build := func(evil string) string { // a page that shows the text everywhere
		s := carts(evil, Cart{Lines: map[string]int{evil: 1}, Status: evil, Note: evil})
		p := page(t, s)
		ref := Carts.Ref(evil)
		text := render(t, s, Viewer{Name: evil, Role: "clerk", Language: evil}, CartPage(ref, evil))
		id := formOf(t, text, "/cart/add")
		p.Outcome = &viewserver.Outcome{Form: id, Code: evil, Text: evil, Values: map[string][]string{"sku": {evil}, "tags": {evil, evil}}}
		text, err := renderIn(viewserver.Views.WithPage(WithViewer(t.Context(), Viewer{Name: evil, Role: "clerk", Language: evil}), p), CartPage(ref, evil))
		if err != nil {
			t.Fatal(err)
		}
		return text
	}
	want := elements(t, build("harmless"))
	for _, evil := range hostile {
		text := build(evil)
		if got := elements(t, text); fmt.Sprint(got) != fmt.Sprint(want) {
			t.Errorf("%q changes the page's elements:\n got %v\nwant %v", evil, got, want)
		}
		token := tokenOf(t, text, 0)
		if token.Actor.ID != evil {
			t.Errorf("the token names actor %q, want %q", token.Actor.ID, evil)
		}
		s := carts(evil, Cart{Lines: map[string]int{evil: 1}, Status: evil, Note: evil})
		r := pusher(t, s)
		for _, target := range token.Targets {
			f, err := push(t, r, s, token.Actor, target, Viewer{Name: evil, Role: "clerk", Language: evil})
			if err != nil {
				t.Fatal(err)
			}
			if on := targets(t, text)[target.Name(token.Actor)]; len(on) == 0 || parsed(t, f.HTML) != on[0] {
				t.Errorf("%q: %+v is pushed as %s, on the page it is %v", evil, target, f.HTML, on)
			}
		}
	}
}

// formOf returns the id of the page's form with that action.
func formOf(t *testing.T, text, action string) string {
	t.Helper()
	_, rest, ok := strings.Cut(text, `action="`+action+`" data-ls-form="`)
	if !ok {
		t.Fatalf("no form for %s in %s", action, text)
	}
	id, _, _ := strings.Cut(rest, `"`)
	return id
}

func TestR58_NewlineAtTheStartOfATextareaSurvives(t *testing.T) {
	for _, note := range []string{"none", "\none", "\n\ntwo", "\n", ""} {
		s := carts("a", Cart{Note: note})
		text := render(t, s, Viewer{}, CartPage(Carts.Ref("a")))
		token := tokenOf(t, text, 0)
		f, err := push(t, pusher(t, s), s, token.Actor, wire.Target{Component: "notes"}, Viewer{})
		if err != nil {
			t.Fatal(err)
		}
		nested := render(t, s, Viewer{}, cart("b", templ.Raw("<hr>"), cart("a", Notes)))
		for where, text := range map[string]string{"page": text, "push": f.HTML, "object in an object": nested} {
			doc, err := html.Parse(strings.NewReader(text))
			if err != nil {
				t.Fatal(err)
			}
			for n := range doc.Descendants() {
				if n.Data == "textarea" || n.Data == "pre" {
					got := ""
					if n.FirstChild != nil {
						got = n.FirstChild.Data
					}
					if got != note {
						t.Errorf("%s: %s shows %q, want %q", where, n.Data, got, note)
					}
				}
			}
		}
	}
}
