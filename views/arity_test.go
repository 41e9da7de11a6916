package views_test

import (
	"context"
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/viewserver"
	"github.com/lockstep-go/lockstep/internal/wire"
	"github.com/lockstep-go/lockstep/views"
	. "github.com/lockstep-go/lockstep/views/testdata/fixture"
)

// triple is an actor type of its own, so that a test can see what its components registered.
type triple struct {
	A int    `json:"a"`
	B string `json:"b"`
	C bool   `json:"c"`
}

type label struct {
	Text string `json:"text"`
}

func paragraph(format string, args ...any) templ.Component {
	return templ.Raw(fmt.Sprintf("<p>"+format+"</p>", args...))
}

var (
	triples = actors.Define("triple", func() triple { return triple{} })
	tripleA = actors.Observable(triples, "a", func(s triple) int { return s.A })
	tripleB = actors.Observable(triples, "b", func(s triple) string { return s.B })
	tripleC = actors.Shared(triples, "c", func(s triple) bool { return s.C })

	three    = views.Component3("three", tripleA, tripleB, tripleC, func(a int, b string, c bool) templ.Component { return paragraph("%d %s %t", a, b, c) })
	keyedTwo = views.Keyed2("two", tripleA, tripleB, func(p label, a int, b string) templ.Component { return paragraph("%s: %d %s", p.Text, a, b) })
	keyedAll = views.Keyed3("all", tripleA, tripleB, tripleC, func(p label, a int, b string, c bool) templ.Component {
		return paragraph("%s: %d %s %t", p.Text, a, b, c)
	})

	keyedMine = views.Keyed1("mine", tripleA, func(p label, a int) templ.Component {
		return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
			return paragraph("%s has %d", ViewerOf(ctx).Name+p.Text, a).Render(ctx, w)
		})
	}).PerViewer()
	keyedGroup = views.Keyed1("group", tripleA, func(p label, a int) templ.Component {
		return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
			return paragraph("%s%s%s sees %d", views.Group(ctx), p.Text, ViewerOf(ctx).Name, a).Render(ctx, w)
		})
	}).By(Role)
)

func TestComponentsObserveUpToThreeObservables(t *testing.T) {
	s := &store{states: map[actors.Address]any{{Type: "triple", ID: "x"}: triple{7, "b", true}}}
	ctx := viewserver.Views.WithPage(WithViewer(t.Context(), Viewer{Name: "ada", Role: "clerk"}), page(t, s))
	text, err := insideOf(ctx, triples.Ref("x"), three, keyedTwo.Each("k", label{"two"}), keyedAll.Each("k", label{"all"}),
		keyedMine.Each("k", label{"!"}), keyedGroup.Each("k", label{"s:"}))
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"7 b true", "two: 7 b", "all: 7 b true", "ada! has 7", "clerks: sees 7"} {
		if !strings.Contains(text, ">"+want+"</p>") {
			t.Errorf("the page does not show %q: %s", want, text)
		}
	}
	s.typ = triples
	r, err := viewserver.Views.NewRenderer(page(t, s))
	if err != nil {
		t.Fatal(err)
	}
	for component, want := range map[string]wire.Component{
		"three": {Audience: wire.AllViewers, Observes: []string{"a", "b", "c"}},
		"two":   {Audience: wire.AllViewers, Observes: []string{"a", "b"}},
		"all":   {Audience: wire.AllViewers, Observes: []string{"a", "b", "c"}},
		"mine":  {Audience: wire.PerViewer, Observes: []string{"a"}},
		"group": {Audience: wire.ByGroup, Observes: []string{"a"}},
	} {
		target := wire.Target{Component: component}
		if component != "three" {
			target.Key, target.Params = "k", []byte(`{"text":"x"}`)
		}
		got, ok := r.Describe("triple", target)
		if !ok || got.Audience != want.Audience || fmt.Sprint(got.Observes) != fmt.Sprint(want.Observes) {
			t.Errorf("%s is %+v, %t; want %+v", component, got, ok, want)
		}
	}
	if !triples.Definition().PerViewer() {
		t.Error("a type with PerViewer components must broadcast every commit")
	}
}
