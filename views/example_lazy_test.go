package views_test

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/views"
)

// The page has a placeholder, and a link for browsers without JavaScript. That link leads to the page with the content. In a template, this is:
//
//	@views.LazyObject(poll, views.LazyWhenVisible(), views.LazyPlaceholder(counting())) {
//		@views.Value(Cast)
//	}
func ExampleLazyObject() {
	poll := views.LazyObject(Polls.Ref("lunch"), views.LazyWhenVisible(), views.LazyPlaceholder(templ.Raw("Counting …")))
	for _, address := range []string{"/lunch", "/lunch?ls-eager=1"} {
		ctx := pageContext(onePoll{}, address)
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
