package views_test

import (
	"log/slog"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/internal/viewserver"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/views/testdata/fixture"
)

func TestShadowRootInAComponentIsLoggedOnce(t *testing.T) {
	ul := func() templ.Component {
		return markup("<ul>@Items</ul>", map[string]templ.Component{"Items": children})
	}
	for html, want := range map[string]int{
		`<p><template shadowrootmode="open">1</template></p>`:                            1,
		`<p><template></template><template id=a shadowRootMode = closed></template></p>`: 1,
		`<p><template title="a shadowrootmode">1</template></p>`:                         0,
		`<p><template-card shadowrootmode="open">shadowrootmode</template-card></p>`:     0,
	} {
		for name, c := range map[string]*views.Component{
			"card": views.Component1(fresh("card"), fixture.Count, func(int) templ.Component { return templ.Raw(html) }),
			"cards": views.List(fresh("cards"), fixture.Items, fixture.Item.Key, ul,
				func(fixture.Item) templ.Component { return templ.Raw(html) }),
		} {
			var log strings.Builder
			p := page(t, carts("a", fixture.Cart{Lines: map[string]int{"tea": 1, "cup": 2}}))
			p.Logger = slog.New(slog.NewTextHandler(&log, nil))
			for range 2 {
				if _, err := insideOf(viewserver.Views.WithPage(t.Context(), p), fixture.Carts.Ref("a"), c); err != nil {
					t.Fatal(err)
				}
			}
			for _, part := range []string{"\n", "component=cart." + name, "show it through a <slot>"} {
				if got := strings.Count(log.String(), part); got != want {
					t.Errorf("%s with %s: the log has %q %d times, want %d: %s", name, html, part, got, want, &log)
				}
			}
		}
	}
}
