package site

import (
	"context"
	"io"
	"net/http"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/views"
)

// livePath returns the path of a live page that each user may open. The tests of sessions watch how its updates end.
func livePath() string {
	return "/live-page-of-tests"
}

var (
	livePageActors = actors.Define("live_page_of_tests", func() actors.None { return actors.None{} })
	livePageText   = actors.Observable(livePageActors, "text", func(actors.None) string { return "<p>Live</p>" })
	livePagePart   = views.Component1("live_page_of_tests", livePageText, func(text string) templ.Component { return templ.Raw(text) })
)

var livePageFeature = Feature{
	Rules: []actors.Rule{
		livePageActors.Readers(func(ctx context.Context, _ string) error { return actors.AllowIf(IsSignedIn(ctx)) }),
	},
	Routes: func(a *App, r chi.Router) {
		r.Get(livePath(), a.live.Page(func(*http.Request) (templ.Component, error) {
			return withLiveChildren(Shell("Live"), withLiveChildren(views.Object(livePageActors.Ref("one")), livePagePart)), nil
		}))
	},
}

// withLiveChildren is what a template writes as @parent { @children }.
func withLiveChildren(parent, children templ.Component) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		return parent.Render(templ.WithChildren(ctx, children), w)
	})
}
