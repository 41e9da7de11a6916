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
	"github.com/lockstep-go/lockstep/views"
)

func TestPreviewRendersSharedComponentsAlthoughOneFails(t *testing.T) {
	type shelf struct{ Books []string }
	shelves := actors.Define("shelf", func() shelf { return shelf{} })
	books := actors.Observable(shelves, "books", func(s shelf) []string { return s.Books })
	list := templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		return templ.Join(templ.Raw("<ul>"), templ.GetChildren(ctx), templ.Raw("</ul>")).Render(ctx, w)
	})
	item := func(title string) templ.Component { return templ.Raw("<li>" + title + "</li>") }
	views.List("list", books, strings.ToLower, func() templ.Component { return list }, item)
	views.Component1("broken", books, func(all []string) templ.Component { return item(all[9]) })
	views.Component1("form", books, func([]string) templ.Component { return views.Form(actors.Bare(shelves, "clear"), "/clear") })
	views.Component1("mine", books, func(all []string) templ.Component { return item(all[0]) }).PerViewer()
	views.Keyed1("one", books, func(i int, all []string) templ.Component { return item(all[i]) })

	got, err := viewserver.Views.Preview(t.Context(), shelves.Definition(), "a", actors.Snapshot{Version: 1, State: []byte(`{"Books":["Emma"]}`)})
	if err != nil || len(got) != 3 {
		t.Fatalf("got %+v, %v; want three components", got, err)
	}
	for i, want := range []string{"index out of range", `action="/clear"`, "Emma</li></ul>"} {
		if !strings.Contains(fmt.Sprint(got[i]), want) {
			t.Errorf("got %+v, want %s", got[i], want)
		}
	}
}
