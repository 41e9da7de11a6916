package views_test

import (
	"context"
	"io"
	"regexp"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/internal/viewserver"
	"github.com/lockstep-go/lockstep/internal/wire"
	"github.com/lockstep-go/lockstep/views"
)

// htmlAround renders a component between two texts of HTML.
func htmlAround(before string, c templ.Component, after string) templ.Component {
	return templ.Join(templ.Raw(before), c, templ.Raw(after))
}

func withContent(outer, content templ.Component) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error { return outer.Render(templ.WithChildren(ctx, content), w) })
}

// renderLazily returns the HTML of a LazyObject at an address, without the attributes of scopes and targets.
func renderLazily(t *testing.T, address string, content templ.Component, opts ...views.LazyOption) (string, error) {
	sealer, err := wire.NewSealer([][]byte{make([]byte, wire.MinKeyBytes)}, 0)
	if err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	ctx := viewserver.Views.WithPage(t.Context(), viewserver.Page{Reader: onePoll{}, Sealer: sealer, Address: address})
	err = withContent(views.LazyObject(Polls.Ref("lunch"), opts...), content).Render(ctx, &out)
	return regexp.MustCompile(` data-ls[a-z-]*="[^"]*"`).ReplaceAllString(out.String(), ""), err
}

func TestN6_PlaceholderFitsIntoTheElementAroundIt(t *testing.T) {
	const placeholder = `<lockstep-placeholder role="status">Loading …</lockstep-placeholder>` +
		`<noscript><a rel="nofollow" href="?q=%22&amp;ls-eager=1">Show this part</a></noscript>`
	short := strings.NewReplacer(placeholder, "#", `<lockstep-placeholder role="status"></lockstep-placeholder>`, "_")
	line, value := ChoiceLine.Each("yes", Choice{"yes", "Yes"}), views.Value(Cast)
	for want, content := range map[string]templ.Component{
		`<lockstep-part>#</lockstep-part>`: line,
		`<ul><li>#</li></ul>`:              htmlAround("<ul>", line, "</ul>"),
		`<tr><td>#</td></tr>`:              htmlAround("<tr>", line, "</tr>"),
		`<table><tr><th></th><th></th></tr><tbody><tr><td colspan="2">#</td></tr></tbody></table>`:                htmlAround("<table><tr><th></th><th></th></tr>", line, "</table>"),
		`<p><lockstep-part>#</lockstep-part><lockstep-part>_</lockstep-part><lockstep-part>…</lockstep-part></p>`: htmlAround("<p>", templ.Join(value, line, value), "</p>"),
		`<p><svg><template></template></svg><lockstep-part>#</lockstep-part></p>`:                                 htmlAround("<p><svg>", templ.Join(line, templ.Raw("</svg>"), value), "</p>"),
		`<p><span>1</span><lockstep-part>#</lockstep-part></p>`:                                                   htmlAround("<p>", templ.Join(withContent(views.Object(Polls.Ref("lunch")), value), value), "</p>"),
		`<p>static</p>`: templ.Raw("<p>static</p>"),
	} {
		if got, err := renderLazily(t, "/polls?q=%22", content); err != nil || short.Replace(got) != want {
			t.Errorf("got %s, %v\nwant %s", got, err, want)
		}
	}
}

func TestN6_MistakesNameTheirFix(t *testing.T) {
	line := ChoiceLine.Each("yes", Choice{"yes", "Yes"})
	for want, content := range map[string]templ.Component{
		"put the whole form into the component":       htmlAround("<form><ul>", line, "</ul></form>"),
		"show one of those elements with a component": htmlAround("<select>", line, "</select>"),
	} {
		if _, err := renderLazily(t, "/", content); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
	if _, err := renderLazily(t, "/", line, views.LazyPlaceholder(line)); err == nil || !strings.Contains(err.Error(), "its placeholder") {
		t.Errorf("with a component in the placeholder: got %v", err)
	}
}
