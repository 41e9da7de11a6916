package views_test

import (
	"context"
	"fmt"
	"regexp"
	"strings"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/internal/wire"
	"github.com/lockstep-go/lockstep/views"
)

// The page has a placeholder, and a link for browsers without JavaScript. That link leads to the page with the content. In a template, this is:
//
//	@views.LazyObject(poll, views.LazyWhenVisible(), views.LazyPlaceholder(counting())) {
//		@views.Value(Cast)
//	}
func ExampleLazyObject() {
	poll := views.LazyObject(Polls.Ref("lunch"), views.LazyWhenVisible(), views.LazyPlaceholder(templ.Raw("Counting …")))
	sealer, _ := wire.NewSealer([][]byte{make([]byte, wire.MinKeyBytes)}, 0)
	for _, address := range []string{"/lunch", "/lunch?ls-eager=1"} {
		ctx := views.WithPage(context.Background(), views.Page{Reader: onePoll{}, Sealer: sealer, Address: address})
		var html strings.Builder
		if err := poll.Render(templ.WithChildren(ctx, views.Value(Cast)), &html); err != nil {
			panic(err)
		}
		fmt.Println(strings.Fields(regexp.MustCompile(`<[^>]*>`).ReplaceAllString(html.String(), " ")))
	}
	// Output:
	// [Counting … Show this part]
	// [1]
}
