package forms_test

import (
	"net/url"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

func TestS48_BackCancelsTheNextPageOfAnOpenSubmit(t *testing.T) {
	for _, before := range []string{"/away", "/?tab=2"} {
		for _, answer := range []string{"during the wait", "after the wait"} {
			t.Run(before+" "+answer, func(t *testing.T) {
				p := fixture.InChromium(t)
				s := openMemoSite(t, p, func(url.Values) templ.Component {
					return fixture.Parts(`<a id="before" href="`, before, `">Before</a>`,
						fixture.Within(memoForm.Form("/memo/next"), memoText, `<button id="save">Save</button>`))
				})
				s.follow("#before", before)
				p.Eval(`away.href = "/"`, nil)
				s.follow("#away", "/")
				p.Type("#text", "Call Ada")
				arrived, release := s.HoldFirst(fixture.IsSubmit)
				p.Click("#save")
				arrived()

				p.Eval(fixture.GoBack, nil)
				fixture.WaitJS(p, `location.pathname + location.search`, before)
				if answer == "after the wait" {
					p.WaitText("h1", before)
				}
				release()
				fixture.WantOutcomes(t, p, "accepted")
				p.WaitText("h1", before)
				p.WaitFor(`!document.querySelector("[aria-busy]")`)
				fixture.WantJS(t, p, `location.pathname + location.search`, before)

				p.Eval(`void setTimeout(() => history.forward())`, nil)
				p.WaitText("h1", "/")
				fixture.WaitJS(p, `text.value`, "")
			})
		}
	}
}
