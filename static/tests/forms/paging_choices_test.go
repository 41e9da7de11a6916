package forms_test

import (
	"net/url"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

func TestNextPageOfAListReportsNoChoiceAsGone(t *testing.T) {
	p := fixture.InChromium(t)
	s := openMemoSite(t, p, func(query url.Values) templ.Component {
		row := "Invoice 1"
		if query.Has("page") {
			row = "Invoice 2"
		}
		return fixture.Parts(`<a id="more" href="/?page=2">Next</a>`, memoWith(`<label><input type="checkbox" name="picked" value="`, row, `">`, row, `</label>`))
	})
	p.Click("[name=picked]")
	s.follow("#more", "/?page=2")
	p.Eval(`new Promise(requestAnimationFrame)`, nil)
	fixture.WantJS(t, p, shownMessages, "")
}
