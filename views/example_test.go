package views_test

import (
	"context"
	"fmt"
	"io"
	"strings"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/views"
)

type Poll struct {
	Votes map[string]int `json:"votes"`
}

var (
	Polls = actors.Define("poll", func() Poll { return Poll{Votes: map[string]int{}} })
	Votes = actors.Observable(Polls, "votes", func(p Poll) map[string]int { return p.Votes })
	Cast  = actors.Shared(Polls, "cast", func(p Poll) int { return len(p.Votes) })
)

// Usually a template: templ choice(p Choice, votes map[string]int) { <li>{ p.Label }: { votes[p.Name] }</li> }.
func choice(p Choice, votes map[string]int) templ.Component {
	return templ.Raw(fmt.Sprintf("<li>%s: %d</li>", templ.EscapeString(p.Label), votes[p.Name]))
}

type Choice struct{ Name, Label string }

var ChoiceLine = views.Keyed1("choice", Votes, choice)

// The page shows a value and a component of an actor. An application writes the page as a template and serves it with web.Live.Page.
func Example() {
	ctx := pageContext(onePoll{}, "/lunch")
	page := templ.ComponentFunc(func(ctx context.Context, w io.Writer) error { // @views.Object(poll) { … }
		inside := templ.Join(views.Value(Cast), ChoiceLine.Each("yes", Choice{"yes", "Yes, please"}))
		return views.Object(Polls.Ref("lunch")).Render(templ.WithChildren(ctx, inside), w)
	})
	var out strings.Builder
	if err := page.Render(ctx, &out); err != nil {
		panic(err)
	}
	_, html, _ := strings.Cut(out.String(), "data-ls-version=")
	fmt.Println(html)
	// Output: "LDHygF7yWmUPOFY7"><span data-ls="sE3DQc1_T1HKcf8BJIrXPQ">1</span><li data-ls="hb6S2PVDKFSpb6mdOlntVA">Yes, please: 3</li></lockstep-scope>
}
