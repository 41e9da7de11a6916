package views_test

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/internal/viewserver"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/views/testdata/fixture"
)

// wraps counts the components of the test, because each logs once in a process.
var wraps int

func TestChildrenOfAComponentAreLoggedOnce(t *testing.T) {
	wraps++
	wrap := views.Component1(fmt.Sprint("wrap", wraps), fixture.Count, func(int) templ.Component { return templ.Raw("<p></p>") })
	var log strings.Builder
	p := page(t, carts("a", fixture.Cart{}))
	p.Logger = slog.New(slog.NewTextHandler(&log, nil))
	show := func(c templ.Component) {
		t.Helper()
		if _, err := insideOf(viewserver.Views.WithPage(t.Context(), p), fixture.Carts.Ref("a"), c); err != nil {
			t.Fatal(err)
		}
	}
	if show(wrap); log.Len() > 0 {
		t.Fatalf("without children: %s", &log)
	}
	for range 2 {
		show(templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
			return wrap.Render(templ.WithChildren(ctx, templ.Raw("lost")), w)
		}))
	}
	if got := log.String(); strings.Count(got, "\n") != 1 || !strings.Contains(got, "component=cart.wrap") || !strings.Contains(got, "put them beside it") {
		t.Errorf("the log has: %s", got)
	}
}
