package views_test

import (
	"strings"
	"testing"
	"time"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/wire"
	"github.com/lockstep-go/lockstep/views"
	. "github.com/lockstep-go/lockstep/views/testdata/fixture"
)

func TestValueIsShownAsText(t *testing.T) {
	type name string
	for _, test := range []struct {
		value any
		want  string
	}{
		{"a <b>", "a &lt;b&gt;"}, {name("n"), "n"}, {"\xff", "\uFFFD"}, {7, "7"}, {int64(9007199254740993), "9007199254740993"},
		{uint64(18446744073709551615), "18446744073709551615"}, {1.5, "1.5"}, {1e21, "1e+21"}, {float32(0.1), "0.1"}, {true, "true"},
		{new(5), "5"}, {(*int)(nil), ""}, {nil, ""}, {90 * time.Minute, "1h30m0s"},
		{time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC), "2026-01-02 03:04:05 +0000 UTC"},
	} {
		typ := actors.Define("v", func() Odd { return Odd{} })
		o := actors.Shared(typ, "v", func(Odd) any { return test.value })
		got, err := inside(t, &store{}, typ.Ref("x"), views.Value(o))
		if err != nil || !strings.Contains(got, `">`+test.want+`</span>`) {
			t.Errorf("%#v is shown as %s, %v; want %s", test.value, got, err, test.want)
		}
	}
	_, err := inside(t, oddities(Odd{}), Oddities.Ref("o"), views.Value(List))
	if err == nil || !strings.Contains(err.Error(), "value odd.list: a []string has no text: show it with a component") {
		t.Errorf("a list as a value: %v", err)
	}
}

func TestValueWhereBrowsersAllowNoSpanNamesTheFix(t *testing.T) {
	s := carts("a", Cart{Lines: map[string]int{"mug": 2}})
	for content, want := range map[string]string{
		`<svg><text>@Value</text></svg>`:                             "cart.count is inside of <svg>, where browsers ignore HTML elements: show it with a component that has a <tspan>",
		`<title>@Value in your cart</title>`:                         "cart.count is inside of <title>, which can contain only text: show it with a component that has the whole <title>",
		`<p><textarea rows="2">@Value</textarea></p>`:                "inside of <textarea>",
		`<select><option>1</option><option>@Value</option></select>`: "inside of <option>",
	} {
		text, err := inside(t, s, Carts.Ref("a"), markup(content, map[string]templ.Component{"Value": views.Value(Count)}))
		if err == nil || text != "" || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %q, %v, want an error with %q", content, text, err, want)
		}
	}
	for _, content := range []string{
		`<svg><title>Chart</title><foreignObject><p>@Value</p></foreignObject></svg>`,
		`<svg><path d=""/></svg><p>@Value</p>`,
		`<svg/><p>@Value</p>`,
		`<title>a</title><select><option>1</option></select>@Value`,
		`<textarea>&lt;span data-ls=&#34;x&#34;&gt;</textarea>@Value`,
		`<select><option>1<option>2</select>@Value`,
		`<svg><text>@Tspan</text></svg>`,
		`@Title`,
	} {
		components := map[string]templ.Component{"Value": views.Value(Count), "Tspan": CountTspan, "Title": CountTitle}
		if _, err := inside(t, s, Carts.Ref("a"), markup(content, components)); err != nil {
			t.Errorf("%s: %v", content, err)
		}
	}
	f, err := push(t, pusher(t, s), s, actors.Address{Type: "cart", ID: "a"}, wire.Target{Component: "count_tspan"}, Viewer{})
	if err != nil || !strings.HasPrefix(f.HTML, "<tspan data-ls=") {
		t.Errorf("pushed: %s, %v", f.HTML, err)
	}
}
