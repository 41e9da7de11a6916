package views_test

import (
	"context"
	"fmt"
	"io"
	"regexp"
	"strings"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/views"
)

func ExampleStep() {
	// In a template: @views.Step(name) { … }
	step := func(name string, content templ.Component) templ.Component {
		return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
			return views.Step(name).Render(templ.WithChildren(ctx, content), w)
		})
	}
	for _, outcome := range []submitted{
		{Rerender: "next:what", Step: "when"},
		{Step: "what", Problems: []actors.Problem{{Field: "day", Message: "This day is taken."}}},
	} {
		var page strings.Builder
		err := printForm(&page, func(id string) *submitted { outcome.Form = id; return &outcome },
			step("when", input("date", "day", nil)), step("what", input("text", "tags", nil)))
		fmt.Println(regexp.MustCompile(`<div[^>]*>`).FindAllString(page.String(), -1), err)
	}
	// Output:
	// [<div data-ls-step="when" hidden> <div data-ls-step="what">] <nil>
	// [<div data-ls-step="when"> <div data-ls-step="what" hidden>] <nil>
}
